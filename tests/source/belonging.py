# SPDX-License-Identifier: Apache-2.0
"""The table of what belongs to a check is the same in the specification and in C."""

import re

from driver import SOURCE, same

WORDS = {"NO": "no", "YES": "yes", "ALL": "all", "KIND": "yes†", "WAY": "yes‡"}
ACTS = ["publish", "export", "withdraw", "erase", "hide", "take down", "black out",
        "find late records"]


def in_c():
    code = (SOURCE / "store/fact_check/belonging.c").read_text(encoding="utf-8")
    table = code[code.index("table["):code.index("clang-format on")]
    return {(act, bond.lower()): WORDS[cell.strip()]
            for bond, cells in re.findall(r"^ +\[STORE_BOND_(\w+)\] *= \{(.*)\}", table, re.M)
            for act, cell in zip(ACTS, cells.split(","), strict=True)}


def in_specification():
    text = (SOURCE / "docs/engineers/records.md").read_text(encoding="utf-8")
    cells = {}
    for head, body in re.findall(r"^\| \| (.*) \|\n.*\n((?:\|.*\n)+)",
                                 text[text.index("### 16.1"):], re.M):
        bonds = [name.replace("-", "").replace(" ", "_") for name in head.split(" | ")]
        for line in body.splitlines():
            act, *row = line.strip("| ").split(" | ")
            cells.update({(act, bond): cell for bond, cell in zip(bonds, row, strict=True)})
    return cells


same(sorted(in_c().items() ^ in_specification().items()), [])
same(len(in_c()), len(ACTS) * len({bond for _, bond in in_specification()}))
