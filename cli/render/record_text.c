/* SPDX-License-Identifier: Apache-2.0 */
#include "record_text.h"

#include "formats/text/display.h"
#include "present/json/fields.h"
#include "state.h"
#include "store/chain/version.h"
#include "store/chain/wordings.h"
#include "store/desk/schedule.h"

#include <inttypes.h>
#include <sodium/utils.h>
#include <stdlib.h>

/* Data characters of an id that make it whole. */
#define WHOLE 64

static void put_id(struct cli_term *term, enum assay_id_type type,
                   const uint8_t *bytes)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, bytes, text);
    cli_put(term, CLI_PLAIN, text);
}

/* An id with the prefix that its record has, where that is held. */
static void put_id_of(struct cli_term *term, struct store_view *view,
                      const struct assay_id *id)
{
    struct store_row row;

    if (store_view_by_id(view, id, &row) == ASSAY_OK) {
        put_id(term, assay_id_type_of_kind(row.record.payload.kind), id->hash);
    } else {
        put_id(term, ASSAY_ID_RECORD, id->hash);
        cli_put(term, CLI_WARN, " (missing here)");
    }
}

static void put_time(struct cli_term *term, uint64_t time_s)
{
    char text[FMT_TIME_MAX];

    fmt_time_words(time_s, text);
    cli_put(term, CLI_PLAIN, text);
}

/* A label of our own: underscores of a field's name become blanks. */
static void put_label(struct cli_term *term, const char *name)
{
    for (const char *at = name; *at != '\0'; at++) {
        cli_putf(term, CLI_DIM, "%c", *at == '_' ? ' ' : *at);
    }
    cli_put(term, CLI_DIM, ": ");
}

static void put_value(struct cli_term *term, const struct present_field *field)
{
    char hex[2 * ASSAY_HASH_SIZE + 1];

    switch (field->type) {
    case PRESENT_FIELD_TEXT:
        cli_put_text(term, CLI_PLAIN, field->text, CLI_PROSE);
        break;
    case PRESENT_FIELD_WORD:
        cli_put(term, CLI_BOLD, field->word);
        break;
    case PRESENT_FIELD_NUMBER:
        cli_putf(term, CLI_PLAIN, "%" PRIu64, field->number);
        break;
    case PRESENT_FIELD_TIME:
        put_time(term, field->number);
        break;
    case PRESENT_FIELD_HASH:
        cli_put(
            term, CLI_PLAIN,
            sodium_bin2hex(hex, sizeof(hex), field->bytes, ASSAY_HASH_SIZE));
        break;
    case PRESENT_FIELD_ID:
        put_id(term, field->id_type, field->bytes);
        break;
    case PRESENT_FIELD_LIST:
    case PRESENT_FIELD_IDS:
        break;
    }
}

/* Whether there is something to show; a list shows its entries. */
static bool is_shown(const struct present_field *field)
{
    return !field->is_absent && field->type != PRESENT_FIELD_LIST &&
           field->type != PRESENT_FIELD_IDS;
}

static size_t count_shown(const struct present_fields *fields)
{
    size_t count = 0;

    for (size_t i = 0; i < fields->count; i++) {
        count += is_shown(&fields->items[i]) ? 1U : 0U;
    }
    return count;
}

/* A node a field, so that no line of a text can pass for one of ours. */
static void write_fields(struct cli_term *term,
                         const struct present_fields *fields)
{
    size_t left = count_shown(fields);

    for (size_t i = 0; i < fields->count; i++) {
        const struct present_field *field = &fields->items[i];

        if (!is_shown(field)) {
            continue;
        }
        cli_node_begin(term, --left == 0);
        if (field->list != NULL) {
            cli_putf(term, CLI_DIM, "%s %zu", field->list, field->index + 1);
            cli_put(term, CLI_DIM, field->name != NULL ? " " : ": ");
        }
        if (field->name != NULL) {
            put_label(term, field->name);
        }
        put_value(term, field);
        cli_end(term);
        cli_node_end(term);
    }
}

static enum assay_err write_said(struct cli_term *term,
                                 const struct assay_record *record)
{
    struct present_fields *fields = malloc(sizeof(*fields));

    if (fields == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (present_fields_of_grant(record, fields) == ASSAY_OK &&
        count_shown(fields) > 0) {
        cli_gap_line(term);
        cli_put(term, CLI_BOLD, "Rights granted or ended");
        cli_end(term);
        write_fields(term, fields);
    }
    if (record->body.data != NULL &&
        present_fields_of_body(record, fields) == ASSAY_OK &&
        count_shown(fields) > 0) {
        cli_gap_line(term);
        cli_put(term, CLI_BOLD, "Content");
        cli_end(term);
        write_fields(term, fields);
    }
    free(fields);
    return ASSAY_OK;
}

static void write_about(struct cli_term *term, struct store_view *view,
                        const struct assay_payload *payload)
{
    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        put_label(term, assay_relation_name(about->relation));
        put_id_of(term, view, &about->id);
        cli_end(term);
    }
}

static void write_place(struct cli_term *term, struct store_view *view,
                        const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;

    put_label(term, "received");
    put_time(term, row->received_s);
    cli_putf(term, CLI_PLAIN, ", as record %" PRIu64 " in this ledger",
             row->lsn);
    cli_end(term);
    put_label(term, "key");
    put_id(term, ASSAY_ID_KEY, row->record.key.bytes);
    cli_end(term);
    if (payload->kind != ASSAY_KIND_FOUND) {
        put_label(term, "authority");
        put_id_of(term, view, &payload->auth);
        cli_end(term);
    }
    put_label(term, "position in its log");
    cli_putf(term, CLI_PLAIN, "%" PRIu64, payload->seq);
    cli_end(term);
    for (size_t i = 0; i < payload->prev_count; i++) {
        put_label(term, "previous");
        put_id_of(term, view, &payload->prev[i]);
        cli_end(term);
    }
}

void cli_record_current(struct cli_term *term, struct store_view *view,
                        const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    const bool is_claim = record->payload.kind == ASSAY_KIND_CLAIM;
    struct assay_id current;
    const enum assay_err err =
        is_claim ? store_wordings_public(view, &item->id, &current)
                 : store_version_current(view, record, &current);

    if (err == ASSAY_OK && !item->is_waiting &&
        !assay_id_equal(&current, &item->id)) {
        put_label(term,
                  is_claim ? "replaced by the wording" : "current version");
        put_id_of(term, view, &current);
        cli_end(term);
    }
}

/* A list shows about so much of a record's gist. */
#define GIST_SHOWN 40

/* A place has its quote both as it was typed, and as the page's text has it. */
static bool repeats(const struct present_fields *kept, size_t count,
                    const struct present_field *field)
{
    for (size_t i = 0; field->name != NULL && i < count; i++) {
        const struct present_field *other = &kept->items[i];

        if (other->name != NULL && other->index == field->index &&
            strncmp(field->name, "text_", strlen("text_")) == 0 &&
            strcmp(field->name + strlen("text_"), other->name) == 0) {
            return assay_bytes_equal(field->text, other->text);
        }
    }
    return false;
}

static void keep_texts(struct present_fields *fields, struct assay_bytes told)
{
    size_t count = 0;

    for (size_t i = 0; i < fields->count; i++) {
        const struct present_field *field = &fields->items[i];

        if (field->type == PRESENT_FIELD_TEXT && !field->is_absent &&
            field->text.len > 0 && field->text.data != told.data &&
            !repeats(fields, count, field)) {
            fields->items[count++] = *field;
        }
    }
    fields->count = count;
}

void cli_record_other_texts(struct cli_term *term,
                            const struct assay_record *record,
                            struct assay_bytes told)
{
    struct present_fields *fields =
        record->body.data != NULL ? malloc(sizeof(*fields)) : NULL;

    if (fields != NULL && present_fields_of_body(record, fields) == ASSAY_OK) {
        keep_texts(fields, told);
        write_fields(term, fields);
    }
    free(fields);
}

void cli_record_texts(struct cli_term *term, const struct assay_record *record)
{
    const struct assay_bytes gist = present_fields_gist(record);

    cli_record_other_texts(term, record,
                           gist.len <= GIST_SHOWN ? gist : ASSAY_BYTES_NONE);
}

/* The body of a schedule is its plan, which names the drafts. */
static void write_plan(struct cli_term *term, struct store_view *view,
                       const struct store_row *row)
{
    struct store_schedule schedule;
    struct assay_record verdict;
    char when[FMT_TIME_MAX];

    if (row->record.payload.kind != ASSAY_KIND_SCHEDULE ||
        store_schedule_of(view, row, &schedule) != ASSAY_OK ||
        schedule.at_s == 0) {
        return;
    }
    fmt_time_words(schedule.at_s, when);
    put_label(term, "scheduled for");
    cli_put(term, CLI_PLAIN, when);
    cli_end(term);
    if (store_schedule_planned(view, &schedule, ASSAY_KIND_VERDICT, &verdict)) {
        put_label(term, "verdict");
        put_id(term, ASSAY_ID_VERDICT, verdict.id.hash);
        cli_end(term);
        (void)write_said(term, &verdict);
    }
}

enum assay_err cli_record_text(struct cli_term *term, struct store_view *view,
                               const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;

    cli_put(term, CLI_BOLD, assay_kind_name(record->payload.kind));
    if (!assay_kind_is_known(record->payload.kind)) {
        cli_putf(term, CLI_PLAIN, " kind (%" PRIu64 ")", record->payload.kind);
    }
    cli_put(term, CLI_PLAIN, " ");
    put_id(term, assay_id_type_of_kind(record->payload.kind), item->id.hash);
    cli_end(term);
    term->id_chars = WHOLE;
    cli_render_state(term, item);
    term->id_chars = 0;
    cli_record_current(term, view, item);
    if (item->word.data != NULL) {
        put_label(term, "in its team's words");
        cli_put_text(term, CLI_PLAIN, item->word, CLI_LINE);
        cli_end(term);
    }
    write_about(term, view, &record->payload);
    write_place(term, view, item->row);
    write_plan(term, view, item->row);
    return write_said(term, record);
}
