# SPDX-License-Identifier: Apache-2.0
"""What a viral claim costs a running room: the median time of requests that no
cache has. The front page takes turns with that of the same ledger without the claim.

    bench_viral.py      with ASSAY_BIN and ASSAYD_BIN"""

import itertools
import statistics
import tempfile
import time

from driver import Node, new_desk
from integration.room.viral import add_ordinary_checks, add_partners, add_viral_claim, requests_for

ROUNDS = 41
# The sources and verdicts of the other checks on the front page.
NEIGHBOURS = (1, 1), (10, 4)


def room_of(desk):
    desk.run("search", "ferry")
    return Node(desk, desk.configure("[http]", "listen = 127.0.0.1:0",
                                     "requests-per-second = 10000"))


def time_ms(work, *arguments):
    began = time.perf_counter()
    work(*arguments)
    return 1000 * (time.perf_counter() - began)


def request_ms(node, number, path, *rest):
    """The number makes the address new to the cache."""
    return time_ms(node.get, f"{path}{'&' if '?' in path else '?'}n={number}", *rest)


def add_neighbours(desk, others, sources, verdicts):
    claims = list(add_ordinary_checks(desk, 40, sources).values())
    others.run("import", desk.export())
    for claim, i in itertools.product(claims, range(verdicts - 1)):
        others.by(f"desk{i}", "verdict", "add", claim, "--rating=false", "--rationale=No.")
    desk.run("import", others.export())
    desk.run("takedown", claims[0])


def measure(folder, sources, verdicts):
    desk = new_desk(folder)
    others = add_partners(desk, 1)
    add_neighbours(desk, others, sources, verdicts)
    plain = room_of(desk.copy("plain"))
    claim = add_viral_claim(desk, others, 1)
    viral = room_of(desk)
    turns = [(request_ms(plain, n, "/"), request_ms(viral, n, "/")) for n in range(ROUNDS)]
    without, with_claim = map(statistics.median, zip(*turns))
    print(f"Among checks with {sources} source(s) and {verdicts} verdict(s), the front page takes "
          f"{with_claim:.1f} ms with the claim and {without:.1f} ms without: "
          f"{with_claim / without:.1f} times as long.")
    times = {name: statistics.median(request_ms(viral, ROUNDS + n, *request) for n in range(9))
             for name, request in requests_for(claim).items()}
    plain.end()
    viral.end()
    times["black-out"] = time_ms(desk.run, "blackout", claim, "--words", "Sample Person")
    return times


def main():
    for sources, verdicts in NEIGHBOURS:
        with tempfile.TemporaryDirectory() as folder:
            times = measure(folder, sources, verdicts)
    for name, ms in times.items():
        print(f"{name:12}{ms:8.1f} ms")


if __name__ == "__main__":
    main()
