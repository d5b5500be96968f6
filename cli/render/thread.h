/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread.h - a thread for people, with the checks below their sentences.
 */
#ifndef ASSAY_CLI_RENDER_THREAD_H
#define ASSAY_CLI_RENDER_THREAD_H

#include "../terminal/term.h"
#include "present/desk/thread_work.h"
#include "search/marks/marks.h"

/* If is_brief, only the marked passages are written. desk is NULL in a ledger
 * without one. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err cli_thread_write(struct cli_term *term,
                                const struct search_marks *marks,
                                const struct present_desk *desk,
                                const struct present_thread_work *work,
                                bool is_brief);

#endif
