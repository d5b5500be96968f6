/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cells.h - turns the cells of a row into the values of a check. A wrong value
 * refuses the entry if the check depends on it; else the entry gets a remark.
 */
#ifndef ASSAY_CLI_CHECKS_CELLS_H
#define ASSAY_CLI_CHECKS_CELLS_H

#include "../tables/dates.h"
#include "job.h"

struct cli_cell_rules {
    struct cli_date_rule published;
    struct cli_date_rule said;
    bool is_wrapped; /* Texts have quotation marks of the collection's own. */
};

struct cli_cell_rules cli_cell_rules_of(const struct cli_job *job);

/* Fills all of the check but its rating, its rationale and is_verdict. */
void cli_cells_read(struct cli_job *job, const struct cli_cell_rules *rules,
                    struct cli_entry *entry);

/* Whether a row is of our own export, and so is taken to the letter. */
bool cli_cells_are_exact(const struct cli_job *job,
                         const struct cli_entry *entry);

/* The text, or its beginning and an ellipsis, in at most len_max bytes. */
struct assay_bytes cli_cells_shorten(struct cli_table *table,
                                     struct assay_bytes text, size_t len_max);

#endif
