# SPDX-License-Identifier: Apache-2.0
"""Nodes meet at a room's address, and say why they don't."""

import glob
import json
import os
import signal
import socket
import subprocess

from driver import TIMEOUT_S, check, document, main, new_ledger, same, until, web
from driver.fronts import Front, Proxy

for variable in ("https_proxy", "http_proxy", "no_proxy", "assay_proxy"):
    os.environ.pop(variable, None)
    os.environ.pop(variable.upper(), None)


def configure(folder, name, text):
    path = os.path.join(folder, name + ".conf")
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    return ["--config", path]


def say(ledger, *args, **variables):
    return ledger.attempt(*args, env={**os.environ, **variables})


def peers_of(ledger):
    return document(say(ledger, "--json", "peers").stdout)["peers"]


def reason_of(ledger):
    return until(lambda: [peer for peer in peers_of(ledger)
                          if peer["reason"] not in (None, "never-tried")],
                 "a reason")[0]


class Server:
    """A node with a team, that is reached only at its room behind TLS."""

    def __init__(self, folder, start, name="localhost", path="",
                 network="allow = open\nopen-at-room = yes"):
        self.folder = folder
        self.text = (f"[network]\nlisten =\n{network}\n"
                     f"[http]\nlisten = 127.0.0.1:0\nhosts = {name}\n")
        self.ledger = new_ledger(folder, "server")
        self.team = self.ledger.new_team("Harbor")
        self.node = start(self.ledger, *configure(folder, "server", self.text),
                          listen=())
        self.port = int(self.node.http_address().rsplit(":", 1)[1])
        self.certificate = web.make_certificate(folder, name)
        self.front = Front(self.port, self.certificate, path)
        self.url = f"https://{name}:{self.front.port}/{path}"
        self.address = f"{self.node.id}@{self.url}"
        self.env = {**os.environ, "SSL_CERT_FILE": self.certificate}

    def follower(self, name):
        ledger = new_ledger(self.folder, name)
        ledger.trust(self.team)
        return ledger


def records_and_pages_pass_both_ways(folder, start):
    server = Server(folder, start, path="checks/")
    ledger = server.follower("near")
    server.ledger.trust(ledger.new_team("Dune"))
    page = os.path.join(folder, "page.txt")
    with open(page, "w", encoding="utf-8") as file:
        file.write(os.urandom(400000).hex())
    server.ledger.run("capture", page)
    near = start(ledger, "--peer", server.address, *configure(
        folder, "near", "[captures]\nkeep = all\n"), env=server.env)
    opened = server.node.wait("peer-open", by="websocket")
    check(opened["at"] == "192.0.2.1:0", opened)
    until(lambda: 800000 in map(os.path.getsize, glob.glob(
        f"{ledger}/captures/*/*")), "the page")

    # The connection outlives the HTTP server that opened it.
    configure(folder, "server", server.text + "title = Other\n")
    server.node.reload()
    claims = sorted([ledger.add_claim("From behind the firewall"),
                     server.ledger.add_claim("From the server")])
    until(lambda: ledger.claims() == server.ledger.claims() == claims,
          "both claims")
    check(len(server.front.heads) == 1, server.front.heads)
    check([peer["at"] for peer in peers_of(ledger)] == [server.url], "its URL")

    server.node.end()
    away = reason_of(ledger)
    check(away["reason"] in ("left", "unreachable") and away["heard"], away)
    near.process.kill()
    near.gone(-signal.SIGKILL)
    again = start(ledger, "--peer", server.address, env=server.env)
    again.wait("dial-failed")
    check(reason_of(ledger)["heard"] is not None, "the time is kept")
    shown = ledger.run("peers")
    check("answered 502" in shown and "last heard 20" in shown, shown)
    again.end()


def an_open_port_opens_no_room(folder, start):
    server = Server(folder, start, network="allow = open")
    ledger = server.follower("stranger")
    near = start(ledger, "--peer", server.address, env=server.env)
    near.ready()
    away = reason_of(ledger)
    check(away["reason"] == "refused", away)
    near.end()
    server.node.end()


def a_proxy_leads_out(folder, start):
    server = Server(folder, start, name="desk.example")
    claim = server.ledger.add_claim("Through a proxy")
    proxy = Proxy()
    once = server.follower("once")
    done = say(once, "sync", server.address, https_proxy=proxy.url(),
               SSL_CERT_FILE=server.certificate)
    check(once.claims() == [claim], done)
    check(proxy.heads[0].startswith("CONNECT desk.example:"), proxy.heads)

    ledger = server.follower("near")
    near = start(ledger, *configure(
        folder, "near", f"[network]\nproxy = {proxy.url()}\n"), env=server.env)
    near.ready()
    ledger.run("peer", "add", server.address)
    near.wait("peer-in-step")
    check(ledger.claims() == [claim], "the claim")
    near.end()

    direct = f"{server.node.id}@http://127.0.0.1:{server.port}"
    done = say(once, "sync", direct, http_proxy=proxy.url("wrong"),
               no_proxy="x.example,127.0.0.1")
    check(done.returncode == 0 and len(proxy.heads) == 2, done)
    server.node.end()


def each_failure_has_its_reason(folder, start):
    server = Server(folder, start, path="checks/", network="")
    ledger = server.follower("near")
    proxy = Proxy()

    def expect(reason, words, address=server.address, **variables):
        near = start(ledger, "--peer", address, env={**server.env, **variables})
        near.ready()
        peer = reason_of(ledger)
        check(peer["reason"] == reason and words in peer["why"] and
              peer["heard"] is None, peer)
        near.end()
        return near

    other = expect("refused", "Ask its operator").id
    expect("certificate", "not trusted",
           SSL_CERT_FILE=web.make_certificate(folder, "other.example"))
    expect("certificate", "mismatch",
           server.address.replace("localhost", "127.0.0.1"))
    expect("no-websocket", "404", server.address.replace("checks", "other"))
    expect("proxy", "password", https_proxy=proxy.url("wrong"))
    expect("proxy", "must have the form", https_proxy="socks5://127.0.0.1")
    server.front.passes_upgrade = False
    expect("no-websocket", "Upgrade and Connection")
    server.front.passes_upgrade = True
    ledger = server.follower("third")
    expect("wrong-node", "", f"{other}@{server.url}")
    server.node.end()


def redirects_are_followed(folder, start):
    server = Server(folder, start)
    ledger = server.follower("near")
    claim = server.ledger.add_claim("From the new address")
    old = web.Web({}, certificate=server.certificate)
    plain = web.Web({"/checks/peer": web.redirect(old.url("/a/peer", "localhost"), "301 Moved")})
    old.answers |= {
        "/a/peer": web.redirect("../b/peer", "302 Found"),
        "/b/peer": web.redirect("/c/", "303 See Other"),
        "/c/peer": web.redirect(f"//localhost:{old.port}/peer", "307 For Now"),
        "/peer": web.redirect(server.url + "peer", "308 For Good")}
    address = f"{server.node.id}@{plain.url('/checks/')}"
    proxy = Proxy()
    done = say(ledger, "sync", address, **server.env)
    check(ledger.claims() == [claim], done)
    done = say(ledger, "sync", address, **server.env, http_proxy=proxy.url(),
               https_proxy=proxy.url())
    check(done.returncode == 0 and len(proxy.heads) == 6, proxy.heads)
    start(ledger, "--peer", address, env=server.env).wait("peer-in-step")
    same([peer["at"] for peer in peers_of(ledger)], [plain.url("/checks/")])
    old.close()
    plain.close()


def only_a_permanent_redirect_to_the_same_node_is_remembered(folder, start):
    server = Server(folder, start)
    server.ledger.run("desk", "add")
    other = start(new_ledger(folder, "other"), "--http=127.0.0.1:0")
    new = f"http://localhost:{server.port}/"
    old = web.Web({"/peer": web.redirect(new + "peer")})
    laptop = server.ledger.copy("laptop")
    (laptop.path / "node.key").unlink(missing_ok=True)
    laptop.run("sync", f"{server.node.id}@{old.url('/')}")
    for to, status, code in (other.url(), "301 Moved", 1), (new, "307 For Now", 0), (new, "308 For Good", 0):
        old.answers["/peer"] = web.redirect(to + "peer", status)
        old.requests.clear()
        laptop.run("sync", code=code)
        check(old.requests, f"the address had changed before {status}")
    old.requests.clear()
    check(laptop.run("sync").startswith("In step") and not old.requests, "the old address is still dialled")

    reader = new_ledger(folder, "reader")
    reader.run("sync", new, "--allow-private")
    old.answers["/api/v1/teams.json"] = web.redirect(new + "api/v1/teams.json", "301 Moved")
    check(reader.run("sync", old.url("/"), "--allow-private").startswith("In step"), reader.said)
    check("will count" not in reader.said, "the old address has brought new trust")
    old.close()


def a_redirect_that_fails_says_where_it_led(folder, start):
    server = Server(folder, start)
    ledger = server.follower("near")
    old = web.Web({}, certificate=server.certificate)
    room = old.url("/", "localhost")

    def expect(location, words, node=server.node.id):
        old.answers["/peer"] = web.redirect(location)
        done = say(ledger, "sync", f"{node}@{room}", **server.env)
        check(done.returncode != 0 and words in done.stderr, done)

    direct = f"http://127.0.0.1:{server.port}/peer"
    expect(direct, f"redirected to {direct}: a redirect must not lead from https to http")
    expect("/peer", f"redirected to {room}peer: there are too many redirects")
    for path in "login", "peer?a=1", "login?to=/peer", "login?a=peer1", "a\x1b/x":
        expect("/" + path, "that is not the address of a room")
    expect(f"localhost:{server.port}", "that is not the address of a room")
    expect("/" + "a" * 5000, "redirected to an address that can't be read")
    expect(None, "answered 302")
    by_number = server.url.replace("localhost", "127.0.0.1")
    expect(by_number, f"redirected to {by_number}: the server's certificate")
    stranger = start(server.follower("stranger"))
    stranger.ready()
    expect(server.url, "another node", stranger.id)
    old.close()


def knock(port, *fields):
    """A connection on which a WebSocket was asked for, and the answer."""
    connection = socket.create_connection(("127.0.0.1", port), TIMEOUT_S)
    connection.sendall("\r\n".join([
        "GET /peer HTTP/1.1", "Host: localhost", "Connection: Upgrade",
        "Upgrade: websocket", "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==", *fields, "", ""
    ]).encode())
    return connection, connection.recv(4096).decode()


def answers_ping(connection):
    connection.sendall(b"\x89\x80\0\0\0\0")
    return connection.recv(2) == b"\x8a\x00"


def the_door_has_limits(folder, start):
    server = Server(folder, start, network="connections-per-address = 1")
    check(" 403 " in knock(server.port, "Origin: https://a.example")[1],
          "a page's script is refused")
    first, answer = knock(server.port, "X-Forwarded-For: 192.0.2.7")
    check("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=" in answer, answer)
    check(answers_ping(first), "the node has the first before the third")
    second, _ = knock(server.port, "X-Forwarded-For: 192.0.2.8")
    third, _ = knock(server.port, "X-Forwarded-For: 192.0.2.7")
    check(third.recv(1) == b"", "one too many is cut")
    server.node.wait("connection-refused", at="192.0.2.7:0")
    check(answers_ping(second), "another address is served")
    second.sendall(b"\x81\x81\0\0\0\0a")
    server.node.wait("peer-closed", at="192.0.2.8:0", reason="protocol error")
    server.node.end()
    first.close()


def nodes_without_a_common_team_say_so(folder, start):
    server = Server(folder, start)
    ledger = new_ledger(folder, "near")
    ledger.new_team("Dune")
    done = say(ledger, "sync", server.address, **server.env)
    check("no team in common" in done.stderr, done)
    start(ledger, "--peer", server.address, env=server.env).wait("peer-in-step")
    check("no team in common" in say(ledger, "sync").stderr, "sync")
    check("no team in common" in ledger.run("peers"), "peers")
    ledger.trust(server.team)
    until(lambda: not json.loads(ledger.run("--json", "sync"))[
        "shares_no_team"], "a team in common")


def pages_are_fetched_through_a_named_proxy_only(folder, _):
    ledger = new_ledger(folder, "desk")
    ledger.new_team("Dune")
    site = web.Web({"/": web.answer(b"Words", Content_Type="text/plain")})
    proxy = Proxy()
    fetch = ("capture", "--allow-private", site.url("/"))
    check(say(ledger, *fetch, http_proxy=proxy.url()).returncode == 0 and
          not proxy.heads, "the usual variable is ignored")
    done = say(ledger, "capture", site.url("/"), ASSAY_PROXY=proxy.url())
    check("127.0.0.1" in done.stderr and done.returncode != 0 and
          not proxy.heads, done)
    done = say(ledger, *fetch, ASSAY_PROXY=proxy.url())
    check(done.returncode == 0 and len(proxy.heads) == 1, done)
    check(subprocess.run(["grep", "-rqF", Proxy.LOGIN, ledger],
                         check=False).returncode == 1, "the password is saved")
    site.close()


main([records_and_pages_pass_both_ways, an_open_port_opens_no_room,
      a_proxy_leads_out, each_failure_has_its_reason, the_door_has_limits,
      redirects_are_followed, a_redirect_that_fails_says_where_it_led,
      only_a_permanent_redirect_to_the_same_node_is_remembered, nodes_without_a_common_team_say_so,
      pages_are_fetched_through_a_named_proxy_only])
