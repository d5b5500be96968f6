# SPDX-License-Identifier: Apache-2.0
"""Reads the forms that all surfaces share: markup, lists, feeds, sheets and ClaimReview."""

import csv
import html
import io
import json
import re

RATING = r"(?:mostly[ -])?(?:true|false)"
BADGE = r'<span class="finding[^>]*>(.*?)</span>'


def first(pattern, text):
    found = re.search(pattern, text, re.S)
    return found[1] if found else None


def plain(markup):
    return markup and html.unescape(re.sub(r"<[^>]*>", "", markup))


def rating_of(label):
    is_rating = label and re.fullmatch(RATING, label, re.I)
    return label.lower().replace(" ", "-") if is_rating else None


def badge(markup):
    return plain(first(BADGE, markup))


def claim_in(markup):
    """The words in an entry of a list, or in the header of a page."""
    return plain(first(r'<span class="claim"[^>]*>(.*?\.)</span>', markup))


def rows(markup):
    return re.findall(r"(?s)<li\b.*?</li>", markup)


def feed_entries(text):
    return re.findall(r"(?s)<entry>.*?</entry>", text)


def reviews(data_feed):
    return [review for each in json.loads(data_feed)["dataFeedElement"]
            for review in each.get("item") or []]


def review_facts(review):
    return {"words": review["claimReviewed"], "headline": review.get("name"),
            "speaker": review["itemReviewed"].get("author", {}).get("name"),
            "one_rating": rating_of(review["reviewRating"]["alternateName"])}


def found_reviews(answer):
    """Each claim and review in an answer of claims:search."""
    return [(claim, review) for claim in json.loads(answer).get("claims", [])
            for review in claim["claimReview"]]


def sheet_of(ledger, team):
    return ledger.run("export", "--csv", "--team", team, code=(0, 1)).lstrip("\ufeff")


def rated_rows(sheet):
    return [row for row in csv.DictReader(io.StringIO(sheet)) if row["assay-rating"]]


def listed(ledger, kind):
    """The records of assay list, the newest first."""
    records, page, limit = [], [], ["--limit", 200] * (kind != "waiting")
    while True:
        found = json.loads(ledger.run("list", kind, "--json", *limit, *page, code=(0, 1)))
        records += found["records"]
        if not found.get("next"):
            return records
        page = ["--after", found["next"]]


def subject(record):
    return next(each["id"] for each in record["about"] if each["relation"] == "on")


def current_verdict(records):
    return next(each["id"] for each in records if each["version"]["state"] == "current")


def last_lsn(ledger):
    """It changes when something is signed."""
    return json.loads(ledger.run("--json", "stats"))["last_lsn"]


def open_questions(plan):
    """In what an import prints as JSON."""
    return [each for each in json.loads(plan or "{}").get("questions", []) if not each["answer"]]


def answers(questions, **words):
    """The options that answer each question with the word for its doubt, or with import."""
    return [f"--answer={each['key']}={words.get(each['doubt'], 'import')}" for each in questions]
