# SPDX-License-Identifier: Apache-2.0
"""A check's still and its link preview come and go with it, and have today's
finding."""

import functools
import io
import re
import subprocess

from PIL import Image

from stories.runner.area import expect

# Of room.css.
COLOURS = {"true": (0x1B, 0x6B, 0x3E), "false": (0xA8, 0x28, 0x1F),
           "differ": (0x75, 0x58, 0x00), "open": (0x55, 0x59, 0x5F)}


@functools.cache
def plain_video():
    return subprocess.run(
        ["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "color=white:64x48:d=2:r=1",
         "-movflags", "frag_keyframe+empty_moov", "-f", "mp4", "-"],
        check=True, capture_output=True).stdout


def make_video(marker):
    """Other bytes for each check, since hiding goes by them."""
    return plain_video() + (8 + len(marker)).to_bytes(4, "big") + b"free" + marker.encode()


def sign_in(picture):
    """The finding whose colour covers the most."""
    image = Image.open(io.BytesIO(picture)).convert("RGB").resize((120, 120), Image.NEAREST)
    counts = image.getcolors(120 * 120)
    return max(COLOURS, key=lambda sign: sum(
        count for count, colour in counts
        if all(abs(a - b) < 16 for a, b in zip(colour, COLOURS[sign]))))


def check_wording(world, site, check, wording):
    is_there = check.may_show(wording)
    if not check.is_whole() and (is_there or check.may_show(check.current())):
        return  # check_previews() holds these against their pages.
    folder = site / "claim" / (check.current() if is_there else wording).id
    files = [("preview-*.png", "preview-0.png")]
    if check.video:
        files.append((f"evidence/{check.video}-1.jpg",) * 2)
    for pattern, name in files:
        served = world.server.fetch(f"claim/{wording.id}/{name}")
        found = [path.read_bytes() for path in folder.glob(pattern)]
        found += [served] * served.startswith((b"\x89PNG", b"\xff\xd8"))
        expect(len(found) == 2 * is_there, "a picture is missing or stays", name, len(found))
        if is_there:
            page = (folder / "index.html").read_text(encoding="utf-8")
            sign = re.search(r'<h1.*?class="finding (\w+)', page)[1]
            expect({sign_in(each) for each in found} == {sign},
                   "a picture has another finding", name, sign)


def check_previews(site):
    """Each picture belongs to a claim's page, and to that page's finding."""
    findings = {}
    for folder in site.glob("claim/*"):
        page = folder / "index.html"
        text = page.read_text(encoding="utf-8") if page.exists() else ""
        if text and f'data-claim="{folder.name}"' not in text:
            text = ""  # An old address has the page of the current wording.
        named = re.findall(r'og:image" content="[^"]*/claim/\w+/(.*?)"', text)
        expect(named == [file.name for file in folder.glob("preview-*")],
               "a preview picture is left over or missing", folder, named)
        expect(bool(named) == bool(re.search(r'<h1.*?class="claim".*?</h1>', text)),
               "a preview picture does not go with its claim", folder)
        for name in named:
            finding = re.search(r'og:title" content="(.*?) – ', text)[1].removesuffix(" (Harbor)")
            picture = (folder / name).read_bytes()
            expect(findings.setdefault(picture, finding) == finding,
                   "a preview picture has another finding", folder, finding)


def check_pictures(world, model, site):
    check_previews(site)
    for check in model.checks:
        for wording in check.wordings:
            check_wording(world, site, check, wording)
