# SPDX-License-Identifier: Apache-2.0
"""What an import of a website does with checks that people have worked on, and
what it knows after a restore."""

import json
import shutil

from driver import main, same
from driver.ledger import files_with
from integration.website.newsdesk import BRIBES, BRIDGE, FERRY, WATER, review, with_newsdesk
from integration.website.sites import NOW, Site, iso, rss


def goes_on_after(desk, bring_back):
    desk.put("/water", review(WATER, speaker="Bob Sample"))
    desk.put("/bribes", review(BRIBES))
    desk.put("/gulls", review("Gulls may vote."))
    desk.signs("new", "new", "new")
    desk.pull("/gulls")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.add_verdict(desk.claim(FERRY), "mixed", "On Sundays.", "--correction", "Too harsh.")
    bring_back()
    assert not (desk.path / "websites").exists()
    desk.pull("/bribes")
    desk.rename("/bridge", "/b")
    desk.put("/water", review(WATER))
    desk.put("/gulls", review("Gulls may vote."))
    desk.site.posts = {"/ferry": desk.site.posts["/ferry"]}  # No list names the others.
    desk.signs("withdrawn", "moved", "removed", "restored", code=5)
    same(desk.public("assay-rating")[FERRY], "mixed")


def a_restored_ledger_knows_its_articles(desk):
    def restore():
        old = desk.path
        desk.run("backup", "--all", desk.folder / "backup")
        desk.path = desk.folder / "restored"
        desk.run("restore", desk.folder / "backup")
        shutil.copytree(old / "keys", desk.path / "keys", dirs_exist_ok=True)

    goes_on_after(desk, restore)


def a_moved_desk_knows_its_articles(desk):
    def move():
        old = desk.path
        desk.run("desk", "backup", desk.folder / "harbor.desk")
        desk.path = desk.folder / "moved"
        desk.init().run("desk", "restore", desk.folder / "harbor.desk")
        shutil.copytree(old / "keys", desk.path / "keys", dirs_exist_ok=True)

    goes_on_after(desk, move)


def a_correction_by_hand_outlives_other_changes(desk):
    desk.add_verdict(desk.claim(FERRY), "mixed", "On Sundays.", "--correction", "Too harsh.",
                     "--review-url", desk.site.url + "/ferry")
    desk.rename("/ferry", "/f")
    desk.signs("moved")
    desk.put("/f", review(FERRY, citation="https://port.example/"))
    desk.signs("corrected")
    same((desk.public("assay-rating")[FERRY], desk.public("rationale")[FERRY]),
         ("mixed", "On Sundays."))
    desk.run("claim", "correct", desk.claim(BRIDGE), "--speaker", "Bob Sample", "--note", "Who.")
    desk.put("/bridge", review(BRIDGE, "True"))
    desk.signs("corrected")
    same(desk.public("speaker")[BRIDGE], "Bob Sample")


def a_check_from_a_sheet_is_watched_but_not_rewritten(desk):
    desk.run("import", "--yes", "--own", desk.write(
        "old.csv", f"Claim,Rating,URL,Speaker\n{WATER},False,{desk.site.url}/water,Bob Sample\n"
        f"{BRIBES},False,{desk.site.url}/bribes,\n"))
    for path, claim in ("/water", WATER), ("/bribes", BRIBES):
        desk.put(path, review(claim, reviewBody="We asked."))
        del desk.site.posts[path]
    desk.rests()
    desk.put("/water", review(WATER, "True"))
    desk.pull("/bribes")
    desk.asks("gone", "corrected", "withdrawn")
    same(desk.public("speaker")[WATER], "Bob Sample")


def a_checker_makes_drafts_and_withdraws_only_those(desk):
    desk.run("team", "profile", "--hold", "yes")
    desk.add_member("cyd", "checker", "--signoffs", "1", by="ann")
    desk.options = ["--as", "cyd"]
    desk.put("/water", review(WATER))
    desk.rename("/ferry", "/f")
    waiting = desk.signs("new", "moved")["import"]
    desk.rests()
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry"})
    desk.pull("/water")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.by("ann", "endorse", waiting)
    desk.pull("/bridge")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw", code=3)
    assert "Only an editor" in desk.said
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/f"})
    desk.options = ["--as", "ann"]
    same(desk.signs("withdrawn")["is_waiting"], False)
    desk.options = ["--as", "cyd"]
    desk.put("/bridge", review(BRIDGE))
    waiting = desk.answer(desk.asks("restored", "restored"), "import")["import"]
    same(desk.public(), {FERRY: "/f"})
    desk.by("ann", "endorse", waiting)
    assert BRIDGE in desk.public()


def a_checker_signs_the_correction_and_leaves_the_removal(desk):
    link = "https://port.example/"
    desk.put("/water", review(WATER), links=[link])
    desk.signs("new")
    desk.run("team", "profile", "--hold", "yes")
    desk.add_member("cyd", "checker", "--signoffs", "1", by="ann")
    desk.options = ["--as", "cyd"]
    desk.put("/water", review(WATER, "True"))
    plan = desk.signs("corrected", words=["--force"], code=5)
    assert "Only an editor" in str(plan), plan
    desk.by("ann", "endorse", plan["import"])
    same(desk.public("word")[WATER], "True")
    desk.options = ["--as", "ann", "--publish"]
    desk.answer(desk.asks("removed", "removed"), "import")
    assert link not in desk.public("sources")[WATER]


def a_draft_that_moves_is_published_whole(desk):
    desk.run("team", "profile", "--hold", "yes")
    desk.put("/water", review(WATER), links=["https://port.example/"])
    desk.signs("new")
    desk.rename("/water", "/w")
    desk.run("publish", desk.signs("moved")["import"])
    same(desk.public()[WATER], "/w")
    assert "port.example" in desk.public("sources")[WATER]


def an_import_that_is_taken_back_stays_so(desk):
    links = ["https://port.example/1", "https://port.example/2"]
    desk.put("/water", review(WATER), links=links)
    desk.signs("new")
    desk.put("/water", review(WATER))
    question = desk.asks("removed", "removed")
    desk.put("/bribes", review(BRIBES))
    desk.rename("/ferry", "/f")
    desk.run("retract", desk.answer(question, "import")["import"], "--reason", "Too early.")
    desk.pull("/bribes")
    desk.answer(desk.asks("undone", "removed", "moved"), "skip")
    desk.rests()
    same(desk.public(), {BRIDGE: "/bridge", FERRY: "/ferry", WATER: "/water"})
    assert all(link in desk.public("sources")[WATER] for link in links)
    desk.pull("/bridge")
    withdrawal = desk.answer(desk.asks("gone", "withdrawn"), "withdraw")["import"]
    desk.run("retract", withdrawal, "--reason", "A mistake.")
    assert "stay withdrawn" in desk.said
    desk.put("/bridge", review(BRIDGE))
    desk.asks("restored", "restored")


def an_import_that_is_taken_back_is_proposed_again(desk):
    desk.site.has_etags = True
    desk.put("/bridge", review(BRIDGE, "True"))
    desk.put("/water", review(WATER))
    plan = desk.signs("corrected", "new")
    for _ in range(2):
        desk.run("retract", plan["import"], "--reason", "A mistake.")
        question = desk.asks("undone", "corrected", "new")
        same(desk.public("word"), {BRIDGE: "False", FERRY: "False"})
        plan = desk.answer(question, "import")
        same(desk.public("word"), {BRIDGE: "True", FERRY: "False", WATER: "False"})
        desk.rests()


def a_new_address_does_not_sign_what_was_taken_back(desk):
    desk.put("/water", review(WATER))
    desk.run("retract", desk.signs("new")["import"], "--reason", "A mistake.")
    desk.rename("/water", "/w")
    desk.asks("undone", "new")
    assert WATER not in desk.public()


def a_new_state_finds_the_checks_although_all_have_moved(desk):
    shutil.rmtree(desk.path / "websites")
    desk.put("/bare")
    desk.site.routes["/news"] = rss([(desk.site.url + "/bare", NOW)])
    desk.rename("/bridge", "/b", 410)
    desk.rename("/ferry", "/f", 410)
    desk.cron("--answer", "unmarked=skip")
    same(desk.public(), {BRIDGE: "/b", FERRY: "/f"})


def a_new_state_catches_up_after_faults_of_the_website(desk):
    shutil.rmtree(desk.path / "websites")
    desk.rename("/bridge", "/b", 404)
    routes = dict(desk.site.routes)
    for path in "/bare", "/b", "/ferry":
        desk.put(path)
    desk.site.routes["/news"] = rss([(desk.site.url + "/bare", NOW)])
    desk.cron("--answer", "unmarked=skip")
    desk.site.routes |= {"/ferry": routes["/ferry"], "/b": (404, {}, "")}
    desk.signs()
    desk.site.routes["/b"] = routes["/b"]
    desk.signs("moved")


def a_check_that_is_restored_twice_has_no_notice(desk):
    desk.pull("/bridge")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.put("/bridge", review(BRIDGE))
    plan = desk.answer(desk.asks("restored", "restored"), "import")
    desk.run("retract", plan["import"], "--reason", "A mistake.")
    questions = json.loads(desk.cron(code=5))["questions"]
    desk.cron(*(f"--answer={each['key']}=import" for each in questions))
    same(desk.public("assay-notice")[BRIDGE], "")


def an_old_article_that_was_missing_stays_in_the_archive(desk):
    shutil.rmtree(desk.path / "websites")
    desk.site.routes["/news"] = rss([(desk.site.url + "/ferry", NOW)])
    desk.put("/bribes", review(BRIBES))
    page, desk.site.routes["/bribes"] = desk.site.routes["/bribes"], (404, {}, "")
    desk.signs()
    desk.site.routes["/bribes"] = page
    desk.rests()
    desk.signs("new", words=["--archive"])


def a_new_state_catches_up_but_leaves_the_archive(desk):
    shutil.rmtree(desk.path / "websites")
    desk.site.routes["/news"] = rss([(desk.site.url + "/ferry", NOW)])
    desk.rename("/bridge", "/b", 410)
    desk.put("/water", review(WATER, datePublished=iso(NOW + 600)[:10]))
    desk.put("/bribes", review(BRIBES))
    page, desk.site.routes["/b"] = desk.site.routes["/b"], (500, {}, "")
    desk.signs("new")
    desk.site.routes["/b"] = page
    desk.signs("moved")
    desk.rests()
    same(desk.site.asked.count("/bribes"), 1)
    desk.signs("new", words=["--archive"])


def a_kept_check_stays_kept_in_another_ledger(desk):
    desk.pull("/bridge")
    desk.answer(desk.asks("gone", "withdrawn"), "skip")
    old = desk.path
    desk.run("desk", "backup", desk.folder / "harbor.desk")
    desk.path = desk.folder / "moved"
    desk.init().new_team("Hill")
    desk.run("desk", "restore", desk.folder / "harbor.desk")
    shutil.copytree(old / "keys", desk.path / "keys", dirs_exist_ok=True)
    same([each["answer"] for each in desk.signs()["questions"]], ["skip"])


def what_people_have_removed_stays_out(desk):
    for claim, *words in ((WATER, "hide"), (BRIBES, "takedown", "--reason", "Court."),
                          ("Gulls may vote.", "retract", "--all", "--reason", "Wrong.")):
        path = "/" + words[0]
        desk.put(path, review(claim))
        desk.signs("new")
        desk.run(words[0], desk.claim(claim), *words[1:])
        desk.pull(path)
        same(desk.site.url + path in desk.visit()["gone_urls"], words[0] != "retract")
        desk.put(path, review(claim, "True"))
        for _ in range(2):
            if words[0] != "retract":
                question = desk.asks("blocked", "corrected")
                assert claim not in str(question), question
                desk.answer(question, "skip")
            assert claim not in desk.cron()
            desk.signs()
            if path in desk.site.posts:
                desk.rename(path, path + "/2")


def blacked_out_words_do_not_come_back(desk):
    desk.run("blackout", desk.claim(BRIDGE), "--words", "harbor bridge")
    desk.rename("/bridge", "/b")
    assert "harbor bridge" not in str(desk.signs("moved"))
    desk.rests()
    same(files_with(desk.path / "captures", "harbor bridge"), [])
    desk.pull("/b")
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.put("/b", review(BRIDGE))
    question = desk.asks("restored", "restored")
    same(desk.public(), {FERRY: "/ferry"})
    desk.answer(question, "import")
    desk.rests()
    same(len(desk.public()), 2)
    assert "harbor bridge" not in str(question) + desk.run("export", "--csv")
    same(files_with(desk.path / "captures", "harbor bridge"), [])


def an_erased_address_does_not_come_back(desk):
    desk.put("/zebrafinch", review("Zebrafinch took bribes."))
    desk.signs("new")
    desk.rename("/zebrafinch", "/zebrafinch-2")
    desk.signs("moved")
    desk.pull("/zebrafinch-2")
    desk.pull("/bridge")
    desk.visit(pending=2)
    desk.run("retract", desk.claim("Zebrafinch"), "--all", "--erase", "--reason", "A minor.")
    for _ in range(2):
        same(files_with(desk.path / "websites", "ebrafinch"), [])
        assert "ebrafinch" not in str(desk.signs("withdrawn", code=5))
        same(files_with(desk.path / "websites", "ebrafinch"), [])
        shutil.rmtree(desk.path / "websites")


def the_checks_of_a_neighbour_or_another_site_are_left_alone(desk):
    desk.add_verdict(desk.add_claim("Gulls may vote."), "false", "No.", "--review-url",
                     Site().url + "/gulls")
    desk.new_team("Hill")
    for path, claim in ("/water", WATER), ("/bribes", BRIBES):
        desk.add_verdict(desk.add_claim(claim, by="hill"), "true", "So.", "--review-url",
                         desk.site.url + path, by="hill")
    desk.put("/water", review(WATER))
    desk.signs("new")
    desk.rests()
    assert "/bribes" not in desk.site.asked


main(with_newsdesk([
    a_restored_ledger_knows_its_articles,
    a_moved_desk_knows_its_articles,
    a_correction_by_hand_outlives_other_changes,
    a_check_from_a_sheet_is_watched_but_not_rewritten,
    a_checker_makes_drafts_and_withdraws_only_those,
    a_checker_signs_the_correction_and_leaves_the_removal,
    a_draft_that_moves_is_published_whole,
    an_import_that_is_taken_back_stays_so,
    an_import_that_is_taken_back_is_proposed_again,
    a_new_address_does_not_sign_what_was_taken_back,
    a_new_state_finds_the_checks_although_all_have_moved,
    a_new_state_catches_up_after_faults_of_the_website,
    a_check_that_is_restored_twice_has_no_notice,
    an_old_article_that_was_missing_stays_in_the_archive,
    a_new_state_catches_up_but_leaves_the_archive,
    a_kept_check_stays_kept_in_another_ledger,
    what_people_have_removed_stays_out,
    blacked_out_words_do_not_come_back,
    an_erased_address_does_not_come_back,
    the_checks_of_a_neighbour_or_another_site_are_left_alone,
]))
