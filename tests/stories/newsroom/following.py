# SPDX-License-Identifier: Apache-2.0
"""An article on Harbor's website, which is signed, moved and pulled.

Only fixed weeks play these actions, so their weight is 0: the model knows neither
a verdict's earlier addresses nor the saved article. stories/website plays
a website at random."""

import json

from stories.newsroom.audit import readers_view
from stories.newsroom.importing import ANSWERS
from stories.newsroom.model import Check, Verdict
from stories.newsroom.turn import action
from stories.runner.area import expect
from stories.shared.reading import answers, open_questions
from integration.website.sites import HTML, Site, sitemap

STATED_DAY = "2021-03-04"


class Article:
    """It has a website of its own, so that no import concerns another check."""

    def __init__(self, check, verdict):
        self.verdict = verdict
        self.texts = [check.current(), verdict]
        markup = json.dumps({
            "@type": "ClaimReview", "claimReviewed": check.sentence(check.current()),
            "reviewBody": f"{verdict.marker}.", "datePublished": STATED_DAY,
            "reviewRating": {"alternateName": verdict.word}})
        self.page = 200, HTML, f'<html><script type="application/ld+json">{markup}</script>'
        self.site = Site()
        self.path = None
        self.move()

    def move(self):
        site, old = self.site, self.path
        self.path = f"/checks/{len(site.routes)}"
        site.routes[self.path] = self.page
        site.routes["/sitemap.xml"] = sitemap([(site.url + self.path, None)])
        if old:
            site.routes[old] = 301, {"Location": self.path}, ""

    def words(self, turn):
        """An import that accepts all proposals."""
        words = ["import", f"{self.site.url}/", "--own", "--allow-private",
                 *["--publish"] * (turn.who == "root")]
        plan = turn.machine().run(*turn.signer(), "--json", *words, "--dry-run", code=(0, 3, 5))
        return words + answers(open_questions(plan), **ANSWERS)

    def sign(self, turn):
        turn.world.office.by("harbor", *self.words(turn))
        turn.world.settle()


def is_as_imported(check):
    return (check.article and check.own_texts() == check.article.texts and
            check.states() == ["published"] and check.may_show(check.article.verdict))


def is_removed(check):
    return check.article and (check.is_covered() or check.wiped_at or check.is_dropped)


@action(0, ("root",))
def post_article(turn):
    wording = turn.text("claim")
    check = Check(turn.model, wording, turn.model.marker())
    verdict = turn.text(turn.rating(), wording, sort=Verdict)
    verdict.stated_day, verdict.label = STATED_DAY, verdict.word
    check.article = Article(check, verdict)
    check.article.sign(turn)
    turn.identify([wording, verdict])
    expect(wording.ids and verdict.ids, "an article is not imported")
    turn.model.checks.append(check)
    check.drafts.append(verdict)
    check.publish([wording, verdict], turn.world.today())


@action(0, ("root",), fits=is_as_imported)
def move_article(turn, check):
    article, old_id = check.article, check.article.verdict.id
    article.move()
    article.sign(turn)
    turn.identify([article.verdict])
    expect(article.verdict.id != old_id, "a new address is not signed")
    for room in turn.world.server, turn.world.valley:
        expect(check.current().marker not in room.get("corrections/"), "a move is a correction")


@action(0, fits=is_as_imported)
def pull_article(turn, check):
    article = check.article
    article.site.routes[article.path] = 410, HTML, "<html>Gone"
    if turn.attempt(turn.is_editor, article.words(turn)):
        article.verdict.is_withdrawn = True
    article.site.routes[article.path] = article.page


@action(0, ("root",), fits=is_removed)
def repost_article(turn, check):
    """A new address brings nothing back that the desk has removed."""
    view = readers_view(turn.world, turn.model, check)
    check.article.move()
    check.article.sign(turn)
    turn.expect_unchanged(view)
