/* SPDX-License-Identifier: Apache-2.0 */
#include "author.h"

#include "../rows.h"
#include "../view_rules.h"
#include "batch_internal.h"
#include "protocol/check.h"
#include "protocol/kinds/body.h"
#include "protocol/record/envelope.h"
#include "protocol/record/links.h"

/* The end of the log: all its heads, which heals a fork, up to a record's
 * own bound; those with the largest seq first. */
static void join_heads(const struct store_log *log,
                       struct assay_payload *payload)
{
    bool is_taken[ASSAY_HEADS_MAX] = {false};
    uint64_t largest = 0;

    while (payload->prev_count < ASSAY_PREV_MAX &&
           payload->prev_count < log->head_count) {
        size_t best = ASSAY_HEADS_MAX;

        for (size_t i = 0; i < log->head_count; i++) {
            if (!is_taken[i] && (best == ASSAY_HEADS_MAX ||
                                 log->heads[i].seq > log->heads[best].seq)) {
                best = i;
            }
        }
        is_taken[best] = true;
        payload->prev[payload->prev_count++] = log->heads[best].id;
        largest =
            log->heads[best].seq > largest ? log->heads[best].seq : largest;
    }
    payload->seq = largest + 1;
}

/* Finds the record of a log at one seq. ASSAY_E_NOT_FOUND where the log forked
 * there: only a record that is alone is surely behind the log's end. */
static enum assay_err find_alone(struct store_view *view, uint64_t log_lsn,
                                 uint64_t seq, struct assay_id *id_out)
{
    struct store_log_cursor cursor = {seq, 0};
    struct store_row row;
    struct store_row next;
    enum assay_err err = store_log_next_row(view, log_lsn, &cursor, &row);

    if (err != ASSAY_OK || cursor.seq != seq) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    err = store_log_next_row(view, log_lsn, &cursor, &next);
    if (err == ASSAY_OK && cursor.seq == seq) {
        return ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        *id_out = row.record.id;
        err = ASSAY_OK;
    }
    return err;
}

/* Adds the links back that the record's seq asks for, while prev has room. */
static enum assay_err link_back(struct store_view *view, uint64_t log_lsn,
                                struct assay_payload *payload)
{
    uint64_t seqs[ASSAY_LINKS_MAX];
    size_t count = assay_links_of(payload->seq, seqs);

    for (size_t i = 0; i < count && payload->prev_count < ASSAY_PREV_MAX; i++) {
        enum assay_err err = find_alone(view, log_lsn, seqs[i],
                                        &payload->prev[payload->prev_count]);

        if (err == ASSAY_OK) {
            payload->prev_count++;
        } else if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_OK;
}

/* The grant must be this key's, in force and not ended. */
static enum assay_err check_grant(struct store_batch *batch,
                                  const struct assay_id *grant,
                                  const uint8_t *public_key)
{
    const struct assay_authority *authority = NULL;
    enum assay_err err =
        store_view_authority(store_batch_view(batch), grant, &authority);

    if (err != ASSAY_OK) {
        return err;
    }
    return store_authority_may_sign(authority) &&
                   memcmp(authority->key.bytes, public_key, ASSAY_KEY_SIZE) == 0
               ? ASSAY_OK
               : ASSAY_E_AUTH;
}

static enum assay_err find_end(struct store_batch *batch,
                               const struct store_draft *draft,
                               const uint8_t *public_key,
                               struct assay_payload *payload)
{
    struct store_log *log = NULL;
    enum assay_err err;

    payload->auth = draft->grant_id;
    payload->seq = 1;
    if (assay_kind_is_root((uint64_t)draft->kind)) {
        return ASSAY_OK; /* A log of its own; put checks a rotate's key. */
    }
    err = check_grant(batch, &draft->grant_id, public_key);
    if (err == ASSAY_OK) {
        err = store_batch_log(batch, &draft->grant_id, &log);
    }
    if (err == ASSAY_OK) {
        join_heads(log, payload);
        err = link_back(&batch->view, log->log_lsn, payload);
    }
    return err;
}

/* Such a copy judges nothing anew, and removing words must not wait. */
static bool is_blacked_out_copy(const struct store_draft *draft)
{
    for (size_t i = 0; i < draft->about_count; i++) {
        if (draft->about[i].relation == ASSAY_REL_EDITED_FROM) {
            return true;
        }
    }
    return false;
}

/* A new version takes fields from the old one, and a verdict or an approval
 * judges a text. Words that damage has changed must get neither. Nor may a
 * damaged draft be published in the place of a sound text. */
static bool relies_on_text(const struct store_draft *draft, uint64_t relation)
{
    if (relation == ASSAY_REL_ON) {
        return draft->kind == ASSAY_KIND_ENDORSE ||
               (draft->kind == ASSAY_KIND_VERDICT &&
                !is_blacked_out_copy(draft));
    }
    return relation == ASSAY_REL_SUPERSEDES || relation == ASSAY_REL_REPLACES ||
           relation == ASSAY_REL_EDIT_OF || relation == ASSAY_REL_EDITED_FROM ||
           relation == ASSAY_REL_RELEASES;
}

/* With is_approved, a verdict's claim counts as a part of its text. */
static bool has_changed_text(struct store_view *view, const struct assay_id *id,
                             bool is_approved)
{
    struct store_row row;

    if (store_view_by_id(view, id, &row) != ASSAY_OK) {
        return false;
    }
    if (store_row_has_changed_body(&row)) {
        return true;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    struct store_row claim;

    return is_approved && on != NULL &&
           store_view_by_id(view, on, &claim) == ASSAY_OK &&
           store_row_has_changed_body(&claim);
}

static enum assay_err check_named_texts(struct store_view *view,
                                        const struct store_draft *draft)
{
    for (size_t i = 0; i < draft->about_count; i++) {
        if (relies_on_text(draft, draft->about[i].relation) &&
            has_changed_text(view, &draft->about[i].id,
                             draft->kind == ASSAY_KIND_ENDORSE)) {
            return ASSAY_E_CORRUPT;
        }
    }
    return ASSAY_OK;
}

/* Nothing is stored that another node would refuse. */
static enum assay_err verify(struct store_batch *batch,
                             const struct assay_record *record)
{
    if (batch->is_trial) {
        return ASSAY_OK;
    }
    if (!batch->is_wide) {
        return assay_record_check(record);
    }
    store_recheck_add(&batch->recheck, record);
    return ASSAY_OK;
}

enum assay_err store_author_write(struct store_batch *batch,
                                  const struct store_draft *draft,
                                  const uint8_t secret[ASSAY_SECRET_SIZE],
                                  struct assay_id *id_out,
                                  struct assay_fault *fault_out)
{
    struct assay_payload payload = {.kind = (uint64_t)draft->kind,
                                    .time_s = draft->time_s,
                                    .about_count = draft->about_count};
    uint8_t grant_bytes[ASSAY_RECORD_MAX / 8];
    uint8_t envelope_bytes[ASSAY_RECORD_MAX];
    struct assay_cbor_writer writer;
    struct assay_record record;
    struct assay_bytes envelope;
    uint64_t lsn = 0;
    bool has_new_body = false;
    enum assay_err err;

    ASSAY_CHECK(draft->about_count <= ASSAY_LIST_MAX);
    memcpy(payload.about, draft->about,
           draft->about_count * sizeof(draft->about[0]));
    if (draft->grant != NULL) {
        assay_cbor_writer_init(&writer, grant_bytes, sizeof(grant_bytes));
        assay_grant_write((uint64_t)draft->kind, draft->grant, &writer);
        err = assay_cbor_writer_finish(&writer, &payload.grant);
        if (err != ASSAY_OK) {
            return err;
        }
    }
    err = find_end(batch, draft, secret + ASSAY_SECRET_SIZE - ASSAY_KEY_SIZE,
                   &payload);
    if (err == ASSAY_OK) {
        err = check_named_texts(&batch->view, draft);
    }
    if (err == ASSAY_OK) {
        err = assay_envelope_sign(&payload, draft->body, secret, envelope_bytes,
                                  &envelope);
    }
    if (err == ASSAY_OK) {
        err = assay_record_parse(envelope, draft->body, &record, NULL);
    }
    if (err == ASSAY_OK) {
        err = verify(batch, &record);
    }
    /* A body that breaks the rules of its kind is refused where it is written.
     */
    if (err == ASSAY_OK) {
        err = assay_body_check(&record, fault_out);
    }
    if (err == ASSAY_OK) {
        err = store_batch_put(batch, &record, &lsn, &has_new_body);
    }
    if (err == ASSAY_OK) {
        *id_out = record.id;
    }
    return err;
}

bool store_draft_names(const struct store_draft *draft, uint64_t relation,
                       const struct assay_id *id)
{
    for (size_t i = 0; i < draft->about_count; i++) {
        if (draft->about[i].relation == relation &&
            assay_id_equal(&draft->about[i].id, id)) {
            return true;
        }
    }
    return false;
}
