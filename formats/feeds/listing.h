/* SPDX-License-Identifier: Apache-2.0 */
/*
 * listing.h - the addresses in a feed (RSS, Atom) or a sitemap.
 */
#ifndef ASSAY_FORMATS_FEEDS_LISTING_H
#define ASSAY_FORMATS_FEEDS_LISTING_H

#include "protocol/buffer.h"

/* Unpacked, as sitemaps.org allows. */
#define FMT_LISTING_SIZE_MAX ((size_t)50 << 20)

enum fmt_listing_kind {
    FMT_LISTING_NONE,
    FMT_LISTING_FEED,
    FMT_LISTING_SITEMAP,
    FMT_LISTING_INDEX /* Of sitemaps. */
};

struct fmt_listed {
    const char *url;      /* May be relative. Lent during the call. */
    uint64_t published_s; /* 0: not given. */
    uint64_t modified_s;  /* The same. */
    uint64_t stamp;       /* In a feed: a hash of the entry's text. */
    /* As they are written, or empty. Lent during the call. */
    struct assay_bytes date; /* Of publication, or else of the last change. */
    struct assay_bytes language; /* Of the whole feed. */
};

/* Set the first two, and zeros for the rest. */
struct fmt_listing {
    void *context;
    enum assay_err (*take)(void *context, const struct fmt_listed *listed);
    enum fmt_listing_kind kind; /* Known before the first entry. */
    bool is_wordpress;
    struct assay_buffer
        next; /* A feed's older entries. The caller clears it. */
};

/*
 * Gives each entry to take. Other documents leave kind at FMT_LISTING_NONE.
 * ASSAY_E_MALFORMED for damage that repair.h doesn't mend, after the entries
 * before it.
 * ASSAY_E_LIMIT for XML that defines entities, or would take much memory.
 * ASSAY_E_NOMEM, ASSAY_E_LIBRARY, and what take returns.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_listing_read(struct fmt_listing *listing,
                                struct assay_bytes bytes);

/* The Unix time of a date in any usual form; 0 if it is none. */
uint64_t fmt_listing_time(struct assay_bytes text);

#endif
