# SPDX-License-Identifier: Apache-2.0
"""An export tells of a check's own corrections, and not of a joined check's."""

from driver import check, main, new_desk, next_second
from integration.publishing.corrections import review_of, rows


def notices(desk):
    return {row["claim"]: row["assay-notice"] for row in rows(desk)}


def a_withdrawn_duplicate_is_no_correction(folder, _):
    desk = new_desk(folder)
    kept, twin = desk.add_claim("It is free."), desk.add_claim("It costs nothing.")
    desk.add_verdict(kept, "false", "It costs mony.")
    verdict = desk.add_verdict(twin, "false", "No.")
    desk.run("link", twin, "same-as", kept)
    desk.run("retract", verdict, "--reason=A duplicate.")
    desk.run("edit", kept, "--rationale=It costs money.", "--minor")
    check(notices(desk) == {"It is free.": ""}, rows(desk))


def a_later_review_of_a_joined_check_hides_no_correction(folder, _):
    desk = new_desk(folder)
    kept, twin = desk.add_claim("It is free."), desk.add_claim("It costs nothing.")
    desk.add_verdict(kept, "true", "Yes.")
    desk.run("edit", kept, "--rating=false", "--rationale=No.", "--correction=We erred.")
    verdict = desk.add_verdict(twin, "misleading", "Not quite.")
    desk.run("link", twin, "same-as", kept)
    next_second()
    desk.run("verdict", "review", verdict, "--reason=New figures.")
    check(notices(desk) == {"It is free.": "error", "It costs nothing.": "review"}, rows(desk))


def a_correction_of_a_joined_check_hides_no_change(folder, _):
    desk = new_desk(folder)
    kept, twin = desk.add_claim("It is free."), desk.add_claim("It costs nothing.")
    desk.run("retract", desk.add_verdict(kept, "true", "Yes."), "--reason=We misread.")
    next_second()
    desk.add_verdict(kept, "false", "No.")
    desk.add_verdict(twin, "true", "Yes.")
    desk.run("link", twin, "same-as", kept)
    check(notices(desk) == {"It is free.": "changed", "It costs nothing.": ""}, rows(desk))
    desk.run("edit", twin, "--rating=false", "--rationale=No.", "--correction=We erred.")
    check(notices(desk) == {"It is free.": "changed", "It costs nothing.": "error"}, rows(desk))


def a_correction_stays_when_a_desk_carries_on_in_its_own_words(folder, _):
    desk, partner = new_desk(folder), new_desk(folder, "partner")
    theirs = partner.add_claim("It is free.")
    desk.trust(partner.team).run("import", partner.export())
    desk.add_verdict(theirs, "true", "Yes.")
    desk.add_verdict(theirs, "false", "No.", "--correction=We erred.")
    ours = desk.add_claim("It costs nothing.")
    desk.run("link", ours, "replaces", theirs)
    verdict = desk.add_verdict(ours, "false", "No.")
    review = review_of(desk, verdict)
    check(review.get("correction", {}).get("text") == "We erred.", review)


if __name__ == "__main__":
    main([
        a_withdrawn_duplicate_is_no_correction,
        a_later_review_of_a_joined_check_hides_no_correction,
        a_correction_of_a_joined_check_hides_no_change,
        a_correction_stays_when_a_desk_carries_on_in_its_own_words,
    ])
