# SPDX-License-Identifier: Apache-2.0
"""Keeps a desk in the middle of its work, and a member's laptop, for stored_work.py.

    keep_work.py FOLDER

FOLDER is tests/releases/COMMIT; the files go into its new subfolder work.
README.md has the environment.
"""

import pathlib
import re
import sys
import tempfile
import time

from integration.website.sites import DAY
from driver import RELEASED, Ledger, Node, files_with, new_desk, same
from releases import kept
from releases.work_imports import import_sheet, import_website, new_website

KEPT = pathlib.Path(sys.argv[1], "work").resolve()
NOW = int(time.time())
HOUR_OF_SCHEDULE = NOW + 7 * DAY
checks = {}


def write(ledger, name, text, *options, rationale="It is not so."):
    claim = ledger.add_claim(text)
    verdict = ledger.add_verdict(claim, "false", rationale, *options)
    checks[name] = {"claim": claim, "verdict": verdict}
    return claim, verdict


def join_and_change_terms(desk, laptop):
    """A sign-off ends Bea's first grant. A promotion leaves her with two roles."""
    link = desk.run("team", "invite", "--role", "checker")
    join = "team", "join", link, "--name", "Bea Ito", "--allow-private"
    desk.run("team", "invite", "--confirm", laptop.run(*join, code=5))
    laptop.run(*join)
    write(laptop, "early", "The ferry is free.", "--publish")
    laptop.run("sync")
    key = laptop.json("key", "list")["keys"][0]["key"]
    for role in "checker", "editor":
        desk.run("team", "member", key, "--name", "Bea Ito", "--role", role, "--signoffs", 1)
        laptop.run("sync")
    write(laptop, "waiting", "The quillwort is rare.")
    laptop.run("sync")


def overtake_an_edit(desk, laptop):
    claim, _ = write(desk, "overtaken", "The tram is late.", "--publish",
                     rationale="Teh driver has answered.")
    laptop.run("sync")
    edit = laptop.run("edit", claim, "--rationale", "Driver Featherstone has answered.", "--minor")
    desk.run("edit", claim, "--rating", "true", "--correction", "We misheard.", "--publish")
    laptop.run("sync")
    checks["overtaken"]["edit"] = edit


def take_down_a_split_check(desk):
    whole, _ = write(desk, "whole", "Tia Marlowe raised the fare and closed the pier.")
    for name, text in ("fare", "The fare has risen."), ("pier", "The pier is closed."):
        part, _ = write(desk, name, text)
        desk.run("link", part, "part-of", whole)
        desk.run("publish", part)
    desk.run("publish", whole)
    desk.run("takedown", whole, "--reason", "Tia Marlowe is a minor.")


def join_and_borrow(desk, valley):
    theirs, _ = write(valley, "theirs", "The bridge is shut.")
    lent, basis = write(valley, "lent", "The mill is for sale.")
    desk.trust(valley.team).run("import", valley.export())
    ours, _ = write(desk, "joined", "The bridge is closed.", "--publish")
    desk.run("link", ours, "same-as", theirs)
    checks["borrowed"] = {"claim": lent, "verdict": desk.add_verdict(
        lent, "false", "Valley has asked the owner.", "--rests-on", basis, "--publish")}


def retract_a_correction(desk):
    claim, _ = write(desk, "retracted", "The school is new.", "--publish")
    correction = desk.run("edit", claim, "--rating", "true", "--correction", "We misread the sign.",
                          "--publish")
    desk.run("retract", correction, "--reason", "We are no longer sure.")


def schedule(desk):
    claim, _ = write(desk, "scheduled", "The tunnel opens at Whitsun.")
    checks["scheduled"]["schedule"] = desk.run("publish", claim, "--at", HOUR_OF_SCHEDULE)


def import_checks(desk):
    import_sheet(desk, new=2)
    import_website(desk, new_website(NOW), new=2)


def keep(desk, laptop, valley):
    KEPT.mkdir()
    kept.write_made(KEPT, teams=[desk.team, valley.team], time=NOW, hour=HOUR_OF_SCHEDULE,
                    checks=checks)
    # A test starts its node, which must have nobody to dial.
    stored = b"".join(file.read_bytes() for file in files_with(desk, "127.0.0.1"))
    same(set(re.findall(rb"127\.0\.0\.1[:0-9]*", stored)) - {desk.node.http_address().encode()}, set())
    for ledger in desk, laptop:
        kept.pack(ledger, KEPT / f"{ledger.path.name}.tar.gz")


def main(folder):
    env = kept.with_own_node(RELEASED)
    desk, laptop = (Ledger(folder, name, RELEASED, env) for name in ("desk", "laptop"))
    valley = new_desk(folder, "valley", RELEASED)
    desk.run("init", "--name", "Harbor Desk")
    desk.team = desk.json("team", "list")["teams"][0]["id"]
    desk.run("team", "profile", "--hold", "yes")
    node = Node(desk, "--http", "127.0.0.1:0")
    try:
        node.ready()
        join_and_change_terms(desk, laptop)
        overtake_an_edit(desk, laptop)
        take_down_a_split_check(desk)
        join_and_borrow(desk, valley)
        retract_a_correction(desk)
        schedule(desk)
        import_checks(desk)
        laptop.run("sync")
    finally:
        node.end()
    keep(desk, laptop, valley)


with tempfile.TemporaryDirectory() as scratch:
    main(scratch)
