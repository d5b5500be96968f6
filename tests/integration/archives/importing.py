# SPDX-License-Identifier: Apache-2.0
"""A team that imports files, and the files of fact checks."""

import csv
import io
import json

from driver import check, document, new_ledger, same

FATES = ("new", "changed", "unchanged", "repeated", "kept_out", "skipped",
         "refused", "waiting")
HEADER = ["Claim", "Rating", "URL", "Date", "Speaker", "Explanation", "Sources"]


def row(number, **changes):
    return {"Claim": f"Ferry {number} is free of charge.", "Rating": "False",
            "URL": f"https://harbor.example/{number}", "Date": "2019-06-22",
            "Speaker": "Zoë Marsh", "Explanation": "Only on Sundays.",
            "Sources": f"https://port.example/{number}", **changes}


def sheet(rows, header=HEADER, **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows(
        [header, *(cells.values() for cells in rows)])
    return text.getvalue()


def review(cells, **changes):
    return {"@context": "https://schema.org", "@type": "ClaimReview",
            "claimReviewed": cells["Claim"], "url": cells["URL"],
            "reviewRating": {"alternateName": cells["Rating"],
                             "ratingValue": 5, "bestRating": 5},
            "itemReviewed": {"author": {"name": cells["Speaker"]}},
            "datePublished": cells["Date"], "reviewBody": cells["Explanation"],
            "citation": cells["Sources"], **changes}


def feed(reviews):
    return {"@type": "DataFeed", "dataFeedElement": [
        None, {"item": None}, *({"item": [one]} for one in reviews)]}


def desk_with_site(folder, name="harbor", *options):
    """A team with the root key ann, whose site is NAME.example."""
    desk = new_ledger(folder, name)
    desk.new_team(name, "--url", f"https://www.{name}.example/", *options, key="ann")
    return desk


def save_file(desk, content, name="checks"):
    if not isinstance(content, (str, bytes)):
        content = json.dumps(content, indent=1)
    return desk.write(name, content)


def try_import(desk, content, *words, name="checks"):
    """Confirms the sheet."""
    return desk.attempt("import", save_file(desk, content, name), "--yes", *words,
                        cwd=desk.folder)


def takes(desk, content, *words, name="checks", **fates):
    """Imports a file, and compares what became of its rows."""
    done = try_import(desk, content, "--json", *words, name=name)
    code = 3 if "refused" in fates else 5 if "waiting" in fates else 0
    check(done.returncode == code and done.stdout,
          f"{str(content)[:400]}: {done}")
    report = document(done.stdout)
    same({fate: report[fate] for fate in FATES if report[fate]}, fates)
    same(report["rows"], sum(fates.values()))
    report["questions"] = [each for each in report["questions"]
                           if (each["doubt"], each["answer"]) != ("sheet", "import")]
    return report


def answers(report, word, *doubts):
    """The options that answer the open questions, which must be these."""
    asked = [each for each in report["questions"] if not each["answer"]]
    same(sorted(each["doubt"] for each in asked), sorted(doubts))
    return [f"--answer={each['key']}={word}" for each in asked]


def only_question(report, doubt):
    (question,) = (each for each in report["questions"] if not each["answer"])
    same(question["doubt"], doubt)
    return question["key"]


def rejects(desk, why, content, *words, code=3):
    done = try_import(desk, content, *words)
    check(done.returncode == code and why in done.stderr, f"{why}: {done}")


def exported_rows(desk):
    """What it exports, without the ids and pages, which differ between desks."""
    return [{name: cell for name, cell in cells.items() if name not in ("assay-id", "assay-page")}
            for cells in exported_table(desk)]


def exported_table(desk, *words):
    text = desk.run("export", "--csv", *words).lstrip("\ufeff")
    return list(csv.DictReader(io.StringIO(text)))


def exported_column(desk, name):
    return [cells[name] for cells in exported_rows(desk)]


def newest(desk, kind):
    return [record["id"] for record in
            desk.json("log", "--limit", "1000")["records"]
            if record["kind"] == kind][0]
