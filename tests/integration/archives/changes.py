# SPDX-License-Identifier: Apache-2.0
"""What a desk changes in its sheet is signed, or it is asked about."""

import shlex

from driver import check, main, same
from integration.archives.importing import (HEADER, answers, desk_with_site, exported_column,
                                            exported_rows, newest, only_question, review, row,
                                            sheet, takes, try_import)

MAP = "--map", "checks.map"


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


def short_rows_and_quoted_tabs_are_told_apart(folder, _):
    desk, head = desk_with_site(folder), "Claim\tRating\tRationale\tSpeaker\n"
    takes(desk, head + 'Trams are back.\tFalse\t"Never, he said.\nIt is thin.\tTrue\tIt is 12"\n',
          "--own", name="a.tsv", new=2)
    table = "Year\tFare\tZone\n2019\t3\tA"
    takes(desk, head + f'Fares fell.\tFalse\t"{table}"\tLind\n', "--own", name="b.tsv", new=1)
    check(table in exported_column(desk, "rationale"), exported_rows(desk))
    takes(desk, 'URL\tClaim\tRating\nhttps://harbor.example/5\t"The fee\ndoubled."\tFalse\n',
          name="c.tsv", new=1)
    takes(desk, head + '"Oars are free.\tFalse\tNo.\tAl\t\nA nail is 2"\tTrue\tYes.\tBo\t\n',
          "--own", name="d.tsv", new=2)


def two_mended_claims_of_one_article_replace_their_checks(folder, _):
    desk, url = desk_with_site(folder), "https://harbor.example/debate"
    takes(desk, sheet([row(1, Claim="The harbour brigde is closed for a year.", URL=url),
                       row(2, Claim="Officials took brides from shipowners.", URL=url)]), new=2)
    claims = "The harbour bridge is closed for a year.", "Officials took bribes from shipowners."
    mended = sheet([row(2, Claim=claims[1], URL=url), row(1, Claim=claims[0], URL=url)])
    takes(desk, mended, changed=2)
    same(ratings(desk), [(claim, "false") for claim in sorted(claims)])
    takes(desk, mended, unchanged=2)


def a_removal_needs_an_answer(folder, _):
    for emptied, force in ("Speaker", []), ("Sources", ["--force"]):
        column = emptied.lower()
        desk = desk_with_site(folder, column)
        takes(desk, sheet([row(1), row(2)]), "--own", new=2)
        before = exported_column(desk, column)
        less = sheet([row(1, **{emptied: ""}), row(2)])
        key = only_question(takes(desk, less, "--own", *force, waiting=1, unchanged=1), "removed")
        same(exported_column(desk, column), before)
        takes(desk, less, "--own", f"--answer={key}=import", changed=1, unchanged=1)
        same(exported_column(desk, column).count(""), 1)
        takes(desk, less, "--own", unchanged=2)


def force_removes_an_emptied_speaker(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    takes(desk, sheet([row(1, Speaker="")]), "--force", changed=1)
    same(exported_column(desk, "speaker"), [""])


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
    for force in (), ("--force",):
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


def an_approval_names_a_row_that_is_retracted(folder, _):
    desk = desk_with_site(folder)
    desk.add_member("ben", "checker", "--signoffs", 1, by="ann")
    proposed = takes(desk, with_status("Published"), "--as=ben", new=2)["import"]
    takes(desk, with_status("Retracted"), "--as=ben", waiting=1, unchanged=1)
    desk.run("endorse", proposed, "--as=ann")
    same(" ".join(desk.said.split()).count("has withdrawn that check"), 1)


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
        same(harbor.run("import", harbor.write("checks", theirs(rating)), "--quiet")
             + harbor.said, "")
        same(exported_column(harbor, "assay-rating"), ["misleading"])


def a_renamed_file_asks_before_it_moves_or_goes_back(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), name="week0", new=1)
    takes(desk, sheet([row(1, Rating="True")]), name="week1", changed=1)
    only_question(takes(desk, sheet([row(1)]), name="week0", waiting=1), "conflict")
    for name, doubt, cells in (("week2", "conflict", row(1)),
                               ("week3", "moved", row(1, URL="https://harbor.example/new"))):
        key = only_question(takes(desk, sheet([cells]), name=name, waiting=1), doubt)
        takes(desk, sheet([cells]), f"--answer={key}=import", name=name, changed=1)
        same([(each["assay-rating"], each["url"]) for each in exported_rows(desk)],
             [("false", cells["URL"])])


def emptied_reasons_go_only_with_an_answer(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    for rating in "True", "Mostly false", "False":
        text = sheet([row(1, Rating=rating, Explanation="")])
        key = only_question(takes(desk, text, waiting=1), "conflict")
        same(exported_column(desk, "rationale"), [row(1)["Explanation"]])
    takes(desk, text, f"--answer={key}=import", changed=1)
    check(row(1)["Explanation"] not in str(exported_rows(desk)), "the reasons are still there")
    takes(desk, text, unchanged=1)


def a_renamed_file_asks_before_it_adds_a_speaker(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1, Speaker="")]), new=1)
    key = only_question(takes(desk, sheet([row(1)]), name="copy", waiting=1), "conflict")
    takes(desk, sheet([row(1)]), f"--answer={key}=import", name="copy", changed=1)
    same(exported_column(desk, "speaker"), [row(1)["Speaker"]])


def force_brings_back_no_blacked_out_words(folder, _):
    desk = desk_with_site(folder)
    text = sheet([row(1, Explanation="Ann Moss pays.")])
    takes(desk, text, new=1)
    desk.run("blackout", newest(desk, "claim"), "--words=Ann Moss")
    takes(desk, text, "--force", unchanged=1)
    takes(desk, sheet([row(1, Explanation="Ann Moss has paid.")]), "--force", waiting=1)
    desk.run("retract", newest(desk, "verdict"), "--reason=We erred.")
    takes(desk, text, "--force", waiting=1)
    check("Moss" not in str(exported_rows(desk)), "the name is back")


def a_conflict_shows_no_erased_words(folder, _):
    desk, old = desk_with_site(folder), row(1, Explanation="Ann Moss pays.")
    takes(desk, sheet([old]), new=1)
    first = newest(desk, "verdict")
    takes(desk, sheet([row(1, Rating="True")]), changed=1)
    desk.run("retract", first, "--reason=Private.", "--erase")
    for name, cells in ("copy", old), ("checks", {**old, "Speaker": "Al"}):
        done = try_import(desk, sheet([cells]), "--json", name=name)
        check("Moss" not in done.stdout + done.stderr + str(exported_rows(desk)), done)


def reasons_that_dont_fit_their_cell_are_no_change(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    only_question(takes(desk, sheet([row(1, Explanation="#" * 40)]), waiting=1), "conflict")


def a_partial_file_asks_before_it_ends_the_reasons(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    partial = "Claim,Rating,URL\n{Claim},True,{URL}\n".format(**row(1))
    key = only_question(takes(desk, partial, waiting=1), "conflict")
    same(exported_column(desk, "rationale"), [row(1)["Explanation"]])
    takes(desk, partial, f"--answer={key}=import", changed=1)
    same(exported_column(desk, "assay-rating"), ["true"])


def a_renamed_file_asks_about_what_it_has_lost(folder, _):
    header = [*HEADER, "Appearances"]
    first = row(1, Appearances="https://social.example/1\nhttps://forum.example/1")
    for number, (column, cell) in enumerate((
            ("Speaker", ""), ("Appearances", "https://social.example/1"),
            ("Appearances", "https://social.example/1\nhttps://forum.example/2"))):
        desk = desk_with_site(folder, f"desk{number}")
        takes(desk, sheet([first], header), "--own", new=1)
        later = sheet([{**first, column: cell}], header)
        report = takes(desk, later, "--own", name="copy", waiting=1)
        yes = answers(report, "import", "removed", *["conflict"] * cell.endswith("2"))
        takes(desk, later, "--own", *yes, name="copy", changed=1)
        same(exported_column(desk, column.lower())[0].split(), cell.split())
        takes(desk, later, "--own", name="copy", unchanged=1)


def an_import_that_an_editor_has_rejected_needs_an_answer(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    desk.add_member("ben", "checker", "--signoffs", 1, by="ann")
    rows = [row(1, Rating="True"), row(2)]
    rejected = takes(desk, sheet(rows), "--as=ben", changed=1, new=1)["import"]
    desk.run("retract", rejected, "--reason=Not ready.", "--as=ann")
    text, cron = sheet([*rows, row(3)]), ("--as=ann", "--publish", *MAP)
    key = only_question(takes(desk, text, *cron, waiting=2, new=1), "undone")
    takes(desk, text, *cron, f"--answer={key}=skip", skipped=2, unchanged=1)
    same(desk.run("import", desk.folder / "checks", *cron, "--quiet", cwd=desk.folder)
         + desk.said, "")
    takes(desk, text, *cron, f"--answer={key}=import", changed=1, new=1, unchanged=1)


def a_loss_under_a_new_name_outlasts_the_rest_of_its_row(folder, _):
    header = [*HEADER, "Appearances"]
    first = row(1, Appearances="https://social.example/1\nhttps://forum.example/1")
    for column, cell in (("Appearances", "https://forum.example/1"),
                         ("Sources", "https://port.example/new")):
        desk = desk_with_site(folder, column.lower())
        takes(desk, sheet([first], header), "--own", new=1)
        path = desk.write("copy", sheet([{**first, column: cell, "Rating": "True"}], header))
        for _ in range(2):
            key = only_question(desk.json("import", path, "--own", "--yes", code=5), "removed")
        desk.run("import", path, "--own", f"--answer={key}=skip")
        (cells,) = exported_rows(desk)
        same(cells["assay-rating"], "true")
        check(set(first[column].split()) <= set(cells[column.lower()].split()), cells)
        desk.run("import", path, "--own", f"--answer={key}=import")
        same(exported_column(desk, column.lower()), [cell])


def a_file_with_only_titles_keeps_the_reasons(folder, _):
    desk, head = desk_with_site(folder), ["Claim", "Rating", "URL", "Title"]
    takes(desk, sheet([row(1, Title="No, it costs")], [*HEADER, "Title"]), new=1)

    def partial(rating):
        return sheet([dict(zip(head, (row(1)["Claim"], rating, row(1)["URL"], "No, it costs")))],
                     head)
    takes(desk, partial("Mostly false"), changed=1)
    same(exported_column(desk, "rationale"), [row(1)["Explanation"]])
    only_question(takes(desk, partial("True"), waiting=1), "conflict")


def force_removes_no_speaker_for_a_file_without_the_column(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1), row(2)]), new=2)
    desk.run("import", desk.write("a.csv", sheet([row(1)])),
             desk.write("b.csv", "Claim,Rating,URL\n{Claim},{Rating},{URL}\n".format(**row(2))),
             "--force", "--yes")
    same(exported_column(desk, "speaker"), [row(1)["Speaker"]] * 2)


def waiting_causes(desk):
    return sorted(each["cause"] for each in desk.json("inbox", "--as=ann")["desks"][0]["waiting"]
                  if each["kind"] == "import-waits")


def a_rejection_outlasts_small_changes_on_both_sides(folder, _):
    desk, theirs = desk_with_site(folder), row(3, URL="https://hill.example/3")
    takes(desk, sheet([row(1)]), new=1)
    claim = newest(desk, "claim")
    desk.add_member("ben", "checker", "--signoffs", 1, by="ann")
    rows = [row(1, Explanation="A draft."), row(2), theirs]
    rejected = takes(desk, sheet(rows), "--as=ben", changed=1, new=2)["import"]
    desk.run("retract", rejected, "--reason=Not ready.", "--as=ann")
    desk.run("edit", claim, "--topic=ferries", "--publish", "--as=ann")
    rows[1] = row(2, Claim="Ferry 2 is free of charges.", Rating="Mostly false")
    only_question(takes(desk, sheet(rows), "--as=ann", "--publish", waiting=3), "undone")
    same(waiting_causes(desk), ["question"] * 3)


def what_only_an_editor_may_sign_holds_up_nothing(folder, _):
    desk, theirs = desk_with_site(folder), row(3, URL="https://hill.example/3")
    takes(desk, sheet([row(1), theirs]), new=2)
    desk.add_member("ben", "checker", "--signoffs", 1, by="ann")
    text = sheet([row(1, Sources=""), row(2), {**theirs, "Rating": "True"}])
    as_ben = ("--as=ben", "--refused", desk.write("refused.csv", ""))
    plan = desk.json("import", desk.write("checks", text), "--dry-run", *as_ben, code=3)
    answer = f"--answer={only_question(plan, 'removed')}=import"
    takes(desk, text, *as_ben, answer, new=1, refused=2)
    same(waiting_causes(desk), ["question", "removed"])
    takes(desk, text, "--as=ann", "--publish", answer, changed=2, unchanged=1)
    same(waiting_causes(desk), [])


def a_takedown_holds_up_no_other_claim_of_the_article(folder, _):
    desk, url = desk_with_site(folder), "https://harbor.example/debate"
    takes(desk, sheet([row(1, URL=url)]), new=1)
    desk.run("takedown", newest(desk, "claim"))
    takes(desk, sheet([row(2, URL=url, Claim="The town closed 12 schools.")]), name="b", waiting=1)
    desk.run("takedown", newest(desk, "claim"), "--undo")
    down = newest(desk, "claim")
    rows = [row(1, URL=url), row(2, URL=url, Claim="The town closed 12 schools.")]
    takes(desk, sheet(rows), unchanged=1, new=1)
    desk.run("takedown", down)
    rows[1]["Claim"] = "The town closed 14 schools."
    takes(desk, sheet(rows), unchanged=1, changed=1)


def a_removed_check_is_known_by_the_rest_of_its_row(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    desk.run("retract", newest(desk, "claim"), "--all", "--erase", "--reason=Private.")
    moved = row(1, Claim="Zebrafinch rides for nothing.", URL="https://harbor.example/new")
    report = takes(desk, sheet([moved, row(2)]), waiting=1, new=1)
    only_question(report, "resembles")
    check("Zebrafinch" not in str(report), report)
    desk.run("retract", newest(desk, "verdict"), "--reason=We erred.")
    again = sheet([row(2, Rating="True", URL="https://harbor.example/again")])
    only_question(takes(desk, again, name="other", waiting=1), "resembles")
    takes(desk, again, kept_out=1)


def a_blacked_out_link_is_no_removal(folder, _):
    desk = desk_with_site(folder)
    for links in "", "\nhttps://forum.example/7":
        text = sheet([row(len(links), Appearances="https://social.example/ann-moss/1" + links)],
                     [*HEADER, "Appearances"])
        takes(desk, text, "--force", new=1)
        desk.run("blackout", newest(desk, "claim"), "--words=Ann Moss")
        takes(desk, text, unchanged=1)


def a_report_and_a_verdict_part_when_their_rows_do(folder, _):
    desk, theirs = desk_with_site(folder), row(1, URL="https://hill.example/1")
    takes(desk, sheet([theirs]), name="hill", new=1)
    takes(desk, sheet([row(1)]), new=1)
    takes(desk, sheet([row(1, Speaker="Bob Stone")]), changed=1)
    same({cells["url"]: cells["speaker"] for cells in exported_rows(desk)},
         {row(1)["URL"]: "Bob Stone", theirs["URL"]: ""})
    takes(desk, desk.run("export", "--csv"), name="export", unchanged=2)
    takes(desk, sheet([theirs]), name="hill", changed=1)
    takes(desk, sheet([theirs]), name="hill", unchanged=1)
    same(sorted(exported_column(desk, "speaker")), ["Bob Stone", "Zoë Marsh"])

    theirs = row(2, URL="https://old-harbor.example/2", Rating="True")
    takes(desk, sheet([theirs]), name="old", new=1)
    takes(desk, sheet([row(2)]), new=1)
    takes(desk, sheet([theirs]), "--own", name="old", changed=1)
    takes(desk, sheet([row(2, Explanation="Newer.")]), changed=1)


def each_file_has_its_own_rows_in_the_inbox(folder, _):
    desk = desk_with_site(folder)
    files = [desk.write(f"{number}.csv", sheet([row(number)])) for number in range(2)]
    desk.run("import", *files, "--yes")
    desk.write("1.csv", sheet([row(1, Speaker="")]))
    desk.run("import", *files, "--publish", code=5)
    desk.run("import", files[0])
    (waits,) = desk.json("inbox")["desks"][0]["waiting"]
    same(shlex.split(waits["steps"][1]["command"])[3:], ["import", str(files[1]), "--publish"])


def a_move_with_a_removal_is_signed_once(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1)]), new=1)
    desk.add_member("ben", "checker", "--signoffs", 1, by="ann")
    text = sheet([row(1, Speaker="", URL="https://harbor.example/new")])
    plan = desk.json("import", desk.write("checks", text), "--dry-run", "--as=ben", code=5)
    takes(desk, text, "--as=ben", f"--answer={only_question(plan, 'removed')}=import", changed=1)
    takes(desk, text, "--as=ben", unchanged=1)


def no_other_file_ends_the_reasons_unasked(folder, _):
    desk, turned = desk_with_site(folder), row(1, Rating="True", Explanation="")
    takes(desk, sheet([row(1)]), new=1)
    titled = "Claim,Rating,URL,Title\n{Claim},True,{URL},".format(**turned)
    for other in titled, titled + "A look at the ferry", sheet([turned]), review(turned):
        only_question(takes(desk, other, name="other", waiting=1), "conflict")
    same(exported_column(desk, "rationale"), [row(1)["Explanation"]])


def a_new_title_and_a_rating_of_the_same_side_keep_the_reasons(folder, _):
    for name in "checks", "copy":
        desk = desk_with_site(folder, f"desk-{name}")
        takes(desk, sheet([row(1, Title="No, it costs")], [*HEADER, "Title"]), "--own", new=1)
        text = "Claim,Rating,URL,Title\n{Claim},Mostly false,{URL},It mostly costs".format(**row(1))
        takes(desk, text, "--own", name=name, changed=1)
        same([(cells["assay-headline"], cells["rationale"]) for cells in exported_rows(desk)],
             [("It mostly costs", row(1)["Explanation"])])
        takes(desk, text, "--own", name=name, unchanged=1)


def a_renamed_sheet_without_reasons_asks_about_a_lost_link(folder, _):
    desk = desk_with_site(folder)
    text = "Claim,Rating,URL,Sources\n{Claim},False,{URL},{Sources}".format(**row(1))
    takes(desk, text + " https://bad.example/", new=1)
    only_question(takes(desk, text, name="copy", waiting=1), "removed")


def rejected(folder, published, proposed):
    """A desk whose editor has taken back a checker's import."""
    desk = desk_with_site(folder)
    takes(desk, sheet(published), "--own", new=len(published))
    desk.add_member("ben", "checker", "--signoffs", 1, by="ann")
    done = desk.json("import", desk.write("checks", sheet(proposed)), "--own", "--as=ben")
    desk.run("retract", done["import"], "--reason=Not ready.", "--as=ann")
    return desk


BY_EDITOR = "--own", "--as=ann", "--publish"


def a_rejection_outlasts_another_file(folder, _):
    draft = [row(1, Explanation="A draft.")]
    desk = rejected(folder, [row(1)], draft)
    links = "Claim,Rating,URL,Sources\n{Claim},False,{URL},https://new.example/".format(**row(1))
    report = takes(desk, links, *BY_EDITOR, name="links", waiting=1)
    words = [f"--answer={each['key']}={'import' if each['doubt'] == 'undone' else 'skip'}"
             for each in report["questions"]]
    answers(report, "skip", "removed", "undone")
    takes(desk, links, *BY_EDITOR, *words, name="links", changed=1)
    answers(takes(desk, sheet(draft), *BY_EDITOR, waiting=1), "skip", "removed", "undone")


def a_rejected_row_without_an_address_is_known_by_its_words(folder, _):
    first, claim = row(1, URL=""), "The mayor took {} from the shipowners."
    desk = rejected(folder, [first], [first, row(2, URL="", Claim=claim.format("brides"))])
    rows = [first, row(2, URL="", Claim=claim.format("bribes")),
            row(3, URL="", Claim="The town closed 12 schools.")]
    only_question(takes(desk, sheet(rows), *BY_EDITOR, unchanged=1, waiting=1, new=1), "undone")


def a_rejection_holds_up_no_other_claim_of_the_article(folder, _):
    second = row(2, URL=row(1)["URL"], Claim="The town closed 12 schools.", Rating="Mostly false")
    desk = rejected(folder, [row(1)], [row(1), second])
    takes(desk, sheet([row(1, Rating="Mostly false")]), *BY_EDITOR, changed=1)


def a_blacked_out_check_follows_its_row_to_a_new_address(folder, _):
    desk, claim = desk_with_site(folder), "Ann Moss rides the ferry for nothing."
    takes(desk, sheet([row(1, Claim=claim)]), new=1)
    desk.run("blackout", newest(desk, "claim"), "--words=Ann Moss")
    moved = row(1, Claim=claim, URL="https://harbor.example/new", Rating="Mostly false")
    report = takes(desk, sheet([moved]), waiting=1)
    check("Moss" not in str(report), report)
    takes(desk, sheet([moved]), f"--answer={only_question(report, 'moved')}=import", changed=1)
    takes(desk, sheet([moved]), unchanged=1)
    same([(cells["url"], cells["assay-rating"], "Moss" in cells["claim"])
          for cells in exported_rows(desk)], [(moved["URL"], "mostly-false", False)])


def offer_to_update(folder, number, change, is_rated=True):
    """A desk whose report a partner has corrected, and the inbox's command for that."""
    harbor, hill = desk_with_site(folder, f"harbor{number}"), desk_with_site(folder, f"h{number}")
    theirs = row(1, URL=f"https://www.h{number}.example/1")
    takes(hill, sheet([theirs]), "--own", new=1)
    if is_rated:
        takes(harbor, sheet([row(1)]), "--own", new=1)
    takes(harbor, sheet([theirs]), name="hill", new=1)
    claim = newest(harbor, "claim")
    harbor.trust(hill.team)
    takes(hill, sheet([theirs | change]), "--own", "--force", changed=1)
    harbor.run("import", hill.export())
    if not is_rated:
        harbor.run("blackout", claim, "--words=Zoë Marsh")
    (offer,) = (each for each in harbor.json("inbox")["desks"][0]["waiting"]
                if each["kind"] == "reported")
    (step,) = (each for each in offer["steps"] if each["purpose"].startswith("to update"))
    return harbor, shlex.split(step["command"])[3:]


def updating_a_report_changes_no_claim_that_we_have_rated_or_blacked_out(folder, _):
    for number, (change, is_rated) in enumerate((
            ({"Speaker": "Bob Stone"}, True), ({"Claim": "Ferry 1 is nearly free."}, True),
            ({"Rating": "Misleading"}, False))):
        harbor, command = offer_to_update(folder, number, change, is_rated)
        before = exported_rows(harbor)
        harbor.refuses("withdraw the report", *command, code=3)
        same(exported_rows(harbor), before)


def updating_a_report_is_no_error_of_ours(folder, _):
    harbor, command = offer_to_update(folder, 1, {"Rating": "Misleading"})
    harbor.run(*command)
    rows = {cells["assay-rating"]: cells for cells in exported_rows(harbor)}
    same([rows["false"]["url"], rows["false"]["assay-notice"], rows["misleading"]["url"]],
         [row(1)["URL"], "new-facts", "https://www.h1.example/1"])


def a_rejected_link_stays_out_when_the_wording_is_put_back(folder, _):
    links = row(1)["Sources"] + " https://draft.example/"
    desk = rejected(folder, [row(1)], [row(1, Claim="Ferry 1 is free of charges.", Sources=links)])
    only_question(takes(desk, sheet([row(1, Sources=links)]), *BY_EDITOR, waiting=1), "undone")


main([no_other_file_ends_the_reasons_unasked, an_approval_names_a_row_that_is_retracted,
      a_new_title_and_a_rating_of_the_same_side_keep_the_reasons,
      a_renamed_sheet_without_reasons_asks_about_a_lost_link, a_rejection_outlasts_another_file,
      a_rejected_row_without_an_address_is_known_by_its_words,
      a_rejection_holds_up_no_other_claim_of_the_article,
      a_blacked_out_check_follows_its_row_to_a_new_address,
      updating_a_report_changes_no_claim_that_we_have_rated_or_blacked_out,
      updating_a_report_is_no_error_of_ours, a_rejected_link_stays_out_when_the_wording_is_put_back,
      stray_quotation_marks_keep_tabbed_rows_apart, a_quoted_cell_of_a_tabbed_file_keeps_its_lines,
      two_mended_claims_of_one_article_replace_their_checks, a_removal_needs_an_answer,
      force_removes_an_emptied_speaker, a_missing_column_or_row_is_no_removal,
      a_status_withdraws_only_with_an_answer, a_refused_removal_is_not_asked_again,
      a_changed_row_updates_the_report_of_a_partner, short_rows_and_quoted_tabs_are_told_apart,
      a_renamed_file_asks_before_it_moves_or_goes_back, emptied_reasons_go_only_with_an_answer,
      a_renamed_file_asks_before_it_adds_a_speaker, force_brings_back_no_blacked_out_words,
      reasons_that_dont_fit_their_cell_are_no_change, a_conflict_shows_no_erased_words,
      a_partial_file_asks_before_it_ends_the_reasons, a_renamed_file_asks_about_what_it_has_lost,
      an_import_that_an_editor_has_rejected_needs_an_answer,
      a_loss_under_a_new_name_outlasts_the_rest_of_its_row,
      a_file_with_only_titles_keeps_the_reasons,
      force_removes_no_speaker_for_a_file_without_the_column,
      a_rejection_outlasts_small_changes_on_both_sides,
      what_only_an_editor_may_sign_holds_up_nothing,
      a_takedown_holds_up_no_other_claim_of_the_article,
      a_removed_check_is_known_by_the_rest_of_its_row, a_blacked_out_link_is_no_removal,
      a_report_and_a_verdict_part_when_their_rows_do, each_file_has_its_own_rows_in_the_inbox,
      a_move_with_a_removal_is_signed_once])
