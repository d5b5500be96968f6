# SPDX-License-Identifier: Apache-2.0
"""A photo that goes out with its owner's name is warned of."""

import io
import struct

from PIL import Image, PngImagePlugin

from driver import check, main, new_desk, same
from integration.media.copying import holding_desk, show

NAME = "Tilda Marsh"
WARNING = "owner's name"


def picture(form="JPEG", tags=None, **options):
    exif, file = Image.Exif(), io.BytesIO()
    exif.update(tags or {0x010F: "A camera"})
    Image.new("RGB", (64, 48), "blue").save(file, form, exif=exif.tobytes(), **options)
    return file.getvalue()


def with_segment(marker, data):
    plain = picture()
    return plain[:2] + struct.pack(">BBH", 0xFF, marker, len(data) + 2) + data + plain[2:]


def with_xmp(text):
    return with_segment(0xE1, b"http://ns.adobe.com/xap/1.0/\0" + text.encode())


def with_iptc(number):
    fields = b"\x1c\x02\0\0\x02\0\x04" + struct.pack(">BBBH", 28, 2, number, 5) + b"Tilda"
    return with_segment(0xED, b"Photoshop 3.0\08BIM\4\4\0\0" + struct.pack(">I", 17) + fields)


def with_png_text():
    texts = PngImagePlugin.PngInfo()
    texts.add_text("Author", NAME)
    return picture("PNG", pnginfo=texts)


def names_are_found_and_empty_fields_are_not(folder, _):
    desk = holding_desk(folder)
    creator = "<dc:creator>\n <rdf:Seq><rdf:li>{}</rdf:li></rdf:Seq></dc:creator>".format
    named = [picture(tags={0x013B: NAME}), picture(tags={0x013B: "Li"}),
             picture(tags={0x8769: {0xA430: NAME}}), picture("PNG", {0x8298: NAME}),
             with_xmp(creator(NAME)), with_xmp(f'<a aux:OwnerName="{NAME}"/>'),
             with_iptc(80), with_png_text()]
    plain = [picture(), picture(tags={0x013B: " " * 30, 0x8769: {0xA430: ""}}),
             with_xmp(creator("")), with_xmp('<a aux:OwnerName=""/><dc:creator/>'), with_iptc(90)]
    for index, data in enumerate(named + plain):
        original = desk.run("capture", desk.write(f"{index}.img", data))
        said = show(desk, original, "--show", "picture")[3]
        same((index, WARNING in said), (index, data in named))


def a_copy_without_the_name_is_not_warned_of(folder, _):
    desk = holding_desk(folder)
    data = picture(tags={0x013B: NAME, 0x8825: {1: "N", 2: (12.0, 34.0, 56.0)}})
    original = desk.run("capture", desk.write("photo.jpg", data))
    _, _, file, said = show(desk, original, "--show", "picture")
    check(WARNING not in said and NAME.encode() not in file.read_bytes(), said)
    check(WARNING in show(desk, original)[3], "no warning")


def a_public_or_released_photo_is_warned_of(folder, _):
    desk = new_desk(folder)
    original = desk.run("capture", desk.write("photo.jpg", picture(tags={0x013B: NAME})))
    check("partners can already get it" in show(desk, original)[3], "no warning")
    desk.run("room", "release", original)
    check(WARNING in " ".join(desk.said.split()), desk.said)


def a_black_out_names_a_photo_with_an_owner(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim(f"{NAME} is wrong.")
    named, plain = (desk.run("capture", desk.write(f"{index}.jpg", picture(tags=tags)))
                    for index, tags in enumerate([{0x013B: NAME}, None]))
    for photo in named, plain:
        desk.run("source", "add", claim, "--stance", "refutes", "--capture", photo)
    stays = desk.json("blackout", claim, "--words", NAME, "--dry-run")["stays"]
    same([each["id"] for each in stays if each["reason"] == "owner"], [named])
    check(WARNING in " ".join(desk.run("blackout", claim, "--words", NAME, "--dry-run").split()), "not named")


main([
    a_black_out_names_a_photo_with_an_owner,
    names_are_found_and_empty_fields_are_not,
    a_copy_without_the_name_is_not_warned_of,
    a_public_or_released_photo_is_warned_of,
])
