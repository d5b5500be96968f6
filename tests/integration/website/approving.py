# SPDX-License-Identifier: Apache-2.0
"""Whoever approves an import is told of its articles that are gone."""

import shlex

from driver import check, main, same
from integration.website.newsdesk import FERRY, Newsdesk

GONE = "/bridge is gone from the website"


def waiting_import(folder):
    desk = Newsdesk(folder)
    desk.add_member("ben", "checker", "--signoffs=1", by="ann")
    desk.options = ["--as", "ben"]
    desk.signs("new", "new")
    return desk, desk.json("imports", "list")["records"][0]["id"]


def the_named_check_can_be_withdrawn_first(folder, _):
    desk, waiting = waiting_import(folder)
    desk.pull("/bridge")
    desk.visit()
    desk.run("imports", "show", waiting)
    check(GONE in desk.said and "/ferry" not in desk.said, desk.said)
    desk.by("ann", *shlex.split(desk.said.splitlines()[-1])[3:])
    desk.by("ann", "endorse", waiting)
    check(GONE not in desk.said, desk.said)
    same(list(desk.public()), [FERRY])


def the_check_of_a_gone_article_is_left_out(folder, _):
    desk, waiting = waiting_import(folder)
    desk.pull("/bridge")
    desk.visit()
    seen = desk.on_terminal("--as", "ann", "endorse", waiting, typed=b"n\n", code=1)
    check("/bridge" in str(seen) and "Go ahead" in str(seen), seen)
    desk.refuses(GONE, "publish", waiting, by="ann", code=3)
    desk.by("ann", "endorse", waiting)
    same(desk.said.count(GONE), 1)
    same(sorted(desk.public()), [FERRY])
    desk.run("imports", "show", waiting)
    check(GONE in desk.said, desk.said)


def a_moved_article_is_not_gone(folder, _):
    desk, waiting = waiting_import(folder)
    desk.rename("/bridge", "/new-bridge")
    desk.visit()
    desk.visit()
    desk.run("imports", "show", waiting)
    check("gone" not in desk.said, desk.said)


main([the_named_check_can_be_withdrawn_first, the_check_of_a_gone_article_is_left_out,
      a_moved_article_is_not_gone])
