# SPDX-License-Identifier: Apache-2.0
"""The released program understands every kind of record that today's writes.

    new_records.py MAKE_ADDED BODIES

The arguments are those of tests/conformance/interop/read_added.py.
"""

import os
import subprocess
import sys

from driver import RELEASED, check, main, new_ledger, until
from releases import records


class Team:
    """One of several teams in a ledger, which signs with the keys of its people."""

    def __init__(self, ledger, name):
        self.ledger = ledger
        self.root = name.lower()
        self.team = ledger.new_team(name)

    def write(self, key, *words):
        return self.ledger.run("--as", key, "--team", self.team, *words)

    def add_member(self, key, role):
        self.ledger.run("key", "new", "--name", key)
        self.write(self.root, "team", "member", key, "--name", key.title(),
                   "--role", role, "--public-name")

    def judge(self, key, claim, rating, *words):
        return self.write(key, "verdict", "add", claim, "--rating", rating,
                          "--rationale", f"We find it {rating}.", *words)


def publish(folder, harbor):
    """A claim on a captured page, and a verdict that a colleague signs off."""
    # In a long log, records also refer to others than the one before.
    for number in range(16):
        harbor.write("ben", "claim", "add", "--text", f"Earlier: {number}.",
                     "--url", "https://a.example/")
    page = os.path.join(folder, "page.txt")
    with open(page, "w", encoding="utf-8") as file:
        file.write("The mayor said that the bridge is safe.\n")
    capture = harbor.write("ben", "capture", page, "--title", "The meeting")
    claim = harbor.write("ben", "claim", "add", "--text", "The bridge is safe.",
                         "--capture", capture, "--quote", "the bridge is safe",
                         "--speaker", "The mayor", "--lang", "en")
    source = harbor.write("ben", "source", "add", claim, "--stance", "refutes",
                          "--url", "https://a.example/", "--note", "Page 4")
    first = harbor.judge("ben", claim, "unproven")
    verdict = harbor.judge("ben", claim, "false", "--cite", source,
                           "--supersedes", first)
    harbor.write("cyd", "endorse", verdict, "--note", "I read the report.")
    return claim, verdict


def answer(coast, claim, verdict):
    """Another team disagrees, then takes a part of that back."""
    coast.judge("coast", claim, "mixed")
    coast.write("coast", "challenge", verdict, "--reason", "The report is old.")
    other = coast.write("coast", "claim", "add", "--text", "It is closed.",
                        "--url", "https://b.example/")
    coast.write("coast", "link", other, "contradicts", claim)
    coast.write("coast", "retract", other, "--reason", "Wrong.", "--erase")


def change_keys(harbor, claim, verdict):
    """Ben's key is stolen, and then the team's root key. A colleague who still
    has the released program revokes the one, in the log that links back."""
    harbor.judge("ben", claim, "satire")
    RELEASED.run("--ledger", harbor.ledger, "--as", "harbor", "--team", harbor.team,
                 "team", "revoke", "ben", "--last", verdict)
    harbor.write("harbor", "team", "rotate", "--note", "A stolen laptop.")


def the_released_program_takes_a_story(folder, _start):
    ledger = new_ledger(folder, "story")
    harbor, coast, valley = (Team(ledger, name)
                             for name in ("Harbor", "Coast", "Valley"))
    harbor.add_member("ben", "checker")
    harbor.add_member("cyd", "editor")
    harbor.write("harbor", "team", "profile", "--signoffs", "1", "--word",
                 "false=Untrue", "--hold", "no")
    claim, verdict = publish(folder, harbor)
    answer(coast, claim, verdict)
    valley.write("valley", "team", "vouch", harbor.team)
    valley.write("valley", "carry", verdict)
    change_keys(harbor, claim, verdict)
    file = os.path.join(folder, "story.assay")
    ledger.run("export", "--all", "--captures", "-o", file)
    records.check_file(file)


def the_released_program_passes_on_an_emptied_detail(folder, _start):
    ledger = new_ledger(folder, "emptied")
    harbor = Team(ledger, "Harbor")
    harbor.write("harbor", "team", "profile", "--url", "https://port.example/",
                 "--contact", "Box 1", "--word", "false=Hoax")
    harbor.write("harbor", "team", "profile", "--name", "Harbor Desk", "--unset", "url",
                 "--unset", "contact", "--word", "false=")
    between = new_ledger(folder, "between", RELEASED)
    last = new_ledger(folder, "last")
    for number, (giver, taker) in enumerate([(ledger, between), (between, last)]):
        file = os.path.join(folder, f"{number}.assay")
        giver.run("export", "--all", "-o", file)
        taker.run("import", file)
        taker.trust(harbor.team)
        shown = taker.run("team", "show", harbor.team)
        check("Harbor Desk" in shown, shown)
        for value in "port.example", "Box 1", "Hoax":
            check((value in shown) == (taker is between), f"{value}: {shown}")


def the_released_program_passes_on_a_page_notice(folder, start):
    ledger = new_ledger(folder, "first")
    harbor = Team(ledger, "Harbor")
    claim = harbor.write("harbor", "claim", "add", "--text", "It is safe.", "--url", "https://a.example/")
    study = "https://journal.example/study"
    harbor.write("harbor", "source", "add", claim, "--stance", "refutes", "--url", study)
    harbor.write("harbor", "cited", study, "--retracted", "--reason", "Invented.")
    between, last = new_ledger(folder, "between", RELEASED), new_ledger(folder, "last")
    between.trust(harbor.team), last.trust(harbor.team)
    middle = start(between, "--allow", "open")
    ends = [start(each, "--peer", middle.address()) for each in (ledger, last)]
    until(lambda: "Invented." in last.attempt("chain", claim).stdout, "the notice has come through")
    for node in middle, *ends:
        node.end()
    RELEASED.run("verify", ledger.export("prove", claim))
    # The upgrade lists the notices that the release has kept.
    between.programs = ledger.programs
    check("Invented." in between.run("chain", claim), "the upgraded ledger lacks the notice")
    between.run("check")


def both_versions_read_added_keys_alike(folder, _start):
    """These records have keys and relations with right and with wrong values."""
    file = os.path.join(folder, "added.assay")
    subprocess.run([*sys.argv[1:], file], check=True, stdout=subprocess.DEVNULL)
    records.check_file(file)


if __name__ == "__main__":
    main([the_released_program_takes_a_story,
          the_released_program_passes_on_an_emptied_detail,
          the_released_program_passes_on_a_page_notice,
          both_versions_read_added_keys_alike])
