# SPDX-License-Identifier: Apache-2.0
"""Follows the first check and the reading of a room in docs/fact-checkers/command-line.md."""
import json
import pathlib
import re
import shlex

from driver import SOURCE, Ledger, check, main, new_desk, same, until, web
from integration.cli.cli_naming import PRIVATE, add_quoted_check, shows_the_check

COMMAND = re.compile(r"^    (?:\$ )?(assay (?:.*\\\n)*.*)$", re.M)
PAGE = "<p>The new ferry will cut the crossing to 20 minutes.</p>\n"
HTTP = "--http=127.0.0.1:0"
OPEN = ("[network]", "allow = open", "open-at-room = yes")


def recipe(heading, site):
    """The words of each command, with the site in place of the examples."""
    page = pathlib.Path(SOURCE, "docs/fact-checkers/command-line.md").read_text()
    for line in COMMAND.findall(page.split(f"## {heading}")[1].split("## ")[0]):
        line, count = re.subn(r"https://[^/]+/", site, line)
        yield shlex.split(line.replace("\\\n", ""))[1:] + [PRIVATE] * count


def a_first_check_takes_four_commands(folder, _start):
    site = web.Web({
        "/ferry": web.answer(PAGE.encode(), Content_Type="text/html"),
        "/wall": web.answer(b'<p>Log in</p><form><input type="password"></form>',
                            Content_Type="text/html"),
        "/members": web.redirect("/login"),
        "/login": web.answer(b"<p>Who are you?</p>", Content_Type="text/html"),
        "/timetable": web.redirect("/2026"),
        "/2026": web.answer(b"It takes 35 minutes.", Content_Type="text/plain")})
    desk = Ledger(folder)
    init, *writing, look = recipe("A first check", site.url("/"))
    desk.run(*init)
    claim, source, _ = [desk.run(*words) for words in writing]
    chain = desk.json(*look)
    same(chain["claim"]["record"]["id"], claim)
    same(chain["verdicts"][0]["cites"], [source])
    same([chain["claim"]["places"][0]["state"], chain["sources"][0]["place"]["state"]],
         ["found", "found"])

    site.requests.clear()
    add = ("source", "add", "--stance=context", "--save")
    url = "--url=" + site.url("/ferry")
    desk.refuses("no claim", *add, "airport", url, PRIVATE, code=2)
    desk.refuses("needs --url", *add, claim, code=2)
    desk.refuses(PRIVATE, *add, claim, url, code=3)
    same(site.requests, [])
    desk.run(*add, claim, url, PRIVATE, "--quote=never said", code=3)
    saved = re.search(r"--capture capture1\w+", desk.said)[0].split()
    captures = desk.ids("captures")
    for wall in "/wall", "/members":
        desk.refuses("login", *add, claim, "--url", site.url(wall), PRIVATE, code=3)
    same(desk.ids("sources"), [source])
    desk.run(*add[:-1], claim, url, *saved, "--quote=20 minutes")
    same(desk.ids("captures"), captures)
    in_source = desk.run(*add, claim, url, PRIVATE, "--quote=<p>", "--in-source")
    same([each["place"]["found_in"] for each in desk.json("chain", claim)["sources"]
          if each["record"]["id"] == in_source], ["source"])
    desk.refuses("a source's id", "link", site.url("/ferry"), "rests-on", source, code=2)

    # A draft's page waits with it, and is published with it.
    desk.run("team", "profile", "--hold=yes")
    desk.run("claim", "add", "--text=Zebras wait.", "--save", url, PRIVATE)
    capture = desk.json("chain", "zebras")["claim"]["places"][0]["capture"]
    check(desk.state(capture)["is_waiting"], "the page is public")
    desk.add_verdict("zebras", "true", "They do.", "--publish")
    check(not desk.state(capture)["is_waiting"], "the page still waits")


def a_wrong_name_leaves_no_ledger(folder, _start):
    desk = Ledger(folder)
    desk.run("init", "--name=Harbor", "--as=Ann Lee", code=3)
    desk.run("init", "--name", "x" * 5000, code=(2, 3))
    check(not desk.path.exists(), "a ledger was made")


def a_ledger_gets_one_desk_later(folder, _start):
    desk = Ledger(folder).init()
    desk.new_key("ann")
    desk.refuses("team found --as ann", "init", "--name=Harbor", "--as=ann", code=4)
    desk.run("init", "--name=Harbor")
    desk.refuses("has a desk already", "init", "--name=Harbor", "--as=ben", code=4)


def a_new_desk_needs_only_the_new_passphrase(folder, _start):
    desk, file = Ledger(folder), pathlib.Path(folder, "passphrase")
    variables = {"ASSAY_NEW_PASSPHRASE_FILE": str(file), "ASSAY_PASSPHRASE_FILE": f"{folder}/none"}
    desk.on_terminal("init", "--name=Harbor", code=4, **variables)
    check(not desk.path.exists(), "a ledger was made")
    file.touch(0o600)
    file.write_text("open sesame\n")
    desk.on_terminal("init", "--name=Harbor", **variables)
    same([key["is_encrypted"] for key in desk.json("key", "list")["keys"]], [True, True])
    desk.on_terminal("claim", "add", "--text=It signs.", ASSAY_PASSPHRASE_FILE=str(file))


def a_reader_needs_one_action_of_the_operator(folder, start):
    desk, reader = new_desk(folder), Ledger(folder, "reader")
    claim = add_quoted_check(desk)
    desk.run("team", "profile", "--hold=yes")
    draft = desk.add_claim("Zebras wait.")
    node = start(desk, HTTP)
    first, again, look = recipe("Read another desk", node.url())
    reader.refuses(PRIVATE, "sync", node.url(), code=3)
    reader.run(*first, code=1)
    asker = re.search(r"assay peer add (node1\w+)", reader.said)[1]
    (refused,) = desk.json("peers", code=(0, 1))["refused_nodes"]
    same([refused["node"], refused["at"]], [asker, "127.0.0.1"])
    check(refused["heard"] >= desk.json("show", draft)["received"], refused)
    desk.run("peer", "add", asker)
    until(lambda: reader.attempt(*again).returncode == 0, "it is let in")
    same(reader.json("chain", "bridge")["standing"], desk.json("chain", claim)["standing"])
    check("Zebras" not in reader.attempt("show", draft).stdout, "a draft came")
    same(desk.json("peers", code=(0, 1))["refused_nodes"], [])
    shows_the_check(folder, look[1].replace("claim1...", claim))

    desk.run("peer", "remove", asker)
    until(lambda: reader.attempt(*again).returncode == 1, "it is refused again")

    # Removing also ends what was added with an address.
    desk.run("peer", "add", asker)
    desk.run("peer", "add", f"{asker}@{web.Web({}).url('/')}")
    desk.run("peer", "remove", asker)
    until(lambda: reader.attempt(*again).returncode == 1, "it is refused for good")
    desk.run("peer", "add", asker)
    until(lambda: reader.attempt(*again).returncode == 0, "it is let in again")

    reader.refuses("same node", "sync", node.url().replace("127.0.0.1", "localhost"),
                   PRIVATE, code=3)
    reader.run("peer", "remove", node.url())
    same(reader.run(*again), "")  # It only asks the room for corrections.


def trusted(ledger):
    return {team["id"] for team in ledger.json("trust", "list")["teams"]}


def a_room_brings_in_no_teams_later(folder, start):
    desk, reader = new_desk(folder), Ledger(folder, "reader")
    url = start(desk, HTTP, desk.configure(*OPEN)).url()
    reader.on_terminal("sync", url, PRIVATE, typed=b"n\n", code=1)
    check(not reader.path.exists(), "a ledger was made")
    reader.run("sync", url + "de/", PRIVATE)
    second = desk.new_team("Second")
    desk.new_team("Third")
    reader.run("sync", url)
    same(trusted(reader), {desk.team})
    reader.run("trust", "add", f"{url}team/{second}/", PRIVATE)
    same(trusted(reader), {desk.team, second})
    Ledger(folder, "guest").run("sync", f"{url}desks/{second}/", PRIVATE)

    # A running node dials the room by itself.
    start(reader).ready()
    reader.run("peer", "remove", url)
    reader.run("trust", "add", f"{url}team/{second}/", PRIVATE)
    claim = desk.add_claim("The ferry is free.", by="desk")
    verdict = desk.add_verdict(claim, "false", "It is not.", by="desk")
    until(lambda: reader.has_record(verdict), "the verdict arrives")
    with reader.spawn("follow", "--json", "--after=0") as follower:
        line = next(one for one in map(json.loads, follower.stdout) if one["id"] == verdict)
        follower.kill()
    same([line["claim"], line["rating"]], [claim, "false"])


main([
    a_first_check_takes_four_commands, a_wrong_name_leaves_no_ledger,
    a_new_desk_needs_only_the_new_passphrase, a_ledger_gets_one_desk_later,
    a_reader_needs_one_action_of_the_operator, a_room_brings_in_no_teams_later])
