# SPDX-License-Identifier: Apache-2.0
"""Weeks of a desk whose people misbehave, against a model of who may do and see what.

A step is an action, perhaps with a role, a way and a number (turn.py), as in "drop.checker.raw".
A story that is only a seed, such as "7:", draws its steps."""

import contextlib
import functools
import random
import shutil
import tempfile

from stories.newsroom import fixed
from stories.newsroom.audit import audit, check_leftovers
from stories.newsroom.founding import found
from stories.newsroom.model import ROLES, Model
from stories.newsroom.tables import load_actions
from stories.newsroom.turn import ACTIONS, WAYS, Step, Week
from stories.newsroom.world import Newsroom
from stories.runner.area import Area
from stories.shared.world import World

STEPS = 14
OPENINGS = ("add approve", "add approve partner_judges", "add approve add", "add schedule",
            "take_in", "take_in add approve")


def parse_step(text):
    name, *words = text.split(".")
    step = Step(name, ACTIONS[name].usual[0], "command", 0)
    for word in words:
        if word in ROLES:
            step = step._replace(who=word)
        elif word in WAYS:
            step = step._replace(way=word)
        else:
            step = step._replace(number=int(word))
    return step


def random_steps(seed, model):
    """Each step is drawn from what can be done after the one before. Each week
    lacks some actions, so that the others meet more often."""
    chance = random.Random(seed)
    names = [name for name, each in sorted(ACTIONS.items())
             if each.weight > 3 or chance.random() < 0.6]

    def step(name, is_usual):
        roles = ACTIONS[name].usual if is_usual else ROLES
        ways = ("command", "command", "desk", "desk", "node") if is_usual else WAYS
        return f"{name}.{chance.choice(roles)}.{chance.choice(ways)}.{chance.randrange(1000)}"

    def weight(name):
        fits = ACTIONS[name].fits
        return ACTIONS[name].weight if not fits or any(map(fits, model.checks)) else 0

    for name in [*chance.choice(OPENINGS).split(), "back_up"]:
        yield step(name, True)
    for _ in range(STEPS):
        name, = chance.choices(names, list(map(weight, names)))
        yield step(name, chance.random() < 0.5)
    if chance.random() < 0.15:
        yield step("witness", True)


@functools.cache
def founded(folder):
    """Each process founds the desks once, and each week gets a copy."""
    load_actions()
    with contextlib.closing(World(tempfile.mkdtemp(dir=folder, prefix="founded."))) as world:
        found(newsroom := Newsroom(world))
    return newsroom


class Stage(Area):
    sets = {name: [" ".join(week.split()) for week in weeks.values()] for name, weeks in (
        ("guards", fixed.GUARDS), ("rare", fixed.RARE), ("found", fixed.FOUND))}
    sample_size = 10
    jobs = 1

    @staticmethod
    def titles(choice):
        return choice.seeded()

    def __init__(self, world, stories):
        super().__init__(world, stories)
        original = founded(world.options.folder)
        shutil.copytree(original.folder, world.folder, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("*.sock", "*.ready", "clock"))
        self.week = Week(Newsroom(world), Model())
        self.week.world.open(original)

    def steps(self, story):
        return story.steps or random_steps(int(story.opening), self.week.model)

    def act(self, step):
        self.week.play(parse_step(step))

    def look(self, _):
        """Each step ends with the laws and both rooms. The audit takes several times as long."""
        if self.world.options.thorough:
            audit(self.week.world, self.week.model)

    def finish(self):
        audit(self.week.world, self.week.model)
        check_leftovers(self.week.world, self.week.model)
