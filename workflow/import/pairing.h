/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pairing.h - finds the known check that each row is.
 *
 * A row is looked for at its place: the fetched page, with the pages that
 * redirect there, or else the row's address. The rules run from the surest to
 * the weakest, each over all rows, so that a guess never takes a check from a
 * row that is certain. A guess is kept, too, and rewrites.h asks about it: a
 * row is new only if no check could be it.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_PAIRING_H
#define ASSAY_WORKFLOW_IMPORT_PAIRING_H

#include "job.h"

/* Sets the pair of the rows that have one. Keeps out those of checks that were
 * erased or withdrawn by hand. */
void import_pairing_find(struct import_job *job);

#endif
