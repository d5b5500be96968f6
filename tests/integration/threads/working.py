# SPDX-License-Identifier: Apache-2.0
"""A thread as one piece of work: its state, its one capture, and its filters."""

import csv
import io
import json
import pathlib

from driver import check, found_in, main, new_desk, new_ledger, same, web
from integration.threads.samples import discourse

WORDS = ["Owls vote in May.", "The pier is made of gold.", "Cats bark at night.",
         "Eels sing in choirs.", "The tram runs on coal.", "Moles see very well."]
TEXT = "\n\n".join(WORDS) + "\n\nMy door code is a secret.\n"


def quote(desk, file, words, *options, **more):
    return desk.run("claim", "add", "--text", words, "--quote", words, "--capture", file,
                    *options, **more)


def original_of(desk, claim):
    place = desk.json("chain", claim)["claim"]["places"][0]["capture"]
    about = desk.json("show", place)["about"]
    return next((each["id"] for each in about if each["relation"] == "edited-from"), place)


def steps_of(desk, name, *options):
    return [each["step"] for each in desk.json("thread", name, *options)["work"]["claims"]]


def each_claim_says_how_far_it_is(folder, start):
    desk = new_ledger(folder, "desk").keep_files()
    desk.new_team("Harbor", "--hold", "yes")
    desk.add_member("ben", "checker", "--signoffs", "1", name="Ben Ito")
    desk.add_member("eve", "editor", name="Eve Roth")
    file = desk.write("a thread.txt", TEXT)
    check("No claim quotes this text." in desk.run("thread", file), "no count")
    claims = [quote(desk, file, words, by="ben") for words in WORDS]
    desk.by("ben", "source", "add", claims[1], "--stance=refutes", "--url=https://b.example/")
    desk.add_verdict(claims[2], "false", "They purr.", by="ben")
    desk.add_verdict(claims[3], "false", "They are mute.", by="eve")
    desk.add_verdict(claims[4], "false", "It is electric.", "--at=2099-03-01T06:00:00Z", by="eve")
    desk.add_verdict(claims[5], "false", "They are blind.", "--publish", by="eve")
    count = len(desk.json("log")["records"])
    seen = desk.run("thread", file, "--brief")
    for words in ["not begun\n", "being written by Ben Ito\n", "for approval by the root key or Eve Roth", "· published\n",
                  "waiting to be published\n", "scheduled for 2099-03-01 06:00 UTC",
                  "6 claims from this text: 1 not begun, 1 being written, 1 waiting for approval, "
                  "1 waiting to be published, 1 scheduled, 1 published.",
                  f"thread '{file}' --enter\n", f"endorse --thread '{file}'\n"]:
        check(words in seen or words in " ".join(seen.split()), f"no {words!r}: {seen}")
    page = original_of(desk, claims[0])
    same(seen.splitlines()[-1], f"The thread's page: /thread/{page}/")
    steps = ["not-begun", "writing", "approval", "ready", "scheduled", "published"]
    same(steps_of(desk, file), steps)
    same(steps_of(desk, page), steps)
    same(len(desk.json("log")["records"]), count)

    desk.add_verdict(claims[5], "mixed", "They see a little.", "--update=A new study.", by="ben")
    seen = " ".join(desk.run("thread", file).split())
    check("published, with a change waiting for approval" in seen, seen)
    desk.by("ben", "claim", "correct", claims[0], "--text", "Owls have a vote.")
    desk.by("eve", "retract", claims[1], "--reason", "It was a joke.")
    same(steps_of(desk, file), ["not-begun", "approval", "ready", "scheduled", "approval"])

    node = start(desk, "--http", "127.0.0.1:0")
    shown = node.get(f"/thread/{page}/")[1].decode()
    check(WORDS[5] in shown and not any(w in shown for w in [*WORDS[:5], "door code"]), shown)
    answer = json.loads(node.get("/api/v1/thread", "POST", TEXT.encode())[1])
    check("work" not in answer and "Ben Ito" not in json.dumps(answer), answer)
    check("not-begun" not in desk.run("thread", file, "--annotations"), "a state has left")


def a_file_keeps_its_capture_unless_it_is_kept_apart(folder, _):
    desk = new_desk(folder).keep_files()
    file = desk.write("thread.txt", TEXT)
    first_apart = original_of(desk, quote(desk, file, WORDS[0], "--apart"))
    first = original_of(desk, quote(desk, file, WORDS[1], "--url", "https://a.example/ann"))
    second = quote(desk, file, WORDS[2])
    check("--apart" in desk.said, desk.said)
    same(original_of(desk, second), first)
    check("a.example" not in json.dumps(desk.json("chain", second)), "the other post's address")
    apart = original_of(desk, quote(desk, file, WORDS[3], "--apart", "--publish"))
    whole = original_of(desk, quote(desk, file, WORDS[4], "--whole"))
    same(original_of(desk, quote(desk, file, WORDS[4], "--whole")), whole)
    same(original_of(desk, quote(desk, file, WORDS[5])), first)
    same(len({first_apart, first, apart, whole}), 4)
    check(desk.state(first)["is_waiting"], "--whole has published the original")
    work = desk.json("thread", file)["work"]
    same((len(work["claims"]), work["page"]), (7, first))
    same(desk.run("capture", file, "--url", "https://a.example/ann"), first)
    check(desk.run("capture", file, "--url", "https://a.example/ann", "--apart") != first, "reused")

    desk.run("source", "add", second, "--stance=context", "--capture", file, "--quote", WORDS[0])
    copy = desk.json("chain", second)["sources"][0]["place"]["capture"]
    check(first not in json.dumps(desk.json("show", copy)), "a source is tied to the claims' file")
    desk.refuses("--apart needs a file", "claim", "add", "--text=No.", "--capture", first, "--apart",
                 code=2)
    check(b'"apart"' not in pathlib.Path(desk.export()).read_bytes(), "the note has left")
    desk.refuses("No drafts are waiting", "list", "waiting", code=1)


def nothing_ties_a_check_that_is_kept_apart_to_its_thread(folder, _):
    desk = new_desk(folder).keep_files()
    file, url = desk.write("thread.txt", TEXT), "https://a.example/ann"
    apart = quote(desk, file, WORDS[0], "--apart", "--url", url, "--publish")
    by_address = desk.run("claim", "add", "--text", WORDS[1], "--quote", WORDS[1], "--url", url)
    same(desk.json("chain", by_address)["claim"]["places"][0]["capture"], None)
    linked = quote(desk, file, WORDS[2], "--publish")
    same(desk.json("thread", file)["work"]["page"], original_of(desk, linked))
    proofs = pathlib.Path(folder, "proofs")
    desk.run("prove", "--thread", file, "-o", proofs)
    check(f"{apart[:14]} is kept apart" in desk.said, desk.said)
    same(found_in(str(proofs), [WORDS[0], WORDS[2]]), {WORDS[2]})


def each_desk_of_a_ledger_has_its_own_thread(folder, _):
    desk = new_ledger(folder, "desk").keep_files()
    file = desk.write("thread.txt", TEXT)
    for team in "Harbor", "Zoo":
        desk.new_team(team)
    quote(desk, file, WORDS[0], "--publish", by="harbor")
    for words in WORDS[1:3]:
        quote(desk, file, words, "--whole", "--publish", by="harbor")
    own = quote(desk, file, WORDS[3], "--publish", by="zoo")
    work = desk.json("thread", file, "--team", "Zoo")["work"]
    same((len(work["claims"]), work["page"]), (3, original_of(desk, own)))


def lists_are_limited_to_a_thread(folder, _):
    desk = new_desk(folder, is_open=False).keep_files()
    file = desk.write("thread.txt", TEXT)
    owls, pier = (quote(desk, file, words) for words in WORDS[:2])
    others = [desk.add_claim(text) for text in ("Owls hunt in June.", "The zoo has closed.")]
    verdict = desk.add_verdict(owls, "false", "They don't.", "--publish")
    desk.add_verdict(others[0], "true", "They do.", "--publish")
    for name in file, original_of(desk, owls):
        same(desk.ids("claims", "--thread", name), [pier, owls])
        same([hit["id"] for hit in desk.json("search", "owls", "--thread", name)["hits"]], [owls])
    same({hit["id"] for hit in desk.json("list", "claims", "--sort=newest", "--thread", file)["hits"]},
         {owls, pier})
    same(desk.ids("verdicts", "--thread", file), [verdict])
    same(len(desk.ids("captures", "--thread", file)), 3)
    same(desk.ids("waiting", "--thread", file), [pier])
    rows = list(csv.reader(io.StringIO(desk.run("export", "--csv", "--thread", file))))
    check(len(rows) == 2 and WORDS[0] in rows[1], rows)
    desk.run("retract", owls, "--reason=Wrong.")
    same(desk.ids("claims", "--thread", file), [pier, owls])

    desk.refuses("the file has changed", "search", "--thread", desk.write("b.txt", "Other."), code=1)
    desk.refuses("Is a directory", "list", "claims", "--thread", folder, code=4)
    desk.refuses("no check quotes", "list", "claims", "--thread", "https://c.example/", code=1)
    desk.refuses("Give a file, a capture's id", "export", "--csv", "--thread", "nothing.txt")
    for words in ("list", "teams"), ("list", "stale"), ("export", "--all", "-o", "a.assay"):
        desk.refuses("--thread doesn't", *words, "--thread", file, code=2)


def forum():
    topic = discourse([1, 2], total=2)
    for post, words in zip(topic["post_stream"]["posts"], WORDS):
        post["cooked"] = f"<p>Hello. {words}</p>"
    posts = web.answer(json.dumps(topic).encode(), Content_Type="application/json")
    page = b'<!doctype html><meta name="generator" content="Discourse 3.4"><p>The ferry'
    return web.Web({"/t/ferry/7": web.answer(page, Content_Type="text/html"),
                    "/t/ferry/7.json": posts, "/t/7.json": posts})


def an_address_names_a_thread(folder, _):
    desk = new_desk(folder).keep_files()
    url = forum().url("/t/ferry/7")
    bare = desk.run("claim", "add", "--text", "It is all a plot.", "--url", url)
    owls = desk.run("claim", "add", "--text", WORDS[0], "--quote", WORDS[0], "--url", url, "--save",
                    "--allow-private")
    other = desk.add_claim("The zoo has closed.")
    desk.run("source", "add", other, "--stance=context", "--url", url)
    same(desk.ids("claims", "--thread", url), [owls, bare])
    seen = desk.run("thread", url, "--allow-private")
    check("Also from this text" in seen and "2 claims from this text: 2 not begun." in seen, seen)


if __name__ == "__main__":
    main([each_claim_says_how_far_it_is, a_file_keeps_its_capture_unless_it_is_kept_apart,
          nothing_ties_a_check_that_is_kept_apart_to_its_thread,
          each_desk_of_a_ledger_has_its_own_thread,
          lists_are_limited_to_a_thread, an_address_names_a_thread])
