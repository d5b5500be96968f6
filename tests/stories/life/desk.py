# SPDX-License-Identifier: Apache-2.0
"""A desk as the manual sets it up: Ann's node, colleagues' laptops and a partner."""

import re
import shlex

from driver import Ledger, check, free_port, until
from stories.shared.upheavals import revoke


def hinted(text, pattern):
    """The words of each printed command that has a pattern, without the program."""
    commands = re.findall(r"(?m)(?:^ *|with: )assayd? (.*)$", text)
    return [shlex.split(each) for each in commands if re.search(pattern, each)]


def without_ledger(words):
    return words[2:] if words[0] == "--ledger" else words


def found(ledger):
    ledger.run("init", "--name", "Harbor Desk")
    return re.search(r"team1\w+", ledger.run("--json", "team", "list"))[0]


class Desk:
    def __init__(self, folder, start, signoffs=0):
        self.folder, self.start = folder, start
        self.ann = Ledger(folder, "ann")
        self.team = found(self.ann)
        self.ann.run("team", "profile", "--hold", "yes", "--signoffs", signoffs)
        self.http = f"127.0.0.1:{free_port()}"
        self.start_ann()
        self.partner = None

    def start_ann(self):
        self.start(self.ann, "--http", self.http).ready()
        until(lambda: self.ann.node.get("/health")[0] == 200, "Ann's node serves")

    def start_by_hint(self):
        (words,) = hinted(self.ann.attempt("status").stderr, "--ledger")
        self.start(self.ann, *without_ledger(words)).ready()
        until(lambda: self.ann.node.get("/health")[0] == 200, "Ann's node serves")

    def add_partner(self, *options):
        self.ann.run("desk", "add", code=(0, 1))
        self.partner = Ledger(self.folder, "inland")
        self.partner.run("init", "--name", "Inland Desk")
        self.start(self.partner, *options).ready()
        self.partner.run("partner", "add", f"http://{self.http}/", "--allow-private", "--yes")
        self.ann.run("partner", "accept", "Inland Desk")
        if options:  # Ann's node dials a private address only if she says so.
            self.ann.run("partner", "add", self.partner.node.url(), "--allow-private", "--yes")
        self.partner.run("sync", code=None)
        return self.partner

    def join(self, name, role="checker", laptop=None):
        """Returns the member's ledger, with their key and role."""
        laptop = laptop or Ledger(self.folder, name.lower())
        words = ("team", "join", self.ann.run("team", "invite", "--role", role),
                 "--allow-private", "--name", name)
        asked = laptop.attempt(*words)
        if asked.returncode:
            check(asked.returncode == 5, asked.stderr)
            self.ann.run("team", "invite", "--confirm", asked.stdout.strip())
            laptop.run(*words)
        laptop.name, laptop.role = name, role
        laptop.key = re.search(r"key1\w+", laptop.run("key", "list"))[0]
        return laptop

    def set_terms(self, member, role, signoffs):
        self.ann.run("team", "member", member.key, "--name", member.name, "--role", role,
                     "--signoffs", signoffs, "--skip-unreached")
        member.role = role

    def remove(self, whom, *options):
        return revoke(self.ann, whom, *options)

    def heading(self, claim, ledger=None):
        """What readers get first; None if they get no check."""
        status, page = (ledger or self.ann).node.get(f"/claim/{claim}/")
        title = re.search(r"<title>(.*?)</title>", page.decode())
        return title[1] if status == 200 else None


def publish(ledger, text, rating="false"):
    claim = ledger.add_claim(text)
    ledger.add_verdict(claim, rating, "We looked it up.", "--publish")
    return claim


def rows(ledger, kind):
    waiting = ledger.json("inbox", "--limit", 100, code=(0, 1))["desks"][0]["waiting"]
    return [row for row in waiting if row["kind"] == kind]


def step(row, purpose):
    """The words of a row's command."""
    (command,) = (each["command"] for each in row["steps"] if re.search(purpose, each["purpose"]))
    return without_ledger(shlex.split(command)[1:])
