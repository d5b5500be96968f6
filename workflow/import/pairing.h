/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pairing.h - finds the check that each review of a website was signed as.
 *
 * The fetched page identifies the article. So a review is paired only with a
 * check of its own page, of a page that redirects there, or of one that is
 * gone. The rules run from the surest to the weakest, each over all rows, so
 * that a guess never takes a check from a row that is certain. differences.h
 * then compares each pair, and withdrawals.h asks about the checks that are
 * left.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_PAIRING_H
#define ASSAY_WORKFLOW_IMPORT_PAIRING_H

#include "job.h"

/* Sets the known check of the rows that have one. Does nothing for files. */
void import_pairing_find(struct import_job *job, struct store_view *view);

#endif
