# SPDX-License-Identifier: Apache-2.0
"""While a check is taken down, its words reach no node outside the desk."""

from newsroom import NAME, Newsroom

from driver import check, files_with, main, new_desk, new_ledger, same, until

WORDS = NAME, "Quokka", "Wombat", "Numbat"


def add_check(desk, text=f"{NAME} stole the bell.", page="Quokka saw it. The bell is gone."):
    """Gives a claim, whose source quotes a saved file, and that file's capture."""
    claim = desk.add_claim(text)
    capture = desk.run("capture", desk.write("page.txt", page), "--url", "https://b.example/")
    desk.run("source", "add", claim, "--stance=refutes", "--capture", capture,
             "--quote=The bell is gone", f"--note=Wombat says: {text}")
    desk.add_verdict(claim, "false", f"Numbat denies: {text}", "--cite-all")
    return claim, capture


def held(ledger):
    return [each for each in WORDS if files_with(ledger, each)]


def settle(author, *rooms):
    """Waits for a later check and its saved file."""
    mark = f"Mark {author.json('stats')['records']}. The bell is gone."
    claim = author.ledger.add_claim("A later one.", "--capture", author.run(
        "capture", author.ledger.write("mark.txt", mark)), "--quote=The bell is gone")
    author.ledger.add_verdict(claim, "true", "Yes.")
    for room in rooms:
        until(lambda: files_with(room.ledger, mark), "the later file")
        until(lambda: all(peer["is_synced"] for peer in room.peers()), "in step")


def a_new_partner_gets_the_words_only_when_they_are_shown_again(folder, start):
    harbor, inland, coast = (Newsroom(folder, start, name) for name in ("harbor", "inland", "coast"))
    inland.partner(harbor)
    claim, _ = add_check(harbor.ledger)
    until(lambda: held(inland.ledger) == list(WORDS), "the check")
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: not inland.shows(claim, NAME), "the takedown")
    coast.ledger.trust(harbor.team)
    coast.partner(inland)
    settle(harbor, coast)
    same(held(coast.ledger), [])
    coast.partner(harbor)
    settle(harbor, coast)
    same(held(coast.ledger), [])
    for room in harbor, inland:
        room.run("export", "--all", "--captures", "-o", folder + "/all.assay")
        same(held(folder + "/all.assay"), [])

    coast.run("check")
    same(coast.node.get(f"/claim/{claim}/")[0], inland.node.get(f"/claim/{claim}/")[0])
    for text in coast.page(claim), coast.run("list", "claims"), \
            coast.ledger.attempt("chain", claim).stdout:
        check("taken down" in text, text)
    harbor.by_root("takedown", claim, "--undo")
    until(lambda: held(coast.ledger) == list(WORDS) and coast.is_rated(claim), "the words")


def a_correction_during_a_takedown_counts_as_delivered(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    inland.partner(harbor)
    claim, verdict = harbor.check("The ferry is free.")
    until(lambda: inland.ledger.has_record(verdict), "the check")
    harbor.by_root("takedown", claim, "--reason", "In doubt.")
    harbor.by_root("edit", claim, "--rating", "true", "--correction", "No.", "--publish")
    harbor.sync()
    until(lambda: harbor.run("chain", claim, "--full") and "1 of 1" in harbor.ledger.said,
          "the delivery")


def the_desks_own_nodes_get_them_and_a_shown_check_keeps_its_file(folder, start):
    desk = new_desk(folder)
    claim, capture = add_check(desk)
    kept = desk.add_claim("The tower is empty.", "--capture", capture, "--quote=The bell is gone")
    desk.add_verdict(kept, "true", "Yes.")
    desk.run("takedown", claim)
    own, reader = (new_ledger(folder, name).trust(desk.team) for name in ("own", "reader"))
    node = start(own, "--allow=open")
    desk.run("desk", "add", node.ready()["node"][0])
    desk.run("sync", node.address())
    until(lambda: held(own) == list(WORDS), "the desk's node")
    reader.run("sync", node.address())
    same(held(reader), ["Quokka"])


def a_ledger_without_a_node_hands_them_over_in_one_sync(folder, start):
    desk = new_desk(folder)
    claim, capture = add_check(desk)
    add_check(desk, "The tower is empty.")
    for record in claim, capture:
        desk.run("takedown", record)
    other = new_ledger(folder, "other").trust(desk.team)
    address = start(other, "--allow=open").address()
    desk.run("sync", address)
    same(held(other), ["Wombat", "Numbat"])
    reader = new_ledger(folder, "reader").trust(desk.team)
    reader.run("sync", address)
    desk.run("takedown", claim, "--undo")
    desk.run("sync", address)
    until(lambda: NAME in held(other), "the words")
    reader.run("sync", address)
    same(held(reader), [NAME, "Wombat", "Numbat"])


main([a_new_partner_gets_the_words_only_when_they_are_shown_again,
      a_correction_during_a_takedown_counts_as_delivered,
      the_desks_own_nodes_get_them_and_a_shown_check_keeps_its_file,
      a_ledger_without_a_node_hands_them_over_in_one_sync])
