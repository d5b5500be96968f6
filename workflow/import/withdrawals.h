/* SPDX-License-Identifier: Apache-2.0 */
/*
 * withdrawals.h - checks that their source has withdrawn, and that wait for a
 * person. A row can say so in its status. A check that has left the website
 * gets a row at the end of the table.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_WITHDRAWALS_H
#define ASSAY_WORKFLOW_IMPORT_WITHDRAWALS_H

#include "job.h"

/* After the other rows are decided. */
void import_withdrawals_propose(struct import_job *job);

/* The verdicts that go when the check in job->held is withdrawn: itself, and
 * the earlier versions, which would else count again. Returns their number. */
size_t import_withdrawals_list(struct import_job *job,
                               struct assay_id ids_out[ASSAY_LIST_MAX + 1]);

/* Refuses a row that would withdraw a record which the signer may not. */
void import_withdrawals_check_role(struct import_job *job,
                                   struct import_entry *entry);

#endif
