/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hits.h - a page of hits as JSON, in the shape "assay-hits/1" of
 * docs/engineers/json.md.
 */
#ifndef ASSAY_PRESENT_JSON_HITS_H
#define ASSAY_PRESENT_JSON_HITS_H

#include "formats/text/json_writer.h"
#include "search/query/search.h"

/* One hit; only a similar one has a likeness. */
json_t *present_json_hit(struct fmt_doc *doc, struct store_view *view,
                         const struct search_hit *hit, bool is_similar);

/* One of a hit's verdicts, with the words that it rates. */
json_t *present_json_hit_verdict(struct fmt_doc *doc, struct store_view *view,
                                 const struct store_verdict *verdict);

/* The document; NULL if memory ran out. */
json_t *present_json_hits(struct store_view *view,
                          const struct search_hits *hits);

/* Puts the ids of the checks that have replaced an address. */
void present_json_put_replaced(struct fmt_doc *doc, json_t *object,
                               const char *key,
                               const struct search_replaced *replaced);

/* The parts of a snippet; null if it has no marks. */
json_t *present_json_passage(struct fmt_doc *doc,
                             const struct search_snippet *snippet);

/* Static, stable names; NULL for an exact match. */
const char *present_json_closeness(enum search_closeness closeness);
const char *present_json_meaning(enum search_meaning_state state);

#endif
