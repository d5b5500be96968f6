/* SPDX-License-Identifier: Apache-2.0 */
#include "follows.h"

#include "../keys/keyring.h"
#include "../lists.h"
#include "../log.h"
#include "../view_rules.h"
#include "hosted.h"
#include "lost.h"
#include "mirrored.h"
#include "own_teams_cache.h"
#include "team_list.h"
#include "ties.h"
#include "trust.h"

#include <stdlib.h>

static enum assay_err gather_if_in_force(struct store_view *view,
                                         const struct store_log *log,
                                         struct store_team_list *list)
{
    const struct assay_authority *authority = NULL;
    enum assay_err err = store_view_authority(view, &log->grant, &authority);

    return err == ASSAY_OK && authority != NULL && authority->is_in_force
               ? store_team_list_add(list, &log->team)
               : err;
}

/* The teams that one key speaks for. Anybody can make any key a member of his
 * team; only what the key itself signed there shows that its owner agrees. A
 * root's log begins with such a record. */
static enum assay_err gather_of_key(struct store_view *view,
                                    const struct assay_key *key,
                                    struct store_team_list *list)
{
    const struct store_log_query query = {.key = key};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_log_next_of(view, &query, &after, &log);
        if (err == ASSAY_OK && log.head_count > 0) {
            err = gather_if_in_force(view, &log, list);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err gather_each(
    struct store_view *view,
    enum assay_err (*next)(struct store_view *view, struct assay_id *team),
    struct store_team_list *list)
{
    struct assay_id team = {{0}};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = next(view, &team);
        if (err == ASSAY_OK) {
            err = store_team_list_add(list, &team);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err gather_own(const struct store_key_info *keys,
                                 size_t key_count, struct store_view *view,
                                 struct store_team_list *list)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < key_count; i++) {
        err = gather_of_key(view, &keys[i].key, list);
    }
    if (err == ASSAY_OK) {
        err = gather_each(view, store_hosted_next, list);
    }
    return err == ASSAY_OK ? gather_each(view, store_mirrored_next, list) : err;
}

/* Peers that know only this node still get the records of a desk that has moved
 * away. */
static enum assay_err gather_moved(struct store_view *view,
                                   struct store_team_list *list)
{
    struct store_hosting hosting = {.is_guest = false};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_hosting_next(view, &hosting);
        if (err == ASSAY_OK && hosting.state == STORE_HOSTING_MOVED) {
            err = store_team_list_add(list, &hosting.team);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err gather_trusted(struct store_view *view,
                                     struct store_team_list *list)
{
    struct assay_id team = {{0}};
    uint64_t since_s = 0;
    enum assay_err err = store_trust_next(view, &team, &since_s);

    while (err == ASSAY_OK) {
        err = store_team_list_add(list, &team);
        if (err == ASSAY_OK) {
            err = store_trust_next(view, &team, &since_s);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Whom one vouch adds: nobody, unless it stands and a team of the list made
 * it. */
static enum assay_err gather_vouch(struct assay_validity *validity,
                                   const struct assay_record *record,
                                   const struct store_teams *from,
                                   struct store_team_list *list)
{
    const struct assay_id *team = assay_record_about(record, ASSAY_REL_ON);
    struct assay_validity_result result;
    enum assay_err err = assay_validity_of(validity, record, &result);

    if (err != ASSAY_OK || team == NULL || result.state != ASSAY_STANDS ||
        !store_teams_have(from, &result.authority->team)) {
        return err;
    }
    return store_team_list_add(list, team);
}

/* Adds those whom the teams gathered so far vouch for. */
static enum assay_err gather_vouched(struct store_view *view,
                                     struct store_team_list *list)
{
    struct store_list_query query = {.list = STORE_LIST_KIND,
                                     .kind = ASSAY_KIND_VOUCH};
    struct assay_validity *validity = NULL;
    struct store_teams from = {NULL, list->count};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_view_validity(view, &validity);

    if (err != ASSAY_OK || list->count == 0) {
        return err;
    }
    /* The list grows meanwhile, and may move. */
    from.ids = malloc(from.count * sizeof(from.ids[0]));
    if (from.ids == NULL) {
        return ASSAY_E_NOMEM;
    }
    memcpy(from.ids, list->ids, from.count * sizeof(from.ids[0]));
    while (err == ASSAY_OK) {
        err = store_list_next(view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = gather_vouch(validity, &row.record, &from, list);
        }
    }
    free(from.ids);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err gather_lost(struct store_view *view,
                                  struct store_team_list *list)
{
    struct store_lost_log log = {.record_count = 0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_lost_next(view, &log);
        if (err == ASSAY_OK) {
            err = store_team_list_add(list, &log.team);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_own_teams_of_keys(const struct store_key_info *keys,
                                       size_t key_count,
                                       struct store_view *view,
                                       struct store_teams *teams_out)
{
    struct store_team_list list = {.ids = NULL};
    enum assay_err err = gather_own(keys, key_count, view, &list);

    return store_team_list_finish(&list, err, teams_out);
}

enum assay_err store_own_teams(struct store_ledger *ledger,
                               struct store_view *view,
                               struct store_teams *teams_out)
{
    struct store_key_info *keys = NULL;
    size_t key_count = 0;
    enum assay_err err = store_keyring_list(ledger, &keys, &key_count);

    if (err == ASSAY_OK) {
        err = store_own_teams_of_keys(keys, key_count, view, teams_out);
    }
    free(keys);
    return err;
}

static enum assay_err gather_tie(void *list, const struct store_tie *tie)
{
    return store_team_list_add(list, &tie->team);
}

/* The own teams, those that they count, and the keepers of their alliances. */
static enum assay_err gather_with_partners(struct store_ledger *ledger,
                                           struct store_view *view,
                                           struct store_team_list *list)
{
    struct store_teams own = {NULL, 0};
    enum assay_err err = store_own_teams(ledger, view, &own);

    for (size_t i = 0; err == ASSAY_OK && i < own.count; i++) {
        err = store_team_list_add(list, &own.ids[i]);
    }
    if (err == ASSAY_OK) {
        err = store_ties_walk_all(view, &own, gather_tie, list);
    }
    store_teams_clear(&own);
    return err;
}

enum assay_err store_followed_teams(struct store_ledger *ledger,
                                    struct store_view *view,
                                    const struct store_teams *more,
                                    unsigned steps,
                                    struct store_teams *teams_out)
{
    struct store_team_list list = {.ids = NULL};
    enum assay_err err = gather_with_partners(ledger, view, &list);

    if (err == ASSAY_OK) {
        err = gather_trusted(view, &list);
    }
    for (size_t i = 0; err == ASSAY_OK && i < more->count; i++) {
        err = store_team_list_add(&list, &more->ids[i]);
    }
    for (unsigned step = 0; err == ASSAY_OK && step < steps; step++) {
        size_t count = 0;

        store_team_list_settle(&list);
        count = list.count;
        err = gather_vouched(view, &list);
        store_team_list_settle(&list);
        if (list.count == count) {
            break; /* Nobody new, so nobody who vouches anew. */
        }
    }
    if (err == ASSAY_OK) {
        err = gather_moved(view, &list);
    }
    if (err == ASSAY_OK) {
        err = gather_lost(view, &list);
    }
    return store_team_list_finish(&list, err, teams_out);
}
