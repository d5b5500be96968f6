# SPDX-License-Identifier: Apache-2.0
"""Stand-ins of the services on the loopback, with their redirects and limits.

They follow the services' code and their users' reports, as read in December 2026. No live service
was tried. Each is a function of a request, and gives a page, JSON, a status, or all of
(status, body, fields).
"""

import http.server
import json
import re
import threading
import time
import urllib.parse

from integration.threads.samples import TIME, discourse

SHELL = "<!doctype html><div id=app></div><script>start()</script>"


class Site:
    """Serves answer(request). A request has its path, its headers and its site."""

    def __init__(self, answer):
        site = self
        self.asked = []
        self.statuses = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.path, self.site = urllib.parse.unquote(self.path), site
                site.asked.append(self.path)
                given = answer(self)
                if not isinstance(given, tuple):
                    given = (given, "", {}) if isinstance(given, int) else (200, given, {})
                status, body, fields = given
                body = (body if isinstance(body, str) else json.dumps(body)).encode()
                kind = "text/html" if body[:1] == b"<" else "application/json"
                site.statuses.append(status)
                self.send_response(status)
                for field in {"Content-Type": kind, "Content-Length": len(body), **fields}.items():
                    self.send_header(*field)
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.host = f"127.0.0.1:{server.server_port}"
        self.url = f"http://{self.host}"


def redirect(address):
    return 302, "", {"Location": address}


def forum(total, translates=False):
    """Discourse, with the topic /t/ferry/7.

    It takes 50 requests in 10 seconds (config/discourse_defaults.conf, July 2026). It may send
    translations (discourse/discourse pull request 32618, May 2025) unless a cookie objects
    (lib/content_localization.rb).
    """
    times = []

    def answer(request):
        times.append(time.monotonic())
        if len(times) > 50 and times[-1] - times[-51] < 10:
            return 429, "", {"Retry-After": 10}
        if request.path == "/t/7":
            return redirect("/t/ferry/7")
        if request.path.startswith("/t/7/posts.json"):
            topic = discourse(int(id) - 100 for id in re.findall(r"=(\d+)", request.path))
        else:
            topic = discourse(range(1, min(total, 20) + 1), total)
        if translates and "automatically_translate=false" not in request.headers.get("Cookie", ""):
            for post in topic["post_stream"]["posts"]:
                post.update(cooked="<p>Die Fähre ist spät.</p>", is_localized=True)
        if ".json" in request.path:
            return topic
        if not translates:
            return SHELL
        preloaded = json.dumps({"topic_7": json.dumps(topic)})
        return f'<p class=topic-body><script type=application/json id=data-preloaded>{preloaded}</script>'

    return answer


def bluesky(total):
    """A chain of posts from /profile/ann.example/post/1 on.

    An answer has ten levels, whatever is asked (bluesky-social/atproto issue 3147, November 2024).
    """
    def node(number, depth):
        post = {"uri": f"at://did:web:ann.example/app.bsky.feed.post/{number}",
                "author": {"handle": "ann.example"}, "replyCount": int(number < total),
                "record": {"text": f"Point {number}.", "createdAt": TIME}}
        if depth == 10:
            return {"post": post}
        return {"post": post, "replies": [node(number + 1, depth + 1)] if number < total else []}

    def answer(request):
        if not request.path.startswith("/xrpc/app.bsky.feed.getPostThread"):
            return SHELL
        return {"thread": node(int(re.search(r"post/(\d+)", request.path)[1]), 0)}

    return answer


def mastodon(parents, account="ann", private=(), suspended=()):
    """parents maps the id of each status to that of its parent.

    Strangers get 60 replies and 20 levels of a context (the controller of the API's contexts), and
    are sent from a remote post's address to a page that asks whether to leave
    (WebAppControllerConcern). Private statuses and those of suspended accounts are removed after
    that cut (Status::ThreadingConcern). Only the latter count as replies here.
    """
    def children(id):
        return [child for child, parent in parents.items() if parent == id]

    def below(id, depth):
        return [found for child in children(id) if depth < 20
                for found in (child, *below(child, depth + 1))]

    def status(id):
        return {"id": id, "in_reply_to_id": parents[id], "account": {"acct": account},
                "created_at": TIME, "replies_count": len(set(children(id)) - set(private)),
                "url": f"https://far.example/@ann/{id}", "content": f"<p>Point {id}.</p>"}

    def answer(request):
        if found := re.fullmatch(r"/api/v1/statuses/(\w+)(/context)?", request.path):
            replies = [status(id) for id in below(found[1], 0)[:60]
                       if id not in (*private, *suspended)]
            return {"ancestors": [], "descendants": replies} if found[2] else status(found[1])
        if found := re.fullmatch(r"/@\w+@[\w.]+/(\w+)", request.path):
            return redirect(f"/redirect/statuses/{found[1]}")
        if request.path.startswith("/redirect/"):
            return '<h1>You are leaving.</h1><a href="https://far.example/@ann/9">Go on</a>'
        return SHELL

    return answer


def reddit(request):
    """Strangers get no JSON (yt-dlp/yt-dlp pull request 16839, May 2026), and a challenge in place
    of the page (its issue 16877, June 2026). A share link redirects to the thread."""
    if "/s/" in request.path:
        return redirect("/r/port/comments/a1/ferry/")
    if ".json" in request.path:
        return 403, SHELL, {}
    return "<p>Bitte warten Sie, während wir Ihren Browser prüfen.</p><form hidden></form>"
