/* SPDX-License-Identifier: Apache-2.0 */
/*
 * undecided.h - reports that a team's settings are missing, where they decide
 * which verdict is current (store/teams/undecided.h).
 */
#ifndef ASSAY_CLI_VERIFY_UNDECIDED_H
#define ASSAY_CLI_VERIFY_UNDECIDED_H

#include "store/presented/check.h"
#include "store/teams/undecided.h"

#define CLI_UNDECIDED_SIZE 512

struct cli_undecided {
    uint64_t count; /* Of findings. The rest is of the first one. */
    struct assay_id missing;
    char sentence[CLI_UNDECIDED_SIZE]; /* Begins with a small letter. */
};

/* Of a whole ledger. This thread must have no view open. Errors of the view;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_undecided_find(struct store_ledger *ledger,
                                  struct cli_undecided *undecided_out);

/* Warns on standard error if the count is not 0. */
void cli_undecided_warn(const struct cli_undecided *undecided);

/* The same for the claims of a chain. */
void cli_undecided_warn_of(struct store_view *view,
                           const struct store_check *check);

#endif
