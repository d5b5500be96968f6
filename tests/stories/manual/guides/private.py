# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/private.md."""
import json

from driver import check, main, same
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

    def the_verdict_takes_out_the_quote_and_the_letter():
        partners_get()()
        guide.type('assay verdict add claim1... --rating false --cite-all --rationale "It is clean."')
        partners_get("is poisoned", "Ms Lee", "07700 900456")()

    def kept_aside():
        erasures = json.loads(guide.type("assay erasures list --json"))["erasures"]
        return [erasure["id"] for erasure in erasures if erasure["aside_until"]]

    def files_with_the_number():
        return guide.type("grep -rl '07700 900456' ann || true")

    def choose_a_record():
        check(files_with_the_number(), "the number is not kept aside")
        guide.words["RECORD"] = kept_aside()[0]

    def erase_the_others():
        check(guide.words["RECORD"] not in kept_aside(), "the record is still kept aside")
        for record in kept_aside():
            guide.type(f"assay erase {record} --reason 'A request.'")
        same(files_with_the_number(), "")
        partners_get("is poisoned")()
        guide.type("assay search found water clean")

    request = "When somebody asks you to remove their data"
    guide.follow(before={request: choose_a_record}, after={
        "Files at the command line": the_verdict_takes_out_the_quote_and_the_letter,
        "Blacking out later": partners_get("is poisoned"),
        request: erase_the_others})


if __name__ == "__main__":
    main([the_page_works])
