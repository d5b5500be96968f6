# SPDX-License-Identifier: Apache-2.0
"""Chats and posts that a release has quoted."""

from driver import Scene, check, found_in, main, same
from integration.threads.chats import SECRET


def an_old_draft_takes_no_chat_along(folder, _):
    """0.2.0 has drafted a claim whose place is the whole chat of chats.py."""
    scene = Scene(folder, "9f9045c/threads", "draft")
    desk, claim = scene.ledger(), scene.claim
    same(found_in(desk, {SECRET}), {SECRET})
    for command in (("publish", claim), ("claim", "correct", claim, "--text", "It sank twice.", "--publish"),
                    ("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--publish")):
        desk.refuses("a private chat", *command, code=3)
        same(found_in(desk.export(), {SECRET}), set())


def old_passages_end_with_their_post(folder, start):
    """0.2.0 has published checks that quote the samples whatsapp.txt and telegram.html."""
    scene = Scene(folder, "9f9045c/threads", "passages")
    desk = scene.ledger()
    node = start(desk, "--http", "127.0.0.1:0")
    for claim in scene.claims:
        page, proof = (node.request(path).data
                       for path in (f"/claim/{claim}/", f"/api/v1/claims/{claim}/proof"))
        check(b"40 years old" in page and b"sank twice" in page, "no quote, or no passage")
        for words in (b"- ann", b">ann<", b"ann\n", b"never sank"):
            check(words not in page + proof, words)
        desk.run("verify", desk.write("proof", proof))


def an_old_copy_of_a_post_for_signed_in_readers_keeps_its_quote(folder, start):
    """0.4.0 has quoted a part of such a post, and was told to release its thread."""
    scene = Scene(folder, "88bb042/threads", "signed_in")
    desk = scene.ledger()
    same(desk.json("chain", scene.claim)["claim"]["places"][0]["state"], "found")
    same(desk.json("thread", scene.thread)["posts"][0]["parts"][0]["degree"], "here")
    page = start(desk, "--http", "127.0.0.1:0").request(f"/thread/{scene.thread}/").data.decode()
    same(["never sank" in page, SECRET in page], [True, False])


main([an_old_draft_takes_no_chat_along, old_passages_end_with_their_post,
      an_old_copy_of_a_post_for_signed_in_readers_keeps_its_quote])
