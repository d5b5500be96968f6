# SPDX-License-Identifier: Apache-2.0
"""Files for the examples of the guides, made without further packages."""
import random
import struct
import zlib

from driver.guide import BLOCK


def leave_out(guide, word):
    """Skips the examples with this word, which need a program that is missing."""
    print(f"skipped: the examples with {word}")
    guide.text = BLOCK.sub(lambda block: "" if word in block[0] else block[0], guide.text)


def spotted_png(side=256, cell=16):
    """A grey picture with enough detail to be found again."""
    def chunk(name, data):
        return struct.pack(">I", len(data)) + name + data + struct.pack(">I", zlib.crc32(name + data))

    shades = random.Random(1)
    rows = b"".join(
        (b"\0" + b"".join(bytes([shades.randrange(256)]) * cell for _ in range(side // cell))) * cell
        for _ in range(side // cell))
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", side, side, 8, 0, 0, 0, 0)) +
            chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b""))
