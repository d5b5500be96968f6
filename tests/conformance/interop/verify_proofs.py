#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks our proofs against an implementation that shares no code with them.

    verify_proofs.py MAKE_PROOFS

proofs.py and judging.py, written from docs/engineers/records.md, must say of
each claim's proof what our whole ledger says of the claim, its verdicts and all
other records of the proof. Of old, tampered and drawn proofs they must say what
our library says, and refuse the same ones. Logs must link back as the page asks
for.
"""
import json
import subprocess
import sys

from draw_proofs import draw_proof
from judging import ROOTS, judge
from proofs import Refused, links_of, open_record, read
from tamper import tamper
from verify_records import check

HISTORIES = "25"
DRAWN = 110
TAMPERED = 10


def run(program, *arguments, lines=()):
    answer = subprocess.run(
        [program, *arguments], input="\n".join(lines).encode(), check=True,
        stdout=subprocess.PIPE,
    )
    return [json.loads(line) for line in answer.stdout.splitlines()]


def say(data):
    """What is said here of a proof, in the words of make_proofs."""
    proof = read(data)
    why, verdicts, standing = judge(proof)
    said = {
        each.hex(): {"state": why.get(each, "stands")} for each in proof.records
    }
    for each, verdict in verdicts.items():
        said[each.hex()] |= verdict
    said[proof.subject.hex()]["standing"] = standing
    return said


def compare(said, wanted, what):
    for each, words in said.items():
        theirs = {name: wanted[each].get(name) for name in words}
        check(words == theirs, f"{what}, {each}: {words}, not {theirs}")


def check_whole(records):
    """Our proofs say what the whole ledger says."""
    count = 0
    for each in records.values():
        if "proof" in each:
            said = say(bytes.fromhex(each["proof"]))
            compare(said, records, f"claim {each['id']}")
            count += 1
    return count


def check_links(records):
    """Logs without forks link back."""
    logs = {}
    for each in records.values():
        record = open_record(bytes.fromhex(each["item"]))
        is_root = record.payload[1] in ROOTS
        log = record.id if is_root else record.payload[2]
        logs.setdefault(log, []).append(record)
    count = 0
    for log in logs.values():
        by_seq = {each.payload[3]: each for each in log}
        if len(by_seq) < len(log):
            continue
        for seq, record in by_seq.items():
            prev = sorted(by_seq[each].id for each in links_of(seq))
            check(record.payload[4] == prev, f"{record.id.hex()} links back")
            count += seq % 8 == 0
    return count


def check_same(program, proofs):
    """Our library says the same of proofs, and refuses the same ones."""
    answers = run(program, "judge", lines=[each.hex() for each in proofs])
    check(len(answers) == len(proofs), "an answer to each")
    refused = 0
    for number, (proof, answer) in enumerate(zip(proofs, answers)):
        try:
            said = say(proof)
        except Refused as why:
            check("refused" in answer, f"number {number} is refused here: {why}")
            refused += 1
            continue
        check("refused" not in answer, f"number {number} is {answer}")
        check(said.keys() == answer.keys(), "the same records")
        compare(said, answer, f"number {number}")
    return f"{len(proofs)}, of which {refused} are refused"


def choose(proofs):
    """Some proofs to tamper with: those with the longest paths, and others."""
    by_paths = sorted(proofs, key=lambda each: each.count(b"\x64path"))
    return by_paths[-TAMPERED // 2 :] + by_paths[: TAMPERED // 2]


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    program = sys.argv[1]
    lines = run(program, "make", HISTORIES)
    records = {each["id"]: each for each in lines if "id" in each}
    early = [bytes.fromhex(each["early"]) for each in lines if "early" in each]
    proofs = [
        bytes.fromhex(each["proof"]) for each in records.values()
        if "proof" in each
    ]
    chosen = choose(proofs)
    tampered = [
        each for seed, proof in enumerate(chosen)
        for each in tamper(proof, chosen[seed - 1], seed)
    ]
    drawn = [draw_proof(seed) for seed in range(DRAWN)]
    try:
        print("proofs that say what the ledger does:", check_whole(records))
        print("records that link back:", check_links(records))
        print("old proofs:", check_same(program, early))
        print("tampered proofs:", check_same(program, tampered))
        print("drawn proofs:", check_same(program, drawn))
    except (AssertionError, Refused) as error:
        sys.exit(f"verify_proofs: {error!r}")


if __name__ == "__main__":
    main()
