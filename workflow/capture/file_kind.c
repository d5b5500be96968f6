/* SPDX-License-Identifier: Apache-2.0 */
#include "file_kind.h"

#include "formats/container/unzip.h"
#include "formats/warc/http_exchange.h"
#include "pdf_text.h"
#include "protocol/reading/ascii.h"
#include "saved_thread.h"
#include "store/captures/captures.h"
#include "system/library.h"

#include <stdio.h>

/* What a ZIP file may unpack to. A large workbook has a few hundred MiB. */
#define UNPACKED_MAX ((uint64_t)1 << 30)

#define MARK(offset, bytes)                                                    \
    {                                                                          \
        offset,                                                                \
        {                                                                      \
            (const uint8_t *)(bytes), sizeof(bytes) - 1                        \
        }                                                                      \
    }

/* gzip, bzip2, xz, Zstandard, 7-Zip, RAR and tar: no reader looks inside. */
static const struct {
    size_t offset;
    struct assay_bytes bytes;
} packed_marks[] = {MARK(0, "\037\213\010"), MARK(4, "1AY&SY"),
                    MARK(0, "\3757zXZ"),     MARK(0, "(\265/\375"),
                    MARK(0, "7z\274\257"),   MARK(0, "Rar!\032\007"),
                    MARK(257, "ustar\0"),    MARK(257, "ustar  \0")};

static bool is_packed(struct assay_bytes bytes)
{
    for (size_t i = 0; i < sizeof(packed_marks) / sizeof(packed_marks[0]);
         i++) {
        const size_t at = packed_marks[i].offset;
        const struct assay_bytes mark = packed_marks[i].bytes;

        if (bytes.len >= at + mark.len &&
            memcmp(bytes.data + at, mark.data, mark.len) == 0) {
            return true;
        }
    }
    return false;
}

static enum assay_err read_at(void *context, uint64_t offset, uint8_t *out,
                              size_t len)
{
    const struct assay_bytes *zip = context;

    memcpy(out, zip->data + offset, len);
    return ASSAY_OK;
}

static enum assay_err count_piece(void *context, struct assay_bytes piece)
{
    uint64_t *size = context;

    *size += piece.len;
    return *size > UNPACKED_MAX ? ASSAY_E_LIMIT : ASSAY_OK;
}

/* The readers of chats open only members with a likely name. */
static enum assay_err unpack_all(struct assay_bytes zip)
{
    const struct fmt_unzip_source source = {zip.len, &zip, read_at};
    struct fmt_unzip *opened = NULL;
    uint64_t size = 0;
    enum assay_err err = fmt_unzip_open(&source, &opened);

    for (size_t i = 0; err == ASSAY_OK && fmt_unzip_name(opened, i) != NULL;
         i++) {
        err = fmt_unzip_read(opened, i, count_piece, &size);
    }
    fmt_unzip_close(opened);
    return err;
}

/* This and the next two return why a file is unread, or NULL. */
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
    if (is_packed(bytes)) {
        cause = "it is an archive that Assay does not open";
    } else if (is_zip && posts_err == ASSAY_OK) {
        /* The first reader that finds posts is the only one for the rest. */
        cause = "only some of the files in it were read";
    } else if (is_zip && posts_err == ASSAY_E_NOT_FOUND) {
        cause = cause_of(unpack_all(bytes)); /* It has no chat. */
    } else {
        cause = cause_of(posts_err);
    }
    store_captures_release(bytes);
    return cause;
}

/* The raw text has the lines as they were printed, which a chat is known by. */
static const char *read_pdf(struct store_ledger *ledger,
                            const struct assay_capture *capture,
                            struct fmt_thread *thread)
{
    struct capture_pdf pdf = {0};
    const char *cause = capture_pdf_read_raw(&pdf, ledger, capture->sha256);

    if (cause == NULL) {
        const struct fmt_thread_file text = {
            .bytes = assay_buffer_bytes(&pdf.text),
            .media_type = assay_bytes_of("text/plain; charset=utf-8"),
            .wants_only_posts = true};

        cause = cause_of(fmt_thread_read(&text, thread));
    } else if (strcmp(cause, CAPTURE_PDF_NO_TEXT) == 0) {
        cause = NULL;
    }
    /* Any other PDF is quoted by its pages. */
    if (!thread->is_chat) {
        fmt_thread_clear(thread);
    }
    capture_pdf_clear(&pdf);
    return cause;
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
    return file->is_local &&
                   (fmt_http_is_html(capture->media_type) ||
                    fmt_http_is(capture->media_type, "multipart/related"))
               ? CAPTURE_SAVED_PAGE
               : CAPTURE_ORDINARY;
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
    if (file_out->is_local && is_pdf) {
        cause = read_pdf(ledger, capture, thread_out);
    } else if (file_out->is_local) {
        cause = find_doubt(ledger, capture,
                           thread_out->is_cut ? ASSAY_E_TRUNCATED : err);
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
    const struct assay_record *record = &row->record;
    struct assay_capture capture;
    struct assay_capture warc;

    *file_out = (struct capture_file){.kind = CAPTURE_ORDINARY};
    *thread_out = (struct fmt_thread){0};
    if (record->payload.kind != ASSAY_KIND_CAPTURE ||
        record->body.data == NULL ||
        assay_capture_read(record->body, &capture, NULL) != ASSAY_OK ||
        assay_record_about(record, ASSAY_REL_POST_OF) != NULL ||
        assay_record_about(record, ASSAY_REL_EDITED_FROM) != NULL) {
        return ASSAY_OK;
    }
    return capture_file_read(ledger, &capture,
                             capture_thread_answers(view, row, &warc), file_out,
                             thread_out);
}
