# SPDX-License-Identifier: Apache-2.0
"""How long builds of assay take to start, measured in turns.

    bench_start.py build/released/ea1367b3/assay build/release/cli/assay
"""
import os
import statistics
import sys

RUNS = 2000
QUIET = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]


def cpu_ms(program):
    _, status, usage = os.wait4(os.posix_spawn(
        program, [program, "--version"], os.environ, file_actions=QUIET), 0)
    assert status == 0, program
    return (usage.ru_utime + usage.ru_stime) * 1000


if __name__ == "__main__":
    programs = sys.argv[1:] or sys.exit(__doc__)
    rounds = [[cpu_ms(program) for program in programs] for _ in range(RUNS)]
    medians = [statistics.median(times) for times in zip(*rounds)]
    for program, median in zip(programs, medians):
        print(f"{median:.3f} ms of CPU  {median / medians[0] - 1:+.1%}  {program}")
