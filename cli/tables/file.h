/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file.h - tells the format of a file of fact checks by its content, and reads
 * it.
 */
#ifndef ASSAY_CLI_TABLES_FILE_H
#define ASSAY_CLI_TABLES_FILE_H

#include "map.h"
#include "protocol/reading/charset.h"

/* Fills an empty table, or sets its err. charset may be NULL. After a success,
 * the table's remark has what was assumed about the encoding, if anything. */
void cli_table_read(struct cli_table *table, struct assay_bytes bytes,
                    const struct assay_charset *charset,
                    const struct cli_map *map);

#endif
