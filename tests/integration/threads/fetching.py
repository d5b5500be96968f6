# SPDX-License-Identifier: Apache-2.0
"""Threads at an address, from stand-ins of the services on the loopback."""

import http.server
import json
import re
import threading

from driver import check, files_with, main, new_desk, same
from integration.threads.samples import BOB, discourse, sample

EMPTY = "<!doctype html><div id=app></div><script>start()</script>"


def serve(answer):
    """answer(path) gives a page, JSON or a status. Returns the site's address."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            given = answer(self.path)
            body = (given if isinstance(given, str) else json.dumps(given)).encode()
            self.send_response(given if isinstance(given, int) else 200)
            self.send_header("Content-Type", "text/html" if body[:1] == b"<" else "application/json")
            self.send_header("Content-Length", len(body))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


def forum(path):
    if path.startswith("/t/7/posts.json"):
        return discourse(int(id) - 100 for id in re.findall(r"=(\d+)", path))
    return discourse(range(1, 21), 65) if path == "/t/7.json" else EMPTY


def fetch(desk, url):
    return desk.json("thread", url, "--allow-private")


def all_pages_are_fetched_and_kept(folder, start):
    desk, url = new_desk(folder), serve(forum) + "/t/ferry/7"
    desk.refuses("--allow-private", "thread", url, code=3)
    thread = fetch(desk, url)
    same((len(thread["posts"]), thread["missing_count"], thread["problem"]), (65, 0, None))
    same(desk.json("thread", desk.run("capture", url, "--allow-private"))["posts"], thread["posts"])
    claim = desk.run("claim", "add", "--text", "Late.", "--url", f"{url}/64?u=x", "--quote", "Thanks")
    same(desk.json("chain", claim)["claim"]["speaker"], "user64")
    check(files_with(desk.export("export", claim), "Ferry 65"), "the answers stay behind")


def each_service_is_asked_in_its_way(folder, start):
    desk = new_desk(folder)
    ann, bob = json.loads(sample("mastodon.json"))["descendants"]
    more = {"kind": "t1", "data": {"id": "d4", "parent_id": "t1_b2", "author": "di", "body": "*Hm*"}}
    pages = {
        "/api/v1/statuses/2": bob, "/api/v1/statuses/2/context": {"ancestors": [ann]},
        "/xrpc/app.bsky.feed.getPostThread": sample("bluesky.json"),
        "/r/port/comments/a1/ferry/": 403, "/r/port/comments/a1/ferry.json": sample("reddit.json"),
        "/api/morechildren.json": {"json": {"data": {"things": [more]}}},
        **{f"/v0/item/{item['id']}.json": item for item in json.loads(sample("firebase.json"))}}
    site = serve(lambda path: pages.get(path.split("?")[0], EMPTY))
    for path in ("/@bob/2", "/profile/ann.example/post/1", "/v0/item/1.json",
                 "/r/port/comments/a1/ferry/"):
        thread = fetch(desk, site + path)
        same((path, thread["posts"][1]["text"], thread["problem"]), (path, BOB, None))
    same((thread["posts"][2]["text"], thread["missing_count"]), ("Hm", 0))


def refusals_are_named(folder, start):
    desk = new_desk(folder)
    for given, words in ((429, "too many requests"), (403, "login"), (404, "deleted"),
                         ("<form>Sign in <input type=password></form>", "login")):
        desk.refuses(words, "thread", serve(lambda _: given) + "/t/ferry/7", "--allow-private", code=3)
    refused = []
    url = serve(lambda path: (refused.append(path) or 429) if "posts" in path else forum(path))
    thread = fetch(desk, url + "/t/ferry/7")
    same((len(thread["posts"]), thread["missing_count"], len(refused)), (20, 45, 1))
    check("429" in thread["problem"], thread["problem"])
    said = desk.attempt("capture", url + "/t/ferry/7", "--allow-private").stderr
    check("429" in said and "45 more" in said, said)


def endless_paging_ends(folder, start):
    desk = new_desk(folder)

    def page(path, step):
        number = int(path.split("=")[-1]) + step
        return (sample("hn.html").replace("item?id=2", f"item?id={number}") +
                f'<a class="morelink" href="item?id=1&amp;p={number}">More</a>')

    for step, words in ((0, "no new posts"), (1, "don't end")):
        problem = fetch(desk, serve(lambda path: page(path, step)) + "/item?id=1&p=2")["problem"]
        check(words in problem, problem)


main([all_pages_are_fetched_and_kept, each_service_is_asked_in_its_way, refusals_are_named,
      endless_paging_ends])
