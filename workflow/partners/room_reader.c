/* SPDX-License-Identifier: Apache-2.0 */
#include "room_reader.h"

#include "../capture/fetch.h"
#include "formats/warc/content_coding.h"
#include "system/array.h"

#include <inttypes.h>
#include <jansson.h>
#include <poll.h>
#include <stdio.h>

#define TIMEOUT_S 15

/* For the first, small answer of a room that may be frozen. */
#define FIRST_TIMEOUT_S 5

/* For a room that limits its readers' requests. */
#define PAUSE_MS 2000
#define TRIES_MAX 30

#define FAILURES_MAX 3

/* After so many pages of changes, it is quicker to ask about everything. */
#define PAGES_MAX 20

/* Beyond every ledger's end. The answer then has the real one. */
#define CURSOR_END (UINT64_C(1) << 52)

static enum assay_err add_bytes(void *buffer, struct assay_bytes bytes)
{
    assay_buffer_add(buffer, bytes);
    return assay_buffer_err(buffer);
}

static unsigned status_of(const struct fmt_exchange *exchange)
{
    return fmt_http_status(assay_buffer_bytes(&exchange->head));
}

/* The room is what the last address has before the path that was asked for. */
static void follow_move(struct partners_reader *reader,
                        const struct capture_visit *visit, const char *path)
{
    const struct assay_buffer *url = &capture_visit_page(visit)->url;
    const size_t room_len = url->len - strlen(path);

    for (size_t i = 0; i + 1 < visit->count; i++) {
        const unsigned status = status_of(&visit->exchanges[i]);

        if (status != 301 && status != 308) {
            return;
        }
    }
    if (url->len > strlen(path) && room_len < sizeof(reader->room) &&
        memcmp(url->data + room_len, path, strlen(path)) == 0) {
        (void)snprintf(reader->room, sizeof(reader->room), "%.*s",
                       (int)room_len, (const char *)url->data);
    }
}

/* 0 without an answer. */
static unsigned fetch_once(struct partners_reader *reader, const char *url,
                           struct assay_buffer *body)
{
    static const char *const fields[] = {"Cache-Control: no-cache", NULL};
    const struct capture_terms terms = {.fields = fields,
                                        .size_max = ASSAY_PROOF_MAX};
    struct capture_visit visit = {0};
    unsigned status = 0;

    reader->job.timeout_s =
        reader->job.timeout_s == 0 ? FIRST_TIMEOUT_S : TIMEOUT_S;
    if (capture_fetch_on_terms(&reader->job, url, &terms, &visit) ==
        CAPTURE_OK) {
        status = status_of(capture_visit_page(&visit));
    }
    if (status == 200 && fmt_unpack(capture_visit_page(&visit), ASSAY_PROOF_MAX,
                                    add_bytes, body) != ASSAY_OK) {
        status = 0;
    }
    if (status == 200) {
        follow_move(reader, &visit, url + strlen(reader->room));
    }
    capture_visit_clear(&visit);
    return status;
}

/* False if the work is to stop. */
static bool rest(const struct partners_reader *reader)
{
    struct pollfd stop = {.fd = store_watch_stop_fd(reader->job.watch),
                          .events = POLLIN};

    return poll(&stop, 1, PAUSE_MS) == 0;
}

/* Returns whether there is a body. "Not found" is no failure. */
static bool fetch(struct partners_reader *reader, const char *path,
                  struct assay_buffer *body)
{
    char url[2 * ASSAY_URL_MAX];
    unsigned status = 0;

    (void)snprintf(url, sizeof(url), "%sapi/v1/%s", reader->room, path);
    for (int tries = 0;
         reader->failures_in_row < FAILURES_MAX && tries < TRIES_MAX; tries++) {
        status = fetch_once(reader, url, body);
        if (status != 429 || !rest(reader)) {
            break;
        }
    }
    const bool has_answer = status == 200 || status == 404;

    reader->has_failed |= !has_answer;
    reader->failures_in_row = has_answer ? 0 : reader->failures_in_row + 1;
    return status == 200;
}

struct assay_proof *partners_reader_proof(struct partners_reader *reader,
                                          const char *list, const char *id,
                                          const char *what,
                                          struct assay_buffer *file)
{
    char path[2 * ASSAY_ID_TEXT_MAX];
    struct assay_proof *proof = NULL;

    (void)snprintf(path, sizeof(path), "%s/%s/%s", list, id, what);
    if (fetch(reader, path, file) &&
        assay_proof_open_any(assay_buffer_bytes(file), &proof) != ASSAY_OK) {
        reader->has_failed = true;
    }
    return proof;
}

bool partners_reader_hears(struct partners_reader *reader,
                           const struct assay_id *team)
{
    struct assay_buffer file = {};
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_RECORD, team->hash, id);
    struct assay_proof *proof =
        partners_reader_proof(reader, "records", id, "changes", &file);
    const bool hears = proof != nullptr;

    assay_proof_free(proof);
    assay_buffer_clear(&file);
    return hears;
}

static void add_id(const json_t *value, struct assay_buffer *ids)
{
    struct assay_id_prefix read;
    struct assay_id id;

    if (json_is_string(value) &&
        assay_id_parse(assay_bytes_of(json_string_value(value)), &read, NULL) ==
            ASSAY_OK &&
        read.bit_count == 8 * ASSAY_ID_SIZE) {
        memcpy(id.hash, read.bytes, ASSAY_ID_SIZE);
        SYSTEM_ARRAY_ADD(ids, id);
    }
}

static void add_ids(const json_t *page, struct assay_buffer *ids)
{
    const json_t *claims = json_object_get(page, "claims");
    const json_t *takedowns = json_object_get(page, "takedowns");

    for (size_t i = 0; i < json_array_size(claims); i++) {
        add_id(json_array_get(claims, i), ids);
    }
    for (size_t i = 0; i < json_array_size(takedowns); i++) {
        add_id(json_object_get(json_array_get(takedowns, i), "id"), ids);
        add_id(json_object_get(json_array_get(takedowns, i), "claim"), ids);
    }
}

/* Returns whether more pages follow. */
static bool read_page(struct partners_reader *reader,
                      struct partners_cursor *cursor, struct assay_buffer *ids)
{
    char path[PARTNERS_CURSOR_SIZE + 96];
    struct assay_buffer body = {0};
    json_t *page = NULL;

    (void)snprintf(path, sizeof(path),
                   "changes?limit=200&after=%" PRIu64 "&takedowns=%s",
                   cursor->after, cursor->takedowns);
    if (fetch(reader, path, &body)) {
        page = json_loadb((const char *)assay_buffer_bytes(&body).data,
                          body.len, 0, NULL);
    }
    const json_t *next = json_object_get(page, "next");
    const char *takedowns =
        json_string_value(json_object_get(page, "takedowns_next"));
    const bool has_more = json_is_true(json_object_get(page, "has_more"));

    const bool is_page =
        json_is_integer(next) && takedowns != NULL &&
        strlen(takedowns) < PARTNERS_CURSOR_SIZE &&
        takedowns[strspn(takedowns, "0123456789abcdef")] == '\0';

    reader->has_failed |= !is_page;
    if (is_page) {
        cursor->after = (uint64_t)json_integer_value(next);
        (void)snprintf(cursor->takedowns, sizeof(cursor->takedowns), "%s",
                       takedowns);
        add_ids(page, ids);
    }
    json_decref(page);
    assay_buffer_clear(&body);
    return has_more && is_page;
}

/* Returns whether it has got to the end without going back. */
static bool read_pages(struct partners_reader *reader,
                       struct partners_cursor *cursor, struct assay_buffer *ids)
{
    const uint64_t began = cursor->after;
    bool has_more = true;

    for (int count = 0; has_more && count < PAGES_MAX; count++) {
        has_more = read_page(reader, cursor, ids);
    }
    return !has_more && !reader->has_failed && cursor->after >= began &&
           !ids->has_failed;
}

bool partners_reader_changes(struct partners_reader *reader,
                             struct partners_cursor *cursor,
                             struct assay_buffer *ids)
{
    if (cursor->takedowns[0] != '\0' && read_pages(reader, cursor, ids)) {
        return true;
    }
    *cursor = (struct partners_cursor){.after = CURSOR_END, .takedowns = "0"};
    if (!reader->has_failed) {
        (void)read_pages(reader, cursor, ids);
    }
    return false;
}
