# SPDX-License-Identifier: Apache-2.0
"""Several desks in one ledger, for the other scripts."""
import os

from driver import new_ledger


def new_desks(folder, *names, ledger="ledger"):
    """Each desk signs with the key that has its name in small letters."""
    desks = new_ledger(folder, ledger)
    for name in names:
        desks.new_team(name)
    return desks


def says(desks, *words):
    """What a command prints, in one line and without the tree."""
    return " ".join(word for word in desks.run(*words).split()
                    if word not in "|│")


def seen_on_terminal(desks, *words, **more):
    return " ".join(desks.on_terminal(*words, NO_COLOR="1", **more).split())


def claim_by(desks, by, text="Hot water cures the flu.", *more):
    return desks.run("claim", "add", "--text", text, *more, by=by.lower())


def verdict_by(desks, by, claim, rating, *more, code=0):
    return desks.run("verdict", "add", claim, "--rating", rating, "--rationale",
                     "We looked.", *more, by=by.lower(), code=code)


def joint_standing(desks, claim):
    """The name, and the numbers of checks, repeats and stale verdicts."""
    joint = desks.json("chain", claim)["joint_standing"]
    return tuple(joint[name] for name in (
        "name", "check_count", "repeat_count", "stale_count"))


def joined_with(desks, claim):
    return {other["claim"]["record"]["id"]
            for other in desks.json("chain", claim)["joined"]}


def new_file(desks, *words):
    """The path of a new file that a command writes."""
    path = os.path.join(desks.folder, f"{len(os.listdir(desks.folder))}.assay")
    desks.run(*words, "-o", path)
    return path
