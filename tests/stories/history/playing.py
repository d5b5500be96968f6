# SPDX-License-Identifier: Apache-2.0
"""Plays many stories in one ledger, turn by turn, and notes the ids of each."""

import random

from stories.runner import area
from stories.shared.reading import listed, subject
from stories.shared.world import carry

from . import model
from .acts import ACTS, Move, importing, row


def invented(letters, syllables=6):
    """A word that no other story has."""
    return "".join(letters.choice("bdfgkmprtvz") + letters.choice("aiou")
                   for _ in range(syllables)).title()


class Story(area.Story):
    """One check."""

    def __init__(self, title):
        super().__init__(title)
        self.turn = 0
        self.apart = False  # Its last two acts have missed each other.
        letters = random.Random(title)
        self.town, surname, self.quay = (invented(letters) for _ in range(3))
        self.surname, self.name = surname, f"Tilda {surname}"
        self.check = model.FIRST
        self.right = [model.FIRST]  # What readers may get in the end.
        self.wordings, self.verdicts, self.borrowers = [], [], []
        self.part_wordings, self.part_verdicts = [], []
        self.covered = {}  # What "takedown" and "hide" were last given.
        self.handle = None  # The first id, or the one that a black-out gave.
        self.source = None  # The newest version of the row's source.
        self.finding_ids = []  # The newest verdict of each finding of the model.
        self.claims = {}  # The words and the speaker of each wording.
        self.late = set()  # The ids of an edit that missed a withdrawal or a black-out.
        self.are_concurrent = False  # Two edits that missed each other both count.

    def fill(self, words):
        words = words.replace(model.NAME, self.name)
        return words.replace("<town>", self.town).replace("<quay>", self.quay)

    def place(self, reasons):
        """The word by which these reasons of this check are found in any text."""
        return self.town.lower() + reasons

    def verdict(self):
        return (self.finding_ids or self.verdicts)[-1]

    def timely(self, ids):
        """The desk's own tools show a late edit when they are asked for it."""
        return [each for each in ids if each not in self.late]


class Desks(area.Area):
    """The desk's server, an editor's laptop, and a partner."""

    Story = Story

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.desk = world.desk("harbor")
        self.desk.add_member("editor", "editor", "--signoffs", 0, by="harbor")
        self.partner = world.desk("valley").trust(self.desk.team)
        self.laptop = None
        self.ends = [(self.desk, self.partner)]  # One pair for each order of arrival.
        self.owners = {}  # The story of each id.
        first = model.FIRST.findings[0]
        rows = [row(story, first.rating, first.headline, model.BEGINNING) for story in stories]
        self.desk.by("harbor", *importing(self.desk, rows))
        self.note_ids(self.desk)
        for story in stories:
            story.handle, story.finding_ids = story.wordings[0], story.verdicts[:]

    def note_ids(self, ledger):
        """Returns the stories that have new wordings, verdicts or sources."""
        changed = set()
        for kind in ("claims", "verdicts", "sources"):
            for record in reversed(listed(ledger, kind)):
                if record["id"] not in self.owners:
                    changed.add(self.note(kind, record))
        return changed

    def note(self, kind, record):
        name, body = record["id"], record["body"]
        if kind == "claims":
            story = next(each for each in self.stories
                         if each.town in body["text"] or each.quay in body["text"])
            if story.quay in body["text"]:
                story.part_wordings.append(name)
            else:
                story.wordings.append(name)
                story.claims[name] = body["text"], body["speaker"]
        else:
            story = self.owners[subject(record)]
            if subject(record) in story.part_wordings:
                story.part_verdicts.append(name)
            elif kind == "verdicts":
                story.verdicts.append(name)
            elif "port.example" in body["url"]:
                story.source = name
        self.owners[name] = story
        return story

    def move(self, ledger, story, act):
        """It aims at what is known now."""
        story.turn += 1
        return Move(story, act, story.turn - 1, self.partner if act == "borrow" else ledger)

    def do(self, ledger, moves, commands=None):
        """Runs the commands, and notes each move's outcome."""
        keys = {self.desk: "harbor", self.laptop: "editor", self.partner: "valley"}
        ends = [move.ledger.attempt(*(commands[move] if commands else ACTS[move.act](move)),
                                    by=keys[move.ledger]) for move in moves]
        known = set(self.owners)
        changed = self.note_ids(ledger)
        for move, end in zip(moves, ends):
            move.ids = {*move.story.wordings, *move.story.verdicts} - known
            is_done = move.story in changed if move.act == "import" else end.returncode == 0
            judge_act(move, is_done, end)
            is_done = is_done and move.applies != model.CANNOT
            move.outcome = (move.act, move.meant) if is_done else (None, move.before)

    def act(self, turn):
        if "|" in next(iter(turn.values())):
            self.play_apart({story: step.split("|") for story, step in turn.items()})
            self.meet()
        else:
            self.play_together([self.move(self.desk, *each) for each in turn.items()])

    def play_together(self, moves):
        if any(move.act == "borrow" for move in moves):
            carry(self.desk, self.partner)
        self.do(self.desk, moves)
        for move in moves:
            story = move.story
            act, story.check = move.outcome
            story.right = [story.check]
            kept = len(story.check.findings)
            if story.verdicts[-1] in move.ids and kept:
                story.finding_ids = story.finding_ids[:kept - 1] + story.verdicts[-1:]
            del story.finding_ids[kept:]
            if act == "blackout":
                story.handle = story.wordings[-1]

    def play_apart(self, pairs):
        self.laptop = self.desk.copy("laptop")
        here = [self.move(self.desk, story, act) for story, (act, _) in pairs.items()]
        there = [self.move(self.laptop, story, act) for story, (_, act) in pairs.items()]
        commands = {move: ACTS[move.act](move) for move in there}
        self.do(self.desk, here)
        self.do(self.laptop, there, commands)
        for one, other in zip(here, there):
            story, acts = one.story, {one.act, other.act}
            story.apart = True
            story.right = model.merged(one.before, one.outcome, other.outcome)
            story.are_concurrent = (acts <= model.MINOR or acts <= model.CORRECTIONS
                                    or acts == {"blackout"})
            for move, removal in ((one, other.act), (other, one.act)):
                if removal in (*model.WITHDRAWALS, "blackout") and removal != move.act:
                    story.late |= move.ids

    def meet(self):
        desks = [self.desk, self.laptop]
        partners = [self.partner, self.partner.copy("valley-2")]
        files = [each.export("export", "--all") for each in desks]
        for partner, order in zip(partners, (files, files[::-1])):
            for file in order:
                partner.run("import", file)
        files = [each.export("export", "--all", "--unpublished") for each in desks]
        for desk, file in zip(desks, files[::-1]):
            desk.run("import", file)
        self.ends = list(zip(desks, partners))


def judge_act(move, is_done, end):
    story, said = move.story, (end.stdout + end.stderr).strip()
    surface = f"act {move.act}"
    if end.returncode not in range(6):
        story.fail(surface, "crashes", said)
    # A black-out erases a check that was taken back, and imports keep quiet about those.
    is_erased = model.BLACK in move.before.words and not move.before.findings
    if move.act == "import" and not (is_done or said or is_erased) and end.returncode == 0:
        story.fail(surface, "leaves a change out silently")
    if (is_done and move.act in model.WITHDRAWALS and move.before.part
            and story.part_wordings[-1][:12] not in said):
        story.fail(surface, "doesn't name the part that stays", said)
    if move.applies == model.MUST and not is_done:
        story.fail(surface, "is refused or has no effect", said)
