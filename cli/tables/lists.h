/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lists.h - cells that have several topics, addresses or sources: one in each
 * line, between commas, or as a program printed its list.
 */
#ifndef ASSAY_CLI_TABLES_LISTS_H
#define ASSAY_CLI_TABLES_LISTS_H

#include "table.h"
#include "web/formats/check.h"

/* Sources of one check; an article with more links is a list of links. */
#define CLI_SOURCES_MAX 256

/* Each keeps its result in the table, without repeats, and returns false if it
 * had to leave something out: an invalid address, or one past a limit. */
bool cli_lists_topics(struct cli_table *table, struct assay_bytes cell,
                      struct web_check_texts *topics_out);
bool cli_lists_addresses(struct cli_table *table, struct assay_bytes cell,
                         struct web_check_texts *addresses_out);
bool cli_lists_sources(struct cli_table *table, struct assay_bytes cell,
                       struct web_check *check);

/* Each adds a cell that the functions above read back. */
void cli_lists_write(const struct web_check_texts *texts,
                     struct assay_buffer *cell);
void cli_lists_write_sources(const struct web_check *check,
                             struct assay_buffer *cell);

#endif
