# SPDX-License-Identifier: Apache-2.0
"""Runs the browser's code: in Node, or in Chromium."""

import functools
import json
import subprocess
import sys

from driver import SOURCE, check

STORIES = SOURCE / "tests/stories"


@functools.cache
def process_of(*command):
    """It serves all stories, and ends with its input."""
    return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def ask(script, request):
    """Sends a line of JSON to a script, which answers with one."""
    process = process_of("node", STORIES / script, SOURCE / "web/assets")
    print(json.dumps(request), file=process.stdin, flush=True)
    return json.loads(process.stdout.readline())


def call_desk(**request):
    """Acts through the desk's client. The answer has a value, or the error of a refusal."""
    script = "newsroom/client.mjs"
    sys.audit("stories.asked", ["node", STORIES / script, SOURCE / "web/assets"],
              json.dumps(request))
    answer = ask(script, request)
    check(answer.get("error") not in ("failed", "offline", "busy", "node-lies"),
          f"{request['name']}: {answer}")
    return answer


def misjudged(room, pages):
    """Verifies pages of Room.with_proof(). Gives the findings, by name, on each honest page that
    fails and on each lie that passes."""
    end = subprocess.run(["sh", SOURCE / "tests/browser/run.sh", STORIES / "shared/verify_pages.mjs",
                          room.desk.node.url()],
                         input=json.dumps(pages), text=True, capture_output=True, check=False)
    wrong = dict(line.split("\t") for line in end.stdout.splitlines() if "\t" in line)
    check(end.returncode in (0, 77) or (wrong and not end.stderr), end.stdout + end.stderr)
    return wrong
