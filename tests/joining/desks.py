# SPDX-License-Identifier: Apache-2.0
"""Several desks in one ledger, for the other scripts."""
import json
import os
import sys

TESTS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(TESTS, "integration"))

import nodes
import terminal

check, main = nodes.check, nodes.main


class Desks:
    """Each desk signs with the key that has its name in small letters."""

    def __init__(self, folder, *names, ledger="ledger"):
        self.folder = folder
        self.ledger = nodes.new_ledger(folder, ledger)
        self.teams = {name: nodes.new_team(self.ledger, name) for name in names}

    def __call__(self, *words, by=None, code=0):
        signer = ["--as", by.lower()] if by else []
        return nodes.run("--ledger", self.ledger, *signer, *words, code=code,
                         stdin="")

    def says(self, *words):
        """What a command prints, in one line and without the tree."""
        return " ".join(word for word in self(*words).split()
                        if word not in "|│")

    def on_terminal(self, *words, typed=b"", code=0):
        ended, seen = terminal.run(
            [nodes.ASSAY, "--ledger", self.ledger, *words], typed, NO_COLOR="1")
        check(ended == code, (ended, seen))
        return " ".join(seen.split())

    def json(self, *words, code=0):
        return nodes.document(self("--json", *words, code=code))

    def ids(self, *words):
        return [record["id"] for record in self.json("list", *words)["records"]]

    def claim(self, by, text="Hot water cures the flu.", *more):
        return self("claim", "add", "--text", text, *more, by=by)

    def verdict(self, by, claim, rating, *more, code=0):
        return self("verdict", "add", claim, "--rating", rating, "--rationale",
                    "We looked.", *more, by=by, code=code)

    def joint(self, claim):
        """The name, and the numbers of checks, repeats and stale verdicts."""
        joint = self.json("chain", claim)["joint_standing"]
        return tuple(joint[name] for name in (
            "name", "check_count", "repeat_count", "stale_count"))

    def joined(self, claim):
        return {other["claim"]["record"]["id"]
                for other in self.json("chain", claim)["joined"]}

    def write(self, name, data):
        path = os.path.join(self.folder, name)
        with open(path, "wb") as file:
            file.write(data)
        return path

    def load(self, code=0, **manifest):
        """The ids by key."""
        path = self.write("manifest.json", json.dumps(
            {"format": "assay-manifest/1", **manifest}).encode())
        return dict(line.split() for line in
                    self("load", path, code=code).splitlines())

    def file(self, *words):
        """The path of a new file that a command writes."""
        path = os.path.join(self.folder, f"{len(os.listdir(self.folder))}.assay")
        self(*words, "-o", path)
        return path
