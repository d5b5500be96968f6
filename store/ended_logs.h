/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ended_logs.h - a memory of which logs can have lost records: those of grants
 * that some revocation names, and those of teams with a rotation. All others
 * are whole, without asking the rules. Not installed.
 *
 * It belongs to an open ledger and is shared by its views. What it knows only
 * grows; a view may find in it what is younger than itself, which costs a
 * look at the rules and nothing else.
 */
#ifndef ASSAY_STORE_ENDED_LOGS_H
#define ASSAY_STORE_ENDED_LOGS_H

#include "view.h"

struct store_ended_logs;

ASSAY_MUST_CHECK
enum assay_err store_ended_logs_new(struct store_ended_logs **endings_out);

/* Accepts NULL. */
void store_ended_logs_free(struct store_ended_logs *ended_logs);

/* Takes in what the view shows and was not seen before: each revoke and
 * rotate record once in the life of the ledger. Errors are the view's, and
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_ended_logs_update(struct store_ended_logs *ended_logs,
                                       struct store_view *view);

/* Whether nothing was ended anywhere. */
bool store_ended_logs_are_empty(struct store_ended_logs *ended_logs);

/* Whether a log of that grant and team can have lost records. */
bool store_ended_logs_concern(struct store_ended_logs *ended_logs,
                              const struct assay_id *grant,
                              const struct assay_id *team);

#endif
