# SPDX-License-Identifier: Apache-2.0
"""assay backup --all, and the way back."""

import os
import pathlib
import re
import resource
import shutil
import signal
import subprocess

from integration.backup.ledgers import check_whole, get, pages_of, quoted_claim, with_team
from driver import (Ledger, check, files_with, free_port, main, new_ledger,
                    next_second)

SECRET = "Tim Quillfeather rang the bell."
SOURCE = pathlib.Path(os.environ["ASSAY_SOURCE_DIR"])


def the_list_is_documented_and_used(_folder, _start):
    header = (SOURCE / "store/contents.h").read_text()
    page = (SOURCE / "docs/engineers/store.md").read_text()
    for name, text in re.findall(r'#define (STORE_PATH_\w+) .*"/?(.*)"', header):
        check(f"X({name}," in header or name == "STORE_PATH_DB", name)
        check(re.search(rf"^\|.*`(db/|bucket/)?{re.escape(text)}", page, re.M), text)
    tags = page[page.index("| tag of local"):]
    for tag in re.findall(r"STORE_LOCAL_\w+ = (\d+)", header):
        check(f"\n| {tag} |" in tags, f"tag {tag} is not in store.md")
    spelled = re.compile(r'(dir_fd|store_ledger_dir\([\w>-]+\)),\s+"\w')
    for folder in "store", "search", "workflow", "web", "node", "cli":
        for path in (SOURCE / folder).rglob("*.c"):
            check(not spelled.search(path.read_text()),
                  f"{path} names a file that is not from store/contents.h")


def everything_comes_back(folder, start):
    old = with_team(Ledger(folder, "old"))
    claim, hidden = quoted_claim(old, "The pier was rebuilt."), quoted_claim(old, SECRET)
    old.run("verdict", "add", claim, "--rating", "true", "--rationale", "It was.")
    old.run("hide", hidden)
    port = free_port()
    node = start(old, "--http", f"127.0.0.1:{port}")
    node.ready()
    get(port, f"claim/{claim}/report/", text="It was in June.", team=old.team)
    etc, backup = old.folder / "etc", old.folder / "backup"
    (etc / "conf.d").mkdir(parents=True)
    (etc / "assayd.conf").write_text("[node]\n")
    (etc / "conf.d/site.conf").write_text("[http]\n")
    old.run("backup", "--all", backup, "--config", etc / "assayd.conf",
            "--config", f"{etc}/conf.d/")
    node.end()
    check_whole(old)
    for path in [backup, *backup.rglob("*")]:
        check(path.stat().st_mode & 0o077 == 0, f"others can read {path}")
    check(all((backup / page).samefile(old.path / page)
              for page in pages_of(old)), "pages are not linked")
    subprocess.run(["sha256sum", "--quiet", "-c", "manifest"], cwd=backup,
                   check=True)

    new = Ledger(folder, "new")
    new.run("restore", backup)
    check("new/settings" in new.said, new.said)
    check((new.path / "settings/conf.d/site.conf").exists(), "no settings")
    for words in [("room", "reports"), ("room", "list"), ("key", "list"),
                  ("chain", claim)]:
        check(new.json(*words) == old.json(*words), words)
    check(len(new.json("room", "reports")["reports"]) == 1, "no report")
    check(pages_of(new) == pages_of(old), pages_of(new))
    again = start(new)
    check(again.ready()["node"] == [node.id], "the node has another id")
    again.end()
    check_whole(new)
    new.refuses("already has a ledger", "restore", backup)

    (etc / "assayd.conf").write_text("# As shipped.\n")
    (etc / "assayd.conf").chmod(0o644)
    Ledger(folder, "third").run("restore", backup, "--config", etc)
    check((etc / "assayd.conf").read_text() == "[node]\n", "not replaced")
    check((etc / "assayd.conf").stat().st_mode & 0o777 == 0o644, "its mode")
    check(files_with(etc, "As shipped"), "the replaced file is gone")


def the_next_run_forgets_the_erased_and_keeps_the_lost(folder, _start):
    desk = with_team(Ledger(folder, "desk"))
    backup = desk.folder / "backup"
    quoted_claim(desk, "The pier was rebuilt.")
    kept = pages_of(desk)
    claim = quoted_claim(desk, SECRET)
    desk.run("backup", "--all", backup)
    desk.run("erase", claim, "--all", "--reason", "Order")
    shutil.rmtree(desk.path / "captures")
    desk.run("backup", "--all", backup)
    check("missing" in desk.said, desk.said)
    check(not files_with(backup, "Quillfeather"), "erased text is in the backup")
    new = Ledger(folder, "new")
    new.run("restore", backup)
    check(pages_of(new) == kept, pages_of(new))


def damage_is_refused(folder, _start):
    desk, new = with_team(Ledger(folder, "desk")), Ledger(folder, "new")
    backup = desk.folder / "backup"
    quoted_claim(desk, SECRET)
    desk.run("backup", "--all", backup)
    for path in [path for path in backup.rglob("*") if path.is_file()]:
        whole = path.read_bytes()
        for spoilt in {whole[:-1], whole[:-1] + b"?", whole + b"\n"} - {whole}:
            path.write_bytes(spoilt)
            new.refuses(f"{path} is missing, cut or changed", "restore", backup)
            check(not new.path.exists(), f"something was made without {path}")
        path.write_bytes(whole)
    (backup / pages_of(desk)[0]).unlink()
    new.refuses("--skip-damaged-pages", "restore", backup)
    new.run("restore", backup, "--skip-damaged-pages")
    check(new.json("check")["missing_own_captures"] == 1, "not counted")
    desk.run("backup", "--all", backup)
    Ledger(folder, "mended").run("restore", backup)
    Ledger(folder, "other").refuses("not a whole backup", "restore", desk.path)


def a_damaged_key_replaces_no_good_one(folder, _start):
    desk = with_team(Ledger(folder))
    backup = desk.folder / "backup"
    desk.run("backup", "--all", backup)
    key = next((desk.path / "keys").iterdir())
    whole = key.read_bytes()
    key.write_bytes(whole[:40])
    desk.refuses(f"{key.name} is damaged", "backup", "--all", backup)
    check([each.read_bytes() for each in backup.rglob(key.name)] == [whole], "the key is lost")
    key.unlink()
    desk.run("backup", "--all", backup)


def nothing_else_is_overwritten(folder, _start):
    desk, other = (with_team(Ledger(folder, name)) for name in ("desk", "other"))
    backup = desk.folder / "backup"
    desk.run("backup", "--all", backup)
    desk.refuses("is not a backup", "backup", "--all", other.path)
    desk.refuses("does not exist", "backup", "--all", backup, "--config", "no")
    other.refuses("another ledger", "backup", "--all", backup)
    partner = new_ledger(folder, "partner")
    partner.refuses("another ledger", "backup", "--all", backup)
    desk.run("export", "--all", "-o", desk.folder / "public")
    next_second()
    partner.run("import", desk.folder / "public")
    partner.refuses("another ledger", "backup", "--all", backup)
    shutil.rmtree(other.path / "db")
    other.refuses("is not the key of that name", "restore", backup)


def little_room():
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (16384, 16384))


def killed_runs(command):
    """Kills a command later and later, until it gets to its end."""
    patience = 0.002
    while True:
        with subprocess.Popen(command(), stderr=subprocess.DEVNULL) as child:
            try:
                check(child.wait(patience) == 0, f"{command()} failed")
                return
            except subprocess.TimeoutExpired:
                child.kill()
        patience *= 1.4
        yield


def a_kill_or_a_full_disk_loses_nothing(folder, _start):
    desk, new = with_team(Ledger(folder, "desk")), Ledger(folder, "new")
    backup = desk.folder / "backup"

    def check_restores():
        new.run("restore", backup)
        check_whole(new)
        shutil.rmtree(new.path)

    desk.run("backup", "--all", backup)
    for number in range(4):
        quoted_claim(desk, f"Claim {number}.")
    desk.refuses("is full", "backup", "--all", backup, preexec_fn=little_room)
    check_restores()
    for _ in killed_runs(lambda: desk.command("backup", "--all", backup)):
        check_restores()
    new.refuses("is full", "restore", backup, preexec_fn=little_room)
    for _ in killed_runs(lambda: new.command("restore", backup)):
        if (new.path / "db").exists():
            break
    check_whole(new)
    check(pages_of(new) == pages_of(desk), pages_of(new))


def what_was_hidden_since_stays_hidden(folder, _start):
    desk = with_team(Ledger(folder, "desk"))
    claim = quoted_claim(desk, SECRET)
    old, newer = desk.folder / "old", desk.folder / "newer"
    desk.run("backup", "--all", old)
    desk.run("hide", claim, "--reason", "names a minor")
    desk.run("backup", f"{newer}.mdb")
    desk.run("backup", "--all", newer)
    desk.run("erasures", "export", f"{newer}.list")
    for number, source in enumerate(
            [newer, f"{newer}.mdb", f"{newer}.list", desk.path]):
        new = Ledger(folder, f"new{number}")
        new.run("restore", old, "--erasures", source)
        check(new.hidden() == [claim], source)
    desk.run("hide", claim, "--undo")
    desk.run("erasures", "import", f"{newer}.list")
    check(desk.hidden() == [], "an old list hid it again")


def an_erased_row_stays_out(folder, _start):
    desk = with_team(Ledger(folder, "desk"))
    sheet, before = desk.folder / "sheet.csv", desk.folder / "before"
    sheet.write_text(f"claim,rating,url\n{SECRET},false,https://a.example/1\n")
    desk.run("backup", "--all", before)
    desk.run("import", "--yes", sheet, "--own")
    desk.run("erase", desk.claims()[0], "--all", "--reason", "X")
    desk.run("export", "--all", "-o", desk.folder / "all")
    desk.run("erasures", "export", desk.folder / "list")
    desk.run("backup", desk.folder / "after")
    for number, source in enumerate(["list", "after", "desk/erasures"]):
        new = Ledger(folder, f"new{number}")
        new.run("restore", before, "--erasures", desk.folder / source)
        new.run("import", desk.folder / "all")
        new.attempt("import", "--yes", sheet, "--own", text=False)
        check(not files_with(new.path, "Quillfeather"), source)


def check_names_what_it_does_not_know(folder, _start):
    desk = new_ledger(folder, "desk")
    (desk.path / "notes.txt").touch()
    (desk.path / "db/copy.mdb").touch()
    check(desk.json("check")["unlisted"] == ["notes.txt", "db/copy.mdb"], "json")
    check("left out of backups: notes.txt" in desk.run("check"), "text")


main([
    the_list_is_documented_and_used,
    everything_comes_back,
    the_next_run_forgets_the_erased_and_keeps_the_lost,
    damage_is_refused,
    a_damaged_key_replaces_no_good_one,
    nothing_else_is_overwritten,
    a_kill_or_a_full_disk_loses_nothing,
    what_was_hidden_since_stays_hidden,
    an_erased_row_stays_out,
    check_names_what_it_does_not_know,
])
