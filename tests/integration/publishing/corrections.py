# SPDX-License-Identifier: Apache-2.0
"""Corrections reach every place where a check is shown."""

import csv
import io
import json
import pathlib
import re
import tempfile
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
        said = desk.json("--as", "ben", "import", "--yes", str(file), "--own")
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
    source = desk.by("ben", "source", "add", claim, "--stance", "context",
                     "--url", "https://school.example/")
    claim = desk.by("ben", "claim", "correct", claim, "--text", "A pupil did.",
                    "--note", "It was a pupil.")
    desk.by("cyd", "endorse", write_verdict(desk, claim, "false", "No.", "--cite", source))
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


def only_a_change_without_a_cause_gets_the_advice_to_give_one(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("The ferry is free.")
    for is_advised, rationale, *more in (
            (False, "No.", "--review-url", URL),
            (False, "No.", "--review-url", URL + "moved"),
            (True, "Never.", "--review-url", URL + "changed"),
            (False, "Not yet.", "--update=It will be.")):
        said = desk.attempt("verdict", "add", claim, "--rating=false", "--rationale", rationale,
                            *more)
        check(said.returncode == 0 and ("--correction" in said.stderr) == is_advised, said)


def refuses_edit(desk, code, sentence, *words):
    """Nothing is saved, and the sentence fits a terminal."""
    count = desk.json("stats")["records"]
    seen = desk.on_terminal("--as=cyd", "edit", *words, "--yes", code=code)
    check(sentence in " ".join(seen.split()), f"{words}: {seen}")
    check(max(map(len, seen.splitlines())) <= 80, seen)
    check(desk.json("stats")["records"] == count, f"{words} has written")


def edit_says_what_to_do(folder, _):
    desk = staffed_desk(folder, ())
    other = new_desk(folder, "other")
    theirs, bare, gone = other.add_claim("It is red."), *(
        write_claim(desk, text) for text in ("It is old.", "It is gone."))
    desk.run("import", other.export())
    desk.by("cyd", "retract", gone, "--reason=No.")
    claim = write_claim(desk, "It has 2 lanes.")
    verdict = write_verdict(desk, claim, "false", "It has 4.")
    check("--minor" in desk.run("help", "edit"), "the help")
    for code, sentence, *words in (
            (2, "Usage: assay edit CLAIM"),
            (2, "would stay the same", claim),
            (2, "say what the edit is: --minor", claim, "--headline=No"),
            (2, "only one of --minor", claim, "--headline=No", "--minor", "--update=More."),
            (2, "Name it with --source", claim, "--note=So."),
            (2, "--clear takes speaker", claim, "--clear=text"),
            (2, "only one of --speaker", claim, "--speaker=Ann", "--clear=speaker"),
            (2, "--rating", claim, "--rating=wrong"),
            (2, "use --at", claim, "--published=2999-01-01", "--update=Later."),
            (2, "To give one: assay verdict add", bare, "--headline=No", "--minor"),
            (3, '"text" is not minor', claim, "--text=It has 3 lanes.", "--minor"),
            (3, '"rating" is not minor', claim, "--rating=true", "--minor"),
            (3, "Use --correction TEXT", claim, "--speaker=Ann", "--minor"),
            (3, "leave out --from", bare, "--from", verdict, "--text=It is new.", "--minor"),
            (3, "To object to it: assay challenge", theirs, "--text=It is blue.", "--minor"),
            (3, "See: assay help claim add", gone, "--text=It is back.", "--minor")):
        refuses_edit(desk, code, sentence, *words)
    desk.by("cyd", "claim", "correct", claim, "--text=It has 3 lanes.")
    refuses_edit(desk, 3, "is not minor", claim, "--headline=No", "--minor")


def entered(desk, text):
    """A published check by Ben, with a source that it cites and one that it doesn't."""
    claim = write_claim(desk, text)
    cited, spare = (desk.by("ben", "source", "add", claim, "--stance=refutes", "--note", note,
                            "--url", URL + note) for note in ("Wombat", "Spare"))
    verdict = write_verdict(desk, claim, "false", "Quokka did it.", "--cite", cited)
    desk.by("cyd", "endorse", verdict)
    desk.by("cyd", "publish", spare)
    return claim, cited, spare, verdict


def no_edit_brings_back_what_was_removed(folder, _):
    desk = staffed_desk(folder)
    for how in ("takedown", "--reason=No."), ("retract", "--erase", "--reason=No."):
        for at in 1, 3:
            ids = entered(desk, f"It is {how[0]} {at}.")
            edit = desk.by("ben", "edit", ids[0], "--source", ids[1], "--title=A", "--minor")
            desk.by("cyd", how[0], ids[at], *how[1:])
            desk.by("cyd", "endorse", edit, code=3)
            check("would bring back" in " ".join(desk.said.split()), desk.said)
    claim, *_ = entered(desk, "It is mendd.")
    mended = desk.by("harbor", "edit", claim, "--text=It is mended.", "--minor", "--publish")
    newest = desk.json("show", mended)["about"][0]["id"]
    desk.by("cyd", "takedown", mended)
    check("Quokka" not in page(desk, f"claim/{newest}/index.html"), "the earlier version stays")
    for cause in "--minor", "--update=More.", "--correction=A headline.":
        words = "--rationale=Quokka did It." if cause == "--minor" else "--headline=No"
        desk.by("harbor", "edit", claim, words, cause, "--publish", code=3)
    check(len(desk.by("cyd", "takedown", mended, "--undo").split()) == 2, desk.said)


def no_edit_takes_along_what_its_author_has_not_named(folder, _):
    desk = staffed_desk(folder)
    claim, cited, spare, verdict = entered(desk, "It is slow.")
    other, *_ = entered(desk, "It is fast.")
    mend = "edit", claim, "--headline=No", "--minor", "--publish"
    desk.by("harbor", "edit", other, "--source", cited, "--title=A", "--minor", code=3)
    desk.by("harbor", *mend, "--source", spare, "--stance=supports", code=3)
    theirs = desk.by("ben", "edit", claim, "--text=It is Slow.", "--review-url", URL,
                     "--correction=We erred.")
    for words in (), ("--from", verdict):
        desk.by("harbor", *mend, *words, code=3)
        check("colleague's draft" in " ".join(desk.said.split()), desk.said)
    own = desk.by("cyd", "verdict", "add", claim, "--rating=false", "--rationale=No.")
    check(desk.json("show", own)["body"]["review_url"] is None, "a draft's address is taken")
    for id in own, theirs:
        desk.by("cyd", "retract", id, "--reason=No.")
    desk.by("harbor", *mend)
    check("Slow" not in page(desk, f"claim/{claim}/index.html"), "the rejected wording is out")


def says(desk, words):
    check(words in " ".join(desk.said.split()), desk.said)


def a_colleagues_edit_goes_out_only_if_it_is_named_and_shown(folder, _):
    desk = staffed_desk(folder)
    claim, _, _, verdict = entered(desk, "It is slow.")
    theirs = desk.by("ben", "edit", claim, "--rationale=Numbat lied.", "--correction=We erred.")
    update = "edit", claim, "--topic=boats", "--update=More.", "--publish"
    for words in (), ("--from", verdict):
        desk.by("harbor", *update, *words, code=3)
        says(desk, f"--from {theirs[:14]}")
    desk.by("harbor", *update, "--from", theirs, "--dry-run")
    says(desk, "before: Quokka did it. rationale, after: Numbat lied.")
    says(desk, "won't get the note of the waiting edit: We erred.")


def a_discarded_edit_does_not_go_out_with_the_next(folder, _):
    desk = staffed_desk(folder)
    claim, cited, *_ = entered(desk, "It is slow.")
    draft = desk.by("ben", "edit", claim, "--text=Numbat.", "--source", cited, "--note=Numbat", "--update=So.")
    desk.by("ben", "retract", draft, "--reason=No.")
    desk.run("list", "waiting", code=1)
    mend = "edit", claim, "--headline=No", "--minor"
    desk.by("cyd", "endorse", desk.by("ben", *mend))
    shown = page(desk, f"claim/{claim}/index.html")
    check("Wombat" in shown and "Numbat" not in shown, shown)


def a_source_that_was_added_for_a_discarded_edit_has_to_be_named(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    added = desk.by("ben", "source", "add", claim, "--stance=refutes", "--note=Numbat", "--url", URL)
    update = "edit", claim, "--headline=No", "--update=More.", "--publish"
    desk.by("ben", "retract", desk.by("ben", "edit", claim, "--cite", added, "--update=So."), "--reason=No.")
    desk.by("harbor", *update)
    check("Numbat" not in page(desk, f"claim/{claim}/index.html"), "the discarded source is out")
    desk.by("harbor", *update, "--cite", added)
    check("Numbat" in page(desk, f"claim/{claim}/index.html"), "the named source is missing")


def each_removal_reaches_the_retracted_versions_of_a_minor_edit(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    middle, last = (desk.by("harbor", "edit", claim, "--headline", text, "--minor", "--publish")
                    for text in ("No", "No!"))
    desk.by("harbor", "retract", middle, "--reason=No.")
    shown = page(desk, f"claim/{claim}/index.html").count("Quokka")
    check(shown > 0, "the page lacks the retracted reasons")
    for words in ("hide", last), ("--as", "harbor", "takedown", last):
        desk.run(*words, "--reason=No.")
        check("Quokka" not in page(desk, f"claim/{claim}/index.html"), words)
        desk.run(*words, "--undo")
        check(page(desk, f"claim/{claim}/index.html").count("Quokka") == shown, words)
    desk.by("harbor", "retract", last, "--erase", "--reason=No.")
    check("Quokka" not in str(desk.json("chain", claim)), "the reasons are still there")


def an_undo_leaves_the_order_for_an_earlier_version(folder, _):
    desk = staffed_desk(folder)
    for words in ("hide",), ("--as", "harbor", "takedown"):
        claim, _, _, first = entered(desk, f"It needs a {words[-1]}.")
        last = desk.by("harbor", "edit", claim, "--rationale=He did it.", "--minor", "--publish")
        desk.run(*words, first, "--reason=A court says so.")
        desk.run(*words, last, "--reason=For a day.")
        desk.run(*words, last, "--undo")
        shown = page(desk, f"claim/{claim}/index.html")
        check("He did it." in shown and "Quokka" not in shown, words)


def an_undo_lifts_only_the_erasures_that_were_ordered_together(folder, _):
    desk = staffed_desk(folder)
    claim, _, _, first = entered(desk, "It is slow.")
    middle, last = (desk.by("harbor", "edit", claim, "--headline", text, "--minor", "--publish")
                    for text in ("No", "No!"))
    desk.run("erase", first, "--reason=A court says so.")
    desk.run("erase", last, "--reason=By mistake.")
    desk.run("erase", last, "--undo", "--reason=Back.")
    bodies = [desk.json("show", id)["state"]["body"] for id in (first, middle, last)]
    check(bodies == ["erased", "missing", "missing"], bodies)


def each_removal_reaches_the_earlier_version_of_a_source(folder, _):
    desk = staffed_desk(folder)
    for at, words in enumerate((("hide",), ("erase",), ("--as", "harbor", "takedown"),
                                ("--as", "harbor", "retract", "--erase"))):
        claim, cited, *_ = entered(desk, f"It has {at} decks.")
        desk.by("harbor", "edit", claim, "--source", cited, "--note=Wombat!", "--minor", "--publish")
        chain = f"api/v1/claims/{claim}/chain.json"
        check("Wombat" in page(desk, chain), "the source is missing")
        desk.run(*words, desk.json("chain", claim)["sources"][-1]["record"]["id"], "--reason=No.")
        check("Wombat" not in page(desk, chain), words)


def a_waiting_edit_takes_no_later_source_of_a_colleague(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    desk.by("ben", "edit", claim, "--headline=No", "--update=More.")
    desk.by("cyd", "source", "add", claim, "--stance=refutes", "--note=Numbat", "--url", URL)
    desk.by("harbor", "endorse", desk.by("ben", "edit", claim, "--headline=No!"))
    check("Numbat" not in page(desk, f"claim/{claim}/index.html"), "the source is out")


def a_mended_correction_keeps_its_note(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    desk.by("ben", "edit", claim, "--rationale=We misread it.", "--correction=We erred.")
    for cause in "--minor", "--update=More.":
        desk.by("ben", "edit", claim, "--headline=No", cause, code=3)
        says(desk, "would lose its note")
    desk.by("cyd", "endorse", desk.by("ben", "edit", claim, "--headline=No"))
    check("We erred." in page(desk, f"claim/{claim}/index.html"), "the note is lost")


def ids_from_before_an_edit_mislead_nobody(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("it is red.")
    verdict = desk.add_verdict(claim, "false", "No.")
    desk.run("edit", claim, "--text=It is red.", "--minor")
    check(re.search("It is red.*FALSE|FALSE.*It is red", desk.run("chain", claim, "--brief"), re.S), "no rating")
    desk.refuses("newer wording", "verdict", "add", claim, "--rating=true", "--rationale=Yes.",
                 "--correction=We erred.", code=3)
    check("Verdict retracted" in desk.run("retract", verdict, "--reason=No.", "--dry-run"), "it stays")
    desk.run("edit", claim, "--rating=true", "--update=It was painted.")
    desk.run("edit", claim, "--from", verdict, "--rationale=Never.", "--update=So.", "--dry-run")
    says(desk, "the rating has changed to true")


def a_mended_cell_undoes_no_correction(folder, _):
    row = ("claim,rating,url,speaker,said,rationale,sources\n"
           f"It is free.,False,{URL}1,Ann Lee,2026-01-02,Bob lied.,")
    for number, change in enumerate(("--rating=true", "--speaker=Ben Ito", "--clear=speaker",
                                     "--said=2026-02-03", "--rationale=Bob erred.")):
        desk = new_desk(folder, f"desk{number}")
        desk.run("import", "--yes", desk.write("a.csv", f"{row}\n"), "--own")
        claim = re.search(r"claim1\w+", desk.run("search", "free"))[0]
        desk.run("edit", claim, change, "--correction=We erred.")
        corrected = rows(desk)[0]
        for name, code in ("a.csv", 0), ("b.csv", 5):  # Each later file lacks a source.
            desk.run("import", "--yes", desk.write(name, f"{row}{URL}2\n"), "--own", "--quiet",
                     code=code)
            [now] = rows(desk)
            check(f"{URL}2" in now["sources"] and all(now[cell] == corrected[cell] for cell in (
                "assay-rating", "speaker", "said", "rationale")), (change, name, now))
            rating = "True" if number == 0 else "False"
            desk.run("import", "--yes", "--own", desk.write(
                "c.csv", f"claim,rating,url,sources\nIt is free.,{rating},{URL}1,{URL}3\n"), code=5)


def another_sheet_returns_to_a_rating_only_with_an_answer(folder, _):
    desk = new_desk(folder)
    for number, rating in enumerate(("False", "Misleading", "False")):
        words = "import", "--yes", "--own", desk.write(
            f"{number}.csv", f"claim,rating,url,rationale\nIt is free.,{rating},{URL},Why {number}.\n")
        desk.run(*words, code=5 if number == 2 else 0)
        asked = desk.said
        if number == 0:
            desk.run("edit", re.search(r"claim1\w+", desk.run("search", "free"))[0], "--headline=Hi", "--minor")
    check("Why 1." in str(rows(desk)), rows(desk))
    desk.run(*words, "--answer", re.search(r"conflict \w+=import", asked)[0])
    check("Why 2." in str(rows(desk)), rows(desk))


def no_new_verdict_takes_along_the_source_of_an_abandoned_edit(folder, _):
    for name in "discarded", "uncited", "replaced":
        desk = staffed_desk(tempfile.mkdtemp(dir=folder))
        claim, cited, *_ = entered(desk, "It is slow.")
        other = desk.by("cyd", "source", "add", claim, "--stance=context", f"--url={URL}9")
        desk.by("cyd", "publish", other)
        draft = desk.by("ben", "edit", claim, "--source", other if name == "uncited" else cited,
                        "--note=Numbat", "--update=So.")
        ways = [f"--cite={cited}"]
        if name != "replaced":
            desk.by("ben", "retract", draft, "--reason=No.")
            ways.append("--cite-all")
        for number, cites in enumerate(ways):
            desk.by("cyd", "endorse", write_verdict(desk, claim, "false", f"No. {number}", cites))
            shown = page(desk, f"claim/{claim}/index.html")
            check(f"No. {number}" in shown and "Wombat" in shown and "Numbat" not in shown, name)


def an_old_wording_gets_no_correction_that_would_not_count(folder, _):
    desk = new_desk(folder)
    first = desk.add_claim("It is fre.")
    verdict = desk.add_verdict(first, "false", "No.")
    second = desk.run("claim", "correct", first, "--text=It is free.")
    desk.run("verdict", "add", second)
    desk.run("claim", "correct", second, "--topic=boats")
    for replaced in (), ("--supersedes", verdict):
        desk.refuses("newer wording", "verdict", "add", first, "--rating=true", "--rationale=Yes.",
                     "--correction=We erred.", *replaced, code=3)


def the_export_keeps_the_rating_of_the_newer_wording(folder, _):
    desk = new_desk(folder)
    old, new = desk.add_claim("It is fre."), desk.add_claim("It is free.")
    desk.run("link", new, "same-as", old)
    verdict = desk.add_verdict(new, "false", "It costs money.")
    desk.run("verdict", "add", old, "--rating=true", "--rationale=Yes.", "--supersedes", verdict)
    desk.run("link", new, "replaces", old)
    check("FALSE" in desk.run("chain", new, "--brief"), "the page has another rating")
    check(len(rows(desk)) == 1 and "It costs money." in str(rows(desk)), rows(desk))


def an_uncited_source_goes_out_with_its_edit(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("It is red.")
    source = desk.run("source", "add", claim, "--stance=refutes", "--url", URL)
    desk.run("verdict", "add", claim, "--rating=false", "--rationale=No.")
    desk.run("edit", claim, "--source", source, "--note=Wombat", code=2)
    desk.run("edit", claim, "--source", source, "--note=Wombat", "--minor")
    check("Wombat" in page(desk, f"claim/{claim}/index.html"), "the source waits")


def an_edit_shows_what_it_changes(folder, _):
    desk = new_desk(folder)
    claim = desk.run("claim", "add", "--text=It is red.", "--topic=paint", "--topic=cars")
    source = desk.run("source", "add", claim, "--stance=refutes", "--url", URL)
    desk.run("verdict", "add", claim, "--rating=false", "--rationale=No.")
    desk.run("edit", claim, "--topic=boats", "--minor", "--dry-run")
    check("paint" in desk.said and "boats" in desk.said, desk.said)
    for note in "One", "Two":
        desk.run("edit", claim, "--source", source, "--title" if note == "One" else "--note",
                 note, "--minor")
    check("has a newer version" in desk.said, desk.said)


def a_part_with_rival_drafts_is_not_approved_with_its_whole(folder, _):
    desk = staffed_desk(folder)
    whole, part = write_claim(desk, "Two things."), write_claim(desk, "One thing.")
    desk.by("ben", "link", part, "part-of", whole)
    for rating in "true", "false":
        write_verdict(desk, part, rating, "So.", "--beside")
    desk.by("cyd", "endorse", whole, code=(2, 3))
    check("several" in desk.said, desk.said)


def edit_lays_its_fields_over_the_newest_version(folder, _):
    desk = staffed_desk(folder, ())
    claim = write_claim(desk, "the ferry is free.")
    first = write_verdict(desk, claim, "false", "It costs 2.")
    words = "edit", claim, "--text=The ferry is free.", "--minor"
    count = desk.json("stats")["records"]
    told = desk.by("cyd", *words, "--dry-run")
    check("then: False – Claim: The ferry" in told and "before: the ferry" in desk.said, told)
    effect = desk.json(*words, "--dry-run", by="cyd")
    check([each["after"] for each in effect["checks"]] == ["False – Claim: The ferry is free."] and
          desk.json("stats")["records"] == count, effect)
    desk.by("ben", "edit", claim, "--rationale=It costs 3.", "--correction=We misread.")
    refuses_edit(desk, 3, 'a colleague has changed "rationale"',
                 claim, "--from", first, "--rationale=It costs 2!", "--minor")
    last = desk.json("show", desk.by("cyd", "--json", *words, "--from", first))
    check(last["body"]["rationale"] == "It costs 3.", last)


def an_edit_names_the_rating_that_stays_on_an_undone_rewording(folder, _):
    desk = staffed_desk(folder, ())
    claim = write_claim(desk, "The ferry is free.")
    write_verdict(desk, claim, "false", "No.")
    newer = desk.by("cyd", "claim", "correct", claim, "--text=The bus is free.")
    laptop = desk.copy("laptop")
    left = laptop.by("harbor", "verdict", "add", newer)
    desk.by("cyd", "retract", newer, "--reason=The ferry.", "--go-back")
    desk.run("import", laptop.export("export", "--all"))
    desk.by("cyd", "edit", claim, "--rating=mixed", "--update=On Sundays.")
    check(f"assay retract {left[:14]}" in " ".join(desk.said.split()), desk.said)


def minor_edits_end_before_the_page_is_full(folder, _):
    desk = staffed_desk(folder, ())
    claim = write_claim(desk, "The ferry is free.")
    write_verdict(desk, claim, "false", "No.")
    for count in range(1, 31):
        desk.by("cyd", "edit", claim, f"--headline=N{'o' * count}", "--minor")
    refuses_edit(desk, 3, "Use --update TEXT", claim, "--headline=No", "--minor")
    for count in range(25):
        updated = desk.by("cyd", "edit", claim, f"--headline=No. {count}", "--update=More.")
    desk.by("cyd", "edit", claim, "--headline=No, 24!", "--minor")
    check(desk.json("chain", claim)["verdicts"][1]["record"]["id"] == updated, "its note is cut off")


if __name__ == "__main__":
    main([
        each_change_is_shown_with_its_day,
        an_export_of_a_reworded_check_is_known_again,
        a_verdict_on_a_reworded_draft_is_signed_again,
        the_note_of_a_replaced_correction_stays_inside,
        crossed_signoffs_leave_the_old_verdict,
        a_verdict_keeps_its_word,
        a_new_verdict_keeps_its_article_and_an_update_gets_a_new_date,
        edit_says_what_to_do,
        no_edit_brings_back_what_was_removed,
        no_edit_takes_along_what_its_author_has_not_named,
        a_colleagues_edit_goes_out_only_if_it_is_named_and_shown,
        a_discarded_edit_does_not_go_out_with_the_next,
        a_source_that_was_added_for_a_discarded_edit_has_to_be_named,
        each_removal_reaches_the_retracted_versions_of_a_minor_edit,
        an_undo_leaves_the_order_for_an_earlier_version,
        an_undo_lifts_only_the_erasures_that_were_ordered_together,
        each_removal_reaches_the_earlier_version_of_a_source,
        a_waiting_edit_takes_no_later_source_of_a_colleague,
        a_mended_correction_keeps_its_note,
        ids_from_before_an_edit_mislead_nobody,
        a_mended_cell_undoes_no_correction,
        another_sheet_returns_to_a_rating_only_with_an_answer,
        no_new_verdict_takes_along_the_source_of_an_abandoned_edit,
        an_old_wording_gets_no_correction_that_would_not_count,
        the_export_keeps_the_rating_of_the_newer_wording,
        an_uncited_source_goes_out_with_its_edit,
        an_edit_shows_what_it_changes,
        a_part_with_rival_drafts_is_not_approved_with_its_whole,
        only_a_change_without_a_cause_gets_the_advice_to_give_one,
        edit_lays_its_fields_over_the_newest_version,
        an_edit_names_the_rating_that_stays_on_an_undone_rewording,
        minor_edits_end_before_the_page_is_full,
    ])
