/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bucket.h - a folder of an S3 bucket as the target of a site.
 *
 * Each object of ours has its name in the site as a mark, so a site in a folder
 * below keeps its own. One more object has a random number, which each run
 * changes before it writes. Errors are those of workflow/bucket/client.h.
 */
#ifndef ASSAY_WEB_SITE_BUCKET_H
#define ASSAY_WEB_SITE_BUCKET_H

#include "target.h"
#include "workflow/bucket/client.h"

#include <pthread.h>

/* Most of them wait for the store. */
#define WEB_BUCKET_THREAD_COUNT 16

struct web_bucket {
    struct web_target target;
    int claim; /* Shuts out other runs on this machine. */
    struct bucket_client clients[WEB_BUCKET_THREAD_COUNT];
    pthread_mutex_t lock; /* For all below. */
    bool is_busy[WEB_BUCKET_THREAD_COUNT];
    uint64_t stamp;
    bool has_new_stamp;
    char why[BUCKET_WHY_SIZE]; /* Of ASSAY_E_REMOTE. */
};

/* ASSAY_E_EXISTS if the folder has objects but no site, ASSAY_E_BUSY during
 * another run. stop_fd is as in store/watch.h. Close it also after a failure.
 */
ASSAY_MUST_CHECK
enum assay_err web_bucket_open(struct web_bucket *bucket,
                               const struct bucket_address *address,
                               int stop_fd);

void web_bucket_close(struct web_bucket *bucket);

#endif
