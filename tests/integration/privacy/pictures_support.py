# SPDX-License-Identifier: Apache-2.0
"""Checks with a photo as evidence, and what readers get of it."""

import re

from PIL import Image

from driver import new_desk
from integration.publishing.rights import site_of

NAME = "--words", "Zora Quill"
QUOTE = "Zora Quill says that the bridge fell."


def picture(desk, colour, *options, ending="png", **saving):
    file = desk.folder / f"{colour}.{ending}"
    Image.new("RGB", (90, 60), colour).save(file, **saving)
    return desk.run("capture", file, *options)


def show(desk, claim, capture):
    desk.run("source", "add", claim, "--stance", "refutes", "--capture", capture,
             "--show", "picture")
    return capture


def in_chat(desk, name="chat"):
    """The options of a claim that quotes a chat, which stays in the desk."""
    chat = desk.write(f"{name}.txt", f"27/03/2026 21:20 - Ana: Hi, {name}\n"
                      f"27/03/2026 21:21 - Rui: {QUOTE}\n")
    return "--capture", chat, "--quote", QUOTE


def new_check(desk, *place, text=QUOTE):
    """Gives the claim and the photo that refutes it."""
    claim = desk.run("claim", "add", "--text", text, *place)
    photo = show(desk, claim, picture(desk, "green", "--title", "The bridge today"))
    desk.add_verdict(claim, "false", "The photo shows the bridge.")
    return claim, photo


def new_partner(desk, **more):
    partner = new_desk(desk.folder, "partner", **more).trust(desk.team)
    partner.run("import", desk.export())
    return partner


def shown(ledger, claim):
    """The captures that a page loads. The site has each of them."""
    site = site_of(ledger)
    page = (site / "claim" / claim / "index.html").read_text("utf-8")
    paths = re.findall(r'<img [^>]*src="[./]*(claim/\w+/evidence/(capture1\w+)[^"?]*)', page)
    return {capture for path, capture in paths if (site / path).exists()}
