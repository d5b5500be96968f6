/* SPDX-License-Identifier: Apache-2.0 */
#include "fields.h"

#include "../words/url_terms.h"
#include "protocol/kind_row.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "store/chain/item.h"

/* A thick book. Each hit on a page reads its text again. */
#define PAGE_TEXT_MAX ((size_t)4 * 1024 * 1024)

/* A claim loses a rank beyond this length, and with each doubling of it. */
#define SHORT_CLAIM_LEN 64

static void add(struct search_fields *fields, enum search_field field,
                struct assay_bytes text)
{
    if (text.len > 0) {
        fields->list[fields->count++] = (struct search_field_text){field, text};
    }
}

static void add_place(struct search_fields *fields, enum search_field field,
                      const struct assay_place *place)
{
    add(fields, SEARCH_FIELD_QUOTE,
        place->text_quote.rule != 0 ? place->text_quote.exact : place->exact);
    add(fields, SEARCH_FIELD_NOTE, place->interview.who);
    add(fields, field, place->url);
}

static void add_claim(struct search_fields *fields, struct assay_bytes body)
{
    struct assay_claim claim;

    if (assay_claim_read_into(body, &claim, NULL) != ASSAY_OK) {
        return;
    }
    fields->rank = SEARCH_RANK_MAX;
    fields->lang = claim.lang;
    for (size_t len = SHORT_CLAIM_LEN;
         claim.text.len > len && fields->rank > SEARCH_RANK_CLAIM; len *= 2) {
        fields->rank--;
    }
    add(fields, SEARCH_FIELD_CLAIM, claim.text);
    /* Some desks enter the address of a post as the claim. */
    if (search_address_is(claim.text)) {
        add(fields, SEARCH_FIELD_APPEARANCE, claim.text);
    }
    add(fields, SEARCH_FIELD_SPEAKER, claim.speaker);
    for (size_t i = 0; i < claim.topics.count; i++) {
        add(fields, SEARCH_FIELD_TOPIC, claim.topics.items[i]);
    }
    for (size_t i = 0; i < claim.place_count; i++) {
        add_place(fields, SEARCH_FIELD_APPEARANCE, &claim.places[i]);
    }
}

static void add_verdict(struct search_fields *fields, struct assay_bytes body)
{
    struct assay_verdict verdict;

    if (assay_verdict_read(body, &verdict, NULL) == ASSAY_OK) {
        fields->rank = SEARCH_RANK_VERDICT;
        add(fields, SEARCH_FIELD_RATIONALE, verdict.headline);
        add(fields, SEARCH_FIELD_RATIONALE, verdict.rationale);
        add(fields, SEARCH_FIELD_LABEL, verdict.label);
        add(fields, SEARCH_FIELD_NOTE, verdict.change.what);
        add(fields, SEARCH_FIELD_REVIEW, verdict.review_url);
    }
}

static void add_source(struct search_fields *fields, struct assay_bytes body)
{
    struct assay_source source;

    if (assay_source_read(body, &source, NULL) == ASSAY_OK) {
        fields->rank = SEARCH_RANK_NOTE;
        add(fields, SEARCH_FIELD_NOTE, source.note);
        add(fields, SEARCH_FIELD_NOTE, source.title);
        add(fields, SEARCH_FIELD_NOTE, source.check.desk);
        add(fields, SEARCH_FIELD_LABEL, source.check.word);
        add_place(fields,
                  source.check.desk.len > 0 ? SEARCH_FIELD_REVIEW
                                            : SEARCH_FIELD_SOURCE,
                  &source.place);
    }
}

static void add_capture(struct search_fields *fields, struct assay_bytes body)
{
    struct assay_capture capture;

    if (assay_capture_read(body, &capture, NULL) == ASSAY_OK) {
        fields->rank = SEARCH_RANK_CAPTURE;
        add(fields, SEARCH_FIELD_TITLE, capture.title);
        add(fields, SEARCH_FIELD_SPEAKER, capture.author);
        add(fields, SEARCH_FIELD_SOURCE, capture.url);
    }
}

bool search_fields_has_kind(uint64_t kind)
{
    const struct assay_kind_row *row = assay_kind_row(kind);

    return row != NULL && row->is_searched;
}

void search_fields_of(const struct assay_record *record,
                      struct search_fields *fields_out)
{
    const uint64_t kind = record->payload.kind;
    struct assay_note note;

    fields_out->rank = SEARCH_RANK_NONE;
    fields_out->count = 0;
    fields_out->lang = ASSAY_BYTES_NONE;
    if (record->body.data == NULL || !search_fields_has_kind(kind)) {
        return;
    }
    if (kind == ASSAY_KIND_CLAIM) {
        add_claim(fields_out, record->body);
    } else if (kind == ASSAY_KIND_VERDICT) {
        add_verdict(fields_out, record->body);
    } else if (kind == ASSAY_KIND_SOURCE) {
        add_source(fields_out, record->body);
    } else if (kind == ASSAY_KIND_CAPTURE) {
        add_capture(fields_out, record->body);
    } else if (assay_note_read(kind, record->body, &note, NULL) == ASSAY_OK) {
        fields_out->rank = SEARCH_RANK_NOTE;
        add(fields_out, SEARCH_FIELD_NOTE, note.text);
    }
}

bool search_fields_picture(const struct assay_record *capture,
                           struct assay_capture *about_out)
{
    return capture->body.data != NULL &&
           assay_record_about(capture, ASSAY_REL_BELONGS_TO) == NULL &&
           assay_capture_read(capture->body, about_out, NULL) == ASSAY_OK &&
           assay_ascii_has(about_out->media_type, 0, "image/") &&
           !assay_reading_has_text(about_out->media_type);
}

/* This passes by the cache of texts, which would get a copy of every page. */
enum assay_err search_fields_page(struct store_ledger *ledger,
                                  const struct assay_record *capture,
                                  struct assay_buffer *text_out)
{
    struct assay_capture about;
    struct assay_bytes bytes;

    *text_out = (struct assay_buffer){0};
    if (capture->body.data == NULL ||
        assay_capture_read(capture->body, &about, NULL) != ASSAY_OK ||
        !assay_reading_has_text(about.media_type)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_captures_read(ledger, about.sha256, &bytes);
    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOMEM ? err : ASSAY_E_NOT_FOUND;
    }
    struct assay_lines lines = {0};

    err = assay_reading_add_marked(about.media_type, bytes, &lines);
    *text_out = lines.text;
    store_captures_release(bytes);
    if (text_out->len > PAGE_TEXT_MAX) {
        text_out->len = PAGE_TEXT_MAX;
    }
    return err;
}

const char *search_field_name(enum search_field field)
{
    static const char *const names[] = {
        NULL,         "claim",     "speaker", "topic",  "quote",
        "label",      "rationale", "note",    "title",  "page",
        "appearance", "review",    "source",  "picture"};

    return names[field];
}
