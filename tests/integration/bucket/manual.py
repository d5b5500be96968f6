# SPDX-License-Identifier: Apache-2.0
"""Follows the examples of docs/operators/growing.md, with a real object store."""

import os

from driver import check, main, new_ledger, same, until
from driver.guide import Guide
from integration.backup.ledgers import pages_of
from integration.bucket.object_store import KEYS, Store

PAGE = "../operators/growing"


def files_move_to_the_bucket_and_back(folder, _start):
    guide = Guide(PAGE, folder).begin_with_ferry_check()
    guide.words["https://HOST/BUCKET/FOLDER"] = STORE.url("files/manual")
    pages = pages_of(guide.ledger())
    guide.follow(after={
        "Move the files": lambda: check(pages and not pages_of(guide.ledger()), "not moved"),
        "Leave the bucket": lambda: same(pages_of(guide.ledger()), pages),
    })


def a_mirror_gets_in_step(folder, start):
    guide = Guide(PAGE, folder).begin_with_ferry_check()
    first_settings, mirror_settings = guide.folder / "first.conf", guide.folder / "mirror.conf"
    first_settings.write_text("")
    first = start(guide.ledger(), "--config", str(first_settings))
    first.ready()
    mirror_settings.write_text(guide.fenced("[network]\nmirror-of").replace(
        "FIRST@first.example:7117", first.address()))
    mirror = start(new_ledger(str(folder), "mirror"), "--config", str(mirror_settings))
    mirror.ready()
    first_settings.write_text(guide.fenced("[network]\nmirrors").replace(
        "MIRROR", mirror.address().split("@")[0]))
    first.reload()
    mirror.wait("mirror-in-step")
    until(lambda: "new ferry" in mirror.ledger.run("list", "claims"), "the mirror has the check")


os.environ.update(KEYS)
with Store() as STORE:
    main([files_move_to_the_bucket_and_back, a_mirror_gets_in_step])
