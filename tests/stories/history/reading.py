# SPDX-License-Identifier: Apache-2.0
"""Reads what a page, a command or a file says of a check.

The result is a dict, which lacks what the surface doesn't tell: words, speaker,
headline, state, rating (the one that leads, or None) and ratings (all that count)."""

import html
import re

RATING = r"(?:mostly[ -])?(?:true|false)"
STATES = {"Verdict retracted": "retracted", "Claim withdrawn": "withdrawn",
          "Withdrawn": "withdrawn"}


def first(pattern, text):
    found = re.search(pattern, text, re.S)
    return found[1] if found else None


def plain(markup):
    return markup and html.unescape(re.sub(r"<[^>]+>", "", markup))


def rating_of(label):
    is_rating = label and re.fullmatch(RATING, label, re.I)
    return label.lower().replace(" ", "-") if is_rating else None


def entry(markup):
    """An entry of a list, or the header of a page."""
    label = plain(first(r'<span class="finding[^>]*>(.*?)</span>', markup))
    return {"words": plain(first(r'<span class="claim"[^>]*>(.*?\.)</span>', markup)),
            "speaker": plain(first(r"Claimed by (?:<a[^>]*>)?<bdi>(.*?)</bdi>", markup)),
            "headline": plain(first(r'class="headline"[^>]*>(.*?)</[pb]>', markup)),
            "rating": rating_of(label), "state": STATES.get(label, label)}


def title(text):
    """Of a page or of a feed's entry."""
    return {"words": first(r"Claim: (.*?\.)", text),
            "rating": rating_of(first(rf"(?i)(?:^|\()({RATING}) – Claim", text))}


def page(markup):
    main = markup[markup.index("<main"):]
    verdicts = re.findall(r'<article id="verdict([^>]*)><h3>.*?class="finding[^>]*>(.*?)</span>',
                          main)
    # The rating of the page's article is at the top.
    verdicts += re.findall(r'(?s)<div class="(rated)">.*?class="finding[^>]*>(.*?)</span>', main)
    seen = entry(first(r"<header(.*?)</header>", main))
    if seen["state"] != "withdrawn":
        seen["ratings"] = {rating_of(plain(label)) for tag, label in verdicts
                           if "past" not in tag}
    return seen


def short_chain(text):
    found = re.findall(rf"(?im)^({RATING})(?: [(\[].*?[)\]])* · Harbor.*\n(?:  (.*))?", text)
    seen = {"words": first(r"Claim: (.*?\.)\n", text), "speaker": first(r"Said by (.*?) ·", text),
            "ratings": {rating_of(label) for label, _ in found}}
    if seen["words"]:
        seen["words"] = " ".join(seen["words"].split())
    return {**seen, "headline": found[0][1]} if len(found) == 1 else seen


def verified_text(text):
    """The first claim, and what desks found of it."""
    found = first(r"\nWhat desks found(.*?)(?:\n\n|$)", text) or ""
    labels = re.findall(rf"(?im)^[├└]─ ({RATING}) · ", found)
    words = first(r"\n((?:Tilda|█)[^\n]*(?:\n[^\n]+)?)\nSaid by: ", text)
    seen = {"words": words and " ".join(words.split()),
            "speaker": first(r"\nSaid by: ([^\n]*)", text), "ratings": set(map(rating_of, labels))}
    return {**seen, "headline": first(r"Headline: ([^\n]*)", found)} if len(labels) == 1 else seen


def summary(claim):
    """A claim in the JSON of a search or of the verifier."""
    seen = {"ratings": {each["rating"] for each in claim["verdicts"]
                        if each.get("version", {}).get("state", "current") == "current"},
            "words": claim["text"], "state": claim["check_state"],
            "rating": (claim["lead"] or {}).get("rating")}
    return {**seen, "speaker": claim["speaker"]} if "speaker" in claim else seen


def claim_review(review):
    return {"words": review["claimReviewed"], "headline": review.get("name"),
            "speaker": review["itemReviewed"].get("author", {}).get("name"),
            "one_rating": rating_of(review["reviewRating"]["alternateName"])}


def edit_preview(text):
    names = {"text": "words", "speaker": "speaker", "rating": "one_rating", "headline": "headline"}
    return {key: first(rf"(?m)^{name}, before: *([^\n]*)", text) for name, key in names.items()}
