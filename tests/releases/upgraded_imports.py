# SPDX-License-Identifier: Apache-2.0
"""Today's programs go on with a website that a release followed, and know the
sheets that it exported."""

import shutil

from integration.archives.importing import FATES, exported_column, row, sheet, takes
from driver import RELEASED, TODAY, main, new_desk, same
from integration.website.newsdesk import BRIDGE, FERRY, Newsdesk, review
from integration.website.sites import DAY, NOW, Site, page


def import_site(desk, site, **fates):
    report = desk.json("import", site.url, "--own", "--allow-private")
    same({fate: report[fate] for fate in FATES if report[fate]}, fates)


def visit(desk, site):
    """How many articles are new, changed and pending."""
    site.statuses.clear()
    report = desk.json("imports", "visit", site.url, "--allow-private")
    return report["new"], report["changed"], report["website"]["pending"]


def a_website_brings_nothing_twice_and_keeps_what_was_pending(folder, _):
    desk, site = new_desk(folder, programs=RELEASED), Site(3, "feed", "dated")
    site.has_etags = True
    import_site(desk, site, new=3)
    site.post("/checks/pending")
    site.post("/checks/0", "True")
    same(visit(desk, site), (1, 1, 2))

    desk.programs = TODAY
    same(visit(desk, site), (0, 0, 2))
    same(site.statuses.count(200), 0)  # It sends the ETags that the release kept.
    import_site(desk, site, new=1, changed=1)
    import_site(desk, site)
    site.post("/checks/later")
    site.post("/checks/1", "True")
    import_site(desk, site, new=1, changed=1)
    same(sorted(exported_column(desk, "url")),
         sorted(site.url + path for path in site.posts))
    desk.run("check", "--complete")


def a_language_a_date_or_other_links_are_no_change(folder, _):
    desk, site = new_desk(folder, programs=RELEASED), Site(2, "feed")
    for path in site.posts:
        site.routes[path] = page(
            f"Ferry {path} is free.", "<article class=quote-share><p>The port has "
            "<a href=https://port.example/>a list</a> of all its fares.", "<html lang=en>")
    import_site(desk, site, new=2)
    for desk.programs in TODAY, RELEASED, TODAY:
        same(visit(desk, site), (0, 0, 0))
    shutil.rmtree(desk.path / "websites")  # As after a restore.
    import_site(desk, site)


def its_checks_are_compared_with_their_articles(folder, _):
    desk, site = new_desk(folder, programs=RELEASED), Site(4, "feed")
    import_site(desk, site, new=4)
    site.post("/checks/0", "True")
    del site.posts["/checks/1"]
    import_site(desk, site, changed=1)

    desk.programs = TODAY
    if RELEASED.is_before(0, 3):  # Later releases have noted once that it is gone.
        import_site(desk, site)
    site.post("/checks/0", "False")
    words = "import", site.url, "--own", "--allow-private"
    plan = desk.json(*words, code=5)
    same([check["difference"] for check in plan["checks"]], ["corrected", "withdrawn"])
    desk.run(*words, "--answer", plan["questions"][0]["key"] + "=withdraw")
    for desk.programs in RELEASED, TODAY:
        import_site(desk, site)
        same(exported_column(desk, "word"), ["False"] * 3)
        desk.run("check", "--complete")


def a_removal_that_it_passed_over_is_proposed(folder, _):
    desk = Newsdesk(folder)
    desk.programs, desk.site.has_etags = RELEASED, True
    desk.put("/bridge", review(BRIDGE, speaker="Bob Sample"))
    desk.put("/ferry", review(FERRY, speaker="Eve Sample", citation="https://port.example/"))
    desk.cron()
    desk.put("/bridge", review(BRIDGE))
    desk.put("/ferry", review(FERRY, "True"))
    desk.cron(code=0 if RELEASED.is_before(0, 3) else 5)  # Later releases ask, too.

    desk.programs = TODAY
    desk.answer(desk.asks("removed", "removed", "removed"), "import")
    same(desk.public("speaker"), {BRIDGE: "", FERRY: ""})
    assert "port.example" not in desk.public("sources")[FERRY]
    desk.rests()


def an_old_article_that_it_passed_over_is_offered(folder, _):
    desk, site = new_desk(folder, programs=RELEASED), Site(0, "feed")
    site.has_etags = True
    site.post("/old", None, NOW - 90 * DAY)
    words = "import", site.url, "--own", "--allow-private", "--archive"
    desk.run(*words)
    desk.programs = TODAY
    same(desk.json(*words)["waiting"], 1)
    for desk.programs in TODAY, RELEASED:
        import_site(desk, site)


def its_sheet_with_a_headline_is_unchanged(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    forms = [("Only on *Sundays*.\n\nSee the fares.", "--headline", "Not quite"),
             ("Only on *Sundays*.\n\n- See the fares.", "--headline", "No", "--markdown"),
             ("Only on **Sundays**.", "--markdown")]
    for number, form in enumerate(forms):
        desk.add_verdict(desk.add_claim(f"Ferry {number} is free."), "false", *form,
                         "--review-url", f"https://harbor.example/{number}")
    exported = desk.run("export", "--csv")
    other = new_desk(folder, "other", RELEASED)
    other.run("import", other.write("sheet.csv", exported), "--own")
    for ledger in desk, other:
        ledger.programs = TODAY
        takes(ledger, exported, "--own", unchanged=len(forms))


def its_sheet_asks_only_about_what_it_passed_over(folder, _):
    desk = new_desk(folder, programs=RELEASED)
    rows = [row(number) for number in range(5)]
    desk.run("import", desk.write("checks", sheet(rows)), "--own")
    rows[0]["Rating"] = "True"
    rows[1]["Speaker"] = ""
    desk.run("import", desk.write("checks", sheet(rows)), "--own")

    desk.programs = TODAY
    (question,) = takes(desk, sheet(rows), "--own", waiting=1, unchanged=4)["questions"]
    same(question["doubt"], "removed")
    takes(desk, sheet(rows), "--own", f"--answer={question['key']}=import", changed=1, unchanged=4)
    for desk.programs in RELEASED, TODAY:
        same(desk.json("import", desk.folder / "checks", "--own")["unchanged"], 5)


def a_correction_that_it_lost_in_a_takedown_is_asked_about(folder, _):
    if RELEASED.is_before(0, 3):  # It has no takedowns.
        return
    desk = Newsdesk(folder)
    desk.programs, desk.site.has_etags = RELEASED, True
    desk.cron()
    claim = desk.claim(BRIDGE)
    desk.by("ann", "takedown", claim, "--reason=A lawyer wrote.")
    desk.put("/bridge", review(BRIDGE, "True"))
    desk.cron()
    desk.by("ann", "takedown", claim, "--undo")
    desk.cron()
    same(desk.public("assay-rating")[BRIDGE], "false")

    desk.programs = TODAY
    desk.answer(desk.asks("conflict", "corrected"), "import")
    same(desk.public("assay-rating"), {BRIDGE: "true", FERRY: "false"})
    desk.rests()


main([a_website_brings_nothing_twice_and_keeps_what_was_pending,
      a_language_a_date_or_other_links_are_no_change,
      its_checks_are_compared_with_their_articles,
      a_removal_that_it_passed_over_is_proposed,
      an_old_article_that_it_passed_over_is_offered,
      its_sheet_with_a_headline_is_unchanged,
      its_sheet_asks_only_about_what_it_passed_over,
      a_correction_that_it_lost_in_a_takedown_is_asked_about])
