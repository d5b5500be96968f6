# SPDX-License-Identifier: Apache-2.0
"""Valley vouches for Harbor's verdicts, and gives readers a second opinion."""

from stories.newsroom.turn import action
from stories.runner.area import expect


def witnesses_of(world, claim):
    """The witnesses of each verdict and saved page, and what they should be."""
    chain = world.server.read("chain", claim)
    places = chain["claim"]["places"] + [it["place"] for it in chain["sources"] if it["place"]]
    for item in chain["verdicts"] + [each["archived"] for each in places if each["archived"]]:
        record = item["record"]
        if record["speaker"]["team"] == world.teams["dune"] or not record["state"]["stands"]:
            continue
        other = "valley" if record["speaker"]["team"] == world.team else "harbor"
        got = {"valley" if each["node"] == world.valley.node.id else "harbor"
               for each in item.get("witnesses", [])}
        if record["kind"] == "verdict" and record["state"]["is_waiting"]:
            yield got, set()
        elif record["state"]["body"] == "held":
            yield got, {other}
        else:  # It may have got its receipt before it was erased.
            yield got, got & {other}


@action(0)
def witness(turn):
    """All has the other desk's node as its witness, unless it is a draft or erased.
    This can only be the last step of a week."""
    world = turn.world
    if turn.week.played & {"part", "steal"}:
        return  # A node may have signed while it did not count the other desk.
    world.settings = "[receipts]\nseconds = 1"
    world.restart(world.valley)
    world.restart(world.server)
    for check in turn.model.checks:
        for id in check.addresses():
            world.wait(lambda id=id: [due for got, due in witnesses_of(world, id)
                                      if len(got) < len(due)], "a receipt is missing")
            for got, due in witnesses_of(world, id):
                expect(got == due, "a wrong witness", id, got, due)


def history_of(check):
    return (check.current().marker, [each.marker for each in check.standing()[-1:]])


def hides_correction(check):
    """Whether the room hides the newest verdict, and shows one that it corrects."""
    shown = [check.may_show(each) for each in check.standing()]
    return any(shown) and check.standing()[-1].is_hidden


def ask_valley(world, proof):
    file = world.office.write("claim.proof", proof)
    return world.office.attempt("verify", file, "--room", world.valley.url, "--allow-private",
                                code=(0, 1))


@action(3, fits=lambda check: check.is_shown() and check.verdicts, commands="verify")
def second_opinion(turn, check):
    """Today's proof passes. One from before a correction or a retraction fails."""
    world = turn.world
    proof = world.server.fetch(f"api/v1/claims/{check.current().id}/proof")
    done = ask_valley(world, proof)
    if any(map(hides_correction, check.joined)):
        expect(done.returncode == 1, "the second opinion misses a hidden correction", done.stdout)
        return
    expect(done.returncode == 0, "the second opinion accuses an honest desk", done.stdout)
    history, old_proof = turn.week.proofs.get(check, (history_of(check), None))
    if history != history_of(check):
        done = ask_valley(world, old_proof)
        expect(done.returncode == 1, "the second opinion misses a correction", done.stdout)
    if check.standing():
        turn.week.proofs[check] = history_of(check), proof
