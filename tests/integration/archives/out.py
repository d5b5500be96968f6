# SPDX-License-Identifier: Apache-2.0
"""Checks go out as their readers expect, and come back the same. With --real,
those of real desks."""

import csv
import io
import itertools
import json
import re
import sys

import openpyxl

from integration.archives.importing import (desk_with_site, exported_column,
                                            exported_rows, exported_table, newest, review, row,
                                            sheet, takes)
from driver import check, main, new_desk, real_data, same
from integration.publishing.drafts import refuses_key

SCALE = {"true": 5, "mostly-true": 4, "mixed": 3, "mostly-false": 2, "false": 1,
         "misleading": None, "unproven": None, "satire": None, "outdated": None}
GUARD = "\u2060\u200b"


def moves(desk, name, *words):
    """Exports to a new team, which then has the same checks."""
    other = desk_with_site(desk.folder, name)
    rows = exported_rows(desk)
    desk.run("export", *words, "-o", str(desk.folder / "out"))
    text = (desk.folder / "out").read_bytes()
    takes(other, text, "--own", new=len(rows))
    same(exported_rows(other), [dict(cells, desk=name) if cells["desk"] == "harbor"
                                else cells for cells in rows])
    takes(desk, text, "--own", name="back", unchanged=len(rows))


def rows_lead_to_their_check_its_citations_and_its_versions(folder, _):
    desk = new_desk(folder)
    first = desk.add_claim("The ferry sank twice.")
    log, rumour = (desk.run("source", "add", first, "--stance", "refutes", "--title", "=" + name,
                            "--url", f"https://{name}.example/") for name in ("log", "rumour"))
    desk.add_verdict(first, "mostly-false", "Kim Child saw it once.", "--cite", log)
    desk.run("edit", first, "--headline", "Once", "--minor")
    desk.run("edit", first, "--text", "The ferry sank twice in May.", "--rating", "false",
             "--rationale", "It never sank.", "--correction", "It was a barge.")
    desk.run("team", "profile", "--hold", "yes")
    desk.run("edit", first, "--rationale", "A draft.", "--cite", rumour, "--update", "A draft.",
             "--at", "2099-01-01")

    (cells,) = exported_table(desk, "--url", "https://room.example")
    shown = desk.json("chain", first)["shown_wording"]
    same([cells["assay-id"], cells["assay-page"], cells["assay-word"], cells["word"]],
         [first, f"https://room.example/claim/{shown}/", "False", ""])
    same([(it["assay-id"], it["assay-source"], it["assay-url"], it["assay-title"])
          for it in exported_table(desk, "--rows", "citations")],
         [(first, log, "https://log.example/", "'=log")])
    same([(it["assay-id"], it["assay-word"], it["assay-change"], it["assay-state"], it["assay-note"])
          for it in exported_table(desk, "--rows", "versions")],
         [(first, "Mostly false", "published", "replaced", ""),
          (first, "Mostly false", "minor-edit", "replaced", ""),
          (first, "False", "error", "current", "It was a barge.")])
    same(exported_table(desk, "--rows", "versions", "--rating", "true"), [])
    desk.refuses("--rows must be", "export", "--csv", "--rows", "sources", code=2)
    for rows in "citations", "versions":
        desk.run("export", "--xlsx", "--rows", rows, "-o", desk.folder / "rows.xlsx")
        check("add --url" in desk.said, desk.said)
        desk.refuses("without --rows", "import", desk.folder / "rows.xlsx", "--own", "--yes", code=3)

    desk.run("blackout", first, "--words", "Kim Child", "--yes")
    check("Kim Child" not in desk.run("export", "--csv", "--rows", "versions"), "erased words")
    desk.run("takedown", log, "--reason", "A complaint.", "--yes")
    same(exported_table(desk, "--rows", "citations"), [])
    desk.run("takedown", shown, "--reason", "A complaint.", "--yes")
    same(exported_table(desk, "--rows", "versions"), [])


def citations_have_their_origins_and_notices(folder, _):
    def source(claim, *place):
        return desk.run("source", "add", claim, "--stance", "refutes", *place)

    def rows():
        return [[it["assay-" + name] for name in
                 ("url", "traced-from", "page-notice", "page-reason", "stale")]
                for it in exported_table(desk, "--rows", "citations")]

    desk = new_desk(folder)
    claim = desk.add_claim("The ferry sank.")
    paper, study = "https://paper.example/", "https://journal.example/"
    report = source(claim, "--url", paper)
    other = desk.add_claim("Ferries sink.")
    origin = source(other, "--url", study, "--title", "A study by Kim Child")
    desk.add_verdict(claim, "false", "No.", "--cite", report)
    desk.run("link", report, "rests-on", origin)
    desk.run("link", origin, "rests-on", report)
    same(rows(), [[paper, "", "", "", ""], [study, report, "", "", ""]])
    notice = desk.run("cited", study, "--retracted", "--reason", "=Invented")
    same(rows(), [[paper, "", "", "", "page-retracted"],
                  [study, report, "retracted", "'=Invented", "page-retracted"]])
    desk.run("takedown", notice, "--reason", "A complaint.", "--yes")
    check("Invented" not in str(rows()), rows())
    desk.run("blackout", other, "--words", "Kim Child", "--yes")
    same([it[0] for it in rows()], [paper, study])
    copy = exported_table(desk, "--rows", "citations")[1]["assay-source"]
    desk.run("takedown", copy, "--reason", "A complaint.", "--yes")
    same([it[0] for it in rows()], [paper])


def a_feed_has_their_scale_and_our_words(folder, _):
    desk = desk_with_site(folder)
    desk.run("team", "profile", "--word", "false=Humbug")
    words = [name.replace("-", " ") for name in SCALE] + ["Humbug"]
    takes(desk, sheet(row(n, Rating=word) for n, word in enumerate(words)),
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


def a_rooms_page_is_no_article(folder, _):
    desk = desk_with_site(folder)
    desk.add_verdict(desk.add_claim("Cats can fly."), "false", "They cannot.")
    text = desk.run("export", "--feed", "harbor", "--url", "https://room.example/")
    takes(desk, text, "--own", unchanged=1)
    takes(desk, text.replace("They cannot.", "They fall."), "--own", "--force", changed=1)
    same(exported_column(desk, "url"), [""])


def a_dry_run_shows_the_headline(folder, _):
    desk = desk_with_site(folder)
    file = desk.write("old.csv", "claim,rating,title,rationale\n"
                      "The ferry is free.,False,Passengers pay five euros,We paid.\n")
    said = desk.run("import", file, "--own", "--yes", "--dry-run") + desk.said
    check("Headline: Passengers pay five euros" in said, said)


def a_check_made_by_hand_goes_out_whole(folder, _):
    desk = desk_with_site(folder)
    claim = desk.run("claim", "add", "--text", "'-5 \"degrees\"", "--topic",
                     "ice, snow", "--said", "2019-06-20T08:00:00Z", "--lang",
                     "en", "--url", "https://a.example/x;y")
    sources = [desk.run("source", "add", claim, "--stance", stance, "--url",
                        f"https://{stance}.example/", "--note", "One.\n\n Two.")
               for stance in ("refutes", "supports")]
    verdict = desk.run("verdict", "add", claim, "--rating", "mostly-false",
                       "--rationale", "n/a", "--cite", sources[0])
    moves(desk, "other", "--csv")
    moves(desk, "third", "--xlsx")
    refuses_key(desk, "--url", "ann", "export", "--claimreview", verdict)
    markup = json.loads(desk.run("export", "--claimreview", verdict, "--url",
                                 "harbor.example/ice"))
    same((markup["url"], markup["reviewRating"]["alternateName"]),
         ("https://harbor.example/ice", "Mostly false"))
    refuses_key(desk, "doesn't go with", "ann", "export", "--csv", "--unpublished")
    desk.run("retract", claim, "--reason", "Twice.")
    refuses_key(desk, "withdrawn", "ann", "export", "--claimreview", verdict)


def no_separator_makes_a_formula(folder, _):
    desk = desk_with_site(folder)
    texts = [f"{start}{gap}{sign}1+1" for start, gap, sign in itertools.product(
        ["", *(f"a{mark}" for mark in ",;|\t\n")],
        ["", " ", '"', "'", GUARD], "=+-@")]
    takes(desk, sheet(row(n, Explanation="So: " + " ".join(texts[n::4]))
                      for n in range(4)), new=4)
    for text in '"=1+1', GUARD + "=3+4", "=5;=6":
        desk.run("verdict", "add", desk.run("claim", "add", "--text", text),
                 "--rating", "false", "--rationale", "Two:\n- one\n- two")
    moves(desk, "other", "--csv")
    name = desk.folder / "refused.csv"
    takes(desk, sheet([row(9, Rating="", Speaker="a,=1;=2\n=3")], delimiter=";"),
          "--refused", str(name), name="bad", refused=1)
    for text in desk.run("export", "--csv"), name.read_text("utf-8-sig"):
        cells = re.split(r"[,;|\t\r\n]", text) + [
            cell for mark in ",;|\t" for line in csv.reader(
                io.StringIO(text), delimiter=mark) for cell in line]
        same([cell for cell in cells if re.match(r'[\s"]*[-+=@]', cell)], [])


def addresses_in_a_csv_work_and_come_back_the_same(folder, _):
    desk = desk_with_site(folder)
    url = "https://maps.example/York,+UK/@53.9,-1.08;=1,@2,,-3?q=a%2C+b,%2D"
    guarded = "https://maps.example/York%2c+UK/@53.9,%2d1.08%3b=1%2c@2,,%2d3?q=a%2C+b,%2D"
    reasons = f"See {url}|-4 and 1,-2,%2d."
    takes(desk, sheet([row(1, Sources=url, Explanation=reasons)]), new=1)
    same(exported_column(desk, "sources"), [guarded])
    text = desk.run("export", "--csv")
    same(re.findall(r'[,;|\n][\s"]*[-+=@]', text), [])
    released = text.replace(guarded, re.sub("(?<=[,;])(?=[-+=@])", GUARD, url))
    for name, content in ("new", text), ("old", released):
        other = desk_with_site(folder, name)
        takes(other, content, "--own", new=1)
        same(other.json("show", newest(other, "verdict"))["body"]["rationale"], reasons)
        takes(desk, content, unchanged=1)
    takes(desk, sheet([row(2, Explanation=f"See {guarded}")]), new=1)
    same(desk.json("show", newest(desk, "verdict"))["body"]["rationale"],
         f"See {guarded}")
    takes(desk, desk.run("export", "--csv"), unchanged=2)


def apostrophes_of_older_files_are_read_as_before(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1, Explanation="'=1;'=2\n'- 3\n- 4")]), new=1)
    same(desk.json("show", newest(desk, "verdict"))["body"]["rationale"],
         "=1;'=2\n'- 3\n- 4")


def a_workbook_has_only_texts(folder, _):
    desk = desk_with_site(folder)
    texts = ["=1+1", "0012", "TRUE", "'-5", "a;=1\n- b", "<r>x</r>", "a_x0041_b",
             "Two  spaces & <a> tab\t\"here\""]
    for text in texts:
        claim = desk.run("claim", "add", "--text", text, "--said", "2019")
        desk.run("verdict", "add", claim, "--rating", "false", "--rationale", "No.")
    for n in range(9):
        desk.run("source", "add", claim, "--stance", "refutes", "--url",
                 f"https://a.example/{n}", "--note", "𝔸 " * 3000 + "end")
    path = desk.folder / "checks.xlsx"
    refuses_key(desk, "--output", "ann", "export", "--xlsx")
    desk.run("export", "--xlsx", "-o", str(path), code=4, env={"TMPDIR": str(desk.folder / "none")})
    desk.run("export", "--xlsx", "-o", str(path), env={"TMPDIR": str(desk.folder)})
    header, *rows = openpyxl.load_workbook(path).active.rows
    cells = [cell for line in rows for cell in line if cell.value is not None]
    same({cell.data_type for cell in cells}, {"s"})
    same([line[0].value for line in rows], texts)
    check(all(len(cell.value.encode("utf-16-le")) <= 2 * 32767 for cell in cells),
          "a cell is too long for Excel")
    parts = [cell.value for name, cell in zip(header, rows[-1])
             if name.value.startswith("sources")]
    same((len(parts), "".join(parts)), (3, exported_column(desk, "sources")[-1]))
    moves(desk, "other", "--xlsx")


def filters_are_those_of_search(folder, _):
    desk = desk_with_site(folder)
    rows = [row(n, Topics="", Language="en") for n in range(205)]
    rows[1].update(Rating="True", Date="2020-01-01", Topics="Tolls")
    rows[2].update(Speaker="Ben", Explanation="Zebras walk.", Language="en-GB")
    header = list(rows[0])
    takes(desk, sheet(rows, header), new=205)
    rows[3].update(Rating="True", Claim="Ferry 3 is free of charge!")
    takes(desk, sheet(rows, header), changed=1, unchanged=204)
    for words, wanted in [
        ("--rating=true", [1, 3]), ("--since=2020-01-01", [1]),
        ("--rating=true --until=2020-01-01", [3]), ("--topic=tolls", [1]),
        ("--speaker=ben", [2]), ("--lang=en-gb", [2]), ("--search=zebra*", [2]),
        ("--corrected", [3]), ("--standing=contested", []),
        ("--search=ferry --standing=single", range(205)),
    ]:
        for form in ["--csv"], ["--feed", "harbor"]:
            text = desk.run("export", *form, *words.split())
            same((words, sorted(map(int, re.findall(r"Ferry (\d+)", text)))),
                 (words, list(wanted)))
    refuses_key(desk, "doesn't go with", "ann", "export", "--all", "--rating=true")


def a_reversal_with_a_new_wording_is_a_correction_of_today(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    takes(desk, sheet([row(1, Rating="True", Claim="Ferry 1 is free of charge!")]),
          changed=1)
    same(len(desk.json("search", "--corrected")["hits"]), 1)
    desk.run("site", str(desk.folder / "site"))
    claim = newest(desk, "claim")
    check(claim in (desk.folder / "site/corrections/index.html").read_text(),
          "not among the corrections")
    page = (desk.folder / f"site/claim/{claim}/index.html").read_text()
    days = re.findall(r"<li><small>(.*?)</small>(.*?)</li>", page, re.S)
    same(["2019" in day for day, told in days if "changed its verdict" in told],
         [False])


def an_empty_line_in_a_rating_word_stays_out_of_the_rationale(folder, _):
    desk = desk_with_site(folder)
    takes(desk, [review(row(1, Rating="Hmm\n\nno", URL="https://hill.example/1"),
                        author={"name": "Hill"})], new=1)
    same(exported_column(desk, "rationale"), ["Only on Sundays."])


def real_archives_go_in_and_out(folder, _):
    desk = desk_with_site(folder)
    for name, words, fates in [
        ("afpfactcheck.csv", ["--own", "--answer=dates=swap"],
         {"new": 48, "repeated": 5, "waiting": 1}),
        ("fatabyyano.csv", ["--own"], {"new": 1, "waiting": 31}),
        ("fatabyyano.csv", ["--own", "--answer=headlines=import"],
         {"new": 31, "unchanged": 1}),
        ("vishvasnews.csv", [], {"new": 103, "repeated": 19}),
        ("google-fact-check-api.json", [], {"new": 10}),
    ]:
        file = real_data.path(f"claimreview/{name}")
        takes(desk, file.read_bytes(), *words, **fates)
    same(exported_column(desk, "speaker").count("fatabyyano"), 0)
    moves(desk, "other", "--csv")
    moves(desk, "third", "--xlsx")


if __name__ == "__main__":
    main([real_archives_go_in_and_out] if "--real" in sys.argv else [
        rows_lead_to_their_check_its_citations_and_its_versions,
        citations_have_their_origins_and_notices,
        a_feed_has_their_scale_and_our_words,
        a_rooms_page_is_no_article,
        a_dry_run_shows_the_headline,
        a_check_made_by_hand_goes_out_whole,
        no_separator_makes_a_formula,
        addresses_in_a_csv_work_and_come_back_the_same,
        apostrophes_of_older_files_are_read_as_before,
        a_workbook_has_only_texts,
        filters_are_those_of_search,
        a_reversal_with_a_new_wording_is_a_correction_of_today,
        an_empty_line_in_a_rating_word_stays_out_of_the_rationale,
    ])
