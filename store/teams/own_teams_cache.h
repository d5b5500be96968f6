/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_teams_cache.h - one's own teams, for callers that ask thousands of times
 * a second. Finding them reads every key file. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_OWN_TEAMS_CACHE_H
#define ASSAY_STORE_TEAMS_OWN_TEAMS_CACHE_H

#include "follows.h"

/* store_own_teams for a view of the present, on any thread. The result is
 * remembered until the next commit, and for a second at most. */
ASSAY_MUST_CHECK
enum assay_err store_own_teams_cached(struct store_ledger *ledger,
                                      struct store_view *view,
                                      struct store_teams *teams_out);

/* Likewise, store_counted_at_home for these teams. */
ASSAY_MUST_CHECK
enum assay_err store_counted_at_home_cached(struct store_ledger *ledger,
                                            struct store_view *view,
                                            struct store_teams *teams_out);

/* store_own_teams for keys that were listed before. */
struct store_key_info;
ASSAY_MUST_CHECK
enum assay_err store_own_teams_of_keys(const struct store_key_info *keys,
                                       size_t key_count,
                                       struct store_view *view,
                                       struct store_teams *teams_out);

#endif
