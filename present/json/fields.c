/* SPDX-License-Identifier: Apache-2.0 */
#include "fields.h"

#include "formats/fields/body_values.h"
#include "protocol/check.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/capture.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/page_notice.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/team.h"
#include "protocol/kinds/team_texts.h"
#include "protocol/kinds/verdict.h"
#include "protocol/rules/holding.h"

#include <stdlib.h>

/* Where the next field goes: in a list, or beside the others. */
struct place_in {
    struct present_fields *fields;
    const char *list;
    size_t index;
};

static struct present_field *add(const struct place_in *in, const char *name,
                                 enum present_field_type type)
{
    struct present_field *field;

    ASSAY_CHECK(in->fields->count < PRESENT_FIELDS_MAX);
    field = &in->fields->items[in->fields->count++];
    *field = (struct present_field){
        .list = in->list, .index = in->index, .name = name, .type = type};
    return field;
}

static struct present_field *last_added(const struct place_in *in)
{
    return &in->fields->items[in->fields->count - 1];
}

static void add_text(const struct place_in *in, const char *name,
                     struct assay_bytes text)
{
    struct present_field *field = add(in, name, PRESENT_FIELD_TEXT);

    field->text = text;
    field->is_absent = text.data == NULL;
}

static void add_word(const struct place_in *in, const char *name,
                     const char *word)
{
    add(in, name, PRESENT_FIELD_WORD)->word = word;
}

static void add_number(const struct place_in *in, const char *name,
                       uint64_t number)
{
    add(in, name, PRESENT_FIELD_NUMBER)->number = number;
}

static void add_hash(const struct place_in *in, const char *name,
                     const uint8_t hash[ASSAY_HASH_SIZE])
{
    memcpy(add(in, name, PRESENT_FIELD_HASH)->bytes, hash, ASSAY_HASH_SIZE);
}

static void add_id(const struct place_in *in, const char *name,
                   enum assay_id_type type, const uint8_t bytes[ASSAY_ID_SIZE])
{
    struct present_field *field = add(in, name, PRESENT_FIELD_ID);

    field->id_type = type;
    memcpy(field->bytes, bytes, ASSAY_ID_SIZE);
}

static void add_list(struct present_fields *fields, const char *list,
                     enum present_field_type type)
{
    (void)add(&(struct place_in){fields, NULL, 0}, list, type);
}

static void add_texts(struct present_fields *fields, const char *list,
                      const struct assay_bytes *texts, size_t count)
{
    add_list(fields, list, PRESENT_FIELD_LIST);
    for (size_t i = 0; i < count; i++) {
        add_text(&(struct place_in){fields, list, i}, NULL, texts[i]);
    }
}

static void add_ids(struct present_fields *fields, const char *list,
                    const struct assay_id *ids, size_t count)
{
    add_list(fields, list, PRESENT_FIELD_IDS);
    for (size_t i = 0; i < count; i++) {
        add_id(&(struct place_in){fields, list, i}, NULL, ASSAY_ID_RECORD,
               ids[i].hash);
    }
}

static void add_value(const struct place_in *in,
                      const struct fmt_body_field *field,
                      struct fmt_body_value value)
{
    static const uint8_t zeros[ASSAY_ID_SIZE] = {0};
    const uint8_t *bytes = value.is_given ? value.bytes.data : zeros;

    if (field->type == FMT_BODY_NUMBER || field->type == FMT_BODY_MOMENT) {
        add_number(in, field->name, value.number);
    } else if (field->type == FMT_BODY_HASH) {
        add_hash(in, field->name, bytes);
    } else if (field->type == FMT_BODY_CAPTURE) {
        add_id(in, field->name, ASSAY_ID_CAPTURE, bytes);
    } else if (field->type == FMT_BODY_RATING ||
               field->type == FMT_BODY_STANCE) {
        add_word(in, field->name, (const char *)bytes);
    } else {
        add_text(in, field->name, value.bytes);
    }
    last_added(in)->is_absent = !value.is_given;
}

static void add_place(const struct place_in *in,
                      const struct assay_place *place)
{
    for (const struct fmt_body_field *field = fmt_place_fields;
         field->name != NULL; field++) {
        add_value(in, field, fmt_body_get(field, place));
    }
}

static void add_places(struct present_fields *fields, const char *list,
                       const struct assay_place *places, size_t count)
{
    add_list(fields, list, PRESENT_FIELD_LIST);
    for (size_t i = 0; i < count; i++) {
        add_place(&(struct place_in){fields, list, i}, &places[i]);
    }
}

static void add_body(struct present_fields *fields,
                     const struct fmt_body_field *table, const void *body)
{
    const struct place_in in = {fields, NULL, 0};

    for (const struct fmt_body_field *field = table; field->name != NULL;
         field++) {
        const struct fmt_body_value value = fmt_body_get(field, body);

        if (field->type == FMT_BODY_TEXTS) {
            add_texts(fields, field->name, value.items, (size_t)value.number);
        } else if (field->type == FMT_BODY_PLACES) {
            add_places(fields, field->name, value.items, (size_t)value.number);
        } else if (field->type == FMT_BODY_PLACE) {
            add_place(&in, value.items);
        } else {
            add_value(&in, field, value);
        }
    }
}

static enum assay_err read_claim(const struct assay_record *record,
                                 struct present_fields *fields)
{
    struct assay_claim claim;
    enum assay_err err = assay_claim_read_into(record->body, &claim, NULL);

    if (err == ASSAY_OK) {
        add_body(fields, fmt_claim_fields, &claim);
    }
    return err;
}

static enum assay_err read_source(const struct assay_record *record,
                                  struct present_fields *fields)
{
    struct assay_source source;
    enum assay_err err = assay_source_read(record->body, &source, NULL);

    if (err == ASSAY_OK) {
        add_body(fields, fmt_source_fields, &source);
    }
    return err;
}

static enum assay_err read_verdict(const struct assay_record *record,
                                   struct present_fields *fields)
{
    struct assay_verdict verdict;
    enum assay_err err = assay_verdict_read(record->body, &verdict, NULL);

    if (err == ASSAY_OK) {
        add_body(fields, fmt_verdict_fields, &verdict);
    }
    return err;
}

static enum assay_err read_capture(const struct assay_record *record,
                                   struct present_fields *fields)
{
    const struct place_in in = {fields, NULL, 0};
    struct assay_capture capture;
    enum assay_err err = assay_capture_read(record->body, &capture, NULL);

    if (err != ASSAY_OK) {
        return err;
    }
    add_text(&in, "title", capture.title);
    add_text(&in, "author", capture.author);
    add_text(&in, "published", capture.published);
    add_text(&in, "url", capture.url);
    add_text(&in, "media_type", capture.media_type);
    add_number(&in, "size", capture.size);
    add_hash(&in, "sha256", capture.sha256);
    add(&in, "captured_at", PRESENT_FIELD_TIME)->number = capture.captured_at_s;
    last_added(&in)->is_absent = !capture.has_captured_at;
    add_text(&in, "tool", capture.tool);
    add_word(&in, "derived", assay_derived_name(capture.derived));
    last_added(&in)->is_absent = capture.derived == ASSAY_DERIVED_NONE;
    return ASSAY_OK;
}

static enum assay_err read_profile(const struct assay_record *record,
                                   struct present_fields *fields)
{
    const struct place_in in = {fields, NULL, 0};
    struct assay_profile profile;
    size_t count = 0;
    enum assay_err err = assay_profile_read(record->body, &profile, NULL);

    if (err != ASSAY_OK) {
        return err;
    }
    add_text(&in, "name", profile.name);
    add_text(&in, "url", profile.url);
    add_text(&in, "contact", profile.contact);
    add_number(&in, "signoffs", profile.signoffs);
    last_added(&in)->is_absent = !profile.has_signoffs;
    add_texts(fields, "langs", profile.langs.items, profile.langs.count);
    add_list(fields, "words", PRESENT_FIELD_LIST);
    for (size_t i = 1; i <= ASSAY_RATING_COUNT; i++) {
        const struct place_in word = {fields, "words", count};

        if (profile.words[i].data != NULL) {
            add_word(&word, "rating", assay_rating_name((enum assay_rating)i));
            add_text(&word, "word", profile.words[i]);
            count++;
        }
    }
    const struct assay_team_texts texts = assay_team_texts_read(record->body);

    for (enum assay_team_text i = 0; i < ASSAY_TEAM_TEXT_COUNT; i++) {
        add_text(&in, assay_team_text_name(i), texts.items[i]);
    }
    return ASSAY_OK;
}

static enum assay_err read_note(const struct assay_record *record,
                                const char *name, struct present_fields *fields)
{
    const struct place_in in = {fields, NULL, 0};
    struct assay_note note;
    enum assay_err err =
        assay_note_read(record->payload.kind, record->body, &note, NULL);

    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_DESK) {
        struct assay_key node = {{0}};
        bool is_node = assay_desk_parse_node(note.text, &node);

        add_id(&in, name, ASSAY_ID_NODE, node.bytes);
        last_added(&in)->is_absent = !is_node;
    } else if (err == ASSAY_OK) {
        add_text(&in, name, note.text);
    }
    return err;
}

static enum assay_err read_page_notice(const struct assay_record *record,
                                       struct present_fields *fields)
{
    const struct place_in in = {fields, NULL, 0};
    struct assay_page_notice notice;

    if (!assay_page_notice_of(record, &notice)) {
        return ASSAY_E_MALFORMED;
    }
    add_text(&in, "url", notice.url);
    add_word(&in, "event", assay_page_event_name(notice.event));
    add_text(&in, "reason", notice.reason);
    add_text(&in, "new_url", notice.new_url);
    add_text(&in, "archive", notice.archive);
    add_id(&in, "capture", ASSAY_ID_CAPTURE, notice.capture.hash);
    last_added(&in)->is_absent = !notice.has_capture;
    return ASSAY_OK;
}

enum assay_err present_fields_of_body(const struct assay_record *record,
                                      struct present_fields *fields_out)
{
    const struct assay_kind_row *row = assay_kind_row(record->payload.kind);
    enum assay_err err = assay_body_check(record, NULL);

    fields_out->count = 0;
    if (err != ASSAY_OK || row == NULL) {
        return err;
    }
    switch (row->body) {
    case ASSAY_BODY_NOTE:
        return read_note(record, row->text, fields_out);
    case ASSAY_BODY_PROFILE:
        return read_profile(record, fields_out);
    case ASSAY_BODY_CAPTURE:
        return read_capture(record, fields_out);
    case ASSAY_BODY_CLAIM:
        return read_claim(record, fields_out);
    case ASSAY_BODY_SOURCE:
        return read_source(record, fields_out);
    case ASSAY_BODY_VERDICT:
        return read_verdict(record, fields_out);
    case ASSAY_BODY_PAGE_NOTICE:
        return read_page_notice(record, fields_out);
    }
    return ASSAY_E_MALFORMED;
}

static void add_grant(uint64_t kind, const struct assay_grant *grant,
                      struct present_fields *fields)
{
    const struct place_in in = {fields, NULL, 0};

    if (kind == ASSAY_KIND_MEMBER) {
        add_id(&in, "key", ASSAY_ID_KEY, grant->key.bytes);
        add_word(&in, "role", assay_role_name(grant->role));
        add_number(&in, "signoffs", grant->signoffs);
        return;
    }
    if (kind == ASSAY_KIND_REVOKE) {
        add_id(&in, "ends", ASSAY_ID_RECORD, grant->target.hash);
    } else {
        add_hash(&in, "next_key_hash", grant->next_key_hash);
    }
    add_ids(fields, "last", grant->last, grant->last_count);
}

enum assay_err present_fields_of_grant(const struct assay_record *record,
                                       struct present_fields *fields_out)
{
    const uint64_t kind = record->payload.kind;
    struct assay_grant grant;
    enum assay_err err;

    fields_out->count = 0;
    if (!assay_kind_is_known(kind) || !assay_grant_is_required(kind)) {
        return ASSAY_OK;
    }
    err = assay_grant_read(kind, record->payload.grant, &grant, NULL);
    if (err == ASSAY_OK) {
        add_grant(kind, &grant, fields_out);
    }
    return err;
}

/* The names of the fields that say most, by how much. */
static const char *const gists[] = {"text",       "rationale", "title",
                                    "name",       "reason",    "quote",
                                    "text_quote", "note",      "url"};

static struct assay_bytes find_gist(const struct present_fields *fields)
{
    for (size_t i = 0; i < sizeof(gists) / sizeof(gists[0]); i++) {
        for (size_t j = 0; j < fields->count; j++) {
            const struct present_field *field = &fields->items[j];

            if (field->list == NULL && field->type == PRESENT_FIELD_TEXT &&
                !field->is_absent && strcmp(field->name, gists[i]) == 0) {
                return field->text;
            }
        }
    }
    return ASSAY_BYTES_NONE;
}

struct assay_bytes present_fields_gist(const struct assay_record *record)
{
    struct assay_bytes gist = ASSAY_BYTES_NONE;
    struct present_fields *fields;

    if (record->body.data == NULL) {
        return gist;
    }
    fields = malloc(sizeof(*fields));
    if (fields != NULL && present_fields_of_body(record, fields) == ASSAY_OK) {
        gist = find_gist(fields);
    }
    free(fields);
    return gist;
}
