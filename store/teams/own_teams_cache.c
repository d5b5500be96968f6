/* SPDX-License-Identifier: Apache-2.0 */
#include "own_teams_cache.h"

#include "../contents.h"
#include "../inputs.h"
#include "../internal.h"
#include "../keys/keyring.h"
#include "counted.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

/* A key file can change without its folder, by chmod for instance. */
#define KEYS_KEPT_S 60

struct memo {
    struct store_kept kept;
    time_t listed_s;
    struct store_key_info *keys;
    size_t key_count;
    uint64_t commits;
    time_t found_s; /* 0: there are no teams yet. */
    struct store_teams teams;
    struct store_teams at_home;
};

static void free_memo(struct store_kept *kept)
{
    struct memo *memo = (struct memo *)kept;

    free(memo->keys);
    store_teams_clear(&memo->teams);
    store_teams_clear(&memo->at_home);
    free(memo);
}

/* With the lock. NULL without memory. */
static struct memo *memo_of(struct store_ledger *ledger)
{
    struct memo *memo = (struct memo *)ledger->own_teams;

    if (memo == NULL && (memo = calloc(1, sizeof(*memo))) != NULL) {
        memo->kept.free = free_memo;
        ledger->own_teams = &memo->kept;
    }
    return memo;
}

/* The folder's time is coarse, so it must be well before the listing. */
static bool has_keys(struct store_ledger *ledger, const struct memo *memo,
                     time_t now_s)
{
    struct stat folder;

    return now_s >= memo->listed_s && now_s < memo->listed_s + KEYS_KEPT_S &&
           fstatat(ledger->dir_fd, STORE_PATH_KEYS, &folder, 0) == 0 &&
           folder.st_ctime + 1 < memo->listed_s;
}

static enum assay_err find(struct store_ledger *ledger, struct store_view *view,
                           struct memo *memo, time_t now_s)
{
    enum assay_err err = ASSAY_OK;

    if (!has_keys(ledger, memo, now_s)) {
        free(memo->keys);
        memo->keys = NULL;
        err = store_keyring_list(ledger, &memo->keys, &memo->key_count);
        memo->listed_s = err == ASSAY_OK ? now_s : 0;
    }
    store_teams_clear(&memo->teams);
    store_teams_clear(&memo->at_home);
    /* Of the logs that it reads, only the first record matters. */
    struct store_inputs *inputs = store_inputs_into(NULL);

    if (err == ASSAY_OK) {
        err = store_own_teams_of_keys(memo->keys, memo->key_count, view,
                                      &memo->teams);
    }
    if (err == ASSAY_OK) {
        err = store_counted_at_home(view, &memo->teams, &memo->at_home);
    }
    if (err == ASSAY_OK) {
        err = store_view_err(view);
    }
    (void)store_inputs_into(inputs);
    memo->commits = store_view_commits(view);
    memo->found_s = err == ASSAY_OK && !view->is_trial ? now_s : 0;
    return err;
}

static enum assay_err copy(const struct store_teams *teams,
                           struct store_teams *teams_out)
{
    struct assay_id *ids = calloc(teams->count + 1, sizeof(*ids));

    if (ids == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < teams->count; i++) {
        ids[i] = teams->ids[i];
    }
    *teams_out = (struct store_teams){ids, teams->count};
    return ASSAY_OK;
}

static enum assay_err recall(struct store_ledger *ledger,
                             struct store_view *view, bool is_at_home,
                             struct store_teams *teams_out)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    const time_t now_s = time(NULL);

    (void)pthread_mutex_lock(&lock);
    struct memo *memo = memo_of(ledger);
    enum assay_err err = memo == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    if (err == ASSAY_OK && (view->is_trial || memo->found_s != now_s ||
                            memo->commits != store_view_commits(view))) {
        err = find(ledger, view, memo, now_s);
    }
    if (err == ASSAY_OK) {
        err = copy(is_at_home ? &memo->at_home : &memo->teams, teams_out);
    }
    (void)pthread_mutex_unlock(&lock);
    return err;
}

enum assay_err store_own_teams_cached(struct store_ledger *ledger,
                                      struct store_view *view,
                                      struct store_teams *teams_out)
{
    return recall(ledger, view, false, teams_out);
}

enum assay_err store_counted_at_home_cached(struct store_ledger *ledger,
                                            struct store_view *view,
                                            struct store_teams *teams_out)
{
    return recall(ledger, view, true, teams_out);
}
