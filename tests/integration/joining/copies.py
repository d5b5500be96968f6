# SPDX-License-Identifier: Apache-2.0
"""What happens to a picture on its way through the web."""
import io

from PIL import Image, ImageDraw, ImageEnhance, ImageOps


def encode(picture, form="JPEG", quality=70):
    file = io.BytesIO()
    picture.save(file, form, quality=quality)
    return file.getvalue()


def crop(picture, left, top, right, bottom):
    width, height = picture.size
    return picture.crop((width * left, height * top,
                         width * right, height * bottom))


def caption(picture):
    """A white frame, with a bar of text over the foot of the picture."""
    framed = ImageOps.expand(picture, picture.height // 8, "white")
    bar = Image.new("RGB", (120, 14))
    ImageDraw.Draw(bar).text((4, 2), "SHARE THIS TODAY!!!")
    framed.paste(bar.resize((framed.width, framed.height // 6)),
                 (0, framed.height * 3 // 4))
    return framed


COPIES = {
    "JPEG of quality 20": lambda p: encode(p, quality=20),
    "256 pixels, WebP": lambda p: encode(ImageOps.contain(p, (256, 256)), "WEBP"),
    "cropped to 80%": lambda p: encode(crop(p, .08, .02, .98, .91)),
    "cropped to 50%": lambda p: encode(crop(p, .25, .05, .9, .82)),
    "cropped to 25%": lambda p: encode(crop(p, .3, .2, .8, .7)),
    "framed, with a caption": lambda p: encode(caption(p)),
    "grey and brighter, GIF": lambda p: encode(
        ImageEnhance.Brightness(p.convert("L")).enhance(1.2), "GIF"),
    "mirrored": lambda p: encode(ImageOps.mirror(p)),
    "turned by 90 degrees": lambda p: encode(p.rotate(90, expand=True)),
}
