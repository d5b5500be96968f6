# SPDX-License-Identifier: Apache-2.0
"""What an area gives the runner: its stories, its acts, and a comparison with its model."""

import collections
import pathlib
import re
import traceback

UPHEAVAL = "desk."
STORIES = str(pathlib.Path(__file__).resolve().parents[1])


class Fault(Exception):
    """Ends a story. Its first argument names the kind of fault."""


def expect(condition, kind, *details):
    if not condition:
        raise Fault(kind, *details)


def described(error):
    """The surface, kind and detail of an exception. A kind has nothing that differs by run."""
    frames = [each for each in traceback.extract_tb(error.__traceback__)
              if each.filename.startswith(STORIES) and each.name != "expect"]
    place = f"{pathlib.Path(frames[-1].filename).stem}.{frames[-1].name}"
    if isinstance(error, Fault):
        return place, error.args[0], " ".join(map(str, error.args[1:]))
    if isinstance(error, AssertionError):
        kind = re.match(r"(?:(?!\w+1\w{9})[^:{\[/])*", str(error))[0]
        return place, kind.strip(), str(error).removeprefix(kind).lstrip(": ")
    return place, type(error).__name__, "".join(traceback.format_exception(error, limit=-4))


class Failure(collections.namedtuple("Failure", "title played surface kind detail")):
    """played is the story up to the step that has failed."""

    def __str__(self):
        return f"{self.surface}: {self.kind}: {self.detail:.1500}".removesuffix(": ")


class Story:
    def __init__(self, title):
        self.title, self.steps = title, title.split()
        self.opening = self.steps.pop(0)[:-1] if title.partition(" ")[0].endswith(":") else ""
        self.played = []
        self.failures = []

    def title_of(self, steps):
        return " ".join([*[f"{self.opening}:"] * bool(self.opening), *steps])

    def fail(self, surface, kind, detail=""):
        """The comparison goes on, but no further step is played."""
        self.failures.append(Failure(self.title, self.title_of(self.played), surface, kind,
                                     " ".join(str(detail).split())))


class Area:
    """Plays some stories in one world. Its constructor sets up their beginning."""

    Story = Story
    sets = {}  # Lists of stories, by name.
    upheavals = ()  # Those of shared/upheavals.py that its model knows.
    batch_size = 1  # So many stories can share a world.
    sample_size = 1
    jobs = 2

    @staticmethod
    def prepare():
        """Once for a run."""

    @staticmethod
    def titles(choice):
        """Its usual stories. choice draws their samples."""
        raise NotImplementedError

    @staticmethod
    def is_possible(story):
        """Whether the model can judge it. In most areas, a step that doesn't fit does nothing."""
        return True

    def __init__(self, world, stories):
        self.world, self.stories = world, stories

    def steps(self, story):
        """An area may draw them one by one."""
        return story.steps

    def play(self, turn):
        """turn has the next step of each story."""
        step = next(iter(turn.values()))
        if step.startswith(UPHEAVAL):
            self.upheave(step.removeprefix(UPHEAVAL))
        else:
            self.act(turn if self.batch_size > 1 else step)

    def act(self, step):
        """Where stories share a world, it gets the whole turn."""
        raise NotImplementedError

    def upheave(self, name):
        self.world.upheave(name, self.desk)

    def look(self, stories):
        """Compares every surface with the model. The runner leaves this out where another story
        has begun with the same steps, so later steps must not depend on it."""

    def finish(self):
        """After the last step."""
