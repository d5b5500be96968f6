# SPDX-License-Identifier: Apache-2.0
"""What a desk takes back is gone wherever its words went.

Builds a random network of two alliances and of partners, some without a server, with
readers' ledgers and desks that only trust another. Desks publish, borrow each other's
checks, import archives that are beyond some nodes' quotas, leave, are expelled, end
partnerships and trust, move, and drop each other's records. Some are cut off, and then
checks are corrected, blacked out, taken down or erased. After the heal, no ledger that can
reach a room with the change may show what was taken back, every other must say that it is
behind, and no node may have another desk's draft. The desk is never told that
another has what it lacks, and after the heal it is told that all its partners and allies
have it.

A story begins with its seed, and perhaps with the number of desks, as in "7.40:"."""

import dataclasses
import json
import random

from driver import check, files_with, same, until
from driver.router import Faults, enter
from stories.runner.area import Area

from .desks import Alliance, Desk, Reader, hears, start, stop

STEPS = ("publish borrow follow import_archives leave expel separate unfollow move cut_off "
         "take_back heal drop")
WAYS = ["correct", "reword", "black out", "take down", "erase"]


@dataclasses.dataclass
class Check:
    desk: Desk
    name: str  # It is in the claim, and nowhere else.
    claim: str
    verdict: str
    way: str = ""
    borrower: Desk | None = None


class Stage(Area):
    sample_size = 3
    jobs = 1  # All stories have the same addresses.
    prepare = staticmethod(enter)

    @staticmethod
    def titles(choice):
        return [f"{opening} {STEPS}" for opening in choice.seeded()]

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.seed, count = map(int, [*stories[0].opening.split("."), 16][:2])
        self.chance = chance = random.Random(self.seed)
        allied = count * 5 // 8
        laptops = [*chance.sample(range(1, allied), 2), count - 1]
        self.desks = [self.add(Desk, number, has_room=number not in laptops)
                      for number in range(count)]
        self.servers = [desk for desk in self.desks if desk.has_room]
        self.moved = None
        self.followed = {}  # By each reader, and by each desk that only trusts another.
        self.checks, self.partners, self.alliances = [], set(), []
        self.taken, self.mend = [], None  # The checks that were taken back; the end of a cut.
        self.lacking_count = self.far_count = 0
        self.former = set()  # Pairs that have worked together.
        self.gone = set()  # Desks, each with an alliance that it was in.
        self.thrifty = self.some_desks()
        stop(self.thrifty)
        for desk in self.thrifty:
            desk.settings = ["[policy]", "named-quota = 300"]
        start(self.thrifty)
        for desk in self.desks:
            desk.run("desk", "add")
        self.found("Coast", self.desks[:allied])
        keeper = chance.choice(self.servers[1:allied - 2])
        others = [desk for desk in self.desks[1:count * 3 // 4] if desk is not keeper]
        self.found("Hills", [keeper, *chance.sample(others, 2)])
        for desk in self.desks[allied:]:
            # Mostly the one before, so that there are partners of partners.
            earlier = [other for other in self.servers if other.number < desk.number]
            self.pair(desk, chance.choice([earlier[-1], chance.choice(earlier)]))

    def add(self, sort, number, **more):
        return self.world.cleanup.enter_context(sort(number, folder=self.world.folder, **more))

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

    def act(self, step):
        getattr(self, step)()

    def publish(self):
        for desk in self.desks:
            name = f"Pupil{len(self.checks):03}x"
            desk.ledger.run("claim", "add", "--text", f"Unpublished-{desk.name}- stays here.")
            self.checks.append(Check(desk, name, *desk.publish(f"{name} sank the ferry.")))

    def borrow(self):
        """One of each desk's partners or allies does, whose own then fetch the check."""
        for made in self.checks:
            made.borrower = borrower = self.chance.choice(self.ties_of(made.desk))
            until(lambda: has_words(borrower, made.verdict), f"{borrower} gets {made}")
            borrower.rate(made.claim, "We agree.", "--rests-on", made.verdict)
            for desk in self.ties_of(borrower):
                if frozenset((desk, borrower)) in self.partners:
                    until(lambda: has_words(desk, made.claim), f"{desk} fetches {made}")
            made.desk.ledger.run("claim", "add", "--text", f"Unpublished-{made.desk}- is new.")
            made.desk.publish(f"Holders lack this part of the log of {made.desk}.")

    def follow(self):
        for sort in Reader, Reader, Desk, Desk:
            follower = self.add(sort, len(self.desks) + len(self.followed))
            room = self.followed[follower] = self.chance.choice(self.servers)
            follower.follow(room, room.link + f"team/{room.team}/" * (sort is Desk))
            verdict = next(made.verdict for made in self.checks if made.desk is room)
            until(lambda: sync(follower) and has_words(follower, verdict), f"{follower} reads")

    def unfollow(self):
        """One reader stays. One desk is shut out, and the other ends its trust."""
        _, reader, shut_out, distrusting = self.followed
        self.followed[shut_out].run("peer", "remove", shut_out.node)
        distrusting.run("trust", "remove", self.followed[distrusting].team)
        for follower in reader, distrusting:
            follower.run("peer", "remove", self.followed[follower].link)

    def move(self):
        """Somebody moves whom a ledger can only ask."""
        asked = {*self.followed.values(), *(desk for pair in self.former for desk in pair)}
        self.moved = self.chance.choice([desk for desk in self.servers if desk in asked])
        with self.moved.moving():
            for desk in [*self.desks, *self.followed]:
                sync(desk)

    def may_lack(self, desk, made):
        """Whether no room that a ledger knows need have the change."""
        if desk in self.followed:
            room = self.followed[desk]
            return room is not made.desk and (room not in self.ties_of(made.desk))
        if desk in [made.desk, *self.ties_of(made.desk)]:
            return False
        if frozenset((desk, made.desk)) in self.former:
            return not made.desk.has_room and not any(
                made.desk in alliance.members and (desk, alliance) in self.gone
                for alliance in self.alliances)
        return not (made.desk.has_room and made.borrower.has_room)

    def is_right(self, desk, made):
        return has_heard(desk, made) or (self.may_lack(desk, made) and is_behind(desk, made))

    def some_desks(self):
        return self.chance.sample(self.desks, len(self.desks) // 3)

    def import_archives(self):
        for desk in self.some_desks():
            rows = "".join(f"Pier {n} of {desk} cost {n} pounds,false,https://{desk}.example/{n},"
                           "2020-01-02,We checked it.\n" for n in range(400))
            sheet = desk.ledger.write(f"{desk}.csv", "claim,rating,url,published,rationale\n" + rows)
            desk.ledger.run("import", sheet, "--own", "--publish", "--yes")

    def take_out(self, alliance):
        desk = self.chance.choice(alliance.members[1:])
        alliance.members.remove(desk)
        self.gone.add((desk, alliance))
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

    def cut_off(self):
        self.mend = Faults().refuse(self.some_desks())
        self.world.cleanup.callback(self.heal)

    def heal(self):
        if self.mend:
            self.mend = self.mend()

    def take_back(self):
        self.taken = self.checks
        for number, made in enumerate(self.taken):
            take_back(made, WAYS[(self.seed + number) % len(WAYS)])
        self.lacking_count = sum(not check_delivery(self, made) for made in self.taken)

    def look(self, stories):
        """Only a heal takes time. Nothing may come back afterwards, even for a moment."""
        for desk in self.desks:
            for other in self.desks:
                check(desk is other or not files_with(desk.ledger, f"Unpublished-{other}-"),
                      f"a desk has another's draft: {desk}, {other}")
        everybody = [*self.desks, *self.followed]
        for made in [] if self.mend else self.taken:
            if stories[0].played[-1] in ("heal", "take_back"):
                until(lambda: check_delivery(self, made), f"all desks are said to have {made}")
                for desk in everybody:
                    until(lambda: self.is_right(desk, made) or not sync(desk),
                          f"{desk} hears of {made}")
                self.far_count += sum(desk.ledger.has_record(made.claim) for desk in self.desks
                                      if desk not in [made.desk, *self.ties_of(made.desk)])
            for desk in everybody:
                check(self.is_right(desk, made), f"a check is back: {made} at {desk}")

    def finish(self):
        if self.stories[0].steps == STEPS.split():
            check(self.lacking_count, "no desk was said to lack anything")
            check(self.far_count, "no check went beyond its desk's partners and allies")


def sync(desk):
    desk.run("sync", code=None)
    return True


def is_behind(desk, made):
    return bool(desk.ledger.json("chain", made.claim)["behind"])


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
    if not desk.ledger.has_record(made.claim):
        return True
    if not desk.process:
        return has_records(desk, made) or "Readers don't see" in " ".join(
            desk.ledger.attempt("chain", made.claim).stderr.split())
    page = desk.get(f"/claim/{made.claim}/")
    if made.way == "correct":
        return "<title>False" not in page
    if made.way == "reword":
        return made.name not in page or "corrected" in page
    pages = [desk.get(path) for path in ("/", "/feed.atom",
                                         f"/api/v1/claims/{made.claim}/chain.json")]
    return made.name not in page + "".join(pages)


def check_delivery(world, made):
    """Returns whether all partners and allies are said to have it. One that is not connected
    is asked at the address that the roster has."""
    has, count, others = made.desk.delivery(made.claim)
    ties = world.ties_of(made.desk)
    listed = {*ties, *(desk for desk in world.desks
                       if frozenset((desk, made.desk)) in world.former)}
    same([count, has], [len(listed), len(listed) - len(others)])
    for desk in listed:
        check(desk.title in others or has_records(desk, made), f"{desk} is said to have {made}")
    return not any(desk.title in others for desk in ties if desk.has_room and desk is not world.moved)


def has_records(desk, made):
    """Pages may lag behind the ledger, so this asks the ledger."""
    if made.way in ("correct", "reword"):
        state = desk.ledger.attempt("--json", "show", made.verdict)
        return state.returncode == 0 and json.loads(state.stdout)["version"]["state"] != "current"
    if made.way == "take down":
        return "taken down" in " ".join(desk.ledger.attempt("chain", made.claim).stderr.split())
    return desk.ledger.has_record(made.claim) and not has_words(desk, made.claim)
