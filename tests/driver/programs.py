# SPDX-License-Identifier: Apache-2.0
"""The programs of today and of a released version, and how to run them."""

import json
import os
import pathlib
import subprocess
import sys

from . import json_form
from .checks import TIMEOUT_S, NothingFound, check, fail

SOURCE = pathlib.Path(__file__).resolve().parents[2]
JSON_PAGE = (SOURCE / "docs/engineers/json.md").read_text(encoding="utf-8")


def execute(command, code=None, stdin=None, text=True, timeout=TIMEOUT_S,
            **more):
    """Runs a program to its end; returns its CompletedProcess. code is the exit
    code that it must have, a tuple of them, or None for any."""
    given = {"stdin": subprocess.DEVNULL} if stdin is None else {"input": stdin}
    done = subprocess.run(command, capture_output=True, text=text, check=False,
                          timeout=timeout, **given, **more)
    sys.audit("driver.printed", done.stdout)  # For stories/runner/script.py.
    if code is not None:
        codes = code if isinstance(code, tuple) else (code,)
        why = (f"exit {done.returncode}, wanted {code}: {command}: "
               f"{done.stdout[-2000:]}{done.stderr}")
        # A sanitizer exits with 1, as a command does that finds nothing.
        check("Sanitizer" not in str(done.stderr), why)
        if done.returncode == 1 and codes == (0,):
            raise NothingFound(why)
        check(done.returncode in codes, why)
    return done


class Programs:
    """assay and assayd of one version. Only a release has a commit."""

    def __init__(self, assay, assayd, commit=None):
        self.assay = os.path.abspath(assay)
        self.assayd = os.path.abspath(assayd)
        self.commit = commit
        self.name = commit or "today"

    def command(self, *words):
        return [self.assay, *(word if isinstance(word, bytes) else str(word)
                              for word in words)]

    def attempt(self, *words, **more):
        """Runs assay, with the options and the result of execute()."""
        return execute(self.command(*words), **more)

    def run(self, *words, code=0, **more):
        """Runs assay, checks its exit code, and returns what it printed."""
        return self.attempt(*words, code=code, **more).stdout.strip()

    def run_daemon(self, *words, code):
        """Runs assayd to its end; returns what it said on standard error."""
        return execute([self.assayd, *words], code).stderr

    def document(self, text):
        """Parses what --json printed. Today's must have the documented form."""
        try:
            if self.commit:
                return json.loads(text)
            return json_form.check(text, JSON_PAGE)
        except ValueError as why:
            return fail(f"{why}: {text}")


def preloading(library, *sanitizer_options, **variables):
    """The environment of a program that loads this library first."""
    options = [os.environ.get("ASAN_OPTIONS", ""), "verify_asan_link_order=0",
               *sanitizer_options]
    return dict(os.environ, LD_PRELOAD=library, ASAN_OPTIONS=":".join(options),
                **variables)


TODAY = Programs(
    os.environ.get("ASSAY_BIN", SOURCE / "build/debug/cli/assay"),
    os.environ.get("ASSAYD_BIN", SOURCE / "build/debug/node/assayd"))

# The last release, in a test that assay_test_beside_release declares.
RELEASED = None
if "RELEASED_ASSAY" in os.environ:
    RELEASED = Programs(os.environ["RELEASED_ASSAY"],
                        os.environ["RELEASED_ASSAYD"],
                        os.path.basename(os.environ["RELEASED_DIR"]))

ASSAY, ASSAYD = TODAY.assay, TODAY.assayd
attempt, run = TODAY.attempt, TODAY.run
run_daemon, document = TODAY.run_daemon, TODAY.document

# Where no node runs, assay sync starts one.
os.environ["PATH"] = os.path.dirname(ASSAYD) + ":" + os.environ["PATH"]
