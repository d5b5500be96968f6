# SPDX-License-Identifier: Apache-2.0
"""Quoted posts beside a released version."""

import json

from driver import RELEASED, Ledger, check, found_in, main, new_desk, new_ledger, same
from integration.threads.chats import FORMS, QUOTE, SECRET
from integration.threads.samples import BOB, FOLDER, SIGNED_IN, skeet


def add_check(desk, name, words):
    claim = desk.run("claim", "add", "--text", "It swims.", "--quote", words,
                     "--capture", desk.run("capture", *["--warc"] * (".warc" in name), FOLDER / name))
    desk.add_verdict(claim, "true", "It does.")
    return claim


def it_accepts_quoted_posts(folder, start):
    desk, old = new_desk(folder), new_ledger(folder, "old", RELEASED)
    node = start(desk, "--http", "127.0.0.1:0")
    for name in ("bluesky.warc", "whatsapp.txt"):
        claim = add_check(desk, name, BOB)
        if RELEASED.commit != "d3d3196":  # The first release has no proofs.
            old.run("verify", desk.export("prove", claim))
            proof = node.request(f"/api/v1/claims/{claim}/proof").data
            old.run("verify", desk.write("proof", proof))
        old.run("import", desk.export("export", "--all", "--captures"))
        same(old.json("chain", claim)["claim"]["places"][0]["state"], "found")


def its_passages_end_with_their_post(folder, start):
    old = new_desk(folder, programs=RELEASED)
    claims = [add_check(old, name, "40 years old") for name in ("whatsapp.txt", "telegram.html")]
    desk = Ledger(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    for claim in claims:
        page, proof = (node.request(path).data
                       for path in (f"/claim/{claim}/", f"/api/v1/claims/{claim}/proof"))
        check(b"40 years old" in page, "no quote")
        # From 0.3.0 on a chat is private, and readers get only the quoted words.
        same([b"sank twice" in page, b"sank twice" in page + proof], [RELEASED.is_before(0, 3)] * 2)
        for words in (b"- ann", b">ann<", b"ann\n", b"never sank"):
            check(words not in page + proof, words)
        desk.run("verify", desk.write("proof", proof))


def it_shows_only_the_quote_of_a_post_for_signed_in_readers(folder, start):
    if RELEASED.is_before(0, 4):
        return
    desk, old = new_desk(folder), new_desk(folder, "old", programs=RELEASED)
    file = desk.write("a.json", json.dumps({"thread": {"post": skeet(1, f"{BOB} {SECRET}", SIGNED_IN)}}))
    claim = desk.run("claim", "add", "--text", "It swims.", "--quote", BOB, "--capture", file)
    desk.add_verdict(claim, "true", "It does.")
    old.run("verify", desk.export("prove", claim))
    old.run("import", desk.export("export", "--all", "--captures"))
    old.run("room", "show", desk.json("chain", claim)["claim"]["record"]["speaker"]["team"])
    page = start(old, "--http", "127.0.0.1:0").request(f"/claim/{claim}/").data.decode()
    same(["never sank" in page, SECRET in page], [True, False])


def its_copy_of_such_a_post_keeps_its_quote(folder, start):
    if RELEASED.is_before(0, 4):
        return
    old = new_desk(folder, programs=RELEASED)
    card = {"external": {"uri": "https://news.example/", "title": "News"}}
    post = skeet(1, f"{BOB} {SECRET}", SIGNED_IN, embed=card)
    thread = old.run("capture", old.write("a.json", json.dumps(post)), "--url", "https://sky.example/1")
    claim = old.run("claim", "add", "--text", "It swims.", "--quote", BOB, "--capture", thread)
    old.add_verdict(claim, "true", "It does.")
    old.attempt("room", "release", thread)
    desk = Ledger(folder)
    same(desk.json("chain", claim)["claim"]["places"][0]["state"], "found")
    same(desk.json("thread", thread)["posts"][0]["parts"][0]["degree"], "here")
    page = start(desk, "--http", "127.0.0.1:0").request(f"/thread/{thread}/").data.decode()
    same(["never sank" in page, SECRET in page], [True, False])


def its_draft_takes_no_chat_along(folder, start):
    old = new_desk(folder, programs=RELEASED)
    if old.attempt("team", "profile", "--hold", "yes").returncode != 0:
        return  # The first release has no drafts.
    claim = old.run("claim", "add", "--text", "It sank.", "--quote", QUOTE,
                    "--capture", old.run("capture", old.write("a.txt", FORMS["telegram.txt"])))
    desk = Ledger(folder)
    if not RELEASED.is_before(0, 4):  # It knows the chat, and has saved the quote by itself.
        desk.run("publish", claim)
        same(found_in(desk.export(), {QUOTE, SECRET}), {QUOTE})
        return
    for command in (("publish", claim), ("claim", "correct", claim, "--text", "It sank twice.", "--publish"),
                    ("verdict", "add", claim, "--rating", "false", "--rationale", "No.", "--publish")):
        desk.refuses("a private chat", *command, code=3)


main([its_draft_takes_no_chat_along, it_accepts_quoted_posts, its_passages_end_with_their_post,
      it_shows_only_the_quote_of_a_post_for_signed_in_readers,
      its_copy_of_such_a_post_keeps_its_quote])
