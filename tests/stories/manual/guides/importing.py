# SPDX-License-Identifier: Apache-2.0
"""The examples of docs/fact-checkers/importing.md."""
import json

from driver import check, main, web
from driver.guide import Guide, html

HEADER = "Claim,Rating,URL\n"


def publish_a_website(site):
    article = site.url("/lighthouse")
    review = {"@context": "https://schema.org", "@type": "ClaimReview", "url": article,
              "claimReviewed": "The lighthouse is leaning.", "datePublished": "2025-06-01",
              "reviewRating": {"@type": "Rating", "alternateName": "False"}}
    feed = f'<rss version="2.0"><channel><item><link>{article}</link></item></channel></rss>'
    site.answers.update({
        "/": web.answer(feed.encode(), Content_Type="application/rss+xml"),
        "/lighthouse": html(f'<script type="application/ld+json">{json.dumps(review)}</script>')})


def the_examples_work(folder, _):
    guide = Guide("importing", folder)
    guide.type('assay init --name "Harbor Desk"')
    sheet = guide.folder / "checks.csv"
    sheet.write_text(guide.fenced("Claim,"))
    (guide.folder / "hill-desk.csv").write_text(
        HEADER + "The tunnel is flooded.,False,https://hill.example/tunnel\n")
    guide.site.answers["/sheet.csv"] = web.answer(
        (HEADER + "Seals eat the nets.,False,https://harbor.example/seals\n").encode(),
        Content_Type="text/csv")
    publish_a_website(guide.site)
    guide.words["visit"] = "visit --allow-private"
    desk = guide.ledger()

    def is_found(word, wanted=True):
        return lambda: desk.run("search", word, code=0 if wanted else 1)

    def two_rows_are_signed():
        check(len(desk.claims()) == 2, desk.claims())
        is_found("pier", False)()

    def the_filters_hold():
        rows = (guide.folder / "2025.csv").read_text(encoding="utf-8")
        check("harbor fee" in rows and "12 schools" not in rows, rows)

    guide.follow(before={
        "Importing again": lambda: sheet.write_text(
            sheet.read_text().replace("schools.,False", "schools.,Mostly false")),
        "Approve an import or take it back": lambda: guide.words.update(
            IMPORT=desk.json("imports", "list")["records"][0]["id"]),
        "ClaimReview": lambda: guide.words.update(VERDICT=desk.ids("verdicts")[0]),
    }, after={
        "Questions": two_rows_are_signed,
        "Whose check it is": is_found("tunnel"),
        "Importing again": is_found("seals"),
        "Approve an import or take it back": is_found("seals", False),
        "Watch a website from cron": is_found("leaning"),
        "Spreadsheets": the_filters_hold,
    })


if __name__ == "__main__":
    main([the_examples_work])
