/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known_checks.h - what the ledger has already: the checks of the team that
 * signs, and the verdicts of the teams that count. Errors go to the job's
 * table.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_KNOWN_CHECKS_H
#define ASSAY_WORKFLOW_IMPORT_KNOWN_CHECKS_H

#include "job.h"

/* Puts the known checks into the job's slots. */
void import_known_find(struct import_job *job, struct store_view *view);

/* The newest with a key; the others follow by next. */
struct import_known *import_known_first(const struct import_job *job,
                                        const struct assay_id *key);

/* The same for the team's replaced verdicts, by an address or a wording. */
struct import_known *import_known_first_replaced(const struct import_job *job,
                                                 const struct assay_id *key);

/* Reads one into job->held; false after an error. */
bool import_known_read(struct import_job *job, struct store_view *view,
                       const struct import_known *known);

/* A walk through the versions before a check's current one. */
struct import_versions {
    struct store_row current;
    uint64_t before_lsn;
    size_t count;
    bool is_reworded; /* It begins with the wording that was signed for. */
};

/* Begins with the check in job->held. */
struct import_versions import_known_versions(const struct import_job *job);

/* Reads the next of them, the newest first; false at the end. version has the
 * last one that was read. */
bool import_known_step_back(struct import_job *job, struct store_view *view,
                            struct import_versions *versions,
                            struct workflow_check *version);

/* The live version that has come of a replaced one; or NULL. */
struct import_known *import_known_newest(struct import_job *job,
                                         struct store_view *view,
                                         const struct import_known *replaced);

/* Whether job->held is the last version of its check that an import wrote. */
bool import_known_is_last_import(struct import_job *job,
                                 struct store_view *view);

/* Whether the check in job->held was last imported from the file that has the
 * row. It may have been edited since. */
bool import_known_is_from_file(struct import_job *job, struct store_view *view,
                               const struct import_entry *entry);

/* Whether a check came in before, and its words were erased since. */
bool import_known_is_erased(struct import_job *job, struct store_view *view,
                            const struct import_entry *entry);

enum import_source_state {
    IMPORT_SOURCE_NEW,
    IMPORT_SOURCE_HELD,
    IMPORT_SOURCE_DRAFT, /* A colleague's: citing it would publish its note. */
    IMPORT_SOURCE_GONE   /* Withdrawn or erased: it stays out. */
};

/* Looks for the source with an address among those of a claim. */
enum import_source_state
import_known_source(struct import_job *job, struct store_view *view,
                    const struct assay_id *claim,
                    const struct fmt_check_source *given,
                    struct assay_id *id_out);

#endif
