# SPDX-License-Identifier: Apache-2.0
"""A slow or hostile ffmpeg harms neither the pages nor the evidence."""

import os
import re
import shutil

from driver import Clock, check, main, new_desk
from integration.media.films import film, hash_of

SLEEPS = "sleep"
CRASHES = "kill 9, $$"
DESTROYS = """
use Fcntl;
use POSIX ();
kill 9, $$ if POSIX::write(0, "harm", 4) > 0 or truncate STDIN, 0
    or sysopen my $emptied, "/dev/stdin", O_RDONLY | O_TRUNC
    or sysopen my $written, "/dev/stdin", O_WRONLY;
exit 1;
"""


def stub(room, script, name="ffmpeg"):
    """The script is Perl, which the sandbox can read. None stands for the real program."""
    path = room.folder / name
    path.unlink(missing_ok=True)
    if script is None:
        path.symlink_to(shutil.which(name))
    else:
        path.write_text(f"#!/usr/bin/perl\n{script}\n")
        path.chmod(0o755)


def with_path(room, path, *words):
    return room.run(*words, env={**os.environ, "PATH": str(path)})


def serve(room, start):
    """The node finds only the stubs. It gives up on ffmpeg after 20 seconds,
    which are longer here than the test waits for anything."""
    env = dict(Clock(room.folder, slowdown=10).env, PATH=str(room.folder))
    start(room, "--http", "127.0.0.1:0", env=env)


def status(room, path):
    return room.node.send(path).getresponse().status


def show(room, name):
    """Checks a new video; returns the claim and the path of its still."""
    file = film(room.folder, f"{name}.mp4", 100_000)
    capture = with_path(room, room.folder, "capture", file)
    # With ffmpeg, the command would draw the still before the node does.
    probing = room.folder / f"{name}.bin"
    probing.mkdir()
    (probing / "ffprobe").symlink_to(shutil.which("ffprobe"))
    claim = with_path(room, probing, "claim", "add", "--text", name,
                      "--show", "picture", "--capture", capture)
    room.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.")
    return claim, still_of(room, claim)


def still_of(room, claim):
    html = room.node.send(f"/claim/{claim}/").getresponse().read().decode()
    return "/" + re.search(r'src="[./]*(claim/[^"]*)', html)[1]


def the_programs_cannot_change_the_video(folder, start):
    room = new_desk(folder)
    stub(room, DESTROYS)
    stub(room, DESTROYS, "ffprobe")
    serve(room, start)
    _, still = show(room, "flood")
    check(status(room, still) == 404, "the stub has not run to its end")
    sha256 = hash_of(f"{folder}/flood.mp4")
    check(hash_of(room.saved_file(sha256)) == sha256, "it has changed")
    room.node.end()


def a_slow_still_holds_nothing_up(folder, start):
    room = new_desk(folder)
    stub(room, None)
    serve(room, start)
    (_, drawn), (_, slow) = show(room, "drawn"), show(room, "slow")
    check(status(room, drawn) == 200, "it is not drawn")
    stub(room, SLEEPS)
    waiting = [room.node.send(f"{slow}{count}") for count in range(10)]
    for path in "/search/?q=slow", drawn + "0":
        check(status(room, path) == 200, path)
    room.node.end()
    check(waiting[0].getresponse().status == 503, "the failure looks final")
    stub(room, None)
    serve(room, start)
    links = [room.node.send(f"{slow}{count}") for count in range(10)]
    check({link.getresponse().status for link in links} == {200}, "some fail")
    room.node.end()


def stills_and_failures_are_remembered(folder, start):
    room = new_desk(folder)
    stub(room, None)
    serve(room, start)
    (claim, drawn), (_, failing) = show(room, "drawn"), show(room, "failing")
    check(status(room, drawn) == 200, "it is not drawn")
    stub(room, CRASHES)
    room.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.")
    check(still_of(room, claim) != drawn, "the finding is the same")
    check(status(room, still_of(room, claim)) == 200, "ffmpeg has run again")
    check(status(room, failing) == 503, "the failure looks final")
    with_path(room, folder, "site", f"{folder}/site")
    stub(room, None)
    check(status(room, failing) == 503, "ffmpeg has run again")
    room.node.end()


main([the_programs_cannot_change_the_video, a_slow_still_holds_nothing_up,
      stills_and_failures_are_remembered])
