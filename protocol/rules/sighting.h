/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sighting.h - whether the quote of a place is in a capture, and whether a
 * reader sees it there (RECORDS 5.3).
 */
#ifndef ASSAY_PROTOCOL_RULES_SIGHTING_H
#define ASSAY_PROTOCOL_RULES_SIGHTING_H

#include "quote.h"

/* A capture with its text and root, as reading/reading.h makes them. */
struct assay_page {
    struct assay_bytes media_type;
    struct assay_bytes bytes;
    struct assay_bytes text;
    uint8_t root[ASSAY_HASH_SIZE];
};

/* How much a reader sees of a quote that was found. */
enum assay_sight {
    ASSAY_SEEN,
    ASSAY_SEEN_WITHOUT_CONTEXT, /* Its prefix or suffix is only in the source.
                                 */
    ASSAY_UNSEEN                /* Its words are only in the source. */
};

struct assay_sighting {
    enum assay_quote_state state;
    enum assay_sight sight;
    uint64_t
        offset; /* In the bytes if the place has exact, else in the text. */
};

/* Looks for a text quote in a text, whatever its rule and root are. */
struct assay_quote_result
assay_sighting_in_text(struct assay_bytes text,
                       const struct assay_text_quote *quote);

/* Checks the quote of a place. A text quote of an unknown rule is ignored.
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_sighting_check(const struct assay_page *page,
                                    const struct assay_place *place,
                                    struct assay_sighting *sighting_out);

/* Bytes of a page's text. */
struct assay_text_span {
    size_t begin;
    size_t end;
};

/* Where a reader sees the quote of a place, in whichever form it was signed.
 * Zeros unless its words are in the text exactly once. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_sighting_locate(const struct assay_page *page,
                                     const struct assay_place *place,
                                     struct assay_text_span *span_out);

/* Enough for a separator, three digits and what ends them. */
#define ASSAY_EDGE_CHARS 5

/* The characters on each side of a position, the nearest one first. 0 beyond
 * the text. */
struct assay_edge {
    uint32_t before[ASSAY_EDGE_CHARS];
    uint32_t after[ASSAY_EDGE_CHARS];
};

struct assay_edge assay_sighting_edge(struct assay_bytes text, size_t pos);

#endif
