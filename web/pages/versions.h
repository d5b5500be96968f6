/* SPDX-License-Identifier: Apache-2.0 */
/*
 * versions.h - how the versions of a check on its page relate to each other,
 * and in what they differ. verify/view/expected/versions.js has the same rules.
 *
 * A page prints a check once. An earlier version is compared with the next one
 * on the same page, so a reader can follow the differences up to today's.
 */
#ifndef ASSAY_WEB_PAGES_VERSIONS_H
#define ASSAY_WEB_PAGES_VERSIONS_H

#include "../html/layout.h"
#include "../html/verdict_walk.h"

/* Which parts of a statement differ. */
struct web_difference {
    bool of_text;
    bool of_speaker; /* Or of the date. */
};

/* The version that came after a verdict which no longer counts. Its verdict is
 * NULL if the page has none. */
struct web_verdict_walk web_version_next(const struct web_verdict_walk *walk);

/* Whether a verdict that doesn't count has given way to another of its desk. */
bool web_version_is_earlier(const struct web_verdict_walk *walk);

/* How many versions count side by side, this one included; 0 if it is alone. */
size_t web_version_count_concurrent(const struct web_verdict_walk *walk);

/* A claim whose text is gone differs from none. */
struct web_difference web_version_compare(const struct assay_claim *claim,
                                          const struct assay_claim *other);

/* How the statement that a concurrent version has rated differs from the page's
 * or from that of another such version. */
struct web_difference
web_version_compare_concurrent(const struct web_verdict_walk *walk);

/* A line with the speaker and the date of a claim. */
void web_version_write_speaker(struct web_page *page,
                               const struct assay_claim *claim);

#endif
