# SPDX-License-Identifier: Apache-2.0
"""Keeps desks whose work has been changed or taken back, for stored_changes.py.

    keep_changes.py FOLDER

FOLDER is tests/releases/COMMIT; the files go into its new subfolder changes.
README.md has the environment.
"""

import pathlib
import sys
import time

from integration.archives.importing import takes
from integration.parting.newsroom import AWAITED, Newsroom
from integration.quoting.pages import save, struck
from integration.website.sites import DAY
from driver import RELEASED, Ledger, files_with, main, same, until
from releases import kept
from releases.changes import CHAT, HILLS, NAME, import_fares
from stories.life.desk import rows, step

KEPT = pathlib.Path(sys.argv[1], "changes")
NOW = int(time.time())
made = {"first_hour": NOW + DAY, "hour": NOW + 7 * DAY}


def write(ledger, text, *options, quoting=()):
    claim = ledger.run("claim", "add", "--text", text, *(quoting or ("--url", "https://a.example/")))
    ledger.add_verdict(claim, "false", "It is not so.", *options)
    return claim


def sign_again(desk):
    """Ben is revoked, and then his work arrives. His new check stays invalid."""
    removed, corrected = (write(desk, text, "--publish")
                          for text in ("Tia Marlowe raised the fare.", "The tram is late."))
    key = desk.add_member("ben", "editor")
    ben = desk.copy("ben", "root*.key").trust(desk.team)
    (desk.path / "keys/ben.key").unlink()
    ben.run("takedown", removed, "--reason", "It names a minor.")
    ben.run("edit", corrected, "--rating", "true", "--correction", "We misheard.", "--publish")
    write(ben, "The quillwort is rare.", "--publish")
    desk.run("team", "revoke", key, "--nothing-good")
    desk.run("import", ben.export("export", "--all", "--unpublished"))
    fallen = rows(desk, "fallen")
    same([row["cause"] for row in fallen], ["removal", "correction", "check"])
    for row in fallen[:2]:
        desk.run(*step(row, "again"))
    made.update(removed=removed, corrected=corrected)


def quote_struck_words(desk):
    made["law"] = save(desk)
    made["struck"] = write(desk, "Towing has become cheaper.", "--publish", quoting=(
        "--capture", made["law"], "--quote", f"Towing costs {struck('80')} 20 euros."))
    desk.run("publish", desk.run("source", "add", made["struck"], "--stance", "context",
                                 "--capture", made["law"], "--quote", "held 10⁶ germs"))


def move_a_schedule(desk):
    claim = made["scheduled"] = write(desk, "The tunnel opens at Whitsun.")
    for hour in made["first_hour"], made["hour"]:
        made["schedule"] = desk.run("publish", claim, "--at", hour)


def let_imports_wait(desk):
    """A changed row conflicts with a correction by hand, and a sheet is not approved."""
    import_fares(desk, "False")
    desk.run("edit", "Ferry 1 is free of charge.", "--rating", "mixed", "--rationale",
             "Children ride free.", "--correction", "We forgot the children.", "--publish")
    same(import_fares(desk, "True", code=5)["waiting"], 1)
    takes(desk, HILLS, "--own", name="hills.csv", new=1)
    made["import"] = desk.json("imports", "list")["records"][0]["id"]


def black_out_a_chat(desk):
    claim = write(desk, f"{NAME} poisoned the well.", "--publish", quoting=(
        "--capture", desk.write("chat.txt", CHAT), "--quote", f"{NAME} has poisoned the water."))
    made["chat"] = [claim, desk.run("blackout", claim, "--words", NAME)]


def keep_desk(folder, _start):
    desk = Ledger(folder, "desk", RELEASED)
    desk.run("init", "--name", "Harbor Desk")
    desk.team = made["team"] = desk.json("team", "list")["teams"][0]["id"]
    desk.run("team", "profile", "--hold", "yes")
    for work in sign_again, quote_struck_words, move_a_schedule, let_imports_wait, black_out_a_chat:
        work(desk)
    same(files_with(desk, "127.0.0.1"), [])
    kept.pack(desk, KEPT / "desk.tar.gz")


def keep_former_partners(folder, start):
    """Inland has borrowed two checks of Coast, which takes them back after their parting."""
    coast, inland = (Newsroom(folder, start, name, programs=RELEASED) for name in ("coast", "inland"))
    inland.partner(coast)
    removed, corrected = (coast.check(text) for text in (f"{NAME} stole the bell.", "The mill is sold."))
    for check in removed, corrected:
        inland.borrow(*check)
    inland.part_from(coast)
    coast.by_root("takedown", removed[0], "--reason", "A minor.")
    coast.by_root("edit", corrected[0], "--rating", "true", "--correction", "No.", "--publish")
    inland.sync()
    until(lambda: all(AWAITED in inland.page(claim) for claim, _ in (removed, corrected)), "the proofs")
    made["borrowed"] = {"removed": removed[0], "corrected": corrected[0]}
    for room in inland, coast:
        room.node.end()
    kept.pack(inland.ledger, KEPT / "inland.tar.gz")
    kept.write_made(KEPT, **made)


KEPT.mkdir()
main([keep_desk, keep_former_partners])
