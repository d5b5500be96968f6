# SPDX-License-Identifier: Apache-2.0
"""A year of a website in virtual time: the ledger says what the site says.

In each round the editors do a few things (year_site.py), the site may go down,
cron imports it several times, and then a person accepts all proposals. Once a
year the ledger is restored from a backup, and once the desk moves to a new one.

The model keeps what each article said when proposals were last accepted. It is
compared with the static site, as a reader gets it."""

import argparse
import json
import random
import re
import shutil

from driver import Clock, Ledger, check, fail, main, same
from integration.website.sites import DAY, NOW
from integration.website.year_site import OUTAGES, RATINGS, Finding, Magazine, number_of

HOUR = 3600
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


class Year:
    def __init__(self, folder, seed):
        self.random = random.Random(seed)
        self.site = Magazine(self.random)
        self.model = Model()
        self.clock = Clock(folder)
        self.desk = Ledger(folder, "first", env=self.clock.env).init()
        self.team = self.desk.new_team("Harbor")
        self.story = []

    def take_in(self, *words):
        """The manual's line for cron, an hour later. Gives the open questions."""
        self.site.now += HOUR
        self.clock.set(self.site.now - NOW)
        done = self.desk.attempt(
            "import", f"{self.site.url}/", "--own", "--allow-private", "--json",
            "--map", self.desk.folder / "site.map", *words,
            code=(0, 3, 4, 5) if self.site.outage else (0, 5))
        report = json.loads(done.stdout or "{}")
        return [each for each in report.get("questions", []) if not each["answer"]]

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
            self.story.append("  accept " + ", ".join(each["doubt"] for each in questions))
            questions = self.take_in(*(
                f"--answer={each['key']}={'withdraw' if each['doubt'] == 'gone' else 'import'}"
                for each in questions))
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

    def go_down(self):
        name = self.random.choice(list(OUTAGES))
        keeps_lists = self.random.random() < 0.5
        self.story.append(f"  down: {name}{', but for its lists' * keeps_lists}")
        self.site.go_down(name, keeps_lists)
        self.run_cron()
        self.site.come_back()

    def pull_for_a_while(self):
        """The article is back before anybody has answered."""
        article = self.random.choice(self.site.online())
        article.status = self.random.choice([404, 410])
        self.story.append(f"  {article.path} answers {article.status} for a while")
        self.run_cron()
        article.status = 200
        same(self.take_in(), [])

    def restore(self):
        old, self.desk = self.desk, Ledger(self.desk.folder, "restored", env=self.clock.env)
        old.run("backup", "--all", old.folder / "backup")
        self.desk.run("restore", old.folder / "backup")

    def move(self):
        old, self.desk = self.desk, Ledger(self.desk.folder, "moved", env=self.clock.env).init()
        old.run("desk", "backup", old.folder / "harbor.desk", "--team", self.team)
        self.desk.run("desk", "restore", old.folder / "harbor.desk")
        shutil.copytree(old.path / "keys", self.desk.path / "keys", dirs_exist_ok=True)
        self.desk.trust(self.team)

    def settle(self):
        self.accept(self.run_cron())
        self.model.accept(self.site)
        self.site.begin_round()
        before = self.count()
        same(self.take_in(), [])
        check(self.count() == before, "an unchanged site gets something signed")
        self.compare()

    def play_round(self, upheaval):
        if self.random.random() < 0.15:
            self.pull_for_a_while()
        article = None
        for _ in range(self.random.randint(1, 6)):
            name, article = self.site.work(article)
            self.story.append(f"  {name}: {article.path} ({article.status}), "
                              f"{len(self.site.articles)} articles")
        if upheaval:
            self.story.append(f"  {upheaval.__name__} the desk")
            upheaval()
        if self.random.random() < 0.3:
            self.go_down()
        self.settle()

    def play(self, rounds):
        for _ in range(6):
            self.site.publish()
        self.settle()
        upheavals = dict(zip(self.random.sample(range(rounds), 2), (self.restore, self.move)))
        for number in range(rounds):
            self.story.append(f"round {number}")
            self.site.now += 365 * DAY // rounds
            self.play_round(upheavals.get(number))
        self.desk.run("check", "--complete")


def year_of(seed, rounds):
    def test(folder, _):
        year = Year(folder, seed)
        try:
            year.play(rounds)
        except Exception:
            print("\n".join(year.story))
            raise
        finally:
            year.site.shutdown()
            year.site.server_close()

    test.__name__ = f"seed {seed}"
    return test


parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
parser.add_argument("--seed", type=int, default=1, help="the first seed")
parser.add_argument("--seeds", type=int, default=1, help="how many years to play")
parser.add_argument("--rounds", type=int, default=12, help="in a year; at least 2")
options = parser.parse_args()
main(year_of(options.seed + n, options.rounds) for n in range(options.seeds))
