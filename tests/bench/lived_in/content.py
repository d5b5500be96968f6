# SPDX-License-Identifier: Apache-2.0
"""Made-up sentences, pages, PDFs and sheets."""

import csv
import itertools
import pathlib
import random
import time

SYLLABLES = [a + b for a in "bdfgklmnprstv" for b in "aeiou"]
COMMON = "the of and to in that is for on with was has by from council harbour tax school bridge"
DAY_S = 86400


def name_of(number: int) -> str:
    """A person whom only the check with this number mentions."""
    middle = "".join(SYLLABLES[number // len(SYLLABLES) ** k % len(SYLLABLES)] for k in range(3))
    return f"Orla {middle.capitalize()}wick"


def day_of(time_s: float) -> str:
    return time.strftime("%F", time.gmtime(time_s))


class Content:
    """Words are as unevenly common as in a real language."""

    def __init__(self, seed: int) -> None:
        self.dice = random.Random(seed)
        self.words = COMMON.split() + [
            "".join(self.dice.choices(SYLLABLES, k=self.dice.randint(2, 4))) for _ in range(20000)]
        self.weights = list(itertools.accumulate(1 / (n + 2) for n in range(len(self.words))))
        self.stock = [self.sentence(18) for _ in range(6000)]
        self.menu = "".join(
            f'<li class="nav-item nav-item--{n}"><a href="/section/{word}" data-track="nav:{word}">'
            f"{word}</a></li>" for n, word in enumerate(self.words[100:160]))
        self.script = "".join(f'function f{n}(a,b){{return a&&b?window.cfg["{word}"]+{n}:null}};'
                              for n, word in enumerate(self.words[:3000]))

    def sentence(self, length: int = 14) -> str:
        words = self.dice.choices(self.words, cum_weights=self.weights, k=length)
        return " ".join(words).capitalize() + "."

    def paragraph(self, sentences: int) -> str:
        return " ".join(self.dice.choices(self.stock, k=sentences))

    def quote(self) -> str:
        return f"Entry {self.dice.randrange(10 ** 7)} says {self.sentence(6).lower()}"

    def page(self, quotes: list[str], size: int) -> bytes:
        """A news page: mostly scripts and menus, with an article of about 500 words."""
        lines = self.dice.choices(self.stock, k=28) + quotes
        self.dice.shuffle(lines)
        article = "".join(f"<p>{' '.join(lines[n:n + 3])}</p>\n" for n in range(0, len(lines), 3))
        menus = f"<nav><ul>{self.menu}</ul></nav>" * max(1, size // 20000)
        script = self.script[:max(0, size - len(article) - len(menus))]
        return ('<!doctype html><html lang="en"><head><meta charset="utf-8">'
                f"<title>{self.sentence(6)}</title><script>{script}</script></head>"
                f"<body>{menus}<article>{article}</article></body></html>").encode()

    def pdf(self, quote: str, pages: int = 12) -> bytes:
        kids = " ".join(f"{4 + 2 * n} 0 R" for n in range(pages))
        objects = ["<</Type/Catalog/Pages 2 0 R>>", f"<</Type/Pages/Count {pages}/Kids[{kids}]>>",
                   "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"]
        for n in range(pages):
            lines = [each[:95] for each in self.dice.choices(self.stock, k=40)]
            if n == 3:
                lines[20] = quote
            text = "BT /F1 9 Tf 50 780 Td 13 TL " + " ".join(f"({line}) '" for line in lines) + " ET"
            objects += ["<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]"
                        f"/Resources<</Font<</F1 3 0 R>>>>/Contents {5 + 2 * n} 0 R>>",
                        f"<</Length {len(text)}>>\nstream\n{text}\nendstream"]
        file, table = "%PDF-1.4\n", ""
        for n, each in enumerate(objects, 1):
            table += f"{len(file):010} 00000 n \n"
            file += f"{n} 0 obj\n{each}\nendobj\n"
        return (f"{file}xref\n0 {len(objects) + 1}\n0000000000 65535 f \n{table}trailer\n"
                f"<</Size {len(objects) + 1}/Root 1 0 R>>\nstartxref\n{len(file)}\n%%EOF\n").encode()

    def write_sheet(self, path: pathlib.Path, site: str, count: int, *texts: str) -> None:
        """An archive with so many new claims, and then these."""
        claims = [*(self.sentence(16) for _ in range(count)), *texts]
        with path.open("w", newline="", encoding="utf-8") as file:
            rows = csv.writer(file)
            rows.writerow("claim rating url published speaker rationale sources topics language".split())
            rows.writerows(
                [text, self.dice.choice(["False", "False", "Misleading", "True"]),
                 f"https://{site}/a/{n}", day_of(1.5e9 + n * 9000), f"Speaker {n % 500}",
                 self.paragraph(5), f"https://a.example/{site}/{n}", f"topic{n % 12}", "en"]
                for n, text in enumerate(claims))
