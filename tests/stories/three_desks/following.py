# SPDX-License-Identifier: Apache-2.0
"""Two programs that keep a copy of what a room says."""

import json

from stories.shared.reading import feed_entries, first


def answer(room, claim):
    """What a claim's chain says of its ratings, or None after a 404."""
    status, data = room.get(f"/api/v1/claims/{claim}/chain.json")
    if status == 404:
        return None
    chain = json.loads(data)
    names = ["replaced_by", "shown_wording", "check_state", "lead", "joint_standing"]
    return {**{name: chain[name] for name in names},
            **{name: chain["claim"].get(name) for name in ("text", "speaker")},
            "verdicts": sorted(
                (verdict["record"]["id"], verdict.get("rating"), verdict.get("applies"))
                for each in [chain, *chain["joined"]] for verdict in each["verdicts"]
                if verdict["joint_part"] in ("check", "repeat"))}


class Follower:
    """Does what "Following changes" in docs/engineers/json.md says."""

    def __init__(self, room):
        self.room, self.copy = room, {}
        self.after, self.takedowns = 0, "0"

    def poll(self):
        page = {"has_more": True}
        while page["has_more"]:
            page = json.loads(self.room.text(
                f"/api/v1/changes?after={self.after}&takedowns={self.takedowns}"))
            for claim in {*page["claims"], *(each["claim"] for each in page["takedowns"])} - {None}:
                self.copy[claim] = answer(self.room, claim)
            self.after, self.takedowns = page["next"], page["takedowns_next"]

    def differences(self, claim):
        kept, now = self.copy.get(claim) or {}, answer(self.room, claim) or {}
        return {name: (kept.get(name), now.get(name)) for name in {**kept, **now}
                if kept.get(name) != now.get(name)}


class FeedReader:
    """Replaces entries by their ids, and forgets none."""

    def __init__(self, room, path):
        self.room, self.path = room, path
        self.entries, self.listed = {}, {}

    def poll(self):
        self.listed = {first("<id>(.*?)</id>", entry): entry
                       for entry in feed_entries(self.room.text(self.path))}
        self.entries.update(self.listed)

    def left_behind(self):
        return [entry for name, entry in self.entries.items() if name not in self.listed]
