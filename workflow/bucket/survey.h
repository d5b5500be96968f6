/* SPDX-License-Identifier: Apache-2.0 */
/*
 * survey.h - compares a ledger's marks with what its bucket has. Errors are
 * those of session.h.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_SURVEY_H
#define ASSAY_WORKFLOW_BUCKET_SURVEY_H

#include "session.h"
#include "store/contents.h"

/* A flag: the marks are whole. They are not after a restore. */
#define BUCKET_SURVEYED STORE_PATH_BUCKET_STORED "/listed"

/* With the lock: marks what the bucket has, and unmarks what it has lost. Notes
 * whether plain objects are left. Then obeys the list of erasures again, if the
 * ledger is open for writing. */
ASSAY_MUST_CHECK
enum assay_err bucket_survey_mend(struct bucket_session *session);

/* Adds the hashes of the plain objects. */
ASSAY_MUST_CHECK
enum assay_err bucket_survey_list_plain(struct bucket_session *session,
                                        struct assay_buffer *hashes);

/* Changes nothing. Adds the files that are missing or have another size to the
 * session's damaged; with reads_all also those with other bytes. */
ASSAY_MUST_CHECK
enum assay_err bucket_survey_check(struct bucket_session *session,
                                   bool reads_all, uint64_t *count_out);

#endif
