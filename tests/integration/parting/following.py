# SPDX-License-Identifier: Apache-2.0
"""Whatever the tie was, a ledger that shows a desk's words gets its corrections, or says that it
doesn't."""

import http.server
import re
import threading

from newsroom import CUT_OFF, NAME, Newsroom

from driver import Ledger, check, free_port, main, new_desk, same, until


class Reader:
    """A ledger without a desk or a node."""

    def __init__(self, folder, room, verdict):
        self.ledger = Ledger(folder, "reader")
        self.ledger.run("init")
        refusal = self.ledger.attempt("sync", room.link, "--allow-private", "--yes").stderr
        room.run("peer", "add", re.search(r"peer\s+add\s+(node1\w+)", refusal)[1])
        until(lambda: self.sync() is not None and self.ledger.has_record(verdict), "the check")

    def sync(self):
        done = self.ledger.attempt("sync")
        return " ".join((done.stdout + done.stderr).split())

    def chain(self, claim, *words):
        done = self.ledger.attempt("chain", claim, *words)
        return " ".join((done.stdout + done.stderr).split())

    def has_heard(self, claim):
        self.sync()
        return "Readers don't see" in self.chain(claim)

    def is_behind(self, claim):
        said = [CUT_OFF in self.chain(claim, form) for form in ("--brief", "--full")]
        same(said, [bool(self.ledger.json("chain", claim)["behind"])] * 2)
        return said[0]


def read_partner_of(folder, start, *settings):
    harbor = Newsroom(folder, start, "harbor")
    inland = Newsroom(folder, start, "inland", *settings)
    inland.partner(harbor)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    until(lambda: inland.ledger.has_record(verdict), "the check")
    return harbor, inland, Reader(folder, inland, verdict), claim


def a_reader_asks_nobody_else_while_its_room_hears(folder, start):
    harbor, inland, reader, claim = read_partner_of(folder, start)
    harbor.node.end()
    check("corrections" not in reader.sync() and not reader.is_behind(claim), "It has asked.")
    inland.node.end()
    check("could not be asked" in reader.sync() and reader.is_behind(claim), "It doesn't tell.")
    inland.start()
    reader.sync()
    check(not reader.is_behind(claim), "The notice stays.")


def a_reader_is_told_when_its_room_does_not_ask(folder, start):
    harbor, inland, reader, claim = read_partner_of(folder, start, "ask-former-partners = no")
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    check("In step" not in reader.sync() and reader.is_behind(claim), "It doesn't tell.")
    inland.node.end()
    inland.start()
    until(lambda: reader.has_heard(claim) and not reader.is_behind(claim), "the takedown")


def a_room_that_was_left_passes_its_proofs_to_readers(folder, start):
    harbor, inland, reader, claim = read_partner_of(folder, start)
    harbor.part_from(inland)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: not inland.shows(claim, NAME), "the takedown")
    until(lambda: reader.has_heard(claim), "the reader hears")


def a_reader_that_stops_syncing_goes_on_asking(folder, start):
    harbor, inland, reader, claim = read_partner_of(folder, start)
    reader.ledger.run("peer", "remove", inland.link)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: reader.has_heard(claim), "the takedown")
    new, _ = harbor.check("The mill has burnt.")
    reader.ledger.run("sync")
    check(not reader.ledger.has_record(new) and not reader.is_behind(claim), "Records came.")


def a_room_does_not_speak_for_checks_that_it_no_longer_shows(folder, start):
    harbor, inland, reader, claim = read_partner_of(folder, start)
    reader.ledger.run("peer", "remove", inland.link)
    inland.part_from(harbor)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    until(lambda: reader.has_heard(claim) or reader.is_behind(claim), "the takedown, or a notice")


def so_it_does_about_what_its_room_has_borrowed(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    coast = Newsroom(folder, start, "coast")
    inland.partner(harbor)
    coast.partner(inland)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    inland.borrow(claim, verdict)
    until(lambda: coast.is_rated(claim), "the check")
    reader = Reader(folder, coast, claim)
    reader.ledger.run("peer", "remove", coast.link)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: reader.has_heard(claim), "the takedown")


def a_desk_without_a_node_syncs_with_its_partners(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    inland.partner(harbor)
    inland.node.end()
    claim, _ = harbor.check(f"{NAME} stole the bell.")
    until(lambda: inland.sync() is not None and inland.ledger.has_record(claim), "the check")
    harbor.part_from(inland)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: inland.sync() and "Readers don't" in inland.ledger.attempt("chain", claim).stderr,
          "the takedown")


def trusting_by_hand(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    harbor.run("peer", "add", inland.node.id)
    inland.run("trust", "add", harbor.link, "--allow-private", "--yes")
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    until(lambda: inland.sync() is not None and inland.ledger.has_record(verdict), "the check")
    return harbor, inland, claim


def an_ended_trust_covers_the_past(folder, start):
    harbor, inland, claim = trusting_by_hand(folder, start)
    inland.run("trust", "remove", harbor.team)
    inland.run("peer", "remove", harbor.link)
    until(lambda: not inland.peers(), "the connection ends")
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: "Readers don't" in inland.ledger.attempt("chain", claim).stderr, "the takedown")
    same(inland.json("trust", "list", code=1)["teams"], [])


def a_trusted_desk_that_shuts_us_out_is_asked(folder, start):
    harbor, inland, claim = trusting_by_hand(folder, start)
    harbor.run("peer", "remove", inland.node.id)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: inland.sync() is not None and not inland.shows(claim, NAME), "the takedown")


def a_partner_is_no_supplier_of_a_team_that_it_lacks(folder, start):
    """Harbor has signed no address, so no room is left."""
    harbor, inland, coast = (Newsroom(folder, start, name) for name in ("harbor", "inland", "coast"))
    inland.partner(coast)
    harbor.run("peer", "add", inland.node.id)
    inland.run("trust", "add", harbor.team)
    inland.run("peer", "add", f"{harbor.node.id}@{harbor.link}")
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    until(lambda: inland.sync() is not None and inland.ledger.has_record(verdict), "the check")
    check("corrections" not in inland.sync() and CUT_OFF not in inland.page(claim), "A notice.")
    inland.run("peer", "remove", harbor.node.id)
    until(lambda: inland.sync() and CUT_OFF in inland.page(claim), "the notice")


def partners_dont_vouch_for_each_other(folder, start):
    harbor, inland, coast, delta = (Newsroom(folder, start, name)
                                    for name in ("harbor", "inland", "coast", "delta"))
    for one, other in (inland, harbor), (coast, inland), (delta, inland), (coast, delta):
        one.partner(other)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    for room in inland, coast, delta:
        room.borrow(claim, verdict)

    def notices():
        return [room.sync() is not None and CUT_OFF in room.page(claim)
                for room in (inland, coast, delta)]
    same(notices(), [False] * 3)
    inland.part_from(harbor)
    harbor.node.end()
    until(lambda: all(notices()), "the notices")


def a_file_needs_no_path(folder, start):
    _, _, reader, _ = read_partner_of(folder, start)
    other = new_desk(folder, "other")
    claim = other.add_claim("The mill has burnt.")
    other.add_verdict(claim, "false", "We looked it up.", "--publish")
    reader.ledger.trust(other.team)
    reader.ledger.run("import", other.export())
    check("In step" in reader.sync() and not reader.is_behind(claim), "It has a notice.")


def a_laptop_says_what_its_server_says(folder, start):
    harbor, server = Newsroom(folder, start, "harbor"), Newsroom(folder, start, "server")
    laptop = new_desk(folder, "laptop")
    laptop.run("desk", "add", server.run("host", "invite"), "--allow-private", "--yes")
    laptop.run("partner", "add", harbor.link, "--allow-private", "--yes")
    until(lambda: harbor.by_root("partner", "accept", laptop.team) is not None, "the request")
    claim, verdict = harbor.check("The ferry is free.")
    until(lambda: laptop.attempt("sync") and laptop.has_record(verdict), "the check")
    laptop.run("partner", "remove", harbor.team)

    def is_behind():
        server.sync()
        laptop.attempt("sync")
        return bool(laptop.json("chain", claim)["behind"])
    check(not is_behind(), "The server asks.")
    harbor.node.end()
    until(is_behind, "the notice")


def redirect(at, status, to):
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(status)
            self.send_header("Location", to + self.path[1:])
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_):
            pass

    host, port = at.split(":")
    server = http.server.ThreadingHTTPServer((host, int(port)), Handler)
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    return server


def only_a_lasting_move_is_remembered(folder, start):
    harbor, inland = (Newsroom(folder, start, name) for name in ("harbor", "inland"))
    inland.partner(harbor)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    inland.borrow(claim, verdict)
    inland.part_from(harbor)
    harbor.node.end()
    old, harbor.at = harbor.at, f"127.0.0.1:{free_port()}"
    harbor.link = f"http://{harbor.at}/"
    harbor.start()
    for status, is_lost in (302, True), (308, False):
        with redirect(old, status, harbor.link) as server:
            inland.sync()
            server.shutdown()
        inland.sync()
        same(CUT_OFF in inland.page(claim), is_lost)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    inland.sync()
    check(not inland.shows(claim, NAME) and harbor.link in inland.page(claim), "It is lost.")


def a_third_desk_hears_when_the_author_has_left_its_partner(folder, start):
    harbor = Newsroom(folder, start, "harbor")
    inland = Newsroom(folder, start, "inland", "ask-former-partners = no")
    coast = Newsroom(folder, start, "coast")
    inland.partner(harbor)
    coast.partner(inland)
    claim, verdict = harbor.check(f"{NAME} stole the bell.")
    inland.borrow(claim, verdict)
    until(lambda: coast.is_rated(claim), "the check")
    check("corrections" not in coast.sync() and CUT_OFF not in coast.page(claim), "It has asked.")
    harbor.part_from(inland)
    harbor.by_root("takedown", claim, "--reason", "A minor.")
    until(lambda: coast.sync() and (CUT_OFF in coast.page(claim) or not coast.shows(claim, NAME)),
          "the notice or the takedown")


main([a_reader_asks_nobody_else_while_its_room_hears,
      a_reader_is_told_when_its_room_does_not_ask,
      a_room_that_was_left_passes_its_proofs_to_readers,
      a_reader_that_stops_syncing_goes_on_asking,
      a_room_does_not_speak_for_checks_that_it_no_longer_shows,
      so_it_does_about_what_its_room_has_borrowed,
      a_desk_without_a_node_syncs_with_its_partners, an_ended_trust_covers_the_past,
      a_trusted_desk_that_shuts_us_out_is_asked, a_partner_is_no_supplier_of_a_team_that_it_lacks,
      partners_dont_vouch_for_each_other, a_file_needs_no_path, a_laptop_says_what_its_server_says,
      only_a_lasting_move_is_remembered,
      a_third_desk_hears_when_the_author_has_left_its_partner])
