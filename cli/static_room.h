/* SPDX-License-Identifier: Apache-2.0 */
/*
 * static_room.h - the reading room of commands that write pages to files.
 */
#ifndef ASSAY_CLI_STATIC_ROOM_H
#define ASSAY_CLI_STATIC_ROOM_H

#include "context.h"
#include "protocol/limits.h"
#include "web/room/room.h"

/* Must not move: the room points to url. */
struct cli_static_room {
    struct web_room room;
    struct assay_id team;
    char url[ASSAY_URL_MAX + sizeof("/")];
};

/* Reads --url and --title, and opens the context's ledger. Reports errors. */
enum cli_exit cli_static_room_open(struct cli_static_room *site,
                                   struct cli_context *context,
                                   const struct cli_args *args);

#endif
