# SPDX-License-Identifier: Apache-2.0
"""Pages with markup, a PDF with a table, and checks that quote them."""

import html
import itertools
import json
import re

LAW = ("<h1>Parking act</h1><p><strike>Section 4. The fine is 900 euros.</strike>"
       "<p>Section 4. The fine is 60 euros.<p>Wardens carry a badge."
       "<p>Towing costs <del>80</del> 20 euros. It is paid in cash."
       "<p>The samples held 10<sup>6</sup> germs. They had CO<sub>2</sub> in them."
       "<p>Doctors saw 48<sup><a href=#n>1</a></sup> patients.<p>It ends in 2030<sup>[2]</sup>."
       "<p>The lakes hold CO<sub>2</sub> as well."
       "<p><ruby>東京<rp>(</rp><rt>とうきょう</rt><rp>)</rp></ruby>は大きい。")
NUMBERS = itertools.count()
TABLE = [("LIND, ANNA", "DIRECTOR", "37,500.00"), ("ROTH, IDA", "CLERK", "21,000.00"),
         ("BERG, TOM", "INTERN", "1,260.00")]
MILLION = [(72, 700, "It held 10"), (109.1, 704, "6", 6), (115.5, 700, "cells in all.")]
PIER = [("bob", "<p><s>The ferry sank twice.</s> Sorry, wrong ship. It cost 10<sup>6</sup> euros."),
        ("bob", "<p><del>The pier is shut.</del>"), ("bob", "<p>So I was wrong that the pier is shut."),
        ("ann", "<p>The buses run on H<sub>2</sub> now.")]


def topic_of(posts):
    """A thread of Discourse, as its JSON."""
    return json.dumps({"id": 7, "title": "Pier", "slug": "pier", "post_stream": {"posts": [
        {"id": number, "username": author, "created_at": "2026-03-01T10:00:00Z", "cooked": words,
         "post_number": number, "post_type": 1, "topic_id": 7, "topic_slug": "pier"}
        for number, (author, words) in enumerate(posts, 1)]}})


def struck(text):
    return re.sub(r"\S", "\\g<0>\u0336", text)


def save(desk, body=LAW, url="https://laws.example/parking"):
    return desk.run("capture", desk.write("page.html", "<!doctype html><meta charset=utf-8>" + body),
                    "--url", url)


def drawn(piece):
    if isinstance(piece, str):
        return piece + "\n"
    x, y, words, *size = piece
    return f"BT /F {size[0] if size else 9} Tf {x} {y} Td ({words}) Tj ET\n"


def pdf_of(*pages, entries=""):
    """Each piece of a page is (x, y, words) and perhaps a size, or a PDF's own operators, in the
    order of drawing."""
    kids = " ".join(f"{3 + 2 * i} 0 R" for i in range(len(pages)))
    objects = ["<</Type/Catalog/Pages 2 0 R>>", f"<</Type/Pages/Kids[{kids}]/Count {len(pages)}>>"]
    for pieces in pages:
        drawing = "".join(map(drawn, pieces))
        objects += [f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents {len(objects) + 2} 0 R"
                    f"{entries}/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>>",
                    f"<</Length {len(drawing)}>>stream\n{drawing}endstream"]
    count = len(objects) + 1
    text, table = "%PDF-1.4\n", f"xref\n0 {count}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    return text + f"{table}trailer\n<</Size {count}/Root 1 0 R>>\nstartxref\n{len(text)}\n%%EOF\n"


def save_pdf(desk, pieces, name="pay", entries=""):
    return desk.run("capture", desk.write(f"{name}.pdf", pdf_of(pieces, entries=entries)),
                    "--url", f"https://city.example/{name}.pdf")


def rows(order=(2, 1, 0), columns=(72, 280, 480)):
    return [(columns[cell], 700 - 10 * i, row[cell]) for i, row in enumerate(TABLE) for cell in order]


def cite(desk, copy, words):
    """Publishes a check with that quote, and returns its claim. desk.said is the quote's."""
    claim = desk.add_claim(f"Rumour {next(NUMBERS)} is about parking.")
    desk.run("source", "add", claim, "--stance", "refutes", "--capture", copy, "--quote", words)
    said = desk.said
    desk.add_verdict(claim, "false", "See there.", "--cite-all", "--publish")
    desk.said = said
    return claim


def refuses(desk, copy, words):
    desk.run("claim", "add", "--text", "No.", "--capture", copy, "--quote", words, code=3)
    return desk.said


def place_of(desk, claim):
    sources = desk.json("chain", claim, code=(0, 1))["sources"]
    return next(each["place"] for each in sources if each["record"]["state"]["body"] == "held")


def flat(text):
    return " ".join(text.split())


def page_of(node, claim):
    page = node.get(f"/claim/{claim}/")[1].decode()
    return flat(html.unescape(re.sub(r"<[^>]*>", "", page)))
