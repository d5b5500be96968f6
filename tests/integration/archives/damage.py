# SPDX-License-Identifier: Apache-2.0
"""Rows whose letters were damaged on the way wait, and good ones are signed."""

import re

from driver import check, main, same, terminal
from integration.archives.importing import (answers, desk_with_site, exported_column, exported_rows,
                                            newest, only_question, row, save_file, sheet, takes,
                                            try_import)

MAP = "--map", "checks.map"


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
                  {"Speaker": "Ana Brnabi\ufffd"}, {"Claim": "It is gone ðŸ˜± today."},
                  {"Claim": "It is in ?ód?."}):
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
    done = try_import(desk, sheet(rows, list(rows[0])), *words)
    same(done.returncode, 5)
    return " ".join(done.stderr.split())


def the_question_shows_each_damaged_text(folder, _):
    desk = desk_with_site(folder)
    for column, text in (("Explanation", "It is as it was. " * 20 + "Le cafÃ© est cher."),
                         ("Claim", "It is as it was. " * 20 + "Le cafÃ© est cher."),
                         ("Topics", "Women\x92s health"), ("Rating", "False\x85")):
        asked = printed_question(desk, [row(1, **{"Title": "It costs money", column: text})])
        check(re.sub("[\x80-\x9f]", "\ufffd", text) in asked, asked)
        check(asked.count("It costs money") == 1 and "no, don't sign this" in asked, asked)


def a_terminal_cuts_no_damage_off(folder, _):
    desk = desk_with_site(folder)
    for column, words in ("Claim", 50), ("Title", 45), ("Speaker", 15):
        cells = row(1, **{column: "Long " * words + "cafÃ©"})
        path = save_file(desk, sheet([cells], list(cells)))
        code, seen = terminal.run(desk.command("import", path, "--yes"), b"\n", NO_COLOR="1")
        check(code == 5 and "cafÃ©" in seen, seen)


def damage_brings_no_removed_words_back(folder, _):
    def erase(desk):
        first = newest(desk, "verdict")
        takes(desk, sheet([{**good, "Explanation": "Somebody pays."}]), "--own", changed=1)
        desk.run("retract", first, "--reason=Private.", "--erase")

    good = row(1, Claim="Michał Moss pays.", Explanation="Michał Moss saw Łódź.")
    removals = {
        "barred": lambda desk: desk.run("blackout", newest(desk, "claim"), "--words=Michał Moss"),
        "down": lambda desk: desk.run("takedown", newest(desk, "claim"), "--reason=Order."),
        "hidden": lambda desk: desk.run("hide", newest(desk, "claim")),
        "erased": erase}
    for name, remove in removals.items():
        desk = desk_with_site(folder, name)
        takes(desk, sheet([good]), "--own", new=1)
        remove(desk)
        before = exported_rows(desk)
        for damage in ({"Explanation": "Micha? Moss saw ?ód?."}, {"Speaker": "ZoÃ« Marsh"},
                       {"Claim": "MichaÅ‚ Moss pays.", "Explanation": "MichaÅ‚ Moss did."}):
            text = sheet([{**good, **damage}])
            report = takes(desk, text, "--own", "--force", *MAP, waiting=1)
            only_question(report, "blocked")
            done = try_import(desk, text, "--own")
            shown = str(report) + done.stdout + done.stderr + (desk.folder / MAP[1]).read_text()
            check("Moss" not in shown and "UNKNOWN" not in shown, f"{name}: {shown}")
            same(exported_rows(desk), before)


def a_disguised_name_makes_no_new_check(folder, _):
    for name, address in ("bare", ""), ("moved", "https://harbor.example/new"):
        desk = desk_with_site(folder, name)
        good = row(1, Claim="Michał Moss pays the fare.", URL=address and row(1)["URL"])
        takes(desk, sheet([good]), "--own", new=1)
        desk.run("blackout", newest(desk, "claim"), "--words=Michał Moss")
        text = sheet([{**good, "Claim": "Micha? Moss pays the fare.", "URL": address},
                      row(2, Claim="Is the tram back?")])
        report = takes(desk, text, "--own", new=1, waiting=1)
        only_question(report, "resembles")
        check("Moss" not in str(exported_rows(desk)), exported_rows(desk))


def other_words_for_a_name_need_only_an_answer(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1, Explanation="Ann Moss pays the fare.")]), new=1)
    desk.run("blackout", newest(desk, "claim"), "--words=Ann Moss")
    mended = sheet([row(1, Explanation="A man pays the fare.")])
    report = takes(desk, mended, waiting=1)
    check("question marks" not in str(report), report)
    takes(desk, mended, *answers(report, "import", "conflict"), changed=1)
    same(exported_column(desk, "rationale"), ["A man pays the fare."])


def separators_and_unsigned_cells_are_no_damage(folder, _):
    desk = desk_with_site(folder)
    cells = row(1, Sources="https://a.example/1\x1dhttps://b.example/2", Desk="CafÃ© desk")
    takes(desk, sheet([cells], list(cells)), "--own", new=1)
    same(exported_column(desk, "sources"), ["https://a.example/1\nhttps://b.example/2"])


def a_question_shows_the_rows_that_damage_holds_up(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1), row(2)]), new=2)
    moved = sheet([row(1, URL="https://harbor.example/new/1"),
                   row(2, URL="https://harbor.example/new/2", Explanation="Le cafÃ©.")])
    report = takes(desk, moved, name="copy", waiting=2)
    same({each["doubt"]: each["count"] for each in report["questions"]},
         {"moved": 2, "conflict": 1})
    same([each["check"]["earlier_url"] for each in report["questions"][0]["rows"]],
         [row(1)["URL"], row(2)["URL"]])
    takes(desk, moved, *answers(report, "import", "moved", "conflict"), name="copy", changed=2)


def a_damaged_address_is_never_signed(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([row(1, URL="https://harbor.example/1\x9d")]), refused=1)
    takes(desk, sheet([row(1), row(2, Sources="https://port.example/2\x94")]), new=2)
    report = takes(desk, sheet([row(1, Sources="https://port.example/1\x94")]), waiting=1)
    only_question(report, "removed")
    same(sorted(exported_column(desk, "sources")), ["", row(1)["Sources"]])


def an_answer_without_its_code_is_named(folder, _):
    desk, rows = desk_with_site(folder), [row(1, Claim="It pays ?500.")]
    hint = 'Your answer "conflict=skip" doesn\'t cover this question.'
    check(hint not in printed_question(desk, rows), "nobody has answered")
    check(hint in printed_question(desk, rows, "--answer=conflict=skip"), "it is ignored in silence")


def a_stray_byte_is_damage_where_it_would_be_signed(folder, _):
    desk = desk_with_site(folder)
    good = row(1, Claim="Do they\vpay?", Explanation="It’s €5.", Topics="Women’s health",
               Sources="https://port.example/1 (mayor\x92s page)")
    header = list(good)
    claims = ["Łukasz paid.".encode().decode("latin-1"), "The fare is \x8012.", "Babiš\x92s car.",
              "Rz\x1ad pays.", "They don\x19t pay."]
    damaged = [{**good, **row(2 + n, Claim=claim)} for n, claim in enumerate(claims)]
    report = takes(desk, sheet([good, *damaged], header), new=1, waiting=5)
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


main([a_disguised_name_makes_no_new_check, other_words_for_a_name_need_only_an_answer,
      separators_and_unsigned_cells_are_no_damage, a_terminal_cuts_no_damage_off,
      damaged_letters_are_no_change, a_change_only_beyond_ascii_waits,
      edits_beyond_ascii_are_signed, damage_in_one_row_puts_others_in_doubt,
      a_lost_sign_in_a_new_row_waits, good_letters_are_not_taken_for_damage,
      a_damaged_new_row_waits_until_somebody_says_it_is_right, the_question_shows_each_damaged_text,
      damage_brings_no_removed_words_back, a_question_shows_the_rows_that_damage_holds_up,
      a_damaged_address_is_never_signed, an_answer_without_its_code_is_named,
      a_stray_byte_is_damage_where_it_would_be_signed, underscores_for_letters_are_damage])
