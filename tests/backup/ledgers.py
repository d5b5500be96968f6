# SPDX-License-Identifier: Apache-2.0
"""Ledgers with a desk, for the tests of this folder."""

import pathlib
import socket
import subprocess
import sys
import urllib.parse
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "integration"))

import nodes  # noqa: E402
from nodes import check  # noqa: E402

until = nodes.until


def holders(folder, text):
    """The files below a folder that have a text."""
    return [path for path in pathlib.Path(folder).rglob("*")
            if path.is_file() and text.encode() in path.read_bytes()]


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def get(port, path, **form):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    data = urllib.parse.urlencode(form).encode() if form else None
    with opener.open(f"http://127.0.0.1:{port}/{path}", data) as answer:
        return answer.read().decode()


class Ledger:
    def __init__(self, folder, name, program=nodes.ASSAY):
        self.folder = pathlib.Path(folder)
        self.path = self.folder / name
        self.program = program
        self.said = ""

    def command(self, *words):
        return [self.program, "--ledger", str(self.path), *map(str, words)]

    def __call__(self, *words, code=0, **more):
        done = subprocess.run(
            self.command(*words), capture_output=True, text=True, check=False,
            stdin=subprocess.DEVNULL, timeout=nodes.PATIENCE_S, **more)
        self.said = done.stderr
        check(done.returncode == code,
              f"exit {done.returncode}, not {code}: {words}: "
              f"{done.stdout}{done.stderr}")
        return done.stdout.strip()

    def refuses(self, sentence, *words, code=4, **more):
        self(*words, code=code, **more)
        check(sentence in self.said, f"{words}: {self.said}")

    def json(self, *words):
        return nodes.document(self("--json", *words))

    def init(self, *trusted):
        self("init")
        for team in trusted:
            self("trust", "add", team)
        return self

    def found(self, name="Harbor Desk", holds=False):
        self("init")
        self("key", "new", "--name", "ann", "--no-passphrase")
        self.team = self("team", "found", "--name", name, "--no-passphrase")
        if holds:
            self("team", "profile", "--hold", "yes")
        return self

    def capture(self, text):
        page = self.folder / "page.html"
        page.write_text(f"<p>{text}</p>")
        return self("capture", page, "--url", "https://news.example/")

    def claim(self, text):
        """A claim with the page that it quotes."""
        return self("claim", "add", "--text", text, "--capture",
                    self.capture(text), "--quote", text)

    def pages(self):
        return sorted(path.relative_to(self.path)
                      for path in self.path.glob("captures/*/*"))

    def hidden(self):
        return [each["id"] for each in self.json("room", "list")["hidden"]]

    def check_whole(self):
        found = self.json("check", "--complete")
        check(found["unlisted"] == [], found)
