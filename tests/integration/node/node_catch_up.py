# SPDX-License-Identifier: Apache-2.0
"""A node that has been away gets each record about once, whatever its peers do."""

import asyncio
import os
import threading

from driver import check, main, new_desk, new_ledger, until
from driver.fronts import copy

COUNT = 6000


class Line:
    """Leads to a node, and passes on only so many of the bytes that the node sends."""

    def __init__(self, node, limit):
        self.limit, self.to = limit, node.address().split("@")[1].split(":")
        self.is_stuck = threading.Event()
        loop = asyncio.new_event_loop()
        server = loop.run_until_complete(asyncio.start_server(self._take, "127.0.0.1", 0))
        self.address = f"{node.id}@127.0.0.1:{server.sockets[0].getsockname()[1]}"
        threading.Thread(target=loop.run_forever, daemon=True).start()

    async def _back(self, reader, writer):
        while self.limit > 0 and (data := await reader.read(self.limit)):
            self.limit -= len(data)
            writer.write(data)
        self.is_stuck.set()

    async def _take(self, reader, writer):
        far_reader, far_writer = await asyncio.open_connection(*self.to)
        await asyncio.gather(copy(reader, far_writer), self._back(far_reader, writer))


def peers_with_archive(folder, start, count):
    """Returns a desk, and nodes that have all its records."""
    desk = new_desk(folder)
    desk.load(claims=[{"key": f"k{n}", "text": f"Claim {n}."} for n in range(COUNT)])
    return desk, [start(desk.copy(f"peer{n}"), "--allow=open") for n in range(count)]


def wait_for_all(late, desk):
    wanted = desk.json("stats")["records"]
    until(lambda: late.json("stats")["records"] == wanted, "all records")


def check_cost(late, desk):
    """Returns how many peers have brought records."""
    until(lambda: sum(peer["is_synced"] for peer in late.json("peers")["peers"]) >= 3,
          "the comparisons end")
    peers = late.json("peers")["peers"]
    got, size = sum(peer["bytes_in"] for peer in peers), os.path.getsize(desk.export())
    check(got < 1.5 * size, f"{got} bytes came for {size}")
    return sum(peer["records_in"] > 0 for peer in peers)


def the_peers_that_it_dials_share_the_work(folder, start):
    desk, peers = peers_with_archive(folder, start, 4)
    late = new_ledger(folder, "late").trust(desk.team)
    start(late, *(f"--peer={peer.address()}" for peer in peers)).ready()
    wait_for_all(late, desk)
    check(check_cost(late, desk) > 1, "One peer has done all the work.")


def peers_that_dial_it_take_turns_too(folder, start):
    desk, peers = peers_with_archive(folder, start, 4)
    late = new_ledger(folder, "late").trust(desk.team)
    node = start(late, "--allow=open")
    for adding in [peer.ledger.spawn("peer", "add", node.address()) for peer in peers if peer.ready()]:
        adding.communicate()
    wait_for_all(late, desk)
    check_cost(late, desk)


def a_peer_that_gets_stuck_holds_nothing_up(folder, start):
    desk, (stuck, *others) = peers_with_archive(folder, start, 4)
    line = Line(stuck, 100_000)
    late = new_ledger(folder, "late").trust(desk.team)
    start(late, f"--peer={line.address}").ready()
    until(line.is_stuck.is_set, "the first peer has its turn")
    for peer in others:
        late.run("peer", "add", peer.address())
    wait_for_all(late, desk)
    check_cost(late, desk)
    first = next(peer for peer in late.json("peers")["peers"] if peer["node"] == stuck.id)
    check(first["state"] == "neighbour", f"It has waited until the first peer timed out: {first}")


main([the_peers_that_it_dials_share_the_work, peers_that_dial_it_take_turns_too,
      a_peer_that_gets_stuck_holds_nothing_up])
