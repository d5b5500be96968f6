# SPDX-License-Identifier: Apache-2.0
"""A desk's texts beside a released version."""

from driver import RELEASED, Ledger, main, new_desk, new_ledger, same, until
from integration.room.desk_texts import OPTIONS, TEXTS, texts_of

REMOVED = {**TEXTS, "about": None}


def it_changes_other_fields_and_leaves_them(folder, _start):
    old = new_desk(folder, programs=RELEASED)
    desk = Ledger(folder)
    desk.run("team", "profile", *OPTIONS)
    desk.run("team", "profile", "--about=")
    old.run("team", "profile", "--name=Pier Desk", "--contact=Call us.")
    if not RELEASED.is_before(0, 2):
        old.run("team", "profile", "--site-name=Pier Facts")
    same(old.json("verify", "--all")["malformed"], 0)
    same(texts_of(desk, old.team), REMOVED)


def its_node_passes_them_on(folder, start):
    desk = new_desk(folder)
    desk.run("team", "profile", *OPTIONS)
    last = desk.run("team", "profile", "--about=")
    old = new_ledger(folder, "old", RELEASED).trust(desk.team)
    reader = new_ledger(folder, "reader").trust(desk.team)
    relay = start(old, "--allow=open", "--peer", start(desk, "--allow=open").address())
    start(reader, "--peer", relay.address())
    until(lambda: reader.has_record(last) and texts_of(reader, desk.team) == REMOVED,
          "the texts arrive")


main([it_changes_other_fields_and_leaves_them, its_node_passes_them_on])
