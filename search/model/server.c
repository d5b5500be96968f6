/* SPDX-License-Identifier: Apache-2.0 */
#include "server.h"

#include "../words/url_terms.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "rest.h"
#include "system/files.h"
#include "system/http.h"
#include "system/library.h"
#include "system/lock.h"

#include <float.h>
#include <jansson.h>
#include <poll.h>
#include <stdio.h>

/* About the 128 tokens on which such models are trained. A server refuses a
 * text that is too long for it, which is then halved. */
#define LETTERS_MAX 480
#define LETTERS_MIN 60

#define ANSWER_MAX                                                             \
    ((size_t)SEARCH_SERVER_TEXTS_MAX * SEARCH_DIMENSIONS_MAX * 64)
#define TURN "turn.lock"
#define TURN_MS 300
#define STEP_MS 20

static const long timeouts_ms[] = {[SEARCH_HURRIED] = 1500,
                                   [SEARCH_BACKGROUND] = 10000,
                                   [SEARCH_PATIENT] = 30000};

struct request {
    struct search_model *model;
    enum search_patience patience;
    struct assay_buffer answer;
    long timeout_ms;
};

static json_t *input_of(struct assay_bytes text, size_t letters_max)
{
    struct assay_buffer kept = {0};
    size_t count = 0;

    for (size_t pos = 0; pos < text.len && count < letters_max;) {
        const size_t end = assay_ascii_until(text, pos, " \t\r\n");
        const struct assay_bytes run = assay_ascii_slice(text, pos, end);

        if (run.len > 0 && !search_address_is(run)) {
            assay_buffer_add(&kept, assay_bytes_of(count++ > 0 ? " " : ""));
            for (size_t at = 0; at < run.len && count < letters_max; count++) {
                const uint32_t code = assay_text_next(run, &at);

                assay_buffer_add_char(&kept, code < ' ' ? ' ' : code);
            }
        }
        pos = end + 1;
    }
    json_t *input =
        json_stringn((const char *)assay_buffer_bytes(&kept).data, kept.len);
    const bool is_usable = input != NULL && kept.len > 0;

    assay_buffer_clear(&kept);
    if (is_usable) {
        return input;
    }
    json_decref(input);
    return json_string("?");
}

static char *body_of(const struct search_choice *choice,
                     const struct assay_bytes *texts, size_t count,
                     size_t letters_max)
{
    json_t *inputs = json_array();

    for (size_t i = 0; i < count; i++) {
        (void)json_array_append_new(inputs, input_of(texts[i], letters_max));
    }
    json_t *object = json_pack("{s:o, s:s*}", "input", inputs, "model",
                               choice->name[0] != '\0' ? choice->name : NULL);
    char *body = json_dumps(object, JSON_COMPACT);

    json_decref(object);
    return body;
}

static enum assay_err take_answer(void *context, struct assay_bytes piece)
{
    struct request *request = context;

    assay_buffer_add(&request->answer, piece);
    return request->answer.len > ANSWER_MAX
               ? ASSAY_E_LIMIT
               : assay_buffer_err(&request->answer);
}

static enum assay_err check_stop(void *context, uint64_t done, uint64_t total)
{
    const struct request *request = context;

    (void)done;
    (void)total;
    return search_model_is_stopped(request->model) ? ASSAY_E_STOPPED : ASSAY_OK;
}

static enum assay_err post(struct request *request, const char *body,
                           struct system_http_response *response_out)
{
    const struct search_model *model = request->model;
    struct system_http_request message = {
        .url = model->choice.url,
        .post = assay_bytes_of(body),
        .proxy = SYSTEM_PROXY_NEVER, /* The texts may be drafts. */
        .timeout_ms = request->timeout_ms,
        .hooks = {
            .context = request, .body = take_answer, .progress = check_stop}};
    struct system_http *http = NULL;
    const enum assay_err err = system_http_open(&http);

    if (err != ASSAY_OK) {
        return err;
    }
    request->answer.len = 0;
    system_http_add_header(http, "Content-Type: application/json");
    system_http_send(http, &message, response_out);
    system_http_close(http);
    return ASSAY_OK;
}

/* ASSAY_E_LIMIT if shorter texts may help. */
static enum assay_err send_once(struct request *request, const char *body)
{
    struct search_model *model = request->model;
    struct system_http_response response;
    const enum assay_err err = post(request, body, &response);

    if (err != ASSAY_OK) {
        return search_model_fail(model, err, assay_err_phrase(err));
    }
    if (search_model_is_stopped(model)) {
        return search_model_fail(model, ASSAY_E_STOPPED, "interrupted");
    }
    if (response.status == 503) {
        return search_model_fail(model, ASSAY_E_BUSY, "its server is starting");
    }
    if (response.result != SYSTEM_HTTP_OK) {
        if (request->patience == SEARCH_HURRIED) {
            search_server_doubt(model);
        } else {
            search_server_set_resting(model, true);
        }
        return search_model_fail(model,
                                 response.result == SYSTEM_HTTP_TIMED_OUT
                                     ? ASSAY_E_BUSY
                                     : ASSAY_E_IO,
                                 response.phrase);
    }
    /* The answer's own words may repeat a draft. */
    (void)snprintf(model->detail, sizeof(model->detail),
                   "its server answered with HTTP status %ld", response.status);
    if (response.status == 400 || response.status == 413 ||
        response.status == 422 || response.status == 500) {
        return ASSAY_E_LIMIT;
    }
    return response.status == 200 ? ASSAY_OK : ASSAY_E_IO;
}

static bool read_vector(const json_t *numbers, struct search_vector *vector_out)
{
    float values[SEARCH_DIMENSIONS_MAX];
    const size_t count = json_array_size(numbers);

    if (count == 0 || count > SEARCH_DIMENSIONS_MAX) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        const json_t *number = json_array_get(numbers, i);
        const double value = json_number_value(number);

        if (!json_is_number(number) || value > FLT_MAX || value < -FLT_MAX) {
            return false;
        }
        values[i] = (float)value;
    }
    vector_out->count = count;
    search_vector_round(values, count, vector_out->values);
    return true;
}

static enum assay_err read_answer(struct request *request, size_t count,
                                  struct search_vector *vectors_out)
{
    json_t *answer =
        json_loadb((const char *)assay_buffer_bytes(&request->answer).data,
                   request->answer.len, 0, NULL);
    const json_t *list = json_object_get(answer, "data");
    unsigned missing = (1U << count) - 1;

    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *entry = json_array_get(list, i);
        const json_t *index = json_object_get(entry, "index");
        const size_t at = index != NULL ? (size_t)json_integer_value(index) : i;

        if (at < count && read_vector(json_object_get(entry, "embedding"),
                                      &vectors_out[at])) {
            missing &= ~(1U << at);
        }
    }
    json_decref(answer);
    return missing == 0
               ? ASSAY_OK
               : search_model_fail(request->model, ASSAY_E_MALFORMED,
                                   "its server's answer has no vectors");
}

/* A crowd of readers must not queue at the model. Returns the lock, or -1. */
static int take_turn(const struct search_model *model)
{
    const int fd = system_lock_open(model->folder, TURN);

    for (int ms = 0; fd >= 0 && ms < TURN_MS; ms += STEP_MS) {
        if (system_lock_try(fd, SYSTEM_LOCK_EXCLUSIVE) == ASSAY_OK) {
            return fd;
        }
        (void)poll(NULL, 0, STEP_MS);
    }
    system_files_close(fd);
    return -1;
}

enum assay_err search_server_ask(struct search_model *model,
                                 enum search_patience patience,
                                 const struct assay_bytes *texts, size_t count,
                                 struct search_vector *vectors_out)
{
    /* One text is soon read, and somebody may be waiting for the answer. */
    const bool is_brief = patience == SEARCH_PATIENT && count == 1;
    struct request request = {
        .model = model,
        .patience = patience,
        .timeout_ms = timeouts_ms[is_brief ? SEARCH_BACKGROUND : patience]};
    enum assay_err err = ASSAY_E_LIMIT;

    if (search_server_is_resting(model)) {
        return search_model_fail(model, ASSAY_E_BUSY,
                                 "its server has just failed");
    }
    if (!system_http_load()) {
        return search_model_fail(model, ASSAY_E_LIBRARY,
                                 system_library_phrase(ASSAY_E_LIBRARY));
    }
    const int turn = patience == SEARCH_HURRIED ? take_turn(model) : -1;

    if (patience == SEARCH_HURRIED && turn < 0) {
        return search_model_fail(model, ASSAY_E_BUSY, "its server is busy");
    }
    for (size_t letters = LETTERS_MAX;
         err == ASSAY_E_LIMIT && letters >= LETTERS_MIN; letters /= 2) {
        char *body = body_of(&model->choice, texts, count, letters);

        err = body == NULL ? ASSAY_E_NOMEM : send_once(&request, body);
        free(body);
    }
    if (err == ASSAY_OK) {
        err = read_answer(&request, count, vectors_out);
    }
    system_files_close(turn);
    system_http_leave_thread();
    assay_buffer_clear(&request.answer);
    return err;
}
