/* SPDX-License-Identifier: Apache-2.0 */
/*
 * quoted.h - the passages of a saved or pasted thread that the room's claims
 * quote. All of it is on those claims' pages, too.
 */
#ifndef ASSAY_WEB_ROOM_QUOTED_H
#define ASSAY_WEB_ROOM_QUOTED_H

#include "formats/quote/fold.h"
#include "present/readers/visit.h"

/* Passages of one thread; each costs a chain. */
#define WEB_QUOTED_MAX 500

struct web_quoted {
    struct assay_id claim;
    bool is_rated;
    struct assay_place place;
    struct assay_bytes words;
    struct assay_capture capture; /* Of the post, or of the whole text. */
    struct assay_id capture_id;
    bool is_copy;      /* Perhaps an excerpt, or with words blacked out. */
    uint64_t time_s;   /* When it was said, or 0. */
    uint64_t text_lsn; /* The same for all passages of one post or text. */
    struct fmt_range
        range; /* In the capture's text; zeros if that is not here. */
};

/* The thread on whose page a place belongs, or NULL. The copies of a private
 * original have its id in common. */
const struct assay_id *web_quoted_thread(struct present_visit *visit,
                                         const struct store_place *place);

/* Adds them to an array, by the time of their posts and then by their place. */
ASSAY_MUST_CHECK
enum assay_err web_quoted_list(struct present_visit *visit,
                               const struct assay_id *thread,
                               struct assay_buffer *list);

/* Whether the thread has a passage of another check than this one. */
bool web_quoted_has_other(struct present_visit *visit,
                          const struct assay_id *thread,
                          const struct store_check *check);

#endif
