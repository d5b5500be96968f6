/* SPDX-License-Identifier: Apache-2.0 */
/*
 * host_link.h - puts this ledger's desk on a server, by a link from "assay host
 * invite".
 *
 * The server gets the team's founding record for the link's code, as from a
 * browser that founds a desk, and lets this node in. A sync brings the rest.
 * Each step finds out whether it is done, so a second run goes on.
 */
#ifndef ASSAY_CLI_PARTNERS_HOST_LINK_H
#define ASSAY_CLI_PARTNERS_HOST_LINK_H

#include "../context.h"

/* The link is the command's argument. Whatever fails was said. */
enum cli_exit cli_host_link_use(struct cli_context *context,
                                const struct cli_args *args);

#endif
