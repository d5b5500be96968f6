# SPDX-License-Identifier: Apache-2.0
"""A file that is imported again and again, while people edit it."""

import concurrent.futures

from integration.archives.importing import (answers, desk_with_site, exported_column,
                                            exported_rows, newest, review, row,
                                            save_file, sheet, takes)
from driver import check, main, same
from integration.publishing.drafts import ratings_of, words_at


def a_changed_row_supersedes_and_an_old_file_does_not(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    claim = newest(desk, "claim")
    same(takes(desk, sheet([row(
        1, URL="http://WWW.harbor.example/%31/?utm_source=x",
        Claim="“ferry 1 is  free of charge”")]), unchanged=1)["import"], None)
    takes(desk, sheet([row(1, Rating="True")]), changed=1)
    answers(takes(desk, review(row(1)), name="old", waiting=1), "skip", "conflict")
    same(ratings_of(desk, claim), ["true"])
    takes(desk, sheet([row(1)]), changed=1)
    same(ratings_of(desk, claim), ["false"])
    same(exported_column(desk, "sources"), [row(1)["Sources"]])


def a_shared_address_changes_no_verdict(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    for url in ("https://harbor.example/1?mc_cid=1", "https://m.harbor.example/1"):
        takes(desk, sheet([row(1, URL=url)]), unchanged=1)


def a_password_in_an_address_is_never_signed(folder, _):
    desk = desk_with_site(folder)
    url = "https://ann:madeup@harbor.example/"
    takes(desk, sheet([row(1, URL=url + "1", Sources=url + "2")]), new=1)
    done = desk.attempt("claim", "add", "--text", "Boats fly.", "--url", url)
    check(done.returncode == 0 and "password" in done.stderr, done)
    desk.run("capture", save_file(desk, "Boats fly."), "--url", url)
    same(exported_column(desk, "url"), [row(1)["URL"]])
    same(words_at(desk, {"madeup"}), set())


def an_edited_claim_or_address_stays_one_check(folder, _):
    desk = desk_with_site(folder)
    cells = row(1, URL="")
    takes(desk, sheet([cells]), "--own", new=1)
    for edit in ({"URL": row(1)["URL"]}, {"Claim": "Ferry 1 is free on Sundays."},
                 {"Speaker": "Ole Berg"}, {"URL": row(2)["URL"]}):
        cells.update(edit)
        takes(desk, sheet([cells]), changed=1)
    takes(desk, sheet([cells]), unchanged=1)
    same([(out["claim"], out["speaker"], out["url"], out["sources"])
          for out in exported_rows(desk)],
         [(cells["Claim"], "Ole Berg", cells["URL"], cells["Sources"])])


def a_richer_form_completes_a_check_once(folder, _):
    desk = desk_with_site(folder)
    poor = sheet([row(1, Explanation="", Sources="", Speaker="")])
    rich = review(row(1), headline="No, it isn't")
    takes(desk, poor, new=1)
    takes(desk, rich, name="rich", changed=1)
    takes(desk, poor, *answers(takes(desk, poor, waiting=1), "skip", "removed"), skipped=1)
    takes(desk, sheet([row(1)]), unchanged=1)
    takes(desk, rich, name="rich", unchanged=1)
    same(exported_column(desk, "rationale"), ["Only on Sundays."])
    same(exported_column(desk, "assay-headline"), ["No, it isn't"])


def what_the_desk_removed_or_corrected_stays_so(folder, _):
    desk = desk_with_site(folder)
    rows = [row(n) for n in range(4)]
    takes(desk, sheet(rows), new=4)
    ids = [record["id"] for record in desk.json("log")["records"][-2::-1]]
    claims, sources, verdicts = ids[0::3], ids[1::3], ids[2::3]
    desk.run("retract", verdicts[0], "--reason", "Wrong.")
    desk.run("erase", claims[1], "--reason", "Court order.")
    desk.run("verdict", "add", claims[2], "--rating", "true", "--rationale",
             "So.", "--review-url", rows[2]["URL"], "--supersedes", verdicts[2])
    desk.run("erase", sources[3], "--reason", "Court order.")
    rows[3]["Claim"] = "Ferry 3 is free on Sundays."
    takes(desk, sheet(rows), kept_out=3, changed=1)
    desk.run("check", "--repair")
    takes(desk, sheet(rows), kept_out=3, unchanged=1)
    same(words_at(desk, {rows[1]["Claim"], rows[3]["Sources"]}), set())
    takes(desk, sheet(rows[:2]), "--force", new=1, kept_out=1)
    takes(desk, sheet(rows[3:]), "--force", unchanged=1)
    same(words_at(desk, {rows[1]["Claim"], rows[3]["Sources"]}), set())


def evidence_changes_and_becomes_our_verdict(folder, _):
    desk = desk_with_site(folder, "hill")
    takes(desk, sheet([row(1)]), new=1)
    change = takes(desk, sheet([row(1, Rating="True")]), changed=1)
    same(exported_column(desk, "word"), ["True"])
    desk.run("retract", change["import"], "--reason", "A slip.")
    same(exported_column(desk, "word"), ["False"])
    again = answers(takes(desk, sheet([row(1)]), "--own", waiting=1), "import", "undone")
    takes(desk, sheet([row(1)]), "--own", *again, changed=1)
    takes(desk, sheet([row(1, Rating="True")]), kept_out=1)
    same(exported_column(desk, "assay-record"), ["verdict"])


def two_imports_at_once_add_nothing_twice(folder, _):
    desk = desk_with_site(folder)
    path = save_file(desk, sheet(row(n) for n in range(40)))
    with concurrent.futures.ThreadPoolExecutor() as pool:
        reports = list(pool.map(desk.json, ["import"] * 2, [path] * 2, ["--yes"] * 2))
    check(sorted(report["new"] for report in reports) == [0, 40], reports)


if __name__ == "__main__":
    main([
        a_changed_row_supersedes_and_an_old_file_does_not,
        a_shared_address_changes_no_verdict,
        a_password_in_an_address_is_never_signed,
        an_edited_claim_or_address_stays_one_check,
        a_richer_form_completes_a_check_once,
        what_the_desk_removed_or_corrected_stays_so,
        evidence_changes_and_becomes_our_verdict,
        two_imports_at_once_add_nothing_twice,
    ])
