# SPDX-License-Identifier: Apache-2.0
"""Looks at the checks of one ledger on every surface, from every id."""

import base64
import html
import json
import re

from driver.clock import BUILD
from driver.programs import execute
from stories.shared import javascript
from stories.shared.reading import (feed_entries, first, found_reviews, listed, rated_rows,
                                    rating_of, reviews, rows, sheet_of)
from stories.shared.room import Room

from . import model, reading
from .judging import choose, judge, judge_entries, judge_leading, judge_secrets

LIBRARY = BUILD / "tests/stories/history/history_library"
# All first speakers and all claims have these words, so one search serves all stories.
SEARCHES = [("", "boat", True), (" by the first speaker", "Quill", False)]
WITH_PARTS = {"list of checks", "search page", "search API", "assay search", "claims:search",
              "CSV", "ClaimReview file", "ClaimReview feed"}
MARKS = "retracted|withdrawn|superseded|replaced|overtaken|waiting|outdated|earlier|erased|blacked"


class Surfaces(Room):
    def __init__(self, desk, stories):
        super().__init__(desk)
        self.stories = stories

    def command(self, story, surface, *words, is_public=True):
        end = self.desk.attempt(*words)
        # The desk keeps a late edit. Its full chain has it, and any chain during a takedown.
        if is_public or not (story.late and (story.check.is_down or "--brief" not in words)):
            judge_secrets(story, surface, end.stdout + end.stderr, is_public)
        if end.returncode not in range(5):
            story.fail(surface, "crashes", end.stderr)
        return end

    def look(self, partner):
        for story in self.stories:
            self.pages(story)
            self.parts(story)
            self.chains(story)
            self.proofs(story)
            self.edits(story)
        self.lists()
        self.searches()
        self.marks()
        self.feeds()
        self.exports()
        self.verdict_lists()
        self.libraries()
        self.borrowers(partner)

    # From each id.

    def pages(self, story):
        story.check = story.right[0]
        for wording in story.wordings:
            status, data = self.get(f"/claim/{wording}/")
            judge_secrets(story, "page", data.decode())
            if status != 200:
                if not (story.check.is_down or wording in story.late):
                    story.fail("page", "is missing", status)
                continue
            seen = reading.page(data.decode())
            if wording == story.wordings[0]:
                choose(story, seen)
            judge(story, "page", seen)
            title = html.unescape(first("<title>(.*?)</title>", data.decode()))
            judge(story, "page title", reading.title(title))

    def parts(self, story):
        """A part stays when its whole is withdrawn or erased by a script."""
        paths = [path for part in story.part_wordings for path in (
            f"/claim/{part}/", f"/card/{part}/", f"/api/v1/claims/{part}/chain.json",
            f"/api/v1/claims/{part}/proof")]
        paths += [f"/api/v1/verdicts/{each}/claimreview.json" for each in story.part_verdicts[-1:]]
        if story.check.part and story.check.loss != "withdrawn":
            paths.append(f"/claim/{story.handle}/")
        for path in paths:
            text = self.page(path)
            judge_secrets(story, "part", text)
            if not story.check.is_down and story.quay not in text:
                story.fail("part", "is missing", path)
            elif path == paths[0] and not story.check.is_down:
                if reading.page(text)["rating"] != story.check.part:
                    story.fail("part", "wrong rating", reading.page(text)["rating"])

    def link(self, wording):
        return [f"{self.desk.node.url()}claim/{wording}/", "--allow-private"]

    def chains(self, story):
        for name in story.timely(story.wordings + story.verdicts):
            of = " of a " + ("wording" if name in story.wordings else "verdict")
            for surface, options, read in (("chain" + of, ["--brief"], reading.short_chain),
                                           ("full chain" + of, [], reading.full_chain)):
                end = self.command(story, surface, "chain", name, *options, is_public=False)
                if model.state(story.check) == "taken-down" and not re.search(
                        "taken down|took .* down|hid", end.stdout + end.stderr, re.I):
                    story.fail(surface, "doesn't tell of the takedown", end.stdout)
                if not story.check.is_down:
                    seen = read(end.stdout)
                    if story.check.covered or story.late:
                        seen.pop("notes", None)  # The desk reads what it withholds.
                    judge(story, surface, seen)
                    judge_leading(story, surface, name, seen)

    def proofs(self, story):
        for wording in story.wordings:
            status, proof = self.get(f"/api/v1/claims/{wording}/proof")
            judge_secrets(story, "proof", proof.decode(errors="replace"))
            if status != 200:
                if not (story.check.is_down or wording in story.late):
                    story.fail("proof", "is missing", status)
                continue
            self.javascript(story, proof)
            end = self.command(story, "chain of a link", "chain", *self.link(wording), "--brief")
            is_in_full = "so here it is in full" in end.stderr
            read = reading.verified_text if is_in_full else reading.short_chain
            judge(story, "chain of a link", read(end.stdout))
            file = self.desk.write("claim.proof", proof)
            asked = self.link(wording) if wording == story.wordings[0] else [file]
            end = self.command(story, "verify", "verify", *asked)
            judge(story, "verify", reading.verified_text(end.stdout))
            self.verified_json(story, file)

    def verified_json(self, story, file):
        report = json.loads(self.command(story, "verify --json", "verify", file, "--json").stdout)
        if not report["is_good"]:
            story.fail("verify --json", "refuses the proof", report["faults"])
        (claim,) = report["claims"]
        judge(story, "verify --json", reading.summary(claim.get("check", claim)))
        # The claim's own verdicts were given for its words, but none is taken back.
        ratings = model.given(story.check)
        if reading.summary(claim)["ratings"] - ratings:
            story.fail("verify --json", "lists a rating that was taken back")

    def javascript(self, story, proof):
        report = javascript.ask("history/verifier.mjs", base64.b64encode(proof).decode())
        if not report["ok"]:
            story.fail("JavaScript verifier", "refuses the proof", report["problems"])
            return
        headline = report["headline"]
        words, speaker = story.claims[report["claim"]]
        if (model.BLACK in story.check.words or story.check.is_erased) and story.surname in words:
            words = speaker = None  # This wording is erased.
        seen = {"words": words, "speaker": speaker, "rating": headline.get("leadRating"),
                "ratings": set() if headline["isWithdrawn"] else set(headline["ratings"])}
        judge(story, "JavaScript verifier", seen)

    def edits(self, story):
        if not model.shown(story.check):
            return
        for wording in story.timely(story.wordings):
            end = self.command(story, "edit --dry-run", "edit", wording, "--as", "harbor",
                               "--text", "Other words.", "--speaker", "Somebody", "--rating",
                               "satire", "--headline", "Other", "--rationale", "Other.",
                               "--correction", "A trial.", "--dry-run", is_public=False)
            if end.returncode == 0:
                judge(story, "edit --dry-run", reading.edit_preview(end.stderr))
            elif not (story.are_concurrent and "--from" in end.stderr):
                story.fail("edit --dry-run", "is refused", end.stderr)

    # Lists, which are read once for all stories.

    def share(self, surface, raw, entries, is_whole=True, is_public=True):
        """Gives each story the entries that have its town."""
        for story in self.stories:
            if not is_public and (story.check.covers or story.late):
                continue  # The desk still finds what it withholds from readers.
            judge_secrets(story, surface, raw)
            if (surface in WITH_PARTS and story.check.part and not story.check.is_down
                    and story.quay not in raw):
                story.fail(surface, "lacks the part")
            own = [each for each in entries if story.town in (each["words"] or "")]
            judge_entries(story, surface, own, is_whole)

    def html_list(self, surface, path, is_whole=True, is_paged=True):
        raw, entries = "", []
        for page in self.list_pages(path) if is_paged else [self.text(path)]:
            raw += page
            main = page[page.index("<main"):].split("<aside")[0]
            main = re.sub(r'(?s)<ul class="parts">.*?</ul>', "", main)
            entries += map(reading.entry, rows(main))
        self.share(surface, raw, entries, is_whole)

    def lists(self):
        self.html_list("list of claims", "/list/")
        self.html_list("list of checks", "/checks/")
        self.html_list("front page", "/", is_whole=False, is_paged=False)

    def hits(self, surface, read, is_whole):
        raw, entries, after = "", [], None
        while after or not raw:
            text = read(after)
            found = json.loads(text)
            raw, after = raw + text, found.get("next")
            entries += [reading.summary(hit["claim"]) for hit in found["hits"]]
        self.share(surface, raw, entries, is_whole, is_public="API" in surface)

    def searches(self):
        self.wait_for_search()
        for how, word, is_whole in SEARCHES:
            self.html_list("search page" + how, f"/search/?q={word}", is_whole)
            self.hits("search API" + how, lambda after: self.text(
                f"/api/v1/claims?q={word}&limit=200" + (f"&after={after}" if after else "")),
                is_whole)
            self.hits("assay search" + how, lambda after: self.desk.run(
                "search", word, "--json", "--limit", 200, *(["--after", after] if after else []),
                code=(0, 1)), is_whole)
            raw = self.text(f"/api/v1alpha1/claims:search?query={word}&pageSize=200")
            self.share("claims:search" + how, raw, [
                {"words": claim["text"], "speaker": claim.get("claimant"),
                 "headline": review.get("title"),
                 "one_rating": rating_of(review["textualRating"])}
                for claim, review in found_reviews(raw)], is_whole)

    def marks(self):
        """A text with all words that the checks have had, but for erased ones."""
        sentences = {words for story in self.stories for words, _ in story.claims.values()
                     if model.BLACK in words
                     or not (model.BLACK in story.check.words or story.check.is_erased)}
        if not sentences:
            return
        raw = self.text("/api/v1/thread", "\n\n".join(sorted(sentences)).encode())
        entries = [reading.summary(hit["claim"]) for hit in json.loads(raw)["checks"]]
        self.share("thread marks", raw, entries)

    def feeds(self):
        for surface, path in (("feed", "/feed.atom"),
                              ("desk's feed", f"/team/{self.desk.team}/feed.atom")):
            raw = self.text(path)
            self.share(surface, raw, list(map(reading.feed_entry, feed_entries(raw))))

    def exports(self):
        team = self.desk.team
        raw = sheet_of(self.desk, team)
        self.share("CSV", raw, [
            {"words": row["claim"], "speaker": row["speaker"], "headline": row["assay-headline"],
             "reasons": reading.reasons(row["rationale"]),
             "one_rating": row["assay-rating"], "source": "port.example" in row["sources"]}
            for row in rated_rows(raw)])
        for surface, raw in (
                ("ClaimReview file",
                 self.desk.run("export", "--feed", team, "--url", self.desk.node.url(), code=(0, 1))),
                ("ClaimReview feed", self.text(f"/api/v1/teams/{team}/feed.json"))):
            self.share(surface, raw, list(map(reading.claim_review, reviews(raw))))
        for story in self.stories:
            for verdict in story.verdicts:
                status, data = self.get(f"/api/v1/verdicts/{verdict}/claimreview.json")
                judge_secrets(story, "ClaimReview of a verdict", data.decode())
                if status == 200:
                    judge(story, "ClaimReview of a verdict", reading.claim_review(json.loads(data)))

    def verdict_lists(self):
        records = {each["id"]: each for each in listed(self.desk, "verdicts")}
        text = self.desk.run("list", "verdicts", "--limit", len(records))
        blocks = {block[:16]: block for block in re.split(r"(?m)^(?=verdict1)", text)}
        for story in self.stories:
            # The room withholds these, whatever their versions are.
            if story.check.covers or story.late:
                continue
            judge_secrets(story, "list verdicts", text)
            own = [records[each] for each in story.verdicts if records[each]["body"]]
            for surface, unmarked in (
                    ("list verdicts --json", [each for each in own
                                              if each["version"]["state"] == "current"]),
                    ("list verdicts", [each for each in own if not re.search(
                        MARKS, blocks[each["id"][:16]], re.I)])):
                ratings = [each["body"]["rating"] for each in unmarked]
                most = 2 if story.are_concurrent else 1
                if set(ratings) != model.given(story.check):
                    story.fail(surface, "wrong verdicts are unmarked", ratings)
                elif len(ratings) > most:
                    story.fail(surface, "an earlier version is unmarked", ratings)

    def libraries(self):
        ids = [each for story in self.stories
               for each in story.wordings + story.verdicts + story.part_wordings]
        lines = execute([LIBRARY, self.desk, self.desk.team, *ids], code=0).stdout.splitlines()
        found = {id: line.split("|") for id, line in zip(ids, lines)}
        for story in self.stories:
            for part in story.part_wordings:
                judge_secrets(story, "library", " ".join(found[part]))
            for wording in story.wordings + story.verdicts:
                status, words, speaker, rating, headline, reasons, note = found[wording]
                judge_secrets(story, "library", " ".join(found[wording]))
                if words or not (story.check.is_down or wording in story.late):
                    judge(story, "library", {
                        "state": status, "words": words, "speaker": speaker,
                        "rating": rating or None, "headline": headline or None,
                        "reasons": reading.reasons(reasons), "last_note": reading.last_note(note)})

    def borrowers(self, partner):
        if not any(story.borrowers for story in self.stories):
            return
        hits = json.loads(partner.run("search", "vessel", "--json", "--limit", 200))["hits"]
        leads = {hit["id"]: (hit["claim"]["lead"] or {}).get("rating") for hit in hits}
        for story in self.stories:
            ratings = {each.rating for each in model.shown(story.check)}
            for claim, basis in zip(story.borrowers, [*story.check.borrowed, None]):
                rating = basis and basis.rating
                if leads[claim] and rating not in ratings:
                    story.fail("borrowed verdict", "still counts", leads[claim])
                elif ratings == {rating} and leads[claim] != rating:
                    story.fail("borrowed verdict", "no longer counts", rating)
