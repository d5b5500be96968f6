# SPDX-License-Identifier: Apache-2.0
"""What a viral claim costs a running room: the median time of requests that no
cache has. The front page takes turns with that of the same ledger without the claim.

    bench_viral.py      with ASSAY_BIN and ASSAYD_BIN"""

import statistics
import tempfile
import time

from driver import Node, new_desk
from integration.room.viral import add_ordinary_checks, add_partners, add_viral_claim, requests_for

ROUNDS = 15


def room_of(desk):
    desk.run("search", "ferry")
    return Node(desk, desk.configure("[http]", "listen = 127.0.0.1:0"))


def time_ms(work, *arguments):
    began = time.perf_counter()
    work(*arguments)
    return 1000 * (time.perf_counter() - began)


def request_ms(node, number, path, *rest):
    """The number makes the address new to the cache."""
    return time_ms(node.get, f"{path}{'&' if '?' in path else '?'}n={number}", *rest)


def main():
    with tempfile.TemporaryDirectory() as folder:
        desk = new_desk(folder)
        desk.run("takedown", add_ordinary_checks(desk, 200)["c0"])
        others = add_partners(desk, 1)
        plain = room_of(desk.copy("plain"))
        claim = add_viral_claim(desk, others, 1)
        viral = room_of(desk)
        turns = [(request_ms(plain, n, "/"), request_ms(viral, n, "/")) for n in range(ROUNDS)]
        without, with_claim = map(statistics.median, zip(*turns))
        times = {name: statistics.median(request_ms(viral, ROUNDS + n, *request)
                                         for n in range(ROUNDS))
                 for name, request in requests_for(claim).items()}
        plain.end()
        viral.end()
        times["black-out"] = time_ms(desk.run, "blackout", claim, "--words", "Sample Person")
    for name, ms in times.items():
        print(f"{name:12}{ms:8.1f} ms")
    print(f"The front page takes {with_claim / without:.1f} times as long as without "
          f"the claim ({without:.1f} ms).")


if __name__ == "__main__":
    main()
