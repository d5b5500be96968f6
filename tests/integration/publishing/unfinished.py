# SPDX-License-Identifier: Apache-2.0
"""In a desk with the default, unfinished work waits. In any desk, a verdict takes along
only the sources that it has chosen."""

import os
import re

from driver import Ledger, check, found_in, main, new_desk, new_ledger, same, web
from driver.guide import html
from integration.privacy.pictures_support import picture
from integration.publishing.drafts import ratings_of, staffed_desk, waiting_in

LATER = "--at=2099-01-01T00:00:00Z"


def default_desk(folder, name="desk"):
    """Its root key has the ledger's name. Ben needs no sign-off."""
    desk = new_desk(folder, name, is_open=False)
    desk.add_member("ben", "checker")
    return desk


def add_source(desk, claim, note, *options, by="desk", **more):
    return desk.by(by, "source", "add", claim, "--stance=refutes", "--note", note,
                   "--url=https://a.example/", *options, **more)


def rate(desk, claim, *options, why="No.", by="desk", **more):
    return desk.add_verdict(claim, "false", why, *options, by=by, **more)


def public(desk, **records):
    return {name for name, id in records.items() if not desk.state(id)["is_waiting"]}


def at_partner(desk, *words):
    """Those of the words that a partner has after it got all that it may."""
    partner = Ledger(desk.folder, "partner")
    if not partner.path.exists():
        partner.init().trust(desk.team)
    partner.run("import", desk.export())
    return found_in(partner, words)


def published_check(desk, text="The dam leaks."):
    claim = desk.add_claim(text, by="desk")
    return claim, rate(desk, claim, "--cite", add_source(desk, claim, "Report"))


def a_new_desk_keeps_its_work_until_the_verdict(folder, _):
    site = web.Web({f"/{word}": html(f"It says {word}.") for word in ("Quoll", "Bilby", "Dingo")})
    desk = new_ledger(folder, "desk")
    desk.team = desk.run("init", "--name", "Harbor").split()[-1]
    saved = "--save", "--allow-private", "--url"
    claim = desk.run("claim", "add", "--text=A Numbat did it.", *saved, site.url("/Quoll"))
    check("Not published" in desk.said, desk.said)
    desk.run("source", "add", claim, "--stance=refutes", "--note=Wombat", *saved, site.url("/Bilby"))
    desk.run("capture", site.url("/Dingo"), "--allow-private")
    words = "Numbat", "Quoll", "Wombat", "Bilby"
    same(at_partner(desk, *words, "Dingo"), set())
    rate(desk, claim, by=None)
    same(at_partner(desk, *words, "Dingo"), set(words))
    same([entry["kind"] for entry in waiting_in(desk).values()], ["capture"])


def publish_lets_work_out_as_it_is_entered(folder, _):
    site = web.Web({f"/{word}": html(f"It says {word}.") for word in ("Quoll", "Dingo")})
    for name, make, key in ("a", default_desk, "ben"), ("b", staffed_desk, "harbor"):
        os.mkdir(f"{folder}/{name}")
        desk = make(f"{folder}/{name}")
        page = desk.by(key, "capture", site.url("/Quoll"), "--allow-private")
        claim = desk.by(key, "claim", "add", "--text=A Numbat.", "--capture", page, "--publish")
        add_source(desk, claim, "Kept", by=key)
        add_source(desk, claim, "Wombat", "--publish", by=key)
        desk.by(key, "capture", site.url("/Dingo"), "--allow-private", "--publish")
        words = "Quoll", "Numbat", "Wombat", "Dingo"
        same(at_partner(desk, *words, "Kept"), set(words))
        add_source(desk, desk.add_claim("A draft.", by=key), "Early", "--publish", by=key, code=3)
    desk.refuses("Ask an editor", "claim", "add", "--text=Mine.", "--publish", by="ben", code=3)
    desk.refuses("Ask an editor", "capture", site.url("/Dingo"), "--publish", by="ben", code=3)
    desk.refuses("either", "capture", site.url("/Dingo"), "--publish", "--unsigned", code=2)


def an_embargo_holds_the_whole_check_also_after_a_new_verdict(folder, _):
    desk = default_desk(folder)
    claim = desk.add_claim("A Numbat did it.", by="desk")
    add_source(desk, claim, "Wombat")
    rate(desk, claim, LATER)
    verdict = rate(desk, claim, why="Not at all.")
    same(waiting_in(desk)[verdict]["waits_for"], "hour")
    desk.by("desk", "edit", claim, "--headline=Quoll")
    rate(desk, claim, "--beside", code=3)
    same(at_partner(desk, "Numbat", "Wombat", "Not at all", "Quoll"), set())


def the_rule_stays_when_nobody_needs_a_signoff(folder, _):
    desk = default_desk(folder)
    desk.by("desk", "team", "profile", "--signoffs=0")
    claim = desk.add_claim("It sank.", by="ben")
    same(public(desk, claim=claim), set())
    same(public(desk, claim=claim, verdict=rate(desk, claim, by="ben")), {"claim", "verdict"})
    desk.by("desk", "team", "profile", "--hold=no")
    same(public(desk, claim=desk.add_claim("It rose.", by="ben")), {"claim"})
    desk.by("desk", "team", "profile", "--hold=yes")
    same(public(desk, verdict=rate(desk, desk.add_claim("It fell.", by="ben"), by="ben")), set())


def links_and_wordings_wait_with_a_new_claim(folder, _):
    desk = default_desk(folder)
    known, _ = published_check(desk)
    first = desk.add_claim("A Numbat did it.", by="desk")
    source = add_source(desk, first, "Wombat")
    claim = desk.by("desk", "claim", "correct", first, "--text=Somebody did it.")
    link = desk.by("desk", "link", claim, "contradicts", known)
    objection = desk.by("ben", "challenge", claim, "--reason=Quoll")
    records = {"claim": claim, "source": source, "link": link, "objection": objection}
    same(public(desk, **records), set())
    desk.by("desk", "edit", claim, "--rating=false", "--rationale=No.")
    same(public(desk, first=first, **records), {"claim", "source", "link"})
    same(at_partner(desk, "Numbat", "Wombat"), {"Wombat"})
    check("Wombat" in Ledger(folder, "partner").run("chain", claim, "--full"), "the source is lost")


def edits_publish_and_leave_draft_sources(folder, _):
    site = web.Web({"/page": html("The dam leaks badly.")})
    desk = default_desk(folder)
    claim, _ = published_check(desk)
    lead = add_source(desk, claim, "Numbat")
    rate(desk, claim, "--correction=We erred.", why="Quoll")
    check(lead[:14] in desk.said and "stay in the desk" in desk.said, desk.said)
    edit = desk.by("desk", "edit", claim, "--text=The dam is leaking.", "--rationale=Bilby", "--update=More.")
    check(lead[:14] in desk.said, desk.said)
    claim = desk.json("show", edit)["about"][0]["id"]
    lead = desk.by("desk", "edit", claim, "--source", lead, "--note=Wombat")
    page = desk.by("desk", "capture", site.url("/page"), "--allow-private")
    claim = desk.by("desk", "claim", "correct", claim, "--text=A Dingo leaks.", "--capture", page)
    desk.by("desk", "verdict", "add", claim)
    same(ratings_of(desk, claim), ["false"])
    desk.by("desk", "publish", claim, code=1)
    words = "Quoll", "Bilby", "Dingo", "leaks badly"
    same(at_partner(desk, *words, "Numbat", "Wombat"), set(words))
    same(list(waiting_in(desk)), [lead])


def a_manifest_and_an_import_are_finished(folder, _):
    desk = new_desk(folder, is_open=False)
    source = {"stance": "context", "url": "https://a.example/"}
    desk.load(claims=[
        {"text": "A Numbat.", "sources": [{**source, "note": "Wombat"}]},
        {"text": "A Quoll.", "sources": [{**source, "key": "cited"}, {**source, "note": "Bilby"}],
         "verdicts": [{"rating": "false", "rationale": "No.", "cites": ["cited"]}]}])
    desk.run("import", "--yes", desk.write("old.csv", "claim,rating\nA Dingo sank.,false\n"),
             "--own")
    words = "Numbat", "Wombat", "Quoll", "Bilby", "Dingo"
    same([at_partner(desk, *words), waiting_in(desk)], [set(words), {}])


def work_on_a_partners_claim_waits_for_a_verdict_or_an_objection(folder, _):
    desk, other = default_desk(folder), new_desk(folder, "other")
    claim = other.add_claim("It sank.")
    theirs = other.add_verdict(claim, "true", "Yes.")
    desk.trust(other.team).run("import", other.export())
    cited, spare = (add_source(desk, claim, note) for note in ("Cited", "Spare"))
    objection = desk.by("desk", "challenge", theirs, "--reason=See this.", "--cite", cited)
    same(public(desk, objection=objection, cited=cited, spare=spare), {"objection", "cited"})
    bens = add_source(desk, claim, "Ben's", by="ben")
    verdict = rate(desk, claim)
    check(bens[:14] in desk.said, desk.said)
    same(public(desk, verdict=verdict, spare=spare, bens=bens), {"verdict", "spare"})


def a_verdict_takes_what_it_cites_and_what_that_is_traced_to(folder, _):
    desk = default_desk(folder)
    claim, secret = (desk.add_claim(text, by="desk") for text in ("It sank.", "It will sink."))
    sources = {name: add_source(desk, claim, name, by="ben")
               for name in ("cited", "copy", "origin", "echo", "spare")}
    sources["secret"] = add_source(desk, secret, "secret")
    for one, other in (("cited", "copy"), ("copy", "origin"), ("origin", "cited"),
                       ("echo", "cited"), ("cited", "secret")):
        desk.by("ben", "link", sources[one], "rests-on", sources[other])
    rate(desk, claim, "--cite", sources["cited"])
    check(all(sources[name][:14] in desk.said for name in ("echo", "spare")), desk.said)
    same(public(desk, **sources), {"cited", "copy", "origin"})

    desk.by("ben", "link", sources["cited"], "rests-on", sources["spare"])
    desk.by("desk", "edit", claim, "--rationale=No!", "--minor")
    same(public(desk, spare=sources["spare"]), set())
    desk.by("desk", "edit", claim, "--rationale=No, never.", "--update=More.")
    same(public(desk, **sources), {"cited", "copy", "origin", "spare"})


def a_first_verdict_that_cites_none_takes_its_authors_sources(folder, _):
    desk = staffed_desk(folder)
    claim = desk.add_claim("It sank.", by="ben")
    own, theirs = (add_source(desk, claim, key, by=key) for key in ("ben", "cyd"))
    same(list(waiting_in(desk)), [claim])
    desk.by("cyd", "endorse", rate(desk, claim, by="ben"))
    check(theirs[:14] in desk.said, desk.said)
    same([public(desk, own=own, theirs=theirs), list(waiting_in(desk))], [{"own"}, [theirs]])

    later = add_source(desk, claim, "Later", by="ben")
    desk.by("cyd", "endorse", rate(desk, claim, "--beside", by="ben"))
    same(public(desk, later=later, theirs=theirs), set())


def readers_get_each_cited_source_in_its_current_version(folder, _):
    desk = default_desk(folder)
    claim = desk.add_claim("It sank.", by="desk")
    old, gone = (add_source(desk, claim, note) for note in ("Numbat", "Wombat"))
    newer = desk.by("desk", "edit", claim, "--source", old, "--note=Quoll")
    desk.by("desk", "edit", claim, "--source", newer, "--note=Bilby")
    desk.by("desk", "retract", gone, "--reason=No.")
    rate(desk, claim, "--cite", old, "--cite", gone, code=3)
    check(gone[:14] in desk.said and "can't be published" in " ".join(desk.said.split()), desk.said)
    same(public(desk, claim=claim), set())
    verdict = rate(desk, claim, "--cite", old)
    desk.by("ben", "challenge", verdict, "--reason=See this.", "--cite", gone, code=3)
    same(at_partner(desk, "Numbat", "Wombat", "Quoll", "Bilby"), {"Bilby"})
    check("Bilby" in Ledger(folder, "partner").run("chain", claim, "--full"), "the source is lost")


def a_picture_in_the_reasons_needs_its_source(folder, _):
    desk = new_desk(folder, is_open=False).keep_files()
    claim = desk.add_claim("It sank.")
    shown = add_source(desk, claim, "Photo", "--capture", picture(desk, "green"), "--show=picture", by=None)
    copy = next(it["id"] for it in desk.json("show", shown)["about"] if it["relation"] == "capture")
    other = "--markdown", "--cite", add_source(desk, claim, "Report", by=None)
    rate(desk, claim, *other, why=f"![The ship]({copy})", by=None, code=3)
    check(f"--cite {shown[:14]}" in " ".join(desk.said.split()), desk.said)
    rate(desk, claim, *other, "--cite", shown, why=f"![The ship]({copy})", by=None)
    same(public(desk, shown=shown, copy=copy), {"shown", "copy"})


def replaced_drafts_are_not_named_as_staying(folder, _):
    desk = default_desk(folder)
    first = desk.add_claim("A Numbat did it.", by="desk")
    claim = desk.by("desk", "claim", "correct", first, "--text=Somebody did it.")
    cite = "--cite", add_source(desk, claim, "Cited")
    spare = add_source(desk, claim, "Spare")
    rate(desk, claim, *cite, LATER)
    for why in "Never.", "Not at all.":
        rate(desk, claim, *cite, why=why)
        named = re.findall(r"(?m)^\s*([a-z]+1\w{7})\w* · ", desk.said.split("stay in the desk")[-1])
        same(named, [spare[:14]])
    edit = "--as=desk", "edit", claim, "--source", spare, "--note=New", "--headline=No", "--publish", "--dry-run"
    same(desk.json(*edit)["digest"], desk.json(*edit)["digest"])


main([readers_get_each_cited_source_in_its_current_version, a_picture_in_the_reasons_needs_its_source,
      replaced_drafts_are_not_named_as_staying,
      a_new_desk_keeps_its_work_until_the_verdict, publish_lets_work_out_as_it_is_entered,
      an_embargo_holds_the_whole_check_also_after_a_new_verdict,
      the_rule_stays_when_nobody_needs_a_signoff, links_and_wordings_wait_with_a_new_claim,
      edits_publish_and_leave_draft_sources, a_manifest_and_an_import_are_finished,
      work_on_a_partners_claim_waits_for_a_verdict_or_an_objection,
      a_verdict_takes_what_it_cites_and_what_that_is_traced_to,
      a_first_verdict_that_cites_none_takes_its_authors_sources])
