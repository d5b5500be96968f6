# SPDX-License-Identifier: Apache-2.0
"""A website on the loopback, and a desk that follows it."""

import email.utils
import functools
import http.server
import json
import os
import subprocess
import sys
import threading
import time
import urllib.parse
import zlib

from driver import TIMEOUT_S, Clock, Ledger, json_form, same

DAY = 86400
NOW = int(time.time())
HTML = {"Content-Type": "text/html; charset=utf-8"}


def iso(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(seconds))


def sitemap(entries, root="urlset", entry="url"):
    """Each entry is an address and its time, or None."""
    return (f'<{root} xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">' +
            "".join(f"<{entry}><loc>{url}</loc>" +
                    (f"<lastmod>{iso(at)}+00:00</lastmod>" if at else "") +
                    f"</{entry}>" for url, at in entries) + f"</{root}>")


def index(entries):
    return sitemap(entries, "sitemapindex", "sitemap")


def rss(entries, more=""):
    return ('\n<?xml version="1.0"?><rss version="2.0"><channel>' + more +
            "".join(f"<item><title>A&nbsp;check</title><link>{url}</link>"
                    f"<pubDate>{email.utils.formatdate(at)}</pubDate></item>"
                    for url, at in entries) + "</channel></rss>")


def page(claim, body="", head="<html>"):
    """An article whose review has no address, date or language."""
    markup = json.dumps({"@type": "ClaimReview", "claimReviewed": claim,
                         "reviewRating": {"alternateName": "False"}})
    return 200, HTML, f'{head}<script type="application/ld+json">{markup}</script>{body}'


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        site = self.server
        site.asked.append(self.path)
        site.times.append(time.monotonic())
        answer = site.routes.get(self.path) or site.routes.get(
            self.path.split("?")[0]) or site.article
        answer = answer(self) if callable(answer) else answer
        status, head, body = answer if isinstance(answer, tuple) else (
            200, {}, answer)
        body = body.encode() if isinstance(body, str) else body
        if site.has_etags and status == 200:
            head = {**head, "ETag": f'"{zlib.crc32(body)}"'}
            if self.headers["If-None-Match"] == head["ETag"]:
                status, body = 304, b""
        site.statuses.append(status)
        self.send_response_only(status)
        for name, value in {"Date": self.date_time_string(), **head, "Content-Length": len(body)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def do_CONNECT(self):
        """As a proxy, it answers for every host itself."""
        self.send_response(200)
        self.end_headers()
        self.handle_one_request()

    def log_message(self, *_):
        pass


class Site(http.server.ThreadingHTTPServer):
    """Has count articles, one a day up to yesterday, and the lists named."""

    def __init__(self, count=0, *lists):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.asked, self.statuses, self.times = [], [], []
        self.has_etags = False
        self.behind_s = 0  # How far its clock is behind.
        self.posts = {}
        for number in range(count):
            self.post(f"/checks/{number}", at=NOW - (count - number) * DAY)
        self.routes = {"/": (200, HTML, "<html>" + "".join(
            self.LINKS.get(name, "") for name in lists))}
        for name in lists:
            self.routes[self.PATHS[name]] = getattr(self, name)
        threading.Thread(target=self.serve_forever, args=(0.01,),
                         daemon=True).start()

    LINKS = {
        "feed": '<link rel=alternate type=application/rss+xml href="/news">',
        "atom": '<link rel=alternate type=application/atom+xml href="/atom">',
        "api": '<link rel="https://api.w.org/" href="/wp-json/">'}
    PATHS = {"feed": "/news", "atom": "/atom", "api": "/wp-json/wp/v2/posts",
             "dated": "/sitemap.xml", "undated": "/sitemap.xml"}

    def handle_error(self, *_):
        """A visit hangs up on what is too large."""
        assert isinstance(sys.exc_info()[1], OSError), sys.exc_info()

    def post(self, path, rating="False", at=None):
        """Publishes or changes an article. Without a rating it is bare."""
        at = at or int(time.time()) - self.behind_s
        first = self.posts.get(path, {"published": at})["published"]
        self.posts[path] = {"rating": rating, "published": first, "at": at}

    def article(self, request):
        post = self.posts.get(request.path)
        if not post:
            return 404, HTML, "<html>Not found"
        markup = json.dumps({
            "@context": "https://schema.org", "@type": "ClaimReview",
            "claimReviewed": f"Ferry {request.path} is free of charge.",
            "url": self.url + request.path,
            "datePublished": iso(post["published"]) + "Z",
            "reviewRating": {"alternateName": post["rating"]}})
        advert = "" if self.has_etags else f"<!-- {len(self.asked)} -->"
        return 200, HTML, "<html><title>Ferries</title>" + advert + (
            f'<script type="application/ld+json">{markup}</script>'
            if post["rating"] else "")

    def newest(self, by):
        return sorted(((self.url + path, post[by])
                       for path, post in self.posts.items()),
                      key=lambda entry: -entry[1])

    def feed(self, _):
        return rss(self.newest("published")[:10])

    def atom(self, _):
        return ('<feed xmlns="http://www.w3.org/2005/Atom">' + "".join(
            f'<entry><link rel="replies" href="/no"/><link href="{url}"/>'
            f"<updated>{iso(at)}Z</updated></entry>"
            for url, at in self.newest("at")[:10]) + "</feed>")

    def dated(self, _):
        return sitemap(self.newest("at"))

    def undated(self, _):
        return sitemap((self.url + path, None) for path in self.posts)

    def api(self, request):
        query = dict(urllib.parse.parse_qsl(request.path.split("?")[1]))
        posts = self.newest("at") if query["orderby"] == "modified" else (
            self.newest("published")[::-1])
        first = (int(query.get("page", 1)) - 1) * 100
        return (400, {}, "{}") if first >= len(posts) else json.dumps(
            [{"link": url, "modified_gmt": iso(at)}
             for url, at in posts[first:first + 100]])


class SiteFollower(Ledger):
    """A desk that follows a Site, with a clock that can be set."""

    def __init__(self, folder):
        self.clock = Clock(folder)
        super().__init__(folder, "ledger", env=self.clock.env)
        if not self.path.exists():
            self.init().new_team("Harbor", key="ann")
        self.site = self.url = None

    def follow(self, site, path="/"):
        self.site, self.url = site, site.url + path
        return site

    def words(self, *more):
        return ["imports", "visit", self.url, "--allow-private", "--json", *more]

    def visit(self, *words, code=0, **wanted):
        """Compares the report, and the status, whose "changed" is left out."""
        self.site.asked.clear()
        self.site.statuses.clear()
        report = json.loads(self.run(*self.words(*words), code=code))
        report = {**report["website"], **report}
        wanted = {"problem": None, **wanted}
        assert {key: report[key] for key in wanted} == wanted, (wanted, report)
        return report

    def reader(self, *words):
        return subprocess.Popen(
            [os.environ["ASSAY_PENDING"], self.path, json_form.hex_of(self.team),
             self.url, *words], env=self.env, stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, text=True)

    def pending(self, *words):
        child = self.reader(*words)
        out = child.communicate(timeout=TIMEOUT_S)[0]
        same(child.returncode, 0)
        return [line.removeprefix(self.site.url) for line in out.split()]

    def settle(self):
        return self.pending("settle")

    def files(self, folder):
        return [path for path in (self.path / folder).rglob("*")
                if path.is_file()]


def with_follower(tests):
    """Adapts tests that take a SiteFollower to the driver's main()."""
    def adapt(test):
        return functools.wraps(test)(lambda folder, _: test(SiteFollower(folder)))

    return map(adapt, tests)
