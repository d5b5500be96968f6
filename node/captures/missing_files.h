/* SPDX-License-Identifier: Apache-2.0 */
/*
 * missing_files.h - counts the saved files that the ledger lacks, now and then,
 * on the worker pool. The metrics and assay status show the last count. It also
 * deletes the uploads that have expired, and notes the teams' quota for
 * commands.
 */
#ifndef ASSAY_NODE_CAPTURES_MISSING_FILES_H
#define ASSAY_NODE_CAPTURES_MISSING_FILES_H

#include <uv.h>

#include "../config/config.h"
#include "store/desk/files.h"

/* Begins as zeros, and must outlive the loop's run. */
struct node_missing_files {
    struct store_files_missing count; /* For the loop's thread. */
    struct store_files_missing found; /* The pool's. */
    struct store_ledger *ledger;
    const struct node_config *config;
    uint64_t team_quota; /* The pool's copy. */
    uv_timer_t timer;
    uv_work_t work;
    uint64_t took_ms;
};

void node_missing_files_start(struct node_missing_files *missing,
                              uv_loop_t *loop, struct store_ledger *ledger,
                              const struct node_config *config);

/* Accepts one that was not started. */
void node_missing_files_stop(struct node_missing_files *missing);

#endif
