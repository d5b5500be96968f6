# SPDX-License-Identifier: Apache-2.0
"""A desk with one check, and a search of its folder byte by byte."""

import pathlib
import shutil
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "releases"))
import versions

new, old = versions.new, versions.old
check, until = new.check, new.until

# Every text that must go has this word, also at its very end.
SECRET = "Quillfeather"
PAGE = f"<html><p>Mr <b>{SECRET}</b> lives at the quay.<p>He rows.</html>"


class Ledger:
    def __init__(self, folder, name, version=new):
        self.path = f"{folder}/{name}"
        self.version = version

    def __call__(self, *words, code=0):
        """Runs assay; self.said is its standard error."""
        done = subprocess.run(
            [self.version.ASSAY, "--ledger", self.path, *words], input="",
            capture_output=True, text=True, timeout=new.PATIENCE_S, check=False)
        self.said = done.stderr
        check(done.returncode == code,
              f"exit {done.returncode}: {words}: {done.stdout}{done.stderr}")
        return done.stdout.strip()

    def state(self, record):
        return new.document(self("--json", "show", record))["state"]

    def copy(self, name):
        """The same records and pages, without keys."""
        other = Ledger(pathlib.Path(self.path).parent, name, self.version)
        shutil.copytree(self.path, other.path,
                        ignore=shutil.ignore_patterns("keys", "node.key"))
        return other

    def traces(self):
        """The folders in which a file has the secret."""
        found = set()
        for path in pathlib.Path(self.path).rglob("*"):
            try:
                if path.is_file() and SECRET.encode() in path.read_bytes():
                    found.add(path.relative_to(self.path).parts[0])
            except FileNotFoundError:
                pass  # A running node has just deleted it.
        return found

    def expect_clean(self):
        check(not self.traces(), f"{self.path} has it in {self.traces()}")


class Desk(Ledger):
    def __init__(self, folder, name="desk", version=new):
        super().__init__(folder, name, version)
        self("init")
        self.team = version.new_team(self.path, "Harbor")
        self("trust", "add", self.team)

    def sign(self, *words, by="harbor", code=0):
        return self("--as", by, *words, code=code)

    def add_member(self, name, role, signoffs=0):
        key = self("key", "new", "--name", name)
        self.sign("team", "member", key, "--name", name, "--role", role,
                  "--signoffs", str(signoffs))
        return key

    def add_check(self):
        page = pathlib.Path(self.path + ".html")
        page.write_text(PAGE, encoding="utf-8")
        quote = f"Mr {SECRET} lives" if self.version is new else SECRET
        self.capture = self.sign("capture", str(page), "--url",
                                 "https://a.example/")
        self.claim = self.sign("claim", "add", "--text", f"Ask {SECRET}",
                               "--url", "https://a.example/")
        self.source = self.sign("source", "add", self.claim, "--stance",
                                "supports", "--capture", self.capture,
                                "--quote", quote)
        self.verdict = self.sign(
            "verdict", "add", self.claim, "--rating", "true", "--cite",
            self.source, "--rationale", " ".join([SECRET] * 700))
        self("chain", self.claim)  # Reading a page may leave its text.
        check({"db", "captures"} <= self.traces(), "the search finds nothing")
        return self

    def erase_check(self):
        self("erase", self.claim, "--all", "--reason", "Order 12/34")
        self.expect_clean()
