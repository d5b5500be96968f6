# SPDX-License-Identifier: Apache-2.0
"""The machines of a week, and waiting until they are in step.

    office   Harbor's own node, with its members' keys
    server   hosts Harbor, and the neighbour Dune as a guest; it has no keys
    valley   Harbor's partner; the keeper of an alliance works there, too
    mirror   of the server, once somebody has started it
    laptops  one that each person has added as a desk node; one runs at a time

All nodes follow all teams, so that they have a record whether they count it or
not. founding.py fills the ledgers once, and each week gets a copy."""

import collections
import itertools
import json
import os
import shutil
import time

from driver import TIMEOUT_S, Ledger, free_port
from stories.runner.area import expect
from stories.shared.javascript import call_desk

URL = "https://harbor.example/"

# The number of the last write follows a mutex, whose size depends on the machine.
LOCK_HEAD_BYTES = 64

# The ledgers remember addresses from week to week. On a loopback address of
# its own, no other test takes a port while its node is down.
HOST = "127.{}.{}.{}".format(*(os.getpid() + (1 << 16)).to_bytes(3, "big"))

# name is that of the key file, and key the id.
Person = collections.namedtuple("Person", "name key grant")

ADDRESSES = {}


def address_for(*purpose):
    while purpose not in ADDRESSES:
        address = f"{HOST}:{free_port()}"
        if address not in ADDRESSES.values():
            ADDRESSES[purpose] = address
    return ADDRESSES[purpose]


class Machine(Ledger):
    def __init__(self, world, name):
        super().__init__(world.folder, name, env=world.clock.env)
        self.name = name
        self.listen = address_for(name, "peers")
        self.http = address_for(name, "readers")
        self.url = f"http://{self.http}/"
        self.answers = {}

    def stop(self):
        if self.node:
            node, self.node = self.node, None
            has_ended = node.process.poll() is not None
            node.kill()
            node.reader.join()
            node.process.stderr.close()
            expect(not has_ended, "a node has ended", self.name, node.drained()[-30:])

    def json(self, *words, **more):
        """Takes any version's form."""
        return json.loads(self.run("--json", *words, **more))

    def version(self):
        """Each write changes one of LMDB's first two pages. Readers get it a
        moment later, when its number is in the head of the lock file."""
        with (open(self.path / "db/data.mdb", "rb") as data,
              open(self.path / "db/lock.mdb", "rb") as lock):
            return data.read(2 * os.sysconf("SC_PAGESIZE")) + lock.read(LOCK_HEAD_BYTES)

    def undisturbed(self, look):
        """Repeats look() if the node wrote meanwhile, as it does for a receipt."""
        while True:
            version, found = self.version(), look()
            if version == self.version():
                return found

    def read(self, *words):
        """Runs a command only if the database was written since its last run."""
        version = self.version()
        if self.answers.get(words, [None])[0] != version:
            self.answers[words] = version, self.json(*words, code=(0, 1))
        return self.answers[words][1]

    def records(self):
        return {each["id"]: each for each in self.read("log", "--limit", "1000")["records"]}

    def hidden(self):
        return {each["id"] for each in self.read("room", "list")["hidden"]}

    def missing_files(self):
        return [id for id, each in self.records().items() if each["kind"] == "capture" and
                each["body"] and not each["state"]["retraction"] and
                not self.saved_file(each["body"]["sha256"]).exists()]

    def fetch(self, path):
        status, body = self.node.get("/" + path)
        expect(status < 500 and status != 429, "server error", self.name, path, status)
        expect(not 300 <= status < 400, "a redirect, which is not read", path)
        return body

    def get(self, path):
        return self.fetch(path).decode(errors="replace")


def is_erased(record):
    return record["state"]["body"] == "erased"


def named_by(record):
    return {each["id"] for each in record["about"]}


def is_taken_back(record, records):
    """Whether a takedown of its own team covers it, or what it is about in any wording."""
    takedowns = [each for each in records.values()
                 if each["kind"] == "takedown" and each["state"]["stands"] and
                 not each["state"]["retraction"] and
                 each["speaker"]["team"] == record["speaker"]["team"]]
    rewordings = [named_by(each) for each in records.values()
                  if any(about["relation"] == "replaces" for about in each["about"])]
    reached, ahead = set(), {record["id"]}
    if record["kind"] == "capture":  # It goes with the claims and sources that quote its page.
        ahead |= {id for id, each in records.items()
                  if named_by(each) & {record["id"], *named_by(record)}}
    while ahead:
        reached |= ahead
        ahead = set().union(*(named_by(records[id]) for id in ahead if id in records),
                            *(pair for pair in rewordings if pair & ahead)) - reached
    return any(named_by(each) & reached for each in takedowns)


def lacks(ours, theirs, gets_drafts):
    """The records that a node has yet to get from another. Like a draft, the words
    that a team has taken down go only to its own nodes."""
    def is_due(id, state):
        if not state["stands"] or (state["is_waiting"] and not gets_drafts(theirs[id])):
            return False
        return id not in ours or (
            (ours[id]["state"]["body"], state["body"]) == ("missing", "held") and
            (gets_drafts(theirs[id]) or not is_taken_back(theirs[id], theirs)))
    return [id for id, each in theirs.items() if is_due(id, each["state"])]


class Newsroom:
    def __init__(self, world):
        self.world, self.folder, self.clock = world, world.folder, world.clock
        self.now_s, self.pass_time, self.pass_night = world.now_s, world.pass_time, world.pass_night
        self.machines = []
        self.office, self.server, self.valley, self.mirror, self.laptop = map(
            self.new_machine, ("office", "server", "valley", "mirror", "laptop"))
        self.laptop_owner = None
        self.people = {}  # By role.
        self.teams = {}  # By name.
        self.node_ids = {}  # Of the laptops, by the owner's role.
        self.settings = ""
        self.has_hidings = False
        self.is_server_renewed = False  # By a restore or a move.
        self.restored_hours = set()  # A restored server passes these on to nobody.
        self.asked_count = 0

    @property
    def team(self):
        return self.teams["harbor"]

    def new_machine(self, name):
        self.machines.append(Machine(self, name))
        return self.machines[-1]

    def open(self, founded):
        self.people, self.teams = dict(founded.people), founded.teams
        self.node_ids = dict(founded.node_ids)
        self.pass_night()
        for machine in self.office, self.valley, self.server:
            self.start(machine)

    def running(self):
        return [each for each in (self.office, self.server, self.valley) if each.node]

    def start(self, machine):
        """It calls those that run, so that nobody waits to call again."""
        url = machine.url
        if machine is self.mirror:
            url, network = self.server.url, f"mirror-of = {self.server.node.address()}"
        else:
            peers = [self.server] if machine is self.laptop else self.running()
            network = "peers = " + "\n ".join(each.node.address() for each in peers)
        if machine is self.server and self.mirror.node:
            network += f"\nmirrors = {self.mirror.node.id}"
        config = machine.configure(
            "[policy]", "follow = " + "\n ".join(self.teams.values()),
            "[http]", f"listen = {machine.http}", f"url = {url}", "requests-per-second = 10000",
            "[network]", "private-links = yes", network, self.settings)
        self.world.start(machine, "--allow=open", config, listen=[machine.listen]).ready()

    def restart(self, machine):
        self.close_laptop()
        machine.stop()
        self.start(machine)

    def key_file(self, person):
        return self.folder / "keys" / f"{person.name}.key"

    def admit(self, role, name, granted):
        key = self.office.new_key(name)
        grant = self.office.by("harbor", "team", "member", name, "--name", name,
                               "--role", granted)
        self.people[role] = Person(name, key, grant)
        shutil.copy(self.office.path / "keys" / f"{name}.key", self.folder / "keys")

    def open_laptop(self, role):
        """A fresh copy, so that no earlier misdeed is left on it."""
        laptop = self.laptop
        if self.laptop_owner != role:
            self.close_laptop()
            shutil.rmtree(laptop, ignore_errors=True)
            shutil.copytree(self.folder / f"laptop-{role}", laptop)
            (laptop.path / "keys").mkdir(mode=0o700, exist_ok=True)
            shutil.copy(self.key_file(self.people[role]), laptop.path / "keys")
            laptop.answers = {}
            self.start(laptop)
            self.laptop_owner = role
        self.settle(laptop)
        return laptop

    def wait_for_files(self):
        self.wait(lambda: self.office.missing_files() + self.server.missing_files(),
                  "a saved page does not reach the desk's nodes")

    def close_laptop(self):
        self.laptop.stop()
        self.laptop_owner = None

    def in_browser(self, role, name, *given, reads=None, at=None):
        """Calls a function of client.mjs, after reading the claim `reads`."""
        person = self.people[role]
        return call_desk(
            url=f"{(at or self.server).url}desk/api/", key_file=str(self.key_file(person)),
            grant=person.grant, name=name, given=given, reads=reads, ahead_s=self.world.ahead_s)

    def value_of(self, *call, **more):
        answer = self.in_browser(*call, **more)
        expect("value" in answer, "the client is refused", call, answer)
        return answer["value"]

    def today(self):
        return time.strftime("%Y-%m-%d", time.gmtime(self.now_s()))

    def wait(self, obstacle, kind, hurries=True):
        """Polls until obstacle() gives nothing. Meanwhile the nodes' timers run
        fast, unless that would cut short a wait that is under test."""
        deadline, pause_s = time.monotonic() + TIMEOUT_S, 0.01
        while found := obstacle():
            expect(time.monotonic() < deadline, kind, found)
            if hurries and pause_s > 0.01:
                self.clock.skip(1)
                for machine in self.machines:
                    if machine.node:
                        machine.node.send("/health").close()  # It wakes up.
            time.sleep(pause_s)
            pause_s = min(1.4 * pause_s, 1)

    def is_inside(self, machine):
        if machine is self.laptop:
            return self.laptop_owner not in ("neighbour", "removed")
        return machine is not self.valley

    def difference(self, machine):
        """Between a machine and the server."""
        def gets_drafts(record):
            if machine is self.laptop and record["id"] in self.restored_hours:
                return False
            return self.is_inside(machine) and record["speaker"]["team"] == self.team

        def is_late_note(record):
            """A new node also erases the notes that were written after an erasure."""
            return machine is self.laptop and record["kind"] == "note" and is_erased(record)

        def is_late_at_server(id):
            """So does a restored server that learns of the erasure again."""
            cause = (theirs[id]["state"]["erasure"] or {}).get("by")
            return (self.is_server_renewed and ours[id]["kind"] == "note" and cause in ours and
                    ours[cause]["log"] != ours[id]["log"] and ours[cause]["lsn"] < ours[id]["lsn"])

        def never_had(record):
            """Of another desk's draft, a node gets no words that it could erase. If it
            marks them as erased, the server still keeps them for that desk."""
            state = record["state"]
            return (state["is_waiting"] and state["body"] in ("missing", "erased") and
                    not gets_drafts(record))

        ours, theirs = machine.records(), self.server.records()
        found = lacks(ours, theirs, gets_drafts) + lacks(theirs, ours, gets_drafts)
        if not found and self.has_hidings and self.is_inside(machine):
            found = list(machine.hidden() ^ self.server.hidden()) + [
                id for id in ours.keys() & theirs.keys()
                if is_erased(ours[id]) != is_erased(theirs[id]) and
                not is_late_note(ours[id]) and not is_late_at_server(id) and not never_had(ours[id])]
        return found and [machine.name, *found]

    def settle(self, *more, hurries=True):
        """Waits until all have all records, and the words that they may have."""
        others = [each for each in (*more, *self.running()) if each is not self.server]
        looks = itertools.count(1)

        def obstacle():
            for machine in others:
                if found := self.difference(machine):
                    if next(looks) % 6 == 0:
                        self.compare(machine)
                    return found
            return None

        self.wait(obstacle, "the nodes don't get in step", hurries)

    def compare(self, machine):
        """Nodes do so by themselves only now and then."""
        machine.attempt("sync", self.server.node.address())

    def wait_for_partners(self, hurries=True):
        def ties(machine):
            desk, = machine.read("partner", "list", "--team", self.team)["desks"]
            return len(desk["partners"]), len(desk["alliances"])

        self.wait(lambda: ties(self.office) != ties(self.server),
                  "the desk's nodes have different partners", hurries)
