/* SPDX-License-Identifier: Apache-2.0 */
/*
 * static_room.h - the reading room of commands that write pages to files.
 */
#ifndef ASSAY_CLI_STATIC_ROOM_H
#define ASSAY_CLI_STATIC_ROOM_H

#include "context.h"
#include "present/readers/room.h"
#include "protocol/limits.h"

/* Must not move: the room points to url. */
struct cli_static_room {
    struct present_room room;
    struct assay_id team;
    struct web_languages *languages;
    char url[ASSAY_URL_MAX + sizeof("/")];
};

/* Reads --url and --title, checks --lang, and opens the context's ledger.
 * Reports errors. Close the room also after a failure. */
enum cli_exit cli_static_room_open(struct cli_static_room *site,
                                   struct cli_context *context,
                                   const struct cli_args *args);

void cli_static_room_close(struct cli_static_room *site);

#endif
