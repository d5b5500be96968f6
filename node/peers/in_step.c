/* SPDX-License-Identifier: Apache-2.0 */
#include "in_step.h"

#include "store/teams/grants.h"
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
struct node_unfollowed node_link_unfollowed(const struct node_given *given,
                                            const struct node_link *link)
{
    const struct assay_session *session = node_peer_session(link->peer);
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    struct node_unfollowed found = {.count = 0};

    if (session == NULL || node_config_is_mirror(given->config) ||
        node_config_has_mirror(given->config, link->node) ||
        store_view_begin(given->ledger, STORE_NOW, &view) != ASSAY_OK) {
        return found;
    }
    if (store_own_teams_cached(given->ledger, view, &own) == ASSAY_OK) {
        for (size_t i = 0; i < own.count; i++) {
            if (assay_session_shares_team(session, &own.ids[i])) {
                continue;
            }
            const bool is_its_desk =
                store_team_has_node(view, &own.ids[i], link->node);

            if (found.count++ == 0 || is_its_desk) {
                found.first = own.ids[i];
                found.is_its_desk = is_its_desk;
            }
        }
        found.is_all = found.count > 0 && found.count == own.count;
    }
    store_teams_clear(&own);
    store_view_end(view);
    return found;
}
