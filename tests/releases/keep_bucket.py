# SPDX-License-Identifier: Apache-2.0
"""Keeps a ledger, its backup and its objects, for stored_bucket.py.

    keep_bucket.py FOLDER

FOLDER is tests/releases/COMMIT; README.md has the environment.
"""

import os
import pathlib
import shutil
import sys
import tempfile

from integration.backup.ledgers import pages_of, save_page, with_team
from integration.bucket.object_format import CHUNK
from integration.bucket.object_store import KEYS, Store
from driver import RELEASED, Ledger, Node, same
from releases import kept

with Store() as store, tempfile.TemporaryDirectory() as folder:
    desk = with_team(Ledger(folder, "desk", RELEASED))
    # The second quote is in its object's second chunk.
    for blanks, text in (0, "The pier was rebuilt."), (CHUNK, "Tim rang the bell."):
        desk.add_claim(text, "--capture", save_page(desk, " " * blanks + text), "--quote", text)
    desk.run("files", "move", store.url("files/kept"), env={**os.environ, **KEYS})
    same(pages_of(desk), [])
    node = Node(desk)
    node.ready()
    node.end()
    desk.run("backup", "--all", "backup", cwd=folder)
    pathlib.Path(node.ready_file).unlink()
    (desk.folder / "page.html").unlink()
    for cache in "bucket/cache", "cache", "search":
        shutil.rmtree(desk.path / cache, ignore_errors=True)
    (desk.folder / "objects").mkdir()
    for name in store.names("files/kept"):
        desk.write(f"objects/{name}", store.get(f"files/kept/{name}"))
    kept.pack(folder, pathlib.Path(sys.argv[1], "bucket.tar.gz"))
