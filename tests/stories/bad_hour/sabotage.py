# SPDX-License-Identifier: Apache-2.0
"""Each check of the bad hour passes on sound nodes, and fails after real harm."""

import socket
from random import Random

import outcome
from driver import check, same, until
from driver.router import enter
from network import Network
from work import Work

enter()
network = Network(3, Random(1))
desk, steady, old = machines = network.machines
work = Work(network.desks, Random(1))


def finds(find, words):
    problems = list(find(machines, work))
    check(any(words in each for each in problems), f"no {words!r} in {problems}")
    print("found:", next(each for each in problems if words in each))


corrected, taken_down, erased = (work.publish(desk) for _ in range(3))
desk.back_up()
work.correct(desk, corrected)
work.take_down(desk, taken_down)
work.erase(desk, erased)
for sound in (outcome.lost_records, outcome.different_standings, outcome.returned_words):
    until(lambda: not any(sound(machines, work)), f"no {sound.__name__}")

# A node that is cut off goes back to its backup.
network.drop([desk])
desk.kill()
desk.restore()
desk.ledger.run("resume")
desk.start()
finds(outcome.lost_records, "n0 lacks 4 acknowledged")
finds(outcome.different_standings, corrected.id)
finds(outcome.returned_words, f"n0 shows removed words at /claim/{taken_down.id}")
finds(outcome.returned_words, "n0 stores erased words")

# A node has to keep the bodies of requests that don't end.
memory = outcome.Memory(machines)
for _ in range(4):
    memory.sample()
same(list(memory.growth()), [])
requests = []


def grows():
    for _ in range(8):
        requests.append(socket.create_connection((steady.host, 8420)))
        requests[-1].sendall(f"POST /api/v1/thread HTTP/1.1\r\nHost: {steady.host}:8420\r\n"
                             f"Content-Length: 700001\r\n\r\n{'a' * 700000}".encode())
    memory.samples[steady].pop()
    memory.sample()
    return next(memory.growth(), None)


print("found:", until(grows, "the memory grows"))
