# SPDX-License-Identifier: Apache-2.0
"""An outage is no withdrawal."""

from driver import main, same
from integration.website.newsdesk import BRIDGE, FERRY, WATER, review, with_newsdesk
from integration.website.sites import DAY, HTML, Site

CHALLENGE = 200, HTML, "<html><title>Just a moment...</title>"
FOREIGN = 200, HTML, "<html><title>Huoltokatko</title>"
NOT_FOUND = 404, HTML, "<html>Not found"


def redirect(path):
    return 302, {"Location": path}, ""


def a_page_that_is_missed_twice_is_gone(desk):
    desk.site.routes["/login"] = 200, HTML, "<html><title>Sign in</title>"
    desk.rename("/bridge", "/b")
    desk.signs("moved")
    for answer in (NOT_FOUND, (200, *NOT_FOUND[1:]), redirect("/"), redirect("/login"),
                   redirect("/ferry")):
        desk.pull("/b", answer)
        desk.signs()
        same(desk.asks("gone", "withdrawn")["checks"][0]["claim"], BRIDGE)
        desk.put("/b", review(BRIDGE))
        desk.rests()


def a_page_that_is_refused_is_not_gone(desk):
    cut = 200, HTML, desk.site.routes["/bridge"][2][:130]
    for week, answer in enumerate([(500, HTML, ""), (403, HTML, ""), CHALLENGE, cut,
                                   redirect("/bridge")]):
        desk.pull("/bridge", answer)
        for day in 0, 8:
            desk.clock.set((16 * week + day) * DAY)
            assert desk.signs()["website"]["problem"]


def a_page_that_times_out_is_not_gone(desk):
    def stall(request):
        desk.clock.skip(31)
        request.rfile.read()  # Until the visit hangs up.
        return ""

    desk.pull("/bridge", stall)
    for _ in range(2):
        desk.visit(problem="slow", pending=0, gone=0)


def a_small_desk_can_pull_all_its_articles(desk):
    soft = 200, *NOT_FOUND[1:]
    for answer in NOT_FOUND, soft:
        desk.put("/bridge", review(BRIDGE))
        desk.put("/ferry", review(FERRY))
        desk.rests()
        desk.pull("/bridge", answer)
        desk.pull("/ferry", answer)
        desk.signs()
        question = desk.asks("gone", "withdrawn", "withdrawn")
    desk.answer(question, "withdraw")
    desk.put("/water", review(WATER))
    desk.signs("new")
    desk.pull("/water", soft)
    desk.signs()
    desk.answer(desk.asks("gone", "withdrawn"), "withdraw")
    desk.rests()


def two_pages_can_give_the_same_notice(desk):
    desk.put("/water", review(WATER))
    for path in "/bridge", "/ferry":
        desk.site.routes[path] = 200, *NOT_FOUND[1:]
    desk.signs("new")
    desk.asks("gone", "withdrawn", "withdrawn")


def nothing_is_gone_while_no_article_comes(desk):
    routes = desk.site.routes
    routes["/closed"] = FOREIGN
    before = dict(routes)

    def without_markup(request):
        return 200, HTML, f"<html><title>{request.path}</title>"

    routes.update({"/bridge": NOT_FOUND, "/ferry": NOT_FOUND})
    for _ in range(3):
        assert "not found" in desk.visit(code=4, problem="http-status", pending=0)["sentence"]
    desk.cron(code=4)
    routes.update(before)
    desk.rests()
    for answer in without_markup, CHALLENGE, FOREIGN, redirect("/closed"), (503, HTML, ""):
        routes.update({"/bridge": answer, "/ferry": answer})
        for _ in range(3):
            report = desk.visit(code=0 if answer is without_markup else 4,
                                problem="http-status", pending=0)
        if answer is without_markup:
            assert "markup" in report["sentence"], report
        else:
            assert report["gone"] == 0 and "user agent" in report["sentence"], report
        routes.update(before)
        desk.visit(pending=0, gone=0)
    for answer in NOT_FOUND, (410, HTML, ""), CHALLENGE, FOREIGN:
        routes.update(dict.fromkeys(before, answer))
        for _ in range(2):
            done = desk.attempt(*desk.words())
            assert done.returncode in (3, 4), (answer, done)
            same(desk.programs.document(done.stdout)["website"]["pending"], 0)
    routes.update(before)
    desk.put("/water", review(WATER))
    desk.signs("new")
    desk.rests()


def a_firewall_before_the_whole_site_is_named(desk):
    for site in desk.site, Site(3, "feed"):
        desk.follow(site).routes.update(dict.fromkeys([*site.routes, "/robots.txt"], (403, HTML, "")))
        assert "user agent" in desk.visit(code=4, problem="http-status")["sentence"]


def a_first_visit_without_an_article_fails(desk):
    for answer in CHALLENGE, NOT_FOUND:
        site = desk.follow(Site(3, "feed"))
        site.routes.update(dict.fromkeys(site.posts, answer))
        for _ in range(2):
            desk.visit(code=4, problem="http-status", pending=0)


main(with_newsdesk([
    a_page_that_is_missed_twice_is_gone,
    a_page_that_is_refused_is_not_gone,
    a_page_that_times_out_is_not_gone,
    a_small_desk_can_pull_all_its_articles,
    two_pages_can_give_the_same_notice,
    nothing_is_gone_while_no_article_comes,
    a_firewall_before_the_whole_site_is_named,
    a_first_visit_without_an_article_fails,
]))
