# SPDX-License-Identifier: Apache-2.0
"""Watches the confined processes in which a command parses a stranger's file."""

import contextlib
import os
import signal
from pathlib import Path


def stopped_helper(pid, name):
    """Stops a process's helper once that has confined itself, and returns its folder
    in /proc. None until then."""
    for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split():
        helper = Path("/proc", child)
        with contextlib.suppress(OSError):
            if (name.encode() in (helper / "cmdline").read_bytes()
                    and "NoNewPrivs:\t1" in (helper / "status").read_text()):
                os.kill(int(child), signal.SIGSTOP)
                return helper
    return None


def files_of(helper):
    """What it has opened or mapped, as one text."""
    opened = [os.readlink(fd) for fd in (helper / "fd").iterdir()]
    return "\n".join([*opened, (helper / "maps").read_text()])
