# SPDX-License-Identifier: Apache-2.0
"""A check's versions where drafts, approvals and partners take part. The short
stories of stories/history have the rest."""

import tempfile

from driver import check, main, same
from integration.erasure.removing import WHY, newsroom, send
from integration.publishing.corrections import page, rows, says

REVERSAL = "--rating=true", "--rationale=We measured again.", "--correction=We erred."


def rated(desk, text="The pier is lnog."):
    claim = desk.add_claim(text, by="ann")
    return claim, desk.add_verdict(claim, "false", "It is short.", by="ann")


def edit(desk, key, *words):
    return desk.by(key, "edit", *words).split()[0]


def state(desk, verdict):
    return desk.json("show", verdict)["version"]["state"]


def exported(desk):
    return sorted((row["claim"], row["assay-rating"]) for row in rows(desk))


def a_waiting_edit_is_not_approved_over_a_decision(folder, _):
    desk = newsroom(folder)
    (pier, _), (quay, verdict) = rated(desk), rated(desk, "The quay is lnog.")
    laptop = desk.copy("laptop")
    drafts = (edit(laptop, "cy", pier, "--text=The pier is long.", "--minor"),
              edit(laptop, "cy", quay, *REVERSAL))
    edit(desk, "ann", pier, *REVERSAL)
    desk.by("ann", "retract", verdict, *WHY)
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    for draft in drafts:
        same(state(desk, draft), "overtaken")
        desk.by("ann", "endorse", draft, code=3)
        says(desk, "--again")
    same(exported(desk), [("The pier is lnog.", "true")])


def a_later_edit_leaves_an_overtaken_one_waiting(folder, _):
    desk = newsroom(folder)
    claim, first = rated(desk)
    laptop = desk.copy("laptop")
    mended = edit(laptop, "bo", claim, "--text=The pier is long.", "--minor")
    again = edit(laptop, "bo", claim, "--rationale=It is short!", "--minor")
    edit(desk, "ann", claim, *REVERSAL)
    send(laptop, desk)
    last = edit(desk, "ann", again, "--rationale=We measured it again.", "--minor")
    same(exported(desk), [("The pier is lnog.", "true")])
    same([state(desk, each) for each in (first, mended, again, last)],
         ["superseded", "overtaken", "overtaken", "current"])
    same({desk.json("show", each)["current_version"] for each in (first, again)}, {last})
    desk.by("ann", "retract", again, *WHY)
    same([state(desk, each) for each in (first, mended, last)],
         ["superseded", "retracted", "current"])
    same(exported(desk), [("The pier is lnog.", "true")])


def an_earlier_version_takes_its_minor_edit_and_leaves_its_correction(folder, _):
    desk = newsroom(folder)
    for left, change in ("retracted", ("--rationale=Too short.", "--minor")), ("current", REVERSAL):
        claim, first = rated(desk, f"The pier is {left}.")
        later = edit(desk, "bo", claim, *change)
        desk.by("ann", "retract", first, "--erase", *WHY)
        same(state(desk, later), left)


def concurrent_corrections_end_with_the_next_edit_or_a_retraction(folder, _):
    desk = newsroom(folder)
    claim, _ = rated(desk, "The pier is long.")
    laptop = desk.copy("laptop")
    both = (edit(desk, "ann", claim, "--text=The old pier is long.", *REVERSAL),
            edit(laptop, "bo", claim, "--text=The new pier is long.", "--correction=Wrong pier."))
    send(laptop, desk)
    findings = [("The old pier is long.", "true"), ("The new pier is long.", "false")]
    check(all(desk.json("show", each)["version"]["is_concurrent"] for each in both), both)
    for kept, dropped in (0, 1), (1, 0):
        copy = desk.copy(f"retracted{kept}")
        copy.by("ann", "retract", both[dropped], *WHY)
        same(exported(copy), [findings[kept]])
        check(findings[kept][0] in copy.run("chain", claim, "--brief"), findings[kept])
        copy = desk.copy(f"edited{kept}")
        last = edit(copy, "ann", claim, "--from", both[kept], "--rating=mixed",
                    "--correction=Both were wrong.")
        same([rating for _, rating in exported(copy)], ["mixed"])
        same({copy.json("show", each)["current_version"] for each in both}, {last})
        same(len({copy.json("chain", each)["shown_wording"] for each in both}), 1)


def a_retracted_correction_still_overtakes_what_it_has_ended(folder, _):
    desk = newsroom(folder)
    (pier, _), (quay, _) = rated(desk), rated(desk, "The quay is lnog.")
    laptop = desk.copy("laptop")
    stale = [edit(laptop, "bo", claim, "--rationale=Too short.", "--minor")
             for claim in (pier, quay)]
    desk.by("ann", "retract", edit(desk, "ann", pier, "--text=The jetty is long.", *REVERSAL), *WHY)
    correction = edit(desk, "ann", quay, *REVERSAL)
    edit(desk, "ann", quay, "--rationale=We measured it again.", "--minor")
    desk.by("ann", "retract", correction, "--erase", *WHY)
    send(laptop, desk)
    same([state(desk, each) for each in stale], ["overtaken"] * 2)
    same(exported(desk), [])


def a_waiting_reversal_is_applied_again_after_a_retraction(folder, _):
    desk = newsroom(folder)
    claim, first = rated(desk)
    draft = edit(desk, "cy", claim, *REVERSAL)
    desk.by("ann", "retract", first, *WHY)
    desk.by("ann", "endorse", draft, code=3)
    desk.by("ann", "endorse", desk.by("cy", "edit", draft, "--again"))
    same(exported(desk), [("The pier is lnog.", "true")])


def old_words_find_the_check_but_the_wrong_speaker_does_not(folder, _):
    desk = newsroom(folder)
    claim = desk.add_claim("The crane fell.", "--speaker=Mayor Quill", by="ann")
    desk.add_verdict(claim, "false", "It stands.", by="ann")
    edit(desk, "ann", claim, "--text=The mast broke.", "--speaker=Deputy Marsh",
         "--correction=We mixed up two posts.")
    same([hit["claim"]["speaker"] for hit in desk.json("search", "crane")["hits"]],
         ["Deputy Marsh"])
    check("Quill" not in desk.run("search", "crane"), "the wrong speaker is shown")
    same(desk.json("search", "Quill", code=1)["hits"], [])


def sourced(desk):
    claim = desk.add_claim("The pier is long.", by="ann")
    source = desk.by("ann", "source", "add", claim, "--stance=refutes", "--title=Quillwort's mpa",
                     "--url=https://port.example/map").split()[0]
    desk.add_verdict(claim, "false", "It is short.", "--cite", source, by="ann")
    return claim, source


def live_sources(desk, claim):
    return sorted((each["stance"], each["title"], each["note"])
                  for each in desk.json("chain", claim)["sources"]
                  if each["stance"] and not each["record"]["state"]["retraction"])


def mend_source_twice(laptop, claim, source):
    edit(laptop, "bo", claim, "--source", source, "--title=Quillwort's map", "--minor")
    return edit(laptop, "bo", claim, "--source", source, "--note=Old.", "--minor")


def a_mended_source_undoes_no_correction_of_it(folder, _):
    desk = newsroom(folder)
    claim, source = sourced(desk)
    laptop = desk.copy("laptop")
    mended = mend_source_twice(laptop, claim, source)
    edit(desk, "ann", claim, "--source", source, "--stance=supports", *REVERSAL)
    send(laptop, desk)
    send(desk, laptop)
    for each in desk, laptop:
        same(live_sources(each, claim), [("supports", "Quillwort's mpa", None)])
        check("withdrawn" not in page(each, f"claim/{claim}/index.html").lower(), "a source is struck")
        edit(each, "ann", mended, "--again")
        same(live_sources(each, claim), [("supports", "Quillwort's map", "Old.")])
        same([row["sources"] for row in rows(each)], ["https://port.example/map [supports] Old."])


def a_mended_source_undoes_no_withdrawal_of_it(folder, _):
    for more in [], ["--erase"]:
        desk = newsroom(tempfile.mkdtemp(dir=folder))
        claim, source = sourced(desk)
        laptop = desk.copy("laptop")
        mended = mend_source_twice(laptop, claim, source)
        desk.by("ann", "retract", source, "--reason=It is forged.", *more)
        send(laptop, desk)
        same(live_sources(desk, claim), [])
        same([(row["assay-rating"], row["sources"]) for row in rows(desk)], [("false", "")])
        same([each["id"] for each in desk.json("list", "stale")["records"]], [mended])
        shown = page(desk, f"claim/{claim}/index.html")
        check("Quillwort" not in shown if more else "It is forged." in shown, shown)


def source_id(desk, claim):
    return next(each["record"]["id"] for each in desk.json("chain", claim)["sources"]
                if not each["record"]["state"]["retraction"])


def a_mended_source_undoes_no_decision_about_a_colleagues_version(folder, _):
    desk = newsroom(folder)
    checks = [sourced(desk) for _ in range(3)]
    laptop = desk.copy("laptop")
    for claim, source in checks:
        mend_source_twice(laptop, claim, source)
        edit(desk, "ann", claim, "--source", source, "--title=A map", "--minor")
    (turned, source), (forged, _), (doubled, _) = checks
    edit(desk, "ann", turned, "--source", source, "--stance=supports", *REVERSAL)
    desk.by("ann", "retract", source_id(desk, forged), "--reason=It is forged.")
    own = source_id(desk, doubled)
    send(laptop, desk)
    desk.by("ann", "retract", own, "--reason=We have it twice.")
    same([live_sources(desk, claim) for claim, _ in checks],
         [[("supports", "A map", None)], [], [("refutes", "Quillwort's map", "Old.")]])
    desk.by("ann", "retract", source_id(desk, turned), "--reason=It is forged.")
    same(live_sources(desk, turned), [])


def a_black_out_brings_back_no_erased_source(folder, _):
    desk = newsroom(folder)
    claim, source = sourced(desk)
    laptop = desk.copy("laptop")
    mend_source_twice(laptop, claim, source)
    laptop.by("bo", "blackout", claim, "--words=Quillwort")
    edit(laptop, "bo", claim, "--source", source_id(laptop, claim), "--note=Older.", "--minor")
    desk.by("ann", "retract", source, "--erase", *WHY)
    send(laptop, desk)
    check("port.example" not in page(desk, f"claim/{claim}/index.html"), "the source is back")


def a_black_out_in_a_minor_edit_holds_beside_another(folder, _):
    desk = newsroom(folder)
    claim = desk.add_claim("The pier is long.", by="ann")
    desk.add_verdict(claim, "false", "Quillwort and Numbat say teh opposite.", by="ann")
    laptop = desk.copy("laptop")
    edit(laptop, "bo", claim, "--rationale=Quillwort and Numbat say the opposite.", "--minor")
    laptop.by("bo", "blackout", claim, "--words=Numbat")
    desk.by("ann", "blackout", claim, "--words=Quillwort")
    send(laptop, desk)
    shown = page(desk, f"claim/{claim}/index.html")
    check("Quillwort" not in shown and "Numbat" not in shown, "a name is back")


def erasing_a_sources_old_version_leaves_the_new_one(folder, _):
    desk = newsroom(folder)
    claim, source = sourced(desk)
    laptop = desk.copy("laptop")
    laptop.add_member("di", "editor", "--signoffs", "0", by="desk")
    edit(laptop, "di", claim, "--source", source, "--note=Old.", "--minor")
    edit(desk, "bo", claim, "--source", source, "--title=A map", "--minor")
    desk.by("ann", "retract", source, "--erase", *WHY)
    send(laptop, desk)
    same(live_sources(desk, claim), [("refutes", "A map", None)])
    check("Quillwort" not in page(desk, f"claim/{claim}/index.html"), "the name is back")


def a_minor_edit_leaves_a_black_out_and_its_rating(folder, _):
    desk = newsroom(folder)
    claim, source = sourced(desk)
    laptop = desk.copy("laptop")
    mend_source_twice(laptop, claim, source)
    desk.by("ann", "blackout", claim, "--words=Quillwort")
    send(laptop, desk)
    same(exported(desk), [("The pier is long.", "false")])
    check("Quillwort" not in page(desk, f"claim/{claim}/index.html"), "the name is back")


def an_earlier_id_names_the_current_one(folder, _):
    desk = newsroom(folder)
    claim, first = rated(desk)
    last = edit(desk, "ann", claim, "--text=The pier is long.", "--minor")
    wording = desk.json("chain", claim)["shown_wording"]
    check("replaced" in desk.run("verify", first) and last in desk.run("verify", first), "verify")
    same(desk.run("list", "claims").count(f"replaced by the wording {wording[:14]}"), 1)
    same([each["current_version"] for each in desk.json("list", "claims")["records"]], [wording] * 2)
    desk.run("export", "--claimreview", first, code=3)
    says(desk, f"--claimreview {last[:16]}")
    desk.by("ann", "retract", first, *WHY)
    same(state(desk, last), "retracted")


def verdicts_beside_each_other_on_purpose_stay(folder, _):
    desk = newsroom(folder)
    claim, first = rated(desk)
    other = desk.add_verdict(claim, "mixed", "At low tide.", "--beside", by="bo")
    same([desk.json("show", each)["version"] for each in (first, other)],
         [{"state": "current", "is_concurrent": False}] * 2)


if __name__ == "__main__":
    main([
        a_waiting_edit_is_not_approved_over_a_decision,
        a_later_edit_leaves_an_overtaken_one_waiting,
        an_earlier_version_takes_its_minor_edit_and_leaves_its_correction,
        concurrent_corrections_end_with_the_next_edit_or_a_retraction,
        a_retracted_correction_still_overtakes_what_it_has_ended,
        a_waiting_reversal_is_applied_again_after_a_retraction,
        old_words_find_the_check_but_the_wrong_speaker_does_not,
        a_mended_source_undoes_no_correction_of_it,
        a_mended_source_undoes_no_withdrawal_of_it,
        a_mended_source_undoes_no_decision_about_a_colleagues_version,
        a_black_out_brings_back_no_erased_source,
        a_black_out_in_a_minor_edit_holds_beside_another,
        erasing_a_sources_old_version_leaves_the_new_one,
        a_minor_edit_leaves_a_black_out_and_its_rating,
        an_earlier_id_names_the_current_one,
        verdicts_beside_each_other_on_purpose_stay,
    ])
