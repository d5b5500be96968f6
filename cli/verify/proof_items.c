/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_items.h"

#include "folder.h"
#include "proof_roots.h"
#include "protocol/kind_row.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/retraction.h"
#include "store/chain/page_notices.h"

/* Room for some 10,000 sources. Parts that are joined share their records, so a
 * small proof could otherwise take gigabytes. */
#define MEMORY_MAX (64 << 20)

struct assay_bytes cli_proof_note(const struct assay_record *record)
{
    struct assay_note note;

    return record->body.data != NULL &&
                   assay_note_read(record->payload.kind, record->body, &note,
                                   NULL) == ASSAY_OK
               ? note.text
               : ASSAY_BYTES_NONE;
}

static enum store_body_state body_of(const struct assay_proof_item *item)
{
    if (item->record->body.data == NULL) {
        return STORE_BODY_MISSING;
    }
    return item->is_malformed ? STORE_BODY_MALFORMED : STORE_BODY_HELD;
}

static enum assay_err add_history(const struct assay_proof *proof,
                                  struct store_item *item)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_validity *validity = assay_proof_validity(proof);
    struct assay_record retraction;
    enum assay_err err = assay_publication_find(
        view, validity, &item->row->record, &item->publication);

    if (err != ASSAY_OK || !item->is_retracted) {
        return err;
    }
    err = assay_retraction_find(view, validity, &item->row->record,
                                item->validity.authority, &retraction);
    if (err == ASSAY_OK) {
        item->retracted_by = retraction.id;
        item->retracted_s = retraction.payload.time_s;
        item->retract_reason = cli_proof_note(&retraction);
    }
    return err;
}

static enum store_place_state state_of(const struct store_place *place)
{
    const struct assay_passage *passage = place->passage;

    if (!place->place.has_capture) {
        return STORE_PLACE_URL_ONLY;
    }
    return passage != NULL && passage->state == ASSAY_PASSAGE_FOUND
               ? STORE_PLACE_FOUND
               : STORE_PLACE_UNCHECKED;
}

static void take_page_words(struct cli_proof_reader *reader,
                            struct store_place *place)
{
    struct store_quote_difference difference = {};

    cli_folder_find_difference(*reader->folder, reader->proof, &place->place,
                               &difference);
    const struct assay_bytes words = assay_buffer_bytes(&difference.words);
    uint8_t *copy = cli_proof_alloc(reader, words.len, 1);

    place->flaw = difference.flaw;
    if (copy != NULL && words.len > 0) {
        memcpy(copy, words.data, words.len);
        place->page_words = (struct assay_bytes){copy, words.len};
    }
    assay_buffer_clear(&difference.words);
}

/* The newest note with which the team that is objected to carries it. */
static void take_answer(struct cli_proof_reader *reader,
                        const struct store_item *objected,
                        struct store_reply *reply)
{
    const struct assay_record *carry = NULL;
    struct store_item item = {};
    uint64_t cursor = 0;

    while (reader->err == ASSAY_OK &&
           (carry = cli_proof_next_on(reader->proof, &reply->item.id,
                                      ASSAY_KIND_CARRY, &cursor)) != NULL) {
        cli_proof_item(reader, carry, &item);
        if (store_item_is_live(&item) &&
            store_items_share_team(&item, objected) &&
            cli_proof_note(carry).len > 0 &&
            (reply->answer == NULL ||
             carry->payload.time_s >= reply->answer->record.payload.time_s)) {
            reply->answer = item.row;
            reply->answer_text = cli_proof_note(carry);
        }
    }
}

static void take_page_notices(struct cli_proof_reader *reader,
                              const struct assay_record *record,
                              struct store_source *source)
{
    const struct assay_record *found;
    struct store_page_notice *notice;
    struct assay_page_notice said;
    size_t index = 0;

    while (reader->err == ASSAY_OK &&
           (found = cli_proof_next_page_notice(reader->proof, record, &index,
                                               &said)) != nullptr &&
           (notice = cli_proof_alloc(reader, 1, sizeof(*notice))) != nullptr) {
        cli_proof_item(reader, found, &notice->item);
        notice->said = said;
        notice->next = source->page_notices;
        source->page_notices = notice;
    }
}

/* Without a successor, a source that was taken back is in doubt. */
static void find_doubt(struct cli_proof_reader *reader,
                       const struct assay_record *record,
                       struct store_source *source)
{
    const struct store_item *page = source->place.capture;
    struct assay_proof_item item;

    reader->err = assay_proof_judge(reader->proof, record, &item);
    if (reader->err != ASSAY_OK ||
        cli_proof_successor(reader->proof, &item) != NULL) {
        return;
    }
    if ((item.is_retracted && !item.is_blacked_out) ||
        item.validity.state != ASSAY_STANDS ||
        (page != NULL && page->is_retracted && !page->is_blacked_out &&
         page->body == STORE_BODY_HELD)) {
        source->doubt = STORE_DOUBT_WITHDRAWN;
        source->has_later_version =
            item.is_retracted &&
            cli_proof_has_later_version(reader->proof, record, &source->source);
    }
}

/* A place among the objections of all kinds to a record. */
struct objections {
    const struct assay_proof *proof;
    const struct assay_id *on;
    uint64_t kind;
    uint64_t cursor;
};

/* NULL behind the last. */
static const struct assay_record *next_objection(struct objections *at)
{
    do {
        const struct assay_record *record =
            assay_kind_is_objection(at->kind)
                ? cli_proof_next_on(at->proof, at->on,
                                    (enum assay_kind)at->kind, &at->cursor)
                : NULL;

        if (record != NULL) {
            return record;
        }
        at->kind = assay_kind_next(at->kind);
        at->cursor = 0;
    } while (at->kind != 0);
    return NULL;
}

static size_t count_objections(const struct assay_proof *proof,
                               const struct assay_id *on)
{
    struct objections objections = {.proof = proof, .on = on};
    size_t count = 0;

    while (next_objection(&objections) != NULL) {
        count++;
    }
    return count;
}

void *cli_proof_alloc(struct cli_proof_reader *reader, size_t count,
                      size_t size)
{
    reader->used += count * size;
    if (reader->err == ASSAY_OK && reader->used > MEMORY_MAX) {
        reader->err = ASSAY_E_LIMIT;
    }
    void *memory = reader->err == ASSAY_OK
                       ? system_arena_alloc_array(reader->arena, count, size)
                       : NULL;

    if (memory == NULL && reader->err == ASSAY_OK) {
        reader->err = ASSAY_E_NOMEM;
    }
    return memory;
}

const struct assay_record *cli_proof_next_on(const struct assay_proof *proof,
                                             const struct assay_id *id,
                                             enum assay_kind kind,
                                             uint64_t *cursor)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_record record;

    while (view->next_naming(view->context, id, kind, cursor, &record) ==
           ASSAY_OK) {
        if (assay_record_is_on(&record, id)) {
            return assay_proof_find(proof, &record.id);
        }
    }
    return NULL;
}

void cli_proof_item(struct cli_proof_reader *reader,
                    const struct assay_record *record,
                    struct store_item *item_out)
{
    struct store_row *row = cli_proof_alloc(reader, 1, sizeof(*row));
    struct assay_proof_item item;

    if (row == NULL) {
        return;
    }
    reader->err = assay_proof_judge(reader->proof, record, &item);
    if (reader->err != ASSAY_OK) {
        return;
    }
    row->record = *record;
    *item_out = (struct store_item){.id = record->id,
                                    .is_held = true,
                                    .row = row,
                                    .validity = item.validity,
                                    .team_name = item.team_name,
                                    .member_name = item.member_name,
                                    .signature = STORE_SIGNATURE_GOOD,
                                    .body = body_of(&item),
                                    .is_retracted = item.is_retracted,
                                    .is_blacked_out = item.is_blacked_out,
                                    .review = item.review};
    reader->err = add_history(reader->proof, item_out);
    item_out->is_overtaken =
        assay_overtaken_find(assay_proof_view(reader->proof),
                             assay_proof_validity(reader->proof), record,
                             &(struct assay_id){{0}}) == ASSAY_OK;
    if (item_out->is_overtaken && record->payload.kind == ASSAY_KIND_VERDICT) {
        item_out->version = STORE_VERSION_OVERTAKEN;
    }
}

void cli_proof_place(struct cli_proof_reader *reader,
                     const struct store_item *quoting, size_t index,
                     const struct assay_place *place,
                     struct store_place *place_out)
{
    const struct assay_record *capture =
        place->has_capture ? assay_proof_find(reader->proof, &place->capture)
                           : NULL;

    *place_out = (struct store_place){
        .place = *place,
        .sight = ASSAY_SEEN,
        .passage = assay_passages_find(reader->passages, &quoting->id, index)};
    place_out->state = state_of(place_out);
    if (capture == NULL || capture->payload.kind != ASSAY_KIND_CAPTURE) {
        return;
    }
    place_out->capture = cli_proof_alloc(reader, 1, sizeof(struct store_item));
    if (place_out->capture != NULL) {
        cli_proof_item(reader, capture, place_out->capture);
    }
    if (reader->err == ASSAY_OK && place_out->capture != NULL &&
        place_out->capture->body == STORE_BODY_HELD) {
        reader->err =
            assay_capture_read(capture->body, &place_out->about, NULL);
    }
    if (reader->folder != NULL) {
        take_page_words(reader, place_out);
    }
}

void cli_proof_challenges(struct cli_proof_reader *reader,
                          const struct store_item *on,
                          struct store_replies *replies_out)
{
    const size_t count = count_objections(reader->proof, &on->id);
    struct store_reply *list = cli_proof_alloc(reader, count, sizeof(*list));
    struct objections objections = {.proof = reader->proof, .on = &on->id};

    for (size_t i = 0; list != NULL && i < count; i++) {
        const struct assay_record *record = next_objection(&objections);

        cli_proof_item(reader, record, &list[i].item);
        list[i].text = cli_proof_note(record);
        list[i].is_accepted = true;
        take_answer(reader, on, &list[i]);
    }
    *replies_out = (struct store_replies){.list = list, .count = count};
}

void cli_proof_source(struct cli_proof_reader *reader,
                      const struct assay_record *record,
                      struct store_source *source_out)
{
    struct store_source *source = source_out;

    cli_proof_item(reader, record, &source->item);
    if (reader->err == ASSAY_OK && source->item.body == STORE_BODY_HELD) {
        reader->err = assay_source_read(record->body, &source->source, NULL);
        cli_proof_place(reader, &source->item, 0, &source->source.place,
                        &source->place);
    }
    source->place.own_title = source->source.title;
    source->is_accepted = true;
    source->is_check =
        source->source.check.desk.len > 0 && store_item_is_live(&source->item);
    cli_proof_challenges(reader, &source->item, &source->challenges);
    take_page_notices(reader, record, source);
    if (reader->err == ASSAY_OK) {
        find_doubt(reader, record, source);
    }
}
