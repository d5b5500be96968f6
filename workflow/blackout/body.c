/* SPDX-License-Identifier: Apache-2.0 */
#include "body.h"

#include "protocol/kind_row.h"

#include <sodium.h>

struct walk {
    blackout_text_fn visit;
    void *context;
};

static void visit_text(const struct walk *walk, struct assay_bytes *text,
                       enum fmt_option_form form)
{
    if (text->len > 0 && form != FMT_TEXT_DATE && form != FMT_TEXT_LANG) {
        walk->visit(walk->context, text, form);
    }
}

static void visit_fields(const struct walk *walk,
                         const struct fmt_body_field *field, void *body)
{
    for (; field->name != NULL; field++) {
        void *member = (char *)body + field->member.offset;

        if (field->type == FMT_BODY_TEXT) {
            visit_text(walk, member, field->form);
        } else if (field->type == FMT_BODY_TEXTS) {
            struct assay_text_list *list = member;

            for (size_t i = 0; i < list->count; i++) {
                visit_text(walk, &list->items[i], field->form);
            }
        }
    }
}

bool blackout_body_read(const struct assay_record *record,
                        struct blackout_body *body_out)
{
    const struct assay_kind_row *row = assay_kind_row(record->payload.kind);
    const struct assay_bytes bytes = record->body;

    body_out->kind = record->payload.kind;
    if (row == NULL || bytes.data == NULL) {
        return false;
    }
    switch (body_out->kind) {
    case ASSAY_KIND_CAPTURE:
        return assay_capture_read(bytes, &body_out->capture, NULL) == ASSAY_OK;
    case ASSAY_KIND_CLAIM:
        return assay_claim_read(bytes, &body_out->claim, NULL) == ASSAY_OK;
    case ASSAY_KIND_SOURCE:
        return assay_source_read(bytes, &body_out->source, NULL) == ASSAY_OK;
    case ASSAY_KIND_VERDICT:
        return assay_verdict_read(bytes, &body_out->verdict, NULL) == ASSAY_OK;
    case ASSAY_KIND_PAGE_NOTICE:
        return assay_page_notice_of(record, &body_out->page_notice);
    default:
        return row->body == ASSAY_BODY_NOTE &&
               assay_note_read(body_out->kind, bytes, &body_out->note, NULL) ==
                   ASSAY_OK;
    }
}

void blackout_body_write(const struct blackout_body *body,
                         struct assay_cbor_writer *writer)
{
    uint8_t salt[ASSAY_SALT_SIZE];

    randombytes_buf(salt, sizeof(salt));
    switch (body->kind) {
    case ASSAY_KIND_CAPTURE:
        assay_capture_write(&body->capture, salt, writer);
        break;
    case ASSAY_KIND_CLAIM:
        assay_claim_write(&body->claim, salt, writer);
        break;
    case ASSAY_KIND_SOURCE:
        assay_source_write(&body->source, salt, writer);
        break;
    case ASSAY_KIND_VERDICT:
        assay_verdict_write(&body->verdict, salt, writer);
        break;
    case ASSAY_KIND_PAGE_NOTICE:
        assay_page_notice_write(&body->page_notice, salt, writer);
        break;
    default:
        assay_note_write(&body->note, salt, writer);
    }
}

struct assay_place *blackout_body_place(struct blackout_body *body,
                                        size_t index)
{
    if (body->kind == ASSAY_KIND_CLAIM && index < body->claim.place_count) {
        return &body->claim.places[index];
    }
    return body->kind == ASSAY_KIND_SOURCE && index == 0 ? &body->source.place
                                                         : NULL;
}

void blackout_body_each(struct blackout_body *body, blackout_text_fn visit,
                        void *context)
{
    const struct walk walk = {visit, context};
    struct assay_place *place = NULL;

    switch (body->kind) {
    case ASSAY_KIND_CAPTURE:
        visit_text(&walk, &body->capture.url, FMT_TEXT_URL);
        visit_text(&walk, &body->capture.title, FMT_TEXT_TITLE);
        visit_text(&walk, &body->capture.author, FMT_TEXT_NAME);
        visit_text(&walk, &body->capture.origin.served_by, FMT_TEXT_NAME);
        break;
    case ASSAY_KIND_CLAIM:
        visit_fields(&walk, fmt_claim_fields, &body->claim);
        break;
    case ASSAY_KIND_SOURCE:
        visit_fields(&walk, fmt_source_fields, &body->source);
        break;
    case ASSAY_KIND_VERDICT:
        visit_fields(&walk, fmt_verdict_fields, &body->verdict);
        break;
    case ASSAY_KIND_PAGE_NOTICE:
        visit_text(&walk, &body->page_notice.reason, FMT_TEXT_LONG);
        visit_text(&walk, &body->page_notice.url, FMT_TEXT_URL);
        visit_text(&walk, &body->page_notice.new_url, FMT_TEXT_URL);
        visit_text(&walk, &body->page_notice.archive, FMT_TEXT_URL);
        break;
    default:
        visit_text(&walk, &body->note.text, FMT_TEXT_LONG);
    }
    for (size_t i = 0; (place = blackout_body_place(body, i)) != NULL; i++) {
        visit_fields(&walk, fmt_place_fields, place);
    }
}
