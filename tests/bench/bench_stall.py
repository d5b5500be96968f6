# SPDX-License-Identifier: Apache-2.0
"""What other requests cost while 64 clients ask for a viral claim's page, proof and
search at ever new addresses, and leave after half a second. No cache has any of them.

    bench_stall.py      with ASSAY_BIN and ASSAYD_BIN"""

import itertools
import multiprocessing
import re
import socket
import tempfile
import time
from pathlib import Path

from bench.bench_viral import request_ms, time_ms
from driver import Node, new_desk, new_ledger, until
from integration.room.viral import add_ordinary_checks, add_partners, add_viral_claim

CLIENTS, STAY_S, ROUNDS = 64, 0.5, 400
NUMBERS = itertools.count()


def crowd(address, claim):
    paths = itertools.cycle((f"/claim/{claim}/?", f"/api/v1/claims/{claim}/proof?", "/search/?q=bridge&"))
    host, port = address.split(":")
    for turn in itertools.count():
        links = [socket.create_connection((host, int(port))) for _ in range(CLIENTS)]
        for at, (link, path) in enumerate(zip(links, paths)):
            link.sendall(f"GET {path}c={turn}-{at} HTTP/1.1\r\nHost: {address}\r\n\r\n".encode())
        time.sleep(STAY_S)
        for link in links:
            link.close()


def p99_ms(node, path):
    times = []
    for number in itertools.islice(NUMBERS, ROUNDS):
        times.append(request_ms(node, number, path))
        time.sleep(0.01)
    return sorted(times)[int(0.99 * ROUNDS)]


def reach_partner(desk, partner):
    claim = desk.add_claim(f"Rumour {next(NUMBERS)} is new.")
    until(lambda: partner.has_record(claim), "the claim arrives")


def figures(node, small, partner):
    return {"another check, p99": p99_ms(node, f"/claim/{small}/"), "/health, p99": p99_ms(node, "/health"),
            "a save reaches a peer": time_ms(reach_partner, node.ledger, partner)}


def main(folder):
    desk = new_desk(folder)
    small = add_ordinary_checks(desk, 12, 10)["c0"]
    claim = add_viral_claim(desk, add_partners(desk, 1), 1)
    desk.run("search", "bridge")
    node = Node(desk, "--allow=open", desk.configure("[http]", "listen = 127.0.0.1:0",
                                                     "requests-per-second = 10000"))
    partner = new_ledger(folder, "partner").trust(desk.team)
    peer = Node(partner, "--peer", node.address())
    reach_partner(desk, partner)
    quiet = figures(node, small, partner)
    others = multiprocessing.Process(target=crowd, args=(node.http_address(), claim), daemon=True)
    others.start()
    for name, ms in figures(node, small, partner).items():
        print(f"{name:24}{quiet[name]:8.1f} ms quiet {ms:8.1f} ms crowded {ms / quiet[name]:6.1f} times")
    status = Path(f"/proc/{node.process.pid}/status").read_text()
    print("peak memory:", int(re.search(r"VmHWM:\s*(\d+)", status)[1]) // 1024, "MB")
    print(f"SIGTERM ends it in {time_ms(node.end):.0f} ms")
    others.kill()
    peer.end()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        main(temporary)
