# SPDX-License-Identifier: Apache-2.0
"""The runner finds a planted fault, cuts it down, and prints commands that repeat it."""

import contextlib
import io
import os
import sys
from unittest import mock

from driver import Ledger, check, main, same
from driver.programs import execute
from stories import known, play
from stories.history.acts import ACTS

# The desk gives another rating than it means.
ACTS["reverse"] = lambda move: move.correct("--rating", "mostly-false", "--rationale", move.reasons)


def printed(title, *options, code):
    sys.argv = ["play.py", "history", "--jobs=1", "--only", title, *options]
    with contextlib.redirect_stdout(io.StringIO()) as text:
        try:
            play.main()
        except SystemExit as end:
            check(end.code == code, text.getvalue())
    return text.getvalue()


def a_failure_is_cut_down_to_commands(folder, _):
    text = printed("speaker reverse update", "--cut=1", code=1)
    check('"speaker reverse": ' in text and "--only 'reverse'" in text, text)
    commands = text[text.index("# Cut down"):text.index("# Wrong")]
    said = execute(["sh", "-ec", f"{commands}\ntrap 'kill $node0' EXIT; pwd >&2"], code=0,
                   env={**os.environ, "TMPDIR": folder})
    check("Mostly false" in said.stdout, said)
    verdicts = Ledger(said.stderr.split()[-1], "harbor").json("list", "verdicts")["records"]
    same([each["body"]["rating"] for each in verdicts], ["mostly-false", "false"])


def a_known_failure_must_fail_in_its_way(_folder, _start):
    for title, sign, code in ("reverse", "", 0), ("reverse", "crashes", 1), ("speaker", "", 1):
        with mock.patch.object(known, "KNOWN", [known.Known("history", "Planted.", sign, [title])]):
            printed(title, "--cut=0", code=code)


main([a_failure_is_cut_down_to_commands, a_known_failure_must_fail_in_its_way])
