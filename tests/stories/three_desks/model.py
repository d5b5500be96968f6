# SPDX-License-Identifier: Apache-2.0
"""What each of three desks has signed and still holds. It knows no rule of display.

In the beginning, Harbor has rated its claim a as false, and Valley its claim b as true.
The claim t is a translation of either. An act is written DESK.VERB.CLAIM."""

import dataclasses
import itertools
import typing

DESKS = ["harbor", "valley", "coast"]
FIRST_RATING = {"harbor": "false", "valley": "true", "coast": "mostly-true"}
# Corrections make desks agree, come close, and disagree.
NEXT_RATING = {"false": "true", "true": "mostly-false", "mostly-false": "mostly-true",
               "mostly-true": "false"}
SPEAKERS = ["Ann Quill", "Bo Finch", "Cy Marsh", "Di Thorn", "Ed Larch"]
REWORDINGS = ["mend", "speaker", "number", "date", "blackout"]
CORRECTIONS = ["speaker", "number", "date", "reasons", "rating"]
CONNECTIONS = ["rate", "borrow", "join", "translate"]
VERBS = [*CONNECTIONS, "apart", *REWORDINGS, "reasons", "rating", "retract", "takedown"]


class Statement(typing.NamedTuple):
    """A black-out and another date leave it the same."""
    verb: str
    number: int
    noun: str
    speaker: str


@dataclasses.dataclass
class Claim:
    owner: str
    said: str
    wordings: list  # (the verb that made it, its statement), oldest first
    other: str  # The claim to which it is joined, or from which it is set apart.
    is_down: bool = False

    def now(self):
        return len(self.wordings) - 1

    def has_had(self, verb):
        return any(made == verb for made, _ in self.wordings)


@dataclasses.dataclass(eq=False)
class Verdict:
    desk: str
    claim: str
    wording: int
    rating: str
    text: int  # The number of its headline and reasons.
    basis: "Verdict" = None
    basis_rating: str = None  # When it was borrowed.
    end: str = None  # "retract" or "takedown"
    is_blacked_out: bool = False
    is_corrected: bool = False

    def origin(self):
        """The verdict that this one repeats, or itself."""
        return self.basis.origin() if self.rating == self.basis_rating else self


class Link(typing.NamedTuple):
    desk: str
    is_same: bool
    ends: dict  # The wording that it names of each claim.


class World:
    def __init__(self, are_twins):
        """Twins have the same words, but other speakers and dates."""
        one = Statement("sank", 7, "baots", SPEAKERS[0])
        other = Statement("sank" if are_twins else "lost", 7, "baots", SPEAKERS[1])
        self.claims = {"a": Claim("harbor", "2022-05-01", [("add", one)], "b"),
                       "b": Claim("valley", "2025-11-01", [("add", other)], "a")}
        self.verdicts, self.links = [], []
        self.authors = []  # The verdict for which each text was written.
        self.changers = set()  # The desks that have done more than rate and link.
        self.turn = 0
        self.rate("harbor", "a")
        self.rate("valley", "b")

    # The acts.

    def held(self, desk, name):
        return next((each for each in self.verdicts
                     if (each.desk, each.claim, each.end) == (desk, name, None)), None)

    def lender(self, desk, name):
        """A check of today's words, or of a translation's original."""
        names = [name, self.claims[name].other] if name == "t" else [name]
        return next((each for at in names for each in self.verdicts
                     if each.claim == at and each.desk != desk and self.is_firm(each)
                     and each.wording == self.claims[at].now()), None)

    def can(self, desk, verb, name):
        claim = self.claims.get(name)
        if not claim or claim.is_down:
            return False
        held, is_own = self.held(desk, name), claim.owner == desk
        if verb in ("join", "apart"):
            # Between a and b, a desk begins at its own claim, and Coast at a.
            return (not self.claims[claim.other].is_down
                    and (name == "t" or (name == "b") == (desk == "valley"))
                    and not any((each.desk, each.is_same) == (desk, verb == "join")
                                and each.ends == self.ends(name) for each in self.links))
        if verb in REWORDINGS:
            return is_own and not (verb in ("mend", "blackout") and claim.has_had(verb))
        return bool({"rate": not held, "borrow": not held and self.lender(desk, name),
                     "translate": "t" not in self.claims, "takedown": held or is_own,
                     }.get(verb, held))

    def acts(self):
        return [".".join(act) for act in itertools.product(DESKS, VERBS, self.claims)
                if self.can(*act)]

    def write(self, verdict):
        verdict.text = len(self.authors)
        self.authors.append(verdict)

    def rate(self, desk, name):
        self.verdicts.append(Verdict(desk, name, self.claims[name].now(), FIRST_RATING[desk], 0))
        self.write(self.verdicts[-1])

    def ends(self, name):
        return {each: self.claims[each].now() for each in (name, self.claims[name].other)}

    def do(self, desk, verb, name):
        self.turn += 1
        claim, held = self.claims[name], self.held(desk, name)
        statement = claim.wordings[-1][1]
        if verb not in (*CONNECTIONS, "apart"):
            self.changers.add(desk)
        if verb == "rate":
            self.rate(desk, name)
        elif verb == "borrow":
            basis = self.lender(desk, name)
            self.verdicts.append(
                Verdict(desk, name, claim.now(), basis.rating, basis.text, basis, basis.rating))
        elif verb == "translate":
            words = statement._replace(verb="versenkte", noun="baots")
            self.claims["t"] = Claim(desk, claim.said, [("add", words)], name)
            self.links.append(Link(desk, True, self.ends("t")))
        elif verb in ("join", "apart"):
            self.links.append(Link(desk, verb == "join", self.ends(name)))
        elif verb in ("retract", "takedown"):
            claim.is_down = verb == "takedown" and claim.owner == desk
            if held:
                held.end = verb
        else:
            self.edit(verb, claim, held)

    def edit(self, verb, claim, held):
        """An edit signs the desk's verdict again, on the newest wording."""
        if verb in REWORDINGS:
            change = {"mend": {"noun": "boats"}, "number": {"number": 10 * self.turn},
                      "speaker": {"speaker": SPEAKERS[1 + self.turn]}}.get(verb, {})
            claim.wordings.append((verb, claim.wordings[-1][1]._replace(**change)))
        if not held:
            return
        held.wording = claim.now()
        held.is_blacked_out |= verb == "blackout"
        held.is_corrected |= verb in CORRECTIONS
        if verb == "rating":
            held.rating = NEXT_RATING[held.rating]
        if verb in ("rating", "reasons"):
            self.write(held)

    # What follows from them.

    def alike(self, name, wording, verbs):
        """The wordings that differ from this one only by these acts."""
        runs = list(itertools.accumulate(
            made not in verbs for made, _ in self.claims[name].wordings))
        return [at for at, run in enumerate(runs) if run == runs[wording]]

    def same_for(self, desk, name, wording):
        """Black-outs and a desk's own minor edits don't change what it has signed."""
        is_own = self.claims[name].owner == desk
        return self.alike(name, wording, ["blackout", "mend"] if is_own else ["blackout"])

    def is_parted(self, link):
        """Whether any desk has ever set claims apart that this link could join."""
        return any(not each.is_same for each in self.links) or any(
            self.claims[name].is_down for name in link.ends)

    def keeps(self, desk, name, wording):
        """A desk goes on showing a wording that it has rated."""
        held = self.held(desk, name)
        return held and held.wording in self.same_for(desk, name, wording)

    def extends(self, link, desk, is_sure):
        later = [each for each in self.links if each.desk == desk
                 and each.ends.keys() == link.ends.keys()]
        later = later[later.index(link):] if link in later else []
        return later and all(each.is_same for each in later) and all(
            self.claims[name].now() in self.same_for(desk, name, at)
            or (self.keeps(desk, name, at) and not is_sure)
            for name, at in link.ends.items())

    def reach(self, verdict, is_sure=False):
        """The (claim, wording) pairs for which a verdict was given. Where a desk's link
        meets an apart link, or names a wording that only this desk keeps, its rating may be
        extended, but that is not sure."""
        def pairs(name, at):
            return {(name, each) for each in self.same_for(verdict.desk, name, at)}

        reached = pairs(verdict.claim, verdict.wording)
        for link in self.links * 2:
            if (self.extends(link, verdict.desk, is_sure) and reached & set(link.ends.items())
                    and not (is_sure and self.is_parted(link))):
                reached = reached.union(*itertools.starmap(pairs, link.ends.items()))
        return reached

    def statements(self, verdict):
        return {self.claims[name].wordings[at][1] for name, at in self.reach(verdict)}

    def is_firm(self, verdict):
        """Whether readers must get it. They need not get a verdict on a claim that was taken
        down, a copy of words that were removed, or one that repeats a rating which is gone."""
        basis = verdict.basis
        if verdict.end or self.claims[verdict.claim].is_down:
            return False
        if verdict.origin() is verdict:
            return True
        is_copy = self.authors[verdict.text] is not verdict
        return (self.is_firm(basis) and basis.rating == verdict.basis_rating
                and not (is_copy and basis.is_blacked_out))

    def is_exported(self, verdict, room):
        """Exports have today's wordings, and those that the room's desk keeps, but no verdict
        whose wording another desk has blacked out."""
        later = {made for made, _ in self.claims[verdict.claim].wordings[verdict.wording + 1:]}
        return "blackout" not in later and (verdict.desk == room or later <= {"mend"})

    def is_undisputed(self, verdict):
        """A desk that gives one statement two ratings has none that could lead."""
        return not any(each.desk == verdict.desk and each.rating != verdict.rating
                       and not each.end and self.reach(each) & self.reach(verdict)
                       for each in self.verdicts)

    def is_current(self, text):
        return self.authors[text].text == text and not self.authors[text].end

    def disagreeing(self, name):
        """The desks whose ratings of a claim, or of one that is joined to it, contradict
        each other. Typing errors make no difference here."""
        def today(each):
            return self.alike(each, self.claims[each].now(), ["blackout", "mend"])

        names = {name}.union(*(
            link.ends for link in self.links if name in link.ends and not self.is_parted(link)
            and all(at in today(each) for each, at in link.ends.items())))
        verdicts = [each for each in self.verdicts if each.claim in names
                    and self.is_firm(each) and each.wording in today(each.claim)]
        return [(one, other) for one, other in itertools.combinations(verdicts, 2)
                if one.desk != other.desk and ("true" in one.rating) != ("true" in other.rating)]
