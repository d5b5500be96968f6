# SPDX-License-Identifier: Apache-2.0
"""A room's owner: choices, confirmed names, readers' reports, split claims."""

import re
import urllib.parse

from driver import check, main, new_desk, request, same, until
from driver.web import Web, answer
from integration.publishing.drafts import NAMES, Check, refuses_key, words_at
from integration.room.public import ReadingRoom

FILE = "/.well-known/assay.txt"


def choices_outlast_a_repair(folder, _):
    room = ReadingRoom(folder)
    room.run("hide", Check(room, "a").claim, "--reason", "A minor.")
    room.run("room", "show", "Harbor", "--only", "verdicts")
    before = room.json("room", "list")
    check(before["hidden"][0]["reason"] == "A minor.", before)
    check(not before["teams"][0]["shows_objections"], before)
    room.run("check", "--repair")
    check(room.json("room", "list") == before, "the repair lost a choice")
    refuses_key(room, "is not hidden", "ben", "hide", room.team, "--undo")
    refuses_key(room, "verdicts or objections", "ben", "room", "show", "Harbor",
                "--only", "claims")


def only_the_teams_own_file_confirms(folder, _):
    room = ReadingRoom(folder)
    web = Web({})
    line = room.team + "\r\n"

    def confirmed_by():
        return room.json("room", "list")["teams"][0]["confirmed_by"]

    refuses_key(room, "no https site", "ben", "room", "confirm", "Harbor")
    room.by("harbor", "team", "profile", "--url", web.url("/about"))
    for reply, code, is_confirmed in (
            (answer(line.encode(), Content_Type="text/html"), 1, False),
            (answer(line.encode("utf-8-sig")), 0, True),
            (answer(status="503 Busy"), 4, True),
            (answer(b"not " + line.encode()), 1, False),
            (answer(("# Ours\r\n" + line).encode("utf-16")), 0, True)):
        web.answers[FILE] = reply
        room.run("room", "confirm", "Harbor", "--allow-private", code=code)
        check(bool(confirmed_by()) == is_confirmed, confirmed_by())
    room.by("harbor", "team", "profile", "--url", "https://famous.example/")
    check(confirmed_by() is None, "another site inherits the confirmation")
    web.close()


def each_report_stands_once_under_its_desk(folder, start):
    room = ReadingRoom(folder, start)
    claim = Check(room, "a").claim
    first = room.team
    second = room.new_team("Inland", key="inland")
    room.run("verdict", "add", claim, "--rating", "true", "--rationale", "So.", "--as=inland")
    for number, team in enumerate([first, second] * 2):
        room.get(f"/claim/{claim}/report/", {"team": team, "text": f"Report {number}."})
    listed = room.run("room", "reports")
    inland = listed[listed.index("Inland"):]
    check([(listed.count(f"Report {number}."), f"Report {number}." in inland)
           for number in range(4)] == [(1, False), (1, True)] * 2, listed)


def a_report_reaches_its_team_alone(folder, start):
    room = ReadingRoom(folder, start)
    claim = Check(room, "a").claim
    other, _ = room.other_team("Inland", (
        "verdict", "add", claim, "--rating", "true", "--rationale", "So."))
    room.run("trust", "add", other)
    text = "wrong-year \x1b[2J"
    for team in room.team, room.team, other:
        room.get(f"/claim/{claim}/report/", {"team": team, "text": text})
    [report] = room.json("room", "reports")["reports"]
    check((report["team"], report["text"]) == (room.team, text), report)
    check("\x1b" not in room.run("room", "reports"), "a reader moves the cursor")
    room.shows([], but_not=["wrong-year"])
    room.run("room", "reports", "--done", "../../node.key", code=1)
    refuses_key(room, "only an editor", "ben", "room", "reports", "--done", report["id"])
    room.run("room", "reports", "--closed", code=1)
    room.run("room", "reports", "--done", report["id"])
    room.get(f"/claim/{claim}/report/", {"team": room.team, "text": text, "contact": "kim-reader@a.example"})
    room.by("cyd", "room", "reports", "--done", room.json("room", "reports")["reports"][0]["id"])
    check(not words_at(room, ["wrong-year", "kim-reader"]), "the report is still on the disk")
    room.run("room", "reports", code=1)
    closed = room.json("room", "reports", "--closed")["closed"]
    same([(each["claim"], each["closed_by_name"]) for each in closed],
         [(claim, None), (claim, NAMES["cyd"])])
    check("Closed by the operator" in room.run("room", "reports", "--closed"), "nobody closed it")


def a_report_needs_words_and_can_always_go_to_the_sites_desk(folder, start):
    room = ReadingRoom(folder, start)
    other, claim = room.other_team("Inland", ("claim", "add", "--text", "The ferry is free."))
    room.run("trust", "add", other)
    path = f"/claim/{claim}/report/"
    same(re.findall(r"<option value=.(team1\w+)", room.get(path)[1].decode()), [room.team])
    for text, contact, status in ((" \r\n\u00a0\u200b", "", 400), ("Wrong.", "call me", 400),
                                  ("Wrong.", "kim@", 400), ("Wrong.", " kïm@a.example ", 200)):
        same(room.get(path, {"team": room.team, "text": text, "contact": contact})[0], status)
    same([each["contact"] for each in room.json("room", "reports")["reports"]], ["kïm@a.example"])


def links_lead_to_corrections_and_feeds_and_a_search_guesses(folder, start):
    room = ReadingRoom(folder, start)
    room.by("harbor", "team", "profile", "--hold", "no")
    claim = room.by("cyd", "claim", "add", "--text", "ASML needs a magnet.", "--topic", "chips")
    room.by("cyd", "verdict", "add", claim, "--rating", "true", "--rationale", "So.")
    for path, words in (("/", 'href="./corrections/"'), (f"/team/{room.team}/", 'href="corrections/"'),
                        ("/search/?topic=chips", "feed.atom?topic=chips"),
                        ("/differ/", "No check belongs in this list"),
                        ("/search/?q=ASML+magnet+usage&typing=1", claim)):
        until(lambda: words in room.get(path)[1].decode(), f"{path}: {words}")


def a_room_that_is_not_public_offers_no_script(folder, start):
    desk = new_desk(folder)
    claim = desk.add_claim("The ferry is free.")
    start(desk).ready()
    url = urllib.parse.urlsplit(desk.run("open", claim, "--no-browser"))
    page = request(url.netloc, url.path).data
    check(b"&lt;iframe" in page and b"embed-1.js" not in page, page)


def a_split_claim_is_listed_once(folder, start):
    room = ReadingRoom(folder, start)

    def run(*words):
        return room.by("cyd", *words)

    def rate(claim, rating):
        return run("verdict", "add", claim, "--rating", rating, "--rationale", "So.")

    def listed(path):
        page = room.get(path)[1].decode()
        if "atom" in path:
            return re.findall(r"<id>assay:(claim1\w+)", page)
        page = re.sub(r"<aside.*</aside>|<ul class=.parts.>.*?</ul>", "", page, flags=re.S)
        return re.findall(r"claim/(claim1\w+)/", page)

    room.by("harbor", "team", "profile", "--hold", "no")
    whole, old, narrow, red, other = (
        run("claim", "add", "--text", f"The {words}.") for words in
        ("bridge is old, narrow and red", "bridge is old", "bridge is narrow", "bridge is red",
         "ferry is free"))
    for part in old, narrow, red:
        run("link", part, "part-of", whole)
    until(lambda: listed("/open/") == [other, whole], "the open claims")
    verdicts = [rate(old, "true"), rate(other, "false"), rate(narrow, "false")]
    partner, _ = room.other_team("Inland", ("link", other, "part-of", whole))
    room.run("trust", "add", partner)
    for path in "/", "/checks/", f"/team/{room.team}/checks/", "/feed.atom":
        until(lambda: listed(path) == [whole, other], path)
        check(re.search(b"True.*is old.*False.*is narrow", room.get(path)[1], re.S), path)
    same((listed("/open/"), listed("/feed.atom?rating=true")), ([], [whole]))
    check(narrow in listed("/feed.atom?q=narrow"), "words find no part")
    check(narrow.encode() in room.get("/api/v1/claims")[1], "the API lacks a part")

    room.run("hide", whole)
    until(lambda: listed("/checks/") == [other], "the parts go with their whole")
    room.run("hide", whole, "--undo")
    room.run("hide", whole, "--keep", old, "--keep", narrow)
    until(lambda: listed("/checks/") == [narrow, other, old], "the parts stand alone")
    room.run("hide", whole, "--undo")
    for verdict in verdicts[0], verdicts[2]:
        run("retract", verdict, "--reason", "No.", "--yes")
    until(lambda: listed("/checks/") == [other], "no part is rated")
    same(sorted(listed("/feed.atom")), sorted([whole, old, narrow, other]))


main([choices_outlast_a_repair, only_the_teams_own_file_confirms,
      each_report_stands_once_under_its_desk,
      a_report_reaches_its_team_alone, a_report_needs_words_and_can_always_go_to_the_sites_desk,
      links_lead_to_corrections_and_feeds_and_a_search_guesses,
      a_room_that_is_not_public_offers_no_script, a_split_claim_is_listed_once])
