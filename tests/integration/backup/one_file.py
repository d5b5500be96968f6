# SPDX-License-Identifier: Apache-2.0
"""A backup in one file has the saved pages, and a restore keeps later removals."""

import hashlib
import pathlib
import shutil

from driver import Ledger, check, found_in, main, new_ledger, same
from integration.backup.ledgers import check_whole, pages_of, quoted_claim, with_team

MARK = b"assay-saved-files"
FERRY, PIER = "The ferry is free.", "The pier is new."


def backed_up(folder):
    desk = with_team(Ledger(folder))
    claims = [quoted_claim(desk, text) for text in (FERRY, PIER)]
    file = pathlib.Path(folder, "backup")
    desk.run("backup", file)
    return desk, claims, file


def file_of(desk, text):
    return desk.saved_file(hashlib.sha256(f"<p>{text}</p>".encode()).hexdigest())


def restore_in_place(desk, backup):
    shutil.rmtree(desk.path / "db")
    desk.run("restore", backup)
    check("erasures import" not in desk.said, desk.said)


def is_shown(desk, claim):
    site = desk.folder / "site"
    shutil.rmtree(site, ignore_errors=True)
    desk.run("site", site)
    return (site / "claim" / claim / "index.html").exists()


def the_pages_come_back_and_the_keys_do_not(folder, _):
    desk, _, file = backed_up(folder)
    rehearsal = desk.run("restore", "--rehearse", file)
    check("saved files   2" in rehearsal and "not included  keys" in rehearsal, rehearsal)
    for key in desk.path.glob("keys/*"):
        check(key.read_bytes()[-32:] not in file.read_bytes(), "the file has a key")
    restored = Ledger(folder, "restored")
    restored.run("restore", file)
    same(pages_of(restored), pages_of(desk))
    check(not list(restored.path.glob("keys/*")), "it has keys")
    check(MARK not in (restored.path / "db/data.mdb").read_bytes(), "the database has the pages")
    check_whole(restored)
    # In the old folder, a damaged page is replaced.
    page = pathlib.Path(file_of(desk, FERRY))
    page.unlink()
    page.write_text("Damaged.")
    shutil.rmtree(desk.path / "db")
    desk.run("restore", file)
    check_whole(desk)


def an_erased_page_does_not_come_back(folder, _):
    desk, (ferry, _), file = backed_up(folder)
    desk.run("erase", ferry, "--all", "--reason=Order.")
    newer = desk.folder / "newer"
    desk.run("backup", newer)
    check(FERRY.encode() not in newer.read_bytes(), "the newer backup has it")
    other = Ledger(folder, "other")
    other.run("restore", file, "--erasures", newer)
    restore_in_place(desk, file)
    for ledger in desk, other:
        same(found_in(ledger.path, {FERRY, PIER}), {PIER})
        check_whole(ledger)


def a_cut_or_changed_file_makes_no_ledger(folder, _):
    _, _, file = backed_up(folder)
    data = file.read_bytes()
    start = data.index(MARK)
    restored = Ledger(folder, "restored")
    changed = data[:start] + data[start:].replace(b"ferry", b"ferri")
    for damaged in [data[:end] for end in range(start + 1, len(data), 23)] + [data[:-1], changed]:
        file.write_bytes(damaged)
        restored.refuses("is damaged", "restore", file)
        check(not restored.path.exists(), "something is left")
    restored.run("restore", file, "--skip-damaged-pages")
    same(len(pages_of(restored)), 1)


def missing_pages_are_still_ours(folder, _):
    desk, _, file = backed_up(folder)
    other = with_team(Ledger(folder, "other"), "Inland Desk")
    quoted_claim(other, "The dam is dry.")
    desk.run("import", other.export("export", "--all"))
    page = pathlib.Path(file_of(desk, FERRY))
    page.unlink()
    page.write_text("Damaged.")
    file.unlink()
    desk.run("backup", file)
    check("Damaged saved pages were left out: 1" in desk.said, desk.said)
    check("1 of its desks' files" in desk.run("restore", "--rehearse", file), "it lacks nothing")
    # Releases before 0.7.0 wrote only the database, which names no desk.
    earlier = desk.folder / "earlier"
    earlier.write_bytes(file.read_bytes().partition(MARK)[0])
    for backup, missing in (file, [1, 1]), (earlier, [3, 0]):
        restored = Ledger(folder, f"of-{backup.name}")
        restored.run("restore", backup)
        found = restored.json("check", "--complete", code=1)
        same([found[f"missing_{whose}_captures"] for whose in ("own", "other")], missing)


def takedowns_and_hidings_outlast_a_restore(folder, _):
    desk = with_team(Ledger(folder))
    down, hidden, mended, kept = claims = [desk.add_claim(f"Claim {n}.") for n in range(4)]
    for claim in claims:
        desk.add_verdict(claim, "false", "No.")
    backups = desk.folder / "file", desk.folder / "whole"
    desk.run("backup", backups[0])
    desk.run("backup", "--all", backups[1])
    for claim in down, mended:
        desk.run("takedown", claim, "--reason=A minor.")
    desk.run("takedown", mended, "--undo")
    desk.run("hide", hidden, "--all", "--reason=A complaint.")
    for backup in backups:
        restore_in_place(desk, backup)
        same([is_shown(desk, claim) for claim in claims], [False, False, True, True])
    # The old folder serves another one, even without its database.
    shutil.rmtree(desk.path / "db")
    other = Ledger(folder, "other")
    other.run("restore", backups[1], "--erasures", desk.path)
    same([is_shown(other, claim) for claim in (down, hidden, kept)], [False, False, True])


def a_takedown_that_comes_back_decides_again(folder, start):
    desk = with_team(Ledger(folder))
    claim = desk.add_claim("It is slow.")
    desk.add_verdict(claim, "false", "No.")
    reader = new_ledger(folder, "reader").trust(desk.team)
    reader.run("import", desk.export("export", "--all"))
    reader.run("backup", desk.folder / "file")
    desk.run("takedown", claim, "--reason=A minor.")
    node = start(reader, "--allow=open")
    desk.run("sync", node.address())
    node.end()
    restore_in_place(reader, desk.folder / "file")
    check(claim in reader.said and not is_shown(reader, claim), reader.said)
    reader.run("import", desk.export("export", "--all"))
    check(not is_shown(reader, claim), "the takedown doesn't count")
    desk.run("takedown", claim, "--undo")
    reader.run("import", desk.export("export", "--all"))
    check(is_shown(reader, claim), "it is still hidden")


main([the_pages_come_back_and_the_keys_do_not, an_erased_page_does_not_come_back,
      a_cut_or_changed_file_makes_no_ledger, missing_pages_are_still_ours,
      takedowns_and_hidings_outlast_a_restore, a_takedown_that_comes_back_decides_again])
