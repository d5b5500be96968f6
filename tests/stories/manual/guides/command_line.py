# SPDX-License-Identifier: Apache-2.0
"""Follows docs/fact-checkers/command-line.md."""
from driver import check, main, same
from driver.guide import Guide


def the_page_works(folder, start):
    guide = Guide("command-line", folder)
    ann, olga = guide.ledger(), guide.ledger("olga")
    (guide.folder / "page.html").write_text("<p>We paid for the bridge.</p>", encoding="ascii")

    # With a file, the address is only noted, and --allow-private would be refused.
    guide.words["--url https://example.org/post"] = "--url=https://example.org/post"

    def name_the_spare_key():
        (spare,) = (ann.path / "keys").glob("*.next-*")
        guide.words |= {"root.next-hp7yft9g": spare.stem, "/media/stick": "."}

    def has_only_the_root_key():
        same([key.name for key in (ann.path / "keys").glob("*.key")], ["root.key"])
        check((guide.folder / "spare.key").exists(), "the spare key is lost")

    def open_a_room():
        guide.type('assay init --name "Inland Desk"', "olga")
        guide.ids["claim1"] = olga.add_claim("The lake is frozen.")
        olga.add_verdict("lake is frozen", "true", "We walked on it.")
        room = start(olga, "--http=127.0.0.1:0",
                     olga.configure("[network]", "allow = open", "open-at-room = yes"))
        # --yes answers the offer to trust the room's desks.
        guide.words["sync https://checks.example.org/"] = f"sync {room.url()} --yes"
        guide.words["https://checks.example.org/claim"] = f"{room.url()}claim"

    def has_the_rooms_check():
        check(ann.has_record(guide.ids["claim1"]), "the room was not copied")

    guide.follow(
        before={"Put the spare key away": name_the_spare_key,
                "Read another desk's room": open_a_room},
        after={"Put the spare key away": has_only_the_root_key,
               "Read another desk's room": has_the_rooms_check})


if __name__ == "__main__":
    main([the_page_works])
