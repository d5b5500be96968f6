# SPDX-License-Identifier: Apache-2.0
"""What a release has changed or taken back stays so, and the work can go on.

    stored_changes.py FOLDER

keep_changes.py wrote its subfolder changes. Start no node on Inland's ledger: it would ask
the address that its former partner once had.
"""

import datetime
import html
import pathlib
import shutil
import sys

from integration.backup.ledgers import check_whole
from integration.parting.newsroom import AWAITED, OURS
from integration.publishing.drafts import ratings_of
from integration.quoting.pages import struck
from driver import check, found_in, main, same
from releases import kept, lines
from releases.changes import CHAT, NAME, import_fares
from stories.life.desk import rows, step

STORED = pathlib.Path(sys.argv[1], "changes")
MADE = kept.read_made(STORED)
TAKEN_DOWN, INVALID, SCHEDULED, IMPORTED = "Marlowe", "quillwort", "Whitsun", "Wombat"
PRIVATE = {NAME, "Reed", "Featherstone"}
WITHHELD = {TAKEN_DOWN, INVALID, SCHEDULED, IMPORTED, *PRIVATE}


def unpack(folder, name="desk"):
    return kept.unpack(STORED / f"{name}.tar.gz", folder, name)


def write_site(ledger, *let_out):
    """The site has no withheld words but these."""
    site = pathlib.Path(f"{ledger}.site")
    shutil.rmtree(site, ignore_errors=True)
    ledger.run("site", site)
    same(found_in(site, WITHHELD), set(let_out))
    return site


def page(site, claim):
    return html.unescape((site / "claim" / claim / "index.html").read_text(encoding="utf-8"))


def the_ledgers_say_what_they_said(folder, _start):
    for name in "desk", "inland":
        ledger = unpack(folder, name)
        lines.compare(lines.read(STORED / f"{name}.txt"), lines.of_ledger(ledger))
        check_whole(ledger)


def the_room_and_a_reader_give_no_removed_words(folder, start):
    desk = unpack(folder)
    export = desk.export()
    same(found_in(export, {SCHEDULED, IMPORTED, *PRIVATE}), set())
    reader = kept.beside(desk, "reader").init().trust(MADE["team"])
    reader.run("import", export)
    check("We misheard." in page(write_site(reader), MADE["corrected"]), "no correction")
    node = start(desk, "--http", "127.0.0.1:0")
    paths = ["/", "/feed.atom", "/corrections/", "/api/v1/changes?after=0"]
    for claim in desk.claims():
        paths += [f"/claim/{claim}/", f"/api/v1/claims/{claim}/chain.json",
                  f"/api/v1/claims/{claim}/proof", f"/api/v1/records/{claim}/body"]
    answers = b"".join(node.get(path)[1] for path in paths)
    same(found_in(desk.write("answers", answers), {"█ has poisoned", *WITHHELD}), {"█ has poisoned"})


def only_the_rest_is_left_to_sign_again(folder, _start):
    desk = unpack(folder)
    (row,) = rows(desk, "fallen")
    desk.run(*step(row, "again"))
    same(rows(desk, "fallen"), [])
    same(ratings_of(desk, MADE["corrected"]), ["true"])
    desk.run("takedown", MADE["removed"], "--undo")
    write_site(desk, INVALID, TAKEN_DOWN)


def struck_words_stay_struck_and_can_be_quoted_again(folder, _start):
    desk = unpack(folder)
    quote = struck("The fine is 900 euros.")
    desk.run("publish", desk.run("source", "add", MADE["struck"], "--stance", "context",
                                 "--capture", MADE["law"], "--quote", quote))
    chain = desk.json("chain", MADE["struck"])
    same(lines.values(chain, "claim.places.state") + lines.values(chain, "sources.place.state"),
         ["found"] * 3)
    shown = page(write_site(desk), MADE["struck"])
    for words in "10⁶", struck("80"), quote:
        check(words in shown, f"the page lacks {words}")


def the_schedule_goes_out_at_its_new_hour(folder, start):
    desk = unpack(folder)
    kept.set_time(desk.clock, MADE["first_hour"] + 60)
    node = start(desk)
    node.ready()
    write_site(desk)
    kept.set_time(desk.clock, MADE["hour"] + 1)
    node.wait("published", schedule=MADE["schedule"])
    node.end()
    write_site(desk, SCHEDULED)
    (verdict,) = desk.json("chain", MADE["scheduled"])["verdicts"]
    check(datetime.datetime.fromisoformat(verdict["public_since"]).timestamp() >= MADE["hour"], verdict)


def the_waiting_change_can_be_answered(folder, _start):
    desk, article = unpack(folder), "https://harbor.example/1"
    same(len(rows(desk, "import-waits")), 1)
    (question,) = import_fares(desk, "True", code=5)["questions"]
    same((question["doubt"], ratings_of(desk, article)), ("conflict", ["mixed"]))
    same(import_fares(desk, "True", f"--answer={question['key']}=import")["changed"], 1)
    same((ratings_of(desk, article), rows(desk, "import-waits")), (["true"], []))


def the_waiting_import_can_be_published(folder, _start):
    desk = unpack(folder)
    desk.run("publish", MADE["import"])
    write_site(desk, IMPORTED)


def the_chats_next_check_cannot_publish_the_name(folder, _start):
    desk = unpack(folder)
    claim = desk.run("claim", "add", "--text", "The school is closed.", "--capture",
                     desk.write("chat.txt", CHAT), "--quote", f"The school is closed, says {NAME}.")
    desk.refuses(NAME, "publish", claim, code=3)


def the_former_partners_proofs_hold_and_move_with_the_desk(folder, _start):
    inland = unpack(folder, "inland")
    moved = kept.beside(inland, "moved")
    inland.run("desk", "backup", inland.folder / "inland.desk")
    moved.run("desk", "restore", inland.folder / "inland.desk")
    moved.run("resume")
    for site in map(write_site, (inland, moved)):
        for claim in MADE["borrowed"].values():
            check(AWAITED in page(site, claim) and OURS in page(site, claim), page(site, claim))
    inland.add_verdict(MADE["borrowed"]["corrected"], "true", "We asked the owner.",
                       "--correction", "Coast has erred.", "--publish")
    same(lines.pages(inland)[MADE["borrowed"]["corrected"]], "True The mill is sold.")


main([the_ledgers_say_what_they_said, the_room_and_a_reader_give_no_removed_words,
      only_the_rest_is_left_to_sign_again, struck_words_stay_struck_and_can_be_quoted_again,
      the_schedule_goes_out_at_its_new_hour, the_waiting_change_can_be_answered,
      the_waiting_import_can_be_published, the_chats_next_check_cannot_publish_the_name,
      the_former_partners_proofs_hold_and_move_with_the_desk])
