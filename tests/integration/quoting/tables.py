# SPDX-License-Identifier: Apache-2.0
"""A row of a PDF's table is read as it is seen."""

from pages import TABLE, cite, flat, place_of, refuses, rows, save_pdf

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


def a_quote_into_the_next_row_is_warned_of(folder, _):
    desk = new_desk(folder)
    cite(desk, save_pdf(desk, rows(columns=(480, 280, 72))), "LIND, ANNA 21,000.00")
    check("from one row" in flat(desk.said), desk.said)


def a_quote_into_the_next_column_is_warned_of(folder, _):
    desk = new_desk(folder)
    cite(desk, save_pdf(desk, rows((0,)) + rows((2,))), "BERG, TOM 37,500.00")
    check("from one row" in flat(desk.said), desk.said)


def a_figure_with_a_unit_or_in_a_wide_cell_is_warned_of(folder, _):
    desk = new_desk(folder)
    names = ["Department of Public Works", "Department of Social Care", "Department of Parks and Trees"]
    for figure in ("$%d,500.00", "USD %d", "%d,500,000.00 USD", "about %d.5 millions"):
        figures = [figure % number for number in (37, 21, 11)]
        for left, right in ((names, figures), (figures, names)):
            copy = save_pdf(desk, [(x, 700 - 12 * i, cell) for x, cells in ((72, left), (300, right))
                                   for i, cell in enumerate(cells)])
            cite(desk, copy, f"{left[2]} {right[0]}")
            check("from one row" in flat(desk.said), f"{left[2]} {right[0]}: {desk.said}")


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
    claim = desk.run("blackout", claim, "--words", "CLERK ROTH", "--yes").split()[0]
    same(place_of(desk, claim)["quote"], "BERG, TOM INTERN 1,260.00")


main([any_order_of_cells_gives_the_same_rows, two_columns_of_prose_stay_apart,
      a_quote_into_the_next_row_is_warned_of, a_quote_into_the_next_column_is_warned_of,
      a_figure_with_a_unit_or_in_a_wide_cell_is_warned_of, a_narrow_table_keeps_its_rows,
      a_black_out_keeps_a_quote_in_its_row])
