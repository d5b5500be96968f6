# SPDX-License-Identifier: Apache-2.0
"""Of a page's picture, the public gets the first screen unless it is released."""

import re
import struct

from driver import check, main, new_ledger, web
from integration.capture.archives import PNG, SITE, record, response
from integration.room.public import ReadingRoom


def publish(room, *words):
    """Saves a page for a claim; returns the claim, the page and its picture."""
    page = room.by("ben", "capture", *words)
    claim = room.by("ben", "claim", "add", "--text", "A.", "--capture", page)
    picture = room.json("chain", claim)["claim"]["places"][0]["picture"]
    return claim, page, picture


def archived(room, height):
    png = PNG[:20] + struct.pack("!I", height) + PNG[24:]
    file = room.site.with_name(f"{height}.warc")
    file.write_bytes(response(f"/{height}", b"Ferry") + record(
        "resource", f"urn:fullPage:{SITE}/{height}", png,
        Content_Type="image/png"))
    return publish(room, "--warc", str(file))


def status(room, picture):
    return room.get(f"/api/v1/captures/{picture}/picture")[0]


def shown(room, claim):
    """The heights of the page's pictures, by id. The site has the same files."""
    html = room.get(f"/claim/{claim}/")[1].decode()
    room.run("site", str(room.site))
    heights = {}
    for path in re.findall(r'<img src="[./]*(api/[^"]*)"', html):
        data = room.get("/" + path)[1]
        check((room.site / path).read_bytes() == data, path)
        heights[path.split("/")[3]] = struct.unpack("!I", data[20:24])[0]
    return heights


def is_withheld(room, picture):
    return status(room, picture) >= 403 and not list(
        room.site.glob(f"api/v1/captures/{picture}/*"))


def a_tall_picture_waits_for_the_release(folder, start):
    room = ReadingRoom(folder, start)
    claim, _, picture = archived(room, 1080)
    check(shown(room, claim) == {picture: 1080}, "one screen is not shown")
    claim, page, picture = archived(room, 1081)
    check(not shown(room, claim) and is_withheld(room, picture), "it is public")
    room.run("room", "release", page)
    check(shown(room, claim) == {picture: 1081}, "it is not released")


def a_browser_signs_the_first_screen(folder, start):
    room = ReadingRoom(folder, start)
    site = web.Web({"/": web.answer(
        b'<body style="margin: 0; height: 3000px">Ferry', Content_Type="text/html")})
    claim, page, picture = publish(
        room, site.url("/"), "--browser", "--allow-private", "--timeout=600")
    ((screen, height),) = shown(room, claim).items()
    check(height == 800 and is_withheld(room, picture), height)
    reader = new_ledger(folder, "reader")
    reader.run("import", room.export("export", claim))
    reader.run("capture", "--open", screen)

    room.run("room", "release", page)
    check(shown(room, claim) == {picture: 3000}, "it is not released")
    room.run("hide", picture, "--reason", "It shows a name.")
    check(not shown(room, claim) and is_withheld(room, screen), "it is shown")


main([a_tall_picture_waits_for_the_release, a_browser_signs_the_first_screen])
