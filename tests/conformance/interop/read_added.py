#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Reads records with keys and relations that were added to their format with
the program, as JSON and as text.

    read_added.py MAKE_ADDED

What it prints of each body is held against tests/vectors/bodies/added_keys.json,
and its form against docs/engineers/json.md.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from driver import document

ROOT = pathlib.Path(__file__).resolve().parents[3]
BODIES = ROOT / "tests" / "vectors" / "bodies" / "added_keys.json"

NOTES = 20  # Records that have a note instead of such a body.


def check(condition, what):
    if not condition:
        sys.exit(f"read_added: {what}")


def run(*words):
    return subprocess.run(
        words, check=True, capture_output=True, encoding="utf-8"
    ).stdout


def assay(*words):
    return run(os.environ["ASSAY_BIN"], *words)


def ask(*words):
    return document(assay("--json", *words))


def place_members(says):
    """A place as docs/engineers/json.md has it, of one in the vectors."""
    quote = says.get("text-quote", {})
    members = {"quote": says.get("exact"), "text_quote": quote.get("exact")}
    for name in ("prefix", "suffix", "rule", "root"):
        members[f"text_{name}"] = quote.get(name)
    for name in ("page", "show", "interview", "interview-with", "interview-date"):
        members[name.replace("-", "_")] = says.get(name)
    return members | {"moment_s": says.get("moment")}


def members_of(kind, says):
    """What the program has to print of a body, as far as it was added."""
    if kind == "capture":
        return {"title": says.get("title")}
    if kind == "verdict":
        return {"published": says.get("published"),
                "change_cause": says.get("change-cause"),
                "change": says.get("change"),
                "headline": says.get("headline"),
                "rationale_format": says.get("format")}
    if kind == "claim":
        return {"places": [place_members(place) for place in says["places"]]}
    check_of = says.get("check", {})
    return place_members(says) | {
        "title": says.get("title"),
        "desk": check_of.get("desk"),
        **{f"desk_{name}": check_of.get(name)
           for name in ("word", "date", "rating")},
    }


def part_of(printed, expected):
    """What was printed under the names that are expected."""
    if isinstance(expected, dict):
        return {name: part_of(printed[name], expected[name]) for name in expected}
    if isinstance(expected, list):
        return [part_of(*pair) for pair in zip(printed, expected)]
    return printed


def check_bodies(records, cases):
    for record, case in zip(records, cases):
        what, says, body = case["what"], case["says"], record["body"]
        check(record["kind"] == case["kind"], f"{what}: not in its place")
        if says is None:
            check(record["state"]["body"] == "malformed", f"{what}: well-formed")
            continue
        check(body is not None, f"{what}: {record['state']['malformed_rule']}")
        expected = members_of(case["kind"], says)
        check(part_of(body, expected) == expected, f"{what}: {body}")


def check_chain(claim, cases):
    chain = ask("chain", claim, "--limit", "1000")
    well_formed = [case for case in cases
                   if case["kind"] == "verdict" and case["says"]]
    # Two more, of which one is retracted.
    check(chain["standing"]["current_count"] == len(well_formed) + 1,
          chain["standing"])
    check({"2025", "2025-10-09", None}
          <= {verdict["published"] for verdict in chain["verdicts"]},
          "days of publication")
    check("Quay Desk" in {source["desk"] for source in chain["sources"]},
          "another desk's check")
    check("went bankrupt" in {source["place"]["text_quote"]
                              for source in chain["sources"] if source["place"]},
          "a quote from a page's text")
    check({"replaces", "apart"} <= {link["relation"] for link in chain["links"]},
          "the links that were added")


def check_text(records):
    """assay show has them for people, too."""
    shown = "".join(assay("show", record["id"]) for record in records)
    for words in ("published: 2025-10-09", "text quote: went bankrupt",
                  "text rule: 77", "desk: Quay Desk", "desk word: Faux",
                  "desk rating: false", "rests-on: verdict1",
                  "belongs-to: capture1"):
        check(words in shown, f"not shown: {words}")


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    cases = json.loads(BODIES.read_text(encoding="utf-8"))
    with tempfile.TemporaryDirectory() as folder:
        os.environ["ASSAY_LEDGER"] = os.path.join(folder, "ledger")
        file = os.path.join(folder, "added.assay")
        claim = run(sys.argv[1], str(BODIES), file).strip()
        assay("init")
        assay("import", file)
        for team in ask("team", "list")["teams"]:
            assay("trust", "add", team["id"])
        records = sorted(ask("log", "--limit", "1000")["records"],
                         key=lambda record: record["lsn"])
        said = [record for record in records
                if "belongs-to" in {entry["relation"]
                                    for entry in record["about"]}]
        check(len(said) == len(cases) + NOTES, f"{len(said)} records")
        check_bodies(said, cases)
        check_chain(claim, cases)
        check_text(said[: len(cases)])
        print(len(said), "records with what was added were read")


if __name__ == "__main__":
    main()
