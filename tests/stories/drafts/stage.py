# SPDX-License-Identifier: Apache-2.0
"""Drafts and schedules of one check, against a model of what the desk last approved.

A story begins with the checker's first verdict: it is "waiting:" with its claim, or only the
claim is "announced:", or both are "published:". In "a|b", the server does a and a laptop b;
then they sync. After every story, all hours pass, and the desk publishes the draft that is left.

    first minor update correct reword  the checker drafts; with "+" the editor schedules
    approve schedule move cancel       the editor, with the newest draft
    reject, withdraw                   the editor or the checker discards it
    amend, revise                      the editor or the checker edits it after scheduling
    again                              its author applies it to the current version
    mend, overrule                     the editor publishes a minor edit or a correction
    restate                            the editor rewords the claim of a first verdict
    retract takedown blackout hour
"""

import re

from driver import check
from stories.runner.area import Area
from stories.shared.reading import last_lsn, listed

from . import judging, model
from .desk import Desk

STARTS = {"waiting": ["first"], "announced": ["announce", "first"],
          "published": ["first", "approve"]}
FEW = ["waiting: schedule move hour", "waiting: reject first+ cancel",
       "waiting: schedule amend|hour", "announced: schedule restate approve",
       "waiting: withdraw|approve", "waiting: reject blackout|first",
       "published: reword schedule cancel mend", "published: reword reject minor",
       "published: reword+ overrule approve", "published: update schedule mend",
       "published: update schedule overrule|hour", "published: update blackout approve",
       "published: blackout|update", "published: correct schedule revise",
       "published: correct schedule hour|cancel", "published: correct schedule move|hour",
       "published: correct approve|withdraw", "published: correct+ retract",
       "published: minor+ hour|blackout", "published: minor schedule takedown|hour"]


class Stage(Area):
    sets = {"few": FEW}
    upheavals = "restore", "repair", "rotate", "leave"
    sample_size = 75

    @staticmethod
    def titles(choice):
        """So many stories of each length, up to four steps."""
        names = list(titles(4))
        return [name for length in range(5)
                for name in choice.sample([each for each in names if each.count(" ") == length])]

    @staticmethod
    def is_possible(story):
        """After a restore, no schedule is left that another node could miss."""
        return not re.search(r"desk\.restore.*(\|hour|hour\|)", story.title)

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.desk, self.meant, self.turn = Desk(world), model.Check(), 0
        self.desk.server.add_claim(self.meant.last["text"], by="ben")
        for act in STARTS[stories[0].opening]:
            self.act(act)

    def is_done(self, ledger, meant, act):
        fields = model.typed(act, self.turn, meant.name)
        member, words = self.desk.command(ledger, meant, act, fields)
        count = last_lsn(ledger)
        done = ledger.attempt(*words, by=member)
        if done.returncode:
            check(done.returncode == 3 and meant.promise(act) != model.MUST,
                  f"{act} is refused: {done.stderr}")
            check(last_lsn(ledger) == count, f"the refusal of {act} has written")
            return False
        check(meant.promise(act) != model.MUST_NOT, f"{act} is not refused")
        if act in ("revise", "withdraw") and meant.draft.hour:
            check("may still go out" in done.stderr, "the checker is not warned")
            check("will not go out as scheduled" in ledger.by(ledger.editor, "inbox").lower(),
                  "the editor is not told")
        if "--at" in words:
            self.desk.schedule = done.stdout.split()[-1]
        elif act == "amend" and meant.draft.hour:
            (self.desk.schedule,) = (each["schedule"] for each in listed(ledger, "waiting")
                                     if each["id"] == done.stdout.strip())
        return True

    def do(self, ledger, meant, act):
        """Returns the check as it is meant afterwards."""
        if not meant.promise(act):  # Assay was free to refuse an act before it.
            return meant
        self.world.pass_time(10)
        if act == "hour":
            self.desk.pass_hours(ledger, meant.now)
        if act == "hour" or self.is_done(ledger, meant, act):
            meant = model.after(meant, act, self.turn)
        self.turn += 1
        judging.judge_export(ledger, meant)
        judging.judge_drafts(self.desk, ledger, meant)
        return meant

    def act(self, step):
        if "|" in step:
            self.act_apart(*step.split("|"))
        else:
            self.meant = self.do(self.desk.server, self.meant, step)

    def upheave(self, name):
        self.world.upheave(name, self.desk.server)
        if name == "restore":
            self.meant.hold_schedules()
        judging.judge_drafts(self.desk, self.desk.server, self.meant)

    def act_apart(self, here, there):
        desk = self.desk
        check(self.meant.promise(here) == self.meant.promise(there) == model.MUST,
              "the model has no such story")
        desk.part()
        sides = [(desk.server, here), (desk.laptop, there)]
        if not model.misses(self.meant, there, here):
            sides.reverse()
        (first, other), (second, act) = sides
        aware = self.do(first, self.meant, other)
        unaware = self.do(second, self.meant, act)
        desk.sync(desk.partner, second)
        desk.sync(desk.laptop, desk.server)
        self.meant = model.merged(self.meant, unaware, act, aware, other)
        for ledger in desk.server, desk.laptop:
            judging.judge_drafts(desk, ledger, self.meant)
            judging.judge_inboxes(ledger, self.meant)
        judging.judge_room(desk, desk.laptop, self.meant)
        desk.laptop.node.end()

    def look(self, _):
        if self.meant.promise("hour") or not self.world.options.quick:
            judging.judge_readers(self.desk, self.meant)

    def finish(self):
        self.desk.pass_hours(self.desk.server, self.meant.now, 6)
        for _ in range(6):
            self.meant.hour()
        judging.judge_readers(self.desk, self.meant)
        if self.meant.draft:
            for act in "cancel", "again", "approve":
                self.act(act)
            judging.judge_readers(self.desk, self.meant)


def continued(title, meant, turn, depth):
    """A title, and those that have up to so many further acts."""
    yield title
    if depth == 0:
        return
    acts = [act for act in model.ACTS if meant.promise(act)]
    for act in acts:
        left = 0 if meant.promise(act) == model.MAY else depth - 1
        yield from continued(f"{title} {act}", model.after(meant, act, turn), turn + 1, left)
    sure = [act for act in acts if meant.promise(act) == model.MUST]
    for act, other in ((a, b) for a in sure for b in sure if model.misses(meant, a, b)):
        yield from (f"{title} {other}|{act}", f"{title} {act}|{other}")


def titles(depth):
    for start, acts in STARTS.items():
        meant = model.Check()
        for turn, act in enumerate(acts):
            meant.do(act, turn)
        yield from continued(f"{start}:", meant, len(acts), depth)
