/* SPDX-License-Identifier: Apache-2.0 */
/*
 * posts.h - the many addresses of one post or article.
 *
 * Sites change their addresses, and this table follows them. So only the search
 * index may store these keys; those of compare.h stay as they are.
 */
#ifndef ASSAY_STORE_URL_POSTS_H
#define ASSAY_STORE_URL_POSTS_H

#include "protocol/bytes.h"
#include "protocol/id.h"

/* As store_url_clean_key for a page, but also the same for a site's other
 * addresses of a post, for a link through a redirector, and for an article's
 * AMP form. */
struct assay_id store_url_post_key(struct assay_bytes text);

/* That key for the thread in which a post stands; false unless the post's
 * address tells it. A fragment such as #post-12 names a post, too. */
bool store_url_thread_key(struct assay_bytes text, struct assay_id *key_out);

#endif
