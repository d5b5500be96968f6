# SPDX-License-Identifier: Apache-2.0
"""What a desk takes back is gone wherever its words went.

Builds a random network of two alliances and of partners. Desks publish, borrow each
other's checks, import archives that are beyond some nodes' quotas, leave, are expelled,
end partnerships and drop each other's records. Some are cut off, and then checks are
corrected, blacked out, taken down or erased. After the heal, no room may show what was
taken back, and no node may have another desk's draft. The desk is never told that
another has what it lacks, and after the heal it is told that all its partners and allies
have it.
"""

import argparse
import dataclasses
import json
import random

from desks import Alliance, Desk, hears, start, stop

from driver import check, files_with, same, until
from driver.router import Faults, enter

WAYS = ["correct", "reword", "black out", "take down", "erase"]


@dataclasses.dataclass
class Check:
    desk: Desk
    name: str  # It is in the claim, and nowhere else.
    claim: str
    verdict: str
    way: str = ""


class World:
    def __init__(self, chance, count):
        self.chance, self.faults = chance, Faults()
        self.desks = [Desk(number) for number in range(count)]
        self.checks, self.partners, self.alliances = [], set(), []
        self.former = set()  # Pairs that have worked together.
        self.thrifty = chance.sample(self.desks, count // 3)
        stop(self.thrifty)
        for desk in self.thrifty:
            desk.settings = ["[policy]", "named-quota = 300"]
        start(self.thrifty)
        for desk in self.desks:
            desk.run("desk", "add")
        self.found("Coast", self.desks[:count * 5 // 8])
        self.found("Hills", chance.sample(self.desks[1:count * 3 // 4], 3))
        for index, desk in enumerate(self.desks[count * 5 // 8:], count * 5 // 8):
            # Mostly the one before, so that there are partners of partners.
            self.pair(desk, self.desks[chance.choice([index - 1, chance.randrange(index)])])

    def found(self, name, desks):
        alliance = Alliance(name, desks[0])
        for desk in desks[1:]:
            alliance.join(desk)
        alliance.admit(desks[1:])
        self.alliances.append(alliance)

    def pair(self, one, other):
        one.add_partner(other)
        self.partners.add(frozenset((one, other)))

    def ties_of(self, desk):
        groups = [*self.partners, *(alliance.members for alliance in self.alliances)]
        return [other for other in self.desks if other is not desk
                and any(desk in group and other in group for group in groups)]

    def publish(self, desk):
        name = f"Pupil{len(self.checks):03}x"
        desk.ledger.run("claim", "add", "--text", f"Unpublished-{desk.name}- stays here.")
        self.checks.append(Check(desk, name, *desk.publish(f"{name} sank the ferry.")))

    def borrow(self, made):
        """One of the desk's partners or allies does, whose own then fetch the check."""
        borrower = self.chance.choice(self.ties_of(made.desk))
        until(lambda: has_words(borrower, made.verdict), f"{borrower} gets {made}")
        borrower.rate(made.claim, "We agree.", "--rests-on", made.verdict)
        for desk in self.ties_of(borrower):
            if frozenset((desk, borrower)) in self.partners:
                until(lambda: has_words(desk, made.claim), f"{desk} fetches {made}")

    def import_archive(self, desk):
        rows = "".join(f"Pier {n} of {desk.name} cost {n} pounds,false,https://{desk.name}.example/"
                       f"{n},2020-01-02,We checked it.\n" for n in range(400))
        sheet = desk.ledger.write(f"{desk.name}.csv", "claim,rating,url,published,rationale\n" + rows)
        desk.ledger.run("import", sheet, "--own", "--publish", "--yes")

    def take_out(self, alliance):
        desk = self.chance.choice(alliance.members[1:])
        alliance.members.remove(desk)
        self.former |= {frozenset((desk, other)) for other in alliance.members}
        return desk

    def expel(self):
        alliance = self.alliances[1]
        self.take_out(alliance)
        alliance.sign_roster()

    def drop(self):
        """The records of those that a desk no longer works with."""
        for pair in sorted(self.former, key=lambda pair: sorted(map(repr, pair))):
            one, other = self.chance.sample(sorted(pair, key=repr), 2)
            if other not in self.ties_of(one):
                one.run("trust", "remove", other.team, "--drop", code=None)

    def leave(self):
        alliance = self.alliances[0]
        desk = self.take_out(alliance)
        is_off = self.chance.random() < 0.5
        if is_off:
            stop([desk])
        desk.run("alliance", "leave", alliance.name)
        if is_off:
            start([desk])
        for member in alliance.members:
            hears(member, desk)

    def separate(self):
        pair = self.chance.choice(sorted(self.partners, key=lambda pair: sorted(map(repr, pair))))
        one, other = sorted(pair, key=repr)
        one.run("partner", "remove", other.team)
        self.partners.remove(pair)
        self.former.add(pair)


def has_words(desk, record):
    return desk.ledger.has_record(record) and desk.ledger.state(record)["body"] == "held"


def take_back(made, way):
    made.way, run = way, made.desk.ledger.run
    if way == "correct":
        run("edit", made.claim, "--rating", "true", "--correction", "We misread it.", "--publish")
    elif way == "reword":
        run("edit", made.claim, "--text", "Somebody sank the ferry.", "--correction", "It was another.",
            "--publish")
    elif way == "black out":
        run("blackout", made.claim, "--words", made.name)
    elif way == "take down":
        run("takedown", made.claim, "--reason", "It names a minor.")
    else:
        run("retract", made.claim, "--erase", "--all", "--reason", "It named a minor.")


def has_heard(desk, made):
    """A desk that has only a proof keeps the words on its disk."""
    page = desk.get(f"/claim/{made.claim}/")
    if made.way == "correct":
        return "<title>False" not in page
    if made.way == "reword":
        return made.name not in page or "corrected" in page
    pages = [desk.get(path) for path in ("/", "/feed.atom",
                                         f"/api/v1/claims/{made.claim}/chain.json")]
    return made.name not in page + "".join(pages)


def check_delivery(world, made):
    """Returns whether all partners and allies are said to have it."""
    has, count, others = made.desk.delivery(made.claim)
    ties = world.ties_of(made.desk)
    listed = {*ties, *(desk for desk in world.desks
                       if frozenset((desk, made.desk)) in world.former)}
    same([count, has], [len(listed), len(listed) - len(others)])
    for desk in listed:
        check(desk.title in others or has_records(desk, made), f"{desk} is said to have {made}")
    return not any(desk.title in others for desk in ties)


def has_records(desk, made):
    """Pages may lag behind the ledger, so this asks the ledger."""
    if made.way in ("correct", "reword"):
        state = desk.ledger.attempt("--json", "show", made.verdict)
        return state.returncode == 0 and json.loads(state.stdout)["version"]["state"] != "current"
    if made.way == "take down":
        return "taken down" in " ".join(desk.ledger.attempt("chain", made.claim).stderr.split())
    return desk.ledger.has_record(made.claim) and not has_words(desk, made.claim)


def play(seed, count):
    chance = random.Random(seed)
    world = World(chance, count)
    for desk in world.desks:
        world.publish(desk)
    for made in list(world.checks):
        world.borrow(made)
        world.publish(made.desk)  # So that holders lack a part of its log.
    for desk in chance.sample(world.desks, count // 3):
        world.import_archive(desk)
    world.leave()
    world.expel()
    world.separate()
    taken = world.checks[:count]
    mend = world.faults.refuse(chance.sample(world.desks, count // 3))
    for number, made in enumerate(taken):
        take_back(made, WAYS[(seed + number) % len(WAYS)])
    cut_count = sum(not check_delivery(world, made) for made in taken)
    mend()
    for made in taken:
        until(lambda: check_delivery(world, made), f"all desks are said to have {made}")
    far_count = 0
    for made in taken:
        for desk in world.desks:
            until(lambda: has_heard(desk, made), f"{desk} hears of {made}")
            far_count += (desk not in [made.desk, *world.ties_of(made.desk)]
                          and desk.ledger.has_record(made.claim))
    world.drop()
    for desk in world.desks:
        for made in taken:
            check(has_heard(desk, made), f"A drop at {desk} has brought {made} back.")
        for other in world.desks:
            check(desk is other or not files_with(desk.ledger, f"Unpublished-{other.name}-"),
                  f"{desk} has a draft of {other}")
    check(cut_count > 0, "No desk was said to lack anything.")
    check(far_count > 0, "No check went beyond its desk's partners and allies.")
    print(f"Seed {seed}: {len(taken)} checks were taken back, {far_count} times at a node "
          "that doesn't follow their desk.")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--desks", type=int, default=16, help="8 or more")
    options = parser.parse_args()
    enter()
    play(options.seed, options.desks)
