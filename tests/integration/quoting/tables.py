# SPDX-License-Identifier: Apache-2.0
"""A row of a PDF's table is read as it is seen."""

from pages import MILLION, TABLE, cite, flat, pdf_of, place_of, refuses, rows, save_pdf

from driver import check, main, new_desk, same


def any_order_of_cells_gives_the_same_rows(folder, _):
    desk = new_desk(folder)
    for order in ((0, 1, 2), (2, 1, 0), (1, 2, 0), (0, 2, 1)):
        copy = save_pdf(desk, rows(order))
        same(desk.run("capture", "--text", copy).splitlines(), [" ".join(row) for row in TABLE])
        cite(desk, copy, "LIND, ANNA DIRECTOR 37,500.00")
        refuses(desk, copy, "LIND, ANNA 21,000.00")


def two_columns_of_prose_stay_apart(folder, _):
    desk = new_desk(folder)
    left, right = ["The left text begins", "and it goes on here."], ["The right text is", "no table."]
    pieces = [(x, 700 - 11 * i, line) for x, lines in ((320, right), (72, left))
              for i, line in enumerate(lines)]
    text = flat(desk.run("capture", "--text", save_pdf(desk, pieces)))
    check(" ".join(left) in text and " ".join(right) in text, text)


def mixes(desk, copy, words):
    said = flat(refuses(desk, copy, words))
    check("another row" in said, f"{words}: {said}")
    return said


def a_figure_of_the_next_row_is_refused(folder, _):
    desk = new_desk(folder)
    copy = save_pdf(desk, rows(columns=(480, 280, 72)))
    said = mixes(desk, copy, "LIND, ANNA 21,000.00")
    check("Row: 37,500.00 DIRECTOR [LIND, ANNA] Row: [21,000.00] CLERK ROTH, IDA" in said, said)
    mixes(desk, copy, "37,500.00 DIRECTOR LIND, ANNA 21,000.00 CLERK")
    mixes(desk, save_pdf(desk, rows()), "37,500.00 ROTH, IDA")
    long = save_pdf(desk, [(x, 700 - 12 * i, cell) for i, row in enumerate(
        [("Head of the Harbor Works", "37,500", "Acme Inc."), ("Clerk of the Town Hall", "900", "Tom Berg"),
         ("Clerk of the Old Court", "700", "Ida Roth")]) for x, cell in zip((72, 280, 480), row)])
    mixes(desk, long, "Tom Berg Clerk of the Old Court 700")
    mixes(desk, long, "Head of the Harbor Works 37,500 Acme Inc. Clerk")
    mixes(desk, save_pdf(desk, [(72, 700, "37,500"), (280, 700, "Acme Inc."), (72, 688, "900"),
                                (280, 688, "Berg Ltd.")]), "Acme Inc. 900")


def whole_rows_and_paragraphs_can_be_quoted(folder, _):
    desk = new_desk(folder)
    claim = cite(desk, save_pdf(desk, rows()), " ".join(TABLE[0] + TABLE[1]))
    check("from one row" in flat(desk.said), desk.said)
    same(place_of(desk, claim)["is_across_rows"], False)
    copy = save_pdf(desk, [(72, 700, "The Annual Report 2024"), (72, 670, "It began well. Fares fell in 2019."),
                           (72, 640, "Nobody knows why that was so. They rose again."),
                           (72, 600, "40%"), (72, 580, "of all riders walk home")])
    for words in ("Fares fell in 2019. Nobody knows", "Report 2024 It began well. Fares fell in 2019.",
                  "40% of all riders walk home"):
        same([words, place_of(desk, cite(desk, copy, words))["is_across_rows"]], [words, False])


def prose_lists_and_numbered_lines_are_no_tables(folder, _):
    desk = new_desk(folder)

    def lines(*texts, labels=()):
        pieces = [[(40, 700 - 11 * i, label)] if label else [] for i, label in enumerate(labels or [""] * 3)]
        return save_pdf(desk, [piece for i, text in enumerate(texts)
                               for piece in pieces[i] + [(72, 700 - 11 * i, text)]])

    ends = lines("The council met on Monday and heard that spending on the harbour rose by 12",
                 "percent last year, and that the number of visitors has not been higher since 2019",
                 "according to the treasurer, who asked for more time to look at all of the books.")
    begins = lines("The audit office has now finished its review of the accounts and it has found that",
                   "40 percent of the contracts were awarded without any tender, and no fewer than",
                   "12 officials signed them, although the rules of the town forbid this very clearly.")
    hearing = lines("A. As I have said before, I never told the", "board about the money that we had",
                    "lost in the spring of that year", labels=("7", "8", "9"))
    plan = lines("close 3 libraries", "hire 40 nurses", "build a pier", labels=("1.", "2.", "3."))
    for copy, words in ((ends, "rose by 12 percent"), (begins, "no fewer than 12 officials"),
                        (hearing, "never told the 8 board"), (plan, "close 3 libraries 2. hire 40 nurses")):
        same([words, place_of(desk, cite(desk, copy, words))["is_across_rows"]], [words, False])


def a_figure_of_the_next_column_is_refused(folder, _):
    desk = new_desk(folder)
    mixes(desk, save_pdf(desk, rows((0,)) + rows((2,))), "BERG, TOM 37,500.00")
    mixes(desk, save_pdf(desk, rows((0,)) + [(480, 710, "PAY")] + rows((2,))), "BERG, TOM PAY 37,500.00")
    names = ["Department of Public Works", "Department of Social Care", "Department of Parks and Trees"]
    for figure in ("$%d,500.00", "USD %d", "%d,500,000.00 USD", "about %d.5 millions"):
        figures = [figure % number for number in (37, 21, 11)]
        for left, right in ((names, figures), (figures, names)):
            copy = save_pdf(desk, [(x, 700 - 12 * i, cell) for x, cells in ((72, left), (300, right))
                                   for i, cell in enumerate(cells)])
            mixes(desk, copy, f"{left[2]} {right[0]}")


def a_cell_of_two_lines_keeps_its_own_figure(folder, _):
    desk = new_desk(folder)
    copy = save_pdf(desk, [piece for i, (name, pay) in enumerate([("Works", "37,500"), ("Care", "21,000")])
                           for piece in ((72, 700 - 30 * i, "Department of"), (72, 690 - 30 * i, name),
                                         (300, 700 - 30 * i, pay))])
    cite(desk, copy, "Department of Works 37,500")
    mixes(desk, copy, "37,500 Department of Care")
    copy = save_pdf(desk, [(72, 700, "120,000"), (108, 700, "Harbour Rescue and"), (108, 690, "Lifeboats"),
                           (72, 680, "45,500"), (108, 680, "Friends of the Library")])
    cite(desk, copy, "120,000 Harbour Rescue and Lifeboats")
    mixes(desk, copy, "Harbour Rescue and Lifeboats 45,500")


def a_table_goes_on_in_the_next_page(folder, _):
    desk = new_desk(folder)
    pages = ([(72, 500 - 11 * i, row) for i, row in enumerate(table)] for table in (
        ["Ann Miller 52,000", "Cy Young 33,000"], ["Di Prince 44,000", "Ed Lamb 18,000"]))
    copy = desk.run("capture", desk.write("pay.pdf", pdf_of(*pages)), "--url", "https://city.example/p.pdf")
    mixes(desk, copy, "33,000 Di Prince")


def a_tight_table_with_figures_in_the_middle_keeps_its_rows(folder, _):
    desk = new_desk(folder)
    table = [("Carl Moe", "5,500", "Oslo"), ("Dina Fox", "7,700", "Bern"), ("Elsa Gant", "8,800", "Rome")]
    copy = save_pdf(desk, [(x, 700 - 11 * i, cell) for i, row in enumerate(table)
                           for x, cell in zip((72, 113, 138), row)])
    same(desk.run("capture", "--text", copy).splitlines(), [" ".join(row) for row in table])
    mixes(desk, copy, "5,500 Oslo Dina Fox")


def a_joined_number_is_refused(folder, _):
    desk = new_desk(folder)
    copy = save_pdf(desk, MILLION)
    check("[10⁶]" in refuses(desk, copy, "106 cells"), desk.said)
    same(place_of(desk, cite(desk, copy, "10⁶ cells"))["page_quote"], None)


def a_narrow_table_keeps_its_rows(folder, _):
    desk = new_desk(folder)
    table = [("5,500", "Carl Moe", "Oslo"), ("7,700", "Dina Fox", "Bern"), ("8,800", "Eli Gant", "Rome")]
    for cells in ({0: 72, 1: 98}, {1: 72, 0: 112}, {1: 72, 0: 122, 2: 151}):
        copy = save_pdf(desk, [(x, 700 - 14 * i, row[cell]) for i, row in enumerate(table)
                               for cell, x in cells.items()])
        same(desk.run("capture", "--text", copy).splitlines(),
             [" ".join(row[cell] for cell in cells) for row in table])


def a_black_out_keeps_a_quote_in_its_row(folder, _):
    desk = new_desk(folder)
    claim = cite(desk, save_pdf(desk, rows()), "BERG, TOM INTERN 1,260.00")
    claim = desk.run("blackout", claim, "--words", "CLERK ROTH", "--keep-forms", "--yes").split()[0]
    same(place_of(desk, claim)["quote"], "BERG, TOM INTERN 1,260.00")


main([any_order_of_cells_gives_the_same_rows, two_columns_of_prose_stay_apart,
      a_figure_of_the_next_row_is_refused, whole_rows_and_paragraphs_can_be_quoted,
      prose_lists_and_numbered_lines_are_no_tables, a_table_goes_on_in_the_next_page,
      a_figure_of_the_next_column_is_refused, a_cell_of_two_lines_keeps_its_own_figure,
      a_tight_table_with_figures_in_the_middle_keeps_its_rows, a_joined_number_is_refused,
      a_narrow_table_keeps_its_rows,
      a_black_out_keeps_a_quote_in_its_row])
