/* SPDX-License-Identifier: Apache-2.0 */
/*
 * room_choice.h - changes one choice of the reading room.
 */
#ifndef ASSAY_CLI_WRITE_ROOM_CHOICE_H
#define ASSAY_CLI_WRITE_ROOM_CHOICE_H

#include "../context.h"
#include "store/teams/choices.h"

/* Opens the ledger for writing, and finds what text means: a record of that
 * kind (0: any), or for ASSAY_KIND_FOUND a team, also by its name. */
enum cli_exit cli_choice_find(struct cli_context *context, const char *text,
                              uint64_t kind, struct assay_id *id_out);

/* Sets a choice, or removes it if value is NULL. Reports a failure, except for
 * CLI_NO: there was nothing to remove. */
enum cli_exit cli_choose(struct cli_context *context,
                         enum store_choice_list list, const struct assay_id *id,
                         const struct assay_bytes *value);

#endif
