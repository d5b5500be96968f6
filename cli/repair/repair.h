/* SPDX-License-Identifier: Apache-2.0 */
/*
 * repair.h - assay check --repair: copies what is undamaged to a new database,
 * and fetches the rest from other nodes.
 */
#ifndef ASSAY_CLI_REPAIR_REPAIR_H
#define ASSAY_CLI_REPAIR_REPAIR_H

#include "../context.h"
#include "store/integrity/integrity.h"

struct cli_repaired {
    bool is_in_place;                     /* The ledger has the new database. */
    struct store_integrity_report report; /* problems: what is still lost. */
    uint64_t recovered; /* Lost records and texts that other nodes had. */
    char old_name[STORE_REPAIR_NAME_MAX];
};

/* Repairs the ledger in folder, with the options of assay check. The
 * hooks hear only of what is still lost in the end. Not CLI_DONE: the reason
 * was said; the new database may be in place all the same. */
enum cli_exit cli_repair(struct cli_context *context,
                         const struct cli_args *args, const char *folder,
                         const struct store_integrity_hooks *hooks,
                         struct cli_repaired *repaired_out);

#endif
