/* SPDX-License-Identifier: Apache-2.0 */
/*
 * move.h - moves a ledger's saved files to its bucket and back. Each function
 * may be interrupted or killed, and goes on when it is called again. Errors are
 * those of session.h.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_MOVE_H
#define ASSAY_WORKFLOW_BUCKET_MOVE_H

#include "session.h"

/* Makes a folder in a bucket the ledger's, if it is safe and nobody else's. A
 * ledger that has a bucket keeps its owner, and takes a new address only if its
 * objects were copied there. A new folder is encrypted. A ledger that finds its
 * own key at work there counts as restored. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_begin(struct bucket_session *session,
                                 const struct bucket_settings *wanted);

/* Makes the marks, if they are not whole. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_recover(struct bucket_session *session);

/* Deletes the objects of erased files. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_delete(struct bucket_session *session);

/* Those two, and uploads all that is in "captures". It makes no request if
 * there is nothing to do. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_up(struct bucket_session *session);

/* Gives a plain bucket a key, and converts all plain objects. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_encrypt(struct bucket_session *session);

/* Downloads all files, deletes their objects and forgets the bucket. If the
 * session has damaged files afterwards, nothing was deleted; a restored ledger
 * deletes nothing either. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_back(struct bucket_session *session);

/* Forgets a bucket that no longer works, and keeps its key and the files of its
 * cache. ASSAY_E_EXISTS if it does work. */
ASSAY_MUST_CHECK
enum assay_err bucket_move_abandon(struct bucket_session *session);

/* The hashes whose objects are still to be deleted. A file that is going to be
 * uploaded is not among them: a slow store could carry out the deletion last.
 */
ASSAY_MUST_CHECK
enum assay_err bucket_move_list_doomed(struct store_ledger *ledger,
                                       bool is_leaving,
                                       struct assay_buffer *hashes);

#endif
