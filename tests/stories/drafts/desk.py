# SPDX-License-Identifier: Apache-2.0
"""A desk's server, a laptop and a partner, and each act as the manual has it."""

import shutil

from driver import check, until
from stories.shared.reading import current_verdict, listed
from stories.shared.world import HOUR_S, carry

from . import model

BELL = "The bell has rung."


def claims(ledger):
    """The wordings of the check, the newest first."""
    return [each for each in listed(ledger, "claims") if BELL not in str(each["body"])]


def options(fields):
    return [f"--{name}={text}" for name, text in fields.items()]


class Desk:
    """Ben is a checker. Eve edits on the server and Lou on the laptop."""

    def __init__(self, world):
        self.world, self.began = world, world.now_s()
        self.server, self.laptop = world.desk("harbor", "--signoffs", 1), world.ledger("laptop")
        self.server.add_member("ben", "checker", by="harbor")
        for ledger, editor in (self.server, "eve"), (self.laptop, "lou"):
            self.server.add_member(editor, "editor", "--signoffs", 0, by="harbor")
            ledger.editor = editor
        self.server.by("harbor", "desk", "add")
        self.partner = world.desk("valley").trust(self.server.team)
        carry(self.server, self.partner)
        self.partner.run("room", "show", self.server.team)
        self.schedule = None

    def part(self):
        """The laptop becomes a desk node, gets everything, and goes away."""
        shutil.copytree(self.server.path / "keys", self.laptop.path / "keys", dirs_exist_ok=True)
        self.laptop.trust(self.server.team)
        carry(self.server, self.laptop, "--unpublished")
        self.laptop.by("lou", "desk", "add")
        carry(self.laptop, self.server, "--unpublished")

    def sync(self, ledger, other):
        self.world.serve(other)
        ledger.run("sync", other.node.address())
        other.node.end()

    def time_of(self, hour):
        return self.began + hour * HOUR_S - 600

    def pass_hours(self, ledger, now, count=1):
        """A second schedule, for a bit later, tells when the node has done its work."""
        bell = ledger.add_claim(f"{BELL} {now}", by=ledger.editor)
        last = ledger.by(ledger.editor, "publish", bell, "--at", self.time_of(now + count) + 60)
        node = self.world.serve(ledger).desk.node
        self.world.pass_time(count * HOUR_S)

        def has_rung():
            self.world.clock.skip(1)  # The node waits for the nodes that it remembers.
            return any("event=published" in line and last in line for line in node.drained())

        until(has_rung, "the hour passes", pause_max_s=0.02)
        node.end()

    def draft_id(self, ledger, draft):
        """The newest verdict that has the draft's words."""
        words = model.markers({**draft.own, "text": ""})
        found = [each["id"] for each in listed(ledger, "verdicts")
                 if words <= model.markers(each["body"]) and not each["state"]["retraction"]]
        check(found, f"no verdict has {words}")
        return found[0]

    def claim_id(self, ledger, meant):
        return next(each["id"] for each in claims(ledger)
                    if each["body"] and each["body"]["text"] == meant.last["text"])

    def command(self, ledger, meant, act, fields):
        """Who signs, and the words."""
        if act == "cancel":
            return ledger.editor, ["retract", self.schedule, "--reason=The embargo was extended."]
        if act in model.ON_DRAFT:
            return self.command_on_draft(ledger, meant, act, fields)
        claim, kind = self.claim_id(ledger, meant), act.rstrip("+")
        if act == "retract":
            verdict = current_verdict(listed(ledger, "verdicts"))
            return ledger.editor, ["retract", verdict, "--versions", "--reason=We erred."]
        words = {"first": ["verdict", "add", claim], "restate": ["claim", "correct", claim],
                 "announce": ["publish", claim],
                 "takedown": ["takedown", claim, "--reason=A lawyer wrote."],
                 "blackout": ["blackout", claim, "--words", model.NAME]}.get(kind, ["edit", claim])
        words += options(fields) + ["--minor"] * (model.CAUSES.get(kind) == "minor")
        words += ["--keep-headline"] * ("rating" in fields)
        words += ["--publish"] * (act in ("mend", "overrule", "restate") and bool(meant.approved))
        words += ["--at", self.time_of(meant.now + 1)] * ("+" in act)
        return "ben" if act in ("first", *model.EDITS) else ledger.editor, words

    def command_on_draft(self, ledger, meant, act, fields):
        draft = meant.draft
        verdict = self.draft_id(ledger, draft)
        approve = ["endorse" if draft.is_checkers else "publish", verdict]
        discard = ["retract", verdict, "--reason=It is not ready."]
        edit = ["edit", verdict, *options(fields)]
        words = {"approve": approve, "reject": discard, "withdraw": discard,
                 "schedule": [*approve, "--at", self.time_of(meant.now + 1)],
                 "move": ["publish", verdict, "--at", self.time_of((draft.hour or 0) + 1)],
                 "amend": edit, "revise": edit, "again": [*edit, "--again", "--keep-headline"]}[act]
        words += ["--publish"] * (act == "again" and meant.is_published and not draft.is_checkers)
        if act == "amend" and meant.hour_of_amendment():
            words = [*words, "--at", self.time_of(meant.hour_of_amendment())]
        is_bens = act in ("withdraw", "revise") or (act == "again" and draft.is_checkers)
        return "ben" if is_bens else ledger.editor, words
