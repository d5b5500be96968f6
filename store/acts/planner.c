/* SPDX-License-Identifier: Apache-2.0 */
#include "planner.h"

#include "../desk/schedule.h"
#include "../desk/stale_draft.h"
#include "../public/cover.h"
#include "../publish/edited.h"
#include "../publish/mark_new_record.h"
#include "../refs.h"
#include "protocol/rules/holding.h"

#include <sodium.h>
#include <string.h>

static const enum store_refusal mark_refusals[] = {
    [STORE_MARKED_NEEDS_EDITOR] = STORE_REFUSAL_REMOVES_PUBLIC,
    [STORE_MARKED_UNDOES_PUBLISHING] = STORE_REFUSAL_UNDOES_PUBLISHING,
    [STORE_MARKED_REPLACES_PUBLIC] = STORE_REFUSAL_REPLACES_PUBLIC,
    [STORE_MARKED_NAMES_TOO_MANY] = STORE_REFUSAL_TOO_MANY};

static bool can_be_scheduled(enum assay_kind kind)
{
    return kind == ASSAY_KIND_ENDORSE || kind == ASSAY_KIND_PUBLISH;
}

static bool is_about_same(const struct assay_record *record,
                          const struct store_draft *draft)
{
    size_t count = 0;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (assay_holding_is_relation(about->relation)) {
            continue;
        }
        if (!store_draft_names(draft, about->relation, &about->id)) {
            return false;
        }
        count++;
    }
    return count == draft->about_count;
}

/* Whether a record counts as much as what the member would say now. */
static bool is_same_statement(const struct assay_authority *by,
                              const struct store_item *item,
                              struct assay_bytes text)
{
    const struct assay_record *record = &item->row->record;
    const struct assay_authority *author = item->validity.authority;
    struct assay_note note = {ASSAY_BYTES_NONE};

    if (item->validity.state != ASSAY_STANDS || item->is_retracted ||
        author->role != by->role || !assay_validity_same_person(author, by) ||
        (record->body.data != NULL &&
         assay_note_read(record->payload.kind, record->body, &note, NULL) !=
             ASSAY_OK)) {
        return false;
    }
    return text.data == NULL || assay_bytes_equal(note.text, text);
}

bool store_act_ok(struct store_act *act, enum assay_err err)
{
    if (act->err == ASSAY_OK) {
        act->err = err;
    }
    return act->err == ASSAY_OK;
}

bool store_act_found(struct store_act *act, enum assay_err err)
{
    return store_act_ok(act, assay_allow_not_found(err)) && err == ASSAY_OK;
}

bool store_act_need(struct store_act *act, bool holds,
                    enum store_refusal refusal, const struct assay_id *culprit)
{
    struct store_outcome *outcome = &act->outcome;
    struct store_row row;

    if (holds || act->err != ASSAY_OK) {
        return act->err == ASSAY_OK;
    }
    act->err = ASSAY_E_REFUSED;
    outcome->refusal = refusal;
    if (culprit != NULL &&
        store_view_by_id(store_act_view(act), culprit, &row) == ASSAY_OK) {
        outcome->culprit = *culprit;
        outcome->culprit_kind = row.record.payload.kind;
    }
    return false;
}

bool store_act_need_field(struct store_act *act, bool holds,
                          enum store_refusal refusal, const char *field)
{
    if (!holds && act->err == ASSAY_OK) {
        act->outcome.field = field;
    }
    return store_act_need(act, holds, refusal, NULL);
}

/* Asking the batch anew frees the authorities that earlier items point to. */
struct store_view *store_act_view(struct store_act *act)
{
    if (act->batch != NULL &&
        (act->view == NULL ||
         store_view_last_lsn(act->view) != act->view_lsn)) {
        act->view = store_batch_view(act->batch);
        act->view_lsn = store_view_last_lsn(act->view);
    }
    return act->view;
}

bool store_act_find(struct store_act *act, const struct assay_id *id,
                    uint64_t kind, struct store_target *target_out)
{
    const struct assay_id wanted = *id;

    return act->err == ASSAY_OK &&
           store_act_ok(act,
                        store_item_find(store_act_view(act), &wanted,
                                        &target_out->row, &target_out->item)) &&
           store_act_need(
               act, kind == 0 || target_out->row.record.payload.kind == kind,
               STORE_REFUSAL_WRONG_KIND, &wanted) &&
           store_act_need(act, target_out->item.validity.authority != NULL,
                          STORE_REFUSAL_AUTHOR_UNKNOWN, &wanted);
}

bool store_act_has(struct store_act *act, const struct assay_id *id,
                   uint64_t kind)
{
    struct store_row row;

    return act->err == ASSAY_OK &&
           store_act_ok(act, store_view_by_id(store_act_view(act), id, &row)) &&
           store_act_need(act, row.record.payload.kind == kind,
                          STORE_REFUSAL_WRONG_KIND, id);
}

bool store_act_next_own(struct store_act *act, const struct assay_id *id,
                        uint64_t kind, uint64_t *cursor,
                        struct store_target *target_out)
{
    struct store_item *item = &target_out->item;

    while (act->err == ASSAY_OK &&
           store_act_found(act, store_refs_next(store_act_view(act), id, kind,
                                                cursor, &target_out->row)) &&
           store_act_ok(act, store_item_fill(store_act_view(act),
                                             &target_out->row, false, item))) {
        if (store_item_is_live(item) && store_act_is_own(act, item)) {
            return true;
        }
    }
    return false;
}

bool store_act_is_own(const struct store_act *act,
                      const struct store_item *item)
{
    return item->validity.authority != NULL &&
           assay_id_equal(&item->validity.authority->team, &act->by.team);
}

bool store_act_is_own_work(const struct store_act *act,
                           const struct store_item *item)
{
    const struct assay_authority *author = item->validity.authority;

    return author != NULL && (assay_key_equal(&author->key, &act->by.key) ||
                              assay_validity_same_person(author, &act->by));
}

bool store_act_may_retract(const struct store_act *act,
                           const struct store_item *item)
{
    return item->validity.authority != NULL &&
           assay_validity_may_retract(&act->by, &item->row->record,
                                      item->validity.authority);
}

bool store_act_is_publishing(const struct store_act *act)
{
    return act->publishes || act->at_s != 0;
}

bool store_act_is_stale(struct store_act *act, const struct assay_record *draft)
{
    return store_is_stale_draft(store_act_view(act), &act->by.team, draft,
                                &act->err);
}

bool store_act_leaves(struct store_act *act, const struct assay_record *draft)
{
    return store_draft_needs_naming(store_act_view(act), &act->by.team, draft,
                                    &act->err);
}

bool store_act_is_covered_alone(struct store_act *act,
                                const struct store_item *item)
{
    struct store_view *view = store_act_view(act);
    struct store_visibility room = store_cover_visibility(view, &act->by.team);
    const bool is_covered =
        store_edited_is_covered_alone(&room, &item->row->record);

    (void)store_act_ok(act, room.err);
    store_visibility_clear(&room);
    return is_covered;
}

struct assay_bytes store_act_copy_body(struct store_act *act,
                                       const struct store_target *target,
                                       struct assay_buffer *copy)
{
    if (store_act_need(act, target->item.body == STORE_BODY_HELD,
                       STORE_REFUSAL_TEXT_MISSING, &target->item.id)) {
        assay_buffer_add(copy, target->row.record.body);
        (void)store_act_ok(act, assay_buffer_err(copy));
    }
    return assay_buffer_bytes(copy);
}

void store_act_name(struct store_act *act, struct store_draft *draft,
                    uint64_t relation, const struct assay_id *id)
{
    if (!store_draft_names(draft, relation, id) &&
        store_act_need(act, draft->about_count < ASSAY_LIST_MAX,
                       STORE_REFUSAL_TOO_MANY, NULL)) {
        draft->about[draft->about_count++] =
            (struct assay_about){relation, *id};
    }
}

void store_act_name_all(struct store_act *act, struct store_draft *draft,
                        uint64_t relation, struct store_ids ids)
{
    for (size_t i = 0; i < ids.count; i++) {
        store_act_name(act, draft, relation, &ids.items[i]);
    }
}

void store_act_cite(struct store_act *act, struct store_draft *draft,
                    struct store_ids sources)
{
    for (size_t i = 0; i < sources.count; i++) {
        if (store_act_has(act, &sources.items[i], ASSAY_KIND_SOURCE)) {
            store_act_name(act, draft, ASSAY_REL_CITES, &sources.items[i]);
        }
    }
}

struct assay_id store_act_put(struct store_act *act, struct store_draft *draft)
{
    const struct store_mark_author author = {
        .team = act->by.team,
        .makes_drafts =
            act->makes_drafts || act->holds_unfinished || act->at_s != 0,
        .may_replace = act->by.signoffs > 0 || act->will_publish ||
                       store_act_is_publishing(act),
        .needs_editor = !assay_holding_may_release(&act->by)};
    struct store_outcome *outcome = &act->outcome;
    const bool is_private =
        store_draft_names(draft, ASSAY_REL_HELD_FOR, &act->by.team);
    enum store_marking mark = STORE_MARKED_DRAFT;

    if (act->err == ASSAY_OK &&
        store_act_ok(act, store_mark_new_record(store_act_view(act), &author,
                                                draft, &mark)) &&
        store_act_need(act, mark_refusals[mark] == STORE_ALLOWED,
                       mark_refusals[mark], NULL)) {
        outcome->has_public |= mark != STORE_MARKED_DRAFT;
        outcome->has_public_check |= mark == STORE_MARKED_PUBLIC_CHECK;
        outcome->has_public_removal |=
            mark != STORE_MARKED_DRAFT && (draft->kind == ASSAY_KIND_RETRACT ||
                                           draft->kind == ASSAY_KIND_TAKEDOWN);
        outcome->draft_count += mark == STORE_MARKED_DRAFT &&
                                draft->kind != ASSAY_KIND_RETRACT &&
                                !is_private;
    }
    return store_act_write(act, draft);
}

struct assay_id store_act_write(struct store_act *act,
                                struct store_draft *draft)
{
    /* An id doesn't depend on the signature, so any secret will do for a plan.
     */
    uint8_t stand_in[ASSAY_SECRET_SIZE] = {1};
    struct assay_id id = {{0}};

    if (act->err != ASSAY_OK) {
        return id;
    }
    if (act->at_s != 0 && act->schedule_lsn == 0 &&
        can_be_scheduled(draft->kind)) {
        act->schedule_lsn = store_view_last_lsn(store_act_view(act)) + 1;
    }
    memcpy(stand_in + ASSAY_SECRET_SIZE - ASSAY_KEY_SIZE, act->by.key.bytes,
           ASSAY_KEY_SIZE);
    draft->grant_id = act->by.grant;
    /* The publish record gives the check its date. */
    draft->time_s = act->at_s != 0 && draft->kind == ASSAY_KIND_PUBLISH
                        ? act->at_s
                        : act->now_s;
    act->err = store_author_write(act->batch, draft,
                                  act->secret != NULL ? act->secret : stand_in,
                                  &id, &act->outcome.fault);
    if (act->err != ASSAY_OK) {
        act->outcome.culprit_kind = (uint64_t)draft->kind;
    }
    return id;
}

struct assay_cbor_writer *store_body_begin(struct store_body *body)
{
    randombytes_buf(body->salt, sizeof(body->salt));
    assay_cbor_writer_init(&body->writer, body->bytes, sizeof(body->bytes));
    return &body->writer;
}

struct assay_id store_act_put_body(struct store_act *act,
                                   struct store_draft *draft,
                                   struct store_body *body)
{
    const enum assay_err err =
        assay_cbor_writer_finish(&body->writer, &draft->body);

    (void)store_act_need(act, err != ASSAY_E_LIMIT, STORE_REFUSAL_TOO_LONG,
                         NULL);
    (void)store_act_ok(act, err);
    const struct assay_id id = store_act_put(act, draft);

    draft->body = ASSAY_BYTES_NONE;
    return id;
}

struct assay_id store_act_put_note(struct store_act *act,
                                   struct store_draft *draft,
                                   struct assay_bytes text)
{
    struct store_body body;

    assay_note_write(&(struct assay_note){text}, body.salt,
                     store_body_begin(&body));
    return store_act_put_body(act, draft, &body);
}

void store_act_put_once(struct store_act *act, struct store_draft *draft,
                        struct assay_bytes text)
{
    struct store_target earlier;
    uint64_t cursor = 0;

    while (act->err == ASSAY_OK &&
           store_act_found(act, store_refs_next(store_act_view(act),
                                                &draft->about[0].id,
                                                (uint64_t)draft->kind, &cursor,
                                                &earlier.row))) {
        if (is_about_same(&earlier.row.record, draft) &&
            store_act_ok(act, store_item_fill(store_act_view(act), &earlier.row,
                                              false, &earlier.item)) &&
            is_same_statement(&act->by, &earlier.item, text)) {
            act->outcome.id = earlier.item.id;
            act->outcome.is_repeat = true;
            return;
        }
    }
    act->outcome.id = store_act_put_note(act, draft, text);
    act->outcome.is_repeat = false;
}

struct store_draft store_draft_on(enum assay_kind kind,
                                  const struct assay_id *on)
{
    return (struct store_draft){
        .kind = kind, .about = {{ASSAY_REL_ON, *on}}, .about_count = 1};
}
