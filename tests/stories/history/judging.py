# SPDX-License-Identifier: Apache-2.0
"""Compares what a surface says with the model."""

import model


def differences(story, check, seen):
    """Yields (kind, detail). one_rating is that of a single verdict, as in an export."""
    # Exports have a finding for earlier words, and a page lists it below its header.
    if check.earlier and "one_rating" in seen:
        check = check._replace(findings=(check.earlier,), words=check.earlier.words)
    elif check.earlier and seen.get("ratings") == {check.earlier.rating}:
        seen = {**seen, "ratings": set()}
    findings = model.shown(check)
    ratings = {each.rating for each in findings}
    lead = next(iter(ratings)) if len(ratings) == 1 else None
    headlines = [each.headline for each in findings if lead or "one_rating" in seen]
    allowed = {"words": [story.fill(check.words)], "speaker": [check.speaker],
               "rating": [lead], "ratings": [ratings], "one_rating": sorted(ratings),
               "source": [check.has_source],
               "headline": headlines + [None] * (len(findings) != 1)}
    if "one_rating" in seen and check.rival:
        allowed["words"] = [story.fill(each.words) for each in story.right]
        allowed["speaker"] = [each.speaker for each in story.right]
    if check.loss == "withdrawn" and model.BLACK in check.words:
        # A black-out erases what is withdrawn, in place of copying it.
        allowed["words"] += [None, ""]
        allowed["speaker"] += [None, ""]
    if model.state(check) in ("retracted", "withdrawn"):
        allowed["state"] = [model.state(check)]
    for field, right in allowed.items():
        if field in seen and seen[field] not in right:
            yield kind_of(field, seen[field], ratings), f"{seen[field]!r}, not {right!r}"


def kind_of(field, value, ratings):
    if "rating" not in field:
        return f"wrong {field}"
    given = set(value) if field == "ratings" else {value} - {None}
    if given - ratings:
        return "wrong rating" if ratings else "rates a check that has no rating"
    return "one of two ratings leads" if field == "rating" and given else "lacks a rating"


def choose(story, seen):
    """Where the model allows several ends, the page decides for all surfaces."""
    story.check = min(story.right, key=lambda check: len(list(differences(story, check, seen))))


def judge(story, surface, seen):
    if story.check.is_down:
        story.fail(surface, "shows a check that is taken down", seen)
        return
    found = list(differences(story, story.check, seen))
    # The gravest difference stands for the others, which mostly follow from it.
    for kind, detail in sorted(found, key=lambda each: "rat" not in each[0])[:1]:
        story.fail(surface, kind, detail)


def judge_entries(story, surface, entries, is_whole=True):
    """A whole list has each rated check. An export may have both concurrent verdicts."""
    findings = model.shown(story.check)
    is_of_verdicts = all("one_rating" in each for each in entries)
    if surface.startswith("claims:search") and len({each.rating for each in findings}) > 1:
        # Its clients show one review for each desk.
        if entries:
            story.fail(surface, "one of two ratings leads", entries)
    elif len(entries) > (max(len(findings), 1) if is_of_verdicts else 1):
        story.fail(surface, "several entries", [each["words"] for each in entries])
        entries = [each for each in entries
                   if each.get("rating") or each.get("ratings") or each.get("one_rating")]
    elif findings and is_whole and not entries:
        story.fail(surface, "lacks the check")
    for each in entries:
        judge(story, surface, each)


def judge_secrets(story, surface, text):
    if model.BLACK in story.check.words and story.surname in text:
        story.fail(surface, "has blacked-out words")
