# SPDX-License-Identifier: Apache-2.0
"""A first node and its mirrors."""

from driver import new_ledger, request, until

HTTP = "[http]\nlisten = 127.0.0.1:0\nurl = https://a.example/\nrequests-per-second = 100000\n"


def get(address, path, method="GET"):
    answer = request(address, path, method)
    return answer.status, answer.data


class MirrorGroup:
    def __init__(self, room, start):
        self.room, self.start = room, start
        self.folder = room.site.parent
        self.config = self.folder / "first.conf"
        self.config.write_text(HTTP)
        self.mirrors = []
        self.start_first()

    def start_first(self, listen="127.0.0.1:0"):
        self.first = self.start(self.room, "--config", str(self.config), listen=[listen])
        self.room.address = self.first.http_address()

    def start_mirror(self, **more):
        """One that the first node doesn't know."""
        ledger = new_ledger(str(self.folder), f"mirror{len(self.mirrors)}")
        config = self.folder / "mirror.conf"
        config.write_text(f"{HTTP}[network]\nmirror-of = {self.first.address()}\n")
        mirror = self.start(ledger, "--config", str(config), **more)
        mirror.ready()
        self.mirrors.append(mirror)
        return mirror

    def admit(self):
        ids = " ".join(mirror.id for mirror in self.mirrors)
        self.config.write_text(f"{HTTP}[network]\nmirrors = {ids}\n")
        self.first.reload()

    def add_mirror(self, **more):
        mirror = self.start_mirror(**more)
        self.admit()
        mirror.wait("mirror-in-step")
        return mirror

    def agree(self, mirror, paths, what):
        for path in paths:
            until(lambda path=path: mirror.get(path) == self.room.get(path),
                  f"after {what}, the mirror has the same {path}")
