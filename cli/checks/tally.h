/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tally.h - the rating words of a file, and what they come to.
 */
#ifndef ASSAY_CLI_CHECKS_TALLY_H
#define ASSAY_CLI_CHECKS_TALLY_H

#include "job.h"

struct cli_tally_word {
    struct assay_bytes word;
    const char *meaning; /* A rating's name or "skip"; NULL if it is unknown. */
    size_t count;
};

/* Unknown words first, then by how often they occur. The table has the memory.
 */
struct cli_tally {
    struct cli_tally_word *words;
    size_t count;
};

struct cli_tally cli_tally_of(struct cli_job *job);

/* The name of the field in a column, counted from 0; NULL if it has none. */
const char *cli_tally_field(const struct cli_table *table, size_t index);

#endif
