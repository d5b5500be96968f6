# SPDX-License-Identifier: Apache-2.0
"""Files that are broken, too large or unclear.

    bad.py [REVIEWS]    the size of the large markup; the full size is 100000
"""

import json
import os
import sys

from integration.archives.importing import (desk_with_site, exported_column,
                                            exported_rows, feed, newest, rejects,
                                            review, row, save_file, sheet, takes)
from driver import check, main, same
from integration.publishing.drafts import refuses_key

REVIEWS = int(sys.argv[1]) if len(sys.argv) > 1 else 200


def refused(report):
    return [remark["row"] for remark in report["remarks"]
            if remark["outcome"] == "refused"]


def a_whole_file_is_refused_with_its_cause(folder, _):
    desk = desk_with_site(folder)
    whole = json.dumps(feed([review(row(1)), review(row(2))]))
    for why, content in [
        ("more than 16384 columns", "Claim,Rating" + ",x" * 1_000_000),
        ("cut off", whole[:-40]),
        ("cut off", '<script type="application/ld+json">' + whole[:-2]),
        ("nested", "[" * 1000),
        ("CSV UTF-8", b"PK\3\4xl/workbook.xml"),
        ("without ClaimReview", "<html><p>Sign in, please"),
        ("assay load", {"format": "assay-manifest/1"}),
        ("is empty", ""),
    ]:
        rejects(desk, why, content)
    refuses_key(desk, "assay import", "ann", "load", save_file(desk, review(row(1))))
    path = save_file(desk, "Claim,Rating\n")
    os.truncate(path, 257 << 20)
    refuses_key(desk, "larger than 256 MiB", "ann", "import", path)
    rejects(desk, "overwrite", whole, "--refused", "checks", code=2)
    refuses_key(desk, "doesn't apply", "ann", "import", desk.export(), "--dry-run")
    same(exported_rows(desk), [])


def an_unclosed_quote_or_a_cut_costs_one_row(folder, _):
    desk = desk_with_site(folder)
    report = takes(
        desk, 'Claim,Rating,Speaker\n"Open,False,A\nB.,False,"B, Jr."\n'
        '"C" is short,False,C\nD, or so,False,D\nE.,False', "--own", new=2,
        refused=3)
    same(refused(report), [2, 5, 6])
    for remark, why in zip(report["remarks"],
                           ("not closed", "more cells", "cut off")):
        check(why in remark["text"], remark)
    same(exported_column(desk, "claim"), ["B.", '"C" is short'])


def a_broken_review_costs_only_itself(folder, _):
    desk = desk_with_site(folder)
    good = json.dumps(review(row("x")))
    broken = [good[:-1], good[:-2] + "}", good.replace('charge."', "charge."),
              good.replace('"False"', ""), good.replace("5}", "5}}"),
              good.replace("5}", "5"), good.replace('"False"', '["False"'),
              good.replace('"url"', "url"), good.replace('"url"', '"url'),
              '{"@type": "ClaimReview"}']
    texts = [text for n, bad in enumerate(broken)
             for text in (bad, json.dumps(review(row(n))))]
    report = takes(desk, "[" + ",".join(texts) + "]", "--dry-run",
                   new=len(broken), refused=len(broken))
    same(refused(report), list(range(1, len(texts), 2)))
    texts = [json.dumps(review(row(n))) for n in range(REVIEWS)]
    texts[REVIEWS // 2] = good[:-1]
    report = takes(desk, "[" + ",\n".join(texts) + "]", new=REVIEWS - 1,
                   refused=1)
    same(refused(report), [REVIEWS // 2 + 1])


def two_reviews_may_have_one_address(folder, _):
    desk = desk_with_site(folder)
    rows = [row(1), row(1, Claim="Buses are free."), row(1),
            row(2, Rating="True", Date="2020-01-01"), row(2),
            row(3), row(3, Rating="True")]
    same(refused(takes(desk, sheet(rows), new=3, repeated=2, refused=2)), [7, 8])
    takes(desk, sheet(rows[::-1]), unchanged=3, repeated=2, refused=2)
    takes(desk, review(row(2, Claim="Trams are free.")), name="other", new=1)
    same(exported_column(desk, "word"), ["False", "False", "True", "False"])


def an_unknown_rating_is_refused_and_can_be_corrected(folder, _):
    desk = desk_with_site(folder)
    reviews = [review(row(1, Rating="Humbug")), review(row(2, Rating=""))]
    report = takes(desk, reviews, refused=2)
    check('"Humbug" is unknown' in report["remarks"][0]["text"], report)
    name = report["refused_file"]
    corrected = (desk.folder / name).read_text("utf-8").replace(
        "charge.,,", "charge.,True,")
    takes(desk, corrected, "--word", "satire=humbug", name=name, new=2)
    same(exported_column(desk, "assay-rating"), ["satire", "true"])
    report = takes(desk, reviews, unchanged=1, refused=1)
    check(report["refused_file"] != name, "the corrections were overwritten")


def an_unknown_column_of_addresses_can_be_named(folder, _):
    desk = desk_with_site(folder)
    rows = "The moon is cheese.,False,https://other.example/1\nThe sun is cold.,False,\n"
    path = desk.write("theirs.csv", "claim,rating,Source link\n" + rows)
    words = ("import", path, "--yes", "--dry-run", "--refused",
             os.path.join(folder, "refused.csv"))
    desk.refuses("--column url=NAME", *words, code=3)
    desk.refuses("row 3 is refused. The address of the check is missing. Add it", *words,
                 "--column", "url=Source link", code=3)
    check("row 2" not in desk.said, desk.said)


def formulas_and_html_stay_text(folder, _):
    desk, other = desk_with_site(folder), desk_with_site(folder, "other")
    formula = '=HYPERLINK("https://a.example/","Click")'
    title = "</script><b>No</b> &amp; <!-- never"
    takes(desk, sheet([row(1, Claim=formula, Speaker="@mayor", Explanation=title,
                           URL=formula)],
                      ["Claim", "Rating", "URL", "Date", "Who", "Title", "x"]),
          "--own", new=1)
    same([(out["claim"], out["speaker"], out["url"]) for out in exported_rows(desk)],
         [("'" + formula, "'@mayor", "https://a.example/")])
    takes(other, desk.run("export", "--csv"), "--own", new=1)
    script = other.run("export", "--claimreview", newest(other, "verdict"),
                       "--script")
    same(script.count("<"), 2)
    markup = json.loads(script[script.index("{"):script.rindex("<")])
    same((markup["claimReviewed"], markup["name"]), (formula, title))


def colour_codes_are_left_out(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1, Claim="\x1b[32mIt sank [3m].\x1b[0m",
                           Speaker="A\x1b[01;31m\x1b[Knn\x1b[m")]), new=1)
    same([(line["claim"], line["speaker"]) for line in exported_rows(desk)],
         [("It sank [3m].", "Ann")])


def long_values_are_shortened_or_refused(folder, _):
    desk = desk_with_site(folder)
    text = sheet([
        row(1, Speaker="é" * 200, Explanation="\x1b[2J" + "é" * 9000),
        row(2, Sources=" ".join(f"https://a.example/{n}" for n in range(70))),
        row(3, Claim="x" * 17000), row(4, URL="javascript:alert(1)")])
    check("shortened" in takes(desk, text, new=2, refused=2)["remarks"][0]["text"],
          "no note")
    takes(desk, text, unchanged=2, refused=2)
    first, second = exported_rows(desk)
    same((first["speaker"], second["sources"].count("https")),
         ("é" * 126 + "…", 70))


if __name__ == "__main__":
    main([
        a_whole_file_is_refused_with_its_cause,
        an_unclosed_quote_or_a_cut_costs_one_row,
        a_broken_review_costs_only_itself,
        two_reviews_may_have_one_address,
        an_unknown_rating_is_refused_and_can_be_corrected,
        an_unknown_column_of_addresses_can_be_named,
        formulas_and_html_stay_text,
        colour_codes_are_left_out,
        long_values_are_shortened_or_refused,
    ])
