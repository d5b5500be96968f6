/* SPDX-License-Identifier: Apache-2.0 */
#include "catalog.h"

#include "../input/date.h"
#include "digest.h"
#include "warc_read.h"

#include "../url/clean.h"
#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/senders.h"
#include "store/url/split.h"
#include "system/array.h"

#include <stdlib.h>

/* "2024-05-01T12:00:00" */
#define SECONDS_LEN 19

/* The page of which a record is a screenshot, as Browsertrix names it. */
static struct assay_bytes without_urn(struct assay_bytes url)
{
    if (assay_ascii_has(url, 0, "urn:view:") ||
        assay_ascii_has(url, 0, "urn:fullpage:")) {
        return assay_ascii_slice(
            url, assay_ascii_until(url, strlen("urn:"), ":") + 1, url.len);
    }
    return url;
}

/* The same for all spellings of an address: capitals in its host, an empty
 * path, a fragment, a sender. False if no record could hold the address. */
static bool make_key(struct assay_bytes text,
                     uint8_t key_out[FMT_CATALOG_KEY_SIZE])
{
    struct assay_buffer buffer = {0};
    struct assay_hasher hasher;
    uint8_t hash[ASSAY_HASH_SIZE];
    char copy[ASSAY_URL_MAX + 1];
    bool is_url = fmt_url_encode(store_sender_drop(text, copy, NULL), false,
                                 &buffer) == ASSAY_OK &&
                  assay_text_is_url(assay_buffer_bytes(&buffer));

    if (is_url) {
        struct assay_bytes url = assay_buffer_bytes(&buffer);
        size_t path = url.len - store_url_split(url).rest.len;

        for (size_t pos = 0; pos < path; pos++) {
            buffer.data[pos] = (uint8_t)assay_ascii_lower(buffer.data[pos]);
        }
        assay_hasher_init(&hasher);
        assay_hasher_add(&hasher, assay_ascii_slice(url, 0, path));
        assay_hasher_add(
            &hasher,
            assay_bytes_of(assay_ascii_at(url, path) == '/' ? "" : "/"));
        assay_hasher_add(&hasher, assay_ascii_slice(url, path, url.len));
        assay_hasher_end(&hasher, hash);
        memcpy(key_out, hash, FMT_CATALOG_KEY_SIZE);
    }
    assay_buffer_clear(&buffer);
    return is_url;
}

/* WARC 1.1 allows fractions of a second, which are dropped. */
static bool read_time(struct assay_bytes text, uint64_t *time_s_out)
{
    char date[FMT_DATE_MAX] = "";

    if (text.len <= SECONDS_LEN || text.data[text.len - 1] != 'Z') {
        return false;
    }
    memcpy(date, text.data, SECONDS_LEN);
    date[SECONDS_LEN] = 'Z';
    if (!assay_text_is_date(assay_bytes_of(date))) {
        return false;
    }
    *time_s_out = fmt_date_seconds(date);
    return true;
}

/* False for a record that is of no use as evidence, such as an error page. */
static bool find_kind(const struct fmt_warc_record *record,
                      struct fmt_entry *entry)
{
    bool is_resource = assay_ascii_is(record->type, "resource");
    unsigned status = fmt_http_status(record->head);

    entry->is_revisit = assay_ascii_is(record->type, "revisit");
    if (!is_resource && !entry->is_revisit &&
        !assay_ascii_is(record->type, "response")) {
        return false;
    }
    if (without_urn(record->url).len != record->url.len) {
        entry->kind = FMT_ENTRY_PICTURE;
        return is_resource && assay_ascii_has(record->body, 0, "\x89png\r\n");
    }
    if (status / 100 == 3 && fmt_http_field(record->head, "location").len > 0) {
        entry->kind = FMT_ENTRY_REDIRECT;
        entry->is_revisit = false; /* Its own head is all that is needed. */
        return true;
    }
    struct assay_bytes type = fmt_http_field(
        is_resource ? record->fields : record->head, "content-type");
    bool is_page = fmt_http_is_html(type) ||
                   fmt_http_is(type, "application/pdf") ||
                   fmt_http_is(type, "text/plain");
    entry->kind = is_page && (entry->is_revisit || record->body.len > 0)
                      ? FMT_ENTRY_PAGE
                      : FMT_ENTRY_FILE;
    return is_resource || fmt_http_is_whole(status) ||
           (entry->is_revisit && status == 0);
}

static enum assay_err add_entry(struct fmt_catalog *catalog,
                                const struct fmt_entry *entry)
{
    if (catalog->count == FMT_CATALOG_MAX) {
        return fmt_reader_refuse(&catalog->reader,
                                 "holds more than 1,000,000 documents. Split "
                                 "it into smaller archives");
    }
    return SYSTEM_ARRAY_PUSH(catalog->entries, catalog->count, entry);
}

static enum assay_err add_record(void *context, struct fmt_warc_record *record)
{
    struct fmt_catalog *catalog = context;
    struct fmt_entry entry = {
        .record = record->span,
        .number = (uint32_t)catalog->count,
        /* A member of a WACZ file was checked as a whole. */
        .is_checked = record->is_checked || catalog->reader.member != NULL,
        .may_be_nested = record->may_be_nested,
    };
    struct assay_bytes url = without_urn(record->url);
    struct fmt_digest digest;

    if (assay_ascii_is(record->type, "warcinfo")) {
        fmt_catalog_set_software(catalog,
                                 fmt_http_field(record->body, "software"));
    }
    if (!assay_ascii_has(url, 0, "http") || !find_kind(record, &entry)) {
        return ASSAY_OK;
    }
    if (!make_key(url, entry.url_key)) {
        /* Archives are full of trackers with such addresses. */
        record->damage =
            entry.kind == FMT_ENTRY_PAGE
                ? "its address is malformed or longer than 2,048 bytes"
                : NULL;
        return ASSAY_OK;
    }
    if (!read_time(fmt_http_field(record->fields, "warc-date"),
                   &entry.time_s)) {
        record->damage = "its date is missing or malformed";
        return ASSAY_OK;
    }
    if (fmt_digest_read(fmt_http_field(record->fields, "warc-payload-digest"),
                        &digest)) {
        memcpy(entry.payload_key, digest.value, sizeof(entry.payload_key));
    }
    return add_entry(catalog, &entry);
}

static int by_url(const void *left, const void *right)
{
    const struct fmt_entry *a = left;
    const struct fmt_entry *b = right;
    int order = memcmp(a->url_key, b->url_key, sizeof(a->url_key));

    order = order != 0 ? order : system_array_order(a->time_s, b->time_s);
    return order != 0 ? order : system_array_order(a->number, b->number);
}

/* Originals come before their revisits. */
static int by_payload(const void *left, const void *right)
{
    const struct fmt_entry *a = left;
    const struct fmt_entry *b = right;
    int order = memcmp(a->payload_key, b->payload_key, sizeof(a->payload_key));

    order =
        order != 0 ? order : system_array_order(a->is_revisit, b->is_revisit);
    return order != 0 ? order : system_array_order(a->number, b->number);
}

static void find_originals(struct fmt_catalog *catalog)
{
    static const uint8_t no_key[FMT_CATALOG_KEY_SIZE];
    const struct fmt_entry *original = NULL;

    qsort(catalog->entries, catalog->count, sizeof(*original), by_payload);
    for (size_t i = 0; i < catalog->count; i++) {
        struct fmt_entry *entry = &catalog->entries[i];

        if (entry->kind > FMT_ENTRY_FILE ||
            memcmp(entry->payload_key, no_key, sizeof(no_key)) == 0) {
            continue;
        }
        if (!entry->is_revisit) {
            original = entry;
        } else if (original != NULL &&
                   memcmp(entry->payload_key, original->payload_key,
                          sizeof(no_key)) == 0) {
            entry->original = original->record;
            entry->kind = original->kind;
            entry->is_checked = true;
            entry->is_repeat =
                memcmp(entry->url_key, original->url_key, sizeof(no_key)) == 0;
        }
    }
}

/* Whether the writer got less than the whole document. */
static bool is_partial(const struct fmt_warc_record *record)
{
    return fmt_http_field(record->fields, "warc-truncated").data != NULL ||
           fmt_http_field(record->fields, "warc-segment-number").data != NULL;
}

static enum assay_err load_message(const struct fmt_entry *entry,
                                   const struct fmt_warc_record *record,
                                   struct fmt_exchange *exchange)
{
    /* A resource has its Content-Type among the fields of the record. */
    struct assay_bytes head =
        record->head.len > 0 ? record->head : record->fields;

    if (entry->is_revisit) {
        (void)assay_ascii_line(&head);
    }
    enum assay_err err =
        fmt_buffer_add(&exchange->head, head, FMT_HTTP_HEAD_MAX);
    fmt_http_clean(&exchange->head);
    if (err != ASSAY_OK) {
        return err;
    }
    if (entry->kind != FMT_ENTRY_REDIRECT && is_partial(record)) {
        return ASSAY_E_TRUNCATED;
    }
    return fmt_warc_payload(record, &exchange->body);
}

static enum assay_err load_record(struct fmt_span span,
                                  struct assay_buffer *bytes,
                                  struct fmt_warc_record *record_out)
{
    enum assay_err err =
        span.len == 0 ? ASSAY_E_NOT_FOUND : fmt_span_load(span, bytes);

    if (err == ASSAY_OK) {
        fmt_warc_split(assay_buffer_bytes(bytes), record_out);
    }
    return err;
}

void fmt_catalog_clear(struct fmt_catalog *catalog)
{
    fmt_reader_clear(&catalog->reader);
    free(catalog->entries);
    json_decref(catalog->titles);
}

enum assay_err fmt_catalog_add(struct fmt_catalog *catalog,
                               struct fmt_span file)
{
    return fmt_warc_read(&catalog->reader, file, add_record, catalog);
}

enum assay_err fmt_catalog_add_title(struct fmt_catalog *catalog,
                                     const char *url, const char *title)
{
    struct fmt_entry entry;

    catalog->title_count++;
    if (strlen(title) > ASSAY_TITLE_MAX ||
        !make_key(assay_bytes_of(url), entry.url_key)) {
        return ASSAY_OK;
    }
    if (catalog->titles == NULL) {
        catalog->titles = json_object();
    }
    struct assay_bytes before = fmt_catalog_title(catalog, &entry);
    bool is_only =
        before.data == NULL || assay_bytes_equal(before, assay_bytes_of(title));
    int code = json_object_setn_new_nocheck(
        catalog->titles, (const char *)entry.url_key, sizeof(entry.url_key),
        json_string(is_only ? title : ""));
    return code == 0 ? ASSAY_OK : ASSAY_E_NOMEM;
}

void fmt_catalog_set_software(struct fmt_catalog *catalog,
                              struct assay_bytes name)
{
    if (catalog->software[0] == '\0' && name.len > 0 &&
        name.len <= FMT_CATALOG_SOFTWARE_MAX &&
        assay_ascii_until(name, 0, "\t\n") == name.len &&
        assay_text_check(name, NULL) == ASSAY_OK) {
        memcpy(catalog->software, name.data, name.len);
    }
}

void fmt_catalog_finish(struct fmt_catalog *catalog)
{
    if (catalog->count > 0) {
        find_originals(catalog);
        qsort(catalog->entries, catalog->count, sizeof(*catalog->entries),
              by_url);
    }
}

const struct fmt_entry *fmt_catalog_find(const struct fmt_catalog *catalog,
                                         struct assay_bytes url,
                                         size_t *count_out)
{
    uint8_t key[FMT_CATALOG_KEY_SIZE];
    size_t first = 0;
    size_t end = catalog->count;

    *count_out = 0;
    if (end == 0 || !make_key(url, key)) {
        return NULL;
    }
    while (first < end) {
        size_t middle = first + (end - first) / 2;

        if (memcmp(catalog->entries[middle].url_key, key, sizeof(key)) < 0) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    while (end < catalog->count &&
           memcmp(catalog->entries[end].url_key, key, sizeof(key)) == 0) {
        end++;
    }
    *count_out = end - first;
    return &catalog->entries[first];
}

struct assay_bytes fmt_catalog_title(const struct fmt_catalog *catalog,
                                     const struct fmt_entry *entry)
{
    return assay_bytes_of(json_string_value(
        json_object_getn(catalog->titles, (const char *)entry->url_key,
                         sizeof(entry->url_key))));
}

enum assay_err fmt_catalog_load(const struct fmt_entry *entry,
                                struct fmt_exchange *exchange)
{
    struct assay_buffer bytes = {0};
    struct fmt_warc_record record;
    enum assay_err err = load_record(entry->record, &bytes, &record);

    exchange->time_s = entry->time_s;
    if (err == ASSAY_OK) {
        struct assay_bytes server =
            fmt_http_field(record.fields, "warc-ip-address");

        if (server.len > 0 && server.len < sizeof(exchange->server)) {
            memcpy(exchange->server, server.data, server.len);
            exchange
                ->server[strspn(exchange->server, "0123456789abcdefABCDEF.:")] =
                '\0';
        }
        err = fmt_exchange_set_url(exchange, without_urn(record.url), false);
    }
    if (err == ASSAY_OK && entry->is_revisit) {
        err = load_record(entry->original, &bytes, &record);
    }
    if (err == ASSAY_OK) {
        err = load_message(entry, &record, exchange);
    }
    assay_buffer_clear(&bytes);
    return err;
}
