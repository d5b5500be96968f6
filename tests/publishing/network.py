# SPDX-License-Identifier: Apache-2.0
"""Real nodes, today's and released ones, beside a desk that holds words back."""

import hashlib
import sys
import time

from desk import (NAMES, Check, Clock, Desk, Ledger, check, found_in, new, old,
                  until)
from node_foreign import bytes_of, connect
import sync_client

# Sources; a node asks for 128 missing bodies at a time.
LARGE = int(sys.argv[1]) if len(sys.argv) > 1 else 150

BLOB_LACK = 48

# That release knows neither drafts nor the removal of names.
KNOWS_DRAFTS = old.COMMIT != "d3d3196"


def meet(start, desk):
    """Two other newsrooms, connected to the desk from now on."""
    others = [desk.reader(version.__name__, version) for version in (new, old)]
    for other in others:
        other.start(start, desk)
    return others


def check_ignorant(desk, others, words):
    """The others have all envelopes, have asked for more, and lack the words."""
    for other in others:
        other.run("sync", desk.node.address())
    # It follows the answers to whatever they asked for.
    fence = desk.by("harbor", "team", "profile", "--contact", "Call us.")
    for other in others:
        other.gets_record(fence)
        check(other.ask("stats")["records"] == desk.ask("stats")["records"],
              f"{other.path} lacks envelopes")
        check(not other.has(words), f"{other.path} has {other.has(words)}")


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
    desk = Desk(folder)
    desk.start(start)
    today, released = others = meet(start, desk)
    if not KNOWS_DRAFTS:
        # Being named is not enough for a node that would pass the words on.
        desk.by("cyd", "desk", "add", released.node.id)
    one, dropped = Check(desk, "first"), Check(desk, "dropped")
    desk.by("ben", "retract", dropped.claim, "--reason", "dropped-reason")
    secret = dropped.words | {"dropped-reason", *NAMES.values()}
    check_ignorant(desk, others, one.words | secret)
    check(ask_directly(desk, one) == (False, False), "given on request")

    desk.by("cyd", "endorse", one.verdict, "--note", "cyd-remark")
    took = today.gets(one.words | {"cyd-remark"})
    took += released.gets(one.texts | {"cyd-remark"})
    print(f"both had the words {took:.2f} s after the sign-off")
    for other in others:
        until(lambda: other.ratings(one.claim) == ["false"], "the verdict")
    check(ask_directly(desk, one) == (True, True), "not given on request")
    # A released node looks for older captures' pages when it starts.
    released.node.end()
    released.start(start, desk)
    released.gets(one.words)
    check_ignorant(desk, others, secret)
    check(released.name_on(one.claim) is None, "a name")
    desk.version = old
    done = desk.attempt("stats")
    check(done.returncode == 0 if KNOWS_DRAFTS else "newer" in done.stderr,
          f"a released program and a ledger with drafts: {done}")


def drafts_reach_the_desk_and_stay_there(folder, start):
    desk = Desk(folder)
    laptop = desk.reader("laptop")
    key = laptop.run("key", "new", "--name", "dee")
    desk.by("harbor", "team", "member", key, "--name", "Dee", "--role", "editor")
    desk.by("harbor", "desk", "add")
    one = Check(desk, "first")
    desk.start(start)
    others = meet(start, desk)
    laptop.run("sync", desk.node.address())
    laptop.refuses("assay desk add", "dee", "endorse", one.verdict)
    laptop.run("desk", "add")
    laptop.run("sync", desk.node.address())
    inside = one.words | set(NAMES.values())
    check(laptop.has(inside) == inside, f"only {laptop.has(inside)}")
    check(len(laptop.ask("desk", "list")["records"]) == 2, "the desk's nodes")
    check_ignorant(desk, others, inside)
    laptop.run("endorse", one.verdict)
    laptop.run("sync", desk.node.address())
    for other in others:
        other.gets(one.texts)

    laptop.start(start, desk)
    desk.claim("second-claim")
    laptop.gets({"second-claim"})
    desk.refuses("Ask an editor", "ben", "desk", "remove", laptop.node.id)
    desk.by("cyd", "desk", "remove", laptop.node.id)
    desk.claim("third-claim")
    check_ignorant(desk, [laptop], {"third-claim"})
    last = laptop.run("desk", "add")
    laptop.gets({"third-claim"})
    desk.by("harbor", "team", "revoke", key, "--last", last)
    desk.claim("fourth-claim")
    check_ignorant(desk, [laptop], {"fourth-claim"})


def a_large_check_arrives_whole(folder, start):
    desk = Desk(folder)
    verdict, words = desk.load_check(LARGE)
    desk.start(start)
    others = meet(start, desk)
    absent = desk.reader("absent")
    absent.run("sync", desk.node.address())
    check_ignorant(desk, others, words)
    desk.by("cyd", "endorse", verdict)
    took = sum(other.gets(words) for other in others)
    print(f"both had {LARGE} sources {took:.2f} s after the sign-off")
    absent.start(start, desk)
    absent.gets(words)


def a_set_hour_is_kept(folder, start):
    desk = Desk(folder)
    claim = desk.claim("The bridge is safe.")
    first = desk.judge(claim, "true", "So it seemed.")
    desk.by("cyd", "endorse", first)
    second = desk.judge(claim, "false", "correction", "--supersedes", first)
    day = 24 * 60 * 60
    hours = [str(int(time.time()) + count * day) for count in (1, 3)]
    desk.by("cyd", "endorse", second, "--at", hours[0], "--note", "cyd-remark")
    withdrawn = desk.claim("withdrawn-claim")
    desk.by("cyd", "publish", withdrawn, "--at", hours[0])
    desk.by("ben", "retract", withdrawn, "--reason", "Legal says no.")
    cancelled = desk.by("cyd", "publish", desk.claim("cancelled-claim"), "--at",
                        hours[0])
    desk.by("cyd", "retract", cancelled, "--reason", "Not yet.")
    desk.by("cyd", "publish", desk.claim("next-claim"), "--at", hours[1])
    clock = Clock(folder)
    desk.start(start, env=clock.env)
    others = meet(start, desk)
    words = {"correction", "cyd-remark"}
    never = {"withdrawn-claim", "cancelled-claim"}
    check_ignorant(desk, others, words | never | {"next-claim"})
    for other in others:
        check(other.ratings(claim) == ["true"], "the old verdict vanished")

    clock.shift(2 * day)
    for other in others:
        other.gets(words)
        until(lambda: other.ratings(claim) == ["false"], "the new verdict")
    check_ignorant(desk, others, never | {"next-claim"})

    # The node is down at the second hour.
    desk.node.kill()
    clock.shift(4 * day)
    desk.start(start, *others, env=clock.env)
    for other in others:
        other.gets({"next-claim"})
    check_ignorant(desk, others, never)
    desk.run("check")


def the_server_keeps_the_hour_for_a_closed_laptop(folder, start):
    """The far node hears of the check only through the near one."""
    desk = Desk(folder)
    server, near, far = map(desk.reader, ("server", "near", "far"))
    clock = Clock(folder)
    server.start(start, env=clock.env)
    near.start(start, server)
    far.start(start, near, allow=near.node.id)
    desk.by("cyd", "desk", "add")
    desk.by("harbor", "desk", "add", server.node.id)
    one = Check(desk, "first")
    desk.by("cyd", "endorse", one.verdict, "--note", "cyd-remark", "--at",
            str(int(time.time()) + 3600))
    desk.start(start, server, allow=server.node.id)
    words = one.words | {"cyd-remark"}
    server.gets(words)
    desk.node.end()
    near.run("sync", server.node.address())
    far.run("sync", near.node.address())
    check(not near.has(words) and not far.has(words), "out before the hour")
    clock.shift(3600)
    print(f"two hops away {far.gets(words):.2f} s after the hour")

    (verdict,) = server.ask("chain", one.claim)["verdicts"]
    server.run("erase", verdict["endorsements"][0]["record"]["id"], "--reason",
               "A court order.")
    check(not found_in(server.export("export", "--all", "--unpublished"),
                       {"cyd-remark"}), "the schedule keeps an erased text")


def a_name_is_taken_out_of_a_released_ledger(folder, start):
    desk = Desk(folder, (), old, ["--public-name"] if KNOWS_DRAFTS else [])
    claim = desk.claim("The bridge is safe.")
    desk.judge(claim, "false", "It is closed.")
    desk.version = new
    desk.start(start)
    today, released = others = meet(start, desk)
    for other in others:
        other.gets({NAMES["ben"], "It is closed."})
    retraction = desk.by("cyd", "name", "remove", NAMES["ben"])
    for other in others:
        other.gets_record(retraction)
        check(other.ratings(claim) == ["false"], "the verdict fell")
    check(released.name_on(claim) == (None if KNOWS_DRAFTS else NAMES["ben"]),
          "the name at the released node")
    today.run("import", released.export())
    check(today.name_on(claim) is None is desk.name_on(claim), "the name stays")


def published_words_travel_beyond_followers(folder, start):
    """Coast judges Harbor's claim; the reader follows only Coast."""
    desk = Desk(folder)
    claim = desk.claim("harbor-claim")
    desk.by("cyd", "publish", claim)
    coast, reader = desk.reader("coast"), Ledger(folder, "reader")
    coast.run("import", desk.export())
    reader.run("trust", "add", new.new_team(coast.path, "Coast"))
    coast.run("verdict", "add", claim, "--rating", "true", "--rationale", "Yes.")
    coast.start(start)
    reader.start(start, coast)
    reader.gets_record(claim)
    until(lambda: found_in(reader.export(), {"harbor-claim"}), "passed on")


if __name__ == "__main__":
    new.main([
        no_word_is_outside_until_the_last_signoff,
        drafts_reach_the_desk_and_stay_there,
        a_large_check_arrives_whole,
        a_set_hour_is_kept,
        the_server_keeps_the_hour_for_a_closed_laptop,
        a_name_is_taken_out_of_a_released_ledger,
        published_words_travel_beyond_followers,
    ])
