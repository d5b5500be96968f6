# SPDX-License-Identifier: Apache-2.0
"""Drafts that wait: for their hour, or after the check has changed."""

import re

from driver import check, main, same
from integration.publishing.corrections import entered, page, says
from integration.publishing.drafts import staffed_desk, waiting_in

WHY = "--reason=No."
SOON, LATER = "2199-01-01T06:00:00Z", "2199-01-02T06:00:00Z"
UPDATE = "--text=It is Numbat.", "--rationale=Numbat did it.", "--update=So."


def shown(desk, claim):
    return page(desk, f"claim/{claim}/index.html")


def hours(desk):
    return [entry["publish_at"] for entry in waiting_in(desk).values()]


def the_draft(desk):
    (draft,) = waiting_in(desk)
    return draft


def rows(desk):
    (inbox,) = desk.json("inbox", code=(0, 1))["desks"]
    return [row["kind"] for row in inbox["waiting"]]


def stale(desk):
    found = desk.json("list", "stale", code=(0, 1))["unsettled"]
    return [(each["cause"], each["record"]["id"]) for each in found]


def apart(desk, there, here):
    """Ben's command on a laptop and the root key's on the desk; then they meet."""
    laptop = desk.copy("laptop")
    made = laptop.by("ben", *there)
    desk.by("harbor", *here)
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    return made


def the_hour_moves_with_its_sign_off(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slow.", by="ben")
    verdict = desk.add_verdict(claim, "false", "Quokka did it.", by="ben")
    desk.by("cyd", "endorse", verdict, "--note=Well done.", "--at", SOON)
    schedule = desk.by("cyd", "publish", claim, "--at", LATER)
    says(desk, "replaces the schedule for 2199-01-01")
    same(hours(desk), [LATER])
    check("Quokka" in desk.run("chain", claim), "the chain lacks the draft")
    says(desk, "is scheduled for 2199-01-02")
    check("Quokka" in desk.run("show", schedule), "the schedule doesn't show its verdict")
    desk.by("cyd", "retract", schedule, WHY)
    desk.by("cyd", "endorse", verdict)
    says(desk, f"--at {LATER}")
    check("Well done." in shown(desk, claim), "the remark is lost")


def no_other_edit_takes_a_scheduled_one_along(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    schedule = desk.by("harbor", "edit", claim, *UPDATE, "--at", SOON)
    draft = the_draft(desk)
    desk.by("harbor", "retract", schedule, WHY)
    desk.by("harbor", "edit", claim, "--headline=Hi", "--publish", code=2)
    says(desk, f"assay edit {draft[:14]}")
    desk.by("cyd", "endorse", desk.by("ben", "edit", claim, "--headline=Hi", "--minor"))
    check("Numbat" not in shown(desk, claim), "the cancelled edit is out")
    desk.by("harbor", "edit", draft, "--rationale=Numbat!", "--publish")
    ((_, minor),) = stale(desk)
    desk.by("harbor", "edit", minor, "--again", "--publish")
    check(all(word in shown(desk, claim) for word in ("It is Numbat", "Hi")), "a change is lost")
    same((stale(desk), hours(desk)), ([], []))


def publishing_the_claim_publishes_its_cancelled_edit(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    schedule = desk.by("harbor", "edit", claim, *UPDATE, "--at", SOON)
    desk.by("harbor", "publish", claim, code=3)
    desk.by("harbor", "retract", schedule, WHY)
    desk.by("harbor", "publish", claim)
    check("Numbat did it" in shown(desk, claim), "the draft is not out")


def an_edit_keeps_the_hour_unless_it_was_cancelled(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    desk.by("harbor", "edit", claim, *UPDATE, "--at", SOON)
    desk.on_terminal("--as=harbor", "edit", claim, "--headline=Hi", typed=b"y\n")
    same(hours(desk), [SOON])
    draft = desk.by("harbor", "edit", claim, "--headline=Ho")
    says(desk, "will be published at 2199-01-01")
    same((the_draft(desk), hours(desk)), (draft, [SOON]))
    desk.by("harbor", "retract", waiting_in(desk)[draft]["schedule"], WHY)
    desk.by("harbor", "edit", draft, "--headline=Hu")
    same(hours(desk), [None])
    check("Numbat" not in shown(desk, claim), "the edit is out")


def a_desk_without_drafts_keeps_an_edited_embargo(folder, _):
    desk = staffed_desk(folder, ())
    claim = desk.add_claim("It is slow.", by="cyd")
    desk.add_verdict(claim, "false", "Numbat did it.", "--at", SOON, by="cyd")
    desk.by("cyd", "edit", claim, "--topic=boats", "--publish", code=3)
    desk.by("cyd", "edit", claim, "--headline=Numbat")
    check("Numbat" not in shown(desk, claim), "the verdict is out")


def what_ends_a_plan_cancels_it(folder, _):
    desk = staffed_desk(folder)
    for number, words in enumerate((
            ("edit", 0, "--rating=true", "--correction=We erred.", "--publish"),
            ("verdict", "add", 0, "--rating=true", "--rationale=Yes.", "--correction=No.", "--publish"),
            ("claim", "correct", 0, "--text=It is quick.", "--publish"),
            ("retract", 3, WHY), ("takedown", 0, WHY), ("takedown", 3, WHY),
            ("blackout", 0, "--words=Quokka"))):
        ids = entered(desk, f"It is slow, {number}.")
        schedule = desk.by("harbor", "edit", ids[0], "--rationale=Numbat did it.", "--update=So.", "--at", SOON)
        desk.by("harbor", *(word if isinstance(word, str) else ids[word] for word in words))
        check("2199-01-01" in desk.said, (words, desk.said))
        by = desk.json("show", desk.state(schedule)["retraction"]["by"])
        check("cancels" in [each["relation"] for each in by["about"]], words)
    check("stopped" not in rows(desk), rows(desk))


def a_checker_is_told_that_it_may_still_go_out(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slow.", by="ben")
    desk.by("cyd", "endorse", desk.add_verdict(claim, "true", "Yes.", by="ben"), "--at", SOON)
    edit = desk.by("ben", "edit", claim, "--rating=false")
    says(desk, "may still go out")
    check("may still publish" in " ".join(desk.run("inbox").split()), "editors are not told")
    desk.by("cyd", "endorse", edit, code=3)
    desk.by("cyd", "endorse", edit, "--at", SOON)
    same((hours(desk), rows(desk)), ([SOON], []))


def a_stale_draft_gets_no_first_approval_either(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "2"))
    claim = desk.add_claim("It is slow.", by="harbor")
    desk.add_verdict(claim, "false", "No.", "--publish", by="harbor")
    draft = apart(desk, ("edit", claim, "--headline=Hi", "--update=So."),
                  ("edit", claim, "--rating=true", "--correction=We erred.", "--publish"))
    desk.by("cyd", "endorse", draft, code=3)
    says(desk, "--again")


def a_draft_that_missed_a_black_out_keeps_the_bars(folder, _):
    desk = staffed_desk(folder)
    why = "We asked Ann Leeberg about the timetable."
    for number, (reasons, wanted) in enumerate((
            (why, "We asked █ about the timetable."),
            (why + " Ann Leeberg has replied.", "We asked █ about the timetable. █ has replied."),
            ("Says Ms Ann Leeberg, who left.", "Says Ms █, who left."))):
        claim = desk.add_claim(f"It is slow, {number}.", by="harbor")
        desk.add_verdict(claim, "false", why, "--publish", by="harbor")
        draft = apart(desk, ("edit", claim, "--headline=Ann Leeberg knows", "--rationale", reasons, "--update=So."),
                      ("blackout", claim, "--words=Ann Leeberg"))
        desk.by("cyd", "endorse", draft, code=3)
        body = desk.json("show", desk.by("harbor", "edit", draft, "--again", "--publish"))["body"]
        same([re.sub("█+", "█", body[key]) for key in ("headline", "rationale")], ["█ knows", wanted])
        check("Leeberg" not in shown(desk, claim), "the name is back")


def a_first_verdict_waits_for_its_changed_claim(folder, _):
    desk = staffed_desk(folder)
    for number, (change, cause) in enumerate((
            (("edit", "--speaker=Olm", "--correction=We erred.", "--publish"), "overtaken"),
            (("blackout", "--words=Leeberg"), "overtaken"), (("retract", WHY), "after-removal"))):
        claim = desk.add_claim(f"Leeberg is slow, {number}.", by="harbor")
        desk.by("harbor", "publish", claim)
        draft = apart(desk, ("verdict", "add", claim, "--rating=false", "--rationale=Numbat, Leeberg."),
                      (change[0], claim, *change[1:]))
        desk.by("cyd", "endorse", draft, code=3)
        same(stale(desk), [(cause, draft)])
        if cause == "overtaken":
            desk.by("cyd", "endorse", desk.by("ben", "edit", draft, "--again"))
            check("Numbat" in shown(desk, claim), "the verdict is not out")
            same("Leeberg" in shown(desk, claim), change[0] != "blackout")
    desk.by("ben", "edit", draft, "--again", code=3)


def a_new_source_with_blacked_out_words_holds_its_edit_back(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    laptop = desk.copy("laptop")
    laptop.by("ben", "source", "add", claim, "--stance=refutes", "--url=https://a.example/", "--note=By Quokka")
    draft = laptop.by("ben", "edit", claim, "--headline=Hi", "--update=So.")
    desk.by("harbor", "blackout", claim, "--words=Quokka")
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    desk.by("ben", "edit", draft, "--again", code=3)
    says(desk, "may bring back words")


def a_plan_does_not_bring_back_what_is_covered(folder, _):
    desk = staffed_desk(folder)
    claim, _, _, verdict = entered(desk, "It is slow.")
    laptop = desk.copy("laptop")
    desk.by("harbor", "edit", claim, "--headline=Hi", "--update=So.", "--at", SOON)
    desk.run("hide", verdict, WHY)
    same(rows(desk), ["stopped"])
    desk.run("hide", verdict, "--undo")
    same(rows(desk), [])
    laptop.by("cyd", "takedown", verdict, WHY)
    desk.run("import", laptop.export("export", "--all"))
    same(rows(desk), ["stopped"])


def no_other_command_publishes_a_scheduled_wording(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    desk.by("harbor", "edit", claim, *UPDATE, "--at", SOON)
    draft = the_draft(desk)
    for wording in claim, desk.json("show", draft)["about"][0]["id"]:
        desk.by("harbor", "claim", "correct", wording, "--speaker=Olm", "--publish", code=3)
    desk.by("harbor", "edit", claim, "--update=Another note.", "--at", SOON, code=3)
    desk.by("harbor", "verdict", "add", "It is Numbat", "--rating=true", "--rationale=Yes.",
            "--correction=We erred.", "--publish")
    check("Numbat" not in shown(desk, claim), "the wording is out")
    same((stale(desk), rows(desk)), ([("overtaken", draft)], ["overtaken"]))


def an_edit_that_is_applied_again_keeps_its_embargo(folder, _):
    desk = staffed_desk(folder)
    for number, author in enumerate(("harbor", "ben")):
        claim, *_ = entered(desk, f"It is slow, {number}.")
        made = desk.by(author, "edit", claim, *UPDATE, *["--at", SOON] * (author == "harbor"))
        if author == "ben":
            desk.by("cyd", "endorse", made, "--at", SOON)
        desk.by("harbor", "edit", claim, "--rating=true", "--correction=We erred.", "--publish")
        ((_, draft),) = stale(desk)
        again = desk.by(author, "edit", draft, "--again")
        same(waiting_in(desk)[again]["was_scheduled_for"], SOON)
        desk.by("cyd", "endorse", desk.by("ben", "edit", claim, "--headline=Ho", "--minor"))
        check("Numbat" not in shown(desk, claim), "the update is out")


def an_editor_settles_a_plan_that_a_checker_has_ended(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    first = desk.by("ben", "edit", claim, *UPDATE)
    schedule = desk.by("cyd", "endorse", first, "--at", SOON)
    desk.by("cyd", "retract", desk.by("ben", "edit", claim, "--headline=Hi"), WHY)
    same(waiting_in(desk)[first]["waits_for"], "hour")
    desk.by("ben", "edit", claim, "--headline=Ho")
    desk.by("harbor", "edit", claim, "--rating=true", "--correction=We erred.", "--publish")
    check(desk.state(schedule)["retraction"], "the schedule is not cancelled")


def an_import_is_not_laid_over_a_scheduled_edit(folder, _):
    desk = staffed_desk(folder)
    sheet = "Claim,Rating,URL,Rationale\nIt is slow.,{},https://a.example/1,No.\n"
    words = "import", desk.write("sheet.csv", sheet.format("False")), "--own", "--yes", "--publish"
    desk.by("harbor", *words)
    (claim,) = desk.claims()
    desk.by("harbor", "edit", claim, *UPDATE, "--at", SOON)
    desk.write("sheet.csv", sheet.format("True"))
    for more in (), ("--force",):
        done = desk.attempt(*words, *more, by="harbor")
        check("an edit of its check waits" in " ".join((done.stdout + done.stderr).split()), done)
    same(hours(desk), [SOON])


def an_embargo_outlasts_two_black_outs(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    desk.by("harbor", "edit", claim, "--rationale=Tilda sold Numbat to Olm.", "--update=So.", "--at", SOON)
    for name in "Tilda", "Olm":
        desk.by("harbor", "blackout", claim, "--words", name)
    desk.by("harbor", "edit", claim, "--topic=boats", "--publish")
    check("Numbat" not in shown(desk, claim), "the update is out")


def a_black_out_takes_only_its_words_from_a_draft(folder, _):
    desk = staffed_desk(folder)
    claim, cited, *_ = entered(desk, "Wombat and Quokka are slow.")
    draft = apart(desk, ("edit", claim, "--topic=Wombat", "--topic=boats", "--rationale=A man did it.",
                         "--source", cited, "--url=https://new.example/", "--update=So."),
                  ("blackout", claim, "--words=Wombat", "--words=Quokka"))
    made = desk.by("harbor", "edit", draft, "--again", "--publish")
    same(desk.json("chain", made)["claim"]["topics"], ["boats"])
    check(all(word in shown(desk, claim) for word in ("new.example", "A man did it")), "a change is lost")


def a_scheduled_wording_is_neither_lost_nor_taken_along(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slow.", by="harbor")
    desk.by("harbor", "publish", claim)
    desk.by("harbor", "edit", claim, "--text=It is Numbat.", "--update=So.", "--at", SOON)
    for speaker in "Olm", "Ulm":
        desk.by("harbor", "edit", claim, "--topic=boats", "--publish", code=3)
        desk.by("harbor", "edit", the_draft(desk), "--speaker", speaker, "--update=So.")
    check("Numbat" not in shown(desk, claim), "the wording is out")


def citing_all_leaves_the_source_of_a_cancelled_edit(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    source = desk.by("harbor", "source", "add", claim, "--stance=refutes", "--url=https://a.example/", "--note=Numbat")
    desk.by("harbor", "retract", desk.by("harbor", "edit", claim, "--cite", source, "--update=So.", "--at", SOON), WHY)
    desk.add_verdict(claim, "true", "Yes.", "--correction=We erred.", "--cite-all", "--publish", by="harbor")
    check("Numbat" not in shown(desk, claim), "the source is out")


def a_new_topic_makes_no_draft_stale(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slow.", by="harbor")
    desk.by("harbor", "publish", claim)
    desk.by("cyd", "endorse", apart(desk, ("verdict", "add", claim, "--rating=false", "--rationale=No."),
                                    ("edit", claim, "--topic=boats", "--publish")))


def a_wording_or_source_is_applied_again(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slwo.", by="harbor")
    source = desk.by("harbor", "source", "add", claim, "--stance=refutes", "--url=https://a.example/")
    desk.by("harbor", "publish", claim)
    for there, here in ((("--text=It is slow.",), ("--speaker=Olm",)),
                        (("--source", source, "--title=Wombat"), ("--source", source, "--note=Quokka"))):
        draft = apart(desk, ("edit", claim, *there, "--minor"),
                      ("edit", claim, *here, "--correction=We erred.", "--publish"))
        desk.by("cyd", "publish", draft, code=3)
        same(stale(desk), [("overtaken", draft)])
        desk.by("harbor", "edit", draft, "--again", "--publish")
    check(all(word in shown(desk, claim) for word in ("It is slow.", "Olm", "Wombat", "Quokka")), "a change is lost")
    same(stale(desk), [])


def a_rejected_edit_goes_with_its_earlier_drafts(folder, _):
    desk = staffed_desk(folder)
    claim, cited, *_ = entered(desk, "It is slow.")
    desk.by("ben", "edit", claim, *UPDATE, "--source", cited, "--note=Numbat")
    desk.by("cyd", "retract", desk.by("ben", "edit", claim, "--headline=Hi"), WHY)
    same((hours(desk), rows(desk)), ([], []))
    desk.by("cyd", "endorse", desk.by("ben", "edit", claim, "--text=It is Slow.", "--minor"))
    check("Numbat" not in shown(desk, claim), "the rejected edit is out")


def a_withdrawal_that_came_too_late_is_told(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slow.", by="ben")
    verdict = desk.add_verdict(claim, "true", "Yes.", by="ben")
    apart(desk, ("retract", verdict, WHY), ("endorse", verdict))
    for key in "ben", "cyd":
        told = " ".join(desk.by(key, "inbox").split())
        check("Withdrawn, but readers still get it" in told and f"retract {verdict[:14]}" in told, told)
    desk.by("cyd", "retract", verdict, WHY)
    same(rows(desk), [])


def a_preview_has_every_text(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It is slow.", by="ben")
    for number in range(22):
        desk.by("ben", "source", "add", claim, "--stance=refutes", f"--url=https://a.example/{number}",
                "--title=A report", "--note", "It is long. " * 30 + f"Told by Eva{number}.")
    verdict = desk.add_verdict(claim, "true", "It is long. " * 60 + "Numbat.", by="ben")
    seen = desk.by("cyd", "endorse", verdict, "--dry-run")
    check("Numbat" in seen and all(f"Eva{number}." in seen for number in range(22)), seen)


if __name__ == "__main__":
    main([
        the_hour_moves_with_its_sign_off,
        no_other_edit_takes_a_scheduled_one_along,
        publishing_the_claim_publishes_its_cancelled_edit,
        an_edit_keeps_the_hour_unless_it_was_cancelled,
        a_desk_without_drafts_keeps_an_edited_embargo,
        what_ends_a_plan_cancels_it,
        a_checker_is_told_that_it_may_still_go_out,
        a_stale_draft_gets_no_first_approval_either,
        a_draft_that_missed_a_black_out_keeps_the_bars,
        a_first_verdict_waits_for_its_changed_claim,
        a_new_source_with_blacked_out_words_holds_its_edit_back,
        a_plan_does_not_bring_back_what_is_covered,
        no_other_command_publishes_a_scheduled_wording,
        an_edit_that_is_applied_again_keeps_its_embargo,
        an_editor_settles_a_plan_that_a_checker_has_ended,
        an_import_is_not_laid_over_a_scheduled_edit,
        an_embargo_outlasts_two_black_outs,
        a_black_out_takes_only_its_words_from_a_draft,
        a_scheduled_wording_is_neither_lost_nor_taken_along,
        citing_all_leaves_the_source_of_a_cancelled_edit,
        a_new_topic_makes_no_draft_stale,
        a_wording_or_source_is_applied_again,
        a_rejected_edit_goes_with_its_earlier_drafts,
        a_withdrawal_that_came_too_late_is_told,
        a_preview_has_every_text,
    ])
