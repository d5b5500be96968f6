# SPDX-License-Identifier: Apache-2.0
"""What an import asks before it signs, and what the answers do."""

import json
import os
import re
import shlex
import time

from integration.archives.importing import (HEADER, desk_with_site, exported_column,
                                            exported_rows, rejects, review, row,
                                            save_file, sheet, takes, try_import)
from driver import ASSAY, check, document, main, new_ledger, same, terminal

CLAIMS = ["Tap water holds lead.", "The pier reopened.", "Rents fell by half.",
          "Buses run at night.", "Wolves entered a school."]


def asks(report):
    return {re.sub(" [0-9a-f]{8}$", "", each["key"]): each["count"]
            for each in report["questions"] if each["answer"] is None}


def answer(report, word):
    return f"--answer={report['questions'][0]['key']}={word}"


def a_column_of_yes_and_no_is_no_rating_until_a_person_says_so(folder, _):
    desk = desk_with_site(folder)
    text = "Claim,Paid?\nThe ferry is free.,true\nThe pier is new.,false\n"
    for _ in range(2):
        same(asks(takes(desk, text, "--own", "--map", "map", waiting=2)),
             {"columns": 2})
    done = desk.attempt("import", save_file(desk, sheet([row(1)]), "a.csv"),
                        save_file(desk, text, "b.csv"), "--own", "--yes", "--dry-run")
    check(done.returncode == 5 and "1 new" in done.stdout, done)
    takes(desk, text, "--map", "map", "--column", "rating=Paid?", new=2)


def headlines_wait_and_claims_do_not(folder, _):
    desk = desk_with_site(folder)
    header = [*HEADER, "Title"]
    same_twice = [row(n, Claim=text, Title=text) for n, text in enumerate([
        "Dieses Foto ist nicht aus Bremen", "Ein Archivbild", "這不是真的"])]
    takes(desk, sheet(same_twice, header), waiting=3)
    takes(desk, sheet(same_twice, header), "--answer=headlines=skip", skipped=3)
    takes(desk, sheet([row(1, Claim="Fact check: the mayor did resign"),
                       row(2, Claim="This video does not show the flood"),
                       row(3, Claim="Masks do not work"),
                       row(4, Claim="No, we never raised taxes"),
                       row(5, Claim="The media does not show this photo"),
                       row(30), row(31)]), waiting=2, new=5)
    takes(desk, sheet(row(n, Claim=text) for n, text in enumerate([
        "Fact check: boats don't fly", "No flood came", "Fake letter circulates",
        "Mayor did not resign", "Old photo shared"], 20)), name="e", waiting=5)
    doubted = [row(7, Claim="Hoax: that was the mayor's word")]
    yes = answer(takes(desk, sheet(doubted), name="d", waiting=1), "import")
    takes(desk, sheet(doubted), yes, name="d", new=1)
    doubted.append(row(8, Claim="Fact check: no flood"))
    takes(desk, sheet(doubted), yes, name="d", unchanged=1, waiting=1)
    rumours = [row(n, Claim=text, Title=text) for n, text in
               enumerate(["Masks do not help", *CLAIMS], 40)]
    takes(desk, sheet(rumours, header), name="b", waiting=6)
    takes(desk, "Headline,Rating\nThe mayor did not resign,False\n", "--own",
          "--column", "claim=Headline", name="c", waiting=1)


def one_row_shows_whether_its_claim_is_a_headline(folder, _):
    desk = desk_with_site(folder)
    claim = "The flood picture was made by an artist"
    slug = "https://harbor.example/2024/" + claim.lower().replace(" ", "-")
    abridged = slug.replace("the-", "desk-the-").replace("-an-", "-")
    labelled = "https://harbor.example/looked-boats"
    for fate, cells in [
        ("waiting", {"Title": f"Fact check: {claim.upper()} | Harbor"}),
        ("waiting", {"Claim": f"{claim} in Oslo", "Title": f"{claim} ..."}),
        ("waiting", {"URL": f"{slug}-17.html"}),
        ("waiting", {"URL": abridged, "Speaker": ""}),
        ("waiting", {"Claim": "#Looked: Boats float", "URL": labelled, "Speaker": ""}),
        ("waiting", {"Claim": "जांच: नावें तैरती हैं", "Speaker": "",
                     "URL": labelled.replace("looked", "fact-check")}),
        ("new", {"Claim": "Mayor: Boats fly", "URL": labelled, "Speaker": ""}),
        ("new", {"URL": abridged}),
        ("new", {"URL": abridged.replace("desk", "false"), "Speaker": ""}),
        ("new", {"URL": abridged.replace("desk", "no"), "Speaker": ""}),
        ("waiting", {"Claim": "It is false that boats fly."}),
        ("waiting", {"Claim": "(Satire) Boats fly."}),
        ("waiting", {"Claim": "The mayor did not resign", "Speaker": "Many users"}),
        ("waiting", {"Claim": "The mayor did not resign.",
                     "Title": "Mayor did not resign on Monday"}),
        ("new", {"Title": claim, "Rating": "True"}),
        ("waiting", {"Claim": "The mayor sends a gift to Lee, who is in jail.", "Rating": "True",
                     "Title": "The mayor did not send a gift to Lee"}),
        ("new", {"Title": f"{claim}?"}),
        ("new", {"Title": f"Posts wrongly say {claim}"}),
        ("new", {"URL": slug.replace("was", "was-not")}),
        ("new", {"Claim": "Masks do not work", "Speaker": "",
                 "Title": "It is false that masks do not work"}),
        ("new", {"Claim": "Tubarão visto no porto", "Speaker": ""}),
    ]:
        takes(desk, sheet([row(1, **{"Claim": claim, "Title": "", **cells})],
                          [*HEADER, "Title"]), "--dry-run", **{fate: 1})
    takes(desk, f'<!doctype html><h1>Harbor</h1><h1><a>{claim}</a></h1><script type='
          f'"application/ld+json">{json.dumps(review(row(1, Claim=claim)))}</script>',
          waiting=1)


def a_rating_is_not_taken_from_its_first_word(folder, _):
    desk = desk_with_site(folder)
    likely = {"Verified: fake": "false", "True: the photo. False: the date": "mixed",
              "False - updated to True": "false", "Confirmed: it is a deepfake.": "true",
              "Correct. But the figure is from 2010.": "true"}
    rows = [row(n, Rating=word) for n, word in enumerate(likely)]
    for _ in range(2):
        report = takes(desk, sheet(rows), "--map=map", waiting=5)
    asked = report["questions"][0]["rows"]
    same({each["check"]["word"]: each["check"]["rating"] for each in asked}, likely)
    takes(desk, sheet([*rows, row(8, Rating="False. That is not true.")]), "--map=map",
          f"--answer={asked[0]['key']}=import", "--word=true=False - updated to True",
          new=3, waiting=3)
    takes(desk, sheet([row(9, Rating="Verified: fake", URL="https://hill.example/")]), new=1)
    same(exported_column(desk, "assay-rating"), ["false", "true", "false", ""])


def sharing_a_host_makes_no_check_ours(folder, _):
    desk = desk_with_site(folder)
    for site, url, fate in [
        ("blogs.example/harbor", "blogs.example/harbor/1", "new"),
        ("blogs.example/harbor", "blogs.example/hill/1", "waiting"),
        ("facebook.com", "facebook.com/hill/1", "waiting"),
        ("facebook.com/profile.php?id=1", "facebook.com/profile.php?id=2", "waiting"),
    ]:
        takes(desk, sheet([row(1, URL=f"https://{url}")]), "--dry-run",
              f"--own-site=https://{site}", **{fate: 1})


def a_released_map_vouches_for_no_title(folder, _):
    desk = desk_with_site(folder)
    text = "Title,Rating\nBoats fly,False\nThe mayor did not resign,False\n"
    for _ in range(2):
        takes(desk, text, "--own", "--column=claim=Title", "--map=new", waiting=2)
    save_file(desk, "# assay-map/2\nown = yes\ncolumn Title = claim\n", "map")
    done = try_import(desk, text, "--map=map", "--quiet")
    check(done.returncode == 5 and "Boats fly" in done.stderr, done)
    same(exported_column(desk, "claim"), [])


def hoaxes(count):
    return sheet(row(n, Claim=f"Hoax: {text}") for n, text in enumerate(CLAIMS[:count]))


def most_rows_put_the_rest_in_doubt(folder, _):
    desk = desk_with_site(folder)
    rows = [row(n, Claim=f"Hoax: {text}") for n, text in enumerate(CLAIMS[:3])]
    rows += [row(7, Claim="Photo of ferry fire was made with AI"), row(8, Rating="True"), row(9)]
    takes(desk, sheet(rows), "--dry-run", waiting=5, new=1)
    takes(desk, sheet([*rows, row(10)]), waiting=3, new=4)


def the_hint_takes_an_import_back(folder, _):
    desk = desk_with_site(folder)
    said = try_import(desk, sheet([row(1)])).stdout
    # Scripts take the id from the end. On a terminal, an editor asks for the reason.
    desk.run(*shlex.split(re.search(r"assay (retract \w+)$", said)[1]), "--reason", "A mistake.")
    same(exported_rows(desk), [])


def answers_stay_with_their_rows(folder, _):
    desk = desk_with_site(folder)
    first = takes(desk, hoaxes(3), "--map=map", waiting=3)
    keys = [each["key"] for each in first["questions"][0]["rows"]]
    with open(f"{folder}/map", encoding="utf-8") as file:
        lines = file.read().splitlines()
    check(lines[lines.index(f"answer {keys[1]} = ?") - 1].startswith(
        f'# False: "Hoax: {CLAIMS[1]}"'), lines)
    later = takes(desk, hoaxes(4), "--map=map", f"--answer={keys[1]}=import",
                  answer(first, "skip"), new=1, skipped=2, waiting=1)
    same(asks(later), {"headlines": 1})
    with open(f"{folder}/map", encoding="utf-8") as file:
        same(re.findall(r"answer (.*) = \?", file.read()), [later["questions"][0]["key"]])
    takes(desk, hoaxes(5), "--map=map", answer(later, "import"), new=1, unchanged=1,
          skipped=2, waiting=1)
    takes(desk, hoaxes(5), "--map=map", "--answer=headlines always=import", new=1,
          unchanged=2, skipped=2)
    takes(desk, hoaxes(5), "--map=map", answer(first, "import"), new=2, unchanged=3)
    rejects(desk, "always", hoaxes(5), "--answer=changes always=import", code=2)


def a_skip_holds_when_the_file_no_longer_raises_the_doubt(folder, _):
    desk = desk_with_site(folder)
    denials = [row(n, Claim=f"Dam {n} did not burst.") for n in range(5)]
    abroad = [row(n, URL=f"https://desk{n}.example/1") for n in range(3)]
    for rows in denials, abroad:
        first = takes(desk, sheet(rows), "--own", "--map=map", waiting=len(rows))
        key = first["questions"][0]["rows"][0]["key"]
        takes(desk, sheet(rows[:1]), "--own", f"--answer={key}=skip", skipped=1)
        takes(desk, sheet(rows[:2]), "--map=map", answer(first, "skip"), skipped=2)


def a_question_shows_the_skipped_drafts_that_it_covers(folder, _):
    desk = desk_with_site(folder)
    text = "Claim,Rating,Status\nHoax: boats fly,False,Published\nHoax: rents fell,False,Draft\n"
    words = ["--own", "--answer=status Draft=skip"]
    rows = takes(desk, text, *words, waiting=1, skipped=1)["questions"][0]["rows"]
    same([each["check"]["claim"] for each in rows], ["Hoax: boats fly", "Hoax: rents fell"])
    takes(desk, text, *words, f"--answer={rows[0]['key']}=import", new=1, skipped=1)


def a_plan_lists_many_open_rows_in_portions(folder, _):
    desk = desk_with_site(folder)
    text = "Claim,Rating\n" + "".join(f"Hoax: {n} boats,False\n" for n in range(2002))
    first = takes(desk, text, "--own", waiting=2002)["questions"][0]
    same((len(first["rows"]), first["omitted_rows"]), (2000, 2))
    codes = " ".join(each["key"].split()[1] for each in first["rows"])
    save_file(desk, f"rows headlines seen = {codes}\nanswer headlines seen = skip\n", "map")
    report = takes(desk, text, "--own", "--map=map", skipped=2000, waiting=2)
    same([each["answer"] for each in report["questions"][0]["rows"]], [None, None])


def only_always_covers_rows_in_silence(folder, _):
    desk = desk_with_site(folder)
    done = try_import(desk, hoaxes(5), "--quiet", "--answer=headlines=skip")
    check(done.returncode == 0 and all(text in done.stderr for text in CLAIMS), done)
    done = try_import(desk, hoaxes(5), "--quiet", "--answer=headlines always=skip")
    same((done.returncode, done.stderr), (0, ""))


def a_person_at_the_terminal_answers_by_number(folder, _):
    desk = desk_with_site(folder)
    words = [ASSAY, "--ledger", f"{folder}/harbor", "import",
             save_file(desk, hoaxes(4)), "--map", f"{folder}/map"]
    code, seen = terminal.run(words, b"import\nskip 2-5\nskip 1, 3-4\nimport\n")
    check(code == 0 and "numbers 1 to 4" in seen and "row 3" not in seen.split("Type")[1], seen)
    same(exported_column(desk, "claim"), [f"Hoax: {CLAIMS[1]}"])
    takes(desk, hoaxes(5), "--map=map", unchanged=1, skipped=3, waiting=1)
    same(terminal.run(words, b"skip always\n")[0], 0)
    takes(desk, sheet([row(9, Claim="Hoax: boats fly")]), "--map=map", skipped=1)


def checkers_are_not_named_as_speakers(folder, _):
    desk = desk_with_site(folder)
    bylined = sheet([row(1, Page="https://harbor.example/staff/zoe-marsh/")],
                    [*HEADER, "Author URL"])
    takes(desk, bylined, waiting=1)
    takes(desk, sheet([row(1, Speaker="By Ann Lee")]), waiting=1)
    rejects(desk, "Use one of: import drop skip", bylined, "--answer=speakers=no", code=2)
    rejects(desk, "no question", bylined, "--answer=spekers=drop", code=2)
    rows = [row(n) for n in range(6)]
    vague = sheet(rows, [name.replace("Speaker", "Who") for name in HEADER])
    takes(desk, vague.replace("Who", "itemReviewed.author.name"), waiting=6)
    report = takes(desk, vague, waiting=6)
    done = desk.attempt("import", save_file(desk, sheet([row(9)]), "a.csv"),
                        save_file(desk, vague, "b.csv"), "--dry-run")
    check("look like those of the checkers" in " ".join(done.stderr.split()), done)
    same(report["speakers"], [{"name": "Zoë Marsh", "count": 6}])
    takes(desk, vague, "--answer", "speakers=drop", new=6)
    same(set(exported_column(desk, "speaker")), {""})
    takes(desk, sheet(rows), changed=6)
    takes(desk, sheet(rows[:1]), "--column", "skip=Speaker", unchanged=1)
    takes(desk, sheet(rows[:1]), "--column", "skip=Speaker", "--force", changed=1)
    takes(desk, review(row(9), author={"name": "Zoë Marsh"},
                       publisher={"name": "Harbor"}), name="markup", new=1)
    same(exported_column(desk, "speaker").count(""), 2)


def other_desks_checks_do_not_become_ours(folder, _):
    desk = desk_with_site(folder)
    rows = [row(1, URL="https://hill.example/1", By="Hill"),
            row(2, URL="https://vale.example/2", By="Vale"), row(3, By="Ann")]
    text = sheet(rows, [*HEADER, "Author"])
    same(asks(takes(desk, text, "--own", new=1, waiting=2)), {"sites": 2})
    report = takes(desk, text, "--own", "--answer=sites=evidence", new=2,
                   unchanged=1)
    same(report["verdicts"], 0)
    takes(desk, "Claim,Rating,Desk\nA.,False,harbor\nB.,False,Hill\n", "--own",
          name="named", new=1, waiting=1)
    moved = [row(4, URL="https://old.example/4"), row(5)]
    takes(desk, sheet(moved), "--own", name="moved", new=2)
    desk.run("team", "profile", "--url", "https://facebook.com/harbor")
    posts = [row(n, URL=f"https://facebook.com/{page}/{n}")
             for n, page in [(6, "harbor"), (7, "harbormaster")]]
    takes(desk, sheet(posts), name="posts", new=1, waiting=1)


def an_archive_is_never_the_desk(folder, _):
    desk = desk_with_site(folder)
    desks = {
        "web.archive.org/web/20240301120000/https://www.a.example/1": "a.example",
        "web.archive.org/web/20240301120000id_/b.example:80/1": "b.example",
        "archive.ph/2024.03.01-120000/https:/c.example/1": "c.example",
        "webcitation.org/query?url=https%3A%2F%2Fd.example%2F1": "d.example",
        "archive.is/2024/https://web.archive.org/web/2/http://e.example": "e.example",
        "f.example/2024/https://other.example/": "f.example",
        "archive.ph/Ab3": "an unnamed desk",
        "archive.org/download/checks/ferry.pdf": "an unnamed desk"}
    rows = [row(n, URL=f"https://{url}") for n, url in enumerate(desks)]
    same(asks(takes(desk, sheet(rows[:3]), "--own", waiting=3)), {"sites": 3})
    same(len(takes(desk, sheet(rows), new=8)["remarks"]), 2)
    same([out["desk"] for out in exported_rows(desk)], list(desks.values()))
    takes(desk, sheet([dict(rows[0], Desk="web.archive.org"),
                       dict(rows[6], Desk="Hill Desk")], [*HEADER, "Desk"]),
          unchanged=1, changed=1)


def unfinished_rows_wait_each_for_its_status(folder, _):
    desk = desk_with_site(folder)
    states = ["Published", "Draft", "With legal", "", "Idea", "Draft"]
    rows = [row(n, Status=state) for n, state in enumerate(states)]
    text = sheet(rows, [*HEADER, "Status"])
    same(asks(takes(desk, text, new=1, waiting=5)),
         {"status Draft": 2, "status With legal": 1, "status (empty)": 1,
          "status Idea": 1})
    takes(desk, text, "--answer=status draft=skip", "--map", "map", unchanged=1,
          skipped=2, waiting=3)
    rows[1]["Status"] = "Published"
    takes(desk, sheet(rows, [*HEADER, "Status"]), "--map", "map", new=1,
          unchanged=1, skipped=1, waiting=3)
    same(asks(takes(desk, sheet([row(7, Rating="False?"),
                                 row(8, Date=f"{time.gmtime().tm_year + 2}-01-01")]),
                    waiting=2)),
         {"status False?": 1, "future": 1})


def drafts_are_known_in_other_forms(folder, _):
    desk = desk_with_site(folder)
    for name, cells, wanted in [
        ("Status", ["Hotovo", "Koncept"], {"status Hotovo": 1, "status Koncept": 1}),
        ("Approved", ["yes", "no"], {"status Approved: no": 1}),
        ("Draft", ["", "TRUE"], {"status Draft: TRUE": 1}),
        ("Status", ["Published (corrected)", "Not published"],
         {"status Not published": 1}),
        ("State", ["Texas", "Ohio"], {}),
    ]:
        text = sheet([row(n, Cell=cell) for n, cell in enumerate(cells)],
                     [*HEADER, name])
        done = try_import(desk, text, "--dry-run", "--json")
        same(asks(document(done.stdout)), wanted)
    takes(desk, sheet([row(1, Claim="[DRAFT] Boats fly")]), waiting=1)
    files = [save_file(desk, sheet([row(1, Status="Live")], [*HEADER, "Status"]), "a.csv"),
             save_file(desk, sheet([row(2)]), "b.csv"),
             save_file(desk, sheet([row(3)]), "drafts.csv")]
    done = desk.attempt("import", *files, "--yes", "--json")
    same(asks(document(done.stdout)), {"status drafts.csv": 1})


def impossible_dates_are_not_signed(folder, _):
    desk = desk_with_site(folder)
    header = [*HEADER, "Claim date"]
    late = [row(n, Said="2019-07-01") for n in range(2)]
    takes(desk, sheet(late, header), waiting=2)
    takes(desk, sheet(late, header), "--answer=dates=swap", new=2)
    report = takes(desk, sheet([row(2, Said="2019-07-01"),
                                row(3, Date="1899-12-30", Said="")], header),
                   name="slips", new=2)
    same(len(report["remarks"]), 2)
    for dates, fates in [(["3/4", "5/4", "25/4"], {"new": 3}),
                         (["3/4", "5/4", "4/13"], {"new": 1, "refused": 2})]:
        takes(desk, sheet(row(10 + n, Date=f"{date}/2024")
                          for n, date in enumerate(dates)), "--dry-run", **fates)
    same([(out["said"], out["published"]) for out in exported_rows(desk)][1:3],
         [("2019-06-22", "2019-07-01"), ("", "2019-06-22")])


def a_damaged_sheet_rewrites_nothing(folder, _):
    desk = desk_with_site(folder)
    rows = [row(n, Claim=text) for n, text in enumerate(CLAIMS)]
    takes(desk, sheet(rows), "--map", "map", new=5)
    shifted = [row(n, Claim=CLAIMS[n - 1]) for n in range(5)]
    done = try_import(desk, sheet(shifted), "--map", "map", "--quiet")
    check(done.returncode == 5 and "sorted alone" in done.stderr, done)
    same(asks(takes(desk, sheet(shifted), name="copy", waiting=5)), {"shuffled": 5})
    takes(desk, sheet([{**rows[0], "Claim": "#REF!"}]), refused=1)
    for text in "Tap water holds no lead.", "Tap water unholds lead.":
        takes(desk, sheet([{**rows[0], "Claim": text}]), waiting=1)
    takes(desk, sheet({**cells, "Speaker": "Al"} for cells in rows[:3]), waiting=3)
    turned = [{**cells, "Rating": "True"} for cells in rows]
    yes = answer(takes(desk, sheet(turned[:3]), waiting=3), "import")
    takes(desk, sheet(turned), yes, waiting=5)
    same(set(exported_column(desk, "assay-rating")), {"false"})
    takes(desk, sheet(turned[2::-1]), yes, changed=3)
    takes(desk, sheet(turned), changed=2, unchanged=3)


def a_second_claim_of_an_article_leaves_the_first(folder, _):
    desk = desk_with_site(folder)
    text = "The new flu shot was approved for {} in all provinces of the land."
    takes(desk, sheet([row(1, Claim=text.format("children"))]), new=1)
    takes(desk, sheet([row(1, Claim=text.format("childern"))]), name="b", changed=1)
    for other in "not childern", "unchildern":
        takes(desk, sheet([row(1, Claim=text.format(other))]), name="c", waiting=1)
    adults = sheet([row(1, Claim=text.format("adults"))])
    add = answer(takes(desk, adults, name="c", waiting=1), "add")
    takes(desk, adults, add, name="c", new=1)
    takes(desk, sheet([row(2)]), name="d", new=1)
    sank = sheet([row(2, Claim="Boats sank.", Speaker="")])
    takes(desk, sank, answer(takes(desk, sank, name="d", waiting=1), "import"), name="d", changed=1)
    same(exported_column(desk, "speaker"), ["Zoë Marsh", "Zoë Marsh", ""])


def a_map_from_before_answers_no_question(folder, _):
    desk = desk_with_site(folder)
    text = "Title,Rating,State\nThe mayor did not resign,False,Draft\n"
    save_file(desk, "own = yes\ncolumn Title = claim\ncolumn Rating = word\n"
              "column State = skip\nword False = false\n", "map")
    done = try_import(desk, text, "--map", "map")
    check(done.returncode == 5 and "headlines" in done.stderr and
          "status Draft" in done.stderr, done)
    save_file(desk, "", "empty")
    takes(desk, sheet([row(1)]), "--map", "empty", new=1)
    takes(desk, sheet([row(2, Claim="Hoax: boats fly")]), "--map", "empty", waiting=1)


def a_person_at_the_terminal_is_asked_once(folder, _):
    desk = desk_with_site(folder)
    path = save_file(desk, sheet([row(1, Status="Draft"), row(2, Status="Live")],
                                 [*HEADER, "Status"]))
    words = [ASSAY, "--ledger", f"{folder}/harbor", "import", path, "--map",
             f"{folder}/map"]
    code, seen = terminal.run(words, b"import\nmaybe\nskip\n")
    check(code == 0 and "such as skip" in seen, seen)
    code, seen = terminal.run(words)
    check(code == 0 and "1 skipped" in seen and "Question" not in seen, seen)


def at_terminal(desk, text, typed, *words):
    return terminal.run([ASSAY, "--ledger", desk.path, "import", save_file(desk, text),
                         "--map", f"{desk.folder}/map", *words], typed)


def a_person_confirms_a_new_sheet_once(folder, _):
    desk = desk_with_site(folder)
    code, seen = at_terminal(desk, sheet([row(1)]), b"\n")
    words = " ".join(seen.split())
    check(code == 5 and '"Claim" holds what was claimed, and "Speaker" who' in words and
          "can't tell findings from rumours" in words and "said by Zoë Marsh" in words, seen)
    same(exported_rows(desk), [])
    same(at_terminal(desk, sheet([row(1)]), b"drop\n")[0], 0)
    code, seen = at_terminal(desk, sheet([row(1), row(2)]), b"\n")
    check(code == 0 and "Question" not in seen, seen)
    same(exported_column(desk, "speaker"), ["", ""])
    same(at_terminal(desk, sheet([row(3)]), b"\n", "--column", "claim=Explanation")[0], 5)
    same(at_terminal(desk, review(row(4)), b"\n")[0], 0)


def each_row_of_a_mixed_sheet_is_asked_about(folder, _):
    desk = desk_with_site(folder)
    rows = [row(1), row(2, Claim="Hoax: boats fly"), row(3, Rating="True")]
    code, seen = at_terminal(desk, sheet(rows), b"mixed\nskip 2\nimport\n")
    check(code == 0 and "3. true" in seen and "headlines" not in seen, seen)
    same(asks(takes(desk, sheet([*rows, row(4)]), "--map=map", unchanged=2, skipped=1, waiting=1)),
         {"claims": 1})


def a_new_sheet_waits_in_a_script(folder, _):
    desk = desk_with_site(folder)
    path = save_file(desk, sheet([row(1)]))
    for words in [], [], ["--quiet"], ["--dry-run"], ["--force"], ["--map", f"{folder}/map"]:
        report = desk.json("import", path, *words, code=5)
        same((asks(report), exported_rows(desk)), ({"sheet": 1}, []))
    desk.run("import", path, "--yes", "--dry-run")
    desk.run("import", path, answer(report, "drop"))
    desk.run("import", path, code=5)
    same(exported_column(desk, "speaker"), [""])
    desk.run("import", path, answer(report, "import"))
    same(desk.json("import", save_file(desk, sheet([row(2)])))["new"], 1)


def a_confirmation_is_for_one_file_or_one_map(folder, _):
    desk = desk_with_site(folder)
    path = save_file(desk, sheet([row(1)]))
    desk.run("import", path, "--yes", "--map", f"{folder}/map")
    save_file(desk, sheet([row(2)]))
    same(asks(desk.json("import", path, "--column=claim=Explanation", code=5)),
         {"sheet": 1, "unread": 1})
    other = save_file(desk, sheet([row(1), row(3)]), "other")
    same(asks(desk.json("import", other, code=5)), {"sheet": 1})
    same(desk.json("import", other, "--map", f"{folder}/map")["new"], 1)


def a_column_that_is_added_later_waits(folder, _):
    header = ["Claim", "Rating", "URL"]
    rows = [{**{name: row(n)[name] for name in header}, "Why": why}
            for n, why in enumerate(["Ann told us so.", ""])]
    before = sheet([{name: rows[0][name] for name in header}], header)
    after = sheet(rows, [*header, "Why"])
    for name, words in ("marks", []), ("map", ["--map", f"{folder}/kept.map"]):
        desk = desk_with_site(folder, name)
        desk.run("import", save_file(desk, before), "--yes", *words)
        path = save_file(desk, after, "other" if words else "checks")
        for new in 1, 0:
            report = desk.json("import", path, *words, code=5)
            asked = [each for each in report["questions"] if not each["answer"]]
            same([(each["doubt"], each["subject"], each["count"]) for each in asked], [("columns", "Why", 1)])
            same(report["new"], new)
        check("Ann" not in str(exported_rows(desk)), "the column is published")
        same(desk.json("import", path, *words, f"--answer={asked[0]['key']}=import")["changed"], 1)
        save_file(desk, after.replace("Ann", "Bo"), "other" if words else "checks")
        same(desk.json("import", path, *words)["changed"], 1)


def a_confirmation_is_for_one_desk(folder, _):
    desk = desk_with_site(folder)
    path = save_file(desk, sheet([row(1)]))
    desk.run("import", path, "--yes")
    desk.run("key", "new", "--name", "eve", "--no-passphrase")
    other = desk.run("team", "found", "--name", "Marsh", "--no-passphrase", by="eve")
    save_file(desk, sheet([row(2)]))
    same(asks(desk.json("--team", other, "import", path, by="eve", code=5)), {"sheet": 1})


def a_guess_leaves_no_sure_check_to_its_twin(folder, _):
    """The rows have addresses, which the two checks of the same words lack."""
    desk = desk_with_site(folder)
    for reasons in "We asked the port.", "We asked the mayor.":
        desk.add_verdict(desk.add_claim("The ferry is free."), "false", reasons)
    feed = desk.run("export", "--feed", desk.team, "--url", "https://harbor.example/")
    same(desk.json("import", desk.write("feed.json", feed), "--own", code=5)["changed"], 0)


def only_a_map_keeps_the_confirmation_of_a_pipe(folder, _):
    desk = desk_with_site(folder)
    desk.run("import", "-", "--yes", "--map", f"{folder}/map", stdin=sheet([row(1)]))
    other = sheet([row(2)])
    same(asks(desk.json("import", "-", stdin=other, code=5)), {"sheet": 1})
    same(desk.json("import", "-", "--map", f"{folder}/map", stdin=other)["new"], 1)


def filler_and_sentences_are_read_as_people_mean_them(folder, _):
    desk = desk_with_site(folder)
    takes(desk, sheet([
        row(1, Rating="Incorrect. Only children ride free.", Explanation="5"),
        row(2, Rating="Vrai : depuis mai.", Explanation="Empty", Speaker="NaN"),
        row(3, Rating="True, but only on Sundays.")]), new=2, refused=1)
    same([(out["assay-rating"], out["speaker"], out["rationale"][:8])
          for out in exported_rows(desk)],
         [("false", "Zoë Marsh", "Imported"), ("true", "", "Imported")])
    report = takes(desk, sheet([row(4), row(4, Speaker="Al")]), name="b", new=1,
                   repeated=1)
    check("speaker is left out" in report["remarks"][0]["text"], report)


def html_in_a_claim_gets_a_note(folder, _):
    claims = ["<p>Boats fly.</p>", "It is &amp;quot;free&amp;quot;.", "Q&A: 1 < 2"]
    report = takes(desk_with_site(folder), [
        review(row(n, Claim=claim)) for n, claim in enumerate(claims)], new=3)
    same([each["row"] for each in report["remarks"] if "HTML" in each["text"]], [1, 2])


def a_folder_accounts_for_each_file(folder, _):
    desk = desk_with_site(folder)
    os.makedirs(f"{folder}/in/2019")
    os.makedirs(f"{folder}/in/page_files")
    save_file(desk, sheet([row(1)]), "in/a.csv")
    save_file(desk, review(row(2)), "in/2019/b.json")
    save_file(desk, sheet([row(3)]), "in/page_files/c.csv")
    save_file(desk, "<!doctype html><title>About us</title>", "in/about.html")
    save_file(desk, "GIF89a", "in/logo.gif")
    done = desk.attempt("import", "in", "--yes", "--json", cwd=folder)
    check(done.returncode == 3 and "about.html is a web page" in done.stderr, done)
    same([(each["name"], each["rows"]) for each in document(done.stdout)["files"]],
         [("in/2019/b.json", 1), ("in/a.csv", 1), ("in/about.html", 0)])
    takes(desk, sheet([row(1, Claim="Ferry 1 is free on Sundays.")]), name="in/a.csv",
          changed=1)
    done = desk.attempt("import", "in/a.csv", "in/2019/b.json", cwd=folder)
    check(done.returncode == 0 and "2 already here" in done.stdout, done)


def a_plan_needs_no_key(folder, _):
    desk = desk_with_site(folder)
    desk.run("export", "--all", "--output", f"{folder}/all")
    host = new_ledger(folder, "host")
    host.run("import", f"{folder}/all")
    path = save_file(desk, sheet([row(1)]))
    same(host.json("--team", desk.team, "import", path, "--yes", "--dry-run")["digest"],
         desk.json("import", path, "--yes", "--dry-run")["digest"])


if __name__ == "__main__":
    main([
        a_column_of_yes_and_no_is_no_rating_until_a_person_says_so,
        headlines_wait_and_claims_do_not,
        one_row_shows_whether_its_claim_is_a_headline,
        a_rating_is_not_taken_from_its_first_word,
        sharing_a_host_makes_no_check_ours,
        a_released_map_vouches_for_no_title,
        most_rows_put_the_rest_in_doubt,
        the_hint_takes_an_import_back,
        answers_stay_with_their_rows,
        a_skip_holds_when_the_file_no_longer_raises_the_doubt,
        a_question_shows_the_skipped_drafts_that_it_covers,
        a_plan_lists_many_open_rows_in_portions,
        only_always_covers_rows_in_silence,
        a_person_at_the_terminal_answers_by_number,
        checkers_are_not_named_as_speakers,
        other_desks_checks_do_not_become_ours,
        an_archive_is_never_the_desk,
        unfinished_rows_wait_each_for_its_status,
        drafts_are_known_in_other_forms,
        impossible_dates_are_not_signed,
        a_damaged_sheet_rewrites_nothing,
        a_second_claim_of_an_article_leaves_the_first,
        a_map_from_before_answers_no_question,
        a_person_at_the_terminal_is_asked_once,
        a_person_confirms_a_new_sheet_once,
        each_row_of_a_mixed_sheet_is_asked_about,
        a_new_sheet_waits_in_a_script,
        a_confirmation_is_for_one_file_or_one_map,
        a_column_that_is_added_later_waits,
        a_confirmation_is_for_one_desk,
        a_guess_leaves_no_sure_check_to_its_twin,
        only_a_map_keeps_the_confirmation_of_a_pipe,
        filler_and_sentences_are_read_as_people_mean_them,
        html_in_a_claim_gets_a_note,
        a_folder_accounts_for_each_file,
        a_plan_needs_no_key,
    ])
