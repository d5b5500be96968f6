# SPDX-License-Identifier: Apache-2.0
"""A slow or hostile ffmpeg harms neither the pages nor the evidence."""

import http.client
import os
import pathlib
import re
import shutil
import time

from films import check, desk, film, hash_of, nodes, run, stored

SLEEPS = "time.sleep(100)"
CRASHES = "os.kill(os.getpid(), 9)"
DESTROYS = """
for harm in (lambda: os.pwrite(0, b"harm", 0), lambda: os.ftruncate(0, 0),
             lambda: os.open("/dev/stdin", os.O_RDONLY | os.O_TRUNC),
             lambda: os.open("/dev/stdin", os.O_WRONLY)):
    try:
        harm()
    except OSError:
        continue
    os.kill(os.getpid(), 9)
os.open("/dev/stdin", os.O_RDONLY)
exit(1)
"""


class Room:
    def __init__(self, folder):
        self.folder = pathlib.Path(folder)
        self.ledger, _ = desk(folder)
        self.env = {**os.environ, "PATH": folder}

    def __call__(self, *words):
        return run("--ledger", self.ledger, *words)

    def stub(self, script, name="ffmpeg"):
        """None stands for the real program."""
        path = self.folder / name
        path.unlink(missing_ok=True)
        if script is None:
            path.symlink_to(shutil.which(name))
        else:
            path.write_text(f"#!/usr/bin/python3\nimport os, time\n{script}\n")
            path.chmod(0o755)

    def with_path(self, path, *words):
        before, os.environ["PATH"] = os.environ["PATH"], str(path)
        try:
            return self(*words)
        finally:
            os.environ["PATH"] = before

    def serve(self, start):
        self.node = start(self.ledger, "--http", "127.0.0.1:0", env=self.env)

    def send(self, path, timeout=15):
        link = http.client.HTTPConnection(self.node.ready()["http"][0],
                                          timeout=timeout)
        link.request("GET", path)
        return link

    def status(self, path):
        return self.send(path).getresponse().status

    def show(self, name):
        """Checks a new video; returns the claim and the path of its still."""
        self.file = film(self.folder, f"{name}.mp4", 100_000)
        capture = self.with_path(self.folder, "capture", self.file)
        # With ffmpeg, the command would draw the still before the node does.
        claim = self.with_path(self.folder / "none", "claim", "add", "--text", name,
                               "--show", "picture", "--capture", capture)
        self("verdict", "add", claim, "--rating", "false", "--rationale", "No.")
        return claim, self.still(claim)

    def still(self, claim):
        html = self.send(f"/claim/{claim}/").getresponse().read().decode()
        return "/" + re.search(r'src="[./]*(claim/[^"]*)', html)[1]


def the_programs_cannot_change_the_video(folder, start):
    room = Room(folder)
    room.stub(DESTROYS)
    room.stub(DESTROYS, "ffprobe")
    room.serve(start)
    _, still = room.show("flood")
    check(room.status(still) == 404, "the stub has not run to its end")
    sha256 = hash_of(room.file)
    check(hash_of(stored(room.ledger, sha256)) == sha256, "it has changed")
    room.node.end()


def a_slow_still_holds_nothing_up(folder, start):
    room = Room(folder)
    room.stub(None)
    room.serve(start)
    (_, drawn), (_, slow) = room.show("drawn"), room.show("slow")
    check(room.status(drawn) == 200, "it is not drawn")
    room.stub(SLEEPS)
    waiting = [room.send(f"{slow}{count}") for count in range(10)]
    for path in "/search/?q=slow", drawn + "0":
        check(room.status(path) == 200, path)
    began = time.monotonic()
    room.node.end()
    check(time.monotonic() - began < 10, "the node stops late")
    check(waiting[0].getresponse().status == 503, "the failure looks final")
    room.stub(None)
    room.serve(start)
    links = [room.send(f"{slow}{count}", 120) for count in range(10)]
    check({link.getresponse().status for link in links} == {200}, "some fail")
    room.node.end()


def stills_and_failures_are_remembered(folder, start):
    room = Room(folder)
    room.stub(None)
    room.serve(start)
    (claim, drawn), (_, failing) = room.show("drawn"), room.show("failing")
    check(room.status(drawn) == 200, "it is not drawn")
    room.stub(CRASHES)
    room("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.")
    check(room.still(claim) != drawn, "the finding is the same")
    check(room.status(room.still(claim)) == 200, "ffmpeg has run again")
    check(room.status(failing) == 503, "the failure looks final")
    room.with_path(folder, "site", f"{folder}/site")
    room.stub(None)
    check(room.status(failing) == 503, "ffmpeg has run again")
    room.node.end()


nodes.main([the_programs_cannot_change_the_video, a_slow_still_holds_nothing_up,
            stills_and_failures_are_remembered])
