# SPDX-License-Identifier: Apache-2.0
"""Imports go on with the websites and sheets that a release has imported."""

import shutil

from driver import Scene, check, main, same
from integration.archives.importing import FATES, exported_column, row, sheet, takes
from integration.website.newsdesk import BRIDGE, FERRY, frozen_newsdesk

V0_2, V0_5 = "9f9045c/imports", "3eb75266/imports"


def import_site(desk, **fates):
    report = desk.json("import", desk.site.url, "--own", "--allow-private")
    same({fate: report[fate] for fate in FATES if report[fate]}, fates)


def visit(desk):
    """How many articles are new, changed and pending."""
    desk.site.statuses.clear()
    report = desk.json("imports", "visit", desk.site.url, "--allow-private")
    return report["new"], report["changed"], report["website"]["pending"]


def a_website_brings_nothing_twice_and_keeps_what_was_pending(folder, _):
    """0.2.0 has imported three articles, and then seen a new and a changed one."""
    desk = frozen_newsdesk(Scene(folder, V0_2, "pending"))
    site = desk.site
    same(visit(desk), (0, 0, 2))
    same(site.statuses.count(200), 0)  # It sends the ETags that the release kept.
    import_site(desk, new=1, changed=1)
    import_site(desk)
    site.post("/checks/later")
    site.post("/checks/1", "True")
    import_site(desk, new=1, changed=1)
    same(sorted(exported_column(desk, "url")), sorted(site.url + path for path in site.posts))
    desk.run("check", "--complete")


def a_language_a_date_or_other_links_are_no_change(folder, _):
    """0.2.0 has imported two articles that have these only outside their markup."""
    desk = frozen_newsdesk(Scene(folder, V0_2, "bare"))
    same(visit(desk), (0, 0, 0))
    shutil.rmtree(desk.path / "websites")  # As after a restore.
    import_site(desk)


def old_checks_are_compared_with_their_articles(folder, _):
    """0.2.0 has imported four articles, and again after /checks/0 had become true and
    /checks/1 had gone."""
    desk = frozen_newsdesk(Scene(folder, V0_2, "changed"))
    import_site(desk)
    desk.site.post("/checks/0", "False")
    words = "import", desk.site.url, "--own", "--allow-private"
    plan = desk.json(*words, code=5)
    same([each["difference"] for each in plan["checks"]], ["corrected", "withdrawn"])
    desk.run(*words, "--answer", plan["questions"][0]["key"] + "=withdraw")
    import_site(desk)
    same(exported_column(desk, "word"), ["False"] * 3)
    desk.run("check", "--complete")


def a_removal_that_was_passed_over_is_proposed(folder, _):
    """0.2.0 has imported two articles, and again after they had lost their speakers
    and a source."""
    desk = frozen_newsdesk(Scene(folder, V0_2, "removed"))
    desk.answer(desk.asks("removed", "removed", "removed"), "import")
    same(desk.public("speaker"), {BRIDGE: "", FERRY: ""})
    check("port.example" not in desk.public("sources")[FERRY], "The source stays.")
    desk.rests()


def an_old_article_that_was_passed_over_is_offered(folder, _):
    """0.2.0 has imported an archive whose only article has no markup."""
    desk = frozen_newsdesk(Scene(folder, V0_2, "archive"))
    same(desk.json("import", desk.site.url, "--own", "--allow-private", "--archive")["waiting"], 1)
    import_site(desk)


def a_correction_that_was_lost_in_a_takedown_is_asked_about(folder, _):
    """0.5.0 has imported the website while BRIDGE, which had become true there, was
    taken down, and again after the takedown was undone."""
    desk = frozen_newsdesk(Scene(folder, V0_5, "taken_down"))
    same(desk.public("assay-rating")[BRIDGE], "false")
    desk.answer(desk.asks("conflict", "corrected"), "import")
    same(desk.public("assay-rating"), {BRIDGE: "true", FERRY: "false"})
    desk.rests()


def an_old_sheet_with_headlines_is_unchanged(folder, _):
    """0.2.0 has exported the desk's three checks to sheet.csv, and imported that into
    the other ledger."""
    scene = Scene(folder, V0_2, "headlines")
    for name in "desk", "other":
        takes(scene.ledger(name), (scene.folder / "sheet.csv").read_bytes(), "--own", unchanged=3)


def a_sheet_asks_only_about_what_was_passed_over(folder, _):
    """0.5.0 has imported five rows, and again with the two changes below."""
    desk, rows = Scene(folder, V0_5, "sheet").ledger(), [row(number) for number in range(5)]
    rows[0]["Rating"] = "True"
    rows[1]["Speaker"] = ""
    (question,) = takes(desk, sheet(rows), "--own", waiting=1, unchanged=4)["questions"]
    same(question["doubt"], "removed")
    takes(desk, sheet(rows), "--own", f"--answer={question['key']}=import", changed=1, unchanged=4)
    takes(desk, sheet(rows), "--own", unchanged=5)


main([a_website_brings_nothing_twice_and_keeps_what_was_pending,
      a_language_a_date_or_other_links_are_no_change,
      old_checks_are_compared_with_their_articles,
      a_removal_that_was_passed_over_is_proposed,
      an_old_article_that_was_passed_over_is_offered,
      a_correction_that_was_lost_in_a_takedown_is_asked_about,
      an_old_sheet_with_headlines_is_unchanged,
      a_sheet_asks_only_about_what_was_passed_over])
