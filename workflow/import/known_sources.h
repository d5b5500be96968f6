/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known_sources.h - whether a claim has the source that a row names.
 * Errors go to the job's table.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_KNOWN_SOURCES_H
#define ASSAY_WORKFLOW_IMPORT_KNOWN_SOURCES_H

#include "job.h"

enum import_source_state {
    IMPORT_SOURCE_NEW,
    IMPORT_SOURCE_HELD,
    IMPORT_SOURCE_DRAFT, /* A colleague's: citing it would publish its note. */
    IMPORT_SOURCE_GONE   /* Withdrawn or erased: it stays out. */
};

/* Looks for the source with an address among those of a claim. */
enum import_source_state
import_known_source(struct import_job *job, const struct assay_id *claim,
                    const struct fmt_check_source *given,
                    struct assay_id *id_out);

#endif
