# SPDX-License-Identifier: Apache-2.0
"""Plays the stories of an area, and compares what readers get with the area's model.

A story is a list of steps, such as "published: correct schedule cancel|hour". A first word
with a colon chooses how it begins. In "a|b", two nodes that are apart do one act each. The
steps desk.* change the desk's people or machines. AREA/stage.py has the other steps."""

import argparse
import collections
import concurrent.futures
import itertools
import pathlib
import shutil
import sys
import tempfile
import time

from stories.known import known_cause, known_titles
from stories.runner.choosing import batches, chosen
from stories.runner.playing import cut_down, load, play

AREAS = "alliance drafts history importing life newsroom three_desks website".split()


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("area", choices=AREAS)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--only", action="append", metavar="STORY", help="repeatable")
    choice.add_argument("--set", help="few, mixed, known, or another of the area's sets")
    choice.add_argument("--all", action="store_true", help="every story, in place of a sample")
    parser.add_argument("--sample", type=int, metavar="N", help="the size of each sample")
    parser.add_argument("--seed", type=int, default=1, help="chooses the samples")
    pace = parser.add_mutually_exclusive_group()
    pace.add_argument("--thorough", action="store_true", help="leave out no comparison")
    pace.add_argument("--quick", action="store_true",
                      help="make the slow comparisons only at the end, and none in Chromium")
    parser.add_argument("--jobs", type=int, metavar="N", help="processes that play at once")
    parser.add_argument("--cut", type=int, default=2, metavar="N", help="cut down N failures")
    parser.add_argument("--failures", metavar="FILE", help="write every failure to this file")
    parser.add_argument("--keep", action="store_true", help="keep the ledgers")
    options = parser.parse_args()
    if options.set and options.set not in (sets := [*load(options.area).sets, "mixed", "known"]):
        parser.error(f"The sets of {options.area} are: {', '.join(sets)}.")
    return options


def play_all(titles, options):
    jobs = options.jobs or load(options.area).jobs
    with concurrent.futures.ProcessPoolExecutor(jobs) as pool:
        found = (pool.map if jobs > 1 else map)(
            play, batches(titles, options), itertools.repeat(options))
        return [failure for failures in found for failure in failures]


def report(failures, options):
    """Gives the shortest story of each kind of failure, and cuts down the first few."""
    kinds = collections.defaultdict(list)
    for each in sorted(failures, key=lambda each: (len(each.played.split()), each)):
        kinds[each.kind].append(each)
    for kind, found in kinds.items():
        print(f'"{found[0].played}": {found[0]}\n    stories with "{kind}": '
              f"{len({each.title for each in found})}; on: "
              + ", ".join(sorted({each.surface for each in found})), flush=True)
    shortest = {found[0].played: found[0] for found in kinds.values()}
    for failure in list(shortest.values())[:options.cut]:
        print(f"\n{cut_down(failure, options)}\n", flush=True)


def judge(titles, failures, options):
    """Returns how many stories are wrong. One that is known to fail must do so."""
    causes = {each: known_cause(options.area, each) for each in failures}
    excused = {each.title: cause for each, cause in causes.items() if cause}
    unknown = [each for each, cause in causes.items() if not cause]
    mended = set(titles) & set(known_titles(options.area)) - {each.title for each in failures}
    for cause, count in collections.Counter(excused.values()).items():
        print(f"Known to fail ({count}): {cause}")
    for title in sorted(mended):
        print(f'"{title}" passes now. Remove it from known.py.')
    report(failures if options.only else unknown, options)
    return len(mended | {each.title for each in unknown})


def main():
    options, began = parse_options(), time.monotonic()
    load(options.area).prepare()
    titles = chosen(options)
    options.folder = pathlib.Path(tempfile.mkdtemp(prefix="assay-stories."))
    failures = play_all(titles, options)
    if options.failures:
        pathlib.Path(options.failures).write_text(
            "".join("\t".join(each) + "\n" for each in sorted(set(failures))), encoding="utf-8")
    wrong = judge(titles, failures, options)
    if options.keep or wrong and any(options.folder.iterdir()):
        print(f"The ledgers are in {options.folder}.")
    else:
        shutil.rmtree(options.folder)
    print(f"{wrong} of {len(titles)} stories are wrong "
          f"(seed {options.seed}; {time.monotonic() - began:.0f} s).")
    sys.exit(1 if wrong else 0)


if __name__ == "__main__":
    main()
