/* SPDX-License-Identifier: Apache-2.0 */
/*
 * compare.h - when two web addresses are the same. The scheme, a user, "www.",
 * "m.", a last slash, escapes, tracking parameters and the order of the others
 * make no difference.
 *
 * The marks of imports store these keys, so they must not change.
 * tests/vectors/urls.json has the examples, also for pages/address.js.
 */
#ifndef ASSAY_STORE_URL_COMPARE_H
#define ASSAY_STORE_URL_COMPARE_H

#include "protocol/id.h"
#include "split.h"

enum store_url_scope {
    /* To find a page. Its copies in the Wayback Machine are the same page. */
    STORE_URL_PAGE,
    /* To cite one. The copy, a fragment and a video's minute count, too. */
    STORE_URL_CITATION
};

struct assay_id store_url_key(struct assay_bytes text,
                              enum store_url_scope scope);

/* The key of an address without its sender (senders.h). */
struct assay_id store_url_clean_key(struct assay_bytes text,
                                    enum store_url_scope scope);

/* Whether two addresses are the same citation, whoever has shared them. */
bool store_url_is_same(struct assay_bytes a, struct assay_bytes b);

/* Each is an address or the name of a site. */
bool store_url_is_same_site(struct assay_bytes a, struct assay_bytes b);

/* The site of a page, without a port; of an archived copy, the original's. */
struct assay_bytes store_url_plain_site(struct assay_bytes text);

/* Splits an address; of a copy in the Wayback Machine, that of the original.
 * *copy_out is then the copy's date, and else empty. */
struct store_url store_url_original(struct assay_bytes text,
                                    struct assay_bytes *copy_out);

/* Whether a parameter, such as "fbclid=1", says nothing about the page. */
bool store_url_is_tracking(struct assay_bytes pair);

#endif
