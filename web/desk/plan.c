/* SPDX-License-Identifier: Apache-2.0 */
#include "plan.h"

#include "choices.h"
#include "entries.h"
#include "plan_request.h"
#include "store/acts/publish.h"
#include "store/desk/stage.h"
#include "store/log.h"
#include "store/public/removal.h"
#include "store/teams/grants.h"
#include "store/teams/peer_state.h"
#include "store/view_rules.h"
#include "system/array.h"
#include "workflow/blackout/guard.h"

/* One write has no room for more. */
#define RECORDS_MAX 256

static enum assay_err put_records(struct web_desk_call *call, const char *name,
                                  uint64_t after_lsn)
{
    json_t *list = web_desk_list(call, call->out, name);
    struct store_view *view = store_batch_view(call->batch);
    struct store_row row = {.lsn = after_lsn};
    enum assay_err err = store_view_last_lsn(view) - after_lsn > RECORDS_MAX
                             ? ASSAY_E_LIMIT
                             : ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_view_next(view, row.lsn, &row)) == ASSAY_OK) {
        fmt_doc_add(&call->doc, list, web_entry_bytes(call, &row.record));
    }
    return assay_allow_not_found(err);
}

/* The verdict that the act has written or approved; false if there is none. */
static bool find_verdict(struct store_act *act,
                         struct store_target *verdict_out)
{
    if (!store_act_find(act, &act->outcome.id, 0, verdict_out)) {
        return false;
    }
    const struct assay_record *record = &verdict_out->row.record;

    if (record->payload.kind == ASSAY_KIND_ENDORSE) {
        return store_act_find(act, assay_record_about(record, ASSAY_REL_ON), 0,
                              verdict_out);
    }
    return record->payload.kind == ASSAY_KIND_VERDICT;
}

/* Whether the next editor who could approve a verdict has done so. */
static bool approve_as_next(struct store_act *act,
                            const struct store_item *verdict,
                            const struct store_approvals *approvals)
{
    const struct store_log_query query = {.team = &act->by.team};
    const struct assay_authority *editor = NULL;
    const struct assay_authority *chosen = NULL;
    const struct assay_id id = verdict->id;
    struct store_act other;
    uint64_t after = 0;

    while (store_view_next_signer(store_act_view(act), &query, &after,
                                  &editor) == ASSAY_OK) {
        if (editor->role == ASSAY_ROLE_EDITOR &&
            (chosen == NULL || chosen->is_root) &&
            !assay_validity_same_person(editor, verdict->validity.authority) &&
            !store_approvals_have(approvals, editor)) {
            chosen = editor;
        }
    }
    if (chosen == NULL) {
        return false;
    }
    const struct assay_id grant = chosen->grant;

    store_act_begin(&other, act->batch, &grant, NULL, act->now_s);
    store_act_approve(&other, &id, ASSAY_BYTES_NONE);
    return other.err == ASSAY_OK && !other.outcome.is_repeat;
}

/* Adds the approvals that are still lacking, and the publication, so that
 * whoever comes earlier sees the page, too. False without enough editors. */
static bool imagine_approved(struct store_act *act)
{
    struct store_approvals approvals = {.lacking = 0};
    struct store_target verdict;

    while (find_verdict(act, &verdict) && verdict.item.is_waiting &&
           store_act_ok(
               act, store_stage_approvals(store_act_view(act), &verdict.item.id,
                                          verdict.item.validity.authority,
                                          &approvals)) &&
           approvals.lacking > 0) {
        if (!approve_as_next(act, &verdict.item, &approvals)) {
            return false;
        }
    }
    return true;
}

/* Puts the claim whose page a trial shows, and the record whose parts it lists:
 * that claim if it is the desk's, else the desk's own part of the check. */
static void put_subject(struct web_desk_call *call, struct store_act *act)
{
    struct store_target target;
    struct assay_id subject;
    struct assay_id claim;

    if (web_desk_id(json_object_get(call->in, "id"), subject.hash) !=
            ASSAY_OK ||
        !store_act_found(act, store_removal_claim_of(store_act_view(act),
                                                     &subject, &claim))) {
        return;
    }
    fmt_doc_put_id(&call->doc, call->out, "claim", ASSAY_ID_CLAIM, claim.hash);
    if (store_act_find(act, &claim, 0, &target) &&
        store_act_is_own(act, &target.item)) {
        subject = claim;
    }
    if (store_act_find(act, &subject, 0, &target) &&
        store_act_is_own(act, &target.item)) {
        fmt_doc_put_id(&call->doc, call->out, "subject", ASSAY_ID_RECORD,
                       subject.hash);
    }
}

static void put_outcome(struct web_desk_call *call, struct store_act *act)
{
    const struct store_outcome *outcome = &act->outcome;
    struct store_target target;
    bool is_published = outcome->released_count > 0;

    if (assay_id_equal(&outcome->id, &(struct assay_id){})) {
        return;
    }
    if (store_act_find(act, &outcome->id, 0, &target)) {
        fmt_doc_put_id(&call->doc, call->out, "id",
                       assay_id_type_of_kind(target.row.record.payload.kind),
                       outcome->id.hash);
    }
    is_published |=
        find_verdict(act, &target) && target.item.publication.was_public;
    fmt_doc_put_bool(&call->doc, call->out, "is_published",
                     is_published && act->schedule_lsn == 0);
    if (act->schedule_lsn != 0) {
        fmt_doc_put_id(&call->doc, call->out, "scheduled_on", ASSAY_ID_RECORD,
                       outcome->subject.hash);
        fmt_doc_put_number(&call->doc, call->out, "at", act->at_s);
    }
}

static enum assay_err refuse(struct web_desk_call *call,
                             const struct store_outcome *outcome)
{
    web_desk_put_problem(call, WEB_INVALID,
                         store_refusal_sentence(outcome->refusal));
    fmt_doc_put_word(&call->doc, call->out, "code",
                     store_refusal_code(outcome->refusal));
    fmt_doc_put_word(&call->doc, call->out, "field", outcome->field);
    fmt_doc_put_text(&call->doc, call->out, "words",
                     outcome->words[0] != '\0' ? assay_bytes_of(outcome->words)
                                               : ASSAY_BYTES_NONE);
    return ASSAY_E_ACCESS;
}

/* The records will have the client's time, and its clock may be behind. */
static uint64_t time_of(const struct web_desk_call *call)
{
    const json_int_t given =
        json_integer_value(json_object_get(call->in, "now"));

    return given > 0 && (uint64_t)given < call->request->now_s
               ? (uint64_t)given
               : call->request->now_s;
}

/* This node has all work of the nodes that are connected to it. */
static void run(struct web_desk_call *call, struct store_act *act)
{
    struct store_peer_states states = {};
    struct assay_desk_node node = {};
    struct assay_buffer unreached = {};

    (void)store_act_ok(act,
                       store_peer_states_read(call->desk->ledger, &states));
    while (store_act_found(act, store_team_next_node(store_act_view(act),
                                                     &call->me.team, &node))) {
        if (!assay_key_equal(&node.key, &call->desk->node) &&
            store_peer_states_get(&states, &node.key).reason !=
                STORE_PEER_CONNECTED) {
            SYSTEM_ARRAY_ADD(&unreached, node.key);
        }
    }
    (void)store_act_ok(act, assay_buffer_err(&unreached));
    web_plan_run(call->in,
                 &(struct store_nodes_seen){call->desk->node,
                                            {system_array_items(&unreached),
                                             unreached.len / ASSAY_ID_SIZE}},
                 act);
    store_peer_states_clear(&states);
    assay_buffer_clear(&unreached);
}

static enum assay_err plan(struct web_desk_call *call,
                           struct store_choosing choosing)
{
    const uint64_t before_lsn = store_view_last_lsn(call->view);
    struct store_act act;

    store_act_begin(&act, call->batch, &call->me.grant, NULL, time_of(call));
    act.choosing = choosing;
    run(call, &act);
    store_act_settle_schedules(&act);
    blackout_guard(&act, before_lsn);
    if (act.err == ASSAY_OK) {
        act.err = put_records(call, "records", before_lsn);
        put_outcome(call, &act);
        put_subject(call, &act);
    }
    const uint64_t planned_lsn = store_view_last_lsn(store_act_view(&act));

    if (json_is_true(json_object_get(call->in, "imagine")) &&
        imagine_approved(&act) && act.err == ASSAY_OK) {
        act.err = put_records(call, "imagined", planned_lsn);
    }
    return act.err == ASSAY_E_REFUSED ? refuse(call, &act.outcome) : act.err;
}

enum assay_err web_desk_plan(struct web_desk_call *call)
{
    struct assay_buffer answers = {};
    struct assay_buffer met = {};
    enum assay_err err = web_choices_read(call->in, &answers);

    web_desk_end_view(call);
    if (err == ASSAY_OK) {
        err = web_desk_begin_batch(call);
    }
    if (err == ASSAY_OK) {
        err = plan(call,
                   (struct store_choosing){
                       system_array_items(&answers),
                       answers.len / sizeof(struct store_act_choice), &met});
        web_desk_abort_batch(call);
    }
    /* A choice shows its record as it is without the plan. */
    if (met.len > 0 && web_desk_begin_batch(call) == ASSAY_OK) {
        web_choices_put(call, &met);
        web_entries_finish(call);
        web_desk_abort_batch(call);
    }
    assay_buffer_clear(&answers);
    assay_buffer_clear(&met);
    return err;
}
