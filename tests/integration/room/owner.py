# SPDX-License-Identifier: Apache-2.0
"""The commands of a room's owner: choices, confirmed names, readers' reports."""

from driver import check, main
from driver.web import Web, answer
from integration.publishing.drafts import Check, refuses_key, words_at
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
    room.run("room", "reports", "--done", report["id"])
    check(not words_at(room, ["wrong-year"]), "the report is still on the disk")


main([choices_outlast_a_repair, only_the_teams_own_file_confirms,
      a_report_reaches_its_team_alone])
