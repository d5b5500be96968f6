# SPDX-License-Identifier: Apache-2.0
"""Founds the desks and admits their people, once for all weeks."""

import shutil

from stories.newsroom.world import Person


def found_team(world, machine, role, name, *options):
    key = machine.new_key(name)
    team = machine.by(name, "team", "found", "--name", name.title(),
                      *(options or ("--hold", "no")))
    world.teams[name] = team
    world.people[role] = Person(name, key, team)
    shutil.copy(machine.path / "keys" / f"{name}.key", world.folder / "keys")


def add_laptops(world, dune):
    for role in "root", "editor", "checker", "archivist", "removed", "neighbour":
        laptop = world.new_machine(f"laptop-{role}").init().trust(world.team)
        world.start(laptop)
        world.node_ids[role] = laptop.node.id
        laptop.stop()
        home = dune if role == "neighbour" else world.office
        added = home.by(world.people[role].name, "desk", "add", world.node_ids[role])
        if role == "removed":
            home.by("harbor", "team", "revoke", "rex", "--last", added, code=5)  # No node runs yet.


def make_ties(world):
    """Valley is a partner. Harbor is in the alliance, and Valley is not yet."""
    valley, server, teams = world.valley, world.server, world.teams
    world.value_of("editor", "askPartner", valley.url, teams["valley"])
    valley.run("partner", "accept", world.team, "--team", teams["valley"])
    world.value_of("keeper", "asRoot", "nameAlliance", "Coast", at=valley)
    world.value_of("editor", "joinAlliance", f"{valley.url}desks/{teams['keeper']}/",
                   teams["keeper"])
    world.value_of("keeper", "asRoot", "admitDesks",
                   [{"id": world.team, "node": server.node.id}], at=valley)


def found(world):
    (world.folder / "keys").mkdir()
    office, server, valley = world.office.init(), world.server.init(), world.valley.init()
    elsewhere = world.new_machine("elsewhere").init()
    found_team(world, office, "root", "harbor", "--signoffs", "1")
    found_team(world, valley, "partner", "valley")
    found_team(world, elsewhere, "neighbour", "dune")
    found_team(world, elsewhere, "keeper", "keeper")
    world.admit("editor", "cyd", "editor")
    world.admit("checker", "ben", "checker")
    world.admit("archivist", "abe", "archivist")
    world.admit("removed", "rex", "editor")
    add_laptops(world, elsewhere)
    valley.trust(world.team)
    for machine in office, valley, server:
        world.start(machine)
    for home, key, machine in [(office, "harbor", office), (office, "harbor", server),
                               (valley, "valley", valley), (elsewhere, "dune", server),
                               (elsewhere, "keeper", valley)]:
        home.by(key, "desk", "add", machine.node.id)
    server.run("import", elsewhere.export())
    world.settle()
    for host, name in (server, "harbor"), (server, "dune"), (valley, "valley"), (valley, "keeper"):
        host.run("host", "open", world.teams[name])
    make_ties(world)
    world.settle()
    world.wait_for_partners()
    for machine in world.running():
        machine.stop()
    shutil.rmtree(elsewhere)
