/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waiting.h - the list of what waits in the desk: for whom, and since when.
 */
#ifndef ASSAY_CLI_RENDER_WAITING_H
#define ASSAY_CLI_RENDER_WAITING_H

#include "paging.h"
#include "present/desk/thread_work.h"

/* Writes an entry for each waiting check whose words are in this ledger. team
 * and thread may be NULL: of any. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_waiting_list(struct cli_page *page,
                                const struct assay_id *team,
                                const struct present_thread_work *thread);

#endif
