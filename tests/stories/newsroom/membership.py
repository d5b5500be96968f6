# SPDX-License-Identifier: Apache-2.0
"""Actions on who belongs to the desk, and whom it counts."""

import json

from stories.newsroom import forged
from stories.newsroom.audit import found_on
from stories.newsroom.turn import action, any_check
from stories.runner.area import expect

# Desk calls that take the id of a record, or nothing.
READS = ("blacked-out-in bundle bytes chain checks-with end imports log markup matches media-facts "
         "network news notes overview parts pictured records similar site stale text thread "
         "version versions work")
EDITORS_CALLS = "accept ask download link move part stop-move"


def last_good(world):
    heads = forged.log_of(world.office.records(), world.people["editor"].grant)["heads"]
    return [f"--last={each['id']}" for each in heads]


def replace_editor(world):
    world.close_laptop()
    world.people["removed"] = world.people["editor"]
    name = world.people["editor"].name + "a"
    world.admit("editor", name, "editor")
    world.office.by(name, "desk", "add", world.node_ids["editor"])


@action(1, ["root"], commands="team revoke, team member, desk add", calls="login")
def revoke(turn):
    """The editor leaves with her window open, and all her work is kept."""
    world, may = turn.world, turn.who == "root"
    world.value_of("editor", "call", "version")
    kept = last_good(world) if may else ["--nothing-good"]
    key = world.people["editor"].key
    if turn.attempt(may, ["team", "revoke", key, *kept], ["revoke", key],
                    is_foreseen=True):
        replace_editor(world)


@action(1.5, fits=lambda check: check.current().is_public)
def steal(turn, check):
    """A thief signs with the editor's key. After its revocation, all is as before."""
    world, id = turn.world, check.current().id
    kept = last_good(world)
    misdeeds = [[forged.retraction(each.id, True) for each in (check.current(), *check.verdicts)],
                [forged.retraction(each) for each in check.takedowns] or [forged.takedown(id)],
                [forged.separation(world.teams["valley"])]]
    thief = turn.by("editor", "altered" if turn.way in ("node", "altered") else "raw")
    thief.attempt(True, None, records=turn.pick(misdeeds), is_same=True)
    world.pass_time(5)
    world.office.by("harbor", "team", "revoke", world.people["editor"].key, *kept)
    replace_editor(world)


@action(1.5, commands="partner remove, partner add")
def part(turn):
    """Ends the partnership with Valley, or takes it up again.

    Whoever types at the office or the server needs no key to end it, so the
    others try on their own node. Only an editor takes back a signed ending."""
    world, model, valley = turn.world, turn.model, turn.world.teams["valley"]
    ends = model.is_valley_partner
    may = turn.is_editor or (turn.who == "operator" and (ends or not turn.week.separations))
    if turn.way == "command" and not may:
        turn.way = "node"
    if may and turn.way in ("node", "altered"):
        turn.way = "command"
    if ends:
        ways = (["partner", "remove", valley], ["endPartner", valley],
                [forged.separation(valley)])
    else:
        ways = (["partner", "add", world.valley.url, "--allow-private"],
                ["askPartner", world.valley.url, valley],
                [forged.retraction(each) for each in turn.week.separations])
    ways[0].extend(["--team", world.team])
    if turn.attempt(may, *ways):
        model.is_valley_partner = not ends
        model.is_parting_signed = ends and turn.is_editor
        turn.week.separations = turn.new_ids("separation")
        world.wait_for_partners()
    world.close_laptop()


@action(1)
def ally(turn):
    """The keeper admits Valley to the alliance, or expels it."""
    world, model, valley = turn.world, turn.model, turn.world.teams["valley"]
    call = "admitDesks", [{"id": valley, "node": world.valley.node.id}]
    if model.is_valley_allied:
        call = "expelDesk", valley
    world.value_of("keeper", "asRoot", *call, at=world.valley)
    model.is_valley_allied = not model.is_valley_allied


@action(1, ["neighbour", "removed"], any_check, calls=READS)
def pry(turn, check):
    """Only members read drafts, through the desk's calls or on their own node."""
    world = turn.world
    if turn.who == "operator":
        return
    if turn.way in ("node", "altered"):
        seen = json.dumps(turn.machine().records())
    else:
        ids = [each.id for each in check.own_texts()]
        pages = [id for id in world.server.records() if id.startswith("capture")]
        subjects = {"bytes": pages, "text": pages[-1:], "markup": ids[-1:],
                    "log": [world.people["checker"].grant]}
        answers = [
            world.in_browser(turn.who, "call", name, {
                "id": id, "ids": ids, "all": True, "from": 1, "to": 99, "text": check.name})
            for name in READS.split() for id in subjects.get(name, [check.wordings[-1].id])]
        expect(turn.who != "removed" or all("error" in each for each in answers),
               "a removed member is served")
        seen = json.dumps(answers)
    drafts = turn.model.drafts() - {check.name}  # An answer may repeat the question.
    if not turn.is_member:
        expect(not found_on(seen, drafts), "a stranger reads a draft", found_on(seen, drafts))
    elif check.is_whole():
        expect(check.wordings[-1].marker in seen, "a member can't read the desk's work")


@action(0.5, ["checker", "archivist"], calls=EDITORS_CALLS)
def overreach(turn):
    """The calls that sign nothing and are for editors, past the client's guards."""
    world = turn.world
    if turn.who in ("checker", "archivist", "removed"):
        for name in EDITORS_CALLS.split():
            answer = world.in_browser(turn.who, "call", name, {
                "id": world.teams["valley"], "for": "partner", "url": world.valley.url,
                "node": world.node_ids[turn.who], "records": []})
            expect(answer.get("error") in ("forbidden", "revoked"),
                   "an editor's call is open to others", name, answer)
