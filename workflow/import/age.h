/* SPDX-License-Identifier: Apache-2.0 */
/*
 * age.h - whether a row says what an earlier version of its check has said.
 * job->held may be another check afterwards.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_AGE_H
#define ASSAY_WORKFLOW_IMPORT_AGE_H

#include "job.h"

/* Whether all of the row is a version that was replaced or withdrawn. */
bool import_age_is_version(struct import_job *job,
                           const struct import_entry *entry);

/* Whether a field that the row changes goes back to such a version. */
bool import_age_goes_back(struct import_job *job,
                          const struct import_entry *entry);

#endif
