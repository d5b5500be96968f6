# SPDX-License-Identifier: Apache-2.0
"""A desk whose records have short names, and searches that answer with them."""

import json
import pathlib
import urllib.parse

from driver import Ledger, check, same, until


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
        status, body = node.get("/api/v1/claims?" + urllib.parse.urlencode(query))
        check(status in (200, 429), f"{status}: {query}")
        page.update(json.loads(body))
        return status == 200 and not page["is_behind"]

    until(is_answered, f"an answer to {query}")
    return page


class SearchCorpus(Ledger):
    """named has the id of each record that was loaded with a key."""

    def __init__(self, folder, name="desk"):
        super().__init__(folder, name)
        self.trust(self.init().new_team("Harbor"))
        self.named = {}
        self.index = pathlib.Path(self.path, "search", "index.db")

    def load_claims(self, *claims, **more):
        self.named |= self.load(**{"team": self.team, "claims": claims, **more})

    def keys(self, hits):
        names = {value: key for key, value in self.named.items()}
        return " ".join(names.get(hit["id"], "?") for hit in hits)

    def finds(self, keys, *words, command="search"):
        """Checks the hits and their order, and returns them."""
        hits = self.json(command, *words, code=0 if keys else 1)["hits"]
        same((words, self.keys(hits)), (words, keys))
        return hits

    def has_indexed(self, word):
        """Whether any file of the index has these bytes."""
        try:
            return any(word.encode() in path.read_bytes()
                       for path in self.index.parent.iterdir())
        except FileNotFoundError:
            return None  # A running node is making or deleting a file.
