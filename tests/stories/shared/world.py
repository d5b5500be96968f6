# SPDX-License-Identifier: Apache-2.0
"""The ledgers and nodes of a story, and their one clock."""

import contextlib
import pathlib
import time

from driver import Clock, Ledger, Node

from .room import Room
from .upheavals import UPHEAVALS

HOUR_S = 3600
DAY_S = 24 * HOUR_S


def carry(source, target, *options):
    """Brings a ledger's records to another in a file."""
    target.run("import", source.export("export", "--all", *options))


class World:
    def __init__(self, folder, options=None):
        self.folder, self.options = pathlib.Path(folder), options
        self.clock, self.ahead_s = Clock(folder), 0
        self.cleanup = contextlib.ExitStack()

    def close(self):
        self.cleanup.close()

    def ledger(self, name):
        return Ledger(self.folder, name, env=self.clock.env).init()

    def desk(self, name, *options):
        """The team and its root key are named like the ledger."""
        desk = self.ledger(name)
        desk.new_team(name.title(), *options)
        return desk

    def start(self, ledger, *words, **more):
        node = Node(ledger, *words, **more)
        self.cleanup.callback(node.kill)
        return node

    def serve(self, ledger, *settings):
        """Starts its node, with a reading room."""
        self.start(ledger, "--allow=open", ledger.configure(
            "[http]", "listen = 127.0.0.1:0", "requests-per-second = 10000", *settings)).ready()
        return Room(ledger)

    def website(self, site):
        self.cleanup.callback(site.server_close)
        self.cleanup.callback(site.shutdown)
        return site

    def upheave(self, name, ledger, root="harbor"):
        is_served = ledger.node and ledger.node.process.poll() is None
        if is_served:
            ledger.node.end()
        UPHEAVALS[name](ledger, root)
        if is_served:
            self.serve(ledger)

    def now_s(self):
        return int(time.time()) + self.ahead_s

    def pass_time(self, seconds):
        self.ahead_s += seconds
        self.clock.set(self.ahead_s)

    def pass_night(self):
        """Until six in the morning, which is far from a change of the date."""
        self.pass_time(DAY_S - self.now_s() % DAY_S + 6 * HOUR_S)
