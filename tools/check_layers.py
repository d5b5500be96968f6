#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Holds the symbols of a build against the order in layers.txt.

    check_layers.py BUILD_FOLDER

Includes don't show every call: a header may declare what a later folder
defines. If every symbol comes from an earlier folder, there is no circle.
The libraries must also not print, and workflow/ must not sign.
"""
import json
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parent.parent
PROGRAMS = {"node", "cli"}
PRINTING = re.compile(r"std(out|err)|(__)?v?printf(_chk)?|puts|putchar|perror")
SIGNING = re.compile(r"store_author_write|store_keyring_.*|assay_envelope_sign")
# These end the program, and say why.
MAY_PRINT = {"protocol/check.c", "store/guard.c"}


def read_order():
    """The folders and subfolders, from the ground up."""
    lines = (ROOT / "tools/layers.txt").read_text().splitlines()
    rows = [line.split(":") for line in lines if not line.startswith("#")]
    return [pathlib.Path(top, sub) for top, subs in rows for sub in subs.split()]


def read_objects(build, order):
    """The source of each object file that is built from those folders."""
    objects = {}
    for step in json.loads((build / "compile_commands.json").read_text()):
        source = pathlib.Path(step["file"]).resolve()
        name = re.search(r" -o (\S+)", step["command"])[1]
        if source.is_relative_to(ROOT):
            if source.relative_to(ROOT).parent in order:
                objects[name] = source.relative_to(ROOT)
    return objects


def read_symbols(build, objects):
    """Who defines each symbol, and the pairs of a source and what it uses."""
    listing = subprocess.check_output(["nm", "-APg", *objects], cwd=build, text=True)
    owners, uses = {}, []
    for name, symbol, kind, *_ in map(str.split, listing.splitlines()):
        source = objects[name.removesuffix(":")]
        if kind == "U":
            uses.append((source, symbol))
        else:
            owners[symbol] = source
    return owners, uses


def objection(order, user, symbol, owner):
    """Why a source must not use a symbol; None if it may."""
    top = user.parts[0]
    if PRINTING.fullmatch(symbol) and top not in PROGRAMS:
        return None if str(user) in MAY_PRINT else "only programs print"
    if SIGNING.fullmatch(symbol) and top == "workflow":
        return "workflow/ has no key"
    if owner is None or (user.name == "main.c" and owner.parts[0] == top):
        return None
    is_later = order.index(owner.parent) > order.index(user.parent)
    if is_later or owner.name == "main.c" or owner.parts[0] in PROGRAMS - {top}:
        return f"{user.parent}/ must not use {owner}"
    return None


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    build, order = pathlib.Path(sys.argv[1]), read_order()
    owners, uses = read_symbols(build, read_objects(build, order))
    found = [f"{user}: {symbol}: {why}" for user, symbol in uses
             if (why := objection(order, user, symbol, owners.get(symbol)))]
    print("\n".join(found) or f"{len(uses)} uses of symbols keep the order")
    sys.exit(bool(found))


if __name__ == "__main__":
    main()
