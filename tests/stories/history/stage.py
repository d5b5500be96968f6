# SPDX-License-Identifier: Apache-2.0
"""Up to three everyday acts (acts.py) on one check, against a model of what the desk last meant.

Only the last step can have two acts on nodes that are apart. It is seen in both orders of
arrival."""

import itertools

from stories.runner.area import UPHEAVAL
from stories.shared.world import carry

from . import model
from .acts import ACTS, COMPANY, TOGETHER
from .playing import Desks
from .surfaces import Surfaces

FEW = ["speaker", "mend-claim reverse", "borrow reword retract", "mend-claim import",
       "blackout reverse", "takedown undo", "mend-claim|reverse", "reword|reverse",
       "retract|mend-reasons", "edit-source|withdraw-source", "blackout|mend-reasons",
       "reword retract blackout", "reword mend-reasons|retract", "retract reword|reword",
       "speaker retract blackout", "place blackout|mend-reasons", "reverse update",
       "reverse retract", "reverse go-back", "split correct-part", "split takedown",
       "split hide unhide", "split erase", "reword takedown-verdict", "speaker|withdraw",
       "retract mend-claim|reverse", "update borrow go-back", "update reverse go-back",
       "reverse retract erase", "edit-source import reword", "speaker speaker import",
       "borrow withdraw-source import",
       "blackout desk.move reverse"]


def matters(acts, check, act):
    """Whether an act is played after others, which have left this check."""
    if any({act, other} & set(COMPANY) and act not in COMPANY.get(other, ())
           and other not in COMPANY.get(act, ()) for other in acts):
        return False
    if act == "go-back" and not set(acts) & (model.EDITS | {"place", "blackout"}):
        return False  # With one version, it writes what "retract" does.
    if check.covered and act not in ("undo", "unhide", "reverse"):
        return False  # An edit that repeats the reasons publishes them anew.
    is_new = act in COMPANY or check.is_erased
    return not is_new or model.applies(check, act) != model.CANNOT


def sequences(length):
    """Yields (acts, check) for the sequences in which every act can apply."""
    if length == 0:
        yield [], model.FIRST
        return
    for acts, check in sequences(length - 1):
        for act in ACTS:
            if matters(acts, check, act) and model.applies(check, act) != model.CANNOT:
                yield [*acts, act], model.after(check, act, length - 1)


def titles(length, chance):
    """An act that can't apply comes only last, since it must change nothing."""
    for acts, check in sequences(length - 1):
        yield from (" ".join([*acts, act]) for act in ACTS if matters(acts, check, act))
    for acts, check in sequences(length - 2) if length > 1 else []:
        able = [act for act in ACTS if act not in TOGETHER and not check.covered
                and matters(acts, check, act) and model.applies(check, act) != model.CANNOT]
        for one, other in itertools.combinations_with_replacement(able, 2):
            if not matters([*acts, one], check, other) or one == other == "correct-part":
                continue
            # A sheet is always imported on the server, which is the first node.
            pairs = sorted(pair for pair in {(one, other), (other, one)} if pair[1] != "import")
            # After a first act, chance decides which node does which.
            for pair in [chance.choice(pairs)] if acts and pairs else pairs:
                yield " ".join([*acts, "|".join(pair)])


class Stage(Desks):
    sets = {"few": FEW}
    upheavals = "restore", "move", "repair", "rotate"
    batch_size = 40  # A feed has 50 checks.
    sample_size = 300

    @staticmethod
    def titles(choice):
        short = [*titles(1, choice.chance), *titles(2, choice.chance)]
        return short + choice.sample(list(titles(3, choice.chance)))

    @staticmethod
    def is_possible(story):
        acts = [act for step in story.steps if not step.startswith(UPHEAVAL)
                for act in step.split("|")]
        return len(acts) <= 3 and set(acts) <= set(ACTS) and "|" not in "".join(story.steps[:-1])

    def look(self, stories):
        ends = []
        if not self.laptop:
            carry(self.desk, self.partner)
        for desk, partner in self.ends:
            self.world.serve(desk)
            Surfaces(desk, stories).look(partner)
            desk.node.kill()
            ends.append([story.check for story in stories])
        for story, one, other in zip(stories, ends[0], ends[-1]):
            if one != other:
                story.fail("page", "depends on the order of arrival")
