# SPDX-License-Identifier: Apache-2.0
"""Builds the ledger of a lived-in desk, and that of its partner.

The desk has five members, drafts and approvals, saved pages with quotes, PDFs, corrections,
takedowns, black-outs, joined and borrowed checks, and the partner's archive of half its size.
Its newest checks are alike at every size."""

import dataclasses
import fcntl
import itertools
import json
import pathlib
import re
import shutil
import time
from typing import Any, Self

from driver import Ledger

from .content import DAY_S, Content, day_of, name_of

URL = "https://harbor.example/"
STUDY = "https://study.example/10.1234/ferry"  # A tenth of the recent checks cite it.
RECENT, WAITING, BATCH = 200, 20, 3000
CHECKERS, EDITORS = ("ann", "ben", "cy"), ("ed", "eve")
RATINGS = ["false"] * 4 + ["misleading", "mostly-true", "true"]


@dataclasses.dataclass
class Check:
    number: int
    text: str
    claim: str
    verdict: str


@dataclasses.dataclass
class Built:
    """What the acts need to know of a desk."""

    team: str
    joined: str
    recent: list[Check]

    @classmethod
    def read(cls, folder: pathlib.Path) -> Self:
        team, joined, recent = json.loads((folder / "built.json").read_text())
        return cls(team, joined, [Check(*each) for each in recent])

    def write(self, folder: pathlib.Path) -> None:
        (folder / "built.json").write_text(json.dumps(dataclasses.astuple(self)))


class Desk(Ledger):
    """Has the product's defaults, and no limit of time. Files are named from its folder."""

    sends_whole = False

    def attempt(self, *words: object, **more: Any) -> Any:
        return super().attempt(*words, cwd=self.folder, timeout=None, **more)

    def found(self, name: str) -> str:
        return str(re.findall(r"team1\w+", self.run("init", "--name", name, "--no-passphrase"))[0])

    def import_words(self, name: str, by: str | None = None) -> tuple[str, ...]:
        """The command that imports the desk's own sheet, with the answer about its columns."""
        words = "import", name, "--own", *(["--publish"] if by else [])
        asked = self.attempt(*words, "--dry-run", by=by, code=None)
        answers = re.findall(r'--answer "(sheet \w+=import)"', asked.stdout + asked.stderr)
        return *words, *(f"--answer={each}" for each in answers)

    def complete_index(self) -> None:
        self.run("search", "harbour")
        with (self.path / "search/background.lock").open("a") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)


class Builder:
    def __init__(self, folder: pathlib.Path, count: int, seed: int) -> None:
        self.folder, self.count, self.content = folder, count, Content(seed)
        self.desk, self.partner = Desk(folder, "desk"), Desk(folder, "partner")
        self.captures: list[dict[str, str]] = []

    def save(self, name: str, data: bytes) -> str:
        self.desk.write(f"pages/{name}", data)
        self.captures.append({"key": name.replace(".", "-"), "file": f"pages/{name}",
                              "url": f"https://news{len(self.captures) % 40}.example/{name}"})
        return self.captures[-1]["key"]

    def source(self, number: int, position: int) -> dict[str, str]:
        """Recent checks save a page for each source. To keep the build short, only every fourth
        older check saves one."""
        content, name, quote = self.content, f"p{number}-{position}", self.content.quote()
        is_recent = number >= self.count - RECENT
        source = {"key": f"s{number}-{position}", "quote": quote, "note": content.sentence(10),
                  "stance": content.dice.choice(["refutes", "context"])}
        if position == 1 and number % (20 if is_recent else 100) == 3:
            return source | {"capture": self.save(f"{name}.pdf", content.pdf(quote))}
        if position == 0 and is_recent and number % 10 == 5:
            return source | {"url": STUDY}
        if is_recent or (position == 0 and number % 4 == 2):
            page = content.page([quote, f"A neighbour, {name_of(number)}, agreed."],
                                content.dice.randint(50000, 150000) if is_recent else 25000)
            return source | {"capture": self.save(f"{name}.html", page)}
        return source | {"url": f"https://cited.example/{number}/{position}"}

    def claim(self, number: int) -> dict[str, Any]:
        """Each tenth has a corrected rating."""
        content, dice = self.content, self.content.dice
        sources = [self.source(number, position) for position in range(dice.randint(2, 4))]
        verdict = {"key": f"v{number}", "rating": dice.choice(RATINGS), "lang": "en",
                   "headline": content.sentence(8), "review_url": f"{URL}check/{number}",
                   "published": day_of(time.time() - DAY_S * (1 + (self.count - number) / 8)),
                   "rationale": f"{content.paragraph(8)} We asked {name_of(number)} about it.",
                   "cites": [each["key"] for each in sources]}
        versions = [verdict] if number % 10 else [
            verdict | {"key": f"old{number}", "rating": "mixed", "headline": content.sentence(8)},
            verdict | {"correction": "We misread a table."}]
        return {"key": f"c{number}", "text": content.sentence(16), "lang": "en",
                "speaker": f"Speaker {int(dice.paretovariate(0.5)) % 500}",
                "topics": [f"topic{number % 12}"], "sources": sources, "verdicts": versions,
                "places": [{"url": f"https://post.example/{number}"}]}

    def load(self, numbers: list[int], key: str) -> list[Check]:
        """An editor approves a checker's work, except for the newest."""
        (self.folder / "pages").mkdir()
        self.captures = []
        claims = [self.claim(number) for number in numbers]
        ids = self.desk.load(by=key, captures=self.captures, claims=claims, endorsements=[
            {"on": f"v{number}", "as": "eve"} for number in numbers
            if key in CHECKERS and number < self.count - WAITING])
        shutil.rmtree(self.folder / "pages")
        return [Check(number, claim["text"], ids[f"c{number}"], ids[f"v{number}"])
                for number, claim in zip(numbers, claims)]

    def found_desk(self) -> str:
        desk = self.desk
        team = desk.found("Harbor Desk")
        desk.by("root", "team", "profile", "--url", URL, "--hold", "yes")
        for key in CHECKERS + EDITORS:
            role, signoffs = ("checker", 1) if key in CHECKERS else ("editor", 0)
            desk.add_member(key, role, "--signoffs", signoffs, name=f"{key.title()} Marlow", by="root")
        desk.by("root", "desk", "add")
        self.content.write_sheet(self.folder / "own.csv", "harbor.example", self.count // 10)
        desk.by("ed", *desk.import_words("own.csv", by="ed"))
        return team

    def add_checks(self) -> list[Check]:
        checks, old = [], self.count - RECENT
        for first, end in itertools.pairwise([*range(0, old, BATCH), old, self.count]):
            self.desk.by("root", "team", "profile", "--hold", "no")
            checks += self.load([n for n in range(first, end) if n % 10 == 0], "ed")
            self.desk.by("root", "team", "profile", "--hold", "yes")
            drafted = [n for n in range(first, end) if n % 10]
            for turn, key in enumerate(CHECKERS):
                checks += self.load(drafted[turn::len(CHECKERS)], key)
        return sorted(checks, key=lambda check: check.number)

    def add_partner(self, joined: list[Check], unjoined: list[Check]) -> None:
        """The partner has checked these claims, too. The desk borrows as many as it joins."""
        desk, partner, content = self.desk, self.partner, self.content
        team = partner.found("Valley Desk")
        content.write_sheet(self.folder / "partner.csv", "valley.example", self.count // 2,
                            *(check.text for check in unjoined))
        partner.run(*partner.import_words("partner.csv"))
        texts = [check.text for check in joined] + [content.sentence(16) for _ in joined]
        theirs = partner.load(claims=[
            {"key": f"c{n}", "text": text,
             "verdicts": [{"key": f"v{n}", "rating": "false", "rationale": content.sentence(30)}]}
            for n, text in enumerate(texts)])
        desk.trust(team).run("import", partner.export("export", "--all"))
        desk.run("room", "show", team, code=None)
        for n, check in enumerate(joined):
            link = desk.by("ed", "link", check.claim, "same-as", theirs[f"c{n}"]).split()[0]
            desk.by("ed", "publish", link, code=None)
            desk.add_verdict(theirs[f"c{n + len(joined)}"], "false", content.sentence(20),
                             "--rests-on", theirs[f"v{n + len(joined)}"], "--publish", by="ed")

    def change(self, checks: list[Check]) -> None:
        for check in checks[4::200]:
            self.desk.by("ed", "edit", check.claim, "--rationale", self.content.sentence(60),
                         "--correction", "A date was wrong.", "--publish")
        for check in checks[5::400]:
            self.desk.by("ed", "takedown", check.claim, "--reason", "A complaint.")
        self.desk.complete_index()
        for check in checks[6::400][:5]:
            self.desk.by("ed", "blackout", check.claim, "--words", name_of(check.number))


def build(folder: pathlib.Path, count: int, seed: int) -> None:
    """Does nothing if an earlier run has finished this folder."""
    if (folder / "built.json").exists():
        return
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    builder = Builder(folder, count, seed)
    team = builder.found_desk()
    checks = builder.add_checks()
    old = checks[:-RECENT]
    builder.add_partner(old[1::100], old[2::100])
    builder.change(old)
    Built(team, old[1].claim, checks[-RECENT:]).write(folder)
