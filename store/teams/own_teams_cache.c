/* SPDX-License-Identifier: Apache-2.0 */
#include "own_teams_cache.h"

#include "../inputs.h"
#include "../internal.h"

#include <stdlib.h>
#include <time.h>

struct store_own_teams_cache {
    uint64_t commits;
    time_t second;
    size_t count;
    struct assay_id ids[];
};

static enum assay_err find(struct store_ledger *ledger, struct store_view *view,
                           struct store_own_teams_cache **memo_out)
{
    struct store_teams teams = {NULL, 0};
    /* Of the logs that it reads, only the first record matters. */
    struct store_inputs *inputs = store_inputs_into(NULL);
    const enum assay_err err = store_own_teams(ledger, view, &teams);

    (void)store_inputs_into(inputs);
    if (err != ASSAY_OK) {
        return err;
    }
    struct store_own_teams_cache *memo =
        malloc(sizeof(*memo) + teams.count * sizeof(memo->ids[0]));

    if (memo != NULL) {
        memo->commits = store_view_commits(view);
        memo->second = time(NULL);
        memo->count = teams.count;
        for (size_t i = 0; i < teams.count; i++) {
            memo->ids[i] = teams.ids[i];
        }
        *memo_out = memo;
    }
    store_teams_clear(&teams);
    return memo == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
}

enum assay_err store_own_teams_cached(struct store_ledger *ledger,
                                      struct store_view *view,
                                      struct store_teams *teams_out)
{
    if (view->is_trial) {
        return store_own_teams(ledger, view, teams_out);
    }
    /* A thread that finds the memo taken makes another. */
    struct store_own_teams_cache *memo =
        atomic_exchange(&ledger->own_teams, NULL);

    if (memo == NULL || memo->commits != store_view_commits(view) ||
        memo->second != time(NULL)) {
        free(memo);
        const enum assay_err err = find(ledger, view, &memo);

        if (err != ASSAY_OK) {
            return err;
        }
    }
    struct assay_id *ids = calloc(memo->count + 1, sizeof(*ids));

    if (ids != NULL) {
        memcpy(ids, memo->ids, memo->count * sizeof(*ids));
        *teams_out = (struct store_teams){ids, memo->count};
    }
    free(atomic_exchange(&ledger->own_teams, memo));
    return ids == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
}
