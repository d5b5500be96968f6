# SPDX-License-Identifier: Apache-2.0
"""A terminal that a program runs on; for the other scripts."""
import contextlib
import fcntl
import os
import pty
import struct
import termios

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
