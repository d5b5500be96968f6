# SPDX-License-Identifier: Apache-2.0
"""Addresses that 0.5.0 has signed with their senders, and pictures that its
black-outs have withheld."""

import os

from pictures_support import shown

from driver import Scene, check, main, new_desk, same
from driver.ledger import found_in
from integration.website.newsdesk import BRIDGE, frozen_newsdesk, review

ARCHIVE = "3eb75266/privacy"

# A short link, /t/ZM2, has led there with the code and the id 6800042 of its sender.
VIDEO = "http://clips.example/video"


def sheet(desk, code="SENDERCODE", reasons="It stays open."):
    shared = f"u_code={code}&user_id=68"
    return desk.write("checks.csv", "claim,rating,url,rationale,appearances,sources\n" + "".join(
        f"{claim},false,https://desk.example/{i}?{shared},{reasons},https://a.example/{i}?{shared},"
        f"https://b.example/{i}?{shared}\n"
        for i, claim in enumerate(["The pier closes.", "A ferry sank at night.", "Bread is rationed."])))


def signs_nothing(desk, file):
    before = os.path.getsize(desk.export())
    desk.run("import", file, "--yes")
    same(os.path.getsize(desk.export()), before)


def listed(desk):
    waiting = desk.json("inbox", code=(0, 1))["desks"][0]["waiting"]
    return {row["claim"] for row in waiting if row["kind"] == "sender"}


def a_new_import_leaves_senders_out(folder, _):
    desk = new_desk(folder)
    said = desk.run("import", sheet(desk), "--yes") + desk.said
    check("person who shared" in " ".join(said.split()), said)
    same([len(desk.claims()), found_in(desk.export(), ["SENDERCODE", "user_id"])], [3, set()])
    signs_nothing(desk, sheet(desk, "OTHERCODE"))
    same(listed(desk), set())


def an_old_import_is_not_doubled(folder, _):
    """0.5.0 has imported sheet()."""
    desk = Scene(folder, ARCHIVE, "sheet").ledger()
    signs_nothing(desk, sheet(desk))
    signs_nothing(desk, sheet(desk, "OTHERCODE"))
    desk.run("import", sheet(desk, reasons="It stays wide open."), "--yes", code=(0, 1))
    same([len(desk.claims()), len(desk.ids("sources"))], [3, 3 + 3 * 2])  # Each report has two versions.


def what_was_erased_stays_out(folder, _):
    """It has then erased one check, and a source of another."""
    desk = Scene(folder, ARCHIVE, "erased").ledger()
    signs_nothing(desk, sheet(desk))


def an_old_website_signs_nothing(folder, _):
    """0.5.0 has imported the article below, and erased the source b.example."""
    desk = frozen_newsdesk(Scene(folder, ARCHIVE, "website"))
    links = [f"https://{name}.example/v?u_code=SENDERCODE" for name in "abc"]
    desk.put("/bridge", review(BRIDGE, seen=links[:1]), links=links[1:], head="<!-- Built anew. -->")
    desk.rests()


def the_inbox_lists_published_senders(folder, _):
    """Of five checks, one each has a shared link as its place, as the address of its
    saved copy, in a source and in its reasons."""
    scene = Scene(folder, ARCHIVE, "published")
    desk, source, (placed, saved, cited, reasoned) = scene.ledger(), scene.source, scene.claims
    same([listed(desk), listed(desk)], [{placed, saved, cited, reasoned}] * 2)
    check("--words" in desk.run("inbox", code=(0, 1)), "no step")
    desk.run("retract", source, "--reason", "It names a reader.")
    same(listed(desk), {placed, saved, reasoned})
    for claim in (placed, saved, reasoned):
        desk.run("blackout", claim, "--words", "SENDERCODE", "--yes")
    same(listed(desk), set())


def a_black_out_takes_the_code_and_the_short_link_and_keeps_the_address(folder, _):
    """One claim's place is the saved short link, and one's a shared link."""
    scene = Scene(folder, ARCHIVE, "links")
    desk, claims = scene.ledger(), scene.claims
    copies = [desk.run("blackout", claim, "--words", "SENDERCODE", "--yes") for claim in claims]
    places = [desk.json("chain", copy)["claim"]["places"][0] for copy in copies]
    same([place["url"] or place["archived"]["url"] for place in places],
         [VIDEO, "https://a.example/p/1"])
    same(found_in(desk.export(), ["SENDERCODE", "6800042", "/t/ZM2"]), set())


def a_black_out_of_a_name_publishes_no_sender_and_keeps_a_clean_address(folder, _):
    """A claim has a copy of the short link's page, and as its address that link or a clean one."""
    for name, kept in ("short", VIDEO), ("clean", "https://news.example/video"):
        scene = Scene(folder, ARCHIVE, name)
        desk, claim = scene.ledger(), scene.claim
        [place] = desk.json("chain", desk.run("blackout", claim, "--words", "Zora Quill"))["claim"]["places"]
        same(place["url"] or place["archived"]["url"], kept)
        same(found_in(desk.export(), ["SENDERCODE", "6800042", "/t/ZM2"]), set())


def pictures_return_only_if_a_text_was_erased(folder, _):
    """Of two checks with a photo, one has lost words of a chat in two black-outs, and one
    a screenshot. The partner has imported both."""
    scene = Scene(folder, ARCHIVE, "pictures")
    desk, partner = scene.ledger(), scene.ledger("partner")
    for ledger in desk, partner:
        same([shown(ledger, scene.of_text), shown(ledger, scene.of_picture)], [{scene.photo}, set()])


main([pictures_return_only_if_a_text_was_erased,
      a_black_out_of_a_name_publishes_no_sender_and_keeps_a_clean_address,
      a_black_out_takes_the_code_and_the_short_link_and_keeps_the_address,
      a_new_import_leaves_senders_out, an_old_import_is_not_doubled, what_was_erased_stays_out,
      an_old_website_signs_nothing, the_inbox_lists_published_senders])
