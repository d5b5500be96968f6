# SPDX-License-Identifier: Apache-2.0
"""A desk whose check names a person, and the ways to remove and edit that check."""

import shutil

from driver import found_in, new_desk

NAME = "Quillwort"
WHY = ("--reason", "It names a minor.")

REMOVALS = {
    "retract": ("retract", "--all", *WHY),
    "retract --erase": ("retract", "--all", "--erase", *WHY),
    "blackout": ("blackout", "--words", NAME),
    "erase": ("erase", "--all", *WHY),
    "hide": ("hide", *WHY),
}

# Each puts a mark into a check, whose claim and verdict it is given.
EDITS = {
    "wording": lambda mark, claim, _: (
        "claim", "correct", claim, "--text", f"{NAME} stole {mark}."),
    "place": lambda mark, claim, _: (
        "claim", "correct", claim, "--url", f"https://b.example/{mark}"),
    "verdict": lambda mark, claim, verdict: (
        "verdict", "add", claim, "--rating", "true", "--rationale", mark,
        "--supersedes", verdict),
    "source": lambda mark, claim, _: (
        "source", "add", claim, "--url", "https://b.example/", "--stance",
        "context", "--note", mark),
    "objection": lambda mark, _, verdict: (
        "challenge", verdict, "--reason", mark),
}


def newsroom(folder):
    """Ann removes on the server, Bo edits on a laptop, and Cy is a checker."""
    desk = new_desk(folder)
    for name in ("ann", "bo"):
        desk.add_member(name, "editor", "--signoffs", "0", by="desk")
    desk.add_member("cy", "checker", "--signoffs", "1", by="desk")
    desk.by("desk", "team", "profile", "--hold", "no")
    return desk


def write_check(desk, by="bo"):
    claim = desk.add_claim(f"{NAME} stole the ferry.", by=by)
    return claim, desk.add_verdict(claim, "false", f"{NAME} did not.", by=by)


def remove(desk, way, record):
    command, *options = REMOVALS[way]
    signer = None if command in ("erase", "hide") else "ann"
    return desk.by(signer, command, record, *options)


def edit(laptop, sort, mark, claim, verdict=None, by="bo"):
    return laptop.by(by, *EDITS[sort](mark, claim, verdict)).split()[0]


def send(giver, taker):
    taker.run("import", giver.export("export", "--all"))


def public(ledger, *marks):
    """Those of the marks that the room's pages, feeds or API have."""
    site = ledger.folder / "site"
    shutil.rmtree(site, ignore_errors=True)
    ledger.run("site", site, "--url", "https://desk.example/")
    return found_in(site, marks)


def withdraw_newer(desk, claim, *change):
    """Leaves a withdrawn wording in the place of a claim that is not withdrawn."""
    middle = desk.run("claim", "correct", claim, *change)
    last = desk.run("claim", "correct", middle, "--topic", "ferries")
    for wording in middle, last:
        desk.run("retract", wording, *WHY)
