# SPDX-License-Identifier: Apache-2.0
"""Checks that a release has written, under today's commands, and the other way round."""

import re

from driver import RELEASED, TODAY, check, main, until
from integration.publishing.drafts import (Check, new_reader, ratings_of, staffed_desk,
                                           start_node, wait_for_record, waiting_in, write_claim,
                                           write_verdict)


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


def a_release_shows_a_minor_edit_with_its_rating(folder, start):
    """It may call the edit a change."""
    desk = staffed_desk(folder)
    claim = write_claim(desk, "the ferry is free.")
    source = desk.by("ben", "source", "add", claim, "--stance=context", "--url=https://b.example/")
    desk.by("cyd", "endorse", write_verdict(desk, claim, "false", "It costs 2.", "--cite", source))
    verdict = desk.by("ben", "edit", claim, "--text=The ferry is free.", "--source", source,
                      "--title=Fares", "--minor")
    desk.by("cyd", "endorse", verdict)
    wording = desk.json("chain", verdict)["claim"]["record"]["id"]
    reader = new_reader(desk, "reader", RELEASED)
    start_node(desk, start)
    node = start(reader, "--http=127.0.0.1:0", f"--peer={desk.node.address()}")
    wait_for_record(reader, desk.json("log", "--limit=1")["records"][0]["id"])
    until(lambda: reader.has_record(wording) and ratings_of(reader, wording) == ["false"],
          "the release has the rating")
    page = node.get(f"/claim/{wording}/")[1].decode()
    check(re.search(r"<h1.*False.*The ferry is free\.", page), page)


if __name__ == "__main__":
    has_schedules = RELEASED.commit != "d3d3196"
    main([a_corrected_verdict_stays_replaced, a_release_shows_a_minor_edit_with_its_rating,
          *[a_schedule_is_stopped_only_if_it_would_fall] * has_schedules])
