# SPDX-License-Identifier: Apache-2.0
"""A year of a website in virtual time: the ledger says what the site says.

A story begins with a seed. Without steps, it draws twelve months. NAME.N is one of the editors'
acts (magazine.py) on the article N. In "outage.N" and "flicker.N", cron imports while the site
or an article is away. In "month", it imports several times, and a person accepts all proposals.

The model keeps what each article said when proposals were last accepted. It is compared with the
static site, as a reader gets it."""

import json
import random
import re

from driver import check, fail, same
from stories.runner.area import UPHEAVAL, Area
from stories.shared.reading import answers, open_questions
from stories.shared.world import DAY_S, HOUR_S

from .magazine import OUTAGES, RATINGS, WEIGHTS, Finding, Magazine, number_of

MONTHS = 12
ARTICLE_NOTE = "The desk's article."
REREAD_COUNT = 30  # Articles that a visit reads again without a reason.


class Model:
    """Articles are known by their numbers."""

    def __init__(self):
        self.public = {}  # The finding, path and notes of each check.
        self.withdrawn = {}  # The same, as it was last public.
        self.corrected = set()
        self.notes = set()  # That readers must get.

    def may_go(self, site):
        """Pulled articles, and those with nothing left to recognise them by."""
        return {number for number, (finding, _, _) in self.public.items()
                if site.articles[number].status != 200 or
                (number in site.untraceable and
                 site.articles[number].finding.claim != finding.claim)}

    def accept(self, site):
        gone = self.may_go(site)
        now = {each.number: (each.finding, each.path, set(each.notes)) for each in site.online()}
        for number in self.public.keys() - gone:
            (finding, _, notes), (old_finding, _, old_notes) = now[number], self.public[number]
            if (finding, notes) != (old_finding, old_notes):
                self.corrected.add(number)
                self.notes |= {(number, note) for note in notes - old_notes}
        self.withdrawn |= {number: self.public[number] for number in gone}
        for number in self.withdrawn.keys() & now.keys():
            (finding, _, notes), (old_finding, _, old_notes) = now[number], self.withdrawn.pop(number)
            if (finding, notes) != (old_finding, old_notes):
                self.corrected.add(number)
        self.public = now


class Room:
    """The static site of a ledger."""

    def __init__(self, desk):
        self.folder = desk.folder / f"{desk.path.name}-site"
        desk.run("site", self.folder, "--lang", "en")

    def listed(self, name):
        return {id for page in (self.folder / name).rglob("index.html")
                for id in re.findall(r"claim/(claim1\w+)/", page.read_text())}

    def page(self, claim):
        return (self.folder / "claim" / claim / "index.html").read_text()

    def wordings(self, claim):
        chain = json.loads((self.folder / "api/v1/claims" / claim / "chain.json").read_text())
        return [chain, *chain["joined"]]

    def verdicts(self, claim):
        return [each for wording in self.wordings(claim) for each in wording["verdicts"]]

    def article_of(self, claim):
        numbers = {number_of(each["review_url"]) for each in self.verdicts(claim)}
        check(len(numbers) == 1, f"one check has verdicts from the articles {numbers}")
        return numbers.pop()

    def checks(self):
        """The address and the finding of each verdict that counts."""
        words = {rating: word for word, rating in RATINGS.items()}
        for claim in self.listed("list"):
            wordings = self.wordings(claim)
            if wordings[0]["replaced_by"]:
                continue
            said = wordings[0]["claim"]
            sources = [each for wording in wordings for each in wording["sources"]
                       if not each["record"]["state"]["retraction"]]
            same(len(re.findall(r"The desk\S+s article\.", self.page(claim))), 1)
            for verdict in self.verdicts(claim):
                if verdict["joint_part"]:
                    urls = {each["place"]["url"] for each in sources if each["note"] != ARTICLE_NOTE}
                    cited = {each["place"]["url"] for each in sources
                             if each["record"]["id"] in verdict["cites"]}
                    check(urls <= cited, f"{verdict['review_url']} still lists {urls - cited}")
                    yield verdict["review_url"], Finding(
                        said["text"], words[verdict["rating"]], said["speaker"],
                        frozenset(urls), verdict["published"])


class Stage(Area):
    @staticmethod
    def titles(choice):
        return choice.seeded()

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.site = world.website(Magazine(random.Random(int(stories[0].opening))))
        self.desk, self.model = world.desk("harbor"), Model()
        self.began_s = self.site.now
        self.has_worked = False  # The last act of an editor has fitted its article.
        for _ in range(6):
            self.site.publish()
        self.month()

    def steps(self, story):
        return story.steps or self.drawn(random.Random(story.title))

    def drawn(self, chance):
        upheavals = dict(zip(chance.sample(range(MONTHS), 3), ("restore", "move", "rotate")))
        for month in range(MONTHS):
            if chance.random() < 0.15:
                yield f"flicker.{chance.choice(self.site.online()).number}"
            number, left = None, chance.randint(1, 6)
            while left:
                if number is None or chance.random() < 0.6:
                    number = chance.randrange(len(self.site.articles))
                yield f"{chance.choices(list(WEIGHTS), list(WEIGHTS.values()))[0]}.{number}"
                left -= self.has_worked
            if month in upheavals:
                yield UPHEAVAL + upheavals[month]
            if chance.random() < 0.3:
                yield f"outage.{chance.randrange(2 * len(OUTAGES))}"
            yield "month"

    def act(self, step):
        name, *numbers = step.split(".")
        if name in WEIGHTS:
            self.has_worked = self.site.work(name, int(*numbers))
        else:
            getattr(self, name)(*map(int, numbers))

    def upheave(self, name):
        super().upheave(name)
        if self.is_settled:
            self.compare()

    def take_in(self, *words):
        """The manual's line for cron, an hour later. Gives the open questions."""
        self.is_settled = False  # Until the model has accepted it, too.
        self.site.now += HOUR_S
        self.world.pass_time(self.site.now - self.began_s - self.world.ahead_s)
        return open_questions(self.desk.run(
            "import", f"{self.site.url}/", "--own", "--allow-private", "--json",
            "--map", self.desk.folder / "site.map", *words,
            code=(0, 3, 4, 5) if self.site.outage else (0, 5)))

    def count(self, kind=None):
        records = json.loads(self.desk.run("--json", "log", "--limit", "100000"))["records"]
        return sum(kind in (None, each["kind"]) for each in records)

    def run_cron(self):
        """Until each article was read twice; gives the last open questions."""
        before = self.count("retract")
        may_go = self.model.may_go(self.site)
        for _ in range(3 + 2 * (len(self.site.articles) // REREAD_COUNT)):
            questions = self.take_in()
            gone = {number_of(row["check"]["url"]) for each in questions
                    if each["doubt"] == "gone" for row in each["rows"]}
            check(gone <= may_go, f"it proposes to withdraw the articles {gone - may_go}")
        check(self.count("retract") == before, "something is withdrawn unattended")
        return questions

    def accept(self, questions):
        """An answer may bring up the next question about the same article."""
        for _ in range(4):
            if not questions:
                return
            questions = self.take_in(*answers(questions, gone="withdraw"))
        fail(f"the questions don't end: {questions}")

    def compare(self):
        room, model = Room(self.desk), self.model
        found = list(room.checks())
        wanted = {(self.site.url + path, finding) for finding, path, _ in model.public.values()}
        check(set(found) == wanted and len(found) == len(wanted),
              f"{len(found)} checks for {len(wanted)} articles\n"
              f"only in the room: {set(found) - wanted}\nonly on the site: {wanted - set(found)}")
        listed = {claim: room.article_of(claim) for claim in room.listed("corrections")}
        numbers = set(listed.values())
        due = model.corrected | model.withdrawn.keys()
        check(numbers == due,
              f"the corrections lack {due - numbers}, and wrongly have {numbers - due}")
        for number, note in model.notes:
            claims = [claim for claim in listed if listed[claim] == number]
            stating = [each for claim in claims for each in room.verdicts(claim)
                       if note in (each["change"] or "") and not each["moved_from"]]
            check(len(stating) == 1, f"{len(stating)} corrections of {number} say {note!r}")
            check(any(note in room.page(claim) for claim in claims), f"no page has {note!r}")

    def outage(self, number):
        self.site.go_down(list(OUTAGES)[number // 2], keeps_lists=number % 2)
        self.run_cron()
        self.site.come_back()

    def flicker(self, number):
        """The article is back before anybody has answered."""
        article = self.site.articles[number % len(self.site.articles)]
        if self.is_settled and not self.site.has_changed and article.status == 200:
            article.status = self.site.random.choice([404, 410])
            self.run_cron()
            article.status = 200
            same(self.take_in(), [])

    def month(self):
        self.accept(self.run_cron())
        self.model.accept(self.site)
        self.site.begin_round()
        before = self.count()
        same(self.take_in(), [])
        check(self.count() == before, "an unchanged site gets something signed")
        self.compare()
        self.is_settled = True
        self.site.now += 365 * DAY_S // MONTHS

    def finish(self):
        self.desk.run("check", "--complete")
