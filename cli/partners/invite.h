/* SPDX-License-Identifier: Apache-2.0 */
/*
 * invite.h - links that create desks on this ledger's node.
 */
#ifndef ASSAY_CLI_PARTNERS_INVITE_H
#define ASSAY_CLI_PARTNERS_INVITE_H

#include "../context.h"

#define CLI_INVITE_MAX 100

/* Between the address of a room and the code. */
#define CLI_INVITE_PATH "desk/#code="

/* clang-format off */
#define CLI_INVITE_OPTION \
    {"desks", "N", "how many links to print (default: 1)", false, false}
/* clang-format on */

/* Prints count links, a line each. The node must have run with [http] url. The
 * ledger must be open for writing. Whatever fails was said. */
enum cli_exit cli_invite_print(struct cli_context *context, uint64_t count);

#endif
