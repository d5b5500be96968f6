# SPDX-License-Identifier: Apache-2.0
"""A repair fetches what it could not save, and names what stays lost."""

import fcntl
import os
import signal
import socket

from driver import check, document, main, new_ledger
from integration.faults.ledgers import database, desk_with_claims, records


def destroy(ledger, piece):
    """Overwrites every copy of these bytes."""
    data = database(ledger).read_bytes()
    check(piece in data, "there is nothing to destroy")
    with open(database(ledger), "r+b") as file:
        file.write(data.replace(piece, b"?" * len(piece)))


def begin(folder, start, count=10):
    """A ledger, its records, and a node that has them, too."""
    ledger = desk_with_claims(folder, "desk", count)
    peer = start(ledger.copy("peer"), "--allow", "open")
    return ledger, records(ledger), peer


def repair(ledger, *words, code=0):
    return document(ledger.run("--json", "check", "--repair", *words, code=code))


def a_team_comes_back_although_its_founding_record_is_lost(folder, start):
    ledger, before, peer = begin(folder, start)
    destroy(ledger, before[0][0])
    report = repair(ledger, "--from", peer.address())
    check(report["recovered"] == 11 and not report["problems"], report)
    check(records(ledger) == before, "the records differ")


def more_texts_come_back_than_one_sync_asks_for(folder, start):
    ledger, before, peer = begin(folder, start, 140)
    destroy(ledger, b"is closed")
    check(repair(ledger, "--from", peer.address())["recovered"] == 140, "texts")
    check(records(ledger) == before, "the records differ")


def the_texts_that_a_running_node_fetches_are_counted(folder, start):
    ledger, before, peer = begin(folder, start, 140)
    destroy(ledger, b"is closed")
    start(ledger).ready()
    check(repair(ledger, "--from", peer.address())["recovered"] == 140, "texts")
    check(records(ledger) == before, "the records differ")


def what_the_peer_lacks_is_named(folder, start):
    ledger, before, peer = begin(folder, start)
    ledger.add_claim("Only here.")
    destroy(ledger, records(ledger)[-1][0])
    destroy(ledger, before[5][0])
    report = repair(ledger, "--from", peer.address(), code=1)
    check(report["problems"] == [{"lsn": 12, "problem": "it is lost"}], report)
    check(records(ledger) == before, "the records differ")


def an_untrusted_team_is_followed_until_its_records_are_back(folder, start):
    origin, before, peer = begin(folder, start)
    ledger = new_ledger(folder, "reader")
    ledger.run("import", f"{origin}.assay")
    destroy(ledger, before[-1][0])
    repair(ledger, code=1)
    ledger.run("sync", peer.address())
    peer.ledger.add_claim("Nobody asked for this.")
    ledger.run("sync", peer.address())
    check(records(ledger) == before, "the records differ")


def a_wrong_address_hides_no_loss(folder, start):
    ledger, before, peer = begin(folder, start)
    destroy(ledger, before[-1][0])
    ledger.run("check", "--from", peer.address(), code=2)
    ledger.run("check", "--repair", "--from", "desk", code=2)
    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        done = ledger.attempt("check", "--repair", "--from",
                              f"{peer.id}@127.0.0.1:{deaf.getsockname()[1]}")
    check(done.returncode == 4 and "record 11: it is lost" in done.stdout, done)


def a_running_node_pauses_and_fetches_from_its_peers(folder, start):
    ledger, before, peer = begin(folder, start)
    node = start(ledger, "--allow", "open")
    address = node.address()
    ledger.run("peer", "add", peer.address())
    ledger.run("sync", peer.address())
    destroy(ledger, before[5][0])
    check(repair(ledger)["recovered"] == 6, "not all came back")
    check(records(ledger) == before, "the records differ")
    new_ledger(folder, "guest").run("sync", address)  # On the same port.
    node.end()


def a_node_goes_on_when_the_repair_dies(folder, start):
    node = start(new_ledger(folder, "desk"))
    lock = os.open(node.ledger.path / "db", os.O_RDONLY)
    with socket.socket(socket.AF_UNIX) as control:
        control.connect(node.ready()["control"][0])
        fcntl.flock(lock, fcntl.LOCK_EX)
        control.sendall(b"\0\0\0\2\x81\7")
        node.wait("stopped")
    node.ledger.run("status", code=4)
    os.close(lock)
    node.wait("ready")
    node.end(signal.SIGINT)


main([a_team_comes_back_although_its_founding_record_is_lost,
      more_texts_come_back_than_one_sync_asks_for,
      the_texts_that_a_running_node_fetches_are_counted,
      what_the_peer_lacks_is_named,
      an_untrusted_team_is_followed_until_its_records_are_back,
      a_wrong_address_hides_no_loss,
      a_running_node_pauses_and_fetches_from_its_peers,
      a_node_goes_on_when_the_repair_dies])
