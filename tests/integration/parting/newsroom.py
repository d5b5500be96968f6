# SPDX-License-Identifier: Apache-2.0
"""Desks with a node and a room each, which become partners as the manual says."""

import html

from driver import check, free_port, new_desk, until

NAME = "Quentor Vale"
AWAITED = "has not received the new version"
CUT_OFF = "has not been updated here since"
OURS = "We rely on our partner."


class Newsroom:
    def __init__(self, folder, start, name, *settings):
        self.ledger, self.starter = new_desk(folder, name), start
        self.team, self.run, self.json = self.ledger.team, self.ledger.run, self.ledger.json
        self.at = f"127.0.0.1:{free_port()}"
        self.link = f"http://{self.at}/"
        self.start(*settings)
        self.run("desk", "add", "--as", name)

    def start(self, *settings):
        self.node = self.starter(self.ledger, self.ledger.configure(
            "[http]", f"listen = {self.at}", f"url = {self.link}", "requests-per-second = 10000",
            "[network]", "private-links = yes", *settings))
        self.node.ready()

    def by_root(self, *words):
        return self.ledger.by(self.ledger.path.name, *words)

    def partner(self, other):
        self.by_root("partner", "add", other.link, "--allow-private", "--yes")
        until(lambda: other.by_root("partner", "accept", self.team) is not None, "the request")

    def part_from(self, other):
        self.by_root("partner", "remove", other.team)
        until(lambda: other.node.id not in [peer["node"] for peer in self.peers()],
              "the connection ends")

    def peers(self):
        return self.json("peers", code=(0, 1))["peers"]

    def check(self, text, reasons="We looked it up.", by=None):
        by = by or self.ledger.path.name
        claim = self.ledger.add_claim(text, by=by)
        return claim, self.ledger.add_verdict(claim, "false", reasons, "--publish", by=by).split()[0]

    def borrow(self, claim, verdict, reasons=OURS):
        until(lambda: self.ledger.has_record(verdict), "the check")
        return self.by_root("verdict", "add", claim, "--rating", "false", "--rationale", reasons,
                            "--rests-on", verdict, "--publish").split()[0]

    def archive(self, count):
        self.ledger.load(by=self.ledger.path.name,
                         claims=[{"key": f"k{n}", "text": f"Pier {n}."} for n in range(count)])

    def sync(self):
        """The exit code is about the peers, of which there may be none."""
        return self.ledger.attempt("sync").stderr

    def page(self, claim):
        return html.unescape(self.node.get(f"/claim/{claim}/")[1].decode())

    def shows(self, claim, words):
        paths = ("/", "/feed.atom", f"/claim/{claim}/", f"/card/{claim}/", "/api/v1/claims",
                 "/search/?q=bell", f"/api/v1/claims/{claim}/chain.json",
                 f"/api/v1/claims/{claim}/proof", f"/api/v1/records/{claim}/body")
        return any(words.encode() in self.node.get(path)[1] for path in paths)

    def is_rated(self, claim):
        return "<title>False" in self.page(claim)

    def rows(self):
        desks = self.ledger.json("inbox", code=(0, 1))["desks"]
        return {(row["kind"], row["cause"]): row for row in desks[0]["waiting"]}

    def keeps_its_page(self, claim):
        check(self.node.get(f"/claim/{claim}/")[0] == 200 and OURS in self.page(claim),
              "The borrower's own verdict is gone.")


def newest_claim(ledger):
    return next(each["id"] for each in ledger.json("log")["records"] if each["kind"] == "claim")


# What an author does, and whether the claim's words and the borrowed rating stay.
WAYS = {
    "erase": (lambda claim, _: ("retract", claim, "--erase", "--all", "--reason", "A minor."),
              False, False),
    "take down": (lambda claim, _: ("takedown", claim, "--reason", "A minor."), False, False),
    "black out": (lambda claim, _: ("blackout", claim, "--words", NAME), False, None),
    "correct": (lambda claim, _: ("edit", claim, "--rating", "true", "--correction", "No.",
                                  "--publish"), True, False),
    "reword": (lambda claim, _: ("edit", claim, "--text", "Somebody stole it.", "--correction",
                                 "Another.", "--publish"), True, None),
    "withdraw": (lambda _, verdict: ("retract", verdict, "--reason", "Wrong."), True, False),
    "take the verdict down": (lambda _, verdict: ("takedown", verdict, "--reason", "Libel."),
                              True, False),
}


def lend_one_for_each_way(author, borrower):
    checks = {}
    for number, way in enumerate(WAYS):
        words = f"{NAME} stole bell {number}."
        checks[way] = (*author.check(words), words)
        borrower.borrow(*checks[way][:2])
    return checks


def take_all_back(author, checks):
    for way, (claim, verdict, _) in checks.items():
        author.by_root(*WAYS[way][0](claim, verdict))


def has_heard(room, way, claim, words):
    _, keeps_words, keeps_rating = WAYS[way]
    return (AWAITED in room.page(claim) and room.shows(claim, words) == keeps_words
            and keeps_rating in (None, room.is_rated(claim)))
