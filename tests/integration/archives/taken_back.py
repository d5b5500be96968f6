# SPDX-License-Identifier: Apache-2.0
"""Cron brings back nothing that a desk has taken back, from a sheet or from a website."""

import functools

from driver import check, main, same
from driver.ledger import files_with
from integration.archives.importing import exported_rows
from stories.importing import model
from stories.importing.sources import BYSTANDER, Sheet, Website
from stories.shared.world import World

SECRET = "Zebrafinch has misread the bill."


class Story:
    """The check of the short stories, which cron has imported."""

    def __init__(self, desk):
        self.desk, self.row = desk, dict(model.FIRST)
        self.change()

    def cron(self, code=0, by="eve", words=()):
        done = self.desk.told("import", *self.desk.source(), "--own", "--map", self.desk.map,
                              *(["--publish"] if by == "eve" else []), "--json", "--yes", *words,
                              by=by)
        check(done.returncode == code, done)
        return done

    def change(self, code=0, by="eve", **fields):
        self.row |= fields
        self.desk.keep(self.row, BYSTANDER)
        return self.cron(code, by)

    def agree(self):
        """Answers import wherever that is offered."""
        done = self.desk.imports("--json", "--dry-run")
        keys = [each["key"] for each in self.desk.programs.document(done.stdout)["questions"]
                if not each["answer"] and each["doubt"] != "blocked"]
        return self.desk.imports(*(f"--answer={key}=import" for key in keys))

    def act(self, *words):
        self.desk.by("eve", *words)

    def newest(self, kind):
        return self.desk.records(kind)[0]["id"]

    def readers_get(self, **fields):
        (row,), _ = self.desk.for_readers()
        same({name: row[name] for name in fields}, fields)


def a_retracted_correction_stays_out_while_other_fields_change(story):
    story.change(rating="true", reasons=SECRET)
    story.act("retract", story.newest("verdicts"), "--reason=We erred.", "--go-back")
    same(story.desk.imports("--quiet").stderr, "")
    for fields in {"speaker": "Omar Vell"}, {"new link": model.LINKS["new link"]}, {}:
        story.change(**fields)
        story.readers_get(rating="false", reasons=model.FIRST["reasons"], **fields)
    story.change(rating="misleading", reasons="We looked again.")
    story.readers_get(rating="misleading", reasons="We looked again.")


def a_withdrawn_rating_stays_away(story):
    story.change(rating="true", reasons=SECRET)
    story.act("retract", story.newest("verdicts"), "--reason=We erred.")
    for fields in {}, {"speaker": "Omar Vell"}:
        story.change(**fields)
        same(story.desk.for_readers()[0], [])


def a_new_address_does_not_bring_back_a_correction(story):
    for rating, how in ("true", []), ("mixed", ["--erase"]):
        story.change(rating=rating, reasons=f"{SECRET} It is {rating}.")
        story.act("retract", story.newest("verdicts"), "--reason=We erred.", "--go-back", *how)
        story.row["address"] = f"/bridge-{rating}"
        story.desk.keep(story.row, BYSTANDER)
        for _ in range(3):
            story.agree()
            story.readers_get(rating="false", reasons=model.FIRST["reasons"])


def erased_reasons_are_neither_printed_nor_signed_again(story):
    story.change(reasons=SECRET)
    erased = story.newest("verdicts")
    story.act("edit", story.newest("claims"), "--rationale=It is wrong.", "--correction=Private.",
              "--publish")
    story.act("retract", erased, "--erase", "--reason=Private.")
    copies = set(files_with(story.desk.path / "captures", "Zebrafinch"))
    for fields in {"address": "/new-bridge"}, {"speaker": "Omar Vell"}, {"rating": "true"}:
        story.row |= fields
        story.desk.keep(story.row, BYSTANDER)
        for done in story.desk.imports("--json", "--dry-run"), story.agree(), story.agree():
            check(done.returncode in (0, 5) and "Zebrafinch" not in done.stdout + done.stderr, done)
        story.readers_get(reasons="It is wrong.")
    same(files_with(story.desk.path / "db", "Zebrafinch"), [])
    same(set(files_with(story.desk.path / "captures", "Zebrafinch")) - copies, set())


def an_erased_wording_leaves_cron_quiet(story):
    erased = story.newest("claims")
    story.act("edit", erased, "--speaker=A resident", "--correction=Private.", "--publish")
    story.act("retract", erased, "--erase", "--keep-check", "--reason=Private.")
    story.change()
    story.readers_get(speaker="A resident")


def a_checkers_import_is_not_published_by_cron(story):
    story.change(by="ben", reasons=SECRET)
    story.change(code=5, speaker="Omar Vell")
    story.readers_get(reasons=model.FIRST["reasons"], speaker=model.FIRST["speaker"])
    story.act("endorse", story.desk.json("imports", "list")["records"][0]["id"])
    story.cron()
    story.readers_get(reasons=SECRET, speaker="Omar Vell")


def a_claim_that_is_written_anew_keeps_an_edited_speaker(story):
    story.act("edit", story.newest("claims"), "--speaker=Ida Roth", "--correction=It was Ida.",
              "--publish")
    story.row["claim"] = f"Nobody in {model.CLAIM_WORD} pays anything for crossing."
    story.desk.keep(story.row, BYSTANDER)
    story.agree()
    story.readers_get(claim=story.row["claim"], speaker="Ida Roth")


def a_withdrawal_shows_the_published_rating(story):
    story.desk.by("ben", "edit", story.newest("claims"), "--rating=true", f"--rationale={SECRET}",
                  "--keep-headline", "--correction=We erred.")
    story.row["status"] = "Retracted"
    story.desk.keep(story.row, BYSTANDER)
    said = [story.desk.imports("--json") for _ in range(2)][-1]
    check(said.returncode == 5 and "Zebrafinch" not in said.stdout + said.stderr, said)
    same(len(exported_rows(story.desk)), 2)


def agreeing_never_brings_back(story, word="Zebrafinch"):
    story.desk.keep(story.row, BYSTANDER)
    for _ in range(3):
        done = story.agree()
        check(done.returncode in (0, 5) and word not in done.stdout + done.stderr, done)
    check(word not in str(exported_rows(story.desk)), exported_rows(story.desk))


def an_erased_import_stays_out(story, **fields):
    story.change(**fields)
    story.act("retract", story.desk.json("imports", "list")["records"][0]["id"], "--erase",
              "--reason=Private.")
    agreeing_never_brings_back(story)
    story.row["rating"] = "mostly-false"
    agreeing_never_brings_back(story)
    check('answer "gone' not in story.desk.imports("--quiet").stderr, "the article is there")


def an_erased_import_of_reasons_stays_out(story):
    an_erased_import_stays_out(story, reasons=SECRET)


def an_erased_import_of_a_speaker_stays_out(story):
    an_erased_import_stays_out(story, speaker="Zebrafinch")


def an_erased_import_of_a_wording_stays_out(story):
    an_erased_import_stays_out(story, claim=story.row["claim"].replace("town", "town Zebrafinch"))


def a_blackout_does_not_hide_an_erasure(story):
    story.change(reasons=SECRET)
    story.act("retract", story.newest("verdicts"), "--erase", "--reason=Private.")
    story.act("blackout", story.newest("claims"), "--words=400 milion")
    story.row["rating"] = "mostly-false"
    agreeing_never_brings_back(story)


def a_row_that_is_down_stays_out_step_by_step(story):
    story.act("takedown", story.newest("claims"))
    for fields in {"claim": "Zebrafinch pays for all of it."}, {"address": "/other"}, {}:
        story.change(code=5, **fields)
        same(len(exported_rows(story.desk)), 1)


def retracted_reasons_need_an_answer(story):
    story.change(rating="true", reasons=SECRET)
    story.act("retract", story.newest("verdicts"), "--reason=We erred.", "--go-back")
    story.change(code=5, rating="mostly-true")
    story.readers_get(rating="false", reasons=model.FIRST["reasons"])


def a_retracted_rating_returns_when_the_source_says_it_anew(story):
    story.change(rating="true")
    story.act("retract", story.newest("verdicts"), "--reason=We erred.", "--go-back")
    for rating in "false", "true":
        story.change(rating=rating)
        story.readers_get(rating=rating)


def a_declined_removal_does_not_wait_for_a_draft(story):
    story.row["speaker"] = ""
    story.desk.keep(story.row, BYSTANDER)
    plan = story.desk.programs.document(story.cron(code=5).stdout)
    story.cron(words=[f"--answer={plan['questions'][0]['key']}=skip"])
    story.desk.by("ben", "edit", story.newest("claims"), "--rating=true", "--rationale=It is.",
                  "--keep-headline", "--correction=We erred.")
    story.change()


def a_rating_that_waits_teaches_the_map_nothing(story):
    story.act("edit", story.newest("claims"), "--rating=true", "--rationale=It is so.",
              "--keep-headline", "--correction=We erred.", "--publish")
    story.change(code=5, rating="misleading", **{"new link": model.LINKS["new link"]})
    check("= true" not in story.desk.map.read_text(), story.desk.map.read_text())
    story.cron(code=5)


def two_imports_of_a_checker_are_approved_as_one(story):
    story.change(by="ben", claim=model.FIRST["claim"].replace("milion", "million"))
    story.change(by="ben", rating="misleading")
    story.act("endorse", story.desk.json("imports", "list")["records"][0]["id"])
    story.readers_get(rating="misleading", claim=story.row["claim"])
    (link,) = (each for each in story.desk.json("log", "--limit=99")["records"]
               if each["kind"] == "link")
    check(not story.desk.state(link["id"])["is_waiting"], "readers get both wordings")


def a_typing_fix_brings_no_rejected_import_back(story):
    story.change(by="ben", rating="true", reasons=SECRET)
    story.act("retract", story.desk.json("imports", "list")["records"][0]["id"], "--reason=No.")
    story.change(code=5, claim=model.FIRST["claim"].replace("milion", "million"))
    story.change(code=5, rating="mixed")
    story.readers_get(rating="false", reasons=model.FIRST["reasons"])


def a_stale_sheet_undoes_no_correction_of_the_website(folder, _):
    story = Story(Website(World(folder)))
    head = "Claim,Rating,URL,Speaker\n"
    cells = f"{story.row['claim']},False,{story.desk.site.url}/bridge,"
    story.change(rating="true")
    story.desk.by("eve", "import", story.desk.write("old.csv", f"{head}{cells}Omar Vell\n"),
                  "--own", "--yes", "--publish", code=5)
    story.readers_get(rating="true")


def with_both(test):
    @functools.wraps(test)
    def run(folder, _):
        for source in Sheet, Website:
            desk = source(World(folder))
            test(Story(desk))
            desk.run("check", "--complete")
    return run


main([a_stale_sheet_undoes_no_correction_of_the_website, *map(with_both, [
    a_retracted_correction_stays_out_while_other_fields_change,
    a_withdrawn_rating_stays_away, a_new_address_does_not_bring_back_a_correction,
    erased_reasons_are_neither_printed_nor_signed_again, an_erased_wording_leaves_cron_quiet,
    a_checkers_import_is_not_published_by_cron,
    a_claim_that_is_written_anew_keeps_an_edited_speaker,
    a_withdrawal_shows_the_published_rating, an_erased_import_of_reasons_stays_out,
    an_erased_import_of_a_speaker_stays_out, an_erased_import_of_a_wording_stays_out,
    a_blackout_does_not_hide_an_erasure, a_row_that_is_down_stays_out_step_by_step,
    retracted_reasons_need_an_answer, a_retracted_rating_returns_when_the_source_says_it_anew,
    a_rating_that_waits_teaches_the_map_nothing, a_typing_fix_brings_no_rejected_import_back,
    a_declined_removal_does_not_wait_for_a_draft, two_imports_of_a_checker_are_approved_as_one])])
