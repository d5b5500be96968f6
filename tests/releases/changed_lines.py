# SPDX-License-Identifier: Apache-2.0
"""The comparison of lines notices each kind of loss in a real ledger.

    changed_lines.py FOLDER
"""

import pathlib
import sys

from driver import check, fail, main
from releases import kept, lines

STORED = pathlib.Path(sys.argv[1], "edits")
LINES = lines.read(STORED / "ledger.txt")
FERRY = kept.read_made(STORED)["checks"]["minor"]


def check_fails(then, now, *sentences):
    try:
        lines.compare(then, now)
    except AssertionError as why:
        check(all(each in str(why) for each in sentences), f"not all of {sentences} in: {why}")
    else:
        fail(f"it has missed {sentences}")


def after(folder, *command):
    desk = kept.unpack(STORED / "ledger.tar.gz", folder)
    desk.run(*command)
    return lines.of_ledger(desk)


def a_changed_word_or_rating_is_named(_folder, _start):
    for old, new, sentence in (
            ("The tram is late.", "The tram is lame.", "text was 'The tram is late.', and is 'The tram is lame.'"),
            ("rating: true", "rating: false", "rating was 'true', and is 'false'")):
        check_fails(LINES, [each.replace(old, new) for each in LINES], sentence)


def a_lost_record_is_named(_folder, _start):
    check_fails(LINES, LINES[1:], f"lost: {LINES[0]}")
    check_fails([], [], "no lines")


def an_erased_verdict_changes_its_words_state_and_page(folder, _start):
    check_fails(LINES, after(folder, "erase", FERRY["verdicts"][-1], "--reason", "An order."),
                "rationale was 'It is not so.', and is None", "rating was 'false', and is None",
                "state was 'stands, held, current'", "page was 'False The ferry is free.'")


def a_hidden_check_loses_its_page(folder, _start):
    check_fails(LINES, after(folder, "hide", FERRY["wordings"][-1]),
                "page was 'False The ferry is free.', and is 'none'", "new: hidden claim1")


main([a_changed_word_or_rating_is_named, a_lost_record_is_named,
      an_erased_verdict_changes_its_words_state_and_page, a_hidden_check_loses_its_page])
