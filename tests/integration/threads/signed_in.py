# SPDX-License-Identifier: Apache-2.0
"""Bluesky's posts for signed-in readers, and link cards."""

import json

from driver import check, main, new_desk, same
from integration.threads.samples import SIGNED_IN, sample, skeet
from integration.threads.standins import SHELL, Site

QUOTE, REST = "the ferry sank twice", "from our yellow house"
TEXT = f"I saw how {QUOTE}, {REST}."
OPEN = "It never sank. Ask the harbor master."
THREAD = {"thread": {"post": skeet(1, OPEN), "replies": [{"post": skeet(2, TEXT, SIGNED_IN)}]}}
TOLD = "readers will see only the words that you quote"


def posts_of(desk, document):
    return desk.json("thread", desk.write("a.json", json.dumps(document)))["posts"]


def add_check(desk, capture, words, *more):
    """Also gives what the checker was told."""
    claim = desk.run("claim", "add", "--text", "It sank.", "--capture", capture, "--quote", words, *more)
    said = " ".join(desk.said.split())
    desk.add_verdict(claim, "false", "It only listed.")
    return claim, said


def public_of(node, claim):
    return b"".join(node.request(path).data for path in (
        f"/claim/{claim}/", f"/api/v1/claims/{claim}.json", f"/api/v1/claims/{claim}/proof"))


def labels_are_read(folder, start):
    desk = new_desk(folder)
    negation = SIGNED_IN[0] | {"neg": True}
    own = skeet(1, TEXT)
    own["record"]["labels"] = {"values": [{"val": "!no-unauthenticated"}]}
    for post, expected in (
            (skeet(1, TEXT, SIGNED_IN), True), (skeet(1, TEXT, labels=SIGNED_IN), True), (own, True),
            (skeet(1, TEXT, [SIGNED_IN[0] | {"neg": False}]), True),
            (skeet(1, TEXT, [*SIGNED_IN, negation | {"src": "did:web:bob.example"}]), True),
            (skeet(1, TEXT, [*SIGNED_IN, negation]), False), (skeet(1, TEXT, [negation]), False),
            (skeet(1, TEXT, [{"val": "!warn"}]), False), (skeet(1, TEXT), False)):
        same((post, posts_of(desk, post)[0]["is_for_signed_in"]), (post, expected))


def readers_get_only_the_quote(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    url = Site(lambda asked: THREAD if "/xrpc/" in asked.path else SHELL).url + "/profile/ann.example/post/1"
    thread = desk.run("capture", url, "--allow-private")
    claim, said = add_check(desk, thread, QUOTE)
    check(TOLD in said, said)
    body = desk.json("chain", claim)["claim"]
    place, = body["places"]
    same((body["speaker"], place["state"], place["url"]), ("ann.example", "found", url[:-1] + "2"))
    same(desk.run("capture", "--text", place["capture"]), QUOTE)
    other, said = add_check(desk, thread, "It never sank.")
    check(TOLD not in said and b"harbor master" in public_of(node, other), "an open post is cut")
    public = public_of(node, claim) + node.request(f"/thread/{thread}/").data
    same([QUOTE.encode() in public, REST.encode() in public], [True, False])
    same([(part["text"], part["degree"]) for part in desk.json("thread", thread)["posts"][1]["parts"]][1],
         (QUOTE, "here"))
    desk.run("verify", desk.write("proof", node.request(f"/api/v1/claims/{claim}/proof").data))
    desk.run("room", "release", place["capture"])
    check(REST.encode() not in public_of(node, claim), "the release shows more")


def a_quote_of_the_file_has_no_context(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    claim, _ = add_check(desk, desk.write("a.json", json.dumps(THREAD)), QUOTE, "--in-source")
    public = public_of(node, claim)
    same([QUOTE.encode() in public, b"yellow" in public, b"I saw" in public], [True, False, False])


def such_a_thread_is_not_released(folder, start):
    desk = new_desk(folder)
    url = Site(lambda asked: THREAD if "/xrpc/" in asked.path else SHELL).url + "/profile/ann.example/post/1"
    captures = [desk.run("capture", url, "--allow-private")]
    captures += [word.rstrip(".") for word in desk.said.split() if word.startswith("capture1")]
    inner = skeet(2, TEXT, SIGNED_IN)
    inner["value"] = inner.pop("record")
    for embed in {"record": inner}, {"record": {"record": inner}, "media": {"images": []}}:
        captures.append(desk.run("capture", desk.write("a.json", json.dumps(skeet(1, OPEN, embed=embed)))))
    same(len(captures), 4)
    for capture in captures:
        desk.refuses("signed in", "room", "release", capture, code=3)
    desk.run("room", "release", desk.run("capture", desk.write("a.json", json.dumps(skeet(1, OPEN)))))


def a_card_is_not_the_authors_words(folder, start):
    desk = new_desk(folder)
    title, url = "Ferry sinks again", "https://news.example/ferry"
    card = {"external": {"uri": url, "title": title, "description": ""}}
    own = skeet(1, "")
    own["record"]["embed"] = card
    status = json.loads(sample("mastodon.json"))["descendants"][0] | {
        "content": "<p>Look.</p>", "card": {"url": url, "title": title}}
    for post, text in ((own, None), (skeet(1, "Look.", embed=card), "Look."), (status, "Look."),
                       (skeet(1, "Look.", embed={"media": card, "record": {}}), "Look.")):
        found, = posts_of(desk, post)
        same((found["text"], found["quoted"]), (text, f"{title}\n{url}"))
        desk.refuses("only quotes these words", "claim", "add", "--text", "It sank.", "--quote", title,
                     "--capture", desk.write("a.json", json.dumps(post)), code=3)


main([labels_are_read, readers_get_only_the_quote, a_quote_of_the_file_has_no_context,
      such_a_thread_is_not_released, a_card_is_not_the_authors_words])
