# SPDX-License-Identifier: Apache-2.0
"""Keeps a ledger with its backup, exports, proofs and routes, for stored.py.

    keep.py FOLDER LEDGER LAST [ROUTE]...

FOLDER is the new tests/releases/COMMIT, and LEDGER the folder of a ledger that this release
has written on. It continues the ledger of the release in the folder LAST, whose routes are
kept again. Each ROUTE is the path of a new one. README.md has the environment.
"""

import gzip
import hashlib
import pathlib
import shutil
import sys
import tempfile

from driver import RELEASED, Ledger, Node, same
from releases import kept, lines

# Signed bytes, and the script that other sites load with its hash.
UNCHANGING = ("/envelope", "/body", "/bytes", "/embed-1.js")

FOLDER, LEDGER, LAST = map(pathlib.Path, sys.argv[1:4])


def keep_sheet(ledger):
    sheet = FOLDER / "sheet.csv"
    sheet.write_text(
        "claim,rating,url,date\n"
        f"Pier {FOLDER.name} is closed.,False,"
        f"https://coast.example/{FOLDER.name},2020-01-15\n", encoding="utf-8")
    ledger.by("other", "import", "--own", sheet)


def route(node, path):
    status, body = node.get(path)
    same((path, status), (path, 200))
    return f"{path} {hashlib.sha256(body).hexdigest()}" if path.endswith(UNCHANGING) else path


def keep_routes(ledger):
    paths = [each.split()[0] for each in lines.read(LAST / "routes.txt")] + sys.argv[4:]
    ledger.run("search", "ferry")  # This brings the search index up to date.
    node = Node(ledger, "--http", "127.0.0.1:0")
    try:
        lines.write(FOLDER / "routes.txt", [route(node, path) for path in paths])
    finally:
        node.end()
    pathlib.Path(node.ready_file).unlink()


def keep_copies(ledger):
    """The proofs are of the claim with the longest chain."""
    claim = max(ledger.claims(), key=lambda each: len(ledger.run("chain", each, "--json")))
    ledger.run("export", claim, "-o", FOLDER / "proof.assay")
    ledger.run("prove", claim, "-o", FOLDER / "small.proof")
    ledger.run("export", "--all", "--captures", "-o", FOLDER / "all.assay")
    ledger.run("export", "--all", "--captures", "--unpublished", "-o", FOLDER / "unpublished.assay")
    backup = FOLDER / "backup.mdb"
    ledger.run("backup", backup)
    (FOLDER / "backup.mdb.gz").write_bytes(gzip.compress(backup.read_bytes()))
    backup.unlink()


def keep(folder):
    ledger = Ledger(folder, "ledger", RELEASED)
    shutil.copytree(LEDGER, ledger)
    FOLDER.mkdir()
    keep_sheet(ledger)
    keep_routes(ledger)
    keep_copies(ledger)
    kept.pack(folder, FOLDER / "ledger.tar.gz")


with tempfile.TemporaryDirectory() as scratch:
    keep(scratch)
