# SPDX-License-Identifier: Apache-2.0
"""A desk whose records have short names, and searches that answer with them."""

import http.client
import json
import pathlib
import sys
import urllib.parse

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "erasure"))
import desk

nodes, check, until = desk.new, desk.check, desk.until


def same(found, wanted):
    check(found == wanted, f"{found!r} instead of {wanted!r}")


def claim(key, text, *verdicts, **more):
    return {"key": key, "text": text, "verdicts": verdicts, **more}


def verdict(rating, published=None, rationale="Looked into.", **more):
    return {"rating": rating, "published": published, "rationale": rationale,
            **more}


def marked(hit):
    return "".join(f"[{part['text']}]" if part["is_marked"] else part["text"]
                   for part in hit["match"]["parts"])


def ask(node, **query):
    page = {}

    def is_answered():
        connection = http.client.HTTPConnection(node.ready()["http"][0])
        connection.request("GET",
                           "/api/v1/claims?" + urllib.parse.urlencode(query))
        response = connection.getresponse()
        check(response.status in (200, 429), f"{response.status}: {query}")
        page.update(json.load(response))
        connection.close()
        return response.status == 200 and not page["is_behind"]

    until(is_answered, f"an answer to {query}")
    return page


class Shelf(desk.Desk):
    def __init__(self, folder, name="desk"):
        super().__init__(folder, name)
        self.ids = {}
        self.index = pathlib.Path(self.path, "search", "index.db")

    def file(self, name, text):
        path = pathlib.Path(self.path).with_name(name)
        path.write_text(text, encoding="utf-8")
        return str(path)

    def load(self, *claims, **more):
        path = self.file("manifest.json", json.dumps(
            {"format": "assay-manifest/1", "team": self.team, "claims": claims,
             **more}))
        self.ids.update(map(str.split, self("load", path).splitlines()))

    def keys(self, hits):
        names = {value: key for key, value in self.ids.items()}
        return " ".join(names.get(hit["id"], "?") for hit in hits)

    def ask(self, *words, code=0):
        return nodes.document(self("--json", *words, code=code))

    def finds(self, keys, *words, command="search"):
        """Checks the hits and their order, and returns them."""
        hits = self.ask(command, *words, code=0 if keys else 1)["hits"]
        same((words, self.keys(hits)), (words, keys))
        return hits

    def has_indexed(self, word):
        """Whether any file of the index has these bytes."""
        try:
            return any(word.encode() in path.read_bytes()
                       for path in self.index.parent.iterdir())
        except FileNotFoundError:
            return None  # A running node is making or deleting a file.
