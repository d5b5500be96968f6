/* SPDX-License-Identifier: Apache-2.0 */
/*
 * doubts.h - looks at the entries of a file as a careful editor would, and asks
 * about those that could reverse a finding, name the wrong person or desk, or
 * publish a draft. Follows the answers that the map has.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_DOUBTS_H
#define ASSAY_WORKFLOW_IMPORT_DOUBTS_H

#include "job.h"
#include "telltale_words.h"

/* profile is that of the team that signs. */
void import_doubts_raise(struct import_job *job,
                         const struct assay_profile *profile,
                         const struct import_words *words);

#endif
