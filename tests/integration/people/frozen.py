# SPDX-License-Identifier: Apache-2.0
"""Members' nodes that a release has let in, or left in."""

import shlex

from driver import Scene, main, same


def the_address_of_an_old_invitation_is_learned(folder, start):
    """With 0.5.0, which noted no address, Ben has joined the desk by a link."""
    desk = Scene(folder, "3eb75266/people", "invited").ledger()
    address = start(desk, "--http", "127.0.0.1:0").http_address()
    desk.node.end()
    desk.refuses(f"--http {address}", "status")
    start(desk).wait_for_condition("address-not-served")


def a_node_that_an_old_revocation_left_is_named(folder, _):
    """0.5.0 has changed Ben's terms, and 0.4.0 has revoked him but not his node."""
    scene = Scene(folder, "88bb042/people", "revoked")
    desk = scene.ledger()
    same(len(desk.json("desk", "list")["records"]), 2)
    desk.run("desk", "list")
    command = shlex.split(desk.said.splitlines()[-1])[3:]
    same(command[:3], ["desk", "remove", scene.node])
    desk.run(*command)
    same([len(desk.json("desk", "list")["records"]), desk.said], [1, ""])


main([the_address_of_an_old_invitation_is_learned, a_node_that_an_old_revocation_left_is_named])
