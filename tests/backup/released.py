# SPDX-License-Identifier: Apache-2.0
"""A released program works with what this one keeps and writes."""

import os

from ledgers import Ledger, check, holders, nodes

RELEASED = os.environ["RELEASED_ASSAY"]


def it_opens_a_restored_ledger(folder, _start):
    desk = Ledger(folder, "desk").found()
    claim = desk.claim("The pier was rebuilt.")
    desk("hide", claim)
    desk("hide", claim, "--undo")
    desk("backup", "--all", desk.folder / "backup")
    Ledger(folder, "new")("restore", desk.folder / "backup")
    old = Ledger(folder, "new", RELEASED)
    old("check")
    check("The pier was rebuilt." in old("chain", claim), "no claim")


def it_passes_over_the_notes_in_a_list(folder, _start):
    desk, old = Ledger(folder, "desk").found(), Ledger(folder, "old", RELEASED)
    if "erasures" not in old("completion", "bash"):
        return
    erased, hidden = desk.claim("Quillfeather lied."), desk.claim("It stays.")
    desk("export", "--all", "-o", desk.folder / "file")
    desk("erase", erased, "--all", "--reason", "Order")
    desk("hide", hidden)
    desk("erasures", "export", desk.folder / "list")
    old.init()("import", desk.folder / "file")
    old("erasures", "import", desk.folder / "list")
    check(not holders(old.path, "Quillfeather"), "it was not erased")
    check("It stays." in old("show", hidden), "a note erased something")


nodes.main([it_opens_a_restored_ledger, it_passes_over_the_notes_in_a_list])
