# SPDX-License-Identifier: Apache-2.0
"""What a desk means by each act, according to the manual. It runs no program."""

import copy
import re
from dataclasses import dataclass

NAME, BAR = "Quorn", "█████"
RATINGS = "mostly-false misleading mixed unproven outdated satire mostly-true true".split()
MUST, MAY, MUST_NOT = "must", "may", "must not"

# The checker drafts these. With a "+", the editor writes and schedules them in one step.
EDITS = ["minor", "update", "correct", "reword"]
DRAFTS = ["first", "first+", *EDITS, *(each + "+" for each in EDITS)]
ON_DRAFT = "approve schedule move cancel reject withdraw amend revise again".split()
ON_CHECK = "mend overrule restate retract takedown blackout".split()
ACTS = [*DRAFTS, *ON_DRAFT, *ON_CHECK, "hour"]
CAUSES = {"minor": "minor", "update": "update", "correct": "correction",
          "reword": "correction", "mend": "minor", "overrule": "correction"}


def markers(*texts):
    return set(re.findall(r"zobi[a-z](?:text|head|why|note)", str(texts)))


def barred(fields):
    return {name: text.replace(NAME, BAR) for name, text in fields.items()}


def typed(act, turn, name):
    """The options that somebody types. Each text has a marker word of its own."""
    mark = "zobi" + "abcdefghijklmnopqrstuvwxyz"[turn]  # No id has these letters.
    texts = {"text": f"Tilda {name} says that the ferry is free at {mark}text.",
             "rating": RATINGS[turn % len(RATINGS)],
             "headline": f"A fare is due at {mark}head",
             "rationale": f"We asked Tilda {name} at the pier about {mark}why.",
             "update": f"We have heard of {mark}note.",
             "correction": f"We overlooked {mark}note."}
    names = {"first": "rating headline rationale", "minor": "headline",
             "update": "rationale update", "correct": "rating correction",
             "reword": "text correction", "amend": "rationale", "revise": "rationale",
             "mend": "headline", "overrule": "rating correction", "restate": "text"}
    return {each: texts[each] for each in names.get(act.rstrip("+"), "").split()}


@dataclass
class Draft:
    kind: str
    is_checkers: bool
    own: dict  # What was typed for it.
    base: dict  # The version that it was written on.
    hour: int = None
    is_reserved: bool = False  # It is or was scheduled.
    is_stale: bool = False
    is_copy: bool = False
    has_lost_base: bool = False  # A black-out has erased it, so nobody can tell the changes.

    def version(self):
        return {**self.base, **self.own}


class Check:
    def __init__(self):
        self.last = typed("restate", 25, NAME)  # The desk's last word, or only the claim.
        self.rivals = []  # Versions that count beside the last.
        self.drafts = []
        self.now = 0
        self.name = NAME
        self.is_published = self.is_retracted = self.is_down = False
        self.approved = set()  # The markers that readers may get.
        self.escaped = set()  # Further words that ledgers may have, but no room.
        self.kept = set()  # Further markers that the desk must be able to read.
        self.is_withdrawn_late = False
        self.is_plan_left = False  # The checker has ended a plan, but may not cancel it.

    @property
    def draft(self):
        """The one that acts aim at."""
        return self.drafts[-1] if self.drafts else None

    def for_readers(self):
        """The versions that may count."""
        is_shown = self.is_published and not self.is_retracted and not self.is_down
        return [self.last, *self.rivals] if is_shown else []

    # --- What can be done

    def promise(self, act):
        """Whether Assay has to do the act. None if nobody would try it."""
        if act == "hour":
            return MUST if any(each.hour for each in self.drafts) else None
        if act == "cancel" and self.is_plan_left:
            return MUST
        if act in ON_DRAFT:
            found = self.draft and self.promise_on_draft(act, self.draft)
        else:
            found = self.promise_on_check(act.rstrip("+"))
        is_barred = self.is_down and act in ("approve", "schedule", "again")
        return MAY if found == MUST and is_barred else found

    def promise_on_draft(self, act, draft):
        if act == "again":
            clashes = any(draft.base.get(name) != self.last.get(name) for name in draft.own)
            clashes |= draft.has_lost_base
            return (MAY if self.is_retracted or clashes else MUST) if draft.is_stale else None
        if act in ("approve", "schedule") and draft.is_stale:
            return MUST_NOT
        if act == "approve" and (draft.hour or self.is_plan_left):
            return MAY  # Assay may ask for the cancellation first.
        can_edit = draft.is_reserved and not draft.is_stale and not self.is_down
        return MUST if {"approve": True, "reject": True, "schedule": not draft.hour,
                        "move": draft.hour, "cancel": draft.hour,
                        "withdraw": draft.is_checkers, "amend": can_edit,
                        "revise": can_edit and draft.is_checkers}[act] else None

    def promise_on_check(self, act):
        if self.is_down or self.is_retracted or self.rivals:
            return None
        if act == "announce":
            return MUST
        if act == "blackout":
            return MUST if self.name == NAME else None
        if act in ("first", "restate"):
            return MUST if not self.is_published and bool(self.drafts) != (act == "first") else None
        if not self.is_published:
            return None
        is_in_the_way = any(not each.is_stale and not each.is_reserved for each in self.drafts)
        if act in EDITS:
            is_in_the_way |= any(each.hour for each in self.drafts)
            return None if is_in_the_way else MUST
        if act in CAUSES and is_in_the_way:
            return MAY if self.draft.is_checkers else None
        return MUST

    # --- What an act means

    def do(self, act, turn):
        fields = typed(act, turn, self.name)
        if act in DRAFTS:
            self.drafts.append(Draft(act.rstrip("+"), "+" not in act, fields, self.last))
            if "+" in act:
                self.schedule()
        elif fields:
            getattr(self, act)(fields)
        else:
            getattr(self, act)()

    def publish(self, version, is_minor):
        self.last = {name: version[name] for name in ("text", "rating", "headline", "rationale")}
        self.approved |= markers(version)
        self.is_published, self.is_retracted = True, False
        if not is_minor:
            self.rivals = []
            self.overtake()
        for draft in self.drafts:  # Readers would get these beside a minor edit.
            if draft.kind == "minor" or draft.is_copy:
                draft.is_stale, draft.hour = True, None

    def overtake(self):
        self.is_plan_left &= not self.is_published
        for draft in self.drafts:
            draft.is_stale, draft.hour = True, None

    def release(self, draft):
        self.drafts.remove(draft)
        self.publish(draft.version(), draft.kind == "minor")

    def announce(self):
        self.approved |= markers(self.last)

    def approve(self):
        self.release(self.draft)

    def schedule(self):
        self.draft.hour, self.draft.is_reserved = self.now + 1, True
        self.is_plan_left = False

    def move(self):
        self.draft.hour += 1

    def cancel(self):
        self.is_plan_left = False
        for draft in self.drafts:
            draft.hour = None

    def hold_schedules(self):
        """After a restore, an editor has to schedule them again."""
        self.is_plan_left |= any(each.hour for each in self.drafts)
        for draft in self.drafts:
            draft.hour = None

    def hour(self):
        self.now += 1
        for draft in [each for each in self.drafts if each.hour == self.now]:
            self.release(draft)

    def reject(self):
        self.drafts.pop()

    def withdraw(self):
        self.is_plan_left |= bool(self.drafts.pop().hour)

    def revise(self, fields):
        self.is_plan_left |= bool(self.draft.hour)
        self.draft.own, self.draft.hour = {**self.draft.own, **fields}, None

    def amend(self, fields):
        self.draft.own = {**self.draft.own, **fields}
        self.draft.hour = self.hour_of_amendment() or self.draft.hour
        self.is_plan_left &= not self.draft.hour
        self.draft.is_checkers = self.draft.is_copy = False

    def hour_of_amendment(self):
        """An editor can take over a checker's edit only by publishing or scheduling it."""
        return self.now + 2 if self.is_published and self.draft.is_checkers else None

    def again(self):
        """An editor's version of a published check goes out in the same step."""
        self.draft.base, self.draft.is_stale = self.last, False
        self.draft.is_copy = False
        if self.is_published and not self.draft.is_checkers:
            self.approve()

    def mend(self, fields):
        self.publish({**self.last, **fields}, True)

    def overrule(self, fields):
        self.publish({**self.last, **fields}, False)

    def restate(self, fields):
        self.last = fields
        if self.approved:
            self.announce()
        self.overtake()

    def retract(self):
        self.is_retracted = True
        self.overtake()

    def takedown(self):
        self.is_down = True
        for draft in self.drafts:
            draft.hour = None

    def blackout(self):
        """The drafts that the ledger has are replaced by the editor's copies."""
        for draft in self.drafts:
            draft.is_stale |= draft.base != self.last
            draft.has_lost_base |= draft.base != self.last
            draft.own, draft.base = barred(draft.own), barred(draft.base)
            draft.hour, draft.is_checkers, draft.is_copy = None, False, True
        self.name, self.last, self.is_plan_left = BAR, barred(self.last), False


# --- Two ledgers that are apart

# What one ledger does, and the acts of the other that it misses.
MISSES = {
    "hour": "move cancel reject withdraw amend revise overrule restate retract takedown blackout",
    "approve": "withdraw overrule retract takedown blackout",
    **{each: "overrule retract blackout" for each in EDITS},
    "first": "blackout",
}


def misses(check, act, other):
    is_idle = act == "hour" and all(each.hour != check.now + 1 for each in check.drafts)
    return other in MISSES.get(act, "").split() and not is_idle


def merged(before, unaware, act, aware, other):
    """The check after both have synced. One ledger did act, and missed the other's."""
    if act in DRAFTS:
        draft = unaware.draft
        draft.is_stale, aware.drafts = True, [*aware.drafts, draft]
        if other == "blackout":
            draft.own, draft.base = barred(draft.own), barred(draft.base)
        return aware
    if other in ("withdraw", "revise"):  # A checker can't stop what an editor has approved.
        unaware.is_withdrawn_late = other == "withdraw"
        unaware.kept = markers(aware.draft.own) if other == "revise" else set()
        return unaware
    if act == "hour":  # An amended draft has kept its hour, and goes out when the server runs.
        aware.hour()
    aware.escaped = unaware.approved | {NAME}
    if act == "approve":
        aware.drafts.pop()
        if other == "overrule" and before.draft.kind != "minor":
            aware.rivals.append(unaware.last)
            aware.approved |= unaware.approved
        if other == "retract":  # The history has it, as a version that doesn't count.
            aware.approved |= unaware.approved
        if other == "blackout" and before.draft.kind != "minor":
            aware.is_retracted = True  # The blacked-out copy would undo the approved change.
    return aware


def after(check, act, turn):
    changed = copy.deepcopy(check)
    if check.promise(act) != MUST_NOT:
        changed.do(act, turn)
    return changed
