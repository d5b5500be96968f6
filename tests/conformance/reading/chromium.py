# SPDX-License-Identifier: Apache-2.0
"""Drives Chromium through its DevTools pipe. No host name resolves."""
import contextlib
import json
import subprocess


class Tab:
    def __init__(self, process):
        self.process = process
        self.unread = b""
        self.session = {}
        target = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **target)

    def receive(self):
        while b"\0" not in self.unread:
            more = self.process.stdout.read1()
            assert more, "Chromium has ended"
            self.unread += more
        message, self.unread = self.unread.split(b"\0", 1)
        return json.loads(message)

    def call(self, method, **params):
        request = dict(self.session, id=1, method=method, params=params)
        self.process.stdin.write(json.dumps(request).encode() + b"\0")
        self.process.stdin.flush()
        while "id" not in (answer := self.receive()):
            pass
        assert "result" in answer, answer
        return answer["result"]

    def evaluate(self, script):
        return self.call("Runtime.evaluate", expression=script, awaitPromise=True,
                         returnByValue=True)["result"].get("value")

    def open(self, path):
        self.call("Page.navigate", url=path.as_uri())
        while not self.evaluate(f"location.href == '{path.as_uri()}'"
                                " && document.readyState == 'complete'"):
            pass


@contextlib.contextmanager
def tab(profile):
    command = ["sh", "-c", 'exec chromium "$@" 3<&0 4>&1 >/dev/null 2>&1', "sh",
               "--headless", "--no-sandbox", "--disable-gpu", "--no-proxy-server",
               "--disable-background-networking", "--remote-debugging-pipe",
               "--host-resolver-rules=MAP * ~NOTFOUND", f"--user-data-dir={profile}"]
    # Chromium ends when its pipe is closed.
    with subprocess.Popen(command, stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE) as process:
        yield Tab(process)
