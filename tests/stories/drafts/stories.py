# SPDX-License-Identifier: Apache-2.0
"""Plays short stories of one check with drafts, and compares with what the desk meant.

A story begins with the checker's first verdict: it is "waiting" with its claim, or only
the claim is "announced", or both are "published".

In "published correct schedule cancel|hour", the server cancels while the hour passes
on a laptop that is apart; then they sync. After every story, all hours pass, and the
desk publishes the draft that is left. model.py has the acts:

    first minor update correct reword  the checker drafts; with "+" the editor schedules
    approve schedule move cancel       the editor, with the newest draft
    reject, withdraw                   the editor or the checker discards it
    amend, revise                      the editor or the checker edits it after scheduling
    again                              its author applies it to the current version
    mend, overrule                     the editor publishes a minor edit or a correction
    restate                            the editor rewords the claim of a first verdict
    retract takedown blackout hour

    stories.py [--few] [--only 'waiting schedule move hour'] [--jobs 2]
"""

import argparse
import random
import sys
from concurrent.futures import ProcessPoolExecutor

from driver import check
from driver.runner import passes

import judging
import model
from desk import Desk, claims, listed

STARTS = {"waiting": ["first"], "announced": ["announce", "first"],
          "published": ["first", "approve"]}
SAMPLE = 75
FEW = [
    "waiting schedule move hour",
    "waiting reject first+ cancel",
    "waiting schedule amend|hour",
    "announced schedule restate approve",
    "waiting withdraw|approve",
    "waiting reject blackout|first",
    "published reword schedule cancel mend",
    "published reword reject minor",
    "published reword+ overrule approve",
    "published update schedule mend",
    "published update schedule overrule|hour",
    "published update blackout approve",
    "published blackout|update",
    "published correct schedule revise",
    "published correct schedule hour|cancel",
    "published correct schedule move|hour",
    "published correct approve|withdraw",
    "published correct+ retract",
    "published minor+ hour|blackout",
    "published minor schedule takedown|hour",
]


class Story:
    def __init__(self, folder, start):
        self.desk, self.meant, self.turn = Desk(folder, start), model.Check(), 0
        self.desk.server.add_claim(self.meant.last["text"], by="ben")
        self.told = []

    def is_done(self, ledger, meant, act):
        fields = model.typed(act, self.turn, meant.name)
        member, words = self.desk.command(ledger, meant, act, fields)
        count = ledger.json("stats")["last_lsn"]
        done = ledger.attempt(*words, by=member)
        self.told.append(f"{ledger.path.name}, {member}: {' '.join(map(str, words))}\n"
                         f"exit {done.returncode}: {done.stdout}{done.stderr}")
        if done.returncode:
            check(done.returncode == 3 and meant.promise(act) != model.MUST, f"{act} is refused")
            check(ledger.json("stats")["last_lsn"] == count, f"the refusal of {act} has written")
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

    def act(self, ledger, meant, act):
        """Returns the check as it is meant afterwards."""
        if not meant.promise(act):  # Assay was free to refuse an act before it.
            return meant
        self.desk.wait(10)
        if act == "hour":
            self.desk.pass_hours(ledger, meant.now)
        if act == "hour" or self.is_done(ledger, meant, act):
            meant = model.after(meant, act, self.turn)
        self.turn += 1
        judging.judge_export(ledger, meant)
        judging.judge_drafts(self.desk, ledger, meant)
        return meant

    def act_apart(self, here, there):
        desk = self.desk
        check(self.meant.promise(here) == self.meant.promise(there) == model.MUST,
              "the model has no such story")
        desk.part()
        sides = [(desk.server, here), (desk.laptop, there)]
        if not model.misses(self.meant, there, here):
            sides.reverse()
        (first, other), (second, act) = sides
        aware = self.act(first, self.meant, other)
        unaware = self.act(second, self.meant, act)
        desk.sync(desk.partner, second)
        desk.sync(desk.laptop, desk.server)
        self.meant = model.merged(self.meant, unaware, act, aware, other)
        for ledger in desk.server, desk.laptop:
            judging.judge_drafts(desk, ledger, self.meant)
            judging.judge_inboxes(ledger, self.meant)
        wordings = [each["id"] for each in claims(desk.server)]
        judging.judge_room(desk.serve(desk.laptop), wordings, self.meant)
        desk.laptop.node.end()

    def finish(self):
        desk = self.desk
        if self.meant.promise("hour"):
            judging.judge_readers(desk, self.meant)
        self.told.append("All hours pass.\n")
        desk.pass_hours(desk.server, self.meant.now, 6)
        for _ in range(6):
            self.meant.hour()
        judging.judge_readers(desk, self.meant)
        if self.meant.draft:
            for act in "cancel", "again", "approve":
                self.meant = self.act(desk.server, self.meant, act)
            judging.judge_readers(desk, self.meant)

    def play(self, title):
        start, *acts = title.split()
        for act in STARTS[start] + acts:
            if "|" in act:
                self.act_apart(*act.split("|"))
            else:
                self.meant = self.act(self.desk.server, self.meant, act)
        self.finish()


def passes_story(title):
    def story(folder, start):
        played = Story(folder, start)
        try:
            played.play(title)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{''.join(played.told)}") from None

    story.__name__ = title
    return passes(story)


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
        yield from continued(start, meant, len(acts), depth)


def chosen(sample, seed):
    """So many stories of each length, up to four acts. Two acts apart count as one."""
    pick, names = random.Random(seed).sample, list(titles(4))
    groups = [[name for name in names if name.count(" ") == length] for length in range(5)]
    return [name for group in groups for name in pick(group, min(sample, len(group)))]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--few", action="store_true")
    parser.add_argument("--only", action="append")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--sample", type=int, default=SAMPLE)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    names = options.only or (FEW if options.few else chosen(options.sample, options.seed))
    with ProcessPoolExecutor(options.jobs) as pool:
        wrong = list(pool.map(passes_story, names)).count(False)
    print(f"{wrong} of {len(names)} stories are wrong")
    sys.exit(1 if wrong else 0)


if __name__ == "__main__":
    main()
