# SPDX-License-Identifier: Apache-2.0
"""A scheduled check goes out at its hour by the server's clock, or not at all."""

import os
import time

from driver import Clock, check, found_in, main, same, until
from integration.publishing.cancelled import HOUR, hand_over, publish_count
from integration.publishing.drafts import new_reader, staffed_desk, start_node, waiting_in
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

    def has_reached_server():
        laptop.run("sync", server.node.address())
        chain = server.run("chain", verdict, "--full")
        return PLANNED in chain and "No." in chain

    until(has_reached_server, "the server has the draft's texts")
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


def the_end_of_a_schedule_is_sent_to_the_server(folder, start):
    server, laptop, _ = with_laptop(folder, start)
    laptop.add_member("dan", "checker", "--signoffs", "1", by="harbor")

    def scheduled():
        claim = laptop.add_claim(f"Tilda is {time.time()}.", by="cyd")
        laptop.by("cyd", "publish", claim)
        verdict = laptop.add_verdict(claim, "false", "No.", by="cyd")
        return claim, verdict, laptop.by("cyd", "publish", verdict, "--at", SOON)

    def is_set(schedule):
        return any(entry["schedule"] == schedule and entry["waits_for"] == "hour"
                   for entry in waiting_in(server).values())

    for key, end in (("cyd", lambda claim, verdict, schedule: ("retract", schedule, WHY)),
                     ("cyd", lambda claim, verdict, _: ("retract", verdict, WHY)),
                     ("cyd", lambda claim, *_: ("takedown", claim)),
                     ("cyd", lambda claim, *_: ("blackout", claim, "--words", "Tilda")),
                     ("dan", lambda claim, verdict, _: ("edit", verdict, "--headline=Hi"))):
        ids = scheduled()
        check(is_set(ids[2]), "the server lacks the plan")
        laptop.by(key, *end(*ids))
        check(not is_set(ids[2]), end(*ids))
    schedules = [scheduled()[2] for _ in range(2)]
    start_node(laptop, start, server)
    server.node.end()
    for schedule in schedules:
        laptop.refuses("has not reached", "retract", schedule, WHY, by="cyd", code=5)
        check(laptop.state(schedule)["retraction"], "the cancellation is not saved")
        if schedule == schedules[0]:
            laptop.node.end()


def a_kept_hour_takes_nothing_that_was_added(folder, start):
    desk = desk_with_drafts(folder)
    others = [desk.by("cyd", "claim", "add", "--text", text) for text in ("One.", "Two.")]
    for other in others:
        desk.by("cyd", "publish", other)
    claim = desk.add_claim(PLANNED, by="cyd")

    def source(name):
        return desk.by("cyd", "source", "add", claim, "--url", f"https://{name}.example/",
                       "--stance", "supports")

    planned = source("planned")
    desk.by("cyd", "link", claim, "part-of", others[0], "--note=First link.")
    desk.add_verdict(claim, "false", "No.", "--at", int(time.time()) + HOUR, by="cyd")
    late, cited = source("late"), source("cited")
    desk.by("cyd", "link", claim, "part-of", others[1], "--note=Late link.")
    desk.add_verdict(claim, "false", "Not at all.", by="cyd")
    same(waiting_in(desk)[late]["waits_for"], "publish")
    desk.add_verdict(claim, "false", "Not so.", "--cite", cited, "--cite", planned, by="cyd")
    desk.by("cyd", "edit", claim, "--source", late, "--note=Jon says so.", "--rationale=Nor so.")
    desk.by("cyd", "edit", claim, "--source", planned, "--note=Page 2.", "--text=It is late.")
    clock = Clock(folder)
    clock.set(2 * HOUR)
    start(desk, env=clock.env).wait("published")
    reader = new_reader(desk, "reader")
    hand_over(desk, reader)
    chosen = {"It is late.", "Page 2.", "cited.example", "First link."}
    same(found_in(reader.path, chosen | {"late.example", "Late link."}), chosen)


def a_terminal_asks_before_it_keeps_the_hour(folder, _):
    desk = desk_with_drafts(folder)
    verdict = drafted(desk)
    schedule = desk.by("cyd", "publish", verdict, "--at", SOON)
    edit = "edit", verdict, "--rating=true", "--as", "cyd"
    for seen in desk.run(*edit, "--dry-run"), desk.on_terminal(*edit, typed=b"n\n", code=1):
        check(f"At {SOON}" in seen and "True – Claim" in seen, seen)
        check(not any(words in seen for words in ("not go out", "withdrawn", "--all")), seen)
    same(desk.state(schedule)["retraction"], None)
    desk.on_terminal(*edit, typed=b"y\n")
    check(verdict not in waiting_in(desk), "the edit is not saved")
    same(hours(desk), [SOON])


def equals(folder, start, count):
    """Desk nodes of one rank that have a schedule, and the addresses that they will have."""
    first = desk_with_drafts(folder)
    ledgers = [first] + [new_reader(first, f"node-{n}") for n in range(1, count)]
    addresses = []
    for ledger in ledgers:
        start_node(ledger, start)
        addresses.append(ledger.node.address())
        ledger.node.end()
        first.by("harbor", "desk", "add", ledger.node.id)
    verdict = drafted(first)
    schedule = first.by("cyd", "publish", verdict, "--at", int(time.time()) + HOUR)
    for ledger in ledgers[1:]:
        hand_over(first, ledger, "--unpublished")
    return ledgers, addresses, schedule


def a_ring_of_equals_publishes(folder, start):
    ledgers, addresses, _ = equals(folder, start, 3)
    clock = Clock(folder)
    clock.set(2 * HOUR)
    for n, ledger in enumerate(ledgers):
        start(ledger, "--allow=open", f"--peer={addresses[n - 1]}",
              listen=[addresses[n].split("@")[1]], env=clock.env)
    until(lambda: all(publish_count(each) == 1 for each in ledgers), "the publication")


def a_fast_laptop_that_an_equal_dials_publishes_nothing(folder, start):
    (server, laptop, colleague), _, schedule = equals(folder, start, 3)
    fast = Clock(folder)
    fast.set(2 * HOUR)
    start_node(server, start)
    start_node(laptop, start, server, env=fast.env)
    start_node(colleague, start, laptop)
    laptop.node.wait("publish-waiting", schedule=schedule)
    # The laptop looks again after ten seconds.
    time.sleep(12)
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
          a_fast_laptop_publishes_nothing, the_end_of_a_schedule_is_sent_to_the_server,
          a_kept_hour_takes_nothing_that_was_added, a_terminal_asks_before_it_keeps_the_hour,
          a_ring_of_equals_publishes, a_fast_laptop_that_an_equal_dials_publishes_nothing,
          an_hour_needs_its_zone])
