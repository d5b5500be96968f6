# SPDX-License-Identifier: Apache-2.0
"""A desk with a reading room, and everything that the public can get from it."""

import pathlib

from driver import Ledger, check, new_ledger, request
from integration.publishing.drafts import hire_staff

PATHS = {
    "claim": ["/claim/{}/", "/card/{}/", "/api/v1/claims/{}/chain.json",
              "/api/v1/claims/{}/proof", "/claim/{}/?as_of=2999-01-01"],
    "capture": ["/saved/{}/", "/api/v1/captures/{}/bytes",
                "/api/v1/captures/{}/picture"],
    "team": ["/team/{}/", "/team/{}/feed.atom", "/api/v1/teams/{}/feed.json"],
}
RECORD_PATHS = ["/api/v1/records/{}/record.json", "/api/v1/records/{}/body"]
LISTS = ["/", "/feed.atom", "/api/v1/claims", "/api/v1/changes"]


class ReadingRoom(Ledger):
    """A staffed desk, whose readers use a node at address or the static site."""

    def __init__(self, folder, start=None, options=("--signoffs", "0")):
        super().__init__(folder)
        hire_staff(self.init(), options)
        self.site = pathlib.Path(folder, "site")
        if start:
            self.address = start(self, "--http", "127.0.0.1:0").http_address()

    def other_team(self, name, *commands):
        """Another team runs the commands; returns its id and what they made."""
        other = new_ledger(self.folder, name)
        team = other.new_team(name)
        other.run("import", self.export())
        made = [other.run(*command) for command in commands]
        self.run("import", other.export())
        return team, *made

    def get(self, path, form=None):
        answer = request(self.address, path, form=form)
        return answer.status, answer.data

    def paths(self, words):
        yield from LISTS
        for word in words:
            yield "/api/v1/claims?q=" + word.split("-")[0].split()[0]
        for record in self.json("log")["records"] + [{"id": self.team}]:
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
