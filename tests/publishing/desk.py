# SPDX-License-Identifier: Apache-2.0
"""A desk with a check in progress, and a search for its words."""

import json
import os
import pathlib
import struct
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "releases"))
from versions import new, old  # noqa: E402

__all__ = ["new", "old"]
check = new.check

NAMES = {"ben": "Benedikt Ito", "cyd": "Cydney Okafor"}


def until(condition, what):
    """Polls; returns the seconds that it took."""
    began = time.monotonic()
    while not condition():
        check(time.monotonic() - began < new.PATIENCE_S, f"never: {what}")
        time.sleep(0.02)
    return time.monotonic() - began


def found_in(path, words):
    """Those of the words that a file or folder has anywhere in its bytes."""
    path = pathlib.Path(path)
    found = set()
    for file in [path, *path.rglob("*")]:
        try:
            data = file.read_bytes() if file.is_file() else b""
        except FileNotFoundError:
            continue  # A node has moved it into its place.
        found |= {word for word in words if word.encode() in data}
    return found


class Clock:
    """The wall clock of a node that runs with env (integration/set_clock.c)."""

    def __init__(self, folder):
        self.path = pathlib.Path(folder, "clock")
        self.path.write_bytes(bytes(8))
        self.env = dict(
            os.environ, LD_PRELOAD=os.environ["ASSAY_SET_CLOCK"],
            ASSAY_TEST_CLOCK=str(self.path),
            ASAN_OPTIONS=os.environ.get("ASAN_OPTIONS", "") +
            ":verify_asan_link_order=0")

    def shift(self, ahead_s):
        with self.path.open("r+b") as file:
            file.write(struct.pack("=q", ahead_s))


class Ledger:
    def __init__(self, folder, name, version=new):
        self.version = version
        self.path = version.new_ledger(folder, name)
        self.node = None

    def run(self, *words, code=0):
        return self.version.run("--ledger", self.path, *words, code=code)

    def by(self, key, *words):
        return self.run("--as", key, *words)

    def attempt(self, *words, **more):
        return subprocess.run(
            [self.version.ASSAY, "--ledger", self.path, *words], text=True,
            capture_output=True, check=False, timeout=new.PATIENCE_S, **more)

    def refuses(self, why, key, *words):
        done = self.attempt("--as", key, *words)
        check(done.returncode > 0 and why in done.stderr, f"{words}: {done}")

    def ask(self, *words):
        text = self.attempt("--json", *words).stdout
        return new.document(text) if self.version is new else json.loads(text)

    def ratings(self, claim):
        return [verdict["rating"] for verdict in
                self.ask("chain", claim)["verdicts"] if verdict["is_current"]]

    def waiting(self):
        return {entry["id"]: entry
                for entry in self.ask("list", "waiting")["records"]}

    def name_on(self, record):
        return self.ask("show", record)["speaker"]["member_name"]

    def export(self, *words):
        file = self.path + ".assay"
        if os.path.exists(file):
            os.remove(file)
        self.run(*(words or ("export", "--all", "--captures")), "-o", file)
        return file

    def start(self, start, *peers, allow="open", **more):
        self.node = start(self.path, "--log=debug", f"--allow={allow}",
                          *(f"--peer={peer.node.address()}" for peer in peers),
                          program=[self.version.ASSAYD], **more)
        self.node.ready()
        for _ in peers:
            self.node.wait("neighbour-up")

    def has(self, words):
        """Those of the words that its folder or its node's log has."""
        log = "\n".join(self.node.drained()) if self.node else ""
        return found_in(self.path, words) | {w for w in words if w in log}

    def gets(self, words):
        return until(lambda: found_in(self.path, words) == set(words),
                     f"{self.path} has {words}")

    def gets_record(self, record):
        until(lambda: self.attempt("show", record).returncode == 0,
              f"{self.path} has {record}")


class Desk(Ledger):
    """The root key harbor, the checker ben and the editor cyd."""

    def __init__(self, folder, options=("--signoffs", "1"), version=new,
                 member_options=()):
        super().__init__(folder, "desk", version)
        self.run("key", "new", "--name", "harbor")
        self.team = self.run("team", "found", "--name", "Harbor", *options)
        for key, role in ("ben", "checker"), ("cyd", "editor"):
            self.run("key", "new", "--name", key)
            self.by("harbor", "team", "member", key, "--name", NAMES[key],
                    "--role", role, *member_options)

    def reader(self, name, version=new):
        ledger = Ledger(os.path.dirname(self.path), name, version)
        ledger.run("trust", "add", self.team)
        return ledger

    def claim(self, text):
        return self.by("ben", "claim", "add", "--text", text, "--url",
                       "https://a.example/")

    def judge(self, claim, rating, text, *more):
        return self.by("ben", "verdict", "add", claim, "--rating", rating,
                       "--rationale", text, *more)

    def load_check(self, source_count):
        """A large check; returns its verdict and its sources' addresses."""
        urls = {f"https://a.example/{n}/" for n in range(source_count)}
        manifest = pathlib.Path(self.path + ".json")
        manifest.write_text(json.dumps({
            "format": "assay-manifest/1",
            "claims": [{
                "text": "Large.", "places": [{"url": "https://b.example/"}],
                "sources": [{"url": url, "stance": "context"}
                            for url in sorted(urls)],
                "verdicts": [{"key": "v", "rating": "true", "rationale": "So."}],
            }]}), encoding="utf-8")
        return self.by("ben", "load", str(manifest)).split()[-1], urls


class Check:
    """A check that waits for its sign-off. Each text is found nowhere else."""

    def __init__(self, desk, tag):
        self.page = f"{tag}-page-bytes"
        self.texts = {f"{tag}-{part}" for part in
                      ("title", "claim", "source", "verdict")}
        self.words = self.texts | {self.page}
        file = pathlib.Path(desk.path + ".txt")
        file.write_text(self.page, encoding="utf-8")
        self.capture = desk.by("ben", "capture", str(file), "--title",
                               f"{tag}-title")
        self.claim = desk.by("ben", "claim", "add", "--text", f"{tag}-claim",
                             "--capture", self.capture)
        self.source = desk.by("ben", "source", "add", self.claim, "--stance",
                              "refutes", "--url",
                              f"https://a.example/{tag}-source")
        self.verdict = desk.judge(self.claim, "false", f"{tag}-verdict")


def next_second():
    """The programs' clock is coarse, and may be some milliseconds behind."""
    time.sleep(1.1 - time.time() % 1)
