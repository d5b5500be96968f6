# SPDX-License-Identifier: Apache-2.0
"""Chooses the stories of a run, and which of them share a world."""

import collections
import itertools
import random

from stories.known import known_titles
from stories.runner.area import UPHEAVAL, Story
from stories.runner.playing import load

MIXED_SAMPLE = 30


class Choice:
    def __init__(self, options, size):
        self.chance, self.seed, self.is_all = random.Random(options.seed), options.seed, options.all
        self.size = size if options.sample is None else options.sample

    def sample(self, titles):
        return titles if self.is_all else self.chance.sample(titles, min(self.size, len(titles)))

    def seeded(self):
        """For areas that draw their steps while they play."""
        return [f"{seed}:" for seed in range(self.seed, self.seed + self.size)]


def mixed(area):
    """The area's few stories, with each upheaval after each step on one node."""
    stories = [Story(title) for title in area.sets.get("few", []) if UPHEAVAL not in title]
    return [story.title_of([*story.steps[:at], UPHEAVAL + name, *story.steps[at:]])
            for story in stories for name in area.upheavals
            for at in range(1, len(story.steps) + 1) if "|" not in story.steps[at - 1]]


def chosen(options):
    area = load(options.area)
    sets = {**area.sets, "known": known_titles(options.area),
            "mixed": [title for title in Choice(options, MIXED_SAMPLE).sample(mixed(area))
                      if area.is_possible(Story(title))]}
    titles = options.only or (sets[options.set] if options.set else [
        *area.titles(Choice(options, area.sample_size)), *sets["mixed"], *sets["known"]])
    return list(dict.fromkeys(titles))


def shape(title):
    """Stories of one world end together, and all go through its upheavals and partings."""
    return tuple((at, "|" if "|" in step else step) for at, step in enumerate(title.split()[::-1])
                 if "|" in step or step.startswith(UPHEAVAL))


def batches(titles, options):
    """Each gives, by title, the numbers of the steps after which it is not compared."""
    seen, groups = set(titles), collections.defaultdict(list)
    for story in map(Story, titles):
        beginnings = {count: story.title_of(story.steps[:count])
                      for count in range(1, len(story.steps)) if not options.thorough}
        groups[shape(story.title)].append((story.title, {
            count for count, each in beginnings.items() if each in seen or options.quick}))
        seen.update(beginnings.values())
    return [dict(batch) for group in groups.values()
            for batch in itertools.batched(group, load(options.area).batch_size)]
