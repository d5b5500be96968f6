# SPDX-License-Identifier: Apache-2.0
"""What a desk changes in its sheet is signed, or it is asked about."""

import shlex

from driver import check, main, same
from integration.archives.importing import (HEADER, desk_with_site, exported_column,
                                            exported_rows, row, sheet, takes)

MAP = "--map", "checks.map"


def only_question(report, doubt):
    (question,) = (each for each in report["questions"] if not each["answer"])
    same(question["doubt"], doubt)
    return question["key"]


def ratings(desk):
    return sorted((cells["claim"], cells["assay-rating"]) for cells in exported_rows(desk))


def stray_quotation_marks_keep_tabbed_rows_apart(folder, _):
    desk = desk_with_site(folder)
    claims = ['"Ferries are free, says the mayor.', "Buses run all night.",
              'The pier is 12" long', '"Trams" are back.']
    takes(desk, "Claim\tRating\tURL\n" + "".join(
        f"{claim}\tFalse\thttps://harbor.example/{number}\n"
        for number, claim in enumerate(claims)), name="checks.tsv", new=4)
    same(sorted(exported_column(desk, "claim")), sorted(claims))


def a_quoted_cell_of_a_tabbed_file_keeps_its_lines(folder, _):
    desk = desk_with_site(folder)
    reasons = 'Only on "Sundays".\n\nSee the fares.'
    takes(desk, sheet([row(1, Explanation=reasons), row(2)], dialect="excel-tab"),
          name="checks.tsv", new=2)
    check(reasons in exported_column(desk, "rationale"), exported_rows(desk))


def two_mended_claims_of_one_article_replace_their_checks(folder, _):
    desk, url = desk_with_site(folder), "https://harbor.example/debate"
    takes(desk, sheet([row(1, Claim="The harbour brigde is closed for a year.", URL=url),
                       row(2, Claim="Officials took brides from shipowners.", URL=url)]), new=2)
    claims = "The harbour bridge is closed for a year.", "Officials took bribes from shipowners."
    mended = sheet([row(2, Claim=claims[1], URL=url), row(1, Claim=claims[0], URL=url)])
    takes(desk, mended, changed=2)
    same(ratings(desk), [(claim, "false") for claim in sorted(claims)])
    takes(desk, mended, unchanged=2)


def a_removal_needs_an_answer_also_with_force(folder, _):
    for name, emptied, column in (("a", "Speaker", "speaker"), ("b", "Sources", "sources")):
        desk = desk_with_site(folder, name)
        takes(desk, sheet([row(1), row(2)]), "--own", new=2)
        before = exported_column(desk, column)
        less = sheet([row(1, **{emptied: ""}), row(2)])
        for force in (), ("--force",):
            key = only_question(takes(desk, less, "--own", *force, waiting=1, unchanged=1),
                                "removed")
            same(exported_column(desk, column), before)
        takes(desk, less, "--own", f"--answer={key}=import", changed=1, unchanged=1)
        same(exported_column(desk, column).count(""), 1)
        takes(desk, less, "--own", unchanged=2)


def a_missing_column_or_row_is_no_removal(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1), row(2)]), new=2)
    before = exported_rows(desk)
    takes(desk, "Claim,Rating,URL\n{Claim},{Rating},{URL}\n".format(**row(1)), unchanged=1)
    same(exported_rows(desk), before)


def with_status(status):
    return sheet([row(1, Status=status), row(2, Status="Published")], [*HEADER, "Status"])


def a_status_withdraws_only_with_an_answer(folder, _):
    desk = desk_with_site(folder)
    takes(desk, with_status("Published"), new=2)
    for force in (), ("--force",), ("--yes",):
        key = only_question(takes(desk, with_status("Retracted"), *force, waiting=1, unchanged=1),
                            "gone")
        same(len(exported_rows(desk)), 2)
    (waits,) = (each for each in desk.json("inbox")["desks"][0]["waiting"]
                if each["kind"] == "import-waits")
    same(waits["cause"], "gone")
    desk.run("import", desk.folder / "checks", f"--answer={key}=withdraw")
    same(exported_column(desk, "claim"), [row(2)["Claim"]])
    same(desk.run("import", desk.folder / "checks", "--quiet") + desk.said, "")
    check("import-waits" not in str(desk.json("inbox")), "the row is still there")

    key = only_question(takes(desk, with_status("Published"), waiting=1, unchanged=1), "restored")
    desk.run("import", desk.folder / "checks", f"--answer={key}=import")
    same(len(exported_rows(desk)), 2)
    desk.run("check", "--complete")


def a_refused_removal_is_not_asked_again(folder, _):
    desk = desk_with_site(folder)
    desk.write("checks.map", "")
    takes(desk, with_status("Published"), *MAP, new=2)
    key = only_question(takes(desk, with_status("Retracted"), *MAP, waiting=1, unchanged=1), "gone")
    words = "import", desk.folder / "checks", "--map", desk.folder / "checks.map"
    desk.run(*words, f"--answer={key}=skip")
    desk.run(*words, "--quiet")
    same(len(exported_rows(desk)), 2)


def a_changed_row_updates_the_report_of_a_partner(folder, _):
    harbor, hill = desk_with_site(folder), desk_with_site(folder, "hill")

    def theirs(rating):
        return sheet([row(1, URL="https://www.hill.example/1", Rating=rating, Desk="Hill")],
                     [*HEADER, "Desk"])

    def sync():
        harbor.run("import", hill.export())
        return [each for each in harbor.json("inbox")["desks"][0]["waiting"]
                if each["kind"] == "reported"]

    takes(hill, theirs("False"), "--own", new=1)
    takes(harbor, theirs("False"), new=1)
    harbor.trust(hill.team)
    takes(hill, theirs("True"), "--own", changed=1)
    same(len(sync()), 1)
    takes(harbor, theirs("True"), changed=1)
    same((exported_column(harbor, "assay-rating"), sync()), (["true"], []))

    takes(hill, theirs("Misleading"), "--own", changed=1)
    (offer,) = sync()
    (step,) = (each for each in offer["steps"] if each["purpose"].startswith("to update"))
    harbor.run(*shlex.split(step["command"])[3:])
    for rating in "True", "Misleading":  # The file is first behind, and then catches up.
        harbor.run("import", harbor.write("checks", theirs(rating)), "--quiet")
        same(exported_column(harbor, "assay-rating"), ["misleading"])


main([stray_quotation_marks_keep_tabbed_rows_apart, a_quoted_cell_of_a_tabbed_file_keeps_its_lines,
      two_mended_claims_of_one_article_replace_their_checks,
      a_removal_needs_an_answer_also_with_force, a_missing_column_or_row_is_no_removal,
      a_status_withdraws_only_with_an_answer, a_refused_removal_is_not_asked_again,
      a_changed_row_updates_the_report_of_a_partner])
