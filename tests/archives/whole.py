# SPDX-License-Identifier: Apache-2.0
"""An import is stored, approved, published and taken back as a whole."""

import os
import pty
import signal
import subprocess

from newsroom import Ledger, Newsroom, check, new, old, row, same, sheet
from terminal import read_all


def an_editor_approves_an_archive_once(folder, _):
    desk = Newsroom(folder, "harbor", "--signoffs", "2")
    for key, role in ("ben", "checker"), ("cyd", "editor"):
        desk.run("key", "new", "--name", key)
        desk.by("ann", "team", "member", key, "--name", key, "--role", role)
    rows = [row(1, URL="https://hill.example/"), row(2), row(3)]
    desk.rejects("sign-off", sheet(rows), "--as=ben", "--publish")
    first = desk.takes(sheet(rows), "--as=ben", new=3)["import"]
    desk.takes(sheet(rows), "--as=ben", unchanged=3)
    last = desk.ask("imports", "show", first)["records"][0]["id"]
    desk.refuses("not published", "ben", "export", "--claimreview", last)
    desk.refuses("your own", "ben", "endorse", first)
    desk.by("cyd", "endorse", first)
    same(list(desk.waiting()), [first])
    desk.refuses("another sign-off", "cyd", "publish", first)
    same(desk.rows(), [])
    desk.by("cyd", "retract", last, "--reason", "Not this one.")
    desk.by("ann", "endorse", first)
    same(desk.column("sources"), [cells["Sources"] for cells in rows[:2]])
    with open(desk.export(), "rb") as file:
        check(b"Ferry 3" not in file.read(), "a withdrawn check went out")
    for word in "Satire", "True":
        change = desk.takes(sheet([row(2, Rating=word)]), "--as=ben", changed=1)
    same(desk.column("word"), ["False", "False"])
    for editor in "ann", "cyd":
        desk.by(editor, "endorse", change["import"])
    same(desk.column("word"), ["False", "True"])


def a_team_that_holds_back_publishes_an_import(folder, _):
    desk = Newsroom(folder)
    desk.run("team", "profile", "--hold", "yes")
    first = desk.takes(sheet([row(1), row(2)]), new=2)["import"]
    desk.takes(sheet([row(1, Rating="True")]), "--publish", changed=1)
    same(desk.column("word"), ["True"])
    desk.run("publish", first)
    same(desk.column("word"), ["False", "True"])
    desk.rejects("Add --publish", sheet([row(1)]))


def an_import_is_taken_back_and_old_programs_agree(folder, _):
    desk = Newsroom(folder)
    first = desk.takes(sheet([row(1)]), new=1)["import"]
    claim = desk.newest("claim")
    later = sheet([row(1, Rating="True"), row(2)])
    second = desk.takes(later, new=1, changed=1)["import"]
    desk.run("retract", second, "--reason", "The wrong file.")
    desk.refuses("already", "ann", "retract", second, "--reason", "Again.")
    same(desk.column("word"), ["False"])
    reader = Ledger(folder, "reader", old)
    reader.run("import", desk.export())
    reader.run("trust", "add", desk.team)
    same(reader.ratings(claim), ["false"])
    old.run("--ledger", desk.path, "check")
    third = desk.takes(later, new=1, changed=1)["import"]
    desk.run("retract", first, "--reason", "The wrong file.")
    same(desk.column("word"), ["True", "False"])
    desk.run("retract", third, "--reason", "Private.", "--erase")
    desk.takes(later, kept_out=2)


def a_published_archive_reaches_other_nodes(folder, start):
    """It has more records than a node asks a peer for at once."""
    desk, reader = Newsroom(folder), Ledger(folder, "reader")
    desk.run("team", "profile", "--hold", "yes")
    rows = [row(n) for n in range(800)]
    whole = desk.takes(sheet(rows), new=len(rows))["import"]
    reader.run("trust", "add", desk.team)
    desk.start(start)
    reader.start(start, desk)
    reader.gets_record(whole)
    desk.run("publish", whole)
    reader.gets({cells["URL"] for cells in rows[9::10]})


def ctrl_c_leaves_all_or_nothing(folder, _):
    desk = Newsroom(folder)
    count = 1500
    path = desk.save(sheet(row(n) for n in range(count)))
    screen, terminal = pty.openpty()
    with subprocess.Popen(
            [new.ASSAY, "--ledger", desk.path, "import", path, "--quiet"],
            stderr=terminal, env=dict(os.environ, TERM="xterm"),
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as process:
        os.close(terminal)
        seen = b""
        while b"checks signed" not in seen:
            seen += os.read(screen, 4096)
        process.send_signal(signal.SIGINT)
        seen += read_all(screen)
    same(desk.ask("stats")["records"],
         1 if b"Nothing was saved" in seen else 2 + 3 * count)


if __name__ == "__main__":
    new.main([
        an_editor_approves_an_archive_once,
        a_team_that_holds_back_publishes_an_import,
        an_import_is_taken_back_and_old_programs_agree,
        a_published_archive_reaches_other_nodes,
        ctrl_c_leaves_all_or_nothing,
    ])
