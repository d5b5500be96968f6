# SPDX-License-Identifier: Apache-2.0
"""A first node and its mirror give the same answers to a program that follows the changes."""

import json
import shutil

from clients import configure_http
from driver import check, free_port, main, new_desk, new_ledger, same, until
from following import Follower, add_claims, back_up, new_room


def page_of(room, after=0, takedowns=0):
    """None while the node doesn't serve."""
    try:
        status, data = room.node.get(f"/api/v1/changes?after={after}&takedowns={takedowns}")
    except ConnectionError:
        return None
    return json.loads(data) if status == 200 else None


class Rooms:
    def __init__(self, folder, start):
        self.start = start
        self.first, self.old = new_room(folder)
        self.mirror = new_ledger(folder, "mirror")
        self.listen = f"127.0.0.1:{free_port()}"
        self.serve_first()
        start(self.mirror, configure_http(
            self.mirror, "[network]", f"mirror-of = {self.first.node.address()}")).ready()
        self.admit()

    def serve_first(self, *lines):
        self.start(self.first, configure_http(self.first, *lines), listen=[self.listen]).ready()

    def admission(self):
        return "[network]", f"mirrors = {self.mirror.node.id}"

    def admit(self):
        configure_http(self.first, *self.admission())
        self.first.node.reload()
        self.agree()

    def restore(self, backup):
        self.first.node.end()
        shutil.rmtree(self.first.path / "db")
        self.first.run("restore", backup)
        self.serve_first(*self.admission())
        self.agree()

    def agree(self):
        def are_same():
            page = page_of(self.first)
            return page is not None and page == page_of(self.mirror)
        until(are_same, "both nodes give the same page")

    def follow_both(self, follower):
        told = set()
        for follower.room in self.first, self.mirror, self.first, self.mirror:
            told |= follower.follow()
        return told


def a_restore_makes_a_follower_begin_again_once(folder, start):
    rooms = Rooms(folder, start)
    backup = back_up(rooms.first, "backup")
    later = add_claims(rooms.first, "later", 2)
    rooms.agree()
    both, alone = Follower(rooms.first), Follower(rooms.mirror, False)
    rooms.follow_both(both)
    alone.follow()

    rooms.restore(backup)
    new = add_claims(rooms.first, "new", 2)
    rooms.agree()
    same((rooms.follow_both(both), both.restarts), (rooms.old | later | new, 1))
    same((alone.follow(), alone.restarts), (rooms.old | later | new, 1))

    # This time the mirror keeps its rows, and the pages that it has cached.
    rooms.restore(back_up(rooms.first, "whole"))
    same((alone.follow(), alone.restarts), (rooms.old | later | new, 2))
    rooms.mirror.run("check")


def a_takedown_is_told_once(folder, start):
    rooms = Rooms(folder, start)
    hidden, erased = rooms.old
    follower = Follower(rooms.mirror)
    follower.follow()
    rooms.first.run("hide", hidden)
    rooms.first.run("erase", erased, "--reason", "Order")
    rooms.agree()
    same(follower.follow(), rooms.old)
    same((rooms.follow_both(follower), follower.restarts), (set(), 0))


def dropped_records_at_the_end_change_nothing(folder, start):
    rooms, other = Rooms(folder, start), new_desk(folder, "other")
    rooms.first.trust(other.team)
    rooms.first.run("import", other.export())
    rooms.first.run("trust", "remove", other.team, "--drop")
    rooms.agree()
    follower = Follower(rooms.first)
    same((rooms.follow_both(follower), follower.restarts), (rooms.old, 0))


def a_mirror_that_lags_says_how_far_it_is(folder, start):
    rooms = Rooms(folder, start)
    reached = page_of(rooms.mirror)
    rooms.first.node.end()
    rooms.serve_first()  # It no longer answers the mirror.
    add_claims(rooms.first, "new", 1)
    ahead = page_of(rooms.first)
    check(ahead["next"] > reached["next"], ahead)
    same(page_of(rooms.mirror, ahead["next"], ahead["takedowns_next"])["next"], reached["next"])


main([a_restore_makes_a_follower_begin_again_once, a_takedown_is_told_once,
      dropped_records_at_the_end_change_nothing, a_mirror_that_lags_says_how_far_it_is])
