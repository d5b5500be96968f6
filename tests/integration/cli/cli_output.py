# SPDX-License-Identifier: Apache-2.0
"""What a person sees: lists that say what was found of what, messages that keep
to the terminal's columns, no bytes that a terminal would obey, and silence
where whoever read has gone."""
import os
import re
import signal
import subprocess
import sys
import tempfile

from driver import ASSAY, Ledger, terminal


class EndorsedCheck(Ledger):
    def __init__(self, folder):
        super().__init__(folder, "ledger")
        self.run("init")
        for key in ("ann", "ben"):
            self.run("key", "new", "--name", key)
        self.team = self.run("team", "found", "--hold=no", "--name", "Harbor Desk",
                             "--as", "ann")
        self.run("team", "member", "ben", "--name", "Ben", "--role",
                 "editor", "--as", "ann", "--public-name")
        self.claim = self.run("claim", "add", "--text",
                              "The sea is dry. " + "So dry. " * 40, "--url",
                              "https://a.example/", "--as", "ann")
        self.source = self.run("source", "add", self.claim, "--stance",
                               "refutes", "--url", "https://b.example/",
                               "--as", "ann")
        self.verdict = self.run("verdict", "add", self.claim, "--rating",
                                "false", "--rationale", "It is wet.",
                                "--cite", self.source, "--as", "ann")
        self.endorsement = self.run("endorse", self.verdict, "--as", "ben")

    def seen(self, *words, code=0):
        """On a terminal, without its colours."""
        text = self.on_terminal(*words, code=code)
        return re.sub(r"\033\[[0-9;]*m", "", text)


def short(id):
    prefix, data = id.split("1", 1)
    return prefix + "1" + data[:8]


def lists_say_what_of_what(desk):
    claim = short(desk.claim)
    for words, said in (
            (("list", "claims"), [claim, "The sea is dry."]),
            (("list", "verdicts"), ["false", claim, "The sea is dry.",
                                    "It is wet."]),
            (("list", "verdicts", "--rating", "false"), ["false", claim]),
            (("list", "sources"), ["refutes", claim, "https://b.example/"]),
            (("log", "--limit", "1"), ["endorse", short(desk.verdict),
                                       "(false)", "The sea is dry."])):
        text = desk.seen(*words)
        lines = [line for line in text.splitlines() if "--after" not in line]
        assert len([line for line in lines if line]) == 2, text
        assert max(map(len, lines)) <= terminal.COLUMNS, text
        assert all(word in text for word in [*said, "Harbor Desk"]), text
        assert "signature" not in text, text
        assert "“" not in text, text
    # A desk's wording is no quote of whom it names: chain says the same.
    text = desk.seen("show", desk.claim)
    assert "text: The sea is dry." in text and "“" not in text, text
    lines = desk.seen("log").splitlines()
    assert len(lines) == 2 * 6, lines
    desk.run("retract", desk.endorsement, "--reason", "A slip.", "--as", "ben")
    text = desk.seen("log", "ben")
    assert text.count("✗ retracted") == 1, text


def messages_keep_to_the_columns(desk):
    for words, code in ((["chain", "foo"], 2), (["key", "new", "--name", "x",
                                                 "--no-passphrase"], 0),
                        (["trust", "add", "x" * 200], 1),
                        (["list", "lies"], 2)):
        lines = desk.seen(*words, code=code).splitlines()
        long = [line for line in lines if len(line) > terminal.COLUMNS]
        assert all("x" * 200 in line for line in long), lines
        assert len(lines) > 1, lines
    # What is to be copied stays whole, and is a line of its own.
    nowhere = f"{desk}/" + "long" * 12
    text = terminal.run([ASSAY, "--ledger", nowhere, "stats"])[1]
    assert f"\n  assay --ledger {nowhere} init\n" in text, text
    text = desk.seen("status", code=4)
    assert f"assayd --ledger {desk}" in text, text
    # For programs a message is one line.
    done = desk.attempt("chain", "foo")
    assert done.stderr.count("\n") == 1, done.stderr


def no_bytes_for_a_terminal(desk):
    text = desk.seen("show", desk.claim, "--raw", code=2)
    assert "--diag" in text and "sea" not in text, text
    raw = desk.attempt("show", desk.claim, "--raw", code=0, text=False).stdout
    assert b"The sea is dry." in raw


def silent_where_the_reader_has_gone(desk):
    desk.run("export", "--all", "-o", f"{desk}.assay")
    for words in (["completion", "zsh"], ["help"], ["--version"], ["log"],
                  ["list", "claims"], ["show", desk.claim], ["stats"],
                  ["show", desk.claim, "--raw"], ["chain", desk.claim],
                  ["show", desk.claim, "--diag"], ["verify", "--all"],
                  ["chain", desk.claim, "--dot"], ["verify", desk.verdict],
                  ["verify", f"{desk}.assay"], ["key", "list"],
                  ["team", "list"], ["team", "show", desk.team], ["check"],
                  ["--json", "log"], ["--json", "chain", desk.claim],
                  ["--json", "verify", desk.claim],
                  ["key", "new", "--name", "unread", "--no-passphrase"],
                  ["claim", "add", "--text", "A.", "--url",
                   "https://a.example/", "--as", "ann"]):
        read, write = os.pipe()
        os.close(read)
        done = subprocess.run(desk.command(*words),
                              stdout=write, stderr=subprocess.PIPE, text=True,
                              stdin=subprocess.DEVNULL, check=False)
        os.close(write)
        assert done.returncode == -signal.SIGPIPE, (words, done)
        assert "written" not in done.stderr, (words, done)
        assert "output" not in done.stderr, (words, done)
    # Who types a text for a record is not told that it was not written.
    done, text = terminal.run(
        ["sh", "-c", f"'{ASSAY}' --ledger '{desk}' claim add --text - "
         "--url https://a.example/ --as ann | true"], typed=b"A claim.\n\x04")
    assert done == 0 and "kept" not in text, text
    # What cannot be written for another reason is said.
    with open("/dev/full", "w", encoding="ascii") as full:
        for words in (["completion", "zsh"], ["show", desk.claim],
                      ["--json", "log"], ["chain", desk.claim]):
            done = subprocess.run(desk.command(*words),
                                  stdout=full, stderr=subprocess.PIPE,
                                  text=True, check=False)
            assert done.returncode == 4, (words, done)
            assert done.stderr == ("assay: standard output cannot be "
                                   "written to.\n"), (words, done)


def a_key_that_stays_shut_is_named(desk):
    secret = f"{desk}.secret"
    with open(secret, "w", encoding="ascii") as file:
        file.write("secret\n")
    os.chmod(secret, 0o600)
    words = ["challenge", desk.claim, "--reason", "No.", "--as", "ben"]
    for variable, path in (("ASSAY_NEW_PASSPHRASE_FILE", secret),
                           ("ASSAY_PASSPHRASE_FILE", "/dev/null"),
                           ("NOTHING", "")):
        sets = variable == "ASSAY_NEW_PASSPHRASE_FILE"
        done = desk.attempt(*(["key", "passphrase", "ben"] if sets else words),
                            env=dict(os.environ, **{variable: path}))
        assert done.returncode == (0 if sets else 4), done
        assert sets or re.search(r"\bben\b.*passphrase|passphrase.*\bben\b",
                                 done.stderr, re.I), done


def main():
    with tempfile.TemporaryDirectory() as folder:
        desk = EndorsedCheck(folder)
        lists_say_what_of_what(desk)
        messages_keep_to_the_columns(desk)
        no_bytes_for_a_terminal(desk)
        silent_where_the_reader_has_gone(desk)
        a_key_that_stays_shut_is_named(desk)


if __name__ == "__main__":
    sys.exit(main())
