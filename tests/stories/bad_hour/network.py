# SPDX-License-Identifier: Apache-2.0
"""Machines that each have a network namespace, a small disk and a node.

The script runs in namespaces of its own, and is the router between the
machines. No link leads outside. Its processes, mounts and files exist only in
those namespaces, so the kernel removes them however the script ends.
"""

import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys

from driver import RELEASED, TODAY, Ledger, Node

SKIPPED = 77
FOLDER = pathlib.Path("/run/bad-hour")
DISK_SIZE = "160m"

# These would let the address sanitizer's own memory grow for a long time.
LEAN_SANITIZER = ":quarantine_size_mb=0:detect_stack_use_after_return=0:malloc_context_size=2"


def system(*words, stdin=None):
    subprocess.run(words, check=True, text=True, input=stdin)


def enter():
    """Starts the script again inside, where this returns."""
    if os.environ.pop("BAD_HOUR_INSIDE", None) and os.getpid() == 1:
        system("mount", "-t", "tmpfs", "none", "/run")
        FOLDER.mkdir()
        os.environ["TMPDIR"] = str(FOLDER)
        pathlib.Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        return
    os.environ["PATH"] += ":/usr/sbin"
    inside = ["setpriv", "--pdeathsig=KILL", "unshare", "--net", "--pid", "--mount-proc",
              "--kill-child", *(["--map-root-user"] if os.geteuid() else [])]
    trial = "ip link add type veth && nft add table ip trial"
    if subprocess.run([*inside, "sh", "-c", trial], check=False).returncode != 0:
        print("skipped: this needs namespaces, iproute2 and nftables")
        sys.exit(SKIPPED)
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    sys.exit(subprocess.run([*inside, sys.executable, "-Bu", *sys.argv], check=False,
                            env=dict(os.environ, BAD_HOUR_INSIDE="1"),
                            start_new_session=True).returncode)


class Machine:
    def __init__(self, number):
        self.name = f"n{number}"
        self.host, self.router = f"10.77.{number}.2", f"10.77.{number}.1"
        self.has_desk = number % 2 == 0
        self.is_old = number % 5 == 2
        self.knows_takedowns = not (self.is_old and RELEASED.is_before(0, 3))
        self.is_steady = number % 5 == 1  # It is never killed, so leaks add up.
        self.is_full = False
        self.node = None
        self.logs = []
        self.backup = FOLDER / f"{self.name}.backup"
        self.ledger = Ledger(FOLDER, self.name, RELEASED if self.is_old else TODAY)
        self.ledger.path.mkdir()
        self.plug_in()
        self.new_disk()
        self.ledger.init()
        self.configure([])

    def __repr__(self):
        return self.name + (" (old)" if self.is_old else "")

    def plug_in(self):
        system("ip", "-batch", "-", stdin=f"""
            netns add {self.name}
            link add name {self.name} type veth peer name eth0 netns {self.name}
            address add {self.router}/24 dev {self.name}
            link set dev {self.name} up\n""")
        system("ip", "-netns", self.name, "-batch", "-", stdin=f"""
            address add {self.host}/24 dev eth0
            link set dev lo up
            link set dev eth0 up
            route add default via {self.router}\n""")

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
            "nsenter", f"--net=/run/netns/{self.name}", self.ledger.programs.assayd])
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


class Network:
    """Each node is told of the next and of one more; it finds the others itself."""

    def __init__(self, count, random):
        self.machines = [Machine(number) for number in range(count)]
        self.desks = [machine for machine in self.machines if machine.has_desk]
        self.rules = []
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

    def drop(self, side, percent=100):
        """Drops packets between these machines and the rest; returns how to end that."""
        hosts = "{" + ", ".join(machine.host for machine in side) + "}"
        chance = f"numgen random mod 100 < {percent}" if percent < 100 else ""
        rule = (f"ip saddr {hosts} ip daddr != {hosts} {chance} drop\n"
                f"ip daddr {hosts} ip saddr != {hosts} {chance} drop\n")

        def mend():
            self.rules.remove(rule)
            self.load_rules()

        self.rules.append(rule)
        self.load_rules()
        return mend

    def load_rules(self):
        system("nft", "-f", "-", stdin=f"""
            table ip faults
            delete table ip faults
            table ip faults {{
                chain between {{
                    type filter hook forward priority 0
                    {"".join(self.rules)}
                }}
            }}\n""")

    def save(self, folder):
        """Ends the nodes, and copies their ledgers and logs."""
        for machine in self.machines:
            machine.ledger.node.kill()
            shutil.copytree(machine.ledger, folder / machine.name,
                            ignore=shutil.ignore_patterns("control.sock", "filler"))
            (folder / f"{machine.name}.log").write_text(
                "".join(f"{line}\n" for log in machine.logs for line in log()))
