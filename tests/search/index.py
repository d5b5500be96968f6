# SPDX-License-Identifier: Apache-2.0
"""The index is never the truth, and keeps nothing that was erased."""

import contextlib
import os
import shutil
import sqlite3

from shelf import Shelf, check, claim, nodes, same, until, verdict

# FTS5 leaves out the letters that a word shares with the word before it.
SECRET, TRACE = "Quillfeather", "llfeather"


def sql(shelf, statement):
    with contextlib.closing(sqlite3.connect(shelf.index)) as database, database:
        return database.execute(statement).fetchall()


def add_secret(shelf):
    shelf.file("p.txt", f"Mr {SECRET} rows.")
    shelf.load(claim("secret", f"Ask {SECRET}.", verdict(
        "true", rationale=f"{SECRET} " * 700,
        review_url=f"https://a.example/ask-{SECRET}"), speaker=SECRET,
        places=[{"capture": "page"}]),
        captures=[{"key": "page", "file": "p.txt"}])


def a_bad_index_is_made_again(folder, _):
    shelf, other = Shelf(folder), Shelf(folder, "other")
    other.load(claim("x", "Seals sing."), claim("y", "Seals dive."))
    other.finds("y x")
    shelf.load(claim("a", "Otters vote."))
    shelf.finds("a", "otters")
    older = shelf.index.read_bytes()
    shutil.copytree(f"{shelf.path}/db", f"{folder}/db")
    shelf.load(claim("b", "Otters swim."))
    for spoil in (
            shelf.index.unlink, lambda: shutil.rmtree(shelf.index.parent),
            lambda: os.truncate(shelf.index, 0),
            lambda: os.truncate(shelf.index, 8192),
            lambda: os.truncate(shelf.index, len(older) - 10),
            lambda: shelf.index.write_bytes(older),
            lambda: shelf.index.write_bytes(b"x" * 8192),
            lambda: shelf.index.write_bytes(older[:8192].ljust(len(older))),
            lambda: shutil.copy(other.index, shelf.index),
            lambda: sql(shelf, "PRAGMA user_version = 99")):
        spoil()
        shelf.finds("b a", "otters")
    same(sql(shelf, "PRAGMA user_version"), [(4,)])
    same(shelf.index.stat().st_mode & 0o777, 0o600)
    sql(shelf, "UPDATE texts0 SET head = 'walrus'")
    shelf.finds("", "walrus")
    shelf.finds("b a", "otters", "--reindex")
    shutil.copytree(f"{folder}/db", f"{shelf.path}/db", dirs_exist_ok=True)
    shelf.finds("a", "otters")
    shelf.load(claim("c", "Crabs swim."))
    shelf.finds("c", "crabs")


def erased_text_leaves_and_can_return(folder, _):
    shelf = Shelf(folder)
    shelf.load(*(claim(f"c{n}", f"Boat {n} leaks.") for n in range(200)))
    shelf.finds("c7", "7")
    postings = sql(shelf, "SELECT * FROM postings")
    add_secret(shelf)
    shelf.finds("secret page", SECRET)
    check(shelf.has_indexed(TRACE), "the test can't see the word")
    shelf("export", "--all", "--captures", "--output", f"{folder}/all")
    shelf("erase", shelf.ids["secret"], "--all", "--reason", "Order")
    same(shelf.has_indexed(TRACE), False)
    check(sql(shelf, "SELECT * FROM postings") == postings, "pieces are left")
    same(sql(shelf, "SELECT * FROM speakers"), [])
    shelf.finds("", SECRET)
    shelf("erase", shelf.ids["secret"], "--all", "--undo", "--reason", "Won")
    shelf("import", f"{folder}/all")
    shelf.finds("secret page", SECRET)
    shelf.finds("secret", SECRET, command="similar")


def rows_that_have_moved_leave_no_copy(folder, _):
    """SQLite moves rows between pages as others come and go."""
    shelf = Shelf(folder)
    names = [f"q{n * 7919 % 10000:04}zebra" for n in range(300)]
    for first in range(0, len(names), 50):
        shelf.load(*(claim(name, f"{name} {'leaks ' * (1 + n % 40)}",
                           verdict("true", rationale=f"{name} {'so ' * (n * 7 % 99)}"))
                     for n, name in enumerate(names[first:first + 50])))
        shelf.finds(names[first], names[first])
    whole = shelf.index.read_bytes()
    copied = [name for name in names if whole.count(f"{name} leaks".encode()) > 1
              or whole.count(f"{name} so".encode()) > 1]
    erased = [*copied[:2], names[0], names[-1]]
    for name in erased:
        shelf("erase", shelf.ids[name], "--all", "--reason", "Order")
    same([name for name in erased if shelf.has_indexed(name[1:])], [])
    same(sql(shelf, "PRAGMA integrity_check"), [("ok",)])
    same(len(shelf.ask("search", "leaks", "--limit", "200")["hits"]), 200)
    check(copied, "no row has left a copy")


def late_pages_and_dropped_teams(folder, _):
    shelf, other = Shelf(folder), Shelf(folder, "other")
    add_secret(other)
    shelf.ids = other.ids
    other("export", "--all", "--output", f"{folder}/all")
    shelf("trust", "add", other.team)
    shelf("import", f"{folder}/all")
    shelf.finds("secret", SECRET)
    shutil.copytree(f"{other.path}/captures", f"{shelf.path}/captures")
    shelf.finds("secret page", SECRET)
    shelf("trust", "remove", other.team, "--drop")
    same(shelf.has_indexed(TRACE), False)
    shelf.finds("", SECRET)


def a_node_follows_by_itself(folder, start):
    shelf, other = Shelf(folder), Shelf(folder, "other")
    shelf("trust", "add", other.team)
    node = start(shelf.path, "--http", "127.0.0.1:0", "--allow", "open")
    add_secret(other)
    other("sync", node.address())
    until(lambda: shelf.has_indexed(TRACE), "indexed")
    os.rename(shelf.index.parent, f"{folder}/gone")
    until(lambda: shelf.has_indexed(TRACE), "indexed again")
    other.sign("retract", other.ids["secret"], "--all", "--erase", "--reason",
               "A private person.")
    other("sync", node.address())
    until(lambda: shelf.has_indexed(TRACE) is False, "wiped")
    node.end()
    same(shelf.has_indexed(TRACE), False)


nodes.main([a_bad_index_is_made_again, erased_text_leaves_and_can_return,
            rows_that_have_moved_leave_no_copy,
            late_pages_and_dropped_teams, a_node_follows_by_itself])
