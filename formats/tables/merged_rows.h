/* SPDX-License-Identifier: Apache-2.0 */
/*
 * merged_rows.h - makes one check of the rows that a claim's cell is merged
 * over.
 */
#ifndef ASSAY_FORMATS_TABLES_MERGED_ROWS_H
#define ASSAY_FORMATS_TABLES_MERGED_ROWS_H

#include "table.h"

/* Adds the lists and the rationale of a row to the first row of its check, and
 * fills that row's empty fields. False, with nothing changed, if the two differ
 * in another field, such as the rating or the address. */
bool fmt_merged_join(struct fmt_table *table, struct fmt_row *first,
                     const struct fmt_row *row);

#endif
