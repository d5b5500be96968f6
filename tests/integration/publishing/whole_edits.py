# SPDX-License-Identifier: Apache-2.0
"""An edit is whole: its sources, its headline, what it may call minor, and who
drafted it."""

import json

from driver import check, main, new_desk, same
from integration.publishing.corrections import URL, entered, page, rows, says, text_of
from integration.publishing.drafts import staffed_desk, waiting_in, write_claim, write_verdict

HEADLINE = "The town paid nothing"


def add_source(desk, key, claim, note):
    return desk.by(key, "source", "add", claim, "--stance=context", "--note", note,
                   "--url", URL + note)


def public(desk, **sources):
    return {name for name, id in sources.items() if not desk.state(id)["is_waiting"]}


def a_minor_edit_takes_only_the_sources_that_it_cites(folder, _):
    desk = staffed_desk(folder)
    claim, _, spare, _ = entered(desk, "It is slow.")
    own, theirs, cited = (add_source(desk, key, claim, note) for key, note in (
        ("ben", "Own"), ("harbor", "Theirs"), ("ben", "Cited")))
    edit = desk.by("ben", "edit", claim, "--text=It is Slow.", "--cite", cited, "--minor")
    later = add_source(desk, "cyd", claim, "Later")
    desk.by("cyd", "endorse", edit)
    says(desk, own[:14])
    same(public(desk, own=own, theirs=theirs, cited=cited, later=later), {"cited"})
    check(own[:14] in desk.run("list", "waiting"), "the source is lost")
    desk.by("cyd", "publish", own)
    same(public(desk, own=own, theirs=theirs, spare=spare), {"own", "spare"})


def a_correction_takes_no_uncited_source(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    earlier = add_source(desk, "harbor", claim, "Earlier")
    verdict = write_verdict(desk, claim, "true", "Yes.", "--correction=We erred.")
    later = {key: add_source(desk, key, claim, key) for key in ("ben", "cyd", "harbor")}
    desk.by("cyd", "endorse", verdict)
    same(public(desk, earlier=earlier, **later), set())


def a_first_verdict_takes_its_authors_sources_also_after_a_discarded_one(folder, _):
    desk = staffed_desk(folder)
    claim = write_claim(desk, "It is slow.")
    first = add_source(desk, "ben", claim, "First")
    desk.by("ben", "retract", write_verdict(desk, claim, "true", "Yes.", "--cite", first),
            "--reason=No.")
    verdict = write_verdict(desk, claim, "false", "No.")
    later = add_source(desk, "harbor", claim, "Later")
    desk.by("cyd", "endorse", verdict)
    same(public(desk, first=first, later=later), {"first"})


def new_sources_are_discarded_with_their_edit(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    cited, spare = (add_source(desk, "ben", claim, note) for note in ("Cited", "Other"))
    edit = desk.by("ben", "edit", claim, "--text=It was slow.", "--cite", cited, "--update=So.")
    wording = desk.json("show", edit)["about"][0]["id"]
    desk.by("ben", "retract", edit, "--reason=No.")
    desk.by("ben", "retract", wording, "--reason=No.", code=1)
    same(list(waiting_in(desk)), [spare])
    desk.by("cyd", "endorse", desk.by("ben", "edit", claim, "--headline=Hi", "--update=More."))
    desk.by("cyd", "endorse", write_verdict(desk, claim, "true", "Yes.", "--cite-all"))
    desk.attempt("publish", claim, by="cyd")
    same(public(desk, cited=cited, spare=spare), {"spare"})


def a_source_stays_with_the_draft_that_comes_back(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    source = add_source(desk, "ben", claim, "Numbat")
    first = desk.by("ben", "edit", claim, "--cite", source, "--update=So.")
    desk.by("ben", "retract", desk.by("ben", "edit", claim, "--headline=Hi"), "--reason=No.")
    desk.by("cyd", "endorse", first)
    same(public(desk, source=source), {"source"})


def an_edit_leaves_the_sources_of_one_from_another_laptop(folder, _):
    desk = staffed_desk(folder)
    claim, *_ = entered(desk, "It is slow.")
    laptop = desk.copy("laptop")
    source = add_source(desk, "ben", claim, "Numbat")
    desk.by("ben", "edit", claim, "--cite", source, "--update=So.")
    other = laptop.by("cyd", "edit", claim, "--headline=Hi", "--correction=We erred.")
    desk.run("import", laptop.export("export", "--all", "--unpublished"))
    desk.by("harbor", "endorse" if desk.state(other)["is_waiting"] else "show", other)
    same(public(desk, other=other, source=source), {"other"})


def with_waiting_correction(desk):
    claim, *_ = entered(desk, "It is slow.")
    cited, spare = (add_source(desk, "ben", claim, note) for note in ("Cited", "Other"))
    draft = desk.by("ben", "edit", claim, "--rating=true", "--correction=We erred.",
                    "--cite", cited)
    return claim, draft, {"cited": cited, "spare": spare}


def a_rewording_leaves_the_sources_of_a_waiting_correction(folder, _):
    desk = staffed_desk(folder)
    claim, _, sources = with_waiting_correction(desk)
    desk.by("harbor", "claim", "correct", claim, "--text=It was slow.", "--publish")
    same(public(desk, **sources), set())


def a_verdict_that_is_written_anew_leaves_the_sources_of_a_draft(folder, _):
    desk = staffed_desk(folder)
    claim, _, sources = with_waiting_correction(desk)
    desk.by("harbor", "verdict", "add", claim, "--rating=false", "--rationale=Still no.",
            "--update=More.", "--publish")
    same(public(desk, **sources), set())
    desk.by("cyd", "endorse", desk.by("ben", "edit", claim, "--headline=Hi", "--update=So."))
    same(public(desk, **sources), set())
    check(sources["cited"][:14] in desk.run("list", "waiting"), "the source is lost")


def an_edit_of_a_draft_takes_what_that_cites(folder, _):
    desk = staffed_desk(folder)
    claim, draft, sources = with_waiting_correction(desk)
    desk.by("harbor", "edit", claim, "--from", draft, "--headline=Hi",
            "--correction=We erred.", "--publish")
    same(public(desk, **sources), {"cited"})


def a_retraction_names_the_sources_that_it_discards(folder, _):
    desk = staffed_desk(folder)
    _, draft, sources = with_waiting_correction(desk)
    effect = desk.json("retract", draft, "--reason=No.", "--dry-run", by="ben")
    same([entry["id"] for entry in effect["stays"] if entry["reason"] == "discarded"],
         [sources["cited"]])
    desk.by("ben", "retract", draft, "--reason=No.")
    for words in "discarded with the edit", "assay publish SOURCE", sources["cited"][:14]:
        says(desk, words)
    desk.by("cyd", "publish", sources["cited"])
    same(public(desk, **sources), {"cited"})


def with_headline(folder):
    desk = staffed_desk(folder)
    claim = write_claim(desk, "The town paid.")
    desk.by("cyd", "endorse", write_verdict(desk, claim, "false", "No.", "--headline", HEADLINE))
    return desk, ("edit", claim, "--correction=We erred.")


def findings(desk):
    return [(row["assay-rating"], row["assay-headline"]) for row in rows(desk)]


def a_script_decides_about_the_old_headline(folder, _):
    desk, edit = with_headline(folder)
    for words in ("--rating=mostly-false",), ("--rating=true", "--headline=It did"):
        desk.by("ben", *edit, *words, "--dry-run")
    desk.by("ben", *edit, "--rating=true", "--clear=headline", "--dry-run")
    says(desk, f"headline, before: {HEADLINE} headline, after: (none)")
    anew = "verdict", "add", edit[1], "--rating=true", "--rationale=Yes.", "--headline", HEADLINE
    for words in (*edit, "--rating=mixed"), (*edit, "--rating=true", "--yes"), anew:
        desk.by("ben", *words, code=3)
        for advice in HEADLINE, "--headline TEXT", "--clear headline", "--keep-headline":
            says(desk, advice)
    desk.run("list", "waiting", code=1)
    desk.by("ben", *anew, "--keep-headline", "--dry-run")
    desk.by("ben", *edit, "--rating=true", "--keep-headline")
    desk.by("cyd", "endorse", desk.by("ben", *edit, "--rationale=It is kept once."))
    same(findings(desk), [("true", HEADLINE)])


def a_draft_does_not_hide_the_old_headline(folder, _):
    desk, edit = with_headline(folder)
    desk.by("ben", *edit, "--rating=true", "--headline=It did")
    desk.by("ben", *edit, "--headline", HEADLINE, code=3)
    says(desk, "--keep-headline")


def a_manifest_decides_about_the_old_headline(folder, _):
    desk = new_desk(folder)
    verdict = {"rationale": "We asked.", "headline": HEADLINE}
    path = desk.write("checks.json", json.dumps({
        "format": "assay-manifest/1", "claims": [{"text": "The town paid.", "verdicts": [
            {**verdict, "key": "a", "rating": "false"},
            {**verdict, "rating": "true", "supersedes": ["a"]}]}]}))
    desk.refuses("--keep-headline", "load", path, code=3)
    desk.run("list", "claims", code=1)
    desk.run("load", path, "--keep-headline")
    same(findings(desk), [("true", HEADLINE)])


def a_terminal_asks_about_the_old_headline(folder, _):
    desk, edit = with_headline(folder)
    words = "--as=harbor", *edit, "--rating=true", "--publish"
    seen = desk.on_terminal(*words, typed=b"\n\x04", code=1)
    check(HEADLINE in " ".join(seen.split()) and seen.count("Drop the headline") == 2, seen)
    same(findings(desk), [("false", HEADLINE)])
    for answer, headline in (b"n", HEADLINE), (b"y", ""):
        copy = desk.copy(answer.decode())
        same(copy.on_terminal(*words, typed=answer + b"\ny\n").count("Drop the headline"), 1)
        same(findings(copy), [("true", headline)])


def a_denial_or_a_number_in_words_is_not_minor(folder, _):
    desk = new_desk(folder)
    for is_minor, before, after in (
            (False, "It costs 20 million.", "It costs 20 billion."),
            (False, "It costs 20 milion.", "It costs 20 billion."),
            (False, "It is free.", "It is not free."),
            (False, "It isn't free.", "It is free."),
            (False, "It is now free.", "It is not free."),
            (False, "It has twelve lanes.", "It has eleven lanes."),
            (False, "It has thirteen lanes.", "It has fourteen lanes."),
            (False, "It rose from five to nine.", "It rose from nine to five."),
            (False, "It is not fast, it is cheap.", "It is fast, it is not cheap."),
            (False, "Either boat sank.", "Neither boat sank."),
            (False, "Sie fährt mit Öl.", "Sie fährt ohne Öl."),
            (False, "Он был там.", "Он не был там."),
            (True, "It is not fre.", "It is not free."),
            (True, "It costs 20 milion.", "It costs 20 million."),
            (True, "It costs a thousend.", "It costs a thousand."),
            (True, "It is nto free.", "It is not free."),
            (True, "Cvoid19 is over.", "Covid19 is over."),
            (True, "It isnt free.", "It isn't free."),
            (True, "It is not not free.", "It is not free."),
            (True, "It is not free.", "It isn’t free."),
            (True, "twelve boats sank", "Twelve boats sank.")):
        claim = desk.add_claim(before)
        desk.add_verdict(claim, "false", "So.")
        done = desk.attempt("edit", claim, "--text", after, "--minor")
        same((before, after, done.returncode), (before, after, 0 if is_minor else 3))


def each_text_of_a_check_is_compared(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("It is free.")
    cited, spare = (desk.run("source", "add", claim, "--stance=refutes", "--url", URL + path,
                             "--title=Fares rise", "--note=It has fares.") for path in "ab")
    desk.add_verdict(claim, "false", "It has fares.", "--headline=It costs money", "--cite", cited)
    for field, *words in (("headline", "--headline=It costs no money"),
                          ("rationale", "--rationale=It has no fares."),
                          ("title", "--source", cited, "--title=Fares never rise"),
                          ("note", "--source", spare, "--note=It has two fares.")):
        desk.run("edit", claim, *words, "--minor", code=3)
        says(desk, f'"{field}" is not minor')
    desk.run("edit", claim, "--rationale=It has no fares.", "--correction=We erred.")


def a_new_topic_needs_no_cause(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("It is free.", "--topic=baots")
    first = desk.add_verdict(claim, "false", "No.", "--published=2020-01-02")
    source = desk.run("source", "add", claim, "--stance=refutes", "--url", URL)
    for more in "--text=It is Free.", "--headline=Hi", f"--cite={source}":
        desk.run("edit", claim, "--topic=boats", more, code=2)
    verdict = desk.json("show", desk.run("edit", claim, "--topic=boats"))
    same(verdict["credit"]["record"]["id"], first)
    same([(row["topics"], row["published"], row["assay-notice"]) for row in rows(desk)],
         [("boats", "2020-01-02", "")])
    check("It is free" not in page(desk, "corrections/index.html"), "it is a correction")


def readers_learn_who_drafted_a_check_that_an_editor_has_mended(folder, _):
    desk = staffed_desk(folder)
    for is_credited, *edits in ((True, "--rationale=Divers measured it."),
                                (True, "--headline=Hi", "--text=The Pier sinks."),
                                (False, "--rationale=Divers never mesured it."),
                                (False, "--headline=Hi", "--rating=true")):
        claim = write_claim(desk, "The pier sinks.")
        write_verdict(desk, claim, "false", "Divers mesured it, Numbat.")
        for edit in edits:
            verdict = desk.by("harbor", "edit", claim, edit, "--keep-headline")
        desk.by("harbor", "publish", verdict)
        claim = desk.json("show", verdict)["about"][0]["id"]
        desk.by("harbor", "edit", claim, "--lang=en-GB", "--minor", "--publish")
        shown = text_of(page(desk, f"claim/{claim}/index.html"))
        same((edits, "by an editor · drafted by a fact-checker" in shown), (edits, is_credited))
        reader = new_desk(folder, f"reader{claim[6:14]}")
        reader.run("import", desk.export())
        same(reader.json("chain", claim)["verdicts"][0]["drafted_by"],
             {"role": "checker", "name": None} if is_credited else None)
        same("Drafted by" in reader.run("chain", claim, "--full"), is_credited)


if __name__ == "__main__":
    main([
        a_minor_edit_takes_only_the_sources_that_it_cites,
        a_correction_takes_no_uncited_source,
        a_first_verdict_takes_its_authors_sources_also_after_a_discarded_one,
        new_sources_are_discarded_with_their_edit,
        a_source_stays_with_the_draft_that_comes_back,
        an_edit_leaves_the_sources_of_one_from_another_laptop,
        a_rewording_leaves_the_sources_of_a_waiting_correction,
        a_verdict_that_is_written_anew_leaves_the_sources_of_a_draft,
        an_edit_of_a_draft_takes_what_that_cites,
        a_retraction_names_the_sources_that_it_discards,
        a_script_decides_about_the_old_headline,
        a_draft_does_not_hide_the_old_headline,
        a_manifest_decides_about_the_old_headline,
        a_terminal_asks_about_the_old_headline,
        a_denial_or_a_number_in_words_is_not_minor,
        each_text_of_a_check_is_compared,
        a_new_topic_needs_no_cause,
        readers_learn_who_drafted_a_check_that_an_editor_has_mended,
    ])
