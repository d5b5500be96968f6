/* SPDX-License-Identifier: Apache-2.0 */
/*
 * detect_format.h - tells the format of a file of fact checks by its content,
 * and reads it.
 */
#ifndef ASSAY_FORMATS_TABLES_DETECT_FORMAT_H
#define ASSAY_FORMATS_TABLES_DETECT_FORMAT_H

#include "map.h"
#include "page_facts.h"
#include "protocol/reading/charset.h"

/* Whether a file is text that can only be read in an encoding that it doesn't
 * name itself. */
bool fmt_table_needs_encoding(struct assay_bytes bytes);

/* Fills an empty table, or sets its err. For text that is not UTF-8, charset
 * goes before the file's own declaration, and the map's after it. Both may be
 * NULL. */
void fmt_table_read(struct fmt_table *table, struct assay_bytes bytes,
                    const struct assay_charset *charset,
                    const struct fmt_map *map);

/* Adds one of several files. Columns join by their field, else by their name. A
 * file that can't be read, or has no claim or rating, gets a problem and no
 * rows. The table fails only for lack of memory, or with too many rows. */
void fmt_table_add_file(struct fmt_table *table, const char *name,
                        struct assay_bytes bytes,
                        const struct assay_charset *charset,
                        const struct fmt_map *map);

/* Adds a fetched article as one file, named by its address: its reviews, or
 * else one bare row, with the article's links. charset is the server's. */
void fmt_table_add_page(struct fmt_table *table, const char *url,
                        struct assay_bytes page,
                        const struct assay_charset *charset);

/* What any fetched page says about itself. It adds no rows. */
struct fmt_page_facts fmt_table_page_facts(struct fmt_table *table,
                                           const char *url,
                                           struct assay_bytes page,
                                           const struct assay_charset *charset);

#endif
