/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unsettled.h - lists the edits that have crossed (store/public/unsettled.h).
 */
#ifndef ASSAY_CLI_RENDER_UNSETTLED_H
#define ASSAY_CLI_RENDER_UNSETTLED_H

#include "paging.h"
#include "store/public/unsettled.h"

/* Writes the command that deals with an item, without "assay". Returns the
 * words that lead up to it. */
const char *cli_unsettled_advise(const struct store_unsettled *item,
                                 char command_out[CLI_ADVICE_MAX]);

/* Adds those of some teams to a first page, after its records. The view's
 * errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_unsettled_add(struct cli_page *page,
                                 const struct assay_id *teams, size_t count);

#endif
