# SPDX-License-Identifier: Apache-2.0
"""A ledger, and the commands that most tests need."""

import json
import pathlib
import shutil
import subprocess

from . import terminal
from .checks import check
from .programs import TODAY


def option(words, name):
    """The value of an option among a command's words, or None."""
    parts = [part for word in words for part in str(word).split("=", 1)]
    return parts[parts.index(name) + 1] if name in parts else None


def needs_signoffs(words):
    return option(words, "--signoffs") not in (None, "0")


def with_whole(words):
    """Adds --whole to a command that saves or cites a file."""
    names = [str(word).split("=")[0] for word in words]
    at = 0
    while at < len(names) and names[at].startswith("--"):
        at += 2 if words[at] in ("--as", "--team") else 1
    if names[at:at + 1] == ["capture"]:
        at, takes_it = at + 1, not {"--open", "--text"} & set(names)
    else:
        takes_it = (names[at:at + 2] in (["claim", "add"], ["claim", "correct"], ["source", "add"])
                    and ("--capture" in names or {"--url", "--quote"} <= set(names)))
        at += 2
    return (*words[:at], "--whole", *words[at:]) if takes_it and "--whole" not in names else words


class Ledger:
    """The ledger folder/name, which exists after init() or a restore. It can
    stand wherever a path can. Its commands run with env, if that is given.

    Most tests take a local file for a page of the web, so commands and manifests
    publish their files whole. After keep_files(), they have the product's default."""

    sends_whole = True

    def __init__(self, folder, name="desk", programs=TODAY, env=None):
        self.folder = pathlib.Path(folder)
        self.path = self.folder / name
        self.programs = programs
        self.env = env
        self.said = ""  # The standard error of the last command.
        self.team = None  # The team that was founded first.
        self.node = None  # The node that was started last.
        self.open_roots = set()  # The keys of teams for which new_team() said --hold no.

    def __fspath__(self):
        return str(self.path)

    __repr__ = __fspath__

    def keep_files(self):
        self.sends_whole = False
        return self

    def _adds_whole(self):
        return self.sends_whole and not self.programs.commit

    def _typed(self, words):
        return with_whole(words) if self._adds_whole() else words

    def command(self, *words):
        return self.programs.command("--ledger", self, *self._typed(words))

    def attempt(self, *words, by=None, env=None, **more):
        """Runs a command that may fail, with the key by. The other options and
        the result are those of programs.execute()."""
        signer = ["--as", by] if by else []
        done = self.programs.attempt("--ledger", self, *signer, *self._typed(words),
                                     env=env or self.env, **more)
        self.said = done.stderr
        return done

    def run(self, *words, code=0, **more):
        """Runs a command, checks its exit code, and returns what it printed."""
        return self.attempt(*words, code=code, **more).stdout.strip()

    def by(self, key, *words, **more):
        return self.run(*words, by=key, **more)

    def json(self, *words, **more):
        return self.programs.document(self.run("--json", *words, **more))

    def refuses(self, sentence, *words, code=4, **more):
        self.run(*words, code=code, **more)
        check(sentence in self.said, f"no {sentence!r}: {words}: {self.said}")

    def on_terminal(self, *words, typed=b"", code=0, **variables):
        """Returns what a person sees."""
        ended, seen = terminal.run(self.command(*words), typed, **variables)
        check(ended == code, f"exit {ended}, wanted {code}: {words}: {seen}")
        return seen

    def spawn(self, *words, **popen):
        """Starts a command; by default both of its outputs are pipes."""
        return subprocess.Popen(self.command(*words), **{
            "stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE,
            "stderr": subprocess.PIPE, "text": True, "env": self.env, **popen})

    def init(self):
        self.run("init")
        return self

    def trust(self, *teams):
        for team in teams:
            self.run("trust", "add", team)
        return self

    def new_key(self, name):
        """Without a terminal, a key gets no passphrase."""
        return self.run("key", "new", "--name", name)

    def new_team(self, name, *options, key=None, is_open=True):
        """By default the new root key has the team's name in small letters. The team
        publishes all that it enters, until it asks for sign-offs or says otherwise.
        Without is_open, it has the product's default."""
        key = key or name.lower()
        self.new_key(key)
        if is_open and option(options, "--hold") is None and not needs_signoffs(options):
            options += ("--hold", "no")
            self.open_roots.add(key)
        team = self.by(key, "team", "found", "--name", name, *options)
        self.team = self.team or team
        return team

    def add_member(self, key, role, *options, name=None, by=None):
        """Makes a key and gives it a role; returns the key's id."""
        root = by or min(self.open_roots, default=None)
        if needs_signoffs(options) and root in self.open_roots:
            self.by(root, "team", "profile", "--hold", "yes")
            self.open_roots.remove(root)
        made = self.new_key(key)
        self.by(by, "team", "member", key, "--name", name or key, "--role",
                role, *options)
        return made

    def add_claim(self, text, *options, **more):
        return self.run("claim", "add", "--text", text, "--url",
                        "https://a.example/", *options, **more)

    def add_verdict(self, claim, rating, rationale, *options, **more):
        return self.run("verdict", "add", claim, "--rating", rating,
                        "--rationale", rationale, *options, **more)

    def load(self, code=0, by=None, **members):
        """Loads a manifest with these members; returns the ids by key."""
        if self._adds_whole() and "captures" in members:
            members["captures"] = [{"whole": True, **each} for each in members["captures"]]
        file = self.write("manifest.json", json.dumps(
            {"format": "assay-manifest/1", **members}))
        lines = self.by(by, "load", file, code=code).splitlines()
        return dict(line.split() for line in lines)

    def ids(self, *words):
        """The ids that assay list gives, in its order."""
        return [each["id"] for each in self.json("list", *words)["records"]]

    def claims(self):
        return sorted(self.ids("claims"))

    def hidden(self):
        return [each["id"] for each in self.json("room", "list")["hidden"]]

    def state(self, record):
        return self.json("show", record)["state"]

    def has_record(self, record):
        return self.attempt("show", record).returncode == 0

    def saved_file(self, sha256):
        return self.path / "captures" / sha256[:2] / sha256[2:]

    def export(self, *words):
        """The file that a command writes with -o; by default a whole export."""
        file = f"{self}.assay"
        pathlib.Path(file).unlink(missing_ok=True)
        self.run(*(words or ("export", "--all", "--captures")), "-o", file)
        return file

    def copy(self, name, *left_out):
        """A copy beside this ledger, for another node."""
        other = Ledger(self.folder, name, self.programs, self.env)
        other.team, other.open_roots = self.team, set(self.open_roots)
        other.sends_whole = self.sends_whole
        shutil.rmtree(other, ignore_errors=True)
        shutil.copytree(self, other, ignore=shutil.ignore_patterns(
            "node.key", "control.sock", "*-journal", ".partial-*", *left_out))
        return other

    def write(self, name, data, mode=0o600):
        """Writes text or bytes to a file beside the ledger; returns its path."""
        path = self.folder / name
        path.write_bytes(data.encode() if isinstance(data, str) else data)
        path.chmod(mode)
        return str(path)

    def configure(self, *lines):
        """Writes its node's configuration; returns the option that names it."""
        text = "\n".join([*lines, ""])
        return "--config=" + self.write(f"{self.path.name}.conf", text)


def new_ledger(folder, name, programs=TODAY):
    return Ledger(folder, name, programs).init()


def new_desk(folder, name="desk", programs=TODAY, is_open=True):
    """A ledger with one team and its root key, both named like the ledger."""
    ledger = new_ledger(folder, name, programs)
    ledger.new_team(name.title(), is_open=is_open)
    return ledger


def read_files(path):
    path = pathlib.Path(path)
    for file in [path, *path.rglob("*")]:
        try:
            if file.is_file():
                yield file, file.read_bytes()
        except FileNotFoundError:
            pass  # A running node has just moved or deleted it.


def files_with(path, text):
    """The files at or below a path that have a text anywhere in their bytes."""
    return [file for file, data in read_files(path) if text.encode() in data]


def found_in(path, words):
    """Those of the words that a file or folder has anywhere in its bytes."""
    return {word for _, data in read_files(path)
            for word in words if word.encode() in data}
