# SPDX-License-Identifier: Apache-2.0
"""Reads what a page, a command or a file says of a check.

The result is a dict, which lacks what the surface doesn't tell: words, speaker,
headline, reasons, state, rating (the one that leads, or None), ratings (all that count),
overall (those in the full chain's summary), is_led_on (from an earlier version), notices and
part_notices (each note with the rating that it names), notes (without those) and last_note."""

import html
import re

from stories.shared.reading import RATING, badge, claim_in, first, plain, rating_of, review_facts

from . import model

PAST = 'class="past'  # An id can have these four letters, too.
STATES = {"Verdict retracted": "retracted", "Claim withdrawn": "withdrawn",
          "Withdrawn": "withdrawn"}


def reasons(text):
    """Of the first verdict in a text."""
    return first(rf"\sat\s+[a-z]{{12}}({'|'.join(model.REASONS)})\.", text or "")


def notes(text):
    return [note for note in model.NOTES if note in " ".join((text or "").split())]


def last_note(text):
    return next(iter(notes(text)), None)


def notices(header):
    """(note, rating) of each notice that has either, from the top."""
    found = [(note, rating_of(first(r"The rating was (.*?)\.", text)))
             for text in map(plain, re.findall(r'(?s)<div class="notice">(.*?)</div>', header))
             for note in notes(text) or [None]]
    return [each for each in found if any(each)]


def entry(markup):
    """An entry of a list, or the header of a page."""
    label = badge(markup)
    return {"words": claim_in(markup),
            "speaker": plain(first(r"Claimed by (?:<a[^>]*>)?<bdi>(.*?)</bdi>", markup)),
            "headline": plain(first(r'class="headline"[^>]*>(.*?)</[pb]>', markup)),
            "rating": rating_of(label), "state": STATES.get(label, label)}


def title(text):
    """Of a page or of a feed's entry."""
    return {"words": first(r"Claim: (.*?\.)", text),
            "rating": rating_of(first(rf"(?i)(?:^|\()({RATING}) – Claim", text))}


def feed_entry(markup):
    content = first(r"<content(.*?)</content>", markup)
    return {**title(html.unescape(first(r"<title>(.*?)</title>", markup))),
            "reasons": reasons(content), "last_note": last_note(content)}


def page(markup):
    main = markup[markup.index("<main"):]
    verdicts = re.findall(r'<article id="verdict([^>]*)><h3>.*?class="finding[^>]*>(.*?)</span>',
                          main)
    # The rating of the page's article is at the top.
    verdicts += re.findall(r'(?s)<div class="(rated)">.*?class="finding[^>]*>(.*?)</span>', main)
    header = first(r"<header(.*?)</header>", main)
    articles = re.findall(r'(?s)<article id="verdict([^>]*)>(.*?)</article>', main)
    seen = {**entry(header), "notices": notices(header),
            "part_notices": notices(first(r'(id="parts".*)', main).split('id="history"')[0])
            or [(None, None)] if 'href="#parts">In a part' in header else [],
            "reasons": reasons("".join(text for tag, text in articles if PAST not in tag))}
    if seen["state"] != "withdrawn":
        seen["ratings"] = {rating_of(plain(label)) for tag, label in verdicts
                           if PAST not in tag}
    return seen


def short_chain(text):
    found = re.findall(rf"(?im)^({RATING})(?: [(\[].*?[)\]])* · Harbor.*\n(?:  (.*))?", text)
    seen = {"words": first(r"Claim: (.*?\.)\n", text), "speaker": first(r"Said by (.*?) ·", text),
            "ratings": {rating_of(label) for label, _ in found}, "notes": notes(text)}
    if seen["words"]:
        seen["words"] = " ".join(seen["words"].split())
    return {**seen, "headline": found[0][1]} if len(found) == 1 else seen


def full_chain(text):
    head, *sections = re.split(r"(?m)^[├└]─ ", text)
    overall, current = ("".join(each for each in sections if each.startswith(heading))
                        for heading in ("Overall", "Current verdicts"))
    head = " ".join(head.split())
    labels = re.findall(rf"(?im)^...[├└]─ ({RATING}) · ", current)
    seen = {"words": first(r"^CLAIM \w+ ((?:Tilda|█).*?\.) ", head),
            "speaker": first(r"said by (\w+ \w+)", head), "ratings": set(map(rating_of, labels)),
            "overall": set(re.findall(rf"Harbor: ({RATING})", overall)),
            "is_led_on": "You named an" in head, "reasons": reasons(current)}
    return {**seen, "headline": first(r"Headline: ([^\n]*)", current)} if len(labels) == 1 else seen


def verified_text(text):
    """It begins with the full chain of today's wording. Those of the parts follow."""
    seen = full_chain(first(r"\n(CLAIM .*?)(?:\n\n|$)", text) or "")
    del seen["is_led_on"]
    return seen


def summary(claim):
    """A claim in the JSON of a search or of the verifier."""
    seen = {"ratings": {each["rating"] for each in claim["verdicts"]
                        if each.get("version", {}).get("state", "current") == "current"},
            "words": claim["text"], "state": claim["check_state"],
            "rating": (claim["lead"] or {}).get("rating")}
    return {**seen, "speaker": claim["speaker"]} if "speaker" in claim else seen


def claim_review(review):
    return {**review_facts(review), "reasons": reasons(review.get("reviewBody")),
            "last_note": last_note(review.get("correction", {}).get("text"))}


def edit_preview(text):
    names = {"text": "words", "speaker": "speaker", "rating": "one_rating", "headline": "headline"}
    seen = {key: first(rf"(?m)^{name}, before: *([^\n]*)", text) for name, key in names.items()}
    return {**seen, "reasons": reasons(text)}
