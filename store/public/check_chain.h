/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check_chain.h - the chain for commands and the desk app, whose users can read
 * what readers can't. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_CHECK_CHAIN_H
#define ASSAY_STORE_PUBLIC_CHECK_CHAIN_H

#include "../chain/chain.h"

/* As store_chain_walk, but a verdict that the desk's room withholds doesn't
 * count, so the summary is that room's. A check that the desk or its operator
 * keeps back as a whole is summed up as it would be, and is marked. */
ASSAY_MUST_CHECK
enum assay_err store_check_chain(struct store_view *view,
                                 struct store_ledger *captures_of,
                                 const struct assay_id *claim,
                                 const struct store_check_options *options,
                                 struct store_chain **chain_out);

#endif
