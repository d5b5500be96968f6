# SPDX-License-Identifier: Apache-2.0
"""A member's name that a release has published can be removed everywhere."""

from driver import RELEASED, TODAY, check, main
from integration.publishing.drafts import (NAMES, name_on, ratings_of, staffed_desk, start_node,
                                           wait_for_record, wait_for_words, write_claim,
                                           write_verdict)
from integration.publishing.network import KNOWS_DRAFTS, meet


def a_name_is_taken_out_of_a_released_ledger(folder, start):
    desk = staffed_desk(folder, (), RELEASED, ["--public-name"] if KNOWS_DRAFTS else [])
    claim = write_claim(desk, "The bridge is safe.")
    write_verdict(desk, claim, "false", "It is closed.")
    desk.programs = TODAY
    start_node(desk, start)
    today, released = others = meet(start, desk)
    for other in others:
        wait_for_words(other, {NAMES["ben"], "It is closed."})
    retraction = desk.by("cyd", "name", "remove", NAMES["ben"])
    for other in others:
        wait_for_record(other, retraction)
        check(ratings_of(other, claim) == ["false"], "the verdict fell")
    check(name_on(released, claim) == (None if KNOWS_DRAFTS else NAMES["ben"]),
          "the name at the released node")
    today.run("import", released.export())
    check(name_on(today, claim) is None is name_on(desk, claim), "the name stays")


main([a_name_is_taken_out_of_a_released_ledger])
