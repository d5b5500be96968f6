# SPDX-License-Identifier: Apache-2.0
"""A cancelled check stays unpublished, and any other goes out on time."""

import signal
import time

from driver import Clock, check, main, same, until
from integration.publishing.drafts import (Check, new_reader, ratings_of, staffed_desk,
                                           start_node, wait_for_record, waiting_in,
                                           words_at, write_claim, write_verdict)

HOUR = 3600


def schedule(desk, verdict):
    return desk.by("cyd", "endorse", verdict, "--at", str(int(time.time()) + HOUR))


def cancel(desk, record, by="cyd", **more):
    return desk.by(by, "retract", record, "--reason", "The source has recanted.", **more)


def waits(ledger, record):
    return ledger.state(record)["is_waiting"]


def publish_count(ledger):
    return ledger.json("stats")["kinds"].get("publish", 0)


def hand_over(desk, other, *options):
    other.run("import", desk.export("export", "--all", *options))


def server_and_laptop(folder, start, clock):
    """The root key has added the server, and a member the laptop."""
    server = staffed_desk(folder)
    server.by("harbor", "desk", "add")
    start_node(server, start, env=clock.env)
    laptop = new_reader(server, "laptop")
    start_node(laptop, start, server, env=clock.env)
    server.by("ben", "desk", "add", laptop.node.id)
    return server, laptop


def give_schedules(server, laptop, *checks):
    ids = [schedule(server, one.verdict) for one in checks]
    laptop.run("sync", server.node.address())
    until(lambda: all(laptop.json("show", each)["body"] for each in ids), "the plans")
    return ids


def cut_off_laptop(desk):
    """It has the desk's schedules, and no server to ask."""
    laptop = new_reader(desk, "laptop")
    hand_over(desk, laptop, "--unpublished")
    return laptop


def wake(laptop, start, count):
    clock = Clock(laptop.folder, "laptop-clock")
    clock.set(2 * HOUR)
    start(laptop, "--http", "127.0.0.1:0", "--allow=open", env=clock.env)
    for _ in range(count):
        laptop.node.wait("published")


def a_laptop_that_was_off_asks_the_server_first(folder, start):
    clock = Clock(folder)
    server, laptop = server_and_laptop(folder, start, clock)
    cancelled, discarded, kept = (Check(server, tag) for tag in ("a", "b", "c"))
    first, _, last = give_schedules(server, laptop, cancelled, discarded, kept)
    laptop.node.end()
    server.node.end()
    cancel(server, first)
    retraction = cancel(server, discarded.verdict, by="ben")
    clock.set(2 * HOUR)

    # The server publishes at its start, though it lists the absent laptop.
    start(server, "--allow=open", f"--peer={laptop.node.address()}", env=clock.env)
    server.node.wait("published", schedule=last)
    stranger = new_reader(server, "stranger")
    start_node(stranger, start)
    laptop.run("sync", stranger.node.address(), env=clock.env)
    same(publish_count(laptop), 0)
    start_node(laptop, start, server, env=clock.env)
    laptop.node.wait("publish-waiting", schedule=first, node=server.node.id)
    wait_for_record(laptop, retraction)
    laptop.run("sync", server.node.address())
    same([publish_count(each) for each in (server, laptop)], [1, 1])
    check(not waits(laptop, kept.verdict), "the check that was kept waits")


def a_laptop_that_slept_asks_the_server_first(folder, start):
    clock = Clock(folder)
    server, laptop = server_and_laptop(folder, start, clock)
    (planned,) = give_schedules(server, laptop, Check(server, "a"))
    laptop.node.process.send_signal(signal.SIGSTOP)
    retraction = cancel(server, planned)
    clock.set(2 * HOUR)
    laptop.node.process.send_signal(signal.SIGCONT)
    wait_for_record(laptop, retraction)
    laptop.run("sync", server.node.address())
    same(publish_count(laptop), 0)


def two_nodes_that_list_each_other_publish_when_they_meet(folder, start):
    """The root key has added both, so neither ranks above the other."""
    clock = Clock(folder)
    one = staffed_desk(folder)
    other = new_reader(one, "other")
    start_node(other, start)
    other.node.end()
    one.by("harbor", "desk", "add")
    one.by("harbor", "desk", "add", other.node.id)
    planned = schedule(one, Check(one, "a").verdict)
    hand_over(one, other, "--unpublished")
    clock.set(2 * HOUR)
    start(one, "--allow=open", f"--peer={other.node.address()}", env=clock.env)
    one.node.wait("publish-waiting", schedule=planned)
    same(publish_count(one), 0)
    start_node(other, start, one, env=clock.env)
    until(lambda: publish_count(one) == publish_count(other) == 1, "the publication")


def the_only_node_publishes_on_time(folder, start):
    desk = staffed_desk(folder)
    desk.by("cyd", "desk", "add")
    planned = schedule(desk, Check(desk, "a").verdict)
    clock = Clock(folder)
    start_node(desk, start, env=clock.env)
    clock.set(HOUR)
    desk.node.wait("published", schedule=planned)


def planned_records_that_arrive_anyway_release_nothing(folder, start):
    desk = staffed_desk(folder)
    cancelled, discarded, again, late, stopped = checks = [
        Check(desk, tag) for tag in "abcde"]
    claim = write_claim(desk, "The bridge is safe.")
    first = write_verdict(desk, claim, "true", "So it seemed.")
    desk.by("cyd", "endorse", first)
    correction = write_verdict(desk, claim, "false", "No.", "--supersedes", first)
    ids = [schedule(desk, each) for each in [one.verdict for one in checks] + [correction]]
    laptop = cut_off_laptop(desk)
    for record in ids[0], discarded.verdict, ids[2], ids[5]:
        cancel(desk, record)
    desk.by("cyd", "endorse", again.verdict)
    # A supervised member could state any time, to take a public check down.
    cancel(desk, stopped.verdict, by="ben")
    clock = Clock(folder)
    clock.set(HOUR + 60)
    cancel(desk, ids[3], env=clock.env)
    wake(laptop, start, len(ids))

    # The laptop learns last, and a partner has no plan at all.
    partner = new_reader(desk, "partner")
    hand_over(laptop, partner)
    hand_over(laptop, desk)
    hand_over(desk, partner)
    page = f"/claim/{cancelled.claim}/"
    same(laptop.node.get(page)[0], 200)
    hand_over(desk, laptop)
    until(lambda: laptop.node.get(page)[0] == 404, "the page goes")
    for path in "/", "/feed.atom", "/search/?q=claim":
        text = laptop.node.get(path)[1].decode()
        check(late.claim in text and cancelled.claim not in text, path)
    for ledger in desk, partner, laptop:
        same([waits(ledger, one.verdict) for one in checks],
             [True, True, False, False, False])
        same(ratings_of(ledger, claim), ["true"])
    check(cancelled.verdict in waiting_in(desk), "it is not listed as a draft")
    reader = new_reader(desk, "reader")
    hand_over(desk, reader)
    same(words_at(reader, cancelled.texts | discarded.texts), set())

    # The editor's next record brings the planned ones into a claim's export.
    desk.by("cyd", "verdict", "review", first, "--reason", "Looking again.")
    for file in ("export", claim), ("prove", claim):
        (found,) = desk.json("verify", desk.export(*file))["claims"]
        same([each["id"] for each in found["verdicts"]], [first])
    desk.by("cyd", "publish", cancelled.verdict)
    check(not waits(desk, cancelled.claim), "it can't be published on purpose")


def a_takedown_of_a_source_cancels_a_schedule_that_cites_its_edit(folder, _):
    desk = staffed_desk(folder)
    first = Check(desk, "a")
    desk.by("cyd", "endorse", first.verdict)
    desk.by("cyd", "endorse", desk.by("ben", "edit", first.claim, "--source", first.source,
                                      "--note", "Page 3.", "--minor"))
    edit = desk.json("list", "sources")["records"][0]["id"]
    check(edit != first.source, "The source has no edit.")
    update = write_verdict(desk, first.claim, "true", "It has changed.", "--cite", edit)
    schedule(desk, update)
    same(waiting_in(desk)[update]["waits_for"], "hour")
    desk.by("cyd", "takedown", first.source, "--reason", "A minor.")
    same(waiting_in(desk)[update]["waits_for"], "signoff")


if __name__ == "__main__":
    main([
        a_laptop_that_was_off_asks_the_server_first,
        a_laptop_that_slept_asks_the_server_first,
        two_nodes_that_list_each_other_publish_when_they_meet,
        the_only_node_publishes_on_time,
        planned_records_that_arrive_anyway_release_nothing,
        a_takedown_of_a_source_cancels_a_schedule_that_cites_its_edit,
    ])
