/* SPDX-License-Identifier: Apache-2.0 */
/*
 * spreadsheet.h - finds the separator, the header and the rows of a
 * spreadsheet.
 */
#ifndef ASSAY_FORMATS_TABLES_SPREADSHEET_H
#define ASSAY_FORMATS_TABLES_SPREADSHEET_H

#include "map.h"

/* Fills the table, unless no row of the text has two cells. */
void fmt_sheet_read(struct fmt_table *table, struct assay_bytes text,
                    const struct fmt_map *map);

#endif
