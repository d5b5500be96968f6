# SPDX-License-Identifier: Apache-2.0
"""What a release took down, blacked out or kept of a chat stays hidden.

    stored_private.py FOLDER

keep_desk.js wrote its subfolder desk. Start no node here: it would call the old
webhook.
"""

import pathlib
import sys

from integration.backup.ledgers import check_whole
from driver import found_in, main, same
from releases import kept, lines

STORED = pathlib.Path(sys.argv[1], "desk")
MADE = kept.read_made(STORED)
TAKEN_DOWN = "lodger"
PRIVATE = {"Featherstone", "Ottilie", "Barnaby", "quillwort"}
PUBLIC = {"█ took the bus", "█ took the tram", "tide is late", "ferry sank twice"}


def unpack(folder):
    return kept.unpack(STORED / "ledger.tar.gz", folder)


def the_desk_says_what_it_said(folder, _start):
    desk = unpack(folder)
    lines.compare(lines.read(STORED / "ledger.txt"), lines.of_ledger(desk))
    check_whole(desk)


def readers_get_only_the_public_words(folder, _start):
    desk = unpack(folder)
    partner = kept.beside(desk, "partner").init().trust(MADE["team"])
    export = desk.export("export", "--all", "--captures")
    same(found_in(export, PRIVATE), set())
    partner.run("import", export)
    for ledger in desk, partner:
        ledger.run("site", f"{ledger}.site")
        same(found_in(f"{ledger}.site", {TAKEN_DOWN, *PRIVATE, *PUBLIC}), PUBLIC)


def the_chat_can_be_quoted_again(folder, _start):
    desk, words = unpack(folder), "Tell nobody."
    claim = desk.add_claim("It is a secret.", "--capture", MADE["chatFile"], "--quote", words)
    desk.add_verdict(claim, "false", "No.", "--publish")
    same(found_in(desk.export("export", "--all", "--captures"), {words, *PRIVATE}), {words})


main([the_desk_says_what_it_said, readers_get_only_the_public_words,
      the_chat_can_be_quoted_again])
