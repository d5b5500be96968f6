/* SPDX-License-Identifier: Apache-2.0 */
#include "records.h"

#include "../ingest/follow.h"
#include "../policy/policy.h"
#include "../process/clock.h"
#include "broadcast.h"
#include "missing.h"
#include "send_published.h"
#include "workflow/conditions.h"

#include <stdlib.h>

/* How many records are told to neighbours one by one: those that another
 * program wrote at once, and those that a comparison brought in one batch.
 * Where there are more, peers compare frontiers. */
#define PUBLISH_MAX 512
#define ANNOUNCE_MAX 64

/* What this file remembers of a link. */
struct source {
    uint64_t lsn; /* The ledger's last one when its session began. */
    struct session_bucket haves;
};

/* The batch whose records are being settled. */
struct batch {
    size_t announced;     /* Its records that neighbours may not have. */
    uint64_t source;      /* The peer that sent all of these; 0: several did. */
    uint64_t body_source; /* A peer that sent a body on request; or 0. */
};

struct node_records {
    const struct node_given *given;
    struct node_links *links;
    struct node_ingest *ingest;
    struct node_policy *policy;
    struct node_follow *follow;
    struct node_broadcast *broadcast;
    struct node_publishing publishing;
    struct batch batch;
    struct node_records_news news;
    struct node_missing missing;
    bool has_stopped;
};

/* While there is no room for records, none are read. */
static void look_for_room(const struct node_records *records)
{
    node_links_pause(records->links, !node_ingest_has_room(records->ingest));
}

/* --- What became of a record */

/* Tells a session what became of a record (NULL: it is not valid). If the peer
 * turns out to lack other records, the next peer is asked for them. */
static void judge(const struct node_records *records, struct node_link *link,
                  const struct assay_record *record,
                  struct assay_session_judgement *judgement)
{
    struct assay_session_events events;

    if (record != NULL) {
        judgement->id = record->id;
        judgement->log = *assay_record_log(record);
        judgement->seq = record->payload.seq;
    }
    node_peer_judge(link->peer, judgement, &events);
    for (size_t i = 0; i < events.count; i++) {
        if (events.list[i].type == ASSAY_SESSION_LACKED) {
            node_missing_ask_next(records->links, link, events.list[i].ids,
                                  events.list[i].id_count);
        }
    }
}

static void log_invalid(const struct node_records *records,
                        struct node_link *link,
                        const struct store_arrival *arrival)
{
    struct node_log_line line;
    char text[ASSAY_ID_TEXT_MAX];

    if (!node_link_may_log(link)) {
        return;
    }
    node_log_begin(&line, records->given->log, NODE_LOG_WARN, "record-refused");
    assay_id_format(ASSAY_ID_NODE, link->node->bytes, text);
    node_log_text(&line, "node", text);
    if (arrival->has_id) {
        assay_id_format(ASSAY_ID_RECORD, arrival->id.hash, text);
        node_log_text(&line, "record", text);
    }
    node_log_err(&line, arrival->err);
    if (arrival->rule != NULL) {
        node_log_text(&line, "rule", arrival->rule);
    }
    node_log_end(&line);
}

/* Tells the peer that sent a record. */
static void tell_link(const struct node_records *records,
                      struct node_link *link,
                      const struct store_arrival *arrival,
                      const struct assay_record *record, bool is_waiter)
{
    struct assay_session_judgement judgement = {
        .fate = arrival->fate,
        .origin = (enum assay_session_origin)arrival->cookie,
        .record_len = arrival->envelope.len + arrival->body.len,
        .err = arrival->err,
        .lacks = arrival->lacks};

    if (arrival->fate == ASSAY_FATE_INVALID) {
        log_invalid(records, link, arrival);
    }
    if (!is_waiter) {
        judge(records, link, record, &judgement);
    } else if (arrival->fate == ASSAY_FATE_INVALID) {
        /* The session was told that the record is early, and has forgotten
         * it. */
        node_link_close(link, ASSAY_CLOSE_INVALID,
                        assay_err_phrase(arrival->err));
    }
}

/* Whether a record may change which teams are followed, or their nodes. The
 * first record of a member does when its key is in this ledger: the team is our
 * own then. A retraction may remove a desk node. */
static bool changes_teams(const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;

    return record->payload.seq == 1 || assay_kind_is_authority(kind) ||
           kind == ASSAY_KIND_DESK || kind == ASSAY_KIND_RETRACT ||
           kind == ASSAY_KIND_SEPARATION;
}

/* Notes a record or body that is new in the ledger. A stopped schedule may be
 * set again by a retraction. */
static void note_new(struct node_records *records,
                     const struct assay_record *record)
{
    records->news.has_schedules |=
        record->payload.kind == ASSAY_KIND_SCHEDULE ||
        record->payload.kind == ASSAY_KIND_RETRACT;
    if (node_publishing_note(&records->publishing, record)) {
        node_missing_doubt(&records->missing);
    }
}

/* Tells neighbours of a record that came by a comparison or on request. */
static void announce(struct node_records *records,
                     const struct store_arrival *arrival)
{
    struct batch *batch = &records->batch;

    if (arrival->body.data == NULL) {
        return;
    }
    if (batch->announced == 0) {
        batch->source = arrival->source;
    } else if (batch->source != arrival->source) {
        batch->source = 0;
    }
    if (++batch->announced <= ANNOUNCE_MAX) {
        (void)node_broadcast_tell(records->broadcast, ASSAY_BROADCAST_ANNOUNCE,
                                  0, &arrival->id, true);
    }
}

/* A body has come after its envelope. */
static void note_late_body(struct node_records *records,
                           const struct store_arrival *arrival,
                           const struct assay_record *record)
{
    uint64_t *oldest = &records->news.capture_lsn;

    if (record->payload.kind == ASSAY_KIND_CAPTURE &&
        (*oldest == 0 || arrival->lsn < *oldest)) {
        *oldest = arrival->lsn;
    }
    if (arrival->is_named) {
        records->batch.body_source = arrival->source;
    }
}

/* After a large batch, the next comparison asks for all that it names. The
 * drafts that a publish record releases are here without their bodies, also for
 * a team that is not followed. */
static bool needs_named(const struct node_records *records,
                        const struct store_arrival *arrival,
                        const struct assay_record *record, bool is_new)
{
    if (!is_new && arrival->fate != ASSAY_FATE_ACCEPTED) {
        return false;
    }
    return record->payload.kind == ASSAY_KIND_PUBLISH ||
           (is_new && records->batch.announced <= ANNOUNCE_MAX);
}

static void on_settled(void *context, const struct store_arrival *arrival,
                       const struct assay_record *record, bool is_waiter)
{
    struct node_records *records = context;
    struct node_link *link =
        node_links_by_number(records->links, arrival->source);
    bool is_held = arrival->fate == ASSAY_FATE_HELD;
    bool is_new =
        arrival->is_followed && (arrival->fate == ASSAY_FATE_ACCEPTED ||
                                 (is_held && arrival->has_new_body));

    if (link != NULL) {
        tell_link(records, link, arrival, record, is_waiter);
    }
    if (is_held && arrival->has_new_body) {
        note_late_body(records, arrival, record);
    }
    if (is_new) {
        note_new(records, record);
    }
    if (is_new && records->batch.announced <= ANNOUNCE_MAX) {
        node_publishing_send(&records->publishing, record, arrival->source);
    }
    if (arrival->cookie == ASSAY_ORIGIN_GOSSIP && !is_waiter &&
        arrival->has_id) {
        (void)node_broadcast_tell(records->broadcast, ASSAY_BROADCAST_CHECKED,
                                  0, &arrival->id, is_new || is_held);
    } else if (is_new) {
        announce(records, arrival);
    }
    records->news.has_named |=
        arrival->is_named && arrival->fate == ASSAY_FATE_ACCEPTED;
    if (link != NULL && needs_named(records, arrival, record, is_new)) {
        node_missing_fetch_named(&records->missing, link, record);
    }
    if (is_new && changes_teams(record)) {
        node_policy_refresh(records->policy);
    }
}

/* --- The other hooks of the ingest */

static void on_resting(void *context)
{
    struct node_records *records = context;

    node_policy_rest(records->policy, node_clock_wall_s());
    node_follow_hold(records->follow);
}

static void on_rested(void *context, uint64_t first_lsn, uint64_t last_lsn)
{
    struct node_records *records = context;

    node_follow_resume(records->follow, first_lsn, last_lsn);
    if (records->batch.announced > ANNOUNCE_MAX) {
        node_links_compare(records->links, records->batch.source);
    }
    node_missing_fetch_more(&records->missing, records->batch.body_source);
    records->batch = (struct batch){.announced = 0};
    records->news.has_grown |= first_lsn != 0;
    look_for_room(records);
}

static void on_blocked(void *context, enum assay_err err)
{
    struct node_records *records = context;
    const struct node_log *log = records->given->log;

    workflow_condition_set(records->given->ledger, WORKFLOW_LEDGER_BLOCKED,
                           err == ASSAY_OK ? NULL : assay_err_phrase(err),
                           node_clock_wall_s());
    if (err == ASSAY_OK) {
        node_log_event(log, NODE_LOG_INFO, "ledger-writable", NULL, NULL);
    } else if (records->given->is_alone) {
        records->news.failed = err; /* Somebody waits for its end. */
    } else {
        node_log_event(log, NODE_LOG_ERROR, "ledger-not-writable", "reason",
                       assay_err_phrase(err));
    }
}

static void on_failed(void *context, enum assay_err err)
{
    struct node_records *records = context;

    records->news.failed = err;
}

/* --- What other programs change */

static void on_foreign(void *context, struct store_view *view,
                       uint64_t after_lsn, uint64_t last_lsn)
{
    struct node_records *records = context;
    bool are_many = last_lsn - after_lsn > PUBLISH_MAX;
    bool is_refresh_due = are_many;
    struct node_log_line line;
    struct store_row row;

    node_log_begin(&line, records->given->log, NODE_LOG_DEBUG, "ledger-grew");
    node_log_number(&line, "count", last_lsn - after_lsn);
    node_log_number(&line, "lsn", last_lsn);
    node_log_end(&line);
    records->news.has_grown = true;
    if (node_config_is_mirror(records->given->config)) {
        return; /* They came from the first node, which passes them on. */
    }
    for (uint64_t lsn = after_lsn + 1; !are_many && lsn <= last_lsn; lsn++) {
        if (store_view_by_lsn(view, lsn, &row) != ASSAY_OK) {
            continue;
        }
        note_new(records, &row.record);
        node_publishing_welcome(&records->publishing, view, &row.record);
        node_publishing_send(&records->publishing, &row.record, 0);
        if (row.record.body.data != NULL &&
            !node_publishing_is_released(view, &row.record)) {
            (void)node_broadcast_tell(records->broadcast,
                                      ASSAY_BROADCAST_PUBLISH, 0,
                                      &row.record.id, true);
        }
        is_refresh_due |= changes_teams(&row.record);
    }
    if (are_many) {
        records->news.has_schedules = true;
        node_links_compare(records->links, 0);
    }
    if (is_refresh_due) {
        node_policy_refresh(records->policy);
    }
}

static void on_trust(void *context)
{
    const struct node_records *records = context;

    node_policy_refresh(records->policy);
}

/* Other teams are followed than before. */
static void on_teams(void *context)
{
    const struct node_records *records = context;
    bool is_all = node_policy_is_open(records->policy);
    const struct store_teams *teams =
        is_all ? node_policy_over_quota(records->policy)
               : node_policy_teams(records->policy);
    struct assay_follows follows = {is_all, teams->ids, teams->count};

    node_links_follow(records->links, &follows);
}

/* --- What peers send */

/* Hands a record to the ingest. Where that fails, the link ends: its session
 * waits for what became of each record. */
static bool put(const struct node_records *records, struct node_link *link,
                const struct store_arrival *item)
{
    enum assay_err err = node_ingest_put(records->ingest, item);

    if (err != ASSAY_OK) {
        node_link_close(link,
                        err == ASSAY_E_LIMIT ? ASSAY_CLOSE_INVALID
                                             : ASSAY_CLOSE_INTERNAL,
                        assay_err_phrase(err));
    }
    return err == ASSAY_OK;
}

/* Records that were asked for. Their cookie is their origin. */
static void take_records(const struct node_records *records,
                         struct node_link *link,
                         const struct assay_session_event *said)
{
    struct assay_records rest = said->records;
    struct store_arrival item = {.source = link->number,
                                 .cookie = said->origin,
                                 .is_named =
                                     said->origin == ASSAY_ORIGIN_NAMED};

    while (assay_records_next(&rest, &item.envelope, &item.body) &&
           put(records, link, &item)) {
    }
}

/* A record that the peer sent by itself, or on a graft. */
static void take_gossip(const struct node_records *records,
                        struct node_link *link,
                        const struct assay_session_event *said)
{
    struct assay_records one = said->records;
    struct store_arrival item = {.source = link->number,
                                 .cookie = ASSAY_ORIGIN_GOSSIP};
    struct assay_session_judgement judgement = {.origin = ASSAY_ORIGIN_GOSSIP,
                                                .fate = ASSAY_FATE_HELD};
    struct assay_record record;

    if (!assay_records_next(&one, &item.envelope, &item.body) ||
        assay_record_parse(item.envelope, item.body, &record, NULL) !=
            ASSAY_OK) {
        node_link_close(link, ASSAY_CLOSE_MALFORMED, "broadcast message");
        return;
    }
    if (node_broadcast_tell(
            records->broadcast, ASSAY_BROADCAST_GOSSIP, link->number,
            &record.id, !node_is_missing(records->given->ledger, &record.id))) {
        if (!put(records, link, &item)) {
            (void)node_broadcast_tell(records->broadcast,
                                      ASSAY_BROADCAST_CHECKED, 0, &record.id,
                                      false);
        }
        return;
    }
    /* PROTOCOL 6.1: "A side ignores these messages from a peer that is not its
     * neighbour. Each gossip message from such a peer costs one point." */
    if (link->state != NODE_LINK_NEIGHBOUR) {
        judgement.fate = ASSAY_FATE_UNWANTED;
    }
    judgement.record_len = item.envelope.len + item.body.len;
    judge(records, link, &record, &judgement);
}

void node_records_said(struct node_records *records, struct node_link *link,
                       const struct assay_session_event *said)
{
    struct source *source = link->data;

    if (source == NULL || link->state == NODE_LINK_OVER) {
        return;
    }
    if (said->type == ASSAY_SESSION_RECORDS) {
        take_records(records, link, said);
        look_for_room(records);
    } else if (said->type == ASSAY_SESSION_LACKED) {
        node_missing_ask_next(records->links, link, said->ids, said->id_count);
    } else if (said->type == ASSAY_SESSION_SYNCED) {
        node_missing_synced(&records->missing, link);
    } else if (said->type != ASSAY_SESSION_PASS) {
        return;
    } else if (said->message_type == ASSAY_MSG_GOSSIP) {
        take_gossip(records, link, said);
        look_for_room(records);
    } else if (!node_broadcast_message(records->broadcast, link, said->message,
                                       &source->haves)) {
        node_link_close(link, ASSAY_CLOSE_MALFORMED, "broadcast message");
    }
}

/* --- Links */

void node_records_meet(struct node_records *records, struct node_link *link)
{
    struct source *source = calloc(1, sizeof(*source));

    if (source == NULL || !node_missing_meet(link)) {
        free(source);
        node_link_close(link, ASSAY_CLOSE_INTERNAL, "out of memory");
        return;
    }
    source->lsn = node_follow_lsn(records->follow);
    assay_session_bucket_init(&source->haves, NODE_HAVE_RATE, NODE_HAVE_BURST,
                              node_clock_ms());
    link->data = source;
}

void node_records_neighbour(struct node_records *records,
                            struct node_link *link, bool is_neighbour)
{
    const struct source *source = link->data;
    struct assay_session *session = node_peer_session(link->peer);

    (void)node_broadcast_tell(records->broadcast,
                              is_neighbour ? ASSAY_BROADCAST_UP
                                           : ASSAY_BROADCAST_DOWN,
                              link->number, NULL, false);
    /* The greeting told of older records, and neighbours hear of new ones. What
     * came in between is found by comparison. */
    if (is_neighbour && session != NULL && source != NULL &&
        node_follow_lsn(records->follow) != source->lsn) {
        assay_session_sync(session);
    }
}

void node_records_part(struct node_records *records, struct node_link *link)
{
    node_records_neighbour(records, link, false);
    node_ingest_forget(records->ingest, link->number);
    node_missing_part(link);
    free(link->data);
    link->data = NULL;
}

/* --- Its life */

static enum assay_err open_policy(struct node_records *records)
{
    const struct node_given *given = records->given;
    enum assay_err err = node_policy_new(given->loop, given->ledger, on_teams,
                                         records, &records->policy);

    if (err == ASSAY_OK) {
        err = node_policy_configure(records->policy, given->config);
    }
    return err == ASSAY_OK ? node_policy_refresh_now(records->policy) : err;
}

static enum assay_err open_all(struct node_records *records)
{
    const struct node_given *given = records->given;
    const struct node_ingest_hooks hooks = {
        .context = records,
        .policy = node_policy_for_writer(records->policy),
        .resting = on_resting,
        .settled = on_settled,
        .rested = on_rested,
        .blocked = on_blocked,
        .failed = on_failed};
    const struct node_follow_hooks follow = {
        .context = records, .records = on_foreign, .trust = on_trust};
    enum assay_err err =
        node_broadcast_new(records->links, given->ledger, &records->broadcast);

    if (err == ASSAY_OK) {
        err = node_ingest_new(given->loop, given->ledger, &hooks,
                              &records->ingest);
    }
    if (err == ASSAY_OK) {
        err = node_follow_new(given->loop, given->ledger, &follow,
                              &records->follow);
    }
    return err;
}

enum assay_err node_records_new(const struct node_given *given,
                                struct node_links *links,
                                struct node_records **records_out)
{
    struct node_records *records = calloc(1, sizeof(*records));
    enum assay_err err = ASSAY_E_NOMEM;

    if (records == NULL) {
        return ASSAY_E_NOMEM;
    }
    *records = (struct node_records){
        .given = given, .links = links, .publishing = {given, links}};
    err = open_policy(records);
    if (err == ASSAY_OK) {
        node_missing_init(&records->missing, given, links, records->policy);
        err = open_all(records);
    }
    if (err != ASSAY_OK) {
        node_records_free(records);
        return err;
    }
    *records_out = records;
    return ASSAY_OK;
}

void node_records_configure(struct node_records *records)
{
    bool was_open = node_policy_is_open(records->policy);

    if (node_policy_configure(records->policy, records->given->config) ==
        ASSAY_OK) {
        node_policy_refresh(records->policy);
    }
    if (node_policy_is_open(records->policy) != was_open) {
        on_teams(records);
    }
}

const struct store_teams *
node_records_followed(const struct node_records *records)
{
    return node_policy_is_open(records->policy)
               ? NULL
               : node_policy_teams(records->policy);
}

bool node_records_expect(struct node_records *records,
                         const struct assay_id *team)
{
    return node_policy_expect(records->policy, team);
}

bool node_records_are_waiting(const struct node_records *records)
{
    struct node_records_counts counts;

    node_records_count(records, &counts);
    return counts.ingest.waiting > 0 || node_policy_has_spent(records->policy);
}

bool node_records_are_idle(const struct node_records *records)
{
    return node_missing_is_idle(&records->missing);
}

struct node_records_news node_records_take_news(struct node_records *records)
{
    struct node_records_news news = records->news;

    records->news = (struct node_records_news){.has_grown = false};
    news.has_nodes = node_policy_take_nodes(records->policy, &news.nodes);
    return news;
}

uint64_t node_records_work(struct node_records *records)
{
    uint64_t broadcast_ms = node_broadcast_work(records->broadcast);
    uint64_t due_ms = node_missing_work(&records->missing);

    return broadcast_ms < due_ms ? broadcast_ms : due_ms;
}

void node_records_count(const struct node_records *records,
                        struct node_records_counts *counts_out)
{
    node_ingest_count(records->ingest, &counts_out->ingest);
    counts_out->follows_all = node_policy_is_open(records->policy);
    counts_out->teams = node_policy_teams(records->policy)->count;
}

static void on_stopped(void *context)
{
    struct node_records *records = context;

    records->has_stopped = true;
}

void node_records_stop(struct node_records *records)
{
    node_ingest_stop(records->ingest, on_stopped);
}

bool node_records_have_stopped(const struct node_records *records)
{
    return records->has_stopped;
}

void node_records_free(struct node_records *records)
{
    if (records != NULL) {
        node_ingest_free(records->ingest);
        node_policy_free(records->policy);
        node_follow_free(records->follow);
        node_broadcast_free(records->broadcast);
        free(records);
    }
}
