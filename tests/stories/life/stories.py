# SPDX-License-Identifier: Apache-2.0
"""Plays two acts of a desk's life in a row, and compares with what its people meant.

Before each act, a colleague publishes a check, corrects one and takes one down.
Their laptop's node runs meanwhile, or is apart until the act is over. Afterwards
Ann follows the steps in her inbox, and the model expects:

- Each honest check, correction and takedown is in force, also at the partner.
- The next draft reaches every member and no former one, unless Assay has warned.
- The next check reaches the partner.
- No sync says "In step" alone while a colleague or the partner is cut off.

    stories.py [--few] [--only 'tighten,leave apart']
"""

import argparse
import itertools
import re
import shutil
import sys
from concurrent.futures import ProcessPoolExecutor

from desk import Desk, rows, step
from driver import check, free_port, until
from driver.runner import passes

ACTS = "invite promote tighten leave lose rotate move restore restart".split()
FEW = ["tighten,leave apart", "promote,tighten apart", "leave,restore synced",
       "rotate,move synced", "lose,restart apart", "invite,restore synced",
       "tighten,lose apart"]


class Story:
    def __init__(self, folder, start, is_apart):
        self.desk = desk = Desk(folder, start)
        self.ann, self.start, self.is_apart = desk.ann, start, is_apart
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
            start(member).ready()
        self.backup = f"{folder}/backup"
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
            self.ann.run("import", member.export("export", "--all", "--unpublished"))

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
        status, feed = ledger.node.get("/feed.atom")
        titles = re.findall(r"<entry>\s*<title>(.*?)</title>", feed.decode()) if status == 200 else []
        found = [re.search(r"(True|False).*Claim: (.*?\.)", title) for title in titles]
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

    def play(self, name):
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


def passes_story(name):
    acts, state = name.split()

    def story(folder, start):
        played = Story(folder, start, state == "apart")
        for act in acts.split(","):
            played.play(act)

    story.__name__ = name
    return passes(story)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--few", action="store_true")
    parser.add_argument("--only", action="append")
    parser.add_argument("--jobs", type=int, default=3)
    options = parser.parse_args()
    names = options.only or (FEW if options.few else [
        f"{first},{second} {state}" for first in ACTS for second in ACTS
        for state in ("synced", "apart")])
    with ProcessPoolExecutor(options.jobs) as pool:
        wrong = list(pool.map(passes_story, names)).count(False)
    print(f"{wrong} of {len(names)} stories are wrong")
    sys.exit(1 if wrong else 0)


if __name__ == "__main__":
    main()
