# SPDX-License-Identifier: Apache-2.0
"""A release's first node and its mirror are upgraded, in either order."""

import shutil

from integration.backup.ledgers import quoted_claim, with_team
from driver import (RELEASED, TODAY, Ledger, check, files_with, free_port, main,
                    new_ledger, next_second, same, until)
from integration.room.mirrored import HTTP


class MirroredDesk:
    def __init__(self, folder, start):
        self.start = start
        self.first = with_team(Ledger(folder, "first", RELEASED))
        self.mirror = new_ledger(folder, "mirror", RELEASED)
        self.listen = f"127.0.0.1:{free_port()}"
        self.settings = {self.first: ""}
        self.serve(self.first)
        self.settings[self.mirror] = f"mirror-of = {self.first.node.address()}"
        self.serve(self.mirror)
        self.settings[self.first] = f"mirrors = {self.mirror.node.id}"
        self.configure(self.first)
        self.first.node.reload()

    def configure(self, ledger):
        return ledger.configure(HTTP, "[network]", self.settings[ledger])

    def serve(self, ledger):
        listen = self.listen if ledger is self.first else "127.0.0.1:0"
        self.start(ledger, self.configure(ledger), listen=[listen]).ready()

    def stop(self, ledger):
        ledger.node.end()
        log = "\n".join(ledger.node.seen)
        check("mirror-starts-over" not in log, log)

    def upgrade(self, ledger):
        self.stop(ledger)
        ledger.programs = TODAY
        self.serve(ledger)

    def wait_for(self, path, status):
        until(lambda: self.mirror.node.get(path)[0] == status,
              f"the mirror answers {status} for {path}")

    def publish(self, text):
        claim = quoted_claim(self.first, text)
        self.first.add_verdict(claim, "false", "No.")
        self.wait_for(f"/claim/{claim}/", 200)
        until(lambda: files_with(self.mirror.path / "captures", text),
              "the mirror has the saved page")
        return claim

    def take_down(self, claim, text):
        self.first.run("hide", claim)
        self.wait_for(f"/claim/{claim}/", 404)
        self.first.run("erase", claim, "--all", "--reason", "Order")
        until(lambda: not files_with(self.mirror, text), "the mirror erases")

    def arrivals(self):
        return {(record["id"], record["lsn"], record["received"])
                for record in self.mirror.json("log", "--limit", "1000")["records"]}


def upgrade_in_turn(desk, *ledgers):
    kept = desk.publish("The pier was rebuilt.")
    text = "Tim rang the bell."
    claim = desk.publish(text)
    arrivals = desk.arrivals()
    next_second()  # A new copy would have later times of arrival.
    for ledger in ledgers:
        desk.upgrade(ledger)
        desk.take_down(claim, text)
        text = f"The {ledger.path.name} ferry is free."
        claim = desk.publish(text)
        desk.wait_for("/health", 200)
    same(arrivals - desk.arrivals(), set())
    page = f"/claim/{kept}/"
    until(lambda: desk.mirror.node.get(page) == desk.first.node.get(page),
          "both rooms have the same page")
    for ledger in ledgers:
        desk.stop(ledger)
        ledger.run("check")


def the_first_node_is_upgraded_first(folder, start):
    desk = MirroredDesk(folder, start)
    upgrade_in_turn(desk, desk.first, desk.mirror)


def the_mirror_is_upgraded_first(folder, start):
    desk = MirroredDesk(folder, start)
    upgrade_in_turn(desk, desk.mirror, desk.first)


def a_released_mirror_follows_the_takedown_of_an_edited_check(folder, start):
    desk = MirroredDesk(folder, start)
    desk.upgrade(desk.first)
    claim = desk.publish("The lodger steals.")
    verdict = desk.first.run("edit", claim, "--text", "The lodger stole.", "--correction", "A slip.",
                             "--publish")
    wordings = claim, desk.first.json("chain", verdict)["claim"]["record"]["id"]

    def wait_until_shown(wanted):
        until(lambda: all((b"lodger" in desk.mirror.node.get(f"/claim/{each}/")[1]) == wanted
                          for each in wordings), f"the mirror shows the words: {wanted}")

    wait_until_shown(True)
    desk.first.run("takedown", claim, "--reason", "An order.")
    wait_until_shown(False)
    desk.first.run("takedown", claim, "--undo")
    wait_until_shown(True)


def a_restored_node_recovers_from_a_released_mirror(folder, start):
    desk = MirroredDesk(folder, start)
    desk.publish("The pier was rebuilt.")
    desk.upgrade(desk.first)
    desk.first.run("backup", f"{folder}/backup")
    late = desk.publish("It came after the backup.")
    desk.stop(desk.first)
    shutil.rmtree(desk.first.path / "db")
    desk.first.run("restore", f"{folder}/backup")
    desk.serve(desk.first)
    until(lambda: desk.first.has_record(late), "the lost check returns")
    until(lambda: not desk.first.json("status")["is_catching_up"], "the end of the wait")
    text = "Tim rang the bell."
    desk.take_down(desk.publish(text), text)


main([the_first_node_is_upgraded_first, the_mirror_is_upgraded_first,
      a_released_mirror_follows_the_takedown_of_an_edited_check,
      a_restored_node_recovers_from_a_released_mirror])
