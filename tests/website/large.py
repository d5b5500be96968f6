# SPDX-License-Identifier: Apache-2.0
"""A website with 100,000 articles, and one whose pages never end."""

import resource

from driver import main, same
from website.sites import NOW, Site, index, rss, sitemap, with_follower


def a_large_archive_comes_in_portions(desk):
    site = desk.follow(Site())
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
    assert desk.visit("--archive", pending=0)["requests"] < 250


main(with_follower([a_large_archive_comes_in_portions, endless_pages_end]))
