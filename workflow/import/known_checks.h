/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known_checks.h - what the ledger has already: the checks of the team that
 * signs, and the verdicts of the teams that count. Errors go to the job's
 * table.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_KNOWN_CHECKS_H
#define ASSAY_WORKFLOW_IMPORT_KNOWN_CHECKS_H

#include "job.h"

/* Puts the team's checks into the job's slots. */
void import_known_find(struct import_job *job);

/* Adds the verdicts of the other teams that count. */
void import_known_find_others(struct import_job *job);

/* The versions with a key. Those of other teams come last, and have only
 * IMPORT_KEY_CHECK. */
const struct import_link *import_known_links(const struct import_job *job,
                                             const struct assay_id *key);

/* The team's newest live check with a key; or NULL. */
struct import_known *import_known_live(const struct import_job *job,
                                       const struct assay_id *key);

/* Reads one into job->held, with the current wording; false after an error. */
bool import_known_read(struct import_job *job,
                       const struct import_known *known);

/* The last version of a check. job->held may be another afterwards. */
struct import_known *import_known_last(struct import_job *job,
                                       struct import_known *version);

/* The same from a record, which may be erased; NULL if no version is left. */
struct import_known *import_known_after(struct import_job *job,
                                        const struct assay_id *record);

/* The team's last version after a verdict, also if it is withdrawn, but not if
 * its import was taken back. */
bool import_known_find_later(struct import_job *job,
                             const struct assay_id *verdict,
                             struct store_row *row_out);

/* The last imported version after another that was retracted, and that the
 * current one doesn't name. An import that was taken back only counts if it is
 * erased. */
bool import_known_find_taken_back(struct import_job *job, uint64_t base_lsn,
                                  const struct store_row *current,
                                  struct store_row *row_out);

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
bool import_known_step_back(struct import_job *job,
                            struct import_versions *versions,
                            struct workflow_check *version);

/* Steps back over drafts by hand, from the last version in job->held. NULL if
 * the check has no other version; job->held is then as before. */
const struct import_known *
import_known_published(struct import_job *job, const struct import_known *last);

/* The oldest verdict that the one in job->held names, or else itself. */
struct assay_id import_known_first_version(struct import_job *job);

/* The record itself, or the one of which a black-out has made it a copy. */
struct store_row import_known_original(struct import_job *job,
                                       const struct store_row *row);

/* Whether an import has signed that original. */
bool import_known_is_imported(struct import_job *job,
                              const struct store_row *row);

/* The same, but of a website if this one is, and else of files. */
bool import_known_came_alike(struct import_job *job,
                             const struct store_row *row);

/* Sets the row's mark, if it has one. */
void import_known_find_mark(struct import_job *job, struct import_entry *entry);

/* Whether the row's mark is of a check of the team whose words are erased.
 * job->held may be another afterwards. */
bool import_known_is_erased(struct import_job *job,
                            const struct import_entry *entry);

bool import_known_has_origin(const struct import_job *job,
                             const struct import_entry *entry,
                             const struct store_mark_value *mark);

/* Whether the check in job->held was last imported from the file or website
 * that has the row. It may have been edited since. */
bool import_known_is_from_source(struct import_job *job,
                                 const struct import_entry *entry);

#endif
