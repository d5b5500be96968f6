# SPDX-License-Identifier: Apache-2.0
"""Machines that each have a network namespace, a small disk and a node."""

import json
import os
import shutil
import signal

from driver import RELEASED, TODAY, Ledger, Node
from driver.router import FOLDER, Faults, Host, system

DISK_SIZE = "160m"

# These would let the address sanitizer's own memory grow for a long time.
LEAN_SANITIZER = ":quarantine_size_mb=0:detect_stack_use_after_return=0:malloc_context_size=2"


class Machine(Host):
    def __init__(self, number):
        super().__init__(number)
        self.has_desk = number % 2 == 0
        self.is_old = number % 5 == 2
        self.is_steady = number % 5 == 1  # It is never killed, so leaks add up.
        self.is_full = False
        self.node = None
        self.logs = []
        self.backup = FOLDER / f"{self.name}.backup"
        self.ledger = Ledger(FOLDER, self.name, RELEASED if self.is_old else TODAY)
        self.ledger.path.mkdir()
        self.new_disk()
        self.ledger.init()
        self.configure([])

    def __repr__(self):
        return self.name + (" (old)" if self.is_old else "")

    def new_disk(self):
        system("mount", "-t", "tmpfs", "-o", f"mode=700,size={DISK_SIZE}", "none", self.ledger)

    def configure(self, peers):
        self.config = self.ledger.configure(
            "[network]", "allow = open",
            "peers = " + "\n ".join(peer.node.address() for peer in peers),
            "[http]", f"listen = {self.host}:8420", "requests-per-second = 1000000")

    def start(self):
        env = dict(os.environ)
        if self.is_steady:
            env["ASAN_OPTIONS"] = env.get("ASAN_OPTIONS", "") + LEAN_SANITIZER
        self.node = Node(self.ledger, self.config, listen=[f"{self.host}:7117"], env=env, program=[
            *self.inside, self.ledger.programs.assayd])
        self.logs.append(self.node.drained)
        self.node.ready()

    def kill(self):
        self.node.end(signal.SIGKILL, -signal.SIGKILL)
        self.node = None

    def back_up(self):
        self.ledger.run("backup", "--all", self.backup)

    def restore(self):
        system("umount", self.ledger)
        self.new_disk()
        self.ledger.run("restore", self.backup)

    def get(self, path):
        return self.node.get(path, source=self.router)

    def holdings(self):
        """("record", ID) for each record on its disk, and ("words", ID) for each
        claim and verdict whose words are there, or were erased on request. A
        takedown's private note is left out, since nodes don't announce it."""
        held = set()
        for record in json.loads(self.ledger.run("log", "--json", "--limit=100000"))["records"]:
            if record["kind"] != "note":
                held.add(("record", record["id"]))
            if record["kind"] in ("claim", "verdict") and record["state"]["body"] != "missing":
                held.add(("words", record["id"]))
        return held


class Network(Faults):
    """Each node is told of the next and of one more; it finds the others itself."""

    def __init__(self, count, random):
        super().__init__()
        self.machines = [Machine(number) for number in range(count)]
        self.desks = [machine for machine in self.machines if machine.has_desk]
        teams = [desk.ledger.new_team(desk.name.title()) for desk in self.desks]
        for machine in self.machines:
            machine.ledger.trust(*(team for team in teams if team != machine.ledger.team))
            machine.start()
        for desk in self.desks:
            desk.ledger.run("desk", "add", desk.node.id)
        for number, machine in enumerate(self.machines):
            following, *rest = self.machines[number + 1:] + self.machines[:number]
            machine.configure([following, random.choice(rest)])
            machine.node.reload()
            machine.back_up()

    def save(self, folder):
        """Ends the nodes, and copies their ledgers and logs."""
        for machine in self.machines:
            machine.ledger.node.kill()
            shutil.copytree(machine.ledger, folder / machine.name,
                            ignore=shutil.ignore_patterns("control.sock", "filler"))
            (folder / f"{machine.name}.log").write_text(
                "".join(f"{line}\n" for log in machine.logs for line in log()))
