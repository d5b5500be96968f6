/* SPDX-License-Identifier: Apache-2.0 */
#include "requests.h"

#include "node/http/target.h"
#include "protocol/check.h"
#include "scratch_ledger.h"
#include "store/reads.h"
#include "web/site/answer.h"

#include <jansson.h>
#include <sodium.h>
#include <stdlib.h>

/* Enough for an upload and the calls that use it. */
#define REQUESTS_MAX 6

/* Also skips the end, if there is one. */
static struct assay_bytes take_until(struct assay_bytes *text, uint8_t end)
{
    struct assay_bytes part = {text->data, 0};

    while (text->len > 0) {
        text->len--;
        if (*text->data++ == end) {
            break;
        }
        part.len++;
    }
    return part;
}

static bool take_word(struct assay_bytes *text, const char *word)
{
    const size_t len = strlen(word);

    if (text->len < len || memcmp(text->data, word, len) != 0) {
        return false;
    }
    text->data += len;
    text->len -= len;
    return true;
}

static void add_stored(const struct sample_room *sample,
                       const struct assay_id *id, bool is_body,
                       struct assay_buffer *out)
{
    char text[ASSAY_ID_TEXT_MAX];
    struct store_view *view = NULL;
    struct store_row row;

    ASSAY_CHECK(store_view_begin(sample->room.ledger, STORE_NOW, &view) ==
                ASSAY_OK);
    ASSAY_CHECK(store_view_by_id(view, id, &row) == ASSAY_OK);
    if (is_body) {
        requests_add_base64(out, row.record.body);
    } else {
        assay_id_format(assay_id_type_of_kind(row.record.payload.kind),
                        id->hash, text);
        assay_buffer_add(out, assay_bytes_of(text));
    }
    store_view_end(view);
}

static void add_named(const struct sample_room *sample, uint8_t sign,
                      struct assay_bytes *text, struct assay_buffer *out)
{
    for (size_t i = 0; i < sample->name_count; i++) {
        if (take_word(text, sample->names[i].name)) {
            add_stored(sample, &sample->names[i].id, sign == '#', out);
            return;
        }
    }
    assay_buffer_add_byte(out, sign);
}

static void add_unsent(const struct sample_room *sample,
                       struct assay_buffer *out)
{
    const struct history_item *item =
        history_item(sample->history, sample->unsent);

    assay_buffer_add(out, assay_bytes_of("[\""));
    requests_add_base64(out, item->envelope);
    assay_buffer_add(out, assay_bytes_of("\",\""));
    requests_add_base64(out, item->body);
    assay_buffer_add(out, assay_bytes_of("\"]"));
}

/* Adds a zero, too. */
static void fill_in(const struct sample_room *sample, struct assay_bytes text,
                    struct assay_buffer *out)
{
    while (text.len > 0) {
        const uint8_t sign = *text.data++;

        text.len--;
        if (sign == '$' || sign == '#') {
            add_named(sample, sign, &text, out);
        } else if (sign == '@' && take_word(&text, "unsent")) {
            add_unsent(sample, out);
        } else if (sign == '`') {
            requests_add_base64(out, take_until(&text, '`'));
        } else {
            assay_buffer_add_byte(out, sign);
        }
    }
    assay_buffer_add_byte(out, 0);
    ASSAY_CHECK(assay_buffer_err(out) == ASSAY_OK);
}

static void check_response(const struct web_response *response)
{
    ASSAY_CHECK(response->status >= 200 && response->status != 500);
    ASSAY_CHECK(strpbrk(response->location, "\r\n") == NULL);
    ASSAY_CHECK(strpbrk(response->link, "\r\n") == NULL);
    if (response->body.len > 0 &&
        strstr(response->media_type, "json") != NULL) {
        json_t *document = json_loadb((const char *)response->body.data,
                                      response->body.len, JSON_ALLOW_NUL, NULL);

        ASSAY_CHECK(document != NULL);
        json_decref(document);
    }
}

static void answer(struct requests *requests, const struct web_request *request)
{
    struct store_reads reads = {.budget = 0};

    store_reads_use(&reads);
    web_answer(&requests->sample->room, request, &requests->response);
    store_reads_use(NULL);
    ASSAY_CHECK(reads.err == ASSAY_OK);
    check_response(&requests->response);
}

/* Leaves the response empty where the server would refuse the address. */
static void ask(struct requests *requests, char *path, struct assay_bytes body)
{
    const struct web_pair session = {"Assay-Session", requests->session};
    char *fields = strdup((const char *)body.data);
    char *query_text = path + strcspn(path, "?");
    struct node_fields query = {.count = 0};
    struct node_fields form = {.count = 0};

    ASSAY_CHECK(fields != NULL);
    if (*query_text == '?') {
        *query_text++ = '\0';
    }
    if (!node_target_fields(fields, &form)) {
        form.count = 0;
    }
    if (node_target_path(path) && node_target_fields(query_text, &query)) {
        answer(requests,
               &(struct web_request){.method = body.len > 0 ? "POST" : "GET",
                                     .path = path,
                                     .query = {query.list, query.count},
                                     .form = {form.list, form.count},
                                     .headers = {&session, 1},
                                     .body = body,
                                     .now_s = SCRATCH_NOW_S});
    }
    free(fields);
}

bool requests_next(struct requests *requests)
{
    struct assay_buffer address = {0};
    struct assay_buffer body = {0};

    web_response_clear(&requests->response);
    requests->response = (struct web_response){0};
    if (requests->lines.len == 0 || requests->count++ == REQUESTS_MAX) {
        return false;
    }
    struct assay_bytes line = take_until(&requests->lines, '\n');

    assay_buffer_add(&address, assay_bytes_of(requests->folder));
    fill_in(requests->sample, take_until(&line, ' '), &address);
    fill_in(requests->sample, line, &body);
    ask(requests, (char *)address.data,
        (struct assay_bytes){body.data, body.len - 1});
    assay_buffer_clear(&address);
    assay_buffer_clear(&body);
    return true;
}

void requests_add_base64(struct assay_buffer *out, struct assay_bytes bytes)
{
    const size_t size =
        sodium_base64_encoded_len(bytes.len, sodium_base64_VARIANT_ORIGINAL);
    char *text = malloc(size);

    ASSAY_CHECK(text != NULL);
    (void)sodium_bin2base64(text, size, bytes.data, bytes.len,
                            sodium_base64_VARIANT_ORIGINAL);
    assay_buffer_add(out, assay_bytes_of(text));
    free(text);
}
