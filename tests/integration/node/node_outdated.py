#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A node refuses a release before 0.6.0, and says that it must upgrade."""
import os
import socket
import sys

from channel_client import public
from driver import TIMEOUT_S, check, main, new_desk, same, until
from integration.node.node_foreign import connect
from sync_client import Ledger, Session
from verify_records import bech32m

CLOSE_VERSION = 1
SECRET = os.urandom(32)
PEER = bech32m("node", public(SECRET))


class Outdated(Session):
    agent = "assayd 0.5.0"


class Upgraded(Session):
    agent = "assayd 0.6.0"


def check_told(desk):
    same(desk.node.wait_for_condition("peer-outdated")["subject"], PEER)
    for command in ("peers", "inbox"):
        done = desk.attempt(command)
        said = " ".join((done.stdout + done.stderr).split())
        check("must upgrade" in said, f"{command}: {said}")


def one_that_is_dialled(folder, start):
    desk = new_desk(folder)
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(TIMEOUT_S)
        start(desk, f"--peer={PEER}@127.0.0.1:{server.getsockname()[1]}")
        with server.accept()[0] as stream:
            same(Outdated.answer(stream, SECRET, [], Ledger()).closed(), CLOSE_VERSION)
        check_told(desk)
        same([each["reason"] for each in desk.json("peers")["peers"]], ["outdated"])


def one_that_dials_until_it_upgrades(folder, start):
    desk = new_desk(folder)
    node = start(desk, desk.configure("[network]", f"allow = {PEER}"))
    same(connect(node, [], Ledger(), Outdated, SECRET).closed(), CLOSE_VERSION)
    check_told(desk)
    session = connect(node, [], Ledger(), Upgraded, SECRET)
    node.wait_for_condition("peer-outdated", False)
    session.end()


def one_that_is_removed_is_no_longer_named(folder, start):
    desk = new_desk(folder)
    node = start(desk)
    desk.run("desk", "add", PEER)
    until(lambda: connect(node, [], Ledger(), Outdated, SECRET).closed() == CLOSE_VERSION, "hello")
    check_told(desk)
    desk.run("desk", "remove", PEER)
    node.wait_for_condition("peer-outdated", False)
    until(lambda: "upgrade" not in desk.attempt("peers").stderr, "the end of the note")


def a_stranger_raises_no_alarm(folder, start):
    desk = new_desk(folder)
    node = start(desk, "--allow=open")
    same(connect(node, [], Ledger(), Outdated, SECRET).closed(), CLOSE_VERSION)
    check("must upgrade" in node.wait("peer-closed")["reason"], "the log has it")
    check("upgrade" not in desk.attempt("peers").stderr, desk.said)


if __name__ == "__main__":
    sys.exit(main([one_that_is_dialled, one_that_dials_until_it_upgrades,
                   one_that_is_removed_is_no_longer_named, a_stranger_raises_no_alarm]))
