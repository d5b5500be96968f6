# SPDX-License-Identifier: Apache-2.0
"""Sums up the reports of run_tests.sh: the slowest tests, the skipped ones with
their reasons, and the failures. Exits 1 if there is a failure."""

import argparse
import re
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import Literal, NamedTuple
from xml.etree import ElementTree

SLOWEST_COUNT = 10

Outcome = Literal["passed", "skipped", "failed"]


class Result(NamedTuple):
    name: str
    stage: str
    outcome: Outcome
    seconds: float
    skip_reason: str


def outcome_of(case: ElementTree.Element) -> Outcome:
    """ctest also writes "skipped" for a test that it could not start, and for a
    C test with a skipped case whose other case failed in its setup or teardown."""
    if case.get("status") == "run":
        return "passed"
    if "[  ERROR   ]" in case.findtext("system-out", ""):
        return "failed"
    skipped = case.find("skipped")
    if skipped is not None and skipped.get("message", "").startswith("SKIP_"):
        return "skipped"
    return "failed"


def skip_reason_of(case: ElementTree.Element) -> str:
    """A script gives the reason in its last line. cmocka lists the skipped cases."""
    output = case.findtext("system-out", "").strip()
    names = sorted(set(re.findall(r"^\[ +SKIPPED \] (\w+)$", output, re.MULTILINE)))
    if names:
        return f"all cases passed except {', '.join(names)}, which can't run here."
    return output.rpartition("\n")[2].removeprefix("Skipped: ")


def read_results(report: Path) -> Iterator[Result]:
    for case in ElementTree.parse(report).iter("testcase"):
        yield Result(case.attrib["name"], report.stem, outcome_of(case),
                     float(case.attrib["time"]), skip_reason_of(case))


def print_section(title: str, lines: list[str]) -> None:
    if lines:
        print(f"\n{title}")
    for line in lines:
        print(textwrap.fill(line, 80, initial_indent="  ", subsequent_indent="    ",
                            break_long_words=False, break_on_hyphens=False))


def skip_lines(skipped: list[Result]) -> list[str]:
    names_by_reason: dict[str, set[str]] = {}
    for result in skipped:
        names_by_reason.setdefault(result.skip_reason, set()).add(result.name)
    return [f"{', '.join(sorted(names))}: {reason}"
            for reason, names in names_by_reason.items()]


def summarise(reports: list[Path]) -> bool:
    results = [result for report in reports for result in read_results(report)]
    names = {result.name for result in results}
    ran = {result.name for result in results if result.outcome != "skipped"}
    failed = [result for result in results if result.outcome == "failed"]
    slowest = sorted(results, key=lambda result: -result.seconds)[:SLOWEST_COUNT]

    def label(result: Result) -> str:
        return f"{result.name} ({result.stage})" if len(reports) > 1 else result.name

    print_section("Slowest tests:",
                  [f"{result.seconds:4.0f} s  {label(result)}" for result in slowest])
    print_section("Skipped tests:",
                  skip_lines([result for result in results if result.name not in ran]))
    print_section("Skipped in one stage, but run in another:",
                  [label(result) for result in results
                   if result.outcome == "skipped" and result.name in ran])
    print_section("Failed tests:", [label(result) for result in failed])
    failed_count = len({result.name for result in failed})
    print(f"\nTests: {len(ran) - failed_count} passed, {len(names - ran)} skipped, "
          f"{failed_count} failed. Runs: {len(results)}.")
    return not failed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("reports", nargs="+", type=Path)
    options = parser.parse_args()
    try:
        return 0 if summarise(options.reports) else 1
    except (OSError, ElementTree.ParseError) as error:
        sys.exit(f"A report of the tests can't be read: {error}")


sys.exit(main())
