# SPDX-License-Identifier: Apache-2.0
"""A member's terms: a new rule, admitting again, and approving by words."""
import re
import shlex
import time

from driver import Clock, check, main, new_desk, new_ledger, same, until
from driver.programs import execute
from integration.cli.cli_join import HOUR, Team, is_published
from stories.life.desk import rows, step


def commands_in(said):
    """The suggested commands, without "assay --ledger FOLDER"."""
    return [shlex.split(line)[3:] for line in re.findall(r"^ *(assay --ledger .*)", said, re.M)]


def set_terms(desk, key, signoffs, role="checker", **more):
    return desk.run("team", "member", key, "--name", "Cy", "--role", role,
                    "--signoffs", signoffs, "--skip-unreached", **more)


def bens_key(team):
    return team.ben.json("key", "list")["keys"][0]["key"]


def publishes_alone(desk, key, text):
    claim = desk.add_claim(text, by=key)
    desk.attempt("verdict", "add", claim, "--rating", "false", "--rationale", "No.",
                 "--publish", by=key)
    return is_published(desk, claim)


def a_rule_binds_a_checker_and_keeps_their_name_and_work(folder, start):
    desk = new_desk(folder, "harbor")
    desk.add_member("cy", "checker", "--public-name", name="Cy O'Neil")
    desk.add_member("di", "checker", "--signoffs", 1, name="Di Bound")
    check(publishes_alone(desk, "cy", "The pier is long."), "the old terms don't allow it")
    desk.by("harbor", "team", "profile", "--signoffs", 1)
    check("Cy O'Neil" in desk.said and "Di Bound" not in desk.said, desk.said)
    reader = new_ledger(folder, "reader").trust(desk.team)
    reader.run("import", desk.export("export", "--all"))
    same([grant["name"] for grant in reader.json("team", "show", desk.team)["grants"][1:]],
         ["Cy O'Neil", None, "Cy O'Neil"])
    check(not publishes_alone(desk, "cy", "The ferry is free."), "the rule doesn't bind")
    check(is_published(desk, "pier is long"), "earlier work has fallen")
    desk.by("harbor", "team", "profile", "--signoffs", 1)
    same(desk.said, "")
    desk.by("harbor", "team", "member", "cy", "--name", "Cy", "--role", "checker", "--signoffs", 0)
    check(publishes_alone(desk, "cy", "The bridge is old."), "the terms were not relaxed")


def another_role_stands_beside_the_first(folder, start):
    desk = new_desk(folder, "harbor")
    desk.add_member("cy", "checker")
    desk.by("harbor", "team", "member", "cy", "--name", "Cy", "--role", "archivist", "--signoffs", 1)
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
    ann.on_terminal("team", "profile", "--signoffs", 1, typed=b"n\n", code=1)
    grant = ann.run("team", "profile", "--signoffs", 1)
    until(lambda: ben.has_record(grant), "the new terms arrive")
    waiting = ann.run("list", "waiting")
    check("is scheduled" in waiting and "successors" not in waiting, waiting)
    ann.run("claim", "add", "--text", "The tide is high.")
    until(lambda: "tide is high" in ben.run("list", "waiting"), "drafts still reach the member")
    last = team.check_that_a_draft_arrives("The pier is long.")
    check("waits for 1 sign-off" in ann.run("list", "waiting"), "the rule doesn't bind")
    ann.run("team", "revoke", bens_key(team), "--last", last)
    check(ben.node.id not in ann.run("desk", "list"), "the leaver's node still gets drafts")
    check(ann.node.id in ann.run("desk", "list"), "the editor's node has left")


def revoking_reaches_work_under_earlier_terms(folder, start):
    desk = new_desk(folder, "harbor")
    desk.new_key("cy")
    first = set_terms(desk, "cy", 0, by="harbor")
    claims, verdicts = [], []
    for thing in "pier", "ferry", "bridge":
        if thing == "bridge":
            set_terms(desk, "cy", 1, by="harbor")
            latest = set_terms(desk, "cy", 0, by="harbor")
        claims.append(desk.add_claim(f"The {thing} is long.", by="cy"))
        verdicts.append(desk.add_verdict(claims[-1], "false", "No.", by="cy"))

    def left_after(*words):
        ledger = desk.copy("copy")
        ledger.by("harbor", "team", "revoke", *words)
        return [ledger.json("show", each)["state"]["stands"] for each in verdicts]

    same(left_after("cy", "--nothing-good"), [False] * 3)
    same(left_after(latest, "--nothing-good"), [True, True, False])
    same(left_after("cy", "--last", verdicts[0], "--nothing-good"), [True, False, False])
    same(left_after("cy", "--last", verdicts[2], "--nothing-good"), [True] * 3)
    desk.by("harbor", "team", "revoke", "cy", "--last", verdicts[2])
    same(left_after(first, "--last", verdicts[0]), [True, False, True])


def a_last_record_under_earlier_terms_cuts_all_later_work(folder, start):
    desk = new_desk(folder, "harbor")
    desk.add_member("cy", "checker")
    good, bad = (desk.add_claim(f"The {thing} is long.", by="cy") for thing in ("pier", "ferry"))
    set_terms(desk, "cy", 1, by="harbor")
    later = desk.add_claim("The bridge is long.", by="cy")
    desk.by("harbor", "team", "revoke", "cy", "--last", good)
    same([desk.json("show", each)["state"]["stands"] for each in (good, bad, later)],
         [True, False, False])


def stricter_terms_keep_their_place_among_double_roles(folder, start):
    desk = new_desk(folder, "harbor")
    desk.add_member("cy", "checker", "--signoffs", 1)
    set_terms(desk, "cy", 0, "editor", by="harbor")
    set_terms(desk, "cy", 2, by="harbor")
    check(not publishes_alone(desk, "cy", "The pier is long."), "the later role signs")


def an_id_ends_only_its_own_grant(folder, start):
    desk = new_desk(folder, "harbor")
    desk.new_key("cy")
    first = set_terms(desk, "cy", 1, by="harbor")
    claim = desk.add_claim("The pier is long.", by="cy")
    second = set_terms(desk, "cy", 0, by="harbor")
    other = desk.copy("other")
    desk.by("harbor", "team", "revoke", second, "--nothing-good")
    check(desk.state(claim)["stands"] and not publishes_alone(desk, "cy", "The quay is long."), desk.said)
    other.by("harbor", "team", "revoke", first, "--nothing-good")
    check("goes on signing as checker" in other.said and second in other.said, other.said)


def terms_change_again_after_a_successor_was_revoked(folder, start):
    desk = new_desk(folder, "harbor")
    desk.new_key("cy")
    first = set_terms(desk, "cy", 1, by="harbor")
    claim = desk.add_claim("The pier is long.", by="cy")
    second = set_terms(desk, "cy", 0, by="harbor")
    desk.refuses("not signed under that grant", "team", "revoke", second, "--last", claim,
                 by="harbor", code=3)
    desk.by("harbor", "team", "revoke", second, "--nothing-good")
    check("goes on signing as checker" in desk.said and first in desk.said, desk.said)
    relaxed = desk.copy("relaxed")
    set_terms(relaxed, "cy", 0, by="harbor")
    check(publishes_alone(relaxed, "cy", "The quay is long."), "the terms were not relaxed")
    set_terms(desk, "cy", 0, "editor", by="harbor")
    set_terms(desk, "cy", 2, by="harbor")
    check(not publishes_alone(desk, "cy", "The quay is long."), "the later role signs")
    desk.by("harbor", "team", "revoke", "cy", "--nothing-good")
    check(not desk.state(claim)["stands"], "the revocation has missed earlier work")


def both_are_told_of_a_retraction_that_has_fallen(folder, start):
    team = Team(folder, start, signoffs=0)
    ann, ben = team.ann, team.ben
    team.admit_ben()
    claim = ben.add_claim("The pier is long.")
    verdict = ben.add_verdict(claim, "true", "It looks long.")
    ben.run("sync")
    ben.run("retract", verdict, "--reason", "We were wrong.")
    set_terms(ann, bens_key(team), 1)
    ben.run("sync")
    for ledger in ben, ann:
        same([row["cause"] for row in rows(ledger, "fallen")], ["removal"])
    ann.run(*step(rows(ann, "fallen")[0], "again"))
    same(ann.json("chain", claim, code=(0, 1))["standing"]["name"], "none")
    same(rows(ann, "fallen"), [])


def work_that_the_root_has_voided_may_be_a_thiefs(folder, start):
    desk = new_desk(folder, "harbor")
    desk.new_key("cy")
    first = set_terms(desk, "cy", 0, by="harbor")
    desk.add_claim("The pier is long.", by="cy")
    set_terms(desk, "cy", 1, by="harbor")
    desk.by("harbor", "team", "revoke", first, "--nothing-good")
    (row,) = rows(desk, "fallen")
    check("thief" in row["detail"], row)


def a_server_that_the_root_takes_over_stays(folder, start):
    """Both commands mostly run within one second."""
    desk = new_desk(folder, "harbor")
    desk.add_member("ed", "editor")
    server = start(new_ledger(folder, "server")).ready()["node"][0]
    added = desk.by("ed", "desk", "add", server)
    desk.by("harbor", "desk", "add", server)
    desk.by("harbor", "team", "revoke", "ed", "--last", added, "--keep-nodes", code=5)
    check(server in desk.run("desk", "list") and "removed member" not in desk.said, desk.said)


def a_carried_node_leaves_with_its_role(folder, start):
    team = Team(folder, start, signoffs=0)
    team.admit_ben()
    set_terms(team.ann, bens_key(team), 0, "archivist")
    grant = set_terms(team.ann, bens_key(team), 1)
    same(len(team.ann.json("desk", "list")["records"]), 2)
    same(team.ann.said, "")
    team.ann.run("team", "revoke", grant, "--nothing-good")
    same(len(team.ann.json("desk", "list")["records"]), 1)


def only_stricter_terms_void_unsynced_work_and_the_member_is_told(folder, start):
    team = Team(folder, start, signoffs=1)
    ann, ben = team.ann, team.ben
    team.admit_ben()
    kept = ben.add_claim("The pier is long.")
    set_terms(ann, bens_key(team), 0)
    check("sync first" not in ann.said, ann.said)
    ben.run("sync")
    check(publishes_alone(ben, None, "The tide is high."), "the successor doesn't sign")
    ben.run("sync")
    ben.attempt("inbox")
    same(ben.said, "")
    ann.run("team", "profile", "--signoffs", 0)
    same(commands_in(ann.said), [])

    fallen = ben.add_claim("The ferry is free.")
    ann.refuses("--skip-unreached", "team", "profile", "--signoffs", 2, code=3)
    set_terms(ann, bens_key(team), 2)
    ben.run("sync")
    check(not ben.state(fallen)["stands"], "stricter terms have spared unsynced work")
    check("The ferry is free." in ben.run("list", "waiting"), "the claim was not signed again")
    ben.add_verdict(fallen, "false", "It is not.")
    check("Use the claim that was signed again" in ben.said, ben.said)
    check(ann.json("show", kept)["state"]["stands"], "relaxing has voided work")
    check(not publishes_alone(ben, None, "The quay is new."), "the stricter terms don't bind")


def neither_new_terms_nor_inviting_make_a_server(folder, start):
    team = Team(folder, start, signoffs=0)
    ann, ben = team.ann, team.ben
    ann.run("team", "profile", "--hold", "yes")
    server = start(new_ledger(folder, "server"))
    address = server.address()
    server.end()
    ann.run("team", "member", ann.new_key("ed"), "--name", "Ed", "--role", "editor")
    ann.by("ed", "desk", "add", server.id)
    (ann.path / "keys" / "ed.key").unlink()
    team.admit_ben()
    set_terms(ann, bens_key(team), 1)
    set_terms(ann, bens_key(team), 0)
    ben.run("sync")
    ann.node.end()
    clock = Clock(folder)
    clock.set(2 * HOUR)
    for ledger in ann, ben:
        claim = ledger.add_claim(f"The ferry of {ledger.path.name} is free.")
        ledger.add_verdict(claim, "false", "It is not.")
        schedule = ledger.run("publish", claim, "--at", int(time.time()) + HOUR)
        start(ledger, "--peer", address, env=clock.env).wait("publish-waiting", schedule=schedule)
        ledger.node.kill()


def an_invitation_changes_no_role(folder, start):
    team = Team(folder, start)
    team.admit_ben()
    link = team.ann.run("team", "invite", "--role", "editor")
    team.ann.refuses("member already", "team", "invite", "--confirm", team.join(link, 5), code=3)
    (command,) = commands_in(team.ann.said)
    same(command[:5], ["team", "member", bens_key(team), "--role", "editor"])
    team.ann.run(*command)
    team.join(link, 0)


def endorse_takes_words_only_on_a_terminal(folder, start):
    desk = new_desk(folder, "harbor", is_open=False)
    desk.run("team", "profile", "--signoffs", 2)
    desk.add_member("cy", "checker")
    desk.add_member("ed", "editor")
    claim = desk.add_claim("The pier is long.", by="cy")
    apart = desk.copy("apart")
    desk.by("cy", "source", "add", claim, "--url", "https://port.example/plan", "--stance", "refutes")
    desk.add_verdict(claim, "false", "We measured 20 metres.", "--cite-all", by="cy")
    desk.run("endorse", "pier is long", by="ed", code=2)
    desk.on_terminal("--as=ed", "endorse", "pier is long", "--yes", code=2)
    seen = desk.on_terminal("--as=ed", "endorse", "pier is long", typed=b"n\n", code=1)
    check("We measured 20 metres." in seen and "port.example" in seen and "(y/n)" in seen, seen)
    check(len(seen.splitlines()) <= 24, seen)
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


def endorse_shows_what_a_verdict_rests_on(folder, start):
    desk, inland = new_desk(folder, "harbor"), new_desk(folder, "inland")
    claim = inland.add_claim("The pier is long.")
    basis = inland.add_verdict(claim, "false", "We measured 20 metres.")
    desk.trust(inland.team)
    desk.run("import", inland.export())
    desk.add_member("cy", "checker", "--signoffs", 1)
    source = desk.by("cy", "source", "add", claim, "--url", "https://port.example/plan", "--stance", "refutes")
    desk.add_verdict(claim, "false", "No.", "--cite", source, "--rests-on", basis, by="cy")
    desk.by("harbor", "retract", source, "--reason", "It is forged.")
    seen = desk.on_terminal("--as=harbor", "endorse", "The pier is long.", code=3)
    check("withdrawn" in seen and "rests on" in seen and basis[:16] in seen, seen)


def joining_names_why_no_ledger_can_be_made(folder, start):
    team = Team(folder, start)
    link = team.ann.run("team", "invite")
    done = execute(["sh", "-c", 'ulimit -f 1; exec "$@"', "sh",
                    *team.ben.command("team", "join", link, "--allow-private", "--name", "Ben")], 4)
    check("no ledger" not in done.stderr and "full" in done.stderr, done.stderr)


main([a_rule_binds_a_checker_and_keeps_their_name_and_work, another_role_stands_beside_the_first,
      new_terms_keep_work_and_nodes_until_the_member_leaves, revoking_reaches_work_under_earlier_terms,
      a_last_record_under_earlier_terms_cuts_all_later_work, a_carried_node_leaves_with_its_role,
      only_stricter_terms_void_unsynced_work_and_the_member_is_told,
      neither_new_terms_nor_inviting_make_a_server, an_invitation_changes_no_role,
      stricter_terms_keep_their_place_among_double_roles, an_id_ends_only_its_own_grant,
      work_that_the_root_has_voided_may_be_a_thiefs, a_server_that_the_root_takes_over_stays,
      terms_change_again_after_a_successor_was_revoked, both_are_told_of_a_retraction_that_has_fallen,
      endorse_takes_words_only_on_a_terminal, endorse_shows_what_a_verdict_rests_on,
      joining_names_why_no_ledger_can_be_made])
