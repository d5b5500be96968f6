# SPDX-License-Identifier: Apache-2.0
"""Joining and new terms, beside a released version."""

from driver import RELEASED, Ledger, check, main, same, until
from integration.cli.cli_join import Team, is_published


def a_released_node_takes_the_request(folder, start):
    team = Team(folder, start)
    team.ann.node.end()
    start(team.ann, "--http", team.http, program=[RELEASED.assayd]).ready()
    link = team.ann.run("team", "invite")
    team.ann.run("team", "invite", "--confirm", team.join(link, 5))
    team.join(link, 0)
    start(team.ben).ready()
    team.check_that_a_draft_arrives("The ferry is free.")


def a_released_program_follows_new_terms(folder, start):
    team = Team(folder, start, signoffs=0)
    team.admit_ben()
    old = Ledger(folder, "ben", RELEASED)
    start(old, "--peer", team.ann.node.address()).ready()
    first = old.add_claim("The pier is long.")
    verdict = old.add_verdict(first, "false", "No.")
    until(lambda: team.ann.has_record(verdict), "the verdict arrives")
    team.ann.run("team", "profile", "--signoffs", 1)
    key = old.json("key", "list")["keys"][0]["key"]
    grant = team.ann.run("team", "member", key, "--name", "Ben", "--role", "checker")
    until(lambda: old.has_record(grant), "the new terms arrive")
    second = old.add_claim("The ferry is free.")
    old.add_verdict(second, "false", "No.")
    until(lambda: "waits for 1" in team.ann.run("list", "waiting"), "the draft arrives")
    for ledger in old, team.ann:
        same([is_published(ledger, first), is_published(ledger, second)], [True, False])
    check(old.attempt("check").returncode == 0, old.said)
    team.ann.run("team", "revoke", key, "--nothing-good")
    shown = Ledger(folder, "ann", RELEASED).json("show", verdict)
    check(not shown["state"]["stands"], "the second revocation doesn't count")


main([a_released_node_takes_the_request, a_released_program_follows_new_terms])
