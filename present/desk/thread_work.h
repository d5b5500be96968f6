/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread_work.h - a thread as a piece of a desk's work: the claims that quote
 * it, and how far each is. Only the desk's members get it.
 *
 * Here all captures with the same bytes or address are one thread, also those
 * of a check that was kept apart. For readers, each has its own page.
 */
#ifndef ASSAY_PRESENT_DESK_THREAD_WORK_H
#define ASSAY_PRESENT_DESK_THREAD_WORK_H

#include "progress.h"

/* Give whatever is known. */
struct present_thread_name {
    const struct assay_id *capture; /* Also a post's, or an excerpt's. */
    const uint8_t *sha256;          /* Of the file. */
    struct assay_bytes url;
    bool has_budget; /* For the search, in a server. */
};

struct present_thread_work {
    /* Each check once, in its wording of today, the oldest first. Withdrawn
     * claims and other desks' drafts are left out. */
    struct present_progress *claims;
    size_t count;
    size_t counts[PRESENT_STEPS];
    bool is_saved; /* The ledger has a capture of it. */
    /* Ids of its captures, and of all wordings, also of parts and of withdrawn
     * claims. */
    struct assay_buffer members;
    /* The page thread/ID/ that has the most of the desk's checks, or will have.
     */
    bool has_page;
    struct assay_id page;
    bool is_page_public; /* Readers get one of its checks. */
};

/* The desk's view must not be a batch's, since an address is looked up in the
 * search index. With a team of zeros, no drafts are left out. Clear the work in
 * any case. The errors of search_claims. */
ASSAY_MUST_CHECK
enum assay_err present_thread_work_find(const struct present_desk *desk,
                                        struct present_thread_name name,
                                        struct present_thread_work *work_out);

/* NULL if the claim is not listed. */
const struct present_progress *
present_thread_work_of(const struct present_thread_work *work,
                       const struct assay_id *claim);

/* Whether a record is of one of its checks, or is a capture of the thread or of
 * a part of it. */
bool present_thread_work_has(const struct present_thread_work *work,
                             struct store_view *view, struct store_row row);

void present_thread_work_clear(struct present_thread_work *work);

#endif
