# SPDX-License-Identifier: Apache-2.0
"""kill -9 at any moment of a rotation of a team's root key. No key is lost,
the ledger checks clean, and a rotation that is run again completes.

Usage: cli_rotate_kill.py [SEED [ROUNDS]]. Half of the rotations are killed at a moment
drawn from the time that one takes here, the others when the folder of keys has
changed so many times, so that each step between two files is met whatever the
speed. What is asserted holds wherever it falls."""
import json
import os
import random
import signal
import subprocess
import sys
import tempfile
import time

from driver import Ledger

ROUNDS = 24
STEPS = 6  # Changes of the folder of keys in one rotation, and some.


def key_files(desk):
    return sorted(os.listdir(desk.path / "keys"))


def held_keys(desk):
    """Every key that is here, by its id."""
    listed = json.loads(desk.run("key", "list", "--json"))
    return {key["key"]: key["name"] for key in listed["keys"]}


def rotation_count(desk):
    shown = json.loads(desk.run("team", "show", "Desk", "--json"))
    return shown["rotation_count"]


def kill_in_time(rotation, moment):
    while rotation.poll() is None and time.monotonic() < moment:
        pass
    rotation.kill()


def kill_at_step(desk, rotation, steps):
    seen = key_files(desk)
    while rotation.poll() is None and steps > 0:
        now = key_files(desk)
        steps -= now != seen
        seen = now
    rotation.kill()


def check_round(desk, before, count, printed):
    desk.run("check")
    held = held_keys(desk)
    assert before.keys() <= held.keys(), (before, held)
    rotated = rotation_count(desk)
    assert count <= rotated <= count + 1, (count, rotated)
    if printed.endswith("\n"):
        desk.run("show", printed.strip())
        assert rotated == count + 1, printed
    # Whoever signs, and whatever it is called now, the team can speak.
    desk.run("team", "profile", "--contact", f"desk{count}@a.example")
    desk.run("team", "rotate")
    assert rotation_count(desk) == rotated + 1
    assert held.keys() <= held_keys(desk).keys(), (held, held_keys(desk))
    left = [name for name in key_files(desk) if ".partial" in name]
    assert not left, left


def main():
    seed = int(sys.argv[1]) if len(sys.argv) > 1 else 20261125
    rounds = int(sys.argv[2]) if len(sys.argv) > 2 else ROUNDS
    draw = random.Random(seed)
    print("seed", seed)
    with tempfile.TemporaryDirectory() as folder:
        desk = Ledger(folder)
        desk.run("init")
        desk.run("key", "new", "--name", "ann")
        desk.run("team", "found", "--name", "Desk")
        begin = time.monotonic()
        desk.run("team", "rotate")
        whole = time.monotonic() - begin
        killed = 0
        for number in range(rounds):
            before = held_keys(desk)
            count = rotation_count(desk)
            rotation = desk.spawn("team", "rotate", stderr=subprocess.DEVNULL)
            if number % 2 == 0:
                kill_at_step(desk, rotation, 1 + number // 2 % STEPS)
            else:
                kill_in_time(rotation,
                             time.monotonic() + draw.random() * whole * 1.2)
            printed, _ = rotation.communicate()
            assert rotation.returncode in (0, -signal.SIGKILL), rotation
            killed += rotation.returncode != 0
            check_round(desk, before, count, printed)
        print(killed, "of", rounds, "rotations killed")
        assert killed >= rounds / 10
    return 0


sys.exit(main())
