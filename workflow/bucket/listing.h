/* SPDX-License-Identifier: Apache-2.0 */
/*
 * listing.h - what a store says about a bucket. Errors are those of client.h.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_LISTING_H
#define ASSAY_WORKFLOW_BUCKET_LISTING_H

#include "client.h"

struct bucket_object {
    const char *name; /* In the address's folder. */
    uint64_t size;
    uint8_t md5[FMT_MD5_SIZE]; /* Its ETag, which some stores make otherwise. */
};

typedef enum assay_err (*bucket_object_fn)(void *context,
                                           const struct bucket_object *object);

/* Visits every object in the folder and below it, until visit fails. */
ASSAY_MUST_CHECK
enum assay_err bucket_list(struct bucket_client *client, bucket_object_fn visit,
                           void *context);

/* Fails if the bucket keeps old versions or ever did, since deleting would
 * leave them. */
ASSAY_MUST_CHECK
enum assay_err bucket_refuse_versions(struct bucket_client *client);

#endif
