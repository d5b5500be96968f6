# SPDX-License-Identifier: Apache-2.0
"""Looks at the stories on every surface of one desk's room."""

import json
import re

from stories.shared.reading import (first, found_reviews, plain, rated_rows, rating_of,
                                    review_facts, reviews, rows, sheet_of)
from stories.shared.room import Room

from . import model, reading
from .following import FeedReader, Follower
from .judging import has, judge_rating, judge_speaker, judge_texts, require
from .reading import Given

WORD = "Tilda"  # Every claim has it, so one search serves all stories.


class Surfaces(Room):
    def __init__(self, name, stage):
        super().__init__(stage.desks[name])
        self.name, self.stage = name, stage
        self.follower = Follower(self)
        self.readers = [("feed", None, FeedReader(self, "/feed.atom")),
                        ("feed of corrections", None, FeedReader(self, "/corrections/feed.atom"))]
        self.readers += [(surface, desk, FeedReader(self, f"/team/{ledger.team}/{path}feed.atom"))
                         for desk, ledger in stage.desks.items() for surface, path in (
                             ("desk's feed", ""), ("desk's feed of corrections", "corrections/"))]
        self.due = []  # The stories that are looked at.
        self.follow()

    def stories(self, text=None):
        return [story for story in self.due if text is None or story.town in text]

    def follow(self):
        self.follower.poll()
        for *_, reader in self.readers:
            reader.poll()

    def look(self, stories):
        self.due = stories
        for story in stories:
            for name, ids in story.wordings.items():
                for at, wording in enumerate(ids):
                    self.claim_page(story, name, at)
                    self.others(story, name, wording)
        self.wait_for_search()
        self.lists()
        self.feeds()
        self.google()
        self.exports()

    def judge(self, story, surface, givens, text=None, desks=model.DESKS):
        """The text is all that a reader sees with these ratings."""
        for given in givens:
            judge_rating(story, surface, self.name, given)
            if text:
                judge_speaker(story, surface, self.name, given, text)
        judge_texts(story, surface, self.name, text or "", desks)

    # From each wording.

    def claim_page(self, story, name, at):
        world, wording = story.world, story.wordings[name][at]
        status, data = self.get(f"/claim/{wording}/")
        if status != 200:
            if not world.claims[name].is_down:
                story.fail("page", "is missing", f"at {self.name}: {status} for {name}{at}")
            return
        markup, givens = data.decode(), []
        head, _, body = reading.current(markup).partition("<main")
        for surface, found in reading.page(markup):
            self.judge(story, surface, found)
            if surface in ("page's header", "page's other desks", "page's verdicts"):
                givens += found
        self.judge(story, "page", [], body)
        self.judge(story, "link preview", [], "".join(re.findall("<meta .*", head)))
        for article in reading.articles(body):
            judge_texts(story, "page's verdicts", self.name, article,
                        [each or self.name for each in reading.writers(article)])
        for given in givens:
            judge_speaker(story, "page", self.name, given, body)
        for each in re.findall(r'(?s)<script type="application/ld\+json">(.*?)</script>', head):
            found = json.loads(each)
            for review in found if isinstance(found, list) else [found]:
                self.review(story, "page's ClaimReview", review)
        self.require_own(story, name, at, [each for each in givens if each.speaker])
        self.require_reasons(story, name, at, body)
        if at == world.claims[name].now():
            self.require_dissent(story, name, first(r"<header(.*?)</header>", body),
                                 next(reading.page(markup))[1])
        self.keep_page(story, markup)

    def require_own(self, story, name, at, givens):
        """A desk's rating is on the page of what it has rated, and of what it has linked."""
        world = story.world
        for verdict in world.verdicts:
            if (verdict.desk == self.name and world.is_firm(verdict)
                    and (name, at) in world.reach(verdict, is_sure=True)):
                is_rated = verdict.claim == name
                if is_rated or not world.held(self.name, name):
                    require(story, "page" if is_rated else "page of a linked claim", self.name,
                            verdict, givens, [world.claims[name].wordings[each][1]
                                              for each in world.same_for(self.name, name, at)])

    def require_reasons(self, story, name, at, body):
        """A desk's page has its own words, and today's version of those that it has copied."""
        world = story.world
        verdict = world.held(self.name, name)
        if verdict and verdict.wording == at and world.is_firm(verdict):
            author = world.authors[verdict.text]
            if world.is_firm(author) and f"{story.codes[author.text]} officials" not in body:
                story.fail("page", "lacks the reasons", f"at {self.name}: {name}{at}")

    def require_dissent(self, story, name, header, givens):
        """A header that gives a rating names each desk that contradicts it."""
        named = set(reading.desks_in(header))
        for pair in story.world.disagreeing(name):
            is_given = any((given.desk or self.name, given.rating) == (each.desk, each.rating)
                           for each in pair for given in givens)
            if is_given and (lacking := {each.desk for each in pair} - named):
                story.fail("page's header", "doesn't name a desk that disagrees",
                           f"at {self.name}: {', '.join(sorted(lacking))} on the page of {name}")

    def keep_page(self, story, markup):
        shown = first(r'data-claim="(\w+)"', markup)
        name = f"{self.name}/{shown} after {story.title_of(story.played)}"
        if shown and name not in self.stage.pages and not self.stage.world.options.quick:
            self.stage.pages[name] = story, self.with_proof(name, markup)

    def others(self, story, name, wording):
        status, data = self.get(f"/card/{wording}/")
        if status == 200:
            self.judge(story, "card", reading.card(data.decode()), data.decode())
            if "check by ;" in plain(data.decode()):
                story.fail("card", "doesn't say whose check is repeated", f"at {self.name}")
        status, data = self.get(f"/api/v1/claims/{wording}/chain.json")
        if status == 200:
            self.judge(story, "JSON chain", reading.chain(json.loads(data)))
            self.judge_current(story, "JSON chain", json.loads(data))
        if differences := self.follower.differences(wording):
            story.fail("follower of changes", "keeps an old answer",
                       f"at {self.name}: {sorted(differences.items())}")
        # The desk's own commands still show what it keeps from readers.
        if "takedown" not in str(story.played):
            text = self.desk.run("chain", wording, "--brief", "--team", self.desk.team, code=(0, 1))
            self.judge(story, "short chain", reading.short_chain(text), text)
            if wording != story.wordings[name][-1]:
                self.judge_current(story, "chain --json", json.loads(
                    self.desk.run("chain", wording, "--json")))

    def judge_current(self, story, surface, chain):
        """From any id, is_current is never true of a rating that its desk has taken back."""
        for wording, desk, rating in reading.called_current(chain):
            name = next(name for name, ids in story.wordings.items() if wording in ids)
            if getattr(story.world.held(desk, name), "rating", None) != rating:
                story.fail(surface, "calls a rating current that was taken back",
                           f"at {self.name}: {desk}'s {rating} on {name}")

    # Lists, which are read once for all stories.

    def share(self, surface, entries, read):
        """Returns the ratings that the entries give in each story."""
        found = {story: [] for story in self.stories()}
        for entry in entries:
            for story in self.stories(entry):
                found[story] += (givens := read(entry))
                self.judge(story, surface, givens, entry, [self.name, *reading.desks_in(entry)])
                enders = {each.desk for each in story.world.verdicts if each.end}
                if set(reading.lost_by(entry)) - {self.name} - enders:
                    story.fail(surface, "says that a verdict is gone which its desk holds",
                               f"at {self.name}: {plain(entry)}")
        return found

    def require_all(self, surface, found, desks, is_due=lambda world, verdict: True):
        """No other desk's change takes a desk's check or rating out of its own lists."""
        for story, givens in found.items():
            world = story.world
            for verdict in filter(world.is_firm, world.verdicts):
                if verdict.desk in desks and world.is_undisputed(verdict) and is_due(world, verdict):
                    require(story, surface, self.name, verdict, givens, world.statements(verdict))

    def judge_corrections(self, surface, entries, read, desk=None):
        """They give the rating of the desk that has corrected. A desk's own list has no check on
        which it has changed nothing, and the room's need not have another desk's."""
        found = self.share(surface, entries, read)
        for story, givens in found.items():
            is_listed = any(story.town in entry for entry in entries)
            if is_listed and desk and desk not in story.world.changers:
                story.fail(surface, "has a check that the desk has not changed",
                           f"at {self.name}: {desk}")
            self.require_all(
                surface, {story: givens}, [desk] if desk else model.DESKS,
                lambda world, verdict: verdict.is_corrected and (
                    verdict.desk in (desk, self.name) or len(world.changers) == 1 and is_listed))

    def all_rows(self, path):
        return [row for page in self.list_pages(path) for row in rows(page)]

    def lists(self):
        self.share("front page", rows(self.text("/")), reading.row)
        for path in ("/list/", "/checks/", "/differ/", "/open/"):
            self.share(f"list {path}", self.all_rows(path), reading.row)
        self.judge_corrections("list of corrections", self.all_rows("/corrections/"), reading.row)
        self.share("search page", self.all_rows(f"/search/?q={WORD}"), reading.row)
        for desk, ledger in self.stage.desks.items():
            self.share("desk's page", rows(self.text(f"/team/{ledger.team}/")), reading.row)
            for surface, path in (("desk's list", f"/team/{ledger.team}/checks/"),
                                  ("search by desk", f"/search/?q={WORD}&team={ledger.team}")):
                self.require_all(surface, self.share(surface, self.all_rows(path), reading.row),
                                 [desk])
            self.judge_corrections("desk's list of corrections", self.all_rows(
                f"/team/{ledger.team}/corrections/"), reading.row, desk)

    def feeds(self):
        for surface, desk, reader in self.readers:
            entries = reader.listed.values()
            if "corrections" in surface:
                self.judge_corrections(surface, entries, reading.feed_entry, desk)
            else:
                self.require_all(surface, self.share(surface, entries, reading.feed_entry), [desk])
            # What is taken down leaves the feed without a word.
            for entry in reader.left_behind():
                for story in self.stories(entry):
                    for given in reading.feed_entry(entry):
                        judge_rating(story, f"reader of the {surface}", self.name, given,
                                     (None, "takedown"))

    def google(self):
        found = {story: [] for story in self.stories()}
        text = self.text(f"/api/v1alpha1/claims:search?query={WORD}&pageSize=200")
        for claim, review in found_reviews(text):
            for story in self.stories(claim["text"]):
                given = Given(review["publisher"]["name"].lower(),
                              rating_of(review["textualRating"]),
                              reading.words_in(claim["text"]), claim.get("claimant"))
                found[story].append(given)
                self.judge(story, "claims:search", [given],
                           json.dumps({**claim, "claimReview": review}), [given.desk])
        for story, givens in found.items():
            self.require_once(story, givens)

    def require_once(self, story, givens):
        """A repeated check counts once, so another desk's repetition may stand for a verdict.
        A check has one wording here, which is the one that the room's desk has rated."""
        world = story.world
        held = [each for each in world.verdicts if not each.end]
        for verdict in filter(world.is_undisputed, filter(world.is_firm, held)):
            statements, own = world.statements(verdict), world.held(self.name, verdict.claim)
            is_left_out = not world.is_exported(verdict, self.name) or (
                own and not world.is_exported(own, None))
            if verdict is own or not (is_left_out or any(
                    has(givens, self.name, each, statements)
                    for each in held if each.origin() is verdict.origin())):
                require(story, "claims:search", self.name, verdict, givens, statements)

    def review(self, story, surface, review):
        seen, desk = review_facts(review), review["author"]["name"].lower()
        given = Given(desk, seen["one_rating"], reading.words_in(seen["words"]), seen["speaker"])
        self.judge(story, surface, [given], json.dumps(review), [desk])
        return given

    def exports(self):
        for desk, ledger in self.stage.desks.items():
            found = {story: [] for story in self.stories()}
            for review in reviews(self.text(f"/api/v1/teams/{ledger.team}/feed.json")):
                for story in self.stories(review["claimReviewed"]):
                    found[story].append(self.review(story, "ClaimReview feed", review))
            self.require_all("ClaimReview feed", found, [desk],
                             lambda world, verdict: world.is_exported(verdict, self.name))
            for row in rated_rows(sheet_of(self.desk, ledger.team)):
                for story in self.stories(row["claim"]):
                    given = Given(row["desk"].lower(), row["assay-rating"],
                                  reading.words_in(row["claim"]), row["speaker"] or None)
                    self.judge(story, "CSV", [given], json.dumps(row), [given.desk])
