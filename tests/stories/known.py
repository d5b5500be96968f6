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
