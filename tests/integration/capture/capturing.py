# SPDX-License-Identifier: Apache-2.0
"""A ledger with a team and a web server, for the tests of "assay capture"."""
import os
import signal
import subprocess
import threading

from driver import TIMEOUT_S, Ledger, check, web


class CaptureSetup(Ledger):
    def __init__(self, folder, answers=(), **server):
        super().__init__(folder)
        self.init().new_team("Desk")
        self.web = web.Web(dict(answers), **server)
        # Longer than the path of a socket may be.
        self.temporary = os.path.join(folder, "temporary" * 12)
        os.mkdir(self.temporary)
        self.env = dict(os.environ, HOME=folder, TMPDIR=self.temporary,
                        DISPLAY="", WAYLAND_DISPLAY="")

    def run_capture(self, *words, code=0, **environment):
        """What "assay capture" prints, and what it says beside that."""
        return self.run("capture", *words, code=code,
                        env=dict(self.env, **environment)), self.said

    def capture(self, url, *options, code=0, private=True, **environment):
        """The same for an address, or a path on the web server."""
        if not url.startswith("http"):
            url = self.web.url(url)
        id, said = self.run_capture(url, *["--allow-private"] * private, *options,
                                    code=code, **environment)
        check(code == 0 or (id == "" and self.count() == 0), f"{url}: {id}")
        return id, said

    def interrupt_at(self, path, *words):
        """Presses Ctrl-C when the web server is asked for path."""
        asked, left = threading.Event(), threading.Event()
        self.web.answers[path] = lambda connection: (
            asked.set(), connection.recv(1), left.set())
        with subprocess.Popen(
                [*self.command("capture"), "--allow-private", *words], text=True,
                env=self.env, stderr=subprocess.PIPE, preexec_fn=lambda:
                signal.signal(signal.SIGINT, signal.SIG_DFL)) as process:
            asked.wait(TIMEOUT_S)
            process.send_signal(signal.SIGINT)
            said = process.communicate(timeout=TIMEOUT_S)[1]
        check(process.returncode == -signal.SIGINT and "interrupted" in said, said)
        check(left.wait(TIMEOUT_S) and self.count() == 0, "it went on")

    def captures(self):
        """Records of captures, as "assay show" has them, oldest first."""
        records = self.json("log")["records"]
        return [self.json("show", record["id"]) for record in records
                if record["kind"] == "capture"][::-1]

    def count(self):
        return len(self.captures())

    def file_of(self, capture):
        return str(self.saved_file(capture["body"]["sha256"]))

    def bytes(self, capture):
        with open(self.file_of(capture), "rb") as file:
            return file.read()
