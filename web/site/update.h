/* SPDX-License-Identifier: Apache-2.0 */
/*
 * update.h - brings static files up to date with a room. It makes
 * only the files again whose inputs have changed.
 */
#ifndef ASSAY_WEB_SITE_UPDATE_H
#define ASSAY_WEB_SITE_UPDATE_H

#include "present/readers/room.h"
#include "target.h"

struct web_update {
    const struct present_room *room;
    struct web_target *target; /* Open, for this run alone. */
    uint64_t now_s;
    bool is_full; /* Believe nothing of earlier runs. */
    /* Told how many files were made, on any thread but by one at a time. */
    const struct store_watch *watch;
    /* Out: */
    bool has_met_damage; /* All else is written; see store/reads.h. */
    size_t written_count;
    size_t unchanged_count;
    size_t removed_count;
};

/* The errors of crawl.h and the target; ASSAY_E_STOPPED from the watch. */
ASSAY_MUST_CHECK
enum assay_err web_update_run(struct web_update *update);

#endif
