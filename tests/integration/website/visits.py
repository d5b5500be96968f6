# SPDX-License-Identifier: Apache-2.0
"""What a visit finds, and how it notices changes."""

import gzip
import json

from driver import main, same
from integration.website.sites import (DAY, HTML, NOW, Site, index, iso, rss, sitemap,
                                       with_follower)


def checks(numbers):
    return [f"/checks/{number}" for number in numbers]


def new_and_changed_articles_are_pending(desk):
    site = desk.follow(Site(15, "feed", "undated"))
    desk.visit(new=10, known=15, unread=5, has_more=False)
    same(desk.settle(), checks(range(14, 4, -1)))
    same(desk.files("captures"), [])
    site.post("/checks/new")
    site.post("/checks/5", "True")
    desk.visit(new=1, changed=1)
    same(desk.settle(), ["/checks/new", "/checks/5"])
    desk.visit("--archive", new=5, changed=0, unread=0)
    same(json.loads(desk.run("--json", "check"))["unlisted"], [])


def a_silent_change_is_found_in_turn(desk):
    site = desk.follow(Site(70, "feed", "undated"))
    desk.visit("--archive", new=70)
    desk.settle()
    for path in checks([0, 30]):
        site.post(path, "True")
    for _ in range(3):
        assert 30 <= desk.visit()["read"] <= 45
    same(desk.pending(), checks([30, 0]))


def a_list_tells_of_a_change_at_any_age(desk):
    for lists in ["feed", "api"], ["dated"], ["atom", "undated"]:
        site = desk.follow(Site(120, *lists))
        desk.visit(new=30 if lists == ["dated"] else 10)
        desk.settle()
        site.post("/checks/3", "True")
        desk.visit(new=1, changed=0)
        same(desk.pending(), ["/checks/3"])


def lists_that_differ_report_no_change(desk):
    site = desk.follow(Site(60, "feed", "atom", "dated"))
    site.routes["/robots.txt"] = "Sitemap: /sitemap.xml\nSitemap: /second"
    site.routes["/second"] = sitemap(
        (url, at - DAY) for url, at in site.newest("at"))
    desk.visit(read=10)
    desk.visit(read=10, unread=50)
    site.routes["/atom"] = site.atom(None).replace("</entry>", "!</entry>")
    site.post("/checks/3", "True")
    desk.visit(new=1, unread=49)


def wordpress_gives_its_archive_and_own_types(desk):
    site = desk.follow(Site(0, "api"))
    for number in range(205):
        site.post(f"/{number}", None, NOW - (300 - number) * DAY)
    site.routes["/wp-json/wp/v2/types"] = json.dumps(
        {name: {"rest_base": name + "s"} for name in ("post", "page", "check")})
    site.routes["/wp-json/wp/v2/checks"] = json.dumps(
        [{"link": site.url + "/own", "modified_gmt": iso(NOW - 900 * DAY)}])
    site.routes["/own"] = lambda request: (
        site.post("/own"), site.article(request), site.posts.pop("/own"))[1]
    desk.visit("--archive", known=206, unread=105, pending=101)
    assert "/own" in desk.pending()
    assert not any("/pages" in path for path in site.asked)


def a_feed_is_followed_back(desk):
    site = desk.follow(Site(25), "/news")

    def page(request):
        number = int((request.path + "=1").split("=")[1])
        entries = site.newest("published")[number * 10 - 10:number * 10]
        generator = "<generator>https://wordpress.org/?v=6.1</generator>"
        return rss(entries, generator) if entries else (404, {}, "")

    site.routes["/news"] = page
    desk.visit(new=10, known=10)
    desk.visit("--archive", new=15)
    for number in range(13):
        site.post(f"/more/{number}")
    desk.visit(new=13)


def sitemaps_are_found_by_robots_and_unpacked(desk):
    site = desk.follow(Site(3))
    other = Site(1)
    site.has_etags = True
    site.routes.update({
        "/robots.txt": f"Sitemap: {site.url}/maps/all",
        "/maps/all": index([(site.url + "/maps/1.xml.gz", NOW - 9 * DAY),
                            (site.url + "/author-sitemap.xml", None)]),
        "/maps/1.xml.gz": gzip.compress(sitemap(
            site.newest("at") + other.newest("at")).encode())})
    desk.visit(new=3, known=3)
    assert not {"/sitemap.xml", "/author-sitemap.xml"} & set(site.asked)
    same(other.asked, [])
    desk.visit(new=0)
    same(site.statuses, [200] + [304] * 4)


def only_a_section_is_read(desk):
    site = desk.follow(Site(2, "feed", "undated"), "/checks/")
    site.routes["/checks/"] = site.routes["/"]
    for number in range(12):
        site.post(f"/sport/{number}")
    desk.visit("--archive", known=2)
    same(sorted(desk.pending()), checks([0, 1]))
    # A category's articles are not below its path.
    desk.follow(site, "/topic/")
    site.routes["/topic/"] = (
        Site.LINKS["feed"] + '<link rel=alternate href="/wp/v2/categories/1">'
        '<meta property="article:published_time" content="2020-01-01">')
    desk.visit(new=10)


def one_article_is_followed_alone(desk):
    site = desk.follow(Site(5, "feed", "undated"), "/checks/1")
    desk.visit(new=1, known=1)
    same(desk.settle(), ["/checks/1"])
    site.post("/checks/1", "True")
    desk.visit(changed=1, requests=2)


def bare_articles_are_pending_only_while_recent(desk):
    site = desk.follow(Site(0, "feed"))
    site.post("/old", None, NOW - 20 * DAY)
    site.post("/recent", None, NOW - DAY)
    desk.visit(new=1)
    same(desk.pending(), ["/recent"])
    desk.clock.set(15 * DAY)
    site.post("/old", "False", NOW - 20 * DAY)
    desk.visit(new=1)
    same(desk.pending(), ["/old"])


def gone_and_moved_articles_are_not_pending(desk):
    site = desk.follow(Site(5, "feed"))
    other = Site(1)
    desk.visit(pending=5)
    site.post("/checks/0", None)
    site.routes.update({
        "/checks/1": (410, HTML, ""),
        "/checks/2": (301, {"Location": "/moved"}, ""),
        "/checks/3": (302, {"Location": other.url + "/checks/0"}, "")})
    site.post("/moved")
    desk.visit(gone=3)
    same(desk.pending(), ["/moved", "/checks/4"])
    same(other.asked, [])
    del site.routes["/checks/1"]
    desk.clock.set(2 * DAY)
    desk.visit(gone=2, pending=3)
    same(len(desk.files("captures")), 2 * 3)


def a_change_during_an_import_stays_pending(desk):
    site = desk.follow(Site(1, "feed"))
    desk.visit(new=1)
    reader = desk.reader("settle")
    reader.stdout.readline()
    site.post("/checks/0", "True")
    desk.visit(changed=1)
    reader.communicate()
    same(desk.pending(), ["/checks/0"])


def a_spreadsheet_is_kept(desk):
    site = desk.follow(Site(), "/checks.csv")
    site.has_etags = True
    site.routes["/checks.csv"] = "Claim,Rating\nA,False\n"
    desk.visit(is_file=True, pending=1)
    same(desk.settle(), ["Claim,Rating", "A,False"])
    desk.visit(pending=0)
    same(site.statuses[-1], 304)
    site.routes["/checks.csv"] = (200, HTML, "<html>Sign in")
    desk.visit(code=3, problem="malformed")
    site.routes["/checks.csv"] = "Claim,Rating\nA,True\n"
    desk.visit(pending=1)
    same(desk.pending(), ["Claim,Rating", "A,True"])


def an_erasure_leaves_no_words(desk):
    site = desk.follow(Site(), "/checks.csv")
    site.routes["/checks.csv"] = "Claim,Rating\nZebrafinch,False\n"
    desk.visit(is_file=True)
    site = desk.follow(Site(2, "feed"))
    site.post("/zebrafinch")
    desk.visit(new=3)
    desk.settle()
    for path in "/checks/0", "/zebrafinch":
        claim = desk.run("claim", "add", "--text", "Ferries are free.")
        verdict = desk.run("verdict", "add", claim, "--rating", "false",
                           "--rationale", "No.", "--review-url", site.url + path)
        site.post(path, "True")
    site.post("/waits")
    desk.visit(pending=3)
    site.post("/late")
    site.routes["/late"] = 503, {}, "Later"
    desk.visit(problem="http-status")
    del site.routes["/late"]
    desk.run("retract", verdict, "--erase", "--reason", "Private.")
    same(desk.files("captures"), [])
    for _ in range(2):
        for path in desk.files("websites") + desk.files("captures"):
            assert b"zebrafinch" not in path.read_bytes().lower(), path
        desk.visit()
        same(sorted(desk.pending()), ["/checks/0", "/late", "/waits"])


main(with_follower([new_and_changed_articles_are_pending, a_silent_change_is_found_in_turn,
                    a_list_tells_of_a_change_at_any_age,
                    lists_that_differ_report_no_change,
                    wordpress_gives_its_archive_and_own_types, a_feed_is_followed_back,
                    sitemaps_are_found_by_robots_and_unpacked, only_a_section_is_read,
                    one_article_is_followed_alone,
                    bare_articles_are_pending_only_while_recent,
                    gone_and_moved_articles_are_not_pending,
                    a_change_during_an_import_stays_pending, a_spreadsheet_is_kept,
                    an_erasure_leaves_no_words]))
