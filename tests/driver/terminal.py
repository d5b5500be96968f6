# SPDX-License-Identifier: Apache-2.0
"""A terminal that a program runs on; for the other scripts."""
import contextlib
import fcntl
import os
import pty
import re
import select
import signal
import struct
import subprocess
import termios

from .checks import TIMEOUT_S, check

COLUMNS = 80


def read_some(fd):
    """Waits for more output; nothing once the last program has left the terminal."""
    # Linux may report that end before what was written just ahead of it.
    for _ in range(2):
        with contextlib.suppress(OSError):
            return os.read(fd, 4096)
    return b""


def read_all(fd):
    return b"".join(iter(lambda: read_some(fd), b""))


def run(argv, typed=b"", **environment):
    """Runs a program on a terminal of 80 columns, with what was typed or pasted
    before it began; its exit code, and what was seen with the line ends of a
    file."""
    pid, fd = pty.fork()
    if pid == 0:
        os.read(0, 1)  # Until the terminal has its size.
        os.execvpe(argv[0], argv, dict(os.environ, **environment))
    fcntl.ioctl(fd, termios.TIOCSWINSZ, struct.pack("HHHH", 24, COLUMNS, 0, 0))
    os.write(fd, b"\n" + typed)
    seen = read_all(fd)
    _, status = os.waitpid(pid, 0)
    os.close(fd)
    text = seen.decode("utf-8", "replace").replace("\r\n", "\n")
    return os.waitstatus_to_exitcode(status), text[1:]


class Session:
    """A program on a terminal of 80 columns, whose user answers as it goes."""

    def __init__(self, argv):
        self.fd, child = pty.openpty()
        fcntl.ioctl(self.fd, termios.TIOCSWINSZ, struct.pack("HHHH", 24, COLUMNS, 0, 0))
        self.process = subprocess.Popen(argv, stdin=child, stdout=child, stderr=child,
                                        env=dict(os.environ, NO_COLOR="1"))
        os.close(child)
        self.seen = b""

    def text(self):
        """What was seen, with single spaces in place of the line ends."""
        return " ".join(self.seen.decode("utf-8", "replace").split())

    def expect(self, pattern):
        """Waits until the text has a match, and returns that."""
        while not (found := re.search(pattern, self.text())):
            is_ready = select.select([self.fd], [], [], TIMEOUT_S)[0]
            more = read_some(self.fd) if is_ready else b""
            check(more, f"no {pattern!r} in: {self.text()}")
            self.seen += more
        return found[0]

    def type(self, line):
        os.write(self.fd, line.encode() + b"\n")

    def end(self, code=0):
        """Waits for the program's end, and returns the text."""
        self.process.wait(TIMEOUT_S)
        self.seen += read_all(self.fd)
        os.close(self.fd)
        check(self.process.returncode == code,
              f"exit {self.process.returncode}, wanted {code}: {self.text()}")
        return self.text()

    def interrupt(self):
        self.process.send_signal(signal.SIGINT)
        self.end(-signal.SIGINT)
