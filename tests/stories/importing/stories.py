# SPDX-License-Identifier: Apache-2.0
"""Plays short stories of an imported check, once with a sheet and once with a website.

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

A story of up to --acts acts that ends with a waiting change goes on with each way out.
A story ends early at an act that is not possible, such as an answer without a question.

    stories.py [--few] [--acts 2] [--sample 30] [--seed 1] [--jobs 2]
    stories.py --only 'takedown rating undo'    also prints the commands
"""

import argparse
import copy
import pathlib
import random
import shutil
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor

import model
from playing import Play
from sources import Desk, Sheet, Website

ACTS = [*model.AT_SOURCE, *model.IN_ASSAY, *model.ANSWERS]
NAMED = 4  # Of the stories that are wrong in one way.
FEW = ["draft move approve", "draft reasons discard", "takedown rating undo", "edit typo",
       "edit reasons import", "edit number skip link", "rename speaker skip", "blackout rating",
       "blackout reasons skip typo", "unname rating import", "unlink skip number",
       "pull withdraw return import", "retract number", "erase move typo",
       "blackout pull withdraw return", "edit typo blackout", "draft speaker typo move",
       "draft retract reasons move", "edit rating takedown pull", "blackout speaker retract",
       "rename blackout move", "unlink skip edit rating", "retract number pull",
       "rating blackout", "pull draft blackout", "blackout reasons pull withdraw"]


def failure_of(desk, play, act):
    """The failure's kind and details, or None. play.outcome is None if the story ends."""
    play.outcome = None
    try:
        if play.act(desk, act):
            play.follow(desk)
    except model.Wrong as wrong:
        return f"{desk.name}: {wrong.args[0]}", wrong.args[1]
    except AssertionError as error:
        return f"{desk.name}: a command fails", str(error)
    return None


def failures_of(desks, plays, act):
    failures = [each for desk, play in zip(desks, plays) if (each := failure_of(desk, play, act))]
    outcomes = [play.outcome for play in plays]
    if not failures and outcomes[0] != outcomes[1]:
        if not any(play.meant.needs_redirect() for play in plays):
            return [("the sheet and the website differ", f"{outcomes[0]}\n    {outcomes[1]}")]
        plays[0].outcome = None
    return failures


def walk(desks, plays, stories, depth):
    """Plays stories that share their first acts, up to depth. Yields each with its failures."""
    acts = list(dict.fromkeys(story[depth] for story in stories if len(story) > depth))
    saved = [desk.save(depth) for desk in desks] if len(acts) > 1 else []
    for act in acts:
        for desk, state in zip(desks, saved):
            desk.restore(*state)
        branch = [story for story in stories if story[depth:depth + 1] == (act,)]
        after = copy.deepcopy(plays)
        failures = failures_of(desks, after, act)
        yield from ((story, branch[0][:depth + 1], failures) for story in branch if failures)
        if not failures and all(play.outcome for play in after):
            yield from walk(desks, after, branch, depth + 1)
    for state in saved:
        shutil.rmtree(state[0])


def wrong_among(stories):
    """Each wrong story, its acts up to the failure, and the failures."""
    with tempfile.TemporaryDirectory(prefix="assay-test.") as folder:
        desks = [kind(pathlib.Path(folder, kind.name)) for kind in (Sheet, Website)]
        plays = [Play(), Play()]
        for desk, play in zip(desks, plays):
            play.begin(desk)
        wrong = list(walk(desks, plays, stories, 0))
        for desk in desks:
            desk.site.shutdown()
            desk.site.server_close()
        return wrong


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


def chosen(options):
    if options.only or options.few:
        return [tuple(name.split()) for name in options.only or FEW]
    chance = random.Random(options.seed)
    return sorted({*continued((), model.Check(), options.acts),
                   *(random_story(chance) for _ in range(options.sample))})


def report(wrong):
    kinds = {}
    for _, acts, failures in wrong:
        for kind, details in failures:
            kinds.setdefault(kind, []).append((len(acts), " ".join(acts), details))
    for kind, cases in sorted(kinds.items()):
        for _, name, details in sorted(cases)[:NAMED]:
            print(f"{kind} ({len(cases)}), as in '{name}'\n    {details.strip()}".strip())


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--few", action="store_true")
    parser.add_argument("--only", action="append")
    parser.add_argument("--acts", type=int, default=2)
    parser.add_argument("--sample", type=int, default=30)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--jobs", type=int, default=2)
    options = parser.parse_args()
    stories, Desk.is_told = chosen(options), bool(options.only)
    groups = [[story for story in stories if story[0] == act] for act in ACTS]
    with ProcessPoolExecutor(options.jobs) as pool:
        found = (map if options.only else pool.map)(wrong_among, filter(None, groups))
        wrong = [each for group in found for each in group]
    report(wrong)
    print(f"{len(wrong)} of {len(stories)} stories are wrong")
    sys.exit(1 if wrong else 0)


if __name__ == "__main__":
    main()
