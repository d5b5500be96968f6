# SPDX-License-Identifier: Apache-2.0
"""Ctrl-C in the middle of every long command. The program ends by the signal,
so that the shell says 130 and a loop ends with it, it says what was kept and
what to do next, nothing that it wrote aside is left, and the ledger checks
clean.

Nothing here sleeps: a signal is sent once progress was seen, or once all input
there is was read. A command that is done before the signal comes proves
nothing and is run again."""
import array
import fcntl
import json
import os
import pty
import re
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import termios

from driver import ASSAY, attempt
from driver.terminal import read_all

CLAIMS = 6000
ATTEMPTS = 30


class WorkFolder:
    """A folder with a ledger to read from, and one to write into."""

    def __init__(self, folder):
        self.folder = folder
        self.tmp = self.path("tmp")
        self.full = self.path("full")
        os.mkdir(self.tmp)
        self.environ = dict(os.environ, TMPDIR=self.tmp)
        self.environ.pop("ASSAY_LEDGER", None)

    def path(self, name):
        return os.path.join(self.folder, name)

    def run(self, *words, code=0):
        return attempt(*words, code=code, env=self.environ, text=False).stdout

    def new_ledger(self, name, key="ann"):
        ledger = self.path(name)
        shutil.rmtree(ledger, ignore_errors=True)
        self.run("--ledger", ledger, "init")
        self.run("--ledger", ledger, "key", "new", "--name", key)
        self.run("--ledger", ledger, "team", "found", "--name", "Desk")
        return ledger

    def left_overs(self):
        return [os.path.join(at, name)
                for at, folders, files in os.walk(self.folder)
                for name in folders + files if "partial" in name or
                at == self.tmp]

    def records(self, ledger):
        stats = json.loads(self.run("--ledger", ledger, "stats", "--json"))
        return stats["records"]


def start(work, words, stdin, stderr):
    pid = os.fork()
    if pid == 0:
        os.setsid()
        os.dup2(stdin, 0)
        os.dup2(os.open("/dev/null", os.O_WRONLY), 1)
        os.dup2(stderr, 2)
        if os.isatty(stderr):
            fcntl.ioctl(stderr, termios.TIOCSCTTY, 0)
        os.closerange(3, 64)
        os.execve(ASSAY, [ASSAY, *words], work.environ)
    return pid


def end_of(pid, main, seen):
    _, status = os.waitpid(pid, 0)
    seen += read_all(main)
    os.close(main)
    return os.waitstatus_to_exitcode(status), seen.decode()


def interrupt_at_progress(work, words, word, by_key):
    """Ctrl-C once progress was seen that has the word, or, where it has none,
    as soon as that ends the program no longer by itself."""
    main, side = pty.openpty()
    null = os.open("/dev/null", os.O_RDONLY)
    pid = start(work, words, null, side)
    os.close(null)
    os.close(side)
    seen = b""
    while word is None and not catches(pid):
        os.sched_yield()
    while word is not None and word not in seen:
        try:
            seen += os.read(main, 4096)
        except OSError:
            break
    if word is None:
        os.kill(pid, signal.SIGINT)
    elif word in seen and by_key:
        os.write(main, b"\x03")
    elif word in seen:
        os.kill(pid, signal.SIGINT)
    return end_of(pid, main, seen)


def catches(pid):
    """Whether it is the program by now, and has its handlers; or is done."""
    with open(f"/proc/{pid}/stat", encoding="ascii") as file:
        if file.read().rpartition(")")[2].split()[0] == "Z":
            return True
    if os.readlink(f"/proc/{pid}/exe") != os.path.realpath(ASSAY):
        return False
    with open(f"/proc/{pid}/status", encoding="ascii") as file:
        mask = re.search(r"^SigCgt:\s*([0-9a-f]+)", file.read(), re.M)
    return int(mask.group(1), 16) >> (signal.SIGINT - 1) & 1


def unread(fd):
    count = array.array("i", [0])
    fcntl.ioctl(fd, termios.FIONREAD, count)
    return count[0]


def interrupt_at_input(work, words, given):
    """Ctrl-C once all that was given was read, and more is waited for."""
    stdin, feed = os.pipe()
    errors, stderr = os.pipe()
    pid = start(work, words, stdin, stderr)
    os.close(stderr)
    # The pipe may not hold all of it at once.
    while given:
        select.select([], [feed], [])
        given = given[os.write(feed, given[:4096]):]
    while unread(stdin) or not catches(pid):
        os.sched_yield()
    os.kill(pid, signal.SIGINT)
    os.close(stdin)
    ended = end_of(pid, errors, b"")
    os.close(feed)
    return ended


def check_interrupted(work, code, said, advice):
    assert code == -signal.SIGINT, (code, said)
    said = " ".join(said.split())  # A terminal has it wrapped.
    assert "interrupted" in said and advice in said, said
    assert not work.left_overs(), work.left_overs()


def at_progress(work, words, progress, advice, ready=None):
    for number in range(ATTEMPTS):
        if ready is not None:
            ready()
        code, said = interrupt_at_progress(work, words, progress,
                                           number % 2 == 0)
        if code != 0:
            check_interrupted(work, code, said, advice)
            return said
    raise AssertionError(f"{words} was always done before the signal")


def write_manifest(work):
    with open(work.path("manifest"), "w", encoding="ascii") as file:
        json.dump({"format": "assay-manifest/1",
                   "claims": [{"text": f"Claim {number}."}
                              for number in range(CLAIMS)]}, file)


def test_load(work):
    ledger = work.new_ledger("load")
    before = work.records(ledger)
    load = ["--ledger", ledger, "load", work.path("manifest")]
    at_progress(work, load, b"records signed", "Run the command again")
    assert work.records(ledger) == before
    work.run("--ledger", ledger, "check")


def test_import(work):
    ledger = work.new_ledger("import")
    own = work.records(ledger)
    words = ["--ledger", ledger, "import", "-"]
    with open(work.path("all"), "rb") as file:
        everything = file.read()
    for part in (0, 20, len(everything) // 2, len(everything) - 1):
        code, said = interrupt_at_input(work, words, everything[:part])
        check_interrupted(work, code, said, "to get the rest")
        kept = int(re.search(r"(\d+) records were imported", said).group(1))
        own += kept
        assert work.records(ledger) == own, (said, own)
        work.run("--ledger", ledger, "check")
    assert own > 1000, own
    work.run("--ledger", ledger, "import", work.path("all"))

    def new_ledger():
        work.new_ledger("import")

    at_progress(work, ["--ledger", ledger, "import", work.path("all")],
                None, "to get the rest", new_ledger)
    work.run("--ledger", ledger, "check")


def test_reading(work):
    """What reads the ledger alone leaves it as it was."""
    out = work.path("out")
    for words, progress, advice in (
            (["export", "--all", "-o", out], b"records exported",
             "was not written"),
            (["check"], b"records", "Run the command again"),
            (["check", "--repair"], b"records", "Run the command again"),
            (["backup", out], b"bytes copied", "was not written"),
            (["verify", "--all"], b"records verified", "again"),
            (["verify", work.path("all")], b"records read", "again")):
        at_progress(work, ["--ledger", work.full, *words], progress, advice,
                    lambda: os.path.exists(out) and os.remove(out))
        assert not os.path.exists(out), words
    work.run("--ledger", work.full, "check")


def test_restore(work):
    """Nothing half-restored is left: the next try finds the place free."""
    backup = work.path("backup")
    work.run("--ledger", work.full, "backup", backup)
    ledger = work.path("restored")
    words = ["--ledger", ledger, "restore", backup]
    at_progress(work, words, b"bytes read", "Run the command again",
                lambda: shutil.rmtree(ledger, ignore_errors=True))
    assert not os.path.exists(ledger)
    work.run(*words)
    work.run("--ledger", ledger, "check")


def test_capture(work):
    ledger = work.new_ledger("capture")
    before = work.records(ledger)
    words = ["--ledger", ledger, "capture", "-"]
    for size in (0, 1, 3 * 1024 * 1024):
        code, said = interrupt_at_input(work, words, b"x" * size)
        check_interrupted(work, code, said, "Run the command again")
    large = work.path("large")
    with open(large, "wb") as file:
        file.truncate(48 * 1024 * 1024)
    at_progress(work, ["--ledger", ledger, "capture", large], b"bytes stored",
                "Run the command again")
    assert work.records(ledger) >= before
    work.run("--ledger", ledger, "check")


def test_load_of_captures(work):
    """A manifest's captured bytes on their way leave nothing aside."""
    ledger = work.new_ledger("captures")
    before = work.records(ledger)
    captures = []
    for number in range(200):
        name = f"page{number}"
        with open(work.path(name), "w", encoding="ascii") as file:
            file.write(name * 1000)
        captures.append({"key": name, "file": name})
    with open(work.path("pages"), "w", encoding="ascii") as file:
        json.dump({"format": "assay-manifest/1", "captures": captures}, file)
    words = ["--ledger", ledger, "load", work.path("pages")]
    at_progress(work, words, b"captures stored", "Run the command again")
    assert work.records(ledger) == before
    work.run("--ledger", ledger, "check")
    work.run(*words)


def test_loop(work):
    """A script's loop ends with the command in it."""
    fifo = work.path("fifo")
    os.mkfifo(fifo)
    script = ('for i in 1 2 3; do "$0" --ledger "$1" import "$2"; '
              'echo "code $?"; done')
    loop = subprocess.Popen(
        ["bash", "-c", script, ASSAY, work.full, fifo], env=work.environ,
        stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
        start_new_session=True)
    with open(fifo, "wb"):
        pids = []
        while not pids or not catches(pids[0]):
            with open(f"/proc/{loop.pid}/task/{loop.pid}/children",
                      encoding="ascii") as file:
                pids = [int(pid) for pid in file.read().split()]
        os.killpg(loop.pid, signal.SIGINT)
        out, _ = loop.communicate()
    assert (loop.returncode, out) == (-signal.SIGINT, b""), (loop, out)


def main():
    # A runner may have it ignored, and what it starts would leave it so.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with tempfile.TemporaryDirectory() as folder:
        work = WorkFolder(folder)
        write_manifest(work)
        work.new_ledger("full", key="eve")
        work.run("--ledger", work.full, "load", work.path("manifest"))
        work.run("--ledger", work.full, "export", "--all", "-o",
                 work.path("all"))
        for test in (test_load, test_import, test_reading, test_restore,
                     test_capture, test_load_of_captures, test_loop):
            test(work)
            print(test.__name__, flush=True)
    return 0


sys.exit(main())
