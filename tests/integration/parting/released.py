# SPDX-License-Identifier: Apache-2.0
"""Partings and proofs beside a released version, and after an upgrade from it."""

from newsroom import NAME, Newsroom, has_heard, lend_one_for_each_way, take_all_back

from driver import RELEASED, TODAY, check, files_with, main, new_ledger, until


def a_released_room_can_be_asked(folder, start):
    harbor = Newsroom(folder, start, "harbor", programs=RELEASED)
    inland = Newsroom(folder, start, "inland")
    coast = Newsroom(folder, start, "coast", programs=RELEASED)
    inland.partner(harbor)
    coast.partner(inland)
    checks = lend_one_for_each_way(harbor, inland)
    inland.part_from(harbor)
    inland.sync()
    take_all_back(harbor, checks)
    inland.sync()
    for way, (claim, _, words) in checks.items():
        check(has_heard(inland, way, claim, words), f"Inland has not heard: {way}")
    # The released partner gets proofs that it doesn't know, and stays connected.
    for number in range(2):
        ours, _ = inland.check(f"Tide {number} is high.")
        until(lambda: coast.is_rated(ours), "the news")
        coast.run("sync")


def an_earlier_parting_needs_a_yes(folder, start):
    harbor = Newsroom(folder, start, "harbor")
    inland = Newsroom(folder, start, "inland", programs=RELEASED)
    inland.partner(harbor)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    inland.borrow(claim, verdict)
    inland.part_from(harbor)
    inland.node.end()
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.ledger.programs = TODAY
    inland.start()
    row = until(lambda: inland.rows().get(("former", None)), "the question")
    inland.sync()
    check(inland.shows(claim, NAME) and "has not been updated" in inland.page(claim), "It has asked.")
    inland.by_root("inbox", "--confirm", row["row"])
    until(lambda: not inland.shows(claim, NAME), "the takedown")
    check(("former", None) not in inland.rows(), "The question stays.")


def a_release_reads_a_desks_file_with_proofs(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    inland.partner(harbor)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    ours = inland.borrow(claim, verdict)
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    inland.run("desk", "backup", inland.ledger.folder / "inland.desk")
    old = new_ledger(folder, "old", RELEASED)
    old.run("desk", "restore", inland.ledger.folder / "inland.desk")
    check(old.has_record(ours), "The desk is not restored.")
    old.run("check")


def an_earlier_order_leaves_later_edits(folder, start):
    harbor = Newsroom(folder, start, "harbor")
    inland = Newsroom(folder, start, "inland", programs=RELEASED)
    inland.partner(harbor)
    claim, verdict = harbor.check(f"{NAME} stole the bel.")
    until(lambda: inland.ledger.has_record(verdict), "the check")
    inland.run("erase", claim, "--all", "--reason", "A court's order.", "--yes")
    inland.node.end()
    inland.ledger.programs = TODAY
    inland.start()
    harbor.by_root("edit", claim, "--text", f"{NAME} stole the bell.", "--minor", "--publish")
    until(lambda: files_with(inland.ledger, "stole the bell"), "the edit")


main([a_released_room_can_be_asked, an_earlier_parting_needs_a_yes,
      a_release_reads_a_desks_file_with_proofs, an_earlier_order_leaves_later_edits])
