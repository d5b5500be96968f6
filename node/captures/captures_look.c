/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A correction may come from a team that the node doesn't follow. By default,
 * such a team's saved files are fetched only for the checks that followed teams
 * refer to.
 */
#include "captures_look.h"

#include "protocol/kinds/capture.h"
#include "protocol/rules/holding.h"
#include "store/captures/captures.h"
#include "store/captures/incoming.h"
#include "store/desk/files.h"
#include "store/lists.h"
#include "store/log.h"
#include "store/refs.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/team_list.h"
#include "store/teams/trust.h"

static const uint64_t kinds[NODE_LOOK_LIST_COUNT] = {
    [NODE_LOOK_DESKS] = ASSAY_KIND_DESK,
    [NODE_LOOK_CAPTURES] = ASSAY_KIND_CAPTURE,
    [NODE_LOOK_CLAIMS] = ASSAY_KIND_CLAIM,
    [NODE_LOOK_SOURCES] = ASSAY_KIND_SOURCE};

static bool names_node(struct store_view *view, const struct assay_id *team,
                       const struct assay_key *node)
{
    struct assay_validity *validity = NULL;
    bool has = false;

    return store_view_validity(view, &validity) == ASSAY_OK &&
           assay_desk_has_node(store_view_logs(view), validity, team, node,
                               &has) == ASSAY_OK &&
           has;
}

/* Whether a record is of a desk whose node this is. */
static bool is_of_desk(struct store_ledger *ledger, struct store_view *view,
                       const struct assay_record *record,
                       const struct node_look *look)
{
    struct store_teams own = {NULL, 0};
    struct store_log log;

    if (store_log_find(view, assay_record_log(record), &log) != ASSAY_OK) {
        return false;
    }
    bool is_ours = store_own_teams_cached(ledger, view, &own) == ASSAY_OK &&
                   store_teams_have(&own, &log.team);
    store_teams_clear(&own);
    return is_ours || names_node(view, &log.team, &look->node);
}

static struct assay_id team_of(struct store_view *view,
                               const struct assay_record *record)
{
    struct store_log log;

    return store_log_find(view, assay_record_log(record), &log) == ASSAY_OK
               ? log.team
               : (struct assay_id){{0}};
}

/* A file is found once for each team, since only one of them may have room. */
static bool is_found(const struct node_look *look, const uint8_t *sha256,
                     struct assay_id team)
{
    for (size_t i = 0; i < look->found_count; i++) {
        if (memcmp(look->found[i].sha256, sha256, ASSAY_HASH_SIZE) == 0 &&
            assay_id_equal(&look->found[i].team, &team)) {
            return true;
        }
    }
    return false;
}

/* A correction brings along all that its team has signed before. So of a team
 * that is not followed, it is not enough that the team cites the file. */
static bool is_evidence(struct store_view *view,
                        const struct assay_record *record,
                        const struct node_look *look)
{
    const struct assay_id team = team_of(view, record);

    if (!look->follows_all && !store_teams_have(&look->followed, &team)) {
        return store_files_is_cited_for(view, record, &look->followed);
    }
    return store_files_is_cited(view, record) ||
           store_files_is_newer_copy(view, record);
}

/* Notes a capture if its bytes are wanted and missing. */
static void look_at(struct store_ledger *ledger, struct store_view *view,
                    const struct assay_record *record, struct node_look *look)
{
    struct assay_capture capture;

    if (record->payload.kind != ASSAY_KIND_CAPTURE ||
        record->body.data == NULL ||
        assay_capture_read(record->body, &capture, NULL) != ASSAY_OK ||
        capture.size > (assay_capture_is_media(capture.media_type)
                            ? look->media_max
                            : look->size_max) ||
        store_captures_has(ledger, capture.sha256) ||
        is_found(look, capture.sha256, team_of(view, record)) ||
        (look->cited_only && !is_evidence(view, record, look) &&
         !is_of_desk(ledger, view, record, look))) {
        return;
    }
    if (look->found_count == NODE_LOOK_FOUND_MAX) {
        look->has_overflowed = true;
        return;
    }
    struct node_look_found *found = &look->found[look->found_count++];

    found->team = team_of(view, record);
    memcpy(found->sha256, capture.sha256, sizeof(found->sha256));
    found->size = capture.size;
    found->held = store_incoming_size(ledger, capture.sha256);
    found->is_media = assay_capture_is_media(capture.media_type);
}

/* Looks at a capture and its parts. If it is a post, returns true and sets *id
 * to its thread. */
static bool look_at_page(struct store_ledger *ledger, struct store_view *view,
                         struct assay_id *id, struct node_look *look)
{
    const struct assay_id *thread = NULL;
    struct store_row page;
    struct store_row row;
    uint64_t lsn = 0;

    if (store_view_by_id(view, id, &page) == ASSAY_OK) {
        look_at(ledger, view, &page.record, look);
        thread = assay_record_about(&page.record, ASSAY_REL_POST_OF);
    }
    while (store_refs_next(view, id, ASSAY_KIND_CAPTURE, &lsn, &row) ==
           ASSAY_OK) {
        if (!assay_record_names(&row.record, ASSAY_REL_POST_OF, id)) {
            look_at(ledger, view, &row.record, look);
        }
    }
    if (thread != NULL) {
        *id = *thread;
    }
    return thread != NULL;
}

/* Looks at the captures that a claim or source names, and at their threads. */
static void look_at_cited(struct store_ledger *ledger, struct store_view *view,
                          const struct assay_record *record,
                          struct node_look *look)
{
    for (size_t i = 0; i < record->payload.about_count; i++) {
        struct assay_id id = record->payload.about[i].id;

        if (look_at_page(ledger, view, &id, look)) {
            (void)look_at_page(ledger, view, &id, look);
        }
    }
}

/* Looks at the next record of a list; false: at its end, or found may be
 * full. */
static bool look_on(struct store_ledger *ledger, struct store_view *view,
                    enum node_look_list list, struct node_look *look)
{
    struct store_list_query query = {.list = STORE_LIST_KIND,
                                     .kind = kinds[list]};
    uint64_t lsn = look->after_lsn[list];
    struct store_row row;

    if (store_list_next(view, &query, &lsn, &row) != ASSAY_OK) {
        return false;
    }
    if (look->found_count + row.record.payload.about_count >=
            NODE_LOOK_FOUND_MAX &&
        look->found_count > 0) {
        look->is_done = false;
        return false;
    }
    const bool is_first = look->found_count == 0;

    look->has_overflowed = false;
    if (list == NODE_LOOK_CAPTURES) {
        look_at(ledger, view, &row.record, look);
    } else if (list == NODE_LOOK_DESKS) {
        if (look->cited_only && is_of_desk(ledger, view, &row.record, look)) {
            look->after_lsn[NODE_LOOK_CAPTURES] = 0;
        }
    } else if (look->cited_only) {
        look_at_cited(ledger, view, &row.record, look);
    }
    /* The next step has room. What fits into no step waits for a full look. */
    if (look->has_overflowed && !is_first) {
        look->is_done = false;
        return false;
    }
    look->after_lsn[list] = lsn;
    return true;
}

/* Any team can name any node, so an ally must not get room by that alone. */
static enum assay_err add_trusted_desks(struct store_view *view,
                                        const struct assay_key *node,
                                        struct store_team_list *list)
{
    struct assay_id team = {{0}};
    uint64_t since_s = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_trust_next(view, &team, &since_s);
        if (err == ASSAY_OK && names_node(view, &team, node)) {
            err = store_team_list_add(list, &team);
        }
    }
    return assay_allow_not_found(err);
}

void node_look_step(struct store_ledger *ledger, struct node_look *look)
{
    struct store_view *view = NULL;
    size_t count = 0;

    look->found_count = 0;
    look->is_done = true;
    look->err = store_view_begin(ledger, STORE_NOW, &view);
    if (look->err != ASSAY_OK) {
        return;
    }
    for (unsigned list = 0; list < NODE_LOOK_LIST_COUNT; list++) {
        while (count < NODE_LOOK_RECORDS &&
               look_on(ledger, view, (enum node_look_list)list, look)) {
            count++;
        }
    }
    if (count == NODE_LOOK_RECORDS) {
        look->is_done = false;
    }
    store_view_end(view);
}

enum assay_err node_look_find_desks(struct store_ledger *ledger,
                                    const struct assay_key *node,
                                    struct store_teams *desks_out)
{
    struct store_team_list list = {.ids = NULL};
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_own_teams_cached(ledger, view, &own);
    }
    for (size_t i = 0; err == ASSAY_OK && i < own.count; i++) {
        err = store_team_list_add(&list, &own.ids[i]);
    }
    if (err == ASSAY_OK) {
        err = add_trusted_desks(view, node, &list);
    }
    store_teams_clear(&own);
    store_view_end(view);
    return store_team_list_finish(&list, err, desks_out);
}
