# SPDX-License-Identifier: Apache-2.0
"""A released program works with what this one keeps and writes."""

from integration.backup.ledgers import quoted_claim, with_team
from driver import RELEASED, Ledger, check, files_with, main


def it_opens_a_restored_ledger(folder, _start):
    desk = with_team(Ledger(folder, "desk"))
    claim = quoted_claim(desk, "The pier was rebuilt.")
    desk.run("hide", claim)
    desk.run("hide", claim, "--undo")
    desk.run("backup", "--all", desk.folder / "backup")
    Ledger(folder, "new").run("restore", desk.folder / "backup")
    old = Ledger(folder, "new", RELEASED)
    old.run("check")
    check("The pier was rebuilt." in old.run("chain", claim), "no claim")


def it_passes_over_the_notes_in_a_list(folder, _start):
    desk, old = with_team(Ledger(folder, "desk")), Ledger(folder, "old", RELEASED)
    if "erasures" not in old.run("completion", "bash"):
        return
    erased, hidden = quoted_claim(desk, "Quillfeather lied."), quoted_claim(desk, "It stays.")
    desk.run("export", "--all", "-o", desk.folder / "file")
    desk.run("erase", erased, "--all", "--reason", "Order")
    desk.run("hide", hidden)
    desk.run("erasures", "export", desk.folder / "list")
    old.init().run("import", desk.folder / "file")
    old.run("erasures", "import", desk.folder / "list")
    check(not files_with(old.path, "Quillfeather"), "it was not erased")
    check("It stays." in old.run("show", hidden), "a note erased something")


main([it_opens_a_restored_ledger, it_passes_over_the_notes_in_a_list])
