/* SPDX-License-Identifier: Apache-2.0 */
/*
 * list_cells.h - cells that have several topics, addresses or sources: one in
 * each line, between commas, or as a program printed its list.
 */
#ifndef ASSAY_FORMATS_TABLES_LIST_CELLS_H
#define ASSAY_FORMATS_TABLES_LIST_CELLS_H

#include "../fields/fact_check.h"
#include "table.h"

/* Sources of one check; an article with more links is a list of links. */
#define FMT_SOURCES_MAX 256

/* Each keeps its result in the table, without repeats, and returns false if it
 * had to leave something out: something invalid, or past a limit. */
bool fmt_lists_topics(struct fmt_table *table, struct assay_bytes cell,
                      struct fmt_check_texts *topics_out);
bool fmt_lists_addresses(struct fmt_table *table, struct assay_bytes cell,
                         struct fmt_check_texts *addresses_out);
bool fmt_lists_sources(struct fmt_table *table, struct assay_bytes cell,
                       struct fmt_check *check);

/* Each adds a cell that the functions above read back. */
void fmt_lists_write(const struct fmt_check_texts *texts,
                     struct assay_buffer *cell);
void fmt_lists_write_sources(const struct fmt_check *check,
                             struct assay_buffer *cell);

#endif
