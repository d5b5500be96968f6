# SPDX-License-Identifier: Apache-2.0
"""Actions that take something from readers, and those that undo them."""

from driver import found_in
from stories.newsroom import forged
from stories.newsroom.audit import readers_view
from stories.newsroom.model import EDITORS, Check
from stories.newsroom.turn import action, any_check
from stories.runner.area import expect
from stories.newsroom.writing import clear_hour, public_sources

OPERATORS = ("operator", "operator", *EDITORS)


def secret_reason(turn):
    reason = turn.model.marker()
    turn.model.reasons.add(reason)
    return reason


def operators_reason(turn):
    reason = secret_reason(turn)
    turn.model.operators_reasons.add(reason)
    return reason


@action(2, fits=Check.standing, commands="retract")
def withdraw(turn, check):
    """A published verdict, and all its versions if it counts. The odd variants erase
    them. That cancels the schedule of a verdict that repeats one."""
    verdict = check.standing()[turn.variant // 2 % len(check.standing())]
    versions, erases = [verdict, *verdict.unmended()], turn.variant % 2 == 1
    last = check.standing()[-1]
    if verdict in (last, *last.unmended()) and not check.is_outdated(last):
        versions = [each for each in check.verdicts[::-1] if erases or not each.is_withdrawn]
    if turn.attempt(turn.is_editor,
                    ["retract", verdict.id, "--reason", "Wrong.", *["--erase"] * erases],
                    ["retract", verdict.id, "Wrong.", {"erase": erases}],
                    [forged.retraction(each.id, erases) for each in versions],
                    is_same=True, is_foreseen=True):
        for each in versions:
            each.is_withdrawn = True
            each.is_erased |= erases
        if check.pending and check.pending.repeats in versions:
            check.schedule, check.planned = None, []


@action(0, fits=public_sources)
def withdraw_source(turn, check):
    """A published source. The odd variants erase it. Only fixed weeks have this, since the
    model doesn't follow a withdrawn source through a black-out."""
    source, reason, erases = public_sources(check)[-1], turn.model.marker(), turn.variant % 2 == 1
    if turn.attempt(turn.is_editor,
                    ["retract", source.id, "--reason", reason, *["--erase"] * erases],
                    ["retract", source.id, reason, {"erase": erases}], is_same=True):
        source.is_withdrawn, source.is_erased, source.reason = True, erases, reason


@action(0, ("root",), Check.is_shown)
def undo_rewording(turn, check):
    """A new wording that is retracted alone leaves the check as it was. Only fixed weeks
    have this, since the model knows no wording that is undone."""
    office, current = turn.world.office, check.current()
    new, *_ = office.by("harbor", "claim", "correct", current.id,
                        "--text", "Other words.", "--publish").split()
    office.by("harbor", "retract", new, "--reason", "Never said.", "--go-back")
    turn.world.settle()


@action(1.5, fits=any_check)
def drop(turn, check):
    """A whole check, or one's own part of a draft. Two variants of three erase it."""
    wording, erases = turn.pick(check.public_wordings() or check.wordings), turn.variant % 3 < 2
    may = turn.is_editor or (turn.has_written(wording) and not wording.is_public)
    if may:
        clear_hour(turn, check)
    if turn.attempt(
            may, ["retract", wording.id, "--all", "--reason", "A minor.", *["--erase"] * erases],
            ["withdraw", wording.id, "A minor.", {"all": True, "erase": erases}],
            [forged.retraction(wording.id, erases)], is_foreseen=True):
        for text in check.own_texts():
            if turn.is_editor or turn.has_written(text):
                text.is_withdrawn = True
                text.is_erased |= erases
        check.is_dropped = True
        if check is check.joined[-1]:  # Its link goes with it.
            for each in check.joined:
                each.joined = [each]


@action(2, fits=any_check, commands="takedown")
def take_down(turn, check):
    """Readers don't see a draft, so there is nothing to take down."""
    wording, reason = turn.pick(check.public_wordings() or check.wordings), secret_reason(turn)
    records = [forged.takedown(wording.id)] if wording.is_public or not turn.is_editor else None
    if turn.attempt(turn.is_editor and wording.is_public,
                    ["takedown", wording.id, "--reason", reason],
                    ["takeDown", wording.id, reason], records, is_same=True):
        check.takedowns += turn.new_ids("takedown")


@action(4, fits=lambda check: check.takedowns)
def show_again(turn, check):
    id = check.current().id
    if turn.attempt(turn.is_editor, ["takedown", id, "--undo"], ["showAgain", id],
                    [forged.retraction(each) for each in check.takedowns], is_same=True):
        check.takedowns = []


@action(2, fits=lambda check: not check.is_blacked_out, commands="blackout")
def black_out(turn, check):
    """An editor's verdict needs a sign-off, so she needs the keeper's code, which
    only the app asks for. Others can black out a draft that is all their own,
    unless that would cancel an editor's schedule. A wording that only an operator has
    erased can't be searched, so it keeps the name (private.md)."""
    world, id = turn.world, check.current().id
    is_draft = not check.current().is_public
    root = str(world.key_file(world.people["root"])) if turn.is_editor else None
    has_root = turn.who == "root" or (turn.is_editor and turn.way in ("desk", "raw"))
    if turn.is_editor:
        may = has_root or not check.standing() or not check.is_whole()
    else:
        may = is_draft and all(map(turn.has_written, check.wordings + check.sources))
    if turn.attempt(may, ["blackout", id, "--words", check.name],
                    ["blackOut", {"claim": id, "words": [check.name]}, root],
                    is_sure=turn.is_editor or (
                        not check.schedule and all(map(turn.has_written, check.drafts)))):
        check.is_blacked_out, check.planned = True, []
        check.unsearched = [each for each in check.wordings if each.is_wiped]
        if check.schedule and world.office.records()[check.schedule]["state"]["retraction"]:
            check.schedule = None
        turn.identify(check.own_texts())
        if check.pending and not check.is_stale(check.pending):
            check.pending.repeats = None  # Its base is now the blacked-out original.
        if check.is_covered():  # The copies are taken down.
            check.takedowns += [each["id"] for each in turn.new_records
                                if each["kind"] == "takedown" and
                                each["about"][0]["id"] in check.addresses()]


def wait_until_heard(turn, laptop):
    """A reader's report goes to the server in one list with the laptop's orders,
    and after them."""
    shown = [each for each in turn.model.checks if each.is_shown() and each is not turn.check]
    if shown and turn.is_member:
        marker = secret_reason(turn)
        answer = laptop.node.request(f"/claim/{shown[0].current().id}/report/",
                                     form={"team": turn.world.team, "text": marker})
        expect(answer.status < 400, "a report is refused", answer.status)
        turn.world.wait(lambda: not found_in(turn.world.server, {marker}), "a report is lost")
    else:
        turns = iter(range(8, -1, -1))
        turn.world.wait(lambda: next(turns), "the nodes' timers")


def out_of_reach(turn, known=None):
    """What an order without the right must not change at the server. The neighbour's
    node may erase the words of its own desk's private notes, but the notes stay. No
    step waits for a record that doesn't stand, so one that isn't `known` is just late."""
    def fixed_part(record):
        is_own_note = (turn.who == "neighbour" and record["kind"] == "note" and
                       record["log"] == turn.world.teams["dune"])
        return record["state"]["validity"] if is_own_note else record

    server = turn.world.server
    return server.hidden(), {id: fixed_part(each) for id, each in server.records().items()
                             if known is None or id in known or each["state"]["stands"]}


def order(turn, *words):
    """An unsigned order. Those who have no say over the office or the server give
    it on their own node. Gives whether the model has to follow."""
    world = turn.world
    world.has_hidings = True
    if turn.who in OPERATORS:
        return turn.attempt(True, words)
    view = readers_view(world, turn.model, turn.check)
    before = out_of_reach(turn)
    turn.way = "node"
    laptop = turn.machine()
    laptop.attempt(*words, code=(0, 1, 3))
    wait_until_heard(turn, laptop)
    world.close_laptop()
    turn.expect_unchanged(view)
    after = out_of_reach(turn, before[1])
    expect(after == before, f"{turn.step.action} works without the right")
    return False


@action(2, OPERATORS, any_check, "hide")
def hide(turn, check):
    wording = turn.pick(check.public_wordings() or check.wordings)
    if order(turn, "hide", wording.id, "--all", "--reason", operators_reason(turn)):
        for each in check.wordings:
            each.is_hidden = True


def wait_for_same_pages(world, check):
    """A wording that was hidden through another has no entry in the lists that
    settle() compares, so only its page shows that the undoing has arrived."""
    def pages(machine):
        return {(id, machine.node.get(f"/claim/{id}/")[0])
                for wording in check.wordings for id in wording.ids}

    world.wait(lambda: pages(world.office) ^ pages(world.server),
               "an undoing doesn't reach the desk's other node")


@action(4, OPERATORS, lambda check: any(each.is_hidden for each in check.wordings))
def unhide(turn, check):
    if order(turn, "hide", check.current().id, "--all", "--undo"):
        for each in check.wordings:
            each.is_hidden = False
        wait_for_same_pages(turn.world, check)


@action(1, OPERATORS, lambda check: check.verdicts)
def hide_verdict(turn, check):
    verdict = turn.pick(check.verdicts)
    if order(turn, "hide", verdict.id):
        for each in verdict, *verdict.unmended():
            each.is_hidden = True


@action(1.5, OPERATORS, lambda check: not check.wiped_at, "erase")
def erase(turn, check):
    if order(turn, "erase", check.current().id, "--all", "--reason", operators_reason(turn)):
        for text in check.own_texts():
            text.is_wiped = True
        is_at_office = turn.is_editor and turn.way != "node"
        check.wiped_at, check.planned = "office" if is_at_office else "elsewhere", []


@action(5, OPERATORS, lambda check: check.wiped_at in ("office", "elsewhere"))
def unerase(turn, check):
    """The texts return from a node that has kept them aside."""
    if turn.who in OPERATORS:
        clear_hour(turn, check)
    if order(turn, "erase", check.current().id, "--all", "--undo", "--reason", "Lifted."):
        for text in check.own_texts():
            text.is_wiped = False
        check.wiped_at = None


def may_race(check):
    """The laptop would publish the check's drafts along with its wording."""
    return check.is_shown() and not check.schedule and all(
        text.is_public for text in check.own_texts())


@action(1.5, ("root",), may_race)
def race(turn, check):
    """An editor rewords a check offline, while the keeper drops it. Nobody has
    let the late wording out, so the order in which nodes get the two is no matter."""
    world, marker = turn.world, turn.model.marker()
    laptop = world.open_laptop("editor")
    laptop.stop()
    late, *_ = laptop.by(world.people["editor"].name, "claim", "correct", check.wordings[-1].id,
                         "--text", f"{marker}.", "--publish").split()
    drop(turn.by("root"), check)
    world.start(laptop)
    world.settle(laptop)
    for machine in world.running():
        expect(marker not in machine.get(f"claim/{late}/"), "Order: a late edit undoes a removal")
    world.office.by("harbor", "retract", late, "--erase", "--reason", "Late.")
