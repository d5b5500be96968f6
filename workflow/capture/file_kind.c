/* SPDX-License-Identifier: Apache-2.0 */
#include "file_kind.h"

#include "formats/image/container.h"
#include "formats/threads/sandboxed.h"
#include "formats/threads/unread.h"
#include "formats/warc/http_exchange.h"
#include "pdf_text.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/document.h"
#include "protocol/reading/headers.h"
#include "protocol/reading/mime.h"
#include "protocol/reading/reading.h"
#include "saved_thread.h"
#include "store/captures/captures.h"
#include "system/library.h"

#include <stdio.h>

static bool has_attachments(const struct assay_capture *capture,
                            struct assay_bytes bytes)
{
    return assay_format_of(capture->media_type) == ASSAY_FORMAT_MIME &&
           fmt_http_is(assay_header_field(assay_entity_split(bytes).header,
                                          "content-type"),
                       "multipart/mixed");
}

/* The functions from here on return why a file is unread, or NULL. */
static const char *cause_of(enum assay_err err)
{
    if (err == ASSAY_E_LIMIT) {
        return "it is too large to read";
    }
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED) {
        return "it is cut off, damaged or locked";
    }
    if (err == ASSAY_E_NOT_FOUND) {
        return "it is not on this node";
    }
    return err == ASSAY_OK ? NULL : system_library_phrase(err);
}

static const char *find_doubt_in_zip(struct assay_bytes zip)
{
    bool has_closed = false;
    const enum assay_err err = fmt_sandboxed_zip_look(zip, &has_closed);

    return has_closed ? "it holds files that Assay does not open"
                      : cause_of(err);
}

/* posts_err is how reading its posts has ended. */
static const char *find_doubt(struct store_ledger *ledger,
                              const struct assay_capture *capture,
                              enum assay_err posts_err)
{
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    const enum assay_err err =
        store_captures_read(ledger, capture->sha256, &bytes);
    const bool is_zip = assay_ascii_has(bytes, 0, "pk\3\4");
    const char *cause = NULL;

    if (err != ASSAY_OK) {
        return cause_of(err);
    }
    if (fmt_is_packed(bytes)) {
        cause = "it is an archive that Assay does not open";
    } else if (is_zip && posts_err == ASSAY_OK) {
        /* The first reader that finds posts is the only one for the rest. */
        cause = "only some of the files in it were read";
    } else if (is_zip && posts_err == ASSAY_E_NOT_FOUND) {
        cause = find_doubt_in_zip(bytes); /* No chat was found. */
    } else if (has_attachments(capture, bytes)) {
        cause = "it is a mail with attachments, which Assay does not open";
    } else if (fmt_is_unread_chat(bytes)) {
        cause = "its messages are in a form that Assay does not read";
    } else {
        cause = cause_of(posts_err);
    }
    store_captures_release(bytes);
    return cause;
}

/* A chat may have been printed or pasted into a document. Any other document is
 * quoted as a whole, so it gets no posts. */
static const char *find_chat(struct assay_bytes text,
                             enum fmt_file_origin origin,
                             struct fmt_thread *thread)
{
    const struct fmt_thread_file file = {
        .bytes = text,
        .media_type = assay_bytes_of("text/plain; charset=utf-8"),
        .origin = origin,
        .wants_only_posts = true};

    fmt_thread_clear(thread);
    const enum assay_err err = fmt_thread_read(&file, thread);

    if (!thread->is_chat) {
        fmt_thread_clear(thread);
    }
    return cause_of(err);
}

/* The raw text has the lines as they were printed, which a chat is known by. */
static const char *read_pdf(struct store_ledger *ledger,
                            const struct assay_capture *capture,
                            struct fmt_thread *thread)
{
    struct capture_pdf pdf = {0};
    const char *cause = capture_pdf_read_raw(&pdf, ledger, capture->sha256);

    if (cause == NULL) {
        cause =
            find_chat(assay_buffer_bytes(&pdf.text), FMT_FILE_LOCAL, thread);
    } else if (strcmp(cause, CAPTURE_PDF_NO_TEXT) == 0) {
        cause = NULL;
    }
    capture_pdf_clear(&pdf);
    return cause;
}

static bool is_page(struct assay_bytes media_type)
{
    return fmt_http_is_html(media_type) ||
           fmt_http_is(media_type, "multipart/related");
}

/* For a page or a mail in which no reader has found posts. */
static const char *read_document(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 struct fmt_thread *thread)
{
    const enum fmt_file_origin origin =
        is_page(capture->media_type) ? FMT_FILE_OF_BROWSER : FMT_FILE_LOCAL;
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    struct assay_buffer text = {0};
    enum assay_err err = store_captures_read(ledger, capture->sha256, &bytes);

    if (err == ASSAY_OK) {
        err = assay_reading_text(capture->media_type, bytes, &text);
    }
    const char *cause =
        err == ASSAY_OK ? find_chat(assay_buffer_bytes(&text), origin, thread)
                        : cause_of(err);

    /* A page's text may have lost its line breaks. */
    if (cause == NULL && thread->post_count == 1) {
        fmt_thread_clear(thread);
        cause = "it seems to hold a chat whose messages can't be told apart";
    }
    assay_buffer_clear(&text);
    store_captures_release(bytes);
    return cause;
}

static bool is_document(struct assay_bytes media_type)
{
    return fmt_http_is_html(media_type) ||
           assay_format_of(media_type) == ASSAY_FORMAT_MIME;
}

static enum capture_file_kind kind_of(const struct assay_capture *capture,
                                      const struct capture_file *file,
                                      const struct fmt_thread *thread)
{
    if (thread->is_chat) {
        return CAPTURE_CHAT;
    }
    if (file->cause[0] != '\0') {
        return CAPTURE_UNREAD;
    }
    return file->is_local && is_page(capture->media_type) ? CAPTURE_SAVED_PAGE
                                                          : CAPTURE_ORDINARY;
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

bool capture_file_may_be_chat(struct assay_bytes media_type)
{
    return !assay_capture_is_media(media_type) &&
           !assay_ascii_has(media_type, 0, "image/");
}

enum assay_err capture_file_read(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 const struct assay_capture *warc,
                                 struct capture_file *file_out,
                                 struct fmt_thread *thread_out)
{
    const bool is_pdf = capture_pdf_is(capture->media_type);
    const char *cause = NULL;
    enum assay_err err = ASSAY_OK;

    *file_out = (struct capture_file){.is_local = capture->tool.len == 0};
    *thread_out = (struct fmt_thread){0};
    if (!capture_file_may_be_chat(capture->media_type)) {
        return ASSAY_OK;
    }
    if (!is_pdf) {
        err = capture_posts_read(ledger, capture, warc, thread_out);
    }
    if (thread_out->failure != SYSTEM_FAILURE_NONE) {
        cause = system_failure_phrase(thread_out->failure);
    } else if (file_out->is_local && is_pdf) {
        cause = read_pdf(ledger, capture, thread_out);
    } else if (file_out->is_local) {
        cause = find_doubt(ledger, capture,
                           thread_out->is_cut ? ASSAY_E_TRUNCATED : err);
    }
    if (file_out->is_local && cause == NULL && thread_out->service == NULL &&
        is_document(capture->media_type)) {
        cause = read_document(ledger, capture, thread_out);
    }
    if (cause != NULL) {
        (void)snprintf(file_out->cause, sizeof(file_out->cause), "%s", cause);
    }
    file_out->kind = kind_of(capture, file_out, thread_out);
    return err == ASSAY_E_NOMEM ? err : ASSAY_OK;
}

enum assay_err capture_file_open(struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_row *row,
                                 struct capture_file *file_out,
                                 struct fmt_thread *thread_out)
{
    struct assay_capture capture;
    struct assay_capture warc;

    *file_out = (struct capture_file){.kind = CAPTURE_ORDINARY};
    *thread_out = (struct fmt_thread){0};
    if (!capture_file_is(&row->record, &capture)) {
        return ASSAY_OK;
    }
    return capture_file_read(ledger, &capture,
                             capture_thread_answers(view, row, &warc), file_out,
                             thread_out);
}

bool capture_file_has_owner(struct store_ledger *ledger,
                            const struct assay_capture *capture)
{
    struct assay_bytes picture = ASSAY_BYTES_NONE;

    if (!assay_ascii_has(capture->media_type, 0, "image/") ||
        store_captures_read(ledger, capture->sha256, &picture) != ASSAY_OK) {
        return false;
    }
    const bool has_owner = fmt_container_has_owner(picture);

    store_captures_release(picture);
    return has_owner;
}
