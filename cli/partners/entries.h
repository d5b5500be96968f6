/* SPDX-License-Identifier: Apache-2.0 */
/*
 * entries.h - finds a partner, an alliance or a request by what people call it.
 */
#ifndef ASSAY_CLI_PARTNERS_ENTRIES_H
#define ASSAY_CLI_PARTNERS_ENTRIES_H

#include "../context.h"
#include "store/teams/partners.h"

/* Finds the entry with this desk and sort that a name or a short id means.
 * CLI_NO, and nothing said, if there is none; CLI_USAGE if there are several.
 */
enum cli_exit cli_entries_find(struct cli_context *context,
                               struct store_view *view, const char *text,
                               struct store_partner *entry);

#endif
