# SPDX-License-Identifier: Apache-2.0
"""A desk leaves two alliances while its node is off. One of them is dead. In the other,
the keeper is off, and the next member has left, too. The last member still hears of it."""

from desks import Alliance, Desk, start, stop

from driver import until
from driver.router import enter


def found(name, keeper, *members):
    keeper.run("desk", "add")
    alliance = Alliance(name, keeper)
    for member in members:
        alliance.join(member)
    alliance.admit(members)
    for member in members:
        until(lambda: all(member.ledger.has_record(other.team) for other in alliance.members),
              f"{member} knows all of {name}")


def hears(desk, leaver):
    def has_left():
        (alliance, *_) = desk.ledger.json("partner", "list")["desks"][0]["alliances"]
        return any(each["has_left"] and each["id"] == leaver.team for each in alliance["members"])

    until(has_left, f"{desk} hears that {leaver} has left")


enter()
dead, keeper, gone, leaver, last = (Desk(number) for number in range(5))
found("Dead", dead, leaver)
found("Coast", keeper, gone, leaver, last)
gone.run("alliance", "leave", "Coast")
hears(last, gone)
stop([dead, keeper, leaver])
leaver.run("alliance", "leave", "Dead")
leaver.run("alliance", "leave", "Coast")
start([leaver])
hears(last, leaver)
start([dead])
hears(dead, leaver)
