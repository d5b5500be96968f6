# SPDX-License-Identifier: Apache-2.0
"""Restarts and new node keys keep a desk and its partners together."""

import json
import re
import signal
import subprocess
import tempfile
import time

from driver import Ledger, check, free_port, main, same, until
from driver.terminal import Session
from stories.life.desk import Desk, found, publish, rows, step


def a_node_says_that_it_lacks_the_address(folder, start):
    desk = Desk(folder, start)
    ann = desk.ann
    desk.join("Ben")
    ann.node.end()
    for words in ["status"], ["peers"], ["sync"], ["team", "invite"]:
        ann.refuses(f"--http {desk.http}", *words)
    check("http" not in start(ann).ready(), "a script has changed the node's defaults")
    ann.node.wait_for_condition("address-not-served")
    for command in "sync", "peers", "inbox":
        said = ann.attempt(command).stderr
        check("the node of Ben" in said and f"assayd --http {desk.http}" in said, said)
    same([row["cause"] for row in rows(ann, "condition")], ["address-not-served"])


def a_terminal_offers_to_remember_the_address(folder, start):
    desk = Desk(folder, start)
    session = Session(desk.ann.command("team", "invite"))
    session.expect("whenever the node starts")
    session.type("y")
    session.expect("Waiting for your colleague")
    session.interrupt()
    ben = desk.join("Ben")
    desk.ann.node.end()
    same(start(desk.ann).http_address(), desk.http)
    ben.run("sync")
    desk.ann.node.end()
    start(Ledger(folder, "other").init(), "--http", desk.http).ready()
    start(desk.ann).wait_for_condition("address-not-served")


def a_partner_that_only_dials_is_missed(folder, start):
    desk = Desk(folder, start)
    partner = desk.add_partner()
    until(lambda: "Inland" in desk.ann.run("peers"), "the partner connects")
    partner.node.end()
    for command in "sync", "peers", "inbox":
        until(lambda: "Not connected: your partner Inland Desk" in desk.ann.attempt(command).stderr,
              f"{command} names the partner")
    said = desk.ann.attempt("peers").stderr
    check("Inland Desk" in said and "No peers" not in said, said)


def a_partnership_ends_only_with_a_yes_and_a_signature(folder, start):
    desk = Desk(folder, start)
    ann, words = desk.ann, ("partner", "remove", "Inland Desk")
    desk.add_partner()
    check("public record" in ann.on_terminal(*words, typed=b"n\n", code=1), "no effect is shown")
    ann.run(*words, "--dry-run")
    check("public record" in ann.said and "Nothing was saved" in ann.said, ann.said)
    passphrase = ann.folder / "passphrase"
    passphrase.write_text("a long enough passphrase\n")
    passphrase.chmod(0o600)
    ann.run("key", "passphrase", "root", env={"ASSAY_NEW_PASSPHRASE_FILE": str(passphrase)})
    ann.refuses("passphrase", *words)
    check("Inland" in ann.run("partner", "list"), "the partnership has ended unsigned")
    ann.run(*words, env={"ASSAY_PASSPHRASE_FILE": str(passphrase)})
    same([each["kind"] for each in ann.json("log")["records"]].count("separation"), 1)


def is_told_of_the_parting(ledger):
    (row,) = until(lambda: rows(ledger, "left"), "the row")
    check("ended the partnership" in row["detail"] and row["author"], row)
    until(lambda: "in step" not in ledger.attempt("peers").stdout, "the connection ends")
    for words in ["peers"], ["partner", "list"], ["sync"]:
        done = ledger.attempt(*words)
        said = " ".join((done.stdout + done.stderr).split())
        check("has ended the partnership" in said, said)
        check(not any(each in said for each in ("Ask its operator", "Not connected", "reached, and")), said)
    ledger.run(*step(row, "end it"))
    same(rows(ledger, "left"), [])


def a_partner_hears_of_the_parting_and_gets_nothing_later(folder, start):
    """Only Inland can dial. The side that is told is connected, or is off until the other restarts."""
    for ann_parts, is_off in (True, False), (True, True), (False, True):
        desk = Desk(tempfile.mkdtemp(dir=folder), start)
        partner = desk.add_partner()
        one, other = (desk.ann, partner) if ann_parts else (partner, desk.ann)
        until(lambda: "in step" in other.run("peers", code=None), "they connect")
        if is_off:
            other.node.end()
        one.run("partner", "remove", "Inland Desk" if ann_parts else "Harbor Desk")
        until(lambda: other.node.id not in one.run("peers", code=None), "the connection ends")
        later = publish(one, "The ferry is free.")
        if is_off:
            one.node.end()
            desk.start_ann()
            start(partner).ready()
        is_told_of_the_parting(other)
        check(not other.has_record(later), "a later check has arrived")
        one.node.end()
        other.node.end()


def colleagues_get_the_command_for_a_new_node_key(folder, start):
    desk = Desk(folder, start)
    ben = desk.join("Ben")
    old = desk.ann.node.id
    desk.ann.run("desk", "remove", old)
    desk.ann.node.end()
    thief = desk.ann.copy("thief")
    (desk.ann.path / "node.key").rename(thief.path / "node.key")
    desk.start_ann()
    desk.ann.run("desk", "add")
    ben.refuses("new key", "sync", code=1)
    ben.run(*re.search(r'"assay (sync \S+)"', ben.said)[1].split())
    check(ben.run("sync").startswith("In step") and not ben.said, ben.said)
    start(ben).wait("peer-in-step")
    check(old not in ben.run("peers"), "the old key is still dialled")
    thief.refuses("refused", "sync", desk.ann.node.address(), code=1)
    desk.ann.run("peers")
    check("removed from your desk" in desk.ann.said and "peer add" not in desk.ann.said, desk.ann.said)


def a_laptop_remembers_its_servers_and_waits_for_none(folder, start):
    ann = Ledger(folder, "ann")
    team = found(ann)
    servers = [start(Ledger(folder, name).init(), "--allow=open") for name in ("one", "two", "three")]
    for server in servers:
        address = server.address()
        ann.run("desk", "add", server.id)
        check(ann.run("sync", address, code=1).startswith("Not in step"), "nothing was sent")
        check("on that node's machine" in ann.said and f"assay trust add {team}" in ann.said, ann.said)
        server.ledger.trust(team)
    until(lambda: ann.run("sync", code=None).count("In step") == 3, "all take the desk")
    claim = publish(ann, "The ferry is free.")
    # A second ledger has a running node, whose connection freezes.
    reader = Ledger(folder, "reader").init().trust(team)
    start(reader, "--peer", servers[0].address()).wait("peer-in-step")
    for server in servers[:2]:
        server.process.send_signal(signal.SIGSTOP)
    began = time.monotonic()
    with subprocess.Popen(reader.command("sync"), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as other:
        said = ann.run("sync", code=(1, 4))
        check(b"has not answered" in other.stderr.read(), "the running node says nothing of it")
    check(time.monotonic() - began < 60, "a frozen peer holds up the sync")
    same((said.count("In step"), said.count("Not in step")), (1, 2))
    check(servers[2].ledger.has_record(claim), said)
    for server in servers[:2]:
        server.process.send_signal(signal.SIGCONT)


def replace_node_key(desk):
    """As the manual says after a theft. Returns the thief's ledger."""
    old = desk.ann.node.id
    desk.ann.run("desk", "remove", old)
    marker = publish(desk.ann, "The ferry is free.")
    until(lambda: desk.partner.has_record(marker), "the partner has the removal", 0.1)
    desk.ann.node.end()
    thief = desk.ann.copy("thief")
    (desk.ann.path / "node.key").rename(thief.path / "node.key")
    desk.start_ann()
    desk.ann.run("desk", "add")
    return old, thief


def a_laptop_finds_its_partners_new_node(folder, start):
    desk = Desk(folder, start)
    desk.add_partner()
    replace_node_key(desk)
    claim = publish(desk.ann, "The pier is long.")
    until(lambda: desk.partner.has_record(claim), "the partner has the next check")
    desk.partner.node.end()
    start(desk.partner).ready()
    claim = publish(desk.ann, "The tram is late.")
    until(lambda: desk.partner.has_record(claim), "the partner remembers the new node")


def a_stolen_node_stays_out(folder, start):
    desk = Desk(folder, start)
    partner = desk.add_partner("--http", f"127.0.0.1:{free_port()}")

    def show(contact):
        request = {"format": "assay-request/1", "for": "server", "to": desk.team, "contact": contact}
        response = partner.node.request("/requests", method="POST", body=json.dumps(request),
                                        headers={"Content-Type": "application/json"})
        return json.loads(response.data)["is_granted"]

    contact = json.loads(desk.ann.node.get("/contact.json")[1])
    check(show(contact), "a desk node is refused")
    before = desk.ann.copy("before")
    _, thief = replace_node_key(desk)
    check(not show(contact), "the stolen node is let in")
    until(lambda: thief.attempt("sync", partner.node.address()).returncode, "the thief is refused")

    # The thief has the root key too, and adds a node where nobody has seen it.
    desk.ann.run("team", "rotate")
    claim = publish(desk.ann, "The pier is long.")
    until(lambda: partner.has_record(claim), "the partner has the rotation")
    start(before, "--http=127.0.0.1:0").ready()
    before.run("desk", "add")
    check(not show(json.loads(before.node.get("/contact.json")[1])), "the old root key lets a node in")

    stranger = Ledger(folder, "stranger")
    stranger.run("init", "--name", "Stranger")
    start(stranger, "--http=127.0.0.1:0").ready()
    stranger.run("desk", "add")
    check(not show(json.loads(stranger.node.get("/contact.json")[1])), "a stranger is let in")


main([a_node_says_that_it_lacks_the_address, a_terminal_offers_to_remember_the_address,
      a_partner_that_only_dials_is_missed, a_laptop_finds_its_partners_new_node,
      a_stolen_node_stays_out, a_partnership_ends_only_with_a_yes_and_a_signature,
      a_partner_hears_of_the_parting_and_gets_nothing_later, colleagues_get_the_command_for_a_new_node_key,
      a_laptop_remembers_its_servers_and_waits_for_none])
