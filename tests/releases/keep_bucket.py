# SPDX-License-Identifier: Apache-2.0
"""Keeps a ledger and its encrypted objects, for upgraded_bucket.py.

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
from driver import Ledger, Programs, files_with, same

built = pathlib.Path(os.environ["RELEASED_DIR"])
release = Programs(built / "assay", built / "assayd", built.name)

with Store() as store, tempfile.TemporaryDirectory() as folder:
    desk = with_team(Ledger(folder, "desk", release))
    # The second quote is in its object's second chunk.
    for blanks, text in (0, "The pier was rebuilt."), (CHUNK, "Tim rang the bell."):
        desk.add_claim(text, "--capture", save_page(desk, " " * blanks + text), "--quote", text)
    desk.run("files", "move", store.url("files/kept"), env={**os.environ, **KEYS})
    same(pages_of(desk), [])
    (desk.folder / "page.html").unlink()
    for cache in "bucket/cache", "cache", "search":
        shutil.rmtree(desk.path / cache, ignore_errors=True)
    (desk.folder / "objects").mkdir()
    for name in store.names("files/kept"):
        desk.write(f"objects/{name}", store.get(f"files/kept/{name}"))
    same([*files_with(folder, folder), *files_with(folder, str(built))], [])
    shutil.make_archive(os.path.abspath(f"{sys.argv[1]}/bucket"), "gztar", folder,
                        owner="root", group="root")
