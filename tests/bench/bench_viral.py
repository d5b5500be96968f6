# SPDX-License-Identifier: Apache-2.0
"""What a viral claim costs a room: the median time of requests that no cache has.

    bench_viral.py      with ASSAY_BIN and ASSAYD_BIN"""

import statistics
import tempfile
import time

from driver import Node, new_desk
from integration.room.viral import add_ordinary_checks, add_viral_claim, requests_for

ROUNDS = 9


def time_ms(desk, request):
    """A node's first request loads its libraries, so another page goes first."""
    desk.run("search", "ferry")
    times = []
    for _ in range(ROUNDS):
        node = Node(desk, desk.configure("[http]", "listen = 127.0.0.1:0"))
        node.get("/search/?q=nothing")
        began = time.perf_counter()
        node.get(*request)
        times.append(1000 * (time.perf_counter() - began))
        node.end()
    return statistics.median(times)


def main():
    with tempfile.TemporaryDirectory() as folder:
        desk = new_desk(folder)
        desk.run("takedown", add_ordinary_checks(desk, 200)["c0"])
        plain = time_ms(desk, ["/"])
        claim = add_viral_claim(desk, 1)
        times = {name: time_ms(desk, request) for name, request in requests_for(claim).items()}
        began = time.perf_counter()
        desk.run("blackout", claim, "--words", "Sample Person")
        times["black-out"] = 1000 * (time.perf_counter() - began)
    for name, ms in times.items():
        print(f"{name:12}{ms:8.1f} ms")
    print(f"The front page takes {times['front page'] / plain:.1f} times as long as without "
          f"the claim ({plain:.1f} ms).")


if __name__ == "__main__":
    main()
