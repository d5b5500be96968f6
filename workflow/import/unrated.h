/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unrated.h - asks for the rating of each article whose own is unknown. Some
 * desks rate in sentences, so the answer is about one article, and the sentence
 * becomes the beginning of its reasons.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_UNRATED_H
#define ASSAY_WORKFLOW_IMPORT_UNRATED_H

#include "job.h"

/* After pairing.h, so that an unchanged finding has the rating of its check.
 * Does nothing for files. */
void import_unrated_doubt(struct import_job *job,
                          const struct assay_profile *profile);

#endif
