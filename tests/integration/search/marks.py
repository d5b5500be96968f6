# SPDX-License-Identifier: Apache-2.0
"""The checked sentences of a thread: at the command line, on pages, and in the API."""

import json
import random
import re

from driver import check, files_with, main, new_desk, same, until
from integration.publishing.rights import site_of

FERRY = "Eastport ferries burn 40 tonnes of diesel daily."
PIER = "the pier has been closed since May"
AROUND = f"My aunt says that {PIER}, and she should know."
PAGE = f"Good evening.\n{AROUND}\n{'A filler. ' * 80}\nWalruses vote.\n{'More. ' * 80}\n{FERRY}\n"
URL = "https://forum.example/harbour"


def rate(desk, text, *options):
    claim = desk.add_claim(text, *options)
    desk.add_verdict(claim, "false", "No.")
    return claim


def marks_in(thread):
    found = []
    for post in thread["posts"]:
        same("".join(part["text"] for part in post["parts"]), post["text"] or "")
        for part in post["parts"]:
            for mark in part["marks"]:
                found.append((mark["degree"], part["text"], mark["claim"]))
    same(sorted(hit["id"] for hit in thread["checks"]),
         sorted({claim for degree, _, claim in found if degree != "related"}))
    return found


def marks(desk, text, *options):
    return marks_in(desk.json("thread", desk.write("text.txt", text), *options))


def degrees(desk, text, *options):
    return " ".join(degree for degree, _, _ in marks(desk, text, *options))


def quoted_desk(folder):
    """The later passage is checked first."""
    desk = new_desk(folder)
    capture = desk.run("capture", desk.write("page.txt", PAGE), "--url", URL)
    ferry = rate(desk, FERRY, "--capture", capture, "--quote", FERRY)
    pier = rate(desk, "Eastport shut its landing.", "--capture", capture, "--quote", PIER)
    return desk, capture, ferry, pier


def posted(node, text):
    def ask():
        status, body = node.get("/api/v1/thread", "POST", text.encode())
        check(status == 200, body)
        thread = json.loads(body)
        return None if thread["is_behind"] else thread

    return marks_in(until(ask, "the index is whole"))


def a_mark_has_the_date_of_its_check(folder, _):
    desk = new_desk(folder)
    desk.add_verdict(desk.add_claim(FERRY), "false", "No.", "--published=2019-03-04")
    said = desk.run("thread", desk.write("text.txt", FERRY))
    check("checked 2019-03-04" in said, said)


def only_the_same_words_get_a_rating(folder, _):
    desk = new_desk(folder)
    rate(desk, FERRY)
    words = FERRY[:-1]
    for text in (FERRY, f"Hello. {FERRY} Bye.", f"well. {FERRY.lower()} ok", f"- {words}",
                 f"“{words}!”", FERRY.replace(" of", "\r\nof"), f"A headline\n\n{FERRY}",
                 f"I am not happy. {FERRY}", f"Ask the AI. {FERRY}", f"@bob @cy {FERRY}",
                 f"1) {FERRY}", f"{FERRY}[1] Yes.", f"**{FERRY}**", f"({FERRY})",
                 f"{words} https://a.example/1", f"Not in May.\n\n{FERRY}",
                 f"- Pigs fly\n- {words}\n- So on", f"{words}\n\nA heading"):
        same((text, degrees(desk, text)), (text, "same"))
    for text in (f"It is not true that {FERRY}", f"Only fools think that\n{FERRY}",
                 f"Myth:\n{FERRY}", f"{words}?", f"\"{FERRY}\" is a lie.",
                 f"{words}\nis a lie.", f"{words}... not.", f"No U.S. {FERRY}",
                 FERRY.replace("burn", "never burn"), FERRY.replace("40", "4.0"),
                 FERRY.replace("40", "-40"), f"{words}, said nobody.", f"{words}... NOT!",
                 f"This is a lie:\n{FERRY}", f"Tall tales:\n- Pigs fly.\n- {FERRY}",
                 f"\"{FERRY}\" Lind falsely claimed.", f"\"{FERRY}\"\nLind falsely claimed.",
                 f"Es mentira que\n{FERRY}", f"{words}\nAround Easter only.",
                 f"Es mentira que\n\n{FERRY.lower()}", f"Es falso que...\n{FERRY}",
                 f"Ask Dr.\n{FERRY}", f"It is a tale\n- {words}\n- so on",
                 f"\"Pigs fly. {FERRY}\" So they lie."):
        same((text, degrees(desk, text)), (text, "related"))
    same(degrees(desk, "The weather in Eastport is fine."), "")


def two_rare_words_relate_nothing_in_a_larger_ledger(folder, _):
    desk = new_desk(folder)
    chance = random.Random(1)
    texts = ["Norland has moved its grain trade from Peru to Brazil."] + [
        " ".join("".join(chance.choices("bdklmaeio", k=7)) for _ in range(8)) for _ in range(700)]
    desk.run("load", desk.write("m.json", json.dumps(
        {"format": "assay-manifest/1", "claims": [{"text": text} for text in texts]})))
    for text, count in (("My aunt has moved from the coast to Norland.", 0),
                        ("Norland now buys its grain in Brazil, not in Peru.", 1)):
        shown = desk.run("thread", desk.write("text.txt", text), "--brief")
        same((text, shown.count("Perhaps related")), (text, count))


def any_space_is_an_ordinary_one(folder, _):
    desk = new_desk(folder)
    claim = rate(desk, FERRY)
    for gap in "\u00a0", "\u00a0 ", " \u202f", "\u2003", "\u3000":
        same(marks(desk, f"I heard this.{gap}{FERRY}{gap}Good.{gap}"), [("same", FERRY, claim)])
        same(degrees(desk, FERRY.replace(" ", gap)), "same")
        same(degrees(desk, f"Ask Dr.{gap}{FERRY}"), "related")


def a_byline_is_no_part_of_the_next_sentence(folder, _):
    desk = new_desk(folder)
    claim = rate(desk, FERRY)
    for line in ("Ann Lee · 3 March 2026", "Ann Lee @ann_lee · Mar 3", "Ann Lee, 03.03.2026",
                 "Ann Lee\n@ann\n·\n2h", "Ann Lee\nYesterday at 9:20 PM ·", "@ann · 3 days ago",
                 "Posted by Ann van Dam on March 3rd, 2026", "Theresa May – 3. März 2026\r",
                 "Ann Lee 2026-03-03", "Hello.\nThe Harbor Post | 3 March",
                 "Harbour Watch (Facebook), 12 October 2025", "ليلى حسن · 3 مارس 2026",
                 "Ann Lee @harbour", "Ann Lee (@ann)", "Ann Lee\n@ann", "@ann", "Ann J. Lee",
                 "Theresa May", "ليلى حسن @layla"):
        same((line, marks(desk, f"{line}\n{FERRY}")), (line, [("same", FERRY, claim)]))
    for line in ("Until March 3 2026", "Ann Lee denied on 3 March 2026", "On Monday, 3 March",
                 "Ann Lee, 3 March 2026:", "Ann Lee, 3 March 2026,", "Not True · 3 March 2026",
                 "Ann Lee:", "Fake News", "Total Nonsense", "ONLY FOOLS SAY", "Fools Say That",
                 "Common Myths", "Russian Propaganda", "Falsche Behauptung", "Top Rumors",
                 "Unlike @ann", "Fewer Than 40", "Myth: 3 March 2026",
                 "Trump Falsely Claimed March 3", "Mayor Denies @bob", "Retracted Statement (3 March 2026)",
                 "Except Sundays 9:00", "Starting Monday, March 3", "Satire · 2h", "Вранье · 3 марта 2026",
                 "Ann Lee · 3 March 2026 ❌", "Ann Lee 🤥 3 March 2026"):
        same((line, degrees(desk, f"{line}\n{FERRY}")), (line, "related"))


def an_emoji_or_hashtag_stands_for_the_full_stop(folder, _):
    desk = new_desk(folder)
    rate(desk, FERRY)
    rate(desk, "The mayor has sold the old pier to #Eastport")
    words = FERRY[:-1]
    for tail in (" 😱", "😱😡", " ⛴️ 👨‍👩‍👧", " #ferry", " #ferry #Eastport https://a.example/ 😱",
                 " 😱 Share it!", " #ferry\n12 likes", " #believe"):
        same((tail, degrees(desk, words + tail)), (tail, "same"))
    for text in (f"{words} 🤥", f"{words} ❌ 😱", f"{words} #FakeNews #ferry", f"{words} ❓", f"{words} #LÜGE",
                 f"{words}? 😱", f"{words} 😱 said nobody", f"{words} #2", f"A lie 👉 {FERRY}",
                 f"{words} #ThisIsFalse", f"{words} #climatehoax", f"{words} #ItsALie",
                 "The mayor has sold the old pier to #Westport"):
        same((text, degrees(desk, text)), (text, "related"))


def a_pages_paragraphs_are_boundaries_and_its_line_breaks_are_not(folder, _):
    desk = new_desk(folder)
    rate(desk, FERRY)
    words = FERRY[:-1]
    for page, degree in ((f"<h1>News</h1><p>{words}<p>More", "same"),
                         (f"<ul><li>Pigs fly<li>{words}</ul>", "same"),
                         (f"<p>Tall<br><br>{words}</p>", "same"),
                         (f"<p>Es mentira que<br>{FERRY}</p>", "related")):
        found = marks_in(desk.json("thread", desk.write("page.html", f"<!doctype html>{page}")))
        same((page, [each[0] for each in found]), (page, [degree]))


def claims_of_several_sentences_and_other_scripts(folder, _):
    desk = new_desk(folder)
    two = "Dr. Lind sold the U.S. Navy a bridge. It cost 2.5 million."
    for text, around in ((two, "So. {} Yes."), ("东港的渡轮每天烧四十吨柴油。", "你好。{}再见。"),
                         ("पुल मई से बंद है।", "नमस्ते। {} ठीक।")):
        claim = rate(desk, text)
        same(marks(desk, around.format(text)), [("same", text, claim)])
    for text in "「{}」是谣言。", "「你好。{}」是谣言。", "「你好。{}\n」是谣言。":
        same(degrees(desk, text.format("东港的渡轮每天烧四十吨柴油。")), "related")
    same(degrees(desk, two.split(" It")[0] + " It was free.").count("same"), 0)


def a_quote_is_rated_only_in_its_own_sentence(folder, _):
    desk, _, ferry, pier = quoted_desk(folder)
    here = [("here", PIER, pier), ("here", FERRY, ferry)]
    same(marks(desk, PAGE), here)
    same(marks(desk, "\ufeff" + PAGE.replace("\n", "\r\n\r\n")), here)
    same(marks(desk, PAGE + "A new comment.", "--url", URL), here)
    same(marks(desk, AROUND), [("same", PIER, pier)])
    check("same" not in degrees(desk, AROUND.removeprefix("My aunt says ")), "a cut sentence")
    check(("same", PIER, pier) in marks(desk, f"Few think {PIER}! {AROUND}"), "a second place")
    check(f"[{PIER}],\n" in desk.run("thread", desk.write("t.txt", AROUND)), "the comma stays")
    edited = PAGE.replace("My aunt says", "Only fools say")
    same(degrees(desk, edited, "--url", URL), "related here")
    shown = " ".join(desk.run("thread", desk.write("t.txt", edited), "--url", URL,
                              "--brief").split())
    check(f"[[{FERRY}]]" in shown and "Walruses" not in shown, shown)
    same(shown.count("FALSE"), 1)


def another_persons_post_is_not_the_checked_one(folder, _):
    desk = new_desk(folder)
    own = "I have never taken any money from the oil industry."
    for text in FERRY, own:
        claim = desk.run("claim", "add", "--text", text, "--speaker", "Ann Lee", "--url", URL)
        desk.add_verdict(claim, "false", "No.")
    chat = "".join(f"13/01/2024, 10:00 - {name}: {text}\n"
                   for text in (FERRY, own) for name in ("Ann Lee", "Bob"))
    same(degrees(desk, chat, "--url", URL), "here related here related")


def a_rating_from_elsewhere_says_whose_words_and_when(folder, start):
    desk = new_desk(folder)
    rate(desk, FERRY, "--speaker", "Minister Alder", "--said", "2012-03-01")
    node = start(desk, "--http", "127.0.0.1:0")
    for text, is_earlier in (FERRY, False), (f"13/01/2026, 10:00 - Cedar: {FERRY}", True):
        file = desk.write("text.txt", text)
        mark, = desk.json("thread", file)["posts"][0]["parts"][0]["marks"]
        same([mark[key] for key in ("degree", "is_earlier", "speaker", "said")],
             ["related" if is_earlier else "same", is_earlier, "Minister Alder", "2012-03-01"])
        posted(node, text)
        page = node.get("/thread/", form={"text": text})[1].decode()
        for shown, rating in ((desk.run("thread", file), "FALSE"), (page, "finding false"),
                              (desk.run("thread", file, "--annotations"), '"false"')):
            check("Minister Alder" in shown and "2012" in shown, shown)
            same(rating in shown, not is_earlier)
        same("Earlier check" in page, is_earlier)
    node.end()


def a_quote_from_a_chat_is_rated_in_that_chat(folder, _):
    desk = new_desk(folder)
    lines = [AROUND, "Oh dear.", AROUND]
    for more, expected in ([], "here here"), ([f"Nobody believes {PIER} here."], "related " * 3):
        chat = "".join(f"13/01/2026, 10:00 - Ann: {line}\n" for line in lines + more)
        capture = desk.run("capture", desk.write("chat.txt", chat))
        claim = rate(desk, "Eastport shut its landing.", "--capture", capture, "--quote", PIER)
        same([each[0] for each in marks(desk, chat) if each[2] == claim], expected.split())


def a_part_of_a_number_is_not_the_same_words(folder, _):
    desk = new_desk(folder)
    quote = "5 million litres leaked from the Eastport plant"
    claim = desk.add_claim("It leaked.")

    def save(text):
        return desk.run("capture", desk.write("page.txt", text), "--url", URL)

    capture = save(f"Not 2{quote}. Then {quote}.")
    source = desk.attempt("source", "add", claim, "--stance", "supports", "--capture", capture,
                          "--quote", quote, code=0)
    check("cuts" not in source.stderr, source.stderr)
    rate(desk, "A leak.", "--capture", capture, "--quote", quote)
    desk.add_verdict(claim, "true", "Yes.", "--cite-all")
    check("here" not in degrees(desk, f"Then 2{quote}.", "--url", URL), "a part of a number")
    for text, is_stale in ((f"So {quote.upper()}.", False), (f"Then 2{quote}.", True),
                           (f"Then 2.{quote}.", True), (f"Then\n{quote}", False)):
        save(text)
        same((text, "verdict1" in desk.attempt("list", "stale", code=(0, 1)).stdout),
             (text, is_stale))


def a_long_text_has_similar_claims(folder, _):
    desk = new_desk(folder)
    claim = rate(desk, FERRY)
    for count in 100, 1000:
        text = "We thank all who came here tonight.\n" * count + FERRY
        same([hit["id"] for hit in desk.json("similar", "-", stdin=text)["hits"]], [claim])


def marks_follow_what_the_desk_takes_back(folder, start):
    desk, capture, ferry, pier = quoted_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")

    def expect(*claims):
        same([claim for _, _, claim in posted(node, PAGE)], list(claims))
        notes = desk.run("thread", desk.write("text.txt", PAGE), "--annotations")
        same(re.findall(r'"assay:(claim1\w+)"', notes), list(claims))
        status, page = node.get(f"/thread/{capture}/")
        same(re.findall(r"claim/(claim1\w+)/", page.decode()), list(claims))
        same(status, 200 if claims else 404)
        same(b"thread/capture1" in node.get(f"/claim/{pier}/")[1], len(claims) == 2)

    expect(pier, ferry)
    for verb in "hide", "takedown":
        desk.run(verb, ferry)
        expect(pier)
        desk.run(verb, ferry, "--undo")
        expect(pier, ferry)
    desk.run("claim", "correct", ferry, "--text", "Ferries burn oil.", "--note", "Misread.")
    same(node.get(f"/thread/{capture}/")[1].count(b"finding false"), 1)
    desk.run("erase", ferry, "--all", "--reason", "An order.")
    desk.run("team", "profile", "--hold", "yes")
    draft = rate(desk, "Walruses vote.", "--capture", capture, "--quote", "Walruses vote.")
    check(("here", "Walruses vote.", draft) in marks(desk, PAGE), "the desk sees its draft")
    expect(pier)
    desk.run("retract", pier, "--reason", "A slip.")
    expect()
    node.end()


def a_stale_verdict_is_shown_as_stale(folder, start):
    desk = new_desk(folder)
    claim = desk.add_claim(FERRY)
    capture = desk.run("capture", desk.write("log.txt", "They burn four."), "--url", URL)
    source = desk.run("source", "add", claim, "--stance", "refutes", "--capture", capture,
                      "--quote", "They burn four.")
    desk.add_verdict(claim, "false", "No.", "--cite", source)
    text = desk.write("text.txt", FERRY)
    node = start(desk, "--http", "127.0.0.1:0")
    for is_stale in False, True:
        posted(node, FERRY)
        same([desk.json("thread", text)["checks"][0]["claim"]["verdicts"][0]["has_stale_source"],
              "stale" in desk.run("thread", text),
              '"stale"' in desk.run("thread", text, "--annotations"),
              b"in doubt" in node.get("/thread/", form={"text": FERRY})[1]], [is_stale] * 4)
        desk.run("capture", desk.write("log.txt", "Retracted."), "--url", URL)
    node.end()


def the_whole_text_needs_a_release(folder, _):
    desk, capture, ferry, _ = quoted_desk(folder)
    for is_released in False, True:
        page = (site_of(desk) / "thread" / capture / "index.html").read_text("utf-8")
        same(re.findall('<mark class="here">(.*?)<', page), [PIER, FERRY])
        same("Walruses" in page, is_released)
        if not is_released:
            desk.run("room", "release", capture)
    desk.run("blackout", ferry, "--words", "diesel")
    copy, = (site_of(desk) / "thread").glob("*/index.html")
    check(copy.parent.name != capture, "the thread with the words has stayed")
    page = copy.read_text("utf-8")
    same((page.count("finding false"), page.count("diesel")), (2, 0))


def a_readers_text_stays_text_and_is_not_kept(folder, start):
    desk, _, ferry, _ = quoted_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    text = f"Narwhals & <script>alert(1)</script> agree 100%. {FERRY}"
    same(posted(node, text), [("same", FERRY, ferry)])
    for _ in range(12):
        answer = node.request("/de/thread/", form={"text": text})
        same((answer.status, answer.headers["Cache-Control"]), (200, "private, max-age=0"))
    check(b"&lt;script&gt;alert" in answer.data and ferry.encode() in answer.data, answer.data)
    answer = node.request("/api/v1/thread", "POST", text + "&" * 50,
                          content_type="application/x-www-form-urlencoded")
    same((answer.status, answer.headers["Cache-Control"]), (200, "no-store"))
    page = node.get("/thread/", form={"text": URL})[1]
    check(b"opens no links" in page and ferry.encode() in page, page)
    for body, status, cause in (("Yes. " * 2001, 413, b"2,000"), ("", 400, b"body"),
                                ("PK\3\4", 400, b"ZIP")):
        answer = node.request("/api/v1/thread", "POST", body)
        check(answer.status == status and cause in answer.data, answer.data)
    same(node.get("/thread/", form={"text": "Yes. " * 2001})[0], 413)
    node.end()
    same(files_with(desk, "Narwhals"), [])


def any_text_comes_back_whole(folder, _):
    desk, *_ = quoted_desk(folder)
    chance = random.Random(1)
    pieces = [FERRY, PIER, AROUND, *' . .. ! ? " ) 。 … é 字 Dr. the 4'.split(), " ", " ", "\n"]
    for _ in range(5):
        check(marks(desk, "".join(chance.choices(pieces, k=1500))), "there are marks")


main([
    only_the_same_words_get_a_rating,
    a_pages_paragraphs_are_boundaries_and_its_line_breaks_are_not,
    claims_of_several_sentences_and_other_scripts,
    a_quote_is_rated_only_in_its_own_sentence,
    another_persons_post_is_not_the_checked_one,
    a_rating_from_elsewhere_says_whose_words_and_when,
    a_quote_from_a_chat_is_rated_in_that_chat,
    a_part_of_a_number_is_not_the_same_words,
    a_long_text_has_similar_claims,
    two_rare_words_relate_nothing_in_a_larger_ledger,
    any_space_is_an_ordinary_one,
    a_byline_is_no_part_of_the_next_sentence,
    an_emoji_or_hashtag_stands_for_the_full_stop,
    a_mark_has_the_date_of_its_check,
    marks_follow_what_the_desk_takes_back,
    a_stale_verdict_is_shown_as_stale,
    the_whole_text_needs_a_release,
    a_readers_text_stays_text_and_is_not_kept,
    any_text_comes_back_whole,
])
