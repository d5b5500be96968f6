/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cell_kinds.h - what a cell looks like, whatever its column is called.
 */
#ifndef ASSAY_FORMATS_TABLES_CELL_KINDS_H
#define ASSAY_FORMATS_TABLES_CELL_KINDS_H

#include "map.h"

enum fmt_cell_kind {
    FMT_CELL_EMPTY,
    FMT_CELL_RATING, /* A word that the map or the vocabulary has. */
    FMT_CELL_ADDRESS,
    FMT_CELL_DATE,
    FMT_CELL_SENTENCE, /* Several words besides any addresses. */
    FMT_CELL_OTHER,
    FMT_CELL_KIND_COUNT
};

enum fmt_cell_kind fmt_cell_kind(const struct fmt_map *map, const char *cell);

/* Whether it has more words than a name or a label would. */
bool fmt_cell_is_long(const char *cell);

/* Whether a text is digits, perhaps with a sign and a fraction. */
bool fmt_cell_is_number(struct assay_bytes text);

#endif
