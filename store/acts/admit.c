/* SPDX-License-Identifier: Apache-2.0 */
#include "admit.h"

#include "../desk/last_good.h"
#include "../teams/grants.h"
#include "../view_rules.h"
#include "planner.h"
#include "protocol/kinds/roster.h"
#include "successors.h"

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

static bool changes_terms(const struct store_admission *admission,
                          const struct assay_authority *old)
{
    return !admission->is_for_device && !old->is_root &&
           old->role == admission->role && old->signoffs != admission->signoffs;
}

/* Moves to the next log whose terms the admission changes. */
static bool next_changed(struct store_act *act,
                         const struct store_admission *admission,
                         uint64_t *after, struct store_log *log_out,
                         bool *is_replaced_out)
{
    struct store_view *view = store_act_view(act);
    const struct store_log_query query = {&act->by.team, &admission->key};
    const struct assay_authority *old = NULL;

    while (store_act_found(act,
                           store_view_next_signer(view, &query, after, &old))) {
        if (changes_terms(admission, old)) {
            *is_replaced_out = store_admission_replaces(view, admission, old);
            return store_act_ok(act,
                                store_log_find(view, &old->grant, log_out));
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

/* The root signs a carried node just before it ends the grant that named it,
 * which has a successor. */
static bool find_carried(struct store_view *view,
                         const struct assay_desk_node *node,
                         struct store_log *ended_out)
{
    struct store_log_cursor cursor = {node->record.payload.seq + 1, 0};
    const struct assay_authority *ended = NULL;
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
        store_log_find(view, &ending.target, ended_out) != ASSAY_OK) {
        return false;
    }
    return store_view_authority(view, &ending.target, &ended) == ASSAY_OK &&
           ended != NULL && store_successor_of(view, ended) != NULL &&
           has_named(view, ended_out, &node->key);
}

bool store_admission_replaces(struct store_view *view,
                              const struct store_admission *admission,
                              const struct assay_authority *old)
{
    return changes_terms(admission, old) &&
           store_successor_is_current(view, old);
}

void store_act_admit(struct store_act *act,
                     const struct store_admission *admission)
{
    const struct assay_id first = put_grant(act, admission);
    struct store_log old;
    bool is_replaced = false;
    size_t count = 0;
    uint64_t after = 0;

    while (next_changed(act, admission, &after, &old, &is_replaced)) {
        if (is_replaced) {
            /* Each device has a grant, and so a log of its own. */
            const struct assay_id successor =
                count++ == 0 ? first : put_grant(act, admission);

            store_successor_put(act, &old.grant, &successor);
        }
        if (old.signoffs < admission->signoffs) {
            carry_nodes(act, &old.grant);
            end_grant(act, &old);
        }
    }
    act->outcome.id = first;
}

bool store_admission_carried_for(struct store_view *view,
                                 const struct assay_desk_node *node,
                                 struct assay_key *member_out)
{
    struct store_log ended;

    if (!find_carried(view, node, &ended)) {
        return false;
    }
    *member_out = ended.key;
    return true;
}

bool store_admission_is_left_behind(struct store_view *view,
                                    const struct assay_desk_node *node)
{
    const struct assay_authority *grant = NULL;
    struct store_log ended;

    return find_carried(view, node, &ended) &&
           store_view_authority(view, &ended.grant, &grant) == ASSAY_OK &&
           store_successor_latest(view, grant) == NULL;
}
