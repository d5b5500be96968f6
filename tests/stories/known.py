# SPDX-License-Identifier: Apache-2.0
"""The stories that fail because of a fault of the product. No model is loosened for them."""

import collections

from stories.runner.area import UPHEAVAL

# A story may fail only with this sign, and so may those that begin with it.
Known = collections.namedtuple("Known", "area cause sign titles")

KNOWN = [
    Known("drafts", "A black-out that misses the approval of a minor edit leaves no rating.",
          "has: [] instead of",
          ["published: minor blackout|approve", "published: mend mend minor blackout|approve"]),
    Known("drafts", "chain.json has an edit that missed a correction, though the desk is told "
          "that readers don't get it.", "/chain.json",
          ["published: minor+ blackout amend overrule|approve"]),
    Known("importing", "After a desk has moved, cron undoes an editor's correction if the source "
          "has mended the claim since.", "the desk's last word is undone", ["edit typo desk.move"]),
    Known("importing", "A desk that has moved takes its sheet for an old copy, so a rating that "
          "goes back to an earlier one waits.", "the bystander is held up",
          ["edit rating desk.move", "edit rating takedown desk.move"]),
    Known("importing", "After a desk has moved, a change of a blacked-out check waits.",
          "waits without a reason", ["blackout desk.move rating"]),
    Known("importing", "After a desk has moved, a row with a draft, a new speaker and a mended "
          "claim becomes a second check.", "the check is doubled", ["draft desk.move speaker typo"]),
    Known("importing", "Nobody is told that the source has pulled a check that is taken down.",
          "dropped in silence", ["pull takedown", "takedown pull", "edit rating takedown pull"]),
    Known("importing", "Nobody is told that the source of a blacked-out, withdrawn check is back.",
          "dropped in silence", ["blackout pull withdraw return"]),
    Known("importing", "A black-out erases what the source said before an edit, so any later "
          "change is a conflict.", "waits without a reason", ["rename blackout move"]),
    Known("importing", "A change that was skipped is asked about again when its obstacle is gone.",
          "nothing is left to sign", ["draft rating skip approve", "draft reasons skip approve",
                                      "edit takedown rating skip undo"]),
    Known("importing", "A sheet asks about a removed check with a new rating and address, and a "
          "website does not.", "the sheet and the website differ",
          ["retract rating move", "draft retract reasons move"]),
]


def known_titles(area):
    return [title for each in KNOWN if each.area == area for title in each.titles]


def begins_with(played, title):
    """Other upheavals may come between the steps."""
    steps = [step for step in played.split() if step in title or not step.startswith(UPHEAVAL)]
    return steps[:len(title.split())] == title.split()


def known_cause(area, failure):
    return next((each.cause for each in KNOWN if each.area == area and each.sign in str(failure)
                 and any(begins_with(failure.played, title) for title in each.titles)), None)
