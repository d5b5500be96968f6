/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sheet.h - finds the separator, the header and the rows of a spreadsheet.
 */
#ifndef ASSAY_CLI_TABLES_SHEET_H
#define ASSAY_CLI_TABLES_SHEET_H

#include "map.h"

/* Fills the table, unless no row of the text has two cells. */
void cli_sheet_read(struct cli_table *table, struct assay_bytes text,
                    const struct cli_map *map);

#endif
