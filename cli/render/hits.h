/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hits.h - hits of a search, for people: what desks found, the claim, and why
 * it was found.
 */
#ifndef ASSAY_CLI_RENDER_HITS_H
#define ASSAY_CLI_RENDER_HITS_H

#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "search/query/search.h"

/* Writes the hits with an empty line between them. */
void cli_hits_write(struct cli_term *term, const struct search_hits *hits);

void cli_hit_write(struct cli_term *term, const struct search_hit *hit);

/* Tells on standard error of each check that has replaced an address. */
void cli_replaced_tell(const struct search_replaced *replaced);

/* A verdict's rating and desk, and its headline. */
void cli_finding_write(struct cli_term *term, const struct store_check *check,
                       const struct store_verdict *verdict);

/* A line for each verdict that may stand beside a claim. */
void cli_findings_write(struct cli_term *term, const struct store_check *check);

/* The verdicts on the claim that another one translates. */
void cli_original_write(struct cli_term *term,
                        const struct store_check *original);

/* The forms of search_names_find, as lines and as the member "other_forms". */
void cli_names_write(struct cli_term *term, const struct assay_buffer *names);
void cli_names_put(struct fmt_doc *doc, json_t *document,
                   const struct assay_buffer *names);

#endif
