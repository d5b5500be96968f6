# SPDX-License-Identifier: Apache-2.0
"""Starts a node, reads what it logs, asks it over HTTP, and ends it."""

import queue
import re
import signal
import subprocess
import sys
import threading

from . import http_client
from .checks import TIMEOUT_S, check, fail, until


def parse_line(line):
    """key=value pairs of a line of a log."""
    pairs = re.findall(r'([a-z0-9_-]+)=("(?:[^"\\]|\\.)*"|\S*)', line)
    return {
        key: value[1:-1] if value.startswith('"') else value
        for key, value in pairs
    }


class Node:
    """The running node of a Ledger. program replaces the ledger's assayd."""

    def __init__(self, ledger, *args, listen=("127.0.0.1:0",), program=None,
                 **popen):
        self.ledger = ledger
        ledger.node = self
        self.ready_file = f"{ledger}.ready"
        command = [*(program or [ledger.programs.assayd]), "--ledger", ledger,
                   "--ready-file", self.ready_file]
        for at in listen:
            command += ["--listen", at]
        popen.setdefault("env", ledger.env)
        self.process = subprocess.Popen(
            [*command, *args],
            stdin=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
            errors="backslashreplace",
            **popen,
        )
        sys.audit("driver.started", self.process.pid, self.process.args)
        self.lines = queue.Queue()
        self.found = None  # What its ready file said.
        self.seen = []
        self.untaken = []
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()

    def _read(self):
        for line in self.process.stderr:
            self.lines.put(line.rstrip("\n"))
        self.lines.put(None)

    def _take(self, line, event, values):
        """The pairs of a line, if it is the one that is waited for."""
        pairs = parse_line(line)
        if pairs.get("event") == event and all(
            pairs.get(key) == value for key, value in values.items()
        ):
            return pairs
        return None

    def wait(self, event, **values):
        """A line of that event with those values, as a dict: the first that
        was not given yet, whatever came in between."""
        for index, line in enumerate(self.untaken):
            pairs = self._take(line, event, values)
            if pairs is not None:
                del self.untaken[index]
                return pairs
        while True:
            try:
                line = self.lines.get(timeout=TIMEOUT_S)
            except queue.Empty:
                fail(f"no {event} {values} in:\n" + "\n".join(self.seen))
            if line is None:
                fail(f"ended before {event} {values}:\n" +
                     "\n".join(self.seen))
            self.seen.append(line)
            pairs = self._take(line, event, values)
            if pairs is not None:
                return pairs
            self.untaken.append(line)

    def ready(self):
        """Waits until it is ready; returns what its ready file says."""
        if self.found is not None:
            return self.found
        self.wait("ready")
        found = {}
        with open(self.ready_file, encoding="utf-8") as file:
            for line in file:
                key, value = line.rstrip("\n").split("=", 1)
                found.setdefault(key, []).append(value)
        self.found = found
        self.id = found["node"][0]
        return found

    def address(self):
        """NODE@HOST:PORT, once it is ready."""
        return f"{self.ready()['node'][0]}@{self.found['listen'][0]}"

    def http_address(self):
        """HOST:PORT of its web server, once it is ready."""
        return self.ready()["http"][0]

    def url(self):
        return f"http://{self.http_address()}/"

    def send(self, *what, **more):
        return http_client.send(self.http_address(), *what, **more)

    def request(self, *what, **more):
        return http_client.request(self.http_address(), *what, **more)

    def get(self, *what, **more):
        """The status and the body of a request."""
        response = self.request(*what, **more)
        return response.status, response.data

    def reload(self):
        """Has it read its configuration again."""
        self.process.send_signal(signal.SIGHUP)
        self.wait("reloaded")

    def wait_for_records(self, count):
        """Until its ledger holds so many."""
        self.ready()
        follower = self.ledger.spawn("follow", "--after", count - 1,
                                     stderr=None)
        timer = threading.Timer(TIMEOUT_S, follower.kill)
        timer.start()
        line = follower.stdout.readline()
        timer.cancel()
        follower.kill()
        follower.wait()
        follower.stdout.close()
        check(line.split()[:1] == [str(count)],
              f"no record {count} at {self.ledger}, but {line!r}:\n" +
              "\n".join(self.drained()))

    def wait_for_condition(self, name, is_there=True):
        """Until its status lists a condition, which it returns, or no longer."""
        def look():
            listed = self.ledger.json("status")["conditions"]
            found = next((each for each in listed if each["name"] == name), None)
            return found if is_there else found is None

        self.ready()
        return until(look, f"the condition {name} {'comes' if is_there else 'goes'}")

    def drained(self):
        """All lines so far."""
        while not self.lines.empty():
            line = self.lines.get()
            if line is not None:
                self.seen.append(line)
                self.untaken.append(line)
        return self.seen

    def end(self, how=signal.SIGTERM, code=0):
        """Ends it, and checks how it went."""
        self.process.send_signal(how)
        self.gone(code)

    def gone(self, code):
        self.process.wait(timeout=TIMEOUT_S)
        self.reader.join(timeout=TIMEOUT_S)
        self.drained()
        self.process.stderr.close()
        check(
            self.process.returncode == code,
            f"exit {self.process.returncode}, not {code}:\n" +
            "\n".join(self.seen),
        )

    def kill(self):
        """For what is left at the end of a test."""
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
