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

static enum assay_err copy(const struct store_own_teams_cache *memo,
                           struct store_teams *teams_out)
{
    struct assay_id *ids = calloc(memo->count + 1, sizeof(*ids));

    if (ids == NULL) {
        return ASSAY_E_NOMEM;
    }
    memcpy(ids, memo->ids, memo->count * sizeof(*ids));
    *teams_out = (struct store_teams){ids, memo->count};
    return ASSAY_OK;
}

enum assay_err store_own_teams_cached(struct store_ledger *ledger,
                                      struct store_view *view,
                                      struct store_teams *teams_out)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

    if (view->is_trial) {
        return store_own_teams(ledger, view, teams_out);
    }
    (void)pthread_mutex_lock(&lock);
    struct store_own_teams_cache *memo = ledger->own_teams;
    const bool fits = memo != NULL &&
                      memo->commits == store_view_commits(view) &&
                      memo->second == time(NULL);
    enum assay_err err = fits ? copy(memo, teams_out) : ASSAY_OK;

    (void)pthread_mutex_unlock(&lock);
    if (fits || (err = find(ledger, view, &memo)) != ASSAY_OK) {
        return err;
    }
    err = copy(memo, teams_out);
    (void)pthread_mutex_lock(&lock);
    free(ledger->own_teams);
    ledger->own_teams = memo;
    (void)pthread_mutex_unlock(&lock);
    return err;
}
