# SPDX-License-Identifier: Apache-2.0
"""The faults. Each is a generator that breaks something, yields a description,
and mends it when it is resumed. Faults overlap, but not two on one disk."""

import collections
import contextlib
import errno
import os


def fill(path):
    with open(path, "wb", buffering=0) as file:
        try:
            while True:
                file.write(bytes(1 << 20))
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise


class Troubles:
    def __init__(self, network, work, random):
        self.network, self.work, self.random = network, work, random
        self.deck = []
        self.ending = collections.defaultdict(list)  # By step.
        self.busy = set()
        self.counts = collections.Counter()

    def some_machines(self):
        machines = self.network.machines
        return self.random.sample(machines, self.random.randint(1, len(machines) // 2))

    def victims(self):
        return [machine for machine in self.network.machines
                if not machine.is_steady and machine not in self.busy]

    @contextlib.contextmanager
    def victim(self):
        machine = self.random.choice(self.victims())
        self.busy.add(machine)
        yield machine
        self.busy.remove(machine)

    def partition(self):
        side = self.some_machines()
        mend = self.network.drop(side)
        yield side
        mend()

    def loss(self):
        side, percent = self.some_machines(), self.random.choice([5, 15, 30])
        mend = self.network.drop(side, percent)
        yield f"{percent}% at {side}"
        mend()

    def kill(self):
        with self.victim() as machine:
            self.work.act()  # So that records are on their way.
            machine.kill()
            yield machine
            machine.start()

    def full_disk(self):
        with self.victim() as machine:
            fill(machine.ledger.path / "filler")
            machine.is_full = True
            if machine.has_desk:
                self.work.publish_until_full(machine)
            yield machine
            os.unlink(machine.ledger.path / "filler")
            self.look_at_nodes()
            machine.is_full = False
            if machine.node is None:
                machine.start()

    def restore(self):
        """The desk goes on writing before its node is back, and so may fork its log."""
        with self.victim() as machine:
            machine.kill()
            gone = machine.holdings() & self.work.acknowledged
            machine.restore()
            for other in self.network.machines:
                if gone:
                    gone -= other.holdings()
            self.work.write_off(gone)
            yield machine
            machine.start()

    def look_at_nodes(self):
        """Only a full disk may end a node, with the code that the manual names."""
        for machine in self.network.machines:
            if machine.node and machine.node.process.poll() is not None:
                machine.node.gone(4 if machine.is_full else "running")
                machine.node = None
                self.counts["stop on a full disk"] += 1

    def begin(self, last_step):
        """Every kind has its turn before one comes again."""
        kinds = [self.partition, self.loss, self.kill, self.full_disk, self.restore]
        if not self.victims():
            return "no machine is left to break"
        self.random.choice(self.victims()).back_up()
        self.deck = self.deck or self.random.sample(kinds, len(kinds))
        trouble = self.deck.pop()()
        self.ending[last_step].append(trouble)
        self.counts[trouble.__name__] += 1
        return f"{trouble.__name__} until step {last_step}: {next(trouble)}"

    def end(self, step):
        for trouble in self.ending.pop(step, []):
            next(trouble, None)
