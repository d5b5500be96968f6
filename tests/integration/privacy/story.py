# SPDX-License-Identifier: Apache-2.0
"""One private person is in every field, address and kind of file of a check. After the black-out,
each place that a reader or a partner gets is clean, or was named in the preview, and the other
evidence is still there."""

import html
import io
import json
import re
import sys
import zipfile
from pathlib import Path

from PIL import Image, ImageDraw

from driver import check, files_with, main, same, until
from driver.ledger import read_files

sys.path += [str(Path(__file__).parent.parent / name) for name in ("parting", "quoting")]
from newsroom import Newsroom  # noqa: E402
from pages import pdf_of  # noqa: E402

NAME = "Tília Quorbel"
ANY_FORM = re.compile(rb"quorbel", re.IGNORECASE)
ARTICLE = "https://harbor.example/checks/tilia-quorbel"


def picture(words, colour):
    image, out = Image.new("RGB", (400, 120), colour), io.BytesIO()
    ImageDraw.Draw(image).text((10, 50), words, fill="black")
    image.save(out, "PNG")
    return out.getvalue()


def office_file():
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr("word/document.xml", f"<w:t>{NAME} has signed.</w:t>")
    return out.getvalue()


OFFICE_FILE = office_file()
FILES = {
    "page.html": (f"<meta charset=utf-8><title>On {NAME}</title><p>{NAME} saw it. The pier stands.",
                  "The pier stands."),
    "link.html": ("<p>The tide was low. <a href='https://social.example/TiliaQuorbel7'>More</a>",
                  "The tide was low."),
    "struck.html": (f"<meta charset=utf-8><p><s>{NAME}</s><sup>1</sup> A guard locked the gate.",
                    "A guard locked the gate."),
    "letter.txt": (f"Dear {NAME.upper()}, the rails are new.", "the rails are new."),
    "mail.eml": ("From: a@mail.example\nContent-Type: text/plain; charset=utf-8\n"
                 "Content-Transfer-Encoding: quoted-printable\n\nT=C3=ADlia Quorbel: no crack.\n",
                 "no crack."),
    "report.pdf": (pdf_of([(72, 700, "Tilia Quorbel wrote: The piles are sound.")]),
                   "The piles are sound."),
    "shot.png": (picture(NAME, "white"), None),
    "minutes.docx": (OFFICE_FILE, None)}


def plant(desk):
    """Returns the claim, and the captures by the names of their files."""
    said = f"{NAME} says that the pier has fallen."
    chat = desk.ledger.write("chat.txt", f"27/03/2026 21:20 - Ana: Hi\n27/03/2026 21:21 - Rui: {said}\n")
    claim = desk.by_root("claim", "add", "--text", said, "--capture", chat, "--quote", said,
                         "--url", "https://social.example/tilia.quorbel/posts/1", "--speaker", NAME,
                         "--topic", "tiliaquorbel", "--topic", "piers")
    captures = {}
    for name, (content, quote) in FILES.items():
        captures[name] = desk.by_root("capture", desk.ledger.write(name, content), "--yes",
                                      "--url", f"https://files.example/{name}").split()[0]
        desk.by_root("source", "add", claim, "--stance", "refutes", "--capture", captures[name],
                     *(["--quote", quote] if quote else []))
    photo = desk.by_root("capture", desk.ledger.write("pier.png", picture("", "blue")), "--yes",
                         "--title", f"The pier, by {NAME}", "--author", NAME,
                         "--url", "https://photos.example/T%C3%ADlia%20Quorbel/pier")
    desk.by_root("source", "add", claim, "--stance", "refutes", "--capture", photo, "--show", "picture")
    desk.by_root("source", "add", claim, "--stance", "context", "--title", f"About {NAME}",
                 "--url", "https://people.example/quorbel_tilia", "--note", f"It is {NAME}s page.")
    desk.by_root("verdict", "add", claim, "--rating", "false", "--headline", f"{NAME} is wrong",
                 "--rationale", f"**{NAME}** erred. See #FindTiliaQuorbel.", "--markdown",
                 "--label", f"Not so, {NAME}", "--review-url", ARTICLE, "--cite-all", "--publish")
    return claim, captures


def black_out(desk, claim):
    """Takes each form that Assay proposes. Also returns the preview."""
    words = "blackout", claim, "--words", NAME, "--with-forms"
    return json.loads(desk.by_root("--json", *words, "--dry-run")), desk.by_root(*words, "--yes").split()[0]


def what_readers_get(room, claims):
    paths = ["/", "/feed.atom", "/api/v1/claims", "/search/?q=pier"]
    for claim in claims:
        paths += [f"/claim/{claim}/", f"/card/{claim}/", f"/api/v1/claims/{claim}/chain.json",
                  f"/api/v1/claims/{claim}/proof"]
    linked = re.findall(r'(?:href|src)="(/[^"#]*)"', room.page(claims[-1]))
    return {path: room.node.get(html.unescape(path))[1] for path in paths + linked}


def pictures_on(room, claim):
    return len(re.findall(r"<img[^>]*evidence/", room.page(claim)))


def each_place_is_clean_or_was_named(folder, start):
    harbor, inland = Newsroom(folder, start, "harbor"), Newsroom(folder, start, "inland")
    inland.partner(harbor)
    claim, captures = plant(harbor)
    verdict = harbor.json("chain", claim)["verdicts"][0]["record"]["id"]
    inland.borrow(claim, verdict)
    until(lambda: all(files_with(inland.ledger.path / "captures", words)
                      for words in ("TiliaQuorbel7", "has signed", NAME.upper())), "the files")
    pictures = [until(lambda: pictures_on(room, claim), "the photo") for room in (harbor, inland)]

    effect, copy = black_out(harbor, claim)
    named = {each["id"]: each["reason"] for each in effect["stays"]}
    same([named.get(captures[name]) for name in ("shot.png", "minutes.docx")], ["unread", "unread"])
    same(named.get(verdict), "address")

    def leaks(data):
        return ANY_FORM.search(data.replace(b"checks/tilia-quorbel", b"").replace(OFFICE_FILE, b""))

    for room in (harbor, inland):
        until(lambda: "█████" in room.page(claim), "the black-out")
        same([path for path, data in what_readers_get(room, [claim, copy]).items() if leaks(data)], [])
    until(lambda: not any(leaks(data) for _, data in read_files(inland.ledger.path)),
          "the partner's disk is clean")
    for room, count in zip((harbor, inland), pictures):
        until(lambda: pictures_on(room, copy) == count, "the photo again")
    for _, quote in FILES.values():
        check(not quote or quote in harbor.page(copy), quote)


main([each_place_is_clean_or_was_named])
