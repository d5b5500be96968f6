# SPDX-License-Identifier: Apache-2.0
"""An import is stored, approved, published and taken back as a whole."""

import os
import pty
import signal
import subprocess

from integration.archives.importing import (answers, desk_with_site, exported_column,
                                            exported_rows, newest, rejects, row,
                                            save_file, sheet, takes)
from driver import check, main, new_ledger, same
from driver.terminal import read_all
from integration.publishing.drafts import (ratings_of, refuses_key, start_node,
                                           wait_for_record, wait_for_words, waiting_in)


def an_editor_approves_an_archive_once(folder, _):
    desk = desk_with_site(folder, "harbor", "--signoffs", "2")
    for key, role in ("ben", "checker"), ("cyd", "editor"):
        desk.run("key", "new", "--name", key)
        desk.by("ann", "team", "member", key, "--name", key, "--role", role)
    rows = [row(1, URL="https://hill.example/"), row(2), row(3)]
    rejects(desk, "sign-off", sheet(rows), "--as=ben", "--publish")
    first = takes(desk, sheet(rows), "--as=ben", new=3)["import"]
    takes(desk, sheet(rows), "--as=ben", unchanged=3)
    last = desk.json("imports", "show", first)["records"][0]["id"]
    refuses_key(desk, "not published", "ben", "export", "--claimreview", last)
    refuses_key(desk, "your own", "ben", "endorse", first)
    desk.by("cyd", "endorse", first)
    same(list(waiting_in(desk)), [first])
    refuses_key(desk, "another sign-off", "cyd", "publish", first)
    same(exported_rows(desk), [])
    desk.by("cyd", "retract", last, "--reason", "Not this one.")
    desk.by("ann", "endorse", first)
    same(exported_column(desk, "sources"), [cells["Sources"] for cells in rows[:2]])
    with open(desk.export(), "rb") as file:
        check(b"Ferry 3" not in file.read(), "a withdrawn check went out")
    for word in "Satire", "True":
        change = takes(desk, sheet([row(2, Rating=word)]), "--as=ben", changed=1)
    same(exported_column(desk, "word"), ["False", "False"])
    for editor in "ann", "cyd":
        desk.by(editor, "endorse", change["import"])
    same(exported_column(desk, "word"), ["False", "True"])


def a_team_that_holds_back_publishes_an_import(folder, _):
    desk = desk_with_site(folder)
    desk.run("team", "profile", "--hold", "yes")
    first = takes(desk, sheet([row(1), row(2)]), new=2)["import"]
    takes(desk, sheet([row(1, Rating="True")]), "--publish", changed=1)
    same(exported_column(desk, "word"), ["True"])
    desk.run("publish", first)
    same(exported_column(desk, "word"), ["False", "True"])
    rejects(desk, "Add --publish", sheet([row(1)]))


def an_import_is_taken_back_and_a_reader_agrees(folder, _):
    desk = desk_with_site(folder)
    first = takes(desk, sheet([row(1)]), new=1)["import"]
    claim = newest(desk, "claim")
    later = sheet([row(1, Rating="True"), row(2)])
    second = takes(desk, later, new=1, changed=1)["import"]
    desk.run("retract", second, "--reason", "The wrong file.")
    refuses_key(desk, "already", "ann", "retract", second, "--reason", "Again.")
    same(exported_column(desk, "word"), ["False"])
    reader = new_ledger(folder, "reader")
    reader.run("import", desk.export())
    reader.run("trust", "add", desk.team)
    same(ratings_of(reader, claim), ["false"])
    desk.run("check")
    again = answers(takes(desk, later, waiting=2), "import", "undone")
    third = takes(desk, later, *again, new=1, changed=1)["import"]
    desk.run("retract", first, "--reason", "The wrong file.")
    same(exported_column(desk, "word"), ["True", "False"])
    desk.run("retract", third, "--reason", "Private.", "--erase")
    takes(desk, later, kept_out=2)
    takes(desk, later, "--force", kept_out=2)


def a_published_archive_reaches_other_nodes(folder, start):
    """It has more records than a node asks a peer for at once."""
    desk, reader = desk_with_site(folder), new_ledger(folder, "reader")
    desk.run("team", "profile", "--hold", "yes")
    rows = [row(n) for n in range(800)]
    whole = takes(desk, sheet(rows), new=len(rows))["import"]
    reader.run("trust", "add", desk.team)
    start_node(desk, start)
    start_node(reader, start, desk)
    wait_for_record(reader, whole)
    desk.run("publish", whole)
    wait_for_words(reader, {cells["URL"] for cells in rows[9::10]})


def ctrl_c_leaves_all_or_nothing(folder, _):
    desk = desk_with_site(folder)
    count = 1500
    path = save_file(desk, sheet(row(n) for n in range(count)))
    screen, terminal = pty.openpty()
    with subprocess.Popen(
            desk.command("import", path, "--quiet", "--yes"),
            stderr=terminal, env=dict(os.environ, TERM="xterm"),
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as process:
        os.close(terminal)
        seen = b""
        while b"checks signed" not in seen:
            seen += os.read(screen, 4096)
        process.send_signal(signal.SIGINT)
        seen += read_all(screen)
    same(desk.json("stats")["records"],
         1 if b"Nothing was saved" in seen else 2 + 3 * count)


if __name__ == "__main__":
    main([
        an_editor_approves_an_archive_once,
        a_team_that_holds_back_publishes_an_import,
        an_import_is_taken_back_and_a_reader_agrees,
        a_published_archive_reaches_other_nodes,
        ctrl_c_leaves_all_or_nothing,
    ])
