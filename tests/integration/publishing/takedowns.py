# SPDX-License-Identifier: Apache-2.0
"""A takedown covers later edits, and a black-out uncovers nothing."""

import json

from driver import check, main, new_desk, new_ledger, same
from integration.erasure.removing import public, send

WORDS = "Quokka"
MEMO = f"{WORDS} has hepatitis. The ferry sank twice. Signed Tilda Sample."


def rated(folder, name="desk"):
    desk = new_desk(folder, name)
    claim = desk.add_claim("The ferry is free.")
    return desk, claim, desk.add_verdict(claim, "false", f"{WORDS} pays.")


def mend(desk, claim, reasons, **more):
    return desk.run("edit", claim, "--rationale", f"{WORDS} {reasons}", "--minor", **more)


def is_out(desk):
    """Whether the room and an export have the words."""
    found = {"room": bool(public(desk, WORDS)),
             "export": WORDS in desk.run("export", "--csv", "--team", desk.team)}
    check(len(set(found.values())) == 1, found)
    return found["room"]


def a_takedown_covers_later_minor_edits(folder, _):
    desk, claim, first = rated(folder)
    versions = first, mend(desk, claim, "does pay."), mend(desk, claim, "did pay.")
    for named in versions:
        for undone in versions[versions.index(named):]:
            desk.run("takedown", named)
            check(not is_out(desk), "an edit stays")
            desk.run("takedown", undone, "--undo")
            check(is_out(desk), "it is not shown again")
            same(desk.json("room", "list")["taken_down"], [])


def it_covers_an_edit_from_another_node_and_its_copy(folder, _):
    desk, claim, first = rated(folder)
    desk.add_member("bo", "editor", "--signoffs", "0", by="desk")
    laptop = desk.copy("laptop")
    mend(laptop, claim, "and Tilda pay.", by="bo")
    desk.by("desk", "takedown", first)
    send(laptop, desk)
    check(not is_out(desk), "the laptop's edit is shown")
    desk.by("desk", "blackout", claim, "--words", "Tilda")
    check(not is_out(desk), "its copy is shown")
    desk.by("desk", "takedown", first, "--undo")
    check(is_out(desk), "it is not shown again")


def it_leaves_a_correction(folder, _):
    desk, claim, first = rated(folder)
    desk.run("edit", claim, "--rationale=Numbat pays.", "--correction=Another one does.")
    desk.run("takedown", first)
    same(public(desk, WORDS, "Numbat"), {"Numbat"})


def an_edit_that_was_shown_again_stays(folder, _):
    desk, claim, first = rated(folder)
    last = desk.run("edit", claim, "--rationale=Numbat pays.", "--minor")
    for words in [first], [last], [last, "--undo"]:
        desk.run("takedown", *words)
    same(public(desk, WORDS, "Numbat"), {"Numbat"})


def it_covers_the_later_versions_of_a_source(folder, _):
    desk, claim, _ = rated(folder)
    first = desk.run("source", "add", claim, "--stance=refutes", "--note=Wombat",
                     "--url=https://b.example/")
    desk.run("edit", claim, "--source", first, "--note=Wombat!", "--minor")
    last = desk.json("chain", claim)["sources"][-1]["record"]["id"]
    desk.run("takedown", first)
    same(public(desk, "Wombat"), set())
    desk.run("takedown", last, "--undo")
    same(public(desk, "Wombat"), {"Wombat"})


def it_reaches_a_verdict_that_borrows_the_edit(folder, _):
    desk, claim, first = rated(folder)
    reasons = "does pay for each trip, as the accounts show."
    last = mend(desk, claim, reasons)
    partner = new_desk(folder, "partner").trust(desk.team)
    send(desk, partner)
    partner.add_verdict(claim, "false", f"{WORDS} {reasons}", "--rests-on", last)
    same(public(partner, WORDS), {WORDS})
    desk.run("takedown", first)
    send(desk, partner)
    same(public(partner, WORDS), set())


def twins(folder, name):
    """Two checks, each with its own capture of one file."""
    desk = new_desk(folder, name)
    checks = []
    for text in "The ferry never sank.", "No boat ever sank.":
        file = desk.run("capture", desk.write("memo.txt", MEMO),
                        "--url", f"https://b.example/{len(checks)}")
        claim = desk.add_claim(text)
        desk.run("source", "add", claim, "--stance=refutes", "--capture", file,
                 "--quote=The ferry sank twice")
        desk.add_verdict(claim, "false", "The memo says so.", "--cite-all")
        checks.append((claim, file))
    same(public(desk, WORDS), {WORDS})
    return desk, checks


def a_blackout_uncovers_no_twin(folder, _):
    for command in "takedown", "hide":
        for at in 0, 1:
            desk, checks = twins(folder, f"{command}{at}")
            desk.run(command, checks[0][1])
            desk.run("blackout", checks[at][0], "--words", "Tilda Sample")
            same((command, at, public(desk, WORDS)), (command, at, set()))
            desk.run(command, checks[0][1], "--undo")
            same(public(desk, WORDS), {WORDS})


def nor_in_a_room_that_never_had_the_original(folder, _):
    for at in 0, 1:
        desk, checks = twins(folder, f"desk{at}")
        desk.run("takedown", checks[0][1])
        desk.run("blackout", checks[at][0], "--words", "Tilda Sample")
        room = new_ledger(folder, f"room{at}").trust(desk.team)
        room.run("import", desk.export())
        same(public(room, WORDS, "The memo says so."), {"The memo says so."})


def save_thread(desk, text):
    by = {"author": "ann", "created_at": "2025-10-09T10:00:00.000Z", "story_id": 1}
    post = {"id": 2, "type": "comment", "text": text, "parent_id": 1, "children": [], **by}
    story = {"id": 1, "type": "story", "title": "Bus", "children": [post], **by}
    return desk.run("capture", desk.write("thread.json", json.dumps(story)),
                    "--url", "https://forum.example/item?id=1")


def a_blackout_uncovers_no_post_of_a_withheld_thread(folder, _):
    for command in "takedown", "hide":
        desk = new_desk(folder, command)
        post = f"{WORDS} is ill. The ferry sank twice. Signed Tilda Sample."
        thread = save_thread(desk, post)
        claim = desk.run("claim", "add", "--text=It sank.", "--capture", thread,
                         "--quote=The ferry sank twice")
        desk.run("source", "add", claim, "--stance=context", "--capture", thread)
        desk.add_verdict(claim, "false", "It did not.")
        same(public(desk, WORDS), {WORDS})
        desk.run(command, thread)
        desk.run("blackout", claim, "--words", "Tilda Sample")
        same((command, public(desk, WORDS)), (command, set()))


if __name__ == "__main__":
    main([
        a_takedown_covers_later_minor_edits,
        it_covers_an_edit_from_another_node_and_its_copy,
        it_leaves_a_correction,
        an_edit_that_was_shown_again_stays,
        it_covers_the_later_versions_of_a_source,
        it_reaches_a_verdict_that_borrows_the_edit,
        a_blackout_uncovers_no_twin,
        nor_in_a_room_that_never_had_the_original,
        a_blackout_uncovers_no_post_of_a_withheld_thread,
    ])
