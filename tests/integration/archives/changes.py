# SPDX-License-Identifier: Apache-2.0
"""What a desk changes in its sheet is signed, or it is asked about."""

import shlex

from driver import check, main, same
from integration.archives.importing import (HEADER, answers, desk_with_site, exported_column,
                                            exported_rows, newest, review, row, sheet, takes,
                                            try_import)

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


def damaged_letters_are_no_change(folder, _):
    texts = [("Łukasz Wałęsik closed the café.", "Ida Roth", "The owner did."),
             ("Мэр закрыл школу.", "Олена Ткач", "Школа открыта."),
             ("The fee has doubled.", "Jiří Dvořák", "It rose by a tenth."),
             ("市长关闭了学校。", "Bo Li", "No, he did not.")]
    damages = [lambda text: text.encode("cp1252", "replace").decode("cp1252"),
               *(lambda text, page=page: text.encode().decode(page, "ignore")
                 for page in ("cp1252", "cp1251", "mac-roman"))]
    for name, address in ("bare", ""), ("linked", "https://harbor.example/{}"):
        desk = desk_with_site(folder, name)
        rows = [row(n, Claim=claim, Speaker=speaker, Explanation=why, URL=address.format(n))
                for n, (claim, speaker, why) in enumerate(texts)]
        takes(desk, sheet(rows), "--own", new=4)
        before = exported_rows(desk)
        for damage, force in zip(damages, ([], ["--force"], [], [])):
            report = takes(desk, damage(sheet(rows)), "--own", *force, waiting=4)
            only_question(report, "conflict")
            same(exported_rows(desk), before)
        rows[0]["Claim"] = "Łukasz Wałęsik closed the café?"
        takes(desk, sheet(rows), "--own", changed=1, unchanged=3)


def misread(saved, read):
    return lambda text: text.encode(saved).decode(read, "replace")


def a_change_only_beyond_ascii_waits(folder, _):
    desk = desk_with_site(folder)
    cases = [("Speaker", "José Muñoz", misread("mac-roman", "cp1252")),
             ("Speaker", "Jiří Dvořák", misread("cp1250", "cp1252")),
             ("Speaker", "Lech Wałęsa", misread("utf-8", "cp932")),
             ("Speaker", "Ali Taş", lambda _: "Ali Ta_"),
             ("Speaker", "Lech Wałęsa", lambda _: "Lech Walesa"),
             ("Explanation", "It holds 10⁶ tons.", lambda _: "It holds 106 tons."),
             ("Explanation", "It has 50 μg of lead.", misread("utf-8", "cp1252")),
             ("Explanation", "Школа открыта.", misread("cp1251", "cp1252")),
             ("Explanation", "Школа открыта.", misread("cp1251", "koi8-r")),
             ("Explanation", "Школа открыта.", misread("mac-cyrillic", "cp1251")),
             ("Explanation", "المدرسة مفتوحة", misread("cp1256", "cp1251")),
             ("Explanation", "学校没有关闭。", misread("gbk", "cp1252"))]
    for n, (column, text, damage) in enumerate(cases):
        cells = row(n, **{"Speaker": "Ida Roth", column: text})
        takes(desk, sheet([cells]), new=1)
        damaged = sheet([{**cells, column: damage(text)}])
        report = takes(desk, damaged, waiting=1)
    takes(desk, damaged, *answers(report, "import", "conflict"), changed=1)


def edits_beyond_ascii_are_signed(folder, _):
    desk = desk_with_site(folder)
    edits = [("Мэр закрыл школу.", "Мэр открыл школу."),
             ("Мэр закрыл пять школ.", "Губернатор закрыл пять школ."),
             ("市长关闭了学校。", "省长关闭了学校。"), ("学校没有关闭", "学校没有开放"),
             ("المدرسة مفتوحة اليوم", "المدرسة مغلقة اليوم"), ("Jose said so.", "José said so."),
             ("The mayor’s “plan” — no.", "The mayor's \"plan\" - not."),
             ("It costs €5.", "It costs €6."),
             ("El puerto está cerrado.", "El puerto estuvo cerrado.")]
    for n, (before, after) in enumerate(edits):
        takes(desk, sheet([row(n, Explanation=before)]), new=1)
        takes(desk, sheet([row(n, Explanation=after)]), changed=1)


def damage_in_one_row_puts_others_in_doubt(folder, _):
    desk = desk_with_site(folder)
    rows = [row(1, Speaker="Jiří"), row(2, Speaker="Al", Explanation="Dvořák paid 5.")]
    takes(desk, sheet(rows), new=2)
    rows[1]["Explanation"] = "Dvořák has only paid 6."
    rows += row(3, Speaker="Věra"), row(4, Speaker="Al")
    takes(desk, misread("cp1250", "cp1252")(sheet(rows)), waiting=3, new=1)
    rows = [row(5, Claim="Vl?da padla."), row(6, Claim="Dan? rostou."), row(7)]
    takes(desk, sheet(rows), waiting=2, new=1)


def a_lost_sign_in_a_new_row_waits(folder, _):
    desk = desk_with_site(folder)
    for cells in ({"Claim": "It pays ?500."}, {"Speaker": "Ali Ta?"}, {"Claim": "?ESKO padlo."},
                  {"Speaker": "Ana Brnabi\ufffd"}, {"Claim": "It is gone ðŸ˜± today."}):
        only_question(takes(desk, sheet([row(1, **cells)]), waiting=1), "conflict")
    takes(desk, sheet([row(1, Explanation="Why? See example.org/page?id=3 and watch?v=abc.")]), new=1)


def good_letters_are_not_taken_for_damage(folder, _):
    desk = desk_with_site(folder)
    claims = ["L’école ferme", "Das Loch ist „groß“", "Le «\u00a0café\u00a0» est gratuit",
              "Мэр закрыл школу на Садовой улице вчера."]
    rows = [row(n, Claim=claim, Speaker="Дія") for n, claim in enumerate(claims)]
    takes(desk, sheet(rows), new=4)
    for cells in rows:
        damaged = cells["Claim"].encode().decode("cp1252", "ignore")
        only_question(takes(desk, sheet([{**cells, "Claim": damaged}]), "--force", waiting=1),
                      "conflict")
    rows[3]["Claim"] = "Мэр закрыл школу на Садовой улице?"
    takes(desk, sheet(rows), changed=1, unchanged=3)


def a_damaged_new_row_waits_until_somebody_says_it_is_right(folder, _):
    desk = desk_with_site(folder)
    rows = [row(1), row(2, Claim="??? ?????? ?????."), row(3, Speaker="?ukasz Wa??sik"),
            row(4, Explanation="Le cafÃ© est cher.")]
    for fates in {"new": 1}, {"unchanged": 1}:
        report = takes(desk, sheet(rows), waiting=3, **fates)
    check('answer "conflict" with "import"' in str(report), report)
    takes(desk, sheet(rows), *answers(report, "import", "conflict"), new=3, unchanged=1)
    takes(desk, sheet(rows), unchanged=4)
    rows[2]["Speaker"] = "?ukasz WaÅ‚Ä™sik"
    only_question(takes(desk, sheet(rows), waiting=1, unchanged=3), "conflict")


def printed_question(desk, rows, *words):
    done = try_import(desk, sheet(rows), *words)
    same(done.returncode, 5)
    return " ".join(done.stderr.split())


def the_question_shows_damaged_reasons(folder, _):
    desk = desk_with_site(folder)
    reasons = "It is as it was. " * 20 + "Le cafÃ© est cher."
    asked = printed_question(desk, [row(1, Explanation=reasons)])
    check(reasons in asked and "skip\": no, don't sign this" in asked, asked)

    takes(desk, sheet([row(2, Explanation="Ann Moss pays.")]), new=1)
    desk.run("blackout", newest(desk, "claim"), "--words=Ann Moss")
    for number in 2, 3:
        asked = printed_question(desk, [row(number, Explanation="Ann Moss pays the cafÃ©.")])
        check("Moss" not in asked, asked)


def an_answer_without_its_code_is_named(folder, _):
    desk, rows = desk_with_site(folder), [row(1, Claim="It pays ?500.")]
    hint = 'Your answer "conflict=skip" doesn\'t cover this question.'
    check(hint not in printed_question(desk, rows), "nobody has answered")
    check(hint in printed_question(desk, rows, "--answer=conflict=skip"), "it is ignored in silence")


def a_stray_byte_is_damage_where_it_would_be_signed(folder, _):
    desk = desk_with_site(folder)
    good = row(1, Claim="Do they pay?", Explanation="It’s €5.", Topics="Women’s health",
               Sources="https://port.example/1 (mayor\x92s page)")
    header = list(good)
    claims = ["Łukasz paid.".encode().decode("latin-1"), "The fare is \x8012.", "Babiš\x92s car."]
    damaged = [{**good, **row(2 + n, Claim=claim)} for n, claim in enumerate(claims)]
    report = takes(desk, sheet([good, *damaged], header), new=1, waiting=3)
    check("The fare is \ufffd12." in str(report), report)
    for name in "Topics", "Explanation":
        misread = {**good, name: good[name].encode("cp1252").decode("latin-1")}
        report = takes(desk, sheet([misread], header), waiting=1)
    takes(desk, sheet([misread], header), *answers(report, "import", "conflict"), changed=1)
    takes(desk, sheet([{**misread, "Speaker": "The mayor"}], header), changed=1)


def underscores_for_letters_are_damage(folder, _):
    desk = desk_with_site(folder)
    good = [row(1, Claim="Is the ____ in a_b.txt free for @a_b and #c_d?"),
            row(2, Claim="Rząd zamknął szkoły.")]
    takes(desk, sheet(good), new=2)
    for cells in ({"Claim": "NATO _______ ____ _ Riga."}, {"Claim": "__________"},
                  {"Claim": "Vláda zav_ela v_echny _koly."}, {"Speaker": "_ukasz _ak"}):
        takes(desk, sheet([*good, row(3, **cells)]), waiting=1, unchanged=2)
    good[1]["Claim"] = "Rz_d zamkn__ szko_y."
    takes(desk, sheet([*good, row(3, Claim="To jest nowy rz_d.")]), waiting=2, unchanged=1)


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
      two_mended_claims_of_one_article_replace_their_checks,
      a_removal_needs_an_answer, force_removes_an_emptied_speaker,
      a_missing_column_or_row_is_no_removal,
      a_status_withdraws_only_with_an_answer, a_refused_removal_is_not_asked_again,
      a_changed_row_updates_the_report_of_a_partner, short_rows_and_quoted_tabs_are_told_apart,
      a_renamed_file_asks_before_it_moves_or_goes_back, emptied_reasons_go_only_with_an_answer,
      a_renamed_file_asks_before_it_adds_a_speaker, force_brings_back_no_blacked_out_words,
      a_change_only_beyond_ascii_waits, edits_beyond_ascii_are_signed,
      damage_in_one_row_puts_others_in_doubt, a_lost_sign_in_a_new_row_waits,
      reasons_that_dont_fit_their_cell_are_no_change,
      damaged_letters_are_no_change, good_letters_are_not_taken_for_damage,
      a_damaged_new_row_waits_until_somebody_says_it_is_right,
      the_question_shows_damaged_reasons, an_answer_without_its_code_is_named,
      a_stray_byte_is_damage_where_it_would_be_signed, underscores_for_letters_are_damage,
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
