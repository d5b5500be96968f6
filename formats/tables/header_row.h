/* SPDX-License-Identifier: Apache-2.0 */
/*
 * header_row.h - finds the header among the first rows of a sheet, or finds
 * that there is none.
 */
#ifndef ASSAY_FORMATS_TABLES_HEADER_ROW_H
#define ASSAY_FORMATS_TABLES_HEADER_ROW_H

#include "map.h"

/* Titles and notes above a header are not longer than this. */
#define FMT_HEADER_ROWS_MAX 50

/* Begin with zeros. */
struct fmt_header_search {
    size_t number; /* Of the row that is most like a header. */
    size_t score;  /* 0 if no row is. */
    bool is_named; /* That row has known names, and looks like no check. */
    size_t first;  /* The number of the first row with two cells. */
    bool begins_with_check;
    size_t typed_count; /* Cells that are ratings, addresses or dates. */
};

void fmt_header_consider(struct fmt_header_search *search,
                         const struct fmt_map *map, const struct fmt_row *row);

/* Whether the rows from search->first on are all checks. */
bool fmt_header_is_missing(const struct fmt_header_search *search,
                           const struct fmt_map *map);

/* Makes the header as wide as the widest row. Added columns have no name. In a
 * table without a header, they are named by letters, as in a spreadsheet. */
void fmt_header_complete(struct fmt_table *table);

/* Sheets that were joined have their header several times. */
bool fmt_header_is_repeated(const struct fmt_table *table,
                            const struct fmt_row *row);

#endif
