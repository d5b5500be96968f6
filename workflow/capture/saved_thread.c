/* SPDX-License-Identifier: Apache-2.0 */
#include "saved_thread.h"

#include "file_kind.h"
#include "formats/threads/sandboxed.h"
#include "formats/warc/http_exchange.h"
#include "pdf_text.h"
#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "store/captures/captures.h"
#include "store/refs.h"
#include "system/sandbox.h"

static bool read_capture(const struct store_row *row,
                         struct assay_capture *capture_out)
{
    return row->record.payload.kind == ASSAY_KIND_CAPTURE &&
           row->record.body.data != NULL &&
           assay_capture_read(row->record.body, capture_out, NULL) == ASSAY_OK;
}

/* Clears the PDF. */
static enum assay_err read_pdf(struct capture_pdf *pdf, struct assay_bytes url,
                               struct fmt_thread *thread_out)
{
    struct assay_buffer text = {0};

    /* Each line of the PDF's text is a paragraph. */
    for (struct assay_bytes rest = assay_buffer_bytes(&pdf->text);
         rest.len > 0;) {
        assay_buffer_add(&text, assay_ascii_line(&rest));
        assay_buffer_add(&text, assay_bytes_of("\n\n"));
    }
    const struct fmt_thread_file file = {.bytes = assay_buffer_bytes(&text),
                                         .media_type =
                                             assay_bytes_of("text/plain"),
                                         .url = url};
    enum assay_err err = ASSAY_E_MALFORMED;

    *thread_out = (struct fmt_thread){
        .problem =
            "No text can be read from this PDF. It may be a scan, locked or "
            "damaged, or the package poppler-utils is missing."};
    if (text.has_failed) {
        err = ASSAY_E_NOMEM;
    } else if (file.bytes.len > 0) {
        err = fmt_thread_read(&file, thread_out);
    } else if (pdf->failure != SYSTEM_FAILURE_NONE) {
        thread_out->problem = system_failure_message(pdf->failure);
    } else if (system_sandbox_probe() == ASSAY_E_LIBRARY) {
        thread_out->problem = NULL;
        err = ASSAY_E_LIBRARY;
    }
    assay_buffer_clear(&text);
    capture_pdf_clear(pdf);
    return err;
}

static enum fmt_file_origin origin_of(const struct assay_capture *capture)
{
    if (capture_file_is_archived(capture)) {
        return FMT_FILE_OF_BROWSER;
    }
    return capture_file_is_local(capture) ? FMT_FILE_LOCAL : FMT_FILE_FETCHED;
}

static enum assay_err read_files(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 const struct assay_capture *warc,
                                 bool wants_only_posts,
                                 struct fmt_thread *thread_out)
{
    struct fmt_thread_file file = {.media_type = capture->media_type,
                                   .url = capture->url,
                                   .origin = origin_of(capture),
                                   .wants_only_posts = wants_only_posts};
    enum assay_err err =
        store_captures_read(ledger, capture->sha256, &file.bytes);

    if (err == ASSAY_OK && warc != NULL) {
        err = assay_allow_not_found(
            store_captures_read(ledger, warc->sha256, &file.warc));
    }
    if (err == ASSAY_OK) {
        err = assay_ascii_has(file.bytes, 0, "pk\3\4")
                  ? fmt_sandboxed_thread_read(&file, thread_out)
                  : fmt_thread_read(&file, thread_out);
    }
    store_captures_release(file.bytes);
    store_captures_release(file.warc);
    return err;
}

enum assay_err capture_thread_open(struct store_ledger *ledger,
                                   struct store_view *view,
                                   const struct assay_id *id,
                                   struct fmt_thread *thread_out)
{
    struct assay_capture capture;
    struct assay_capture warc;
    struct capture_pdf pdf = {0};
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    *thread_out = (struct fmt_thread){
        .problem = "The saved copy was erased, or can't be read here."};
    if (err != ASSAY_OK) {
        return err;
    }
    if (!read_capture(&row, &capture)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (assay_capture_is_media(capture.media_type)) {
        thread_out->problem = "A recording has no text. Use its transcript.";
        return ASSAY_E_MALFORMED;
    }
    if (!capture_pdf_is(capture.media_type)) {
        return read_files(ledger, &capture,
                          capture_thread_answers(view, &row, &warc), false,
                          thread_out);
    }
    (void)capture_pdf_read(&pdf, ledger, capture.sha256);
    err = read_pdf(&pdf, capture.url, thread_out);
    memcpy(thread_out->sha256, capture.sha256, sizeof(capture.sha256));
    return err;
}

enum assay_err capture_posts_read(struct store_ledger *ledger,
                                  const struct assay_capture *capture,
                                  const struct assay_capture *warc,
                                  struct fmt_thread *thread_out)
{
    *thread_out = (struct fmt_thread){0};
    return read_files(ledger, capture, warc, true, thread_out);
}

enum assay_err capture_thread_of_pdf(const struct fmt_thread_file *file,
                                     struct fmt_thread *thread_out)
{
    struct capture_pdf pdf = {0};

    capture_pdf_read_unsaved(&pdf, file->bytes);
    const enum assay_err err = read_pdf(&pdf, file->url, thread_out);

    assay_hash(file->bytes, thread_out->sha256);
    return err;
}

const struct assay_capture *capture_thread_answers(struct store_view *view,
                                                   const struct store_row *page,
                                                   struct assay_capture *part)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, &page->record.id, ASSAY_KIND_CAPTURE, &lsn,
                           &row) == ASSAY_OK) {
        if (row.log_lsn == page->log_lsn &&
            assay_record_names(&row.record, ASSAY_REL_BELONGS_TO,
                               &page->record.id) &&
            read_capture(&row, part) &&
            fmt_http_is(part->media_type, "application/warc")) {
            return part;
        }
    }
    return NULL;
}
