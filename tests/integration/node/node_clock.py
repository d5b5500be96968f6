# SPDX-License-Identifier: Apache-2.0
"""Nodes whose wall clock jumps by years, ahead and back, while they exchange
records: nothing that they do for each other depends on it."""

import json
import subprocess
import sys

from driver import Clock, check, main, new_ledger

YEAR_S = 365 * 86400

# Where the clock is set, in seconds from the right time: far ahead, before
# 1970, the right time, and to and fro.
JUMPS = (10 * YEAR_S, -80 * YEAR_S, 0, 100 * YEAR_S, -5 * YEAR_S, 3600, 0)

# What some records, connections and a sanitizer take; a list that is only
# cleared when a time comes, or a timer that rings for ever, takes more.
GROWTH_MAX_KB = 24 * 1024


def received(ledger, count):
    """When a ledger says that it received each of its records, in order."""
    with subprocess.Popen(
            ledger.command("--json", "follow", "--after", "0"),
            stdout=subprocess.PIPE, text=True) as follower:
        times = [json.loads(follower.stdout.readline())["received"]
                 for _ in range(count)]
        follower.kill()
    return times


def memory(node, what):
    with open(f"/proc/{node.process.pid}/status", encoding="ascii") as file:
        for line in file:
            if line.startswith(what + ":"):
                return int(line.split()[1])
    return 0


def a_clock_that_jumps_harms_nobody(folder, start):
    """Of three nodes in a row, the first one's and the middle one's clocks
    jump, each on its own; all three write."""
    ledgers = [new_ledger(folder, name) for name in "abc"]
    clocks = [Clock(folder, f"{name}.clock") for name in "abc"]
    teams = [ledger.new_team("Desk" + ledger.path.name) for ledger in ledgers]
    nodes = []
    for ledger, clock in zip(ledgers, clocks):
        ledger.trust(*teams)
        peer = ("--peer", nodes[-1].address()) if nodes else ()
        nodes.append(start(ledger, "--allow", "open", *peer, env=clock.env))
    count = len(nodes)
    for node in nodes:
        node.wait_for_records(count)
    before = [memory(node, "VmRSS") for node in nodes]
    for number, ahead_s in enumerate(JUMPS):
        clocks[0].jump(ahead_s)
        clocks[1].jump(JUMPS[-number])  # The others backwards.
        for ledger, clock in zip(ledgers, clocks):
            ledger.add_claim(f"{ledger.path.name} {number}", env=clock.env)
            count += 1
        for node in nodes:
            node.wait_for_records(count)
    for node, was in zip(nodes, before):
        growth = memory(node, "VmHWM") - was
        check(growth <= GROWTH_MAX_KB, f"it has grown by {growth} KB")
    jumped = nodes[0].wait("clock-jumped", to="ahead")
    check(abs(int(jumped["seconds"]) - JUMPS[0]) < 3600, jumped)
    nodes[0].wait("clock-jumped", to="back")
    held = [ledger.claims() for ledger in ledgers]
    check(held[0] == held[1] == held[2], "they do not hold the same")
    for ledger in ledgers:
        times = received(ledger, count)
        check(times == sorted(times), f"{ledger}: {times}")
    for node in nodes:
        told = [line for line in node.drained() if "event=peer-closed" in line]
        check(not told, told)
    for node in reversed(nodes):
        node.end()
    for ledger in ledgers:
        ledger.run("check")


if __name__ == "__main__":
    sys.exit(main([a_clock_that_jumps_harms_nobody]))
