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


def a_black_out_keeps_a_quote_in_its_row(folder, _):
    desk = new_desk(folder)
    claim = cite(desk, save_pdf(desk, rows()), "BERG, TOM INTERN 1,260.00")
    claim = desk.run("blackout", claim, "--words", "CLERK ROTH", "--yes").split()[0]
    same(place_of(desk, claim)["quote"], "BERG, TOM INTERN 1,260.00")


main([any_order_of_cells_gives_the_same_rows, two_columns_of_prose_stay_apart,
      a_quote_into_the_next_row_is_warned_of, a_quote_into_the_next_column_is_warned_of,
      a_black_out_keeps_a_quote_in_its_row])
