# SPDX-License-Identifier: Apache-2.0
"""Released nodes and today's exchange records, as fast as released ones do."""

import hashlib
import json
import os
import statistics
import threading
import time

from driver import RELEASED, TIMEOUT_S, TODAY, check, main, new_ledger, same, until

# Timed in each direction.
RECORDS = 20

# No busy machine slows one of two lines that run side by side so much. It took
# 45 times as long where each released node waited half a second for a record
# that it had only been told of.
SLOWER_MAX = 10


class Follower:
    """assay follow beside a node, which tells when each record came."""

    def __init__(self, ledger):
        self.process = ledger.spawn("--json", "follow", "--after", "0", stderr=None)
        self.times = {}
        self.came = threading.Condition()
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()

    def _read(self):
        for line in self.process.stdout:
            with self.came:
                self.times[json.loads(line)["id"]] = time.monotonic()
                self.came.notify_all()

    def time_of(self, record):
        """When the record came; waits for it."""
        with self.came:
            check(self.came.wait_for(lambda: record in self.times,
                                     TIMEOUT_S),
                  f"{record} did not come")
            return self.times[record]

    def end(self):
        self.process.kill()
        self.process.wait()
        self.reader.join()
        self.process.stdout.close()


class Line:
    """Nodes in a row. Each is connected to the next one and to no other. The
    first and the last node have a team each, whose records all of them keep."""

    def __init__(self, folder, start, versions):
        folder = os.path.join(folder, "-".join(
            version.name for version in versions))
        os.mkdir(folder)
        self.ledgers = [new_ledger(folder, str(index), version)
                        for index, version in enumerate(versions)]
        teams = [self.ledgers[end].new_team("Desk") for end in (0, -1)]
        for ledger in self.ledgers:
            ledger.trust(*teams)
        self.start_nodes(start)
        self.followers = [Follower(self.ledgers[end]) for end in (0, -1)]
        # They were there before the nodes met, so a comparison brings them.
        for follower in self.followers:
            for team in teams:
                follower.time_of(team)

    def start_nodes(self, start):
        """The first time for its name alone, since each must allow the next."""
        names = []
        for ledger in self.ledgers:
            node = start(ledger)
            node.ready()
            node.end()
            names.append(node.id)
        self.nodes = []
        for index, ledger in enumerate(self.ledgers):
            options = [f"--allow={name}" for name in names[index + 1:][:1]]
            options += [f"--peer={node.address()}" for node in self.nodes[-1:]]
            self.nodes.append(start(ledger, "--log=debug", *options))
            self.nodes[-1].ready()

    def write(self, end, *words):
        return self.ledgers[end].run(*words)

    def pass_record(self, end):
        """Writes a claim at one end, 0 or -1; after how many ms does the other
        end have it?"""
        claim = self.write(end, "claim", "add", "--text", "News.", "--url",
                           "https://a.example/")
        began = self.followers[end].time_of(claim)
        return 1000 * (self.followers[-1 - end].time_of(claim) - began)

    def pass_capture(self, end, data):
        """The same with captured bytes, which the other end's node fetches."""
        page = os.path.join(self.ledgers[end], "page.txt")
        with open(page, "wb") as file:
            file.write(data)
        capture = self.write(end, "capture", page)
        self.write(end, "claim", "add", "--text", "It says so.", "--capture",
                   capture)
        self.nodes[-1 - end].wait("capture-kept",
                                  sha256=hashlib.sha256(data).hexdigest())

    def end(self):
        for follower in self.followers:
            follower.end()
        for node in self.nodes:
            node.end()


def check_pair(folder, start, versions):
    pair = Line(folder, start, versions)
    for end in (0, -1):
        pair.pass_record(end)
        pair.pass_capture(end, b"From %d." % end)
    for ledger, partner in zip(pair.ledgers, versions[::-1]):
        (peer,) = ledger.json("peers")["peers"]
        same(peer["version"], partner.run("--version").split()[1])
    pair.end()


def a_released_node_dials_todays(folder, start):
    check_pair(folder, start, [TODAY, RELEASED])


def todays_node_dials_a_released_one(folder, start):
    check_pair(folder, start, [RELEASED, TODAY])


def a_takedown_and_its_undoing_pass(folder, start):
    """A released node asks for the words that today's withholds, and sends all."""
    pair = Line(folder, start, [TODAY, RELEASED])
    todays, released = pair.ledgers
    for node in pair.nodes:
        node.end()
    claims = [ledger.add_claim("Kim Osk did it.") for ledger in pair.ledgers]
    for ledger, claim in zip(pair.ledgers, claims):
        ledger.add_verdict(claim, "false", "No.")
        ledger.run("takedown", claim)
    pair.start_nodes(start)
    for ledger, claim in zip(pair.ledgers, claims[::-1]):
        until(lambda: ledger.has_record(claim) and ledger.json("peers")["peers"][0]["is_synced"],
              "in step")
    same([released.state(claims[0])["body"], todays.state(claims[1])["body"]], ["missing", "held"])
    for ledger, claim in zip(pair.ledgers, claims):
        ledger.run("check")
        ledger.run("takedown", claim, "--undo")
    until(lambda: "FALSE" in released.attempt("chain", claims[0]).stdout
          and released.state(claims[0])["body"] == "held", "the words")
    until(lambda: not todays.json("room", "list")["taken_down"], "the undoing")
    pair.end()


def a_mixed_line_is_as_fast(folder, start):
    released = Line(folder, start, [RELEASED, RELEASED, RELEASED, RELEASED])
    mixed = Line(folder, start, [RELEASED, TODAY, RELEASED, TODAY])
    for end in (0, -1):
        # In turns, so that both meet the same machine.
        times = [(released.pass_record(end), mixed.pass_record(end))
                 for _ in range(RECORDS)]
        usual, now = map(statistics.median, zip(*times))
        said = (f"{RECORDS} records from the {'last' if end else 'first'} of "
                f"four nodes to the other end: median {usual:.1f} ms through "
                f"released nodes, {now:.1f} ms through released and new ones")
        print(said)
        # On a busy machine, usual can be zero. An announcement takes 500 ms.
        check(now < max(SLOWER_MAX * usual, 250), said)
    released.end()
    mixed.end()


if __name__ == "__main__":
    main([
        a_released_node_dials_todays,
        todays_node_dials_a_released_one,
        a_takedown_and_its_undoing_pass,
        a_mixed_line_is_as_fast,
    ])
