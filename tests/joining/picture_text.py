# SPDX-License-Identifier: Apache-2.0
"""The text in a picture is read and searched, but never by the public."""
import json
import os
import pathlib
import time
import urllib.parse
import urllib.request
from unittest import mock

from PIL import Image

from copies import encode
from desks import Desks, main
from posts import screenshot

FERRY = "The night ferry will be sold for scrap in March, and nobody was told."
SECRET = "Die Fähre gehört jetzt Zebulon Quarrington."


def ids(found):
    return [hit["id"] for hit in found["hits"]]


def holders(desks):
    return {path.relative_to(desks.ledger).parts[0]
            for path in pathlib.Path(desks.ledger).rglob("*")
            if path.is_file() and b"quarrington" in path.read_bytes().lower()}


def copies_come_before_claims_like_the_text(folder, _):
    desks = Desks(folder, "Harbor")
    worded = desks.claim("Harbor", FERRY)
    saved = desks("capture", desks.write("saved", encode(screenshot(FERRY), "PNG")))
    pictured = desks.claim("Harbor", "A ship is lost.", "--capture", saved)
    exif = Image.Exif()
    exif[0x0112] = 6
    asked = os.path.join(folder, "sideways.jpg")
    screenshot(FERRY).transpose(Image.ROTATE_90).save(asked, exif=exif)
    found = desks.json("similar", asked)
    assert ids(found) == [pictured, worded], found
    assert FERRY in " ".join(found["picture"]["text"].split()), found
    typed = desks.json("similar", found["picture"]["text"])
    assert found["hits"][1] == typed["hits"][0], (found, typed)
    noise = desks.write("noise", encode(Image.effect_mandelbrot(
        (640, 480), (-0.8, 0.05, -0.7, 0.15), 100)))
    assert desks.json("similar", noise, code=1)["picture"]["words"] == []


def the_text_stays_inside_and_goes_with_the_picture(folder, start):
    desks = Desks(folder, "Harbor")
    saved = desks("capture", desks.write("saved", encode(screenshot(SECRET), "PNG")))
    claim = desks.claim("Harbor", "A ship is sold.", "--capture", saved)
    desks.verdict("Harbor", claim, "false")
    desks("team", "profile", "--hold", "yes")
    draft = desks("capture", desks.write("draft", encode(screenshot(FERRY), "PNG")))
    desks.claim("Harbor", "A ship is broken up.", "--capture", draft)
    with mock.patch.dict(os.environ, PATH="/nowhere"):
        assert not desks.json("search", "Quarrington", code=1)["is_behind"]
    node = start(desks.ledger, "--http", "127.0.0.1:0")
    url = f"http://{node.ready()['http'][0]}/api/v1/claims?q="

    def public(words):
        with urllib.request.urlopen(url + words, timeout=60) as answer:
            return ids(json.load(answer))

    deadline = time.monotonic() + 60
    while "search" not in holders(desks):
        assert time.monotonic() < deadline, "The node has not read the picture."
        time.sleep(0.1)
    assert ids(desks.json("search", "gehört Quarrington")) == [saved]
    assert ids(desks.json("search", "scrap")) == [draft]
    assert public("ship") == [claim] and public("scrap") == []
    assert public("Quarrington") == public(urllib.parse.quote(SECRET)) == []
    desks("hide", saved)
    assert public("Quarrington") == []
    desks("erase", saved, "--reason", "A name.")
    desks("search", "Quarrington", code=1)
    node.end()
    assert holders(desks) == set()


main([copies_come_before_claims_like_the_text,
      the_text_stays_inside_and_goes_with_the_picture])
