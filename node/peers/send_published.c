/* SPDX-License-Identifier: Apache-2.0 */
#include "send_published.h"

#include "../process/clock.h"
#include "protocol/messages/gossip.h"
#include "protocol/rules/holding.h"
#include "store/desk/schedule.h"
#include "store/teams/hosted.h"
#include "system/array.h"

#include <stdlib.h>

/* While an hour is set, the clock is read this often: somebody may set the
 * clock, and the machine may sleep. */
#define LOOK_MS 250

/* After a failure, such as a full disk. */
#define RETRY_S 10

/* The broadcast takes these records for sent, or has never seen them. */
static void send_released(struct node_links *links, const struct assay_id *id,
                          uint64_t source)
{
    const struct assay_session_news news = {*id, 0, assay_tree_of(id)};
    struct node_link *link = NULL;

    while ((link = node_links_after(links, link)) != NULL) {
        struct assay_session *session =
            link->state == NODE_LINK_NEIGHBOUR && link->number != source
                ? node_peer_session(link->peer)
                : NULL;

        if (session != NULL) {
            (void)assay_session_tell(session, &news);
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

void node_publishing_note(struct node_publishing *publishing,
                          const struct assay_record *record)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_DESK:
    case ASSAY_KIND_REVOKE:
    case ASSAY_KIND_ROTATE:
        /* After a comparison, a desk's new node asks for the bodies it lacks.
         * A last good record may be a draft, which gossip doesn't carry, and a
         * peer that lacks it lets none of the key's work stand. */
        node_links_compare(publishing->links, 0);
        break;
    case ASSAY_KIND_SCHEDULE:
    case ASSAY_KIND_RETRACT: /* A stopped schedule may be set again. */
        publishing->due_s = 0;
        break;
    default:
        break;
    }
}

/* Carries out a schedule if it is due. Returns when to look at it again. */
static uint64_t keep(const struct node_given *given,
                     const struct store_schedule *schedule, uint64_t now_s)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct node_log_line line;

    if (schedule->at_s > now_s) {
        return schedule->at_s;
    }
    enum assay_err err =
        store_schedule_keep(given->ledger, &schedule->id, now_s);
    assay_id_format(ASSAY_ID_RECORD, schedule->id.hash, id);
    if (err == ASSAY_OK) {
        node_log_event(given->log, NODE_LOG_INFO, "published", "schedule", id);
    }
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        return UINT64_MAX;
    }
    node_log_begin(&line, given->log, NODE_LOG_ERROR, "publish-failed");
    node_log_text(&line, "schedule", id);
    node_log_err(&line, err);
    node_log_end(&line);
    return now_s + RETRY_S;
}

/* Returns when to look again. */
static uint64_t keep_all(const struct node_given *given, uint64_t now_s)
{
    struct store_schedule schedule;
    uint64_t due_s = UINT64_MAX;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_schedule_next(given->ledger, &cursor, &schedule)) ==
           ASSAY_OK) {
        uint64_t at_s = keep(given, &schedule, now_s);

        due_s = at_s < due_s ? at_s : due_s;
    }
    return err == ASSAY_E_NOT_FOUND ? due_s : now_s + 1;
}

uint64_t node_publishing_work(struct node_publishing *publishing)
{
    uint64_t now_s = node_clock_wall_s();

    /* While the node catches up, a cancellation may be on its way. */
    if (publishing->due_s <= now_s &&
        !node_links_are_withholding(publishing->links)) {
        publishing->due_s = keep_all(publishing->given, now_s);
    }
    return publishing->due_s == UINT64_MAX
               ? UINT64_MAX
               : (node_clock_ms() / LOOK_MS + 1) * LOOK_MS;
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
