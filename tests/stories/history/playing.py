# SPDX-License-Identifier: Apache-2.0
"""Plays many stories in one ledger, turn by turn, and notes the ids of each."""

import json
import random

from driver import new_desk

import model
from acts import ACTS, Move, importing, row


def invented(letters, syllables=6):
    """A word that no other story has."""
    return "".join(letters.choice("bdfgkmprtvz") + letters.choice("aiou")
                   for _ in range(syllables)).title()


class Story:
    """One check. In "a,b|c", b and c are done on two nodes that are apart."""

    def __init__(self, title):
        self.title = title
        self.acts = title.replace("|", ",").split(",")
        self.apart = 2 if "|" in title else 0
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
        self.failures = []  # (surface, kind, detail)
        self.is_lost = False  # An act went wrong, so the model no longer applies.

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

    def fail(self, surface, kind, detail=""):
        self.failures.append((surface, kind, str(detail)))


def listed(ledger, kind):
    """Oldest first."""
    records, page = [], []
    while True:
        found = json.loads(ledger.run("list", kind, "--json", "--limit", 200, *page, code=(0, 1)))
        records += found["records"]
        if not found.get("next"):
            return records[::-1]
        page = ["--after", found["next"]]


def subject(record):
    return next(each["id"] for each in record["about"] if each["relation"] == "on")


class Stage:
    """The desk's server, an editor's laptop, and a partner."""

    def __init__(self, folder, stories):
        self.stories = stories
        self.server = new_desk(folder, "harbor")
        self.server.add_member("editor", "editor", "--signoffs", 0, by="harbor")
        self.partner = new_desk(folder, "valley").trust(self.server.team)
        self.laptop = None
        self.owners = {}  # The story of each id.

    def note_ids(self, ledger):
        """Returns the stories that have new wordings, verdicts or sources."""
        changed = set()
        for kind in ("claims", "verdicts", "sources"):
            for record in listed(ledger, kind):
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

    def begin(self):
        first = model.FIRST.findings[0]
        rows = [row(story, first.rating, first.headline, model.BEGINNING) for story in self.stories]
        self.server.by("harbor", *importing(self.server, rows))
        self.note_ids(self.server)
        for story in self.stories:
            story.handle, story.finding_ids = story.wordings[0], story.verdicts[:]

    def moves(self, ledger, turns):
        """The moves of (story, turn) pairs. They aim at what is known now."""
        moves = [Move(story, story.acts[turn], turn,
                      self.partner if story.acts[turn] == "borrow" else ledger)
                 for story, turn in turns if not story.is_lost]
        if any(move.act == "borrow" for move in moves):
            self.partner.run("import", ledger.export("export", "--all"))
        return moves

    def do(self, ledger, moves, commands=None):
        """Runs the commands, and notes each move's outcome."""
        keys = {self.server: "harbor", self.laptop: "editor", self.partner: "valley"}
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

    def play_together(self, turn):
        moves = self.moves(self.server, [(story, turn) for story in self.stories
                                         if turn < len(story.acts) - story.apart])
        if moves:
            self.do(self.server, moves)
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

    def play_apart(self):
        self.laptop = self.server.copy("laptop")
        stories = [story for story in self.stories if story.apart]
        here = self.moves(self.server, [(story, len(story.acts) - 2) for story in stories])
        there = self.moves(self.laptop, [(story, len(story.acts) - 1) for story in stories])
        commands = {move: ACTS[move.act](move) for move in there}
        self.do(self.server, here)
        self.do(self.laptop, there, commands)
        for one, other in zip(here, there):
            story, acts = one.story, {one.act, other.act}
            story.right = model.merged(one.before, one.outcome, other.outcome)
            story.are_concurrent = (acts <= model.MINOR or acts <= model.CORRECTIONS
                                    or acts == {"blackout"})
            for move, removal in ((one, other.act), (other, one.act)):
                if removal in (*model.WITHDRAWALS, "blackout") and removal != move.act:
                    story.late |= move.ids

    def play(self):
        """Returns a pair of a desk's ledger and a partner's for each order of arrival."""
        self.begin()
        for turn in range(3):
            self.play_together(turn)
        if not any(story.apart for story in self.stories):
            self.partner.run("import", self.server.export("export", "--all"))
            return [(self.server, self.partner)]
        self.play_apart()
        desks = [self.server, self.laptop]
        partners = [self.partner, self.partner.copy("valley-2")]
        files = [each.export("export", "--all") for each in desks]
        for partner, order in zip(partners, (files, files[::-1])):
            for file in order:
                partner.run("import", file)
        files = [each.export("export", "--all", "--unpublished") for each in desks]
        for desk, file in zip(desks, files[::-1]):
            desk.run("import", file)
        return list(zip(desks, partners))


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
        story.is_lost = True
