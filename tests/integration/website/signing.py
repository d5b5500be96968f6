# SPDX-License-Identifier: Apache-2.0
"""assay import with the address of a website, as cron runs it."""

import json

from driver import document, main, same
from integration.website.sites import HTML, Site, with_follower

FATES = ("new", "changed", "unchanged", "kept_out", "skipped", "refused", "waiting")


def takes(desk, *words, code=0, **fates):
    report = document(desk.run(
        "import", desk.url, "--own", "--allow-private", "--json", *words, code=code) + "\n")
    same({fate: report[fate] for fate in FATES if report[fate]}, fates)
    return report


def kinds(desk):
    records = json.loads(desk.run("--json", "log", "--limit", "1000"))["records"]
    return [record["kind"] for record in records[-2::-1]]


def an_old_article_is_corrected_once(desk):
    site = desk.follow(Site(12, "feed", "undated"))
    takes(desk, "--archive", "--dry-run", new=12)
    takes(desk, new=12)
    takes(desk)
    site.post("/checks/0", "True")
    report = takes(desk, changed=1)
    same(report["checks"][0]["earlier"]["rating"], "false")
    takes(desk)
    same(desk.run("export", "--csv", "--rating", "true").count("Ferry"), 1)
    desk.run("check", "--complete")


def the_saved_article_goes_with_its_check(desk):
    site = desk.follow(Site(1, "feed"))
    page = site.article(type("Request", (), {"path": "/checks/0"}))[2]
    site.routes["/checks/0"] = 200, HTML, page + (
        '<article><p>See <a href="https://port.example/">the fares</a> and '
        '<a href="https://shop.example/">our sponsor</a>.</article>')
    kept = desk.folder / "map"
    kept.write_text("link https://shop.example/ = skip\n")
    desk.run("team", "profile", "--hold", "yes")
    id = takes(desk, "--map", kept, new=1)["import"]
    same(sorted(kinds(desk)[1:]), ["capture", "capture", "claim", "import",
                                   "source", "source", "verdict"])
    desk.run("publish", id)
    same(json.loads(desk.run("--json", "list", "waiting", code=1))["records"], [])
    assert "Ferries" in desk.run("export", "--csv")
    desk.run("retract", id, "--erase", "--reason", "A minor.")
    same(desk.files("captures"), [])
    site.post("/checks/0", "True")
    del site.routes["/checks/0"]
    desk.run("import", desk.url, "--own", "--allow-private", "--archive")
    assert "Ferry" not in desk.run("export", "--csv")


def an_article_without_markup_waits_for_its_claim(desk):
    site = desk.follow(Site(0, "feed"))
    site.post("/a", None)
    site.post("/b", None)
    takes(desk, code=5, waiting=2)
    kept = desk.folder / "map"
    kept.write_text(f"claim {site.url}/a = 2 + 2 = 5\nrating {site.url}/a = false\n"
                    f"rating {site.url}/b = skip\n")
    takes(desk, "--map", kept, new=1, skipped=1)
    takes(desk)
    assert "2 + 2 = 5" in desk.run("export", "--csv")


def a_site_that_is_down_or_changes_everything_gets_nothing_signed(desk):
    site = desk.follow(Site(12, "feed", "dated"))
    takes(desk, "--archive", new=12)
    before = kinds(desk)
    for path in site.posts:
        site.post(path, "True")
    site.post("/planted", "True")
    takes(desk, code=5, waiting=13)
    site.routes["/robots.txt"] = 503, {}, "Down"
    desk.run("import", desk.url, "--own", "--allow-private", "--quiet", code=4)
    same(kinds(desk), before)


def a_published_sheet_is_followed_like_a_file(desk):
    site = desk.follow(Site(), "/sheet.csv")
    text = "Claim,Rating,URL\n{},False,https://harbor.example/1\n"
    site.routes["/sheet.csv"] = text.format("Boats are free.")
    takes(desk, code=5, waiting=1)
    takes(desk, "--yes", new=1)
    takes(desk, unchanged=1)
    site.routes["/sheet.csv"] = text.format("All boats are free of charge.")
    takes(desk, changed=1)
    site.routes["/sheet.csv"] = 200, {"Age": "7200"}, text.format("Boats are free.")
    same(takes(desk, code=5, waiting=1)["questions"][0]["doubt"], "older")
    site.routes["/sheet.csv"] = text.format("Boats are free.")
    takes(desk, changed=1)


main(with_follower([
    an_old_article_is_corrected_once,
    the_saved_article_goes_with_its_check,
    an_article_without_markup_waits_for_its_claim,
    a_site_that_is_down_or_changes_everything_gets_nothing_signed,
    a_published_sheet_is_followed_like_a_file,
]))
