# SPDX-License-Identifier: Apache-2.0
"""What happens to the machines. None of it may change what readers see."""

import contextlib
import shutil
import time
from http.client import IncompleteRead

from driver import TIMEOUT_S
from stories.newsroom.audit import audit, check_mirror, check_secrets, room_pages
from stories.newsroom.turn import action
from stories.runner.area import expect

PATIENCE_S = 5  # For so long a restored node waits for a peer to connect.


@action(1)
def restart(turn):
    turn.world.restart(turn.pick(turn.world.running()))


@action(0.7)
def mirror(turn):
    """The mirror keeps its ledger through the server's restores and moves."""
    world = turn.world
    if not world.mirror.path.exists():
        world.mirror.init()
    world.restart(world.mirror)
    world.restart(world.server)
    world.restart(world.mirror)


@action(1, commands="backup, desk backup")
def back_up(turn):
    world = turn.world
    backup = world.folder / f"backup-{world.server.name}-{len(turn.week.backups)}"
    world.server.run("backup", "--all", backup)
    world.server.run("desk", "backup", f"{backup}.desk", "--team", world.team)
    turn.week.backups.append(backup)


def forget_server(turn):
    """What only the server's disk had is gone."""
    turn.world.is_server_renewed = True
    if turn.week.sheet:
        turn.week.sheet.is_forgotten = turn.week.sheet.is_at_server
    for check in turn.model.checks:
        if check.wiped_at == "office":
            check.wiped_at = "for good"


def lose_server(turn):
    """Gives one of the backups, however old."""
    world = turn.world
    if not turn.week.backups:
        back_up(turn)
    check_mirror(world, turn.model)
    world.restored_hours = {id for id, each in world.server.records().items()
                            if each["kind"] == "schedule"}
    world.close_laptop()
    world.server.stop()
    shutil.rmtree(world.server)
    world.server.answers = {}
    forget_server(turn)
    return turn.pick(turn.week.backups)


def start_restored(world, secrets):
    """Not even the first reader gets what a peer knows to be gone."""
    server, began = world.server, time.monotonic()
    world.start(server)
    if world.mirror.node:
        world.restart(world.mirror)
    with contextlib.closing(server.node.send("/api/v1/changes?limit=200")) as first_reader:
        world.settle(hurries=False)
        if world.office.node:
            world.wait_for_partners(hurries=False)
        were_peers_in_time = time.monotonic() - began < PATIENCE_S
        if world.mirror.node:
            world.mirror.node.wait("mirror-in-step")
        world.wait(lambda: server.json("status").get("is_catching_up"),
                   "a restored node stays closed")
        if were_peers_in_time:
            with contextlib.suppress(ConnectionError, IncompleteRead):  # The timers ran fast.
                check_secrets(first_reader.getresponse().read().decode(), secrets,
                              " to the first reader after a restore")


def wait_until_complete(world):
    world.settle()
    world.wait_for_partners()
    world.wait(lambda: world.server.attempt("check", "--complete").returncode,
               "the server lacks files")


@action(1.5, commands="restore")
def restore(turn):
    world = turn.world
    world.server.run("restore", lose_server(turn))
    start_restored(world, turn.model.secrets())
    wait_until_complete(world)


@action(1.5)
def restore_alone(turn):
    """The office is away at first. The partner knows all that was signed, and
    a mirror knows the rest."""
    world, model = turn.world, turn.model
    world.server.run("restore", lose_server(turn))
    world.office.stop()
    signed = {"a draft is public": model.drafts(), "erased text is public": model.erased(),
              "a check that was taken down is public": model.taken_down()}
    if model.is_parting_signed:
        signed["a former partner counts"] = model.secrets()["a former partner counts"]
    start_restored(world, signed)
    check_secrets(room_pages(world.server.get, model),
                  model.secrets() if world.mirror.node else signed, " after a restore")
    world.start(world.office)
    wait_until_complete(world)


def host_neighbour(world):
    world.settle()
    world.server.run("host", "open", world.teams["dune"])


@action(1, commands="desk restore, host open")
def restore_desk(turn):
    """Only the desk's file and the node's key are left."""
    world = turn.world
    key = shutil.copy(world.server.path / "node.key", world.folder)
    backup = lose_server(turn)
    shutil.copy(key, world.server.init())
    world.server.run("desk", "restore", f"{backup}.desk")
    world.start(world.server)
    host_neighbour(world)
    wait_until_complete(world)


@action(0.6, commands="host adopt")
def move(turn):
    """Harbor moves to a new server, and the old one is switched off."""
    world, old = turn.world, turn.world.server

    def requests():
        return world.value_of("editor", "overview")["move_requests"]

    world.close_laptop()
    fresh = world.new_machine(old.name + "2").init()
    world.start(fresh)
    with fresh.spawn("host", "adopt", old.url, "--allow-private") as adopt:
        try:
            world.wait(lambda: not requests(), "no request to move", hurries=False)
            world.value_of("root", "moveTo", *requests(), "Moved.")
            said = adopt.communicate(timeout=TIMEOUT_S)[1]
        finally:
            adopt.kill()
    expect(adopt.returncode == 0, "the move does not end", said)
    world.server, turn.week.backups = fresh, []
    old.stop()
    forget_server(turn)
    host_neighbour(world)
    if world.mirror.node:
        mirror(turn)


@action(1, commands="site, export")
def look(turn):
    """An audit in the middle of the week. The next one updates its static site."""
    audit(turn.world, turn.model)
