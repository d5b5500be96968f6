/* SPDX-License-Identifier: Apache-2.0 */
/*
 * state.h - questions about the state of a check, which ../chain/summary.h
 * gives. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_STATE_H
#define ASSAY_STORE_FACT_CHECK_STATE_H

#include "../chain/chain.h"

/* "replaced", "withdrawn", "rated" and so on; static and stable. */
const char *store_state_name(enum store_state state);

/* Whether a claim, or a part of it, has a rating today. */
bool store_state_is_rated(const struct store_chain *whole);

/* Whether readers get the check in this wording. */
bool store_state_is_shown(const struct store_chain *whole);

/* Whether it is the desk's own check, and none of its verdicts counts. */
bool store_state_is_lost(const struct store_chain *whole);

/* Whether the state is "none" only because this ledger lacks the text of a
 * verdict, as after a repair. */
bool store_state_lacks_text(const struct store_chain *whole);

/* Whether a claim's own team has linked it as a part of another one. */
bool store_state_is_part(const struct store_chain *claim);

#endif
