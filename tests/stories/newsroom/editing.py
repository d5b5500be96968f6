# SPDX-License-Identifier: Apache-2.0
"""The edit of a check, after which the fourth law must hold (edit_law.py).

The model knows a text by its marker, so each edit here has new reasons, and every
second one a new wording. integration/editing/edits.py changes each field alone."""

from stories.newsroom import edit_law, forged
from stories.newsroom.model import Verdict
from stories.newsroom.turn import action
from stories.newsroom.writing import WRITERS, approve, may_draft

# By the command's option, the client's word.
CAUSES = {"minor": "minor", "update": "new-facts", "correction": "error"}


def is_editable(check):
    """Readers have its newest wording with a verdict, and nothing waits."""
    last = check.last_readable()
    return (check.is_shown() and not check.schedule and not check.drafts and
            not check.is_blacked_out and last and last[0] is check.verdicts[-1] and
            last[0].wording is check.wordings[-1] and all(
                not each.is_withdrawn and not each.is_wiped and each.is_public
                for each in check.wordings + check.sources))


def views_of(world, check):
    return [edit_law.view_of(machine.get, world.team, check.current().id)
            for machine in (world.server, world.office)]


def request_for(check, old, verdict, cause, note):
    """The command's words and the client's call."""
    text = verdict.wording is not old.wording and check.sentence(verdict.wording)
    why = f"{verdict.marker}."
    words = ["edit", old.wording.id, "--rationale", why, *["--text", text] * bool(text),
             f"--{cause}", *[note] * (cause != "minor")]
    call = {"claim": old.wording.id, "from": old.id, "verdict": {"rationale": why},
            "wording": {"text": text} if text else {}, "cause": CAUSES[cause],
            **({} if cause == "minor" else {"what": note})}
    return words, call


def check_law(before, after, edited, note, is_joined):
    """edited has the pairs of an old text and its new version."""
    markers = [f"{old.marker}|{new.marker}" for old, new in edited]
    old, new = edited[0]
    markers += [edit_law.STAMP] * (len(edited) > 1)
    if new.word != old.word:
        markers += edit_law.patterns_of_word(new.rating, new.word)
    for views in zip(before, after):
        if not new.mends and is_joined and len(edited) > 1:
            edit_law.expect_explained(*map(edit_law.without_joined, views), markers, note)
        elif not new.mends:
            edit_law.expect_explained(*views, markers, note)
        elif len(edited) > 1 and edit_law.has_partner(views[0]):
            edit_law.expect_partner_set_apart(*views, markers)
        else:
            edit_law.expect_minor(*views, markers)


@action(5, ("root", *WRITERS), is_editable, "edit", "plan")
def edit(turn, check):
    """Only the root key needs no approval. The others get it at once."""
    world, old, cause = turn.world, check.verdicts[-1], turn.pick(list(CAUSES))
    is_minor, note, wording = cause == "minor", "We looked again.", old.wording
    if turn.variant % 2:
        wording = turn.text("claim", mends=is_minor and wording)
    verdict = turn.text(old.rating, wording, sort=Verdict, mends=is_minor and old)
    verdict.stated_day = old.stated_day
    # A new verdict gets the desk's word for its rating, unless the old one had one.
    verdict.label = old.label if is_minor or old.label else turn.model.words.get(old.rating)
    words, call = request_for(check, old, verdict, cause, note)
    publishes, before = turn.who == "root", views_of(world, check)
    if not turn.attempt(
            may_draft(turn), [*words, *["--publish"] * publishes],
            ["edit", {**call, "publish": publishes}],
            turn.is_smuggling() and [forged.verdict(old.wording.id, verdict.marker, [old.id])],
            is_foreseen=publishes):
        return
    edited = [(old, verdict), *[(old.wording, wording)] * (wording is not old.wording)]
    check.wordings += [wording] * (wording is not old.wording)
    check.drafts.append(verdict)
    check.pending = verdict
    if publishes:
        check.publish([verdict, *check.going_with(wording)], world.today())
    else:
        for views in zip(before, views_of(world, check)):
            edit_law.expect_unchanged(*views)
        approve(turn.by("root", "command"), check)
    check_law(before, views_of(world, check), edited, note, len(check.joined) > 1)
