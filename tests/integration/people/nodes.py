# SPDX-License-Identifier: Apache-2.0
"""Restarts and new node keys keep a desk and its partners together."""

import json

from driver import Ledger, check, free_port, main, same, until
from driver.terminal import Session
from stories.life.desk import Desk, publish, rows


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
    passphrase = ann.folder / "passphrase"
    passphrase.write_text("a long enough passphrase\n")
    passphrase.chmod(0o600)
    ann.run("key", "passphrase", "root", env={"ASSAY_NEW_PASSPHRASE_FILE": str(passphrase)})
    ann.refuses("passphrase", *words)
    check("Inland" in ann.run("partner", "list"), "the partnership has ended unsigned")
    ann.run(*words, env={"ASSAY_PASSPHRASE_FILE": str(passphrase)})
    same([each["kind"] for each in ann.json("log")["records"]].count("separation"), 1)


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
      a_stolen_node_stays_out, a_partnership_ends_only_with_a_yes_and_a_signature])
