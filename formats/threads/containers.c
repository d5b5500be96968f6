/* SPDX-License-Identifier: Apache-2.0 */
/* Threads inside other files: ZIP, MHTML and WARC. */
#include "services.h"

#include "../container/unzip.h"
#include "../warc/content_coding.h"
#include "../warc/warc_read.h"
#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "protocol/reading/mime_encodings.h"
#include "system/library.h"

static enum assay_err put(void *context, struct assay_bytes piece)
{
    return fmt_buffer_add(context, piece, ASSAY_CAPTURE_MAX);
}

static enum assay_err read_at(void *context, uint64_t offset, uint8_t *out,
                              size_t len)
{
    const struct assay_bytes *zip = context;

    memcpy(out, zip->data + offset, len);
    return ASSAY_OK;
}

static bool may_be_chat(const char *path)
{
    static const char *const endings[] = {"txt",  "log",  "csv", "md",
                                          "json", "html", "htm", NULL};
    const char *slash = strrchr(path, '/');
    const struct assay_bytes name =
        assay_bytes_of(slash != NULL ? slash + 1 : path);
    const char *dot = strrchr(path, '.');
    bool has_ending = false;

    for (size_t i = 0; dot != NULL && endings[i] != NULL; i++) {
        has_ending |= assay_ascii_is(assay_bytes_of(dot + 1), endings[i]);
    }
    return name.len > 4 && name.data[0] != '.' &&
           (has_ending || assay_ascii_has(name, 0, "message"));
}

void fmt_thread_read_zip(struct fmt_collector *collector,
                         struct assay_bytes zip)
{
    const struct fmt_unzip_source source = {zip.len, &zip, read_at};
    struct assay_buffer all = {0}; /* So the limit is for all members. */
    struct fmt_unzip *opened = NULL;
    enum assay_err err = fmt_unzip_open(&source, &opened);

    collector->is_in_zip = true;
    for (size_t i = 0; err == ASSAY_OK && fmt_unzip_name(opened, i) != NULL;
         i++) {
        const size_t begin = all.len;

        if (may_be_chat(fmt_unzip_name(opened, i))) {
            err = fmt_unzip_read(opened, i, put, &all);
        }
        if (err == ASSAY_OK && all.len > begin) {
            fmt_thread_read_document(
                collector, assay_bytes_of(""),
                assay_ascii_slice(assay_buffer_bytes(&all), begin, all.len));
        }
    }
    /* An export that can't be read is private all the same. */
    if (err != ASSAY_OK && (assay_ascii_contains(zip, "_chat.txt") ||
                            assay_ascii_contains(zip, "whatsapp"))) {
        collector->thread.service = fmt_whatsapp.name;
        collector->thread.is_chat = true;
    }
    if (err != ASSAY_OK) {
        fmt_collector_problem(
            collector,
            err == ASSAY_E_LIBRARY
                ? fmt_collector_format(
                      collector,
                      "The ZIP file can't be read: %s. Or unpack the file.",
                      system_library_phrase(err))
                : "The ZIP file is cut off, damaged or locked. Export the chat "
                  "again.");
    } else if (collector->count == 0) {
        fmt_collector_problem(
            collector,
            "The file is a ZIP archive, such as a Word document, and has no "
            "export of a chat. Save its text as a plain file or a PDF.");
        err = ASSAY_E_NOT_FOUND;
    }
    fmt_collector_fail(collector, err);
    fmt_unzip_close(opened);
    assay_buffer_clear(&all);
}

/* Browsers put the page first. */
void fmt_thread_unpack_mhtml(struct assay_bytes mhtml,
                             struct assay_buffer *header,
                             struct assay_buffer *page)
{
    const struct assay_entity whole = assay_entity_split(mhtml);
    const struct assay_bytes boundary = assay_header_parameter(
        assay_header_field(whole.header, "content-type"), "boundary");
    struct assay_bytes rest = whole.body;
    struct assay_buffer part = {0};

    for (size_t marks = 0; rest.len > 0 && marks < 2;) {
        const struct assay_bytes line = assay_ascii_line(&rest);

        if (assay_ascii_has(line, 0, "--") &&
            assay_bytes_equal(assay_ascii_slice(line, 2, 2 + boundary.len),
                              boundary)) {
            marks++;
        } else if (marks == 1) {
            assay_buffer_add(&part, line);
            assay_buffer_add_byte(&part, '\n');
        }
    }
    const struct assay_entity first =
        assay_entity_split(assay_buffer_bytes(&part));

    assay_buffer_add(header, first.header);
    assay_mime_decode_body(
        assay_header_field(first.header, "content-transfer-encoding"),
        first.body, page);
    assay_buffer_clear_for(&part, page);
}

void fmt_thread_read_mhtml(struct fmt_collector *collector,
                           struct assay_bytes mhtml)
{
    struct assay_buffer header = {0};
    struct assay_buffer page = {0};

    fmt_thread_unpack_mhtml(mhtml, &header, &page);
    const struct assay_bytes fields = assay_buffer_bytes(&header);

    collector->url = fmt_value_or(
        collector->url,
        fmt_collector_copy(collector,
                           assay_header_field(fields, "content-location")));
    fmt_thread_read_document(collector,
                             assay_header_field(fields, "content-type"),
                             assay_buffer_bytes(&page));
    assay_buffer_clear_for(&header, &page);
    fmt_collector_fail(collector, assay_buffer_err(&page));
    assay_buffer_clear(&page);
}

enum assay_err fmt_thread_unpack(const struct fmt_exchange *exchange,
                                 struct assay_buffer *body,
                                 struct fmt_thread_file *file_out)
{
    const size_t begin = body->len;
    const enum assay_err err =
        fmt_unpack(exchange, ASSAY_CAPTURE_MAX, put, body);

    *file_out = (struct fmt_thread_file){
        .bytes = assay_ascii_slice(assay_buffer_bytes(body), begin, body->len),
        .media_type =
            fmt_http_field(assay_buffer_bytes(&exchange->head), "content-type"),
        .url = assay_buffer_bytes(&exchange->url)};
    return err;
}

static enum assay_err read_answer(struct fmt_collector *collector,
                                  const struct fmt_warc_record *record,
                                  struct assay_buffer *bodies)
{
    struct fmt_exchange exchange = {0};
    struct fmt_thread_file file;
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_buffer_add(&exchange.url, record->url);
    assay_buffer_add(&exchange.head, record->head);
    assay_buffer_add(&exchange.body, record->body);
    enum assay_err err = fmt_thread_unpack(&exchange, bodies, &file);

    if (exchange.url.has_failed || exchange.head.has_failed ||
        exchange.body.has_failed) {
        err = ASSAY_E_NOMEM;
    }
    /* The page itself has been read. */
    assay_hash(file.bytes, hash);
    if (err == ASSAY_OK &&
        memcmp(hash, collector->thread.sha256, sizeof(hash)) != 0) {
        fmt_thread_add(collector, &file);
    }
    fmt_exchange_clear(&exchange);
    return err;
}

/* For the plain WARC files that are written beside a page. */
static bool take_response(struct assay_bytes *warc,
                          struct fmt_warc_record *record_out)
{
    while (warc->len > 0) {
        const struct assay_bytes fields = {warc->data,
                                           fmt_http_head_len(*warc)};
        uint64_t len = 0;

        if (!fmt_http_number(fmt_http_field(fields, "content-length"), &len) ||
            len > warc->len - fields.len) {
            return false;
        }
        const size_t end = fields.len + (size_t)len;

        fmt_warc_split(assay_ascii_slice(*warc, 0, end), record_out);
        *warc = assay_ascii_slice(*warc, assay_ascii_skip_space(*warc, end),
                                  warc->len);
        if (assay_ascii_is(record_out->type, "response")) {
            return true;
        }
    }
    return false;
}

struct assay_bytes fmt_thread_first_address(struct assay_bytes warc)
{
    struct fmt_warc_record record;

    return take_response(&warc, &record) ? record.url : ASSAY_BYTES_NONE;
}

void fmt_thread_read_warc(struct fmt_collector *collector,
                          struct assay_bytes warc)
{
    struct assay_buffer bodies = {0};
    struct fmt_warc_record record;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && take_response(&warc, &record)) {
        if (fmt_http_is_whole(fmt_http_status(record.head))) {
            err = read_answer(collector, &record, &bodies);
        }
    }
    if (err == ASSAY_E_NOMEM || err == ASSAY_E_LIBRARY) {
        fmt_collector_fail(collector, err);
    }
    assay_buffer_clear(&bodies);
}
