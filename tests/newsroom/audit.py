# SPDX-License-Identifier: Apache-2.0
"""Looks for every text wherever readers and partners can look."""

import csv
import html
import io
import pathlib
import re

from driver import found_in, until
from newsroom.pictures import check_pictures
from newsroom.vectors import check_vectors
from newsroom.world import URL, expect

STATE = ("stands", "is_waiting")


def headline_in(path):
    """The finding and the claim of a card; None without one."""
    if not path.exists():
        return None
    heading = re.search(r"<h1.*?</h1>", path.read_text(encoding="utf-8"), re.S)[0]
    parts = re.split(r"</span>", heading, maxsplit=1)
    return [html.unescape(re.sub("<[^>]*>", "", part)).strip() for part in parts]


def check_mirror(world, model, paths):
    world.point_mirror()
    for path in paths:
        until(lambda path=path: world.fetch(path, world.mirror) == world.fetch(path),
              f"the mirror has the same {path}")
    inside = {each.marker for each in model.texts()
              if each.is_erased or not each.may_reach_partners()}
    until(lambda: not found_in(world.mirror.path, inside), "the mirror has no secret")


def public_answers(world, model):
    paths = ["", "list/", "corrections/", "open/", "feed.atom", "api/v1/claims",
             "api/v1/changes?limit=200", f"api/v1/teams/{world.team}/feed.json"]
    for check in model.checks:
        for wording in check.wordings:
            paths += [f"claim/{wording.id}/", f"card/{wording.id}/",
                      f"api/v1/claims/{wording.id}/chain.json",
                      f"api/v1/claims/{wording.id}/proof"]
            # The cache may have this from the last audit, but no other spelling.
            world.asked_count += 1
            unseen = "".join(f"%{ord(letter):02x}" if world.asked_count >> at & 1
                             else letter for at, letter in enumerate(wording.id))
            expect(world.get(f"api/v1/claims/{wording.id}/chain.json") ==
                   world.get(f"api/v1/claims/{unseen}/chain.json"),
                   "the cache is stale", wording.id)
    paths += [f"api/v1/records/{text.id}/body" for text in model.texts()]
    answers = [world.get(path) for path in paths]
    if world.can_mirror:
        check_mirror(world, model, paths)
    for text in model.texts():
        if not text.may_reach_readers():
            # The answer repeats the question, but not the full stop after it.
            found = world.get(f"api/v1/claims?q={text.marker}")
            answers += re.findall(r"qz\d+x\.", found)
    return "".join(answers)


def check_secrets(world, model, site, exports):
    private = {each.marker for each in model.texts() if not each.may_reach_readers()}
    inside = {each.marker for each in model.texts() if not each.may_reach_partners()}
    erased = {each.marker for each in model.texts() if each.is_erased}
    answers = public_answers(world, model)
    for markers, kind in (inside - erased, "a draft"), (erased, "erased text"):
        found = {each for each in markers if each in exports + answers}
        found |= found_in(site, markers)
        expect(not found, f"{kind} is public", found)
    found = {each for each in private if each in answers} | found_in(site, private)
    expect(not found, "hidden text is public", found)
    found = found_in(world.valley.path, inside - erased)
    expect(not found, "the partner has a draft", found)
    until(lambda: not found_in(world.valley.path, erased), "the partner erases")


def check_page(check, site):
    current = check.public_wordings()[-1]
    page = site / "claim" / current.id / "index.html"
    expect(page.exists(), "a published check has no page", current.marker)
    text = page.read_text(encoding="utf-8")
    for part in [current, *check.counting(), *(each for each, _ in check.sources)]:
        expect(part.marker in text or not part.may_reach_readers(),
               "the page lacks a published text", part.marker)
    for wording in check.public_wordings():
        finding, claim = headline_in(site / "card" / wording.id / "index.html")
        expect(current.marker in claim, "a card has an old wording", claim)
        expect(check.is_headline(finding), "a wrong headline", finding, claim)


def check_previews(site):
    """Each picture belongs to a claim's page, and to that page's finding."""
    findings = {}
    for folder in site.glob("claim/*"):
        page = folder / "index.html"
        text = page.read_text(encoding="utf-8") if page.exists() else ""
        if text and f'data-claim="{folder.name}"' not in text:
            text = ""  # An old address has the page of the current wording.
        named = re.findall(r'og:image" content="[^"]*/claim/\w+/(.*?)"', text)
        expect(named == [file.name for file in folder.glob("preview-*")],
               "a preview picture is left over or missing", folder, named)
        expect(bool(named) == bool(re.search(r"<h1.*?<q.*?</h1>", text)),
               "a preview picture does not go with its claim", folder)
        for name in named:
            finding = re.search(r'og:title" content="(.*?) – ', text)[1]
            picture = (folder / name).read_bytes()
            expect(findings.setdefault(picture, finding) == finding,
                   "a preview picture has another finding", folder, finding)


def check_lists(check, site, exports):
    first, current = check.public_wordings()[0], check.public_wordings()[-1]
    if check.standing():
        rows = [row for row in csv.reader(io.StringIO(exports["csv"]))
                if check.standing()[-1].marker in "".join(row)]
        rated = check.standing()[-1].wording
        expect(len(rows) == 1 and rated.marker in rows[0][0],
               "the spreadsheet is outdated", rows)
        expect(rated.marker in exports["feed"], "ClaimReview is outdated")
    if len(check.verdicts) > 1 or (check.verdicts and first is not current):
        expect(found_in(site / "corrections", {current.marker}),
               "a correction is not listed", current.marker)
    if check.verdicts and len(check.joined) == 1:
        feed = (site / "feed.atom").read_text(encoding="utf-8")
        expect(f"<id>assay:{first.id}<" in feed, "the feed has lost an entry")


def audit(world, model):
    world.settle()
    office, site = world.office, world.site(world.server)
    whole = pathlib.Path(office.export()).read_bytes().decode(errors="replace")
    exports = {
        "csv": office.attempt("export", "--csv", "--team", world.team).stdout,
        "feed": office.attempt("export", "--feed", world.team, "--url", URL).stdout}
    check_secrets(world, model, site, whole + "".join(exports.values()))
    if world.has_models:
        check_vectors(world, model)
    if world.can_show:
        check_pictures(world, model, site)
        check_previews(site)
    for check in model.checks:
        if check.public_wordings() and not check.is_closed:
            check_page(check, site)
            check_lists(check, site, exports)


class Snapshot:
    """The office's records and cards, to hold a dry run against."""

    def __init__(self, world):
        self.states = {
            id: [*(each["state"][name] for name in STATE),
                 bool(each["state"]["retraction"]), bool(each["state"]["erasure"])]
            for id, each in world.records(world.office).items()
            if each["kind"] not in ("note", "draft")}
        self.cards = {path.parent.name: headline_in(path) for path in
                      world.site(world.office).glob("card/*/index.html")}


def check_dry_run(effect, before, after):
    changed = {id for id, state in before.states.items() if after.states[id] != state}
    told = {each["id"] for each in effect["records"]}
    expect(told == changed, "a dry run names other records", told ^ changed)
    for side, snapshot in ("before", before), ("after", after):
        for check in effect["checks"]:
            card = snapshot.cards.get(check["claim"])
            expect(card is None or (check[side] or "").startswith(card[0]),
                   "a dry run gives another headline", check, card)
    for id, card in after.cards.items():
        was = before.cards.get(id)
        expect(card == was or any((check["after"] or "").startswith(card[0])
                                  for check in effect["checks"]),
               "a dry run leaves out a headline", was, card)
    expect(before.cards.keys() <= after.cards.keys() or effect["checks"],
           "a dry run leaves out a page that goes")
