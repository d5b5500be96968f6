# SPDX-License-Identifier: Apache-2.0
"""A spreadsheet with one row, which is imported again whenever it is mended."""

import json

from driver import found_in
from stories.newsroom.model import MEMBERS, Check, Verdict
from stories.newsroom.turn import action
from stories.runner.area import expect
from stories.shared.reading import answers, open_questions

STATED_DAY = "2020-01-02"
# Other questions get import. Nobody brings a removed check back.
ANSWERS = {"gone": "withdraw", "blocked": "skip", "resembles": "skip"}


class Sheet:
    def __init__(self, check, is_at_server):
        self.check = check
        self.is_at_server = is_at_server
        self.imported = []
        # Only the ledger that imported a file takes any other wording for a
        # mended one. A new or restored server may not know of the import.
        self.is_forgotten = False

    def is_kept_out(self):
        check = self.check
        return (check.is_covered() or check.is_blacked_out or check.wiped_at or
                check.wordings[0].is_erased)

    def is_edited_by_hand(self):
        return self.check.own_texts() != self.imported or any(
            each.is_withdrawn or each.is_hidden for each in self.imported)


def import_row(turn, sheet, row):
    """Answers each question. Gives the id of an import that waits."""
    world = turn.world
    text = f"Claim,Rating,URL,Date,Explanation\n{','.join(row)}\n"
    if sheet.is_at_server:
        who = "editor" if turn.who == "root" else turn.who
        done = world.in_browser(who, "importSheet", text).get("value") or {}
    else:
        words = [*turn.signer(), "--json", "import", "--yes", world.office.write("sheet.csv", text),
                 "--own", *["--publish"] * (turn.who == "root")]
        questions = open_questions(world.office.attempt(*words, "--dry-run").stdout)
        done = json.loads(world.office.attempt(*words, *answers(questions, **ANSWERS)).stdout)
    world.settle()
    return done.get("is_waiting") and done["import"]


def import_as_stranger(turn):
    text = f"Claim,Rating,URL\n{turn.text('claim').marker},True,https://harbor.example/1\n"
    turn.attempt(False, ["import", "--yes", turn.world.office.write("other.csv", text), "--own"],
                 ["importSheet", text])


@action(3, MEMBERS, commands="import, imports prepare", calls="prepare sign commit")
def take_in(turn):
    world, model, sheet = turn.world, turn.model, turn.week.sheet
    if not turn.is_member:
        import_as_stranger(turn)
        return
    if sheet and sheet.is_edited_by_hand() and not sheet.is_kept_out():
        return
    wording = turn.text("claim")
    if not sheet:
        sheet = turn.week.sheet = Sheet(Check(model, wording, model.marker()), turn.way == "desk")
        model.checks.append(sheet.check)
    elif sheet.is_forgotten and not sheet.is_kept_out():
        wording = sheet.check.current()
    check, verdict = sheet.check, turn.text(turn.rating(), wording, sort=Verdict)
    verdict.stated_day, verdict.label = STATED_DAY, verdict.word
    markers = {each.marker for each in turn.new_texts}
    waiting = import_row(turn, sheet, [
        f"{check.name} {wording.marker}.", verdict.word, "https://harbor.example/1",
        STATED_DAY, f"{verdict.marker}."])
    if sheet.is_kept_out():
        expect(not found_in(world.office.path / "db", markers),
               "an import brings back a check", check.states())
        return
    if waiting or turn.who != "root":
        expect(waiting and not found_in(world.valley, markers), "an import needs no sign-off")
        world.office.by("harbor", "endorse", waiting)
    turn.identify([wording, verdict])
    expect(wording.ids and verdict.ids, "a row is not imported")
    if wording not in check.wordings:
        check.wordings.append(wording)
    check.drafts.append(verdict)
    check.publish([wording, verdict], world.today())
    sheet.imported = check.own_texts()
