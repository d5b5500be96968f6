# SPDX-License-Identifier: Apache-2.0
"""What a desk means by its changes at the source and in Assay. It runs no program."""

import re

from stories.runner.area import expect

NAME, BAR = "Quorn", "█████"
CLAIM_WORD, TITLE_WORD = "Zobiton", "Zobiland"  # No id has these letters.
RATINGS = "true misleading mostly-true unproven mostly-false outdated mixed satire".split()
AGAINST = "false", "mostly-false", "misleading"  # The first headline holds for these.
LINKS = {"old link": "https://port.example/bill", "new link": "https://port.example/audit"}
FIRST = {"claim": f"The new bridge at {CLAIM_WORD} has cost the town 400 milion euros.",
         "rating": "false", "headline": f"What the accounts of {TITLE_WORD} show",
         "reasons": f"Tilda {NAME} has misread the bill.", "speaker": f"Tilda {NAME}",
         "date": "2025-03-14", "address": "/bridge", "status": "Published",
         "old link": LINKS["old link"], "new link": ""}

AT_SOURCE = "rating reasons typo number speaker unname link unlink move pull return".split()
IN_ASSAY = "edit rename draft approve discard retract takedown undo blackout erase".split()
ANSWERS = ["import", "withdraw", "skip"]
WAYS_OUT = ["approve", "discard", "undo", *ANSWERS]


def number(row):
    return re.search(r"\d+", row["claim"])[0]


def changed_row(row, act, turn):
    rating = {"rating": RATINGS[turn % len(RATINGS)]}
    return row | {
        "rating": rating,
        "reasons": rating | {"reasons": f"Tilda {NAME} has shown us bill {turn}."},
        "typo": {"claim": row["claim"].replace("milion", "million")},
        "number": {"claim": row["claim"].replace(number(row), str(500 + turn))},
        "speaker": {"speaker": "Omar Vell"}, "unname": {"speaker": ""},
        "link": {"new link": LINKS["new link"]}, "unlink": {"old link": ""},
        "move": {"address": f"/bridge-{turn}"},
        "pull": {"status": "Retracted"}, "return": {"status": "Published"}}[act]


class Check:
    def __init__(self):
        self.source = dict(FIRST)
        self.settled = dict(FIRST)  # The source's words that were signed or skipped.
        self.ours = dict(FIRST)  # The published version.
        self.overruled = set()  # Fields on which the desk has spoken after the source.
        self.optional = set()  # Fields in which the source's word is as right as ours.
        self.answered = set()  # The doubts that the answer "import" has ended.
        self.draft = None
        self.is_draft_passed = False  # A change was signed meanwhile, and may overtake it.
        self.removal = None  # The act that has removed the check.
        self.is_down = self.is_barred = self.was_pulled = self.waits = False
        self.unapproved, self.removed_words = set(), set()
        self.has_kept_headline = False  # An edit gives it to a rating of any side.
        self.turn = 0

    def barred(self, text):
        return text.replace(NAME, BAR) if self.is_barred else text

    def is_pulled(self):
        return self.source["status"] == "Retracted"

    def is_shown(self):
        return not self.removal and not self.is_down

    def kept_from_readers(self):
        return self.unapproved | self.removed_words | ({CLAIM_WORD} if self.is_down else set())

    # --- What can be done

    def allows(self, act):
        if act in AT_SOURCE:
            is_possible = self.is_pulled() == (act == "return")
            is_possible &= act != "pull" or not self.was_pulled
            return is_possible and changed_row(self.source, act, self.turn) != self.source
        is_free = self.is_shown() and not self.draft
        stays_out = self.is_pulled() or self.removal == "erase" or (self.removal and self.is_down)
        return bool({
            "edit": is_free, "rename": is_free, "draft": is_free,
            "approve": self.draft and not self.is_down, "discard": self.draft,
            "retract": not self.removal, "takedown": self.is_shown(),
            "undo": self.is_down and not self.removal,
            "blackout": not self.removal and not self.is_barred,
            "erase": self.removal != "erase", "skip": self.waits,
            "import": self.waits and not stays_out,
            "withdraw": self.waits and self.is_pulled()}[act])

    # --- What an act means

    def typed(self, act):
        """The fields of an edit in Assay."""
        if act == "rename":
            return {"speaker": f"Ida Roth {'ABCDEFGH'[self.turn % 8]}"}
        return {"rating": RATINGS[self.turn % len(RATINGS)], "headline": FIRST["headline"],
                "reasons": self.barred(f"We asked Tilda {NAME} about {self.marker()}.")}

    def marker(self):
        return f"zobi{self.turn}why"

    def do(self, act, doubts=()):
        """doubts are the kinds of the questions that an answer was given to."""
        if act in ANSWERS:
            getattr(self, f"answer_{act}")(set(doubts))
        elif act in AT_SOURCE:
            self.change_source(changed_row(self.source, act, self.turn))
        elif act in ("edit", "rename"):
            self.publish(self.typed(act))
        elif act == "draft":
            self.draft, self.is_draft_passed = self.typed(act), False
            self.unapproved.add(self.marker())
        elif act in ("approve", "discard"):
            self.publish(self.draft if act == "approve" else {})
        elif act in ("takedown", "undo"):
            self.is_down = act == "takedown"
        elif act == "blackout":
            self.black_out()
        else:
            self.remove(act)
        self.turn += 1

    def change_source(self, row):
        self.overruled -= {name for name in row if row[name] != self.source[name]}
        self.source, self.answered = row, set()
        self.was_pulled |= self.is_pulled()
        if not self.is_pulled() and not self.removal:
            self.settled["status"] = row["status"]

    def publish(self, fields):
        self.ours |= {name: self.barred(text) for name, text in fields.items()}
        self.has_kept_headline |= "headline" in fields
        self.overruled |= set(fields)
        self.optional -= set(fields)
        self.unapproved = {word for word in self.unapproved if word not in str(fields)}
        self.draft, self.answered = None, set()

    def black_out(self):
        self.is_barred = True
        self.ours = {name: self.barred(text) for name, text in self.ours.items()}
        self.removed_words.add(NAME)

    def remove(self, act):
        self.removal, self.draft = act, None
        if act == "erase":
            self.removed_words |= {NAME, CLAIM_WORD, TITLE_WORD}

    def answer_import(self, doubts):
        self.answered |= doubts
        self.overruled = set()
        if self.removal:
            self.removal, self.optional = None, set(FIRST)
            self.settled["status"] = self.source["status"]
        if "conflict" in doubts and self.owed() & self.finding():
            self.optional |= self.finding()

    def answer_withdraw(self, _):
        self.settle(self.owed())
        self.remove("withdraw")

    def answer_skip(self, doubts):
        """Nothing says whether a skipped change follows when its obstacle is gone."""
        if "blocked" in doubts:
            self.optional |= {name for name in self.owed() - self.overruled if self.source[name]}
        self.settle(self.owed())

    # --- What may wait

    def owed(self):
        """The fields with a change that is neither signed nor skipped."""
        names = ["status"] if self.is_pulled() else FIRST
        return {name for name in names if self.source[name] != self.settled[name]}

    def settle(self, names):
        self.settled |= {name: self.source[name] for name in names}

    def finding(self):
        """The fields that hang together."""
        is_renumbered = number(self.source) != number(self.ours)
        return {"rating", "headline", "reasons", *["claim"] * is_renumbered}

    def may_conflict(self):
        edited = {name for name in FIRST if self.ours[name] != self.barred(self.settled[name])}
        if edited & self.finding():
            edited |= self.finding()
        return "conflict" not in self.answered and bool(edited & self.owed() - {"status"})

    def is_touched_by_bar(self):
        return any(BAR in self.ours[name] + self.barred(self.source[name]) for name in self.owed())

    def lost_marks(self):
        """Of the two by which a row is known. With none left, only a redirect tells."""
        return sum(self.source[name] != self.ours[name] for name in ("claim", "address"))

    def may_wait(self):
        owed = self.owed()
        if self.removal:
            is_back = self.removal == "withdraw" and "status" in owed
            return owed if is_back or (self.lost_marks() and not self.is_pulled()) else set()
        is_in_doubt = self.lost_marks() == 2 and not self.answered & {"wording", "resembles"}
        if (self.draft or self.is_down or self.is_pulled() or is_in_doubt
                or self.is_touched_by_bar() or self.may_conflict()):
            return owed
        return {name for name in owed if not self.source[name] and "removed" not in self.answered}

    def must_be_told(self):
        if self.removal:
            return self.owed() & {"status"} if self.removal == "withdraw" else set()
        return self.owed() - self.overruled

    # --- What an import has done

    def imagine_import(self):
        """For listing stories: all waits that may."""
        if not self.removal:
            signed = self.owed() - self.may_wait()
            self.ours |= {name: self.barred(self.source[name]) for name in signed}
        self.settle(self.owed() - self.may_wait())
        self.waits = bool(self.owed())

    def judge_import(self, rows, waits):
        """rows are what readers get of the check."""
        expect(len(rows) < 2, "the check is doubled", rows)
        expect(self.is_shown() or not rows, "a removed check is back", rows)
        expect(not self.is_shown() or rows, "the check is gone without an answer")
        may_wait = self.may_wait()
        for row in rows:
            self.judge_row(row)
        if waits:
            expect(self.owed(), "cron waits though nothing is left to sign")
            expect(self.owed() <= may_wait, "a change waits without a reason", self.owed())
        else:
            expect(not self.must_be_told(), "a change is dropped in silence", self.must_be_told())
            self.settle(self.owed())
        self.waits = waits

    def judge_row(self, row):
        due = self.owed() - self.overruled
        if not row["headline"]:
            expect(row["rating"] not in AGAINST, "the headline is lost", row)
            row = row | {"headline": FIRST["headline"]}
        else:
            expect(row["rating"] in AGAINST or self.has_kept_headline,
                   "the headline has outlasted its rating", row)
        for name, text in row.items():
            is_sources = text == self.barred(self.source[name])
            if text != self.ours[name]:
                details = f"{name}: {text!r} instead of {self.ours[name]!r}"
                expect(is_sources, "readers get a word that is not the last", details)
                expect(name in due | self.optional, "the desk's last word is undone", details)
                expect(text or self.answered, "something is removed without an answer", details)
                self.ours[name], self.is_draft_passed = text, True
            if is_sources:
                self.settle([name])
        both = {"rating", "reasons"}
        expect(not both <= due or len(both & self.owed()) != 1, "a rating and its reasons part")
