# SPDX-License-Identifier: Apache-2.0
"""A desk keeps a sheet, and also edits its checks by hand."""

import itertools

from driver import check, main, new_ledger, same
from integration.archives.importing import exported_rows, newest, sheet, takes, try_import
from integration.publishing.corrections import page

URL = "https://harbor.example/"
FIRST = {"claim": "The pier is lnog.", "speaker": "Ann Lee", "said": "2025-01-02",
         "rating": "False", "assay-headline": "It is shrot", "rationale": "We walked it.",
         "url": URL + "pier", "published": "2025-02-03", "topics": "piers",
         "appearances": "https://forum.example/1"}

# For each field: an edit by hand with its cells, and another change in the sheet.
FIELDS = {
    "claim": (["--text=The pier is long.", "--minor"], {"claim": "The pier is long."},
              {"claim": "The pier is lnog now."}),
    "speaker": (["--speaker=Ben Ito", "--correction=It was Ben."], {"speaker": "Ben Ito"},
                {"speaker": "Cyd Okafor"}),
    "said": (["--clear=said", "--correction=We don't know."], {"said": ""},
             {"said": "2025-01-05"}),
    "finding": (["--headline=It is short", "--minor"], {"assay-headline": "It is short"},
                {"rating": "True", "assay-headline": "It is long", "rationale": "We ran it."}),
    "topics": (["--topic=piers", "--topic=sea"], {"topics": "piers sea"},
               {"topics": "piers sea"}),
    "url": ([f"--review-url={URL}moved", "--minor"], {"url": URL + "moved"},
            {"url": URL + "new"}),
}


def text(cells):
    cells = {**cells, "topics": cells["topics"].replace(" ", "\n")}
    return sheet([cells], header=list(cells))


def imports(desk, cells, *words, name="checks", by="desk", **fates):
    return takes(desk, text(cells), "--own", "--as", by, *words, name=name, **fates)


def quietly(desk, cells, code=0, name="checks"):
    """What cron gets."""
    done = try_import(desk, text(cells), "--own", "--as=desk", "--quiet", name=name)
    same(done.returncode, code)
    return " ".join((done.stdout + done.stderr).split())


def imported(folder, name="desk", cells=FIRST):
    desk = new_ledger(folder, name)
    desk.new_team("Desk")
    imports(desk, cells, new=1)
    return desk, newest(desk, "claim")


def has(desk, cells):
    """The desk has one check, with one rating, and it says this."""
    found = [{**{name: " ".join(row[name].split()) for name in cells if name != "rating"},
              "rating": row["assay-rating"].title()} for row in exported_rows(desk)]
    same(found, [cells])


def a_hand_edit_neither_blocks_another_field_nor_is_undone(folder, _):
    for by_hand, in_sheet in itertools.permutations(FIELDS, 2):
        desk, claim = imported(folder, by_hand + in_sheet)
        words, edited, _ = FIELDS[by_hand]
        row = {**FIRST, **FIELDS[in_sheet][2]}
        desk.run("edit", claim, *words, "--keep-headline")
        same(quietly(desk, FIRST), "")
        imports(desk, row, changed=1)
        has(desk, {**row, **edited})
        same(quietly(desk, row), "")
        row["published"] = "2025-02-04"
        imports(desk, row, changed=1)
        has(desk, {**row, **edited})


def the_sheet_changes_a_field_after_a_hand_edit_of_it(folder, _):
    for name, (words, _, changed) in FIELDS.items():
        desk, claim = imported(folder, name)
        desk.run("edit", claim, *words, "--keep-headline")
        same(quietly(desk, {**FIRST, **changed}), "")
        has(desk, {**FIRST, **changed})


def a_sheet_that_has_caught_up_undoes_no_later_edit(folder, _):
    desk, claim = imported(folder)
    desk.run("edit", claim, "--speaker=Ben Ito", "--correction=It was Ben.")
    imports(desk, {**FIRST, "speaker": "Ben Ito"}, unchanged=1)
    desk.run("edit", claim, "--speaker=Cyd Okafor", "--correction=It was Cyd.")
    row = {**FIRST, **FIELDS["finding"][2], "speaker": "Ben Ito"}
    imports(desk, row, name="renamed", changed=1)
    has(desk, {**row, "speaker": "Cyd Okafor"})
    imports(desk, row, "--force", changed=1)
    has(desk, row)


def a_check_without_an_address_stays_one(folder, _):
    row = {**FIRST, "url": ""}
    desk, claim = imported(folder, cells=row)
    desk.run("edit", claim, "--text=The quay is long.", "--speaker=Ben", "--correction=So.")
    row.update(FIELDS["finding"][2])
    imports(desk, row, changed=1)
    has(desk, {**row, "claim": "The quay is long.", "speaker": "Ben"})


def a_verdict_goes_to_a_wording_that_has_none_yet(folder, _):
    desk, claim = imported(folder)
    wording = desk.run("claim", "correct", claim, "--text=The pier is long.")
    imports(desk, FIRST, unchanged=1)
    row = {**FIRST, **FIELDS["finding"][2]}
    imports(desk, row, changed=1)
    same(desk.json("show", newest(desk, "verdict"))["about"][0]["id"], wording)
    same(quietly(desk, row), "")
    has(desk, {**row, "claim": "The pier is long."})


def a_half_changed_finding_is_left_out_and_reported(folder, _):
    desk, claim = imported(folder)
    desk.run("edit", claim, "--rating=mostly-false", "--correction=It is longer.")
    row = {**FIRST, "rationale": "We walked it twice."}
    check("corrected here" in quietly(desk, row, code=5), "no refusal")
    row["speaker"] = "Ben Ito"
    check("corrected here" in quietly(desk, row, code=5), "no report")
    has(desk, {**FIRST, "speaker": "Ben Ito", "rating": "Mostly-False"})
    check("corrected here" in quietly(desk, row, code=5), "no refusal")


def a_rating_does_not_move_to_another_number_or_a_denial(folder, _):
    first = {**FIRST, "claim": "The pier cost 20 million."}
    for index, (words, change) in enumerate((
            (["--text=The pier cost 30 million.", "--rating=true"],
             {"claim": "The new pier cost 20 million."}),
            (["--rating=true"], {"claim": "The pier cost 20 billion."}),
            (["--text=The pier cost 30 million."], FIELDS["finding"][2]),
            (["--text=The pier never cost 20 million."], FIELDS["finding"][2]))):
        desk, claim = imported(folder, f"desk{index}", first)
        desk.run("edit", claim, *words, "--keep-headline", "--correction=We erred.")
        before = exported_rows(desk)
        same(quietly(desk, first), "")
        row = {**first, **change}
        check("corrected here" in quietly(desk, row, code=5), words)
        same(exported_rows(desk), before)
        imports(desk, row, "--force", changed=1)
        has(desk, row)


def a_sheet_that_has_caught_up_can_go_back(folder, _):
    for name, words, cells in (
            ("rating", ["--rating=true", "--correction=We erred."], {"rating": "True"}),
            ("topic", ["--topic=sea"], {"topics": "sea"}),
            *((name, *FIELDS[name][:2]) for name in ("claim", "speaker"))):
        desk, claim = imported(folder, name)
        desk.run("edit", claim, *words, "--keep-headline")
        same(quietly(desk, {**FIRST, **cells}), "")
        quietly(desk, FIRST, name="stale")
        has(desk, {**FIRST, **cells})
        same(quietly(desk, FIRST), "")
        has(desk, FIRST)


def a_cell_that_catches_up_too_late_is_asked_about(folder, _):
    desk, claim = imported(folder)
    for rating in "true", "mixed":
        desk.run("edit", claim, "--rating", rating, "--keep-headline", "--correction=We erred.")
    row = {**FIRST, "rating": "True"}
    key = imports(desk, row, waiting=1)["questions"][0]["key"]
    imports(desk, row, f"--answer={key}=skip", unchanged=1)
    has(desk, {**FIRST, "rating": "Mixed"})


def a_bare_rating_does_not_drop_reasons_that_were_written_here(folder, _):
    bare = {**FIRST, "assay-headline": "", "rationale": ""}
    ours = {"assay-headline": "It is short", "rationale": "We walked it."}
    desk, claim = imported(folder, cells=bare)
    desk.run("edit", claim, "--headline=It is short", "--rationale=We walked it.", "--update=Why.")
    same(quietly(desk, bare), "")
    row = {**bare, "rating": "True"}
    check("corrected here" in quietly(desk, row, code=5), "no refusal")
    row["speaker"] = "Ben Ito"
    check("corrected here" in quietly(desk, row, code=5), "no report")
    has(desk, {**row, **ours, "rating": "False"})
    desk.run("edit", claim, "--rating=true", "--keep-headline", "--correction=We erred.")
    same(quietly(desk, row), "")
    row["rating"] = "False"
    check("corrected here" in quietly(desk, row, code=5), "no refusal")
    has(desk, {**row, **ours, "rating": "True"})
    imports(desk, row, "--force", changed=1)
    has(desk, {**row, "rationale": "Imported from the desk's archive."})


def a_change_that_stays_out_is_reported(folder, _):
    reasons, rating = {"rationale": "We walked it twice."}, {"rating": "Mostly false"}
    for name, word, change, code, words in (
            ("retract", "--all", rating, 0, "is left out"),
            ("takedown", "--reason=No.", rating, 5, "taken down"),
            ("takedown", "--reason=Why.", reasons, 5, "taken down"),
            ("blackout", "--words=walked", reasons, 5, "blacked out"),
            ("blackout", "--words=Ann Lee", {"rationale": "Ann Lee erred."}, 5, "blacked out")):
        desk, claim = imported(folder, name + word[-3:].strip("."))
        desk.run(name, claim, word, *(["--reason=No."] if name == "retract" else []))
        count = desk.json("stats")["records"]
        same((name, quietly(desk, FIRST)), (name, ""))
        said = quietly(desk, {**FIRST, **change}, code=code)
        check(words in said and "Ann Lee" not in said and "walked" not in said, said)
        same(desk.json("stats")["records"], count)


def an_older_version_from_another_file_is_reported(folder, _):
    desk, _ = imported(folder)
    imports(desk, {**FIRST, **FIELDS["finding"][2]}, changed=1)
    check("conflict" in quietly(desk, FIRST, code=5, name="other"), "no report")


def a_waiting_edit_is_not_published_by_a_row(folder, _):
    desk, claim = imported(folder)
    desk.add_member("ben", "checker", "--signoffs=1")
    draft = desk.by("ben", "edit", claim, "--speaker=Ben Ito", "--correction=It was Ben.")
    same(quietly(desk, FIRST), "")
    row = {**FIRST, **FIELDS["finding"][2]}
    check("an edit of its check waits" in quietly(desk, row, code=5), "no refusal")
    desk.by("desk", "endorse", draft)
    imports(desk, row, "--publish", changed=1)
    has(desk, {**row, "speaker": "Ben Ito"})


def a_row_does_not_choose_between_two_corrections(folder, _):
    desk, claim = imported(folder)
    desk.add_member("ben", "editor", "--signoffs=0")
    laptop = desk.copy("laptop")
    desk.by("desk", "edit", claim, "--rating=mostly-false", "--correction=One.")
    laptop.by("ben", "edit", claim, "--rating=misleading", "--correction=Two.")
    desk.run("import", laptop.export())
    check("two current versions" in quietly(desk, {**FIRST, "speaker": "Ben Ito"}, code=5),
          "no refusal")


def an_edit_that_settles_a_row_and_a_correction_stays(folder, _):
    desk, claim = imported(folder)
    desk.add_member("ben", "editor", "--signoffs=0")
    laptop = desk.copy("laptop")
    row = {**FIRST, **FIELDS["finding"][2]}
    imports(desk, row, changed=1)
    theirs = laptop.by("ben", "edit", claim, "--rating=misleading", "--correction=Two.")
    desk.run("import", laptop.export())
    desk.by("desk", "edit", claim, "--from", theirs, "--correction=Ben was right.")
    same(quietly(desk, row), "")
    has(desk, {**FIRST, "rating": "Misleading"})


def a_new_topic_or_place_is_no_correction(folder, _):
    desk, _ = imported(folder, cells={**FIRST, "published": ""})
    first = newest(desk, "verdict")
    row = {**FIRST, "published": ""}
    for change in {"topics": "quays"}, {"appearances": "https://forum.example/2"}, FIRST:
        row = {**row, **change, "published": ""}
        report = imports(desk, row, changed=1)
        imports(desk, row, unchanged=1)
        same(desk.json("show", newest(desk, "verdict"))["credit"]["record"]["id"], first)
        same([(out["topics"], out["appearances"], out["assay-notice"])
              for out in exported_rows(desk)], [(row["topics"], row["appearances"], "")])
    check("pier" not in page(desk, "corrections/index.html"), "it is a correction")
    desk.run("retract", report["import"], "--reason=A slip.")
    same([out["topics"] for out in exported_rows(desk)], ["quays"])


def a_topic_or_place_that_leaves_a_cell_leaves_the_check(folder, _):
    places = "https://forum.example/1", "https://forum.example/2"
    row = {**FIRST, "topics": "piers quays", "appearances": " ".join(places)}
    desk, claim = imported(folder, cells=row)
    desk.run("edit", claim, "--topic=piers", "--topic=quays", "--topic=sea")
    same(quietly(desk, row), "")
    for change in {"topics": "piers"}, {"appearances": places[1]}:
        row = {**row, **change}
        imports(desk, row, changed=1)
        imports(desk, row, unchanged=1)
        has(desk, {**row, "topics": "piers sea", "assay-notice": ""})


def two_waiting_imports_of_topics_are_one_minor_edit(folder, _):
    desk, _ = imported(folder)
    desk.run("team", "profile", "--hold", "yes")
    desk.add_member("ben", "checker", "--signoffs=1")
    for topic in "qauys", "quays":
        report = imports(desk, {**FIRST, "topics": topic}, by="ben", changed=1)
    desk.by("desk", "endorse", report["import"])
    same([(out["topics"], out["assay-notice"]) for out in exported_rows(desk)], [("quays", "")])


if __name__ == "__main__":
    main([
        a_hand_edit_neither_blocks_another_field_nor_is_undone,
        the_sheet_changes_a_field_after_a_hand_edit_of_it,
        a_sheet_that_has_caught_up_undoes_no_later_edit,
        a_check_without_an_address_stays_one,
        a_verdict_goes_to_a_wording_that_has_none_yet,
        a_half_changed_finding_is_left_out_and_reported,
        a_rating_does_not_move_to_another_number_or_a_denial,
        a_sheet_that_has_caught_up_can_go_back,
        a_cell_that_catches_up_too_late_is_asked_about,
        a_bare_rating_does_not_drop_reasons_that_were_written_here,
        a_change_that_stays_out_is_reported,
        an_older_version_from_another_file_is_reported,
        a_waiting_edit_is_not_published_by_a_row,
        a_row_does_not_choose_between_two_corrections,
        an_edit_that_settles_a_row_and_a_correction_stays,
        a_new_topic_or_place_is_no_correction,
        a_topic_or_place_that_leaves_a_cell_leaves_the_check,
        two_waiting_imports_of_topics_are_one_minor_edit,
    ])
