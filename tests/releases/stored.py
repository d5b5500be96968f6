# SPDX-License-Identifier: Apache-2.0
"""What users stored with a released version opens whole, and can be written on.

    stored.py FOLDER
"""

import gzip
import hashlib
import pathlib
import re
import shutil
import sys

from driver import check, main, same
from releases import kept, lines

STORED = pathlib.Path(sys.argv[1])
LINES = lines.read(STORED / "ledger.txt")
TEAM = "Harbor Desk"

# The kept ledgers have this word only in drafts and hidden records.
SECRET = b"quillwort"


def open_ledger(folder):
    return kept.main_ledger(STORED, folder)


def copy_folder(name, ledger, to):
    shutil.copytree(ledger.path / name, to.path / name, dirs_exist_ok=True)


def restore_backup(folder):
    original = open_ledger(folder)
    ledger = kept.beside(original, "restored")
    backup = gzip.decompress((STORED / "backup.mdb.gz").read_bytes())
    ledger.run("restore", ledger.write("backup.mdb", backup))
    ledger.run("resume")
    copy_folder("keys", original, ledger)
    copy_folder("captures", original, ledger)
    return ledger


def import_export(folder, file):
    original = open_ledger(folder)
    ledger = kept.beside(original, "imported").init()
    copy_folder("keys", original, ledger)
    ledger.run("import", file)
    # What was erased in the other ledger alone, this one still has to erase.
    for record in lines.ask(original, "log")["records"]:
        erasure = record["state"]["erasure"]
        if erasure and not erasure["by"]:
            ledger.run("erase", record["id"], "--reason", erasure["reason"])
    return ledger


def has_mark(ledger):
    """Of store/transfer/upgrade.h."""
    return b"upgraded-1" in (ledger.path / "db/data.mdb").read_bytes()


def check_ledger(ledger):
    same(ledger.json("check")["problems"], [])
    ledger.run("verify", "--all")


def the_ledger_says_what_it_said(folder, _start):
    ledger = open_ledger(folder)
    lines.compare(LINES, lines.of_ledger(ledger))
    check_ledger(ledger)


def the_backup_says_what_it_said(folder, _start):
    """Only a schedule stops, since it may have been cancelled after the backup."""
    ledger = restore_backup(folder)
    stopped = [each.replace("| for: hour |", "| for: stopped |") for each in LINES]
    lines.compare(stopped, lines.of_ledger(ledger))
    check_ledger(ledger)


def the_public_export_has_all_but_drafts(folder, _start):
    """Nor does it have the names of members."""
    def published(found):
        return [re.sub(r" \| by: [^|]*", " ", each) for each in found
                if each.startswith("record ") and "is_waiting" not in each]

    ledger = import_export(folder, STORED / "all.assay")
    lines.compare(published(LINES), published(lines.of_ledger(ledger)))
    check_ledger(ledger)


def the_export_says_what_it_said(folder, _start):
    file = STORED / "unpublished.assay"
    ledger = import_export(folder, file if file.exists() else STORED / "all.assay")
    lines.compare(lines.travelling(LINES), lines.travelling(lines.of_ledger(ledger)))
    check_ledger(ledger)


def the_proofs_say_what_they_said(folder, _start):
    lines.compare(lines.read(STORED / "proofs.txt"), kept.proof_lines(STORED, folder))


def the_ledger_can_be_written_on(folder, _start):
    """By a plain key, by one with a passphrase, and by the next root key."""
    ledger = open_ledger(folder)
    ledger.env["ASSAY_PASSPHRASE_FILE"] = ledger.write("passphrase", "a pass phrase\n")
    claim = ledger.claims()[0]
    written = {
        ledger.run("--as", key, "--team", TEAM, "verdict",
                   "add", claim, "--rating", "mixed", "--rationale", "Today's.")
        for key in ("ann", "sealed")
    }
    ledger.run("--team", TEAM, "team", "rotate")
    standing = {record["id"] for record
                in ledger.json("list", "verdicts", "--limit", 1000)["records"]
                if record["state"]["stands"]}
    check(written <= standing, f"{written - standing} do not stand")
    check_ledger(ledger)


def its_node_keeps_its_name(folder, start):
    """The peers that know it would refuse another key."""
    ledger = open_ledger(folder)
    key = pathlib.Path(ledger, "node.key")
    before = key.read_bytes()
    node = start(ledger)
    node.ready()
    node.end()
    check(key.read_bytes() == before, "the node has another key")


def its_routes_keep_their_bytes_and_show_no_draft(folder, start):
    ledger = open_ledger(folder)
    ledger.run("search", "ferry")  # This brings the search index up to date.
    node = start(ledger, ledger.configure("[http]", "listen = 127.0.0.1:0"))
    for route in lines.read(STORED / "routes.txt"):
        path, _, sha256 = route.partition(" ")
        status, body = node.get(path)
        same((path, status), (path, 200))
        check(SECRET not in body.lower(), f"{path} shows what is not public")
        check(sha256 in ("", hashlib.sha256(body).hexdigest()), f"{path} has other bytes")
    node.end()


def its_sheet_does_not_come_in_twice(folder, _start):
    ledger = open_ledger(folder)
    ledger.run("--as", "other", "import", "--own", str(STORED / "sheet.csv"))
    lines.compare(LINES, lines.of_ledger(ledger))


def its_erasures_are_exported_before_any_write(folder, _start):
    ledger = open_ledger(folder)
    check(not has_mark(ledger), "the ledger is upgraded already")
    ledger.run("erasures", "export", f"{folder}/list")
    other = kept.beside(ledger, "other").init()
    other.run("erasures", "import", f"{folder}/list")
    erased = {it["id"] for it in lines.ask(ledger, "log")["records"] if it["state"]["erasure"]}
    listed = other.run("erasures", "list", "--json")
    check(erased and all(id.split("1", 1)[1][:40] in listed for id in erased), (erased, listed))


def a_ledger_made_from_its_export_needs_no_upgrade(folder, _start):
    ledger = kept.beside(open_ledger(folder), "made")
    ledger.run("import", str(STORED / "all.assay"))
    check(has_mark(ledger), "the mark is missing")


# Not every release could write these files.
TESTS_BY_FILE = {
    "unpublished.assay": the_public_export_has_all_but_drafts,
    "routes.txt": its_routes_keep_their_bytes_and_show_no_draft,
    "sheet.csv": its_sheet_does_not_come_in_twice,
}

if __name__ == "__main__":
    main([
        the_ledger_says_what_it_said,
        the_backup_says_what_it_said,
        the_export_says_what_it_said,
        the_proofs_say_what_they_said,
        the_ledger_can_be_written_on,
        its_node_keeps_its_name,
        its_erasures_are_exported_before_any_write,
        a_ledger_made_from_its_export_needs_no_upgrade,
        *(test for name, test in TESTS_BY_FILE.items()
          if (STORED / name).exists()),
    ])
