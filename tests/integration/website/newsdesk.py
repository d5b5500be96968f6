# SPDX-License-Identifier: Apache-2.0
"""A desk that edits the articles of its website, and imports it as cron does."""

import functools
import json

from integration.archives.importing import exported_rows
from driver import same
from integration.website.sites import HTML, Site, SiteFollower

BRIDGE = "The harbor bridge is closed for a year."
BRIBES = "Officials took bribes from shipowners."
WATER = "Tap water in our old town is poisoned."
FERRY = "Every ferry runs free of charge."


def review(claim, word="False", speaker=None, seen=(), **more):
    said = {"appearance": list(seen), **({"author": {"name": speaker}} if speaker else {})}
    return {"@type": "ClaimReview", "claimReviewed": claim, "datePublished": "2025-03-14",
            "reviewRating": {"alternateName": word}, "itemReviewed": said, **more}


class Newsdesk(SiteFollower):
    """Its website begins with the articles /bridge and /ferry."""

    def __init__(self, folder):
        super().__init__(folder)
        self.follow(Site(0, "feed", "undated"))
        self.options = ["--as", "ann"]
        self.put("/bridge", review(BRIDGE))
        self.put("/ferry", review(FERRY))

    def put(self, path, *reviews, links=(), head="", title="Our check", lang="en"):
        text = "".join(f'<p>The port says so in <a href="{link}">a notice</a> of today.</p>'
                       for link in links)
        self.site.post(path)
        self.site.routes[path] = 200, HTML, (
            f"<html lang={lang}><title>{title}</title>{head}<script type=application/ld+json>"
            f"{json.dumps(reviews)}</script><article>{text}</article>")

    def pull(self, path, answer=(410, HTML, "")):
        self.site.posts.pop(path, None)
        self.site.routes[path] = answer

    def rename(self, old, new, status=301):
        self.site.post(new)
        self.site.routes[new] = self.site.routes[old]
        self.pull(old, (status, {"Location": new}, ""))

    def cron(self, *words, code=0):
        return self.run("import", self.url, "--own", "--allow-private", "--json", "--map",
                        self.folder / "site.map", *self.options, *words, code=code)

    def signs(self, *differences, words=(), code=0):
        """Imports, and compares what is signed or proposed."""
        plan = self.programs.document(self.cron(*words, code=code))
        same(sorted(check["difference"] for check in plan["checks"]), sorted(differences))
        return plan

    def asks(self, doubt, *differences, words=()):
        """Returns the only open question."""
        plan = self.signs(*differences, words=words, code=5)
        questions = [each for each in plan["questions"] if not each["answer"]]
        same([each["doubt"] for each in questions], [doubt])
        return questions[0]

    def answer(self, question, word, code=0):
        return json.loads(self.cron("--answer", f"{question['key']}={word}", code=code))

    def rests(self):
        """Nothing is proposed, also not at a second look."""
        self.signs()
        same(self.signs()["website"]["pending"], 0)

    def public(self, column="url"):
        rows = exported_rows(self)
        found = {row["claim"]: row[column].replace(self.site.url, "") for row in rows}
        same(len(found), len(rows))
        return found

    def claim(self, text):
        return next(each["id"] for each in self.json("list", "claims")["records"]
                    if text in json.dumps(each))


def frozen_newsdesk(scene):
    """The desk of a Scene at its time, and its website as the release last saw it.
    The website is its own proxy, so that the ledger names no port."""
    desk, saved = Newsdesk(scene.folder), scene.site
    site = Site(0, *saved["lists"])
    desk.env = {**desk.env, "ASSAY_PROXY": site.url, "no_proxy": ""}
    site.url, site.posts, site.has_etags = saved["url"], saved["posts"], saved["has_etags"]
    site.routes.update({path: tuple(answer) for path, answer in saved["pages"].items()})
    site.behind_s = scene.age_s()
    desk.clock.set(-site.behind_s)
    desk.follow(site)
    return desk


def with_newsdesk(tests):
    """Adapts tests that take a Newsdesk whose two articles are signed."""
    def adapt(test):
        @functools.wraps(test)
        def run(folder, _):
            desk = Newsdesk(folder)
            desk.signs("new", "new")
            test(desk)
            desk.run("check", "--complete")
        return run

    return map(adapt, tests)
