/* SPDX-License-Identifier: Apache-2.0 */
#include "page_notice.h"

#include "fields.h"

enum {
    KEY_REASON = 1,
    KEY_URL,
    KEY_EVENT,
    KEY_NEW_URL,
    KEY_ARCHIVE,
    KEY_CAPTURE
};

#define EVENT_RULE "a page notice must have an event from 1 to 4"

static void read_field(struct assay_cbor_reader *reader, uint64_t key,
                       struct assay_page_notice *notice)
{
    switch (key) {
    case KEY_REASON:
        notice->reason = assay_field_text(reader, ASSAY_TEXT_MAX);
        break;
    case KEY_URL:
        notice->url = assay_field_url(reader);
        break;
    case KEY_EVENT:
        notice->event = (enum assay_page_event)assay_field_number(
            reader, ASSAY_PAGE_MOVED, EVENT_RULE);
        break;
    case KEY_NEW_URL:
        notice->new_url = assay_field_url(reader);
        break;
    case KEY_ARCHIVE:
        notice->archive = assay_field_url(reader);
        break;
    case KEY_CAPTURE:
        assay_cbor_read_fixed(reader, notice->capture.hash, ASSAY_ID_SIZE);
        notice->has_capture = true;
        break;
    default:
        (void)assay_cbor_skip(reader);
    }
}

enum assay_err assay_page_notice_read(struct assay_bytes body,
                                      struct assay_page_notice *out,
                                      struct assay_fault *fault_out)
{
    struct assay_page_notice notice = {};
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        read_field(&reader, key, &notice);
    }
    assay_field_require(&reader, notice.reason.len > 0 && notice.url.len > 0,
                        "a page notice must have a reason and a url");
    assay_field_require(&reader, notice.event != 0, EVENT_RULE);
    /* RECORDS 6.5: "A page notice MUST have a new-url if its page has moved,
     * and only then." */
    assay_field_require(
        &reader, (notice.event == ASSAY_PAGE_MOVED) == (notice.new_url.len > 0),
        "a page has a new address if it has moved, and only then");
    const enum assay_err err = assay_cbor_reader_finish(&reader, fault_out);

    if (err == ASSAY_OK) {
        *out = notice;
    }
    return err;
}

bool assay_page_notice_of(const struct assay_record *record,
                          struct assay_page_notice *out)
{
    return record->payload.kind == ASSAY_KIND_PAGE_NOTICE &&
           record->body.data != nullptr &&
           assay_page_notice_read(record->body, out, nullptr) == ASSAY_OK;
}

void assay_page_notice_write(const struct assay_page_notice *notice,
                             const uint8_t salt[ASSAY_SALT_SIZE],
                             struct assay_cbor_writer *writer)
{
    assay_field_write_begin(
        writer,
        assay_field_given(notice->reason) + assay_field_given(notice->url) + 1 +
            assay_field_given(notice->new_url) +
            assay_field_given(notice->archive) + notice->has_capture,
        salt);
    assay_field_write_text(writer, KEY_REASON, notice->reason);
    assay_field_write_text(writer, KEY_URL, notice->url);
    assay_cbor_write_uint(writer, KEY_EVENT);
    assay_cbor_write_uint(writer, (uint64_t)notice->event);
    assay_field_write_text(writer, KEY_NEW_URL, notice->new_url);
    assay_field_write_text(writer, KEY_ARCHIVE, notice->archive);
    if (notice->has_capture) {
        assay_cbor_write_uint(writer, KEY_CAPTURE);
        assay_cbor_write_bytes(
            writer, (struct assay_bytes){notice->capture.hash, ASSAY_ID_SIZE});
    }
}

const char *assay_page_event_name(enum assay_page_event event)
{
    static const char *const names[] = {nullptr, "retracted", "corrected",
                                        "gone", "moved"};

    return event <= ASSAY_PAGE_MOVED ? names[event] : nullptr;
}
