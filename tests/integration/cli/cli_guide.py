# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of docs/fact-checkers/command-line.md in their order, as
its readers do: each person has a computer, and where the page says claim1...
the id that was printed last is put in."""
import os
import re
import subprocess

from driver import ASSAY, TIMEOUT_S, check, main, new_ledger, web

COMMAND = re.compile(r"^    ((?:assay|rm) (?:.*\\\n)*.*)$", re.M)
COMPUTER = re.compile(r"\*\*On (\w+)'s computer")
PRINTED_ID = re.compile(r"^([a-z]+)1[a-z0-9]+$", re.M)
PAGE = "<p>The new ferry will cut the crossing to 20 minutes.</p>\n"


def sections():
    """The page in parts, each with the person at whose computer it happens."""
    path = os.path.join(os.environ["ASSAY_SOURCE_DIR"], "docs/fact-checkers/command-line.md")
    with open(path, encoding="utf-8") as file:
        # cli_short_ways.py follows the recipes before this heading.
        text = file.read().split("## Naming a claim")[1]
        for section in re.split(r"^## ", text, flags=re.M):
            ann, *others = COMPUTER.split(section)
            yield "ann", ann
            yield from zip(map(str.lower, others[::2]), others[1::2])


class Readers:
    """Those who follow the page, and the ids that they got so far."""

    def __init__(self, folder, elsewhere):
        self.folder = folder
        self.ids = {}
        self.elsewhere = elsewhere  # What the page has in capitals.
        self.web = web.Web({"/ferry": web.answer(PAGE.encode())}).url("")

    def home(self, person):
        path = os.path.join(self.folder, person)
        os.makedirs(path, exist_ok=True)
        return path

    def put_in(self, person, command):
        """The command with everything that differs from reader to reader."""
        for word, id in self.elsewhere.items():
            command = re.sub(rf"\b{word}\b", id, command)
        # The web of the readers is on the loopback.
        command = command.replace("assay capture https://example.org",
                                  f"assay capture --allow-private {self.web}")
        check("capture http" not in command, command)
        command = re.sub(r"\b([a-z]+1)\.\.\.(?:@\S+)?",
                         lambda found: self.ids[found[1]], command)
        keys = os.path.join(self.home(person), ".local/share/assay/keys")
        if "ann.next-" in command:
            name = next(key for key in os.listdir(keys) if ".next-" in key)
            command = re.sub(r"ann\.next-\w+", name.removesuffix(".key"),
                             command)
        return command.replace("/media/stick", "stick")

    def type(self, person, command):
        command = self.put_in(person, command)
        done = subprocess.run(
            ["bash", "-c", command], cwd=self.folder, check=False,
            env=dict(os.environ, HOME=self.home(person),
                     PATH=os.path.dirname(ASSAY) + ":" +
                     os.environ["PATH"]),
            stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=TIMEOUT_S)
        check(done.returncode == 0, f"{person}: {command}: exit "
              f"{done.returncode}: {done.stdout}{done.stderr}")
        for found in PRINTED_ID.finditer(done.stdout):
            self.ids[found[1] + "1"] = found[0]
        return done.stdout


def another_desk(folder, start):
    """A desk with a node, a claim and a verdict; what readers are told of it."""
    ledger = new_ledger(folder, "inland")
    team = ledger.new_team("Inland")
    claim = ledger.add_claim("The ferry takes 20 minutes.")
    verdict = ledger.run("verdict", "add", claim,
                         "--rating", "true", "--rationale", "We timed it.")
    node = start(ledger, "--allow", "open")
    return node, {"TEAM": team, "VERDICT": verdict}


def the_guide_works(folder, start):
    node, elsewhere = another_desk(folder, start)
    readers = Readers(folder, elsewhere)
    readers.ids["node1"] = node.address()
    os.mkdir(os.path.join(folder, "stick"))
    with open(os.path.join(folder, "page.html"), "w",
              encoding="ascii") as file:
        file.write(PAGE)

    count = 0
    for person, text in sections():
        for found in COMMAND.finditer(text):
            printed = readers.type(person, found[1])
            count += 1
            # The first claim and Ben's verdict are needed again later.
            if found[1].startswith("assay claim add"):
                elsewhere.setdefault("CLAIM", printed.strip())
            if person == "ben" and found[1].startswith("assay verdict add"):
                elsewhere["RECORD"] = printed.strip()
    check(count > 35, f"only {count} commands were found")
    node.end()


def load_the_sample(folder):
    """Loads the sample thread; returns its ledger and the ids by their keys."""
    ledger = new_ledger(folder, "sample")
    for desk in ("Harbor", "Inland"):
        ledger.run("key", "new", "--name", desk, stdin="")
        ledger.run("team", "found", "--name",
                   f"{desk} Desk (sample)", "--as", desk)
    loaded = ledger.run("load", os.path.join(
        os.environ["ASSAY_SOURCE_DIR"],
        "samples/rare-earths-thread/manifest.json"))
    return ledger, dict(map(str.split, loaded.splitlines()))


if __name__ == "__main__":
    main([the_guide_works])
