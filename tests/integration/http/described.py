# SPDX-License-Identifier: Apache-2.0
"""A client that checks each answer against the node's OpenAPI description."""

import json
import re
import urllib.parse

import jsonschema

from driver import check, document, same, until


class Api:
    def __init__(self, room):
        self.room = room
        self.description = json.loads(room.node.request("/api/v1/openapi.json").data)
        self.unasked = {path for path, methods in self.description["paths"].items()
                        if "get" in methods}
        self.response = None  # The last one.

    def content_of(self, path, status):
        template, = [one for one in self.description["paths"] if re.fullmatch(
            one.replace("{key}", "{id}").replace("{id}", "[^/]*"), path.split("?")[0])]
        if status != 200:
            return self.description["components"]["responses"]["Problem"]
        self.unasked.discard(template)
        return self.description["paths"][template]["get"]["responses"]["200"]

    def ask(self, path):
        """An answer has no ETag while the search index is catching up."""
        def is_whole():
            self.response = self.room.node.request(path)
            return self.response.status != 200 or "ETag" in self.response.headers

        until(is_whole, path + " is whole")
        return self.response

    def get(self, path, status=200, **query):
        """The parsed, or the bytes of what is not JSON."""
        path = urllib.parse.urljoin("/api/v1/", path)
        response = self.ask(
            path + ("?" + urllib.parse.urlencode(query) if query else ""))
        check(response.status == status,
              f"{path} {query}: {response.status} {response.data[:300]}")
        same(response.headers["Access-Control-Allow-Origin"], "*")
        content = self.content_of(path, status)["content"]
        schema = content[response.headers.get_content_type()].get("schema")
        if schema is None or schema.get("format") == "binary":
            return response.data
        parsed = json.loads(response.data.decode("ascii"))
        errors = jsonschema.Draft202012Validator(
            {**schema, "components": self.description["components"]}
        ).iter_errors(parsed)
        same([(error.json_path, error.message) for error in errors], [])
        if "format" in parsed:
            document(response.data.decode())
        return parsed
