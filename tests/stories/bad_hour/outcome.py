# SPDX-License-Identifier: Apache-2.0
"""The checks. Each yields a sentence for everything that is wrong."""

import collections
import json
import pathlib
import re
import statistics

from driver import found_in

# Caches still fill while the ledger grows.
GROWTH_FACTOR, GROWTH_KIB = 1.25, 4096


def lost_records(machines, work):
    """Every disk has all that was acknowledged, and all that any other has."""
    wanted, counts = set(work.acknowledged), {}
    for machine in machines:
        held = machine.holdings()
        wanted |= held
        counts[machine] = len(held)
        if lacking := work.acknowledged - held:
            yield f"{machine} lacks {len(lacking)} acknowledged, such as {min(lacking)}"
    for machine, count in counts.items():
        if count < len(wanted):
            yield f"{machine} has {count} of {len(wanted)} records and texts"


def standing(machine, claim):
    status, body = machine.get(f"/api/v1/claims/{claim.id}/chain.json")
    if status != 200:
        return status
    chain = json.loads(body)
    return chain["standing"]["name"], *sorted(
        (verdict["record"]["id"], verdict["rating"])
        for verdict in chain["verdicts"] if verdict["is_current"])


def different_standings(machines, work):
    """All rooms give each claim the same standing and current verdicts. After a
    takedown the desk's own room drops the whole check, and other rooms keep other
    desks' verdicts."""
    for claim in work.claims:
        rooms = machines
        is_removed = work.survives(claim.removal)
        if is_removed and not claim.is_erased:
            rooms = [each for each in machines if each != claim.desk]
            if standing(claim.desk, claim) != 404:
                yield f"{claim.desk} rates {claim.id}, which it has taken down"
        may_be_gone = is_removed or ("words", claim.id) not in work.acknowledged
        answers = collections.defaultdict(list)
        for machine in rooms:
            answers[standing(machine, claim)].append(machine)
        errors = {each for each in answers if isinstance(each, int)}
        if len(answers) > 1 or errors - ({404} if may_be_gone else set()):
            yield f"{claim.id}: {dict(answers)}"


def shown_words(machine, claim):
    for path in (f"/claim/{claim.id}/", f"/api/v1/claims/{claim.id}/chain.json",
                 f"/api/v1/claims?q={claim.word}"):
        if claim.word.encode() in machine.get(path)[1]:
            yield f"{machine} shows removed words at {path}"


def returned_words(machines, work):
    """No room shows what was removed, and erased words are in no database."""
    erased = [claim.word for claim in work.removed() if claim.is_erased]
    for machine in machines:
        for claim in work.removed():
            yield from shown_words(machine, claim)
        if found := found_in(machine.ledger.path / "db", erased):
            yield f"{machine} stores erased words: {sorted(found)}"


class Memory:
    """The anonymous memory of the steady nodes; the mapped ledger doesn't count."""

    def __init__(self, machines):
        self.samples = {machine: [] for machine in machines if machine.is_steady}

    def sample(self):
        for machine, samples in self.samples.items():
            status = pathlib.Path(f"/proc/{machine.node.process.pid}/status").read_text()
            samples.append(int(re.search(r"RssAnon:\s*(\d+)", status)[1]))

    def quarters(self):
        """Each node's median in KiB, for each quarter of the run."""
        return {machine: [statistics.median_low(kib[len(kib) * i // 4:len(kib) * (i + 1) // 4])
                          for i in range(4)] for machine, kib in self.samples.items()}

    def growth(self):
        for machine, (_, early, _, late) in self.quarters().items():
            if late > early * GROWTH_FACTOR + GROWTH_KIB:
                yield f"{machine} grew from {early} to {late} KiB"
