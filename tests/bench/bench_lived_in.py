# SPDX-License-Identifier: Apache-2.0
"""Prints the processor time of a desk's acts in two lived-in ledgers, and the ratio.

The two take turns after each act. Needs ASSAY_BIN, ASSAYD_BIN and Node."""

import argparse
import pathlib
import shutil
import tempfile

from lived_in.acts import STEPS, Acts, Cost, Job
from lived_in.ledgers import build

# The goals, for ten times the checks.
RATIO_MAX, WHOLE_RATIO_MAX, CHAINS_MAX = 2, 12, 10


def misses(small: Cost, large: Cost, chain_ms: float) -> str:
    found = []
    if large.ms > small.ms * (WHOLE_RATIO_MAX if large.job is Job.WHOLE else RATIO_MAX):
        found.append("ratio")
    if large.job is Job.DAILY and large.ms > CHAINS_MAX * chain_ms:
        found.append(f"{large.ms / chain_ms:.0f} chains")
    return ", ".join(found)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=7)
    parser.add_argument("--checks", type=int, nargs=2, default=[2000, 20000], help="each at least 400")
    parser.add_argument("--steps", nargs="*", choices=STEPS, default=STEPS)
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER",
                        help="where the ledgers stay for the next run; the acts change only copies")
    return parser.parse_args()


def prepare(options: argparse.Namespace, count: int, folder: pathlib.Path) -> Acts:
    if options.keep:
        kept = options.keep.resolve() / f"{count}-{options.seed}"
        build(kept, count, options.seed)
        shutil.copytree(kept, folder)
    build(folder, count, options.seed)
    return Acts(folder, options.seed)


def main() -> None:
    options = parse_options()
    with tempfile.TemporaryDirectory() as scratch:
        desks = [prepare(options, count, pathlib.Path(scratch, name))
                 for name, count in zip(("small", "large"), options.checks)]
        print("| act | {:,} checks, ms | {:,} checks, ms | ratio | misses |".format(*options.checks))
        print("| --- | ---: | ---: | ---: | --- |")
        chain_ms = 0.0
        for step in "baseline", *options.steps:
            for small, large in zip(*(getattr(desk, step)() for desk in desks), strict=True):
                chain_ms = chain_ms or large.ms
                print(f"| {small.act} | {small.ms:,.1f} | {large.ms:,.1f} | {large.ms / small.ms:.1f} | "
                      f"{misses(small, large, chain_ms)} |", flush=True)


if __name__ == "__main__":
    main()
