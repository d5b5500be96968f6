# SPDX-License-Identifier: Apache-2.0
"""A node that holds a record of a team which it doesn't follow gets its corrections.

The middle desk follows the author, and has rated the author's claim. The far node
follows only the middle desk, and fetches that claim by name."""

import contextlib
import os
import socket

from channel_client import Channel, public, shake_hands
from driver import check, files_with, main, new_desk, new_ledger, same, until
from driver.clock import Clock
from driver.json_form import hex_of
from sync_client import CLOSE, HELLO, Session
from verify_records import bech32m, encode

NAME = "Mara Voss"
DESK, HOLDS, OFFER = 49, 8, 9


def connect(node, other):
    """Both are closed to all other nodes, so no shorter way opens."""
    node.ready()
    other.ready()
    other.ledger.run("peer", "add", node.id)
    node.ledger.run("peer", "add", other.address())


class Scene:
    def __init__(self, folder, start, *settings):
        self.start, self.author = start, new_desk(folder, "author")
        self.author.by("author", "team", "profile", "--hold", "yes")
        self.author.add_member("ben", "checker", "--signoffs", "1", by="author")
        self.author.add_member("eve", "editor", by="author")
        self.claim = self.author.add_claim(f"{NAME} sank the ferry.", by="author")
        self.verdict = self.author.add_verdict(self.claim, "false", "Nobody did.", "--publish",
                                               by="author").split()[0]
        self.middle = new_desk(folder, "middle").trust(self.author.team)
        connect(start(self.middle), start(self.author))
        until(lambda: self.middle.has_record(self.verdict), "the check")
        self.middle.add_verdict(self.claim, "false", "We agree.", "--rests-on", self.verdict)
        self.far = self.reader("far", self.middle, *settings)

    def reader(self, name, of, *settings):
        ledger = new_ledger(self.author.folder, name).trust(self.middle.team)
        connect(self.start(ledger, ledger.configure(*settings)), of.node)
        until(lambda: ledger.has_record(self.verdict), f"{name} fetches the check")
        return ledger

    def publish(self, text):
        claim = self.author.add_claim(text, by="author")
        return claim, self.author.add_verdict(claim, "true", "So.", "--publish", by="author").split()[0]

    def version_at(self, ledger):
        return ledger.json("show", self.verdict)["version"]["state"]


def an_erasure_goes_every_way_that_the_words_went(folder, start):
    scene = Scene(folder, start)
    farther = scene.reader("farther", scene.far)
    scene.author.by("eve", "retract", scene.claim, "--erase", "--all", "--reason", "A minor.")
    until(lambda: farther.state(scene.claim)["body"] == "erased", "the erasure")
    same([each["id"] for each in farther.json("trust", "list")["teams"]], [scene.middle.team])


def other_work_of_that_team_stays_away(folder, start):
    scene = Scene(folder, start)
    claim, _ = scene.publish("The gulls have left.")
    scene.author.by("author", "edit", claim, "--rating", "false", "--correction", "No.", "--publish")
    own = scene.middle.add_claim("The tide is high.")
    until(lambda: scene.middle.has_record(claim) and scene.far.has_record(own), "the news")
    scene.far.node.end()
    scene.far.run("sync", scene.middle.node.address())
    check(not scene.far.has_record(claim), "It has fetched a check that nobody names.")


def a_correction_comes_once_it_is_approved_and_no_draft_does(folder, start):
    scene = Scene(folder, start)
    scene.author.add_claim("Unpublished zebra.", by="author")
    draft = scene.author.add_verdict(scene.claim, "true", "Second reasons.", "--correction",
                                     "We misread it.", by="ben").split()[0]
    scene.author.by("eve", "endorse", draft)
    until(lambda: scene.version_at(scene.far) == "superseded", "the correction")
    until(lambda: scene.far.state(draft)["body"] == "held", "its words")
    same(files_with(scene.far, "Unpublished zebra"), [])


def a_revocation_undoes_a_thiefs_retraction(folder, start):
    scene = Scene(folder, start)
    good = scene.author.add_claim("Eve's own work.", by="eve")
    scene.author.by("eve", "retract", scene.verdict, "--reason", "Stolen.")
    until(lambda: scene.version_at(scene.far) == "retracted", "the retraction")
    scene.author.by("author", "team", "revoke", "eve", "--last", good)
    until(lambda: scene.version_at(scene.far) == "current", "the revocation")


def one_sync_without_a_node_brings_it(folder, start):
    scene = Scene(folder, start)
    scene.far.node.end()
    retraction = scene.author.by("author", "retract", scene.verdict, "--reason", "Wrong.").split()[0]
    until(lambda: scene.middle.has_record(retraction), "the retraction")
    scene.far.run("sync", scene.middle.node.address())
    same(scene.version_at(scene.far), "retracted")


def an_operators_order_stays_in_its_desk(folder, start):
    scene = Scene(folder, start)
    scene.middle.run("erase", scene.claim, "--reason", "A court's order.", "--yes")
    scene.author.by("author", "retract", scene.verdict, "--reason", "Wrong.")
    until(lambda: scene.version_at(scene.far) == "retracted", "the retraction")
    same(scene.far.state(scene.claim)["body"], "held")


def the_quota_holds_for_what_comes_with_a_correction(folder, start):
    scene = Scene(folder, start, "[policy]", "named-quota = 20")
    before = scene.far.json("stats")["records"]
    scene.author.load(by="author", claims=[{"key": f"k{n}", "text": f"Claim {n}."} for n in range(99)])
    scene.author.by("author", "retract", scene.verdict, "--reason", "Wrong.")
    until(lambda: scene.far.json("stats")["records"] >= before + 20, "the day's records")

    def warns():
        scene.far.run("sync")
        return any("correction-waits" in line for line in scene.far.node.drained())

    until(warns, "the warning")
    check(scene.far.json("stats")["records"] <= before + 40, "The quota is passed.")


def a_correction_brings_only_the_files_of_its_check(folder, start):
    scene = Scene(folder, start)

    def cite(claim, text):
        capture = scene.author.by("author", "capture", scene.author.write("page.txt", text))
        return scene.author.by("author", "source", "add", claim, "--stance", "supports",
                               "--title", "Page", "--capture", capture.split()[0])

    other = scene.author.add_claim("The gulls have left.", by="author")
    cite(other, "Unrelated gulls.")
    scene.author.add_verdict(other, "true", "So.", "--publish", by="author")
    until(lambda: files_with(scene.middle, "Unrelated gulls."), "the unrelated file")
    scene.author.by("author", "edit", scene.claim, "--rating", "true", "--correction", "No.",
                    "--cite", cite(scene.claim, "The pilot's report."), "--publish")
    until(lambda: files_with(scene.far, "The pilot's report."), "the correction's file")
    scene.far.node.end()
    scene.far.run("sync", scene.middle.node.address())
    check(scene.far.has_record(other), "The log has a gap.")
    same(files_with(scene.far, "Unrelated gulls."), [])


class Echo(Session):
    """Says the other side's hello back, so the two are in step at once."""

    def __init__(self, stream, secret):
        self.stream, self.channel = stream, Channel(False, secret, os.urandom(32))
        shake_hands(stream, self.channel)
        hello = self.hear(HELLO)
        self.say(*hello[:3], os.urandom(8), *hello[4:])


def a_peer_that_asks_for_ever_does_not_hold_up_a_sync(folder, _):
    desk, clock, secret = new_desk(folder), Clock(folder), os.urandom(32)
    claim = desk.add_claim("The gulls have left.")
    seq = desk.json("show", claim)["seq"]
    desk.run("retract", claim, "--reason", "They are back.")
    holds = encode(bytes.fromhex(hex_of(desk.team))[:8]) + encode(seq) + encode(seq)
    with socket.create_server(("127.0.0.1", 0)) as server:
        address = f"{bech32m('node', public(secret))}@127.0.0.1:{server.getsockname()[1]}"
        sync = desk.spawn("sync", address, env=clock.env)
        peer = Echo(server.accept()[0], secret)

    def is_closed_after_asking():
        peer.say(DESK, bytes(32), HOLDS, 0, 0, b"", holds)
        while (message := peer.hear(DESK, CLOSE))[0] != CLOSE and message[2] != OFFER:
            pass
        return message[0] == CLOSE

    check(not is_closed_after_asking(), "It has left without an offer.")
    clock.skip(31)
    with peer.stream, contextlib.suppress(ConnectionError):
        # A longer pause would end the sync by itself.
        until(is_closed_after_asking, "the sync ends", pause_max_s=0.05)
    same(sync.wait(), 0)


main([an_erasure_goes_every_way_that_the_words_went, other_work_of_that_team_stays_away,
      a_correction_comes_once_it_is_approved_and_no_draft_does,
      a_revocation_undoes_a_thiefs_retraction, one_sync_without_a_node_brings_it,
      an_operators_order_stays_in_its_desk, the_quota_holds_for_what_comes_with_a_correction,
      a_correction_brings_only_the_files_of_its_check,
      a_peer_that_asks_for_ever_does_not_hold_up_a_sync])
