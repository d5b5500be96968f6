# SPDX-License-Identifier: Apache-2.0
"""Checks go out as their readers expect, and come back the same. With --real,
those of real desks."""

import json
import sys

from newsroom import Newsroom, new, row, same, sheet
import real_data

SCALE = {"true": 5, "mostly-true": 4, "mixed": 3, "mostly-false": 2, "false": 1,
         "misleading": None, "unproven": None, "satire": None, "outdated": None}


def moves(desk, name, *words):
    """Exports to a new team, which then has the same checks."""
    other = Newsroom(desk.folder, name)
    rows = desk.rows()
    text = desk.run("export", *words) + "\n"
    other.takes(text, "--own", new=len(rows))
    same(other.rows(), [dict(cells, desk=name) if cells["desk"] == "harbor"
                        else cells for cells in rows])
    desk.takes(text, "--own", name="back", unchanged=len(rows))


def a_feed_has_their_scale_and_our_words(folder, _):
    desk = Newsroom(folder)
    desk.run("team", "profile", "--word", "false=Humbug")
    words = [name.replace("-", " ") for name in SCALE] + ["Humbug"]
    desk.takes(sheet(row(n, Rating=word) for n, word in enumerate(words)),
               new=10)
    reviews = [element["item"][0] for element in json.loads(
        desk.run("export", "--feed", "harbor"))["dataFeedElement"]]
    same([review["reviewRating"].get("ratingValue") for review in reviews],
         [*SCALE.values(), 1])
    same(reviews[-1], {
        "@context": "https://schema.org", "@type": "ClaimReview",
        "url": "https://harbor.example/9", "datePublished": "2019-06-22",
        "author": {"@type": "Organization", "name": "harbor",
                   "url": "https://www.harbor.example/"},
        "claimReviewed": "Ferry 9 is free of charge.",
        "itemReviewed": {"@type": "Claim",
                         "author": {"@type": "Person", "name": "Zoë Marsh"}},
        "reviewRating": {"@type": "Rating", "alternateName": "Humbug",
                         "ratingValue": 1, "bestRating": 5, "worstRating": 1,
                         "identifier": "assay:false"},
        "reviewBody": "Only on Sundays.",
        "citation": [{"@type": "CreativeWork", "url": "https://port.example/9"}],
    })
    moves(desk, "other", "--feed", "harbor")


def a_check_made_by_hand_goes_out_whole(folder, _):
    desk = Newsroom(folder)
    claim = desk.run("claim", "add", "--text", "'-5 \"degrees\"", "--topic",
                     "ice, snow", "--said", "2019-06-20T08:00:00Z", "--lang",
                     "en", "--url", "https://a.example/x;y")
    sources = [desk.run("source", "add", claim, "--stance", stance, "--url",
                        f"https://{stance}.example/", "--note", "One.\n\n Two.")
               for stance in ("refutes", "supports")]
    verdict = desk.run("verdict", "add", claim, "--rating", "mostly-false",
                       "--rationale", "n/a", "--cite", sources[0])
    moves(desk, "other", "--csv")
    desk.refuses("--url", "ann", "export", "--claimreview", verdict)
    markup = json.loads(desk.run("export", "--claimreview", verdict, "--url",
                                 "harbor.example/ice"))
    same((markup["url"], markup["reviewRating"]["alternateName"]),
         ("https://harbor.example/ice", "Mostly false"))
    desk.refuses("doesn't go with", "ann", "export", "--csv", "--unpublished")
    desk.run("retract", claim, "--reason", "Twice.")
    desk.refuses("withdrawn", "ann", "export", "--claimreview", verdict)


def real_archives_go_in_and_out(folder, _):
    desk = Newsroom(folder)
    for name, words, fates in [
        ("afpfactcheck.csv", ["--own"], {"new": 49, "repeated": 5}),
        ("fatabyyano.csv", ["--own"], {"new": 32}),
        ("vishvasnews.csv", [], {"new": 103, "repeated": 19}),
        ("google-fact-check-api.json", [], {"new": 10}),
    ]:
        file = real_data.path(f"claimreview/{name}")
        desk.takes(file.read_bytes(), *words, **fates)
    same(desk.column("speaker").count("fatabyyano"), 0)
    moves(desk, "other", "--csv")


if __name__ == "__main__":
    new.main([real_archives_go_in_and_out] if "--real" in sys.argv else [
        a_feed_has_their_scale_and_our_words,
        a_check_made_by_hand_goes_out_whole,
    ])
