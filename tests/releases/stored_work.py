# SPDX-License-Identifier: Apache-2.0
"""A desk that is upgraded in the middle of its work keeps its checks, and the
work can go on.

    stored_work.py FOLDER

keep_work.py wrote its subfolder work.
"""

import pathlib
import sys

from integration.backup.ledgers import check_whole
from integration.publishing.drafts import ratings_of, waiting_in
from driver import found_in, main, same
from releases import kept, lines
from releases.work_imports import import_sheet, import_website, new_website

STORED = pathlib.Path(sys.argv[1], "work")
MADE = kept.read_made(STORED)
CHECKS = MADE["checks"]
DRAFT, SCHEDULED, OVERTAKEN, TAKEN_DOWN = "quillwort", "Whitsun", "Featherstone", "Marlowe"
WITHHELD = {DRAFT, SCHEDULED, OVERTAKEN, TAKEN_DOWN}

# The parts of the check that is taken down have a test of their own.
HEADINGS = {
    "False The ferry is free.", "True The tram is late.", "False The school is new.",
    "False The bridge is closed.", "False The bridge is shut.", "False The mill is for sale.",
    *(f"False Ferry {name} is free of charge." for name in (1, 2, "/north", "/south")),
}


def unpack(folder, name="desk", at=MADE["time"] + 3600):
    ledger = kept.unpack(STORED / f"{name}.tar.gz", folder, name)
    kept.set_time(ledger.clock, at)
    return ledger


def check_site(ledger, headings=HEADINGS, let_out=()):
    """Its site has pages with these headings, and no other withheld words."""
    site = pathlib.Path(f"{ledger}.site")
    ledger.run("site", site)
    same(headings - set(map(lines.heading, site.glob("claim/*/index.html"))), set())
    same(found_in(site, WITHHELD), set(let_out))


def the_desk_and_the_laptop_say_what_they_said(folder, _start):
    for name in "desk", "laptop":
        ledger = unpack(folder, name)
        lines.compare(lines.read(STORED / f"{name}.txt"), lines.of_ledger(ledger))
        check_whole(ledger)


def the_desk_the_laptop_and_a_reader_show_only_what_is_published(folder, _start):
    desk, laptop = unpack(folder), unpack(folder, "laptop")
    reader = kept.beside(desk, "reader").init().trust(*MADE["teams"])
    export = desk.export()
    same(found_in(export, {DRAFT, SCHEDULED, OVERTAKEN}), set())
    reader.run("import", export)
    laptop.trust(MADE["teams"][1])
    check_site(desk)
    check_site(laptop)
    # The desk signed the link, so only its own rating extends to the other wording.
    check_site(reader, HEADINGS - {"False The bridge is shut."}
               | {"2 desks: false The bridge is shut."})


def the_member_writes_under_her_terms(folder, _start):
    desk, laptop = unpack(folder), unpack(folder, "laptop")
    check_whole(laptop)
    verdict = laptop.add_verdict(laptop.add_claim("The dyke leaks."), "false", "It is dry.")
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    for draft in verdict, CHECKS["waiting"]["verdict"]:
        same(waiting_in(desk)[draft]["waits_for"], "signoff")
        desk.run("endorse", draft)
    check_site(desk, HEADINGS | {"False The dyke leaks.", "False The quillwort is rare."}, {DRAFT})
    check_whole(desk)


def the_schedule_goes_out_at_its_hour(folder, start):
    """This ledger has no address that its node could dial."""
    desk = unpack(folder, at=MADE["hour"] - 3600)
    node = start(desk)
    node.ready()
    check_site(desk)
    kept.set_time(desk.clock, MADE["hour"])
    node.wait("published", schedule=CHECKS["scheduled"]["schedule"])
    node.end()
    check_site(desk, HEADINGS | {"False The tunnel opens at Whitsun."}, {SCHEDULED})


def the_overtaken_edit_can_be_applied(folder, _start):
    desk = unpack(folder)
    desk.run("edit", CHECKS["overtaken"]["edit"], "--again", "--publish")
    same(desk.json("list", "stale", code=1)["records"], [])
    check_site(desk, let_out={OVERTAKEN})


def the_takedown_can_be_undone(folder, _start):
    desk = unpack(folder)
    desk.run("takedown", CHECKS["whole"]["claim"], "--undo")
    check_site(desk, HEADINGS | {"False Tia Marlowe raised the fare and closed the pier.",
                                 "False The fare has risen.", "False The pier is closed."},
               {TAKEN_DOWN})


def what_an_earlier_removal_has_left_can_be_removed(folder, _start):
    desk = unpack(folder)
    verdicts = desk.json("chain", CHECKS["retracted"]["claim"])["verdicts"]
    (revived,) = (each["record"]["id"] for each in verdicts if each["is_current"])
    desk.run("retract", revived, "--reason", "It was corrected.")
    if STORED.parent.name == "3eb75266":  # Later takedowns have taken the parts along.
        desk.run("takedown", CHECKS["whole"]["claim"])
    check_site(desk, HEADINGS - {"False The school is new."})
    same(found_in(pathlib.Path(f"{desk}.site"), {"The fare has risen", "The pier is closed"}), set())


def the_sheet_brings_only_its_changes(folder, _start):
    desk = unpack(folder)
    import_sheet(desk, unchanged=2)
    import_sheet(desk, "True", unchanged=1, changed=1)
    same(ratings_of(desk, "https://harbor.example/2"), ["true"])


def the_website_brings_only_its_changes(folder, _start):
    desk, site = unpack(folder), new_website(MADE["time"])
    import_website(desk, site)
    site.post("/north", "True", at=MADE["time"] + 60)
    site.post("/west", at=MADE["time"] + 60)
    import_website(desk, site, new=1, changed=1)
    same([ratings_of(desk, site.url + path) for path in ("/north", "/south", "/west")],
         [["true"], ["false"], ["false"]])


main([the_desk_and_the_laptop_say_what_they_said,
      the_desk_the_laptop_and_a_reader_show_only_what_is_published,
      the_member_writes_under_her_terms, the_schedule_goes_out_at_its_hour,
      the_overtaken_edit_can_be_applied, the_takedown_can_be_undone,
      what_an_earlier_removal_has_left_can_be_removed,
      the_sheet_brings_only_its_changes, the_website_brings_only_its_changes])
