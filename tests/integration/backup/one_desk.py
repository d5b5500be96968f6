# SPDX-License-Identifier: Apache-2.0
"""One desk of several, at the command line."""

from integration.backup.ledgers import check_whole, quoted_claim, with_team
from driver import Ledger, check, files_with, main, new_ledger


def two_desks_on(folder):
    host = new_ledger(folder, "host")
    desks = []
    for name in "Harbor", "Dune":
        desk = with_team(Ledger(folder, name), f"{name} Desk", holds=True)
        desk.draft = quoted_claim(desk, f"A secret of {name}.")
        desk.run("desk", "backup", desk.folder / "file")
        check(host.run("desk", "restore", desk.folder / "file") == desk.team, name)
        desks.append(desk)
    return host, *desks


def an_export_for_a_desk_has_only_its_secrets(folder, _start):
    host, _, _ = two_desks_on(folder)
    out = host.folder / "out"
    out.mkdir()
    host.refuses("--team", "desk", "backup", out / "file", code=2)
    host.run("desk", "backup", out / "file", "--team", "Dune Desk")
    host.run("export", "--all", "--unpublished", "--captures", "--team",
             "Dune Desk", "-o", out / "export")
    check(len(files_with(out, "<p>A secret of Dune.")) == 2, "Dune's are missing")
    check(not files_with(out, "secret of Harbor"), "Harbor's are there")


def a_file_is_checked_first_and_can_be_taken_twice(folder, _start):
    host, _, dune = two_desks_on(folder)
    file, new = host.folder / "file", Ledger(folder, "new")
    whole = file.read_bytes()
    for at in range(47, len(whole), 97):
        for spoilt in whole[:at], whole[:at] + bytes([whole[at] ^ 4]) + whole[at + 1:]:
            file.write_bytes(spoilt)
            new.refuses("cut or changed", "desk", "restore", file, code=3)
    new.refuses("not a desk's file", "desk", "restore", host.folder / "page.html",
                code=3)
    check(not new.path.exists(), "a ledger was made")
    file.write_bytes(whole)
    for command in "restore", "import":
        new.refuses("assay desk restore", command, file, code=2)

    host.run("erase", dune.draft, "--all", "--reason", "Order")
    host.run("desk", "restore", file)
    check(not files_with(host.path, "secret of Dune"), "erased text is back")
    host.run("desk", "backup", file, "--team", dune.team)
    dune.run("desk", "restore", file)
    check(not files_with(dune.path, "secret of Dune"), "the erasure didn't travel")
    check_whole(host)


main([
    an_export_for_a_desk_has_only_its_secrets,
    a_file_is_checked_first_and_can_be_taken_twice,
])
