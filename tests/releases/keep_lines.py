# SPDX-License-Identifier: Apache-2.0
"""Writes what a release says of each ledger and proof in its folder.

    keep_lines.py FOLDER

FOLDER is tests/releases/COMMIT; README.md has the environment.
"""

import functools
import pathlib
import sys
import tempfile

from driver import RELEASED
from releases import kept, lines

PARTS = "servers", "desk", "edits", "work", "changes"
RESTORED = {"ledger": kept.main_ledger, "servers/backup": kept.whole_backup,
            "servers/desk": kept.desks_file}


def unpack(name, release, folder, programs):
    return kept.unpack(release / f"{name}.tar.gz", folder, programs=programs)


def openers(release):
    names = (str(file.relative_to(release)).removesuffix(".tar.gz")
             for part in PARTS for file in release.glob(f"{part}/*.tar.gz"))
    return {name: functools.partial(unpack, name) for name in names} | RESTORED


def keep(release):
    for name, opener in openers(release).items():
        with tempfile.TemporaryDirectory() as folder:
            lines.write(release / f"{name}.txt", lines.of_ledger(opener(release, folder, RELEASED)))
    with tempfile.TemporaryDirectory() as folder:
        lines.write(release / "proofs.txt", kept.proof_lines(release, folder, RELEASED))


if __name__ == "__main__":
    keep(pathlib.Path(sys.argv[1]))
