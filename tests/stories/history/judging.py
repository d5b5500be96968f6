# SPDX-License-Identifier: Apache-2.0
"""Compares what a surface says with the model."""

from . import model


def differences(story, check, seen):
    """Yields (kind, detail). one_rating is that of a single verdict, as in an export."""
    # Exports have a finding for earlier words, and a page lists it below its header.
    if check.earlier and "one_rating" in seen:
        check = check._replace(findings=(check.earlier,), words=check.earlier.words)
    elif check.earlier and seen.get("ratings") == {check.earlier.rating}:
        seen = {**seen, "ratings": set()}
    findings = model.shown(check)
    # Two minor edits that missed each other both count.
    versions = [each for end in story.right for each in model.shown(end)] * story.are_concurrent
    ratings = {each.rating for each in findings}
    lead = next(iter(ratings)) if len(ratings) == 1 else None
    headlines = [each.headline for each in findings if lead or "one_rating" in seen]
    allowed = {"words": [story.fill(check.words)], "speaker": [check.speaker],
               "rating": [lead], "ratings": [ratings], "one_rating": sorted(ratings),
               "source": [check.has_source],
               "overall": [ratings, model.given(check)],
               "reasons": [each.reasons[-1] for each in findings + versions]
               + [None] * (len(findings) != 1),
               "headline": headlines + [None] * (len(findings) != 1)}
    if check.earlier:
        allowed["reasons"].append(check.earlier.reasons[-1])
    if "one_rating" in seen and check.rival:
        allowed["words"] = [story.fill(each.words) for each in story.right]
        allowed["speaker"] = [each.speaker for each in story.right]
    if check.new_speaker:
        allowed["speaker"] += ["", f"{check.speaker} (since corrected to {check.new_speaker})"]
    if check.loss == "withdrawn" and model.BLACK in check.words:
        # A black-out erases what is withdrawn, in place of copying it.
        allowed["words"] += [None, ""]
        allowed["speaker"] += [None, ""]
    if check.is_erased:
        allowed["words"] = allowed["speaker"] = [None, ""]
    elif model.state(check) in ("retracted", "withdrawn"):
        allowed["state"] = [model.state(check)]
    for field, right in allowed.items():
        if field in seen and seen[field] not in right:
            yield kind_of(field, seen[field], ratings), f"{seen[field]!r}, not {right!r}"
    if "notices" in seen:
        yield from header_differences(story, check, seen)
    if "notes" in seen:
        yield from short_chain_differences(check, seen["notes"])
    if "last_note" in seen:
        yield from last_note_differences(check, seen["last_note"])


def text_of(note):
    """An import gives no note, so its notice is known only by the rating that it names."""
    return None if note.act == "import" else model.NOTES[note.turn]


def compare_notes(got, required, possible):
    for each in got:
        if each not in possible:
            yield "wrong notice", f"{each!r}, not one of {possible!r}"
    if lacking := [each for each in required if each not in got]:
        yield "lacks a notice", f"{lacking!r} is not in {got!r}"


def header_differences(story, check, seen):
    """The header tells of a part's correction, and leads to its note."""
    for got, is_of_part in (seen["notices"], False), (seen["part_notices"], True):
        meant = [((text_of(note), note.was), note.need) for note in model.notices(check)
                 if (note.act == "correct-part") == is_of_part]
        yield from compare_notes(
            got, [each for each, need in meant if need == model.MUST and any(each)],
            [each for each, need in meant if need in (model.MUST, model.MAY)])
    # The notice of a rewording that has no verdict stands apart.
    rated = {model.NOTES[each.turn] for each in check.past[1:]}
    turns = [model.NOTES.index(note) for note, _ in seen["notices"] if note in rated]
    if not story.apart and turns != sorted(set(turns), reverse=True):
        yield "notices are repeated or out of order", repr(seen["notices"])


def short_chain_differences(check, got):
    """It also has the history. Of rewordings without a verdict, it has at most the last note."""
    rated = {each.turn for each in check.past}
    notes = [note for note in model.notices(check) if text_of(note)]
    yield from compare_notes(
        got, [text_of(note) for note in notes if note.need == model.MUST
              and (note.turn in rated or note.act not in ("reword", "speaker"))],
        [text_of(note) for note in notes if note.need != model.CANNOT])


def last_note_differences(check, got):
    """A feed or an export has room for the last change of the whole claim."""
    notes = list(model.notices(check))
    last = [note for note in notes if note.act != "correct-part"][-1:]
    yield from compare_notes(
        [got], [text_of(note) for note in last if note.need == model.MUST and text_of(note)
                and check.findings and not check.rival],
        [None, *(text_of(note) for note in notes if note.need != model.CANNOT)])


def kind_of(field, value, ratings):
    if field == "overall":
        return "wrong rating overall"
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


def judge_leading(story, surface, name, seen):
    """The full chain says if it was asked for an earlier version, and only then."""
    if "is_led_on" not in seen or story.apart or not story.check.findings:
        return
    is_earlier = name not in (story.verdict(), story.wordings[-1])
    if seen["is_led_on"] != is_earlier:
        story.fail(surface, "doesn't tell of an earlier version" if is_earlier
                   else "calls today's version an earlier one")


def is_earlier_finding(story, entry):
    """Beside today's unrated words, a list may give the rated ones: with their rating, or
    marked as earlier."""
    earlier = story.check.earlier
    return bool(earlier) and entry["words"] == story.fill(earlier.words) and (
        entry.get("ratings") == {earlier.rating} or entry.get("state") == "Earlier wording")


def judge_entries(story, surface, entries, is_whole=True):
    """A whole list has each rated check. An export may have both concurrent verdicts."""
    findings = model.shown(story.check)
    entries = [each for each in entries if not is_earlier_finding(story, each)]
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


def judge_secrets(story, surface, text, is_public=True):
    """The desk's own commands still show what it keeps from readers."""
    check = story.check
    if model.BLACK in check.words and story.surname in text:
        story.fail(surface, "has blacked-out words")
    if check.is_erased and story.surname in text:
        story.fail(surface, "has erased words")
    erased = {each.reasons[-1] for each in check.past if each.turn in check.erased}
    kept = {each.reasons[-1] for each in check.past + check.findings
            if each.turn not in check.erased}
    if model.BLACK not in check.words and any(story.place(each) in text for each in erased - kept):
        story.fail(surface, "has erased reasons")
    if is_public and check.is_down and story.quay in text:
        story.fail(surface, "has a part of a check that is taken down")
    if is_public and check.covered and story.place(check.covered[0].reasons[-1]) in text:
        story.fail(surface, "has the reasons of a verdict that is taken down")
