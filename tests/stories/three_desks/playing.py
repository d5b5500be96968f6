# SPDX-License-Identifier: Apache-2.0
"""Plays many stories in the ledgers of three partners, who exchange all after each turn."""

import random

from stories.history.playing import invented
from stories.runner import area
from stories.shared.reading import listed, subject

from . import model


class Story(area.Story):
    def __init__(self, title):
        super().__init__(title)
        self.world = model.World(self.opening == "twins")
        letters = random.Random(title)
        self.town, self.surname = invented(letters), invented(letters, 4)
        self.codes = [invented(letters) for _ in range(5)]  # One is in each text.
        self.wordings = {}  # The ids of each claim.
        self.verdicts = {}  # The newest id of each verdict of the model.

    def name_in(self, name):
        return "█████" if self.world.claims[name].has_had("blackout") else self.surname

    def words(self, name):
        verb, number, noun, _ = self.world.claims[name].wordings[-1][1]
        return f"Tilda {self.name_in(name)} {verb} {number} {noun} off {self.town}."

    def text(self, verdict):
        code = self.codes[verdict.text]
        return ["--rating", verdict.rating, "--headline", f"{code} knows", "--rationale",
                f"{code} officials met {self.name_in(verdict.claim)} at {code} station."]


class Desks(area.Area):
    Story = Story

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.desks = {name: world.desk(name) for name in model.DESKS}
        self.desk = self.desks["harbor"]
        for desk in self.desks.values():
            desk.trust(*(each.team for each in self.desks.values() if each is not desk))
        self.known = set()
        for story in stories:
            for verdict in story.world.verdicts:
                self.add_claim(story, verdict.claim)
                self.add_verdict(story, verdict)
        self.exchange({})

    def run(self, story, desk, *words):
        end = self.desks[desk].attempt(*words)
        if end.returncode != 0 and not story.failures:
            story.fail(f"assay {words[0]}", "is refused", end.stderr)
        return end.stdout.strip()

    def add_claim(self, story, name):
        claim = story.world.claims[name]
        story.wordings[name] = [self.run(
            story, claim.owner, "claim", "add", "--text", story.words(name), "--said", claim.said,
            "--speaker", claim.wordings[0][1].speaker, "--lang", "de" if name == "t" else "en",
            "--url", f"https://posts.example/{story.town}/{name}")]

    def add_verdict(self, story, verdict):
        basis = ["--rests-on", story.verdicts[verdict.basis]] if verdict.basis else []
        self.run(story, verdict.desk, "verdict", "add", story.wordings[verdict.claim][-1],
                 *story.text(verdict), *basis, "--publish")

    def act(self, turn):
        acts = {story: step.split(".") for story, step in turn.items()}
        for story, act in acts.items():
            self.do(story, *act)
        self.exchange(acts)

    def do(self, story, desk, verb, name):
        """Each act is done as the manual tells a user to do it."""
        world, claim = story.world, story.wordings[name][-1]
        held = world.held(desk, name)
        world.do(desk, verb, name)
        other = story.wordings[world.claims[name].other][-1]
        correction = ["--correction", f"We erred in turn {world.turn}.", "--publish"]
        if verb in ("rate", "borrow"):
            self.add_verdict(story, world.verdicts[-1])
        elif verb == "translate":
            self.add_claim(story, "t")
            for relation in ("translation-of", "same-as"):
                self.run(story, desk, "link", story.wordings["t"][0], relation, claim)
        elif verb == "blackout":
            story.wordings[name].append(
                self.run(story, desk, "blackout", claim, "--words", story.surname))
        elif verb in ("reasons", "rating"):
            self.run(story, desk, "edit", claim, *story.text(held), *correction)
        else:
            verdict = story.verdicts.get(held)
            self.run(story, desk, *{
                "join": ["link", claim, "same-as", other],
                "apart": ["link", claim, "apart", other],
                "mend": ["edit", claim, "--text", story.words(name), "--minor", "--publish"],
                "number": ["edit", claim, "--text", story.words(name), *correction],
                "speaker": ["edit", claim, "--speaker", world.claims[name].wordings[-1][1].speaker,
                            *correction],
                "date": ["edit", claim, "--said", f"2020-01-0{world.turn}", *correction],
                "retract": ["retract", verdict, "--versions", "--reason", "We mixed up boats."],
                "takedown": ["takedown", claim if world.claims[name].is_down else verdict,
                             "--reason", "A lawyer wrote."]}[verb])

    def exchange(self, acts):
        self.note_ids(acts)
        files = {desk: desk.export("export", "--all") for desk in self.desks.values()}
        for desk in files:
            for other, file in files.items():
                if other is not desk:
                    desk.run("import", file)

    def news(self, desk, kind):
        records = [each for each in listed(desk, kind)[::-1] if each["id"] not in self.known]
        self.known.update(each["id"] for each in records)
        return records

    def note_ids(self, acts):
        """Also checks that the desks have signed what the model says."""
        for desk, ledger in self.desks.items():
            for record in self.news(ledger, "claims"):
                story = next(each for each in self.stories if each.town in record["body"]["text"])
                if acts and acts[story][1] in ("mend", "speaker", "number", "date"):
                    story.wordings[acts[story][2]].append(record["id"])
            places = {wording: (story, name, at) for story in self.stories
                      for name, ids in story.wordings.items() for at, wording in enumerate(ids)}
            for record in self.news(ledger, "verdicts"):
                story, name, at = places[subject(record)]
                held = story.world.held(desk, name)
                story.verdicts[held] = record["id"]
                is_meant = not acts or story in acts and name == acts[story][2]
                if not (is_meant and held and held.wording == at) and not story.failures:
                    story.fail("act", "signs a verdict that was not meant", f"{desk}, {name}{at}")
