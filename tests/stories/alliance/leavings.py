# SPDX-License-Identifier: Apache-2.0
"""A desk leaves two alliances while its node is off. One of them is dead. In the other,
the keeper is off, and the next member has left, too. The last member still hears of it."""

from desks import Alliance, Desk, hears, start, stop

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
