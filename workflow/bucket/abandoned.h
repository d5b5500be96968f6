/* SPDX-License-Identifier: Apache-2.0 */
/*
 * abandoned.h - the keys of buckets that were given up. Nothing tells an outage
 * from a bucket that is gone, so the key stays in the ledger and its backups.
 * Errors are those of session.h.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_ABANDONED_H
#define ASSAY_WORKFLOW_BUCKET_ABANDONED_H

#include "owner.h"

/* Stores the session's key, if it has one. */
ASSAY_MUST_CHECK
enum assay_err bucket_abandoned_keep_key(const struct bucket_session *session);

/* Gives the session the kept key that opens its folder, if there is one. If the
 * owner names no key, the objects' names decide. */
ASSAY_MUST_CHECK
enum assay_err bucket_abandoned_find_key(struct bucket_session *session,
                                         const struct bucket_owner *owner);

#endif
