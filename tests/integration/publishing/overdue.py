# SPDX-License-Identifier: Apache-2.0
"""A node that was away asks its peers before it carries out a schedule."""

import signal
import socket
import time

from driver import TIMEOUT_S, Clock, check, main, same
from integration.publishing.drafts import Check, new_reader, staffed_desk, start_node

HOUR = 3600


class Scene:
    """A desk has scheduled two checks. Only its partner has the cancellation of
    the first, as after the desk's machine was rolled back."""

    def __init__(self, folder, start):
        self.clock = Clock(folder)
        self.desk = staffed_desk(folder)
        self.desk.by("harbor", "desk", "add")
        cancelled, self.kept = (
            self.desk.by("cyd", "endorse", Check(self.desk, tag).verdict,
                         "--at", int(time.time()) + HOUR) for tag in "ab")
        lost = self.desk.copy("lost")
        self.retraction = lost.by("cyd", "retract", cancelled, "--reason", "It is wrong.")
        self.partner = new_reader(self.desk, "partner")
        self.partner.run("import", lost.export("export", "--all"))
        start_node(self.partner, start, env=self.clock.env)

    def check_only_one_is_published(self):
        check(self.desk.has_record(self.retraction), "the desk lacks the cancellation")
        same(self.desk.json("stats")["kinds"].get("publish", 0), 1)


def a_server_asks_the_peer_that_it_dials(folder, start):
    scene = Scene(folder, start)
    scene.clock.set(2 * HOUR)
    node = start(scene.desk, "--peer", scene.partner.node.address(), env=scene.clock.env)
    node.wait("publish-overdue")
    node.wait("published", schedule=scene.kept)
    scene.check_only_one_is_published()


def a_server_waits_for_a_node_that_calls(folder, start):
    scene = Scene(folder, start)
    scene.desk.run("peer", "add", scene.partner.node.id)
    slow = Clock(folder, "slow", slowdown=100)
    slow.set(2 * HOUR)
    node = start(scene.desk, env=slow.env)
    node.wait("publish-overdue")
    scene.partner.run("sync", node.address())
    node.wait("published", schedule=scene.kept)
    scene.check_only_one_is_published()


def a_server_that_slept_asks_again(folder, start):
    scene = Scene(folder, start)
    scene.partner.node.end()
    empty = new_reader(scene.desk, "empty")
    start_node(empty, start, env=scene.clock.env)
    start_node(scene.desk, start, empty, env=scene.clock.env)
    node = scene.desk.node
    node.wait("peer-in-step")
    node.process.send_signal(signal.SIGSTOP)
    empty.run("import", scene.partner.export("export", "--all"))
    scene.clock.set(2 * HOUR)
    node.process.send_signal(signal.SIGCONT)
    node.wait("publish-overdue")
    node.wait("published", schedule=scene.kept)
    scene.check_only_one_is_published()


def one_sync_asks_first_and_then_delivers(folder, start):
    scene = Scene(folder, start)
    scene.clock.set(2 * HOUR)
    scene.desk.run("sync", scene.partner.node.address(), env=scene.clock.env)
    scene.check_only_one_is_published()
    same(scene.partner.json("stats")["kinds"].get("publish", 0), 1)


def one_sync_publishes_if_its_peer_is_away(folder, start):
    scene = Scene(folder, start)
    scene.clock.set(2 * HOUR)
    scene.partner.node.end()
    scene.desk.run("sync", scene.partner.node.address(), env=scene.clock.env, code=4)
    same(scene.desk.json("stats")["kinds"].get("publish", 0), 2)


def one_sync_that_is_interrupted_publishes_nothing(folder, start):
    scene = Scene(folder, start)
    scene.clock.set(2 * HOUR)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(TIMEOUT_S)
        peer = f"{scene.partner.node.id}@127.0.0.1:{silent.getsockname()[1]}"
        with scene.desk.spawn("sync", peer, env=scene.clock.env) as sync, silent.accept()[0] as link:
            sync.send_signal(signal.SIGINT)
            sync.wait(TIMEOUT_S)
            # The command's node ends a moment later. If the peer hung up first, it would be away.
            link.settimeout(TIMEOUT_S)
            while link.recv(4096):
                pass
    same(scene.desk.json("stats")["kinds"].get("publish", 0), 0)


def a_silent_peer_delays_only_briefly(folder, start):
    scene = Scene(folder, start)
    clock = Clock(folder, "own")
    clock.set(2 * HOUR)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        peer = f"{scene.partner.node.id}@127.0.0.1:{silent.getsockname()[1]}"
        node = start(scene.desk, "--peer", peer, env=clock.env)
        node.wait("publish-overdue")
        node.end()
        same(scene.desk.json("stats")["kinds"].get("publish", 0), 0)
        node = start(scene.desk, "--peer", peer, env=clock.env)
        node.wait("publish-overdue")
        clock.skip(15)
        node.wait("published", schedule=scene.kept)


def a_node_that_knows_nobody_does_not_wait(folder, start):
    scene = Scene(folder, start)
    scene.clock.set(2 * HOUR)
    node = start(scene.desk, env=scene.clock.env)
    node.wait("published", schedule=scene.kept)
    check("publish-overdue" not in "".join(node.seen), node.seen)


if __name__ == "__main__":
    main([a_server_asks_the_peer_that_it_dials, a_server_waits_for_a_node_that_calls,
          a_server_that_slept_asks_again, one_sync_asks_first_and_then_delivers,
          one_sync_publishes_if_its_peer_is_away,
          one_sync_that_is_interrupted_publishes_nothing,
          a_silent_peer_delays_only_briefly, a_node_that_knows_nobody_does_not_wait])
