/* SPDX-License-Identifier: Apache-2.0 */
#include "admit.h"

#include "../desk/last_good.h"
#include "../public/cover.h"
#include "../refs.h"
#include "../teams/grants.h"
#include "../view_rules.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/ancestry.h"
#include "protocol/rules/names.h"
#include "successors.h"
#include "system/array.h"
#include "team.h"

/* The records of one change of terms are signed within so many seconds. */
#define ONE_WRITE_S 60

/* A grant whose terms an admission changes. */
struct change {
    struct assay_id grant;
    bool is_replaced;
    bool ends;
};

/* A name that is not here gives way to the role. */
static void take_name(struct store_act *act, const struct assay_id *replaced,
                      struct store_admission *admission)
{
    struct assay_note note = {assay_bytes_of(assay_role_name(admission->role))};
    struct store_row row;

    if (store_act_need(act, replaced != NULL, STORE_REFUSAL_NO_MEMBER, NULL) &&
        store_act_ok(act,
                     store_view_by_id(store_act_view(act), replaced, &row))) {
        (void)!assay_note_read(ASSAY_KIND_MEMBER, row.record.body, &note, NULL);
        admission->is_name_public = !assay_holding_is_marked(&row.record);
    }
    admission->name = note.text;
}

/* replaced may be NULL. */
static struct assay_id put_grant(struct store_act *act,
                                 struct store_admission admission,
                                 const struct assay_id *replaced)
{
    struct assay_grant grant = {.key = admission.key,
                                .role = admission.role,
                                .signoffs = admission.signoffs};
    struct store_draft draft = {.kind = ASSAY_KIND_MEMBER, .grant = &grant};

    if (admission.name.data == NULL) {
        take_name(act, replaced, &admission);
    }
    if (replaced != NULL) {
        store_act_name(act, &draft, ASSAY_REL_SUCCEEDS, replaced);
    }
    if (!admission.is_name_public) {
        store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    }
    if (!assay_holding_may_release(&(struct assay_authority){
            .role = grant.role, .signoffs = grant.signoffs})) {
        store_act_name(act, &draft, ASSAY_REL_SUPERVISED_BY, &act->by.team);
    }
    return store_act_put_note(act, &draft, admission.name);
}

static bool is_good(struct store_act *act, const struct assay_grant *ending,
                    const struct assay_record *record)
{
    bool is_behind = false;

    for (size_t i = 0; !is_behind && i < ending->last_count; i++) {
        (void)store_act_ok(act, assay_ancestry_is_behind(
                                    store_view_logs(store_act_view(act)),
                                    record, &ending->last[i], &is_behind));
    }
    return is_behind;
}

/* A node leaves the desk with the grant that added it (RECORDS 12.2). */
static void carry_nodes(struct store_act *act, const struct assay_grant *ending)
{
    struct assay_desk_node node = {.cursor = 0};

    while (store_act_found(
        act, store_team_next_node(store_act_view(act), &act->by.team, &node))) {
        if (assay_id_equal(&node.by->grant, &ending->target) &&
            is_good(act, ending, &node.record)) {
            store_act_add_node(act, &node.key,
                               assay_desk_address(&node.record));
        }
    }
}

static void end_grant(struct store_act *act, const struct assay_id *id)
{
    struct assay_grant ending = {.target = *id};
    struct store_log old;

    if (store_act_ok(act, store_log_find(store_act_view(act), id, &old))) {
        store_ending_keep_all(&ending, &old);
        carry_nodes(act, &ending);
        (void)store_act_put_ending(act, ASSAY_KIND_REVOKE, &ending,
                                   ASSAY_BYTES_NONE);
    }
}

/* A member can be an archivist and have another role. A new role replaces the
 * archivist's only if the member would otherwise still sign as an archivist. */
static bool changes_terms(struct store_view *view,
                          const struct store_admission *admission,
                          const struct assay_authority *old)
{
    const struct store_log_query query = {&old->team, &old->key};

    if (admission->is_for_device || old->is_root) {
        return false;
    }
    if (old->role == admission->role) {
        return old->signoffs != admission->signoffs;
    }
    if (old->role == ASSAY_ROLE_ARCHIVIST) {
        const struct assay_authority *signer =
            store_successor_signer(view, &query, false);

        return signer != NULL && assay_id_equal(&signer->grant, &old->grant);
    }
    return admission->role != ASSAY_ROLE_ARCHIVIST;
}

static bool allows_more(const struct assay_authority *old, enum assay_role role,
                        uint32_t signoffs)
{
    return old->signoffs < signoffs ||
           (old->role == ASSAY_ROLE_EDITOR && role != ASSAY_ROLE_EDITOR);
}

static void list_changes(struct store_act *act,
                         const struct store_admission *admission,
                         struct assay_buffer *changes)
{
    struct store_view *view = store_act_view(act);
    const struct store_log_query query = {&act->by.team, &admission->key};
    const struct assay_authority *old = NULL;
    uint64_t after = 0;

    while (store_act_found(
        act, store_view_next_signer(view, &query, &after, &old))) {
        const bool is_changed = changes_terms(view, admission, old);
        const struct change change = {
            old->grant, is_changed && store_successor_is_current(view, old),
            is_changed &&
                allows_more(old, admission->role, admission->signoffs) &&
                (old->role != ASSAY_ROLE_ARCHIVIST ||
                 old->role == admission->role)};

        SYSTEM_ARRAY_ADD(changes, change);
    }
    (void)store_act_ok(act, assay_buffer_err(changes));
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

void store_act_admit(struct store_act *act, const struct store_nodes_seen *seen,
                     const struct store_admission *admission)
{
    const bool has_ended = store_act_give_terms(act, admission);

    store_act_keep_drafts(act);
    if (has_ended) {
        store_act_await_nodes(act, seen, NULL);
    }
}

bool store_act_give_terms(struct store_act *act,
                          const struct store_admission *admission)
{
    struct assay_buffer list = {0};
    struct assay_id first = {{0}};
    size_t successor_count = 0;
    bool has_ended = false;

    list_changes(act, admission, &list);
    const struct change *changes = system_array_items(&list);
    const size_t count = list.len / sizeof(*changes);

    /* Each device has a grant, and so a log of its own. */
    for (size_t i = 0; i < count; i++) {
        if (changes[i].is_replaced) {
            const struct assay_id successor =
                put_grant(act, *admission, &changes[i].grant);

            first = successor_count++ == 0 ? successor : first;
        }
    }
    if (successor_count == 0) {
        first = put_grant(act, *admission, NULL);
    }
    for (size_t i = 0; i < count; i++) {
        if (changes[i].ends) {
            end_grant(act, &changes[i].grant);
            has_ended = true;
        }
    }
    act->outcome.id = first;
    assay_buffer_clear(&list);
    return has_ended;
}

void store_act_keep_byline(struct store_act *act)
{
    struct store_view *view = store_act_view(act);
    struct store_draft draft =
        store_draft_on(ASSAY_KIND_BYLINE, &act->by.grant);
    struct assay_id grant = act->by.grant;
    const struct assay_authority *earlier = NULL;
    struct assay_validity *validity = NULL;
    struct assay_note name;
    struct store_row row;

    while (store_refs_next(view, &grant, ASSAY_KIND_BYLINE, &(uint64_t){0},
                           &row) != ASSAY_OK) {
        if (store_view_by_id(view, &grant, &row) != ASSAY_OK ||
            assay_record_about(&row.record, ASSAY_REL_SUCCEEDS) == NULL) {
            return;
        }
        grant = *assay_record_about(&row.record, ASSAY_REL_SUCCEEDS);
    }
    if (!assay_id_equal(&grant, &act->by.grant) &&
        store_view_authority(view, &grant, &earlier) == ASSAY_OK &&
        earlier != NULL && store_view_validity(view, &validity) == ASSAY_OK &&
        assay_names_byline(store_view_logs(view), validity, earlier,
                           &row.record) == ASSAY_OK &&
        assay_note_read(ASSAY_KIND_BYLINE, row.record.body, &name, NULL) ==
            ASSAY_OK &&
        !store_cover_is_any(
            store_cover_of(view, &act->by.team, &row.record.id))) {
        (void)store_act_put_note(act, &draft, name.text);
    }
}

void store_ending_keep_all(struct assay_grant *ending,
                           const struct store_log *log)
{
    static_assert(ASSAY_HEADS_MAX <= ASSAY_LAST_MAX, "all heads are named");
    for (size_t i = 0; i < log->head_count; i++) {
        ending->last[i] = log->heads[i].id;
    }
    ending->last_count = log->head_count;
}

struct assay_id store_act_put_ending(struct store_act *act,
                                     enum assay_kind kind,
                                     struct assay_grant *ending,
                                     struct assay_bytes note)
{
    struct store_draft draft = {.kind = kind, .grant = ending};
    const enum assay_err err =
        store_last_good_complete(store_act_view(act), ending);

    (void)store_act_need(act, err != ASSAY_E_LIMIT,
                         STORE_REFUSAL_TOO_MANY_SCHEDULES, NULL);
    (void)store_act_ok(act, err);
    return store_act_put_note(act, &draft, note);
}

/* Only a grant for a different role counts as the successor, since one for the
 * same role belongs to another device. An archivist's grant never counts. */
void store_act_keep_nodes(struct store_act *act,
                          const struct assay_grant *ending)
{
    struct store_view *view = store_act_view(act);
    const struct assay_authority *old = NULL;
    const struct assay_authority *other = NULL;
    uint64_t after = 0;

    if (!store_act_ok(act, store_view_authority(view, &ending->target, &old)) ||
        !store_authority_may_sign(old)) {
        return;
    }
    const struct store_log_query query = {&old->team, &old->key};

    if (!store_successor_is_current(view, old)) {
        carry_nodes(act, ending);
        return;
    }
    while (store_act_found(
        act, store_view_next_signer(view, &query, &after, &other))) {
        if (other->role != old->role && other->role != ASSAY_ROLE_ARCHIVIST &&
            !other->is_root) {
            const struct assay_id successor = other->grant;

            store_successor_put(act, &ending->target, &successor);
            carry_nodes(act, ending);
            return;
        }
    }
}

bool store_admission_ended_by_terms(struct store_view *view,
                                    const struct assay_authority *old)
{
    const struct store_log_query query = {&old->team, &old->key};
    const struct assay_authority *latest = store_successor_latest(view, old);
    struct assay_validity *validity = NULL;
    struct assay_id ending;
    struct store_log log;
    struct store_row revocation;
    struct store_row member;
    uint64_t after = 0;

    if (latest == NULL || !old->is_in_force ||
        store_view_validity(view, &validity) != ASSAY_OK ||
        assay_validity_ending(validity, &old->grant, 1, &ending) == ASSAY_OK ||
        assay_validity_ending(validity, &old->grant, 0, &ending) != ASSAY_OK ||
        store_view_by_id(view, &ending, &revocation) != ASSAY_OK) {
        return false;
    }
    const uint64_t ended_s = revocation.record.payload.time_s;

    while (store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
        if (allows_more(old, log.role, log.signoffs) &&
            log.log_lsn < revocation.lsn &&
            store_view_by_id(view, &log.grant, &member) == ASSAY_OK &&
            member.record.payload.time_s + ONE_WRITE_S >= ended_s) {
            return true;
        }
    }
    return false;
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
