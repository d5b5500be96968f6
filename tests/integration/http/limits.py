# SPDX-License-Identifier: Apache-2.0
"""Slow and greedy clients are bounded, and others are served meanwhile. Each
address in 127.0.0.0/8 stands for a client; 127.0.0.1 is the trusted proxy."""

import resource

from clients import STYLE, connect, is_closed, read_all, serve
from driver import check, main, new_ledger, same, until

PATIENT = "request-seconds = 3600"
BEGUN = b"GET /api/v1/teams.json?%d HTTP/1.1\r\nHost: localhost\r\n"


def count_open(connections):
    return sum(not is_closed(one) for one in connections)


def a_thousand_connections_are_all_served(folder, start):
    room = serve(new_ledger(folder, "room"), start, PATIENT)
    crowd = [connect(room, BEGUN % number) for number in range(1000)]
    same(room.node.request(STYLE).status, 200)
    for one in crowd:
        one.sendall(b"Connection: close\r\n\r\n")
    same({read_all(one)[:12] for one in crowd}, {b"HTTP/1.1 200"})
    # It also stops in order with requests in its queue.
    crowd = [connect(room, BEGUN % -number + b"\r\n") for number in range(200)]
    room.node.end()


def idle_connections_make_way(folder, start):
    room = serve(new_ledger(folder, "room"), start, PATIENT, "connections = 50",
                 "connections-per-address = 5")
    other = connect(room, source="127.0.0.3")
    greedy = [connect(room, BEGUN % 0, "127.0.0.2") for _ in range(100)]
    until(lambda: count_open(greedy) == 5, "five of one address")
    same(is_closed(other), False)
    crowd = [connect(room, BEGUN % 0, f"127.0.1.{number % 250 + 1}")
             for number in range(1000)]
    until(lambda: count_open(crowd) == 50, "fifty in all")
    same(room.node.request(STYLE, source="127.0.0.3").status, 200)
    room.node.end()


def slow_requests_are_cut(folder, start):
    room = serve(new_ledger(folder, "room"), start, "request-seconds = 1")
    silent = connect(room)
    dripping = [connect(room, BEGUN % 0 + b"A: "), connect(
        room, b"POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 60000\r\n\r\n")]

    def drip():
        for one in dripping:
            try:
                one.send(b"a")
            except (BrokenPipeError, ConnectionResetError):
                pass
        return count_open([silent, *dripping]) == 0

    until(drip, "all are closed", pause_max_s=0.05)
    room.node.end()


def a_client_that_does_not_read_holds_little_memory(folder, start):
    room = serve(new_ledger(folder, "room"), start, PATIENT)
    room.new_team("Harbor")
    # A picture is not searched for a chat, which is slow under the sanitizers.
    picture = b"GIF89a".ljust(16 << 20, b"\0")
    capture = room.run("capture", room.write("large.gif", picture))
    room.run("room", "release", capture)
    path = f"/api/v1/captures/{capture}/bytes"
    request = f"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode()
    stalled = []
    for status in b"200", b"200", b"503":
        stalled.append(connect(room, request, "127.0.0.2"))
        same(stalled[-1].recv(12)[9:], status)
    same(room.node.request(STYLE, source="127.0.0.2").status, 200)
    same(len(room.node.request(path).data), 16 << 20)
    stalled[0].close()
    until(lambda: room.node.request(path, "HEAD", source="127.0.0.2").status == 200,
          "the memory is free again")
    room.node.end()


def each_client_has_its_allowance(folder, start):
    room = serve(new_ledger(folder, "room"), start, "requests-per-second = 1")

    def is_limited(source, forwarded):
        return any(room.node.request(STYLE, source=source,
                                     x_forwarded_for=forwarded.format(number)
                                     ).status == 429 for number in range(100))

    # Neither a client nor what it tells a proxy can change its address.
    same(is_limited("127.0.0.2", "192.0.2.{}"), True)
    same(is_limited("127.0.0.1", "192.0.2.{}, 198.51.100.1, ::1"), True)
    same(is_limited("127.0.0.1", "[2001:db8::{}]:4711"), True)
    same(is_limited("127.0.0.1", ""), False)
    # Two clients can share a slot by chance, but not twenty.
    statuses = [room.node.request(STYLE, x_forwarded_for=f"192.0.2.{number}:80").status
                for number in range(20)]
    check(statuses.count(200) > 15, statuses)
    room.node.end()


if __name__ == "__main__":
    resource.setrlimit(resource.RLIMIT_NOFILE,
                       (4096, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    main([a_thousand_connections_are_all_served,
          idle_connections_make_way, slow_requests_are_cut,
          a_client_that_does_not_read_holds_little_memory,
          each_client_has_its_allowance])
