# SPDX-License-Identifier: Apache-2.0
"""A clock that somebody sets wrong."""

import time

from driver import Clock, check, main, new_desk, same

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
    clock.skip(DAY_S)
    node.wait("published")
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
      future_times_are_a_condition_until_they_are_reset])
