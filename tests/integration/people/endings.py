# SPDX-License-Identifier: Apache-2.0
"""Assay syncs with the desk's other nodes before a grant ends, and afterwards."""

import re
import shutil

from driver import Ledger, check, main, new_ledger, same
from driver.terminal import Session
from stories.life.desk import Desk, found, publish, rows


class Office:
    """Ann's root key is on a laptop, which syncs with the server by hand."""

    def __init__(self, folder, start):
        self.ann, self.server = Ledger(folder, "ann"), new_ledger(folder, "server")
        self.team = found(self.ann)
        self.ann.run("team", "profile", "--hold", "yes")
        self.address = start(self.server.trust(self.team), "--allow=open").address()
        self.ann.run("desk", "add")
        self.ann.run("desk", "add", self.server.node.id)
        self.ben = new_ledger(folder, "ben").trust(self.team)
        self.key = self.ben.new_key("ben")
        self.ann.run("team", "member", self.key, "--name", "Ben", "--role", "editor")
        self.sync(self.ann, self.ben)
        self.first = publish(self.ben, "The ferry is free.")
        self.sync(self.ben, self.ann)

    def sync(self, *ledgers):
        for ledger in ledgers:
            ledger.run("sync", self.address)

    def late_work(self, ledger):
        claim = publish(ledger, "The pier is long.")
        self.sync(ledger)
        return claim


def stands(ledger, record):
    return ledger.state(record)["stands"]


def a_leavers_work_on_the_server_stays(folder, start):
    office = Office(folder, start)
    claim = office.late_work(office.ben)
    office.ann.refuses("To keep all of it", "team", "revoke", "Ben", code=2)
    office.ann.run("team", "revoke", "Ben", "--last", re.search(r"--last (\w+)", office.ann.said)[1])
    check(stands(office.ann, claim), "his last check has fallen")


def a_terminal_asks_and_needs_no_id(folder, start):
    office = Office(folder, start)
    claim = office.late_work(office.ben)
    office.ann.on_terminal("team", "revoke", "Ben", typed=b"y\ny\n")
    check(stands(office.ann, claim), "his last check has fallen")
    office.ann.refuses("not a member", "team", "revoke", office.key, code=1)


def without_the_server_nothing_is_called_all(folder, start):
    office = Office(folder, start)
    office.server.node.end()
    office.ann.refuses("could not sync", "team", "revoke", "Ben", code=2)
    check("all of it" not in office.ann.said and "--last" in office.ann.said, office.ann.said)
    seen = office.ann.on_terminal("team", "revoke", "Ben", typed=b"y\nn\n", code=3)
    check(office.server.node.id[:13] in seen and "nothing was saved" in seen, seen)


def a_revocation_is_sent_or_fails_loudly(folder, start):
    office = Office(folder, start)
    offline = office.ann.copy("offline")
    revocation = office.ann.run("team", "revoke", "Ben", "--nothing-good")
    check(office.server.has_record(revocation), "the server lacks the revocation")
    office.server.node.end()
    stored = offline.run("team", "revoke", "Ben", "--nothing-good", code=5)
    check("no other node" in offline.said and office.server.node.id[:13] in offline.said, offline.said)
    check(offline.has_record(stored), "the revocation was not stored")


def a_rule_waits_for_the_node_that_may_have_a_checkers_work(folder, start):
    office = Office(folder, start)
    ann = office.ann
    ann.run("team", "member", office.key, "--name", "Ben", "--role", "checker")
    office.sync(office.ben)
    claim = office.late_work(office.ben)
    offline = ann.copy("offline")
    ann.run("team", "profile", "--signoffs", 1)
    check(stands(ann, claim), "his last check has fallen")
    office.sync(office.ben)
    claim = office.ben.add_claim("The tram is late.")
    office.ben.refuses("sign-off", "verdict", "add", claim, "--rating", "false", "--rationale", "No.",
                       "--publish", code=3)
    office.server.node.end()
    before = offline.json("stats")["kinds"]
    offline.refuses("--skip-unreached", "team", "profile", "--signoffs", 1, code=3)
    same(offline.json("stats")["kinds"], before)
    offline.run("team", "profile", "--signoffs", 1, "--skip-unreached", code=5)
    same(offline.json("stats")["kinds"]["member"], before["member"] + 1)


def after_a_theft_no_hint_offers_the_thiefs_work(folder, start):
    office = Office(folder, start)
    seen = office.ann.on_terminal("team", "revoke", "Ben", typed=b"n\n", code=2)
    check("assay log" in seen and not re.search(r"--last \w{20}", seen), seen)


def a_theft_waits_for_nobody(folder, start):
    office = Office(folder, start)
    forged = office.late_work(office.ben)
    office.ann.on_terminal("team", "revoke", "Ben", typed=b"n\n", code=2)
    office.ann.refuses("this ledger has", "team", "revoke", "Ben", "--dry-run", code=2)
    office.ann.run("team", "revoke", "Ben", "--last", re.search(r"--last (\w+)", office.ann.said)[1])
    check(stands(office.ann, office.first) and not stands(office.ann, forged), "the cut has moved")
    same([row["claim"] for row in rows(office.ann, "fallen")], [forged])


def stricter_terms_fetch_the_members_work_first(folder, start):
    office = Office(folder, start)
    claim = office.late_work(office.ben)
    office.ann.run("team", "member", office.key, "--name", "Ben", "--role", "editor", "--signoffs", 1)
    check(stands(office.ann, claim), "his last check has fallen")


def a_rotation_counts_nothing_unseen_as_good(folder, start):
    office = Office(folder, start)
    claim = office.late_work(office.ann.copy("deputy"))
    office.ann.refuses("later records of the old key", "team", "rotate", code=2)
    office.ann.run("team", "rotate", "--keep-nodes")
    check(stands(office.ann, claim), "the root's last check has fallen")


def a_restored_ledger_catches_up_before_a_rotation(folder, start):
    desk = Desk(folder, start)
    ann, partner = desk.ann, desk.add_partner("--http=127.0.0.1:0")
    ann.run("backup", "--all", f"{folder}/backup")
    partner.node.end()
    ann.node.end()
    shutil.rmtree(ann.path)
    ann.run("restore", f"{folder}/backup")
    ann.refuses("assay resume", "team", "rotate", code=3)
    desk.start_ann()
    ann.refuses("assay resume", "team", "rotate", code=3)  # The partner has not answered.
    ann.run("resume")
    ann.run("team", "rotate")


def a_terminal_keeps_the_server_that_a_leaver_has_added(folder, start):
    office = Office(folder, start)
    ann, ben = office.ann, office.ben
    ben.run("desk", "add")
    ben.run("desk", "add", office.server.node.id)
    office.sync(ben, ann)
    script = ann.copy("script")
    session = Session(ann.command("team", "revoke", "Ben"))
    for question, answer in (("genuine", "y"), (r"(?s)1\. the node of Ben .*Remove from", "1"),
                             ("all the same", "y"), ("Go ahead", "y")):
        session.expect(question)
        session.type(answer)
    session.end()
    revoke = ("team", "revoke", "Ben", "--nothing-good")
    script.refuses("--keep-node NODE", *revoke, code=3)
    script.refuses("not one of the desk's nodes", *revoke, "--keep-node", "node1", code=2)
    script.run(*revoke, "--keep-node", office.server.node.id[:13])
    for ledger in ann, script:
        nodes = ledger.run("desk", "list")
        same([office.server.node.id in nodes, len(set(re.findall(r"node1\w+", nodes)))], [True, 2])


def a_lost_root_laptop_leaves_the_desk(folder, start):
    desk = Desk(folder, start)
    ben = desk.join("Ben")
    lost = desk.ann.node.id
    desk.ann.node.end()
    shutil.copy(next((desk.ann.path / "keys").glob("root.next*")), f"{folder}/spare.key")
    ben.run("key", "import", f"{folder}/spare.key")
    script = ben.copy("script")
    ben.on_terminal("team", "rotate", "--no-passphrase", typed=b"y\ny\ny\ny\n")
    script.refuses("--remove-nodes", "team", "rotate", code=3)
    script.refuses("--skip-unreached", "team", "rotate", "--remove-nodes", code=3)
    script.run("team", "rotate", "--remove-nodes", "--skip-unreached", code=5)  # The copy has no node.
    for ledger in ben, script:
        check(lost not in ledger.run("desk", "list"), "the laptop still gets drafts")


main([after_a_theft_no_hint_offers_the_thiefs_work,
      a_leavers_work_on_the_server_stays, a_terminal_asks_and_needs_no_id,
      a_revocation_is_sent_or_fails_loudly, a_rule_waits_for_the_node_that_may_have_a_checkers_work,
      without_the_server_nothing_is_called_all, a_theft_waits_for_nobody,
      stricter_terms_fetch_the_members_work_first, a_rotation_counts_nothing_unseen_as_good,
      a_restored_ledger_catches_up_before_a_rotation,
      a_terminal_keeps_the_server_that_a_leaver_has_added, a_lost_root_laptop_leaves_the_desk])
