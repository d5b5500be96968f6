/* SPDX-License-Identifier: Apache-2.0 */
/*
 * retractions.h - signs retractions for several records in one batch.
 */
#ifndef ASSAY_CLI_WRITE_RETRACTIONS_H
#define ASSAY_CLI_WRITE_RETRACTIONS_H

#include "signer.h"

/* More records than one member or node ever has. */
#define CLI_RETRACTIONS_MAX 1024

struct cli_retractions {
    const char *reason;
    bool erases;
    struct assay_id ids[CLI_RETRACTIONS_MAX];
    size_t count;
};

/* ASSAY_E_LIMIT. */
ASSAY_MUST_CHECK
enum assay_err cli_retractions_add(struct cli_retractions *taking,
                                   const struct assay_id *id);

/* Unlocks the signer, stores the retractions and prints their ids, which
 * replace those in taking. Whatever fails is reported. */
enum cli_exit cli_retractions_write(struct cli_context *context,
                                    struct cli_signer *signer,
                                    struct cli_retractions *taking);

#endif
