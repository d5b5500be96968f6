# SPDX-License-Identifier: Apache-2.0
"""How the reading room opens and closes, and who sees the operator's page."""

import concurrent.futures
import http.client
import os
import pathlib
import signal
import socket
import threading
import urllib.parse

from clients import STYLE, configure_http, serve
from driver import (TIMEOUT_S, check, document, main, new_ledger, request,
                    run_daemon, same, until)


def page_at(url):
    """The host with its port, and the path with its query."""
    parts = urllib.parse.urlsplit(url.strip())
    same(parts.hostname, "127.0.0.1")
    return parts.netloc, f"{parts.path}?{parts.query}"


def a_node_serves_no_pages_until_it_is_asked(folder, start):
    room = new_ledger(folder, "room")
    node = start(room)
    same("http" in node.ready(), False)
    with socket.create_server(("127.0.0.1", 0)) as taken:
        room.run("open", f"--port={taken.getsockname()[1]}", code=4)
    url = room.run("open", "--port=0", "--no-browser")
    address, path = page_at(url)
    same(request(address, path).status, 200)
    for origin, status in (url[:-1], 200), ("https://other.example", 403):
        same(request(address, "/api/v1/changes", origin=origin).status, status)
    same(room.run("open", "--no-browser"), url)
    node.end()


def wrong_settings_are_named(folder, _):
    room = new_ledger(folder, "room")
    for line, why in (("url = checks.example", "such as https://"),
                      ("hosts = desk.lan:80", "without a port"),
                      ("proxies = 10.0.0.0/33", "a range such as")):
        configure_http(room, line)
        said = run_daemon("--check-config", f"--config={room}.conf", code=3)
        check(":3: " in said and why in said, said)
    with socket.create_server(("127.0.0.1", 0)) as taken:
        at = f"127.0.0.1:{taken.getsockname()[1]}"
        said = run_daemon("--ledger", room, "--listen=", "--http", at, code=4)
    check("cannot listen on " + at in said, said)


def open_runs_a_node_until_it_ends(folder, _):
    room = new_ledger(folder, "room")
    room.new_team("Harbor")
    claim = room.add_claim("It rains.")
    opener = pathlib.Path(folder, "xdg-open")
    opener.write_text('#!/bin/sh\necho "$1" >"$0.new"; mv "$0.new" "$0.url"\n')
    opener.chmod(0o700)
    opened = opener.with_suffix(".url")
    env = dict(os.environ, BROWSER="any", PATH=f"{folder}:{os.environ['PATH']}")
    for how in signal.SIGTERM, signal.SIGKILL:
        command = room.spawn("open", claim[:16], "--port=0", env=env, stderr=None)
        try:
            url = command.stdout.readline()
            same(b"It rains." in request(*page_at(url)).data, True)
            same(document(room.run("status", "--json"))["listen"], [])
            until(opened.exists, "the browser starts")
            same(opened.read_text(), url)
            opened.unlink()
        finally:
            command.send_signal(how)
        command.communicate(timeout=TIMEOUT_S)  # The node has the pipe.
        same(command.returncode, -how)
        room.run("status", code=4)
    room.run("open", "--port=70000", code=2)
    room.run("open", claim, "--operator", code=2)
    room.run("hide", claim)
    room.run("open", claim, code=1)


def the_operators_page_needs_a_ticket(folder, start):
    peer = start(new_ledger(folder, "peer"), "--allow=open")
    room = serve(new_ledger(folder, "room"), start, "[network]",
                 "peers = " + peer.address())
    room.node.wait("peer-open")
    address, path = page_at(room.run("open", "--operator", "--no-browser"))
    same(address, room.node.http_address())
    page = room.node.request(path)
    same((page.status, page.headers["Cache-Control"]), (200, "no-store"))
    same(peer.id.encode() in page.data, True)
    same("Größe".encode() in room.node.request("/de" + path).data, True)
    for wrong in "/operator/", "/de/operator/?ticket=", path[:-1], path + "0":
        page = room.node.request(wrong, x_forwarded_for="127.0.0.1")
        same((page.status, b"node1" in page.data), (403, False))
    peer.end()
    until(lambda: b"not connected" in room.node.request(path).data, "the peer is away")
    room.node.end()


def keep_asking(room, path, is_over):
    """The statuses. A refused connection raises; one that is cut does not."""
    statuses = set()
    while not is_over.wait(0.005):
        try:
            statuses.add(room.node.request(path).status)
        except (ConnectionResetError, BrokenPipeError,
                http.client.IncompleteRead):
            pass
    return statuses


def the_port_outlasts_a_reload_and_a_repair(folder, start):
    room = serve(new_ledger(folder, "room"), start)
    room.new_team("Harbor")
    address, secret = page_at(room.run("open", "--operator", "--no-browser"))
    same(address, room.node.http_address())
    is_over = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        readers = [pool.submit(keep_asking, room, path, is_over)
                   for path in ("/", "/api/v1/changes", secret)]
        try:
            same(room.node.request(STYLE, host="desk.lan").status, 421)
            configure_http(room, "hosts = desk.lan", "title = Harbor <Checks>")
            room.node.reload()
            same(b"Harbor &lt;Checks" in room.node.request(secret).data, True)
            room.run("check", "--repair")
            room.node.wait("pausing")
            claim = room.add_claim("It rains.")
            same(room.node.request(f"/claim/{claim}/", host="desk.lan").status, 200)
        finally:
            is_over.set()
    for reader in readers:
        same(reader.result() - {200, 403, 503}, set())
    room.node.end()


if __name__ == "__main__":
    main([a_node_serves_no_pages_until_it_is_asked,
          wrong_settings_are_named, open_runs_a_node_until_it_ends,
          the_operators_page_needs_a_ticket,
          the_port_outlasts_a_reload_and_a_repair])
