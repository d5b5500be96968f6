# SPDX-License-Identifier: Apache-2.0
"""Mirrors: what they keep, when they are healthy, and three rooms behind HAProxy.
following.py compares their pages after each kind of write."""

import concurrent.futures
import csv
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import threading

from driver import Clock, check, found_in, main, run_daemon, until
from integration.publishing.drafts import Check
from integration.room.mirrored import MirrorGroup, get
from integration.room.public import ReadingRoom

SAMPLE = pathlib.Path(os.environ["ASSAY_SOURCE_DIR"], "docs/operators/haproxy.cfg")
LISTS = "/", "/open/", "/feed.atom", "/api/v1/claims?limit=1", "/api/v1/teams.json"


def published(room, name):
    work = Check(room, name)
    room.by("cyd", "endorse", work.verdict)
    return work


def health(node):
    return node.get("/health")[0]


def a_mirror_has_only_what_is_public(folder, start):
    room = ReadingRoom(folder, options=("--signoffs", "1"))
    shown, hidden, erased = (published(room, name) for name in ("shown", "hidden", "erased"))
    draft = Check(room, "draft")
    room.run("hide", hidden.claim)
    room.run("room", "release", shown.capture)
    rooms = MirrorGroup(room, start)
    room.by("harbor", "desk", "add")
    mirror = rooms.start_mirror()
    check((health(rooms.first), health(mirror)) == (200, 503), "a stranger is in step")
    check(mirror.get("/")[0] == 503, "it shows an empty room")
    rooms.admit()
    mirror.wait("mirror-in-step")
    check(health(mirror) == 200, "it is not healthy")
    file = f"/api/v1/captures/{shown.capture}/bytes"
    served = {*LISTS, file, f"/team/{room.team}/contact.json"}
    check({room.get(path)[0] for path in served} == {200}, "a path has moved")
    paths = {*served, *room.paths([])}
    rooms.agree(mirror, paths, "the first copy")
    until(lambda: found_in(mirror.ledger, erased.words) == erased.words, "it has a check")
    check(not found_in(mirror.ledger, draft.words), "it has a draft")

    room.run("erase", erased.claim, "--all", "--reason", "Order")
    until(lambda: not found_in(mirror.ledger, erased.words), "the mirror erases")
    room.by("cyd", "endorse", draft.verdict)
    room.run("room", "release", draft.capture)
    rooms.agree(mirror, paths, "an erasure and a publication")

    page = pathlib.Path(folder, "twin.txt")
    page.write_text(shown.page)
    room.run("hide", room.by("ben", "capture", str(page)))
    check(room.get(file)[0] == 404, "a hidden draft leaves its twin")
    rooms.agree(mirror, [file], "hiding a draft")

    for method, path in ("GET", "/desk/"), ("POST", f"/report/{shown.claim}/"):
        check(mirror.get(path, method)[0] == 421, path)
    mirror.ledger.run("hide", shown.claim, code=3)
    mirror.ledger.run("check")
    mirror.end()
    check("is a mirror's" in run_daemon("--ledger", mirror.ledger, code=4), "it ran")
    rooms.first.end()
    said = run_daemon("--ledger", room, "--config", f"{folder}/mirror.conf", code=4)
    check("needs an empty ledger" in said, said)


def it_starts_over_when_records_are_gone(folder, start):
    room = ReadingRoom(folder, options=("--signoffs", "1"))
    other, _ = room.other_team("valley", ("claim", "add", "--text", "Dropped words."))
    room.run("trust", "add", other)
    again, _ = room.other_team("hill", ("claim", "add", "--text", "Back again."))
    room.run("trust", "add", again)
    published(room, "old")
    shutil.copytree(room.path, f"{folder}/backup")
    lost = published(room, "lost")
    rooms = MirrorGroup(room, start)
    mirror = rooms.add_mirror()
    check(found_in(mirror.ledger, ["Dropped words."]), "it lacks the partner's claim")

    room.run("trust", "remove", other, "--drop")
    mirror.wait("mirror-starts-over")
    mirror.wait("mirror-in-step")
    until(lambda: not found_in(mirror.ledger, ["Dropped words."]), "the words go")
    rooms.agree(mirror, LISTS, "a drop")

    mirror.process.send_signal(signal.SIGSTOP)
    room.run("trust", "remove", again, "--drop")
    room.run("import", f"{folder}/hill.assay")
    mirror.process.send_signal(signal.SIGCONT)
    mirror.wait("mirror-starts-over")
    mirror.wait("mirror-in-step")

    rooms.first.end()
    shutil.copy(f"{room.path}/node.key", f"{folder}/backup")
    shutil.rmtree(room.path)
    shutil.move(f"{folder}/backup", room.path)
    later = published(room, "later")
    rooms.start_first(rooms.first.found["listen"][0])
    mirror.wait("mirror-starts-over")
    mirror.wait("mirror-in-step")
    rooms.agree(mirror, [*LISTS, f"/claim/{lost.claim}/", f"/claim/{later.claim}/"], "a restore")
    mirror.ledger.run("check")
    mirror.end()


def start_balancer(folder, nodes):
    """The manual's sample, on a socket of this process and without TLS."""
    door = socket.create_server(("127.0.0.1", 0))
    text = re.sub(r"bind .*", f"bind fd@{door.fileno()}", SAMPLE.read_text())
    for number, node in enumerate(nodes, 1):
        text = text.replace(f"10.0.0.{number}:8420", node.http_address())
    config = pathlib.Path(folder, "haproxy.cfg")
    config.write_text(f"global\n    stats socket {folder}/stats\n{text}")
    program = shutil.which("haproxy", path=os.environ["PATH"] + ":/usr/sbin")
    check(program, "HAProxy is missing. Install the package haproxy.")
    with door:
        return f"127.0.0.1:{door.getsockname()[1]}", subprocess.Popen(
            [program, "-q", "-f", config], pass_fds=[door.fileno()])


def healthy_rooms(folder):
    """The servers whose last health check has passed, by HAProxy's word."""
    with socket.socket(socket.AF_UNIX) as link:
        if link.connect_ex(f"{folder}/stats") != 0:
            return None
        link.sendall(b"show stat\n")
        return {row["svname"] for row in csv.DictReader(link.makefile())
                if row["# pxname"] == "rooms" and "L7OK" in row["check_status"]}


class Readers:
    """Four threads, each of which fails at its first wrong answer."""

    def __init__(self, address, pages):
        self.count, self.is_over = 0, threading.Event()
        self.pool = concurrent.futures.ThreadPoolExecutor()
        self.all = [self.pool.submit(self.read, address, pages) for _ in range(4)]

    def read(self, address, pages):
        while not self.is_over.wait(0.01):
            for path, page in pages.items():
                answer = get(address, path)
                check(answer == page, f"{path}: {answer}"[:300])
                self.count += 1

    def go_on(self):
        wanted = self.count + 200
        until(lambda: self.count > wanted or any(each.done() for each in self.all), "readers read")

    def end(self):
        self.is_over.set()
        for each in self.all:
            each.result()


def readers_outlast_a_killed_room(folder, start):
    room = ReadingRoom(folder, options=("--signoffs", "1"))
    work = published(room, "a")
    rooms = MirrorGroup(room, start)
    one, two = rooms.add_mirror(), rooms.add_mirror()
    paths = "/feed.atom", f"/claim/{work.claim}/", f"/api/v1/claims/{work.claim}/proof"
    for mirror in one, two:
        rooms.agree(mirror, paths, "the first copy")
    address, balancer = start_balancer(folder, [rooms.first, one, two])
    readers = Readers(address, {path: room.get(path) for path in paths})
    try:
        until(lambda: healthy_rooms(folder) == {"first", "mirror1", "mirror2"}, "all are used")
        check(all(get(address, "/desk/")[0] == 200 for _ in range(6)), "a mirror got the desk")
        readers.go_on()
        one.end(signal.SIGKILL, -signal.SIGKILL)
        readers.go_on()
        rooms.first.end(signal.SIGKILL, -signal.SIGKILL)
        readers.go_on()
        two.wait("mirror-behind", reason="there is no connection to the first node")
        check(health(two) == 503, "it is healthy without the first node")
        until(lambda: healthy_rooms(folder) == set(), "HAProxy notices")
        readers.go_on()
        back = start(one.ledger, "--config", f"{folder}/mirror.conf")
        back.ready()
        check(back.get(paths[1])[0] == 503, "it may lack takedowns, but answers")
    finally:
        try:
            readers.end()
        finally:
            balancer.kill()
            balancer.wait()


def it_keeps_dialling_its_first_node(folder, start):
    """Growing pauses would reach five minutes, and the test would time out."""
    rooms, clock = MirrorGroup(ReadingRoom(folder), start), Clock(folder)
    mirror = rooms.add_mirror(env=clock.env)
    address = rooms.first.ready()["listen"][0]
    rooms.first.end()
    for _ in range(12):
        clock.skip(3)
        mirror.wait("dial-failed")
    rooms.start_first(address)
    until(lambda: health(mirror) == 200, "it is in step again")


main([it_keeps_dialling_its_first_node, a_mirror_has_only_what_is_public,
      it_starts_over_when_records_are_gone, readers_outlast_a_killed_room])
