# SPDX-License-Identifier: Apache-2.0
"""A member's terms: a new rule, admitting again, and approving by words."""
import re
import shlex
import time

from driver import check, main, new_desk, same, until
from integration.cli.cli_join import HOUR, Team, is_published


def commands_in(said):
    return [shlex.split(line)[1:] for line in re.findall(r"^ *(assay team member .*)", said, re.M)]


def publishes_alone(desk, key, text):
    claim = desk.add_claim(text, by=key)
    desk.attempt("verdict", "add", claim, "--rating", "false", "--rationale", "No.",
                 "--publish", by=key)
    return is_published(desk, claim)


def a_rule_names_whom_it_misses_and_the_command_binds_them(folder, start):
    desk = new_desk(folder, "harbor")
    name = "Cy \"$(id)\" O'Neil"
    desk.add_member("cy", "checker", "--public-name", name=name)
    desk.add_member("di", "checker", "--signoffs", 1, name="Di Bound")
    desk.by("harbor", "team", "profile", "--signoffs", 1)
    check(name in desk.said and "Di Bound" not in desk.said, desk.said)
    (command,) = commands_in(desk.said)
    check(name in command and "--public-name" in command, command)
    check(publishes_alone(desk, "cy", "The pier is long."), "the old terms are gone")
    same(len(desk.run(*command).split()), 1)
    check(not publishes_alone(desk, "cy", "The ferry is free."), "the rule doesn't bind")
    check(is_published(desk, "pier is long"), "earlier work has fallen")
    desk.by("harbor", "team", "profile", "--signoffs", 1)
    same(commands_in(desk.said), [])
    desk.by("harbor", "team", "member", "cy", "--name", "Cy", "--role", "checker", "--signoffs", 0)
    check(publishes_alone(desk, "cy", "The bridge is old."), "the terms were not relaxed")


def another_role_stands_beside_the_first(folder, start):
    desk = new_desk(folder, "harbor")
    desk.add_member("cy", "checker")
    desk.by("harbor", "team", "member", "cy", "--name", "Cy", "--role", "archivist", "--signoffs", 1)
    check("Both roles" in desk.said, desk.said)
    check(publishes_alone(desk, "cy", "The pier is long."), "the oldest grant doesn't sign")


def new_terms_keep_work_and_nodes_until_the_member_leaves(folder, start):
    team = Team(folder, start, signoffs=0)
    ann, ben = team.ann, team.ben
    ann.run("team", "profile", "--hold", "yes")
    team.admit_ben()
    start(ben).ready()
    verdict = team.check_that_a_draft_arrives("The ferry is free.")
    schedule = ben.run("publish", verdict, "--at", int(time.time()) + HOUR)
    until(lambda: ann.has_record(schedule), "the schedule arrives")
    ann.run("team", "profile", "--signoffs", 1)
    (command,) = commands_in(ann.said)
    ann.on_terminal(*command, typed=b"n\n", code=1)
    grant = ann.run(*command)
    until(lambda: ben.has_record(grant), "the new terms arrive")
    waiting = ann.run("list", "waiting")
    check("is scheduled" in waiting and "successors" not in waiting, waiting)
    ann.run("claim", "add", "--text", "The tide is high.")
    until(lambda: "tide is high" in ben.run("list", "waiting"), "drafts still reach the member")
    last = team.check_that_a_draft_arrives("The pier is long.")
    check("waits for 1 sign-off" in ann.run("list", "waiting"), "the rule doesn't bind")
    ann.run("team", "revoke", command[2], "--last", last)
    check(ben.node.id not in ann.run("desk", "list"), "the leaver's node still gets drafts")
    check(ann.node.id in ann.run("desk", "list"), "the editor's node has left")


def endorse_takes_words_only_on_a_terminal(folder, start):
    desk = new_desk(folder, "harbor")
    desk.run("team", "profile", "--signoffs", 2)
    desk.add_member("cy", "checker")
    desk.add_member("ed", "editor")
    claim = desk.add_claim("The pier is long.", by="cy")
    apart = desk.copy("apart")
    desk.add_verdict(claim, "false", "We measured 20 metres.", by="cy")
    desk.run("endorse", "pier is long", by="ed", code=2)
    desk.on_terminal("--as=ed", "endorse", "pier is long", "--yes", code=2)
    seen = desk.on_terminal("--as=ed", "endorse", "pier is long", typed=b"n\n", code=1)
    check("We measured 20 metres." in seen and "(y/n)" in seen, seen)
    desk.on_terminal("--as=ed", "endorse", "pier is long", typed=b"y\n")
    seen = desk.on_terminal("--as=ed", "endorse", "pier is long", typed=b"n\n", code=1)
    check("no verdict on" in seen, seen)
    other = apart.add_verdict(claim, "true", "It looks long.", by="ed")
    desk.run("import", apart.export("export", "--all", "--unpublished"))
    seen = desk.on_terminal("--as=harbor", "endorse", "pier is long", typed=b"n\n", code=2)
    check("2 verdicts" in seen and other[:16] in seen, seen)
    desk.by("ed", "retract", other, "--reason", "Cy is right.")
    desk.on_terminal("--as=harbor", "endorse", "pier is long", typed=b"y\n")
    check(is_published(desk, claim), "two approvals have not published it")


main([a_rule_names_whom_it_misses_and_the_command_binds_them, another_role_stands_beside_the_first,
      new_terms_keep_work_and_nodes_until_the_member_leaves, endorse_takes_words_only_on_a_terminal])
