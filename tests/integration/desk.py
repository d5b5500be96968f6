# SPDX-License-Identifier: Apache-2.0
"""A ledger with a team and a web server, for the tests of "assay capture"."""
import json
import os
import signal
import subprocess
import threading

import web
from nodes import ASSAY, PATIENCE_S, check, new_ledger, new_team, run


class Desk:
    def __init__(self, folder, answers=(), **server):
        self.folder = folder
        self.ledger = new_ledger(folder, "desk")
        new_team(self.ledger, "Desk")
        self.web = web.Web(dict(answers), **server)
        # Longer than the path of a socket may be.
        self.temporary = os.path.join(folder, "temporary" * 12)
        os.mkdir(self.temporary)
        self.command = [ASSAY, "--ledger", self.ledger, "capture"]
        self.environment = dict(os.environ, HOME=folder, TMPDIR=self.temporary,
                                DISPLAY="", WAYLAND_DISPLAY="")

    def run(self, *words, code=0, **environment):
        """What "assay capture" prints, and what it says beside that."""
        done = subprocess.run(
            [*self.command, *words], stdin=subprocess.DEVNULL,
            capture_output=True, text=True, timeout=PATIENCE_S, check=False,
            env=dict(self.environment, **environment))
        check(done.returncode == code and "Sanitizer" not in done.stderr, done)
        return done.stdout.strip(), done.stderr

    def capture(self, url, *options, code=0, private=True, **environment):
        """The same for an address, or a path on the web server."""
        if not url.startswith("http"):
            url = self.web.url(url)
        id, said = self.run(url, *["--allow-private"] * private, *options,
                            code=code, **environment)
        check(code == 0 or (id == "" and self.count() == 0), f"{url}: {id}")
        return id, said

    def interrupt_at(self, path, *words):
        """Presses Ctrl-C when the web server is asked for path."""
        asked, left = threading.Event(), threading.Event()
        self.web.answers[path] = lambda connection: (
            asked.set(), connection.recv(1), left.set())
        with subprocess.Popen(
                [*self.command, "--allow-private", *words], text=True,
                env=self.environment, stderr=subprocess.PIPE, preexec_fn=lambda:
                signal.signal(signal.SIGINT, signal.SIG_DFL)) as process:
            asked.wait(PATIENCE_S)
            process.send_signal(signal.SIGINT)
            said = process.communicate(timeout=PATIENCE_S)[1]
        check(process.returncode == -signal.SIGINT and "interrupted" in said, said)
        check(left.wait(PATIENCE_S) and self.count() == 0, "it went on")

    def write(self, name, data, mode=0o600):
        path = os.path.join(self.folder, name)
        with open(path, "wb") as file:
            file.write(data)
        os.chmod(path, mode)
        return path

    def json(self, *words):
        return json.loads(run("--ledger", self.ledger, "--json", *words))

    def captures(self):
        """Records of captures, as "assay show" has them, oldest first."""
        records = self.json("log")["records"]
        return [self.json("show", record["id"]) for record in records
                if record["kind"] == "capture"][::-1]

    def count(self):
        return len(self.captures())

    def path(self, capture):
        name = capture["body"]["sha256"]
        return os.path.join(self.ledger, "captures", name[:2], name[2:])

    def bytes(self, capture):
        with open(self.path(capture), "rb") as file:
            return file.read()
