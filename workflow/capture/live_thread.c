/* SPDX-License-Identifier: Apache-2.0 */
#include "live_thread.h"

#include "formats/input/media_type.h"
#include "formats/threads/services.h"
#include "system/array.h"

#include <stdio.h>

/* Answers in a row without a new post, after which no more are asked for. */
#define IDLE_MAX 3
/* The fields that a WARC file has for each answer, beside its address. */
#define WARC_FIELDS_SIZE 1024

#define TOO_LARGE "The thread is too large to fetch whole."
#define TOO_SLOW                                                               \
    "Fetching the whole thread takes too long. Try a longer timeout."

struct paging {
    struct capture_job job; /* A copy, with the time that is left. */
    struct capture_live_thread *live;
    struct fmt_collector collector;
    struct assay_buffer bodies; /* Unpacked, under one limit. */
    uint64_t deadline_ms;
    size_t size_left;
    bool has_ended;
    char sentence[64];
    const char *refusal; /* Of the latest answer; or NULL. */
};

static unsigned status_of(const struct capture_visit *visit)
{
    return fmt_http_status(
        assay_buffer_bytes(&capture_visit_page(visit)->head));
}

static void stop(struct paging *paging, const char *why)
{
    paging->refusal = why;
    paging->has_ended = true;
}

static bool was_sent_to_login(const struct capture_visit *visit)
{
    const char *url = (const char *)capture_visit_page(visit)->url.data;

    return visit->count > 1 &&
           (strstr(url, "/login") != NULL || strstr(url, "/sign_in") != NULL);
}

/* Whether the answer is what was asked for. If not, notes why. */
static bool accept_visit(struct paging *paging,
                         const struct capture_visit *visit)
{
    const unsigned status = status_of(visit);

    for (size_t i = 0; i < visit->count; i++) {
        const struct fmt_exchange *answer = &visit->exchanges[i];
        const size_t size = answer->body.len + answer->head.len +
                            answer->request.len + 2 * answer->url.len +
                            WARC_FIELDS_SIZE;

        paging->size_left -=
            size < paging->size_left ? size : paging->size_left;
    }
    if (status == 429) {
        stop(paging, "The site has had too many requests (HTTP 429). Try again "
                     "later, or save the page in your browser.");
    } else if (status == 401 || status == 403 || was_sent_to_login(visit)) {
        paging->refusal = FMT_THREAD_LOGIN;
    } else if (status == 404 || status == 410) {
        paging->refusal = "The site has no such posts (HTTP 404 or 410). They "
                          "may be deleted, or need a login.";
    } else if (!fmt_http_is_whole(status)) {
        (void)snprintf(paging->sentence, sizeof(paging->sentence),
                       "The site answered with the error HTTP %u.", status);
        paging->refusal = paging->sentence;
    } else {
        return true;
    }
    return false;
}

static void take_answer(struct paging *paging, struct fmt_exchange *answer)
{
    struct fmt_collector *collector = &paging->collector;
    const size_t added_count = collector->added_count;
    struct fmt_thread_file file;
    enum assay_err err = fmt_thread_unpack(answer, &paging->bodies, &file);

    if (err != ASSAY_OK) {
        stop(paging, err == ASSAY_E_LIMIT
                         ? TOO_LARGE
                         : "An answer of the site can't be unpacked.");
        return;
    }
    fmt_thread_add(collector, &file);
    if (collector->added_count == added_count) {
        return;
    }
    /* A refusal no longer matters if the posts come another way. */
    if (added_count == 0 || fmt_http_is_html(file.media_type)) {
        paging->refusal = NULL;
    }
    err = SYSTEM_ARRAY_PUSH(paging->live->answers, paging->live->answer_count,
                            answer);
    fmt_collector_fail(collector, err);
    if (err == ASSAY_OK) {
        *answer = (struct fmt_exchange){0};
    }
}

static const char *sentence_for(enum capture_reason reason)
{
    if (reason == CAPTURE_TIMED_OUT) {
        return TOO_SLOW;
    }
    if (reason == CAPTURE_PRIVATE_ADDRESS) {
        return "Further posts are at a private address, so they were not "
               "fetched.";
    }
    return reason == CAPTURE_PAGE_TOO_LARGE
               ? TOO_LARGE
               : "The site could not be reached for further posts.";
}

static void ask(struct paging *paging, const char *url)
{
    const struct capture_terms terms = {.size_max = paging->size_left};
    const uint64_t now_ms = capture_fetch_now_ms();
    struct capture_visit visit = {.count = 0};

    if (now_ms >= paging->deadline_ms || paging->size_left == 0) {
        stop(paging, paging->size_left == 0 ? TOO_LARGE : TOO_SLOW);
        return;
    }
    paging->job.timeout_s =
        (unsigned)((paging->deadline_ms - now_ms + 999) / 1000);
    const enum capture_reason reason =
        capture_fetch_on_terms(&paging->job, url, &terms, &visit);

    if (reason != CAPTURE_OK) {
        stop(paging, sentence_for(reason));
        fmt_collector_fail(&paging->collector, paging->job.err);
    } else if (accept_visit(paging, &visit)) {
        take_answer(paging, &visit.exchanges[visit.count - 1]);
    }
    capture_visit_clear(&visit);
}

static void ask_for_rest(struct paging *paging)
{
    struct fmt_collector *collector = &paging->collector;
    const char *url = NULL;
    size_t idle_count = 0;

    for (size_t asked = 0;
         !paging->has_ended && (url = fmt_collector_next(collector)) != NULL;
         asked++) {
        const size_t count = collector->count;

        if (asked == CAPTURE_THREAD_REQUESTS_MAX) {
            stop(paging, "The thread's pages don't end, so paging stopped "
                         "after 600 requests.");
        } else if (idle_count == IDLE_MAX) {
            stop(paging, paging->refusal != NULL
                             ? paging->refusal
                             : "The site's further pages have no new posts, so "
                               "paging stopped.");
        } else {
            ask(paging, url);
        }
        idle_count = collector->count == count ? idle_count + 1 : 0;
    }
    collector->next_page = NULL;
}

enum assay_err capture_live_thread_read(const struct capture_job *job,
                                        const struct capture_visit *visit,
                                        uint64_t began_ms,
                                        struct capture_live_thread *live)
{
    struct paging paging = {.job = *job,
                            .live = live,
                            .deadline_ms =
                                began_ms + (uint64_t)job->timeout_s * 1000,
                            .size_left = CAPTURE_FETCH_SIZE_MAX};
    struct fmt_collector *collector = &paging.collector;
    struct fmt_thread_file file = {
        .bytes = assay_bytes_of(""),
        .url = assay_buffer_bytes(&visit->exchanges[0].url)};
    const bool has_page = accept_visit(&paging, visit);
    const char *first_refusal = paging.refusal;
    enum assay_err err = has_page ? fmt_thread_unpack(capture_visit_page(visit),
                                                      &live->page, &file)
                                  : ASSAY_OK;

    if (err != ASSAY_OK) {
        return err;
    }
    if (file.media_type.len == 0) {
        file.media_type = assay_bytes_of(fmt_media_type("", file.bytes));
    }
    fmt_thread_begin(collector, &file);
    ask_for_rest(&paging);
    if (collector->count == 0 && !has_page) {
        paging.refusal = first_refusal;
    }
    if (paging.refusal != NULL) {
        live->refusal =
            fmt_collector_copy(collector, assay_bytes_of(paging.refusal));
        fmt_collector_problem(collector, live->refusal);
    }
    if (collector->count == 0 && !has_page) {
        fmt_collector_fail(collector, ASSAY_E_NOT_FOUND);
    }
    file.wants_only_posts = live->wants_only_posts;
    assay_buffer_clear(&paging.bodies);
    return fmt_thread_end(collector, &file, &live->thread);
}

void capture_live_thread_clear(struct capture_live_thread *live)
{
    for (size_t i = 0; i < live->answer_count; i++) {
        fmt_exchange_clear(&live->answers[i]);
    }
    free(live->answers);
    assay_buffer_clear(&live->page);
    fmt_thread_clear(&live->thread);
}
