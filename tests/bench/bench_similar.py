# SPDX-License-Identifier: Apache-2.0
"""Measures how often `assay similar` finds the claim that answers a post,
beside plain BM25. The files are those of CheckThat! 2022, task 2A.

A claim's id there is the end of its review's address. The claims are loaded
twice: alone, and each with a verdict that has this address. Only the first
right answer counts, and claims that score the same come in the file's order.
"""

import argparse
import collections
import heapq
import json
import math
import pathlib
import random
import re
import statistics
import subprocess
import tempfile
import time
import urllib.parse

CLAIMS_IN_MANIFEST = 8000
LEDGERS = "alone", "with-reviews"
COMMON = set("a an and are as at be but by for if in into is it no not of on "
             "or s such t that the their then there these they this to was "
             "will with".split())


def read_rows(path):
    with open(path, encoding="utf-8") as file:
        return [line.rstrip("\n").split("\t") for line in file if "\t" in line]


def slug_of(name):
    return re.sub(r"^vclaim-\w+?-", "", name)


class Plain:
    """BM25 on words, without stemming."""

    def __init__(self, texts):
        counts = [collections.Counter(self.words(text)) for text in texts]
        usual = statistics.mean(count.total() for count in counts)
        self.total = len(counts)
        self.lists = collections.defaultdict(list)
        for index, count in enumerate(counts):
            norm = 1.2 * (0.25 + 0.75 * count.total() / usual)
            for word, times in count.items():
                self.lists[word].append((index, times / (times + norm)))

    @staticmethod
    def words(text):
        text = re.sub(r"(https?://|pic\.twitter)\S+", " ", text.lower())
        return [w for w in re.findall(r"[^\W_]+", text) if w not in COMMON]

    def ask(self, text):
        scores = collections.Counter()
        for word in sorted(set(self.words(text))):
            weight = math.log((self.total + 1) / (len(self.lists[word]) + 0.5))
            for index, gain in self.lists[word]:
                scores[index] += weight * gain
        return heapq.nlargest(5, scores, lambda i: (scores[i], -i)), False


class Assay:
    def __init__(self, program, folder, claims, with_reviews):
        self.command = [program, "--ledger", f"{folder}/ledger"]
        self.indexes = {}
        self.run("init")
        self.run("key", "new", "--name", "desk", "--no-passphrase")
        self.run("team", "found", "--name", "Desk")
        entries = [{"key": f"c{index}", "text": row[1], "lang": "en"}
                   for index, row in enumerate(claims)]
        for entry, row in zip(entries, claims if with_reviews else []):
            url = "https://desk.example/" + urllib.parse.quote(slug_of(row[0]))
            entry["verdicts"] = [{"rating": "unproven", "rationale": "...",
                                  "review_url": url}]
        for at in range(0, len(entries), CLAIMS_IN_MANIFEST):
            self.load(folder, entries[at:at + CLAIMS_IN_MANIFEST])
        self.run("search")

    def load(self, folder, entries):
        path = pathlib.Path(folder, "manifest.json")
        path.write_text(json.dumps({"format": "assay-manifest/1",
                                    "claims": entries}), encoding="utf-8")
        for line in self.run("load", path).splitlines():
            key, claim = line.split()
            self.indexes[claim] = int(key[1:])

    def run(self, *words, text=""):
        done = subprocess.run([*self.command, *words], input=text, check=False,
                              capture_output=True, encoding="utf-8")
        if done.returncode not in (0, 1):
            raise SystemExit(done.stderr)
        return done.stdout

    def ask(self, text):
        hits = json.loads(self.run("--json", "similar", "-", text=text))["hits"]
        return ([self.indexes[hit["id"]] for hit in hits],
                any(hit["is_likely"] for hit in hits))


def read_questions(path, queries, claims):
    """Each post of a qrels file, with the indexes of its right answers."""
    indexes = {row[0]: index for index, row in enumerate(claims)}
    right = collections.defaultdict(set)
    for row in read_rows(path):
        if row[0] in queries and row[3:] != ["0"]:
            right[row[0]].add(indexes.get(row[2]))
    if not right:
        raise SystemExit(f"{path} names none of the queries.")
    return [(queries[name], answers) for name, answers in right.items()]


def measure(name, finder, questions):
    firsts, fives, likelies, times = [], [], [], []
    for text, right in questions:
        began = time.perf_counter()
        found, is_likely = finder.ask(text)
        times.append(time.perf_counter() - began)
        firsts.append(not right.isdisjoint(found[:1]))
        fives.append(not right.isdisjoint(found))
        likelies += firsts[-1:] if is_likely else []
    line = (f"  {name:11} first {statistics.mean(firsts):.3f}"
            f"  in five {statistics.mean(fives):.3f}")
    if isinstance(finder, Assay):
        line += (f"  likely {len(likelies)} ({sum(likelies)} right)"
                 f"  whole command p50 {statistics.median(times) * 1e3:.1f} ms")
    print(line, flush=True)


def measure_with_model(assay, parts, model):
    assay.run("model", "use", *([model] if model else []))
    for path, questions in parts.items():
        print(f"{pathlib.Path(path).name}: with the model")
        measure("assay", assay, questions)


def padding(claims, total):
    """More claims, drawn from the words of the real ones."""
    chance = random.Random(1)
    words = [word for row in claims for word in row[1].split()]
    return [("-".join(chance.choices(words, k=4)),
             " ".join(chance.choices(words, k=18)))
            for _ in range(total - len(claims))]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assay", help="the program")
    parser.add_argument("claims", help="TSV: id, text")
    parser.add_argument("queries", help="TSV: id, text")
    parser.add_argument("qrels", nargs="+", help="TSV: query, 0, claim, 1")
    parser.add_argument("--pad", type=int, default=0, metavar="N",
                        help="fill the ledger up to N claims, to measure time")
    parser.add_argument("--only", choices=LEDGERS, help="load the claims in this way only")
    parser.add_argument("--model", nargs="?", const="", metavar="DIR|URL",
                        help="ask again with the model in this folder or server; "
                             "by default each ledger downloads the standard model")
    args = parser.parse_args()
    claims = read_rows(args.claims)
    queries = {row[0]: row[1] for row in read_rows(args.queries)}
    parts = {path: read_questions(path, queries, claims) for path in args.qrels}
    claims += padding(claims, args.pad)
    for ledger in [args.only] if args.only else LEDGERS:
        with_reviews = ledger == "with-reviews"
        plain = Plain(f"{row[1]} {slug_of(row[0]) if with_reviews else ''}"
                      for row in claims)
        with tempfile.TemporaryDirectory() as folder:
            assay = Assay(args.assay, folder, claims, with_reviews)
            for path, questions in parts.items():
                print(f"{pathlib.Path(path).name}: {len(questions)} posts,",
                      f"{len(claims)} claims",
                      "with reviews' addresses" if with_reviews else "alone")
                measure("plain BM25", plain, questions)
                measure("assay", assay, questions)
            if args.model is not None:
                measure_with_model(assay, parts, args.model)


if __name__ == "__main__":
    main()
