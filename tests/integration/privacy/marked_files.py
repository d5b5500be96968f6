# SPDX-License-Identifier: Apache-2.0
"""Writes a file of each kind into a folder. Each has a marker in its metadata,
and those named quoted-* have one beside the words to quote, too."""

import json
import pathlib
import subprocess
import sys

from PIL import Image, PngImagePlugin

from conformance.reading.small_pdf import pdf
from integration.threads.chats import QUOTE, zipped
from integration.threads.samples import discourse

MARKER = "Zqmarker"
BESIDE = f"Off the record, {MARKER} told me."
PAGE = (f'<!doctype html><title>{MARKER}</title><meta name="author" content="{MARKER}">'
        f"<!-- token={MARKER} --><p>{QUOTE} {BESIDE}")


def forum():
    topic = discourse([1, 2], total=2)
    topic["title"] = MARKER
    topic["post_stream"]["posts"][0].update(cooked=f"<p>{BESIDE}</p>", username=MARKER)
    topic["post_stream"]["posts"][1].update(cooked=f"<p>{QUOTE} {BESIDE}</p>")
    return json.dumps(topic)


def web_archive():
    answer = f"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nX-User: {MARKER}\r\n\r\n{PAGE}"
    return ("WARC/1.1\r\nWARC-Type: response\r\nWARC-Record-ID: <urn:uuid:1>\r\n"
            "WARC-Date: 2026-03-28T10:00:00Z\r\nWARC-Target-URI: https://a.example/ferry\r\n"
            "Content-Type: application/http;msgtype=response\r\n"
            f"Content-Length: {len(answer)}\r\n\r\n{answer}\r\n\r\n")


def write_documents(folder):
    files = {
        "quoted-notes.txt": f"{QUOTE} {BESIDE}\n",
        "quoted-page.html": PAGE,
        "quoted-mail.eml": f"From: {MARKER}@a.example\nSubject: {MARKER}\nMIME-Version: 1.0\n"
                           f"Content-Type: text/plain\n\n{QUOTE} {BESIDE}\n",
        "quoted-report.pdf": pdf(f"{QUOTE} {BESIDE}", trailer="/Info 5 0 R", more=[f"<</Author({MARKER})>>"]),
        "quoted-chat.txt": f"27/03/2026, 21:20 - {MARKER}: {QUOTE} {BESIDE}\n27/03/2026, 21:21 - Cy: {BESIDE}\n",
        "quoted-chat.zip": zipped("_chat.txt", f"27/03/2026, 21:20 - {MARKER}: {QUOTE}\n"
                                               f"27/03/2026, 21:21 - Cy: {BESIDE}\n"),
        "quoted-forum.json": forum(),
        "quoted-subtitles.vtt": f"WEBVTT\n\nNOTE {MARKER}\n\n00:01.000 --> 00:02.000\n{QUOTE} {BESIDE}\n",
        "quoted-crawl.warc": web_archive(),
        "scan.pdf": pdf(trailer="/Info 5 0 R", more=[f"<</Author({MARKER})>>"]),
        "letter.docx": zipped("word/document.xml", BESIDE),
        "drawing.svg": f'<svg xmlns="http://www.w3.org/2000/svg"><!-- {MARKER} --></svg>'}
    for name, data in files.items():
        (folder / name).write_bytes(data.encode() if isinstance(data, str) else data)


def write_media(folder):
    exif, texts = Image.Exif(), PngImagePlugin.PngInfo()
    exif.update({0x013B: MARKER, 0x8825: {1: "N", 2: (12.0, 34.0, 56.0), 0x1C: MARKER.encode()}})
    texts.add_text("Author", MARKER)
    for name, colour, more in (("photo.jpg", "blue", {"comment": MARKER}), ("photo.webp", "red", {}),
                               ("screenshot.png", "green", {"pnginfo": texts})):
        Image.new("RGB", (64, 48), colour).save(folder / name, exif=exif.tobytes(), **more)
    for name, source in ("film.mp4", "testsrc=d=2:s=64x48:r=5"), ("voice.mp3", "sine=d=2"):
        subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", source, "-pix_fmt", "yuv420p",
                        "-metadata", f"title={MARKER}", folder / name], check=True)


for write in write_documents, write_media:
    write(pathlib.Path(sys.argv[1]))
