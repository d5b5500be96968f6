/* SPDX-License-Identifier: Apache-2.0 */
#include "warc_write.h"

#include "protocol/check.h"
#include "protocol/hash.h"

#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <time.h>

/* Room for the fields of a record: its address and some lines of ours. */
#define FIELDS_MAX (ASSAY_URL_MAX + 2048)

#define UUID_SIZE 16
#define DATE_MAX 32

static const struct assay_bytes line_end = {(const uint8_t *)"\r\n", 2};

/* What stands at the head of a record. */
struct fields {
    char text[FIELDS_MAX];
    size_t len;
};

__attribute__((format(printf, 2, 3))) static void
add_field(struct fields *fields, const char *format, ...)
{
    size_t room = sizeof(fields->text) - fields->len;
    va_list values;

    va_start(values, format);
    int len = vsnprintf(fields->text + fields->len, room, format, values);
    va_end(values);
    ASSAY_CHECK(len > 0 && (size_t)len + 2 < room);
    fields->len += (size_t)len;
    memcpy(fields->text + fields->len, "\r\n", 2);
    fields->len += 2;
}

/* A random UUID (RFC 9562 section 5.4). */
static void make_id(char id_out[FMT_WARC_ID_SIZE])
{
    uint8_t uuid[UUID_SIZE];
    char hex[2 * UUID_SIZE + 1];

    randombytes_buf(uuid, sizeof(uuid));
    uuid[6] = (uint8_t)((uuid[6] & 0x0fU) | 0x40U);
    uuid[8] = (uint8_t)((uuid[8] & 0x3fU) | 0x80U);
    (void)sodium_bin2hex(hex, sizeof(hex), uuid, sizeof(uuid));
    int len = snprintf(id_out, FMT_WARC_ID_SIZE,
                       "<urn:uuid:%.8s-%.4s-%.4s-%.4s-%.12s>", hex, hex + 8,
                       hex + 12, hex + 16, hex + 20);
    ASSAY_CHECK(len > 0 && len < FMT_WARC_ID_SIZE);
}

static void add_date(struct fields *fields, uint64_t time_s)
{
    char date[DATE_MAX];
    time_t time = (time_t)time_s;
    struct tm parts;

    ASSAY_CHECK(gmtime_r(&time, &parts) != NULL &&
                strftime(date, sizeof(date), "%Y-%m-%dT%H:%M:%SZ", &parts) > 0);
    add_field(fields, "WARC-Date: %s", date);
}

static void add_digest(struct fields *fields, const char *name,
                       const struct assay_bytes *parts, size_t count)
{
    struct assay_hasher hasher;
    uint8_t hash[ASSAY_HASH_SIZE];
    char hex[2 * ASSAY_HASH_SIZE + 1];

    assay_hasher_init(&hasher);
    for (size_t index = 0; index < count; index++) {
        assay_hasher_add(&hasher, parts[index]);
    }
    assay_hasher_end(&hasher, hash);
    (void)sodium_bin2hex(hex, sizeof(hex), hash, sizeof(hash));
    add_field(fields, "%s: sha256:%s", name, hex);
}

/* Begins the fields that every record has. */
static void begin(struct fields *fields, const char *type, const char *id,
                  uint64_t time_s)
{
    fields->len = 0;
    add_field(fields, "WARC/1.1");
    add_field(fields, "WARC-Type: %s", type);
    add_field(fields, "WARC-Record-ID: %s", id);
    add_date(fields, time_s);
}

/* Writes a record whose block is a head and a body; either may be empty. */
static enum assay_err write_record(const struct fmt_warc_writer *writer,
                                   struct fields *fields,
                                   struct assay_bytes head,
                                   struct assay_bytes body)
{
    const struct assay_bytes block[] = {head, body};

    add_digest(fields, "WARC-Block-Digest", block, 2);
    add_field(fields, "Content-Length: %zu", head.len + body.len);
    const struct assay_bytes parts[] = {
        {(const uint8_t *)fields->text, fields->len},
        line_end,
        head,
        body,
        line_end,
        line_end,
    };
    enum assay_err err = ASSAY_OK;

    for (size_t index = 0;
         err == ASSAY_OK && index < sizeof(parts) / sizeof(parts[0]); index++) {
        if (parts[index].len > 0) {
            err = writer->put(writer->context, parts[index]);
        }
    }
    return err;
}

enum assay_err fmt_warc_write_info(struct fmt_warc_writer *writer,
                                   const char *software)
{
    struct fields fields;
    struct fields info = {.len = 0};

    make_id(writer->info_id);
    begin(&fields, "warcinfo", writer->info_id, writer->time_s);
    add_field(&fields, "Content-Type: application/warc-fields");
    add_field(&info, "software: %s", software);
    add_field(&info, "format: WARC File Format 1.1");
    return write_record(
        writer, &fields, ASSAY_BYTES_NONE,
        (struct assay_bytes){(const uint8_t *)info.text, info.len});
}

static void begin_exchange(const struct fmt_warc_writer *writer,
                           const struct fmt_exchange *exchange,
                           struct fields *fields, const char *type,
                           const char *id)
{
    begin(fields, type, id, exchange->time_s);
    add_field(fields, "WARC-Warcinfo-ID: %s", writer->info_id);
    add_field(fields, "WARC-Target-URI: %.*s", (int)exchange->url.len,
              (const char *)exchange->url.data);
    if (exchange->server[0] != '\0') {
        add_field(fields, "WARC-IP-Address: %s", exchange->server);
    }
    add_field(fields, "Content-Type: application/http;msgtype=%s", type);
}

enum assay_err fmt_warc_write_exchange(struct fmt_warc_writer *writer,
                                       const struct fmt_exchange *exchange)
{
    const struct assay_bytes body = assay_buffer_bytes(&exchange->body);
    struct fields fields;
    char answer_id[FMT_WARC_ID_SIZE];
    char request_id[FMT_WARC_ID_SIZE];

    make_id(answer_id);
    begin_exchange(writer, exchange, &fields, "response", answer_id);
    add_digest(&fields, "WARC-Payload-Digest", &body, 1);
    enum assay_err err = write_record(
        writer, &fields, assay_buffer_bytes(&exchange->head), body);
    if (err != ASSAY_OK || exchange->request.len == 0) {
        return err;
    }
    make_id(request_id);
    begin_exchange(writer, exchange, &fields, "request", request_id);
    add_field(&fields, "WARC-Concurrent-To: %s", answer_id);
    return write_record(writer, &fields, assay_buffer_bytes(&exchange->request),
                        ASSAY_BYTES_NONE);
}
