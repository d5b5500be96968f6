# SPDX-License-Identifier: Apache-2.0
"""Acts of a desk's life with real nodes, against a model of what its people meant.

Before each act, a colleague publishes a check, corrects one and takes one down.
Their laptop's node runs meanwhile, or after "apart:" is off until the act is over.
Then Ann follows the steps in her inbox, and the model expects:

- Each honest check, correction and takedown is in force, also at the partner.
- The next draft reaches every member and no former one, unless Assay has warned.
- The next check reaches the partner.
- No sync says "In step" alone while a colleague or the partner is cut off.
"""

import itertools
import re
import shutil

from driver import check, free_port, until
from stories.runner.area import Area
from stories.shared.reading import feed_entries
from stories.shared.world import carry

from .desk import Desk, rows, step

ACTS = "invite promote tighten leave lose rotate move restore restart".split()
FEW = ["apart: tighten leave", "apart: promote tighten", "leave restore", "rotate move",
       "apart: lose restart", "invite restore", "apart: tighten lose"]


class Stage(Area):
    sets = {"few": FEW}
    jobs = 3

    @staticmethod
    def titles(_):
        return [f"{opening}{first} {second}" for first in ACTS for second in ACTS
                for opening in ("", "apart: ")]

    @staticmethod
    def is_possible(story):
        """The checks of the beginning last for two acts."""
        return len(story.steps) <= 2 and set(story.steps) <= set(ACTS)

    def __init__(self, world, stories):
        super().__init__(world, stories)
        self.desk = desk = Desk(world.folder, world.start)
        self.ann, self.start, self.is_apart = desk.ann, world.start, stories[0].opening == "apart"
        self.partner = desk.add_partner("--http", f"127.0.0.1:{free_port()}")
        self.members = [desk.join("Ben", "editor"), desk.join("Cyd")]
        self.former = []
        self.meant = {}  # The rating for each claim's words; None: readers don't get it.
        self.ids = {}
        self.pool = [self.check_by(self.ann) for _ in range(4)]
        self.numbers = itertools.count()
        self.is_warned = False
        for member in self.members:
            member.signoffs = 0
            member.run("sync")
            self.start(member).ready()
        self.backup = world.folder / "backup"
        self.ann.run("backup", "--all", self.backup)

    # --- Work

    def check_by(self, ledger):
        text = f"Ferry {len(self.meant) + 100} is free."
        claim = ledger.add_claim(text)
        ledger.run("source", "add", claim, "--stance", "refutes", "--url", "https://b.example/")
        ledger.add_verdict(claim, "false", "It is not.", "--cite-all", *self.publishing(ledger))
        self.meant[text], self.ids[text] = "False", claim
        return text

    def publishing(self, ledger):
        return [] if ledger is not self.ann and ledger.signoffs else ["--publish"]

    def work(self, member):
        self.check_by(member)
        text = self.pool.pop()
        member.run("edit", self.ids[text], "--rating", "true", "--correction", "We erred.",
                   *self.publishing(member))
        self.meant[text] = "True"
        if member.role == "editor":
            text = self.pool.pop()
            member.run("takedown", self.ids[text], "--reason", "It names a minor.")
            self.meant[text] = None

    # --- Acts

    def invite(self, _):
        member = self.desk.join(f"Dee{next(self.numbers)}")
        member.signoffs = 0
        self.members.append(member)
        self.start(member).ready()

    def promote(self, member):
        self.desk.set_terms(member, "editor", member.signoffs)

    def tighten(self, member):
        member.signoffs = 1 if member.signoffs == 0 else member.signoffs
        self.desk.set_terms(member, member.role, member.signoffs)

    def leave(self, member):
        said = self.desk.remove(member.name)
        check(("could not sync" in said) == self.is_apart, said)
        check(("all of it" in said) != self.is_apart or "--last" not in said, said)
        self.members.remove(member)
        self.former.append(member)
        if self.is_apart:  # The desk's node refuses them now, so they hand in a file.
            carry(member, self.ann, "--unpublished")

    def lose(self, member):
        """The thief's work has reached the desk, and the last honest work has not."""
        member.run("sync")
        lasts = [f"--last={head['id']}" for log in self.ann.json("log", member.key)["logs"]
                 for head in log["heads"]]
        forged = member.add_claim("The mayor is a crook.")
        member.run("sync")
        self.ann.run("team", "revoke", member.key, *lasts)
        self.members.remove(member)
        self.former.append(member)
        for row in rows(self.ann, "fallen"):
            if row["claim"] == forged:
                check("thief" in row["detail"], row)
                self.ann.run(*step(row, "dismiss"))
        heir = self.desk.join(f"{member.name}{next(self.numbers)}", member.role)
        heir.signoffs = 0
        self.members.insert(0, heir)
        self.start(heir).ready()

    def rotate(self, _):
        words = ("team", "rotate", "--keep-nodes", "--skip-unreached")
        self.ann.run(*words, code=(0, 3))
        if "assay resume" in self.ann.said:
            self.ann.run("resume")
            self.ann.run(*words)
        self.ann.run("backup", "--all", self.backup)  # An older one has the old keys.

    def move(self, _):
        """To another machine, which has a key and an address of its own."""
        old = self.ann.node.id
        self.ann.node.end()
        (self.ann.path / "node.key").unlink()
        self.desk.http = f"127.0.0.1:{free_port()}"
        self.desk.start_ann()
        self.ann.run("desk", "remove", old)
        self.ann.run("desk", "add")
        self.cut_off(self.members)
        for member in self.members:
            self.desk.join(member.name, member.role, member)
        self.ann.run("backup", "--all", self.backup)

    def restore(self, _):
        self.ann.node.end()
        shutil.rmtree(self.ann.path)
        self.ann.run("restore", self.backup)
        check("repeat that removal" in self.ann.said, self.ann.said)
        self.desk.start_by_hint()
        self.is_warned = True

    def restart(self, _):
        self.ann.node.kill()
        self.desk.start_by_hint()

    # --- What the model expects

    def cut_off(self, members):
        said = self.ann.attempt("sync").stderr
        for member in members:
            check(f"the node of {member.name} " in said, f"{member.name} is not named: {said}")

    def follow_inbox(self):
        for row in rows(self.ann, "fallen"):
            self.ann.run(*step(row, "again"))
        for row in rows(self.ann, "approval"):
            self.ann.run(*step(row, "to approve it"))
        for row in rows(self.ann, "publish"):
            if row["text"] in self.meant:
                self.ann.run(*step(row, "to publish it"))

    def shown(self, ledger):
        found = [re.search(r"<title>.*?(True|False).*?Claim: (.*?\.)", entry)
                 for entry in feed_entries(ledger.node.get("/feed.atom")[1].decode())]
        return sorted((each[2], each[1]) for each in found if each)

    def is_as_meant(self):
        wanted = sorted((text, rating) for text, rating in self.meant.items() if rating)
        self.follow_inbox()
        self.difference = [set(self.shown(each)) ^ set(wanted) for each in (self.ann, self.partner)]
        return self.shown(self.ann) == wanted == self.shown(self.partner)

    def judge(self):
        for member in self.members:
            until(lambda: member.run("sync"), f"{member.name} syncs")
        self.check_by(self.ann)
        try:
            until(self.is_as_meant, "all work is in force")
        except AssertionError as error:
            raise AssertionError(f"{error}: {self.difference}") from error
        for member in self.members:
            member.run("sync")
        text = f"Draft {next(self.numbers)} is secret."
        self.members[-1].add_claim(text)
        for member in self.ann, *self.members:
            until(lambda: text in member.run("list", "claims"), f"the draft reaches {member}")
        for other in self.partner, *self.former:
            other.attempt("sync")
            check(text not in other.run("list", "claims") or
                  (self.is_warned and other in self.former), f"{other} has the draft")

    def act(self, name):
        checkers = [each for each in self.members if each.role == "checker"]
        member = checkers[0] if name == "promote" and checkers else self.members[0]
        if name in ("leave", "lose") and len(self.members) == 1:
            self.invite(None)
        if self.is_apart:
            member.node.end()
        self.work(member)
        getattr(self, name)(member)
        if self.is_apart and member in self.members:
            if name != "move":
                until(lambda: self.ann.attempt("status").returncode == 0, "Ann's node answers")
                self.cut_off([member])
            member.run("sync")
            self.start(member).ready()
        self.judge()
