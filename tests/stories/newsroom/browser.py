# SPDX-License-Identifier: Apache-2.0
"""Talks to client.mjs. One process serves all people in all weeks."""

import json
import subprocess

from driver import SOURCE, check


class Browser:
    def __init__(self):
        self.process = subprocess.Popen(
            ["node", SOURCE / "tests/stories/newsroom/client.mjs", SOURCE / "web/assets"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def ask(self, **request):
        """The answer has a value, or the error with which the call was refused."""
        print(json.dumps(request), file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline())
        check(answer.get("error") not in ("failed", "offline", "busy", "node-lies"),
              f"{request['name']}: {answer}")
        return answer

    def close(self):
        self.process.terminate()
        self.process.communicate()
