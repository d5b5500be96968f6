# SPDX-License-Identifier: Apache-2.0
"""What of a local file leaves the desk, in scripts and on a terminal."""

import gzip
import zipfile

from conformance.reading.small_pdf import pdf
from driver import check, main, new_desk, same
from integration.threads.chats import FORMS, QUOTE, SECRET, WHATSAPP, partner_gets, zipped
from integration.threads.samples import FOLDER

LETTER = f"Dear Bob, my {SECRET} came back.\n{QUOTE}\n"
PAGE = f"<!doctype html><title>Inbox of heron</title><p>Signed in as heron</p><p>{QUOTE}</p>"
MAIL = "From: a@b.example\nTo: c@d.example\nSubject: Chat\nMIME-Version: 1.0\n"
QUESTION = "Send the whole file"
CLAIM = "claim", "add", "--text", "It sank.", "--quote", QUOTE, "--capture"


def waits(desk, record):
    return desk.state(record)["is_waiting"]


def last_id(seen, kind):
    return [word for word in seen.split() if word.startswith(kind + "1")][-1]


def ordinary_files_go_out_in_scripts(folder, _):
    desk = new_desk(folder)
    for name, data in (("letter.txt", LETTER), ("a.docx", zipped("word/document.xml", LETTER)),
                       ("a.pdf", pdf(QUOTE)), ("scan.pdf", pdf()),
                       ("b.docx", zipped("word/media/a.emz", gzip.compress(b"drawing"))),
                       ("a.json", '{"cost": 5}')):
        capture = desk.run("capture", desk.write(name, data))
        same((name, "stays" in desk.said, "account" in desk.said), (name, False, False))
        check(not waits(desk, capture), name)
    for more in ("", "<p>Bridge shut<p>Today, 10:20<p>Storm coming<p>Today, 09:12<p>Imprint",
                 "<p>Reuters — March 27, 2026 10:20 AM<p>Yes.<p>Updated — March 27, 2026 11:42 AM<p>No.",
                 "<p>Ann Lee<p>10:11<p>It is safe.<p>Ann Lee<p>10:12<p>It is not."):
        capture = desk.run("capture", desk.write("page.html", PAGE + more))
        check("account" in desk.said and not waits(desk, capture), more + desk.said)
    desk.load(captures=[{"key": "page", "file": "page.html"}], claims=[{"text": "It sank."}])
    check("account" in desk.said, desk.said)


def unread_files_stay(folder, _):
    desk = new_desk(folder)
    word = zipped("word/document.xml", LETTER)
    for name, data, cause in (
            ("a.docx", word.replace(b"Dear", b"Deer"), "damaged"),
            ("b.docx", word[:-9], "cut off"),
            ("a.json", f'{{"letter": "{SECRET}", "to": [', "cut off"),
            ("a.txt.gz", gzip.compress(LETTER.encode(), 0), "does not open"),
            ("b.zip", zipped("inner.zip", FORMS["whatsapp.zip"]), "does not open"),
            ("a.html", f"<!doctype html><pre>{WHATSAPP}</pre>", "told apart"),
            ("c.zip", zipped("print", FORMS["whatsapp.pdf"]), "does not open"),
            ("a.eml", MAIL + f"Content-Type: multipart/mixed; boundary=B\n\n--B\n\nSee.\n--B\n\n{SECRET}\n--B--\n",
             "attachments"),
            ("a.pdf", pdf(SECRET)[:-200], "PDF is damaged"),
            ("a.zip", zipped("result.json", " " * (65 << 20), zipfile.ZIP_DEFLATED), "too large")):
        capture = desk.run("capture", desk.write(name, data))
        check(cause in desk.said and waits(desk, capture), f"{name}: {desk.said}")
    claim = desk.run(*CLAIM, capture)
    check("not checked" in desk.said, desk.said)
    check("unchecked because it is too large" in desk.run("chain", claim), "readers are not told")
    desk.run("source", "add", claim, "--stance", "context", "--capture", desk.folder / "a.pdf")
    desk.load(captures=[{"key": "a", "file": "a.docx"}], claims=[
        {"text": "It sank.", "places": [{"capture": "a", "quote": "sank twice"}, {"capture": "a"}]}])
    same(partner_gets(desk, SECRET, QUOTE), [QUOTE])
    desk.run("publish", capture)
    check("may be a private chat" in desk.said and not waits(desk, capture), desk.said)


def a_chat_in_another_file_or_a_pipe_stays(folder, _):
    desk = new_desk(folder)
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
    desk = new_desk(folder)
    chinese = f"[2026/3/27 晚上9:20:00] 安：{QUOTE}\n[2026/3/27 晚上9:21:00] 波：It is my own {SECRET}.\n"
    files = {"gbk.txt": chinese.encode("gbk"), "big5.txt": chinese.encode("big5"),
             "a.html": f'<!doctype html><div data-pre-plain-text="[21:20] Ann: ">{SECRET}</div>',
             "a.js": f'window.YTD.direct_messages.part0 = [{{"text": "{SECRET}"}}]',
             "a.xml": f'<?xml version="1.0"?><smses><sms body="{SECRET}"/></smses>',
             "a.txt": f"From: Ann\nType: incoming\nSent: Fri, 27 Mar 2026 21:20:00\n\n{SECRET}\n" * 2,
             "android.txt": chinese.replace("[", "").replace(":00]", " -").encode("gbk"),
             "sent.txt": f"From: You\r\nType: outgoing\r\nSent: Fri\r\n\r\n{SECRET}".encode("utf-16"),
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
    desk = new_desk(folder)
    chat = desk.write("a.txt", f"27/03/2026, 21:20 - Ann: False: {QUOTE}\n29/03/2026, 21:22 - Cy: {QUOTE}\n")
    claim = desk.run(*CLAIM, chat)
    check("several days" in desk.said, desk.said)
    same(desk.json("chain", claim)["claim"]["said"], None)


def a_person_sees_what_goes_out(folder, _):
    desk = new_desk(folder)
    page, letter = desk.write("page.html", PAGE), desk.write("letter.txt", LETTER)
    for command in (("capture", page), (*CLAIM, page)):
        seen = desk.on_terminal(*command, typed=b"n\n", code=1)
        check(0 < seen.find("Signed in as heron") < seen.find("account") < seen.find(QUESTION), seen)
    desk.run("list", "captures", code=1)
    seen = desk.on_terminal("capture", page, "--url", "https://a.example/7", typed=b"q\n")
    seen = desk.on_terminal(*CLAIM, last_id(seen, "capture"))
    place = desk.json("chain", last_id(seen, "claim"))["claim"]["places"][0]
    same((place["state"], place["url"], QUESTION in seen), ("found", "https://a.example/7", False))
    same(desk.on_terminal(*CLAIM, letter, typed=b"q\n").count(QUESTION), 1)
    same(partner_gets(desk, SECRET, "heron", QUOTE), [QUOTE])
    page, letter = desk.write("page.html", PAGE + "New."), desk.write("letter.txt", LETTER + "New.")
    check(QUESTION not in desk.on_terminal("capture", page, "--yes"), "--yes is asked")
    desk.on_terminal(*CLAIM, letter, typed=b"y\n")
    same(partner_gets(desk, SECRET, "heron"), [SECRET, "heron"])


def a_web_archive_may_name_an_account(folder, _):
    desk = new_desk(folder)
    command = "capture", "--warc", FOLDER / "bluesky.warc"
    check("account" in desk.on_terminal(*command, typed=b"n\n", code=1), "no warning")
    desk.run("list", "captures", code=1)
    check("capture1" in desk.on_terminal(*command, typed=b"y\n"), "not saved")
    desk.run(*command)
    check("account" in desk.said, desk.said)
    answer = b"HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n\r\n" + FORMS["telegram.txt"]
    head = ("WARC/1.1\r\nWARC-Type: response\r\nWARC-Record-ID: <urn:uuid:1>\r\n"
            "WARC-Date: 2026-03-28T10:00:00Z\r\nWARC-Target-URI: https://files.example/chat.txt\r\n"
            f"Content-Type: application/http;msgtype=response\r\nContent-Length: {len(answer)}\r\n\r\n")
    desk.run(*CLAIM, desk.run("capture", "--warc", desk.write("a.warc", head.encode() + answer + b"\r\n\r\n")))
    same(partner_gets(desk, SECRET, QUOTE), [QUOTE])


def a_kept_file_stays_when_it_is_saved_again(folder, _):
    desk = new_desk(folder)
    for hold in ("no", "yes"):
        desk.run("team", "profile", "--hold", hold)
        letter = desk.write("letter.txt", LETTER + hold)
        desk.on_terminal(*CLAIM, letter, typed=b"q\n")
        claim = desk.run("claim", "add", "--text", "Twice.", "--quote", "sank twice", "--capture", letter)
        check("private original" in desk.said, desk.said)
        loaded = desk.load(captures=[{"key": "a", "file": "letter.txt"}], claims=[
            {"key": "c", "text": "It is a ferry.", "places": [{"capture": "a", "quote": "The ferry"}]}])
        for each in (claim, loaded["c"]):
            desk.attempt("publish", each)
        same(partner_gets(desk, SECRET, "sank twice"), ["sank twice"])


def a_draft_is_asked_about_with_its_check(folder, _):
    desk = new_desk(folder)
    desk.run("team", "profile", "--hold", "yes")
    page, letter = desk.write("page.html", PAGE), desk.write("letter.txt", LETTER)
    desk.on_terminal(*CLAIM, letter, typed=b"n\n", code=1)
    desk.run("list", "captures", code=1)
    kept, whole = (last_id(desk.on_terminal("capture", file), "capture") for file in (letter, page))
    for capture, typed in ((kept, b"q\n"), (kept, b""), (whole, b"y\n"), (whole, b""), (letter, b""),
                           (desk.write("second.txt", LETTER + "2"), b"q\n")):
        seen = desk.on_terminal(*CLAIM, capture, typed=typed)
        same(seen.count(QUESTION), len(typed) // 2)
        desk.run("publish", claim := last_id(seen, "claim"))
    # The file now has a copy, as an original of the desk app has.
    desk.run("publish", desk.run("source", "add", claim, "--stance", "context", "--capture", kept))
    seen = desk.on_terminal("claim", "correct", claim, "--capture",
                            desk.run("capture", desk.write("third.txt", LETTER + "3")),
                            "--quote", "sank twice", "--publish", typed=b"q\ny\n")
    same(seen.count(QUESTION), 1)
    same(partner_gets(desk, SECRET, "heron", QUOTE), [QUOTE, "heron"])


main([a_chat_whose_senders_cannot_be_read_stays,
      ordinary_files_go_out_in_scripts, unread_files_stay, a_chat_in_another_file_or_a_pipe_stays,
      words_of_several_days_get_no_date, a_kept_file_stays_when_it_is_saved_again,
      a_person_sees_what_goes_out, a_draft_is_asked_about_with_its_check,
      a_web_archive_may_name_an_account])
