# SPDX-License-Identifier: Apache-2.0
"""A visit is polite, and survives a website that is not."""

import email.utils
import gzip
import json
import re
import signal
import threading
import time

from driver import TIMEOUT_S, main, same
from integration.website.sites import DAY, HTML, NOW, Site, index, rss, with_follower


def the_loopback_needs_an_option(desk):
    site = desk.follow(Site(1, "feed"))
    desk.run("imports", "visit", desk.url, code=3)
    assert "add --allow-private" in desk.said, desk.said
    same(site.asked, [])
    desk.run("imports", "visit", "checks.csv ?", code=2)


def robots_txt_is_obeyed(desk):
    site = desk.follow(Site(0, "feed"))
    allowed = ["/a/open", "/b.pdf.html", "/tie", "/x/1"]
    barred = ["/a/1", "/b.pdf", "/%C3%A4", "/q?id=1", "/~t",
              "/r?u=https%3A%2F%2Fa", "/s?u=/a", "/t?u=%2Fz"]
    for path in allowed + barred:
        site.post(path)
    site.routes["/x/1"] = (302, {"Location": "/a/2"}, "")
    site.routes["/robots.txt"] = (
        "\ufeffUser-agent: *\nDisallow: /\n\nUser-agent: other\n"
        "user-agent: Assay/1 # us\nDisallow: /a/\nAllow: /a/open\r\n"
        "Disallow: /*.pdf$\nDisallow: /ä\nDisallow: /tie\nAllow: /tie\n"
        "Disallow: /r?u=https://a\nDisallow: /s?u=%2Fa\nDisallow: /*%2Fz\n"
        "Disallow:\nUser-agent: assayer\nDisallow: /b\n"
        "User-agent: assay\nDisallow: /*?id=\nDisallow: /%7et")
    desk.visit(problem="robots", new=3)
    same(sorted(set(site.asked) & {*allowed, *barred, "/a/2"}), allowed)
    desk.follow(site, "/a/")
    desk.visit(code=3, problem="robots", requests=1)
    site.routes["/robots.txt"] = (500, {}, "")
    desk.visit(code=4, problem="http-status", requests=1)


def another_host_gets_a_request_a_second(desk):
    site = Site()
    desk.env.update(ASSAY_PROXY=site.url, no_proxy="")
    site.url = "http://www.harbor.example"
    site.post("/1")
    site.routes["/map"] = site.dated
    desk.follow(site)
    desk.url = "http://harbor.example/map"
    began = time.monotonic()
    desk.visit(new=1)
    same(site.asked, ["/robots.txt", "/map", "/robots.txt", "/1"])
    # The server may note a request late, so count from the step before it.
    assert site.times[1] - began > 0.9
    assert site.times[3] - site.times[1] > 0.9


def a_crawl_delay_outlasts_the_visit(desk):
    site = desk.follow(Site(2, "feed"))
    site.routes["/robots.txt"] = "User-agent: *\nCrawl-delay: 3600"
    desk.visit(requests=2, has_more=True)
    desk.visit(requests=1)
    for hours in range(1, 6):
        desk.clock.set(hours * 3700)
        report = desk.visit(requests=2)
    same(report["pending"], 2)


def retry_after_outlasts_the_visit(desk):
    for status, value in (429, "7200"), (503, email.utils.formatdate(
            NOW + 7200, usegmt=True)):
        desk.clock.set(0)
        site = desk.follow(Site(3, "feed"))
        site.routes["/checks/1"] = (status, {"Retry-After": value}, "")
        assert desk.visit(code=4, problem="wait", pending=1)["wait_until"]
        del site.routes["/checks/1"]
        desk.clock.set(3600)
        desk.visit(code=4, problem="wait", requests=0)
        desk.clock.set(7300)
        desk.visit(pending=3, wait_until=None)


def a_site_that_is_down_loses_nothing(desk):
    site = desk.follow(Site(20, "feed"))
    desk.visit(pending=10)
    site.routes.update(dict.fromkeys(site.posts, (500, HTML, "")))
    first = desk.visit(code=4, problem="http-status", read=5, pending=10)
    site.shutdown()
    site.server_close()
    second = desk.visit(code=4, problem="unreachable", pending=10, gone=0)
    assert "could not be fetched" in desk.said, desk.said
    assert second["wait_until"] > first["wait_until"]


def a_site_that_refuses_all_articles_fails_until_it_gives_them(desk):
    agents = []

    def firewall(request):
        agents.append(request.headers["User-Agent"])
        return 403, HTML, "Blocked"

    for count, was_read in (1, False), (7, False), (3, True):
        site = desk.follow(Site(count, "feed"))
        if was_read:
            desk.visit(new=count)
        site.article = firewall
        for _ in range(5):
            report = desk.visit(code=4, problem="http-status", has_failed=True)
            assert f'allow the user agent "{agents[-1]}"' in report["sentence"], report
        same(report["read"], 1)
        del site.article
        desk.visit(pending=count, wait_until=None)
    site.routes["/robots.txt"] = "User-agent: *\nDisallow: /checks/"
    for _ in range(3):
        desk.visit(code=4, problem="robots")
    del site.routes["/robots.txt"]
    desk.visit(has_failed=False)
    desk.visit(read=3)


def one_refused_article_is_no_failure(desk):
    site = desk.follow(Site(2, "feed"))
    site.routes["/checks/1"] = 403, HTML, "For members"
    for problem in "http-status", "http-status", None:
        desk.visit(problem=problem, has_failed=False, pending=1)


def a_site_without_lists_is_explained(desk):
    desk.follow(Site(2))
    desk.visit(code=3, problem="no-articles")
    assert "No feed or sitemap" in desk.said, desk.said
    desk.site.routes["/rss.xml"] = desk.site.feed
    desk.visit(new=2)


def loops_end(desk):
    site = desk.follow(Site(2, "feed"))
    site.routes["/checks/0"] = (302, {"Location": "/checks/0"}, "")
    desk.visit(problem="loop", new=1)
    for below in (lambda path: "/sitemap.xml", lambda path: path + "x",
                  lambda path: "/sitemap.xml" if path == "/b" else "/b"):
        site = desk.follow(Site())
        site.article = lambda request: (
            index([(site.url + below(request.path), None)])
            if request.path.startswith(("/sitemap.xml", "/b"))
            else (404, {}, ""))
        assert desk.visit(code=3, problem="loop")["requests"] < 15
    site = desk.follow(Site(2), "/news")
    site.routes["/news"] = lambda _: rss(
        site.newest("at"), f'<link rel="next" href="?p={len(site.asked)}"/>')
    assert desk.visit("--archive", problem="loop", new=2)["requests"] < 15


def bombs_are_refused(desk):
    zeros = gzip.compress(bytes(1 << 20)) * 2000
    laughs = "".join(f'<!ENTITY a{n + 1} "{f"&a{n};" * 10}">' for n in range(12))
    for bomb in (zeros, (200, {"Content-Encoding": "gzip"}, zeros),
                 f'<!DOCTYPE rss [<!ENTITY a0 "ha">{laughs}]><rss>&a12;</rss>',
                 "<rss>" + "<a>" * 1000, '<rss a="' + "a" * (3 << 20),
                 "<rss>" + "".join(f"<a{n}/>" for n in range(5000))):
        site = desk.follow(Site(1, "feed"))
        site.routes["/news"] = bomb
        desk.visit(code=3, problem="too-large")
    site.routes["/news"] = site.feed(None)[:-5]
    site.routes["/checks/0"] = (200, {"Content-Encoding": "gzip"}, zeros)
    desk.visit(code=3, problem="malformed", known=1, pending=0)
    same(desk.files("captures"), [])


def a_change_of_all_articles_is_named(desk):
    site = desk.follow(Site(110, "dated"))
    desk.visit("--archive", new=110)
    desk.settle()
    for path in site.posts:
        site.post(path)
    assert desk.visit(changed=0)["read"] <= 45
    for path in site.posts:
        site.post(path, "True", NOW + DAY)
    desk.visit(problem="many-changed", changed=110)
    desk.visit(problem="many-changed", changed=0)
    desk.settle()
    desk.visit()


def stall(site, path):
    """Returns an event for the request's arrival, and one that ends it."""
    arrived, released = threading.Event(), threading.Event()

    def answer(request):
        del site.routes[path]
        arrived.set()
        released.wait(TIMEOUT_S)
        return site.article(request)

    site.routes[path] = answer
    return arrived, released


def a_running_visit_blocks_nobody(desk):
    for number in signal.SIGINT, signal.SIGKILL:
        site = desk.follow(Site(5, "feed"))
        arrived, released = stall(site, "/checks/2")
        first = desk.spawn(*desk.words())
        assert arrived.wait(TIMEOUT_S)
        desk.visit(was_busy=True, is_visiting=True, requests=0)
        same(desk.settle(), ["/checks/4", "/checks/3"])
        first.send_signal(number)
        first.communicate()
        same(first.returncode, -number)
        released.set()
        desk.visit(new=3, pending=3, is_visiting=False)


def a_slow_site_ends_with_the_visit(desk):
    site = desk.follow(Site())

    def outlast_the_visit(request):
        desk.clock.skip(25)
        request.rfile.read()  # Until the visit hangs up.
        return ""

    site.routes["/robots.txt"] = outlast_the_visit
    report = desk.visit("--seconds=25", code=4, problem="slow")
    # Without the option, a request would get 30 seconds.
    assert int(re.search(r"within (\d+) seconds", str(report))[1]) <= 27, report


def damaged_state_is_made_again(desk):
    desk.follow(Site(2, "feed"))
    desk.visit(new=2)
    desk.files("captures")[0].unlink()
    same(len(desk.pending()), 1)
    desk.visit(pending=2)
    next(desk.path.glob("websites/*/state.db")).write_bytes(b"x" * 5000)
    desk.visit(new=2)
    same(json.loads(desk.run("--json", "stats"))["records"], 1)


main(with_follower([the_loopback_needs_an_option, robots_txt_is_obeyed,
                    another_host_gets_a_request_a_second,
                    a_crawl_delay_outlasts_the_visit, retry_after_outlasts_the_visit,
                    a_site_that_is_down_loses_nothing, a_site_without_lists_is_explained,
                    a_site_that_refuses_all_articles_fails_until_it_gives_them,
                    one_refused_article_is_no_failure,
                    loops_end, bombs_are_refused, a_change_of_all_articles_is_named,
                    a_running_visit_blocks_nobody, a_slow_site_ends_with_the_visit,
                    damaged_state_is_made_again]))
