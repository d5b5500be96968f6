# SPDX-License-Identifier: Apache-2.0
"""A quote names its post, and what then becomes of the saved thread."""

import json

from driver import check, files_with, found_in, main, new_desk, new_ledger, same
from integration.threads.samples import ANN, BOB, FOLDER, QUOTED, TIME, discourse, sample

STORY = "https://news.ycombinator.com/item?id=1"
PAGE = "https://forum.example/t/ferry/7"


def quote(thread, words, *more):
    return "claim", "add", "--text", "Something is said.", "--capture", thread, "--quote", words, *more


def place_of(desk, claim):
    return desk.json("chain", claim)["claim"]["places"][0]


def public(desk, *words):
    return sorted(found_in(desk.export("export", "--all", "--captures"), words))


def is_here(desk, record):
    return desk.json("show", record)["body"] is not None


def a_quote_takes_its_post(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "hn.html", "--url", STORY)
    first = desk.run(*quote(thread, "it never sank"))
    claim = desk.json("chain", first)["claim"]
    place = claim["places"][0]
    same((claim["speaker"], claim["said"], place["url"], place["state"]),
         ("bob", TIME, STORY[:-1] + "2", "found"))
    same(desk.run("capture", "--text", place["capture"]), BOB)
    same([(it["relation"], it["id"]) for it in desk.json("show", place["capture"])["about"]],
         [("post-of", thread)])
    for url, is_likely in ((STORY + "#2", True), (STORY, False)):
        hit = desk.json("similar", url)["hits"][0]
        same((hit["id"], hit["is_likely"]), (first, is_likely))
    second = desk.attempt(*quote(thread, "says the café", "--speaker", "ann"))
    check("is by bob" in second.stderr, second.stderr)
    same(place_of(desk, second.stdout.strip())["capture"], place["capture"])
    better = desk.run("claim", "correct", first, "--capture", thread, "--quote", "sank twice")
    same(place_of(desk, better)["archived"]["author"], "ann")
    for raw in (["3 comments"], ["commtext c00", "--in-source"]):
        same(place_of(desk, desk.run(*quote(thread, *raw)))["capture"], thread)


def words_stay_in_their_own_mouth(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "reddit.json")
    desk.refuses("only quotes", *quote(thread, QUOTED), code=3)
    desk.refuses("across two posts", *quote(thread, f"{ANN} {BOB}"), code=3)
    desk.refuses("3 missing, 1 deleted", *quote(thread, "The bridge fell."), code=3)
    thread = desk.run("capture", desk.write("t.json", json.dumps(discourse((1, 2, 3)))), "--url", PAGE)
    desk.refuses("3 posts have", *quote(thread, "Thanks"), code=3)
    desk.refuses("in another one", *quote(thread, "Ferry 3", "--url", PAGE + "/2"), code=3)
    same(len(desk.ids("captures")), 2)
    same(place_of(desk, desk.run(*quote(thread, "Thanks", "--speaker", "user2")))["url"], PAGE + "/2")


def an_address_finds_the_saved_copy(folder, start):
    desk = new_desk(folder)
    add = "claim", "add", "--text", "It was dear.", "--url", "https://a.example/x?utm_a=1", "--quote"
    check("not checked" in desk.attempt(*add, "cost 26").stderr, "no warning")
    for cost in (26, 25):
        page = desk.run("capture", desk.write("a.txt", f"It cost {cost} million."),
                        "--url", "https://www.a.example/x/")
    desk.refuses("not in the saved copy", *add, "cost 26", "--capture", page, code=3)
    for words, reason in (("It cost 26 million", "[25]"), ("l", "2 times")):
        desk.refuses(reason, *add, words, code=3)
    desk.run(*add, "cost 25", "--page", "2")
    same(place_of(desk, desk.run(*add, "cost 25"))["capture"], page)
    same(place_of(desk, desk.run(*add, "spoken", "--moment", "5"))["capture"], None)


def a_chat_stays_in_the_desk(folder, start):
    desk = new_desk(folder)
    chat = desk.write("chat.txt", sample("whatsapp.txt").replace("bob", "+44 7700 900222"))
    thread = desk.run("capture", chat)
    claim = desk.run(*quote(thread, "It never sank", "--prefix", "safe."))
    desk.run(*quote(thread, "says the", "--in-source"))
    desk.run("source", "add", claim, "--stance", "context", "--capture", thread)
    cut = desk.write("cut.zip", (FOLDER / "whatsapp.zip").read_bytes()[:-30])
    desk.run("source", "add", claim, "--stance", "context", "--capture", desk.run("capture", cut))
    desk.load(captures=[{"key": "chat", "file": "chat.txt"}], claims=[
        {"text": "It sank.", "places": [{"capture": "chat", "quote": "sank twice"},
                                        {"capture": "chat"}]}])
    desk.run("prove", claim, "--folder", "-o", desk.folder / "court")
    for path in (desk.folder / "court", desk.export("export", claim)):
        same(files_with(path, "900222"), [])
    body = desk.json("chain", claim)["claim"]
    same((body["speaker"], body["said"]), (None, TIME[:10]))
    same(public(desk, "900222", "40 years", "café", "never sank", "sank twice"),
         ["never sank", "sank twice"])


def a_chat_needs_its_file(folder, start):
    desk = new_desk(folder)
    chat = desk.run("capture", FOLDER / "whatsapp.txt")
    for path in (desk.path / "captures").rglob("*"):
        if path.is_file():
            path.unlink()
    for holds in ("no", "yes"):
        desk.run("team", "profile", "--hold", holds)
        for command in (quote(chat, "never sank"), quote(chat, "")[:-2]):
            desk.refuses("not on this node", *command, code=3)


def a_manifest_quotes_posts(folder, start):
    desk = new_desk(folder)
    desk.write("t.json", sample("mastodon.json").replace('"bob"', '"<script>bob"'))
    place = {"capture": "t", "quote": BOB}
    claim = desk.load(captures=[{"key": "t", "file": "t.json"}], claims=[
        {"key": "c", "text": "It swims.", "places": [place],
         "sources": [{"stance": "supports", **place}]}])["c"]
    same((desk.json("chain", claim)["claim"]["speaker"], len(desk.ids("captures"))),
         ("<script>bob", 2))
    page = start(desk, "--http", "127.0.0.1:0").request(f"/claim/{claim}/").data.decode()
    check("&lt;script&gt;bob" in page and "<script>bob" not in page and "40 years" not in page, page)


def an_author_is_named_with_or_without_the_server(folder, _):
    desk = new_desk(folder)
    file, url = FOLDER / "mastodon.json", "https://social.example/@ann/1"
    done = desk.attempt(*quote(desk.run("capture", file, "--url", url), BOB, "--speaker", "bob"))
    check(done.returncode == 0 and "is by" not in done.stderr, done.stderr)


def a_thread_is_published_without_other_drafts(folder, start):
    desk = new_ledger(folder, "desk")
    desk.new_team("Desk")
    desk.run("team", "profile", "--hold", "yes")
    thread = desk.run("capture", FOLDER / "bluesky.json", "--url", PAGE)
    claims = [desk.run(*quote(thread, words)) for words in (ANN, BOB)]
    records = thread, *(place_of(desk, claim)["capture"] for claim in claims)
    same(public(desk, "40 years"), [])
    desk.run("publish", claims[0])
    same([desk.state(id)["is_waiting"] for id in records], [False, False, True])


def an_original_stays_in_the_desk(folder, start):
    desk = new_desk(folder).keep_files()
    desk.run("team", "profile", "--hold", "yes")
    thread = desk.run("capture", FOLDER / "bluesky.json", "--url", PAGE)
    for holds, words in (("no", "40 years"), ("yes", "never sank")):
        desk.run("team", "profile", "--hold", holds)
        claim = desk.run(*quote(thread, words))
    desk.run("source", "add", claim, "--stance", "context", "--capture", thread)
    desk.run("publish", claim)
    same(desk.json("chain", claim)["claim"]["speaker"], None)
    same(public(desk, "40 years", "twice", "never sank"), ["40 years", "never sank"])


def a_thread_goes_with_its_last_check(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "bluesky.json")
    claims = [desk.run(*quote(thread, words)) for words in (ANN, BOB)]
    node = start(desk, "--http", "127.0.0.1:0")
    for claim, status in zip(claims, (200, 404)):
        desk.run("hide", claim, "--reason", "Asked.")
        same(node.get(f"/thread/{thread}/")[0], status)
    for claim, stays in zip(claims, (True, False)):
        desk.run("retract", claim, "--all", "--erase", "--reason", "Asked.", "--yes")
        same(is_here(desk, thread), stays)


def posts_go_with_their_thread(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "bluesky.json")
    claim = desk.run(*quote(thread, "40 years"))
    node = start(desk, "--http", "127.0.0.1:0")
    check(b"sank twice" in node.request(f"/claim/{claim}/").data, "no passage")
    desk.run("hide", thread, "--reason", "Asked.")
    check(b"sank twice" not in node.request(f"/claim/{claim}/").data, "a hidden passage")
    desk.run("retract", thread, "--erase", "--reason", "Asked.", "--yes")
    same(files_with(desk.path / "captures", "sank twice"), [])


def a_hidden_post_is_not_shown_in_its_thread(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "bluesky.json")
    claims = [desk.run(*quote(thread, words)) for words in (ANN, "says the")]
    desk.run("room", "release", thread)
    node = start(desk, "--http", "127.0.0.1:0")
    paths = f"/thread/{thread}/", f"/saved/{thread}/"
    same([b"never sank" in node.request(path).data for path in paths], [True, True])
    desk.run("hide", place_of(desk, claims[1])["capture"], "--reason", "Asked.")
    same([b"never sank" in node.request(path).data for path in paths], [False, False])


def a_withdrawn_thread_gets_no_new_post(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "bluesky.json")
    desk.run("retract", thread, "--reason", "Forged.", "--yes")
    same(place_of(desk, desk.run(*quote(thread, "40 years")))["capture"], thread)


def a_thread_travels_with_its_check(folder, start):
    desk = new_desk(folder)
    claim = desk.run(*quote(desk.run("capture", FOLDER / "bluesky.json"), "40 years"))
    desk.run("prove", claim, "--folder", "-o", desk.folder / "court")
    for path in (desk.folder / "court", desk.export("export", claim)):
        check(files_with(path, "never sank"), path)


def a_blackout_reaches_the_thread(folder, start):
    desk = new_desk(folder)
    thread = desk.run("capture", FOLDER / "bluesky.json")
    desk.run("blackout", desk.run(*quote(thread, BOB)), "--words", "café", "--yes")
    same((is_here(desk, thread), public(desk, "café", "u00e9", "never sank")),
         (False, ["never sank"]))


main([a_quote_takes_its_post, words_stay_in_their_own_mouth, an_address_finds_the_saved_copy,
      a_chat_stays_in_the_desk, a_manifest_quotes_posts, a_thread_is_published_without_other_drafts,
      a_thread_goes_with_its_last_check, posts_go_with_their_thread, a_thread_travels_with_its_check,
      a_hidden_post_is_not_shown_in_its_thread, a_withdrawn_thread_gets_no_new_post, a_chat_needs_its_file,
      an_author_is_named_with_or_without_the_server,
      an_original_stays_in_the_desk, a_blackout_reaches_the_thread])
