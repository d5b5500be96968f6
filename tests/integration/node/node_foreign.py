#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A node and a client that shares no code with it (tests/conformance/interop)."""
import io
import os
import socket
import sys

import cbor2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from channel_client import public
from driver import TIMEOUT_S, check, document, main, new_ledger, run
from gossip_client import (FORWARD_JOIN, GRAFT, JOIN,
                           SHUFFLE, SHUFFLE_REPLY, STEP_ASK, STEP_NEED,
                           Neighbour)
from integration.node.hostile import MALFORMED, found_record, sign, write_file
from sync_client import DONE, RECORDS, WANT, Ledger, Session
from verify_records import Record, bech32m, decode, encode

SAMPLE = os.path.join(os.environ["ASSAY_SOURCE_DIR"], "samples",
                      "rare-earths-thread", "manifest.json")
CHARSET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
KIND_CAPTURE, KIND_CLAIM = 16, 17


def bytes_of(text):
    """What an id says, without its check, which is tested elsewhere."""
    values = [CHARSET.index(each) for each in text.rsplit("1", 1)[1][:-6]]
    bits = "".join(f"{each:05b}" for each in values)
    return bytes(int(bits[at:at + 8], 2) for at in range(0, 256, 8))


def records_of(ledger, folder):
    """All records of a ledger, through a file that it exports."""
    path = os.path.join(folder, "all.assay")
    ledger.run("export", "--all", "-o", path)
    with open(path, "rb") as file:
        stream = io.BytesIO(file.read())
    os.remove(path)
    held = Ledger()
    end = len(stream.getbuffer())
    while stream.tell() < end:
        item = cbor2.load(stream)
        if isinstance(item[0], bytes):
            held.add(item)
    return held


def desk(folder):
    """A ledger with the sample thread; its teams."""
    ledger = new_ledger(folder, "desk")
    teams = []
    for name in ("Harbor Desk (sample)", "Inland Desk (sample)"):
        key = name.split()[0].lower()
        ledger.run("key", "new", "--name", key, stdin="")
        teams.append(ledger.run("team", "found", "--hold=no", "--name", name, "--as", key))
    ledger.run("load", SAMPLE)
    return ledger, teams


def connect(node, teams, held, kind=Session, secret=None):
    host, port = node.ready()["listen"][0].rsplit(":", 1)
    return kind.dial(host, int(port), bytes_of(node.id),
                     [bytes_of(team) for team in teams], held,
                     TIMEOUT_S, secret)


def read_all(folder, start):
    """All that a node holds comes, and what was asked for comes."""
    ledger, teams = desk(folder)
    node = start(ledger, "--allow", "open")
    want = records_of(ledger, folder)
    got = Ledger()
    session = connect(node, teams, got)
    check(session.exchange() == len(want.records), "not all came")
    check(got.records.keys() == want.records.keys(), "others came")

    claims = [each.id for each in want.records.values()
              if each.payload[1] == KIND_CLAIM]
    records, lacking = session.want(1, [*claims, bytes(32)])
    check({each.id for each in records} == set(claims), "not the claims")
    check(lacking == [bytes(32)], "nobody has a record of zeros")
    team = bytes_of(teams[0])
    log = want.logs()[team]
    records, lacking = session.range(2, team, 2, log.seq)
    check([each.payload[3] for each in records] ==
          list(range(2, log.seq + 1)) and not lacking, "not the range")
    for record in want.records.values():
        if record.payload[1] == KIND_CAPTURE:
            body = decode(record.body)
            data = session.blob(body[4], 1000)
            check(len(data) == body[3], "not the captured bytes")
    session.end()

    # Who holds all of it has nothing to ask.
    session = connect(node, teams, got)
    check(session.exchange() == 0, "the same came again")
    session.end()
    node.end()


def give_one(folder, start):
    """A node takes what a client has and it has not, and gives the rest."""
    ledger, teams = desk(folder)
    other = new_ledger(folder, "newsroom")
    path = os.path.join(folder, "all.assay")
    ledger.run("export", "--all", "-o", path)
    other.run("import", path)
    other.trust(*teams)
    claim = ledger.run("claim", "add", "--as", "harbor",
                       "--text", "One more.", "--url", "https://a.example/")
    held = records_of(ledger, folder)
    other.run("show", claim, code=1)

    node = start(other, "--allow", "open")
    session = connect(node, teams, held)
    check(session.exchange() == 0, "it gave what is held")
    session.end()
    check("One more." in other.run("show", claim), "the record is not there")
    node.end()


# --- A team whose keys are here


class Author:
    """Signs the records of a team of one."""

    def __init__(self):
        self.secret = Ed25519PrivateKey.generate()
        self.found = Record(encode(found_record(self.secret)))
        self.team = bech32m("team", self.found.id)

    def claim(self, prev, text):
        """One that follows another record, or several."""
        prev = prev if isinstance(prev, list) else [prev]
        item = sign(self.secret,
                    {1: KIND_CLAIM, 2: self.found.id,
                     3: 1 + max(each.payload[3] for each in prev),
                     4: sorted(each.id for each in prev)}, text)
        return Record(encode(item))

    def branch(self, base, name, count):
        """So many claims, each behind the one before."""
        records = []
        for number in range(count):
            base = self.claim(base, f"{name} {number}")
            records.append(base)
        return records


def item_of(record):
    return [record.envelope, record.body]


def holding(*records):
    held = Ledger()
    for record in records:
        held.add(item_of(record))
    return held


def write_into(ledger, folder, records):
    path = os.path.join(folder, "some.assay")
    write_file(path, [item_of(each) for each in records])
    ledger.run("import", path)
    os.remove(path)


def newsroom(folder, start, author, records):
    """A node that follows the author and holds these records."""
    ledger = new_ledger(folder, "newsroom")
    ledger.trust(author.team)
    write_into(ledger, folder, records)
    return start(ledger, "--allow", "open"), ledger


# --- Forks (section 4.6)


def forked_logs_become_one(folder, start):
    """Each side has a branch of its own, long enough that their heads alone
    tell nothing of where they part."""
    author = Author()
    trunk = [author.found, *author.branch(author.found, "trunk", 20)]
    ours = author.branch(trunk[-1], "ours", 30)
    theirs = author.branch(trunk[9], "theirs", 40)
    node, ledger = newsroom(folder, start, author, trunk + theirs)
    held = holding(*trunk, *ours)

    session = connect(node, [author.team], held)
    check(session.exchange() == len(theirs), "not their branch alone")
    session.end()
    everything = {each.id for each in trunk + ours + theirs}
    check(held.records.keys() == everything, "not all is here")
    check(records_of(ledger, folder).records.keys() == everything,
          "not all is there")

    # A log that forks on both sides grows: on one branch here, by what joins
    # two branches there.
    more = author.branch(ours[4], "more", 3)
    write_into(ledger, folder, [author.claim([ours[-1], theirs[-1]], "joined")])
    for record in more:
        held.add(item_of(record))
    session = connect(node, [author.team], held)
    check(session.exchange() == 1, "the one that joins did not come")
    session.end()
    check(records_of(ledger, folder).records.keys() ==
          held.records.keys(), "the two still differ")

    # And one side may have no more than the beginning.
    held = holding(*trunk[:3])
    session = connect(node, [author.team], held)
    check(session.exchange() == len(everything) + 4 - 3, "not the rest")
    session.end()
    node.end()


# --- Other teams (section 4.3), and what fell


def only_what_both_follow_is_compared(folder, start):
    """Each has the records of a team that the other does not follow."""
    authors = [Author() for _ in range(3)]
    ours, both, theirs = ([each.found, *each.branch(each.found, "claim", 2)]
                          for each in authors)
    ledger = new_ledger(folder, "newsroom")
    ledger.trust(*(each.team for each in authors[1:]))
    write_into(ledger, folder, both + theirs)
    node = start(ledger, "--allow", "open")
    held = holding(*ours)
    session = connect(node, [each.team for each in authors[:2]], held)
    check(session.exchange() == len(both), "not one team's records")
    session.end()
    check(held.records.keys() == {each.id for each in ours + both},
          "it gave others")
    check(records_of(ledger, folder).records.keys() ==
          {each.id for each in both + theirs}, "it took others")
    node.end()


def what_fell_is_not_compared(folder, start):
    """Behind the last good record of a member or a root, or all of a log."""
    ledger = new_ledger(folder, "desk")
    team = ledger.new_team("Desk")

    def claims(name):
        return [ledger.run("--as", name, "claim", "add",
                           "--text", f"{name} {number}", "--url",
                           "https://a.example/") for number in range(3)]

    for name, good in (("ann", 1), ("ben", 0)):
        key = ledger.run("key", "new", "--name", name, stdin="")
        ledger.run("--as", "desk", "team", "member", key,
                   "--name", name, "--role", "checker")
        last = claims(name)[:good]
        ledger.run("--as", "desk", "team", "revoke", name,
                   *(["--last", *last] if last else ["--nothing-good"]))
    ledger.run("team", "rotate", "--last", claims("desk")[1])
    node = start(ledger, "--allow", "open")
    held = records_of(ledger, folder)
    session = connect(node, [team], held)
    check(session.root(0) == tuple(session.hello[5:7]),
          "the two do not agree what stands")
    session.end()
    standing = {each for log in held.logs().values() for each in log.records}
    check(len(held.records) - len(standing) == 2 + 3 + 1, "what fell")
    held = Ledger()
    session = connect(node, [team], held)
    session.exchange()
    session.end()
    check(held.records.keys() >= standing, "not all that stands came")
    node.end()


# --- Neighbours and walks (sections 6.1 and 6.2)


def neighbours_are_found_by_walks(folder, start):
    """Who joins is told to others, shuffles go on and come back, and where a
    newcomer's walk ends it is dialled."""
    author = Author()
    node, _ = newsroom(folder, start, author, [author.found])

    def newcomer():
        return connect(node, [author.team], holding(author.found), Neighbour)

    first = newcomer()
    at = first.join()
    check(at[0] == bytes_of(node.id), "it says that it is another")

    # A second one can be dialled; the first one hears where.
    listening = socket.create_server(("127.0.0.1", 0))
    listening.settimeout(TIMEOUT_S)
    port = listening.getsockname()[1]
    second = newcomer()
    second.join(port)
    check(first.hear(FORWARD_JOIN)[1:] ==
          [[second.key, "127.0.0.1", port], 6], "not who joined")

    # Who asks again is accepted again.
    second.ask(STEP_ASK)

    # A shuffle of the one ends with the other, who answers.
    first.say(SHUFFLE, 77, 6, [first.peer(port=9)])
    while True:
        _, number, walk, peers = second.hear(SHUFFLE)
        if [first.key, "127.0.0.1", 9] in peers:
            break
        second.say(SHUFFLE_REPLY, number, [])  # The node's own
    check(walk == 5 and number != 77, "not handed on, but copied")
    told = [os.urandom(32), "192.0.2.1", 7117]
    second.say(SHUFFLE_REPLY, number, [told])
    check(first.hear(SHUFFLE_REPLY)[1:] == [77, [told]],
          "the answer does not find back")
    second.end()

    # With one neighbour left, the walk of a newcomer ends at the node.
    node.wait("peer-closed")
    secret = os.urandom(32)
    first.say(FORWARD_JOIN, [public(secret), "127.0.0.1", port], 6)
    stream, _ = listening.accept()
    stream.settimeout(TIMEOUT_S)
    third = Neighbour.answer(stream, secret, [bytes_of(author.team)],
                             holding(author.found))
    check(third.accept() == STEP_NEED, "it does not say that it needs it")
    # They are neighbours: what the one tells the other hears of.
    record = author.claim(author.found, "Over three nodes")
    first.push(record)
    check(third.pushed().id == record.id, "another record")
    listening.close()
    first.end()
    third.end()
    node.end()


def the_newer_of_two_connections_stays(folder, start):
    """Of two that the same node has dialled (section 3.7); who was a neighbour
    over the older one asks anew."""
    author = Author()
    node, _ = newsroom(folder, start, author, [author.found])
    secret = os.urandom(32)

    def dial():
        return connect(node, [author.team], holding(author.found), Neighbour,
                       secret)

    older = dial()
    older.join()
    newer = dial()
    check(older.closed() == 4, "the older one stays")
    older.stream.close()
    newer.ask(STEP_NEED)
    newer.end()
    node.end()


def the_smaller_keys_connection_stays(folder, start):
    """Of two by either side, whoever was first (section 3.7)."""
    author = Author()
    node, ledger = newsroom(folder, start, author, [author.found])
    node.ready()
    for is_smaller in (False, True):
        # Another port each time: the node may still dial who was there before.
        listening = socket.create_server(("127.0.0.1", 0))
        listening.settimeout(TIMEOUT_S)
        port = listening.getsockname()[1]
        secret = os.urandom(32)
        while (public(secret) < bytes_of(node.id)) != is_smaller:
            secret = os.urandom(32)
        name = bech32m("node", public(secret))
        ledger.run("peer", "add", f"{name}@127.0.0.1:{port}")
        stream, _ = listening.accept()
        stream.settimeout(TIMEOUT_S)
        theirs = Neighbour.answer(stream, secret, [bytes_of(author.team)],
                                  holding(author.found))
        # Its first neighbour since it started is joined.
        step = theirs.accept()
        check(is_smaller or step == JOIN, f"it asks with {step}")
        ours = connect(node, [author.team], holding(author.found), Neighbour,
                       secret)
        kept, other = (ours, theirs) if is_smaller else (theirs, ours)
        check(other.closed() == 4, "the other one stays")
        if is_smaller:
            kept.ask(STEP_NEED)
        kept.settle()
        ledger.run("peer", "remove", name)
        for session in (ours, theirs):
            session.stream.close()
        listening.close()
    node.end()


# --- Broadcast (section 6.3)


def records_go_from_neighbour_to_neighbour(folder, start):
    """Sent to all that lack them, announced where a comparison brought them,
    and asked for."""
    author = Author()
    node, ledger = newsroom(folder, start, author, [author.found])
    first, second = (connect(node, [author.team], holding(author.found),
                             Neighbour) for _ in range(2))
    first.join()
    second.join()

    one = author.claim(author.found, "Written here")
    write_into(ledger, folder, [one])
    for each in (first, second):
        check(each.pushed().id == one.id, "another record")

    # What one neighbour sends, the other gets, and the first does not.
    two = author.claim(one, "Sent")
    first.push(two)
    check(second.pushed().id == two.id, "it is not passed on")

    # What is announced is asked for, and passed on.
    three = author.claim(two, "Announced")
    second.announce(three)
    check(second.hear(GRAFT)[1:] == [three.id, 0], "it does not ask")
    second.push(three)
    check(first.pushed().id == three.id, "it is not passed on")

    # Whoever compares ledgers brings what others may have.
    four = author.claim(three, "Compared")
    giver = connect(node, [author.team],
                    holding(author.found, one, two, three, four))
    giver.exchange()
    giver.end()
    for each in (first, second):
        check(each.announced() == [four.id], "it is not announced")
    second.graft(four.id)
    check(second.pushed().id == four.id, "it does not give what it announced")

    check(records_of(ledger, folder).records.keys() ==
          {each.id for each in
           (author.found, one, two, three, four)},
          "not all is there")
    first.end()
    second.end()
    node.end()


def a_body_that_one_holds_back_comes_from_others(folder, start):
    """Who gives a record without its body (sections 5.1 and 6.3) takes it from
    nobody: it is asked for, and taken where it is pushed."""
    author = Author()
    node, ledger = newsroom(folder, start, author, [author.found])
    one, two = author.branch(author.found, "Stripped", 2)
    first, second = (connect(node, [author.team], holding(author.found),
                             Neighbour) for _ in range(2))
    first.join()
    second.join()

    thief = connect(node, [author.team], holding(author.found, one, two))
    for record in (one, two):
        thief.ledger.records[record.id].body = None
    thief.exchange()
    thief.end()
    held = records_of(ledger, folder).records
    check(held[one.id].body is None and held[two.id].body is None,
          "nothing was stripped")

    second.push(one)
    check(first.pushed().body == one.body, "it is not passed on")

    # Who is in step with the node is asked for what is still lacking.
    other = connect(node, [author.team], holding(author.found, one, two))
    _, request, ids, *_ = other.hear(WANT)
    check(ids == [two.id], "it wants something else")
    other.say(RECORDS, request, [item_of(two)])
    other.say(DONE, 1, request, 0, 0, 1)
    check(first.announced() == [two.id], "nobody hears of it")
    held = records_of(ledger, folder).records
    check(held[one.id].body == one.body and
          held[two.id].body == two.body, "a body is lacking")

    # It is no gossip without one.
    three = author.claim(two, "Pushed without its body")
    three.body = None
    first.push(three)
    check(first.closed() == MALFORMED, "it is taken")
    for each in (first, second, other):
        each.stream.close()
    node.end()


def only_what_a_neighbour_follows_is_told(folder, start):
    """Records of other teams are neither sent nor announced (section 6.3)."""
    ours, theirs = Author(), Author()
    ledger = new_ledger(folder, "newsroom")
    ledger.trust(ours.team, theirs.team)
    write_into(ledger, folder, [ours.found, theirs.found])
    node = start(ledger, "--allow", "open")
    session = connect(node, [ours.team], holding(ours.found), Neighbour)
    check(session.exchange() == 0, "there is something to bring")
    session.join()
    write_into(ledger, folder, [theirs.claim(theirs.found, "Theirs")])
    one, two = ours.branch(ours.found, "Ours", 2)
    write_into(ledger, folder, [one])
    check(session.pushed().id == one.id, "it sends what it holds")

    giver = connect(node, [ours.team, theirs.team],
                    holding(ours.found, one, two, theirs.found,
                            *theirs.branch(theirs.found, "Compared", 1)))
    giver.exchange()
    giver.end()
    check(session.announced() == [two.id], "it announces what it holds")
    session.end()
    node.end()


def only_a_version_is_shown_of_a_programs_name(folder, start):
    for index, (agent, version) in enumerate([
            ("assayd 1.20.3, in step \u202e%s", "1.20.3"), ("", None),
            ("assayd " + "9" * 57, "9" * 24), ("another 1.0", None)]):
        node = start(new_ledger(folder, str(index)), "--allow", "open")
        session = connect(node, [], Ledger(),
                          type("Named", (Session,), {"agent": agent}))
        node.wait("peer-open")
        words = "--ledger", node.ledger, "peers"
        (peer,) = document(run(*words, "--json"))["peers"]
        check(peer["version"] == version, peer)
        text = run(*words)
        check(f"\n  version {version}" in text if version
              else "version" not in text, text)
        session.end()
        node.end()


if __name__ == "__main__":
    sys.exit(main([
        read_all,
        give_one,
        forked_logs_become_one,
        only_what_both_follow_is_compared,
        what_fell_is_not_compared,
        neighbours_are_found_by_walks,
        the_newer_of_two_connections_stays,
        the_smaller_keys_connection_stays,
        records_go_from_neighbour_to_neighbour,
        a_body_that_one_holds_back_comes_from_others,
        only_what_a_neighbour_follows_is_told,
        only_a_version_is_shown_of_a_programs_name,
    ]))
