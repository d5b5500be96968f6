# SPDX-License-Identifier: Apache-2.0
"""A desk that keeps two checks in a sheet or on a website, and lets cron import them."""

import shutil

from integration.archives.importing import exported_rows, sheet
from integration.website.newsdesk import FERRY, Newsdesk, review
from stories.runner.area import expect
from stories.shared.reading import current_verdict, listed

from . import model

BYSTANDER = {**model.FIRST, "claim": FERRY, "headline": "What a ticket costs",
             "reasons": "Only on Sundays.", "speaker": "Zoë Marsh", "address": "/ferry",
             "old link": "https://port.example/fares"}
COLUMNS = {"claim": "claim", "rating": "assay-rating", "headline": "assay-headline",
           "reasons": "rationale", "speaker": "speaker", "date": "published", "address": "url"}


def word(row):
    return row["rating"].replace("-", " ").capitalize()


def links(row):
    return [row[name] for name in model.LINKS if row[name]]


class Desk(Newsdesk):
    """Eve is an editor, and Ben a checker."""

    def __init__(self, world):
        folder = world.folder / self.name
        folder.mkdir()
        super().__init__(folder)
        world.website(self.site)
        self.add_member("eve", "editor", "--signoffs", 0, by="ann")
        self.add_member("ben", "checker", "--signoffs", 1, by="ann")
        self.map = folder / "import.map"
        self.map.touch()

    def told(self, *words, by="eve"):
        return self.attempt(*words, by=by, cwd=self.folder)

    def imports(self, *words):
        return self.told("import", *self.source(), "--own", "--map", self.map, "--publish", *words)

    def save(self, name):
        shutil.copytree(self.folder, f"{self.folder}-{name}")
        return f"{self.folder}-{name}", dict(self.site.posts), dict(self.site.routes)

    def restore(self, copy, posts, routes):
        shutil.rmtree(self.folder)
        shutil.copytree(copy, self.folder)
        self.site.posts, self.site.routes = dict(posts), dict(routes)

    def records(self, kind):
        """Of the check, the newest first."""
        return [each for each in listed(self, kind) if each["body"]
                and not any(BYSTANDER[name] in str(each["body"]) for name in ("claim", "reasons"))]

    def draft(self, meant):
        found = [each for each in self.records("verdicts") if each["state"]["is_waiting"]
                 and meant.barred(meant.draft["reasons"]) in each["body"]["rationale"]]
        expect(found, "the checker's draft is lost")
        return found[0]

    def words_of(self, act, meant):
        if act in ("approve", "discard"):
            draft = self.draft(meant)
            if act == "discard":
                return ["retract", draft["id"], "--reason=It is not ready."]
            return ["publish" if draft["speaker"]["role"] == "editor" else "endorse", draft["id"]]
        if act == "retract":
            verdict = current_verdict(self.records("verdicts"))
            return ["retract", verdict, "--versions", "--reason=We erred."]
        fields = [f"--{name.replace('reasons', 'rationale')}={text}"
                  for name, text in meant.typed(act).items()]
        edit = ["edit", *fields, "--keep-headline", "--correction=We erred."]
        return [*{"edit": [*edit, "--publish"], "rename": [*edit, "--publish"], "draft": edit,
                  "takedown": ["takedown", "--reason=A lawyer wrote."],
                  "undo": ["takedown", "--undo"], "blackout": ["blackout", "--words", model.NAME],
                  "erase": ["retract", "--erase", "--all", "--reason=It was private."]}[act],
                self.records("claims")[0]["id"]]

    def row_of(self, cells):
        row = {name: cells[column].replace(self.site.url, "") for name, column in COLUMNS.items()}
        return row | {name: link if link in cells["sources"] else ""
                      for name, link in model.LINKS.items()}

    def for_readers(self):
        """The rows of the check, and the ratings of the bystander."""
        rows = [self.row_of(cells) for cells in exported_rows(self)]
        return ([row for row in rows if row["claim"] != FERRY],
                [row["rating"] for row in rows if row["claim"] == FERRY])


class Sheet(Desk):
    name = "sheet"
    HEADER = "Claim Rating Speaker Date URL Title Rationale Sources Status".split()

    def source(self):
        return [self.folder / "checks.csv"]

    def cells(self, row):
        return dict(enumerate([row["claim"], word(row), row["speaker"], row["date"],
                               self.site.url + row["address"], row["headline"], row["reasons"],
                               "\n".join(links(row)), row["status"]]))

    def keep(self, *rows):
        self.write("checks.csv", sheet(map(self.cells, rows), self.HEADER))


class Website(Desk):
    name = "website"

    def source(self):
        return [self.url, "--allow-private"]

    def keep(self, *rows):
        for old in set(self.site.posts) - {row["address"] for row in rows}:
            self.rename(old, rows[0]["address"])
        for row in rows:
            markup = review(row["claim"], word(row), row["speaker"], reviewBody=row["reasons"],
                            citation=links(row), url=self.site.url + row["address"])
            self.put(row["address"], markup, title=row["headline"], head=f"<p>{row['reasons']}</p>")
            if row["status"] == "Retracted":
                self.pull(row["address"])
