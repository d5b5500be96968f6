/* SPDX-License-Identifier: Apache-2.0 */
/*
 * addresses.h - reviews whose markup names another page of the same site than
 * the one that was fetched. That may be another spelling of this page, a teaser
 * of another article, or what a cloned post or a template has left behind.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_ADDRESSES_H
#define ASSAY_WORKFLOW_IMPORT_ADDRESSES_H

#include "job.h"

/* Sets teasers aside, and asks about the doubtful addresses.
 * Does nothing for files. */
void import_addresses_doubt(struct import_job *job);

#endif
