# SPDX-License-Identifier: Apache-2.0
"""Checks that a release has written, under today's commands."""

from driver import RELEASED, TODAY, check, main
from integration.publishing.drafts import (Check, ratings_of, staffed_desk, waiting_in,
                                           write_claim, write_verdict)


def a_corrected_verdict_stays_replaced(folder, _):
    """A release names only the last version."""
    desk = staffed_desk(folder, (), RELEASED)
    claim = write_claim(desk, "The ferry is free.")
    verdicts = [write_verdict(desk, claim, "true", "So.")]
    for rating in "mixed", "misleading", "false":
        verdicts.append(write_verdict(desk, claim, rating, "So.",
                                      "--supersedes", verdicts[-1]))
    desk.programs = TODAY
    desk.by("cyd", "retract", verdicts[2], "--erase", "--reason", "A name.")
    check(ratings_of(desk, claim) == ["false"], ratings_of(desk, claim))
    check(desk.json("show", verdicts[0])["state"]["body"] == "held", "erased too")


def a_schedule_is_stopped_only_if_it_would_fall(folder, _):
    """48cc4dc doesn't name the planned records as good; later releases do."""
    desk = staffed_desk(folder, programs=RELEASED)
    one = Check(desk, "a")
    schedule = desk.by("cyd", "endorse", one.verdict, "--at", "2099-01-01")
    desk.by("harbor", "team", "revoke", "cyd", "--last", schedule)
    desk.programs = TODAY
    wanted = "stopped" if RELEASED.commit == "48cc4dc" else "hour"
    check(waiting_in(desk)[one.verdict]["waits_for"] == wanted, waiting_in(desk))


if __name__ == "__main__":
    has_schedules = RELEASED.commit != "d3d3196"
    main([a_corrected_verdict_stays_replaced,
          *[a_schedule_is_stopped_only_if_it_would_fall] * has_schedules])
