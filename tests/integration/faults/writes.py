# SPDX-License-Identifier: Apache-2.0
"""For sweep.py: each command that writes, in a desk that has something to hide."""

import re
import shutil
import signal
from pathlib import Path

from driver import Ledger, check, new_desk, new_ledger, run
from integration.faults.ledgers import records

DRAFT, CHAT, TAKEN_DOWN = b"unready", b"biopsy", b"Tilly Vane"

NOT_SWEPT = {
    "It only reads.":
        "desk list, key list, key show, team list, team show, search, similar, thread, chain, "
        "list, show, log, stats, imports list, imports show, verify, partner show, partner list, "
        "trust list, room list, room reports, host list, status, peers, follow, model status, "
        "files status, erasures list, help, completion",
    "It needs a person, a browser, root or another server.":
        "desk open, open, matches, imports visit, imports prepare, partner add, partner accept, "
        "partner remove, alliance join, alliance leave, room confirm, host setup, host adopt, "
        "host remove, team invite, team join, "
        "key passphrase, model use, files move, peer add, peer remove, desk restore, resume",
    "It has a job of its own in sweep.py.": "init, restore, import, load, sync, backup, check",
}


class Write:
    """A command on a copy of base. What it writes for others goes to output."""

    def __init__(self, folder, base, words):
        self.base, self.words = base, words
        self.ledger, self.output = Ledger(folder, "work"), Path(folder, "out")
        self.before, self.count = set(records(base)), None

    def prepare(self):
        shutil.rmtree(self.output, ignore_errors=True)
        self.output.mkdir()
        self.base.copy("work")

    def disturb(self, env):
        done = self.ledger.attempt(*self.words, by="founder", env=env, errors="replace")
        if env["FAIL_N"] == "0":
            self.count = len(records(self.ledger))
        # The desk's other node is off, so the end of a grant is stored and not sent.
        is_stored = done.returncode == 5 and self.words[:2] in (["team", "revoke"], ["team", "rotate"])
        return 0 if is_stored else done.returncode, done.stderr

    def judge(self, env):
        self.prepare()
        code, said = self.disturb(env)
        is_killed = env["FAIL_HOW"] == "kill" and code == -signal.SIGKILL
        check(code == 0 or is_killed or (code == 4 and said), f"exit {code}: {said[-300:]}")
        self.ledger.run("check")
        held = records(self.ledger)
        check(len(held) == self.count or code != 0, f"{len(held)} records, not {self.count}")
        check({envelope for envelope, _ in self.before} <= {envelope for envelope, _ in held},
              "a record is lost")
        outputs = [path.read_bytes() for path in self.output.rglob("*") if path.is_file()]
        is_for_readers = self.words[0] in ("site", "prove")
        if self.words[:2] == ["desk", "backup"]:
            outputs = []  # It is the desk's own.
        check(not (is_for_readers and any(TAKEN_DOWN in data for data in outputs)), "taken down")
        for data in (*outputs, Path(self.ledger.export()).read_bytes()):
            check(DRAFT not in data and CHAT not in data, "something private has come out")


def fill(desk, start):
    """Returns the values for the commands."""
    other, third = new_desk(desk.folder, "partner"), new_ledger(desk.folder, "keys")
    foreign = other.add_claim("Ferries cost nothing.")
    foreign_verdict = other.add_verdict(foreign, "false", "They do.")
    down = desk.add_claim(f"{TAKEN_DOWN.decode()} stole a goat.")
    desk.add_verdict(down, "false", "She did not.")
    desk.run("takedown", down)
    claim = desk.add_claim("The ferry of Sam Reed is free.")
    values = {"claim": claim, "verdict": desk.add_verdict(claim, "false", "It costs money."),
              "page": desk.run("capture", desk.write("page.txt", "A fare is due.")),
              "second": desk.add_claim("The pier is long."), "other": other.team,
              "foreign": foreign, "foreign_verdict": foreign_verdict,
              "team": desk.team, "cy": third.new_key("cy"), "stranger": third.new_team("Stranger")}
    other.run("import", desk.export())
    values["objection"] = other.run("challenge", values["verdict"], "--reason=It is free.")
    desk.trust(other.team).run("import", other.export())
    values["row"] = next(row["row"] for row in desk.json("inbox")["desks"][0]["waiting"]
                         if row["kind"] == "objection")
    desk.run("source", "add", claim, "--stance=refutes", "--capture", values["page"])
    desk.run("source", "add", claim, "--stance=context", "--url=https://study.example/")
    desk.run("team", "profile", "--hold=yes")
    chat = desk.write("chat.txt", f"27/03/2026, 21:20 - Ann: My {CHAT.decode()} came back.\n"
                                  "27/03/2026, 21:21 - Bob: The bridge fell down.\n")
    values["quoted"] = desk.run("claim", "add", "--text=It fell.", "--quote=The bridge fell down.",
                                "--capture", chat)
    desk.add_verdict(values["quoted"], "false", "It stands.")
    desk.add_verdict(values["second"], "true", f"This is {DRAFT.decode()}.")
    desk.add_claim(f"This claim is {DRAFT.decode()}.")
    desk.add_member("ben", "editor")
    values["name"] = desk.by("ben", "name", "set", "Ben Ito")
    desk.new_key("spare")
    host = start(desk, desk.configure("[http]", "url = https://harbor.example/",
                                      f"write = {other.team} {desk.team}"))
    far = start(third)
    values["stranger_node"] = far.ready()["node"][0]
    far.end()
    values["node"] = host.ready()["node"][0]
    host.end()
    desk.by("founder", "desk", "add", values["node"])
    desk.run("host", "close", other.team)
    desk.run("erasures", "export", f"{desk.folder}/erasures")
    third.run("key", "export", "cy", "-o", f"{desk.folder}/cy.key")
    return {**values, "chat": chat, "in": desk.folder, "out": f"{desk.folder}/out"}


COMMANDS = """\
desk code
desk add {stranger_node}
desk remove {node}
desk backup {out}/desk --team={team}
key new --name=ann
key export ben -o {out}/key
key import {in}/cy.key
team found --name=Second --as=spare
team member {cy} --name=Cy --role=checker
team profile --url=https://harbor.example/
team revoke ben --last={name}
team rotate --keep-nodes --skip-unreached
team vouch {other}
name set Ben --as=ben
name remove --as=ben
capture {chat}
claim add --text=Down. --quote=bridge --capture={chat}
claim correct {claim} --speaker=Max --publish
source add {claim} --stance=context --url=https://b.example/
verdict add {claim} --rating=true --rationale=Now. --publish
verdict review {verdict} --reason=Doubts.
edit {claim} --rationale=Fares. --minor --publish
cited https://study.example/ --retracted --reason=Wrong.
endorse {verdict} --as=ben
publish {quoted}
retract {verdict} --reason=Wrong.
blackout {claim} --words=Reed
takedown {claim}
inbox --dismiss={row}
export --all --captures -o {out}/export
prove {claim} -o {out}/proof
trust add {stranger}
trust remove {other}
link {claim} repeats {foreign}
challenge {foreign_verdict} --reason=Old.
carry {objection}
site {out}/site --url=https://harbor.example/
hide {claim}
room show {other}
room omit {other}
room release {page}
host invite
host close {team}
host open {other}
model off
erase {verdict} --reason=Order.
erasures export {out}/erasures
erasures import {in}/erasures"""


def write_jobs(folder, start):
    names = set(re.findall(r"^  (\S+(?: [a-z]+)?)  ", run("help"), re.M))
    desk = new_ledger(folder, "secretive")
    desk.new_team("Harbor Desk", key="founder")
    values = fill(desk, start)
    jobs = {}
    for line in COMMANDS.splitlines():
        words = [word.format(**values) for word in line.split()]
        name = " ".join(words[:2]) if " ".join(words[:2]) in names else words[0]
        jobs[name] = Write(folder, desk, words)
    known = {*jobs, *(name for each in NOT_SWEPT.values() for name in each.split(", "))}
    check(names == known, f"Sweep these commands, or give a reason: {names ^ known}")
    return jobs
