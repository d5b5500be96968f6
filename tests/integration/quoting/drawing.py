# SPDX-License-Identifier: Apache-2.0
"""A PDF is quoted by what it draws."""

import re

from pages import cite, flat, page_of, pdf_of, place_of, refuses, save_pdf

from driver import check, main, new_desk, same

FINE = "The fine is 900 euros."
OLD, NEW = (60, 700, FINE, 12), (60, 680, "The fee is 44 euros.", 12)
STROKE = "60 703.5 118 0.8 re f"
COVERED = "strikes out, covers or hides"


def words_that_do_not_stand_are_refused(folder, _):
    desk = new_desk(folder)
    annotation = ("/Annots[<</Type/Annot/Subtype/StrikeOut/Rect[60 697 180 710]/C[1 0 0]"
                  "/QuadPoints[60 710 180 710 60 697 180 697]>>]")
    for pieces, entries in [
            ([OLD, STROKE], ""), ([OLD, "1 0 0 rg 118.5 703.5 20.5 0.5 re f 0 g"], ""), ([OLD], annotation),
            ([OLD, "1 g 55 695 400 20 re f 0 g"], ""), ([OLD, "117 696 23 15 re f"], ""),
            ([OLD, "1 g 117 696 23 15 re f 0 g", (119, 700, "150", 12)], ""),
            ([OLD, "118.7 703.5 6.7 0.5 re f"], ""), ([OLD, "1 g 118.5 696 6.9 15 re f 0 g"], ""),
            ([OLD, "117 696 23 15 re f 1 g", (120, 701, "b6 b7C", 6), "0 g"], ""),
            (["1 g", OLD, "0 g"], ""), (["q 3 Tr", OLD, "Q"], ""),
            (["q 0 0 100 792 re W n", OLD, "Q"], ""), ([OLD], "/CropBox[20 20 612 693]"),
            ([OLD, STROKE], "/Rotate 90"), ([OLD, STROKE], "/CropBox[30 40 500 750]")]:
        copy = save_pdf(desk, [*pieces, NEW], entries=entries)
        check(COVERED in flat(refuses(desk, copy, FINE)), [pieces, entries, desk.said])
        desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", NEW[2])


def tracked_changes_are_refused(folder, _):
    desk = new_desk(folder)
    for words, stroke in [("3045 days", "13.3 0.8"), ("57% now", "6.7 0.8"), ("unlawful", "13.3 0.3"),
                          ("44 boats", "13.3 0.8"), ("4% more", "17.3 0.8"), ("10-20 days", "6.7 2")]:
        copy = save_pdf(desk, [(60, 700, words, 12), f"60 703 {stroke} re f"])
        check(COVERED in flat(refuses(desk, copy, words)), [words, desk.said])


def advice_shows_only_words_that_stand(folder, _):
    desk = new_desk(folder)
    copy = save_pdf(desk, [(60, 700, "Nora Quill saw no rats. Tom Vane saw no rats.", 12),
                           "58 696 58 15 re f", (60, 600, FINE, 12), "60 603.5 118 0.8 re f",
                           (60, 500, "A 5-year plan for --all boats.", 12)])
    check("[boats]" in refuses(desk, copy, "plan for --all ships."), desk.said)
    check("[5]" in refuses(desk, copy, "A 6-year plan for"), desk.said)
    for words in "Ann Quill saw no rats", "The fine is 90 euros":
        said = flat(refuses(desk, copy, words))
        check(COVERED in said and not re.search("Nora|900|--in-source", said), said)
    check("[Vane]" in refuses(desk, copy, "Tom Lane saw no rats"), desk.said)
    check("2 times" in refuses(desk, copy, "no rats") and "Quill" not in desk.said, desk.said)
    desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", "aw no rats. Tom")
    check("cuts a word" in desk.said and "Quill" not in desk.said, desk.said)
    check("scan" in refuses(desk, copy, "Penguins like jazz") and "--browser" not in desk.said, desk.said)


def struck_words_are_not_signed_unchecked(folder, _):
    desk = new_desk(folder).keep_files()
    for whole in [], ["--whole"]:
        desk.refuses("strikes out", "claim", "add", "--text", "So.", "--quote", FINE, "--in-source", *whole,
                     "--capture", desk.write("law.pdf", pdf_of([OLD, STROKE])), code=3)


def the_copy_of_a_pdf_has_only_quoted_words(folder, _):
    desk = new_desk(folder).keep_files()
    copy = save_pdf(desk, [(60, 700, "$125,000 in total", 12), "1 g 66.5 696 13.5 15 re f"])
    said = flat(refuses(desk, copy, "5,000 in total"))
    check("Quote whole words" in said and "12" not in said, said)
    copy = save_pdf(desk, [(60, 700, "$125,000 in total", 12), "66.5 696 13.5 15 re f"])
    check(COVERED in flat(refuses(desk, copy, "$125,000 in total")), desk.said)


def underlines_rules_and_colours_pass(folder, _):
    desk = new_desk(folder)
    for pieces, entries in [
            ([OLD, "60 698.5 120 0.8 re f"], ""), ([OLD, "55 696.5 400 14 re S 116 690 0.5 30 re f"], ""),
            (["55 695 400 20 re f 1 g", OLD], ""), (["1 1 0 rg 55 695 400 20 re f 0.5 g", OLD], ""),
            (["0.9 g", (40, 680, "DRAFT", 60), "0 g", (60, 760, "Rules"), OLD], ""), ([(60.3, 700, "The", 12), OLD], ""),
            (["1 0.8 0 rg 55 695 400 8.5 re f 0 g", OLD], ""),
            (["1 0.8 0 rg 55 695 400 8.5 re f 0.5 g 55 703.5 400 0.25 re f 0 g", OLD], ""),
            (["0.8 G 60 690 m 200 717 l S", OLD], ""), (["0 0 1 RG 60 695 m 90 718 150 718 180 695 c S", OLD], ""),
            ([OLD], "/Rotate 90"), ([OLD], "/CropBox[30 40 500 750]")]:
        copy = save_pdf(desk, pieces, entries=entries)
        desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", FINE)


def the_page_on_which_the_words_stand_is_signed(folder, _):
    desk = new_desk(folder)
    copy = desk.run("capture", desk.write("law.pdf", pdf_of([OLD, STROKE], [NEW], [OLD])))
    same(place_of(desk, cite(desk, copy, FINE))["page"], 3)
    add = ["claim", "add", "--text", "So.", "--capture", copy, "--quote", FINE, "--page"]
    desk.refuses("strikes out", *add, "1", code=3)
    desk.refuses("on page 3", *add, "2", code=3)
    desk.run(*add, "3")


def the_typed_spelling_chooses_no_struck_words(folder, _):
    desk = new_desk(folder)
    copy = save_pdf(desk, [OLD, STROKE, (60, 650, FINE.upper(), 12), (60, 600, FINE.lower(), 12)])
    check("2 times" in refuses(desk, copy, FINE), desk.said)


def each_occurrence_is_judged_by_itself(folder, _):
    desk = new_desk(folder)
    copy = save_pdf(desk, [OLD, STROKE, (60, 680, "The fee is 900 euros.", 12), (60, 660, "So I say.", 6)])
    for words, code in ((["900 euros", "--prefix", "fine is "], 3), (["900 euros"], 0), (["So I say."], 0)):
        desk.run("claim", "add", "--text", "So.", "--capture", copy, "--quote", *words, code=code)


def a_turn_of_a_transcript_gives_only_its_quote(folder, _):
    desk = new_desk(folder)
    turns = ["00:01 Nora Quill: I live in Elm Lane. It was late.", "00:09 Tom Vane: Was it the ferry?",
             "00:15 Nora Quill: Yes, it was.", "00:21 Tom Vane: Thank you."]
    copy = save_pdf(desk, [*((60, 700 - 40 * i, turn, 12) for i, turn in enumerate(turns)),
                           "92 696 157 15 re f 92 616 58 15 re f"])
    claim = desk.run("claim", "add", "--text", "Late.", "--capture", copy, "--quote", "was late.")
    chain = desk.json("chain", claim, code=(0, 1))
    quoted = chain["claim"]["places"][0]["capture"]
    told = str(chain) + ("" if quoted == copy else desk.run("capture", "--text", quoted))
    check("Quill" not in told and "Elm" not in told, told)


def covered_words_reach_no_context(folder, start):
    desk = new_desk(folder)
    copy = save_pdf(desk, [(60, 700, "Nora Quill saw no rats. Tom Vane saw no rats. It was May.", 12),
                           "58 696 58 15 re f"])
    claim = desk.add_claim("The kitchen has rats.")
    for words in (["--quote", "saw no rats. Tom Vane"], ["--quote", "no rats.", "--suffix", " Tom"],
                  ["--quote", "was May"]):
        desk.run("source", "add", claim, "--stance", "refutes", "--capture", copy, *words)
    desk.add_verdict(claim, "false", "See there.", "--cite-all", "--publish")
    check("Quill" not in str(desk.json("chain", claim)), "The signed context has the name.")
    claim = desk.run("blackout", claim, "--words", "Tom Vane", "--yes").split()[0]
    same(desk.run("capture", "--text", place_of(desk, claim)["capture"]).strip().split("\n"),
         ["saw no rats. █████", "[…]", "was May"])
    same(page_of(start(desk, "--http", "127.0.0.1:0"), claim).count("The quote is in the saved"), 3)


def a_black_out_drops_a_quote_that_cannot_be_drawn(folder, _):
    desk = new_desk(folder)
    wide = pdf_of([(15000, 700, "Tom Vane saw it.")]).replace("612 792", "16000 792")
    claim = desk.run("claim", "add", "--text", "So.", "--capture", desk.write("wide.pdf", wide),
                     "--whole", "--quote", "Tom Vane saw it.", "--in-source")
    claim = desk.run("blackout", claim, "--words", "Tom Vane", "--yes").split()[0]
    check("saw it" not in str(desk.json("chain", claim, code=(0, 1))), "The quote is kept.")


def an_unchecked_quote_of_a_private_file_gets_no_tick(folder, _):
    desk = new_desk(folder).keep_files()
    claim = desk.run("claim", "add", "--text", "So.", "--capture", save_pdf(desk, [OLD]),
                     "--quote", "The fine is 5 euros.", "--in-source")
    check("✓ quote" not in desk.run("chain", claim, "--full", code=(0, 1)), "It has the tick.")


main([words_that_do_not_stand_are_refused, tracked_changes_are_refused,
      advice_shows_only_words_that_stand, struck_words_are_not_signed_unchecked,
      the_copy_of_a_pdf_has_only_quoted_words, underlines_rules_and_colours_pass,
      the_typed_spelling_chooses_no_struck_words, a_black_out_drops_a_quote_that_cannot_be_drawn,
      the_page_on_which_the_words_stand_is_signed, each_occurrence_is_judged_by_itself,
      a_turn_of_a_transcript_gives_only_its_quote, covered_words_reach_no_context,
      an_unchecked_quote_of_a_private_file_gets_no_tick])
