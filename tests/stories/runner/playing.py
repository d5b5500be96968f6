# SPDX-License-Identifier: Apache-2.0
"""The loop that plays stories, and cutting a failure down to the steps that matter."""

import contextlib
import importlib
import itertools
import shutil
import tempfile

from stories.runner.area import Story, described
from stories.runner.script import Script
from stories.shared.world import World


def load(area):
    return importlib.import_module(f"stories.{area}.stage").Stage


def turns(stage, stories):
    """Shorter stories begin later."""
    length = max(len(story.steps) for story in stories)
    columns = [itertools.chain([None] * (length - len(story.steps)), stage.steps(story))
               for story in stories]
    for steps in zip(*columns):
        yield {story: step for story, step in zip(stories, steps) if step and not story.failures}


def play_in(world, stories, unseen, script):
    stage = load(world.options.area)(world, stories)
    for turn in filter(None, turns(stage, stories)):
        for story, step in turn.items():
            story.played.append(step)
            script.note(step)
        stage.play(turn)
        if due := [story for story in turn
                   if not story.failures and len(story.played) not in unseen[story.title]]:
            stage.look(due)
    if not all(story.failures for story in stories):
        stage.finish()


def play(batch, options, script=None):
    """Returns the failures. After an exception, each half of the batch is played alone."""
    area, script = load(options.area), script or Script()
    stories = [area.Story(title) for title in batch]
    for story in stories:
        if not area.is_possible(story):
            story.fail("runner", "the model has no such story")
            return story.failures
    world = World(tempfile.mkdtemp(dir=options.folder, prefix=""), options)
    try:
        with contextlib.closing(world), script.recording(world.folder, stories[0]):
            play_in(world, stories, batch, script)
    except Exception as error:
        halves = itertools.batched(batch.items(), (len(batch) + 1) // 2) if len(batch) > 1 else []
        if failures := [each for half in halves for each in play(dict(half), options)]:
            return failures
        stories[0].fail(*described(error))
    finally:
        if not options.keep:
            shutil.rmtree(world.folder)
    return [failure for story in stories for failure in story.failures]


def simpler(story, at):
    """The story without one step, and with the acts of that step in turn."""
    for step in story.steps[at:at + 1]:
        for other in [[], *[step.split("|")] * ("|" in step)]:
            if steps := [*story.steps[:at], *other, *story.steps[at + 1:]]:
                yield story.title_of(steps)


def cut_down(failure, options):
    """Returns the shortest story that fails in the same way, as commands for a shell."""
    def replay(title, script=None):
        return next((each for each in play({title: ()}, options, script)
                     if (each.surface, each.kind) == (failure.surface, failure.kind)), None)

    shortest, script = replay(failure.played), Script(is_on=True)
    for at in reversed(range(len(Story(failure.played).steps) if shortest else 0)):
        shortest = next(filter(None, map(replay, simpler(Story(shortest.played), at))), shortest)
    if not (shortest and (shortest := replay(shortest.played, script))):
        return f'"{failure.played}" does not always fail in this way. Look for a race.'
    return (f"# Cut down: play.py {options.area} --only '{shortest.played}'\n{script}\n"
            f"# Wrong: {shortest}")
