/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_checks.h - which rows are the desk's own verdicts
 * (docs/fact-checkers/importing.md, "Whose check it is").
 */
#ifndef ASSAY_WORKFLOW_IMPORT_OWN_CHECKS_H
#define ASSAY_WORKFLOW_IMPORT_OWN_CHECKS_H

#include "job.h"

/* By the map and the team's site. */
bool import_own_is_said(const struct import_job *job,
                        const struct assay_profile *profile,
                        const struct import_entry *entry);

/* Whether the map or the profile names the site of an address. */
bool import_own_names(const struct import_job *job,
                      const struct assay_profile *profile,
                      struct assay_bytes url);

/* Asks about rows that may be other desks' all the same, and refuses a file
 * that says so itself. is_byline has an item for each column. */
void import_own_doubt(struct import_job *job,
                      const struct assay_profile *profile,
                      const bool *is_byline);

#endif
