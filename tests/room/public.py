# SPDX-License-Identifier: Apache-2.0
"""A desk with a reading room, and everything that the public can get from it."""

import http.client
import pathlib
import sys
import urllib.parse

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "publishing"), str(TESTS / "integration")]
from desk import NAMES, Check, Desk, Ledger, check, new  # noqa: E402

__all__ = ["NAMES", "Check", "Ledger", "Room", "check", "new"]

PATHS = {
    "claim": ["/claim/{}/", "/card/{}/", "/api/v1/claims/{}/chain.json",
              "/api/v1/claims/{}/proof", "/claim/{}/?as_of=2999-01-01"],
    "capture": ["/saved/{}/", "/api/v1/captures/{}/bytes",
                "/api/v1/captures/{}/picture"],
    "team": ["/team/{}/", "/team/{}/feed.atom", "/api/v1/teams/{}/feed.json"],
}
RECORD_PATHS = ["/api/v1/records/{}/record.json", "/api/v1/records/{}/body"]
LISTS = ["/", "/feed.atom", "/api/v1/claims", "/api/v1/changes"]


class Room(Desk):
    def __init__(self, folder, start=None, options=("--signoffs", "0")):
        super().__init__(folder, options)
        self.site = pathlib.Path(folder, "site")
        if start:
            self.node = start(self.path, "--http", "127.0.0.1:0")
            self.address = self.node.ready()["http"][0]

    def other_team(self, name, *commands):
        """Another team runs the commands; returns its id and what they made."""
        other = Ledger(str(self.site.parent), name)
        team = new.new_team(other.path, name)
        other.run("import", self.export())
        made = [other.run(*command) for command in commands]
        self.run("import", other.export())
        return team, *made

    def get(self, path, form=None):
        link = http.client.HTTPConnection(self.address, timeout=new.PATIENCE_S)
        if form:
            link.request("POST", path, urllib.parse.urlencode(form),
                         {"Content-Type": "application/x-www-form-urlencoded"})
        else:
            link.request("GET", path)
        answer = link.getresponse()
        body = answer.read()
        link.close()
        return answer.status, body

    def paths(self, words):
        yield from LISTS
        for word in words:
            yield "/api/v1/claims?q=" + word.split("-")[0].split()[0]
        for record in self.ask("log")["records"] + [{"id": self.team}]:
            kind = record["id"].split("1")[0]
            for path in PATHS.get(kind, []) + RECORD_PATHS:
                yield path.format(record["id"])

    def shows(self, words, but_not=()):
        """Asks the node for every record by its id, and reads the site."""
        wanted = {*words, *but_not}
        answers = {path: self.get(path) for path in set(self.paths(wanted))}
        for path, (status, _) in answers.items():
            check(status < 429, f"{status} for {path}")
        for path in *LISTS, *(at.format(self.team) for at in RECORD_PATHS):
            check(answers[path][0] == 200, f"{path} has moved")
        self.run("site", str(self.site))
        files = {str(file): file.read_bytes() for file in self.site.rglob("*")
                 if file.is_file()}
        for texts in {path: body for path, (_, body) in answers.items()}, files:
            for word in wanted:
                where = [at for at in texts if word.encode() in texts[at]]
                check(bool(where) == (word in words), f"{word} is in {where}")
