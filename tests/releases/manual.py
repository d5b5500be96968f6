# SPDX-License-Identifier: Apache-2.0
"""The examples of the last release's manual work with today's programs.

    manual.py COMPILER [RUNTIME-FLAG]

The pages, and the scripts that follow them, are the release's own. So are the driver and
the other modules that this script imports.
"""

import json
import os
import pathlib
import runpy
import subprocess
import sys
import textwrap

RELEASE = pathlib.Path(os.environ["RELEASED_DIR"], "source")
sys.path.insert(0, str(RELEASE / "tests"))

from driver import check, guide, json_form, main, new_desk, new_ledger, same, until  # noqa: E402

# The examples that the changelog breaks on purpose, by page. Each pair has words of the
# page, and what the changelog's upgrade step makes of them.
CHANGED = {"corrections": [("assay retract verdict1... --reason",
                            "assay retract verdict1... --go-back --reason")],
           "importing": [("--dry-run\n", "--dry-run --yes\n"),
                         ("import hill-desk.csv", "import hill-desk.csv --yes"),
                         ("sheet.map --quiet", "sheet.map --quiet --yes")],
           "private": [("--capture chat.txt", "--capture chat.txt --publish"),
                       ("--capture letter.txt", "--capture letter.txt --whole --publish")],
           "threads": [("--capture chat.txt", "--capture chat.txt --publish")],
           "verifier": [("What desks found: one team has checked this\n    └─ FALSE · Harbor Desk\n"
                         "       Why: The timetable gives 35 minutes for every crossing.",
                         "├─ Overall: one team has checked this\n    │  Harbor Desk: false")]}


# The same for commands that the test of a guide types by itself.
TYPED = {"people": [("--signoffs 2", "--signoffs 2 --skip-unreached")]}


def upgraded(name, text):
    for old, new in CHANGED.get(name, ()):
        check(old in text, f"{name}.md lacks {old!r}")
        text = text.replace(old, new)
    return text


def example(page, start):
    """The page's one indented block that starts so."""
    path = RELEASE / "docs" / f"{page}.md"
    blocks = guide.BLOCK.findall(upgraded(path.stem, path.read_text(encoding="utf-8")))
    (found,) = (block for block in map(textwrap.dedent, blocks) if block.startswith(start))
    return found


def shell(lines, folder, **variables):
    return subprocess.check_output(["bash", "-ec", lines], cwd=folder, text=True,
                                   env=os.environ | variables)


class UpgradedGuide(guide.Guide):
    def __init__(self, name, folder):
        super().__init__(name, folder)
        self.text = upgraded(name, self.text)
        self.retyped = TYPED.get(name, ())

    def type(self, command, *rest):
        for old, new in self.retyped:
            command = command.replace(old, new)
        return super().type(command, *rest)


def tests_of_guides():
    guide.Guide = UpgradedGuide
    json_form.check = lambda text, _page: json.loads(text)  # Answers may have new members.
    scripts = sorted((RELEASE / "tests/stories/manual/guides").glob("*.py"))
    check(scripts, "the release has no guides")
    for script in scripts:
        names = runpy.run_path(str(script))
        test = names.get("the_page_works") or names["the_examples_work"]
        test.__name__ = f"the_guide_{script.stem}_works"
        yield test


def the_c_program_builds_and_rates(folder, _start):
    subprocess.run(["cmake", "--install", os.environ["ASSAY_BINARY_DIR"], "--component", "library",
                    "--prefix", folder], check=True, stdout=subprocess.DEVNULL)
    desk = new_ledger(folder, "LEDGER")
    team = desk.new_team("Harbor", key="ann")
    claim = desk.add_claim("The ferry is free.")
    (desk.folder / "samples").symlink_to(RELEASE / "samples")
    lines = example("engineers/library", "cc ").replace("TEAM CLAIM", f"{team} {claim}")
    printed = shell(lines.replace("cc", " ".join(sys.argv[1:]), 1), folder,
                    PKG_CONFIG_PATH=str(next(desk.folder.rglob("assay.pc")).parent))
    same(printed.splitlines()[0], "rated|The ferry is free.|false|Tickets cost money.|")
    check("Tickets cost money." in desk.run("chain", claim), "the command lacks the verdict")


def the_http_api_answers_as_shown(folder, start):
    desk = new_desk(folder)
    claim = desk.add_claim("ASML needs rare earths.")
    hidden = desk.add_claim("The lodger steals.", "--publish")
    desk.add_verdict(claim, "true", "For its magnets.")
    desk.run("hide", hidden)
    node = start(desk, "--http", "127.0.0.1:0")
    curl = example("reference/api", "curl").replace("127.0.0.1:8420", node.http_address())
    until(lambda: claim in shell(f"{curl.strip()} --silent", folder), "the search finds the claim")
    same(json.loads(node.get("/api/v1/claims?limit=0")[1]),
         json.loads(example("reference/api", '{"type"')))
    changes = json.loads(node.get("/api/v1/changes?after=0&takedowns=0")[1])
    for member, shown in json.loads(example("reference/api", '{"format"')).items():
        same((member, type(changes[member])), (member, type(shown)))
    same([changes["claims"], changes["takedowns"][0]["id"]], [[claim], hidden])


def the_desks_client_enters_a_claim(folder, start):
    ledger = new_ledger(folder, "server")
    code = ledger.run("desk", "code")
    subprocess.run(["node", "manual_client.mjs", start(ledger, "--http", "127.0.0.1:0").url(), code,
                    example("engineers/desk-api", "import { connect }")], check=True)
    check("The bridge is safe." in ledger.run("list", "claims"), "the claim is missing")


main([*tests_of_guides(), the_c_program_builds_and_rates, the_http_api_answers_as_shown,
      the_desks_client_enters_a_claim])
