/* SPDX-License-Identifier: Apache-2.0 */
/*
 * matches.h - the places of a text that have the same words as a quote.
 * Signing, the marks of a thread and the test for stale sources all ask here.
 */
#ifndef ASSAY_FORMATS_QUOTE_MATCHES_H
#define ASSAY_FORMATS_QUOTE_MATCHES_H

#include "fold.h"

#include "protocol/kinds/body.h"

/* More places than these are only counted. */
#define FMT_MATCHES_MAX 9

/* Spans of the original text. */
struct fmt_match {
    struct fmt_range exact;
    struct fmt_range whole; /* With prefix and suffix. */
};

struct fmt_matches {
    struct fmt_match list[FMT_MATCHES_MAX];
    size_t count;
    /* They all begin or end inside a word or number (cut.h). Such places are
     * given only if there are no others. */
    bool are_cut;
};

/* Looks for the exact, prefix and suffix of typed, with or without a space
 * between them, in linear time. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_matches_find(const struct fmt_folded *text,
                                const struct assay_place *typed,
                                struct fmt_matches *matches_out);

/* A span with about so many more bytes on each side, cut between words if
 * a space is near, else between characters. */
struct fmt_range fmt_range_widen(struct assay_bytes text, struct fmt_range span,
                                 size_t more);

#endif
