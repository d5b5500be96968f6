# SPDX-License-Identifier: Apache-2.0
"""A program that fails publishes nothing, and ends nothing else."""

import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import zipfile
from concurrent.futures import ThreadPoolExecutor

from driver import check, main, new_ledger, same, until
from driver.helpers import stopped_helper
from integration.media.films import photo_with_position, write

ARTIST = "Phone of Ann Lee"

# What a program does, and the words that name the cause.
# The sandbox can read only the system's own programs, such as Perl.
HANGS = "#!/usr/bin/perl\nsleep"
MEMFD_CREATE = {"x86_64": 319, "aarch64": 279}
FAILURES = (("kill -KILL $$", "was killed"), ("kill -TERM $$", "was killed"),
            ("kill -XCPU $$", "too much time"), ("kill -SEGV $$", "has crashed"),
            ("echo Cannot allocate memory >&2; exit 1", "ran out of memory"),
            ("echo No space left on device >&2; exit 1", "disk full"),
            ("exit 127", "does not start"), ("echo Bad box >&2; exit 1", "Bad box"),
            ("echo Hello", "Capture a whole|plays to its end"))


def desk_that(folder, holds, name="desk"):
    desk = new_ledger(folder, f"{name}-{holds}").keep_files()
    desk.new_team("Harbor", "--hold", holds)
    return desk


def clip(folder, *options):
    path = write(folder, "clip.mp4", b"")
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=s=1280x720:r=2:d=1",
                    "-f", "lavfi", "-i", "sine=d=1", "-pix_fmt", "yuv420p", *options,
                    "-metadata", f"artist={ARTIST}", "-y", path], check=True)
    return path


def programs(folder, **scripts):
    """An environment in which scripts stand in for ffmpeg or ffprobe."""
    for name in "ffmpeg", "ffprobe":
        path = pathlib.Path(folder, name)
        path.unlink(missing_ok=True)
        if name in scripts:
            path.write_text(scripts[name])
            path.chmod(0o755)
        else:
            path.symlink_to(shutil.which(name))
    return {"PATH": str(folder)}


def showing(capture, how):
    return "claim", "add", "--text", "It sank.", "--capture", capture, "--show", how


def check_copy(desk, capture, how, **more):
    claim = desk.run(*showing(capture, how), **more)
    copy = desk.json("chain", claim)["claim"]["places"][0]["archived"]
    check(ARTIST.encode() not in desk.saved_file(copy["sha256"]).read_bytes(), copy)


def check_refusal(done, causes):
    said = " ".join(done.stderr.split())
    check(done.returncode != 0 and not done.stdout, said)
    check(any(cause in said for cause in causes.split("|")) and "missing" not in said,
          (causes, said))


def no_failure_shows_the_original(folder, _):
    path = clip(folder)
    for holds, name, how in (("yes", "ffprobe", "player"), ("yes", "ffmpeg", "picture"),
                             ("no", "ffprobe", "player"), ("no", "ffmpeg", "player")):
        desk = desk_that(folder, holds, name)
        capture = desk.run("capture", path)
        before = desk.run("log")
        for script, causes in FAILURES:
            env = programs(folder, **{name: f"#!/bin/sh\n{script}\n"})
            check_refusal(desk.attempt(*showing(capture, how), env=env), causes)
        same(desk.run("log"), before)
        check_copy(desk, capture, how)


def bringing(path, how, *command):
    return (*(command or ("claim", "add", "--text", "It sank.")), "--capture", path,
            "--url", "https://example.org/v", "--show", how)


def check_nothing_is_public(desk):
    for capture in desk.ids("captures"):
        check(desk.state(capture)["is_waiting"], f"{capture} is public")
    desk.run("list", "sources", code=1)


def a_refused_file_is_not_published(folder, _):
    desk, path = desk_that(folder, "no"), clip(folder, "-metadata", "location=+48.85+002.29/")
    claim = desk.run("claim", "add", "--text", "It floats.")
    for name, how in ("ffprobe", "player"), ("ffmpeg", "player"), ("ffmpeg", "picture"):
        env = programs(folder, **{name: "#!/bin/sh\nkill -KILL $$\n"})
        for command in (), ("source", "add", claim, "--stance", "supports"):
            done = desk.attempt(*bringing(path, how, *command), env=env)
            check_refusal(done, "was killed")
            check("partners" not in done.stderr, done.stderr)
    check_nothing_is_public(desk)
    check_copy(desk, path, "player")


def an_interrupted_conversion_publishes_nothing(folder, _):
    desk, path = desk_that(folder, "no"), clip(folder)
    command = desk.spawn(*bringing(path, "player"), env=programs(folder, ffmpeg=HANGS))

    def converts():
        children = pathlib.Path(f"/proc/{command.pid}/task/{command.pid}/children").read_text()
        with contextlib.suppress(OSError):
            return any(b"libx264" in pathlib.Path(f"/proc/{pid}/cmdline").read_bytes()
                       for pid in children.split())

    until(converts, "the conversion begins")
    command.send_signal(signal.SIGINT)
    same(command.communicate()[0], "")
    check_nothing_is_public(desk)


def without_ffmpeg_the_metadata_stays_here(folder, _):
    desk, env = desk_that(folder, "no"), programs(folder)
    pathlib.Path(folder, "ffmpeg").unlink()
    desk.refuses("package ffmpeg", *bringing(clip(folder), "player"), env=env, code=3)
    check_nothing_is_public(desk)


def a_probe_that_hangs_is_too_slow(folder, _):
    desk = desk_that(folder, "yes")
    capture = desk.run("capture", clip(folder))
    env = programs(folder, ffprobe=HANGS)
    check_refusal(desk.attempt(*showing(capture, "player"), env=env), "too much time")


def the_number_of_cores_changes_nothing(folder, _):
    """The sandbox passes on no variable and no library, so the script brings both."""
    library = pathlib.Path(os.environ["ASSAY_MANY_CORES"]).read_bytes()
    desk = desk_that(folder, "yes")
    for cores in 8, 64:
        capture = desk.run("capture", clip(folder, "-metadata", f"title={cores}"))
        env = programs(folder, **{name: f"""#!/usr/bin/perl
my $label = "library";
my $fd = syscall {MEMFD_CREATE[os.uname().machine]}, $label, 0;
open my $file, ">&", $fd or die $!;
syswrite $file, pack "H*", "{library.hex()}" or die $!;
@ENV{{"CORES", "LD_PRELOAD"}} = ({cores}, "/proc/self/fd/$fd");
exec "{shutil.which(name)}", @ARGV;
""" for name in ("ffmpeg", "ffprobe")})
        for how in "player", "picture":
            check_copy(desk, capture, how, env=env)


def with_killed_helper(desk, name, *words):
    def attempt():
        """None if the helper has finished before it could be stopped."""
        command = desk.spawn(*words)
        while command.poll() is None:
            if helper := stopped_helper(command.pid, name):
                os.kill(int(helper.name), signal.SIGKILL)
                break
        said = " ".join(command.communicate()[1].split())
        return said if "was killed" in said else None

    return until(attempt, "the message names the cause")


def a_killed_decoder_is_not_taken_for_damage(folder, _):
    desk = desk_that(folder, "yes")
    capture = desk.run("capture", photo_with_position(folder))
    said = with_killed_helper(desk, "assay-picture", *showing(capture, "picture"))
    check("damaged" not in said, said)


def a_killed_parser_is_not_taken_for_a_large_file(folder, _):
    desk, path = desk_that(folder, "yes"), write(folder, "chat.zip", b"")
    with zipfile.ZipFile(path, "w") as chat:
        chat.writestr("_chat.txt", "[01/02/2024, 10:00:00] Ann: It sank.\n" * 20000)
    said = with_killed_helper(desk, "assay-thread", "capture", path)
    check("too large" not in said, said)
    said = with_killed_helper(desk, "assay-thread", "room", "release", desk.run("capture", path))
    check("could not be examined" in said, said)


def a_node_outlives_a_killed_helper(folder, start):
    node = start(desk_that(folder, "no"), "--http=127.0.0.1:0")
    node.ready()
    request = "/api/v1/thread", "POST", b"<!doctype html>" + b"<b></b>" * 100000 + b"<p>It sank."

    def kill_the_parser():
        with ThreadPoolExecutor() as pool:
            answer = pool.submit(node.get, *request)
            while not answer.done():
                if helper := stopped_helper(node.process.pid, "assay-thread"):
                    os.kill(int(helper.name), signal.SIGKILL)
                    break
        return b"was killed" in answer.result()[1]

    until(kill_the_parser, "the answer names the cause")
    check(b"It sank." in node.get(*request)[1], "the next request fails")
    node.end()


main([no_failure_shows_the_original, a_probe_that_hangs_is_too_slow,
      a_refused_file_is_not_published, an_interrupted_conversion_publishes_nothing,
      without_ffmpeg_the_metadata_stays_here,
      the_number_of_cores_changes_nothing, a_killed_decoder_is_not_taken_for_damage,
      a_killed_parser_is_not_taken_for_a_large_file, a_node_outlives_a_killed_helper])
