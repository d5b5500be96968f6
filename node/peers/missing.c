/* SPDX-License-Identifier: Apache-2.0 */
#include "missing.h"

#include "../process/clock.h"
#include "store/lists.h"
#include "store/peers/sync_view.h"
#include "store/refs.h"

#include <stdlib.h>

/* Requests to one peer at a time: records that are named, names that are looked
 * at to find them, and bodies. */
#define FETCH_MAX 256
#define LOOK_MAX 4096
#define BODIES_MAX 128

/* Between two steps of a pass over the missing bodies. */
#define STEP_MS 100

/* After a start or a large publication, the ledger may lack many bodies, behind
 * any number of other desks' drafts. Each comparison is then followed by a
 * whole pass, until one finds nothing. Some bodies are not to be had, so this
 * ends after a while. */
#define DOUBT_MS 900000

/* Where the last requests to one peer ended. */
struct node_missing_place {
    struct assay_id named; /* The last id that the peer was asked for. */
    uint64_t bodiless;     /* The LSN of the last body. */
    unsigned passes_due;   /* Over the missing bodies, to catch up. */
    bool has_asked;        /* For a body, in the pass that is under way. */
    bool found_none;       /* The last whole pass had nothing to ask for. */
};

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
            continue; /* It stays in another desk. */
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

static void ask_for_named(const struct node_missing *missing,
                          struct node_link *link)
{
    struct assay_session *session = node_peer_session(link->peer);
    struct assay_id *named = &link->missing->named;
    struct store_view *view = NULL;
    size_t looks = LOOK_MAX;

    if (session == NULL || store_view_begin(missing->given->ledger, STORE_NOW,
                                            &view) != ASSAY_OK) {
        return;
    }
    for (size_t i = 0;
         i < FETCH_MAX && next_named(missing->policy, view, named, &looks) &&
         assay_session_fetch(session, named) == ASSAY_OK;
         i++) {
    }
    store_view_end(view);
}

/* False if the peer is too slow to be asked for any. */
static bool ask_for_bodies(const struct node_missing *missing,
                           struct node_link *link)
{
    const struct node_given *given = missing->given;
    struct assay_session *session = node_peer_session(link->peer);
    struct store_view *view = NULL;

    const bool has_gone_on =
        session != NULL &&
        store_view_begin(given->ledger, STORE_NOW, &view) == ASSAY_OK &&
        fetch_bodies(view, given, session, link->missing);

    store_view_end(view);
    return has_gone_on;
}

/* A pass that is under way may be past some bodies, so a whole one follows it.
 */
static void begin_pass(struct node_missing *missing,
                       struct node_missing_place *place)
{
    place->passes_due = place->bodiless != 0 ? 2 : 1;
    place->found_none = false;
    if (missing->step_ms == 0) {
        missing->step_ms = node_clock_ms();
    }
}

static bool is_in_pass(const struct node_link *link)
{
    return link->missing != NULL && link->missing->passes_due > 0;
}

/* One peer makes a step, so that not all are asked for the same bodies. The
 * next one does if that one is slow. */
static void step_pass(struct node_missing *missing)
{
    struct node_link *link = NULL;

    while ((link = node_links_after(missing->links, link)) != NULL) {
        if (is_in_pass(link) && ask_for_bodies(missing, link)) {
            if (!is_in_pass(link) && link->missing->found_none) {
                missing->doubt_ms = 0;
            }
            break;
        }
    }
}

static bool has_pass(const struct node_missing *missing)
{
    const struct node_link *link = NULL;

    do {
        link = node_links_after(missing->links, link);
    } while (link != NULL && !is_in_pass(link));
    return link != NULL;
}

void node_missing_init(struct node_missing *missing,
                       const struct node_given *given, struct node_links *links,
                       const struct node_policy *policy)
{
    *missing = (struct node_missing){.given = given,
                                     .links = links,
                                     .policy = policy,
                                     .doubt_ms = UINT64_MAX};
}

bool node_missing_meet(struct node_link *link)
{
    link->missing = calloc(1, sizeof(*link->missing));
    return link->missing != NULL;
}

void node_missing_synced(struct node_missing *missing, struct node_link *link)
{
    const uint64_t now_ms = node_clock_ms();

    ask_for_named(missing, link);
    if (missing->doubt_ms == UINT64_MAX) {
        missing->doubt_ms = now_ms + DOUBT_MS;
    }
    if (now_ms < missing->doubt_ms) {
        begin_pass(missing, link->missing);
    } else if (!is_in_pass(link)) {
        (void)ask_for_bodies(missing, link);
    }
}

void node_missing_part(struct node_link *link)
{
    free(link->missing);
    link->missing = NULL;
}

void node_missing_doubt(struct node_missing *missing)
{
    missing->doubt_ms = UINT64_MAX;
}

void node_missing_fetch_named(struct node_missing *missing,
                              struct node_link *link,
                              const struct assay_record *record)
{
    struct assay_session *session = node_peer_session(link->peer);
    bool has_room = true;

    for (size_t i = 0;
         session != NULL && has_room && i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (about->relation != ASSAY_REL_CANCELS &&
            node_is_missing(missing->given->ledger, &about->id)) {
            has_room = assay_session_fetch(session, &about->id) == ASSAY_OK;
        }
    }
    /* An archive is published with more names than a session has room for.
     * What other records name is asked for after the next comparison. */
    if (!has_room && record->payload.kind == ASSAY_KIND_PUBLISH &&
        link->missing != NULL) {
        node_missing_doubt(missing);
        begin_pass(missing, link->missing);
    }
}

void node_missing_fetch_more(const struct node_missing *missing,
                             uint64_t link_number)
{
    struct node_link *link = node_links_by_number(missing->links, link_number);

    if (link != NULL && link->missing != NULL && link->missing->bodiless != 0) {
        (void)ask_for_bodies(missing, link);
    }
}

uint64_t node_missing_work(struct node_missing *missing)
{
    if (missing->step_ms != 0 && missing->step_ms <= node_clock_ms()) {
        step_pass(missing);
        missing->step_ms = has_pass(missing) ? node_clock_ms() + STEP_MS : 0;
    }
    return missing->step_ms != 0 ? missing->step_ms : UINT64_MAX;
}

bool node_missing_is_idle(const struct node_missing *missing)
{
    return missing->step_ms == 0;
}
