# SPDX-License-Identifier: Apache-2.0
"""Times imports and exports of fact checks, as whole commands.

    bench_archives.py BUILD [CHECKS]

Each check has a claim, a rationale of 60 words and two sources.
"""

import csv
import os
import random
import subprocess
import sys
import tempfile
import time


def assay(program, ledger, *words):
    return subprocess.run([program, "--ledger", ledger, *words], check=True,
                          capture_output=True, text=True).stdout


def found(program, ledger, *options):
    assay(program, ledger, "init")
    assay(program, ledger, "key", "new", "--name", "ann", "--no-passphrase")
    assay(program, ledger, "team", "found", "--name", "Harbor", "--no-passphrase",
          "--url", "https://harbor.example/", *options)


def write_sheet(name, checks):
    dice = random.Random(name)
    words = ["".join(dice.choices("aeioubdklmnrst", k=6)) for _ in range(5000)]
    with open(name + ".csv", "w", newline="", encoding="utf-8") as file:
        rows = csv.writer(file)
        rows.writerow("Claim Rating URL Date Explanation Sources".split())
        for n in range(checks):
            rows.writerow([
                " ".join(dice.choices(words, k=14)),
                dice.choice(["False", "Misleading", "Mostly true"]),
                f"https://{name}.example/checks/{n}", f"{2014 + n % 10}-06-22",
                " ".join(dice.choices(words, k=60)),
                f"https://a.example/{n} https://b.example/{n}"])


def main(program, checks):
    def measure(what, *words):
        began = time.monotonic()
        printed = assay(program, *words)
        print(f"{what:44}{time.monotonic() - began:7.2f} s", flush=True)
        return printed

    print(f"{checks:,} checks")
    write_sheet("harbor", checks)
    write_sheet("hill", checks)
    found(program, "a")
    measure("dry run", "a", "import", "--yes", "harbor.csv", "--dry-run")
    first = measure("import CSV", "a", "import", "--yes", "harbor.csv").split()[-1]
    measure("import it again", "a", "import", "harbor.csv")
    measure("export CSV", "a", "export", "--csv", "-o", "out.csv")
    measure("export a DataFeed", "a", "export", "--feed=Harbor", "-o", "feed")
    measure("import another desk's, and look for matches", "a", "import",
            "hill.csv", "--yes")
    measure("take an import back", "a", "retract", first, "--reason", "Test.")
    found(program, "b", "--signoffs", "1")
    assay(program, "b", "key", "new", "--name", "ben", "--no-passphrase")
    assay(program, "b", "team", "member", "ben", "--name", "Ben", "--role", "checker",
          "--as=ann")
    second = measure("import the DataFeed as drafts", "b", "import", "feed",
                     "--as=ben").split()[-1]
    measure("approve and publish them", "b", "endorse", second, "--as=ann")


if __name__ == "__main__":
    built = os.path.abspath(os.path.join(sys.argv[1], "cli/assay"))
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main(built, int(sys.argv[2]) if len(sys.argv) > 2 else 10_000)
