# SPDX-License-Identifier: Apache-2.0
"""Up to three acts (model.py) of three partners. In all three rooms, each rating must stay with
its desk and its statement. After "twins:", the two first claims have the same words."""

from stories.runner.area import UPHEAVAL
from stories.shared.javascript import misjudged
from stories.shared.reading import first

from . import model
from .playing import Desks
from .surfaces import Surfaces

FEW = ["twins: valley.join.b", "harbor.translate.a harbor.mend.a", "valley.rate.a harbor.mend.a",
       "harbor.translate.a harbor.number.a", "harbor.join.a valley.rating.b",
       "harbor.join.a harbor.apart.a", "coast.join.a harbor.retract.a",
       "coast.borrow.a harbor.reasons.a", "coast.borrow.a harbor.speaker.a",
       "coast.borrow.a harbor.rating.a", "coast.borrow.a harbor.takedown.a",
       "harbor.join.a valley.blackout.b", "harbor.join.a valley.retract.b",
       "harbor.join.a valley.mend.b", "coast.borrow.a harbor.number.a",
       "coast.rate.a harbor.blackout.a", "coast.translate.a harbor.rating.a",
       "coast.translate.a coast.borrow.a harbor.mend.a", "harbor.join.a valley.speaker.b",
       "coast.rate.a harbor.blackout.a harbor.mend.a", "coast.borrow.a harbor.blackout.a",
       "coast.rate.a coast.retract.a", "twins: coast.join.a valley.borrow.a harbor.mend.a",
       "twins: harbor.join.a harbor.mend.a harbor.apart.a", "harbor.translate.a coast.apart.a",
       "coast.apart.a coast.borrow.a", "valley.translate.a coast.borrow.b",
       "coast.translate.a coast.apart.a",
       "valley.rate.a harbor.date.a", "harbor.number.a harbor.rating.a",
       "coast.rate.a desk.restore harbor.rating.a"]


def next_acts(acts):
    world = model.World(False)
    for act in acts:
        world.do(*act.split("."))
    return world.acts()


def titles(length, acts=()):
    """The claims a and b mirror each other, so every story begins with a. Twins differ from
    other claims only once they are joined."""
    if len(acts) < length:
        for act in next_acts(acts):
            if acts or act.endswith(".a"):
                yield from titles(length, (*acts, act))
        return
    yield " ".join(acts)
    if any(act.endswith(("join.a", "join.b")) for act in acts):
        yield " ".join(["twins:", *acts])


def is_connected(title):
    return any(act.split(".")[1] in model.CONNECTIONS for act in title.split()[-3:-1])


class Stage(Desks):
    sets = {"few": FEW}
    upheavals = "restore", "repair", "rotate"
    batch_size = 16  # A feed has 50 checks, and a story up to three.
    sample_size = 300

    @staticmethod
    def titles(choice):
        """The sample spends no time on desks that have nothing to do with each other."""
        return [*titles(1), *titles(2),
                *choice.sample([each for each in titles(3) if choice.is_all or is_connected(each)])]

    @staticmethod
    def is_possible(story):
        acts = [step for step in story.steps if not step.startswith(UPHEAVAL)]
        return len(acts) <= 3 and all(act in next_acts(acts[:at]) for at, act in enumerate(acts))

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.pages = {}  # The story and page by name, for the browser.
        for desk in self.desks.values():
            world.serve(desk)
        self.rooms = [Surfaces(name, self) for name in model.DESKS]

    def play(self, turn):
        super().play(turn)
        for room in self.rooms:
            room.follow()

    def look(self, stories):
        for room in self.rooms:
            room.look(stories)

    def finish(self):
        if not self.world.options.quick:
            pages = [page for _, page in self.pages.values()]
            for name, found in misjudged(self.rooms[0], pages).items():
                self.pages[name][0].fail("browser's verifier", "objects: " + first(
                    r'"code":"(.*?)"', found), f"at {name}: {found}")
