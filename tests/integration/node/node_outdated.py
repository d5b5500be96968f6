#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A node refuses a release before 0.6.0, and says that it must upgrade."""
import contextlib
import os
import re
import socket
import sys
import threading

from channel_client import public
from driver import TIMEOUT_S, check, main, new_desk, same, until
from integration.node.node_foreign import connect
from stories.life.desk import Desk
from sync_client import Ledger, Session
from verify_records import bech32m

CLOSE_VERSION = 1
SECRET = os.urandom(32)
PEER = bech32m("node", public(SECRET))


class Outdated(Session):
    agent = "assayd 0.5.0"


class Upgraded(Session):
    agent = "assayd 0.6.0"


def said_by(desk, command):
    done = desk.attempt(command)
    return " ".join((done.stdout + done.stderr).split())


def check_told(desk):
    same(desk.node.wait_for_condition("peer-outdated")["subject"], PEER)
    for command in ("peers", "inbox"):
        until(lambda: "must upgrade" in said_by(desk, command), f"the words of {command}")


def until_refused_as_outdated(node):
    """Until the node has read its ledger, it refuses everybody as unknown."""
    until(lambda: connect(node, [], Ledger(), Outdated, SECRET).closed() == CLOSE_VERSION,
          "the refusal")


def answer_each(server):
    with contextlib.suppress(OSError):
        while True:
            with server.accept()[0] as stream:
                Outdated.answer(stream, SECRET, [], Ledger()).closed()


def one_that_is_dialled(folder, start):
    desk = new_desk(folder)
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(TIMEOUT_S)
        start(desk, f"--peer={PEER}@127.0.0.1:{server.getsockname()[1]}")
        threading.Thread(target=answer_each, args=[server], daemon=True).start()
        check_told(desk)
        until(lambda: [each["reason"] for each in desk.json("peers")["peers"]] == ["outdated"],
              "the reason")


def one_that_dials_until_it_upgrades(folder, start):
    desk = new_desk(folder)
    node = start(desk, desk.configure("[network]", f"allow = {PEER}"))
    same(connect(node, [], Ledger(), Outdated, SECRET).closed(), CLOSE_VERSION)
    check_told(desk)
    session = connect(node, [], Ledger(), Upgraded, SECRET)
    node.wait_for_condition("peer-outdated", False)
    session.end()


def a_partner_is_named_once_and_until_it_is_removed(folder, start):
    desk = Desk(folder, start)
    partner = desk.add_partner()
    added = partner.run("desk", "add", PEER)
    until(lambda: desk.ann.has_record(added), "the partner's new node")
    partner.node.end()
    until_refused_as_outdated(desk.ann.node)
    check_told(desk.ann)
    said = said_by(desk.ann, "peers")
    check(re.search(r"your partner Inland Desk[^:]*(:\d\d UTC)?\. It runs Assay 0", said), said)
    same(said.count("Not connected"), 1)
    desk.ann.run("partner", "remove", "Inland Desk")
    desk.ann.node.wait_for_condition("peer-outdated", False)
    until(lambda: "upgrade" not in said_by(desk.ann, "peers"), "the end of the note")


def a_stranger_raises_no_alarm(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--allow=open")
    same(connect(node, [], Ledger(), Outdated, SECRET).closed(), CLOSE_VERSION)
    check("must upgrade" in node.wait("peer-closed")["reason"], "the log has it")
    check("upgrade" not in desk.attempt("peers").stderr, desk.said)


if __name__ == "__main__":
    sys.exit(main([one_that_is_dialled, one_that_dials_until_it_upgrades,
                   a_partner_is_named_once_and_until_it_is_removed, a_stranger_raises_no_alarm]))
