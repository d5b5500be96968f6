/* SPDX-License-Identifier: Apache-2.0 */
/*
 * titles.h - whether an article's title can be the headline of its check.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_TITLES_H
#define ASSAY_WORKFLOW_IMPORT_TITLES_H

#include "protocol/bytes.h"

/* False if it repeats the claim or asks a question: the check would then lead
 * with the rumour. */
bool import_title_may_lead(struct assay_bytes title, struct assay_bytes claim);

#endif
