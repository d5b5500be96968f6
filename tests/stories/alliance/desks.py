# SPDX-License-Identifier: Apache-2.0
"""Desks on machines of their own, set up as the manual says, and their alliances."""

import contextlib
import hashlib
import os
import re
import signal
import subprocess
import sys
import time

import cbor2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from verify_records import encode, make

from driver import TODAY, Ledger, http_client, until
from driver.router import FOLDER, Host

ROSTER, ON = 7, 1
BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"


def bytes_of(name):
    """The 32 bytes of an id."""
    bits = "".join(f"{BECH32.index(letter):05b}" for letter in name.rsplit("1", 1)[1])
    return int(bits[:256], 2).to_bytes(32, "big")


class Desk(Host):
    """Its checks begin as drafts, as in the desk app."""

    def __init__(self, number, programs=TODAY, folder=FOLDER, has_room=True):
        """Without a room, it has no public address; only the test reads its pages."""
        super().__init__(number)
        self.ledger = Ledger(folder, self.name, programs)
        self.number, self.port = number, 8420
        self.title = f"Desk {number}"
        self.has_room = has_room
        self.settings = []
        self.process = None
        self.set_up()

    def set_up(self):
        self.team = self.ledger.run("init", "--name", self.title,
                                    "--no-passphrase").split()[-1]
        self.ledger.run("team", "profile", "--hold", "yes")
        start([self])
        self.node = self.ledger.run("status").split()[0]

    @property
    def link(self):
        return f"http://{self.host}:{self.port}/"

    def __enter__(self):
        return self

    def __exit__(self, *_):
        stop([self] if self.process else [], signal.SIGKILL)
        self.remove()

    def run(self, *words, code=0):
        """A command that may call other machines."""
        done = subprocess.run([*self.inside, *self.ledger.command(*words)], check=False,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)
        assert code in (None, done.returncode), f"{self}: {words}: {done.stderr}"
        self.said = done.stderr
        return done.stdout.strip()

    def start(self):
        config = self.ledger.configure(
            "[metrics]", f"listen = {self.host}:9117", "[http]", f"listen = {self.host}:{self.port}",
            "requests-per-second = 100000", *[f"url = {self.link}"] * self.has_room,
            "[network]", "listen = 0.0.0.0:7117", "private-links = yes", *self.settings)
        with open(f"{self.ledger}.log", "ab") as log:
            self.process = subprocess.Popen(
                [*self.inside, self.ledger.programs.assayd, "--ledger", self.ledger, config],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def wait_until_ready(self):
        until(self.metrics, f"{self} starts", 0.05)

    @property
    def is_on(self):
        return self.process.poll() is None

    def get(self, path, port=None):
        response = http_client.request(f"{self.host}:{port or self.port}", path, source=self.router)
        return response.data.decode() if response.status == 200 else ""

    def metrics(self):
        try:
            text = self.get("/metrics", 9117)
        except OSError:
            return {}
        return {name: float(value) for name, value in re.findall(r"(?m)^assayd_(\w+) (\S+)$", text)}

    def publish(self, text, *options):
        """Returns the claim and its verdict."""
        claim = self.ledger.run("claim", "add", "--text", text)
        return claim, self.rate(claim, "We looked it up.", *options)

    def rate(self, claim, reasons, *options):
        return self.ledger.run("verdict", "add", claim, "--rating", "false", "--rationale",
                               reasons, "--publish", *options).split()[0]

    def delivery(self, claim):
        """How many desks have the check's last change and how many should, and the others' names."""
        self.ledger.run("chain", claim, "--full")
        said = " ".join(self.ledger.said.split())
        found = re.search(r"(\d+) of (\d+) desks? ha(.*)", said)
        if not found:
            names = set(re.findall(r"Desk \d+", said.partition("know which desks")[2]))
            return 0, len(names), names
        return int(found[1]), int(found[2]), set(re.findall(r"Desk \d+", found[3]))

    def add_partner(self, other):
        self.run("partner", "add", other.link, "--allow-private")
        other.run("partner", "accept", self.team)

    @contextlib.contextmanager
    def moving(self):
        """Gives the room a new address. The old one redirects until the block ends."""
        stop([self])
        self.port += 1
        start([self])
        script = os.path.join(os.path.dirname(__file__), "redirect.py")
        with subprocess.Popen([*self.inside, sys.executable, script, str(self.port - 1), self.link],
                              stdout=subprocess.PIPE) as old:
            old.stdout.readline()
            try:
                yield
            finally:
                old.terminate()

    def follow(self, room, address):
        """Trusts the teams at an address of another desk's room, whose operator lets it in."""
        self.run("trust", "add", address, "--allow-private", "--yes")
        if not self.process:
            self.run("sync", code=None)
            self.node = re.search(r"peer\s+add\s+(node1\w+)", self.said)[1]
        room.run("peer", "add", self.node)


class Reader(Desk):
    """A ledger without a desk or a node."""

    def set_up(self):
        self.ledger.run("init")


def stop(desks, how=signal.SIGTERM):
    for desk in desks:
        desk.process.send_signal(how)
    for desk in desks:
        desk.process.wait()


def start(desks):
    for desk in desks:
        desk.start()
    for desk in desks:
        desk.wait_until_ready()


def hears(desk, leaver):
    """Waits until the desk knows that the other has left an alliance."""
    def has_left():
        alliances = desk.ledger.json("partner", "list")["desks"][0]["alliances"]
        return any(each["has_left"] and each["id"] == leaver.team
                   for alliance in alliances for each in alliance["members"])

    until(has_left, f"{desk} hears that {leaver} has left")


class Alliance:
    def __init__(self, name, keeper):
        self.name, self.keeper, self.members = name, keeper, [keeper]
        self.sign_roster()

    def admit(self, desks):
        self.members += desks
        self.sign_roster()

    def join(self, desk):
        desk.run("alliance", "join", self.keeper.link, "--allow-private")

    def sign_roster(self):
        """Only the desk app can do this, so here is the record that it would sign."""
        ledger, team = self.keeper.ledger, bytes_of(self.keeper.team)
        key_file = cbor2.loads((ledger.path / "keys/root.key").read_bytes())
        (last,) = ledger.json("log", "--team", self.keeper.team, "--limit", 1)["records"]
        entries = [[bytes_of(desk.team), bytes_of(desk.node), *[desk.link] * desk.has_room]
                   for desk in self.members]
        body = encode({0: os.urandom(16), 1: self.name, 2: entries})
        payload = {1: ROSTER, 2: team, 3: last["seq"] + 1, 4: [bytes_of(last["id"])],
                   5: int(time.time()), 6: hashlib.sha256(body).digest(), 8: [[ON, team]]}
        item, _ = make(Ed25519PrivateKey.from_private_bytes(key_file[6]), payload, body)
        ledger.run("import", ledger.write(
            "roster.assay", encode(["assay-records", 1]) + item + encode(["end", 1])))
