# SPDX-License-Identifier: Apache-2.0
"""A page of the past keeps the desks that readers saw then, but nothing that is removed today."""

import time

from newsroom import Newsroom

from driver import check, main, same, until


def next_second():
    """Lets a second pass in which nothing is signed or received."""
    second = int(time.time()) + 1
    until(lambda: time.time() >= second + 1, "the next second")
    return second


def had(room, claim, words, as_of):
    found = [words.encode() in room.node.get(f"{path}?as_of={as_of}")[1]
             for path in (f"/claim/{claim}/", f"/api/v1/claims/{claim}/chain.json")]
    check(found[0] == found[1], f"The page and the API differ on: {words}")
    return found[0]


def a_former_partners_dissent_stays_unless_it_is_removed(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    inland.partner(harbor)
    inland.ledger.add_member("eve", "editor", by="inland")
    good = inland.ledger.add_claim("Eve's own work.", by="eve")
    ways = ("stays", "updated", "hidden", "taken down", "erased", "fallen")
    claims = {way: harbor.check(f"Ferry {number} sank.")[0] for number, way in enumerate(ways)}
    until(lambda: inland.ledger.has_record(claims["fallen"]), "the checks")
    verdicts = {way: inland.ledger.add_verdict(claim, "true", f"Dissent: {way}.", "--publish",
                                               by="eve" if way == "fallen" else "inland").split()[0]
                for way, claim in claims.items()}

    def kept(as_of):
        return [way for way in ways if had(harbor, claims[way], f"Dissent: {way}.", as_of)]

    until(lambda: harbor.shows(claims["fallen"], "Dissent: fallen."), "the dissent")
    then = next_second()
    harbor.part_from(inland)
    same(kept(then), list(ways))
    same(kept(next_second()), [])
    check(not harbor.shows(claims["stays"], "Dissent"), "Today's pages have the former partner.")

    inland.by_root("edit", claims["updated"], "--rationale", "More.", "--update", "News.", "--publish")
    harbor.run("hide", verdicts["hidden"], "--reason", "Libel.")
    inland.by_root("takedown", verdicts["taken down"], "--reason", "Libel.")
    inland.by_root("retract", verdicts["erased"], "--erase", "--reason", "A minor.")
    inland.by_root("team", "revoke", "eve", "--last", good)
    harbor.sync()
    same(kept(then), ["stays", "updated"])
    harbor.run("room", "omit", inland.team)
    same(kept(then), [])


def a_desk_gains_nothing_before_it_was_a_partner(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    claim, _ = harbor.check("The ferry sank.")
    inland.run("import", harbor.ledger.export())
    inland.ledger.add_verdict(claim, "true", "Dissent.", "--publish")
    harbor.run("import", inland.ledger.export())
    before = next_second()
    check(not had(harbor, claim, "Dissent.", before), "A stranger is shown.")
    inland.partner(harbor)
    during = next_second()
    harbor.part_from(inland)
    same([had(harbor, claim, "Dissent.", time_s) for time_s in (before, during)], [False, True])


main([a_former_partners_dissent_stays_unless_it_is_removed,
      a_desk_gains_nothing_before_it_was_a_partner])
