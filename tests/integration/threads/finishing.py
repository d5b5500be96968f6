# SPDX-License-Identifier: Apache-2.0
"""A thread's checks are approved, scheduled, published and proved at once."""

import json
import os
import re
import time

from driver import Clock, check, found_in, main, new_ledger, same, terminal, until
from integration.publishing.drafts import staffed_desk, start_node, waiting_in
from integration.threads.working import steps_of

CLAIMS = ["Owls vote twice.", "Cats bark at night.", "Eels sing in choirs.", "Moles see well.",
          "Bats knit socks.", "Crabs climb trees."]
SECRET = "Olga told me in private"
HOUR = 3600
QUESTION = r"Go ahead with {} checks? \("


class Thread:
    """A private file, whose first sentences have checks that wait."""

    def __init__(self, folder, count=3, options=("--signoffs", "1")):
        self.desk = staffed_desk(folder, options)
        self.desk.keep_files()
        self.file = self.desk.write("thread.txt", "\n\n".join([*CLAIMS, SECRET]))
        self.capture = self.desk.by("ben", "capture", self.file)
        self.claims, self.verdicts = [], []
        for _ in range(count):
            self.add()

    def enter(self, by="ben"):
        text = CLAIMS[len(self.claims)]
        self.claims.append(self.desk.by(by, "claim", "add", "--text", text,
                                        "--capture", self.capture, "--quote", text))
        return self.claims[-1]

    def add(self, by="ben"):
        claim = self.enter(by)
        self.desk.by(by, "source", "add", claim, "--stance", "refutes", "--url",
                     "https://zoo.example/", "--note", f"Keeper {len(self.claims)} says no.")
        self.verdicts.append(self.desk.add_verdict(
            claim, "false", f"Reason {len(self.claims)} is long, and goes on. " * 3 + "So it ends.",
            by=by))

    def run(self, command, *words, by="cyd", **more):
        return self.desk.by(by, command, "--thread", self.file, *words, **more)

    def session(self, *words):
        return terminal.Session(self.desk.command(
            "--as", "cyd", "endorse", "--thread", self.file, *words))

    def out(self):
        """Which claims are public."""
        return [not self.desk.state(each)["is_waiting"] for each in self.claims]

    def schedules(self):
        waiting = waiting_in(self.desk)
        return [waiting[each]["schedule"] for each in self.verdicts]

    def said(self, *sentences):
        for each in sentences:
            check(each in " ".join(self.desk.said.split()), f"no {each!r}: {self.desk.said}")


def checks_go_out_and_the_file_stays(folder, _):
    thread = Thread(folder)
    desk = thread.desk
    shown = " ".join(thread.run("endorse", "--dry-run", "--note", "Well done.").split())
    for words in *CLAIMS[:3], "Keeper 3 says no.", "So it ends.", "zoo.example", "Well done.":
        check(words in shown, f"no {words!r}: {shown}")
    check(SECRET not in shown, shown)
    effect = desk.json("endorse", "--thread", thread.file, "--dry-run", by="cyd")
    same(len(effect["checks"]), 3)
    same(thread.out(), [False] * 3)
    printed = thread.run("endorse", "--leave-out", "Cats bark")
    check(printed.endswith(f"/thread/{thread.capture}/"), printed)
    same(thread.out(), [True, False, True])
    reader = new_ledger(folder, "reader")
    reader.run("import", desk.export("export", "--all", "--captures"))
    same(found_in(reader, [SECRET, *CLAIMS]), {CLAIMS[0], CLAIMS[2]})


def checks_that_cannot_go_are_named(folder, _):
    thread = Thread(folder)
    desk = thread.desk
    thread.add(by="cyd")
    thread.enter()
    for verdict in thread.verdicts[:2]:
        desk.by("cyd", "endorse", verdict)
    edit = desk.by("ben", "edit", thread.claims[1], "--rationale", "New.", "--update", "More.")
    desk.by("cyd", "takedown", thread.claims[1])
    thread.run("publish", code=1)
    thread.said("needs another approval", "no check of this thread can go on")
    thread.run("endorse")
    thread.said("published already", "taken down", "Another member has to approve", "not begun")
    same(thread.out(), [True, True, True, False, False])
    check(desk.state(edit)["is_waiting"], "the edit of a check that is taken down is out")


def wrong_words_save_nothing(folder, _):
    thread = Thread(folder, 1)
    other = thread.desk.add_claim("Ants sleep.", by="ben")
    for words in ["--leave-out", other], ["--leave-out", "No such words"], thread.verdicts:
        thread.run("endorse", *words, code=2)
    thread.run("publish", "--late", code=2)
    thread.run("endorse", "--at", "2001-01-01T00:00:00Z", code=2)
    thread.desk.refuses("either", "publish", by="cyd", code=2)
    thread.desk.refuses("--thread", "endorse", *thread.verdicts, "--leave-out", other, code=2)
    same(thread.out(), [False])


def an_approval_need_not_be_the_last(folder, _):
    thread = Thread(folder, 2, ("--signoffs", "2"))
    thread.run("endorse", "--at", int(time.time()) + HOUR, code=1)
    check("Keeper 2 says no." in thread.run("endorse", "--dry-run"), "a source is not shown")
    check("another sign-off" in thread.run("endorse"), "it doesn't say what is lacking")
    thread.run("endorse", code=1)
    same(thread.out(), [False, False])
    thread.run("endorse", by="harbor")
    same(thread.out(), [True, True])


def a_split_claim_goes_with_its_parts(folder, _):
    thread = Thread(folder, 1, ("--hold", "yes"))
    desk = thread.desk
    whole = thread.enter()
    part = desk.add_claim("Cats bark.", by="ben")
    desk.by("ben", "link", part, "part-of", whole)
    desk.add_verdict(part, "false", "They mew.", by="ben")
    shown = thread.run("publish", "--dry-run")
    check("They mew." in shown and "part-of" in shown, shown)
    thread.run("publish", "--at", int(time.time()) + HOUR)
    thread.said("only be published at once")
    thread.run("publish")
    thread.said("It is scheduled for")
    same([*thread.out(), desk.state(part)["is_waiting"]], [False, True, False])


def a_split_claim_is_as_far_as_its_parts(folder, _):
    thread = Thread(folder, 0)
    desk = thread.desk
    whole, quoted = thread.enter(), thread.enter()
    unquoted = desk.add_claim("Owls vote.", by="ben")
    for part in quoted, unquoted:
        desk.by("ben", "link", part, "part-of", whole)
    verdicts = [desk.add_verdict(unquoted, "false", "They don't.", by="ben")]
    same(steps_of(desk, thread.file), ["approval", "not-begun"])
    verdicts.insert(0, desk.add_verdict(quoted, "false", "They mew.", by="ben"))
    same(desk.ids("verdicts", "--thread", thread.file), verdicts)
    thread.run("endorse", "--leave-out", quoted, code=1)
    thread.said("One of its parts is left out")
    shown = thread.run("endorse", "--dry-run")
    check("They mew." in shown and "stay as they are" not in shown, shown)
    for verdict in verdicts:
        desk.by("cyd", "endorse", verdict)
    same(steps_of(desk, thread.file), ["ready", "published"])
    thread.run("publish", code=1)
    thread.said(f"assay publish {whole[:14]}")
    desk.by("cyd", "publish", whole)
    same(steps_of(desk, thread.file), ["published", "published"])


def a_terminal_signs_what_it_has_shown(folder, _):
    thread = Thread(folder)
    session = thread.session()
    session.expect(QUESTION.format(3))
    session.interrupt()
    session = thread.session()
    session.expect(QUESTION.format(3))
    thread.desk.by("ben", "source", "add", thread.claims[2], "--stance", "refutes",
                   "--url", "https://unread.example/")
    session.type("y")
    check("has changed" in session.end(3), session.text())
    same(thread.out(), [False] * 3)

    session = thread.session()
    session.expect(QUESTION.format(3))
    session.type("2 9")
    session.expect("from 1 to 3")
    session.type("1")
    session.expect(QUESTION.format(2))
    thread.add()
    session.type("y")
    check(session.end().endswith(f"{thread.capture}/"), session.text())
    same(thread.out(), [False, True, True, False])


def each_check_has_its_own_schedule(folder, start):
    thread = Thread(folder, 4)
    desk = thread.desk
    at = int(time.time()) + HOUR
    thread.run("endorse", "--at", at + HOUR)
    same(len(set(thread.schedules()) - {None}), 4)
    desk.by("cyd", "retract", thread.schedules()[0], "--reason", "Not this one.")
    printed = thread.run("endorse", "--at", at)
    thread.said("was cancelled")
    for short, whole in zip(re.findall(r"^record1\w+", printed, re.M), thread.schedules()[1:],
                            strict=True):
        check(whole.startswith(short), printed)
    desk.by("cyd", "publish", thread.claims[2], "--at", at + HOUR)
    thread.run("endorse", code=1)
    same(thread.out(), [False] * 4)
    clock = Clock(folder)
    start_node(desk, start, env=clock.env)
    clock.set(HOUR + 60)
    until(lambda: thread.out() == [False, True, False, True], "two checks are out")
    desk.run("verify", "--all")


def a_log_has_room_for_all_schedules(folder, start):
    desk = staffed_desk(folder)
    url = "https://forum.example/t/7"
    for i in range(65):
        claim = desk.by("ben", "claim", "add", "--text", f"Owl {i} votes.", "--url", url)
        desk.add_verdict(claim, "false", "No.", by="ben")
    printed = desk.by("cyd", "endorse", "--thread", url, "--at", int(time.time()) + HOUR)
    same(printed.count("scheduled for"), 56)
    clock = Clock(folder)
    clock.set(HOUR + 60)
    start_node(desk, start, env=clock.env)
    until(lambda: not any(each["schedule"] for each in waiting_in(desk).values()), "all are out")
    same(desk.by("cyd", "endorse", "--thread", url).count("published"), 65 - 56)


def a_folder_has_the_proofs(folder, _):
    thread = Thread(folder, 4)
    desk = thread.desk
    proofs = os.path.join(folder, "proofs")
    thread.run("prove", "-o", proofs, code=1)
    check(not os.path.exists(proofs), "an empty folder was made")
    thread.run("endorse", "--leave-out", thread.claims[3])
    desk.by("cyd", "takedown", thread.claims[2])
    thread.run("prove", "-o", proofs)
    thread.said("is taken down", "is not published")
    thread.run("prove", "-o", proofs, code=3)
    same(found_in(proofs, [SECRET, *CLAIMS]), set(CLAIMS[:2]))
    check("2 proofs are sound" in desk.run("verify", proofs), desk.said)
    first = json.JSONDecoder().raw_decode(desk.run("--json", "verify", proofs))[0]
    same(first["proof_of"], thread.claims[0])
    with open(os.path.join(proofs, min(os.listdir(proofs))), "r+b") as file:
        file.seek(-40, os.SEEK_END)
        file.write(b"changed")
    printed = desk.run("verify", proofs, code=1)
    check("1 proof is sound" in printed and "1 proof did NOT pass" in printed, printed)


if __name__ == "__main__":
    main([checks_go_out_and_the_file_stays, checks_that_cannot_go_are_named,
          wrong_words_save_nothing, an_approval_need_not_be_the_last,
          a_split_claim_goes_with_its_parts, a_split_claim_is_as_far_as_its_parts,
          a_terminal_signs_what_it_has_shown,
          each_check_has_its_own_schedule, a_log_has_room_for_all_schedules,
          a_folder_has_the_proofs])
