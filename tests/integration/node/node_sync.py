# SPDX-License-Identifier: Apache-2.0
"""Nodes that speak with each other: what one has, the others get."""

import functools
import os
import pty
import resource
import shutil
import signal
import socket
import subprocess
import sys
import threading

from driver import (TIMEOUT_S, Clock, Ledger, check, document, main, new_ledger,
                    same, until)
from integration.node.hostile import bech32m, id_of, long_log, node_id, write_file


def with_slow_timers(folder, start):
    """Nodes also compare unasked, after a minute. With this start(), a test
    times out before that."""
    return functools.partial(start, env=Clock(folder, slowdown=3).env)


def text_of(ledger, record):
    """Whether a ledger holds a record's text: held, erased or missing."""
    shown = document(ledger.run("--json", "show", record))
    return shown["state"]["body"]


def two_nodes_sync_and_gossip(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    a.add_claim("One.")
    b.trust(team)
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address(), listen=("[::1]:0",))
    second.wait("peer-in-step")
    second.wait_for_records(2)
    # Written by the command line while both run.
    a.add_claim("Two.")
    second.wait_for_records(3)
    check(a.claims() == b.claims(), "they do not hold the same")
    second.end()
    first.end()


def three_nodes_converge(folder, start):
    """Each desk writes; the third reaches the first through the second."""
    ledgers = [new_ledger(folder, name) for name in "abc"]
    teams = [ledger.new_team("Desk" + ledger.path.name) for ledger in ledgers]
    for ledger in ledgers:
        ledger.trust(*teams)
        ledger.add_claim("From " + ledger.path.name)
    first = start(ledgers[0], "--allow", "open")
    address = first.address()
    second = start(ledgers[1], "--allow", "open", "--peer", address)
    third = start(ledgers[2], "--allow", "open", "--peer", second.address())
    nodes = (first, second, third)
    for node in nodes:
        node.wait_for_records(6)
    for ledger in ledgers:
        ledger.add_claim("More from " + ledger.path.name)
    for node in nodes:
        node.wait_for_records(9)
    held = [ledger.claims() for ledger in ledgers]
    check(len(held[0]) == 6 and held[0] == held[1] == held[2],
          "they do not hold the same")
    for node in nodes:
        node.end()


def a_node_that_was_away_catches_up(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    b.trust(team)
    first = start(a, "--allow", "open")
    address = first.address()
    second = start(b, "--peer", address)
    second.wait_for_records(1)
    second.end()
    first.wait("peer-closed")
    for number in range(20):
        a.add_claim(f"While it was away: {number}")
    second = start(b, "--peer", address)
    second.wait_for_records(21)
    # And the one that is dialled may be the one that was away.
    host_port = address.split("@")[1]
    first.end()
    a.add_claim("While nobody was there.")
    first = start(a, "--allow", "open", listen=(host_port,))
    first.ready()
    second.wait_for_records(22)
    check(a.claims() == b.claims(), "they do not hold the same")
    second.end()
    first.end()


def a_peer_that_has_shut_down_is_called_so(folder, start):
    """Our timers all but stand still, so no new attempt replaces the reason."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address(), env=Clock(folder, slowdown=1000).env)
    second.wait("peer-in-step")
    first.end()
    until(lambda: "the peer has shut down" in b.run("peers"), "the reason in plain words")
    same(b.json("peers")["peers"][0]["why"], "peer: done: stopping")


def records_nobody_follows_stay_away(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    a.new_team("Other")
    a.run("--as", "other", "claim", "add", "--text", "Theirs.",
          "--url", "https://a.example/")
    claim = a.run("--as", "desk", "claim", "add", "--text",
                  "Ours.", "--url", "https://a.example/")
    b.trust(team)
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait_for_records(2)
    second.wait("peer-in-step")
    check(b.claims() == [claim], "b took what it does not follow")
    second.end()
    first.end()


def records_come_once_their_team_is_trusted(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait("peer-in-step")
    b.trust(team)
    second.wait_for_records(1)
    second.end()
    first.end()


def who_follows_nobody_is_told(folder, start):
    """A newcomer's way: a sync that brings nothing says why, without a node
    and with one; a team that is trusted then comes."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    a.add_claim("One.")
    first = start(a, "--allow", "open")

    def say(*args):
        return b.attempt(*args, code=0).stderr

    advice = "assay partner add LINK"
    check(advice in say("sync", first.address()), "without a node")
    second = start(b, "--peer", first.address())
    second.wait("peer-in-step")
    check(advice in say("sync"), "with a node")
    check("has no records of the team yet" in say("trust", "add", team), "it says not what comes")
    second.wait_for_records(2)
    check(say("sync") == "", "it says what is no longer so")
    b.run("trust", "remove", team)
    check(say("trust", "add", team) == "", "its records are here")
    second.end()
    first.end()


def nodes_that_are_no_neighbours_sync(folder, start):
    """A node dials another for one sync, and parts with it afterwards."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    b.trust(team)
    first = start(a, "--allow", "open")
    second = start(b)
    second.ready()
    for count in (1, 2):
        a.add_claim(f"Claim {count}.")
        said = b.run("sync", first.address())
        check("In step with node1" in said, said)
        check(len(b.claims()) == count, said)
        second.wait("peer-closed")
        check(b.run("peers", code=1) == "", "it stays connected")
    b.run("sync", first.id + "@127.0.0.1:1", code=4)
    second.end()
    first.end()


def a_sync_that_is_asked_for_comes_at_once(folder, start):
    """From either side, a few times in a row."""
    start = with_slow_timers(folder, start)
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.ready()
    second.wait("peer-in-step")
    first.wait("peer-in-step")
    for ledger, other in ((a, second), (b, first), (b, first)):
        told = document(ledger.run("--json", "sync"))
        check(told["format"] == "assay-sync/1" and told["node"] == other.id and
              told["is_synced"], told)
    second.end()
    first.end()


def files_that_are_imported_come_at_once(folder, start):
    """Of so many records that nobody tells of each, one after the other, and
    over two hops."""
    start = with_slow_timers(folder, start)
    a, b, c = (new_ledger(folder, name) for name in "abc")
    size, files = 600, 6
    log = long_log(size * files, 10)
    path = os.path.join(folder, "some.assay")
    write_file(path, log[:1])
    a.run("import", path)
    for ledger in (a, b, c):
        ledger.trust(bech32m("team", id_of(log[0])))
    first = start(a, "--allow", "open")
    second = start(b, "--allow", "open", "--peer", first.address())
    third = start(c, "--peer", second.address())
    third.wait_for_records(1)
    for end in range(size, size * files + 1, size):
        write_file(path, log[end - size + 1:end + 1])
        a.run("import", path)
        second.wait_for_records(end + 1)
        third.wait_for_records(end + 1)
    third.end()
    second.end()
    first.end()


def a_person_reads_why_a_sync_takes_long(folder, start):
    """Where the other side says nothing."""
    node = start(new_ledger(folder, "a"))
    node.ready()
    with socket.create_server(("127.0.0.1", 0)) as silent:
        terminal, side = pty.openpty()
        asking = subprocess.Popen(
            node.ledger.command("sync",
                                f"{node_id(os.urandom(32))}@127.0.0.1:{silent.getsockname()[1]}"),
            stderr=side)
        os.close(side)
        said = b""
        while b"Still waiting" not in said:
            said += os.read(terminal, 1000)
        asking.kill()
        asking.wait()
        os.close(terminal)
    node.end()


def what_a_followed_record_names_comes_too(folder, start):
    """A claim of a team that is not followed, since a verdict names it."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    a.new_team("Other")
    claim = a.run("--as", "other", "claim", "add", "--text",
                  "Theirs.", "--url", "https://a.example/")
    a.run("--as", "other", "claim", "add", "--text", "More.",
          "--url", "https://a.example/")
    team = a.new_team("Desk")
    a.run("--as", "desk", "--team", team, "verdict", "add", claim,
          "--rating", "false", "--rationale", "No.")
    b.trust(team)
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    # Two of the desk's, and the claim with the record that founds its team.
    second.wait_for_records(4)
    check(b.claims() == [claim], "the claim that the verdict names is not "
          "there, or more is")
    second.end()
    first.end()


def what_is_dropped_is_gone(folder, start):
    """Unfollowed while the node runs: its records go, and none comes."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    other = a.new_team("Other")
    for name in ("desk", "other"):
        a.run("--as", name, "claim", "add", "--text", name,
              "--url", "https://a.example/")
    b.trust(team, other)
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait_for_records(4)
    b.run("trust", "remove", team, "--drop")
    b.run("trust", "remove", team, "--drop", code=1)
    check(len(b.claims()) == 1, "the records did not go")
    while document(b.run("--json", "status"))["teams"] != 1:
        pass  # The node has not seen it yet.
    for name in ("desk", "other"):
        a.run("--as", name, "claim", "add", "--text", "More",
              "--url", "https://a.example/")
    second.wait_for_records(5)
    check(len(b.claims()) == 2, "records of who is not followed came")
    second.end()
    b.run("check")
    a.run("trust", "remove", team, "--drop", code=1)
    first.end()


def a_text_comes_back_once_its_retraction_falls(folder, start):
    """A stolen key takes a claim's text away in one ledger, until that hears
    of the revocation."""
    a, b = new_ledger(folder, "a"), Ledger(folder, "b")
    team = a.new_team("Desk")
    a.run("key", "new", "--name", "eve", stdin="")
    a.run("--as", "desk", "team", "member", "eve", "--name", "Eve",
          "--role", "editor")
    claim = a.run("--as", "desk", "claim", "add", "--text", "One.",
                  "--url", "https://a.example/")
    shutil.copytree(a, b)
    b.trust(team)
    b.run("--as", "eve", "retract", claim, "--reason", "Gone.", "--erase")
    check(text_of(b, claim) == "erased", "the retraction erased nothing")
    a.run("--as", "desk", "team", "revoke", "eve", "--nothing-good")
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait("peer-in-step")
    second.wait_for_records(5)

    def is_back():
        if text_of(b, claim) == "held":
            return True
        b.run("sync")
        return False

    until(is_back, "the text comes back")
    check(text_of(a, claim) == "held", "the thief took the text away")
    second.end()
    first.end()


def who_is_not_allowed_is_refused(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    first = start(a)
    second = start(b, "--peer", first.address())
    first.wait("peer-closed", reason="refused: not allowed to connect")
    second.ready()
    second.wait("peer-closed", reason="the peer refused this node. Ask its "
                f"operator to allow {second.id}")
    second.end()
    first.end()


def another_key_than_expected_is_refused(folder, start):
    """Nobody speaks with who only has the address of somebody else."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    first = start(a, "--allow", "open")
    at = first.address().split("@")[1]
    third = start(new_ledger(folder, "c"), "--allow", "open")
    third.address()
    second = start(b, "--peer", f"{third.id}@{at}")
    closed = second.wait("peer-closed")
    check("channel" in closed["reason"], closed)
    for node in (second, first, third):
        node.end()


def a_peer_that_is_oneself_is_refused(folder, start):
    """By its key, and by who answers; an honest peer notices nothing."""
    ledger, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    b.trust(ledger.new_team("Desk"))
    first = start(ledger, "--allow", "open")
    address = first.address()
    honest = start(b, "--peer", address)
    honest.wait_for_records(1)
    ledger.run("peer", "add", address, code=2)
    ledger.run("sync", address, code=1)
    closed = first.wait("peer-closed")
    check("self: the node connected to itself" in closed["reason"],
          closed)
    ledger.add_claim("All the same.")
    honest.wait_for_records(2)
    honest.end()
    first.end()
    second = start(ledger, "--peer", address)
    check(second.wait("peer-not-kept")["reason"] ==
          "it has this node's own key", "")
    second.end()


def a_copy_of_the_key_is_told_so(folder, start):
    """On both sides, also where it is on no list."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    first = start(a)
    address = first.address()
    shutil.copy(os.path.join(a, "node.key"), b)
    second = start(b)
    second.ready()
    b.run("sync", address, code=1)
    for node in (first, second):
        reason = node.wait("peer-closed")["reason"]
        check("same-key: another node has the same key" in reason, reason)
        node.end()


def host_names_are_dialled(folder, start):
    """Also where only one of a name's addresses leads to the node."""
    first = start(new_ledger(folder, "a"), "--allow", "open")
    node, at = first.address().split("@")
    second = start(new_ledger(folder, "b"), "--allow", "open", "--peer",
                   f"{node}@localhost:{at.rsplit(':', 1)[1]}")
    second.wait("peer-in-step")
    second.end()
    first.end()


def names_that_resolve_to_nothing_are_named(folder, start):
    """With the reason; the peer that is there goes on as before."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    b.trust(a.new_team("Desk"))
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait_for_records(1)
    nobody = start(new_ledger(folder, "c"))
    nobody.ready()
    name = "a" * 64 + ".example"
    a.run("peer", "add", f"{nobody.id}@{name}:7117")
    failed = first.wait("dial-failed")
    check(failed["peer"] == f"{nobody.id}@{name}:7117" and
          "unknown" in failed["reason"], failed)
    a.add_claim("All the same.")
    second.wait_for_records(2)
    nobody.end()
    second.end()
    first.end()


def silence_ends_a_handshake(folder, start):
    """A byte now and then is no handshake, and costs others nothing."""
    ledger = new_ledger(folder, "a")
    path = os.path.join(folder, "assayd.conf")
    with open(path, "w", encoding="utf-8") as file:
        file.write("[network]\nhandshake-seconds = 1\n")
    node = start(ledger, "--config", path)
    host, port = node.ready()["listen"][0].rsplit(":", 1)
    slow = socket.create_connection((host, int(port)))
    slow.sendall(b"\x00")
    closed = node.wait("peer-closed")
    check("handshake" in closed["reason"], closed)
    check(slow.recv(10) == b"", "it was not closed")
    slow.close()
    node.end()
    # What is no handshake at all, with the usual time for it.
    node = start(ledger)
    host, port = node.ready()["listen"][0].rsplit(":", 1)
    junk = socket.create_connection((host, int(port)))
    junk.sendall(b"GET / HTTP/1.1\r\n\r\n" * 10)
    closed = node.wait("peer-closed")
    check("channel" in closed["reason"], closed)
    junk.close()
    node.end()


def connections_are_limited(folder, start):
    ledger = new_ledger(folder, "a")
    path = os.path.join(folder, "assayd.conf")
    with open(path, "w", encoding="utf-8") as file:
        file.write("[network]\nconnections-per-address = 3\n")
    node = start(ledger, "--config", path)
    host, port = node.ready()["listen"][0].rsplit(":", 1)
    some = [socket.create_connection((host, int(port))) for _ in range(4)]
    refused = node.wait("connection-refused")
    check(refused["limit"] == "connections-per-address", refused)
    check(some[3].recv(10) == b"", "the fourth was not closed")
    for one in some:
        one.close()
    node.end()


def many_connections_harm_nobody(folder, start):
    """A thousand that say nothing, while two nodes go on."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    b.trust(team)
    first = start(a, "--allow", "open")
    address = first.address()
    second = start(b, "--peer", address)
    second.wait_for_records(1)
    host, port = address.split("@")[1].rsplit(":", 1)
    for _ in range(1000):
        socket.create_connection((host, int(port))).close()
    a.add_claim("All the same.")
    second.wait_for_records(2)
    second.end()
    first.end()


def a_node_that_is_killed_loses_nothing_it_told(folder, start):
    """What a follower has seen is there after a kill."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    for number in range(30):
        a.add_claim(f"Claim {number}")
    b.trust(team)
    first = start(a, "--allow", "open")
    second = start(b, "--peer", first.address())
    second.wait_for_records(10)
    second.end(signal.SIGKILL, code=-signal.SIGKILL)
    b.run("check")
    stats = document(b.run("--json", "stats"))
    check(stats["records"] >= 10, stats)
    first.end()


def ending_while_records_come_keeps_them(folder, start):
    """SIGTERM in the middle: what came is whole, and the rest comes later."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    for number in range(30):
        a.add_claim(f"Claim {number}")
    b.trust(team)
    first = start(a, "--allow", "open")
    address = first.address()
    second = start(b, "--peer", address)
    second.wait("peer-open")
    second.end()
    b.run("check")
    second = start(b, "--peer", address)
    second.wait_for_records(31)
    check(a.claims() == b.claims(), "they do not hold the same")
    second.end()
    first.end()


def sync_works_without_a_node(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team_a, team_b = a.new_team("Desk"), b.new_team("Office")
    claim_a = a.add_claim("From a.")
    claim_b = b.add_claim("From b.")
    a.trust(team_b)
    b.trust(team_a)
    first = start(a, "--allow", "open")
    address = first.address()

    def sync(*args, code):
        done = b.attempt(*args)
        check(done.returncode == code,
              f"exit {done.returncode}: {done.stdout}{done.stderr}")
        check(all(line.startswith(("assay: ", "Desk could not be asked for corrections."))
                  for line in done.stderr.splitlines()), done.stderr)
        return done.stdout

    said = sync("sync", address, code=0)
    check("In step with node1" in said and ": 2 new" in said, said)
    wanted = sorted([claim_a, claim_b])
    check(b.claims() == wanted, "b lacks something")
    first.wait_for_records(4)
    check(a.claims() == wanted, "a lacks something")
    told = document(sync("--json", "sync", address, code=0))
    check(told["is_synced"] and told["records_in"] == 0, told)
    for at in ("127.0.0.1:1", "nowhere.invalid:1"):
        sync("sync", address.split("@")[0] + "@" + at, code=4)
    sync("sync", "nonsense", code=2)
    sync("sync", code=4)
    first.end()


def a_sync_without_a_node_ends_on_a_full_disk(folder, start):
    """A limit for the size of files stands for the disk."""
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    b.trust(a.new_team("Desk"))
    for _ in range(8):
        a.add_claim("x" * 16000)
    first = start(a, "--allow", "open")
    b.run("sync", first.address().split("@")[0] + "@127.0.0.1:1",
        code=4)  # The node's key is made.
    size = os.path.getsize(os.path.join(b, "db", "data.mdb"))

    def limit():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))

    done = b.attempt("sync", first.address(), preexec_fn=limit)
    check(done.returncode == 4 and
          done.stderr == f"assay: {b}: the disk is full.\n", done)
    b.run("sync", first.address())
    check(a.claims() == b.claims(), "the next sync is not whole")
    first.end()


def peers_are_added_and_removed(folder, start):
    a, b = new_ledger(folder, "a"), new_ledger(folder, "b")
    team = a.new_team("Desk")
    b.trust(team)
    first = start(a, "--allow", "open")
    address = first.address()
    second = start(b)
    second.address()
    b.run("peers", code=1)
    b.run("peer", "add", address)
    b.run("peer", "add", address, code=1)
    b.run("peer", "add", "nonsense", code=2)
    second.wait("peer-in-step")
    second.wait_for_records(1)
    told = document(b.run("--json", "peers"))["peers"]
    check(len(told) == 1 and told[0]["node"] == first.id and
          told[0]["is_kept"] and told[0]["is_dialled"], told)
    status = document(b.run("--json", "status"))
    check(status["node"] == second.id and status["connections"] == 1 and
          status["records"] == 1 and status["teams"] == 1, status)
    b.run("peer", "remove", first.id)
    first.wait("peer-closed")
    second.wait("peer-closed")
    b.run("peer", "remove", first.id, code=1)
    b.run("peer", "remove", "node1", code=2)
    b.run("peers", code=1)
    # It is not dialled any more, though one that does not answer is dialled
    # three times meanwhile; who was lost rests for less.
    second.wait("peer-open")
    nobody = start(new_ledger(folder, "c"))
    b.run("peer", "add", nobody.address().split("@")[0] + "@127.0.0.1:1")
    for _ in range(3):
        second.wait("dial-failed")
    check(not any("event=peer-open" in line for line in second.untaken),
          "it was dialled again")
    nobody.end()
    # Until somebody says so.
    b.run("peer", "add", address)
    second.wait("peer-in-step")
    second.end()
    b.run("status", code=4)
    first.end()


def who_follows_sees_records_as_they_come(folder, start):
    ledger = new_ledger(folder, "a")
    ledger.new_team("Desk")
    node = start(ledger)
    node.ready()
    follower = subprocess.Popen(
        ledger.command("--json", "follow", "--after", "0"),
        stdout=subprocess.PIPE, text=True)
    timer = threading.Timer(TIMEOUT_S, follower.kill)
    timer.start()
    seen = document(follower.stdout.readline())
    check(seen["lsn"] == 1 and seen["kind"] == "found", seen)
    claim = ledger.add_claim("One.")
    seen = document(follower.stdout.readline())
    check(seen["lsn"] == 2 and seen["id"] == claim, seen)
    node.end()
    check(follower.wait(timeout=TIMEOUT_S) == 4, "it goes on without a node")
    timer.cancel()
    follower.stdout.close()


if __name__ == "__main__":
    sys.exit(main([
        two_nodes_sync_and_gossip,
        three_nodes_converge,
        a_node_that_was_away_catches_up,
        a_peer_that_has_shut_down_is_called_so,
        who_follows_nobody_is_told,
        nodes_that_are_no_neighbours_sync,
        records_come_once_their_team_is_trusted,
        a_sync_that_is_asked_for_comes_at_once,
        files_that_are_imported_come_at_once,
        a_person_reads_why_a_sync_takes_long,
        records_nobody_follows_stay_away,
        what_a_followed_record_names_comes_too,
        what_is_dropped_is_gone,
        a_text_comes_back_once_its_retraction_falls,
        who_is_not_allowed_is_refused,
        another_key_than_expected_is_refused,
        a_peer_that_is_oneself_is_refused,
        a_copy_of_the_key_is_told_so,
        host_names_are_dialled,
        names_that_resolve_to_nothing_are_named,
        silence_ends_a_handshake,
        connections_are_limited,
        many_connections_harm_nobody,
        a_node_that_is_killed_loses_nothing_it_told,
        ending_while_records_come_keeps_them,
        sync_works_without_a_node,
        a_sync_without_a_node_ends_on_a_full_disk,
        peers_are_added_and_removed,
        who_follows_sees_records_as_they_come,
    ]))
