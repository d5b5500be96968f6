# SPDX-License-Identifier: Apache-2.0
"""Whose records a node keeps, and ledgers that went astray: what comes of
them between nodes that run."""

import os
import shutil
import sys

from driver import Ledger, check, main, new_desk, new_ledger, until
from integration.node import hostile


def claim_as(ledger, key, text):
    return ledger.run("--as", key, "claim", "add", "--text", text,
                      "--url", "https://a.example/")


def configure(folder, *policy):
    path = os.path.join(folder, "assayd.conf")
    with open(path, "w", encoding="utf-8") as file:
        file.write("\n".join(("[policy]", *policy)) + "\n")
    return "--config", path


def desks(folder):
    """A ledger with four teams that have a claim each, and vouch for the next
    one in a row."""
    ledger = new_ledger(folder, "a")
    names = ("one", "two", "three", "four")
    teams = {name: ledger.new_team(name.capitalize()) for name in names}
    claims = {name: claim_as(ledger, name, name) for name in names}
    for name, other in zip(names, names[1:]):
        ledger.run("--as", name, "team", "vouch", teams[other])
    return ledger, teams, claims


def those_that_are_vouched_for_are_kept(folder, start):
    """So many steps from a trusted team as the configuration says, and no more.
    Who vouches is known after one comparison, and the next brings what they
    vouch for."""
    a, teams, claims = desks(folder)
    first = start(a, "--allow", "open")
    # Of each team a root, a claim and a voucher for the next one.
    for steps, names in ((1, ("one", "two")), (2, ("one", "two", "three"))):
        b = new_ledger(folder, f"b{steps}")
        b.trust(teams["one"])
        second = start(b, "--peer", first.address(),
                       *configure(folder, f"accept = vouched:{steps}"))
        second.wait_for_records(3 * len(names))
        b.run("sync")  # Nothing more comes.
        check(b.claims() == sorted(claims[name] for name in names),
              f"{steps} steps: {b.claims()}")
        second.end()
    first.end()


def open_takes_any_team(folder, start):
    a, _, claims = desks(folder)
    first = start(a, "--allow", "open", *configure(folder, "accept = open"))
    b = new_ledger(folder, "b")
    second = start(b, "--peer", first.address(),
                   *configure(folder, "accept = open"))
    second.wait_for_records(11)
    check(b.claims() == sorted(claims.values()), "a team is missing")
    second.end()
    first.end()


def enough_of_a_team_is_enough_for_a_day(folder, start):
    """Its peer is told so, and has nothing more to send."""
    a, _, _ = desks(folder)
    for number in range(9):
        claim_as(a, "one", f"And {number}.")
    first = start(a, "--allow", "open", *configure(folder, "accept = open"))
    b = new_ledger(folder, "b")
    second = start(b, "--peer", first.address(),
                   *configure(folder, "accept = open", "team-quota = 3"))
    second.wait("peer-in-step")
    second.wait_for_records(11)
    claim_as(a, "one", "And more.")
    claim_as(a, "four", "Its third record.")
    second.wait_for_records(12)
    b.run("sync")
    check(len(b.claims()) == 5, b.claims())
    second.end()
    first.end()


def who_is_trusted_no_longer_stays_as_it_was(folder, start):
    """Without --drop: what came is kept, and nothing more comes."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    teams = [a.new_team(name) for name in ("Desk", "Other")]
    old = [claim_as(a, name, "Old.") for name in ("desk", "other")]
    b.trust(*teams)
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait_for_records(4)
    b.run("trust", "remove", teams[0])
    second.end()
    claim_as(a, "desk", "New.")
    new = claim_as(a, "other", "New.")
    second = start(b, "--peer", first.address())
    second.wait_for_records(5)
    second.wait("peer-in-step")
    # One that is written while both run goes by another way.
    claim_as(a, "desk", "Newer.")
    newer = claim_as(a, "other", "Newer.")
    second.wait_for_records(6)
    check(b.claims() == sorted([*old, new, newer]), b.claims())
    second.end()
    first.end()


def an_old_backup_comes_to_the_same(folder, start):
    """Restored, it gets back what it had signed itself; where it signs before
    that, its log forks, and all have both branches."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    b.trust(a.new_team("Desk"))
    a.add_claim("Before the backup.")
    backup = os.path.join(folder, "ledger.mdb")
    a.run("backup", backup)
    a.add_claim("After it.")
    first = start(a, "--allow", "open")
    second = start(b, "--allow", "open", "--peer", first.address())
    second.wait_for_records(3)
    first.end()
    for count, name in ((3, "c"), (4, "d")):
        restored = Ledger(folder, name)
        restored.run("restore", backup)
        shutil.copytree(os.path.join(a, "keys"),
                        os.path.join(restored, "keys"), dirs_exist_ok=True)
        if count == 4:
            restored.add_claim("In place of it.")
        third = start(restored, "--allow", "open", "--peer",
                      second.address())
        third.wait_for_records(count)
        second.wait_for_records(count)
        check(restored.claims() == b.claims() and
              len(b.claims()) == count - 1, "they do not hold the same")
        third.end()
    # Both go on behind the fork, and others get all of it at once.
    fresh = new_ledger(folder, "e")
    fresh.trust(b.run("trust", "list").split()[0])
    fourth = start(fresh, "--peer", second.address())
    fourth.wait_for_records(4)
    check(fresh.claims() == b.claims(), "they do not hold the same")
    fourth.end()
    second.end()
    fresh.run("check")


def a_delegation_that_is_missing_is_got(folder, start):
    """The record of a member comes before that which made it one."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    b.trust(team)
    member = a.run("key", "new", "--name", "ann", stdin="")
    a.run("--as", "desk", "team", "member", member.split()[-1],
          "--name", "Ann", "--role", "checker")
    claim = a.run("--as", "ann", "--team", team, "claim", "add",
                  "--text", "Early.", "--url", "https://a.example/")
    path = os.path.join(folder, "all.cbor")
    a.run("export", "--all", "-o", path)
    early = hostile.exported(path)[-1]
    second = start(b, "--allow", "open")
    second.ready()
    stranger = hostile.neighbour(second.found["listen"][0])
    stranger.send([hostile.GOSSIP, 0, 0, early], [hostile.PING, 1])
    check(stranger.wait(hostile.PONG) is not None, "it is put out")
    b.run("list", "claims", code=1)  # There are none.
    first = start(a, "--allow", "open")
    b.run("peer", "add", first.address())
    second.wait_for_records(3)
    check(b.claims() == [claim], b.claims())
    stranger.close()
    second.end()
    first.end()


def who_is_made_a_member_follows_once_he_speaks(folder, start):
    """A stranger's grant to a key here brings nothing; the first word that is
    signed under it, while the node runs, brings all."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    key = b.run("key", "new", "--name", "ann", stdin="")
    a.run("team", "member", key.split()[-1], "--name", "Ann",
          "--role", "editor")
    path = os.path.join(folder, "all.cbor")
    a.run("export", "--all", "-o", path)
    b.run("import", path)
    claims = [a.add_claim("Theirs.")]
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait("peer-in-step")
    b.run("list", "claims", code=1)  # There are none.
    claims.append(b.run("--team", team, "claim", "add", "--text",
                        "Ours.", "--url", "https://a.example/"))
    second.wait_for_records(4)
    check(b.claims() == sorted(claims), b.claims())
    second.end()
    first.end()


def a_restart_finds_bodies_behind_many_drafts(folder, start):
    """The node is killed when it has the publication, but not yet the words."""
    desk = new_desk(folder)
    desk.run("team", "profile", "--hold", "yes")
    desk.load(claims=[{"key": f"k{n}", "text": f"Draft {n}."} for n in range(9000)])
    claim = desk.add_claim("The pier is sinking.")
    verdict = desk.add_verdict(claim, "false", "It stands.")
    late = new_ledger(folder, "late").trust(desk.team)
    late.run("import", desk.export())
    desk.run("publish", verdict)
    node = start(late, "--allow=open")
    node.ready()
    stranger = hostile.neighbour(node.found["listen"][0])
    stranger.send([hostile.GOSSIP, 0, 0, hostile.exported(desk.export())[-1]])
    node.wait_for_records(desk.json("stats")["records"])
    node.kill()
    stranger.close()
    check(late.state(claim)["body"] == "missing", "The words have come too early.")
    start(late, "--peer", start(desk, "--allow=open").address())
    until(lambda: late.state(claim)["body"] == late.state(verdict)["body"] == "held", "the words")


if __name__ == "__main__":
    sys.exit(main([
        those_that_are_vouched_for_are_kept,
        open_takes_any_team,
        enough_of_a_team_is_enough_for_a_day,
        who_is_trusted_no_longer_stays_as_it_was,
        an_old_backup_comes_to_the_same,
        a_delegation_that_is_missing_is_got,
        who_is_made_a_member_follows_once_he_speaks,
        a_restart_finds_bodies_behind_many_drafts,
    ]))
