# SPDX-License-Identifier: Apache-2.0
"""Quoted posts beside a released version."""

from driver import RELEASED, Ledger, check, found_in, main, new_desk, new_ledger, same
from integration.threads.chats import FORMS, QUOTE, SECRET
from integration.threads.samples import BOB, FOLDER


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


main([its_draft_takes_no_chat_along, it_accepts_quoted_posts, its_passages_end_with_their_post])
