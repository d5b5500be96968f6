# SPDX-License-Identifier: Apache-2.0
"""Draws screenshots of posts, and memes."""
import textwrap

from PIL import Image, ImageDraw, ImageFont

FONTS = "/usr/share/fonts/truetype/noto/NotoSans"


def font(size, face="-Regular"):
    return ImageFont.truetype(f"{FONTS}{face}.ttf", size)


def screenshot(text, clock="12:31"):
    picture = Image.new("RGB", (720, 1280), "white")
    pen = ImageDraw.Draw(picture)
    bold = font(30, "-Bold")
    pen.ellipse((24, 170, 104, 250), "steelblue")
    pen.rounded_rectangle((560, 180, 700, 235), 27, "black")
    pen.text((580, 186), "Follow", "white", bold)
    for at, words in (((30, 12), clock), ((540, 12), "LTE 51%"), ((135, 80), "Post"),
                      ((120, 185), "Eastport News"), ((24, 1130), "Post your reply"),
                      ((24, 1210), "Home     Search     Inbox     Profile")):
        pen.text(at, words, "black", bold)
    pen.multiline_text((24, 275), textwrap.fill(text, 44), "black", font(28), spacing=12)
    pen.text((24, 470), f"{clock[3:]} Reposts   60 Quotes   1148 Likes", "#333",
             font(24))
    return picture


def meme(template, top, bottom):
    picture = template.copy()
    for y, words in ((0.1, top), (0.9, bottom)):
        ImageDraw.Draw(picture).text(
            (picture.width / 2, picture.height * y), words.upper(), "white",
            font(picture.width // 16, "-Bold"), "mm",
            stroke_width=picture.width // 200, stroke_fill="black")
    return picture
