# SPDX-License-Identifier: Apache-2.0
"""A clock that somebody sets wrong."""

import time

from driver import Clock, check, main, new_desk, same, until

HOUR_S = 3600
DAY_S = 24 * HOUR_S


def start_with_schedules(folder, start, *in_s):
    desk = new_desk(folder)
    for each in in_s:
        desk.add_verdict(desk.add_claim(f"It rains in {each} seconds."), "false", "It doesn't.",
                         "--at", str(int(time.time()) + each))
    clock = Clock(desk.folder)
    node = start(desk, env=clock.env)
    node.ready()
    return desk, node, clock


def published(desk):
    return desk.json("stats")["kinds"].get("publish", 0)


def a_jump_publishes_nothing_early(folder, start):
    desk, node, clock = start_with_schedules(folder, start, HOUR_S, 3 * HOUR_S)
    clock.jump(7 * DAY_S)
    same(node.wait_for_condition("clock-jumped")["detail"], "It was set ahead by 10080 minutes.")
    same(published(desk), 0)
    clock.set(2 * HOUR_S)
    node.wait("published")
    clock.jump(0)
    node.wait_for_condition("clock-jumped", False)
    same(published(desk), 1)
    node.end()


def a_new_time_counts_after_a_day(folder, start):
    _, node, clock = start_with_schedules(folder, start, 3 * DAY_S)
    clock.jump(7 * DAY_S)
    node.wait("clock-jumped")
    clock.set(DAY_S)
    node.wait("published")
    node.end()


def wait_for_doubt(node, hours):
    detail = f"It was set ahead by {hours * 60} minutes."
    until(lambda: node.wait_for_condition("clock-jumped")["detail"] == detail, detail)


def pauses_of_a_virtual_machine_do_not_add_up(folder, start):
    """It works for 8 hours and is paused for 16. A check is due on the fifth morning."""
    desk, node, clock = start_with_schedules(folder, start, 4 * DAY_S + HOUR_S)
    for day in range(1, 6):
        same(published(desk), 0)
        clock.set(day * 8 * HOUR_S)
        clock.jump(day * 16 * HOUR_S)
        node.wait("clock-jumped")
        wait_for_doubt(node, 16)
    node.wait("published")
    node.end()


def two_jumps_in_a_row_publish_nothing_early(folder, start):
    desk, node, clock = start_with_schedules(folder, start, 5 * DAY_S)
    for days in 7, 9:
        clock.jump(days * DAY_S)
        wait_for_doubt(node, days * 24)
    same(published(desk), 0)
    node.end()


def a_jump_that_was_undone_never_counts(folder, start):
    desk, node, clock = start_with_schedules(folder, start, 3 * DAY_S)
    for jumped_h, passed_h in (168, 0), (1, 20), (336, 21):
        clock.set(passed_h * HOUR_S)
        clock.jump(jumped_h * HOUR_S)
        node.wait("clock-jumped")
    clock.set(30 * HOUR_S)
    wait_for_doubt(node, 335)
    same(published(desk), 0)
    node.end()


def future_times_are_a_condition_until_they_are_reset(folder, start):
    desk = new_desk(folder)
    clock = Clock(desk.folder)
    clock.jump(7 * DAY_S)
    desk.add_claim("It is next week.", env=clock.env)
    node = start(desk)
    check("--reset-times" in node.wait_for_condition("future-times")["advice"], "no advice")
    desk.run("check", "--repair", "--reset-times")
    node.wait_for_condition("future-times", False)
    node.end()


main([a_jump_publishes_nothing_early, a_new_time_counts_after_a_day,
      pauses_of_a_virtual_machine_do_not_add_up, a_jump_that_was_undone_never_counts,
      two_jumps_in_a_row_publish_nothing_early, future_times_are_a_condition_until_they_are_reset])
