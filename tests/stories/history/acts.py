# SPDX-License-Identifier: Apache-2.0
"""The everyday acts, each as the manual tells a user to do it."""

import csv
import io

from . import model

COLUMNS = ["claim", "word", "url", "published", "speaker", "assay-headline",
           "rationale", "sources"]


def reasons(story, check, turn):
    """They have the name for as long as the claim has it."""
    name = model.BLACK if model.BLACK in check.words else model.NAME
    return story.fill(f"We asked {name} at {story.place(model.REASONS[turn])}.")


def row(story, rating, headline, turn):
    """Nobody brings the hand edits to the sheet."""
    return [story.fill(model.WORDS), rating, f"https://harbor.example/{story.town}",
            "2025-01-02", model.FIRST_SPEAKER, headline, reasons(story, model.FIRST, turn),
            f"https://port.example/{story.town} [refutes] The logbok."]


def importing(ledger, rows):
    """The manual's line for cron."""
    sheet = io.StringIO()
    csv.writer(sheet).writerows([COLUMNS, *rows])
    return ["import", "--yes", ledger.write("sheet.csv", sheet.getvalue()), "--own", "--quiet",
            "--map", ledger.folder / "sheet.map", "--refused", ledger.folder / "refused.csv"]


class Move:
    """An act that is about to be done: its story, where, and what it aims at."""

    def __init__(self, story, act, turn, ledger):
        self.story, self.act, self.turn, self.ledger = story, act, turn, ledger
        self.before = story.check
        self.applies = model.applies(self.before, act)
        can_aim = self.applies != model.CANNOT or act in ("reword", "speaker", "reverse",
                                                          "mend-claim")
        self.meant = model.after(self.before, act, turn) if can_aim else self.before
        self.reasons = reasons(story, self.before, turn)
        self.note = model.NOTES[turn]
        self.outcome = None  # A side, as model.merged takes it.
        self.ids = set()  # The wordings and verdicts that it has made.

    def edit(self, *words):
        return ["edit", self.story.handle, *words, "--publish"]

    def correct(self, *words):
        return self.edit(*words, "--correction", self.note)

    def cover(self, command, record, *words):
        self.story.covered[command] = [record, *words]
        return [command, record, *words, "--reason", "A lawyer wrote."]

    def uncover(self, command):
        return [command, *self.story.covered.get(command, [self.story.handle]), "--undo"]

    def split(self):
        part = self.ledger.add_claim(self.story.fill(model.PART_WORDS), by="harbor")
        self.ledger.by("harbor", "link", part, "part-of", self.story.handle)
        return ["verdict", "add", part, "--rating", self.meant.part, "--rationale",
                self.story.fill("We went to <quay>."), "--publish"]

    def borrow(self):
        claim = self.ledger.add_claim(f"A vessel was lost near {self.story.town[::-1]}, "
                                      f"{model.SPEAKERS[self.turn]} says.")
        self.story.borrowers.append(claim)
        rating = (self.before.findings or model.FIRST.findings)[-1].rating
        return ["verdict", "add", claim, "--rating", rating, "--rationale",
                "Harbor has checked this.", "--rests-on", self.story.verdict()]


# Each gives the words of its command.
ACTS = {
    "mend-claim": lambda m: m.edit("--text", m.story.fill(m.meant.words), "--minor"),
    "mend-reasons": lambda m: m.edit("--rationale", m.reasons, "--minor"),
    "reword": lambda m: m.correct("--text", m.story.fill(m.meant.words)),
    "speaker": lambda m: m.correct("--speaker", m.meant.speaker),
    "reverse": lambda m: m.correct("--rating", m.meant.findings[-1].rating, "--headline",
                                   m.meant.findings[-1].headline, "--rationale", m.reasons),
    "update": lambda m: m.edit("--rationale", m.reasons, "--update", m.note),
    "place": lambda m: ["claim", "correct", m.story.wordings[-1], "--add-place", "--url",
                        f"https://posts.example/{m.story.town}/{m.turn}", "--publish"],
    "add-source": lambda m: ["source", "add", m.story.handle, "--stance", "context", "--url",
                             f"https://news.example/{m.story.town}/{m.turn}"],
    "edit-source": lambda m: m.edit("--source", m.story.source, "--minor", "--note",
                                    f"The {['logbook', 'log book', 'log'][m.turn]}."),
    "withdraw-source": lambda m: ["retract", m.story.source, "--reason", "It is forged."],
    "retract": lambda m: ["retract", m.story.verdict(), "--reason", "We mixed up two boats."],
    "go-back": lambda m: ["retract", m.story.verdict(), "--reason", m.note,
                          *(["--go-back"] if m.meant.findings else [])],
    "withdraw": lambda m: ["retract", m.story.handle, "--all", "--keep-parts", "--reason",
                           "Nobody said it."],
    "erase": lambda m: ["retract", m.story.handle, "--all", "--erase", "--keep-parts", "--reason",
                        "A minor."],
    "erase-earlier": lambda m: ["erase", m.story.finding_ids[-2], "--reason", "A court order."],
    "takedown": lambda m: m.cover("takedown", m.story.handle),
    "takedown-verdict": lambda m: m.cover("takedown", m.story.verdict()),
    "undo": lambda m: m.uncover("takedown"),
    "hide": lambda m: m.cover("hide", m.story.handle, "--all"),
    "hide-verdict": lambda m: m.cover("hide", m.story.verdict()),
    "unhide": lambda m: m.uncover("hide"),
    "split": Move.split,
    "correct-part": lambda m: ["edit", m.story.part_wordings[0], "--rating", m.meant.part,
                               "--correction", m.note, "--publish"],
    "blackout": lambda m: ["blackout", m.story.handle, "--words", m.story.name],
    "borrow": Move.borrow,
    "import": lambda m: importing(m.ledger, [row(
        m.story, model.sheet_rating(m.before), model.HEADLINES[m.turn], m.turn)]),
}

CHANGES = {"mend-claim", "mend-reasons", "reword", "speaker", "reverse", "update"}
OF_VERDICT = CHANGES | {"undo", "unhide"}
# To keep the stories few enough, each of these acts is played only with those that bear on it.
COMPANY = {
    "update": CHANGES | {"place", "retract", "withdraw", "blackout", "borrow", "import"},
    "go-back": CHANGES | {"go-back", "edit-source", "place", "retract", "withdraw", "blackout",
                          "borrow", "import", "takedown", "undo"},
    "erase": CHANGES | {"place", "retract", "takedown", "undo"},
    "erase-earlier": {"reword", "speaker", "reverse", "update", "retract", "go-back"},
    "takedown-verdict": OF_VERDICT | {"place", "hide-verdict"},
    "hide-verdict": OF_VERDICT | {"place"},
    "hide": CHANGES | {"place", "retract", "withdraw", "takedown", "undo", "unhide"},
    "unhide": CHANGES | {"place", "retract", "withdraw", "takedown", "undo"},
    "split": CHANGES | {"correct-part", "place", "retract", "go-back", "withdraw", "erase",
                        "takedown", "undo", "hide", "unhide", "blackout", "takedown-verdict"},
    "correct-part": CHANGES | {"correct-part", "retract", "withdraw", "erase", "takedown", "undo",
                               "hide", "blackout"},
}
# Acts that are not played apart: a partner that borrows is apart anyway, files don't carry
# an operator's orders, and the others aim only at the records that their node has.
TOGETHER = {"borrow", "hide", "hide-verdict", "unhide", "erase-earlier", "split",
            "takedown-verdict"}
