# SPDX-License-Identifier: Apache-2.0
"""An imported check, once from a sheet and once from a website, against a model of who had
the last word.

Cron imports after each act. Readers must then have the last word on each field, or the
change must wait for a reason, and be told. model.py has the acts:

    rating, reasons        the source changes the rating; with new reasons
    typo, number           it mends the claim; it changes the claim's number
    speaker, unname        it names another speaker; it names none
    link, unlink, move     it adds a link; it removes one; the article gets a new slug
    pull, return           the row says "Retracted" or the page is gone; it is back
    edit, rename           an editor corrects the rating and reasons; the speaker
    draft approve discard  a checker's edit waits; an editor decides
    retract takedown undo blackout erase
    import withdraw skip   the answer to each open question that takes it

A story that ends with a waiting change goes on with each way out. It ends early at an act that
is not possible, such as an answer without a question."""

import copy

from stories.runner.area import UPHEAVAL, Area, described, expect

from . import model
from .playing import Play
from .sources import Sheet, Website

ACTS = [*model.AT_SOURCE, *model.IN_ASSAY, *model.ANSWERS]
FEW = ["draft move approve", "draft reasons discard", "takedown rating undo", "edit typo",
       "edit reasons import", "edit number skip link", "rename speaker skip", "blackout rating",
       "blackout reasons skip typo", "unname rating import", "unlink skip number",
       "pull withdraw return import", "retract number", "erase move typo",
       "blackout pull withdraw return", "edit typo blackout", "draft speaker typo move",
       "draft retract reasons move", "edit rating takedown pull", "blackout speaker retract",
       "rename blackout move", "unlink skip edit rating", "retract number pull",
       "rating blackout", "pull draft blackout", "blackout reasons pull withdraw",
       "edit desk.restore typo", "edit typo desk.move", "edit rating desk.move",
       "blackout desk.move rating", "draft desk.move speaker typo", "takedown pull",
       "draft rating skip approve", "edit takedown rating skip undo", "retract rating move",
       "rename blackout rating", "rename blackout typo", "edit blackout typo",
       "edit number skip link desk.move", "unname number blackout speaker typo"]


def imagined(meant, act):
    after = copy.deepcopy(meant)
    after.do(act, ["conflict", "removed"])
    after.imagine_import()
    return after


def continued(story, meant, left):
    """The stories with up to so many further acts, and a way out."""
    acts = ACTS if left > 0 else model.WAYS_OUT if left == 0 and meant.waits else []
    for act in filter(meant.allows, acts):
        yield (*story, act)
        yield from continued((*story, act), imagined(meant, act), left - 1)


def random_story(chance):
    """Ways out are rarely possible, so they are preferred."""
    story, meant = (), model.Check()
    for _ in range(chance.randint(3, 6)):
        act = chance.choice([each for each in ACTS + 3 * model.WAYS_OUT if meant.allows(each)]
                            or [None])
        if act:
            story, meant = (*story, act), imagined(meant, act)
    return story


class Stage(Area):
    """Each story has ledgers of its own, but those that begin alike play these steps only once."""

    sets = {"few": FEW}
    upheavals = "restore", "move", "repair", "rotate", "leave"
    batch_size = 60
    sample_size = 30

    @staticmethod
    def titles(choice):
        stories = {*continued((), model.Check(), 3 if choice.is_all else 2),
                   *(random_story(choice.chance) for _ in range(choice.size))}
        return [" ".join(each) for each in sorted(stories)]

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.desks = [Sheet(world), Website(world)]
        self.plays = [Play(desk) for desk in self.desks]
        self.saved = {}  # By the steps that have led there.
        self.save(())

    def save(self, steps):
        self.at = steps
        if len(self.stories) > 1:
            self.saved[steps] = self.plays, [desk.save(len(self.saved)) for desk in self.desks]

    def restore(self, steps):
        if steps != self.at:
            self.plays, states = self.saved[steps]
            for desk, state in zip(self.desks, states):
                desk.restore(*state)
        self.plays, self.at = copy.deepcopy(self.plays), None

    def play(self, turn):
        for story in turn:
            if (steps := tuple(story.played)) not in self.saved:
                self.restore(steps[:-1])
                try:
                    self.act(steps[-1])
                except Exception as error:
                    story.fail(*described(error))
                else:
                    self.save(steps)

    def act(self, step):
        if not all(play.outcome for play in self.plays):
            return
        for desk, play in zip(self.desks, self.plays):
            play.outcome = None
            if step.startswith(UPHEAVAL):
                self.world.upheave(step.removeprefix(UPHEAVAL), desk, "ann")
            if step.startswith(UPHEAVAL) or play.act(desk, step):
                play.follow(desk)
        sheet, website = self.plays
        if sheet.outcome != website.outcome:
            expect(any(play.meant.lost_marks() == 2 for play in self.plays),
                   "the sheet and the website differ", sheet.outcome, website.outcome)
            sheet.outcome = None
