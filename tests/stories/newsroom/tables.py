# SPDX-License-Identifier: Apache-2.0
"""Every command and desk call has an action as its model, or a reason here."""

import importlib
import re

from driver import SOURCE, check, run
from stories.newsroom.turn import ACTIONS

MODULES = ("writing", "editing", "importing", "taking_back", "membership", "operating",
           "witnesses", "vectors", "following")

COMMANDS_WITHOUT_MODEL = {
    "It only reads a ledger, for somebody who has its folder anyway.":
        "desk list, key list, key show, team list, team show, search, similar, chain, list, "
        "thread, cited, "
        "show, log, stats, imports list, imports show, prove, partner show, partner list, "
        "trust list, room list, room reports, host list, status, peers, follow, model status, "
        "files status, erasures list, erasures export, check, help, completion",
    "It sets up a ledger, a key or a desk, before there is a check.":
        "init, key new, key export, key import, key passphrase, team found, desk code, "
        "team invite, team join, host setup, host invite, partner accept, alliance join, trust add",
    "It starts a browser, or asks a web site.": "desk open, open, imports visit, room confirm",
    "It changes where data is kept or how it travels, and no check.":
        "sync, peer add, peer remove, desk remove, files move, model off",
    "It signs the same records through the same guard as the commands that have a model.":
        "load, matches",
    "The model has no names of members, no vouching and one root key.":
        "name set, name remove, team vouch, team rotate",
    "It is an operator's choice about whole teams or files, and the model has one room.":
        "trust remove, alliance leave, room show, room omit, room release, host close, "
        "host remove",
    "It tells members of their work, and changes no check.": "inbox",
    "It is an operator's way round the catching up that the restores here rely on.":
        "resume, erasures import",
}

CALLS_WITHOUT_MODEL = {
    "It comes before there is a desk or a member, and admits nobody.":
        "hello, grants, found, restore, restore-part, invite, invitation, join, decline",
    "It stores nothing that lasts.": "effect, judge, last-good, discard, removals",
    "It only goes on with a download, which has a model.": "download-part, download-end",
    "It asks a web site.": "fetch, visit",
    "It moves or draws a recording; in the model, those come by command.":
        "draw, media, media-begin, media-convert, media-end, "
        "media-part, media-ticket, media-type",
    "Readers never see reports.": "close-report",
    "It tells members of their work, and changes no check.":
        "inbox, notices, notices-carry, notices-confirm, notices-set, notices-test",
}


def check_table(names, modelled, reasons):
    known = {*modelled, *(name for each in reasons.values() for name in each.split(", "))}
    check(names <= known, f"Give these an action, or a reason in tables.py: {names - known}")
    check(known <= names, f"The product no longer has: {known - names}")


def load_actions():
    """Holds them against the tables of the programs under test."""
    for name in MODULES:
        importlib.import_module(f"stories.newsroom.{name}")
    routes = (SOURCE / "web/desk/desk.c").read_text(encoding="utf-8")
    check_table(set(re.findall(r"^  (\S+(?: \S+)?)  ", run("help"), re.M)),
                [name for each in ACTIONS.values() for name in each.commands],
                COMMANDS_WITHOUT_MODEL)
    check_table(set(re.findall(r'\{"([\w-]+)",\s+web_\w+,', routes)),
                [name for each in ACTIONS.values() for name in each.calls],
                CALLS_WITHOUT_MODEL)
