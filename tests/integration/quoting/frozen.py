# SPDX-License-Identifier: Apache-2.0
"""Quotes that 0.5.0 has signed from the pages, PDFs and thread of pages.py.

In each scene, claims has the published checks by the words that they quote."""

from pages import PIER, TABLE, cite, flat, page_of, place_of, refuses, struck, topic_of

from driver import Scene, check, main, same

PIER_URL = "https://forum.example/t/pier/7"
FINE, SANK, COST = "The fine is 900 euros.", "The ferry sank twice.", "cost 106 euros"
DRAWN, SEEN, ROW = "LIND, ANNA 21,000.00", "37,500.00 ROTH, IDA", "21,000.00 CLERK ROTH, IDA"


def opened(folder, name):
    scene = Scene(folder, "3eb75266/quoting", name)
    return scene.ledger(), scene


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
    """Six sources quote LAW."""
    desk, scene = opened(folder, "law")
    claims = scene.claims
    quotes = {FINE: struck(FINE), "held 106 germs": "held 10⁶ germs", "東京とうきょうは": "東京は",
              "The fine is 60 euros.": None, "It is paid in cash.": None, "lakes hold CO2": None}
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
    """A claim quotes FINE from LAW, and another's source the germs."""
    desk, scene = opened(folder, "law_claim")
    claim, words = scene.said, FINE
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


def a_row_that_was_signed_as_drawn_is_found_and_blacked_out(folder, _):
    """A source quotes a row in the order in which the PDF draws it."""
    desk, scene = opened(folder, "row")
    claim = scene.claims[ROW]
    same(place_of(desk, claim)["found_in"], "pdf")
    claim = desk.run("blackout", claim, "--words", "BERG, TOM", "--yes").split()[0]
    same(place_of(desk, claim)["quote"], "ROTH, IDA CLERK 21,000.00")


def a_black_out_takes_words_as_they_were_signed(folder, _):
    """Each scene has one quote: with a ruby text, a raised digit, or as a PDF draws it."""
    cases = [("ruby", ["山田やまだ"], "犯人は█████です。"),
             ("raised", ["Patient 481"], "█████ died."),
             ("row", ["CLERK ROTH, IDA", "BERG, TOM INTERN"], "█████, █████ █████ 21,000.00")]
    for name, phrases, barred in cases:
        desk, scene = opened(folder, name)
        (claim,) = scene.claims.values()
        options = [word for phrase in phrases for word in ("--words", phrase)]
        claim = desk.run("blackout", claim, *options, "--keep-forms", "--yes").split()[0]
        same(place_of(desk, claim)["quote"], barred)


def a_quote_from_two_rows_or_in_other_digits_is_marked(folder, _):
    """One source quotes the table, and one a page with a raised Devanagari digit."""
    desk, scene = opened(folder, "digits")
    mixed, million = scene.claims[DRAWN], scene.claims["has १०६ cells"]
    for form in ("--brief", "--full"):
        text = flat(desk.run("chain", mixed, form, code=(0, 1)))
        check("these words in different rows" in text, text)
    same([place_of(desk, claim)["is_across_rows"] for claim in (mixed, million)], [True, False])
    same([place_of(desk, million)["page_quote"] for _ in range(2)], ["has १०⁶ cells"] * 2)


def quotes_of_a_pdf_are_marked_for_readers(folder, start):
    """Sources quote two tables and MILLION. The claim said quotes MILLION, too, and
    the claim private two rows of a PDF that stays in the desk."""
    desk, scene = opened(folder, "pdfs")
    drawn, seen, row, million = (scene.claims[words] for words in (DRAWN, SEEN, ROW, "held 106 cells"))
    said, private = scene.said, scene.private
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
    """Five sources quote PIER, and the claim said its second post."""
    desk, scene = opened(folder, "thread")
    thread, claims, said = scene.thread, scene.claims, scene.said
    quotes = {SANK: struck(SANK), COST: "cost 10⁶ euros",
              "wrong ship": None, "wrong that the pier is shut": None, "run on H2": None}
    node = start(desk, "--http", "127.0.0.1:0")
    for words, shown in quotes.items():
        page_tells(desk, node, claims[words], words, shown)
        proof = flat(desk.run("verify", proof_of(desk, node, claims[words])))
        check("whose hash was signed" in proof, proof)
    check(struck(SANK) in page_of(node, claims["wrong ship"]), "The context stands.")
    check(struck("The pier is shut.") in node.get(f"/thread/{thread}/")[1].decode(), "the thread's page")
    for command in (("chain", said, "--brief"), ("search", "pier is shut")):
        text = flat(desk.run(*command, code=(0, 1)))
        check(struck("The pier is shut.") in text and "“The" not in text, text)
    same(listed(desk), {said} | {claims[words] for words, shown in quotes.items() if shown})


def saving_the_thread_again_puts_no_such_quote_in_doubt(folder, _):
    desk, scene = opened(folder, "thread")
    sank, cost = scene.claims[SANK], scene.claims[COST]
    desk.run("capture", desk.write("pier.json", topic_of(PIER).replace("<sup>6", "<sup>5")), "--url", PIER_URL)
    same([desk.json("chain", claim, code=(0, 1))["sources"][0]["doubt"] is None for claim in (sank, cost)],
         [True, False])


def a_thread_still_has_its_checks(folder, _):
    """Two claims quote the first post of PIER."""
    desk, scene = opened(folder, "thread_claims")
    thread = scene.thread
    check("2 that desks quoted" in flat(desk.run("thread", thread)), desk.run("thread", thread))


def the_copy_of_a_post_gives_no_new_wrong_quote(folder, _):
    desk, scene = opened(folder, "thread")
    thread, copy = scene.thread, place_of(desk, scene.claims["wrong ship"])["capture"]
    for words in ("cost 106 euros", "cost 10⁶ euros", "ferry sank"):
        check(f"--capture {thread[:16]}" in flat(refuses(desk, copy, words)), desk.said)
    same(place_of(desk, cite(desk, copy, "Sorry"))["state"], "found")


def a_black_out_gives_no_quote_its_tick_back(folder, _):
    """Three sources quote PIER; in the last scene, three quote PDFs by Mortimer."""
    for name, scene_name in ("wrong ship", "ship"), ("buses", "buses"):
        desk, scene = opened(folder, scene_name)
        sank, other, harmless = (scene.claims[words] for words in (SANK, name, "run on H2"))
        copy = place_of(desk, harmless)["capture"]
        desk.run("blackout", other, "--words", name, "--yes")
        same(place_of(desk, harmless)["capture"] == copy, name != "buses")
        same(place_of(desk, sank)["text_quote"], struck(SANK))
    desk, scene = opened(folder, "mortimer")
    mixed, drawn, million = (scene.claims[words] for words in (SEEN, DRAWN, "held 106 cells"))
    whole = "\n".join(" ".join(row) for row in TABLE[:2])
    for claim, quote in ((mixed, whole), (drawn, whole), (million, "held 10⁶ cells")):
        desk.run("blackout", claim, "--words", "Mortimer", "--yes")
        same(place_of(desk, claim)["quote"], quote)


def a_private_chat_tells_only_the_desk(folder, start):
    """A claim quotes struck-out words of an export of Telegram."""
    desk, scene = opened(folder, "chat")
    claim = scene.said
    same(listed(desk), {claim})
    check(struck("buses are free") in desk.run("chain", claim, "--brief"), "chain")
    check("\u0336" not in page_of(start(desk, "--http", "127.0.0.1:0"), claim), "The chat shows.")


main([quotes_of_a_pdf_are_marked_for_readers, a_post_gets_the_markup_of_its_thread,
      a_thread_still_has_its_checks, the_copy_of_a_post_gives_no_new_wrong_quote,
      a_black_out_gives_no_quote_its_tick_back,
      saving_the_thread_again_puts_no_such_quote_in_doubt, a_private_chat_tells_only_the_desk,
      a_black_out_takes_words_as_they_were_signed, a_quote_from_two_rows_or_in_other_digits_is_marked,
      signed_words_stay_and_the_difference_is_told,
      lists_and_folders_tell_the_difference, a_row_that_was_signed_as_drawn_is_found_and_blacked_out])
