/* SPDX-License-Identifier: Apache-2.0 */
#include "record.h"

#include "fields.h"
#include "store/chain/version.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/order_terms.h"

#include <stdlib.h>

/* The prefix of a grant's id: a team's founding record is its first grant. */
static enum assay_id_type grant_type(const struct assay_authority *authority)
{
    return authority != NULL &&
                   assay_id_equal(&authority->grant, &authority->team)
               ? ASSAY_ID_TEAM
               : ASSAY_ID_RECORD;
}

static void put_speaker(struct fmt_stream *out, const char *key,
                        const struct store_item *item)
{
    const struct assay_authority *by = item->validity.authority;

    if (by == NULL) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "team", ASSAY_ID_TEAM, by->team.hash);
    fmt_stream_text(out, "team_name", item->team_name);
    fmt_stream_text(out, "member_name", item->member_name);
    fmt_stream_word(out, "role", assay_role_name(by->role));
    fmt_stream_bool(out, "is_root", by->is_root);
    fmt_stream_id(out, "grant", grant_type(by), by->grant.hash);
    fmt_stream_bool(out, "has_root_fork", by->has_root_fork);
    fmt_stream_end(out);
}

static void put_retraction(struct fmt_stream *out, const char *key,
                           const struct store_item *item)
{
    if (!item->is_retracted) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "by", ASSAY_ID_RECORD, item->retracted_by.hash);
    fmt_stream_time(out, "at", item->retracted_s);
    fmt_stream_text(out, "reason", item->retract_reason);
    fmt_stream_end(out);
}

static void put_erasure(struct fmt_stream *out, const char *key,
                        const struct store_item *item)
{
    const struct store_erasure *erasure = &item->erasure;

    if (item->body != STORE_BODY_ERASED) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "by", ASSAY_ID_RECORD,
                  erasure->has_by ? erasure->by.hash : NULL);
    fmt_stream_time(out, "at", erasure->at_s);
    fmt_stream_text(out, "reason",
                    store_order_terms_read(erasure->reason).reason);
    fmt_stream_end(out);
}

static void put_review(struct fmt_stream *out, const char *key,
                       const struct assay_review *review)
{
    if (!review->is_open) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "by", ASSAY_ID_RECORD, review->mark.hash);
    fmt_stream_time(out, "at", review->time_s);
    fmt_stream_text(out, "reason", review->reason);
    fmt_stream_end(out);
}

/* For programs: stable. */
static const char *body_name(enum store_body_state state)
{
    switch (state) {
    case STORE_BODY_HELD:
        return "held";
    case STORE_BODY_MALFORMED:
        return "malformed";
    case STORE_BODY_ERASED:
        return "erased";
    case STORE_BODY_MISSING:
        return "missing";
    }
    return "missing";
}

static const char *signature_name(enum store_signature_state state)
{
    switch (state) {
    case STORE_SIGNATURE_STORED:
        return "stored";
    case STORE_SIGNATURE_GOOD:
        return "good";
    case STORE_SIGNATURE_BAD:
        return "bad";
    }
    return "bad";
}

static void put_state(struct fmt_stream *out, const char *key,
                      const struct store_item *item)
{
    const struct assay_validity_result *validity = &item->validity;
    bool is_cut = validity->state == ASSAY_CUT_BY_REVOKE ||
                  validity->state == ASSAY_CUT_BY_ROTATE;
    fmt_stream_object(out, key);
    fmt_stream_bool(out, "stands", validity->state == ASSAY_STANDS);
    fmt_stream_word(out, "validity", assay_validity_name(validity->state));
    fmt_stream_id(out, "cut_by", ASSAY_ID_RECORD,
                  is_cut ? validity->cut_by.hash : NULL);
    fmt_stream_word(out, "signature", signature_name(item->signature));
    fmt_stream_word(out, "body", body_name(item->body));
    fmt_stream_word(out, "malformed_rule", item->malformed_rule);
    put_retraction(out, "retraction", item);
    put_erasure(out, "erasure", item);
    put_review(out, "review", &item->review);
    fmt_stream_bool(out, "is_log_forked", item->is_log_forked);
    fmt_stream_bool(out, "is_dated_ahead", item->is_dated_ahead);
    fmt_stream_bool(out, "is_waiting", item->is_waiting);
    fmt_stream_end(out);
}

/* What the signed payload and this ledger say of a held record. */
static void put_held(struct fmt_stream *out, const struct store_item *item)
{
    const struct store_row *row = item->row;
    const struct assay_payload *payload = &row->record.payload;
    const struct assay_id *log = assay_record_log(&row->record);
    bool begins_log = assay_id_equal(log, &item->id);

    fmt_stream_word(out, "kind", assay_kind_name(payload->kind));
    fmt_stream_number(out, "kind_number", payload->kind);
    fmt_stream_time(out, "time", payload->time_s);
    fmt_stream_time(out, "received", row->received_s);
    fmt_stream_number(out, "lsn", row->lsn);
    fmt_stream_id(out, "key", ASSAY_ID_KEY, row->record.key.bytes);
    fmt_stream_id(out, "log",
                  begins_log ? assay_id_type_of_kind(payload->kind)
                             : grant_type(item->validity.authority),
                  log->hash);
    fmt_stream_number(out, "seq", payload->seq);
    put_speaker(out, "speaker", item);
    put_state(out, "state", item);
}

static void put_brief(struct fmt_stream *out, const struct store_item *item)
{
    enum assay_id_type type = ASSAY_ID_RECORD;

    if (item->is_held) {
        type = assay_id_type_of_kind(item->row->record.payload.kind);
    }
    fmt_stream_id(out, "id", type, item->id.hash);
    fmt_stream_bool(out, "is_held", item->is_held);
    if (item->is_held) {
        put_held(out, item);
    }
}

void present_record_stream_brief(struct fmt_stream *out, const char *key,
                                 const struct store_item *item)
{
    fmt_stream_object(out, key);
    put_brief(out, item);
    fmt_stream_end(out);
}

static void put_basis(struct fmt_stream *out, const char *key,
                      const struct store_item *item)
{
    const struct assay_basis *basis = &item->basis;
    const bool is_held = basis->state != ASSAY_BASIS_UNKNOWN;

    if (basis->state == ASSAY_BASIS_NONE) {
        fmt_stream_null(out, key);
        return;
    }
    fmt_stream_object(out, key);
    fmt_stream_id(out, "id", is_held ? ASSAY_ID_VERDICT : ASSAY_ID_RECORD,
                  basis->id.hash);
    fmt_stream_id(out, "team", ASSAY_ID_TEAM,
                  is_held ? basis->team.hash : NULL);
    fmt_stream_text(out, "team_name", item->basis_team_name);
    fmt_stream_word(out, "state", assay_basis_name(basis->state));
    fmt_stream_bool(out, "is_repeat", basis->is_repeat);
    fmt_stream_bool(out, "is_stale", basis->is_stale);
    fmt_stream_end(out);
}

void present_record_stream_verdict(struct fmt_stream *out,
                                   const struct store_item *item)
{
    if (item->publication.was_public) {
        fmt_stream_time(out, "public_since", item->publication.time_s);
    } else {
        fmt_stream_null(out, "public_since");
    }
    fmt_stream_text(out, "word", item->word);
    put_basis(out, "rests_on", item);
}

json_t *present_record_brief(struct fmt_doc *doc, const struct store_item *item)
{
    struct fmt_stream out = {.doc = doc};

    present_record_stream_brief(&out, NULL, item);
    return out.tree;
}

static enum assay_id_type type_of(struct store_view *view,
                                  const struct assay_id *id)
{
    struct store_row row;

    return store_readable_by_id(view, id, &row) == ASSAY_OK
               ? assay_id_type_of_kind(row.record.payload.kind)
               : ASSAY_ID_RECORD;
}

void present_record_put_id(struct fmt_doc *doc, json_t *object, const char *key,
                           struct store_view *view, const struct assay_id *id)
{
    fmt_doc_put_id(doc, object, key, type_of(view, id), id->hash);
}

static void put_names(struct fmt_doc *doc, json_t *object,
                      struct store_view *view,
                      const struct assay_payload *payload)
{
    json_t *list = fmt_doc_list(doc);

    if (payload->kind == ASSAY_KIND_FOUND) {
        fmt_doc_put_id(doc, object, "auth", ASSAY_ID_RECORD, NULL);
    } else {
        present_record_put_id(doc, object, "auth", view, &payload->auth);
    }
    fmt_doc_put_ids(doc, object, "prev");
    for (size_t i = 0; i < payload->prev_count; i++) {
        fmt_doc_add_id(doc, object, "prev", type_of(view, &payload->prev[i]),
                       payload->prev[i].hash);
    }
    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];
        json_t *entry = fmt_doc_object(doc);

        fmt_doc_put_word(doc, entry, "relation",
                         assay_relation_name(about->relation));
        fmt_doc_put_number(doc, entry, "relation_number", about->relation);
        present_record_put_id(doc, entry, "id", view, &about->id);
        fmt_doc_add(doc, list, entry);
    }
    fmt_doc_put(doc, object, "about", list);
}

static void put_field(struct fmt_doc *doc, json_t *object,
                      const struct present_field *field)
{
    if (field->is_absent && field->type != PRESENT_FIELD_ID) {
        fmt_doc_put_null(doc, object, field->name);
        return;
    }
    switch (field->type) {
    case PRESENT_FIELD_TEXT:
        fmt_doc_put_text(doc, object, field->name, field->text);
        break;
    case PRESENT_FIELD_WORD:
        fmt_doc_put_word(doc, object, field->name, field->word);
        break;
    case PRESENT_FIELD_NUMBER:
        fmt_doc_put_number(doc, object, field->name, field->number);
        break;
    case PRESENT_FIELD_TIME:
        fmt_doc_put_time(doc, object, field->name, field->number);
        break;
    case PRESENT_FIELD_HASH:
        fmt_doc_put_hash(doc, object, field->name, field->bytes);
        break;
    case PRESENT_FIELD_ID:
        fmt_doc_put_id(doc, object, field->name, field->id_type,
                       field->is_absent ? NULL : field->bytes);
        break;
    case PRESENT_FIELD_LIST:
        fmt_doc_put(doc, object, field->name, fmt_doc_list(doc));
        break;
    case PRESENT_FIELD_IDS:
        fmt_doc_put_ids(doc, object, field->name);
        break;
    }
}

/* A member of an entry of a list, or an entry that is one value. */
static void put_entry(struct fmt_doc *doc, json_t *object,
                      const struct present_field *field)
{
    json_t *list = json_object_get(object, field->list);
    json_t *entry;

    if (field->name == NULL && field->type == PRESENT_FIELD_ID) {
        fmt_doc_add_id(doc, object, field->list, field->id_type, field->bytes);
        return;
    }
    if (field->name == NULL) {
        fmt_doc_add_text(doc, list, field->text);
        return;
    }
    entry = json_array_get(list, field->index);
    if (entry == NULL) {
        entry = fmt_doc_object(doc);
        fmt_doc_add(doc, list, entry);
    }
    put_field(doc, entry, field);
}

static json_t *fields_of(struct fmt_doc *doc,
                         const struct present_fields *fields)
{
    json_t *object = fmt_doc_object(doc);

    for (size_t i = 0; i < fields->count; i++) {
        const struct present_field *field = &fields->items[i];

        if (field->list != NULL) {
            put_entry(doc, object, field);
        } else {
            put_field(doc, object, field);
        }
    }
    return object;
}

/* The fields that read gives; null where it fails or there are no bytes. */
static json_t *said(struct fmt_doc *doc, const struct assay_record *record,
                    struct assay_bytes bytes,
                    enum assay_err (*read)(const struct assay_record *,
                                           struct present_fields *))
{
    struct present_fields *fields;
    json_t *value = NULL;

    if (bytes.data == NULL) {
        return json_null();
    }
    fields = malloc(sizeof(*fields));
    if (fields == NULL) {
        doc->has_failed = true;
        return NULL;
    }
    value =
        read(record, fields) == ASSAY_OK ? fields_of(doc, fields) : json_null();
    free(fields);
    return value;
}

static void put_credit(struct fmt_stream *out, struct store_view *view,
                       const struct store_item *item)
{
    struct store_item origin;
    struct store_row row;

    if (item->row->record.payload.kind != ASSAY_KIND_VERDICT ||
        !store_item_has_origin(item)) {
        fmt_stream_null(out, "credit");
    } else if (store_item_find(view, &item->publication.origin, &row,
                               &origin) == ASSAY_OK) {
        fmt_stream_object(out, "credit");
        present_record_stream_brief(out, "record", &origin);
        fmt_stream_end(out);
    } else {
        out->doc->has_failed = true;
    }
}

void present_record_stream_version(struct fmt_stream *out,
                                   const struct store_item *item)
{
    if (item->version == STORE_VERSION_NONE) {
        fmt_stream_null(out, "version");
        return;
    }
    fmt_stream_object(out, "version");
    fmt_stream_word(out, "state", store_version_name(item->version));
    fmt_stream_bool(out, "is_concurrent", item->is_concurrent);
    fmt_stream_end(out);
}

static void put_versions(struct fmt_stream *out, struct store_view *view,
                         struct store_item item)
{
    const uint64_t kind = item.row->record.payload.kind;
    struct assay_id current;
    enum assay_err err = store_version_fill(view, &item);

    if (err == ASSAY_OK) {
        err = kind == ASSAY_KIND_CLAIM
                  ? store_wordings_public(view, &item.id, &current)
                  : store_version_current(view, &item.row->record, &current);
    }
    present_record_stream_version(out, &item);
    fmt_stream_id(out, "current_version", assay_id_type_of_kind(kind),
                  err == ASSAY_OK ? current.hash : NULL);
    out->doc->has_failed |= assay_allow_not_found(err) != ASSAY_OK;
}

void present_record_put_whole(struct fmt_doc *doc, json_t *object,
                              struct store_view *view,
                              const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    struct fmt_stream out = fmt_stream_into(doc, object);

    put_brief(&out, item);
    present_record_stream_verdict(&out, item);
    put_credit(&out, view, item);
    put_versions(&out, view, *item);
    put_names(doc, object, view, &record->payload);
    fmt_doc_put_hash(doc, object, "body_hash", record->payload.body_hash);
    fmt_doc_put(
        doc, object, "grant",
        said(doc, record, record->payload.grant, present_fields_of_grant));
    fmt_doc_put(doc, object, "body",
                said(doc, record, record->body, present_fields_of_body));
}

enum assay_err present_record_add_whole(struct fmt_doc *doc, json_t *list,
                                        struct store_view *view,
                                        struct store_row *row)
{
    struct store_fence fence = store_fence_begin(view);
    const bool had_failed = doc->has_failed;
    json_t *object = fmt_doc_object(doc);
    struct store_item item;
    enum assay_err err = store_item_fill(view, row, false, &item);

    if (err == ASSAY_OK) {
        present_record_put_whole(doc, object, view, &item);
    }
    err = assay_allow_not_found(store_fence_end(&fence, err));
    if (fence.unreadable_lsn != 0) {
        doc->has_failed = had_failed;
    } else if (err == ASSAY_OK) {
        fmt_doc_add(doc, list, json_incref(object));
    }
    json_decref(object);
    return err;
}
