# SPDX-License-Identifier: Apache-2.0
"""What a check takes from its article beside the markup."""

import json
import urllib.parse

from integration.archives.importing import exported_rows
from driver import main, same
from integration.website.sites import DAY, NOW, Site, page, with_follower

CLAIM = "The ferry is free of charge for all of the people in the city."
NOTICE = "https://port.example/notice"
TEXT = f"<p>The port says in <a href={NOTICE}>a notice</a> that a ticket costs five euros.</p>" * 3
IMPORT = "--own", "--allow-private"


def proposed(desk, site, answer):
    """The check of one article."""
    path = f"/checks/{len(site.routes)}"
    site.routes[path] = answer
    return desk.json("import", site.url + path, *IMPORT, "--dry-run")["checks"][0]


def links(desk, site, body):
    head = "<title>No, the ferry has not become free of charge | Harbor</title>"
    return [link["url"] for link in proposed(desk, site, page(CLAIM, body, head))["links"]]


def the_text_decides_what_the_article_is(desk):
    site = Site()
    other = TEXT.replace("port.example", "spam.example")
    comments = f"<div id=comments>{f'<article>{other}</article>' * 9}</div>"
    for body in (f"<article class=quote-share><div>{TEXT}</div></article>{comments}",
                 f"<div class=sidebar-left>{TEXT * 2}<div class=sidebar>{other}</div></div>",
                 f"<article>{TEXT}</article><footer>{other * 2}</footer>",
                 f"<main><div class=entry-content><p>See <a href={NOTICE}>this</a>.</div>"
                 f"<div>{f'<p>{CLAIM}' * 9}</div></main>",
                 f"<main class=comments-open><article>{TEXT}</article>{comments}</main>"):
        same(links(desk, site, body), [NOTICE])


def buttons_offers_and_badges_are_no_sources(desk):
    site = Site()
    own = urllib.parse.quote(site.url + "/checks/1", safe="")
    same(links(desk, site, f"""<article>{TEXT}
        <p>If you like this check, <a href="https://a.example/?u={own}">send it</a> or
        <a href="https://b.example/?t=No,+the+ferry+has+not+become+free+of+charge">post it</a>.
        <a href="https://guild.example/member"><img src=badge.png></a>
        <ul><li><a href="https://c.example/?u=https%3A%2F%2Fs.example%2F1">Chat</a>
        <li><a href="https://t.me/share/url?url=https://s.example/1">Telegram</a></ul>
        <p><a href="https://pay.example/1">Subscribe</a></p>
        <div><a href="https://pay.example/2">Get a whole year for ten euros</a></div>
        <div><ul><li><a href="https://app.example/">Our app</a></ul></div>
        <iframe src="https://ads.example/1"></iframe>"""), [NOTICE])


def posts_and_references_are_sources(desk):
    site = Site()
    urls = ["https://x.com/bo/status/1", "https://www.facebook.com/bo/posts/2",
            "https://www.youtube.com/embed/abc", "https://www.tiktok.com/@bo/video/3",
            f"https://law.example/?from=127.0.0.1:{site.server_port}", "https://city.example/5",
            "https://city.example/6", "https://city.example/7"]
    same(links(desk, site, f"""<article>{TEXT}<div><a href="{urls[0]}"><img></a></div>
        <iframe src="https://www.facebook.com/plugins/post.php?href={
            urllib.parse.quote(urls[1], safe='')}"></iframe>
        <iframe src="{urls[2]}"></iframe><blockquote cite="{urls[3]}"></blockquote>
        <ul><li><a href="{urls[4]}">The law</a></ul>
        <div><h2>Sources</h2><ol><li><a href="{urls[5]}">The city's budget for 2024</a></div>
        <h2>More</h2><p><a href="{urls[6]}">Fares</a><p><a href="{urls[7]}">Routes</a>"""),
         [NOTICE, *urls])


def links_beyond_the_limit_are_counted(desk):
    site = Site()
    check = proposed(desk, site, page(CLAIM, "".join(
        TEXT.replace("/notice", f"/{number}") for number in range(23))))
    same((len(check["links"]), check["omitted_links"]), (20, 3))
    desk.run("import", check["url"], *IMPORT, "--quiet")
    assert "first 20 of the 23 links" in desk.said, desk.said


def date_and_language_come_from_the_page_or_the_feed(desk):
    site = desk.follow(Site(), "/news")
    dated = '<html lang=en-GB><meta property=article:published_time content="{}">'.format
    heads = {"/page": dated("2018-03-04"), "/stray": dated("2018-03-05\\T10:00:00\\"),
             "/broken": dated("{date}"), "/feed": "<html lang='{lang}'>"}
    site.routes.update({path: page(f"{CLAIM} See {path}.", "", head)
                        for path, head in heads.items()})
    site.routes["/news"] = "<rss><channel><language>en-us</language>" + "".join(
        f"<item><link>{site.url}{path}</link>"
        "<pubDate>Tue, 02 Apr 2019 23:30:00 -0500</pubDate></item>"
        for path in heads) + "</channel></rss>"
    desk.run("import", desk.url, *IMPORT)
    rows = exported_rows(desk)
    same({row["url"].removeprefix(site.url): (row["published"], row["language"].lower())
          for row in rows},
         {"/page": ("2018-03-04", "en-gb"), "/stray": ("2018-03-05", "en-gb"),
          "/broken": ("2019-04-02", "en-gb"), "/feed": ("2019-04-02", "en-us")})
    same({row["claim-language"] for row in rows}, {""})


def old_articles_without_markup_come_in_portions(desk):
    site = desk.follow(Site(0, "feed", "dated"))
    for number in range(103):
        site.post(f"/{number}", None, NOW - (30 + number) * DAY)
    site.post("/marked", at=NOW - 900 * DAY)
    same(desk.json("import", desk.url, *IMPORT)["rows"], 0)
    report = desk.json("import", desk.url, *IMPORT, "--archive")
    same((report["new"], report["waiting"], report["website"]["unread"]), (1, 100, 3))
    same(desk.json("import", desk.url, *IMPORT)["rows"], 0)
    desk.visit("--archive", new=0, read=6, pending=100)
    first = desk.settle()
    desk.visit("--archive", new=3, unread=0)
    same(len({*first, *desk.settle()}), 103)
    desk.visit("--archive", read=6, pending=0)


def another_desks_review_in_our_article_is_asked_about(desk):
    site = Site()
    hill = {"@type": "Organization", "name": "Hill Desk"}
    for number, (more, doubts) in enumerate([
        ({"url": "https://hill.example/1"}, ["sites"]),
        ({"author": hill}, ["sites"]),
        ({"author": {"name": "Hill", "url": "https://hill.example/"}}, ["sites"]),
        ({"author": {**hill, "url": site.url}}, []),
        ({"author": {"@type": "Person", "name": "Jo", "url": "https://jo.example/"}}, []),
    ]):
        markup = json.dumps({"@type": "ClaimReview", "claimReviewed": CLAIM,
                             "reviewRating": {"alternateName": "False"}, **more})
        site.routes[f"/checks/{number}"] = (
            f'<!doctype html><script type="application/ld+json">{markup}</script>')
        for own in "--own", f"--own-site={site.url}":
            done = desk.attempt("import", f"{site.url}/checks/{number}", own,
                                "--allow-private", "--dry-run", "--json")
            same([each["doubt"] for each in json.loads(done.stdout)["questions"]], doubts)


main(with_follower([
    another_desks_review_in_our_article_is_asked_about,
    the_text_decides_what_the_article_is,
    buttons_offers_and_badges_are_no_sources,
    posts_and_references_are_sources,
    links_beyond_the_limit_are_counted,
    date_and_language_come_from_the_page_or_the_feed,
    old_articles_without_markup_come_in_portions,
]))
