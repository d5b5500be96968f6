# SPDX-License-Identifier: Apache-2.0
"""An election night: ten desks' archives on one node, under the load of readers
while the desks write. Two builds take turns on copies of one ledger.

Sentences are halves of the claims of CheckThat! 2022, task 2A, and readers
search for its tweets. Needs wrk."""

import argparse
import contextlib
import csv
import fcntl
import http.client
import json
import mmap
import os
import pathlib
import random
import re
import shutil
import socket
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse

MAP_LOCKED = 0x2000
WRITE_PAUSE_S = 0.2
LOAD = """
local paths, count = {}, 0
for line in io.lines("%s") do paths[#paths + 1] = line end
function request()
  count = count + 1
  return wrk.format("GET", paths[count %% #paths + 1])
end
function done(summary, latency)
  print(summary.requests / summary.duration * 1e6, latency:percentile(99) / 1e3,
        summary.errors.status + summary.errors.timeout)
end
"""


def texts_in(path):
    with open(path, encoding="utf-8") as file:
        return [line.rstrip("\n").split("\t")[1] for line in file if "\t" in line]


def seconds_of(work, *arguments):
    began = time.perf_counter()
    work(*arguments)
    return time.perf_counter() - began


def map_into_memory(path):
    """Some virtual machines drop idle files from their cache, which only root can prevent."""
    flags = mmap.MAP_SHARED | (MAP_LOCKED if os.geteuid() == 0 else mmap.MAP_POPULATE)
    with path.open("rb") as file:
        return mmap.mmap(file.fileno(), 0, flags, mmap.PROT_READ)


class Night:
    """One build with its own ledger. Each step yields names and figures."""

    def __init__(self, options, build, folder):
        self.options, self.build, self.folder = options, build, folder
        self.ledger = folder / "ledger"
        self.cpu_s = 0  # Of the last command.
        self.chance = random.Random(1)
        self.claims = [text.split() for text in texts_in(options.claims)]
        folder.mkdir(parents=True, exist_ok=True)

    def run(self, *words):
        before = sum(os.times()[2:4])
        done = subprocess.run(
            [self.build / "cli/assay", "--ledger", self.ledger, *words], check=False,
            stdin=subprocess.DEVNULL, capture_output=True, text=True,
            env={**os.environ, "PATH": f"{self.build}/node:{os.environ['PATH']}"})
        self.cpu_s = sum(os.times()[2:4]) - before
        # A search may find nothing, and an import may leave out twins.
        if done.returncode not in (0, 1, 5):
            raise SystemExit(f"{words}: {done.stderr}")
        return done.stdout.strip()

    @contextlib.contextmanager
    def in_memory(self):
        with contextlib.ExitStack() as maps:
            for path in *self.ledger.glob("db/data*"), *self.ledger.glob("search/*.db"):
                maps.enter_context(map_into_memory(path))
            yield

    def measure(self, step):
        """Each build begins with its files in the system's cache."""
        with self.in_memory():
            yield from getattr(self, step)()

    def sentence(self):
        first, second = self.chance.choices(self.claims, k=2)
        return " ".join(first[:len(first) // 2] + second[len(second) // 2:])[:900]

    def add_claim(self):
        return self.run("--as", "d0", "claim", "add", f"--text={self.sentence()}",
                        "--url", f"https://post.example/{time.time()}")

    def import_archive(self, desk, count):
        chance, sheet = self.chance, self.folder / "sheet.csv"
        with sheet.open("w", newline="", encoding="utf-8") as file:
            rows = csv.writer(file)
            rows.writerow("claim rating url published speaker rationale sources "
                          "topics language".split())
            rows.writerows(
                [self.sentence(), chance.choice(["False"] * 4 + ["Misleading", "True"]),
                 f"https://{desk}.example/{row}",
                 time.strftime("%F", time.gmtime(chance.uniform(1.42e9, 1.76e9))),
                 f"Speaker {int(chance.paretovariate(0.5)) % 5000}",
                 " ".join(self.sentence() for _ in range(6)),
                 f"https://a.example/{desk}/{row}\nhttps://b.example/{desk}/{row}",
                 f"topic{chance.randrange(12)}", "en"] for row in range(count))
        self.run("key", "new", "--name", desk, "--no-passphrase")
        self.run("--as", desk, "team", "found", "--hold=no", "--name", desk, "--no-passphrase")
        return seconds_of(self.run, "--as", desk, "import", "--yes", sheet, "--own")

    def fill(self, count):
        self.run("init")
        for desk in range(self.options.desks):
            self.import_archive(f"d{desk}", count // self.options.desks)

    @contextlib.contextmanager
    def writing(self):
        """Gives the list of the seconds that each write has taken."""
        times, is_over = [], threading.Event()

        def write():
            while not is_over.wait(WRITE_PAUSE_S):
                times.append(seconds_of(self.add_claim))

        writer = threading.Thread(target=write)
        writer.start()
        try:
            yield times
        finally:
            is_over.set()
            writer.join()

    def complete_index(self):
        """Returns the seconds of a search, which may leave the rest to the background."""
        searching = seconds_of(self.run, "search", "video")
        with (self.ledger / "search/background.lock").open("a") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
        return searching

    def index(self):
        shutil.rmtree(self.ledger / "search", ignore_errors=True)
        began = time.perf_counter()
        yield "first search, s", self.complete_index()
        yield "until the index is whole, s", time.perf_counter() - began

    def erase(self):
        claim = json.loads(self.run("--json", "search", "video"))["hits"][0]["id"]
        with self.writing() as times:
            erasing = seconds_of(self.run, "erase", claim, "--all", "--reason", "Asked")
        yield "erase an old check, s", erasing
        yield "the slowest write meanwhile, s", max(times, default=0)

    @contextlib.contextmanager
    def node(self, *words):
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            address = f"127.0.0.1:{probe.getsockname()[1]}"
        config = self.folder / "config"
        config.write_text(f"[http]\nlisten = {address}\nrequests-per-second = 1000000\n")
        ready = self.folder / "ready"
        ready.unlink(missing_ok=True)
        with subprocess.Popen(
                [self.build / "node/assayd", "--config", config, "--ledger", self.ledger,
                 "--listen", "127.0.0.1:0", "--allow", "open", "--ready-file",
                 ready, *words], stderr=subprocess.DEVNULL) as node:
            try:
                time.sleep(3)
                while node.poll() is None and not ready.exists():
                    time.sleep(0.1)
                yield address, node.pid
            finally:
                node.terminate()

    def load(self, address, name, paths, connections):
        listed, script = self.folder / name, self.folder / f"{name}.lua"
        listed.write_text("\n".join(paths))
        script.write_text(LOAD % listed)
        return subprocess.Popen(
            ["wrk", "-t1", f"-c{connections}", "-d8", "--timeout", "30", "-s", script,
             f"http://{address}"], stdout=subprocess.PIPE, text=True)

    def room(self):
        chance, posts = random.Random(2), texts_in(self.options.posts)
        listed = json.loads(self.run("--json", "list", "claims", "--limit", "5000"))
        pages = [f"/claim/{each['id']}/" for each in listed["records"]
                 if each["state"]["erasure"] is None]
        pages = chance.choices(pages, [1 / (n + 1) for n in range(len(pages))], k=50000)
        mixed = [chance.choices([page, "/", "/search/?q=" + urllib.parse.quote(chance.choice(
            [chance.choice(posts)[:300], " ".join(chance.choice(self.claims)[1:3])]))],
                                [85, 10, 5])[0] for page in pages]
        with self.node() as (address, pid):
            with self.writing():
                alone = figures_of(self.load(address, "pages", pages, 64))
                watcher = self.load(address, "pages", pages, 1)
                beside = figures_of(watcher, self.load(address, "mixed", mixed, 63))
                together = figures_of(self.load(address, "mixed", mixed, 64))
            yield "pages beside writes, a second", alone[0]
            yield "with front page and searches, a second", together[0]
            yield "p99 of all these requests, ms", together[1]
            yield "p99 of pages beside searches, ms", beside[1]
            yield "the node's own memory, MB", own_megabytes(pid)

    def pages(self):
        """Each is asked for once, in a room that hides a check. A new connection has
        a cost of its own, so the last figure is without it."""
        listed = json.loads(self.run("--json", "list", "claims", "--limit", "10001"))
        hidden, *claims = (each["id"] for each in listed["records"])
        self.run("hide", hidden)
        with self.node() as (address, pid):
            for name, path in (("page", "/claim/%s/"),
                               ("chain.json", "/api/v1/claims/%s/chain.json")):
                before = cpu_seconds(pid)
                for claim in claims:
                    get(address, path % claim)
                yield (f"a new {name}, ms of CPU",
                       1e3 * (cpu_seconds(pid) - before) / len(claims))
            before = cpu_seconds(pid)
            get(address, *(f"/claim/{claim}/?again" for claim in claims))
            yield ("a new page on one connection, ms of CPU",
                   1e3 * (cpu_seconds(pid) - before) / len(claims))
        self.run("hide", hidden, "--undo")

    @contextlib.contextmanager
    def beside_empty_ledger(self):
        """Gives a ledger that trusts all desks, and our node's address and process."""
        empty = Night(self.options, self.build, self.folder / "empty")
        empty.run("init")
        for team in json.loads(self.run("--json", "team", "list"))["teams"]:
            empty.run("trust", "add", team["id"])
        os.sync()
        with self.node() as (_, pid):
            ready = dict(re.findall(r"(\w+)[ =:]+(.*)", (self.folder / "ready").read_text()))
            yield empty, f"{ready['node']}@{ready['listen']}", pid
        shutil.rmtree(empty.folder)

    def record_count(self):
        return json.loads(self.run("--json", "stats"))["records"]

    def sync(self):
        with self.beside_empty_ledger() as (empty, peer, pid):
            before = cpu_seconds(pid)
            yield "sync into an empty ledger, s", seconds_of(empty.run, "sync", peer)
            yield "that sync at both ends, s of CPU", empty.cpu_s + cpu_seconds(pid) - before
            yield "its records", empty.record_count()

    def indexed_count(self):
        """A search would tell, too, but would itself index some records."""
        with contextlib.closing(sqlite3.connect(self.ledger / "search/index.db")) as index:
            state = index.execute("SELECT value FROM state").fetchone()
        return int.from_bytes(state[0][:8], sys.byteorder) if state else 0

    def comeback(self):
        """From the start of an empty node until it is in step and fully searchable."""
        count, memory = self.record_count(), 0
        with self.beside_empty_ledger() as (empty, peer, _):
            began = time.perf_counter()
            with empty.node("--peer", peer) as (_, pid):
                for name, progress in (("in step", empty.record_count),
                                       ("fully searchable", empty.indexed_count)):
                    while progress() < count:
                        memory = max(memory, own_megabytes(pid))
                        time.sleep(0.5)
                    yield f"an empty node is {name}, s", time.perf_counter() - began
                yield "that node, s of CPU", cpu_seconds(pid)
                yield "its own memory at most, MB", memory

    def archive(self):
        yield "import one more archive, s", self.import_archive(
            f"more{time.time():.0f}", self.options.checks // self.options.desks)
        yield "that import, s of CPU", self.cpu_s


def cpu_seconds(pid):
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")")[-1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def own_megabytes(pid):
    status = pathlib.Path(f"/proc/{pid}/status").read_text()
    return int(status.split("RssAnon:")[1].split()[0]) / 1e3


def get(address, *paths):
    with contextlib.closing(http.client.HTTPConnection(address)) as connection:
        for path in paths:
            connection.request("GET", path)
            connection.getresponse().read()


def figures_of(*loads):
    """Requests a second and p99 of the first of some runs of wrk."""
    lines = [load.communicate()[0].splitlines()[-1].split() for load in loads]
    if any(line[2] != "0" for line in lines):
        print("some requests have failed:", *(line[2] for line in lines))
    return [float(each) for each in lines[0]]


def parser_of(description):
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("old", type=pathlib.Path, help="the folder of an optimised build")
    parser.add_argument("new", type=pathlib.Path, help="the same")
    parser.add_argument("claims", help="TSV: id, text")
    parser.add_argument("posts", help="TSV: id, text")
    parser.add_argument("--checks", type=int, default=25000)
    parser.add_argument("--desks", type=int, default=10)
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER",
                        help="where the ledgers stay for the next run")
    return parser


@contextlib.contextmanager
def both_nights(options, new_checks=None):
    """The new build gets a copy of the old one's ledger, or else so many checks."""
    with tempfile.TemporaryDirectory() as scratch:
        folder = options.keep or pathlib.Path(scratch)
        old, new = (Night(options, getattr(options, name).resolve(), folder / name)
                    for name in ("old", "new"))
        if not old.ledger.exists():
            old.fill(options.checks)
        if not new.ledger.exists() and new_checks:
            new.fill(new_checks)
        if not new.ledger.exists():
            shutil.copytree(old.ledger, new.ledger)
        yield old, new


def main():
    steps = ["index", "erase", "room", "pages", "sync", "comeback", "archive"]
    parser = parser_of(__doc__)
    parser.add_argument("--new-checks", type=int, help="to compare two sizes of ledger")
    parser.add_argument("--steps", nargs="+", choices=steps, default=steps)
    options = parser.parse_args()
    with both_nights(options, options.new_checks) as (old, new):
        print(f"{f'{options.checks:,} checks':40} {'old':>10} {'new':>10} {'new/old':>8}")
        for step in options.steps:
            before, after = (dict(night.measure(step)) for night in (old, new))
            for name, figure in before.items():
                print(f"{name:40} {figure:10.2f} {after[name]:10.2f} "
                      f"{after[name] / figure if figure else 0:8.3f}", flush=True)


if __name__ == "__main__":
    main()
