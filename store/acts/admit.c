/* SPDX-License-Identifier: Apache-2.0 */
#include "admit.h"

#include "../desk/last_good.h"
#include "../teams/grants.h"
#include "../view_rules.h"
#include "planner.h"
#include "protocol/kinds/roster.h"

#include <stdio.h>
#include <stdlib.h>

static struct assay_id put_grant(struct store_act *act,
                                 const struct store_admission *admission)
{
    struct assay_grant grant = {.key = admission->key,
                                .role = admission->role,
                                .signoffs = admission->signoffs};
    struct store_draft draft = {.kind = ASSAY_KIND_MEMBER, .grant = &grant};

    if (!admission->is_name_public) {
        store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    }
    if (!assay_holding_may_release(&(struct assay_authority){
            .role = grant.role, .signoffs = grant.signoffs})) {
        store_act_name(act, &draft, ASSAY_REL_SUPERVISED_BY, &act->by.team);
    }
    return store_act_put_note(act, &draft, admission->name);
}

/* By this note, a browser with the old grant finds its new one
 * (web/assets/desk/core/regrant.js). */
static void note_successor(struct store_act *act, const struct store_log *old,
                           const struct assay_id *successor)
{
    struct store_draft draft = store_draft_on(ASSAY_KIND_NOTE, &act->by.team);
    char from[ASSAY_ID_TEXT_MAX];
    char to[ASSAY_ID_TEXT_MAX];
    char text[sizeof(from) + sizeof(to) + 64];

    assay_id_format(ASSAY_ID_RECORD, old->grant.hash, from);
    assay_id_format(ASSAY_ID_RECORD, successor->hash, to);
    (void)snprintf(text, sizeof(text),
                   "{\"type\":\"successors\",\"value\":{\"%s\":\"%s\"}}", from,
                   to);
    store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    (void)store_act_put_note(act, &draft, assay_bytes_of(text));
}

/* A node leaves the desk with the grant that added it (RECORDS 12.2). */
static void carry_nodes(struct store_act *act, const struct assay_id *grant)
{
    struct assay_desk_node node = {.cursor = 0};
    struct store_body *body = malloc(sizeof(*body));

    if (body == NULL) {
        (void)store_act_ok(act, ASSAY_E_NOMEM);
        return;
    }
    while (store_act_found(
        act, store_team_next_node(store_act_view(act), &act->by.team, &node))) {
        struct store_draft desk =
            store_draft_on(ASSAY_KIND_DESK, &act->by.team);

        if (assay_id_equal(&node.by->grant, grant)) {
            struct assay_cbor_writer *writer = store_body_begin(body);

            assay_desk_write(&node.key, assay_desk_address(&node.record),
                             body->salt, writer);
            (void)store_act_put_body(act, &desk, body);
        }
    }
    free(body);
}

static void end_grant(struct store_act *act, const struct store_log *old)
{
    struct assay_grant grant = {.target = old->grant};
    struct store_draft draft = {.kind = ASSAY_KIND_REVOKE, .grant = &grant};

    _Static_assert(ASSAY_HEADS_MAX <= ASSAY_LAST_MAX, "all heads are named");
    for (size_t i = 0; i < old->head_count; i++) {
        grant.last[grant.last_count++] = old->heads[i].id;
    }
    if (store_act_ok(act,
                     store_last_good_complete(store_act_view(act), &grant))) {
        (void)store_act_put_note(act, &draft, ASSAY_BYTES_NONE);
    }
}

/* Moves to the next log that the admission ends. */
static bool next_replaced(struct store_act *act,
                          const struct store_admission *admission,
                          uint64_t *after, struct store_log *log_out)
{
    const struct store_log_query query = {&act->by.team, &admission->key};
    const struct assay_authority *old = NULL;

    while (store_act_found(act, store_view_next_signer(store_act_view(act),
                                                       &query, after, &old))) {
        if (store_admission_replaces(admission, old)) {
            return store_act_ok(
                act, store_log_find(store_act_view(act), &old->grant, log_out));
        }
    }
    return false;
}

static bool has_named(struct store_view *view, const struct store_log *log,
                      const struct assay_key *node)
{
    struct store_log_cursor cursor = {0, 0};
    struct store_row row;

    while (store_log_next_row(view, log->log_lsn, &cursor, &row) == ASSAY_OK) {
        if (assay_desk_names(&row.record, node)) {
            return true;
        }
    }
    return false;
}

bool store_admission_replaces(const struct store_admission *admission,
                              const struct assay_authority *old)
{
    return !admission->is_for_device && !old->is_root &&
           old->role == admission->role && old->signoffs != admission->signoffs;
}

void store_act_admit(struct store_act *act,
                     const struct store_admission *admission)
{
    const struct assay_id first = put_grant(act, admission);
    struct store_log old;
    uint64_t after = 0;

    for (size_t i = 0; next_replaced(act, admission, &after, &old); i++) {
        /* Each grant is one device's, and each device keeps a log of its own.
         */
        const struct assay_id successor =
            i == 0 ? first : put_grant(act, admission);

        note_successor(act, &old, &successor);
        carry_nodes(act, &old.grant);
        end_grant(act, &old);
    }
    act->outcome.id = first;
}

/* The root signs a carried node just before it ends the grant that named it. */
bool store_admission_carried_for(struct store_view *view,
                                 const struct assay_desk_node *node,
                                 struct assay_key *member_out)
{
    struct store_log_cursor cursor = {node->record.payload.seq + 1, 0};
    struct assay_grant ending;
    struct store_log log;
    struct store_row row;

    if (!node->by->is_root ||
        store_log_find(view, &node->by->grant, &log) != ASSAY_OK) {
        return false;
    }
    do {
        if (store_log_next_row(view, log.log_lsn, &cursor, &row) != ASSAY_OK) {
            return false;
        }
    } while (row.record.payload.kind == ASSAY_KIND_DESK);
    if (row.record.payload.kind != ASSAY_KIND_REVOKE ||
        row.record.payload.time_s != node->record.payload.time_s ||
        assay_grant_read(ASSAY_KIND_REVOKE, row.record.payload.grant, &ending,
                         NULL) != ASSAY_OK ||
        store_log_find(view, &ending.target, &log) != ASSAY_OK) {
        return false;
    }
    *member_out = log.key;
    return has_named(view, &log, &node->key);
}
