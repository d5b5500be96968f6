# SPDX-License-Identifier: Apache-2.0
"""Video and sound for the tests, and what they share."""

import functools
import hashlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

from PIL import Image

MIB = 1 << 20
LARGE = 65 * MIB

if shutil.which("ffmpeg") is None:
    print("Skipped: install the package ffmpeg.")
    sys.exit(77)


@functools.cache
def recorded():
    """Two seconds in each of several formats, by their extensions."""
    outputs = {"mp4": ["-movflags", "+faststart"], "mov": [], "mkv": [],
               "webm": ["-deadline", "realtime"], "ogg": ["-vn"], "wav": [],
               "mp3": [], "flac": [], "m4a": ["-vn"],
               "rf64": ["-f", "wav", "-rf64", "always"], "m2v": ["-r", "25"]}
    command = ["ffmpeg", "-v", "error", "-f", "lavfi", "-i",
               "testsrc=d=2:s=64x48:r=5", "-f", "lavfi", "-i", "sine=d=2"]
    for ending, options in outputs.items():
        command += [*options, f"film.{ending}"]
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(command, cwd=folder, check=True)
        return {path.suffix[1:]: path.read_bytes()
                for path in pathlib.Path(folder).iterdir()}


def write(folder, name, data):
    path = pathlib.Path(folder, name)
    path.write_bytes(data)
    return str(path)


def film(folder, name, size, box=b"free"):
    """An MP4 file, padded to a size. It takes no room on the disk."""
    data = recorded()["mp4"]
    padding = (size - len(data)).to_bytes(4, "big") + box + name.encode()
    path = write(folder, name, data + padding)
    os.truncate(path, size)
    return path


def photo_with_position(folder):
    exif = Image.Exif()
    exif[0x8825] = {1: "N", 2: (12.0, 34.0, 56.0)}
    path = pathlib.Path(folder, "photo.jpg")
    Image.new("RGB", (64, 48), "blue").save(path, exif=exif.tobytes())
    return str(path)


def hash_of(path):
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def cite(ledger, path):
    """Saves a file for a claim; returns the capture and the claim."""
    capture = ledger.run("capture", path)
    return capture, ledger.run("claim", "add", "--text",
                               "It shows a flood.", "--capture", capture)


def configure(ledger, *lines):
    return ledger.configure("[node]", "log = debug", *lines)
