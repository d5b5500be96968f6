# SPDX-License-Identifier: Apache-2.0
"""An order to hide or erase is stored whole or not at all."""

import itertools
from pathlib import Path

from driver import check, main, new_desk
from integration.faults.ledgers import failing


def orders(desk):
    return len(desk.hidden()), len(desk.json("erasures", "list")["erasures"])


def reworded(folder):
    """A desk, the first of three wordings, and the last of three versions."""
    desk = new_desk(folder)
    claim = desk.add_claim("Tilly Vane stole the ferry.")
    desk.add_verdict(claim, "false", "No.")
    for text in "Tilly Vane stole a ferry.", "Tilly Vane took a ferry.":
        verdict = desk.run("edit", claim, "--text", text, "--minor")
    return desk, claim, verdict


def disturb(desk, *words):
    """Lets each flush of a command fail in turn. Gives the desk after it."""
    whole = desk.copy(f"{desk.path.name}-after")
    whole.run(*words, env=failing(desk.folder, "fsync", 0, "once"))
    flushes = int(Path(desk.folder, "count").read_text())
    before, after = orders(desk), orders(whole)
    check(flushes > 0 and abs(sum(after) - sum(before)) >= 3, (words, before, after))
    for number, how in itertools.product(range(1, flushes + 1), ("always", "kill")):
        work = desk.copy("work")
        done = work.attempt(*words, env=failing(desk.folder, "fsync", number, how))
        check(orders(work) in ([after] if done.returncode == 0 else [before, after]),
              (words, number, how, orders(work)))
    return whole


def hiding_is_never_half_done(folder, _):
    desk, claim, verdict = reworded(folder)
    for named in (claim, "--all"), (verdict,):
        disturb(disturb(desk, "hide", *named), "hide", *named, "--undo")


def erasing_is_never_half_done(folder, _):
    desk, claim, _ = reworded(folder)
    disturb(desk, "erase", claim, "--all", "--reason=An order.")


main([hiding_is_never_half_done, erasing_is_never_half_done])
