# SPDX-License-Identifier: Apache-2.0
"""The scripts behind .ci/run lose no failure. They run on a small project here."""
import json
import os
import pathlib
import shutil
import subprocess

from driver import SOURCE, check, main, same, until
from driver.programs import execute

PROJECT = """
cmake_minimum_required(VERSION 4.4)
project(small NONE)
enable_testing()
add_test(NAME good COMMAND sh -c "exit $CODE")
add_test(NAME bad COMMAND false)
add_test(NAME unbuilt COMMAND /nowhere/program)
add_test(NAME no_data COMMAND python3
  ${PROJECT_SOURCE_DIR}/tests/driver/real_data.py warc/a.warc true)
add_test(NAME partly COMMAND echo "[  SKIPPED ] needs_root")
add_test(NAME bad_setup COMMAND echo "[  ERROR   ] opens [  SKIPPED ] needs_root")
set_tests_properties(good no_data PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(partly bad_setup PROPERTIES SKIP_REGULAR_EXPRESSION SKIPPED)
"""
STAGES = """
prepare() { :; }
stage_good() { tools/run_tests.sh small all -R 'good|no_data|partly'; }
stage_skipping() { CODE=77 tools/run_tests.sh small all -R good; }
stage_bad() { tools/run_tests.sh small all -R 'bad|unbuilt'; }
stage_early() { echo 'The cause.'; false; true; }
stage_quick() { :; }
stage_broken() { sh -c 'exit 77'; }
stage_endless() { sh -c 'echo $$ >new && mv new pid && exec tail -f /dev/null'; }
stage_sender() { echo word >pipe; sh -c 'kill -INT $$'; }
stage_receiver() { grep -q word pipe; }
main "$@"
"""


def new_gate(folder, foreground, background="", left="", right=""):
    root = pathlib.Path(folder, "source")
    for name in (".ci/stages.sh", "tools/build_tests.sh", "tools/run_tests.sh",
                 "tools/test_report.py", "tools/progress.sh", "tests/driver/real_data.py"):
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(SOURCE / name, root / name)
    # The small project needs no Python packages.
    (root / "tools/python.sh").symlink_to(shutil.which("true"))
    (root / "CMakeLists.txt").write_text(PROJECT)
    (root / "CMakePresets.json").write_text(json.dumps({"version": 6, "configurePresets": [
        {"name": "small", "generator": "Ninja", "binaryDir": "build/small"}]}))
    script = root / ".ci/run"
    script.write_text('#!/bin/sh\nset -eu\n. "$(dirname "$0")/stages.sh"\n'
                      f"foreground='{foreground}' background='{background}' "
                      f"left='{left}' right='{right}'{STAGES}")
    script.chmod(0o700)
    return script


def says(command, code, *phrases):
    printed = " ".join(execute(command, code).stdout.split())
    for phrase in phrases:
        check(phrase in printed, f"{phrase!r} is not in: {printed}")


def a_run_ends_with_all_its_failures(folder, _start):
    says([new_gate(folder, "bad broken good", "early")], 1,
         "bad (bad)", "unbuilt (bad)", "broken FAILED", "early FAILED", "The cause.",
         "good passed", "Slowest tests:", "1 passed, 2 skipped, 3 failed")


def two_lists_run_side_by_side_and_hear_signals(folder, _start):
    gate = new_gate(folder, "quick", left="sender", right="receiver broken")
    os.mkfifo(gate.parent.parent / "pipe")
    says([gate], 1, "sender FAILED", "receiver passed", "broken FAILED")


def a_stage_runs_alone(folder, _start):
    gate = new_gate(folder, "bad good", "early")
    says([gate, "early"], 1, "early FAILED")
    says([gate, "good", "quick"], 0, "good passed", "quick passed",
         "no_data: there is no", "github.com/webrecorder/warcio",
         "partly: all cases passed except needs_root")
    says([gate, "good", "skipping"], 0, "but run in another: good (skipping)")
    check("bad good early" in execute([gate, "goood"], 2).stderr, "no list of stages")


def a_signal_ends_the_stages(folder, _start):
    file = pathlib.Path(folder, "source/pid")
    with subprocess.Popen([new_gate(folder, "", "endless")]) as gate:
        until(file.exists, "the stage runs")
        gate.terminate()
    same(gate.returncode, 130)
    until(lambda: not os.path.exists(f"/proc/{int(file.read_text())}/cwd"), "the stage ends")


main([a_run_ends_with_all_its_failures, a_stage_runs_alone,
      two_lists_run_side_by_side_and_hear_signals, a_signal_ends_the_stages])
