/* SPDX-License-Identifier: Apache-2.0 */
/*
 * owner.h - which ledger has a folder in a bucket, and which key opens it.
 *
 * One object names both. The key is made from the node's key file, so that a
 * backup from before the move or the conversion opens the folder, too. A ledger
 * with a wrong key must stop here, since it would take all files for lost.
 * Errors are those of session.h.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_OWNER_H
#define ASSAY_WORKFLOW_BUCKET_OWNER_H

#include "session.h"

struct bucket_owner {
    char name[BUCKET_OWNER_SIZE]; /* Empty if the object is malformed. */
    struct bucket_name key_id;    /* Empty if the folder is not encrypted. */
};

/* Turns a cipher on, with this ledger's key. The errors of files. */
ASSAY_MUST_CHECK
enum assay_err bucket_owner_make_key(struct store_ledger *ledger,
                                     struct bucket_cipher *cipher);

/* ASSAY_E_NOT_FOUND if the folder has no owner. */
ASSAY_MUST_CHECK
enum assay_err bucket_owner_read(struct bucket_session *session,
                                 struct bucket_owner *owner_out);

ASSAY_MUST_CHECK
enum assay_err bucket_owner_write(struct bucket_session *session);

bool bucket_owner_has_key(const struct bucket_owner *owner,
                          const struct bucket_cipher *cipher);

/* False for a restored ledger, which has the same owner as the one that it is a
 * copy of. */
bool bucket_owner_may_change(struct store_ledger *ledger);

/* Fails unless the folder is this ledger's, and the ledger has its key or can
 * make it again. With the lock, such a key is stored. */
ASSAY_MUST_CHECK
enum assay_err bucket_owner_check(struct bucket_session *session);

/* The same, but a folder that is no longer this ledger's passes. */
ASSAY_MUST_CHECK
enum assay_err bucket_owner_check_key(struct bucket_session *session);

/* With the lock, before an upload or a deletion: also fails for a restored
 * ledger, and notes a new key's id in the folder. */
ASSAY_MUST_CHECK
enum assay_err bucket_owner_prepare_change(struct bucket_session *session);

#endif
