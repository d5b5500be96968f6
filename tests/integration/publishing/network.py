# SPDX-License-Identifier: Apache-2.0
"""Real nodes, today's and the last release's, beside a desk that holds words back."""

import hashlib
import sys
import time

import sync_client
from driver import (RELEASED, TODAY, Clock, check, found_in, main, new_ledger,
                    until)
from integration.node.node_foreign import bytes_of, connect
from integration.publishing.drafts import (NAMES, Check, load_check, name_on,
                                           new_reader, ratings_of, refuses_key,
                                           staffed_desk, start_node, wait_for_record,
                                           wait_for_words, words_at, write_claim,
                                           write_verdict)

# Sources; a node asks for 128 missing bodies at a time.
LARGE = int(sys.argv[1]) if len(sys.argv) > 1 else 150

BLOB_LACK = 48


def meet(start, desk):
    """Two other newsrooms, connected to the desk from now on."""
    others = [new_reader(desk, each.name, each) for each in (TODAY, RELEASED)]
    for other in others:
        start_node(other, start, desk)
    return others


def check_ignorant(desk, others, words):
    """The others have all envelopes, have asked for more, and lack the words."""
    for other in others:
        other.run("sync", desk.node.address())
    # It follows the answers to whatever they asked for.
    fence = desk.by("harbor", "team", "profile", "--contact", "Call us.")
    for other in others:
        wait_for_record(other, fence)
        check(other.json("stats")["records"] == desk.json("stats")["records"],
              f"{other.path} lacks envelopes")
        check(not words_at(other, words), f"{other.path} has {words_at(other, words)}")


def ask_directly(desk, one):
    """Whether a client gets the verdict by its id, and the page by its hash."""
    session = connect(desk.node, [desk.team], sync_client.Ledger())
    session.exchange()
    (verdict,), _ = session.want(1, [bytes_of(one.verdict)])
    session.say(sync_client.BLOB_WANT,
                hashlib.sha256(one.page.encode()).digest(), 0, 1000)
    answer = session.hear(sync_client.BLOB, BLOB_LACK)
    session.end()
    return verdict.body is not None, answer[0] != BLOB_LACK


def no_word_is_outside_until_the_last_signoff(folder, start):
    desk = staffed_desk(folder)
    start_node(desk, start)
    others = meet(start, desk)
    one, dropped = Check(desk, "first"), Check(desk, "dropped")
    desk.by("ben", "retract", dropped.claim, "--reason", "dropped-reason")
    secret = dropped.words | {"dropped-reason", *NAMES.values()}
    check_ignorant(desk, others, one.words | secret)
    check(ask_directly(desk, one) == (False, False), "given on request")

    desk.by("cyd", "endorse", one.verdict, "--note", "cyd-remark")
    for other in others:
        wait_for_words(other, one.words | {"cyd-remark"})
        until(lambda: ratings_of(other, one.claim) == ["false"], "the verdict")
    check(ask_directly(desk, one) == (True, True), "not given on request")
    check_ignorant(desk, others, secret)
    check(not any(name_on(other, one.claim) for other in others), "a name")


def drafts_reach_the_desk_and_stay_there(folder, start):
    desk = staffed_desk(folder)
    laptop = new_reader(desk, "laptop")
    key = laptop.run("key", "new", "--name", "dee")
    desk.by("harbor", "team", "member", key, "--name", "Dee", "--role", "editor")
    desk.by("harbor", "desk", "add")
    one = Check(desk, "first")
    start_node(desk, start)
    others = meet(start, desk)
    laptop.run("sync", desk.node.address())
    refuses_key(laptop, "assay desk add", "dee", "endorse", one.verdict)
    laptop.run("desk", "add")
    laptop.run("sync", desk.node.address())
    inside = one.words | set(NAMES.values())
    check(words_at(laptop, inside) == inside, f"only {words_at(laptop, inside)}")
    check(len(laptop.json("desk", "list")["records"]) == 2, "the desk's nodes")
    check_ignorant(desk, others, inside)
    laptop.run("endorse", one.verdict)
    laptop.run("sync", desk.node.address())
    for other in others:
        wait_for_words(other, one.texts)

    start_node(laptop, start, desk)
    write_claim(desk, "second-claim")
    wait_for_words(laptop, {"second-claim"})
    refuses_key(desk, "Ask an editor", "ben", "desk", "remove", laptop.node.id)
    desk.by("cyd", "desk", "remove", laptop.node.id)
    write_claim(desk, "third-claim")
    check_ignorant(desk, [laptop], {"third-claim"})
    last = laptop.run("desk", "add")
    wait_for_words(laptop, {"third-claim"})
    desk.by("harbor", "team", "revoke", key, "--last", last)
    write_claim(desk, "fourth-claim")
    check_ignorant(desk, [laptop], {"fourth-claim"})


def a_large_check_arrives_whole(folder, start):
    desk = staffed_desk(folder)
    verdict, words = load_check(desk, LARGE)
    start_node(desk, start)
    others = meet(start, desk)
    absent = new_reader(desk, "absent")
    absent.run("sync", desk.node.address())
    check_ignorant(desk, others, words)
    desk.by("cyd", "endorse", verdict)
    for other in others:
        wait_for_words(other, words)
    start_node(absent, start, desk)
    wait_for_words(absent, words)


def a_set_hour_is_kept(folder, start):
    desk = staffed_desk(folder)
    claim = write_claim(desk, "The bridge is safe.")
    first = write_verdict(desk, claim, "true", "So it seemed.")
    desk.by("cyd", "endorse", first)
    second = write_verdict(desk, claim, "false", "correction", "--supersedes", first)
    day = 24 * 60 * 60
    hours = [str(int(time.time()) + count * day) for count in (1, 3)]
    desk.by("cyd", "endorse", second, "--at", hours[0], "--note", "cyd-remark")
    withdrawn = write_claim(desk, "withdrawn-claim")
    desk.by("cyd", "publish", withdrawn, "--at", hours[0])
    desk.by("ben", "retract", withdrawn, "--reason", "Legal says no.")
    cancelled = desk.by("cyd", "publish", write_claim(desk, "cancelled-claim"), "--at",
                        hours[0])
    desk.by("cyd", "retract", cancelled, "--reason", "Not yet.")
    desk.by("cyd", "publish", write_claim(desk, "next-claim"), "--at", hours[1])
    clock = Clock(folder)
    start_node(desk, start, env=clock.env)
    others = meet(start, desk)
    words = {"correction", "cyd-remark"}
    never = {"withdrawn-claim", "cancelled-claim"}
    check_ignorant(desk, others, words | never | {"next-claim"})
    for other in others:
        check(ratings_of(other, claim) == ["true"], "the old verdict vanished")

    clock.set(2 * day)
    for other in others:
        wait_for_words(other, words)
        until(lambda: ratings_of(other, claim) == ["false"], "the new verdict")
    check_ignorant(desk, others, never | {"next-claim"})

    # The node is down at the second hour.
    desk.node.kill()
    clock.set(4 * day)
    start_node(desk, start, *others, env=clock.env)
    for other in others:
        wait_for_words(other, {"next-claim"})
    check_ignorant(desk, others, never)
    desk.run("check")


def the_server_keeps_the_hour_for_a_closed_laptop(folder, start):
    """The far node hears of the check only through the near one."""
    desk = staffed_desk(folder)
    server, near, far = (new_reader(desk, name) for name in ("server", "near", "far"))
    clock = Clock(folder)
    start_node(server, start, env=clock.env)
    start_node(near, start, server)
    start_node(far, start, near, allow=near.node.id)
    desk.by("cyd", "desk", "add")
    desk.by("harbor", "desk", "add", server.node.id)
    one = Check(desk, "first")
    desk.by("cyd", "endorse", one.verdict, "--note", "cyd-remark", "--at",
            str(int(time.time()) + 3600))
    start_node(desk, start, server, allow=server.node.id)
    words = one.words | {"cyd-remark"}
    wait_for_words(server, words)
    desk.node.end()
    near.run("sync", server.node.address())
    far.run("sync", near.node.address())
    check(not words_at(near, words) and not words_at(far, words), "out before the hour")
    clock.set(3600)
    wait_for_words(far, words)

    (verdict,) = server.json("chain", one.claim)["verdicts"]
    server.run("erase", verdict["endorsements"][0]["record"]["id"], "--reason",
               "A court order.")
    check(not found_in(server.export("export", "--all", "--unpublished"),
                       {"cyd-remark"}), "the schedule keeps an erased text")


def published_words_travel_beyond_followers(folder, start):
    """Coast judges Harbor's claim; the reader follows only Coast."""
    desk = staffed_desk(folder)
    claim = write_claim(desk, "harbor-claim")
    desk.by("cyd", "publish", claim)
    coast, reader = new_reader(desk, "coast"), new_ledger(folder, "reader")
    coast.run("import", desk.export())
    reader.run("trust", "add", coast.new_team("Coast"))
    coast.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.")
    start_node(coast, start)
    start_node(reader, start, coast)
    wait_for_record(reader, claim)
    until(lambda: found_in(reader.export(), {"harbor-claim"}), "passed on")


if __name__ == "__main__":
    main([
        no_word_is_outside_until_the_last_signoff,
        drafts_reach_the_desk_and_stay_there,
        a_large_check_arrives_whole,
        a_set_hour_is_kept,
        the_server_keeps_the_hour_for_a_closed_laptop,
        published_words_travel_beyond_followers,
    ])
