# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/private.md."""
from driver import main, same
from driver.guide import Guide

CHAT = """\
13/03/2026, 09:14 - Uncle Bob: The tap water is poisoned.
13/03/2026, 09:15 - Mum: Who says so?
13/03/2026, 09:16 - Uncle Bob: A neighbour.
"""
LETTER = "Ann Lee found the water clean. Call Ms Lee on 07700 900456.\n"


def the_page_works(folder, _start):
    guide = Guide("private", folder)
    guide.type('assay init --name "Harbor Desk"')
    (guide.folder / "chat.txt").write_text(CHAT, encoding="ascii")
    (guide.folder / "letter.txt").write_text(LETTER, encoding="ascii")

    def partners_get(*wanted):
        def look():
            guide.type("rm -f public.assay; assay export --all --captures -o public.assay")
            public = (guide.folder / "public.assay").read_bytes()
            same([words for words in ("is poisoned", "Uncle Bob", "Ms Lee", "07700 900456")
                  if words.encode() in public], list(wanted))
        return look

    guide.follow(after={
        "Files at the command line": partners_get("is poisoned", "Ms Lee", "07700 900456"),
        "Blacking out later": partners_get("is poisoned")})


if __name__ == "__main__":
    main([the_page_works])
