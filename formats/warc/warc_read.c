/* SPDX-License-Identifier: Apache-2.0 */
#include "warc_read.h"

#include "digest.h"
#include "http_exchange.h"
#include "warc_gzip.h"

#include "protocol/reading/ascii.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define MARK "WARC/1."
#define RECORD_END "\r\n\r\n"

struct walk {
    struct fmt_reader *reader;
    struct fmt_window *file;
    fmt_warc_visit_fn visit;
    void *context;
    uint64_t pos;
    uint64_t count;            /* Records so far. */
    uint64_t claimed_end;      /* How far damaged records claim to reach. */
    struct assay_buffer large; /* A record that the window can't hold. */
    struct assay_buffer payload;
};

static struct assay_bytes url_of(struct assay_bytes fields)
{
    struct assay_bytes url = fmt_http_field(fields, "warc-target-uri");

    /* wget follows the grammar of WARC 1.0, which has angle brackets. */
    if (url.len >= 2 && url.data[0] == '<' && url.data[url.len - 1] == '>') {
        return assay_ascii_slice(url, 1, url.len - 1);
    }
    return url;
}

static struct assay_bytes fields_at(struct walk *walk, uint64_t pos)
{
    struct assay_bytes fields =
        fmt_window_at(walk->file, pos, FMT_HTTP_HEAD_MAX);

    fields.len = fmt_http_head_len(fields);
    return fields;
}

static bool has_at(struct walk *walk, uint64_t pos, const char *mark)
{
    return assay_bytes_equal(fmt_window_at(walk->file, pos, strlen(mark)),
                             assay_bytes_of(mark));
}

static enum assay_err name_record(struct walk *walk, uint64_t pos,
                                  const char *why)
{
    struct assay_bytes url = url_of(fields_at(walk, pos));
    char part[32];

    if (walk->file->err != ASSAY_OK) {
        return walk->file->err;
    }
    (void)snprintf(part, sizeof(part), "record %" PRIu64, walk->count);
    return fmt_reader_damage(walk->reader, part, url, why);
}

static enum assay_err check_digests(struct walk *walk, struct assay_bytes block,
                                    struct fmt_warc_record *record)
{
    struct fmt_digest digest;

    /* Writers give a revisit the digests of the record that it stands for. */
    if (assay_ascii_is(record->type, "revisit")) {
        return ASSAY_OK;
    }
    if (fmt_digest_read(fmt_http_field(record->fields, "warc-block-digest"),
                        &digest)) {
        record->is_checked = true;
        if (!fmt_digest_matches(&digest, block)) {
            record->damage = "it does not match its block digest";
            return ASSAY_OK;
        }
    }
    if (!fmt_digest_read(fmt_http_field(record->fields, "warc-payload-digest"),
                         &digest)) {
        return ASSAY_OK;
    }
    record->is_checked = true;
    /* Some writers hash a body with its chunks, and others without. */
    if (fmt_digest_matches(&digest, record->body)) {
        return ASSAY_OK;
    }
    walk->payload.len = 0;
    enum assay_err err = fmt_warc_payload(record, &walk->payload);
    if (err != ASSAY_OK ||
        !fmt_digest_matches(&digest, assay_buffer_bytes(&walk->payload))) {
        record->damage = "it does not match its payload digest";
    }
    return err == ASSAY_E_NOMEM ? err : ASSAY_OK;
}

/* Checks and visits a record whose length is right. */
static enum assay_err take_record(struct walk *walk, uint64_t pos, size_t len)
{
    struct fmt_warc_record record = {
        .span = fmt_span_part(walk->file->span, pos, len),
        .may_be_nested = pos < walk->claimed_end,
    };
    struct assay_bytes bytes;
    enum assay_err err;

    if (len <= FMT_WINDOW_WANT_MAX) {
        bytes = fmt_window_at(walk->file, pos, len);
        err = walk->file->err;
    } else {
        err = fmt_span_load(record.span, &walk->large);
        bytes = assay_buffer_bytes(&walk->large);
    }
    if (err == ASSAY_OK) {
        fmt_warc_split(bytes, &record);
        err = check_digests(
            walk, assay_ascii_slice(bytes, record.fields.len, len), &record);
    }
    if (err == ASSAY_OK && record.damage == NULL) {
        err = walk->visit(walk->context, &record);
    }
    return err == ASSAY_OK && record.damage != NULL
               ? name_record(walk, pos, record.damage)
               : err;
}

/* Names the record at pos, whose end is unknown, and looks for the next. */
static enum assay_err lose_record(struct walk *walk, uint64_t claimed_end,
                                  const char *why)
{
    enum assay_err err = name_record(walk, walk->pos, why);

    if (claimed_end > walk->claimed_end) {
        walk->claimed_end = claimed_end;
    }
    walk->pos = fmt_window_find(walk->file, walk->pos + 1, MARK);
    return err;
}

static enum assay_err next_record(struct walk *walk)
{
    uint64_t start = walk->pos;
    uint64_t size = walk->file->span.len;
    uint64_t block_len = 0;
    bool has_mark = has_at(walk, start, MARK);
    struct assay_bytes fields = fields_at(walk, start);

    walk->count++;
    if (!has_mark || !fmt_http_number(fmt_http_field(fields, "content-length"),
                                      &block_len)) {
        return lose_record(walk, size, "its header is damaged");
    }
    uint64_t end = start + fields.len + block_len;
    if (end > size) {
        return lose_record(walk, end, "it is cut off, or its length is wrong");
    }
    if (!has_at(walk, end, RECORD_END)) {
        return lose_record(walk, end, "its length is wrong");
    }
    walk->pos = end + strlen(RECORD_END);
    if (block_len > FMT_WARC_BLOCK_MAX) {
        return name_record(walk, start, "it is larger than 56 MiB");
    }
    return take_record(walk, start, (size_t)(end - start));
}

static enum assay_err walk_records(struct walk *walk)
{
    struct fmt_window *file = walk->file;
    enum assay_err err = ASSAY_OK;

    if (fmt_window_find(file, 0, MARK) == file->span.len) {
        err = ASSAY_E_MALFORMED;
    }
    while (err == ASSAY_OK && walk->pos < file->span.len) {
        if (has_at(walk, walk->pos, "\r") || has_at(walk, walk->pos, "\n")) {
            walk->pos++;
            continue;
        }
        err = store_watch_tell(walk->reader->watch, walk->pos, file->span.len);
        if (err == ASSAY_OK) {
            err = next_record(walk);
        }
    }
    return file->err != ASSAY_OK ? file->err : err;
}

enum assay_err fmt_warc_read(struct fmt_reader *reader, struct fmt_span file,
                             fmt_warc_visit_fn visit, void *context)
{
    struct walk walk = {.reader = reader,
                        .file = fmt_window_new(file),
                        .visit = visit,
                        .context = context};
    enum assay_err err = ASSAY_OK;

    if (walk.file != NULL && has_at(&walk, 0, "\x1f\x8b")) {
        uint64_t start = reader->spool.len;

        err = fmt_warc_gunzip(reader, walk.file);
        free(walk.file);
        walk.file =
            fmt_window_new(fmt_span_part(reader->spool, start, UINT64_MAX));
    }
    if (err == ASSAY_OK) {
        err = walk.file == NULL ? ASSAY_E_NOMEM : walk_records(&walk);
    }
    assay_buffer_clear(&walk.large);
    assay_buffer_clear(&walk.payload);
    free(walk.file);
    return err;
}

void fmt_warc_split(struct assay_bytes bytes, struct fmt_warc_record *record)
{
    struct assay_bytes fields = {bytes.data, fmt_http_head_len(bytes)};
    struct assay_bytes block = assay_ascii_slice(bytes, fields.len, bytes.len);
    struct assay_bytes type = fmt_http_field(fields, "warc-type");
    struct assay_bytes url = url_of(fields);
    bool is_http =
        assay_ascii_has(url, 0, "http") &&
        (assay_ascii_is(type, "response") || assay_ascii_is(type, "request") ||
         assay_ascii_is(type, "revisit"));

    record->fields = fields;
    record->type = type;
    record->url = url;
    record->head = (struct assay_bytes){block.data,
                                        is_http ? fmt_http_head_len(block) : 0};
    record->body = assay_ascii_slice(block, record->head.len, block.len);
}

enum assay_err fmt_warc_payload(const struct fmt_warc_record *record,
                                struct assay_buffer *out)
{
    enum assay_err err = ASSAY_E_MALFORMED;

    if (fmt_http_is(fmt_http_field(record->head, "transfer-encoding"),
                    "chunked")) {
        err = fmt_http_unchunk(record->body, out);
    }
    /* Browsers keep the field although they have taken the chunks off. */
    return err == ASSAY_E_MALFORMED
               ? fmt_buffer_add(out, record->body, SIZE_MAX)
               : err;
}
