# SPDX-License-Identifier: Apache-2.0
"""Workbooks as desks keep them, and files that only look like one."""

import datetime
import io
import os
import re
import signal
import zipfile

import openpyxl
from openpyxl.comments import Comment
from openpyxl.styles import Font
from openpyxl.utils.datetime import CALENDAR_MAC_1904

from integration.archives.doubts import answer, asks
from integration.archives.importing import (HEADER, desk_with_site, exported_rows,
                                            rejects, row, sheet, takes)
from driver import check, main, same, until
from driver.helpers import files_of, stopped_helper

DAY = datetime.datetime(2019, 6, 22, 23, 30)
SHEET = "xl/worksheets/sheet1.xml"


def saved(book):
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def workbook(*rows):
    book = openpyxl.Workbook()
    for cells in [HEADER, *(list(cells.values()) for cells in rows)]:
        book.active.append(cells)
    return book


def zipped(members):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return file.getvalue()


def with_rows(xml, prolog=""):
    """An .xlsx whose sheet has these rows."""
    with zipfile.ZipFile(io.BytesIO(saved(workbook()))) as archive:
        members = {name: archive.read(name) for name in archive.namelist()}
    return zipped({**members, SHEET: f"{prolog}<worksheet><sheetData>{xml}"
                   "</sheetData></worksheet>"})


def ods(tables, manifest=""):
    return zipped({
        "mimetype": "application/vnd.oasis.opendocument.spreadsheet",
        "META-INF/manifest.xml": f"<manifest>{manifest}</manifest>",
        "styles.xml": '<styles><style name="Gone"><text-properties '
        'text-line-through-style="solid"/></style><style name="x" '
        'parent-style-name="Gone"/><style name="kept"><text-properties '
        'text-line-through-type="none"/></style><style name="up"><text-properties '
        'text-position="super 58%"/></style><style name="down"><text-properties '
        'text-position="-33% 58%"/></style><style name="level"><text-properties '
        'text-position="0% 100%"/></style></styles>',
        "content.xml": '<office:document-content><style:style style:name="h">'
        '<style:table-properties table:display="false"/></style:style>'
        f"<office:spreadsheet>{tables}</office:spreadsheet>"
        "</office:document-content>"})


def cell(text, attributes="", before=""):
    return (f"<table:table-cell {attributes}>{before}<text:p>{text}</text:p>"
            "</table:table-cell>")


def line(*cells, repeats=1):
    return (f'<table:table-row table:number-rows-repeated="{repeats}">'
            f'{"".join(cells)}</table:table-row>')


def table(*lines, style=""):
    return (f'<table:table table:name="A" table:style-name="{style}">'
            f'{line(*map(cell, HEADER))}{"".join(lines)}</table:table>')


def columns(desk, *names):
    return [[cells[name] for name in names] for cells in exported_rows(desk)]


def an_xlsx_gives_what_its_csv_gives(folder, _):
    desk = desk_with_site(folder)
    book = workbook(row(1, Date=DAY, URL="Read"), row(2, Date=None),
                    row(3, Date=43638, Sources="The port"))
    checks = book.active
    checks.insert_rows(1, 2)
    checks["A1"] = "Checks of 2019"
    checks["C4"].hyperlink = row(1)["URL"]
    checks["C5"].hyperlink = "https://harbor.example/stale"
    checks["G6"].hyperlink = row(3)["Sources"]
    checks["A4"].comment = Comment("Ask the lawyer", "Ann")
    checks["XFD5"] = "a stray note"
    checks.merge_cells("D4:D5")
    more = book.create_sheet("More")
    more.append(HEADER[::-1])
    more.append(list(row(
        4, URL='=HYPERLINK("https://harbor.example/4","Read")').values())[::-1])
    book.create_sheet("Legend", 0).append(["False", "The claim is not true"])
    drafts = book.copy_worksheet(more)
    drafts["G2"] = "A hidden draft"
    drafts.sheet_state = "hidden"
    takes(desk, saved(book), new=4)
    takes(desk, sheet([row(n) for n in (1, 2, 3, 4)]), name="csv", unchanged=4)


def dates_truth_values_and_formulas_are_read_as_shown(folder, _):
    desk = desk_with_site(folder)
    book = workbook(row(1, Date=DAY, Rating=False), row(2, Date=DAY),
                    row(3, Speaker="#N/A", Rating="Misleading"),
                    row(4, Date="=D2"))
    book.epoch = CALENDAR_MAC_1904
    book.active["D2"].number_format = "mm-dd-yy"
    book.active["D3"].number_format = '[$-407]d"."\\ mmmm\\ yyyy;@'
    report = takes(desk, saved(book), new=3, refused=1)
    same(report["remarks"][0]["text"][:24], "A formula has no result.")
    same(columns(desk, "assay-rating", "published", "speaker"),
         [["false", "2019-06-22", "Zoë Marsh"]] * 2 +
         [["misleading", "2019-06-22", ""]])


def rich_text_and_saved_results_are_plain_text(folder, _):
    desk = desk_with_site(folder)
    takes(desk, with_rows(
        '<row><c t="inlineStr"><is><t>Claim</t></is></c>'
        '<c t="str"><v>Rating</v></c></row><row><c t="inlineStr"><is>'
        "<r><t>Bold </t></r><r><t>_x005F_x0041_ _x0042_</t></r>"
        '<rPh><t>aid</t></rPh></is></c><c t="str"><f>Z9</f><v>Fake</v></c>'
        "</row>"), "--own", new=1)
    same(columns(desk, "claim", "word"), [["Bold _x0041_ B", "Fake"]])


def an_ods_gives_the_same(folder, _):
    desk = desk_with_site(folder)
    gap = '<table:table-cell table:number-columns-repeated="16000"/>'
    first = line(
        cell("Ferry<text:s/><text:span>1</text:span> is free of charge.",
             before="<office:annotation><text:p>No</text:p></office:annotation>"),
        cell("False"),
        cell('<text:a xlink:href="https://harbor.example/1">Read</text:a>'),
        cell("22.06.19", 'office:value-type="date" table:number-rows-spanned="2"'
             ' office:date-value="2019-06-22T23:30:00"'),
        *map(cell, list(row(1).values())[4:]), gap)
    second = line(
        cell("Twice"), cell("FALSCH", 'office:value-type="boolean" '
                            'office:boolean-value="false"'),
        cell("https://harbor.example/2"), cell("2019-06-22"),
        cell("One</text:p><text:p>two", 'table:number-columns-repeated="2"'),
        repeats=2)
    takes(desk, ods(table(first, line(gap, repeats=5), second,
                          line(gap, repeats=1048000)) +
                    table(line(cell("Hidden"), cell("True")), style="h")),
          new=2, repeated=1)
    same(columns(desk, "word", "rationale")[1], ["FALSE", "One\ntwo"])
    takes(desk, sheet([row(1)]), name="csv", unchanged=1)


def with_runs(book):
    """Saves it with the words between tildes struck out, and those between
    carets in a plain font of their own."""
    def run(text):
        font = {"~": "<rPr><strike/></rPr>", "^": '<rPr><strike val="0"/></rPr>'}
        return f"<r>{font.get(text[:1], '')}<t>{text.strip('~^')}</t></r>"

    def runs(found):
        return "".join(map(run, re.split("([~^].*?[~^])", found[1])))

    with zipfile.ZipFile(io.BytesIO(saved(book))) as archive:
        return zipped({name: re.sub("<t>([^<]*[~^][^<]*)</t>", runs,
                                    archive.read(name).decode())
                       for name in archive.namelist()})


def an_answer_covers_only_the_hidden_rows_that_were_shown(folder, _):
    desk = desk_with_site(folder)
    book = workbook(row(1), row(2))
    book.active.row_dimensions[3].hidden = True
    first = takes(desk, saved(book), new=1, waiting=1)
    same(asks(first), {"hidden": 1})
    takes(desk, saved(book), answer(first, "import"), unchanged=1, new=1)
    takes(desk, saved(book), unchanged=2)
    book.active.append(list(row(3, Date="soon").values()))
    book.active.row_dimensions[4].hidden = True
    later = takes(desk, saved(book), answer(first, "import"),
                  "--answer=hidden=import", unchanged=2, waiting=1)
    takes(desk, saved(book), answer(later, "skip"), unchanged=2, skipped=1)


def struck_words_wait_and_can_be_dropped(folder, _):
    desk = desk_with_site(folder)
    book = workbook(row(1, Notes="~Ask Al~"), row(2), row(3, Rating="~True~\nFalse"),
                    row(4, Claim="It costs ~25~ 52 euros."),
                    row(5, Speaker="Al ^Bo^", Sources="The port"))
    book.active["H1"] = "Notes"
    book.active["G6"].hyperlink = "https://wrong.example/"
    for place in "A3", "E6", "G6":
        book.active[place].font = Font(strike=True)
    report = takes(desk, with_runs(book), new=1, waiting=4)
    same(asks(report), {"struck": 4})
    takes(desk, with_runs(book), answer(report, "skip"), unchanged=1, skipped=4)
    drop = answer(report, "drop")
    takes(desk, with_runs(book), drop, unchanged=1, new=3, skipped=1)
    rating, claim, speaker = exported_rows(desk)[1:]
    same([rating["word"], claim["claim"], speaker["speaker"], speaker["sources"]],
         ["False", "It costs 52 euros.", "Bo", ""])
    takes(desk, with_runs(book), drop, unchanged=4, skipped=1)
    takes(desk, with_runs(book), unchanged=4, waiting=1)


def a_later_answer_leaves_signed_struck_words_alone(folder, _):
    desk = desk_with_site(folder)
    rows = [row(n, Claim=f"Pier {n} is ~not~ open.") for n in (1, 2)]
    one, both = with_runs(workbook(rows[0])), with_runs(workbook(*rows))
    keep = answer(takes(desk, one, waiting=1), "import")
    takes(desk, one, keep, new=1)
    later = takes(desk, both, keep, unchanged=1, waiting=1)
    takes(desk, both, answer(later, "drop"), unchanged=1, new=1)
    takes(desk, both, answer(later, "import"), unchanged=2)
    same(columns(desk, "claim"), [["Pier 1 is not open."], ["Pier 2 is open."]])


def an_ods_hides_and_strikes_out_too(folder, _):
    desk = desk_with_site(folder)
    struck = '<text:span text:style-name="x">{}</text:span>'.format
    link = '<text:a xlink:href="https://port.example/{}">{}</text:a>'.format
    content = ods(table(
        '<table-column number-columns-repeated="4"/>'
        '<table-column default-cell-style-name="x"/>',
        line(cell("Filtered"), cell("True")).replace(">", ' visibility="filter">', 1),
        line(cell("Cancelled", 'style-name="x"'), cell("True")),
        line(cell(f"It costs{struck(' 25 ')}52 euros."),
             cell('True <span style-name="kept">False</span>', 'style-name="x"'),
             cell(""), cell(""), cell("Al"), cell(""),
             cell(f"{link(1, struck('old'))} {link(2, 'new')}"))))
    report = takes(desk, content, "--own", waiting=3)
    same(asks(report), {"hidden": 1, "struck": 2})
    takes(desk, content, "--own", answer(report, "skip"),
          f"--answer={report['questions'][1]['key']}=drop", new=1, skipped=2)
    same(columns(desk, "claim", "word", "speaker", "sources"),
         [["It costs 52 euros.", "False", "", "https://port.example/2"]])


def raised_and_lowered_digits_keep_their_height(folder, _):
    def run(text, height):
        return f'<r><rPr><vertAlign val="{height}"/></rPr><t>{text}</t></r>'

    desk = desk_with_site(folder)
    takes(desk, saved(workbook(row(1, Claim="It has 106 germs in H2O."))), new=1)
    book = workbook(row(1, Claim="RUNS"), row(2, Claim="OWN", Speaker="Unit 7"))
    for place in "A3", "C3", "E3":
        book.active[place].font = Font(vertAlign="superscript")
    runs = {"RUNS": f"<r><t>It has 10</t></r>{run('_x0036_', 'superscript')}<r><t> germs in H"
                    f"</t></r>{run('2', 'subscript')}{run('O.', 'baseline')}",
            "OWN": f"<r><t>14</t></r>{run('C is 5 years old.', 'baseline')}"}
    with zipfile.ZipFile(io.BytesIO(saved(book))) as archive:
        raised = zipped({name: re.sub("<t>(RUNS|OWN)</t>", lambda found: runs[found[1]],
                                      archive.read(name).decode())
                         for name in archive.namelist()})
    same(takes(desk, raised, changed=1, new=1)["checks"][0]["changes"],
         [{"field": "claim", "old": "It has 106 germs in H2O.",
           "new": "It has 10⁶ germs in H₂O."}])
    takes(desk, ods(table(line(
        cell('Air has 10<span style-name="up">-3</span> CO<span style-name="down">2</span>.'),
        cell("False"), cell("https://harbor.example/3"), cell(""),
        cell('3<span style-name="level">He 4</span>', 'style-name="up"')))), name="ods", new=1)
    same(sorted(columns(desk, "url", "claim", "speaker")),
         [["https://harbor.example/1", "It has 10⁶ germs in H₂O.", "Zoë Marsh"],
          ["https://harbor.example/2", "¹⁴C is 5 years old.", "Unit ⁷"],
          ["https://harbor.example/3", "Air has 10⁻³ CO₂.", "³He 4"]])


def a_merged_claim_is_one_check_with_all_its_sources(folder, _):
    desk = desk_with_site(folder)
    book = workbook(row(1), *(row(n, URL=None) for n in (2, 3, 4)), row(5))
    book.active.merge_cells("A2:A6")
    book.active.merge_cells("B2:B5")
    book.active["G4"].font = Font(strike=True)
    report = takes(desk, saved(book), "--dry-run", new=1, waiting=1)
    takes(desk, saved(book), answer(report, "drop"), new=2)
    same([cells["sources"].split()[:3] for cells in exported_rows(desk)][0],
         [row(n)["Sources"] for n in (1, 2, 4)])
    same(columns(desk, "rationale"), [["Only on Sundays."]] * 2)
    takes(desk, saved(book), unchanged=2)


def names_in_the_zip_may_have_backslashes(folder, _):
    with zipfile.ZipFile(io.BytesIO(saved(workbook(row(1))))) as archive:
        members = {name.replace("/", "\\"): archive.read(name)
                   for name in archive.namelist()}
    takes(desk_with_site(folder), zipped(members), new=1)


def our_own_workbook_comes_back_whole(folder, _):
    desk, other = desk_with_site(folder), desk_with_site(folder, "other")
    sources = " ".join(f"https://a.example/{n}/{'x' * 900}" for n in range(40))
    takes(desk, sheet([row(1, Claim="=1+1 _x0041_", Sources=sources)]), new=1)
    path = desk.folder / "out.xlsx"
    desk.run("export", "--xlsx", "-o", str(path))
    takes(other, path.read_bytes(), "--own", new=1)
    same(columns(other, "claim", "sources"), columns(desk, "claim", "sources"))


def an_export_names_a_missing_temporary_folder(folder, _):
    desk = desk_with_site(folder)
    desk.refuses(f"{folder}/gone", "export", "--xlsx", "-o", f"{folder}/checks.xlsx", code=4,
                 env={**os.environ, "TMPDIR": f"{folder}/gone"})


def what_is_no_workbook_is_refused_with_its_cause(folder, _):
    desk = desk_with_site(folder)
    whole = saved(workbook(row(1)))
    office = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(504)
    filled = cell("x" * 500, 'table:number-columns-repeated="16000"')
    for why, content in [
        ("cut off or damaged", whole[:len(whole) // 2]),
        ("cut off or damaged", with_rows("<row>")),
        ("cut off or damaged", with_rows('<row><c t="s"><v>99</v></c></row>')),
        ("cut off or damaged", with_rows("<a>" * 200 + "</a>" * 200)),
        ("cut off or damaged", with_rows("", '<!DOCTYPE a [<!ENTITY b "c">]>')),
        ("is encrypted", office + "EncryptedPackage".encode("utf-16-le")),
        ("is encrypted", ods("", "<encryption-data/>")),
        ("old Excel workbook", office),
        ("no workbook", zipped({"checks.csv": sheet([row(1)])})),
        ("no visible sheet", saved(openpyxl.Workbook())),
        ("far more data", with_rows(" " * (40 << 20))),
        ("far more data", with_rows(f'<row r="{" " * (2 << 20)}"/>')),
        ("far more data", ods(table(line(filled, repeats=1000000)))),
    ]:
        rejects(desk, why, content)
    same(exported_rows(desk), [])


def the_reader_has_no_ledger_and_may_be_ended(folder, _):
    desk = desk_with_site(folder)
    path = desk.write("slow.xlsx", with_rows("<row/>" * 10**6))

    def start_and_stop_reader():
        """None if the reader has finished before it could be stopped."""
        command = desk.spawn("import", path)
        while command.poll() is None:
            if reader := stopped_helper(command.pid, "assay-workbook"):
                return command, reader
        command.communicate()
        return None

    command, reader = until(start_and_stop_reader, "the reader is confined")
    files = files_of(reader)
    os.kill(int(reader.name), signal.SIGKILL)
    said = " ".join(command.communicate()[1].split())
    check(".mdb" not in files and "libexpat" in files, files)
    check("was killed" in said and command.returncode == 3, said)

    command, reader = until(start_and_stop_reader, "the reader is confined")
    command.send_signal(signal.SIGINT)
    command.communicate()
    same(command.returncode, -signal.SIGINT)
    until(lambda: not (reader / "exe").exists(), "the reader ends with its command")
    same(exported_rows(desk), [])


if __name__ == "__main__":
    main([
        an_xlsx_gives_what_its_csv_gives,
        dates_truth_values_and_formulas_are_read_as_shown,
        rich_text_and_saved_results_are_plain_text,
        an_ods_gives_the_same,
        an_answer_covers_only_the_hidden_rows_that_were_shown,
        struck_words_wait_and_can_be_dropped,
        a_later_answer_leaves_signed_struck_words_alone,
        an_ods_hides_and_strikes_out_too,
        raised_and_lowered_digits_keep_their_height,
        a_merged_claim_is_one_check_with_all_its_sources,
        names_in_the_zip_may_have_backslashes,
        our_own_workbook_comes_back_whole,
        an_export_names_a_missing_temporary_folder,
        what_is_no_workbook_is_refused_with_its_cause,
        the_reader_has_no_ledger_and_may_be_ended,
    ])
