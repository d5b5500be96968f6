# SPDX-License-Identifier: Apache-2.0
"""The text in a picture is read and searched, but never by the public."""
import json
import os
import urllib.parse
from unittest import mock

from PIL import Image

from driver import main, same, until
from driver.ledger import read_files
from integration.joining.copies import encode
from integration.joining.desks import claim_by, new_desks, verdict_by
from integration.joining.posts import screenshot

FERRY = "The night ferry will be sold for scrap in March, and nobody was told."
SECRET = "Die Fähre gehört jetzt Zebulon Quarrington."


def ids(found):
    return [hit["id"] for hit in found["hits"]]


def holders(desks):
    return {path.relative_to(desks).parts[0] for path, data in read_files(desks)
            if b"quarrington" in data.lower()}


def copies_come_before_claims_like_the_text(folder, _):
    desks = new_desks(folder, "Harbor")
    worded = claim_by(desks, "Harbor", FERRY)
    saved = desks.run("capture", desks.write("saved", encode(screenshot(FERRY), "PNG")))
    pictured = claim_by(desks, "Harbor", "A ship is lost.", "--capture", saved)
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
    desks = new_desks(folder, "Harbor")
    saved = desks.run("capture", desks.write("saved", encode(screenshot(SECRET), "PNG")))
    claim = claim_by(desks, "Harbor", "A ship is sold.", "--capture", saved)
    verdict_by(desks, "Harbor", claim, "false")
    desks.run("team", "profile", "--hold", "yes")
    draft = desks.run("capture", desks.write("draft", encode(screenshot(FERRY), "PNG")))
    claim_by(desks, "Harbor", "A ship is broken up.", "--capture", draft)
    with mock.patch.dict(os.environ, PATH="/nowhere"):
        assert not desks.json("search", "Quarrington", code=1)["is_behind"]
    node = start(desks, "--http", "127.0.0.1:0")

    def public(words):
        status, body = node.get("/api/v1/claims?q=" + words)
        same(status, 200)
        return ids(json.loads(body))

    until(lambda: "search" in holders(desks), "the node reads the picture")
    assert ids(desks.json("search", "gehört Quarrington")) == [saved]
    assert ids(desks.json("search", "scrap")) == [draft]
    assert public("ship") == [claim] and public("scrap") == []
    assert public("Quarrington") == public(urllib.parse.quote(SECRET)) == []
    desks.run("hide", saved)
    assert public("Quarrington") == []
    desks.run("erase", saved, "--reason", "A name.")
    desks.run("search", "Quarrington", code=1)
    node.end()
    assert holders(desks) == set()


def publishing_warns_of_a_number_that_was_read(folder, _):
    desks = new_desks(folder, "Harbor")
    desks.run("team", "profile", "--hold", "yes")
    picture = encode(screenshot("Ring Tilda on 07700 900123 today."), "PNG")
    saved = desks.run("capture", desks.write("saved", picture))
    shown, unshown = (claim_by(desks, "Harbor", text, "--capture", saved, *more)
                      for text, *more in (("A ship is lost.", "--show", "picture"),
                                          ("A ship is sold.",)))
    desks.run("similar", saved)
    for claim in shown, unshown:  # Other desks get the picture in both cases.
        same(desks.json("publish", claim, "--dry-run")["warnings"],
             [{"sort": "phone", "kind": "capture", "words": "07700 900123"}])


main([copies_come_before_claims_like_the_text,
      the_text_stays_inside_and_goes_with_the_picture,
      publishing_warns_of_a_number_that_was_read])
