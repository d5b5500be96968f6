/* SPDX-License-Identifier: Apache-2.0 */
/*
 * workbook_rows.h - makes one table of the sheets of a workbook that have a
 * claim and a rating. The table's files account for the other sheets.
 */
#ifndef ASSAY_FORMATS_TABLES_WORKBOOK_ROWS_H
#define ASSAY_FORMATS_TABLES_WORKBOOK_ROWS_H

#include "../workbook/workbook.h"
#include "map.h"

/* Fills an empty table. If no sheet has both columns, it gets the likeliest
 * sheet, so that a person can name them. */
void fmt_workbook_rows(struct fmt_table *table, struct assay_bytes bytes,
                       const struct fmt_map *map,
                       fmt_workbook_read_fn read_sheets);

#endif
