# SPDX-License-Identifier: Apache-2.0
"""Checks that a release's app has edited or withdrawn keep their pages, and
the work on them can go on.

    stored_edits.py FOLDER

keep_edits.js wrote its subfolder edits.
"""

import json
import pathlib
import re
import shutil
import sys

from integration.backup.ledgers import check_whole
from driver import Ledger, check, found_in, main, new_ledger, same
from releases import answers

STORED = pathlib.Path(sys.argv[1], "edits")
MADE = json.loads((STORED / "made.json").read_bytes())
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
    desk = Ledger(folder)
    shutil.unpack_archive(STORED / "ledger.tar.gz", desk.path)
    return desk


def write_site(ledger):
    ledger.run("site", f"{ledger}.site")
    return pathlib.Path(f"{ledger}.site")


def check_headings(site, **changed):
    """Every address that a check has had gives the same heading."""
    for name, wanted in {**HEADINGS, **changed}.items():
        for claim in CHECKS[name]["wordings"]:
            page = (site / "claim" / claim / "index.html").read_text(encoding="utf-8")
            heading = re.sub(r"<[^>]*>|&nbsp;", " ", re.search(r"<h1.*</h1>", page)[0])
            same((name, " ".join(heading.split())), (name, wanted))


def the_desk_says_what_it_said(folder, _start):
    desk = unpack(folder)
    for command, then in json.loads((STORED / "answers.json").read_bytes()).items():
        same(answers.lost(then, desk.json(*command.split()), where=command), [])
    check_whole(desk)


def the_desk_and_a_partner_show_the_last_published_version(folder, _start):
    desk, partner = unpack(folder), new_ledger(folder, "partner").trust(MADE["team"])
    partner.run("import", desk.export())
    for site in map(write_site, (desk, partner)):
        check_headings(site)
        same(found_in(site, {DRAFT, LATE}), set())
        same(found_in(site / "corrections", {"bridge", "ferry", "school", "tram"}),
             {"bridge", "tram"})


def the_proof_has_the_correction(folder, _start):
    told = Ledger(folder).json("verify", STORED / "corrected.proof")
    check(told["is_good"], told)
    same([verdict["rating"] for verdict in told["claims"][0]["verdicts"]], ["true"])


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
            "--rating", "mixed", "--correction", "One lane is open.", "--publish")
    check_headings(write_site(desk), corrected="Mixed The bridge is shut.")
    check_whole(desk)


main([the_desk_says_what_it_said, the_desk_and_a_partner_show_the_last_published_version,
      the_proof_has_the_correction, the_waiting_edit_can_be_approved,
      the_late_edit_can_be_let_out, an_edited_check_can_be_corrected_again])
