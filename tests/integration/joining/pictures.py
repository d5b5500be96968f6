# SPDX-License-Identifier: Apache-2.0
"""A picture is found again by "assay similar"."""
import os
import random
import shutil
import struct
import subprocess

from PIL import Image

from driver import main
from integration.joining.copies import COPIES, caption, encode
from integration.joining.desks import claim_by, new_desks, seen_on_terminal
from integration.joining.posts import meme, screenshot

# Copies are found without Tesseract.
HEIF_ENC = shutil.which("heif-enc")
os.environ["PATH"] = "/nowhere"


def clouds(seed):
    draw = random.Random(seed)
    coarse, fine = (
        Image.frombytes("RGB", (4 * n, 3 * n), draw.randbytes(36 * n * n))
        .resize((480, 360), Image.BICUBIC) for n in (4, 13))
    return Image.blend(coarse, fine, 0.5)


def copies_are_found_and_others_are_not(folder, _):
    desks = new_desks(folder, "Harbor")

    def save(data):
        return desks.run("capture", desks.write("saved", data))

    def found(data, *words, code=0):
        hits = desks.json("similar", desks.write("asked", data), *words,
                          code=code)["hits"]
        return [(hit["id"], hit["match"]["id"]) for hit in hits]

    picture = clouds(1)
    capture = save(encode(picture, "PNG"))
    claim = claim_by(desks, "Harbor", "A shark in the street.", "--capture", capture)
    bare = save(encode(caption(clouds(2))))
    save(encode(picture, "PNG")[:5000])
    for name in ("256 pixels, WebP", "cropped to 25%", "grey and brighter, GIF",
                 "mirrored", "turned by 90 degrees"):
        assert found(COPIES[name](picture)) == [(claim, capture)], name
    assert found(encode(caption(picture))) == [(claim, capture)]
    assert found(encode(clouds(2))) == [(bare, bare)]
    desks.run("similar", capture, "--rating", "true", code=1)
    said = seen_on_terminal(desks, "similar", capture)
    assert "A shark" in said and "1 saved picture was not compared" in said, said
    desks.run("erase", capture, "--reason", "A face.")
    assert os.listdir(os.path.join(desks, "cache")) == []
    assert found(encode(picture), code=1) == []


def a_frame_or_a_template_makes_no_copy(folder, _):
    desks = new_desks(folder, "Harbor")
    ferry = "The night ferry will be sold for scrap in March, and nobody was told."
    garlic = "Raw garlic cures the flu within a day, say doctors without a name."
    late = meme(clouds(1), "When the ferry is late", "and nobody tells you")
    for saved, copy, other in (
            (screenshot(ferry),
             screenshot(ferry, clock="09:47").resize((360, 640)).transpose(Image.TRANSPOSE),
             screenshot(garlic)),
            (late, caption(late),
             meme(clouds(1), "When the ferry is late", "doctors hate this"))):
        capture = desks.run("capture", desks.write("saved", encode(saved, "PNG")))
        found = desks.json("similar", desks.write("copy", encode(copy)))
        assert [hit["id"] for hit in found["hits"]] == [capture], found
        assert found["picture"] is None
        said = seen_on_terminal(desks, "similar",
                                desks.write("other", encode(other)), code=1)
        assert "1 saved picture has the same layout" in said, said
        assert "Install the package tesseract-ocr" in said, said


def heic_avif_and_all_orientations_are_found(folder, _):
    desks = new_desks(folder, "Harbor")
    picture = clouds(1)
    png = desks.write("picture.png", encode(picture, "PNG"))
    heic, avif = (os.path.join(folder, name) for name in ("heic", "avif"))
    for words in (["-o", heic], ["--avif", "-o", avif]):
        subprocess.run([HEIF_ENC, *words, png], check=True, capture_output=True)
    capture = desks.run("capture", heic)
    assert desks.json("show", capture)["body"]["media_type"] == "image/heic"
    for asked in (avif, *(desks.write(f"{turn}.jpg", encode(picture.transpose(turn)))
                          for turn in (Image.FLIP_TOP_BOTTOM, Image.TRANSPOSE,
                                       Image.TRANSVERSE))):
        assert [hit["id"] for hit in desks.json("similar", asked)["hits"]] == [capture]
    os.truncate(avif, os.path.getsize(avif) // 2)
    assert "cut off" in seen_on_terminal(desks, "similar", avif, code=3)


def bad_pictures_are_refused(folder, _):
    desks = new_desks(folder)
    small = encode(Image.new("RGB", (16, 16)))
    at = small.index(b"\xff\xc0") + 5
    for data in (b"", b"Only words, and no picture.", small[:at],
                 small[:at] + struct.pack(">HH", 60000, 60000) + small[at + 4:]):
        desks.run("similar", desks.write("bad.jpg", data), code=3)
    desks.run("similar", os.path.join(folder, "missing.png"), code=4)
    line = desks.write("line.png", encode(Image.new("L", (1, 30000)), "PNG"))
    assert "too little detail" in seen_on_terminal(desks, "similar", line, code=1)


main([copies_are_found_and_others_are_not, heic_avif_and_all_orientations_are_found,
      a_frame_or_a_template_makes_no_copy, bad_pictures_are_refused])
