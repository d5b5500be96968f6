# SPDX-License-Identifier: Apache-2.0
"""Writes down what a story does, as commands for a shell.

It listens to Python's audit events, so no area has to tell it. Ids differ with each run, and
become variables. Of all that only reads, it keeps the last: that is where the failure showed."""

import contextlib
import os
import pathlib
import re
import shlex
import sys
import time

from driver import ASSAY, ASSAYD, attempt
from driver.clock import LIBRARY

ID = r"\b[a-z]+1[a-z0-9]{58}\b"
READS = (r"(--json |--as \S+ )*(list|log|stats|chain|show|inbox|search|status|verify|site"
         r"|export --(csv|feed)|\w+ list|.*--dry-run)\b")
FINDERS = {"claim": "list claims", "verdict": "list verdicts", "source": "list sources",
           "key": "key list", "team": "team list"}
YEAR_S = 366 * 86400


class Script:
    def __init__(self, is_on=False):
        self.is_on, self.is_listening = is_on, False
        self.lines = ['cd "$(mktemp -d)"; now=$(date +%s); clock=',
                      f'assay() {{ $clock {ASSAY} "$@"; }}']
        self.now_s, self.last_read = int(time.time()), []
        self.names = {}  # The variable of each id or code.
        self.printed = {}  # The number of the line that has printed one.
        self.exports = {}  # The number of the line that has last written each file.
        self.unused = set()  # The numbers of those lines whose files no command has read.
        self.written, self.nodes = set(), []
        self.given = ""  # The nodes' options and settings. An address in them stays as it is.

    def __str__(self):
        return "\n".join(line for at, line in enumerate(self.lines) if at not in self.unused)

    def note(self, step):
        self.lines.append(f"# Step {step}")

    @contextlib.contextmanager
    def recording(self, folder, story):
        self.folder, self.story, self.is_listening = folder, story, self.is_on
        if self.is_on:
            sys.addaudithook(self.hear)
        try:
            yield
        finally:
            self.is_listening = False
            self.lines.append(" ".join([*map(self.spelled, self.last_read)]))

    def hear(self, event, values):
        handle = self.is_listening and getattr(self, "on_" + event.replace(".", "_"), None)
        if handle and not self.story.failures:
            self.is_listening = False
            handle(*values)
            self.is_listening = True

    # Words.

    def look_up(self, id):
        """A command that finds it in the ledger that has it."""
        kind = id.partition("1")[0]
        words = f"--json {FINDERS.get(kind, 'log')}" + " --limit 200" * (kind not in ("key", "team"))
        for ledger in sorted(each.parent for each in self.folder.rglob("db")):
            found = re.findall(rf"{kind}1\w*", attempt("--ledger", ledger, *words.split()).stdout)
            if id in found:
                return (f"assay --ledger {self.spelled(ledger)} {words} | "
                        f"grep -o '{kind}1\\w*' | sed -n {found.index(id) + 1}p")
        return None

    def variable(self, value):
        name = f"{value.partition('1')[0] if re.match(ID, value) else 'code'}{len(self.names) + 1}"
        if value not in self.names and value in self.printed:
            self.lines[self.printed[value]] = f"{name}=$({self.lines[self.printed[value]]})"
            self.names[value] = name
        elif value not in self.names and re.match(ID, value) and (command := self.look_up(value)):
            self.lines.append(f"{name}=$({command})")
            self.names[value] = name
        return f"${{{self.names[value]}}}" if value in self.names else value

    def relative(self, found):
        offset = int(found[0]) - self.now_s
        return f"$((now + {offset}))" if abs(offset) < YEAR_S else found[0]

    def expanded(self, text):
        """As it stands between double quotes."""
        if text in self.printed:
            return self.variable(text)
        text = re.sub(r"[$`\\]", r"\\\g<0>", text)
        text = text.replace(f"{self.folder}/", "").replace(str(self.folder), ".")
        for file in self.folder.rglob("*.ready"):
            for key, value in re.findall(r"(?m)^(node|listen|http)=(.+)", file.read_text()):
                if key == "node" or value not in self.given:
                    text = text.replace(value, f"$(sed -n s/^{key}=//p {file.name})")
        text = re.sub(ID, lambda found: self.variable(found[0]), text)
        return re.sub(r"\b\d{10}\b", self.relative, text)

    def spelled(self, word):
        text = self.expanded(os.fsdecode(word)).replace('"', '\\"')
        return text if re.fullmatch(r"(?!\${code)[\w./=:@,${}-]+", text) else f'"{text}"'

    def write_inputs(self, words):
        """The texts that the story has written for a command."""
        for path in (word.removeprefix("--config=") for word in words):
            if path in self.written and os.path.isfile(path):
                self.written.remove(path)
                text = pathlib.Path(path).read_text(encoding="utf-8", errors="replace")
                self.given += text
                self.lines.append(f"cat >{self.spelled(path)} <<END\n"
                                  f"{self.expanded(text).removesuffix('\n')}\nEND")

    # Events.

    def on_subprocess_Popen(self, _, command, *__):
        program, *words = map(os.fsdecode, command)
        self.at = None
        if program == ASSAY and re.match(READS, " ".join(words[2:])):
            self.last_read = ["assay", *words]
        elif program in (ASSAY, ASSAYD):
            self.write_inputs(words)
            line = " ".join(map(self.spelled, words))
            self.at = len(self.lines)
            if words[-2:-1] == ["-o"]:
                self.exports[words[-1]] = self.at
                self.unused.add(self.at)
                self.lines.append(f"rm -f {self.spelled(words[-1])}; assay {line}")
            else:
                self.unused.discard(self.exports.get(words[-1]))
                self.lines.append(f"assay {line}" if program == ASSAY else
                                  f"$clock {ASSAYD} {line} 2>>nodes.log &")

    def on_driver_printed(self, text):
        if self.at and re.fullmatch(r"\w.{15,}", text.strip()):
            self.printed.setdefault(text.strip(), self.at)

    def on_driver_started(self, pid, words):
        self.lines[-1] += f" node{len(self.nodes)}=$!; sleep 1"
        self.nodes.append(pid)
        self.given += str(words)

    def on_os_kill(self, pid, _):
        if pid in self.nodes and f" node{(n := self.nodes.index(pid))}=" in self.lines[-1]:
            self.lines.pop()
        elif pid in self.nodes:
            self.lines.append(f"sleep 2; kill $node{n}; wait $node{n}")

    def on_open(self, path, _, flags):
        if flags & os.O_WRONLY:
            self.written.add(str(path))

    def on_driver_clock(self, values):
        if not any(each.startswith("clock=") for each in self.lines):
            self.lines.append(f'clock="env LD_PRELOAD={LIBRARY} ASSAY_TEST_CLOCK=$PWD/clock"')
        if self.lines[-1].endswith("1<>clock"):
            self.lines.pop()
        self.lines.append(f"perl -e 'print pack q(q*), {values[0]}, {values[1]}' 1<>clock")

    def on_stories_asked(self, command, line):
        self.lines.append(f"{shlex.join(map(str, command))} <<END\n{self.expanded(line)}\nEND")

    def on_http_client_send(self, connection, data):
        if found := re.match(rb"GET (\S+)", data):
            self.last_read = ["curl", f"{connection.host}:{connection.port}{found[1].decode()}"]

    def on_shutil_copytree(self, source, target):
        if not isinstance(source, os.DirEntry):
            self.lines.append(f"cp -pRT {self.spelled(source)} {self.spelled(target)}")

    def on_shutil_rmtree(self, path, _):
        self.lines.append(f"rm -rf {self.spelled(path)}")

    def on_os_remove(self, path, folder):
        if folder == -1 and os.path.exists(path) and str(path) not in self.exports:
            self.lines.append(f"rm {self.spelled(path)}")

    def on_os_mkdir(self, path, *_):
        if not self.lines[-1].startswith("cp "):
            self.lines.append(f"mkdir -p {self.spelled(path)}")
