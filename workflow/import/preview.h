/* SPDX-License-Identifier: Apache-2.0 */
/*
 * preview.h - what a person should see of a plan before signing it.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_PREVIEW_H
#define ASSAY_WORKFLOW_IMPORT_PREVIEW_H

#include "job.h"
#include "protocol/hash.h"

#define IMPORT_SPEAKERS_MAX 3

struct import_speaker {
    struct assay_bytes name;
    size_t count;
};

/* Of the rows that are written or wait. The table has the memory. */
struct import_preview {
    /* The changed ones first. Of a file, a few from all over it, and all that
     * take something back. */
    const struct import_entry **checks;
    size_t check_count;
    struct import_speaker speakers[IMPORT_SPEAKERS_MAX]; /* The commonest. */
    size_t speaker_count;
    /* A date as it is written, if possible an ambiguous one, and as read. */
    struct assay_bytes date_cell;
    struct assay_bytes date;
    uint8_t digest[ASSAY_HASH_SIZE]; /* Of all that would be signed. */
};

/* What a check says in each field but its rating and sources, by enum
 * fmt_field. A list has a line for each item. The table has the memory; NULL
 * without it. */
const struct assay_bytes *import_preview_values(struct import_job *job,
                                                const struct fmt_check *check);

struct import_preview import_preview_of(struct import_job *job);

#endif
