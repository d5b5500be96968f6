/* SPDX-License-Identifier: Apache-2.0 */
#include "warc_gzip.h"

#include "decompress.h"
#include "http_exchange.h"

#include "protocol/reading/ascii.h"

#include <inttypes.h>
#include <stdio.h>

/* How a member begins: RFC 1952 section 2.3.1. */
#define MAGIC "\x1f\x8b\x08"

/* Enough of a member to unpack its first line, and of a record to find its
 * address. */
#define PROBE_SIZE 1024

struct gunzip {
    struct fmt_reader *reader;
    struct fmt_window *file;
    struct fmt_decoder *decoder;
    uint64_t pos;
};

/* Unpacks the member at pos into the spool. */
static enum assay_err unpack_member(struct gunzip *gunzip)
{
    struct fmt_window *file = gunzip->file;
    enum assay_err err = ASSAY_E_TRUNCATED;

    fmt_decoder_reset(gunzip->decoder);
    while (err == ASSAY_E_TRUNCATED && gunzip->pos < file->span.len) {
        struct assay_bytes input =
            fmt_window_at(file, gunzip->pos, FMT_WINDOW_WANT_MAX);
        size_t len = input.len;

        err = file->err != ASSAY_OK
                  ? file->err
                  : store_watch_tell(gunzip->reader->watch, gunzip->pos,
                                     file->span.len);
        if (err == ASSAY_OK) {
            err = fmt_decoder_run(gunzip->decoder, &input, fmt_reader_spool,
                                  gunzip->reader);
        }
        gunzip->pos += len - input.len;
    }
    return err;
}

static enum assay_err probe(void *context, struct assay_bytes bytes)
{
    *(bool *)context = assay_ascii_has(bytes, 0, "warc/");
    return ASSAY_E_STOPPED;
}

/* Moves pos to the next member that begins a record, or to the end. */
static enum assay_err find_member(struct gunzip *gunzip)
{
    struct fmt_window *file = gunzip->file;
    bool is_record = false;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !is_record && gunzip->pos < file->span.len) {
        gunzip->pos = fmt_window_find(file, gunzip->pos + 1, MAGIC);
        struct assay_bytes input = fmt_window_at(file, gunzip->pos, PROBE_SIZE);

        fmt_decoder_reset(gunzip->decoder);
        err = fmt_decoder_run(gunzip->decoder, &input, probe, &is_record);
        if (err != ASSAY_E_NOMEM) {
            err = fmt_reader_spend(gunzip->reader, FMT_WINDOW_WANT_MAX);
        }
    }
    return err != ASSAY_OK ? err : file->err;
}

/* Names the member at start, whose bytes are in the spool from kept on. */
static enum assay_err name_member(struct fmt_reader *reader, uint64_t start,
                                  uint64_t kept, const char *why)
{
    struct assay_buffer head = {0};
    char part[64];
    enum assay_err err =
        fmt_span_load(fmt_span_part(reader->spool, kept, PROBE_SIZE), &head);

    (void)snprintf(part, sizeof(part), "the gzip member at byte %" PRIu64,
                   start);
    if (err == ASSAY_OK) {
        err = fmt_reader_damage(
            reader, part,
            fmt_http_field(assay_buffer_bytes(&head), "warc-target-uri"), why);
    }
    assay_buffer_clear(&head);
    return err;
}

static enum assay_err take_member(struct gunzip *gunzip)
{
    struct fmt_reader *reader = gunzip->reader;
    uint64_t start = gunzip->pos;
    uint64_t kept = reader->spool.len;
    enum assay_err state = unpack_member(gunzip);

    if (state != ASSAY_E_TRUNCATED && state != ASSAY_E_MALFORMED) {
        return state;
    }
    /* The decoder may have run on into sound members, which are read again. */
    enum assay_err err = fmt_reader_spend(reader, gunzip->pos - start);
    gunzip->pos = start;
    if (err == ASSAY_OK) {
        err = find_member(gunzip);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (state == ASSAY_E_TRUNCATED && start == 0 &&
        gunzip->pos == gunzip->file->span.len) {
        /* The file was packed as a whole: records before the cut are sound. */
        return fmt_reader_damage(reader, "the end", ASSAY_BYTES_NONE,
                                 "the file is cut off");
    }
    err = name_member(reader, start, kept,
                      state == ASSAY_E_TRUNCATED ? "it is cut off"
                                                 : "it is damaged");
    reader->spool.len = kept;
    return err;
}

enum assay_err fmt_warc_gunzip(struct fmt_reader *reader,
                               struct fmt_window *file)
{
    struct gunzip gunzip = {.reader = reader, .file = file};
    enum assay_err err = fmt_decoder_new(FMT_CODING_GZIP, &gunzip.decoder);

    while (err == ASSAY_OK && gunzip.pos < file->span.len) {
        err = take_member(&gunzip);
    }
    fmt_decoder_free(gunzip.decoder);
    return err;
}
