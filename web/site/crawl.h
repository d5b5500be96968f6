/* SPDX-License-Identifier: Apache-2.0 */
/*
 * crawl.h - every file of a reading room. The crawl follows the links from the
 * front page, so a new kind of page needs no entry here.
 */
#ifndef ASSAY_WEB_SITE_CRAWL_H
#define ASSAY_WEB_SITE_CRAWL_H

#include "../api/whole_feed.h"
#include "../request.h"
#include "paths.h"
#include "present/readers/room.h"
#include "store/damaged.h"

/* Takes one file, on any thread. */
typedef enum assay_err (*web_crawl_fn)(void *context, struct web_path *path,
                                       const struct web_response *response);

struct web_crawl {
    const struct present_room *room;
    uint64_t now_s;
    size_t thread_count;
    uint64_t commits; /* Of the ledger, when the paths were marked. */
    struct web_earlier_file earlier; /* Without a name. */
    web_crawl_fn take;
    void *context;
    bool is_cut; /* In and out: unchecked paths are left for later. */
    struct store_damaged damaged; /* What the answers have met. */
};

/* Marks the paths that links reach, and adds new ones. Answers those that are
 * not current, and the unchecked ones until the ledger changes. Stops at the
 * first error of take. ASSAY_E_IO if a page can't be made, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_crawl_run(struct web_crawl *job, struct web_paths *paths);

#endif
