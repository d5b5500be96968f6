# SPDX-License-Identifier: Apache-2.0
"""A website with 100,000 articles, and one whose pages never end.

    large.py cost COUNT   compares unchanged visits with those of $RELEASED_ASSAY,
                          when COUNT of the articles are signed
"""

import resource
import statistics
import sys

from driver import RELEASED, TODAY, main, new_desk, same
from integration.website.sites import NOW, Site, index, rss, sitemap, with_follower


def large_site():
    site = Site()
    for number in range(100000):
        site.post(f"/checks/{number}", at=NOW - (200000 - number) * 600)
    for number in range(99900, 99905):  # These give way to articles with markup.
        site.posts[f"/checks/{number}"]["rating"] = None
    entries = site.newest("at")
    site.routes["/news"] = rss(entries[:10])
    site.routes["/"] = Site.LINKS["feed"]
    site.routes["/sitemap.xml"] = index(
        (f"{site.url}/map{part}", entries[part * 50000][1]) for part in (0, 1))
    for part in 0, 1:
        site.routes[f"/map{part}"] = sitemap(entries[part * 50000:][:50000])
    return site


def cost_of(desk, site, *words):
    """Requests, and seconds of CPU."""
    site.asked.clear()
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    desk.run(*words, site.url, "--allow-private")
    return len(site.asked), sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def an_unchanged_visit_costs_no_more_than_in_the_release(folder, _):
    """The newest thousand are signed from the website, the others from a sheet."""
    old, site = new_desk(folder, programs=RELEASED), large_site()
    old.run("import", site.url, "--own", "--allow-private", "--archive")
    paths = list(site.posts)[:int(sys.argv[2]) - 1000]
    if paths:
        old.run("import", "--yes", "--own", "--quiet",
                old.write("old.csv", "Claim,Rating,URL\n" + "".join(
            f"Ferry {path} is free of charge.,False,{site.url}{path}\n" for path in paths)))
    new = old.copy("new")
    new.programs = TODAY
    for desk in old, new:
        print(desk.path.name, "first visit: %d requests, %.3f s" %
              cost_of(desk, site, "import", "--own"))
    for words in ("imports", "visit"), ("import", "--own"):
        rounds = [[cost_of(desk, site, *words) for desk in (old, new)] for _ in range(15)]
        then, now = ([statistics.median(part) for part in zip(*costs)] for costs in zip(*rounds))
        print(*words, "released: %d requests, %.3f s; today: %d requests, %.3f s" % (*then, *now))
        assert now[0] <= then[0]


def a_large_archive_comes_in_portions(desk):
    site = desk.follow(large_site())
    desk.visit("--archive", problem="full", known=100000, pending=1000,
               has_more=False)
    # Today's check doesn't wait for the archive.
    site.post("/today")
    site.routes["/news"] = rss([(site.url + "/today", NOW)])
    desk.visit("--archive", problem="full", new=1, pending=1000)
    pending = desk.pending()
    same(pending[:2], ["/today", "/checks/99999"])
    assert all(site.posts[path]["rating"] for path in pending)
    size = sum(path.stat().st_size for path in desk.files("."))
    assert size < 40 << 20, size
    peak = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss
    assert peak < 200 << 10, peak


def endless_pages_end(desk):
    site = desk.follow(Site(), "/news")
    site.routes["/news"] = lambda _: rss(
        [(f"{site.url}/{len(site.asked)}", NOW)],
        f'<link rel="next" href="?p={len(site.asked)}"/>')
    # None of its articles exists.
    assert desk.visit("--archive", code=4, problem="http-status", pending=0)["requests"] < 250


if sys.argv[1:2] == ["cost"]:
    main([an_unchanged_visit_costs_no_more_than_in_the_release])
main(with_follower([a_large_archive_comes_in_portions, endless_pages_end]))
