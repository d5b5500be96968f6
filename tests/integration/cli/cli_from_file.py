# SPDX-License-Identifier: Apache-2.0
"""A first check from files: four commands, no id, and no sentence twice."""
import json
import os

from driver import Ledger, check, main, new_desk, same

CLAIM = "The new ferry has cut the crossing to 20 minutes."
QUESTION = "Go ahead (y/n)?"
VERDICT = "verdict", "add", "new ferry", "--rating", "false", "--rationale", "It takes 35."


def begin(folder):
    desk = Ledger(folder)
    wrapped = CLAIM.replace(" the ", " the\n")
    desk.run("init", "--name", "Harbor Desk")
    desk.run("claim", "add", "--capture", desk.write("post.txt", f"Good news!\n\n{wrapped}\n"),
             "--quote", CLAIM.lower())
    desk.run("source", "add", "new ferry", "--stance", "refutes", "--quote", "takes 35 minutes",
             "--capture", desk.write("times.html", "<p>The crossing takes 35 minutes."),
             "--url", "https://port.example/times", "--title", "Timetable")
    return desk


def four_commands_make_a_check(folder, _):
    desk = begin(folder)
    check(QUESTION not in desk.on_terminal(*VERDICT, "--cite-all"), "it asks without a cause")
    chain = desk.json("chain", "ferry")
    source, = chain["sources"]
    same((chain["claim"]["text"], chain["claim"]["places"][0]["state"], chain["check_state"]),
         (CLAIM, "found", "rated"))
    same((source["title"], source["place"]["state"], source["is_cited"]),
         ("Timetable", "found", True))


def a_person_can_stop_a_verdict_that_cites_nothing(folder, _):
    desk = begin(folder)
    seen = desk.on_terminal(*VERDICT, typed=b"n\n", code=1)
    check(0 < seen.find("cites none") < seen.find(QUESTION), seen)
    desk.run("list", "verdicts", code=1)
    desk.on_terminal(*VERDICT, typed=b"y\n")
    check(QUESTION not in desk.on_terminal(*VERDICT, "--yes"), "--yes is not enough")
    desk.run(*VERDICT)
    check("cites none" in desk.said, desk.said)
    same(len(desk.ids("verdicts")), 3)


def the_address_chooses_among_the_posts_of_a_file(folder, _):
    desk = new_desk(folder)
    posts = [{"id": number, "author": author, "text": CLAIM, "type": "comment", "children": [],
              "created_at": "2025-03-04T10:00:00.000Z"} for number, author in ((2, "ann"), (3, "ben"))]
    file = desk.write("thread.json", json.dumps(
        {"id": 1, "type": "story", "title": "Ferries", "author": "cyd", "children": posts,
         "created_at": "2025-03-04T09:00:00.000Z", "created_at_i": 1741078800}))
    claim = desk.run("claim", "add", "--capture", file, "--quote", CLAIM,
                     "--url", "https://news.ycombinator.com/item?id=3")
    same(desk.json("chain", claim)["claim"]["speaker"], "ben")


def mistakes_with_files_are_named(folder, _):
    desk = new_desk(folder)
    file = desk.write("post.txt", CLAIM)
    desk.refuses("there is no file post.text", "claim", "add", "--capture", "post.text",
                 "--quote", CLAIM, code=2)
    desk.refuses("not in the saved copy", "claim", "add", "--capture", file,
                 "--quote", "Other words.", code=3)
    desk.refuses("--quote or a --text", "claim", "add", "--capture", file, code=2)
    desk.refuses("need a --quote", "claim", "add", "--capture", file, "--text", CLAIM,
                 "--prefix", "x", code=2)
    desk.refuses("--page", "claim", "add", "--capture", file, "--quote", CLAIM, "--page", "x", code=2)
    desk.refuses("needs a capture of a picture", "claim", "add", "--capture", file, "--text", CLAIM,
                 "--show", "picture", code=3)
    desk.refuses("--text is empty", "claim", "add", "--capture", file, "--text", "", code=3)
    desk.refuses("at most", "source", "add", desk.add_claim(CLAIM), "--stance", "context",
                 "--capture", file, "--note", "x" * 20000, code=3)
    desk.run("list", "captures", code=1)
    capture = desk.run("capture", file)
    desk.write(capture, "A file with the name of an id.")
    claim = desk.run("claim", "add", "--capture", capture, "--quote", CLAIM, "--text", "Fast.",
                     cwd=os.fspath(folder))
    same(desk.json("chain", claim)["claim"]["text"], "Fast.")
    same(desk.ids("captures"), [capture])


main([four_commands_make_a_check, a_person_can_stop_a_verdict_that_cites_nothing,
      the_address_chooses_among_the_posts_of_a_file, mistakes_with_files_are_named])
