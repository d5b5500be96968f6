/* SPDX-License-Identifier: Apache-2.0 */
/*
 * age.h - whether a row from another source is an earlier version of its check.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_AGE_H
#define ASSAY_WORKFLOW_IMPORT_AGE_H

#include "job.h"

enum import_age {
    IMPORT_AGE_NEW,
    IMPORT_AGE_MIXED,  /* It may be news, or may undo a correction. */
    IMPORT_AGE_BEHIND, /* It is a version that another source has replaced. */
    IMPORT_AGE_REMOVED /* It is one that was retracted or edited here. */
};

/* For a row of another source, whose changed fields may only be older ones.
 * job->held may be another check afterwards. */
enum import_age import_age_of(struct import_job *job,
                              const struct import_entry *entry,
                              unsigned changed);

/* A mark says that another source has replaced a version. Its key has this
 * number in place of a field's, and a name for the version and its source. */
#define IMPORT_AGE_MARK 0x42
struct assay_id import_age_name(struct assay_id version,
                                const uint8_t origin[STORE_MARK_ORIGIN_SIZE]);

#endif
