# SPDX-License-Identifier: Apache-2.0
"""One step of a week: somebody tries an action in one of five ways.

    command  at the office; the operator on the server, the neighbour on a laptop
    desk     with the desk's client, at the server
    raw      records that an altered client signs, posted to the server
    node     a command on the person's own node
    altered  records that an altered client signs, from the person's own node

An action says who may, and how it is done in each way. Whoever may must succeed,
and then the action changes the model. Anybody else may be refused or not, but
readers must see no change. An action does nothing if no check fits, so any part
of a week is a week."""

import collections
import json

from stories.newsroom import forged
from stories.newsroom.audit import check_rooms, readers_view
from stories.newsroom.dry_runs import run_foreseen
from stories.newsroom.laws import Laws
from stories.newsroom.model import EDITORS, MEMBERS, RATINGS, Text
from stories.runner.area import expect

WAYS = ("command", "desk", "raw", "node", "altered")
UNALTERED = {"raw": "desk", "altered": "node"}
DRAFT_KINDS = ("claim", "source", "verdict", "link", "challenge", "carry")

# The number picks the check, and with its tens the variant of the action.
Step = collections.namedtuple("Step", "action who way number")
Action = collections.namedtuple("Action", "play weight usual fits commands calls")
ACTIONS = {}


def action(weight, usual=EDITORS, fits=None, commands="", calls=""):
    """usual has the roles that do it most often. With fits, the action gets a
    check for which that holds. It is the model of those commands and desk calls."""
    def register(play):
        ACTIONS[play.__name__] = Action(
            play, weight, usual, fits, commands.split(", ") if commands else [], calls.split())
        return play
    return register


def any_check(_):
    return True


class Turn:
    def __init__(self, week, step, check=None):
        self.week, self.world, self.model = week, week.world, week.model
        self.step = step
        self.who, self.way = step.who, step.way
        self.variant = step.number // 10
        self.check = check
        self.is_editor = self.who in EDITORS
        self.is_member = self.who in MEMBERS
        self.new_records = []
        self.new_texts = []

    def by(self, who, way="command"):
        return Turn(self.week, self.step._replace(who=who, way=way), self.check)

    def pick(self, options):
        return options[self.variant % len(options)]

    def rating(self):
        return self.pick(list(RATINGS))

    def text(self, *details, sort=Text, mends=None, **more):
        """A text that the next attempt writes."""
        self.new_texts.append(sort(self.model.marker(mends), *details, **more))
        self.new_texts[-1].mends = mends
        return self.new_texts[-1]

    def has_written(self, text):
        return self.is_member and text.author == self.world.people[self.who].key

    def new_ids(self, kind):
        return [each["id"] for each in self.new_records if each["kind"] == kind]

    def identify(self, texts):
        """Finds the newest record of each text."""
        for record in sorted(self.world.office.records().values(), key=lambda it: it["lsn"]):
            for text in texts:
                if (record["kind"] == text.kind and record["id"] not in text.ids and
                        text.marker in json.dumps(record["body"])):
                    text.ids.append(record["id"])
                    text.author = record["key"]

    def machine(self):
        """Where this person types commands."""
        if self.who == "operator":
            return self.world.server
        if self.way in ("node", "altered") or self.who == "neighbour":
            return self.world.open_laptop(self.who)
        return self.world.office

    def signer(self):
        return [] if self.who == "operator" else ["--as", self.world.people[self.who].name]

    def run_command(self, words, is_foreseen):
        machine = self.machine()
        if is_foreseen and machine is self.world.office:
            return run_foreseen(machine, [*self.signer(), *words])
        done = machine.attempt(*self.signer(), *words, code=(0, 1, 2, 3, 4))
        expect(done.returncode != 2 or "assay help" not in done.stderr or not self.is_member,
               "a command is misspelt", words, done.stderr)
        self.world.settle(machine)
        return done.returncode and done.stderr

    def call_desk(self, *call, **more):
        answer = self.world.in_browser(self.who, *call, **more)
        return answer.get("error") and answer

    def send_forged(self, records):
        world = self.world
        machine = world.server if self.way == "raw" else self.machine()
        what = {"records": records,
                **forged.log_of(machine.records(), world.people[self.who].grant)}
        if self.way == "raw":
            refusal = self.call_desk("post", what)
            # Readers would ignore it, but its author is to be told.
            if self.is_member and not self.is_editor and records[0][0] in forged.DECISIONS:
                expect(refusal, "the desk takes a decision from one who is no editor")
            return refusal
        file = str(world.folder / "forged.assay")
        world.value_of(self.who, "save", what, file)
        done = machine.attempt("import", file, code=(0, 1, 3))
        world.settle(machine)
        return done.returncode and done.stderr

    def perform(self, words, call, records, is_foreseen):
        """Gives the refusal, if there is one."""
        if self.who == "operator":
            self.way = "command"
        if not records:
            self.way = UNALTERED.get(self.way, self.way)
        if self.way in UNALTERED:
            return self.send_forged(records)
        if self.way == "desk" and call:
            reads = self.check.wordings[-1].id if self.check and self.is_member else None
            return self.call_desk(*call, reads=reads)
        return self.run_command(words, is_foreseen)

    def attempt(self, may, words, call=None, records=None, *, is_same=False,
                is_foreseen=False, is_sure=True):
        """Gives whether the model has to follow.

        The forged records are for those who may not; with is_same, for anybody.
        Without is_sure, and on a claim that is retracted or erased, the product
        can also refuse those who may."""
        world = self.world
        is_sure = may and is_sure and (not self.check or self.check.is_whole())
        known = world.office.records()
        view = None if is_sure else readers_view(world, self.model, self.check)
        refusal = self.perform(words, call, records if is_same or not may else None,
                               is_foreseen and is_sure)
        world.settle()
        self.new_records = [each for id, each in world.office.records().items()
                            if id not in known]
        texts, self.new_texts = self.new_texts, []
        expect(not (is_sure and refusal), "somebody with the right is refused", refusal)
        if may and not refusal:
            self.identify(texts)
            return True
        self.model.refused |= {text.marker for text in texts}
        self.expect_unchanged(view)
        self.discard_drafts()
        return False

    def expect_unchanged(self, view):
        for place, page in readers_view(self.world, self.model, self.check).items():
            expect(page == view[place], f"{self.step.action} works without the right",
                   place, page ^ view[place])

    def discard_drafts(self):
        """What waits for an editor after a misdeed is turned down."""
        drafts = [each["id"] for each in self.new_records if self.is_member and
                  each["state"]["is_waiting"] and each["kind"] in DRAFT_KINDS]
        if drafts:
            check_rooms(self.world, self.model)
        for id in drafts:
            self.world.office.by("harbor", "retract", id, "--reason", "No.")
        self.world.settle()

    def is_smuggling(self):
        """Whether new work is signed as public, by one who can't publish."""
        return self.way in UNALTERED and not self.is_editor


class Week:
    def __init__(self, world, model):
        self.world = world
        self.model = model
        self.played = set()
        self.nights = 0
        self.backups = []
        self.sheet = None
        self.proofs = {}  # By check, those that a reader has saved.
        self.separations = []
        self.laws = Laws(world, model)

    def play(self, step):
        chosen = ACTIONS[step.action]
        self.world.pass_time(5)
        if not chosen.fits:
            chosen.play(Turn(self, step))
        elif checks := [each for each in self.model.checks if chosen.fits(each)]:
            check = checks[step.number % 10 % len(checks)]
            chosen.play(Turn(self, step, check), check)
        self.world.settle()
        self.world.wait_for_files()
        self.played.add(step.action)
        self.laws.check()
        check_rooms(self.world, self.model)
