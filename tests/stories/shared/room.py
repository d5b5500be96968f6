# SPDX-License-Identifier: Apache-2.0
"""The reading room of a ledger whose node runs."""

import html
import json
import urllib.parse

from driver import check, until

from .reading import first


class Room:
    def __init__(self, desk):
        self.desk = desk

    def get(self, path, body=None):
        status, data = self.desk.node.get(path, "POST" if body else "GET", body)
        check(status < 500, f"the status is {status}: {path}")
        return status, data

    def page(self, path):
        """Also that of an error."""
        return self.get(path)[1].decode(errors="replace")

    def text(self, path, body=None):
        status, data = self.get(path, body)
        check(status == 200, f"the status is {status}: {path}: {data[:300]}")
        return data.decode()

    def list_pages(self, path):
        while path:
            page = self.text(path)
            yield page
            tag = first(r'(<a [^>]*rel="next"[^>]*>)', page[page.index("<main"):])
            path = tag and urllib.parse.urljoin(path, html.unescape(first('href="(.*?)"', tag)))

    def wait_for_search(self):
        until(lambda: not json.loads(self.text("/api/v1/claims?q=boat")).get("is_behind"),
              "the search index")

    def with_proof(self, name, page):
        """What the browser's verifier needs to compare a claim's page with its proof."""
        status, proof = self.get(f"/api/v1/claims/{first(r'data-claim="(\w+)"', page)}/proof")
        check(status == 200, f"a page has no proof: {name}")
        return {"name": name, "html": page, "proof": proof.hex()}
