# SPDX-License-Identifier: Apache-2.0
"""Wherever a photo has its owner's name, partners don't get it."""

import io
import struct

from PIL import Image, PngImagePlugin

from driver import check, main, new_desk, same
from integration.media.copying import show
from integration.threads.chats import partner_gets

NAME = "Tilda Marsh"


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


def with_iptc():
    fields = b"\x1c\x02\0\0\x02\0\x04" + struct.pack(">BBBH", 28, 2, 80, 5) + b"Tilda"
    return with_segment(0xED, b"Photoshop 3.0\08BIM\4\4\0\0" + struct.pack(">I", 17) + fields)


def with_png_text(key, is_packed):
    texts = PngImagePlugin.PngInfo()
    texts.add_text(key, NAME, zip=is_packed)
    return picture("PNG", pnginfo=texts)


def a_copy_has_only_pixels(folder, _):
    desk = new_desk(folder).keep_files()
    photos = [picture(tags={0x013B: NAME}), picture(tags={0x8769: {0xA430: NAME, 0x927C: NAME.encode()}}),
              picture("PNG", {0x8298: NAME}), picture("WEBP", {0x013B: NAME}), picture(comment=NAME),
              picture() + NAME.encode(), with_xmp(f'<a aux:OwnerName="{NAME}"/>'), with_iptc(),
              with_png_text("Author", False), with_png_text("Raw profile type exif", True)]
    for index, data in enumerate(photos):
        original = desk.run("capture", desk.write(f"{index}.img", data))
        for options in (), ("--show", "picture"):
            with Image.open(show(desk, original, *options)[2]) as copy:
                same((index, copy.size, dict(copy.getexif())), (index, (64, 48), {}))
        check(desk.state(original)["is_waiting"], f"photo {index} is public")
    same(partner_gets(desk, "Tilda", "Raw profile"), [])


def nothing_leaves_of_a_damaged_photo(folder, _):
    desk = new_desk(folder).keep_files()
    cut = desk.write("cut.jpg", picture(tags={0x013B: NAME})[:-40])
    check("nothing of it goes out" in show(desk, cut)[3], "the member is not told")
    desk.refuses("no picture can be made", "claim", "add", "--text", "So.", "--capture", cut,
                 "--show", "picture", code=3)
    same(partner_gets(desk, "Tilda"), [])


main([a_copy_has_only_pixels, nothing_leaves_of_a_damaged_photo])
