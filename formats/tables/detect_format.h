/* SPDX-License-Identifier: Apache-2.0 */
/*
 * detect_format.h - tells the format of a file of fact checks by its content,
 * and reads it.
 */
#ifndef ASSAY_FORMATS_TABLES_DETECT_FORMAT_H
#define ASSAY_FORMATS_TABLES_DETECT_FORMAT_H

#include "map.h"
#include "protocol/reading/charset.h"

/* Fills an empty table, or sets its err. charset may be NULL. After a success,
 * the table's remark has what was assumed about the encoding, if anything. */
void fmt_table_read(struct fmt_table *table, struct assay_bytes bytes,
                    const struct assay_charset *charset,
                    const struct fmt_map *map);

#endif
