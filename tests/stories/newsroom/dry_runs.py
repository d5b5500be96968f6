# SPDX-License-Identifier: Apache-2.0
"""Holds a command's dry run against what the command then does."""

from stories.newsroom.audit import headline_in
from stories.runner.area import expect

STATE = ("stands", "is_waiting", "retraction", "erasure")


class Snapshot:
    """The office's records and cards."""

    def __init__(self, office):
        self.states = {id: [bool(each["state"][name]) for name in STATE]
                       for id, each in office.records().items()
                       if each["kind"] not in ("note", "draft")}
        cards = {id: headline_in(office.get(f"card/{id}/"))
                 for id in self.states if id.startswith("claim")}
        self.cards = {id: card for id, card in cards.items() if card}


def check_dry_run(effect, before, after):
    changed = {id for id, state in before.states.items() if after.states[id] != state}
    told = {each["id"] for each in effect["records"]}
    expect(told == changed, "a dry run names other records", told ^ changed)
    for side, snapshot in ("before", before), ("after", after):
        for check in effect["checks"]:
            card = snapshot.cards.get(check["claim"])
            expect(card is None or (check[side] or "").startswith(card[0]),
                   "a dry run gives another headline", check, card)
    for id, card in after.cards.items():
        was = before.cards.get(id)
        expect(card == was or any((check["after"] or "").startswith(card[0])
                                  for check in effect["checks"]),
               "a dry run leaves out a headline", was, card)
    expect(before.cards.keys() <= after.cards.keys() or effect["checks"],
           "a dry run leaves out a page that goes")


def run_foreseen(office, words):
    before = Snapshot(office)
    effect = office.json(*words, "--dry-run")
    expect(Snapshot(office).states == before.states, "a dry run has written")
    office.run(*words)
    check_dry_run(effect, before, Snapshot(office))
