# SPDX-License-Identifier: Apache-2.0
"""Gives the rows of real archives to an import one at a time.

    single_rows.py BUILD SEED FOLDER [--data FOLDER] [--even]

Each row is planned for an empty ledger, as the desk's own check and as another
desk's. FOLDER gets sample.txt, with 200 rows that raise no question, and
asked.txt. Whether a row is reversed, or clean, is for a reader to say. The rules
were tuned on the even-numbered rows.
"""

import argparse
import collections
import csv
import io
import json
import pathlib
import random
import subprocess
import tempfile
import urllib.parse

DATA = pathlib.Path(__file__).resolve().parents[3] / "shared/data/claimreview"
SAMPLE_SIZE = 200
WAYS = {"own": ["--own"], "others": []}


def single_rows(path):
    """Each row as the text of a file, with its title."""
    with open(path, newline="", encoding="utf-8") as file:
        if path.suffix == ".json":
            for claim in json.load(file)["claims"]:
                for review in claim["claimReview"]:
                    alone = {"claims": [{**claim, "claimReview": [review]}]}
                    yield json.dumps(alone), review.get("title", "")
            return
        dialect = "excel-tab" if path.suffix == ".tsv" else "excel"
        header, *rows = csv.reader(file, dialect)
    for row in rows:
        text = io.StringIO()
        csv.writer(text, dialect).writerows([header, row])
        titles = (cell for name, cell in zip(header, row) if "title" in name.lower())
        yield text.getvalue(), next(titles, "")


def describe(place, title, plan):
    check = plan["checks"][0]
    desk = check["desk"] or urllib.parse.urlsplit(check["url"] or "").hostname
    lines = [place + "".join(f", asked: {each['doubt']}" for each in plan["questions"]),
             f"{check['word']} ({check['rating'] or 'no rating'}): {check['claim']}",
             f"said by: {check['speaker'] or '-'}",
             f"title: {title}",
             f"address: {check['url']}",
             f"credited to: {'the importing desk' if check['is_verdict'] else desk}"]
    return "\n  ".join(" ".join(line.split()) for line in lines) + "\n\n"


def plan_all(options, assay):
    """The descriptions of the rows, by outcome and then by row."""
    found = collections.defaultdict(lambda: collections.defaultdict(list))
    for path in sorted(options.data.iterdir()):
        for way, words in WAYS.items():
            counts = collections.Counter()
            for number, (text, title) in enumerate(single_rows(path), 1):
                if options.even and number % 2:
                    continue
                plan = json.loads(assay("import", "--yes", "-", "--dry-run", "--json", *words,
                                        input=text).stdout or "{}")
                outcome = ("signed" if plan.get("new") else
                           "asked" if plan.get("waiting") else "refused")
                counts[outcome] += 1
                if outcome != "refused":
                    found[outcome][path, number].append(
                        describe(f"{path.name}, row {number}, {way}", title, plan))
            print(f"{path.name:28}{way:7}{counts['signed']:5} signed"
                  f"{counts['asked']:5} asked{counts['refused']:5} refused", flush=True)
    return found


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("build", type=pathlib.Path)
    parser.add_argument("seed", type=int)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--data", type=pathlib.Path, default=DATA)
    parser.add_argument("--even", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        def assay(*words, **more):
            return subprocess.run(
                [options.build.resolve() / "cli/assay", "--ledger", "ledger", *words],
                cwd=work, capture_output=True, encoding="utf-8", **more)
        assay("init", check=True)
        assay("key", "new", "--name", "ann", "--no-passphrase", check=True)
        assay("team", "found", "--name", "Harbor", "--no-passphrase", check=True)
        found = plan_all(options, assay)
    dice = random.Random(options.seed)
    signed = list(found["signed"].values())
    sample = dice.sample(signed, min(SAMPLE_SIZE, len(signed)))
    options.folder.mkdir(parents=True, exist_ok=True)
    for name, rows in ("sample.txt", sample), ("asked.txt", found["asked"].values()):
        (options.folder / name).write_text("".join(map(dice.choice, rows)), "utf-8")


if __name__ == "__main__":
    main()
