# SPDX-License-Identifier: Apache-2.0
"""docs/reference/conditions.md explains every event that the node's log can
have, and no others."""
import os
import re
import sys

SOURCE = os.environ["ASSAY_SOURCE_DIR"]
LOGGED = re.compile(r'NODE_LOG_[A-Z]+,\s*(?:[\w.>-]+\s*\?\s*)?'
                    r'"([a-z-]+)"(?:\s*:\s*"([a-z-]+)")?')


def read_node():
    """The text of all sources of the node."""
    text = ""
    for folder, _, names in os.walk(os.path.join(SOURCE, "node")):
        for name in sorted(names):
            if name.endswith(".c"):
                with open(os.path.join(folder, name), encoding="utf-8") as file:
                    text += file.read()
    return text


def read_table():
    """The events of the page, from the first column of their table."""
    path = os.path.join(SOURCE, "docs/reference/conditions.md")
    with open(path, encoding="utf-8") as file:
        table = file.read().split("\n| event |")[1].split("\n\n")[0]
    return {event for line in table.splitlines()[2:]
            for event in re.findall(r"`([a-z-]+)`", line.split("|")[1])}


def main():
    text = read_node()
    logged = {event for found in LOGGED.findall(text) for event in found
              if event}
    explained = read_table()
    assert len(logged) > 20, logged
    assert logged <= explained, f"not explained: {logged - explained}"
    gone = {event for event in explained if f'"{event}"' not in text}
    assert not gone, f"explained, but never logged: {gone}"


if __name__ == "__main__":
    sys.exit(main())
