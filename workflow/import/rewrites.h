/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rewrites.h - asks before a damaged file or page rewrites what the ledger has.
 * Such a question is named after its rows, so that an answer holds only for
 * them.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_REWRITES_H
#define ASSAY_WORKFLOW_IMPORT_REWRITES_H

#include "job.h"

/* For rows that are taken for edits of a known check: asks if they may be other
 * checks, or have moved to a site that the desk has not named. A row that is
 * another check loses its known one. */
void import_rewrites_doubt_pairs(struct import_job *job,
                                 const struct assay_profile *profile);

/* Once the rows are merged: asks about those that pair known claims with the
 * addresses or ratings of others, that rewrite many published checks, or that
 * sign again what was taken back or replaced. */
void import_rewrites_doubt_changes(struct import_job *job);

#endif
