/* SPDX-License-Identifier: Apache-2.0 */
/*
 * refusals.h - notices a website that lists its articles, but gives none of
 * them. For this subfolder only.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_REFUSALS_H
#define ASSAY_WORKFLOW_WEBSITE_REFUSALS_H

#include "ask.h"

/* Counts the answer to the request for an article. */
void website_refusals_count(struct website_run *run,
                            enum website_outcome outcome);

/* After the articles: whether all are refused. That is then the visit's
 * problem. */
bool website_refusals_judge(struct website_run *run);

/* After a visit that has failed: adds the advice if even the lists got 403. */
void website_refusals_advise(struct website_run *run);

#endif
