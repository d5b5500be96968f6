# SPDX-License-Identifier: Apache-2.0
"""The everyday acts, each as the manual tells a user to do it."""

import csv
import io

import model

COLUMNS = ["claim", "word", "url", "published", "speaker", "assay-headline",
           "rationale", "sources"]


def reasons(story, check, turn):
    """They have the name for as long as the claim has it."""
    name = model.BLACK if model.BLACK in check.words else model.NAME
    return story.fill(f"We asked {name} {['by post', 'by phone', 'in person', 'once'][turn]}.")


def row(story, rating, headline, turn):
    """Nobody brings the hand edits to the sheet."""
    return [story.fill(model.WORDS), rating, f"https://harbor.example/{story.town}",
            "2025-01-02", model.FIRST_SPEAKER, headline, reasons(story, model.FIRST, turn),
            f"https://port.example/{story.town} [refutes] The logbok."]


def importing(ledger, rows):
    """The manual's line for cron."""
    sheet = io.StringIO()
    csv.writer(sheet).writerows([COLUMNS, *rows])
    return ["import", ledger.write("sheet.csv", sheet.getvalue()), "--own", "--quiet",
            "--map", ledger.folder / "sheet.map", "--refused", ledger.folder / "refused.csv"]


class Move:
    """An act that is about to be done: its story, where, and what it aims at."""

    def __init__(self, story, act, turn, ledger):
        self.story, self.act, self.turn, self.ledger = story, act, turn, ledger
        self.before = story.check
        self.applies = model.applies(self.before, act)
        can_aim = self.applies != model.CANNOT or act not in ("borrow", "blackout")
        self.meant = model.after(self.before, act, turn) if can_aim else self.before
        self.reasons = reasons(story, self.before, turn)
        self.outcome = None  # A side, as model.merged takes it.
        self.ids = set()  # The wordings and verdicts that it has made.

    def edit(self, *words):
        return ["edit", self.story.handle, *words, "--publish"]

    def correct(self, *words):
        return self.edit(*words, "--correction", "We made an error.")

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
    "place": lambda m: ["claim", "correct", m.story.wordings[-1], "--add-place", "--url",
                        f"https://posts.example/{m.story.town}/{m.turn}", "--publish"],
    "add-source": lambda m: ["source", "add", m.story.handle, "--stance", "context", "--url",
                             f"https://news.example/{m.story.town}/{m.turn}"],
    "edit-source": lambda m: m.edit("--source", m.story.source, "--minor", "--note",
                                    f"The {['logbook', 'log book', 'log'][m.turn]}."),
    "withdraw-source": lambda m: ["retract", m.story.source, "--reason", "It is forged."],
    "retract": lambda m: ["retract", m.story.verdict(), "--reason", "We mixed up two boats."],
    "withdraw": lambda m: ["retract", m.story.handle, "--all", "--reason", "Nobody said it."],
    "takedown": lambda m: ["takedown", m.story.handle, "--reason", "A lawyer wrote."],
    "undo": lambda m: ["takedown", m.story.handle, "--undo"],
    "blackout": lambda m: ["blackout", m.story.handle, "--words", m.story.name],
    "borrow": Move.borrow,
    "import": lambda m: importing(m.ledger, [row(
        m.story, model.sheet_rating(m.before), model.HEADLINES[m.turn], m.turn)]),
}
