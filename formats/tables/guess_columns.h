/* SPDX-License-Identifier: Apache-2.0 */
/*
 * guess_columns.h - finds out which column of a spreadsheet has which field: by
 * the map, else by its name, else by its cells.
 */
#ifndef ASSAY_FORMATS_TABLES_GUESS_COLUMNS_H
#define ASSAY_FORMATS_TABLES_GUESS_COLUMNS_H

#include "map.h"

/* Finds the column of each field in a header, and returns how many it found. */
size_t fmt_guess_columns(const struct fmt_map *map,
                         const struct fmt_row *header,
                         size_t columns_out[FMT_FIELD_COUNT]);

/* Takes the column that is full of rating words for the word, if the header
 * names none, or one with numbers. */
void fmt_guess_rating_column(const struct fmt_map *map,
                             struct fmt_table *table);

#endif
