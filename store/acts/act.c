/* SPDX-License-Identifier: Apache-2.0 */
/* Begins an act, and ends it in a commit or a schedule. */
#include "planner.h"

#include "../handle.h"
#include "../publish/release.h"
#include "../teams/profile.h"
#include "../view_rules.h"
#include "../write/batch_end.h"
#include "../write/trial.h"
#include "finish.h"
#include "publish.h"
#include "successors.h"
#include "system/array.h"

#include <string.h>

/* Adds the batch's records before an LSN: two lengths, envelope and body. */
static void copy_records(struct store_act *act, uint64_t end_lsn,
                         struct assay_buffer *copies)
{
    struct store_view *before = NULL;
    struct store_view *view = store_act_view(act);
    struct store_row row;

    if (!store_act_ok(act, store_view_begin(store_view_ledger(view), STORE_NOW,
                                            &before))) {
        return;
    }
    uint64_t lsn = store_view_last_lsn(before);

    store_view_end(before);
    while (++lsn < end_lsn &&
           store_act_ok(act, store_view_by_lsn(view, lsn, &row))) {
        const size_t lengths[] = {row.record.envelope.len, row.record.body.len};

        SYSTEM_ARRAY_ADD(copies, lengths);
        assay_buffer_add(copies, row.record.envelope);
        assay_buffer_add(copies, row.record.body);
    }
    (void)store_act_ok(act, assay_buffer_err(copies));
}

static void put_records(struct store_act *act,
                        const struct assay_buffer *copies)
{
    struct assay_record record;
    size_t lengths[2];
    uint64_t lsn = 0;
    bool has_new_body = false;

    for (size_t at = 0; act->err == ASSAY_OK && at < copies->len;
         at += sizeof(lengths) + lengths[0] + lengths[1]) {
        const uint8_t *envelope = copies->data + at + sizeof(lengths);

        memcpy(lengths, copies->data + at, sizeof(lengths));
        if (store_act_ok(act, assay_record_parse(
                                  (struct assay_bytes){envelope, lengths[0]},
                                  (struct assay_bytes){envelope + lengths[0],
                                                       lengths[1]},
                                  &record, NULL))) {
            act->err =
                store_batch_put(act->batch, &record, &lsn, &has_new_body);
        }
    }
}

/* A batch can't give records back. So a new one gets those that stay. */
static void drop_from(struct store_act *act, uint64_t lsn)
{
    struct store_ledger *ledger = store_view_ledger(store_act_view(act));
    const bool is_trial = store_trial_is_marked(act->batch);
    struct assay_buffer copies = {};

    copy_records(act, lsn, &copies);
    store_batch_abort(act->batch);
    act->batch = nullptr;
    act->view = nullptr;
    if (act->err == ASSAY_OK) {
        act->err = store_batch_begin(ledger, act->now_s, &act->batch);
    }
    if (act->err == ASSAY_OK && is_trial) {
        store_trial_mark(act->batch);
    }
    put_records(act, &copies);
    assay_buffer_clear(&copies);
}

/* Moves the records that wait for the hour into a schedule. */
static void schedule(struct store_act *act)
{
    struct store_draft draft =
        store_draft_on(ASSAY_KIND_SCHEDULE, &act->outcome.subject);
    struct store_body body;
    enum assay_err err =
        store_release_write_schedule(store_act_view(act), act->schedule_lsn - 1,
                                     act->at_s, store_body_begin(&body));

    if (err == ASSAY_OK) {
        err = assay_cbor_writer_finish(&body.writer, &draft.body);
    }
    (void)store_act_need(act, err != ASSAY_E_LIMIT, STORE_REFUSAL_NOT_FOR_LATER,
                         NULL);
    (void)store_act_ok(act, err);
    store_act_name(act, &draft, ASSAY_REL_HELD_FOR, &act->by.team);
    if (act->err == ASSAY_OK) {
        drop_from(act, act->schedule_lsn);
    }
    act->outcome.schedule = store_act_write(act, &draft);
}

static void find_author(struct store_act *act, const struct assay_id *grant)
{
    const struct assay_authority *by = NULL;
    struct store_holding holding = {};

    act->err = store_view_authority(store_act_view(act), grant, &by);
    if (act->err != ASSAY_OK || by == NULL) {
        (void)store_act_ok(act, ASSAY_E_AUTH);
        return;
    }
    act->by = *by;
    act->err = store_team_holds(store_act_view(act), &act->by.team, &holding);
    act->makes_drafts = holding.all;
    act->holds_unfinished = holding.unfinished;
}

void store_act_begin_reading(struct store_act *act, struct store_view *view,
                             const struct assay_id *grant)
{
    *act = (struct store_act){.view = view};
    find_author(act, grant);
}

void store_act_begin(struct store_act *act, struct store_batch *batch,
                     const struct assay_id *grant, const uint8_t *secret,
                     uint64_t now_s)
{
    *act = (struct store_act){.batch = batch, .secret = secret, .now_s = now_s};
    if (secret == NULL) {
        store_trial_mark(batch);
    }
    act->begin_lsn = store_view_last_lsn(store_act_view(act));
    find_author(act, grant);
}

enum assay_err store_act_begin_as(struct store_act *act,
                                  struct store_ledger *ledger,
                                  const struct store_secret *key,
                                  const struct assay_id *team, uint64_t now_s)
{
    struct assay_key public_key;
    const struct store_log_query query = {team, &public_key};
    struct store_batch *batch = NULL;

    /* Anybody can make a key a member, so the team has to be named. */
    if (team == NULL) {
        return ASSAY_E_AUTH;
    }
    memcpy(public_key.bytes, key->bytes + ASSAY_SECRET_SIZE - ASSAY_KEY_SIZE,
           ASSAY_KEY_SIZE);
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    if (err != ASSAY_OK) {
        return err;
    }
    struct store_view *view = store_batch_view(batch);
    const struct assay_authority *signer =
        store_successor_signer(view, &query, false);

    err = store_view_err(view);
    if (err != ASSAY_OK || signer == NULL) {
        store_batch_abort(batch);
        return err == ASSAY_OK ? ASSAY_E_AUTH : err;
    }
    const struct assay_id grant = signer->grant;

    store_act_begin(act, batch, &grant, key->bytes, now_s);
    return ASSAY_OK;
}

void store_act_complete(struct store_act *act)
{
    store_act_settle_schedules(act);
    if (act->err == ASSAY_OK && act->schedule_lsn != 0) {
        schedule(act);
    }
    if (act->err == ASSAY_OK) {
        act->err = store_schedule_give_back(act->batch, act->begin_lsn);
    }
}

void store_act_take_back(struct store_act *act)
{
    act->err = ASSAY_OK;
    if (store_view_last_lsn(store_act_view(act)) > act->begin_lsn) {
        drop_from(act, act->begin_lsn + 1);
    }
}

enum assay_err store_act_end(struct store_act *act)
{
    if (act->secret == NULL) {
        store_batch_abort(act->batch);
    } else {
        store_act_complete(act);
        act->err = store_batch_end(act->batch, act->err);
    }
    act->batch = NULL;
    act->view = NULL;
    return act->err;
}
