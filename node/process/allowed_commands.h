/* SPDX-License-Identifier: Apache-2.0 */
/*
 * allowed_commands.h - the commands of assay that a node's launcher runs for
 * it. They are not confined, so none may name a file, but for the node's own
 * ledger and the folder for its backups. A new use of SYSTEM_CHILD_ASSAY needs
 * a row in the table.
 */
#ifndef ASSAY_NODE_PROCESS_ALLOWED_COMMANDS_H
#define ASSAY_NODE_PROCESS_ALLOWED_COMMANDS_H

#include <stdbool.h>

struct node_own_folders {
    const char *ledger;
    const char *backup; /* Empty: none. */
};

/* argv begins with the program's name, and ends with NULL. */
bool node_command_is_allowed(const struct node_own_folders *folders,
                             const char *const *argv);

#endif
