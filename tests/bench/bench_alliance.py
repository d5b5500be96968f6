# SPDX-License-Identifier: Apache-2.0
"""An alliance of real nodes, each in a network namespace of its own.

By link, every desk has a room, as the manual says. By peers, which is the baseline,
only the keeper has one, and the others name it in the setting peers. The script runs
one after the other, and prints their figures side by side. It needs root, and about
60 MB of memory for each desk.
"""

import argparse
import ctypes
import json
import os
import pathlib
import random
import statistics
import subprocess
import sys
import time

os.environ.setdefault("ASSAY_TEST_TIMEOUT", "600")  # So many nodes take minutes to settle.
TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "stories/alliance"), str(TESTS / "conformance/interop")]

from desks import Alliance, Desk, start, stop  # noqa: E402

from driver import RELEASED, TODAY, until  # noqa: E402
from driver.router import Faults, Meter, enter  # noqa: E402

BOTH_WAYS = ["idle", "spread"]
STEPS = [*BOTH_WAYS, "delivery", "half", "partition", "receipts", "backlog"]
RECEIPTS_SETTLE_S = 75
RECEIPT_TAGS = (24, 25, 26)


def say(name, value):
    print(json.dumps([name, value]), flush=True)


def seconds_of(action):
    began = time.monotonic()
    action()
    return time.monotonic() - began


def processor_seconds(desks):
    """Of their nodes, by the clock that clock_getcpuclockid gives on Linux."""
    return sum(time.clock_gettime(~desk.process.pid << 3 | 2) for desk in desks)


def neighbours_of(desk):
    return [peer for peer in desk.ledger.json("peers")["peers"] if peer["state"] == "neighbour"]


class Value(ctypes.Structure):
    _fields_ = [("size", ctypes.c_size_t), ("data", ctypes.c_void_p)]


def receipts_size(ledger):
    """What receipts take in the table local (store.md), with ten bytes an entry for LMDB."""
    lmdb, ref, read_only, next_entry = ctypes.CDLL("liblmdb.so.0"), ctypes.byref, 0x20000, 8
    env, txn, cursor = (ctypes.c_void_p() for _ in range(3))
    table, key, value, size = ctypes.c_uint(), Value(), Value(), 0
    assert not (lmdb.mdb_env_create(ref(env)) or lmdb.mdb_env_set_maxdbs(env, 32)
                or lmdb.mdb_env_open(env, f"{ledger.path}/db".encode(), read_only, 0o600)
                or lmdb.mdb_txn_begin(env, None, read_only, ref(txn))
                or lmdb.mdb_dbi_open(txn, b"local", 0, ref(table))
                or lmdb.mdb_cursor_open(txn, table, ref(cursor)))
    while lmdb.mdb_cursor_get(cursor, ref(key), ref(value), next_entry) == 0:
        if ctypes.string_at(key.data, 1)[0] in RECEIPT_TAGS:
            size += key.size + value.size + 10
    lmdb.mdb_cursor_close(cursor)
    lmdb.mdb_txn_abort(txn)
    lmdb.mdb_env_close(env)
    return size


class Network:
    def __init__(self, options):
        self.options, self.chance, self.claims = options, random.Random(1), []
        keeper = Desk(0)
        keeper.run("desk", "add")
        alliance = Alliance("Coast", keeper)
        self.desks = [keeper]
        for number in range(1, options.desks):
            is_old = options.released and number % 3 == 1
            desk = Desk(number, RELEASED if is_old else TODAY)
            if options.way == "peers":
                stop([desk])
                desk.has_room = False
                desk.settings = [f"peers = {keeper.node}@{keeper.host}:7117"]
                start([desk])
            alliance.join(desk)
            self.desks.append(desk)
        self.new = [desk for desk in self.desks if desk.ledger.programs is TODAY]
        alliance.admit(self.desks[1:])
        say("seconds from the admission until all agree", seconds_of(self.settle))
        say("processor seconds of all nodes until then", processor_seconds(self.desks))

    def settle(self, group=None):
        """Waits until they have all that the best of them has, and every check's words."""
        group = group or self.desks
        self.wait_for_count(group)
        for desk in group:
            for claim in self.claims[-4:]:
                until(lambda: desk.ledger.attempt("--json", "show", claim).stdout.count('"held"'),
                      f"{desk} has the words of {claim}")

    def wait_for_count(self, group):
        def agree():
            counts = [desk.metrics()["records"] for desk in group]
            return min(counts) == max(counts) >= 3 * len(self.desks) - 1

        until(agree, "all have the same records", 2)

    def publish(self, desk):
        self.claims.append(desk.publish(f"Pier {len(self.claims)} is sinking.")[0])

    def restart(self, *settings):
        stop(self.desks)
        for desk in self.desks:
            desk.settings = settings
        start(self.desks)

    def receipts(self):
        """The nodes sign every ten seconds, so each verdict gets receipts of its own."""
        def sizes():
            time.sleep(RECEIPTS_SETTLE_S)
            return [receipts_size(desk.ledger) for desk in self.new]

        self.restart("[receipts]", "seconds = 10")
        before = sizes()
        for desk in self.chance.sample(self.new, 4):
            self.publish(desk)
        self.settle()
        most = max(after - size for size, after in zip(before, sizes()))
        witnesses = [len(self.new[0].ledger.json("chain", claim)["verdicts"][0]["witnesses"])
                     for claim in self.claims[-4:]]
        say("receipts: bytes for a verdict, at the node with most", most / 4)
        say("receipts: fewest witnesses shown", min(witnesses))
        self.restart()
        self.settle()

    def idle(self):
        """It begins after the first exchange of receipts."""
        time.sleep(self.options.idle)
        meter, before = Meter(self.new), processor_seconds(self.new)
        time.sleep(self.options.idle)
        used = processor_seconds(self.new) - before
        sent, dials = meter.read()
        counts = [desk.metrics()["neighbours"] for desk in self.new]
        minutes = self.options.idle / 60 * len(self.new)
        say("fewest neighbours", min(counts))
        say("most neighbours", max(counts))
        say("idle: new connections a minute and node", dials / minutes)
        say("idle: processor milliseconds a minute and node", used * 1000 / minutes)
        say("idle: KB sent a minute and node", sent / 1000 / minutes)

    def spread(self):
        def once():
            origin = self.chance.choice(self.new)
            claim = origin.ledger.run("claim", "add", "--text", f"Quay {time.time()} is sinking.")
            began = time.monotonic()
            origin.rate(claim, "It stands firm. " * 20)
            count = origin.ledger.json("stats")["records"]
            for desk in self.desks:
                until(lambda: desk.metrics()["records"] >= count, f"{desk} has the check", 0.02)
            took = time.monotonic() - began
            time.sleep(2)
            return took

        say("seconds until a check is everywhere (median of 7)",
            statistics.median(once() for _ in range(7)))

    def delivery(self):
        """One desk corrects a check, and finds out who has the correction."""
        def asked():
            return pathlib.Path(f"{origin.ledger}.log").read_text().count("event=peer-asked")

        def has_all():
            has, count, _ = origin.delivery(self.claims[-1])
            return has == count == len(self.desks) - 1

        origin = self.new[len(self.new) // 2]
        stop([origin])
        origin.settings = ["[node]", "log = debug"]
        start([origin])
        self.publish(origin)
        self.settle()
        say("delivery: questions before the correction", asked())
        meter = Meter([origin])
        origin.ledger.run("edit", self.claims[-1], "--rating", "true", "--correction", "We misread it.",
                          "--publish")
        say("delivery: seconds until all are known to have it",
            seconds_of(lambda: until(has_all, "all have answered", 1)))
        count, (sent, dials) = asked(), meter.read()
        say("delivery: questions for each desk", count / (len(self.desks) - 1))
        say("delivery: connections for each desk", dials / (len(self.desks) - 1))
        say("delivery: KB sent for each desk", sent / 1000 / (len(self.desks) - 1))
        origin.run("sync", code=None)
        say("delivery: questions afterwards, even on a sync", asked() - count)

    def half(self):
        """First the earliest members, and then any."""
        count = len(self.desks) // 2
        for name, off in (("first", self.desks[:count]), ("random", self.chance.sample(self.desks, count))):
            stop(off)
            rest = [desk for desk in self.desks if desk.is_on]
            for desk in self.chance.sample(rest, 4):
                self.publish(desk)
            say(f"{name} half off: seconds until the rest agree", seconds_of(lambda: self.settle(rest)))
            start(off)
            self.settle()

    def partition(self):
        """It lasts until both sides have given up their connections, and agree among themselves."""
        sides = [self.desks[0::2], self.desks[1::2]]
        mend = Faults().drop(sides[0])
        for side in sides:
            nodes = {desk.node for desk in side}
            for desk in side:
                until(lambda: all(peer["node"] in nodes for peer in neighbours_of(desk)),
                      f"{desk} gives up the other side", 1)
        earlier, made = self.claims, []
        for side in sides:
            self.claims = list(earlier)
            for desk in self.chance.sample(side, 2):
                self.publish(desk)
            self.settle(side)
            made += self.claims[-2:]
        self.claims = earlier + made
        mend()
        say("after a partition: seconds until all agree", seconds_of(self.settle))

    def backlog(self):
        """Most desks may be off for this, since each has to check all records."""
        late, origin, *others = self.new[:self.options.backlog_desks]
        stop([desk for desk in self.desks if desk is not origin and desk not in others])
        before = pathlib.Path(late.ledger.export("export", "--all")).stat().st_size
        origin.ledger.run("team", "profile", "--hold", "no")
        origin.ledger.load(claims=[{"key": f"k{n}", "text": f"Old claim {n}."} for n in range(20000)])
        self.wait_for_count([origin, *others])
        start([late])
        say("20,000 records behind: seconds", seconds_of(lambda: self.wait_for_count([origin, late])))
        until(lambda: all(peer["is_synced"] for peer in neighbours_of(late)), "the comparisons end")
        size = pathlib.Path(late.ledger.export("export", "--all")).stat().st_size - before
        peers = late.ledger.json("peers")["peers"]
        say("20,000 records behind: bytes received for each byte",
            late.metrics()["peer_received_bytes_total"] / size)
        say("20,000 records behind: peers that sent some",
            sum(peer["records_in"] > 100 for peer in peers))


def measure(way):
    """Runs this script again for one way, and returns its figures by name."""
    figures = {}
    with subprocess.Popen([sys.executable, *sys.argv, "--way", way], stdout=subprocess.PIPE,
                          text=True) as child:
        for line in child.stdout:
            print(f"by {way}: {line}", end="", file=sys.stderr, flush=True)
            figures.update([json.loads(line)] if line.startswith("[") else [])
    if child.returncode != 0:
        sys.exit(child.returncode)
    return figures


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--desks", type=int, default=170, help="10 to 200")
    parser.add_argument("--steps", nargs="*", choices=STEPS, default=STEPS)
    parser.add_argument("--idle", type=float, default=120, help="seconds to watch the idle nodes")
    parser.add_argument("--backlog-desks", type=int, default=20,
                        help="how many stay on for the backlog; each checks 20,000 records")
    parser.add_argument("--released", action="store_true",
                        help="a third of the nodes are those of RELEASED_ASSAYD")
    parser.add_argument("--way", choices=["link", "peers"], help="run only this one")
    options = parser.parse_args()
    if options.way:
        enter()
        network = Network(options)
        for step in options.steps:
            if options.way == "link" or step in BOTH_WAYS:
                getattr(network, step)()
        return
    by_link, by_peers = measure("link"), measure("peers")
    print(f"{options.desks} desks{'':50} by link  by peers  ratio")
    for name, value in by_link.items():
        base = by_peers.get(name)
        beside = f"{base:10.2f}{value / base:7.2f}" if base else ""
        print(f"{name:58}{value:9.2f}{beside}")


if __name__ == "__main__":
    main()
