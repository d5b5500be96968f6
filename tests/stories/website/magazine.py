# SPDX-License-Identifier: Apache-2.0
"""A website whose editors change its articles. It knows nothing of Assay."""

import collections
import copy
import json

from integration.website.sites import HTML, NOW, Site, iso, rss, sitemap

RATINGS = {"False": "false", "True": "true", "Misleading": "misleading"}
THINGS = ("ferry", "bridge", "library", "tram", "harbor pool", "night bus", "museum")

# What a reader of the article learns, apart from its address.
Finding = collections.namedtuple("Finding", "claim rating speaker sources date")

# How often editors do each act. Few articles can be restored.
WEIGHTS = {"publish": 3, "clone": 1, "clone_and_rewrite": 1, "rename": 3, "correct": 1,
           "rename_without_redirect": 2, "correct_with_note": 2, "add_note": 0.5, "reword": 0.5,
           "remove_speaker": 1, "remove_source": 0.5, "replace_source": 0.5, "pull": 2, "restore": 12}

NOT_FOUND = 404, HTML, "<html><title>Not found</title><h1>Not found</h1>"
OUTAGES = {
    "error": (500, HTML, "<html>Error establishing a database connection"),
    "busy": (503, {**HTML, "Retry-After": "600"}, "<html>Briefly unavailable"),
    "firewall": (403, HTML, "<html>Forbidden"),
    "empty server": NOT_FOUND,
    "maintenance": (200, HTML, "<html><title>Back soon</title><h1>We are rebuilding</h1>"),
    "challenge": (200, HTML, "<html><title>Just a moment...</title><script>solve()</script>"),
}


class Article:
    def __init__(self, number, finding, now):
        self.number = number
        self.finding = finding
        self.path = f"/checks/{number}-0"
        self.named_path = None  # In its markup, if that is another page's.
        self.redirects = []
        self.notes = []
        self.status = 200
        self.published = self.modified = now


def number_of(url):
    return int(url.rsplit("/", 1)[1].split("-")[0])


class Magazine(Site):
    def __init__(self, random):
        super().__init__(0, "feed", random.choice(["dated", "undated"]))
        self.random = random
        self.has_etags = random.random() < 0.5
        self.now = NOW
        self.articles = []
        self.serial = 0
        self.outage = None
        self.working_routes = self.routes
        self.begin_round()

    def begin_round(self):
        # If one of two equal articles goes while the other appears, nobody
        # can tell that from a move. So one article of a claim does so at most.
        self.movers = {}
        self.has_changed = False
        self.untraceable = set()  # Renamed without a redirect.

    def may_come_or_go(self, article):
        return self.movers.setdefault(article.finding.claim, article) is article

    def online(self):
        return [each for each in self.articles if each.status == 200]

    def fresh(self):
        self.serial += 1
        return self.serial

    def new_claim(self):
        return f"The {self.random.choice(THINGS)} costs {self.fresh() + 1} euros a day."

    def new_source(self):
        return f"https://records.example/{self.fresh()}"

    def add(self, finding):
        finding = finding._replace(date=iso(self.now)[:10])
        self.articles.append(Article(len(self.articles), finding, self.now))
        self.may_come_or_go(self.articles[-1])
        return self.articles[-1]

    def change(self, article, **fields):
        article.finding = article.finding._replace(**fields)

    # What editors do to an article. An action returns False if it doesn't fit.

    def publish(self, _=None):
        self.add(Finding(self.new_claim(), self.random.choice(list(RATINGS)),
                         f"Council {self.fresh()}",
                         frozenset(self.new_source() for _ in range(2)), None))

    def clone(self, article):
        """Nobody could tell a clone from the return of a pulled twin."""
        pulled = {each.finding.claim for each in self.articles if each.status != 200}
        return article.finding.claim not in {*self.movers, *pulled} and self.add(article.finding)

    def clone_and_rewrite(self, article):
        """The markup keeps the original's address."""
        self.add(article.finding._replace(claim=self.new_claim())).named_path = article.path

    def rename(self, article):
        article.redirects.append(article.path)
        article.path, article.named_path = f"/checks/{article.number}-{self.fresh()}", None

    def rename_without_redirect(self, article):
        if not self.may_come_or_go(article):
            return False
        self.rename(article)
        article.redirects.clear()
        self.untraceable.add(article.number)
        return True

    def correct(self, article):
        others = [each for each in RATINGS if each != article.finding.rating]
        self.change(article, rating=self.random.choice(others))

    def correct_with_note(self, article):
        self.correct(article)
        self.add_note(article)

    def add_note(self, article):
        article.notes.append(f"We misread table {self.fresh()}.")

    def reword(self, article):
        if not self.may_come_or_go(article):
            return False
        self.change(article, claim=f"{article.finding.claim[:-1]}, in zone {self.fresh()}.")
        return self.may_come_or_go(article)

    def remove_speaker(self, article):
        self.change(article, speaker=None)

    def remove_source(self, article):
        self.change(article, sources=frozenset(sorted(article.finding.sources)[1:]))

    def replace_source(self, article):
        self.remove_source(article)
        self.change(article, sources=article.finding.sources | {self.new_source()})

    def pull(self, article):
        if len(self.online()) <= 3 or not self.may_come_or_go(article):
            return False
        article.status = self.random.choice([404, 410])
        return article.status

    def restore(self, article):
        if not self.may_come_or_go(article):
            return False
        article.status = 200
        return True

    def work(self, name, number):
        """Returns whether the act has fitted the article."""
        article = self.articles[number % len(self.articles)]
        self.now += 60
        before = copy.deepcopy(vars(article))
        if (article.status != 200) != (name == "restore") or getattr(self, name)(article) is False:
            return False
        if vars(article) != before:
            article.modified = self.now
        self.has_changed = True
        return True

    def go_down(self, name, keeps_lists):
        """A cache may go on serving the home page, the feed and the sitemap."""
        self.outage = OUTAGES[name]
        self.routes = {**self.routes, "/robots.txt": NOT_FOUND} if keeps_lists else {}

    def come_back(self):
        self.outage, self.routes = None, self.working_routes

    # What the server answers.

    def page(self, article):
        finding = article.finding
        review = {
            "@context": "https://schema.org", "@type": "ClaimReview",
            "url": self.url + (article.named_path or article.path),
            "claimReviewed": finding.claim, "datePublished": finding.date,
            "reviewRating": {"alternateName": finding.rating},
            "citation": sorted(finding.sources)}
        if finding.speaker:
            review["itemReviewed"] = {"@type": "Claim", "author": {"name": finding.speaker}}
        if article.notes:
            review["correction"] = [{"@type": "CorrectionComment", "text": note}
                                    for note in article.notes]
        return 200, HTML, (f"<html><title>Prices, part {article.number}</title>"
                           f'<script type="application/ld+json">{json.dumps(review)}</script>')

    def article(self, request):
        if self.outage:
            return self.outage
        for each in self.articles:
            if request.path in each.redirects:
                return 301, {"Location": self.url + each.path}, ""
            if request.path == each.path:
                return self.page(each) if each.status == 200 else (each.status, *NOT_FOUND[1:])
        return NOT_FOUND

    def feed(self, _):
        return rss((self.url + each.path, each.published) for each in self.online()[:-11:-1])

    def dated(self, _):
        return sitemap((self.url + each.path, each.modified) for each in self.online())

    def undated(self, _):
        return sitemap((self.url + each.path, None) for each in self.online())
