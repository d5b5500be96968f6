# SPDX-License-Identifier: Apache-2.0
"""Pictures that are drawn for readers. The argument is the program draw_picture."""
import io
import pathlib
import struct
import subprocess
import sys
import tempfile
import unittest

from PIL import Image, ImageChops, ImageOps, ImageStat

PROGRAM = sys.argv.pop()
FALSE, TRUE = (0xa8, 0x28, 0x1f), (0x1b, 0x6b, 0x3e)


def quarters(size=(160, 96)):
    """A picture that looks different in each orientation."""
    picture = Image.new("RGB", (2, 2))
    picture.putdata([(220, 40, 40), (40, 200, 40), (40, 40, 220), (230, 230, 40)])
    return picture.resize(size, Image.NEAREST)


def encode(picture, form, orientation=None):
    out, exif = io.BytesIO(), Image.Exif()
    exif[0x010f], exif[0x0112] = "Secret camera", orientation
    picture.save(out, form, **({"exif": exif.tobytes()} if orientation else {}))
    return out.getvalue()


def heif(data, ending, *options):
    with tempfile.TemporaryDirectory() as folder:
        source, target = (pathlib.Path(folder, name) for name in ("in" + ending, "out"))
        source.write_bytes(data)
        subprocess.run(["heif-enc", *options, "-o", target, source], check=True,
                       capture_output=True)
        return target.read_bytes()


def box(name, *parts):
    return struct.pack(">I4s", 8 + sum(map(len, parts)), name) + b"".join(parts)


def with_gain_map(data):
    """Rebuilds a HEIC file so that EXIF data (item 3) describe both the photo
    and its HDR version (item 2), as since iOS 18."""
    def whole(name):
        at = data.index(name) - 4
        return data[at:at + int.from_bytes(data[at:at + 4], "big")]

    items = {b"hvc1": whole(b"mdat")[8:], b"tmap": bytes(8), b"Exif": bytes(8)}
    infos, extents, offset = b"", b"", 0
    for number, (kind, content) in enumerate(items.items(), 1):
        infos += box(b"infe", struct.pack(">B3xH2x4sx", 2, number, kind))
        extents += struct.pack(">4H2I", number, 1, 0, 1, offset, len(content))
        offset += len(content)
    return box(b"ftyp", b"heic\0\0\0\0mif1heictmap") + box(
        b"meta", bytes(4), whole(b"hdlr"), whole(b"pitm"), whole(b"iprp"),
        box(b"iinf", struct.pack(">IH", 0, 3), infos),
        box(b"iloc", struct.pack(">B3xBxH", 1, 0x44, 3), extents),
        box(b"iref", bytes(4), box(b"cdsc", struct.pack(">4H", 3, 2, 1, 2))),
        box(b"idat", *items.values()))


def run(data, *words):
    return subprocess.run([PROGRAM, "/dev/stdin", *words], input=data, check=False,
                          capture_output=True)


def draw(data, side=0, words="", by="", sign="false"):
    done = run(data, str(side), words, by, sign)
    assert done.returncode == 0 and b"Secret" not in done.stdout, done.stderr
    return Image.open(io.BytesIO(done.stdout))


def card(logo=b"", words="False", sign="false", name="Harbor"):
    done = run(logo, "card", words, "Harbor Desk", sign, name, "0b5cad")
    assert done.returncode == 0 and len(done.stdout) < 40_000, done.stderr
    return Image.open(io.BytesIO(done.stdout)).convert("RGB")


def distance(one, other):
    assert one.size == other.size, (one.size, other.size)
    return max(ImageStat.Stat(ImageChops.difference(one, other)).mean)


def share(picture, colour):
    """The part of a picture that has about this colour."""
    pixels = list(picture.resize((80, 80), Image.NEAREST).getdata())
    return sum(max(abs(a - b) for a, b in zip(pixel, colour)) < 45
               for pixel in pixels) / len(pixels)


class Redrawing(unittest.TestCase):
    def test_every_orientation_comes_out_upright(self):
        cases = [("JPEG", number) for number in range(1, 9)] + [("PNG", 6), ("WEBP", 7)]
        for form, number in cases:
            data = encode(quarters(), form, number)
            upright = ImageOps.exif_transpose(Image.open(io.BytesIO(data)))
            self.assertLess(distance(draw(data), upright), 8, (form, number))

    def test_heic_and_avif_are_read_and_turned(self):
        for options in [(), ("--avif",)]:
            data = heif(encode(quarters(), "PNG"), ".png", *options)
            self.assertLess(distance(draw(data), quarters()), 16, options)
            # heif-enc can't turn, so a rotation takes the place of the bit depths.
            turned = data.replace(b"pixi\0", b"irot\1")
            self.assertLess(distance(draw(turned), quarters().rotate(90, expand=True)), 16)

    def test_an_iphones_hdr_photo_is_read(self):
        photo = quarters((128, 128))
        data = with_gain_map(heif(encode(photo, "PNG"), ".png"))
        self.assertLess(distance(draw(data), photo), 16)
        damaged = data.replace(b"pitm", b"none")
        self.assertRegex(run(damaged, "0", "", "", "").stderr, b"libheif says: .*pitm")

    def test_what_is_transparent_lies_on_white(self):
        clear = Image.new("RGBA", (64, 64), (0, 0, 0, 0))
        for data in (encode(clear, "PNG"), encode(clear, "GIF"),
                     heif(encode(clear, "PNG"), ".png")):
            self.assertEqual(share(draw(data), (255, 255, 255)), 1)

    def test_a_large_picture_is_reduced(self):
        drawn = draw(encode(quarters((1000, 600)), "PNG"), side=160)
        self.assertLess(distance(drawn, quarters()), 8)
        self.assertEqual(draw(encode(Image.new("L", (1, 30000)), "PNG")).size, (1, 1600))

    def test_bad_files_are_refused_with_a_reason(self):
        jpeg = encode(quarters(), "JPEG")
        at = jpeg.index(b"\xff\xc0") + 5
        whole = [encode(quarters(), form) for form in ("JPEG", "PNG", "GIF", "WEBP")]
        cases = [(data[:-20], b"TRUNCATED") for data in whole + [heif(jpeg, ".jpg")]]
        cases += [(b"", b"MALFORMED"), (b"<svg onload='x'/>", b"MALFORMED"),
                  (b"\xff\xd8\xff\xd9", b"MALFORMED"),
                  (b"\0\0\0\x10ftypheic\0\0\0\0", b"MALFORMED"),
                  (jpeg[:at] + struct.pack(">HH", 20000, 20000) + jpeg[at + 4:], b"LIMIT")]
        for data, reason in cases:
            self.assertIn(reason, run(data, "0", "", "", "").stderr, data[:16])


class Findings(unittest.TestCase):
    def test_the_band_runs_from_side_to_side_and_leaves_most(self):
        for size in [(800, 800), (3000, 400), (400, 3000), (8, 6)]:
            drawn = draw(encode(Image.new("L", size, 128), "PNG"), words="False", by="Desk")
            width, height = drawn.size
            self.assertTrue(width >= 400 and height >= 300, size)
            for left in (0, width - 20):
                self.assertGreater(share(drawn.crop((left, 0, left + 20, height)), FALSE), .02)
            self.assertLess(share(drawn, FALSE), .2, size)
            self.assertLess(share(drawn.crop((0, 0, width, height * 4 // 5)), FALSE), .01, size)

    def test_no_corner_is_bare(self):
        grey = Image.new("RGB", (900, 900), (128, 128, 128))
        drawn = draw(encode(grey, "PNG"), words="False")
        for box in [(x, y, x + 300, y + 300) for x in (0, 600) for y in (0, 600)]:
            self.assertGreater(distance(drawn.crop(box), grey.crop(box)), .5, box)

    def test_any_text_is_drawn_as_text(self):
        data = encode(quarters(), "PNG")
        self.assertGreater(distance(draw(data, words="<b>X</b>"), draw(data, words="X")), 1)
        for words in ("ü" * 2000, b"\xff\n\x01", " ", "مضلل", "भ्रामक"):
            draw(data, words=words, by=words)

    def test_a_card_has_the_finding_the_logo_and_the_colour(self):
        plain, true = card(), card(words="True", sign="true")
        self.assertEqual(plain.size, (1200, 630))
        self.assertEqual(share(plain.crop((0, 0, 1200, 10)), (0x0b, 0x5c, 0xad)), 1)
        self.assertTrue(share(plain, FALSE) > .01 > share(true, FALSE))
        self.assertGreater(share(true, TRUE), .01)
        self.assertGreater(share(card(encode(quarters(), "PNG")), (40, 40, 220)), .002)
        self.assertEqual(distance(card(encode(quarters(), "PNG")[:50]), plain), 0)

    def test_an_arabic_card_begins_at_the_right(self):
        arabic = card(words="خطأ", name="الميناء")
        self.assertEqual(share(arabic.crop((0, 220, 600, 630)), FALSE), 0)


unittest.main()
