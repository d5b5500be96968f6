# SPDX-License-Identifier: Apache-2.0
"""The room sends a video from the disk, in ranges, while it may be shown."""

import os
import pathlib
import re

from driver import check, main, new_desk
from integration.media.films import LARGE, cite, configure, film, hash_of


class ServedVideo:
    def __init__(self, folder, start, *settings):
        self.ledger = new_desk(folder)
        self.file = film(folder, "flood.mp4", LARGE)
        self.capture, _ = cite(self.ledger, self.file)
        self.path = f"/api/v1/captures/{self.capture}/bytes"
        self.ledger.run("room", "release", self.capture)
        self.node = start(self.ledger, configure(
            self.ledger, "[http]", "listen = 127.0.0.1:0", *settings))

    def ask(self, headers=(), method="GET", path=None):
        """The response, of which only the head has been read."""
        return self.node.send(path or self.path, method, headers=headers).getresponse()

    def add_player(self, text):
        return self.ledger.run("claim", "add", "--text", text,
                               "--capture", self.capture, "--show", "player")


def a_download_goes_on_where_it_stopped(folder, start):
    room = ServedVideo(folder, start)
    data = pathlib.Path(room.file).read_bytes()
    head = room.ask(method="HEAD")
    tag = head.headers["ETag"]
    check(head.headers["Content-Length"] == str(LARGE), head.headers)
    first = room.ask().read(1000)
    rest = room.ask({"Range": "bytes=1000-", "If-Range": tag})
    check(rest.status == 206 and first + rest.read() == data, rest.status)
    part = room.ask({"Range": "bytes=4-7"})
    check(part.headers["Content-Range"] == f"bytes 4-7/{LARGE}", part.headers)
    check(part.read() == b"ftyp", "it is another part")
    for headers, status in (({"Range": f"bytes={LARGE}-"}, 416),
                            ({"Range": "bytes=1-", "If-Range": '"old"'}, 200),
                            ({"If-None-Match": tag}, 304)):
        check(room.ask(headers).status == status, headers)

    room.ledger.run("room", "release", "--undo", room.capture)
    again = room.ask({"Range": "bytes=4-7", "If-Range": tag})
    check(again.status == 403, again.status)
    room.ledger.run("room", "release", room.capture)
    with open(room.ledger.saved_file(hash_of(room.file)), "r+b") as file:
        file.write(b"damage")
    check(room.ask().status == 500, "a damaged file is served")
    room.node.end()


def a_player_ends_when_its_claim_is_hidden(folder, start):
    room, site = ServedVideo(folder, start), pathlib.Path(folder, "site")
    claims = [room.add_player(text) for text in ("A.", "B.")]
    html = room.ask(path=f"/claim/{claims[0]}/").read().decode()
    path = "/" + re.search(r'claim/[^"#]*\.mp4', html)[0]
    answer = room.ask({"Range": "bytes=4-7"}, path=path)
    check(answer.headers["Content-Type"] == "video/mp4", answer.headers)
    room.ledger.run("site", str(site))
    check(len(list(site.rglob("*.mp4"))) == 2, "the site lacks a video")

    room.ledger.run("hide", claims[0])
    check(room.ask({"Range": "bytes=4-7"}, path=path).status == 404, path)
    room.ledger.run("site", str(site))
    (left,) = site.rglob("*.mp4")
    check(hash_of(left) == hash_of(room.file), "the site's copy differs")
    room.node.end()


def a_site_has_one_copy_of_a_video(folder, start):
    room = ServedVideo(folder, start)

    def write(name, count):
        site = pathlib.Path(folder, name)
        room.ledger.run("site", str(site))
        videos = list(site.rglob("*.mp4"))
        check(len(videos) == count, videos)
        check(all(videos[0].samefile(video) for video in videos),
              f"the site has two copies among {count}")
        check(hash_of(videos[0]) == hash_of(room.file), "the copy differs")
        return videos[0]

    for number in range(6):
        room.add_player(f"Claim {number}.")
    # The threads of one run meet at the first copy, but not each time.
    for name in "abc":
        write(name, 6)
    room.add_player("A later claim.")
    os.truncate(write("a", 7), 1000)
    room.add_player("One after a copy was cut.")
    with write("a", 8).open("r+b") as file:
        file.write(b"damage")
    room.add_player("One after a copy was changed.")
    write("a", 9)
    room.node.end()


def slow_readers_leave_room_for_pages(folder, start):
    room = ServedVideo(folder, start, "connections = 16")
    readers = [room.ask() for _ in range(24)]
    check(room.ask(path="/").status == 200, "the page does not come")
    held = [link for link in
            pathlib.Path(f"/proc/{room.node.process.pid}/fd").iterdir()
            if "/captures/" in str(link.resolve())]
    check(len(held) <= 8, held)
    check(len(readers[-1].read()) == LARGE, "the newest reader was cut off")
    room.node.end()


main([a_download_goes_on_where_it_stopped,
      a_player_ends_when_its_claim_is_hidden,
      a_site_has_one_copy_of_a_video,
      slow_readers_leave_room_for_pages])
