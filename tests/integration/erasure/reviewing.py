# SPDX-License-Identifier: Apache-2.0
"""Verdicts under review, and corrections, at home and at other desks."""

from driver import check, document, main, new_ledger, until
from integration.erasure.traces import DeskWithSecret

MARKED = "true [under review]"


def shows(ledger, words, *command):
    return words.lower() in " ".join(ledger.run(*command).lower().split())


def a_review_lasts_until_the_correction_is_published(folder, start):
    desk = DeskWithSecret(folder).add_check()
    desk.hire("ben", "checker", signoffs=1)
    desk.hire("eve", "editor", signoffs=1)
    other = new_ledger(folder, "other").trust(desk.team)
    start(other, "--peer", start(desk, "--allow", "open").address()).wait_for_records(7)
    review = ("verdict", "review", desk.verdict, "--reason", "A reader wrote.")
    desk.sign(*review, by="ben", code=3)
    mark = desk.sign(*review, by="eve")
    desk.sign(*review, code=1)
    until(lambda: shows(other, "A reader wrote.", "chain", desk.claim), "the mark arrives")
    check(other.state(desk.verdict)["review"]["by"] == mark, "not in JSON")
    other.run("prove", desk.claim, "-o", f"{folder}/proof")
    other.run("export", desk.claim, "-o", f"{folder}/export")
    for command in (("chain", desk.claim), ("chain", desk.claim, "--dot"),
                    ("list", "verdicts"), ("verify", f"{folder}/proof"),
                    ("verify", f"{folder}/export")):
        check(shows(other, MARKED, *command), f"not shown by {command}")

    better = desk.sign("verdict", "add", desk.claim, "--rating", "mixed",
                       "--rationale", "In part.", "--supersedes", desk.verdict,
                       "--correction", "We misread the table.", by="ben")
    check(desk.state(desk.verdict)["review"], "a draft ended the review")
    desk.sign("verdict", "review", better, "--reason", "Early", code=3)
    desk.sign("endorse", better, by="eve")
    until(lambda: shows(other, "Correction (the team's error): We misread",
                        "chain", desk.claim)
          and not other.state(desk.verdict)["review"], "the correction arrives")
    desk.sign(*review, code=3)


def a_review_can_end_without_a_change(folder, _):
    desk = DeskWithSecret(folder).add_check()
    review = ("verdict", "review", desk.verdict, "--reason", "The figure.")
    desk.sign(*review, "--end", code=1)
    desk.sign(*review)
    desk.sign(*review, "--end")
    check(desk.state(desk.verdict)["review"] is None, "it is still open")
    add = ("verdict", "add", desk.claim, "--rating", "false", "--rationale",
           "No.", "--update", "He moved.")
    desk.sign(*add, "--beside", code=2)
    desk.sign(*add, "--supersedes", desk.verdict, "--correction", "Too", code=2)
    desk.sign(*add, "--supersedes", desk.verdict)
    said = document(desk.run("--json", "chain", desk.claim))["verdicts"][0]
    check((said["change_cause"], said["change"]) == ("new-facts", "He moved."),
          said)


main([a_review_lasts_until_the_correction_is_published,
      a_review_can_end_without_a_change])
