/* SPDX-License-Identifier: Apache-2.0 */
/* Which grants a revocation or rotation ends, and after which records. */
#include "team.h"

#include "../desk/fallen_record.h"
#include "../view_rules.h"
#include "admit.h"
#include "successors.h"
#include "system/array.h"

/* No member's terms change this often. */
#define CHANGES_MAX 256

struct revoking {
    struct store_act *act;
    const struct store_revocation *request;
    struct assay_buffer endings; /* Of struct assay_grant. */
    size_t named_count;          /* Last good records that have their log. */
    bool stays;                  /* The key has a grant that goes on. */
};

static struct store_ids ids_of(const struct assay_buffer *buffer)
{
    return (struct store_ids){system_array_items(buffer),
                              buffer->len / ASSAY_ID_SIZE};
}

/* A member record stands for its own log. */
static const struct assay_authority *grant_of(struct store_act *act,
                                              const struct assay_id *record)
{
    const struct assay_authority *grant = nullptr;
    struct store_row row;

    if (store_act_ok(act,
                     store_view_by_id(store_act_view(act), record, &row))) {
        (void)store_act_ok(act, store_view_authority(
                                    store_act_view(act),
                                    row.record.payload.kind == ASSAY_KIND_MEMBER
                                        ? record
                                        : assay_record_log(&row.record),
                                    &grant));
    }
    return grant;
}

/* Whether a grant is another, or has made way for it by changes of terms. */
static bool leads_to(struct store_view *view,
                     const struct assay_authority *from,
                     const struct assay_id *to)
{
    for (size_t i = 0; from != nullptr && i < CHANGES_MAX; i++) {
        if (assay_id_equal(&from->grant, to)) {
            return true;
        }
        from = store_successor_of(view, from);
    }
    return false;
}

/* What the last good records say of one grant. */
struct cut {
    struct assay_grant ending;
    bool is_named;
    bool is_before_last; /* A successor has one. */
    bool is_after_last;  /* A predecessor that has ended has one. */
};

static struct cut find_cut(struct revoking *revoking,
                           const struct assay_authority *grant)
{
    struct store_view *view = store_act_view(revoking->act);
    const struct store_ids last = revoking->request->last;
    struct cut cut = {.ending.target = grant->grant};

    for (size_t i = 0; i < last.count; i++) {
        const struct assay_authority *of =
            grant_of(revoking->act, &last.items[i]);

        if (of != nullptr && assay_id_equal(&of->grant, &grant->grant)) {
            cut.is_named = true;
            revoking->named_count++;
            cut.ending.last[cut.ending.last_count] = last.items[i];
            cut.ending.last_count +=
                !assay_id_equal(&last.items[i], &of->grant);
        } else if (of != nullptr) {
            cut.is_before_last |= leads_to(view, grant, &of->grant);
            cut.is_after_last |= !store_authority_may_sign(of) &&
                                 leads_to(view, of, &grant->grant);
        }
    }
    return cut;
}

/* A second revocation would cut nothing, and name a record that peers don't
 * get. */
static bool is_cut_already(struct store_view *view, const struct store_log *log,
                           const struct assay_grant *ending)
{
    struct store_fallen_record last;

    return log->head_count == 1 && ending->last_count > 0 &&
           store_fallen_read(view, &ending->last[ending->last_count - 1],
                             &last) &&
           store_fallen_is(&last.item);
}

/* A grant that new terms have ended and its successor hold one run of work, so
 * a last good record in one answers for the other. */
static void plan_ending(struct revoking *revoking, const struct store_log *log,
                        const struct assay_authority *grant, bool is_earlier)
{
    struct store_view *view = store_act_view(revoking->act);
    const struct store_revocation *request = revoking->request;
    struct cut cut = find_cut(revoking, grant);
    const bool falls = (request->rest == STORE_REST_VOID &&
                        (!is_earlier || request->grant == nullptr)) ||
                       (request->rest != STORE_REST_GOOD && cut.is_after_last);

    if (is_earlier &&
        (cut.is_named ? is_cut_already(view, log, &cut.ending)
                      : log->head_count == 0 || cut.is_before_last || !falls)) {
        return;
    }
    if (!cut.is_named && !falls) {
        (void)store_act_need(revoking->act,
                             request->rest == STORE_REST_GOOD ||
                                 log->head_count == 0,
                             STORE_REFUSAL_NEEDS_LAST, nullptr);
        store_ending_keep_all(&cut.ending, log);
    }
    SYSTEM_ARRAY_ADD(&revoking->endings, cut.ending);
}

/* By its id, a grant that new terms have ended can be cut further. */
static bool is_target(struct store_view *view,
                      const struct store_revocation *request,
                      const struct assay_authority *grant)
{
    return request->grant == nullptr
               ? store_authority_may_sign(grant)
               : assay_id_equal(request->grant, &grant->grant) &&
                     (store_authority_may_sign(grant) ||
                      store_successor_of(view, grant) != nullptr);
}

/* Whether it has ended, and its work may fall with that of the targets. */
static bool is_earlier(struct revoking *revoking,
                       const struct assay_authority *grant)
{
    struct store_view *view = store_act_view(revoking->act);
    const struct store_revocation *request = revoking->request;

    if (request->grant == nullptr) {
        return request->rest == STORE_REST_GOOD ||
               store_successor_latest(view, grant) != nullptr;
    }
    const struct assay_authority *target =
        grant_of(revoking->act, request->grant);

    return target != nullptr && target->role == grant->role &&
           leads_to(view, grant, request->grant);
}

static void plan_endings(struct revoking *revoking)
{
    struct store_act *act = revoking->act;
    struct store_view *view = store_act_view(act);
    const struct store_revocation *request = revoking->request;
    const struct store_log_query query = {&act->by.team, &request->key};
    const struct assay_authority *grant = nullptr;
    struct store_log log;
    uint64_t after = 0;
    bool is_member = false;

    while (store_log_next_of(view, &query, &after, &log) == ASSAY_OK &&
           store_view_authority(view, &log.grant, &grant) == ASSAY_OK) {
        if (grant == nullptr || log.is_root) {
            continue;
        }
        if (is_target(view, request, grant)) {
            is_member = true;
            plan_ending(revoking, &log, grant, false);
        } else if (store_authority_may_sign(grant)) {
            revoking->stays = true;
        } else if (is_earlier(revoking, grant)) {
            plan_ending(revoking, &log, grant, true);
        }
    }
    (void)store_act_ok(act, store_view_err(view));
    (void)store_act_ok(act, assay_buffer_err(&revoking->endings));
    (void)store_act_need(act, is_member,
                         assay_key_equal(&request->key, &act->by.key)
                             ? STORE_REFUSAL_IS_ROOT
                             : STORE_REFUSAL_NO_MEMBER,
                         nullptr);
}

/* A wrong record is the first thing to mend, so it is not refused as a lack. */
static void check_named(struct revoking *revoking)
{
    struct store_act *act = revoking->act;

    if (revoking->named_count < revoking->request->last.count &&
        (act->err == ASSAY_OK ||
         act->outcome.refusal == STORE_REFUSAL_NEEDS_LAST)) {
        act->err = ASSAY_E_REFUSED;
        act->outcome.refusal = STORE_REFUSAL_NOT_THEIR_RECORD;
    }
}

void store_act_revoke(struct store_act *act,
                      const struct store_nodes_seen *seen,
                      const struct store_revocation *revocation)
{
    struct revoking revoking = {.act = act, .request = revocation};
    struct assay_buffer nodes = {};
    struct assay_id first = {};

    if (!store_act_need(act, revocation->last.count <= ASSAY_LAST_MAX,
                        STORE_REFUSAL_TOO_MANY, nullptr)) {
        return;
    }
    plan_endings(&revoking);
    check_named(&revoking);
    store_act_list_nodes(act, &revocation->key, &nodes);
    struct assay_grant *endings = system_array_items(&revoking.endings);

    for (size_t i = 0; i < revoking.endings.len / sizeof(*endings); i++) {
        if (revoking.stays) {
            store_act_keep_nodes(act, &endings[i]);
        }
        const struct assay_id id = store_act_put_ending(
            act, ASSAY_KIND_REVOKE, &endings[i], revocation->note);

        first = i == 0 ? id : first;
    }
    if (act->err == ASSAY_OK && revoking.stays) {
        store_act_drop_left_behind(act, ids_of(&nodes));
    } else if (act->err == ASSAY_OK) {
        store_act_settle_members_nodes(act, seen, ids_of(&nodes));
    }
    store_act_keep_drafts(act);
    if (revocation->last.count == 0 && revocation->rest != STORE_REST_VOID) {
        store_act_await_nodes(act, seen, &revocation->key);
    }
    act->outcome.id = first;
    assay_buffer_clear(&revoking.endings);
    assay_buffer_clear(&nodes);
}

static void cut_root(struct store_act *act, struct store_ids last,
                     struct assay_grant *ending)
{
    struct store_log log;
    struct store_row row;

    if (last.count == 0 &&
        store_act_ok(
            act, store_log_find(store_act_view(act), &act->by.grant, &log))) {
        store_ending_keep_all(ending, &log);
    }
    for (size_t i = 0;
         i < last.count &&
         store_act_need(act, i < ASSAY_LAST_MAX, STORE_REFUSAL_TOO_MANY,
                        nullptr) &&
         store_act_ok(
             act, store_view_by_id(store_act_view(act), &last.items[i], &row));
         i++) {
        (void)store_act_need(
            act, assay_id_equal(assay_record_log(&row.record), &act->by.grant),
            STORE_REFUSAL_NOT_THEIR_RECORD, nullptr);
        ending->last[ending->last_count++] = last.items[i];
    }
}

void store_act_rotate(struct store_act *act,
                      const struct store_nodes_seen *seen,
                      const struct store_rotation *rotation)
{
    struct assay_grant ending = {};
    struct assay_buffer nodes = {};

    memcpy(ending.next_key_hash, rotation->next_key_hash, ASSAY_HASH_SIZE);
    cut_root(act, rotation->last, &ending);
    store_act_list_nodes(act, nullptr, &nodes);
    act->by.key = rotation->spare;
    act->by.grant =
        store_act_put_ending(act, ASSAY_KIND_ROTATE, &ending, rotation->note);
    if (act->err == ASSAY_OK) {
        store_act_settle_roots_nodes(act, seen, ids_of(&nodes));
    }
    store_act_keep_drafts(act);
    if (rotation->last.count == 0) {
        store_act_await_nodes(act, seen, nullptr);
    }
    act->outcome.id = act->by.grant;
    assay_buffer_clear(&nodes);
}
