# SPDX-License-Identifier: Apache-2.0
"""A signed post keeps its origin, and readers are told where that matters."""

import json

from driver import check, main, new_desk, same
from driver.web import Web, answer
from integration.threads.samples import ANN, FOLDER, discourse, sample

LATER = "2026-09-01T10:00:00Z"
NOTHING = {"served_by": None, "first_seen": None, "edited_at": None, "is_edited": False,
           "is_translated": False, "is_forwarded": False, "attachment_count": 0}


def quote(desk, thread, words=ANN):
    return desk.run("claim", "add", "--text", "It sank.", "--capture", thread, "--quote", words)


def origin_of(desk, claim):
    return desk.json("chain", claim)["claim"]["places"][0]["archived"]["origin"]


def check_told(desk, node, claim, in_text, on_page):
    """Signing, which has just happened, tells the same as the chain."""
    texts = [desk.said, desk.run("chain", claim, "--brief"), desk.run("chain", claim, "--full"),
             desk.run("verify", desk.export("prove", claim))]
    for text in texts:
        check(in_text in " ".join(text.split()), f"no {in_text!r}: {text}")
    page = node.request(f"/claim/{claim}/").data.decode()
    check(on_page in page, f"no {on_page!r}: {page}")


def skeet(seen):
    thread = json.loads(sample("bluesky.json"))
    thread["thread"]["post"]["indexedAt"] = seen
    return thread


def an_edited_message_says_only_that(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    chat = desk.run("capture", FOLDER / "whatsapp.txt")
    claim = quote(desk, chat, "never sank, says the café")
    check_told(desk, node, claim, "post was edited", "The post was edited.")
    same(origin_of(desk, claim), NOTHING | {"is_edited": True})
    same(origin_of(desk, quote(desk, chat)), None)
    claim = desk.run("blackout", claim, "--words", "café", "--yes").split()[0]
    same(origin_of(desk, claim), NOTHING | {"is_edited": True})
    desk.run("source", "add", claim, "--stance", "context", "--capture", chat, "--quote", "never")
    same(desk.run("chain", claim, "--brief").count("edited"), 2)


def a_copy_is_reused_only_with_its_origin(folder, _):
    desk = new_desk(folder)
    chat = desk.run("capture", desk.write("chat.txt", sample("whatsapp.txt").replace("It sank", "It never sank")))
    claims = [desk.run("claim", "add", "--text", "It sank.", "--capture", chat, "--quote", "never sank",
                       "--speaker", name) for name in ("ann", "bob")]
    same([origin_of(desk, claim) for claim in claims], [None, NOTHING | {"is_edited": True}])


def the_serving_host_is_named(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    status = json.loads(sample("mastodon.json"))["descendants"][0] | {"account": {"acct": "ann@social.example"}}
    site = Web({"/@ann/1": answer(b"<!doctype html><p>Loading", Content_Type="text/html"),
                "/api/v1/statuses/1": answer(json.dumps(status).encode()),
                "/api/v1/statuses/1/context": answer(b'{"ancestors": [], "descendants": []}')})
    url, host = site.url("/@ann/1"), f"{site.host}:{site.port}"
    claim = quote(desk, desk.run("capture", url, "--allow-private"))
    check_told(desk, node, claim, f"served by {host}", f"came from <bdi>{host}")
    typed = desk.run("capture", FOLDER / "mastodon.json", "--url", url)
    same(origin_of(desk, quote(desk, typed)), None)


def a_backdated_post_is_told(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    claim = quote(desk, desk.write("a.json", json.dumps(skeet(LATER))))
    check_told(desk, node, claim, "first seen by the service on 1 September 2026", "first saw the post")
    same(origin_of(desk, claim), NOTHING | {"first_seen": LATER})
    claim = quote(desk, desk.write("a.json", json.dumps(skeet("2026-03-15T09:11:00Z"))))
    check("first seen" not in desk.run("chain", claim), "one day is told")


def edits_and_attachments_are_told(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    thread = json.loads(sample("mastodon.json"))
    thread["descendants"][0] |= {"edited_at": LATER, "media_attachments": [{"id": "5"}, {"id": "6"}]}
    file = desk.write("a.json", json.dumps(thread))
    capture = desk.run("capture", file)
    check("2 attachments were left out" in desk.said, desk.said)
    check_told(desk, node, quote(desk, capture), "edited on 1 September 2026, saved without its 2 attachments",
               "Attachments that were left out: 2.")
    thread["descendants"][0]["visibility"] = "direct"
    same(origin_of(desk, quote(desk, desk.write("a.json", json.dumps(thread)))),
         NOTHING | {"is_edited": True, "attachment_count": 2})


def translations_and_forwards_are_told(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--http", "127.0.0.1:0")
    topic, chat = discourse([1]), json.loads(sample("telegram.json"))
    topic["post_stream"]["posts"][0]["is_localized"] = True
    claim = quote(desk, desk.write("a.json", json.dumps(topic)), "Ferry 1 is late.")
    check_told(desk, node, claim, "translated by the service", "the service’s translation")
    chat["messages"][1]["forwarded_from"] = "Cyd"
    claim = quote(desk, desk.write("a.json", json.dumps(chat)))
    check_told(desk, node, claim, "post was forwarded", "The post was forwarded")
    check("Cyd" not in desk.run("--json", "chain", claim), "the origin's name went out")


main([an_edited_message_says_only_that, a_copy_is_reused_only_with_its_origin,
      the_serving_host_is_named, a_backdated_post_is_told, edits_and_attachments_are_told,
      translations_and_forwards_are_told])
