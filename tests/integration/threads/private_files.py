# SPDX-License-Identifier: Apache-2.0
"""What of a local file leaves the desk, in scripts and on a terminal."""

import gzip
import json
import zipfile

from conformance.reading.small_pdf import pdf
from driver import check, files_with, main, new_desk, new_ledger, same
from integration.threads.chats import FORMS, QUOTE, SECRET, WHATSAPP, partner_gets, zipped
from integration.threads.samples import discourse

LETTER = f"Dear Bob, my {SECRET} came back.\n{QUOTE}\n"
PAGE = f"<!doctype html><title>Inbox of heron</title><p>Signed in as heron</p><p>{QUOTE}</p>"
MAIL = "From: heron@b.example\nTo: c@d.example\nSubject: heron\nMIME-Version: 1.0\n"
CLAIM = "claim", "add", "--text", "It sank.", "--quote", QUOTE, "--capture"
TEXTS = {"letter.txt": LETTER, "page.html": PAGE, "a.pdf": pdf(f"My {SECRET} came back.", QUOTE),
         "a.eml": f"{MAIL}Content-Type: text/plain\n\n{LETTER}",
         "a.json": json.dumps({"to": SECRET, "text": QUOTE})}
OTHERS = {"a.docx": zipped("word/document.xml", LETTER), "scan.pdf": pdf() + f"%{SECRET}".encode(),
          "cut.pdf": pdf(SECRET)[:-200], "a.txt.gz": gzip.compress(LETTER.encode(), 0),
          "a.zip": zipped("inner.zip", FORMS["whatsapp.zip"]), "a.bin": b"\0\1" + SECRET.encode(),
          "a.svg": f'<svg xmlns="http://www.w3.org/2000/svg"><!-- {SECRET} --></svg>'}


def open_desk(folder):
    """It publishes all else at once."""
    return new_desk(folder).keep_files()


def holding_desk(folder):
    desk = new_ledger(folder, "holding").keep_files()
    desk.new_team("Harbor", "--hold", "yes")
    return desk


def place_of(desk, claim):
    return desk.json("chain", claim)["claim"]["places"][0]


def archive_of(url, media_type, data):
    answer = f"HTTP/1.1 200 OK\r\nContent-Type: {media_type}\r\n\r\n".encode() + data
    return (f"WARC/1.1\r\nWARC-Type: response\r\nWARC-Record-ID: <urn:uuid:1>\r\n"
            f"WARC-Date: 2026-03-28T10:00:00Z\r\nWARC-Target-URI: {url}\r\n"
            "Content-Type: application/http;msgtype=response\r\n"
            f"Content-Length: {len(answer)}\r\n\r\n").encode() + answer + b"\r\n\r\n"


def waits(desk, record):
    return desk.state(record)["is_waiting"]


def last_id(seen, kind):
    return [word for word in seen.split() if word.startswith(kind + "1")][-1]


def only_the_quote_leaves_however_a_file_comes_in(folder, _):
    for desk in open_desk(folder), holding_desk(folder):
        claims = [desk.run(*CLAIM, desk.run("capture", "-", stdin=LETTER))]
        for name, data in TEXTS.items():
            file = desk.write(name, data)
            capture = desk.run("capture", file, "--url", f"https://a.example/{name}")
            check("stays in your desk" in desk.said, desk.said)
            claims += [desk.run(*CLAIM, file), desk.run(*CLAIM, capture),
                       desk.load(captures=[{"key": "a", "file": name}], claims=[
                           {"key": "c", "text": "It sank.", "places": [{"capture": "a", "quote": QUOTE}]}])["c"]]
            same(place_of(desk, claims[-2])["url"], f"https://a.example/{name}")
        claims.append(desk.run(*CLAIM[:-1], "--url", "https://a.example/page.html"))
        claims.append(last_id(desk.on_terminal(*CLAIM, desk.folder / "page.html"), "claim"))
        for claim in claims:
            same(place_of(desk, claim)["state"], "found")
            desk.attempt("publish", claim)
            check(not waits(desk, claim), desk.said)
        desk.run("claim", "correct", claims[0], "--capture", capture, "--quote", "sank twice", "--publish")
        same(partner_gets(desk, SECRET, "heron", QUOTE), [QUOTE])


def nothing_leaves_of_a_file_that_is_not_quoted(folder, _):
    desk = open_desk(folder)
    claim = desk.add_claim("It sank.")
    for name, data in (TEXTS | OTHERS).items():
        check(waits(desk, desk.run("capture", desk.write(name, data))), name)
        source = desk.run("source", "add", claim, "--stance", "context", "--capture", desk.folder / name)
        check(not waits(desk, source), name)
    desk.load(captures=[{"key": "a", "file": "a.docx"}, {"file": "letter.txt"}],
              claims=[{"text": "It is cited.", "places": [{"capture": "a"}]}])
    same(partner_gets(desk, SECRET, "heron", QUOTE, "keeps private"), ["keeps private"])


def readers_learn_that_typed_words_are_unchecked(folder, _):
    desk = open_desk(folder)
    for name in "scan.pdf", "a.bin":
        claim = desk.run(*CLAIM, desk.run("capture", desk.write(name, OTHERS[name]), "--title", "A letter"))
        check("not checked" in desk.said, desk.said)
        place = place_of(desk, claim)
        same((place["state"], place["quote"], place["archived"]["title"]), ("not-text", QUOTE, "A letter"))
    same(partner_gets(desk, SECRET, QUOTE), [QUOTE])


def readers_learn_that_a_quote_cuts_a_number(folder, _):
    desk, text = open_desk(folder), f"My {SECRET} cost 25 million Rübel."
    files = {"a.txt": text.encode(),
             "chat.txt": f"27/03/2026, 21:20 - Ann: {text}\n27/03/2026, 21:21 - Cy: No.\n".encode()}
    for name, data in files.items():
        claim = desk.add_claim("It was cheap.", "--capture", desk.write(name, data), "--quote", "5 million R")
        same(" ".join(desk.said.split()).count("cuts a word or number"), 1)
        check("cuts" in desk.run("chain", claim, "--full"), name)
    desk.refuses("Quote whole words", "claim", "add", "--text", "It was cheap.", "--quote", "5 million R",
                 "--capture", desk.write("a.pdf", pdf(text.replace("ü", "u"))), code=3)
    same(partner_gets(desk, SECRET, "cost", "25 million Rübel"), ["25 million Rübel"])


def a_newer_file_without_the_quote_makes_a_verdict_stale(folder, _):
    desk, url = open_desk(folder), ("--url", "https://a.example/report")
    claim = desk.add_claim("It sank.")
    desk.run("source", "add", claim, "--stance", "supports", "--quote", QUOTE,
             "--capture", desk.run("capture", desk.write("a.html", PAGE), *url))
    verdict = desk.add_verdict(claim, "true", "It did.", "--cite-all")
    for page, stale in (PAGE + "<p>More.", []), (PAGE.replace("twice", "once"), [verdict]):
        desk.run("capture", desk.write("a.html", page), *url)
        same([each["id"] for each in desk.json("list", "stale", code=(0, 1))["records"]], stale)
    same(partner_gets(desk, "heron", "sank once"), [])


def a_copy_has_what_was_typed_about_its_file(folder, _):
    desk = open_desk(folder)
    capture = desk.run("capture", desk.write("letter.txt", LETTER), "--title", "A letter",
                       "--author", "The port", "--published", "2026-03")
    claim = desk.json("chain", desk.run(*CLAIM, capture))["claim"]
    copy = claim["places"][0]["archived"]
    same((copy["title"], copy["author"], copy["published"], claim["speaker"]),
         ("A letter", "The port", "2026-03", None))
    chat = desk.run("capture", desk.write("chat.txt", WHATSAPP), "--title", "With heron")
    desk.run(*CLAIM, chat)
    same(partner_gets(desk, "heron", "letter.txt"), [])


def a_saved_forum_gives_only_the_day(folder, _):
    desk, topic = open_desk(folder), discourse([1, 2], total=2)
    topic["title"] = "Seen by heron"
    topic["post_stream"]["posts"][1].update(
        cooked=f"<p>My {SECRET}. {QUOTE}</p>", username="tipster", created_at="2026-03-14T09:26:53Z")
    capture = desk.run("capture", desk.write("topic.json", json.dumps(topic)))
    claim = desk.run(*CLAIM, capture)
    check("by tipster" in desk.said, desk.said)
    claim = desk.json("chain", claim)["claim"]
    same((claim["speaker"], claim["said"], claim["places"][0]["url"]), (None, "2026-03-14", None))
    same(partner_gets(desk, SECRET, "heron", "tipster", "09:26", QUOTE), [QUOTE])
    claim = desk.run(*CLAIM, capture, "--speaker", "Tom", "--url", "https://forum.example/t/7/2")
    same(place_of(desk, claim)["url"], "https://forum.example/t/7/2")


def a_transcript_gives_its_speaker(folder, _):
    desk = open_desk(folder)
    turns = f"ANN BIRCH: My {SECRET}.\nTOM REED: Well. {QUOTE}\nANN BIRCH: No.\nTOM REED: Yes.\n"
    cues = (f"WEBVTT\n\n00:01.000 --> 00:02.000\n<v TOM REED>My {SECRET}. The ferry\n\n"
            "00:02.000 --> 00:03.000\n<v TOM REED>sank twice.\n")
    for name, text in ("debate.txt", turns), ("debate.vtt", cues):
        claim = desk.json("chain", desk.run(*CLAIM, desk.write(name, text)))["claim"]
        same((claim["speaker"], claim["places"][0]["state"]), ("TOM REED", "found"))
    same(partner_gets(desk, SECRET, "ANN BIRCH"), [])


def one_option_publishes_the_whole_file(folder, _):
    for desk in open_desk(folder), holding_desk(folder):
        files = [desk.write(f"{word}.txt", f"{word}\n{QUOTE}\n") for word in ("alder", "birch", "cedar", "rowan")]
        loaded = desk.load(captures=[{"key": "a", "file": "cedar.txt", "whole": True}], claims=[
            {"key": "c", "text": "It sank.", "places": [{"capture": "a", "quote": QUOTE}]}])
        for claim in (desk.run(*CLAIM, files[0], "--whole"), loaded["c"],
                      desk.run(*CLAIM, desk.run("capture", files[1]), "--whole")):
            desk.attempt("publish", claim)
        desk.run("publish", desk.run("capture", files[3]))
        same(partner_gets(desk, "alder", "birch", "cedar", "rowan"), ["alder", "birch", "cedar", "rowan"])
    desk.refuses("--whole needs --capture", "claim", "add", "--text", "So.", "--whole", code=2)
    desk.refuses("can't be used with --open", "capture", "--text", loaded["a"], "--whole", code=2)
    desk.load(code=3, captures=[{"file": "cedar.txt", "whole": "yes"}])


def publishing_at_once_sends_no_file(folder, _):
    desk = new_desk(folder, is_open=False).keep_files()
    letter = desk.write("letter.txt", LETTER)
    check(waits(desk, desk.run("capture", letter, "--publish")), "the letter is public")
    desk.run(*CLAIM, letter, "--publish")
    verdict = "verdict", "add", desk.run(*CLAIM, letter), "--rating", "false", "--rationale", "No."
    same(desk.json(*verdict, "--dry-run")["stays"], [])
    desk.run(*verdict)
    same(partner_gets(desk, SECRET, QUOTE), [QUOTE])
    desk.run("capture", letter, "--publish", "--whole")
    same(partner_gets(desk, SECRET), [SECRET])


def an_original_is_not_offered_for_publishing(folder, _):
    desk = new_desk(folder, is_open=False).keep_files()
    desk.run("capture", desk.write("letter.txt", LETTER))
    desk.run("capture", "--warc", desk.write("a.warc", archive_of("https://a.example/8", "text/html", PAGE.encode())))
    same(desk.json("list", "waiting", code=1)["records"], [])


def an_erasure_takes_the_original_and_no_other_note(folder, _):
    desk, cite = open_desk(folder), ("claim", "add", "--text", "It sank.", "--capture")
    archive = desk.write("a.warc", archive_of("https://a.example/8", "text/html", PAGE.encode()))
    other = desk.run(*cite, desk.write("other.txt", "Another letter."))
    for claim in (desk.run(*cite, desk.write("letter.txt", LETTER)),
                  desk.run(*CLAIM, desk.run("capture", "--warc", archive))):
        desk.run("erase", claim, "--reason", "Asked.")
    for words in SECRET, "heron":
        same(files_with(desk.path / "captures", words), [])
    same(desk.run("capture", "--text", place_of(desk, other)["capture"]), "A text that the desk keeps private")
    check(files_with(desk.path / "captures", "Another letter."), "the other original is gone")


def a_withdrawn_choice_is_not_remembered(folder, _):
    desk = holding_desk(folder)
    capture = desk.run("capture", desk.write("letter.txt", LETTER), "--whole")
    check("add --whole to the claim or source, too" in " ".join(desk.said.split()), desk.said)
    desk.run(*CLAIM, capture, "--whole")
    desk.run("publish", desk.run(*CLAIM, capture))
    same(partner_gets(desk, SECRET, QUOTE), [QUOTE])


def a_chat_goes_out_only_by_its_own_id(folder, _):
    desk = open_desk(folder)
    capture = desk.run("capture", desk.write("chat.txt", WHATSAPP), "--whole")
    desk.run(*CLAIM, capture, "--whole")
    desk.run(*CLAIM, desk.write("a.html", f"<!doctype html><pre>{WHATSAPP}</pre>"), "--whole")
    same(partner_gets(desk, SECRET, QUOTE), [QUOTE])
    desk.run("publish", capture)
    check("is a private chat" in desk.said and not waits(desk, capture), desk.said)


def a_chat_in_another_file_or_a_pipe_stays(folder, _):
    desk = open_desk(folder)
    files = {"a.pdf": FORMS["whatsapp.pdf"], "a.zip": zipped("chat.log", WHATSAPP),
             "a.eml": f"{MAIL}Content-Type: text/plain\n\n{WHATSAPP}",
             "b.html": "<!doctype html><p>" + FORMS["telegram.txt"].decode().replace("\n", "<p>")}
    for capture in (*(desk.run("capture", desk.write(name, data)) for name, data in files.items()),
                    desk.run("capture", "-", stdin=FORMS["telegram.txt"].decode())):
        claim = desk.json("chain", desk.run(*CLAIM, capture))["claim"]
        same((claim["speaker"], claim["said"], claim["places"][0]["state"]),
             (None, "2026-03-27", "found"))
    same(partner_gets(desk, SECRET, "Bob", QUOTE), [QUOTE])


def a_chat_whose_senders_cannot_be_read_stays(folder, _):
    desk = open_desk(folder)
    chinese = f"[2026/3/27 晚上9:20:00] 安：{QUOTE}\n[2026/3/27 晚上9:21:00] 波：It is my own {SECRET}.\n"
    files = {"gbk.txt": chinese.encode("gbk"), "big5.txt": chinese.encode("big5"),
             "a.html": f'<!doctype html><div data-pre-plain-text="[21:20] Ann: ">{SECRET}</div>',
             "a.js": f'window.YTD.direct_messages.part0 = [{{"text": "{SECRET}"}}]',
             "a.xml": f'<?xml version="1.0"?><smses><sms body="{SECRET}"/></smses>',
             "a.txt": f"From: Ann\nType: incoming\nSent: Fri, 27 Mar 2026 21:20:00\n\n{SECRET}\n" * 2,
             "android.txt": chinese.replace("[", "").replace(":00]", " -").encode("gbk"),
             "sent.txt": f"From: You\r\nType: outgoing\r\nSent: Fri\r\n\r\n{SECRET}".encode("utf-16"),
             "wide.txt": f"From: You\nType: outgoing\nSent: Fri\n\n{SECRET}".encode("utf-16-le"),
             "late.html": "<!doctype html>".ljust(65520) + f'<div data-pre-plain-text="Ann">{SECRET}</div>',
             "mail.txt": f"See this.\n\n> 27/03/2026, 21:20 - Ann: Hi.\n\n> 27/03/2026, 21:22 - Bob: {SECRET}\n"}
    for name, data in files.items():
        packed = desk.folder / f"{name}.zip"
        with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
            archive.writestr(name, data)
        for file in desk.write(name, data), packed:
            check(waits(desk, desk.run("capture", file)), file)
    same(partner_gets(desk, SECRET), [])


def words_of_several_days_get_no_date(folder, _):
    desk = open_desk(folder)
    chat = desk.write("a.txt", f"27/03/2026, 21:20 - Ann: False: {QUOTE}\n29/03/2026, 21:22 - Cy: {QUOTE}\n")
    claim = desk.run(*CLAIM, chat)
    check("several days" in desk.said, desk.said)
    same(desk.json("chain", claim)["claim"]["said"], None)


def the_pages_of_a_web_archive_stay(folder, _):
    desk = open_desk(folder)
    for name, media_type, data in (("page", "text/html", PAGE.encode()),
                                   ("chat", "text/plain", FORMS["telegram.txt"])):
        archive = desk.write("a.warc", archive_of(f"https://a.example/heron/{name}", media_type, data))
        capture = desk.run("capture", "--warc", archive, "--all")
        place = place_of(desk, desk.run(*CLAIM, capture))
        same((place["state"], place["url"], place["archived"]["captured_at"]), ("found", None, None))
        same(place_of(desk, desk.run(*CLAIM, capture, "--url", "https://a.example/7"))["url"],
             "https://a.example/7")
    same(partner_gets(desk, SECRET, "heron", QUOTE), [QUOTE])
    archive = desk.write("b.warc", archive_of("https://a.example/8", "text/html", PAGE.encode()))
    desk.run("capture", "--warc", archive, "--whole")
    same(partner_gets(desk, "Signed in as heron"), ["Signed in as heron"])


main([only_the_quote_leaves_however_a_file_comes_in,
      nothing_leaves_of_a_file_that_is_not_quoted,
      readers_learn_that_typed_words_are_unchecked,
      readers_learn_that_a_quote_cuts_a_number,
      a_newer_file_without_the_quote_makes_a_verdict_stale,
      a_copy_has_what_was_typed_about_its_file,
      a_saved_forum_gives_only_the_day,
      a_transcript_gives_its_speaker,
      one_option_publishes_the_whole_file,
      publishing_at_once_sends_no_file,
      an_original_is_not_offered_for_publishing,
      an_erasure_takes_the_original_and_no_other_note,
      a_withdrawn_choice_is_not_remembered,
      a_chat_goes_out_only_by_its_own_id,
      a_chat_in_another_file_or_a_pipe_stays,
      a_chat_whose_senders_cannot_be_read_stays,
      words_of_several_days_get_no_date,
      the_pages_of_a_web_archive_stay])
