# SPDX-License-Identifier: Apache-2.0
"""Nodes whose disk fails while they write records from a peer."""

import os
import sys

from driver import check, main, new_ledger, preloading


class Disk:
    """The disk of the programs that run with its environment."""

    def __init__(self, folder):
        self.path = os.path.join(folder, "disk")
        self.set("")
        self.environment = preloading(os.environ["ASSAY_FAIL_DISK"],
                                      ASSAY_TEST_DISK=self.path)

    def set(self, state):
        """In place, since running programs have opened the file."""
        fd = os.open(self.path, os.O_WRONLY | os.O_CREAT)
        os.write(fd, (state or "-").encode())
        os.close(fd)


def begin(folder, start):
    """A node with a disk that may fail, in step with a peer that has a team."""
    a, b = (new_ledger(folder, name) for name in "ab")
    b.trust(a.new_team("Desk"))
    disk = Disk(folder)
    peer = start(a, "--allow", "open")
    node = start(b, "--peer", peer.address(), env=disk.environment)
    node.wait_for_records(1)
    return peer, node, disk


def lose_database(node, disk):
    """The next commit fails at its end, and then the database can't be opened
    again. Returns the two paths of its file."""
    database = os.path.join(node.ledger, "db", "data.mdb")
    os.rename(database, disk.path + ".mdb")
    disk.set("meta")
    return disk.path + ".mdb", database


def check_that_it_failed(node):
    """One line says why the node ends, and systemd sees that it failed."""
    node.gone(4)
    why = [line for line in node.seen if "event=stopping" in line]
    check(len(why) == 1 and "level=error" in why[0] and
          'reason="the disk is full"' in why[0], node.seen)


def a_ledger_that_cannot_be_read_ends_the_node(folder, start):
    """Once started again, the node gets what it missed."""
    peer, node, disk = begin(folder, start)
    paths = lose_database(node, disk)
    peer.ledger.add_claim("A claim.")
    check_that_it_failed(node)
    check(not any("ledger-not-writable" in line for line in node.seen),
          node.seen)
    os.rename(*paths)
    again = start(node.ledger, "--peer", peer.address())
    again.wait_for_records(2)
    again.end()
    peer.end()
    node.ledger.run("check")


def so_does_one_that_could_not_be_written(folder, start):
    """The node waits for free space, and the next attempt does more harm."""
    peer, node, disk = begin(folder, start)
    disk.set("sync")
    peer.ledger.add_claim("A claim.")
    node.wait("ledger-not-writable", reason="the disk is full")
    lose_database(node, disk)
    check_that_it_failed(node)
    peer.end()


def a_full_disk_is_waited_for(folder, start):
    peer, node, disk = begin(folder, start)
    disk.set("sync")
    peer.ledger.add_claim("A claim.")
    node.wait("ledger-not-writable", reason="the disk is full")
    check(node.wait_for_condition("ledger-blocked")["detail"] == "the disk is full", "no cause")
    disk.set("")
    node.wait("ledger-writable")
    node.wait_for_condition("ledger-blocked", False)
    node.wait_for_records(2)
    node.end()
    peer.end()


if __name__ == "__main__":
    sys.exit(main([a_ledger_that_cannot_be_read_ends_the_node,
                   so_does_one_that_could_not_be_written,
                   a_full_disk_is_waited_for]))
