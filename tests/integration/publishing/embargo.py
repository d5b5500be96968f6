# SPDX-License-Identifier: Apache-2.0
"""A scheduled check goes out at its hour by the server's clock, or not at all."""

import os
import time

from driver import Clock, check, main, same
from integration.publishing.cancelled import HOUR, publish_count
from integration.publishing.drafts import staffed_desk, start_node, waiting_in
from integration.publishing.waiting import LATER, SOON, WHY, hours

PLANNED = "It is slow."


def drafted(desk):
    return desk.add_verdict(desk.add_claim(PLANNED, by="cyd"), "false", "No.", by="cyd")


def desk_with_drafts(folder):
    return staffed_desk(folder, ("--hold", "yes"))


def with_laptop(folder, start, env=None):
    """The laptop has the keys, a draft and the server's address. It runs no node."""
    server = desk_with_drafts(folder)
    laptop = server.copy("laptop")
    server.by("harbor", "desk", "add")
    start_node(server, start, env=env)
    laptop.by("cyd", "desk", "add")
    verdict = drafted(laptop)
    laptop.run("sync", server.node.address())
    return server, laptop, verdict


def crossed(folder, *keys):
    """Two members schedule one draft before they sync."""
    desk = desk_with_drafts(folder)
    verdict = drafted(desk)
    laptop = desk.copy("laptop")
    ids = [ledger.by(key, "publish", verdict, "--at", at)
           for ledger, key, at in zip((desk, laptop), keys, (SOON, LATER))]
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    return desk, ids


def cancelling_ends_all_schedules_of_a_check(folder, _):
    desk, ids = crossed(folder, "cyd", "harbor")
    other = desk.by("cyd", "publish", drafted(desk), "--at", LATER)
    desk.by("cyd", "retract", ids[0], WHY)
    for schedule in ids:
        by = desk.json("show", desk.state(schedule)["retraction"]["by"])
        check("cancels" in [each["relation"] for each in by["about"]], by)
    same({entry["schedule"] for entry in waiting_in(desk).values()}, {None, other})


def a_checker_does_not_cancel_half(folder, _):
    desk, ids = crossed(folder, "ben", "cyd")
    desk.refuses("editor", "retract", ids[0], WHY, by="ben", code=3)
    same([desk.state(each)["retraction"] for each in ids], [None, None])


def scheduling_sends_the_plan_to_the_server(folder, start):
    clock = Clock(folder)
    server, laptop, verdict = with_laptop(folder, start, clock.env)
    at = int(time.time()) + HOUR
    first = laptop.by("cyd", "publish", verdict, "--at", at)
    check(server.json("show", first)["body"], "the server lacks the plan")
    edit = laptop.by("cyd", "edit", verdict, "--rationale=Not at all.")
    same(list(waiting_in(server)), [edit])
    clock.set(HOUR + 60)
    server.node.wait("published")
    check(not server.state(edit)["is_waiting"], "the edit is not out")


def nothing_is_scheduled_while_the_server_is_away(folder, start):
    server, laptop, verdict = with_laptop(folder, start)
    laptop.by("cyd", "publish", verdict, "--at", SOON)
    start_node(laptop, start, server)
    laptop.by("cyd", "publish", verdict, "--at", LATER)
    same(hours(server), [LATER])
    server.node.end()
    before = laptop.json("stats")["kinds"]
    for is_running in True, False:
        for words in ("publish", verdict, "--at", SOON), ("edit", verdict, "--headline=Hi"):
            laptop.refuses("can't be reached", *words, by="cyd")
        if is_running:
            laptop.node.end()
    same(laptop.json("stats")["kinds"], before)


def a_fast_laptop_publishes_nothing(folder, start):
    server, laptop, verdict = with_laptop(folder, start)
    planned = server.by("cyd", "publish", verdict, "--at", int(time.time()) + HOUR)
    fast = Clock(folder)
    fast.set(2 * HOUR)
    for _ in range(2):
        laptop.run("sync", server.node.address(), env=fast.env)
    start_node(laptop, start, server, env=fast.env)
    laptop.node.wait("publish-waiting", schedule=planned, node=server.node.id)
    laptop.run("sync", server.node.address())
    same([publish_count(each) for each in (server, laptop)], [0, 0])


def an_hour_needs_its_zone(folder, _):
    desk = desk_with_drafts(folder)
    verdict = drafted(desk)

    def schedule(zone, at, code=0):
        desk.by("cyd", "publish", verdict, "--at", at, env={**os.environ, "TZ": zone}, code=code)

    for zone in "EST5EDT,M3.2.0,M11.1.0", "GMT0BST,M3.5.0/1,M10.5.0":
        for at in "2099-01-01 06:00", "2099-01-01T06:00:00", "2099-01-01", "1 January 2099":
            schedule(zone, at, code=2)
            check("time zone" in desk.said, desk.said)
    same(hours(desk), [None])
    for zone, at in (("EST5", "2099-01-01T01:00:00-05:00"), ("EST5", "2099-01-01 06:00 UTC"),
                     ("EST5", "4070930400"), ("UTC0", "2099-01-01 06:00")):
        schedule(zone, at)
        same(hours(desk), ["2099-01-01T06:00:00Z"])


if __name__ == "__main__":
    main([cancelling_ends_all_schedules_of_a_check, a_checker_does_not_cancel_half,
          scheduling_sends_the_plan_to_the_server, nothing_is_scheduled_while_the_server_is_away,
          a_fast_laptop_publishes_nothing, an_hour_needs_its_zone])
