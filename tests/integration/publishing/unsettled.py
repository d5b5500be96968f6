# SPDX-License-Identifier: Apache-2.0
"""Edits that cross are listed and applied again."""

from driver import check, main, new_desk, same
from integration.archives.importing import exported_rows
from integration.erasure.removing import public, send

TYPO, MENDED = "The fery is free.", "The ferry is free."
REVERSE = "--rating=true", "--correction=We misread the list."


def rated(folder, name="desk", **more):
    desk = new_desk(folder, name, **more)
    claim = desk.add_claim(TYPO, "--speaker=Ann Lee")
    return desk, claim, desk.add_verdict(claim, "false", "Tilda pays a faer.")


def apart(folder, name="desk", role="editor", signoffs=0, **more):
    """A rated check, and Bo's laptop."""
    desk, claim, first = rated(folder, name, **more)
    desk.add_member("bo", role, f"--signoffs={signoffs}", by=name)
    return desk, desk.copy(f"{name}-laptop"), claim, first


def meet(desk, laptop):
    for giver, taker in (laptop, desk), (desk, laptop):
        taker.run("import", giver.export("export", "--all", "--unpublished"))


def listed(desk, code=0):
    found = desk.json("list", "stale", code=code)
    return [(it["cause"], it["record"]["id"]) for it in found["unsettled"]]


def has(desk, *wanted):
    same([(row["claim"], row["assay-rating"], row["rationale"])
          for row in exported_rows(desk)], [wanted] if wanted else [])


def a_row_of_edits_is_listed_once_and_applied(folder, _):
    desk, laptop, claim, _ = apart(folder)
    laptop.by("bo", "edit", claim, f"--text={MENDED}", "--minor")
    edit = laptop.by("bo", "edit", claim, "--rationale=Tilda pays a fare.", "--minor")
    desk.by("desk", "edit", claim, *REVERSE)
    meet(desk, laptop)
    same(listed(desk), [("overtaken", edit)])
    check("--again" in desk.run("list", "stale"), "no command")
    has(desk, TYPO, "true", "Tilda pays a faer.")
    desk.refuses("Leave out --rating", "edit", edit, "--again", "--rating=false", by="desk", code=2)
    desk.by("desk", "edit", edit, "--again")
    has(desk, MENDED, "true", "Tilda pays a fare.")
    same(listed(desk, 1), [])
    desk.refuses("is none that waits", "edit", edit, "--again", by="desk", code=3)


def the_same_change_is_only_discarded_and_a_conflict_refused(folder, _):
    for name, reasons in ("same", "Tilda pays a fare."), ("other", "Nobody pays."):
        desk, laptop, claim, _ = apart(folder, name)
        edit = laptop.by("bo", "edit", claim, "--rationale=Tilda pays a fare.", "--minor")
        last = desk.by(name, "edit", claim, f"--rationale={reasons}", *REVERSE)
        meet(desk, laptop)
        desk.by(name, "edit", edit, "--again", code=0 if name == "same" else 3)
        if name == "same":
            check("only discarded" in desk.said, desk.said)
        else:
            desk.by(name, "retract", edit, "--reason=Too late.")
        same((listed(desk, 1), desk.json("show", edit)["current_version"]), ([], last))
        has(desk, TYPO, "true", reasons)


def after_a_retraction_it_needs_a_cause(folder, _):
    desk, laptop, claim, first = apart(folder)
    edit = laptop.by("bo", "edit", claim, f"--text={MENDED}", "--minor")
    desk.by("desk", "retract", first, "--reason=We are not sure.")
    meet(desk, laptop)
    same(listed(desk), [("after-retraction", edit)])
    desk.by("desk", "edit", edit, "--again", code=3)
    has(desk)
    desk.by("desk", "edit", edit, "--again", "--update=Now we are.")
    has(desk, MENDED, "false", "Tilda pays a faer.")
    same(listed(desk, 1), [])


def a_denial_is_not_applied_as_minor(folder, _):
    desk, claim, _ = rated(folder)
    last = desk.run("edit", claim, "--headline=It costs money", "--update=A headline.")
    desk.add_member("bo", "editor", "--signoffs=0")
    laptop = desk.copy("laptop")
    denial = laptop.by("bo", "edit", claim, "--rationale=Tilda never pays a faer.", "--update=Yes.")
    desk.by("desk", "retract", last, "--reason=We are not sure.", "--go-back")
    send(laptop, desk)
    desk.refuses("not minor", "edit", denial, "--again", "--minor", by="desk", code=3)
    desk.by("desk", "edit", denial, "--again")
    has(desk, TYPO, "false", "Tilda never pays a faer.")


def it_asks_about_the_headline(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim(TYPO)
    first = desk.add_verdict(claim, "false", "It costs.", "--headline=It costs money")
    desk.add_member("bo", "editor", "--signoffs=0")
    laptop = desk.copy("laptop")
    edit = laptop.by("bo", "edit", claim, *REVERSE, "--keep-headline")
    desk.by("desk", "retract", first, "--reason=We are not sure.")
    send(laptop, desk)
    desk.by("desk", "edit", edit, "--again", code=3)
    check("--keep-headline" in desk.said, desk.said)
    desk.by("desk", "edit", edit, "--again", "--clear=headline")
    check("Warning" not in desk.said, desk.said)
    same([(row["assay-rating"], row["assay-headline"]) for row in exported_rows(desk)],
         [("true", "")])


def a_member_who_needs_a_sign_off_applies_it(folder, _):
    desk, laptop, claim, _ = apart(folder, role="checker", signoffs=1)
    edit = laptop.by("bo", "edit", claim, f"--text={MENDED}", "--minor")
    desk.by("desk", "edit", claim, *REVERSE, "--publish")
    meet(desk, laptop)
    same(listed(desk), [("overtaken", edit)])
    same(desk.json("list", "waiting", code=1)["records"], [])
    again = desk.by("bo", "edit", edit, "--again")
    same((listed(desk, 1), desk.ids("waiting")), ([], [again]))
    has(desk, TYPO, "true", "Tilda pays a faer.")
    desk.by("desk", "endorse", again)
    has(desk, MENDED, "true", "Tilda pays a faer.")
    same(desk.json("list", "waiting", code=1)["records"], [])


def a_black_out_is_not_undone(folder, _):
    for name in "seen", "missed":
        desk, laptop, claim, _ = apart(folder, name)
        edit = laptop.by("bo", "edit", claim, f"--text={MENDED}", "--minor")
        desk.by(name, "edit", claim, *REVERSE)
        if name == "seen":
            send(laptop, desk)
        desk.by(name, "blackout", claim, "--words=Tilda")
        send(laptop, desk)
        if name == "seen":
            (_, edit), = listed(desk)
        desk.by(name, "edit", edit, "--again", code=0 if name == "seen" else 3)
        same([row["claim"] for row in exported_rows(desk)], [MENDED if name == "seen" else TYPO])
        same(public(desk, "Tilda"), set())


def two_corrections_are_listed_until_one_edit_replaces_both(folder, _):
    desk, laptop, claim, _ = apart(folder)
    both = {laptop.by("bo", "edit", claim, f"--text={MENDED}", "--correction=A slip."),
            desk.by("desk", "edit", claim, "--text=The fery is free now.", *REVERSE)}
    meet(desk, laptop)
    found, = desk.json("list", "stale")["unsettled"]
    same((found["cause"], {found["record"]["id"], found["other"]}), ("concurrent", both))
    command = desk.run("list", "stale").split("assay")[-1].split()
    desk.by("desk", *command)
    same((listed(desk, 1), len(exported_rows(desk))), ([], 1))


def a_wording_without_a_verdict_is_listed_until_the_check_has_it(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim(TYPO)
    desk.add_member("bo", "editor", "--signoffs=0")
    laptop = desk.copy("laptop")
    wording = laptop.by("bo", "edit", claim, f"--text={MENDED}", "--minor")
    desk.by("desk", "edit", claim, "--speaker=Ben Ito", "--correction=It was Ben.")
    meet(desk, laptop)
    same(listed(desk), [("set-aside", wording)])
    desk.by("desk", "edit", claim, f"--text={MENDED}", "--minor")
    same(listed(desk, 1), [])


def everyday_work_lists_nothing(folder, _):
    desk = new_desk(folder)
    for command in ("edit", "--correction=It was Ben."), ("claim", "correct"):
        claim = desk.add_claim(f"The {command[0]} is long.", "--speaker=Ann Lee")
        desk.add_verdict(claim, "false", "It is short.")
        desk.run(*command, claim, "--speaker=Ben Ito")
    claim = desk.add_claim("The quay is closed.")
    desk.add_verdict(claim, "false", "It is open.")
    last = desk.run("edit", claim, "--text=The quay is open.", *REVERSE)
    desk.run("retract", last, "--reason=We are not sure.")
    claim = desk.add_claim("The bridge is new.")
    first = desk.add_verdict(claim, "false", "It is odl.")
    desk.run("edit", claim, "--rationale=It is old.", "--minor")
    desk.run("takedown", first)
    claim = desk.add_claim(TYPO)
    desk.add_verdict(claim, "false", "It costs.")
    desk.run("edit", claim, f"--text={MENDED}", "--minor")
    desk.run("edit", claim, *REVERSE)
    same(listed(desk, 1), [])


if __name__ == "__main__":
    main([
        a_row_of_edits_is_listed_once_and_applied,
        the_same_change_is_only_discarded_and_a_conflict_refused,
        after_a_retraction_it_needs_a_cause,
        a_denial_is_not_applied_as_minor,
        it_asks_about_the_headline,
        a_member_who_needs_a_sign_off_applies_it,
        a_black_out_is_not_undone,
        two_corrections_are_listed_until_one_edit_replaces_both,
        a_wording_without_a_verdict_is_listed_until_the_check_has_it,
        everyday_work_lists_nothing,
    ])
