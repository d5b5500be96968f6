# SPDX-License-Identifier: Apache-2.0
"""Corrections reach every place where a check is shown."""

import csv
import io
import json
import pathlib
import re
import shutil

from driver import check, main, new_desk, new_ledger, next_second
from integration.publishing.drafts import (Check, new_reader, ratings_of, staffed_desk,
                                           write_claim, write_verdict)

URL = "https://harbor.example/"
TODAY = re.compile(r"\d{1,2} [A-Z][a-z]+ 20[2-9]\d")


def page(desk, path):
    site = pathlib.Path(f"{desk}.site")
    desk.run("site", str(site), "--url", URL)
    return (site / path).read_text(encoding="utf-8")


def text_of(markup):
    return " ".join(re.sub("<[^>]*>", "", markup).split())


def rows(desk):
    text = desk.run("export", "--csv", "--team", desk.team).lstrip("\ufeff")
    return list(csv.DictReader(io.StringIO(text)))


def review_of(desk, verdict):
    return json.loads(desk.run("export", "--claimreview", verdict, "--url", URL))


def everywhere(desk, claim, words):
    for path in f"card/{claim}/index.html", "index.html", "feed.atom":
        text = text_of(page(desk, path))
        check(re.search(rf"{re.escape(words)}.{{1,7}}{TODAY.pattern}", text), (path, text))


def each_change_is_shown_with_its_day(folder, _):
    desk = staffed_desk(folder, ())
    old = write_claim(desk, "The mayor says so.")
    verdict = write_verdict(desk, old, "false", "No.", "--published", "2019-01-02")
    check(rows(desk)[0]["assay-notice"] == "", rows(desk))
    new = desk.by("ben", "claim", "correct", old, "--text", "A blogger says so.")
    everywhere(desk, old, "Claim corrected")
    check(review_of(desk, verdict)["claimReviewed"] == "The mayor says so.", "not the rated text")
    verdict = write_verdict(desk, new, "false", "No.", "--published", "2019-01-02")
    check(review_of(desk, verdict)["claimReviewed"] == "A blogger says so.", "ClaimReview")

    desk.by("cyd", "verdict", "review", verdict, "--reason", "New figures.")
    everywhere(desk, old, "Under review")
    check(review_of(desk, verdict)["creativeWorkStatus"] == "Under review", "ClaimReview")
    check(rows(desk)[0]["assay-notice"] == "review", rows(desk))

    second = write_verdict(desk, new, "true", "Yes.", "--correction", "We misread.",
                           "--published", "2019-01-02")
    everywhere(desk, old, "Corrected (our error)")
    check(review_of(desk, second)["correction"]["text"] == "We misread.", "ClaimReview")
    check([row["assay-notice"] for row in rows(desk)] == ["error"], rows(desk))

    desk.by("cyd", "retract", old, "--all", "--erase", "--reason", "A minor.")
    feed = page(desk, "feed.atom")
    check(f"<id>assay:{old}<" in feed and "<title>Withdrawn" in feed, feed)
    check("says so" not in feed and rows(desk) == [], feed)


def an_export_of_a_reworded_check_is_known_again(folder, _):
    desk = staffed_desk(folder, ())
    claim = write_claim(desk, "The mayor says so.")
    write_verdict(desk, claim, "false", "No.")
    files = [pathlib.Path(folder, name) for name in ("old.csv", "new.csv")]
    desk.run("export", "--csv", "-o", str(files[0]))
    desk.by("ben", "claim", "correct", claim, "--text", "Tickets cost nothing.")
    desk.run("export", "--csv", "-o", str(files[1]))
    for file in files:
        said = desk.json("--as", "ben", "import", str(file), "--own")
        check(said["unchanged"] == 1, said)


def a_verdict_on_a_reworded_draft_is_signed_again(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    one = Check(desk, "a")
    claim = desk.by("ben", "claim", "correct", one.claim, "--text", "A pupil.")
    said = " ".join(desk.run("list", "waiting").split())
    check(f"assay verdict add {claim[:14]}" in said and "sign-off" not in said, said)
    refused = desk.attempt("--as", "cyd", "endorse", one.verdict)
    check(refused.returncode != 0, refused)


def the_note_of_a_replaced_correction_stays_inside(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "1"))
    one = Check(desk, "a")
    desk.by("cyd", "endorse", one.verdict)
    claim = desk.by("ben", "claim", "correct", one.claim, "--text", "Tim did.",
                    "--note", "It was Tim.")
    desk.by("ben", "source", "add", claim, "--stance", "context",
            "--url", "https://school.example/")
    claim = desk.by("ben", "claim", "correct", claim, "--text", "A pupil did.",
                    "--note", "It was a pupil.")
    desk.by("cyd", "publish", claim)
    exported = pathlib.Path(folder, "all.records")
    desk.run("export", "--all", "-o", str(exported))
    data = exported.read_bytes()
    check(b"Tim d" not in data and b"was Tim" not in data, "a draft is public")
    check(b"was a pupil" in data and b"school.example" in data, "a part is missing")


def crossed_signoffs_leave_the_old_verdict(folder, _):
    desk = staffed_desk(folder, ("--signoffs", "2"))
    one = Check(desk, "a")
    for key in "cyd", "harbor":
        desk.by(key, "endorse", one.verdict)
    second = write_verdict(desk, one.claim, "true", "Yes.")
    laptop = new_ledger(folder, "laptop")
    shutil.copytree(desk.path, laptop.path, dirs_exist_ok=True)
    desk.by("cyd", "endorse", second)
    laptop.by("harbor", "endorse", second)
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    reader = new_reader(desk, "reader")
    for rating in "false", "true":
        reader.run("import", desk.export())
        check(ratings_of(desk, one.claim) == ratings_of(reader, one.claim) == [rating],
              rating)
        check(f"<title>{rating.title()} " in page(reader, f"claim/{one.claim}/index.html"), rating)
        proof = desk.json("verify", desk.export("prove", one.claim))
        check(f'"rating": "{rating}"' in json.dumps(proof), proof)
        desk.attempt("--as", "cyd", "publish", second)


def a_verdict_keeps_its_word(folder, _):
    desk = staffed_desk(folder, ())
    claim = write_claim(desk, "Crime has halved.")
    plain = write_verdict(desk, claim, "false", "No.")
    next_second()
    desk.by("harbor", "team", "profile", "--word", "false=Lie")
    check(desk.json("show", plain)["word"] is None, "an old verdict took the new word")
    check("Lie" not in desk.run("verify", desk.export("prove", claim)), "in the proof")
    signed = write_verdict(desk, claim, "false", "Really not.")
    desk.by("harbor", "team", "profile", "--word", "false=Wrong")
    corrected = write_verdict(desk, claim, "false", "Really, no.")
    for verdict in signed, corrected:
        check(desk.json("show", verdict)["body"]["label"] == "Lie",
              "the word is not signed")


def a_new_verdict_keeps_its_article_and_an_update_gets_a_new_date(folder, _):
    desk = new_desk(folder)
    claim = desk.run("claim", "add", "--text", "The ferry is free.")
    words = ("verdict", "add", claim, "--rating", "false", "--rationale", "No.")
    desk.run(*words, "--review-url", URL, "--published", "2024-03-01")
    for cause, date in ("--correction", "2024-03-01"), ("--update", None):
        body = desk.json("show", desk.run(*words, cause, "So."))["body"]
        check((body["review_url"], body["published"]) == (URL, date), body)


if __name__ == "__main__":
    main([
        each_change_is_shown_with_its_day,
        an_export_of_a_reworded_check_is_known_again,
        a_verdict_on_a_reworded_draft_is_signed_again,
        the_note_of_a_replaced_correction_stays_inside,
        crossed_signoffs_leave_the_old_verdict,
        a_verdict_keeps_its_word,
        a_new_verdict_keeps_its_article_and_an_update_gets_a_new_date,
    ])
