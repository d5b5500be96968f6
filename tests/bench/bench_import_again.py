# SPDX-License-Identifier: Apache-2.0
"""What importing 20,000 unchanged rows costs, as a ratio to an earlier program.

    bench_import_again.py build/released/ea1367b3/assay build/release/cli/assay

Each program signs the sheet on a ledger of its own. They then take turns. The
figures are the medians of their processor time.
"""

import os
import resource
import statistics
import subprocess
import sys
import tempfile

from bench_archives import found, write_sheet

ROWS = 20_000
RUNS = 7


def cost(program, ledger):
    def used():
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])

    before = used()
    subprocess.run([program, "--ledger", ledger, "import", "--yes", "harbor.csv", "--quiet"],
                   check=True)
    return used() - before


def main(programs):
    write_sheet("harbor", ROWS)
    for ledger, program in programs.items():
        found(program, ledger)
        cost(program, ledger)
    runs = [[cost(program, ledger) for ledger, program in programs.items()] for _ in range(RUNS)]
    earlier, today = map(statistics.median, zip(*runs))
    print(f"earlier {earlier:.2f} s, today {today:.2f} s, ratio {today / earlier:.2f}")


if __name__ == "__main__":
    given = dict(zip(("earlier", "today"), map(os.path.abspath, sys.argv[1:])))
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main(given)
