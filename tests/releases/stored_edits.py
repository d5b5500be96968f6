# SPDX-License-Identifier: Apache-2.0
"""Checks that a release's app has edited or withdrawn keep their pages, and
the work on them can go on.

    stored_edits.py FOLDER

keep_edits.js wrote its subfolder edits.
"""

import pathlib
import sys

from integration.backup.ledgers import check_whole
from driver import found_in, main, same
from releases import kept, lines

STORED = pathlib.Path(sys.argv[1], "edits")
MADE = kept.read_made(STORED)
CHECKS = MADE["checks"]
DRAFT, LATE = "quillwort", "Featherstone"
HEADINGS = {
    "minor": "False The ferry is free.",
    "corrected": "True The bridge is closed.",
    "updated": "False The tram is late.",
    "withdrawn": "Withdrawn The old mill has burnt down.",
    "waiting": "False The school is new.",
    "late": "Withdrawn The pier is sinking.",
}


def unpack(folder):
    return kept.unpack(STORED / "ledger.tar.gz", folder)


def write_site(ledger):
    ledger.run("site", f"{ledger}.site")
    return pathlib.Path(f"{ledger}.site")


def check_headings(site, **changed):
    """Every address that a check has had gives the same heading."""
    for name, wanted in {**HEADINGS, **changed}.items():
        for claim in CHECKS[name]["wordings"]:
            same((name, lines.heading(site / "claim" / claim / "index.html")), (name, wanted))


def the_desk_says_what_it_said(folder, _start):
    desk = unpack(folder)
    lines.compare(lines.read(STORED / "ledger.txt"), lines.of_ledger(desk))
    check_whole(desk)


def the_desk_and_a_partner_show_the_last_published_version(folder, _start):
    desk = unpack(folder)
    partner = kept.beside(desk, "partner").init().trust(MADE["team"])
    partner.run("import", desk.export())
    for site in map(write_site, (desk, partner)):
        check_headings(site)
        same(found_in(site, {DRAFT, LATE}), set())
        same(found_in(site / "corrections", {"bridge", "ferry", "school", "tram"}),
             {"bridge", "tram"})


def the_waiting_edit_can_be_approved(folder, _start):
    desk = unpack(folder)
    desk.by("cyd", "endorse", CHECKS["waiting"]["verdicts"][-1])
    check_headings(write_site(desk), waiting="Mixed The school is new.")


def the_late_edit_can_be_let_out(folder, _start):
    desk = unpack(folder)
    desk.by("cyd", "publish", CHECKS["late"]["verdicts"][-1], "--late")
    same(found_in(write_site(desk), {DRAFT, LATE}), {LATE})


def an_edited_check_can_be_corrected_again(folder, _start):
    desk = unpack(folder)
    desk.by("cyd", "edit", CHECKS["corrected"]["wordings"][-1], "--text", "The bridge is shut.",
            "--rating", "mixed", "--clear", "headline", "--correction", "One lane is open.", "--publish")
    check_headings(write_site(desk), corrected="Mixed The bridge is shut.")
    check_whole(desk)


main([the_desk_says_what_it_said, the_desk_and_a_partner_show_the_last_published_version,
      the_waiting_edit_can_be_approved,
      the_late_edit_can_be_let_out, an_edited_check_can_be_corrected_again])
