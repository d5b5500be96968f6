# SPDX-License-Identifier: Apache-2.0
"""Daily work reads no more in a ledger with a longer history, and its results stay right.
The measure is the records that a program fetches."""

import json
import pathlib
import re
import shutil

from driver import check, main, new_desk, new_ledger, preloading, same, until
from integration.room.viral import LIBRARY, Counter, add_ordinary_checks

URL = "https://a.example/checks/"
MORE = 18
STUDY = "https://study.example/ferry"
THREAD = "".join(f"The ferry has {n} leaks.\n" for n in range(3))


def contents(folder):
    return {str(file.relative_to(folder)): file.read_bytes()
            for file in pathlib.Path(folder).rglob("[!.]*") if file.is_file()}


def rows_of(desk, *words, **more):
    counter = Counter(desk)
    desk.run(*words, env=counter.env, **more)
    return counter.read()


def add_corrected_checks(desk, count):
    verdict = {"rating": "false", "rationale": "It is not so."}
    return desk.load(claims=[
        {"key": f"c{n}", "text": f"Old rumour {n} is about the pier.",
         "verdicts": [verdict | {"rating": "mixed"}, verdict | {"correction": "We misread it."}]}
        for n in range(count)])


def add_check(desk, text, *options):
    claim = desk.run("claim", "add", "--text", text, *options)
    return claim, desk.add_verdict(claim, "false", f"Not so: {text}")


def things_to_take_down(desk):
    """Adds each with its check, and names it."""
    yield "the first claim", add_check(desk, "The first.")[0]
    yield "a verdict", add_check(desk, "The second.")[1]
    whole, part = (add_check(desk, text)[0] for text in ("The whole.", "The part."))
    desk.run("link", part, "part-of", whole)
    yield "a part", part
    partner = new_desk(desk.folder, "valley")
    theirs, _ = add_check(partner, "The joined one.")
    lent, basis = add_check(partner, "The borrowed one.")
    desk.trust(partner.team).run("import", partner.export())
    joined, _ = add_check(desk, "The joined one, in our words.")
    desk.run("link", joined, "same-as", theirs)
    desk.add_verdict(lent, "false", "As they say.", "--rests-on", basis)
    yield "a joined claim", joined
    partner.run("takedown", basis)
    yield "the basis of a borrowed verdict", ("import", partner.export())
    cited = [desk.run("claim", "add", "--text", f"Study {n} says so.") for n in range(2)]
    sources = [desk.run("source", "add", each, "--stance", "refutes", "--url", STUDY) for each in cited]
    for claim in cited:
        desk.add_verdict(claim, "false", "It does not.", "--cite-all")
    yield "a cited source", sources[0]
    notice = desk.run("cited", STUDY, "--retracted", "--reason", "Made up.").split()[0]
    yield "a notice on a page", notice
    third, _ = add_check(desk, "A third study says so.")
    source = desk.run("source", "add", third, "--stance", "refutes", "--url", STUDY)
    yield "nothing, but a new citation", ("edit", third, "--cite", source, "--update", "A source.")
    yield "a check that cites a page", cited[1]
    thread = desk.run("capture", desk.write("thread.txt", THREAD))
    posts = [add_check(desk, f"Leak {n}.", "--capture", thread, "--quote", f"has {n} leaks")[0]
             for n in range(2)]
    yield "a claim of a thread", posts[0]
    yield "the thread", thread
    page = "Orla Wick has sold the pier."
    twins = [desk.run("capture", desk.write(f"{n}.txt", page), "--title", f"Copy {n}") for n in range(2)]
    claims = [add_check(desk, f"Sale {n}.", "--capture", twins[n])[0] for n in range(2)]
    desk.run("blackout", claims[0], "--words", "Orla Wick")
    yield "a file before its black-out", twins[0]
    desk.add_member("ann", "editor", by="desk")
    byline = desk.by("ann", "name", "set", "Ann Quill")
    desk.add_verdict(whole, "true", "It is so after all.", "--correction", "We misread it.", by="ann")
    yield "a name", ("--as", "desk", "takedown", byline)


def a_site_after_a_takedown_equals_a_new_one(folder, _):
    desk = new_desk(folder)
    site, anew = desk.folder / "site", desk.folder / "anew"
    for what, thing in things_to_take_down(desk):
        desk.run("site", site, "--url", URL, "--lang", "en")
        before = contents(site)
        desk.run(*thing if isinstance(thing, tuple) else ("takedown", thing))
        for each in site, anew:
            desk.run("site", each, "--url", URL, "--lang", "en")
        after, wanted = contents(site), contents(anew)
        stale = sorted(name for name in after | wanted if after.get(name) != wanted.get(name))
        check(not stale, f"after the takedown of {what}, these are stale: {stale}")
        check(after != before, f"the takedown of {what} has changed nothing")
        shutil.rmtree(anew)


def histories(folder, add):
    """Two desks that differ in how much is old. Each has one check of today."""
    for count in 2, 2 + MORE:
        desk = new_desk(folder, f"desk{count}")
        add(desk, count)
        add_check(desk, "The ferry is free.")
        desk.run("search", "ferry")
        yield desk


def check_alike(what, rows):
    short, long = rows
    check(0 < long < short + MORE, f"{what} reads {long} rows with a history, and {short} without")


def a_takedown_leaves_other_checks_files_alone(folder, _):
    desk = new_desk(folder)
    desk.load(claims=[
        {"text": f"Rumour {n}.", "sources": [{"key": f"s{n}", "stance": "refutes", "url": f"{STUDY}/{n}"}],
         "verdicts": [{"rating": "false", "rationale": "No.", "cites": [f"s{n}"]}]} for n in range(20)])
    desk.run("takedown", desk.add_claim("The first."))
    words = "site", desk.folder / "site", "--lang", "en"
    whole = rows_of(desk, *words)
    unchanged = rows_of(desk, *words)
    claim, _ = add_check(desk, "The ferry is free.")
    after_check = rows_of(desk, *words)
    desk.run("takedown", claim)
    after_takedown = rows_of(desk, *words)
    check(unchanged < whole / 3 and after_takedown < min(0.7 * whole, 1.2 * after_check),
          f"rows: {whole=}, {unchanged=}, {after_check=}, {after_takedown=}")


def add_joined_checks(desk, count):
    partner = new_desk(desk.folder, f"partner{count}")
    theirs, ours = add_ordinary_checks(partner, count), add_ordinary_checks(desk, count)
    desk.trust(partner.team).run("import", partner.export())
    for key, claim in ours.items():
        desk.run("link", claim, "same-as", theirs[key])


def lists_by_standing_pass_over_settled_checks(folder, _):
    def add(desk, count):
        add_corrected_checks(desk, count)
        add_joined_checks(desk, count)

    desks = list(histories(folder, add))
    for standing in "contested", "none":
        check_alike(standing, [rows_of(desk, "search", "--standing", standing, code=1) for desk in desks])


def a_joined_check_is_open_for_those_who_count_neither_desk(folder, _):
    desk = new_desk(folder)
    add_joined_checks(desk, 1)
    reader = new_ledger(folder, "reader")
    reader.run("import", desk.export())
    same(len(reader.json("search", "--standing", "none")["hits"]), 2)


def an_export_since_a_day_reads_only_those_checks(folder, _):
    def add(desk, count):
        desk.load(claims=[
            {"text": f"Rumour {n} is of {day}.",
             "verdicts": [{"rating": "false", "rationale": "No.", "published": day}]}
            for n, day in enumerate(["2001-01-01"] * 3 * count + ["2021-01-01", "2999-01-01"])])

    short, long = histories(folder, add)
    words = "export", "--csv", "--since"
    check_alike("the export", [rows_of(desk, *words, "2020-01-01") for desk in (short, long)])
    sheets = {day: long.run(*words, day) for day in ("2020-01-01", "2998-01-01")}
    same([len(sheet.splitlines()) for sheet in sheets.values()], [1 + 3, 1 + 1])
    shutil.rmtree(long.path / "search")
    same({day: long.run(*words, day) for day in sheets}, sheets)


def a_second_inbox_reads_no_old_records_without_a_node(folder, _):
    desks = list(histories(folder, lambda desk, count: add_ordinary_checks(desk, 90 + count)))
    words = "inbox", "--since", "2999-01-01"
    for desk in desks:
        desk.run(*words, code=1)
    check_alike("the inbox", [rows_of(desk, *words, code=1) for desk in desks])


def import_sheet(desk, *options):
    """The command, with the answer about the columns."""
    sheet = desk.write("sheet.csv", "claim,rating,url,desk\n"
                       "Wolves came.,False,https://valley.example/wolves,Valley\n")
    asked = desk.run("import", sheet, *options, "--dry-run", code=(0, 5)) + desk.said
    return "import", sheet, *options, *(f"--answer={each}" for each in re.findall(r"sheet \w+=import", asked))


def an_import_of_own_checks_reads_no_partners(folder, _):
    def add(desk, count):
        partner = new_desk(desk.folder, f"partner{count}")
        add_ordinary_checks(partner, count)
        desk.trust(partner.team).run("import", partner.export())

    check_alike("the import", [rows_of(desk, *import_sheet(desk, "--own")) for desk in histories(folder, add)])


def a_report_is_here_if_its_desk_has_signed_it(folder, _):
    desk, partner = new_desk(folder), new_desk(folder, "valley")
    partner.run(*import_sheet(partner, "--own"))
    desk.trust(partner.team).run("import", partner.export())
    said = desk.run(*import_sheet(desk)) + desk.said
    check("0 new, 0 changed, 1 already here" in said, said)


def an_import_reads_the_desks_profiles_once(folder, _):
    """So a desk's older checks cost the same, however many profiles it had."""
    def add(desk, count):
        for n in range(profile_count):
            desk.run("team", "profile", "--url", f"https://a.example/{n}")
        add_ordinary_checks(desk, count)

    costs = []
    for profile_count in 1, 4:
        place = pathlib.Path(folder, str(profile_count))
        place.mkdir()
        short, long = (rows_of(desk, *import_sheet(desk, "--own")) for desk in histories(place, add))
        costs.append(long - short)
    check_alike("the import", costs)


def a_long_feed_is_one_document(folder, _):
    desk = new_desk(folder)
    total = 0
    for count in 0, 64, 65:
        if count:
            add_ordinary_checks(desk, count)
        total += count
        text = desk.run("export", "--feed", desk.team, "--url", URL)
        feed = json.loads(text)
        same(text, json.dumps(feed, indent=2))
        same(len({each["url"] for each in feed["dataFeedElement"]}), total)
        same(len(feed["dataFeedElement"]), total)


def a_sync_in_step_adds_up_no_sizes(folder, start):
    """It still looks for each capture's file."""
    def add(desk, count):
        for n in range(count):
            desk.write(f"{n}.txt", f"Page {n}.")
        desk.load(captures=[{"file": f"{n}.txt"} for n in range(count)])

    address = start(new_ledger(folder, "partner"), "--allow", "open").address()
    rows = []
    for desk in histories(folder, add):
        desk.run("sync", address)
        counter = Counter(desk)
        # A sync waits for timers, so it keeps the real clock.
        desk.run("sync", address, env=preloading(LIBRARY, ASSAY_TEST_ROWS=str(counter.path)))
        rows.append(counter.read())
    check(0 < rows[1] - rows[0] < 3 * MORE, f"rows: {rows}")


def an_inbox_reads_what_was_judged_before(folder, start):
    def add(desk, count):
        desk.write("page.html", "".join(f"<p>Entry {n} says no.</p>" for n in range(count)))
        desk.load(captures=[{"key": "page", "file": "page.html"}], claims=[{
            "text": "The pier is shut.", "verdicts": [{"rating": "false", "rationale": "No."}],
            "sources": [{"stance": "refutes", "capture": "page", "quote": f"Entry {n} says"}
                        for n in range(count)]}])

    _, desk = histories(folder, add)
    memos = desk.path / "cache/memos"
    check(list(memos.glob("quotes-*")), "assay load has not judged its quotes")
    shutil.rmtree(desk.path / "cache")
    start(desk).ready()
    until(lambda: list(memos.glob("quotes-*")), "the node judges them")
    desk.node.end()
    entries = [file for file in memos.parent.iterdir() if file.is_file()]
    for entry in entries:
        entry.unlink()
    desk.run("inbox")
    same([entry for entry in entries if entry.exists()], [])
    check(len(entries) > MORE, f"the node has kept {len(entries)} results")


def private_originals_are_neither_drafts_nor_newer_copies(folder, _):
    def add(desk, count):
        numbers = range(64 + count)  # A short search is not remembered.
        for n in numbers:
            desk.write(f"{n}.txt", f"Entry {n} says no.")
        desk.keep_files().load(
            captures=[{"key": f"p{n}", "file": f"{n}.txt", "url": f"{STUDY}/{n}"} for n in numbers],
            claims=[{"text": f"Pier {n} is shut.",
                     "sources": [{"key": f"s{n}", "stance": "refutes", "capture": f"p{n}", "quote": "says no"}],
                     "verdicts": [{"rating": "false", "rationale": "No.", "cites": [f"s{n}"]}]}
                    for n in numbers])

    desks = list(histories(folder, add))
    for name in "stale", "waiting":
        for desk in desks:
            desk.run("list", name, code=(0, 1))
        check_alike(name, [rows_of(desk, "list", name, code=(0, 1)) for desk in desks])


def a_preview_changes_nothing_on_the_disk(folder, _):
    desk = new_desk(folder)
    page = desk.write("page.html", "<p>Orla Wick has sold the pier.</p>")
    claim, _ = add_check(desk, "Orla Wick has sold it.", "--capture", page, "--quote", "sold the pier")
    desk.run("chain", claim)
    before = contents(desk.path / "cache")
    check(before, "the cache is empty")
    for words in (("blackout", claim, "--words", "Orla Wick"), ("erase", claim, "--all", "--reason", "No."),
                  ("retract", claim, "--erase", "--all", "--reason", "No.")):
        desk.run(*words, "--dry-run")
        check(before == contents(desk.path / "cache"), f"{words} has changed the cache")


if __name__ == "__main__":
    main([a_site_after_a_takedown_equals_a_new_one, a_takedown_leaves_other_checks_files_alone,
          lists_by_standing_pass_over_settled_checks,
          a_joined_check_is_open_for_those_who_count_neither_desk,
          an_export_since_a_day_reads_only_those_checks, an_inbox_reads_what_was_judged_before,
          a_second_inbox_reads_no_old_records_without_a_node, an_import_of_own_checks_reads_no_partners,
          a_report_is_here_if_its_desk_has_signed_it, an_import_reads_the_desks_profiles_once,
          a_long_feed_is_one_document, a_sync_in_step_adds_up_no_sizes,
          private_originals_are_neither_drafts_nor_newer_copies, a_preview_changes_nothing_on_the_disk])
