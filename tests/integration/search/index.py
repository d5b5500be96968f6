# SPDX-License-Identifier: Apache-2.0
"""The index is never the truth, and keeps nothing that was erased."""

import contextlib
import os
import shutil
import sqlite3

from driver import check, main, same, until
from integration.search.searching import SearchCorpus, claim, verdict

# FTS5 leaves out the letters that a word shares with the word before it.
SECRET, TRACE = "Quillfeather", "llfeather"


def sql(corpus, statement):
    with contextlib.closing(sqlite3.connect(corpus.index)) as database, database:
        return database.execute(statement).fetchall()


def add_secret(corpus):
    corpus.write("p.txt", f"Mr {SECRET} rows.")
    corpus.load_claims(claim("secret", f"Ask {SECRET}.", verdict(
        "true", rationale=f"{SECRET} " * 700,
        review_url=f"https://a.example/ask-{SECRET}"), speaker=SECRET,
                             places=[{"capture": "page"}]),
                       captures=[{"key": "page", "file": "p.txt"}])


def a_bad_index_is_made_again(folder, _):
    corpus, other = SearchCorpus(folder), SearchCorpus(folder, "other")
    other.load_claims(claim("x", "Seals sing."), claim("y", "Seals dive."))
    other.finds("y x")
    corpus.load_claims(claim("a", "Otters vote."))
    corpus.finds("a", "otters")
    older = corpus.index.read_bytes()
    shutil.copytree(f"{corpus.path}/db", f"{folder}/db")
    corpus.load_claims(claim("b", "Otters swim."))
    for spoil in (
            corpus.index.unlink, lambda: shutil.rmtree(corpus.index.parent),
            lambda: os.truncate(corpus.index, 0),
            lambda: os.truncate(corpus.index, 8192),
            lambda: os.truncate(corpus.index, len(older) - 10),
            lambda: corpus.index.write_bytes(older),
            lambda: corpus.index.write_bytes(b"x" * 8192),
            lambda: corpus.index.write_bytes(older[:8192].ljust(len(older))),
            lambda: shutil.copy(other.index, corpus.index),
            lambda: sql(corpus, "PRAGMA user_version = 99")):
        spoil()
        corpus.finds("b a", "otters")
    same(sql(corpus, "PRAGMA user_version"), [(16,)])
    same(corpus.index.stat().st_mode & 0o777, 0o600)
    sql(corpus, "UPDATE texts0 SET head = 'swim'")
    corpus.finds("b", "swim")
    corpus.finds("b a", "otters", "--reindex")
    shutil.copytree(f"{folder}/db", f"{corpus.path}/db", dirs_exist_ok=True)
    corpus.finds("a", "otters")
    corpus.load_claims(claim("c", "Crabs swim."))
    corpus.finds("c", "crabs")


def erased_text_leaves_and_can_return(folder, _):
    corpus = SearchCorpus(folder)
    corpus.load_claims(*(claim(f"c{n}", f"Boat {n} leaks.") for n in range(200)),
                       claim("spoken", "Boats sink.", speaker="Zoë Marsh"))
    corpus.finds("c7", "7")
    postings = sql(corpus, "SELECT * FROM postings")
    speakers = sql(corpus, "SELECT * FROM speakers")
    add_secret(corpus)
    corpus.finds("secret page", SECRET)
    check(corpus.has_indexed(TRACE), "the test can't see the word")
    corpus.run("export", "--all", "--captures", "--output", f"{folder}/all")
    corpus.run("erase", corpus.named["secret"], "--all", "--reason", "Order")
    same(corpus.has_indexed(TRACE), False)
    check(sql(corpus, "SELECT * FROM postings") == postings, "pieces are left")
    same(sql(corpus, "SELECT * FROM speakers"), speakers)
    corpus.finds("", SECRET)
    corpus.finds("spoken", '"marsh" sink')
    corpus.run("erase", corpus.named["secret"], "--all", "--undo", "--reason", "Won")
    corpus.run("import", f"{folder}/all")
    corpus.finds("secret page", SECRET)
    corpus.finds("secret", SECRET, command="similar")


def rows_that_have_moved_leave_no_copy(folder, _):
    """SQLite moves rows between pages as others come and go."""
    corpus = SearchCorpus(folder)
    names = [f"q{n * 7919 % 10000:04}zebra" for n in range(300)]
    for first in range(0, len(names), 50):
        corpus.load_claims(*(claim(name, f"{name} {'leaks ' * (1 + n % 40)}",
                                   verdict("true", rationale=f"{name} {'so ' * (n * 7 % 99)}"))
                             for n, name in enumerate(names[first:first + 50])))
        corpus.finds(names[first], names[first])
    whole = corpus.index.read_bytes()
    copied = [name for name in names if whole.count(f"{name} leaks".encode()) > 1
              or whole.count(f"{name} so".encode()) > 1]
    erased = [*copied[:2], names[0], names[-1]]
    for name in erased:
        corpus.run("erase", corpus.named[name], "--all", "--reason", "Order")
    same([name for name in erased if corpus.has_indexed(name[1:])], [])
    same(sql(corpus, "PRAGMA integrity_check"), [("ok",)])
    same(len(corpus.json("search", "leaks", "--limit", "200")["hits"]), 200)
    check(copied, "no row has left a copy")


def late_pages_and_dropped_teams(folder, _):
    corpus, other = SearchCorpus(folder), SearchCorpus(folder, "other")
    add_secret(other)
    corpus.named = other.named
    other.run("export", "--all", "--output", f"{folder}/all")
    corpus.run("trust", "add", other.team)
    corpus.run("import", f"{folder}/all")
    corpus.finds("secret", SECRET)
    shutil.copytree(f"{other.path}/captures", f"{corpus.path}/captures")
    corpus.finds("secret page", SECRET)
    corpus.run("trust", "remove", other.team, "--drop")
    same(corpus.has_indexed(TRACE), False)
    corpus.finds("", SECRET)


def a_node_follows_by_itself(folder, start):
    corpus, other = SearchCorpus(folder), SearchCorpus(folder, "other")
    corpus.run("trust", "add", other.team)
    node = start(corpus, "--http", "127.0.0.1:0", "--allow", "open")
    add_secret(other)
    other.run("sync", node.address())
    until(lambda: corpus.has_indexed(TRACE), "indexed")
    os.rename(corpus.index.parent, f"{folder}/gone")
    until(lambda: corpus.has_indexed(TRACE), "indexed again")
    other.by("harbor", "retract", other.named["secret"], "--all", "--erase", "--reason",
             "A private person.")
    other.run("sync", node.address())
    until(lambda: corpus.has_indexed(TRACE) is False, "wiped")
    node.end()
    same(corpus.has_indexed(TRACE), False)


main([a_bad_index_is_made_again, erased_text_leaves_and_can_return,
      rows_that_have_moved_leave_no_copy,
      late_pages_and_dropped_teams, a_node_follows_by_itself])
