/* SPDX-License-Identifier: Apache-2.0 */
/*
 * matches.h - the places of a text that read like what a person typed.
 */
#ifndef ASSAY_CLI_QUOTE_MATCHES_H
#define ASSAY_CLI_QUOTE_MATCHES_H

#include "fold.h"

#include "protocol/kinds/body.h"

/* More places than these are only counted. */
#define CLI_MATCHES_MAX 9

/* Spans of the original text. */
struct cli_match {
    struct cli_span exact;
    struct cli_span whole; /* With prefix and suffix. */
};

struct cli_matches {
    struct cli_match list[CLI_MATCHES_MAX];
    size_t count;
};

/* Looks for the exact, prefix and suffix of typed, with or without a space
 * between them, in linear time. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_matches_find(const struct cli_folded *text,
                                const struct assay_place *typed,
                                struct cli_matches *matches_out);

/* A span with about so many more bytes on each side, cut between words if
 * a space is near, else between characters. */
struct cli_span cli_span_widen(struct assay_bytes text, struct cli_span span,
                               size_t more);

#endif
