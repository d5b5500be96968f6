/* SPDX-License-Identifier: Apache-2.0 */
/* Whose rooms are asked. */
#include "ask_former.h"

#include "protocol/rules/holding.h"
#include "store/handle.h"
#include "store/keys/node_key.h"
#include "store/lists.h"
#include "store/teams/hosted.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/separations.h"
#include "store/view_rules.h"
#include "system/array.h"

static bool is_listed(const struct assay_buffer *formers,
                      const struct assay_id *team)
{
    const struct store_former *list = system_array_items(formers);

    for (size_t i = 0; i < formers->len / sizeof(*list); i++) {
        if (assay_id_equal(&list[i].team, team)) {
            return true;
        }
    }
    return false;
}

/* A member's laptop gets the proofs from its desk's server, whose operator
 * decides whether to ask. */
static bool has_server_elsewhere(struct store_view *view,
                                 const struct assay_id *desk)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    struct store_key_info own;
    const bool has_key =
        store_node_key_find(store_view_ledger(view), &own) == ASSAY_OK;

    while (store_hosted_address(view).len == 0 &&
           store_view_validity(view, &validity) == ASSAY_OK &&
           assay_desk_next(store_view_logs(view), validity, desk, &node) ==
               ASSAY_OK) {
        const bool is_this_node =
            has_key && assay_key_equal(&node.key, &own.key);

        if (!is_this_node && assay_desk_address(&node.record).len > 0) {
            return true;
        }
    }
    return false;
}

static enum assay_err find_former(struct store_ledger *ledger,
                                  struct store_view *view,
                                  struct assay_buffer *formers,
                                  bool *is_laptop_out)
{
    struct store_peer_states peers = {.is_running = false};
    struct store_teams own = {NULL, 0};
    bool is_laptop = true;
    enum assay_err err = store_own_teams_cached(ledger, view, &own);

    for (size_t i = 0; is_laptop && i < own.count; i++) {
        is_laptop = has_server_elsewhere(view, &own.ids[i]);
    }
    if (err == ASSAY_OK && !is_laptop) {
        err = store_peer_states_read(ledger, &peers);
    }
    if (err == ASSAY_OK && !is_laptop) {
        err = store_former_list(view, &own, &peers, formers);
    }
    store_peer_states_clear(&peers);
    store_teams_clear(&own);
    *is_laptop_out = is_laptop;
    return err;
}

static bool is_any_asked(struct store_view *view,
                         const struct assay_buffer *formers)
{
    const struct store_former *list = system_array_items(formers);

    for (size_t i = 0; i < formers->len / sizeof(*list); i++) {
        struct store_former_state state = {.team = list[i].team};

        if (store_former_state_get(view, &state) != ASSAY_OK ||
            !state.is_unasked) {
            return true;
        }
    }
    return false;
}

/* A former partner may have been the only way to the teams that it had named.
 */
static enum assay_err add_indirect(struct store_ledger *ledger,
                                   struct store_view *view,
                                   struct assay_buffer *formers)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    const size_t direct_len = formers->len;
    struct store_teams followed = {NULL, 0};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = store_followed_teams(
        ledger, view, &(struct store_teams){0}, 0, &followed);

    while (err == ASSAY_OK &&
           (err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        const struct store_former other = {.team = row.record.id,
                                           .is_indirect = true};
        const struct assay_buffer direct = {.data = formers->data,
                                            .len = direct_len};

        if (!store_teams_have(&followed, &other.team) &&
            !is_listed(&direct, &other.team)) {
            SYSTEM_ARRAY_ADD(formers, other);
        }
    }
    store_teams_clear(&followed);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(formers) : err;
}

/* A partner may not ask its own former partners, or be too old to. */
static enum assay_err add_parted(struct store_ledger *ledger,
                                 struct store_view *view,
                                 struct assay_buffer *formers)
{
    struct store_separation at = {.lsn = 0};
    struct store_teams followed = {NULL, 0};
    enum assay_err err = store_separation_next(view, NULL, &at);

    if (err == ASSAY_OK) {
        err = store_followed_teams(ledger, view, &(struct store_teams){0}, 0,
                                   &followed);
    }
    for (; err == ASSAY_OK; err = store_separation_next(view, NULL, &at)) {
        const bool has_desk = store_teams_have(&followed, &at.ends.desk);
        const struct store_former other = {.team = has_desk ? at.ends.team
                                                            : at.ends.desk,
                                           .is_indirect = true};

        if (at.ends.sort == STORE_PARTNER &&
            has_desk != store_teams_have(&followed, &at.ends.team) &&
            !is_listed(formers, &other.team)) {
            SYSTEM_ARRAY_ADD(formers, other);
        }
    }
    store_teams_clear(&followed);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(formers) : err;
}

static enum assay_err find(struct store_ledger *ledger, struct store_view *view,
                           struct assay_buffer *formers,
                           struct assay_buffer *others)
{
    struct store_former_state state = {.is_unasked = false};
    bool is_laptop = true;
    enum assay_err err = find_former(ledger, view, formers, &is_laptop);

    if (err == ASSAY_OK && !is_laptop) {
        err = is_any_asked(view, formers) ? add_indirect(ledger, view, formers)
                                          : add_parted(ledger, view, formers);
    }
    while (err == ASSAY_OK &&
           (err = store_former_state_next(view, &state)) == ASSAY_OK) {
        if (!is_listed(formers, &state.team)) {
            SYSTEM_ARRAY_ADD(others, state.team);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err partners_former_find(struct store_ledger *ledger, uint64_t now_s,
                                    struct assay_buffer *formers)
{
    struct assay_buffer others = {0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = find(ledger, view, formers, &others);
    }
    store_view_end(view);
    const struct assay_id *teams = system_array_items(&others);

    for (size_t i = 0; err == ASSAY_OK && i < others.len / sizeof(*teams);
         i++) {
        err = store_former_state_remove(ledger, now_s, &teams[i]);
    }
    assay_buffer_clear(&others);
    return err;
}
