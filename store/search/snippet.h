/* SPDX-License-Identifier: Apache-2.0 */
/*
 * snippet.h - the piece of a record that shows why it was found.
 */
#ifndef ASSAY_STORE_SEARCH_SNIPPET_H
#define ASSAY_STORE_SEARCH_SNIPPET_H

#include "pattern.h"

/* Takes the field with the most wanted phrases, and there the passage with the
 * most of them. The snippet borrows from the field. */
void store_snippet_make(struct store_pattern *pattern,
                        const struct store_fields *fields,
                        struct store_snippet *snippet_out);

/* Adds a mark that does not begin before the last one, if there is room. Marks
 * that touch become one. */
void store_snippet_mark(struct store_snippet *snippet, struct store_mark mark);

#endif
