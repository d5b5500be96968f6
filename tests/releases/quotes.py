# SPDX-License-Identifier: Apache-2.0
"""Quotes that a released version has signed, though their files show them otherwise."""

from driver import RELEASED, Ledger, check, main, same
from integration.quoting import pages

PAGE = ("<style>.old{text-decoration:line-through}.off{display:none}</style>"
        "<p class=old>The fine is 900 euros.<p class=off>The ferry sank."
        "<p>It held 10<sup>6</sup> <span class=off>dead</span> germs.<p>The pier is open."
        "<p>Cases grow as <math><msup><mn>2</mn><mi>n</mi></msup></math> now.")
PDF = [(60, 700, "The toll is 900 euros.", 12), "60 703.5 118 0.8 re f", (60, 660, "Ask Tom Vane.", 12)]
FLAWS = {"The fine is 900 euros.": ("differs", "strikes"),
         "10⁶ dead germs": ("differs", "shows these words differently"),
         "The ferry sank.": ("hidden", "hides"), "grow as 2n now": ("formula", "misstate"),
         "The pier is open.": (None, "in the saved"), "The toll is 900 euros.": ("covered", "strikes out")}


def they_stay_and_gain_a_mark(folder, start):
    old = Ledger(folder, "desk", RELEASED)
    old.run("init", "--name", "Harbor Desk", "--no-passphrase")
    page, pdf = pages.save(old, PAGE), pages.save_pdf(old, PDF)
    claims = {words: pages.cite(old, pdf if "toll" in words else page, words) for words in FLAWS}
    desk = Ledger(folder, "desk")
    node = start(desk, "--http", "127.0.0.1:0")
    for words, (flaw, told) in FLAWS.items():
        same([words, pages.place_of(desk, claims[words])["flaw"]], [words, flaw])
        for text in (pages.page_of(node, claims[words]), desk.run("chain", claims[words], code=(0, 1))):
            check(words in pages.flat(text) and told in pages.flat(text), text)
        desk.run("verify", desk.write("proof", node.get(f"/api/v1/claims/{claims[words]}/proof")[1]))
    waiting = desk.json("inbox", code=(0, 1))["desks"][0]["waiting"]
    same({row["claim"] for row in waiting if row["kind"] == "quote-differs"},
         {claims[words] for words, (flaw, _) in FLAWS.items() if flaw})
    claim = desk.run("blackout", claims["The toll is 900 euros."], "--words", "Tom Vane", "--yes").split()[0]
    check("toll is 900" not in pages.page_of(node, claim), "The copy has the words as standing ones.")


main([they_stay_and_gain_a_mark])
