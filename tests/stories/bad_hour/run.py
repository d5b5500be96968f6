# SPDX-License-Identifier: Apache-2.0
"""A bad hour: desks write while networks, nodes and disks fail. Afterwards the
nodes must come to agree without help. The seed fixes the faults; what a desk can
work on also depends on what has reached it. A slow machine does the same steps,
and takes longer."""

import argparse
import pathlib
import sys
import time
from random import Random

import outcome
from driver import RELEASED, check, same
from driver.router import enter
from network import Network
from troubles import Troubles
from work import Work

STEP_S = 2
TROUBLE_EVERY_STEPS = 5
TROUBLE_STEPS_MAX = 45  # Long enough for connections to time out.

# A node may rest for five minutes before it dials again.
SETTLE_S = 720


def say(text):
    print(time.strftime("%H:%M:%S"), text)


def read_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--nodes", type=int, default=40)
    parser.add_argument("--minutes", type=int, default=60)
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER",
                        help="a new folder for the nodes' ledgers and logs")
    options = parser.parse_args()
    if not 3 <= options.nodes <= 250 or options.minutes < 1:
        parser.error("give 3 to 250 nodes, and at least one minute")
    if options.keep and options.keep.exists():
        parser.error(f"{options.keep} exists already")
    if not RELEASED:
        parser.error("set RELEASED_DIR, RELEASED_ASSAY and RELEASED_ASSAYD")
    return options


def read_removed(network, work, random):
    """Even among the faults, a node that holds a removal obeys it."""
    machine = random.choice(network.machines)
    if work.removed() and machine.node and not machine.is_full:
        claim = random.choice(work.removed())
        if machine.ledger.has_record(claim.removal):
            same(list(outcome.shown_words(machine, claim)), [])


def play(network, work, memory, options):
    random, reader = Random(f"troubles {options.seed}"), Random(f"reader {options.seed}")
    troubles = Troubles(network, work, random)
    steps = options.minutes * 60 // STEP_S
    began = time.monotonic()
    for step in range(steps):
        troubles.look_at_nodes()
        if step % TROUBLE_EVERY_STEPS == 0:
            length = random.randint(1, min(TROUBLE_STEPS_MAX, steps // 4))
            say(f"step {step}: {troubles.begin(min(step + length, steps - 1))}")
        work.act()
        read_removed(network, work, reader)
        memory.sample()
        troubles.end(step)
        time.sleep(max(0, began + (step + 1) * STEP_S - time.monotonic()))
    say(f"faults: {dict(troubles.counts)}")
    say(f"work: {dict(work.counts)}")


def report(name, problems):
    say(f"{'FAILED' if problems else 'ok'}: {name}")
    for problem in problems[:20]:
        print(f"    {problem}")
    return not problems


def judge(network, work, memory):
    deadline = time.monotonic() + SETTLE_S
    results = []
    for name, find in (("no record is lost", outcome.lost_records),
                       ("all have the same standings", outcome.different_standings),
                       ("nothing removed is back", outcome.returned_words)):
        while time.monotonic() < deadline and (first := next(find(network.machines, work), None)):
            say(f"waiting: {first:.600}")
            time.sleep(STEP_S + len(network.machines) / 4)
        is_late = time.monotonic() >= deadline
        results.append(report(name, list(find(network.machines, work)) if is_late else []))
    kept, gone = (sum(part == "record" for part, _ in some)
                  for some in (work.acknowledged, work.written_off))
    say(f"{kept} acknowledged records, and {gone} more that only a destroyed disk held")
    say(f"KiB in each quarter: {memory.quarters()}")
    check(work.removed(), "Nothing was removed. Run it for longer.")
    return all([*results, report("memory is flat", list(memory.growth()))])


def main():
    options = read_options()
    enter()
    say(f"seed {options.seed}, {options.nodes} nodes, {options.minutes} minutes")
    network = Network(options.nodes, Random(options.seed))
    work = Work(network.desks, Random(f"work {options.seed}"))
    memory = outcome.Memory(network.machines)
    try:
        play(network, work, memory, options)
        has_passed = judge(network, work, memory)
        for machine in network.machines:
            machine.node.end()
            machine.ledger.run("check")
        say("ok: every node stops cleanly, and every ledger passes assay check")
    finally:
        if options.keep:
            network.save(options.keep)
    return 0 if has_passed else 1


sys.exit(main())
