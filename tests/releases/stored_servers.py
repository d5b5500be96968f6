# SPDX-License-Identifier: Apache-2.0
"""What a release's server and mirror stored says what it said.

    stored_servers.py FOLDER

keep_servers.js wrote its subfolder servers. Start no node on these ledgers: it
would dial the addresses that their partners once had.
"""

import pathlib
import sys

from integration.backup.ledgers import check_whole
from driver import check, found_in, main, same
from releases import kept, lines

RELEASE = pathlib.Path(sys.argv[1])
STORED = RELEASE / "servers"
DRAFT, ERASED = "quillwort draft", "Featherstone"


def unpack(folder, name):
    return kept.unpack(STORED / f"{name}.tar.gz", folder, name)


def check_lines(ledger, name):
    lines.compare(lines.read(STORED / f"{name}.txt"), lines.of_ledger(ledger))


def check_desk(ledger):
    check_whole(ledger)
    same(found_in(ledger, {DRAFT, ERASED}), {DRAFT})
    same(found_in(ledger.export(), {DRAFT}), set())


def the_server_says_what_it_said(folder, _start):
    server = unpack(folder, "server")
    check_lines(server, "server")
    check_desk(server)


def the_whole_backup_is_restored_and_renewed(folder, _start):
    restored = kept.whole_backup(RELEASE, folder)
    backup = restored.folder / "backup"
    check_lines(restored, "backup")
    check_desk(restored)
    same((restored.path / "node.key").read_bytes(),
         (unpack(folder, "server").path / "node.key").read_bytes())
    claim = restored.add_claim("The restored key signs.")
    restored.run("backup", "--all", backup)
    again = kept.beside(restored, "again")
    again.run("restore", backup)
    check(again.has_record(claim), "the renewed backup lacks the new claim")


def the_desks_file_is_restored(folder, _start):
    moved = kept.desks_file(RELEASE, folder)
    check_lines(moved, "desk")
    check_desk(moved)


def the_mirror_says_what_it_said_and_stays_one(folder, _start):
    mirror = unpack(folder, "mirror")
    check_lines(mirror, "mirror")
    mirror.run("check")
    mirror.refuses("is a mirror", "hide", mirror.hidden()[0], "--undo", code=3)


if __name__ == "__main__":
    main([
        the_server_says_what_it_said,
        the_whole_backup_is_restored_and_renewed,
        the_desks_file_is_restored,
        the_mirror_says_what_it_said_and_stays_one,
    ])
