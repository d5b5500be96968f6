/* SPDX-License-Identifier: Apache-2.0 */
#include "zip.h"

#include "decompress.h"

#include "protocol/reading/ascii.h"

#include <stdlib.h>

/* The structures of PKWARE's APPNOTE, section 4.3: signatures, and sizes
 * without the parts of variable length. */
#define LOCAL_MARK 0x04034b50U
#define LOCAL_SIZE 30
#define ENTRY_MARK 0x02014b50U
#define ENTRY_SIZE 46
#define END_MARK 0x06054b50U
#define END_SIZE 22
#define END64_MARK 0x06064b50U
#define END64_SIZE 56
#define LOCATOR_MARK 0x07064b50U
#define LOCATOR_SIZE 20

#define EXTRA_ZIP64 1
#define METHOD_STORED 0
#define METHOD_DEFLATED 8

struct directory {
    uint64_t pos;
    uint64_t count;
};

struct unpacking {
    struct fmt_reader *reader;
    struct fmt_decoder *decoder;
    uint32_t crc;
};

/* A little-endian number; 0 if it is not all there. */
static uint64_t number_at(struct assay_bytes bytes, size_t pos, size_t len)
{
    uint64_t number = 0;

    for (size_t i = len; pos + len <= bytes.len && i > 0; i--) {
        number = number << 8U | bytes.data[pos + i - 1];
    }
    return number;
}

static bool find_directory(struct fmt_window *file, struct directory *directory)
{
    const size_t tail_max = LOCATOR_SIZE + END_SIZE + UINT16_MAX;
    struct assay_bytes tail = fmt_window_at(
        file, file->span.len > tail_max ? file->span.len - tail_max : 0,
        tail_max);

    if (tail.len < END_SIZE) {
        return false;
    }
    size_t at = tail.len - END_SIZE;
    for (; number_at(tail, at, 4) != END_MARK; at--) {
        if (at == 0) {
            return false;
        }
    }
    directory->count = number_at(tail, at + 10, 2);
    directory->pos = number_at(tail, at + 16, 4);
    if (at < LOCATOR_SIZE ||
        number_at(tail, at - LOCATOR_SIZE, 4) != LOCATOR_MARK) {
        return true;
    }
    struct assay_bytes end = fmt_window_at(
        file, number_at(tail, at - LOCATOR_SIZE + 8, 8), END64_SIZE);
    directory->count = number_at(end, 32, 8);
    directory->pos = number_at(end, 48, 8);
    return number_at(end, 0, 4) == END64_MARK;
}

/* The extra field of ZIP64 has the numbers that did not fit, in this order. */
static void read_extra(struct assay_bytes extra, struct fmt_zip_member *member)
{
    uint64_t *const numbers[] = {&member->len, &member->packed_len,
                                 &member->offset};
    size_t pos = 0;

    while (pos < extra.len && number_at(extra, pos, 2) != EXTRA_ZIP64) {
        pos += 4 + (size_t)number_at(extra, pos + 2, 2);
    }
    pos += 4;
    for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
        if (*numbers[i] == UINT32_MAX) {
            *numbers[i] = number_at(extra, pos, 8);
            pos += 8;
        }
    }
}

static bool read_entry(struct fmt_window *file, uint64_t *pos,
                       struct fmt_zip_member *member)
{
    struct assay_bytes entry = fmt_window_at(file, *pos, ENTRY_SIZE);

    if (entry.len < ENTRY_SIZE || number_at(entry, 0, 4) != ENTRY_MARK) {
        return false;
    }
    member->is_encrypted = (number_at(entry, 8, 2) & 1U) != 0;
    member->method = (unsigned)number_at(entry, 10, 2);
    member->crc = (uint32_t)number_at(entry, 16, 4);
    member->packed_len = number_at(entry, 20, 4);
    member->len = number_at(entry, 24, 4);
    member->offset = number_at(entry, 42, 4);
    size_t name_len = (size_t)number_at(entry, 28, 2);
    size_t extra_len = (size_t)number_at(entry, 30, 2);
    size_t comment_len = (size_t)number_at(entry, 32, 2);

    struct assay_bytes rest =
        fmt_window_at(file, *pos + ENTRY_SIZE, name_len + extra_len);
    if (rest.len < name_len + extra_len) {
        return false;
    }
    memcpy(member->name, rest.data,
           name_len < FMT_ZIP_NAME_MAX ? name_len : FMT_ZIP_NAME_MAX);
    read_extra(assay_ascii_slice(rest, name_len, rest.len), member);
    *pos += ENTRY_SIZE + rest.len + comment_len;
    return true;
}

static enum assay_err read_directory(struct fmt_reader *reader,
                                     struct fmt_window *file,
                                     struct fmt_zip *zip)
{
    struct directory directory;

    if (!find_directory(file, &directory)) {
        return ASSAY_E_MALFORMED;
    }
    if (directory.count > FMT_ZIP_MEMBERS_MAX) {
        return fmt_reader_refuse(reader,
                                 "holds more than 10,000 files. Unzip it, and "
                                 "give its WARC files to --warc");
    }
    zip->members = calloc((size_t)directory.count + 1, sizeof(*zip->members));
    if (zip->members == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (; zip->count < directory.count; zip->count++) {
        if (!read_entry(file, &directory.pos, &zip->members[zip->count])) {
            return ASSAY_E_MALFORMED;
        }
    }
    return ASSAY_OK;
}

/* The packed bytes of a member follow its local header. */
static enum assay_err find_data(struct fmt_span file,
                                const struct fmt_zip_member *member,
                                struct fmt_span *span_out)
{
    struct assay_buffer buffer = {0};
    struct fmt_span rest = fmt_span_part(file, member->offset, UINT64_MAX);
    enum assay_err err =
        fmt_span_load(fmt_span_part(rest, 0, LOCAL_SIZE), &buffer);
    struct assay_bytes header = assay_buffer_bytes(&buffer);

    *span_out = fmt_span_part(
        rest, LOCAL_SIZE + number_at(header, 26, 2) + number_at(header, 28, 2),
        member->packed_len);
    if (err == ASSAY_OK && (number_at(header, 0, 4) != LOCAL_MARK ||
                            span_out->len != member->packed_len)) {
        err = ASSAY_E_MALFORMED;
    }
    assay_buffer_clear(&buffer);
    return err;
}

static enum assay_err inflate_piece(void *context, struct assay_bytes bytes)
{
    struct unpacking *unpacking = context;
    enum assay_err err = fmt_decoder_run(unpacking->decoder, &bytes,
                                         fmt_reader_spool, unpacking->reader);

    return err == ASSAY_E_TRUNCATED ? ASSAY_OK : err;
}

static enum assay_err add_to_crc(void *context, struct assay_bytes bytes)
{
    struct unpacking *unpacking = context;

    unpacking->crc = fmt_decoder_crc(unpacking->decoder, unpacking->crc, bytes);
    return ASSAY_OK;
}

/* Replaces the span of the packed bytes by that of the checked content. */
static enum assay_err unpack(struct fmt_reader *reader,
                             const struct fmt_zip_member *member,
                             struct fmt_span *span)
{
    struct unpacking unpacking = {.reader = reader};
    enum assay_err err =
        fmt_decoder_new(FMT_CODING_DEFLATE, &unpacking.decoder);

    if (err == ASSAY_OK && member->method == METHOD_DEFLATED) {
        uint64_t start = reader->spool.len;

        err = fmt_span_pour(*span, inflate_piece, &unpacking);
        *span = fmt_span_part(reader->spool, start, UINT64_MAX);
    }
    if (err == ASSAY_OK) {
        err = fmt_span_pour(*span, add_to_crc, &unpacking);
    }
    fmt_decoder_free(unpacking.decoder);
    if (err == ASSAY_OK &&
        (span->len != member->len || unpacking.crc != member->crc)) {
        err = ASSAY_E_MALFORMED;
    }
    return err;
}

enum assay_err fmt_zip_list(struct fmt_reader *reader, struct fmt_span file,
                            struct fmt_zip *zip_out)
{
    struct fmt_zip zip = {.file = file};
    struct fmt_window *window = fmt_window_new(file);

    if (window == NULL) {
        return ASSAY_E_NOMEM;
    }
    enum assay_err err = read_directory(reader, window, &zip);
    if (window->err != ASSAY_OK) {
        err = window->err;
    }
    free(window);
    if (err != ASSAY_OK) {
        free(zip.members);
        return err;
    }
    *zip_out = zip;
    return ASSAY_OK;
}

enum assay_err fmt_zip_read(struct fmt_reader *reader,
                            const struct fmt_zip *zip,
                            const struct fmt_zip_member *member,
                            struct fmt_span *span_out, const char **why_out)
{
    struct fmt_span span;

    if (member->is_encrypted || (member->method != METHOD_STORED &&
                                 member->method != METHOD_DEFLATED)) {
        *why_out = member->is_encrypted
                       ? "it is encrypted"
                       : "it is packed with another method than deflate";
        return ASSAY_E_MALFORMED;
    }
    enum assay_err err = find_data(zip->file, member, &span);
    /* Members may overlap, so even stored bytes count. */
    if (err == ASSAY_OK) {
        err = fmt_reader_spend(reader, span.len);
    }
    if (err == ASSAY_OK) {
        err = unpack(reader, member, &span);
    }
    if (err == ASSAY_OK) {
        *span_out = span;
    } else if (err == ASSAY_E_MALFORMED) {
        *why_out = "it does not match its length or checksum";
    }
    return err;
}
