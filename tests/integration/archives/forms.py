# SPDX-License-Identifier: Apache-2.0
"""The same check gives the same records, in whatever form it comes."""

import csv
import json
from pathlib import Path

from integration.archives.doubts import asks, at_terminal
from integration.archives.importing import (HEADER, desk_with_site, exported_column,
                                            exported_rows, feed, newest, rejects,
                                            review, row, save_file, sheet, takes,
                                            try_import)
from driver import check, main, same
from integration.publishing.drafts import words_at

GERMAN = "Behauptung Bewertung Link Datum Urheber Begründung Quellen".split()
RUSSIAN = "Утверждение Вердикт Ссылка Дата Спикер Обоснование Источники".split()


def page(markup):
    return ('<!doctype html><title>a < b</title><script>"{"</script>'
            f"<script type='application/ld+json'>{markup}</script>")


def graph(cells):
    return {"@context": {"claimReviewed": {"@id": "schema:claimReviewed"}},
            "@graph": [review(cells, reviewRating={"@id": "#r"}),
                       {"@type": "MediaReview", "reviewRating": {"name": "x"}},
                       {"@id": "#r", "alternateName": cells["Rating"]}]}


def microdata(cells):
    return """<div itemscope itemtype="http://schema.org/ClaimReview"><div>
        <a itemprop=url href="{URL}">More</a><p itemprop=claimReviewed>{Claim}
        <p itemprop=reviewBody><b>{Explanation}</b></p></div>
        <span itemprop=reviewRating itemscope><span itemprop=alternateName>
        {Rating}</span></span><time itemprop=datePublished datetime={Date}>
        June</time><i itemprop=itemReviewed itemscope><i itemprop=author
        itemscope><meta itemprop=name content="{Speaker}"></i></i>
        <link itemprop=citation href="{Sources}"></div>""".format(**cells)


def answer(*checks):
    return {"claims": [{
        "text": checks[0]["Claim"], "claimant": checks[0]["Speaker"],
        "claimReview": [{"publisher": {"name": "Hill"}, "url": cells["URL"],
                         "reviewDate": cells["Date"] + "T00:00:00Z",
                         "textualRating": cells["Rating"]}
                        for cells in checks]}]}


FORMS = [
    lambda r: sheet([r], quoting=csv.QUOTE_ALL).encode("utf-8-sig"),
    lambda r: ("sep=;\n" + sheet([dict(r, Date="22.06.2019")], GERMAN,
                                 delimiter=";")).encode(),
    lambda r: sheet([r], RUSSIAN, delimiter="\t").encode("utf-16"),
    lambda r: "[Draft] Checks, 2019\r\r" + sheet(
        [dict(r, Date="6/22/2019 8:05 PM")], lineterminator="\r") + ",,,\r",
    review,
    graph,
    lambda r: json.dumps(feed([review(r)])).encode("utf-16"),
    lambda r: page(json.dumps(review(r)).replace('\\"', '"')
                   .replace("\\u00eb", "&euml;")[:-1] + ",}"),
    microdata,
    lambda r: sheet([r], delimiter="|") + sheet([], delimiter="|"),
    lambda r: [review(r, datePublished="2019-06-22T23:30:00.000-05:00",
                      reviewRating=[{"alternateName": {"@value": "False"}}])],
    lambda r: "// Exported\n" + json.dumps(review(
        r, datePublished="2019-06-22 20:30:17 UTC")).replace(
            '"url"', '/* the page */ "schema:url"'),
]


def every_form_gives_the_same_records(folder, _):
    desk = desk_with_site(folder)
    rows = [row(n, Claim=f'The "ferry", {n}; is free') for n in
            range(len(FORMS))]
    for form, cells in zip(FORMS, rows):
        takes(desk, form(cells), new=1)
    names = "claim word url published speaker rationale sources".split()
    out = exported_rows(desk)
    same([[cells[name] for name in names] for cells in out],
         [list(cells.values()) for cells in rows])
    same({(cells["assay-rating"], cells["assay-record"]) for cells in out},
         {("false", "verdict")})
    takes(desk, sheet(rows[::-1]), name="other", unchanged=len(rows))
    same(len(desk.json("list", "verdicts", "--since", "2019-06-22", "--until",
                       "2019-06-23")["records"]), len(rows))


def ten_desks_come_in_and_their_matches_are_listed(folder, _):
    desk = desk_with_site(folder)
    claims = ["Garlic water cures the flu within one night",
              "The old bridge was closed by the mayor in secret",
              "Wind farms kill more birds than cats do",
              "Ballots were found in a river near the capital",
              "Sharks swam along the flooded motorway yesterday"]
    for n, form in enumerate([*FORMS[:9], answer]):
        done = try_import(desk, form(row(
            n, URL=f"https://desk{n}.example/a", Explanation=f"See {n}.",
            Claim=claims[n % 5] + (", posts say" if n >= 5 else ""))))
        check("other desks found: 1" in done.stdout, done)
        same("Likely checked before" in done.stdout, n >= 5)
    listed = " ".join(desk.run("matches").split())
    check(all(claim in listed for claim in claims), listed)


def another_desks_check_is_evidence_until_that_desk_signs(folder, _):
    desk, hill = desk_with_site(folder), desk_with_site(folder, "hill")
    theirs = [row(1, URL="https://hill.example/1"),
              row(1, URL="https://harbor.example.org/1", Rating="Hmm")]
    takes(desk, answer(*theirs), new=2)
    chain = desk.json("chain", newest(desk, "claim"))
    same(chain["verdicts"], [])
    same([(source["stance"], source["note"]) for source in chain["sources"]],
         [("refutes", 'Found "False" by Hill on 2019-06-22.'),
          ("context", 'Found "Hmm" by Hill on 2019-06-22.')])
    signed = sheet([row(2, URL="https://hill.example/2")])
    takes(hill, signed, new=1)
    desk.run("import", hill.export())
    desk.run("trust", "add", hill.team)
    takes(desk, signed, unchanged=1)
    mixed = [review(row(n, URL=f"https://{n}.example/"), author=f"Desk {n}")
             for n in (3, 4)]
    rejects(desk, "several desks", mixed, "--own")
    same(takes(desk, mixed, "--own-site", "3.example", new=2)["verdicts"], 1)


def appearances_come_in_every_shape(folder, _):
    desk = desk_with_site(folder)
    a, b = "https://a.example/1,2", "https://b.example/web/https://a.example/"
    shapes = [f"{a} {b}", f"{a},{b}", [{"url": a}, b], {"url": f"{a}, {b}"},
              str([a, b]), ["", a, a, None, {"@id": b}]]
    done = desk.attempt("import", "-", "--quiet", stdin="\n".join(
        json.dumps(review(row(n), itemReviewed={"appearance": shape}))
        for n, shape in enumerate(shapes)))
    same((done.returncode, done.stdout), (0, ""))
    same(exported_column(desk, "appearances"), [f"{a}\n{b}"] * len(shapes))


def a_dry_run_fits_a_screen_and_keeps_a_map(folder, _):
    desk = desk_with_site(folder)
    text = ("Gossip,Score,Stamp,Notes\nA.,5,Falso,secret\nB.,1,भ्रामक,\n"
            "C.,1,Humbug,\nD.,,,\n")
    rejects(desk, '--column "claim=NAME"', text)
    done = try_import(desk, text, "--dry-run", "--own", "--map", "map", "--column",
                      "claim=Gossip")
    lines = done.stdout.splitlines()
    unconfirmed_lines = 3
    check(len(lines) < 16 + unconfirmed_lines and max(map(len, lines)) <= 80, done)
    check("Falso = false" in done.stdout and "row 4" in done.stderr, done)
    same(exported_rows(desk), [])
    kept = (desk.folder / "map").read_text("utf-8").replace(
        "Humbug = ?", "Humbug = Mostly false") + "word (empty) = skip\n"
    save_file(desk, kept.encode("utf-16"), "map")
    takes(desk, text, "--map", "map", "--own", new=3, skipped=1)
    same((desk.folder / "map").read_text("utf-16"), kept)
    same(exported_column(desk, "assay-rating"), ["false", "misleading", "mostly-false"])
    check(not words_at(desk, {"secret"}), "a column of notes came in")
    save_file(desk, "\nword Humbug = flase\n", "map")
    rejects(desk, "line 2 of map has an unknown rating", text, "--map", "map")


def dates_and_encodings_are_not_guessed_in_silence(folder, _):
    desk = desk_with_site(folder)
    unclear = row(1, Date="3/4/2024")
    rejects(desk, "--dates day-first", sheet([unclear]))
    takes(desk, sheet([unclear, row(2, Date="25/4/2024")]), new=2)
    takes(desk, sheet([row(3, Date="3/4/24")]), "--dates", "month-first", new=1)
    same(exported_column(desk, "published"), ["2024-04-03", "2024-04-25", "2024-03-04"])
    old = sheet([row(4, Speaker="Мэр")], RUSSIAN).encode("cp1251")
    rejects(desk, "--encoding", old)
    takes(desk, old, "--encoding", "windows-1251", new=1)


def an_encoding_is_asked_once_and_never_garbles_utf8(folder, _):
    desk = desk_with_site(folder)
    claims = ["Vláda zvýšila daně.", "Občané mají méně peněz.", "Řeka je čistá."]
    rows = [row(n, Claim=claim) for n, claim in enumerate(claims)]
    old = sheet(rows[:1]).encode("cp1250")
    rejects(desk, "--encoding", sheet([row(9)]).encode("cp1252"))
    same(at_terminal(desk, old, b"\n")[0], 3)
    code, seen = at_terminal(desk, old, b"czech\nlatin1\nn\ncp1250\ny\nimport\n")
    check(code == 0 and "danì" in seen and "such as windows-1252" in seen, seen)
    code, seen = at_terminal(desk, sheet(rows[:2]).encode("cp1250"), b"")
    check(code == 0 and "not UTF-8" not in seen, seen)
    takes(desk, sheet(rows), "--map", "map", unchanged=2, new=1)
    same(exported_column(desk, "claim"), claims)


def microdata_keeps_heights_and_asks_about_strokes(folder, _):
    desk = desk_with_site(folder)
    takes(desk, "<s>Old</s>" + microdata(row(
        1, Claim='10<sup>-6</sup> of CO<i style="vertical-align: sub">2</i> is 5')), new=1)
    text = microdata(row(2, Explanation='It is <del>900</del> <s><b>70</b></s> 60.'))
    report = takes(desk, text, waiting=1)
    same(asks(report), {"struck": 1})
    takes(desk, text, f"--answer={report['questions'][0]['key']}=drop", new=1)
    same([(cells["claim"], cells["rationale"]) for cells in exported_rows(desk)],
         [("10⁻⁶ of CO₂ is 5", "Only on Sundays."), (row(2)["Claim"], "It is 60.")])


def microdata_follows_the_pages_style_sheet(folder, _):
    desk = desk_with_site(folder)
    text = microdata(row(1, Claim='Fee is <i class="old">900</i> 60 and 10<i class="up">6</i> germs'))
    text += ("<style>div { display: none; vertical-align: sub } .up { vertical-align: super }"
             ".old { text-decoration: line-through }</style>")
    report = takes(desk, text, waiting=1)
    same(asks(report), {"struck": 1})
    takes(desk, text, f"--answer={report['questions'][0]['key']}=drop", new=1)
    same(exported_column(desk, "claim"), ["Fee is 60 and 10⁶ germs"])


def microdata_keeps_the_hidden_rest_of_a_value(folder, _):
    desk = desk_with_site(folder)
    takes(desk, microdata(row(1, Claim='The fee did rise<i style="display:none">, but by 2%</i>.')), new=1)
    same(exported_column(desk, "claim"), ["The fee did rise, but by 2%."])


def microdata_follows_rules_with_ancestors(folder, _):
    desk = desk_with_site(folder)
    claim = "It has <u class=a>10<b>6</b></u> germs in 1<b>2</b> lakes."
    takes(desk, "<style>.a b{vertical-align:super}</style>" + microdata(row(1, Claim=claim)), new=1)
    same(exported_column(desk, "claim"), ["It has 10⁶ germs in 12 lakes."])


def a_last_column_without_a_name_is_asked_about(folder, _):
    text = "Claim,Rating,URL,\n{Claim},False,{URL},We read the budget and it is less.\n".format(**row(1))
    same(asks(takes(desk_with_site(folder), text, waiting=1)), {"unread": 1})


def a_column_that_gets_a_long_text_later_is_asked_about(folder, _):
    desk = desk_with_site(folder)
    header = [*HEADER, "Thinking"]
    rows = [row(n, Thinking="See article") for n in range(3)]
    takes(desk, sheet(rows, header), "--map", "map", new=3)
    check("= skip" not in (desk.folder / "map").read_text("utf-8"), "nobody has chosen that")
    rows.append(row(3, Thinking="Tickets cost four euros every day."))
    same(asks(takes(desk, sheet(rows, header), "--map", "map", unchanged=3, waiting=1)),
         {"unread": 1})


def the_apps_words_for_fields_are_known_as_columns(folder, _):
    desk = desk_with_site(folder)
    for path in (Path(__file__).parents[3] / "web/assets/desk/messages").glob("*.json"):
        names = {key.removeprefix("import.field."): name
                 for key, name in json.loads(path.read_text("utf-8")).items()
                 if key.startswith("import.field.") and key != "import.field.skip"}
        report = takes(desk, sheet([], names.values()), "--dry-run")
        same([column["field"] for column in report["columns"]], list(names))
    for name in "Reasons", "Motifs", "Motivos", "الأسباب":
        report = takes(desk, sheet([], ["Claim", "Rating", name]), "--dry-run")
        same(report["columns"][2]["field"], "rationale")


def long_texts_are_left_out_only_after_a_question(folder, _):
    desk = desk_with_site(folder)
    rows = [row(1, Thinking="Tickets cost four euros every day.", Shift="Late"),
            row(2, Thinking="", Shift="Early")]
    header = [*HEADER, "Thinking", "Shift"]
    text = sheet(rows, header)
    for fates in {"new": 1}, {"unchanged": 1}:
        report = takes(desk, text, "--map", "map", waiting=1, **fates)
        same(asks(report), {"unread": 1})
        same(report["questions"][0]["subject"], "Thinking")
    takes(desk, sheet(rows[:1], header), "--column", "rationale=Thinking", "--dry-run", new=1)
    takes(desk, text, "--map", "map", f"--answer={report['questions'][0]['key']}=import",
          new=1, unchanged=1)
    takes(desk, sheet([row(3, Thinking="We asked the port about it.", Shift="")], header),
          "--map", "map", new=1)
    same(set(exported_column(desk, "rationale")), {"Only on Sundays."})


if __name__ == "__main__":
    main([
        every_form_gives_the_same_records,
        ten_desks_come_in_and_their_matches_are_listed,
        another_desks_check_is_evidence_until_that_desk_signs,
        appearances_come_in_every_shape,
        a_dry_run_fits_a_screen_and_keeps_a_map,
        dates_and_encodings_are_not_guessed_in_silence,
        an_encoding_is_asked_once_and_never_garbles_utf8,
        microdata_keeps_heights_and_asks_about_strokes,
        microdata_follows_the_pages_style_sheet,
        microdata_keeps_the_hidden_rest_of_a_value,
        microdata_follows_rules_with_ancestors,
        a_last_column_without_a_name_is_asked_about,
        a_column_that_gets_a_long_text_later_is_asked_about,
        the_apps_words_for_fields_are_known_as_columns,
        long_texts_are_left_out_only_after_a_question,
    ])
