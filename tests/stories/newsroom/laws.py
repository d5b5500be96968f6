# SPDX-License-Identifier: Apache-2.0
"""Three laws that hold after every step. They compare the product with itself.

    Agreement     all surfaces give the same state and rating for a desk's check
    Independence  no act of another desk changes them, unless it removes the
                  claim's words, withdraws the claim, or changes a borrowed basis
    Order         nodes with the same records and decisions show the same

The fourth, that an edit changes only what was edited, is in edit_law.py.

A check is known by a verdict that its desk has published."""

import collections
import json
import re

from driver import SOURCE
from stories.runner.area import expect
from stories.shared.reading import badge, feed_entries, plain, rows, subject

MESSAGES = json.loads((SOURCE / "web/assets/messages/en.json").read_text(encoding="utf-8"))
STATES = {words: key.removeprefix("finding.") for key, words in MESSAGES.items()
          if key.startswith("finding.")}

# Each desk's room on the machine that hosts it.
Room = collections.namedtuple("Room", "desk team machine folder")

# rating is None unless one verdict of the desk leads; page is the wording shown.
Finding = collections.namedtuple("Finding", "state rating page")


def rooms_of(world):
    return [Room("harbor", world.team, world.server, ""),
            Room("valley", world.teams["valley"], world.valley,
                 f"desks/{world.teams['valley']}/")]


def checks_of(room):
    """The claim of each verdict that a desk has published, by the verdict's id."""
    return {id: subject(each) for id, each in room.machine.records().items()
            if each["kind"] == "verdict" and each["speaker"]["team"] == room.team and
            each["state"]["stands"] and not each["state"]["is_waiting"]}


def text_of(markup):
    return plain(markup).strip()


def badge_in(markup):
    return (words := badge(markup)) and words.strip()


def on_page(room, claim):
    """What the page says, and in which words. None if there is no page."""
    page = room.machine.get(f"{room.folder}claim/{claim}/")
    shown = re.search(r"api/v1/claims/(\w+)/proof", page)
    if not shown or "<h1 dir" not in page:
        return None, None
    words = badge_in(page[page.index("<h1 dir"):])
    lead = re.search(r'data-lead="(\w+)"', page)
    verdict = lead and room.machine.records().get(lead[1], {}).get("body")
    state = STATES.get(words)
    if state in (None, "contested", "contradictory", "unsettled"):
        state = "rated"
    return Finding(state, verdict and verdict["rating"], shown[1]), words


def in_json(found, claim):
    return Finding(found["check_state"], found["lead"] and found["lead"]["rating"], claim)


def expect_same(surface, found, finding):
    expect(found.state == finding.state and found.rating == finding.rating,
           f"Agreement: {surface} differs from the page", found, finding)


def check_answers(room, finding, words):
    """The surfaces that cost no program."""
    def get(path):
        return room.machine.get(room.folder + path)

    claim = finding.page
    chain = json.loads(get(f"api/v1/claims/{claim}/chain.json"))
    expect_same("the room's JSON", in_json(chain, claim), finding)
    card = badge_in(get(f"card/{claim}/"))
    expect(card in (words, None), "Agreement: the card differs from the page", card, words)
    for row in rows(get("list/")):
        if f'claim/{claim}/" dir' in row:
            expect(badge_in(row) == words, "Agreement: a list differs from the page", row, words)
    for entry in feed_entries(get("feed.atom")):
        if f"claim/{claim}/" in entry:
            title = text_of(entry.partition("</title>")[0])
            expect(re.search(rf"{re.escape(words)}( \(.*\))? –", title),
                   "Agreement: the feed differs from the page", title, words)
    for hit in json.loads(get("api/v1/claims"))["hits"]:
        if hit["id"] == claim:
            expect_same("a search", in_json(hit["claim"], claim), finding)


def for_the_desk(room, model, chain, finding):
    """What assay chain has to give, and its mark. It also leads with two things that readers
    don't get: a wording that is taken down, and a draft that lacks no sign-off (json.md)."""
    check = next((each for each in model.checks if finding.page in each.addresses()), None)
    if check and check.takedowns and chain["check_state"] == "replaced":
        expect(chain["shown_wording"] == check.current().id, "Agreement: assay chain is outdated")
        return finding._replace(state="replaced", rating=None), "is taken down"
    free = {each["record"]["id"] for each in chain["verdicts"]
            if each["signoffs_count"] >= each["signoffs_needed"]}
    drafts = [each for each in check.drafts if each.id in free and not each.is_withdrawn
              and not check.is_stale(each)] if check and room.desk == "harbor" else []
    if drafts and finding.state != "rated":
        return finding._replace(state="rated", rating=drafts[-1].rating), "[draft]"
    return finding, None


def check_programs(room, model, finding):
    """The commands, the verifier and the export."""
    machine, claim = room.machine, finding.page
    chain = machine.json("chain", claim, "--team", room.team)
    meant, mark = for_the_desk(room, model, chain, finding)
    expect_same("assay chain", in_json(chain, claim), meant)
    if mark:
        done = machine.attempt("chain", claim, "--team", room.team, "--brief")
        expect(mark in done.stdout + done.stderr, "Agreement: assay chain lacks a mark", mark)
    proof = machine.write("proof", machine.fetch(f"{room.folder}api/v1/claims/{claim}/proof"))
    verified, = machine.json("verify", proof, code=(0, 1))["claims"]
    if finding.state not in ("erased", "taken-down"):
        expect_same("the verifier", in_json(verified, claim), finding)
    feed = json.loads(machine.get(f"{room.folder}api/v1/teams/{room.team}/feed.json"))
    is_exported = any(claim in each.get("url", "") for each in feed["dataFeedElement"])
    expect(not is_exported or finding.state == "rated", "Agreement: the export has a rating",
           finding)


def is_excepted(room, verdict, claim):
    """Whether another desk has removed or withdrawn what the verdict is about."""
    records = room.machine.records()
    status, body = room.machine.node.get(f"/{room.folder}api/v1/claims/{claim}/chain.json")
    if status != 200:
        return records[claim]["speaker"]["team"] != room.team
    shown = json.loads(body)
    return shown["check_state"] == "withdrawn" or any(
        each["relation"] == "rests-on" for each in records[verdict]["about"])


class Laws:
    """Remembers what each desk showed after the last step."""

    def __init__(self, world, model):
        self.world, self.model = world, model
        self.findings = {}
        self.seen = set()
        self.own_acts = {}

    def acts_of(self, room):
        """All that a desk has signed or decided. While it stays, so must its checks."""
        machine = room.machine
        return ({id: (each["state"]["stands"], each["state"]["body"], each["state"]["is_waiting"])
                 for id, each in machine.records().items()
                 if each["speaker"]["team"] == room.team and each["kind"] != "receipt"},
                machine.hidden())

    def check_independence(self, room, verdict, claim, finding):
        before = self.findings.get((room.desk, verdict))
        if (before and finding and (before.state, finding.state) == ("withdrawn", "reworded") and
                self.world.office.records()[before.page]["state"]["body"] == "erased"):
            return  # A withdrawn claim whose text is erased can be given anew.
        if before and (not finding or before[:2] != finding[:2]):
            expect(is_excepted(room, verdict, claim),
                   "Independence: another desk has changed a check", room.desk, before, finding)

    def check_order(self, claim, finding):
        """The office is Harbor's other node."""
        world = self.world
        other, _ = on_page(Room("harbor", world.team, world.office, ""), claim)
        expect(other == finding, "Order: two nodes of a desk differ", other, finding)

    def check_room(self, room):
        acts = self.acts_of(room)
        is_passive = acts == self.own_acts.get(room.desk)
        self.own_acts[room.desk] = acts
        for verdict, claim in checks_of(room).items():
            finding, words = on_page(room, claim)
            if is_passive:
                self.check_independence(room, verdict, claim, finding)
            self.findings[room.desk, verdict] = finding
            if room.desk == "harbor":
                self.check_order(claim, finding)
            version = room.desk, finding, len(room.machine.records()), str(acts)
            if finding and version not in self.seen:
                self.seen.add(version)
                check_answers(room, finding, words)
                check_programs(room, self.model, finding)

    def check(self):
        for room in rooms_of(self.world):
            self.check_room(room)
