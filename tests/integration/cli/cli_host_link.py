# SPDX-License-Identifier: Apache-2.0
"""A laptop's desk gets onto a server by one link, and chooses partners from there."""
import datetime
import urllib.request

from driver import Ledger, check, free_port, main, new_ledger, same, until, web
from driver.terminal import Session

PRIVATE = "--allow-private"


def serve(start, ledger):
    """Starts a ledger's node with a public address, which becomes its url."""
    address = f"127.0.0.1:{free_port()}"
    ledger.url = f"http://{address}/"
    ledger.settings = ledger.configure("[http]", f"listen = {address}", f"url = {ledger.url}",
                                       "[network]", "private-links = yes")
    start(ledger, ledger.settings).ready()
    return ledger


def laptop(folder, name):
    ledger = Ledger(folder, name)
    ledger.run("init", "--name", f"{name.title()} Desk")
    return ledger


def publish(ledger, text, *options):
    claim = ledger.add_claim(text)
    ledger.add_verdict(claim, "false", "It is not so.", *options)
    return claim


def shows(room, text):
    with urllib.request.urlopen(f"{room}list/") as page:
        return text in page.read().decode()


def bring(desk, server):
    """Returns the desk's room."""
    desk.run("desk", "add", server.run("host", "invite"), PRIVATE)
    return desk.json("partner", "list", code=None)["desks"][0]["link"]


def two_commands_put_a_desk_on_a_server(folder, start):
    server, harbor = serve(start, new_ledger(folder, "server")), laptop(folder, "harbor")
    publish(harbor, "The ferry is free.")
    harbor.run("hide", publish(harbor, "A pupil broke it."), "--all", "--reason", "A minor.")
    draft = harbor.add_claim("The mayor owns the pier.")
    link = server.run("host", "invite")
    asked = Session(harbor.command("desk", "add", link, PRIVATE))
    asked.expect(f"The server at {server.url} will host Harbor Desk. It gets your drafts")
    asked.type("n")
    asked.end(1)
    server.run("host", "list", code=1)
    for _ in range(2):
        harbor.run("desk", "add", link, PRIVATE)
        check("The desk is on the server" in harbor.said, harbor.said)
    same(len(harbor.json("desk", "list")["records"]), 2)
    check("owns the pier" in server.run("show", draft), "the server lacks the draft")
    check(shows(server.url, "ferry is free") and not shows(server.url, "owns the pier"), "the room")
    check(not shows(server.url, "A pupil"), "the room shows what the laptop hides")
    hour = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=3)
    publish(harbor, "The bridge is shut.", "--at", f"{hour:%Y-%m-%dT%H:%M:%SZ}")
    harbor.run("sync")
    until(lambda: shows(server.url, "bridge is shut"), "the server publishes the schedule")

    inland = laptop(folder, "inland")
    publish(inland, "Wheat is dear.")
    inland.refuses("was used", "desk", "add", link, PRIVATE, code=3)
    room = bring(inland, server)
    check("/desks/" in room and shows(room, "Wheat") and not shows(server.url, "Wheat"), room)

    harbor.run("desk", "remove")
    harbor.attempt("sync")
    until(lambda: harbor.attempt("sync").returncode != 0, "the removed laptop stays out")


def bad_links_change_nothing(folder, start):
    server, harbor = serve(start, new_ledger(folder, "server")), laptop(folder, "harbor")
    link = server.run("host", "invite")
    harbor.refuses("assay host invite", "desk", "add", server.url, PRIVATE, code=2)
    harbor.refuses("cut or mistyped", "desk", "add", link[:-1], PRIVATE, code=2)
    harbor.refuses("code is wrong", "desk", "add", link[:-32] + "0" * 32, PRIVATE, code=3)
    harbor.refuses("--allow-private", "desk", "add", link, code=3)
    harbor.add_member(harbor.new_key("ben"), "checker", name="Ben")
    harbor.refuses("root", "--as", "ben", "desk", "add", link, PRIVATE, code=3)
    hello = web.answer(b'{"teams": []}', Content_Type="application/json")
    harbor.refuses("too old", "desk", "add",
                   web.Web({"/desk/api/hello": hello}).url("/desk/#code=") + link[-32:], PRIVATE, code=3)
    server.node.end()
    harbor.refuses("can't be reached", "desk", "add", link, PRIVATE)
    harbor.run("desk", "list", code=1)
    start(server, server.settings).ready()
    harbor.run("desk", "add", link, PRIVATE)


def a_second_run_goes_on_with_a_used_link(folder, start):
    server, harbor = serve(start, new_ledger(folder, "server")), laptop(folder, "harbor")
    publish(harbor, "The ferry is free.")
    link = server.run("host", "invite")
    first = harbor.spawn("desk", "add", link, PRIVATE)
    until(lambda: server.attempt("host", "list").returncode == 0, "the code is used")
    first.kill()
    first.wait()
    harbor.run("desk", "add", link, PRIVATE)
    check(shows(server.url, "ferry is free"), "the room lacks the check")


def laptops_choose_partners_at_their_servers(folder, start):
    harbor, inland = laptop(folder, "harbor"), laptop(folder, "inland")
    coast = serve(start, laptop(folder, "coast"))
    claims = [publish(desk, text) for desk, text in (
        (harbor, "The ferry is free."), (inland, "Wheat is dear."), (coast, "Crabs can fly."))]
    harbor.run("partner", "add", coast.url, PRIVATE)  # Neither has run "desk add".
    check("nothing confirms its name" in harbor.said, harbor.said)
    coast.run("partner", "accept", "Harbor Desk")
    rooms = [bring(desk, serve(start, new_ledger(folder, name)))
             for desk, name in ((harbor, "north"), (inland, "south"))]
    until(lambda: shows(rooms[0], "Crabs"), "the earlier partner has come along")

    harbor.run("partner", "add", rooms[1], PRIVATE)
    check("Request Harbor Desk" in inland.run("partner", "list"), "the request is not listed")
    inland.run("partner", "remove", "Harbor Desk")
    inland.run("partner", "list", code=1)
    harbor.run("partner", "add", rooms[1], PRIVATE)
    inland.run("partner", "accept", "Harbor Desk")
    until(lambda: shows(rooms[0], "Wheat") and shows(rooms[1], "ferry"), "the rooms count both")
    inland.run("sync")
    check(inland.has_record(claims[0]), "the laptop lacks its partner's check")
    inland.run("partner", "remove", "Harbor Desk")
    until(lambda: not shows(rooms[1], "ferry"), "the server has ended the partnership")


main([two_commands_put_a_desk_on_a_server, bad_links_change_nothing,
      a_second_run_goes_on_with_a_used_link, laptops_choose_partners_at_their_servers])
