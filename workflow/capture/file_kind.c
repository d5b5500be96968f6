/* SPDX-License-Identifier: Apache-2.0 */
#include "file_kind.h"

#include "archived_page.h"
#include "formats/warc/http_exchange.h"
#include "pdf_text.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/document.h"
#include "protocol/reading/reading.h"
#include "saved_thread.h"
#include "store/captures/captures.h"

/* A chat may have been printed or pasted into a document. Any other document is
 * quoted as a whole, so it gets no posts. */
static void find_chat(struct assay_bytes text, enum fmt_file_origin origin,
                      struct fmt_thread *thread)
{
    const struct fmt_thread_file file = {
        .bytes = text,
        .media_type = assay_bytes_of("text/plain; charset=utf-8"),
        .origin = origin,
        .wants_only_posts = true};

    fmt_thread_clear(thread);
    if (fmt_thread_read(&file, thread) != ASSAY_OK || !thread->is_chat) {
        fmt_thread_clear(thread);
    }
}

/* The raw text has the lines as they were printed, which a chat is known by. */
static void read_pdf(struct store_ledger *ledger,
                     const struct assay_capture *capture,
                     struct fmt_thread *thread)
{
    struct capture_pdf pdf = {0};

    if (capture_pdf_read_raw(&pdf, ledger, capture->sha256) == NULL) {
        find_chat(assay_buffer_bytes(&pdf.text), FMT_FILE_LOCAL, thread);
    }
    capture_pdf_clear(&pdf);
}

static bool is_page(struct assay_bytes media_type)
{
    return fmt_http_is_html(media_type) ||
           fmt_http_is(media_type, "multipart/related");
}

/* For a page or a mail in which no reader has found posts. */
static void read_document(struct store_ledger *ledger,
                          const struct assay_capture *capture,
                          struct fmt_thread *thread)
{
    const enum fmt_file_origin origin =
        is_page(capture->media_type) ? FMT_FILE_OF_BROWSER : FMT_FILE_LOCAL;
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    struct assay_buffer text = {0};

    if (store_captures_read(ledger, capture->sha256, &bytes) == ASSAY_OK &&
        assay_reading_text(capture->media_type, bytes, &text) == ASSAY_OK) {
        find_chat(assay_buffer_bytes(&text), origin, thread);
    }
    /* A page's text may have lost the line breaks between the messages. */
    if (thread->post_count == 1) {
        thread->post_count = 0;
    }
    assay_buffer_clear(&text);
    store_captures_release(bytes);
}

static bool is_document(struct assay_bytes media_type)
{
    return fmt_http_is_html(media_type) ||
           assay_format_of(media_type) == ASSAY_FORMAT_MIME;
}

bool capture_file_is(const struct assay_record *record,
                     struct assay_capture *capture_out)
{
    return record->payload.kind == ASSAY_KIND_CAPTURE &&
           assay_record_about(record, ASSAY_REL_POST_OF) == NULL &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) == NULL &&
           record->body.data != NULL &&
           assay_capture_read(record->body, capture_out, NULL) == ASSAY_OK;
}

bool capture_file_is_archived(const struct assay_capture *capture)
{
    return assay_ascii_contains(capture->tool, CAPTURE_FROM_ARCHIVE);
}

bool capture_file_is_picture(const struct assay_capture *capture)
{
    return assay_ascii_has(capture->media_type, 0, "image/");
}

bool capture_file_may_have_posts(const struct assay_capture *capture)
{
    return !assay_capture_is_media(capture->media_type) &&
           !capture_file_is_picture(capture);
}

enum assay_err capture_file_read(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 const struct assay_capture *warc,
                                 struct fmt_thread *thread_out)
{
    const bool is_plain_file = capture->tool.len == 0;
    enum assay_err err = ASSAY_OK;

    *thread_out = (struct fmt_thread){0};
    if (capture_pdf_is(capture->media_type)) {
        if (is_plain_file) {
            read_pdf(ledger, capture, thread_out);
        }
    } else if (capture_file_may_have_posts(capture)) {
        err = capture_posts_read(ledger, capture, warc, thread_out);
    }
    if (err == ASSAY_OK && is_plain_file && thread_out->service == NULL &&
        is_document(capture->media_type)) {
        read_document(ledger, capture, thread_out);
    }
    return err == ASSAY_E_NOMEM ? err : ASSAY_OK;
}

enum assay_err capture_file_open(struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_row *row,
                                 struct fmt_thread *thread_out)
{
    struct assay_capture capture;
    struct assay_capture warc;

    *thread_out = (struct fmt_thread){0};
    if (!capture_file_is(&row->record, &capture)) {
        return ASSAY_OK;
    }
    return capture_file_read(
        ledger, &capture, capture_thread_answers(view, row, &warc), thread_out);
}
