/* SPDX-License-Identifier: Apache-2.0 */
/*
 * resolve_text.h - the part of resolve.h that searches: it finds the one claim
 * that words or an address name.
 */
#ifndef ASSAY_CLI_QUERY_RESOLVE_TEXT_H
#define ASSAY_CLI_QUERY_RESOLVE_TEXT_H

#include "../context.h"
#include "found.h"

struct cli_resolve_options {
    const struct assay_id *signing_team; /* NULL for a command that reads. */
    bool needs_all_words;
};

/* Reports a failure, but not a guess. */
enum cli_exit cli_resolve_text(struct cli_context *context,
                               struct store_view *view, const char *text,
                               struct cli_resolve_options options,
                               struct cli_found *found_out);

/* Prints a label, and a claim's short id and text, on standard error. */
void cli_resolve_note(const char *label, const struct assay_record *claim);

#define CLI_RESOLVE_SUGGESTED_MAX 3

/* The same for the first of some similar claims. */
void cli_resolve_suggest(const struct search_hits *similar);

#endif
