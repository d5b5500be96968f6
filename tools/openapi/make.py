# SPDX-License-Identifier: Apache-2.0
"""Writes web/assets/api/openapi.json from paths.py, and from the table of
members in docs/engineers/json.md.

    python3 -B tools/openapi/make.py [--check]
"""

import json
import pathlib
import sys

import paths
import schemas

ROOT = pathlib.Path(__file__).resolve().parents[2]
OUTPUT = ROOT / "web/assets/api/openapi.json"


def description():
    types = schemas.Schemas(ROOT)
    return {
        "openapi": "3.1.0",
        "info": {
            "title": "Assay reading room",
            "version": "1",
            "description": "Claims, the verdicts of fact-check desks and their "
            "evidence. Objects can get new members at any time.",
            "license": {"name": "Apache-2.0", "identifier": "Apache-2.0"},
        },
        "servers": [{"url": "../.."}],
        "paths": paths.describe(types),
        "components": {
            "parameters": paths.PARAMETERS,
            "responses": paths.RESPONSES,
            "schemas": dict(sorted(types.found.items())),
        },
    }


def dump(value, indent=""):
    """JSON with whatever is short on one line."""
    text = json.dumps(value)
    inner = indent + "  "
    if len(text) > 80 and isinstance(value, dict):
        return "{\n" + ",\n".join(
            f"{inner}{json.dumps(key)}: {dump(member, inner)}"
            for key, member in value.items()) + f"\n{indent}}}"
    if len(text) > 80 and isinstance(value, list) and type(value[0]) is dict:
        return "[\n" + ",\n".join(
            inner + dump(entry, inner) for entry in value) + f"\n{indent}]"
    return text


def main():
    text = dump(description()) + "\n"
    if sys.argv[1:] != ["--check"]:
        OUTPUT.write_text(text, encoding="ascii")
    elif OUTPUT.read_text(encoding="ascii") != text:
        sys.exit("The OpenAPI description is out of date. To write it: "
                 "python3 -B tools/openapi/make.py")


if __name__ == "__main__":
    main()
