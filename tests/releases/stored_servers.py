# SPDX-License-Identifier: Apache-2.0
"""What a release's server and mirror stored says what it said.

    stored_servers.py FOLDER

keep_servers.js wrote its subfolder servers. Start no node on these ledgers: it
would dial the addresses that their partners once had.
"""

import json
import pathlib
import shutil
import sys

from integration.backup.ledgers import check_whole
from driver import Ledger, check, found_in, main, same
from releases import answers

STORED = pathlib.Path(sys.argv[1], "servers")
DRAFT, ERASED = "quillwort draft", "Featherstone"


def unpack(folder, name):
    shutil.unpack_archive(STORED / f"{name}.tar.gz", pathlib.Path(folder, name))
    return Ledger(folder, name)


def stored(name):
    return json.loads((STORED / f"{name}.json").read_bytes())


def check_answers(ledger, name, ignored=answers.MEASURED):
    lines = []
    for command, then in stored(name).items():
        now = ledger.json(*command.split(), code=(0, 1))  # 1 is an empty list.
        lines += answers.lost(then, now, ignored, command)
    check(not lines, "\n".join(lines))


def check_desk(ledger):
    check_whole(ledger)
    same(found_in(ledger, {DRAFT, ERASED}), {DRAFT})
    same(found_in(ledger.export(), {DRAFT}), set())


def the_server_says_what_it_said(folder, _start):
    server = unpack(folder, "server")
    check_answers(server, "server")
    check_desk(server)


def the_whole_backup_is_restored_and_renewed(folder, _start):
    backup, restored = unpack(folder, "backup"), Ledger(folder, "restored")
    restored.run("restore", backup)
    check_answers(restored, "backup")
    check_desk(restored)
    same((restored.path / "node.key").read_bytes(),
         (unpack(folder, "server").path / "node.key").read_bytes())
    claim = restored.add_claim("The restored key signs.")
    restored.run("backup", "--all", backup)
    again = Ledger(folder, "again")
    again.run("restore", backup)
    check(again.has_record(claim), "the renewed backup lacks the new claim")


def the_desks_file_is_restored(folder, _start):
    moved = Ledger(folder, "moved")
    moved.run("desk", "restore", STORED / "harbor.desk")
    # A partner's last record arrives with the file.
    check_answers(moved, "desk", answers.LOCAL | {"last_record"})
    check_desk(moved)


def the_mirror_says_what_it_said_and_stays_one(folder, _start):
    mirror = unpack(folder, "mirror")
    check_answers(mirror, "mirror")
    mirror.run("check")
    mirror.refuses("is a mirror", "hide", mirror.hidden()[0], "--undo", code=3)


def the_proof_has_its_witnesses(folder, _start):
    now = Ledger(folder).json("verify", STORED / "receipts.proof")
    same(answers.lost(stored("proof"), now), [])
    check(now["is_good"] and now["witnessed"], now)


if __name__ == "__main__":
    main([
        the_server_says_what_it_said,
        the_whole_backup_is_restored_and_renewed,
        the_desks_file_is_restored,
        the_mirror_says_what_it_said_and_stays_one,
        the_proof_has_its_witnesses,
    ])
