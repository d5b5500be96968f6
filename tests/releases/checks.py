# SPDX-License-Identifier: Apache-2.0
"""Checks that a release has written, under today's commands."""

import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "publishing"))
from desk import Check, Desk, check, new, old  # noqa: E402


def a_corrected_verdict_stays_replaced(folder, _):
    """A release names only the last version."""
    desk = Desk(folder, (), old)
    claim = desk.claim("The ferry is free.")
    verdicts = [desk.judge(claim, "true", "So.")]
    for rating in "mixed", "misleading", "false":
        verdicts.append(desk.judge(claim, rating, "So.", "--supersedes", verdicts[-1]))
    desk.version = new
    desk.by("cyd", "retract", verdicts[2], "--erase", "--reason", "A name.")
    check(desk.ratings(claim) == ["false"], desk.ratings(claim))
    check(desk.ask("show", verdicts[0])["state"]["body"] == "held", "erased too")


def a_schedule_that_would_fall_is_stopped(folder, _):
    """A release doesn't name the planned records as good."""
    desk = Desk(folder, version=old)
    one = Check(desk, "a")
    schedule = desk.by("cyd", "endorse", one.verdict, "--at", "2099-01-01")
    desk.by("harbor", "team", "revoke", "cyd", "--last", schedule)
    desk.version = new
    check(desk.waiting()[one.verdict]["waits_for"] == "stopped", desk.waiting())


if __name__ == "__main__":
    has_schedules = old.COMMIT != "d3d3196"
    new.main([a_corrected_verdict_stays_replaced,
              *[a_schedule_that_would_fall_is_stopped] * has_schedules])
