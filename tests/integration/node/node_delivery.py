# SPDX-License-Identifier: Apache-2.0
"""A desk learns which other desks have its corrections and removals."""

import re
import signal
import time

from driver import RELEASED, TODAY, Clock, Ledger, check, free_port, main, request, same, until

HOUR, DAY = 3600, 86400


class Desk(Ledger):
    """With drafts and a room, as the manual sets a desk up."""

    def __init__(self, folder, start, name, env=None, programs=TODAY):
        super().__init__(folder, name.split()[0].lower(), programs, env)
        self.starter, self.port, self.metrics = start, free_port(), f"127.0.0.1:{free_port()}"
        self.link = f"http://127.0.0.1:{self.port}/"
        self.team = self.run("init", "--name", name, "--no-passphrase").split()[-1]
        self.run("team", "profile", "--hold", "yes")
        self.start()
        self.run("desk", "add")

    def start(self):
        self.starter(self, "--log=debug", self.configure(
            "[http]", f"listen = 127.0.0.1:{self.port}", f"url = {self.link}",
            "[metrics]", f"listen = {self.metrics}", "[network]", "private-links = yes")).ready()

    def add_partner(self, other):
        self.run("partner", "add", other.link, "--allow-private")
        other.run("partner", "accept", self.team)

    def publish(self, text):
        claim = self.add_claim(text)
        return claim, self.add_verdict(claim, "false", "We looked.", "--publish").split()[0]

    def correct(self, claim, rating="true"):
        self.run("edit", claim, "--rating", rating, "--correction", "We misread it.", "--publish")

    def report(self, claim):
        """What the short chain says after its last line."""
        return " ".join(self.run("chain", claim, "--brief").split("records: --full")[1].split())

    def reports(self, claim, text):
        until(lambda: re.fullmatch(text, self.report(claim)), text)

    def asked_count(self):
        return sum("event=peer-asked" in line for line in self.node.drained())

    def lacking_count(self):
        text = request(self.metrics, "/metrics").data.decode()
        return int(re.search(r"(?m)^assayd_desks_lacking_corrections (\d+)$", text)[1])

    def peer(self, other):
        return next(peer for peer in self.json("peers")["peers"] if peer["node"] == other.node.id)


class Scene:
    def __init__(self, folder, start):
        self.clock = Clock(folder)
        self.own, self.coast, self.hill = (
            Desk(folder, start, name, self.clock.env) for name in ("Harbor Desk", "Coast Desk", "Hill Desk"))
        self.claim, self.verdict = self.own.publish("Mara Voss sank the ferry.")
        for other in (self.coast, self.hill):
            self.own.add_partner(other)
            until(lambda: other.has_record(self.verdict), "the check arrives")

    def stop(self, desk):
        desk.node.end()
        until(lambda: self.own.peer(desk)["reason"], "the desk is away")


UNKNOWN = "This node doesn't know which desks have this correction."
AWAY = r"Coast Desk lacks it as far as Assay knows, and was last heard on \d.* UTC\."


def a_desk_that_is_off_is_named_until_it_has_the_correction(folder, start):
    scene = Scene(folder, start)
    own, claim = scene.own, scene.claim
    same(own.report(claim), "")
    scene.stop(scene.coast)
    own.correct(claim)
    check("reached no other" not in own.said and "Anybody" not in own.said, own.said)
    own.reports(claim, rf"1 of 2 desks has this correction\. {AWAY}")

    check("desks ha" not in own.run("chain", claim) and "Coast Desk lacks" in own.said, own.said)
    for public in (own.run("--json", "chain", claim), own.node.get(f"/claim/{claim}/")[1].decode(),
                   own.node.get(f"/api/v1/claims/{claim}/chain.json")[1].decode()):
        check("delivery" not in public and "Coast Desk" not in public, public)
    same(scene.hill.report(claim), "")

    own.node.end()
    own.reports(claim, rf"1 of 2 desks has this correction\. {AWAY} Your node is not running, .*")
    own.start()
    scene.coast.start()
    own.reports(claim, r"2 of 2 desks have this correction\.")


def a_second_correction_is_asked_about_anew(folder, start):
    scene = Scene(folder, start)
    scene.own.correct(scene.claim)
    scene.own.reports(scene.claim, r"2 of 2 desks have this correction\.")
    scene.stop(scene.coast)
    scene.own.run("edit", scene.claim, "--text", "Somebody sank the ferry.", "--correction",
                  "It was another.", "--publish")
    scene.own.reports(scene.claim, rf"1 of 2 desks has this correction\. {AWAY}")


def every_way_to_remove_is_reported(folder, start):
    scene = Scene(folder, start)
    claims = [scene.own.publish(f"Pupil {number} was late.")[0] for number in range(4)]
    until(lambda: scene.coast.has_record(claims[-1]), "the checks arrive")
    scene.stop(scene.coast)
    scene.own.run("retract", claims[0], "--all", "--reason", "A mistake.")
    scene.own.run("retract", claims[1], "--all", "--erase", "--reason", "A minor.")
    scene.own.run("takedown", claims[2], "--reason", "A minor.")
    scene.own.run("blackout", claims[3], "--words", "Pupil")
    for claim in claims:
        scene.own.reports(claim, rf"1 of 2 desks has this removal\. {AWAY}")
    scene.coast.start()
    for claim in claims:
        scene.own.reports(claim, r"2 of 2 desks have this removal\.")


def a_check_that_comes_back_is_reported(folder, start):
    scene = Scene(folder, start)
    own = scene.own
    taken, _ = own.publish("A pupil was late.")
    own.run("retract", scene.verdict, "--reason", "A mistake.")
    own.run("takedown", taken, "--reason", "A minor.")
    for claim in (scene.claim, taken):
        own.reports(claim, r"2 of 2 desks have this removal\.")
    scene.stop(scene.coast)
    scene.clock.set(60)
    own.add_verdict(scene.claim, "true", "We looked again.", "--publish")
    own.run("takedown", taken, "--undo")
    for claim in (scene.claim, taken):
        own.reports(claim, rf"1 of 2 desks has this version\. {AWAY}")


def an_old_correction_does_not_spoil_the_report_on_a_newer_one(folder, start):
    scene = Scene(folder, start)
    scene.stop(scene.coast)
    scene.own.correct(scene.claim)
    scene.own.reports(scene.claim, rf"1 of 2 desks has this correction\. {AWAY}")
    scene.clock.set(8 * DAY)
    scene.coast.start()
    scene.own.correct(scene.claim, "false")
    scene.own.reports(scene.claim, r"2 of 2 desks have this correction\.")
    scene.clock.set(16 * DAY)
    same(scene.own.report(scene.claim), "2 of 2 desks have this correction.")


def nobody_is_asked_about_drafts_new_checks_or_minor_edits(folder, start):
    scene = Scene(folder, start)
    own = scene.own
    mended, _ = own.publish("The gulls hav left.")
    own.run("edit", mended, "--text", "The gulls have left.", "--minor", "--publish")
    own.run("retract", own.add_claim("Only a draft."), "--reason", "Never mind.")
    at = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + HOUR))
    own.run("edit", scene.claim, "--rating", "true", "--correction", "We misread it.", "--at", at)
    own.run("sync")
    same([own.report(scene.claim), own.report(mended), own.asked_count()], ["", "", 0])

    scene.clock.set(HOUR + 60)
    own.reports(scene.claim, r"2 of 2 desks have this correction\.")
    own.node.end()
    own.start()
    own.run("sync")
    same([own.report(scene.claim), own.asked_count()], ["2 of 2 desks have this correction.", 0])


def a_correction_is_asked_about_once_it_is_approved(folder, start):
    scene = Scene(folder, start)
    own = scene.own
    own.add_member("ben", "checker", "--signoffs", "1", by="root")
    own.by("ben", "edit", scene.claim, "--rating", "true", "--correction", "We misread it.")
    own.run("sync")
    same([own.report(scene.claim), own.asked_count()], ["", 0])
    draft = next(each for each in own.ids("waiting") if each.startswith("verdict1"))
    own.by("root", "endorse", draft)
    own.reports(scene.claim, r"2 of 2 desks have this correction\.")


def a_desk_that_takes_nothing_says_so_itself(folder, start):
    own, coast = Desk(folder, start, "Harbor Desk"), Desk(folder, start, "Coast Desk")
    own.trust(coast.team)
    coast.run("peer", "add", own.node.id)
    own.run("peer", "add", coast.node.address())
    own.run("sync")

    def publish():
        made, _ = own.publish("The ferry sank.")
        return "This has reached no other node yet" in own.said and made

    claim = until(publish, "the warning")
    own.run("sync")
    check(re.search(r"Coast Desk \(node1\w+\) takes none of your checks", own.said), own.said)
    check(own.peer(coast)["takes_no_checks"] and "takes none of your checks" in own.run("peers"), own.said)
    own.correct(claim)
    own.reports(claim, r"0 of 1 desk has this correction\. Coast Desk lacks it, by its own answer\.")

    coast.trust(own.team)
    own.reports(claim, r"1 of 1 desk has this correction\.")
    check(not own.peer(coast)["takes_no_checks"], "The peer still takes nothing.")


def the_metric_counts_from_an_hour_to_a_week(folder, start):
    scene = Scene(folder, start)
    scene.stop(scene.coast)
    scene.own.correct(scene.claim)
    scene.own.reports(scene.claim, rf"1 of 2 desks has this correction\. {AWAY}")
    same(scene.own.lacking_count(), 0)
    scene.clock.set(HOUR + 60)
    same(scene.own.lacking_count(), 1)

    scene.clock.set(7 * DAY + 60)
    asked_count = scene.own.asked_count()
    scene.coast.start()
    scene.own.run("sync")
    same([scene.own.lacking_count(), scene.own.asked_count()], [0, asked_count])
    same(scene.own.report(scene.claim),
         "1 of 2 desks has this correction. One is unknown. Assay stopped asking after a week.")


def one_row_sums_up_what_is_overdue_until_it_is_dismissed(folder, start):
    def rows():
        return own.json("inbox")["desks"][0]["waiting"]

    scene = Scene(folder, start)
    own = scene.own
    taken, _ = own.publish("A pupil was late.")
    later, _ = own.publish("The gulls have left.")
    scene.stop(scene.coast)
    own.correct(scene.claim)
    own.run("takedown", taken, "--reason", "A minor.")
    own.reports(taken, rf"1 of 2 desks has this removal\. {AWAY}")
    same(rows(), [])
    scene.clock.set(HOUR + 60)
    (row,) = rows()
    same([(each["name"], each["state"]) for each in row["delivery"]["desks"]],
         [("Coast Desk", "unreached"), ("Hill Desk", "has")])
    same([each["text"] for each in row["delivery"]["checks"]], [None, "Mara Voss sank the ferry."])
    check("Coast Desk lacks one or more as far as" in own.run("inbox"), own.run("inbox"))

    own.run("inbox", "--dismiss", row["row"])
    own.correct(later)
    own.reports(later, rf"1 of 2 desks has this correction\. {AWAY}")
    same(rows(), [])
    scene.clock.set(2 * HOUR + 120)
    same([each["kind"] for each in rows()], ["not-arrived"])
    scene.coast.start()
    until(lambda: not rows(), "the row goes")


def many_corrections_take_several_questions(folder, start):
    scene = Scene(folder, start)
    claims = [scene.own.publish(f"Pier {number} is sinking.")[0] for number in range(20)]
    scene.stop(scene.coast)
    for claim in claims:
        scene.own.correct(claim)
    scene.coast.start()
    for claim in claims:
        scene.own.reports(claim, r"2 of 2 desks have this correction\.")


def a_damaged_memo_is_made_again(folder, start):
    scene = Scene(folder, start)
    scene.own.correct(scene.claim)
    scene.own.reports(scene.claim, r"2 of 2 desks have this correction\.")
    scene.own.node.end()
    (memo,) = scene.own.path.glob("cache/memos/delivery-*")
    whole = memo.read_bytes()
    for damaged in (whole[:-1], whole[:40], whole[:-1] + b"\x07", b""):
        memo.write_bytes(damaged)
        scene.own.reports(scene.claim, rf"{UNKNOWN} Your node is not running, .*")
    scene.own.start()
    scene.own.reports(scene.claim, r"2 of 2 desks have this correction\.")


def a_laptop_without_a_node_learns_it_by_a_sync(folder, start):
    scene = Scene(folder, start)
    scene.own.node.end()
    scene.own.correct(scene.claim)
    check("reached no other node yet, since your node is not running" in scene.own.said, scene.own.said)

    def has_it():
        scene.own.run("sync", scene.coast.node.address())
        return scene.own.report(scene.claim).startswith("1 of 2 desks has this correction.")

    until(has_it, "the answer")


def a_colleagues_laptop_does_not_guess(folder, start):
    """It reaches its desk's server, but may not dial the partners' private addresses."""
    scene = Scene(folder, start)
    own, ben = scene.own, Ledger(folder, "ben", env=scene.clock.env)
    join = ["team", "join", own.run("team", "invite", "--role", "editor"), "--name=Ben", "--allow-private"]
    own.run("team", "invite", "--confirm", ben.run(*join, code=5))
    ben.run(*join)
    start(ben).ready()
    own.correct(scene.claim)
    own.reports(scene.claim, r"2 of 2 desks have this correction\.")
    until(lambda: Desk.report(ben, scene.claim), "the laptop has the correction and the partners")
    ben.run("sync")
    same(Desk.report(ben, scene.claim), UNKNOWN)
    scene.clock.set(HOUR + 60)
    same(ben.json("inbox")["desks"][0]["waiting"], [])


def a_peer_is_in_step_only_if_it_has_the_newest_records(folder, start):
    scene = Scene(folder, start)
    page = "/" + scene.own.run("open", "--operator", "--no-browser").split("/", 3)[3]
    until(lambda: scene.own.node.get(page)[1].count(b": in step") == 2, "in step")
    for desk in (scene.coast, scene.hill):
        desk.node.process.send_signal(signal.SIGSTOP)
    seen = scene.own.on_terminal("edit", scene.claim, "--rating", "true", "--correction", "We misread it.",
                                 "--publish", "--yes")
    check("No other node has confirmed this yet" in seen, seen)
    check("To see which desks have it:" in seen and f" chain {scene.claim[:14]}" in seen, seen)
    check(b": in step" not in scene.own.node.get(page)[1], "The operator's page has a frozen peer in step.")
    check(not scene.own.peer(scene.coast)["is_synced"], "A frozen peer is in step.")
    same(scene.own.report(scene.claim), UNKNOWN)
    scene.coast.node.process.send_signal(signal.SIGCONT)
    until(lambda: scene.own.peer(scene.coast)["is_synced"], "in step again")


def sync_dials_absent_peers_and_names_the_unreached(folder, start):
    scene = Scene(folder, start)
    own = scene.own
    scene.stop(scene.coast)
    same(len(own.run("--json", "sync").splitlines()), 1)
    check(re.match(r"Coast Desk \(node1\w+\) could not be reached, and was last heard", own.said), own.said)
    scene.stop(scene.hill)
    own.refuses("no peer could be reached", "sync", code=1)
    check("Coast Desk" in own.said and "Hill Desk" in own.said, own.said)


def sync_gives_up_on_a_peer_that_does_not_answer(folder, start):
    own = Desk(folder, start, "Harbor Desk")
    own.node.end()
    frozen = start(Ledger(folder, "frozen").init(), "--allow=open")
    address = frozen.address()
    frozen.process.send_signal(signal.SIGSTOP)
    start(own, "--peer", address, own.configure("[network]", "handshake-seconds = 300")).ready()
    own.refuses(f"{frozen.id[:13]} could not be reached", "sync", code=1)


def sync_does_not_wait_for_the_next_attempt(folder, start):
    """The other node knows no address of ours, and our timers all but stand still."""
    own = Desk(folder, start, "Harbor Desk", Clock(folder, slowdown=1000).env)
    other = Ledger(folder, "other").init().trust(own.team)
    listen = [f"127.0.0.1:{free_port()}"]
    address = start(other, "--allow=open", listen=listen).address()
    other.node.end()
    own.run("peer", "add", address)
    own.node.wait("dial-failed")
    claim, _ = own.publish("The ferry sank.")
    start(other, "--allow=open", listen=listen).ready()
    check(own.run("sync").startswith("In step with") and other.has_record(claim), own.said)


def a_publication_that_reaches_nobody_says_so(folder, start):
    alone = Desk(folder, start, "Lone Desk")
    alone.publish("The tide has stopped.")
    check("reached" not in alone.said, alone.said)

    scene = Scene(folder, start)
    own = scene.own
    for desk in (scene.coast, scene.hill):
        scene.stop(desk)
    scene.clock.set(60)

    def is_told():
        scene.claim, _ = own.publish("The gulls have left.")
        return "This has reached no other node yet" in own.said

    until(is_told, "the warning")
    same(own.report(scene.claim), "This version has reached no other node yet. See: assay peers")
    check("No colleague or partner is connected" in own.run("inbox"), own.run("inbox"))
    taken, _ = own.publish("A pupil was late.")
    own.run("takedown", taken, "--reason", "A minor.")
    check("This has reached no other node yet" in own.said, own.said)
    scene.coast.start()
    own.reports(scene.claim, "")


def a_released_partner_answers(folder, start):
    own, coast = Desk(folder, start, "Harbor Desk"), Desk(folder, start, "Coast Desk", programs=RELEASED)
    claim, verdict = own.publish("The ferry sank.")
    own.add_partner(coast)
    until(lambda: coast.has_record(verdict), "the check arrives")
    own.correct(claim)
    own.reports(claim, r"1 of 1 desk has this correction\.")
    until(lambda: own.peer(coast)["is_synced"], "in step")
    check(not [line for line in coast.node.drained() if "level=warn" in line and "peer" in line], coast.node.seen)


main([a_released_partner_answers] if RELEASED else [
    a_desk_that_is_off_is_named_until_it_has_the_correction,
    a_second_correction_is_asked_about_anew,
    every_way_to_remove_is_reported,
    a_check_that_comes_back_is_reported,
    an_old_correction_does_not_spoil_the_report_on_a_newer_one,
    nobody_is_asked_about_drafts_new_checks_or_minor_edits,
    a_correction_is_asked_about_once_it_is_approved,
    a_desk_that_takes_nothing_says_so_itself,
    the_metric_counts_from_an_hour_to_a_week,
    one_row_sums_up_what_is_overdue_until_it_is_dismissed,
    many_corrections_take_several_questions,
    a_damaged_memo_is_made_again,
    a_laptop_without_a_node_learns_it_by_a_sync,
    a_colleagues_laptop_does_not_guess,
    a_peer_is_in_step_only_if_it_has_the_newest_records,
    sync_dials_absent_peers_and_names_the_unreached,
    sync_gives_up_on_a_peer_that_does_not_answer,
    sync_does_not_wait_for_the_next_attempt,
    a_publication_that_reaches_nobody_says_so,
])
