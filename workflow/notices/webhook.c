/* SPDX-License-Identifier: Apache-2.0 */
/* A notice as a chat message. */
#include "send.h"

#include "../capture/fetch.h"

#include <jansson.h>
#include <stdlib.h>

/* Chat servers answer with a word, or with an error page. */
#define ANSWER_MAX ((size_t)1024 * 1024)

/* Slack and Mattermost have no way of escaping in common. Both leave a code
 * span alone, apart from these signs, which become look-alikes. */
static void add_name(struct assay_buffer *out, const char *name)
{
    static const char signs[] = "`<>@";
    static const uint32_t look_alikes[] = {0x2018, 0x2039, 0x203a, 0xff20};

    assay_buffer_add_byte(out, '`');
    for (; *name != '\0'; name++) {
        const char *sign = strchr(signs, *name);

        if (sign != NULL) {
            assay_buffer_add_char(out, look_alikes[sign - signs]);
        } else {
            assay_buffer_add_byte(out, (uint8_t)*name);
        }
    }
    assay_buffer_add(out, assay_bytes_of("`: "));
}

/* malloc'ed; NULL without memory. */
static char *json_of(const struct notice_text *text)
{
    struct assay_buffer all = {0};

    if (text->desk[0] != '\0') {
        add_name(&all, text->desk);
    }
    assay_buffer_add(&all, assay_bytes_of(text->title));
    assay_buffer_add_byte(&all, '\n');
    assay_buffer_add(&all, assay_buffer_bytes(&text->body));
    json_t *object =
        json_pack("{ss%}", "text", (const char *)all.data, all.len);
    char *json = all.has_failed ? NULL : json_dumps(object, JSON_COMPACT);

    json_decref(object);
    assay_buffer_clear(&all);
    return json;
}

static bool is_first_request(void *context, const char *url)
{
    const struct capture_visit *visit = context;

    (void)url;
    return visit->count == 1;
}

static struct notice_result result_of(enum capture_reason reason,
                                      const struct capture_visit *visit)
{
    struct notice_result result = {.failure = NOTICE_UNREACHABLE};

    if (visit->count > 1) {
        result.failure = NOTICE_REDIRECTED;
    } else if (reason == CAPTURE_PRIVATE_ADDRESS) {
        result.failure = NOTICE_PRIVATE_ADDRESS;
    } else if (reason == CAPTURE_TIMED_OUT) {
        result.failure = NOTICE_TIMED_OUT;
    } else if (reason == CAPTURE_OK) {
        result.status = fmt_http_status(
            assay_buffer_bytes(&capture_visit_page(visit)->head));
        result.failure =
            result.status / 100 == 2 ? NOTICE_DELIVERED : NOTICE_REFUSED;
    }
    if (result.failure == NOTICE_REFUSED) {
        result.reason = system_reason_of(
            assay_buffer_bytes(&capture_visit_page(visit)->body));
    }
    return result;
}

struct notice_result notice_send_webhook(const char *url, bool allows_private,
                                         const struct notice_text *text,
                                         const struct store_watch *watch)
{
    char *json = json_of(text);
    struct capture_job job = {.allows_private = allows_private,
                              .timeout_s = NOTICE_TIMEOUT_S,
                              .post = json,
                              .watch = watch};
    struct capture_visit visit = {.count = 0};
    const struct capture_terms terms = {
        .size_max = ANSWER_MAX, .context = &visit, .may_ask = is_first_request};
    const enum capture_reason reason =
        json != NULL ? capture_fetch_on_terms(&job, url, &terms, &visit)
                     : CAPTURE_FAILED;
    const struct notice_result result = result_of(reason, &visit);

    capture_visit_clear(&visit);
    free(json);
    return result;
}
