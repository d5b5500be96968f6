/* SPDX-License-Identifier: Apache-2.0 */
#include "missing.h"

#include "store/lists.h"
#include "store/peers/sync_view.h"
#include "store/refs.h"

/* Requests to one peer at a time: records that are named, names that are looked
 * at to find them, and bodies. */
#define FETCH_MAX 256
#define LOOK_MAX 4096
#define BODIES_MAX 128

bool node_is_missing(struct store_ledger *ledger, const struct assay_id *id)
{
    struct store_sync_view *view = NULL;
    struct assay_sync_item item;
    bool is_missing = true;

    if (store_sync_view_begin(ledger, &view) == ASSAY_OK) {
        const struct assay_sync_view *face = store_sync_view_of(view);

        store_sync_view_for(view, &(struct store_audience){.is_inside = true});
        is_missing = face->find(face->context, id, &item) != ASSAY_OK ||
                     (item.body.data == NULL && !item.is_erased);
        store_sync_view_end(view);
    }
    return is_missing;
}

void node_missing_ask_next(struct node_links *links,
                           const struct node_link *link,
                           const struct assay_id *ids, size_t count)
{
    struct node_link *next = NULL;
    struct node_link *other = NULL;

    /* Each peer is asked once, in the order of their numbers. So two that lack
     * the same record are not asked in turn for ever. */
    while ((other = node_links_after(links, other)) != NULL) {
        if (node_peer_session(other->peer) != NULL &&
            other->number > link->number &&
            (next == NULL || other->number < next->number)) {
            next = other;
        }
    }
    for (size_t i = 0; i < count && next != NULL; i++) {
        if (assay_session_fetch(node_peer_session(next->peer), &ids[i]) !=
            ASSAY_OK) {
            return;
        }
    }
}

/* Moves on to the next name to ask for; false where there is none, or *looks is
 * used up. */
static bool next_named(const struct node_policy *policy,
                       struct store_view *view, struct assay_id *named,
                       size_t *looks)
{
    uint64_t named_by = 0;

    for (; *looks > 0; (*looks)--) {
        if (store_refs_next_missing(view, named, &named_by) != ASSAY_OK) {
            *named = (struct assay_id){{0}}; /* Begin again next time. */
            return false;
        }
        if (node_policy_asks_for(policy, view, named)) {
            return true;
        }
    }
    return false;
}

/* PROTOCOL 5.1: "A null body means that the sender does not hold the body;
 * other nodes may." */
static bool fetch_bodies(struct store_view *view,
                         const struct node_given *given,
                         struct assay_session *session,
                         struct node_missing_place *place)
{
    static const struct store_list_query query = {.list = STORE_LIST_BODILESS};
    const struct store_audience own = {.has_node = true,
                                       .node = given->key->pair.key};
    struct store_row row;
    size_t asked = 0;

    for (size_t i = 0; i < LOOK_MAX && asked < BODIES_MAX; i++) {
        bool may_have = false;

        if (store_list_next(view, &query, &place->bodiless, &row) != ASSAY_OK) {
            place->bodiless = 0; /* Begin again next time. */
            place->passes_due -= place->passes_due > 0;
            place->found_none = !place->has_asked;
            place->has_asked = false;
            return true;
        }
        if (store_gate_shows(view, &own, &row.record, &may_have) != ASSAY_OK ||
            !may_have) {
            continue; /* It waits in another desk. */
        }
        place->has_asked = true;
        if (assay_session_fetch(session, &row.record.id) != ASSAY_OK) {
            place->bodiless = row.lsn - 1; /* This one is next. */
            return asked > 0;
        }
        asked++;
    }
    return true;
}

void node_missing_fetch_named(const struct node_given *given,
                              const struct node_policy *policy,
                              struct node_link *link,
                              struct node_missing_place *place)
{
    struct assay_session *session = node_peer_session(link->peer);
    struct store_view *view = NULL;
    size_t looks = LOOK_MAX;

    if (session == NULL ||
        store_view_begin(given->ledger, STORE_NOW, &view) != ASSAY_OK) {
        return;
    }
    for (size_t i = 0;
         i < FETCH_MAX && next_named(policy, view, &place->named, &looks) &&
         assay_session_fetch(session, &place->named) == ASSAY_OK;
         i++) {
    }
    store_view_end(view);
}

bool node_missing_fetch_bodies(const struct node_given *given,
                               struct node_link *link,
                               struct node_missing_place *place)
{
    struct assay_session *session = node_peer_session(link->peer);
    struct store_view *view = NULL;

    const bool has_gone_on =
        session != NULL &&
        store_view_begin(given->ledger, STORE_NOW, &view) == ASSAY_OK &&
        fetch_bodies(view, given, session, place);

    store_view_end(view);
    return has_gone_on;
}
