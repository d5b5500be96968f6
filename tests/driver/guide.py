# SPDX-License-Identifier: Apache-2.0
"""Types the examples of a guide in their order, as its readers do.

Every indented block of the page is typed into a shell, and must succeed.

- After "$ COMMAND" stand the lines that it prints on a terminal. Ids and dates may
  differ, and "..." stands for lines that are left out. Such a command may fail.
- claim1... becomes the last id of that kind that a command has printed alone on a line.
- Ann types, until "**On Ben's computer" names somebody else for the rest of the section.
- Addresses at example.org and its subdomains lead to a web server on the loopback.
"""
import os
import pathlib
import re
import subprocess
import textwrap

from . import terminal, web
from .checks import TIMEOUT_S, check
from .ledger import Ledger
from .programs import ASSAY, SOURCE

BLOCK = re.compile(r"(?<=\n\n)(?: {4}.*\n|\n(?= {4}))+")
FENCED = re.compile(r"^```\w*\n(.*?)^```\n", re.M | re.S)
COMMAND = re.compile(r"^(?:.*\\\n)*.+$", re.M)
SHOWN = re.compile(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", re.M)
COMPUTER = re.compile(r"\*\*On (\w+)'s computer")
PRINTED_ID = re.compile(r"^([a-z]+1)[a-z0-9]+$", re.M)
SITE = re.compile(r"https://(?:\w+\.)?example\.org")
FETCHING = re.compile(r"^assay (capture|sync|chain|verify|import|team join) |--save\b")
SHORT_ID = re.compile(r"\b([a-z]+1)(?:[a-z0-9]{8,}|\.\.\.)")
DAY = re.compile(r"\b\d\d? [A-Z][a-z]+ \d{4}\b")
PROGRESS = re.compile(r".*\r")

FERRY = "The new ferry will cut the crossing to 20 minutes."
TIMETABLE = "Every crossing takes 35 minutes."


def plain(text):
    return DAY.sub("DAY", SHORT_ID.sub(r"\1", PROGRESS.sub("", text))).strip("\n") + "\n"


def is_shown(seen, shown):
    """Whether a command has printed what a page shows."""
    pattern = "".join(r"(?:.*\n)*?" if line == "..." else re.escape(line) + "\n"
                      for line in plain(shown).splitlines())
    return re.fullmatch(pattern, plain(seen)) is not None


def html(text):
    return web.answer(f"<!doctype html><p>{text}</p>\n".encode(), Content_Type="text/html")


class Guide:
    """A page of docs/fact-checkers, and the people who follow it in one folder.

    words maps what the page says, such as TEAM, to what is typed in its place. ids maps
    "claim1" and so on to the last id. site.answers has the web server's pages."""

    def __init__(self, name, folder):
        self.text = (SOURCE / "docs/fact-checkers" / f"{name}.md").read_text(encoding="utf-8")
        self.folder = pathlib.Path(folder)
        self.words, self.ids = {}, {}
        self.site = web.Web({"/ferry": html(FERRY), "/timetable": html(TIMETABLE)})

    def ledger(self, person="ann"):
        """The ledger that the person's commands use; it may not exist yet."""
        share = self.folder / person / ".local/share"
        share.mkdir(parents=True, exist_ok=True)
        return Ledger(share, "assay")

    def fenced(self, start):
        """The page's one fenced block that starts so, such as a sample file."""
        (found,) = (text for text in FENCED.findall(self.text) if text.startswith(start))
        return found

    def begin_with_ferry_check(self, *, has_verdict=True):
        """Ann's desk has the check that command-line.md begins with."""
        self.type('assay init --name "Harbor Desk"')
        self.type('assay claim add --text "The new ferry cuts the crossing to 20 minutes." '
                  '--url https://example.org/ferry --save --quote "cut the crossing to 20 minutes"')
        self.type('assay source add "new ferry" --stance refutes '
                  '--url https://example.org/timetable --save --quote "takes 35 minutes"')
        if has_verdict:
            self.type('assay verdict add "new ferry" --rating false --cite-all '
                      '--rationale "The timetable gives 35 minutes for every crossing."')
        return self

    def _put_in(self, command):
        for word, value in self.words.items():
            command = re.sub(rf"(?<!\w){re.escape(word)}(?!\w)", lambda _, value=value: value, command)
        command = SITE.sub(self.site.url(""), command)
        check("https://" not in command, f"this would leave the loopback: {command}")
        if FETCHING.search(command) and "http://" in command and "--allow-private" not in command:
            command = re.sub(r"( http://\S+)", r"\1 --allow-private", command, count=1)
        return re.sub(r"\b([a-z]+1)\.\.\.", lambda found: self.ids[found[1]], command)

    def _environment(self, person):
        self.ledger(person)
        return {"HOME": str(self.folder / person), "LC_ALL": "C.UTF-8", "NO_COLOR": "1",
                "PATH": f"{os.path.dirname(ASSAY)}:{os.environ['PATH']}"}

    def _note_ids(self, printed):
        self.ids.update((found[1], found[0]) for found in PRINTED_ID.finditer(printed))

    def type(self, command, person="ann"):
        """Returns what the command prints on its standard output."""
        command = self._put_in(command)
        done = subprocess.run(["bash", "-eo", "pipefail", "-c", command], cwd=self.folder, check=False,
                              env=os.environ | self._environment(person), stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=TIMEOUT_S)
        check(done.returncode == 0,
              f"{person}: {command}: exit {done.returncode}: {done.stdout}{done.stderr}")
        self._note_ids(done.stdout)
        return done.stdout

    def _compare(self, command, shown, person):
        line = f'cd "$0"\n{self._put_in(command)}'
        _, seen = terminal.run(["bash", "-c", line, self.folder], **self._environment(person))
        check(is_shown(seen, shown), f"{person}: {command} prints:\n{seen}")
        self._note_ids(seen)

    def _type_blocks(self, text, person):
        for block in map(textwrap.dedent, BLOCK.findall(text)):
            if block.startswith("$ "):
                for command, shown in SHOWN.findall(block):
                    self._compare(command, shown, person)
            else:
                for command in COMMAND.findall(block):
                    self.type(command, person)

    def follow(self, before=None, after=None):
        """before and after map a section's heading to a function, which prepares what the
        section takes for granted, or checks that its examples did what it says."""
        before, after = dict(before or {}), dict(after or {})
        _, *parts = re.split(r"^#+ (.*)", FENCED.sub("", self.text), flags=re.M)
        for heading, section in zip(parts[::2], parts[1::2]):
            before.pop(heading, lambda: None)()
            first, *others = COMPUTER.split(section)
            self._type_blocks(first, "ann")
            for person, text in zip(others[::2], others[1::2]):
                self._type_blocks(text, person.lower())
            after.pop(heading, lambda: None)()
        check(not before and not after, f"no such headings: {[*before, *after]}")
