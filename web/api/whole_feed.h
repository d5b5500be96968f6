/* SPDX-License-Identifier: Apache-2.0 */
/*
 * whole_feed.h - a static site's DataFeed, which has a desk's whole archive.
 *
 * Making it takes seconds, and a verdict changes little of it. So it is made in
 * sections, each from a few hundred records of one log. A memo has the ledger's
 * checkpoint, and each section's inputs (store/inputs.h), place and hash. A
 * section is copied from the earlier file if it has the same records, none of
 * its inputs has changed, and the bytes there still have the hash. After a
 * hiding, a takedown or an erasure nothing is copied.
 */
#ifndef ASSAY_WEB_API_WHOLE_FEED_H
#define ASSAY_WEB_API_WHOLE_FEED_H

#include "present/readers/visit.h"
#include "protocol/buffer.h"

/* Where an earlier run has put the answer to the same request. */
struct web_earlier_file {
    int folder;
    const char *name; /* In the folder; the file may be missing. */
    const char *site; /* Tells the folder from all others. */
    /* Differs if anything but the ledger may have changed the answer. */
    uint64_t generation;
};

/* Writes a team's feed into an empty buffer. earlier may be NULL. The errors of
 * export_datafeed. */
ASSAY_MUST_CHECK
enum assay_err web_whole_feed_write(struct present_visit *visit,
                                    const struct assay_id *team,
                                    const struct web_earlier_file *earlier,
                                    struct assay_buffer *body);

#endif
