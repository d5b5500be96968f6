/* SPDX-License-Identifier: Apache-2.0 */
/*
 * undo_import.h - takes an import back.
 */
#ifndef ASSAY_CLI_ARCHIVES_UNDO_IMPORT_H
#define ASSAY_CLI_ARCHIVES_UNDO_IMPORT_H

#include "batch_signer.h"

struct cli_undo {
    const char *reason;
    bool takes_all;     /* Also what was written on its checks since. */
    size_t later_count; /* Of such wordings and verdicts that stay. */
    bool erases;
    size_t withdrawn_count; /* Out. */
    size_t kept_count;      /* Out: records that later work builds on. */
    bool has_withdrawals;   /* The import withdrew checks, which is final. */
};

/* Retracts the import and its records, so that the checks it replaced count
 * again. Failures go to the writer. */
void cli_undo_import(struct cli_batch_signer *writer,
                     const struct assay_id *import, struct cli_undo *undo);

#endif
