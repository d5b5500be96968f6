/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_desk_calls.c - the calls of an editor who is logged in (requests.h). No
 * answer may be cached, and a refused call stores no record.
 */
#include "protocol/check.h"
#include "protocol/key.h"
#include "requests.h"
#include "scratch_ledger.h"
#include "web/desk/desk.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

#define TOKEN_SIZE 256
#define STATEMENT_SIZE 1024

/* Takes the body, and gives one member of the answer. */
static void call(const struct sample_room *sample, const char *path,
                 json_t *body, const char *member, char token_out[TOKEN_SIZE])
{
    static const struct web_pair session = {"Assay-Session", ""};
    char *text = json_dumps(body, 0);
    const struct web_request request = {.method = "POST",
                                        .path = path,
                                        .headers = {&session, 1},
                                        .body = assay_bytes_of(text),
                                        .now_s = SCRATCH_NOW_S};
    struct web_response response = {0};

    web_desk_answer(&sample->room, &request, &response);
    json_t *answer = json_loadb((const char *)response.body.data,
                                response.body.len, 0, NULL);
    const char *token = json_string_value(json_object_get(answer, member));

    ASSAY_CHECK(token != NULL);
    (void)snprintf(token_out, TOKEN_SIZE, "%s", token);
    json_decref(answer);
    web_response_clear(&response);
    free(text);
    json_decref(body);
}

static json_t *sign_login(const uint8_t *secret, const char *text)
{
    const uint8_t *key = secret + ASSAY_SECRET_SIZE - ASSAY_KEY_SIZE;
    uint8_t header[6 + ASSAY_KEY_SIZE] = {0xa2, 0x01, 0x27, 0x04, 0x58, 0x20};
    uint8_t signature[ASSAY_SIGNATURE_SIZE];
    uint8_t message[STATEMENT_SIZE];
    char key_text[ASSAY_ID_TEXT_MAX];
    struct assay_buffer base64 = {0};
    struct assay_cbor_writer writer;

    memcpy(header + 6, key, ASSAY_KEY_SIZE);
    assay_cbor_writer_init(&writer, message, sizeof(message));
    assay_cbor_write_array(&writer, 4);
    assay_cbor_write_text(&writer, assay_bytes_of("Signature1"));
    assay_cbor_write_bytes(&writer,
                           (struct assay_bytes){header, sizeof(header)});
    assay_cbor_write_bytes(&writer, assay_bytes_of("assay-login/1"));
    assay_cbor_write_bytes(&writer, assay_bytes_of(text));
    assay_key_sign(secret, (struct assay_bytes){message, writer.len},
                   signature);
    requests_add_base64(&base64,
                        (struct assay_bytes){signature, sizeof(signature)});
    assay_id_format(ASSAY_ID_KEY, key, key_text);
    json_t *statement = json_pack("{ssssss%}", "text", text, "key", key_text,
                                  "signature", base64.data, base64.len);

    assay_buffer_clear(&base64);
    return statement;
}

static void log_in(const struct sample_room *sample,
                   char session_out[TOKEN_SIZE])
{
    char challenge[TOKEN_SIZE];
    char grant[ASSAY_ID_TEXT_MAX];
    char text[STATEMENT_SIZE];

    call(sample, WEB_DESK_PATH "hello", json_object(), "challenge", challenge);
    assay_id_format(ASSAY_ID_RECORD,
                    history_item(sample->history, sample->editor)->id.hash,
                    grant);
    (void)snprintf(text, sizeof(text),
                   "{\"origin\":\"%s\",\"grant\":\"%s\",\"challenge\":\"%s\"}",
                   SAMPLE_ORIGIN, grant, challenge);
    call(sample, WEB_DESK_PATH "login",
         sign_login(history_secret(sample->history, sample->editor), text),
         "session", session_out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    char session[TOKEN_SIZE];
    struct requests requests = {.sample = sample_room_get(),
                                .folder = WEB_DESK_PATH,
                                .session = session,
                                .lines = {data, data_len}};
    struct store_ledger *ledger = requests.sample->room.ledger;
    uint64_t record_count = scratch_ledger_stats(ledger).records;

    log_in(requests.sample, session);
    while (requests_next(&requests)) {
        if (requests.response.status == 200) {
            ASSAY_CHECK(requests.response.exposure == WEB_PRIVATE);
            record_count = scratch_ledger_stats(ledger).records;
        }
        ASSAY_CHECK(scratch_ledger_stats(ledger).records == record_count);
    }
    return 0;
}
