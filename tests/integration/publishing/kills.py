# SPDX-License-Identifier: Apache-2.0
"""kill -9 during a publish leaves all of a check waiting, or all of it public.

Usage: kills.py [ROUNDS]"""

import os
import shutil
import subprocess
import sys
import time

from driver import TIMEOUT_S, check, found_in, main
from integration.publishing.drafts import load_check, staffed_desk

ROUNDS = int(sys.argv[1]) if len(sys.argv) > 1 else 8


def a_killed_signoff_publishes_all_or_nothing(folder, _start):
    desk = staffed_desk(folder)
    # More than one publish record can name.
    verdict, words = load_check(desk, 70)
    before = shutil.copytree(desk.path, folder + "/before")
    database = f"{desk}/db/data.mdb"
    command = desk.command("--as", "cyd", "endorse", verdict)
    count = desk.json("stats")["records"]
    began = time.monotonic()
    desk.by("cyd", "endorse", verdict)
    whole = time.monotonic() - began
    published = 0
    for number in range(ROUNDS):
        shutil.rmtree(desk.path)
        shutil.copytree(before, desk.path)
        written = os.stat(database).st_mtime_ns
        # Every other kill waits for the first write instead of a time.
        moment = time.monotonic() + (TIMEOUT_S if number % 2 else
                                     whole * (number + 1) / ROUNDS)
        with subprocess.Popen(command, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as process:
            while (process.poll() is None and time.monotonic() < moment and
                   os.stat(database).st_mtime_ns == written):
                pass
            process.kill()
        state = found_in(desk.export(), words), desk.json("stats")["records"]
        check(state in ((set(), count), (words, count + 3)), state)
        published += bool(state[0])
    print(f"{published} of {ROUNDS} were published")


if __name__ == "__main__":
    main([a_killed_signoff_publishes_all_or_nothing])
