/* SPDX-License-Identifier: Apache-2.0 */
#include "send_published.h"

#include "protocol/rules/holding.h"
#include "store/teams/hosted.h"
#include "system/array.h"

#include <stdlib.h>

/* The broadcast takes these records for sent, or has never seen them. */
static void send_released(struct node_links *links, const struct assay_id *id,
                          uint64_t source)
{
    struct node_link *link = NULL;

    while ((link = node_links_after(links, link)) != NULL) {
        struct assay_session *session =
            link->state == NODE_LINK_NEIGHBOUR && link->number != source
                ? node_peer_session(link->peer)
                : NULL;

        if (session != NULL) {
            (void)assay_session_tell(session, id);
        }
    }
}

static bool find_release(struct store_view *view,
                         const struct assay_record *record,
                         struct assay_id *publish_out)
{
    struct assay_validity *validity = NULL;
    bool needs_release = false;

    return store_view_validity(view, &validity) == ASSAY_OK &&
           assay_holding_needs_release(store_view_logs(view), validity, record,
                                       &needs_release) == ASSAY_OK &&
           needs_release &&
           assay_holding_release(store_view_logs(view), validity, record,
                                 publish_out) == ASSAY_OK;
}

/* Only a record's first release counts: otherwise anybody could make the node
 * repeat records until its neighbours disconnect. */
static bool releases(struct store_view *view, const struct assay_id *publish,
                     const struct assay_record *record)
{
    struct assay_id first;

    return find_release(view, record, &first) &&
           assay_id_equal(&first, publish);
}

void node_publishing_send(const struct node_publishing *publishing,
                          const struct assay_record *publish, uint64_t source)
{
    uint64_t lsns[ASSAY_LIST_MAX];
    struct store_view *view = NULL;
    struct store_row row;
    size_t count = 0;

    if (publish->payload.kind != ASSAY_KIND_PUBLISH ||
        store_view_begin(publishing->given->ledger, STORE_NOW, &view) !=
            ASSAY_OK) {
        return;
    }
    for (size_t i = 0; i < publish->payload.about_count; i++) {
        if (store_view_by_id(view, &publish->payload.about[i].id, &row) ==
                ASSAY_OK &&
            releases(view, &publish->id, &row.record)) {
            lsns[count++] = row.lsn;
        }
    }
    qsort(lsns, count, sizeof(lsns[0]), system_array_compare_u64);
    for (size_t i = 0; i < count; i++) {
        if (store_view_by_lsn(view, lsns[i], &row) == ASSAY_OK) {
            send_released(publishing->links, &row.record.id, source);
        }
    }
    store_view_end(view);
}

bool node_publishing_is_released(struct store_view *view,
                                 const struct assay_record *record)
{
    struct assay_id publish;

    return find_release(view, record, &publish);
}

bool node_publishing_note(const struct node_publishing *publishing,
                          const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_DESK:
    case ASSAY_KIND_REVOKE:
    case ASSAY_KIND_ROTATE:
    case ASSAY_KIND_RETRACT:
        /* After a comparison, nodes ask for the bodies that they may have now:
         * a desk's new node, and all when a takedown has ended. Gossip doesn't
         * carry what stays in a desk. But peers need the envelope of a last
         * good record, of a cancellation, and of an erasure that follows a
         * takedown. */
        node_links_compare(publishing->links, 0);
        return true;
    default:
        return false;
    }
}

void node_publishing_welcome(const struct node_publishing *publishing,
                             struct store_view *view,
                             const struct assay_record *record)
{
    const struct assay_id *team =
        assay_record_about(record, ASSAY_REL_HELD_FOR);

    if (record->payload.kind == ASSAY_KIND_MEMBER && team != NULL &&
        store_hosted_has(view, team)) {
        node_links_compare(publishing->links, 0);
    }
}
