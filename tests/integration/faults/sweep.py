# SPDX-License-Identifier: Apache-2.0
"""The Nth read, write, fsync, rename, malloc or look-up in the ledger of a
program fails, or kills it.

The program must do its job or say why not, lose nothing, let nothing private
out, and do the job when it is run again.

Usage: sweep.py [COUNT [JOB...]]
Tries up to COUNT values of N for each job and each kind of failure. Without
COUNT, each job meets two kinds and a failed look-up once.
"""

import os
import random
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from driver import TIMEOUT_S, Ledger, check, main, new_desk
from integration.faults.ledgers import desk_with_claims, failing, manifest, records
from integration.faults.writes import write_jobs

COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 0
KINDS = [("write", "once"), ("fsync", "kill"), ("malloc", "once"),
         ("fsync", "once"), ("rename", "once"), ("write", "always"),
         ("write", "kill"), ("malloc", "always"), ("read", "once"), ("read", "always")]
LOOK_UP = ("ledger", "once")
CLAIMS = 8


class Command:
    """A command on a copy of base, or where there is no ledger yet, after which
    the ledger has so many records."""

    def __init__(self, folder, base, words, count):
        self.base, self.words, self.count = base, words, count
        self.ledger, self.output = Ledger(folder, "work"), Path(folder, "output")
        self.before = set(records(base)) if base else set()

    def prepare(self):
        self.output.unlink(missing_ok=True)
        shutil.rmtree(self.ledger, ignore_errors=True)
        if self.base:
            self.base.copy("work")

    def disturb(self, env):
        done = self.ledger.attempt(*self.words, env=env, errors="replace")
        return done.returncode, done.stderr

    def judge(self, env):
        self.prepare()
        code, said = self.disturb(env)
        is_killed = env["FAIL_HOW"] == "kill" and code == -signal.SIGKILL
        # With 1, a sync says that the two ledgers still differ.
        failures = (1, 4) if self.words[0] == "sync" else (4,)
        check(code == 0 or is_killed or (code in failures and said),
              f"exit {code}: {said[-300:]}")
        if code != 0:
            again = self.ledger.attempt(*self.words, errors="replace")
            # A kill may have come when the work was done.
            check(again.returncode == 0 or is_killed, f"again: {again.stderr}")
        if self.words[0] == "backup":
            shutil.rmtree(self.ledger)
            self.ledger.run("restore", str(self.output))
        self.ledger.run("check")
        held = set(records(self.ledger))
        check(self.before <= held and len(held) >= self.count,
              f"exit {code}, and {len(held)} of {self.count} records")


class BusyNode(Command):
    """A node that receives records and a page while a command writes more."""

    def __init__(self, start, load, *args):
        super().__init__(*args)
        self.start, self.load = start, load

    def disturb(self, env):
        node = self.start(self.ledger, "--captures", "all", "--peer",
                          self.words[1], env=env)
        self.ledger.run(*self.load)
        is_synced = False
        try:
            node.ready()
        except AssertionError:
            pass  # It has ended; the exit code is judged.
        else:
            # A node waits for as long as it can't write.
            words = ["status"] if env["FAIL_HOW"] == "always" else self.words
            is_synced = (self.ledger.attempt(*words, errors="replace").returncode == 0 and
                         words == self.words)
            node.process.terminate()
        code = node.process.wait(TIMEOUT_S)
        node.gone(code)
        if code == -signal.SIGTERM or (code == 0 and not is_synced):
            code = 1  # It was ending already, or had not caught up.
        return code, "\n".join(node.seen)


def jobs_in(folder, start):
    base = desk_with_claims(folder, "base", 3)
    other = desk_with_claims(folder, "other", CLAIMS)
    page, export, backup = (f"{folder}/{n}" for n in ("page.txt", "all", "mdb"))
    Path(page).write_text("The bridge is open.\n" * 5000)
    other.run("capture", page)
    other.run("export", "--all", "--captures", "-o", export)
    base.trust(other.team)
    base.run("backup", backup)
    sync = ["sync", start(other, "--allow", "open").address()]
    load = ["load", manifest(folder, CLAIMS)]
    own, others = 4, CLAIMS + 2
    return {
        "init": Command(folder, None, ["init"], 0),
        "restore": Command(folder, None, ["restore", backup], own),
        "import-new": Command(folder, None, ["import", export], others),
        "import": Command(folder, base, ["import", export], own + others),
        "load": Command(folder, base, load, own + CLAIMS),
        "capture": Command(folder, base, ["capture", page], own + 1),
        "sync": Command(folder, base, sync, own + others),
        "backup": Command(folder, base, ["backup", folder + "/output"], own),
        "repair": Command(folder, base, ["check", "--repair"], own),
        "node": BusyNode(start, load, folder, base, sync, own + others + CLAIMS),
        **write_jobs(folder, start),
    }


def numbers(folder, job, call):
    """Values of N, among all the calls that the job makes."""
    job.prepare()
    code, said = job.disturb(failing(folder, call, 0, "once"))
    check(code == 0, said)
    calls = int(Path(folder, "count").read_text())
    os.remove(Path(folder, "count"))
    drawn = random.Random(1).sample(range(1, calls + 1), min(calls, COUNT or 1))
    return sorted(drawn), calls


def every_failure_is_told_and_loses_nothing(folder, start):
    jobs, faults = jobs_in(folder, start), 0
    for index, name in enumerate(sys.argv[2:] or jobs):
        tried = possible = 0
        for call, how in (*(KINDS if COUNT else KINDS[index % 5 * 2:][:2]), LOOK_UP):
            drawn, calls = numbers(folder, jobs[name], call)
            tried, possible = tried + len(drawn), possible + calls
            for number in drawn:
                try:
                    jobs[name].judge(failing(folder, call, number, how))
                except (AssertionError, subprocess.TimeoutExpired) as why:
                    print(f"{name}: {call} {number} {how}: {why!r}", flush=True)
                    faults += 1
        print(f"{name}: {tried} of {possible} failures tried", flush=True)
    check(faults == 0, f"{faults} faults")


def no_failed_look_up_changes_an_export(folder, _):
    desk = new_desk(folder)
    claim = desk.add_claim("The bridge is open.")
    desk.add_verdict(claim, "true", "It is.")
    verdict = desk.add_verdict(claim, "false", "It is shut.", "--correction=We erred.")
    output = Path(folder, "output")
    url = "--url=https://a.example/"
    for form in ["--claimreview", verdict, url], ["--feed", "Desk", url], ["--csv"]:
        words = "export", *form, "-o", str(output)
        desk.run(*words)  # The first export builds the search index.
        desk.run(*words, env=failing(folder, "ledger", 0, "once"))
        right = output.read_bytes()
        for number in range(1, int(Path(folder, "count").read_text()) + 1):
            output.unlink(missing_ok=True)
            done = desk.attempt(*words, env=failing(folder, "ledger", number, "once"))
            written = output.read_bytes() if output.exists() else None
            # The command also reads for its warnings, once the file is written.
            check((done.returncode, written) in ((0, right), (4, right), (4, None)),
                  f"{number}: {done}: {written}")


main([every_failure_is_told_and_loses_nothing, no_failed_look_up_changes_an_export])
