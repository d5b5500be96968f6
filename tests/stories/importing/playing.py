# SPDX-License-Identifier: Apache-2.0
"""Plays one act at one desk, runs cron, and compares with the model."""

import json
import shutil

from driver import found_in
from stories.runner.area import expect
from stories.shared.reading import last_lsn, open_questions

from . import model
from .sources import BYSTANDER

WAITS = 5


class Play:
    """What is known of a story at one desk. A copy of it goes with a copy of the ledger."""

    def __init__(self, desk):
        self.meant = model.Check()
        self.bystander = dict(BYSTANDER)
        self.questions = []
        self.outcome = None  # What readers get, and cron's exit code. None ends the story.
        desk.keep(self.meant.source, self.bystander)
        self.judge_readers(desk, self.cron(desk, "--quiet", "--yes"))

    def act(self, desk, act):
        """Returns whether the act was possible here."""
        meant = self.meant
        if not meant.allows(act):
            return False
        if act in model.ANSWERS:
            return self.answer(desk, act)
        if act in model.IN_ASSAY:
            done = desk.told(*desk.words_of(act, meant), by="ben" if act == "draft" else "eve")
            if done.returncode and act == "approve" and meant.is_draft_passed:
                return False
            expect(done.returncode == 0, f"{act} is refused", done.stderr)
        meant.do(act)
        if act in model.AT_SOURCE:
            desk.keep(meant.source, self.bystander)
        return True

    def answer(self, desk, word):
        questions = [each for each in self.questions if word in each["answers"]]
        expect(questions or word != "skip", "no question takes the answer skip")
        if questions:
            self.meant.do(word, [each["doubt"] for each in questions])
            count = last_lsn(desk)
            self.cron(desk, *(f"--answer={each['key']}={word}" for each in questions))
            expect(word != "skip" or last_lsn(desk) == count, "skip signs something")
        return bool(questions)

    def judge_printed(self, text, where):
        found = [word for word in self.meant.removed_words if word in text]
        expect(not found, f"removed words are in {where}", found)

    def cron(self, desk, *words):
        lines = set(desk.map.read_text().splitlines())
        done = desk.imports(*words)
        expect(done.returncode in (0, WAITS), f"cron exits with {done.returncode}", done.stderr)
        self.judge_printed(done.stdout + done.stderr, "what an import prints")
        self.judge_printed(str(set(desk.map.read_text().splitlines()) - lines), "the map")
        return done

    def follow(self, desk):
        """The import after an act, and the next one."""
        count, is_news = last_lsn(desk), bool(self.meant.owed() or self.meant.optional)
        if self.meant.removed_words:
            self.cron(desk, "--json", "--dry-run")
        done = self.cron(desk, "--quiet")
        has_signed = last_lsn(desk) != count
        if has_signed:
            self.judge_leaks(desk)
        self.judge_readers(desk, done)
        if self.meant.waits:
            expect(done.stdout + done.stderr, "cron doesn't say what waits")
            self.pass_by(desk)
        elif is_news:
            count = last_lsn(desk)
            self.judge_rest(desk, self.cron(desk, "--quiet"), count)
        else:
            self.judge_rest(desk, done, count)
        self.judge_inbox(desk)

    def pass_by(self, desk):
        """The bystander changes while the check waits."""
        self.bystander["rating"] = "true" if self.bystander["rating"] == "false" else "false"
        desk.keep(self.meant.source, self.bystander)
        done = self.cron(desk, "--json")
        expect(done.returncode == WAITS, "a waiting change is told only once")
        self.judge_readers(desk, done)
        self.questions = open_questions(done.stdout)

    def judge_rest(self, desk, done, count):
        said = done.stdout + done.stderr
        expect(not done.returncode and not said, "cron is not quiet when nothing is new", said)
        expect(last_lsn(desk) == count, "cron signs when nothing is new")

    def judge_readers(self, desk, done):
        rows, ratings = desk.for_readers()
        self.meant.judge_import(rows, done.returncode == WAITS)
        expect(ratings == [self.bystander["rating"]], "the bystander is held up", ratings)
        self.outcome = rows, done.returncode

    def judge_leaks(self, desk):
        if self.meant.removed_words:
            signed = desk.export("export", "--all", "--unpublished", "--captures")
            found = found_in(signed, self.meant.removed_words)
            expect(not found, "removed words are signed again", found)
        if self.meant.kept_from_readers():
            pages = desk.folder / "pages"
            desk.run("site", pages)
            found = found_in(pages, self.meant.kept_from_readers())
            shutil.rmtree(pages)
            expect(not found & self.meant.unapproved, "a draft's words go out", found)
            expect(not found, "readers get removed words", found)

    def judge_inbox(self, desk):
        text = desk.told("inbox", "--json").stdout
        self.judge_printed(text, "the inbox")
        kinds = [row["kind"] for each in json.loads(text)["desks"] for row in each["waiting"]]
        expect("import-waits" in kinds or not self.meant.waits, "the inbox lacks what waits")
        expect("import-waits" not in kinds or self.meant.waits, "the inbox has a stale row")
