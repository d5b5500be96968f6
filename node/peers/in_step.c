/* SPDX-License-Identifier: Apache-2.0 */
#include "in_step.h"

#include "store/teams/own_teams_cache.h"

uint64_t node_links_compare_stale(const struct node_given *given,
                                  struct node_links *links)
{
    const struct node_link *link = NULL;
    struct store_view *view = NULL;

    if (store_view_begin(given->ledger, STORE_NOW, &view) != ASSAY_OK) {
        return UINT64_MAX;
    }
    const uint64_t last_lsn = store_view_last_lsn(view);

    store_view_end(view);
    while ((link = node_links_after(links, link)) != NULL) {
        struct assay_session *session = node_link_is_stale(link, last_lsn)
                                            ? node_peer_session(link->peer)
                                            : NULL;

        if (session != NULL) {
            assay_session_sync(session);
        }
    }
    return last_lsn;
}

/* Mirrors exchange records in another way. */
bool node_link_find_unfollowed(const struct node_given *given,
                               const struct node_link *link,
                               struct assay_id *team_out)
{
    const struct assay_session *session = node_peer_session(link->peer);
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    bool is_found = false;

    if (session == NULL || node_config_is_mirror(given->config) ||
        node_config_has_mirror(given->config, link->node) ||
        store_view_begin(given->ledger, STORE_NOW, &view) != ASSAY_OK) {
        return false;
    }
    if (store_own_teams_cached(given->ledger, view, &own) == ASSAY_OK) {
        for (size_t i = 0; !is_found && i < own.count; i++) {
            is_found = !assay_session_shares_team(session, &own.ids[i]);
            *team_out = own.ids[i];
        }
    }
    store_teams_clear(&own);
    store_view_end(view);
    return is_found;
}
