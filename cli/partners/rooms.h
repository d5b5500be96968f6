/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rooms.h - the rooms that a ledger reads. A room's teams are trusted, and its
 * node is kept, only when the owner adds the room: it can't bring in others
 * later. Whatever fails was said.
 */
#ifndef ASSAY_CLI_PARTNERS_ROOMS_H
#define ASSAY_CLI_PARTNERS_ROOMS_H

#include "link.h"
#include "store/teams/known_nodes.h"

/* clang-format off */
#define CLI_ROOMS_OPTIONS \
    CLI_LINK_OPTION, \
    {"yes", NULL, "trust a room's teams without asking on a terminal", \
     false, false}
/* clang-format on */

/* Adds the room whose address is the command's argument, and makes the ledger
 * if there is none. If node_out is NULL, a site without a node will do. */
enum cli_exit cli_rooms_add(struct cli_context *context,
                            const struct cli_args *args,
                            struct store_known_node *node_out);

/* The kept nodes, also those without a room. There are none if the ledger can't
 * be read. The context's ledger must not be open; the caller frees the list. */
struct store_known_nodes cli_rooms_kept(const struct cli_context *context);

/* Finds the kept node of the room at an address, in the same way. */
bool cli_rooms_find(const struct cli_context *context, const char *url,
                    struct store_known_node *node_out);

#endif
