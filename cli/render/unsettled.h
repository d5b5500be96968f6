/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unsettled.h - lists the edits that have crossed (store/public/unsettled.h).
 */
#ifndef ASSAY_CLI_RENDER_UNSETTLED_H
#define ASSAY_CLI_RENDER_UNSETTLED_H

#include "paging.h"

/* Adds those of some teams to a first page, after its records. The view's
 * errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_unsettled_add(struct cli_page *page,
                                 const struct assay_id *teams, size_t count);

#endif
