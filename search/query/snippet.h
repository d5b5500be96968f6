/* SPDX-License-Identifier: Apache-2.0 */
/*
 * snippet.h - the piece of a record that shows why it was found.
 */
#ifndef ASSAY_SEARCH_QUERY_SNIPPET_H
#define ASSAY_SEARCH_QUERY_SNIPPET_H

#include "pattern.h"

/* Takes the field with the most wanted phrases, and there the passage with the
 * most of them. The snippet borrows from the field. */
void search_snippet_make(struct search_pattern *pattern,
                         const struct search_fields *fields,
                         struct search_snippet *snippet_out);

/* The same for one field, with an array of further marks in any order. */
void search_snippet_with(struct search_pattern *pattern,
                         const struct search_field_text *field,
                         const struct assay_buffer *marks,
                         struct search_snippet *snippet_out);

/* Adds a mark that does not begin before the last one, if there is room. Marks
 * that touch become one. */
void search_snippet_mark(struct search_snippet *snippet,
                         struct search_mark mark);

#endif
