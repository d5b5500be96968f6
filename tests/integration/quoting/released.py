# SPDX-License-Identifier: Apache-2.0
"""Quotes that a released version has signed, and what it makes of today's."""

import json
import re

from pages import (MILLION, PIER, TABLE, cite, flat, page_of, pdf_of, place_of, refuses, rows, save, save_pdf,
                   struck, topic_of)

from driver import RELEASED, TODAY, check, main, new_desk, same

PIER_URL = "https://forum.example/t/pier/7"


def proof_of(desk, node, claim):
    return desk.write("proof", node.get(f"/api/v1/claims/{claim}/proof")[1])


def listed(desk):
    waiting = desk.json("inbox", code=(0, 1))["desks"][0]["waiting"]
    return {row["claim"] for row in waiting if row["kind"] == "quote-differs"}


def page_tells(desk, node, claim, words, shown):
    """Checks what the chain and the page say of a quote, and returns the page."""
    place, page = place_of(desk, claim), page_of(node, claim)
    same([place["text_quote"], place["state"], place["page_quote"]], [words, "found", shown])
    same([words, "shows these words differently" in page], [words, bool(shown)])
    check(("✓ in the saved" in desk.run("chain", claim, "--brief")) == (not shown), words)
    return page


def signed_words_stay_and_the_difference_is_told(folder, start):
    desk = new_desk(folder, programs=RELEASED)
    law = save(desk)
    quotes = {"The fine is 900 euros.": struck("The fine is 900 euros."),
              "held 106 germs": "held 10⁶ germs", "東京とうきょうは": "東京は",
              "The fine is 60 euros.": None, "It is paid in cash.": None, "lakes hold CO2": None}
    claims = {words: cite(desk, law, words) for words in quotes}
    desk.programs = TODAY
    node = start(desk, "--http", "127.0.0.1:0")
    for words, shown in quotes.items():
        page = page_tells(desk, node, claims[words], words, shown)
        check(words in page and (shown or words) in page and "costs 80" not in page, page)
        proof = proof_of(desk, node, claims[words])
        check("whose hash was signed" in flat(desk.run("verify", proof)), words)
    differing = {claims[words] for words, shown in quotes.items() if shown}
    same([listed(desk), listed(desk)], [differing, differing])
    gone = claims["held 106 germs"]
    source = desk.json("chain", gone)["sources"][0]["record"]["id"]
    desk.run("retract", source, "--reason", "It says a million.")
    same(listed(desk), differing - {gone})


def lists_and_folders_tell_the_difference(folder, start):
    desk, words = new_desk(folder, programs=RELEASED), "The fine is 900 euros."
    law = save(desk)
    claim = desk.run("claim", "add", "--text", words, "--capture", law, "--quote", words)
    desk.add_verdict(claim, "true", "Yes.", "--publish")
    cite(desk, law, "held 106 germs")
    desk.programs = TODAY
    desk.run("prove", claim, "--folder", "-o", f"{folder}/court")
    for command in [("search", "fine"), ("search", "fine"), ("similar", words),
                    ("chain", claim, "--brief"), ("verify", f"{folder}/court")]:
        text = flat(desk.run(*command, code=(0, 1)))
        check(struck(words) in text and "“The" not in text and "hash was signed" not in text, text)
    text = desk.run("thread", desk.write("post.txt", words + "\n"))
    check(f"Claim: {words}" in text, text)
    check("differently: held 10⁶ germs" in flat(desk.run("search", "germs")), "The search has 106.")
    check("10⁶" not in str(desk.json("search", "106")["hits"][0]["match"]), "Signed words have changed.")
    node = start(desk, "--http", "127.0.0.1:0")
    check(f"Claim: {words}" in page_of(node, claim), "title")
    check(b"<q " not in node.get(f"/claim/{claim}/")[1], "The heading has quotation marks.")
    found = node.get("/search/?q=germs")[1].decode()
    check("held 10⁶ germs" in found, found)


def a_released_verifier_calls_no_quote_forged(folder, start):
    desk, reader = new_desk(folder), new_desk(folder, "reader", RELEASED)
    node, law = start(desk, "--http", "127.0.0.1:0"), save(desk)
    for words, is_checked in (("held 10⁶ germs", False), ("900 euros", False),
                              ("It is paid in cash.", False), ("The fine is 60 euros.", True)):
        claim = cite(desk, law, words)
        text = flat(reader.run("verify", proof_of(desk, node, claim)))
        same([words, "whose hash was signed" in text, "✗" in text], [words, is_checked, False])
        reader.run("import", desk.export())
        check(place_of(reader, claim)["state"] in ("found", "unchecked"), words)


def a_row_that_was_signed_as_drawn_is_found_and_blacked_out(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    claim = cite(desk, save_pdf(desk, rows()), "21,000.00 CLERK ROTH, IDA")
    desk.programs = TODAY
    same(place_of(desk, claim)["found_in"], "pdf")
    claim = desk.run("blackout", claim, "--words", "BERG, TOM", "--yes").split()[0]
    same(place_of(desk, claim)["quote"], "ROTH, IDA CLERK 21,000.00")


def a_black_out_takes_words_as_they_were_signed(folder, _):
    def page(desk):
        return save(desk, "<p>犯人は<ruby>山田<rt>やまだ</rt></ruby>です。<p>Patient 48<sup>1</sup> died.")

    def table(desk):
        return save_pdf(desk, rows())

    cases = [(page, "犯人は山田やまだです。", ["山田やまだ"], "犯人は█████です。"),
             (page, "Patient 481 died.", ["Patient 481"], "█████ died."),
             (table, "21,000.00 CLERK ROTH, IDA", ["CLERK ROTH, IDA", "BERG, TOM INTERN"],
              "█████, █████ █████ 21,000.00")]
    for number, (copy, quote, phrases, barred) in enumerate(cases):
        desk = new_desk(folder, f"desk{number}", RELEASED)
        claim = cite(desk, copy(desk), quote)
        desk.programs = TODAY
        options = [word for phrase in phrases for word in ("--words", phrase)]
        claim = desk.run("blackout", claim, *options, "--yes").split()[0]
        same(place_of(desk, claim)["quote"], barred)


def a_quote_from_two_rows_or_in_other_digits_is_marked(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    mixed = cite(desk, save_pdf(desk, rows()), "LIND, ANNA 21,000.00")
    million = cite(desk, save(desk, "<p>It has १०<sup>६</sup> cells."), "has १०६ cells")
    desk.programs = TODAY
    for form in ("--brief", "--full"):
        text = flat(desk.run("chain", mixed, form, code=(0, 1)))
        check("these words in different rows" in text, text)
    same([place_of(desk, claim)["is_across_rows"] for claim in (mixed, million)], [True, False])
    same([place_of(desk, million)["page_quote"] for _ in range(2)], ["has १०⁶ cells"] * 2)


def quotes_of_a_pdf_are_marked_for_readers(folder, start):
    desk = new_desk(folder, programs=RELEASED)
    drawn = cite(desk, save_pdf(desk, rows()), "LIND, ANNA 21,000.00")
    seen = cite(desk, save_pdf(desk, rows((0, 1, 2)), "seen"), "37,500.00 ROTH, IDA")
    row = cite(desk, save_pdf(desk, rows()), "21,000.00 CLERK ROTH, IDA")
    study = save_pdf(desk, MILLION, "study")
    million = cite(desk, study, "held 106 cells")
    said = desk.run("claim", "add", "--text", "It held 106 cells", "--capture", study,
                    "--quote", "It held 106 cells")
    desk.add_verdict(said, "true", "Yes.", "--publish")
    seen_there = desk.on_terminal("claim", "add", "--text", "Pay is high.", "--quote", "LIND, ANNA 1,260.00",
                                  "--capture", desk.write("own.pdf", pdf_of(rows()[:3] + rows()[6:])),
                                  typed=b"q\n")
    private = desk.json("chain", re.findall(r"claim1\w+", seen_there)[-1])["claim"]["record"]["id"]
    desk.add_verdict(private, "true", "Yes.", "--publish")
    desk.programs = TODAY
    node = start(desk, "--http", "127.0.0.1:0")
    for claim, is_mixed in ((drawn, True), (seen, True), (row, False), (million, False), (private, False)):
        check(("in different rows" in page_of(node, claim)) == is_mixed, page_of(node, claim)[600:])
    check("It held 10⁶ cells" in page_of(node, said) and "Claim: It held" in page_of(node, said), "title")
    check("shows these words differently" in page_of(node, million), page_of(node, million))
    same([flat(place_of(desk, million)[name]) for name in ("quote", "page_quote")],
         ["held 106 cells", "held 10⁶ cells"])
    for form, words in (("--brief", "shows these words differently"), ("--full", "It has: held 10⁶ cells")):
        check(words in flat(desk.run("chain", million, form, code=(0, 1))), form)
    check("in different rows" in flat(desk.run("search", "LIND")), "search")
    check(b"in different rows" in node.get("/search/?q=LIND")[1], "the room's search")
    same(listed(desk), {drawn, seen, million, said, private})


def a_post_gets_the_markup_of_its_thread(folder, start):
    desk = new_desk(folder, programs=RELEASED)
    thread = desk.run("capture", desk.write("pier.json", topic_of(PIER)), "--url", PIER_URL)
    quotes = {"The ferry sank twice.": struck("The ferry sank twice."), "cost 106 euros": "cost 10⁶ euros",
              "wrong ship": None, "wrong that the pier is shut": None, "run on H2": None}
    claims = {words: cite(desk, thread, words) for words in quotes}
    said = desk.run("claim", "add", "--text", "The pier is shut.", "--capture", thread,
                    "--quote", "The pier is shut.", "--url", f"{PIER_URL}/2")
    desk.add_verdict(said, "false", "No.", "--publish")
    desk.programs = TODAY
    node = start(desk, "--http", "127.0.0.1:0")
    for words, shown in quotes.items():
        page_tells(desk, node, claims[words], words, shown)
        proof = flat(desk.run("verify", proof_of(desk, node, claims[words])))
        check("whose hash was signed" in proof, proof)
    check(struck("The ferry sank twice.") in page_of(node, claims["wrong ship"]), "The context stands.")
    check(struck("The pier is shut.") in node.get(f"/thread/{thread}/")[1].decode(), "the thread's page")
    for command in (("chain", said, "--brief"), ("search", "pier is shut")):
        text = flat(desk.run(*command, code=(0, 1)))
        check(struck("The pier is shut.") in text and "“The" not in text, text)
    same(listed(desk), {said} | {claims[words] for words, shown in quotes.items() if shown})


def saving_the_thread_again_puts_no_such_quote_in_doubt(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    thread = desk.run("capture", desk.write("pier.json", topic_of(PIER)), "--url", PIER_URL)
    sank, cost = (cite(desk, thread, words) for words in ("The ferry sank twice.", "cost 106 euros"))
    desk.programs = TODAY
    desk.run("capture", desk.write("pier.json", topic_of(PIER).replace("<sup>6", "<sup>5")), "--url", PIER_URL)
    same([desk.json("chain", claim, code=(0, 1))["sources"][0]["doubt"] is None for claim in (sank, cost)],
         [True, False])


def a_thread_still_has_its_checks(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    file = desk.write("pier.json", topic_of(PIER))
    thread = desk.run("capture", file, "--url", PIER_URL)
    for words in ("The ferry sank twice.", "It cost 106 euros."):
        claim = desk.run("claim", "add", "--text", words, "--capture", thread, "--quote", words)
        desk.add_verdict(claim, "false", "No.", "--publish")
    desk.programs = TODAY
    check("2 that desks quoted" in flat(desk.run("thread", thread)), desk.run("thread", thread))


def the_copy_of_a_post_gives_no_new_wrong_quote(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    thread = desk.run("capture", desk.write("pier.json", topic_of(PIER)), "--url", PIER_URL)
    copy = place_of(desk, cite(desk, thread, "wrong ship"))["capture"]
    desk.programs = TODAY
    for words in ("cost 106 euros", "cost 10⁶ euros", "ferry sank"):
        check(f"--capture {thread[:16]}" in flat(refuses(desk, copy, words)), desk.said)
    same(place_of(desk, cite(desk, copy, "Sorry"))["state"], "found")


def a_black_out_gives_no_quote_its_tick_back(folder, _):
    for number, name in enumerate(("wrong ship", "buses")):
        desk = new_desk(folder, f"desk{number}", RELEASED)
        thread = desk.run("capture", desk.write("pier.json", topic_of(PIER)), "--url", PIER_URL)
        sank, other = (cite(desk, thread, words) for words in ("The ferry sank twice.", name))
        harmless = cite(desk, thread, "run on H2")
        desk.programs = TODAY
        copy = place_of(desk, harmless)["capture"]
        desk.run("blackout", other, "--words", name, "--yes")
        same(place_of(desk, harmless)["capture"] == copy, name != "buses")
        same(place_of(desk, sank)["text_quote"], struck("The ferry sank twice."))
    desk, name = new_desk(folder, "pdf", RELEASED), [(72, 600, "By Mortimer.")]
    mixed = cite(desk, save_pdf(desk, rows((0, 1, 2)) + name), "37,500.00 ROTH, IDA")
    drawn = cite(desk, save_pdf(desk, rows() + name, "drawn"), "LIND, ANNA 21,000.00")
    million = cite(desk, save_pdf(desk, MILLION + name, "study"), "held 106 cells")
    desk.programs = TODAY
    whole = "\n".join(" ".join(row) for row in TABLE[:2])
    for claim, quote in ((mixed, whole), (drawn, whole), (million, "held 10⁶ cells")):
        desk.run("blackout", claim, "--words", "Mortimer", "--yes")
        same(place_of(desk, claim)["quote"], quote)


def a_private_chat_tells_only_the_desk(folder, start):
    desk = new_desk(folder, programs=RELEASED)
    chat = {"name": "Town", "type": "private_group", "messages": [
        {"id": 1, "type": "message", "date": "2026-03-01T10:00:00", "from": "Ann",
         "text": ["Listen: ", {"type": "strikethrough", "text": "buses are free"}, " no, trams."]}]}
    claim = desk.run("claim", "add", "--text", "Buses cost nothing.", "--quote", "buses are free",
                     "--capture", desk.write("result.json", json.dumps(chat)))
    desk.add_verdict(claim, "false", "No.", "--publish")
    desk.programs = TODAY
    same(listed(desk), {claim})
    check(struck("buses are free") in desk.run("chain", claim, "--brief"), "chain")
    check("\u0336" not in page_of(start(desk, "--http", "127.0.0.1:0"), claim), "The chat shows.")


main([quotes_of_a_pdf_are_marked_for_readers, a_post_gets_the_markup_of_its_thread,
      a_thread_still_has_its_checks, the_copy_of_a_post_gives_no_new_wrong_quote,
      a_black_out_gives_no_quote_its_tick_back,
      saving_the_thread_again_puts_no_such_quote_in_doubt, a_private_chat_tells_only_the_desk,
      a_black_out_takes_words_as_they_were_signed, a_quote_from_two_rows_or_in_other_digits_is_marked,
      signed_words_stay_and_the_difference_is_told, a_released_verifier_calls_no_quote_forged,
      lists_and_folders_tell_the_difference, a_row_that_was_signed_as_drawn_is_found_and_blacked_out])
