# SPDX-License-Identifier: Apache-2.0
"""Flips bits of a database, and repairs it with a peer's help.

Usage: flips.py [TIMES=6] [BITS AT A TIME=1]
"""

import collections
import random
import sys

from driver import check, main
from integration.faults.ledgers import database, desk_with_claims, records

TIMES = int(sys.argv[1]) if len(sys.argv) > 1 else 6
BITS = int(sys.argv[2]) if len(sys.argv) > 2 else 1
PAGE = 4096


def flip(ledger, draw):
    """Every third bit is in the head of a page, where it does most harm."""
    data = bytearray(database(ledger).read_bytes())
    for _ in range(BITS):
        at = draw.randrange(0, len(data), PAGE)
        at += draw.randrange(draw.choice((160, PAGE, PAGE)))
        data[at] ^= 1 << draw.randrange(8)
    database(ledger).write_bytes(data)
    return at


def outcome(ledger, address, before, claim):
    found = ledger.attempt("check", errors="replace")
    check(found.returncode in (0, 1, 4) and found.stdout + found.stderr, found)
    check(found.returncode != 0 or set(records(ledger)) == before,
          "check overlooks a loss")
    done = ledger.attempt("check", "--repair", "--from", address, errors="replace")
    if done.returncode == 4 and done.stderr:
        return "refused: " + done.stderr.replace(str(ledger), "DIR")[:70]
    check(done.returncode in (0, 1), done)
    ledger.run("check")
    if set(records(ledger)) != before:
        check(done.returncode == 1, f"the repair hides a loss: {done}")
        return "with losses that were named"
    check("It is open." in ledger.run("chain", claim), "a verdict is hidden")
    return "all back" + (", with a warning" if done.returncode else "")


def every_record_comes_back_or_is_named(folder, start):
    sound = desk_with_claims(folder, "desk", 60)
    claim = sound.add_claim("The tunnel is closed.")
    sound.run("verdict", "add", claim, "--rating", "false", "--rationale",
              "It is open.")
    before = set(records(sound))
    peer = start(sound.copy("peer"), "--allow", "open")
    outcomes = collections.Counter()
    for seed in range(TIMES):
        ledger = sound.copy("work")
        at = flip(ledger, random.Random(seed))
        try:
            outcomes[outcome(ledger, peer.address(), before, claim)] += 1
        except AssertionError as why:
            print(f"seed {seed}, byte {at}: {why}", flush=True)
            outcomes["faults"] += 1
    print(f"{TIMES} times {BITS} flipped: {dict(outcomes)}")
    check(outcomes["faults"] == 0, "see above")
    check(outcomes["all back"] + outcomes["all back, with a warning"] > 0,
          "nothing was repaired")


main([every_record_comes_back_or_is_named])
