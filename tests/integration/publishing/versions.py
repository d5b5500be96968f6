# SPDX-License-Identifier: Apache-2.0
"""A check's versions where drafts, approvals and partners take part. The short
stories of stories/history have the rest."""

from driver import check, main, same
from integration.erasure.removing import WHY, newsroom, send
from integration.publishing.corrections import rows, says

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


def retracting_an_earlier_version_on_purpose_leaves_its_edit(folder, _):
    desk = newsroom(folder)
    for number, change in enumerate((("--rationale=Too short.", "--minor"), REVERSAL)):
        claim, first = rated(desk, f"Pier {number} is long.")
        later = edit(desk, "bo", claim, *change)
        desk.by("ann", "retract", first, "--erase", *WHY)
        same(state(desk, later), "current")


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
    same(exported(desk), [("The quay is lnog.", "true")])


def a_waiting_reversal_outlasts_the_retraction_of_the_old_rating(folder, _):
    desk = newsroom(folder)
    claim, first = rated(desk)
    draft = edit(desk, "cy", claim, *REVERSAL)
    desk.by("ann", "retract", first, *WHY)
    desk.by("ann", "endorse", draft)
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
        retracting_an_earlier_version_on_purpose_leaves_its_edit,
        concurrent_corrections_end_with_the_next_edit_or_a_retraction,
        a_retracted_correction_still_overtakes_what_it_has_ended,
        a_waiting_reversal_outlasts_the_retraction_of_the_old_rating,
        old_words_find_the_check_but_the_wrong_speaker_does_not,
        verdicts_beside_each_other_on_purpose_stay,
    ])
