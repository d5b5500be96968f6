# SPDX-License-Identifier: Apache-2.0
"""Time, as the programs see it."""

import os
import pathlib
import struct
import sys
import time

from .programs import ASSAY, preloading

BUILD = pathlib.Path(ASSAY).parents[1]
LIBRARY = os.environ.get("ASSAY_SET_CLOCK", f"{BUILD}/tests/driver/libassay_set_clock.so")


class Clock:
    """The clocks of programs that run with its env (integration/set_clock.c).

    To show that a program does not wait for one of its timers, give a slowdown
    that puts this timer beyond TIMEOUT_S, and measure nothing."""

    def __init__(self, folder, name="clock", slowdown=1):
        self.path = pathlib.Path(folder, name)
        self.path.write_bytes(struct.pack("=5q", 0, 0, slowdown, time.monotonic_ns(), 0))
        self.skipped_s = 0
        self.env = preloading(LIBRARY, "quarantine_size_mb=8",
                              ASSAY_TEST_CLOCK=str(self.path))

    def _write(self, index, value):
        """In place, since running programs have mapped the file."""
        with self.path.open("r+b") as file:
            file.seek(8 * index)
            file.write(struct.pack("=q", value))
        sys.audit("driver.clock", struct.unpack("=5q", self.path.read_bytes()))

    def set(self, ahead_s):
        """Sets the wall clock ahead of the real time, as if that time had passed."""
        self._write(0, ahead_s)

    def jump(self, ahead_s):
        """Sets the wall clock wrong, as an operator or a time server might."""
        self._write(4, ahead_s)

    def skip(self, seconds):
        """Lets time pass for timers. A program notices when it next wakes up."""
        self.skipped_s += seconds
        self._write(1, self.skipped_s)


def next_second():
    """Waits until new records get a later time than all before. The programs'
    clock is coarse, and may be some milliseconds behind."""
    time.sleep(1.1 - time.time() % 1)
