# SPDX-License-Identifier: Apache-2.0
"""What the desks write, and what their commands have acknowledged."""

import collections
import dataclasses

from driver import check

RATINGS = ["true", "mostly-true", "misleading", "false"]


@dataclasses.dataclass
class Claim:
    id: str
    word: str  # No other claim has it.
    desk: object
    verdicts: dict = dataclasses.field(default_factory=dict)  # Each desk's last.
    removal: str = None  # The record that takes it down or erases it.
    is_erased: bool = False


class DiskFull(Exception):
    pass


class Work:
    def __init__(self, desks, random):
        self.desks, self.random = desks, random
        self.deck = []
        self.claims = []
        self.acknowledged = set()  # As in Machine.holdings().
        self.written_off = set()
        self.counts = collections.Counter()
        self.word_count = 0

    def sign(self, desk, *words):
        done = desk.ledger.attempt(*words, code=(0, 4) if desk.is_full else 0)
        if done.returncode != 0:
            check("full" in done.stderr or "No space" in done.stderr, done.stderr)
            raise DiskFull
        record = done.stdout.split()[0]
        self.acknowledged.add(("record", record))
        if record.startswith(("claim1", "verdict1")):
            self.acknowledged.add(("words", record))
        return record

    def write_off(self, gone):
        """For what was only on a disk that is destroyed."""
        self.acknowledged -= gone
        self.written_off |= gone

    def survives(self, record):
        return ("record", record) in self.acknowledged

    def removed(self):
        return [claim for claim in self.claims if self.survives(claim.removal)]

    def publish(self, desk):
        self.word_count += 1
        word = f"pier{self.word_count}x"
        claim = Claim(self.sign(desk, "claim", "add", "--text", f"The ferry to {word} is free.",
                                "--url", f"https://a.example/{self.word_count}"), word, desk)
        self.claims.append(claim)
        self.rate(desk, claim)
        return claim

    def rate(self, desk, claim, *options):
        reasons = f"We asked {self.random.randrange(10**9)} people." * (400 if desk.is_full else 1)
        claim.verdicts[desk] = self.sign(
            desk, "verdict", "add", claim.id, "--rating", self.random.choice(RATINGS),
            "--rationale", reasons, "--publish", *options)

    def correct(self, desk, claim):
        self.rate(desk, claim, "--correction", "We miscounted.")

    def retract(self, desk, claim):
        verdict, claim.verdicts[desk] = claim.verdicts[desk], None
        self.sign(desk, "retract", verdict, "--reason", "It was another ferry.")

    def take_down(self, desk, claim):
        claim.removal = self.sign(desk, "takedown", claim.id, "--reason", "It names a minor.")

    def erase(self, desk, claim):
        claim.removal = self.sign(desk, "retract", claim.id, "--erase", "--reason", "An order.")
        claim.is_erased = True

    def publish_until_full(self, desk):
        """The database's free pages take some records even on a full disk, so
        verdicts are long there."""
        try:
            for _ in range(10):
                self.publish(desk)
                self.counts["publish"] += 1
        except DiskFull:
            self.counts["refused on a full disk"] += 1

    def choices(self, action):
        """Who could do it to which claim, and the record that they need for it."""
        for claim in self.claims:
            if claim.removal:
                continue
            if action == self.rate:
                yield from ((desk, claim, claim.id) for desk in self.desks
                            if desk not in claim.verdicts)
            elif action in (self.correct, self.retract):
                yield from ((desk, claim, verdict) for desk, verdict in claim.verdicts.items()
                            if verdict)
            else:
                yield claim.desk, claim, claim.id

    def attempt(self, action):
        choices = [] if action == self.publish else list(self.choices(action))
        for desk, claim, needed in self.random.sample(choices, min(len(choices), 5)):
            if desk.ledger.has_record(needed) and desk.ledger.state(needed)["body"] == "held":
                action(desk, claim)
                return action.__name__
        self.publish(self.random.choice(self.desks))
        return "publish"

    def act(self):
        actions = [*[self.publish] * 4, *[self.rate] * 3, *[self.correct] * 2,
                   self.retract, self.take_down, self.erase]
        self.deck = self.deck or self.random.sample(actions, len(actions))
        try:
            self.counts[self.attempt(self.deck.pop())] += 1
        except DiskFull:
            self.counts["refused on a full disk"] += 1
