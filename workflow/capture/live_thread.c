/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page is read first. If an address on the way to it looks like a thread's,
 * its service is asked for the posts, from the last address back to the first.
 * Many articles have such addresses, too. So without posts, the fetch is
 * refused only if the page itself looks like a gate (hollow_page.h), or if the
 * host is the service's own.
 *
 * A fetch is partial if posts have come before an error or a limit; those posts
 * are kept. A refusal has the exit code 3. The further responses go into the
 * page's WARC file.
 *
 * If the page is refused or is a gate, but the service's API gives the posts,
 * the API's answers are saved under the API's address. --url finds that copy by
 * the address that was asked for, as it finds a page by a short link.
 */
#include "live_thread.h"

#include "formats/input/media_type.h"
#include "formats/threads/services.h"
#include "hollow_page.h"
#include "pace.h"
#include "protocol/reading/reading.h"
#include "store/captures/page.h"
#include "system/array.h"

#include <stdio.h>

/* Answers in a row without a new post, after which no more are asked for. */
#define IDLE_MAX 3
/* Of one request, after a Retry-After. */
#define RETRIES_MAX 3
/* The fields that a WARC file has for each answer, beside its address. */
#define WARC_FIELDS_SIZE 1024

#define TOO_LARGE "The thread is too large to fetch whole."
#define TOO_SLOW                                                               \
    "Fetching the whole thread takes too long. Try a longer timeout."
#define TOO_MANY                                                               \
    "The site has had too many requests (HTTP 429). Try again later, or save " \
    "the page in your browser."
#define NO_POSTS                                                               \
    "The site sent no posts, but perhaps a page for a login or a "             \
    "verification."

struct paging {
    struct capture_job job; /* A copy, with the time that is left. */
    struct capture_live_thread *live;
    struct fmt_collector collector;
    struct assay_buffer bodies; /* Unpacked, under one limit. */
    struct capture_pace pace;
    uint64_t deadline_ms;
    size_t size_left;
    bool has_ended;
    bool was_shut_out;  /* An answer has asked for a login. */
    bool was_led_away;  /* From the thread's address to another kind. */
    bool is_at_service; /* At the host of a service that has only one. */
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
    capture_pace_note(&paging->pace, visit);
    if (status == 429) {
        stop(paging, TOO_MANY);
    } else if (status == 401 || status == 403 || was_sent_to_login(visit)) {
        paging->was_shut_out = true;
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

/* False if the time would be over by then, or the wait was interrupted. */
static bool wait_for_turn(struct paging *paging, const char *url)
{
    const uint64_t turn_ms = capture_pace_next_ms(
        &paging->pace, paging->collector.expected, assay_bytes_of(url));

    if (turn_ms >= paging->deadline_ms) {
        stop(paging,
             turn_ms == paging->pace.retry_ms ? paging->refusal : TOO_SLOW);
        return false;
    }
    fmt_collector_fail(&paging->collector,
                       capture_pace_wait(paging->job.watch, turn_ms));
    return paging->collector.err == ASSAY_OK;
}

static void ask_once(struct paging *paging, const char *url)
{
    const struct fmt_service *service = paging->collector.expected;
    const char *const fields[] = {service != NULL ? service->cookie : NULL,
                                  NULL};
    const struct capture_terms terms = {.fields = fields,
                                        .size_max = paging->size_left};
    const uint64_t now_ms = capture_fetch_now_ms();
    struct capture_visit visit = {.count = 0};

    paging->pace.retry_ms = 0;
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

static void ask(struct paging *paging, const char *url)
{
    const char *earlier = paging->refusal;

    for (size_t retries = 0; wait_for_turn(paging, url); retries++) {
        paging->refusal = earlier;
        paging->has_ended = false;
        ask_once(paging, url);
        if (paging->pace.retry_ms == 0 || retries == RETRIES_MAX) {
            return;
        }
    }
}

/* Where replies are withheld, any answer may lack new posts though the next has
 * some. Only a new post leads to a further request there. */
static bool is_idle(const struct paging *paging, size_t count_before)
{
    const struct fmt_service *reader = paging->collector.reader;

    return paging->collector.count == count_before &&
           (reader == NULL || !reader->withholds_replies ||
            paging->refusal != NULL);
}

static void ask_for_rest(struct paging *paging)
{
    struct fmt_collector *collector = &paging->collector;
    const char *url = NULL;
    size_t idle_count = 0;

    paging->has_ended = false;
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
        idle_count = is_idle(paging, count) ? idle_count + 1 : 0;
    }
    collector->asked_count = collector->queue_count;
    collector->next_page = NULL;
}

/* Asks the service that the collector's address suggests. */
static void ask_service(struct paging *paging)
{
    const struct fmt_service *service = paging->collector.expected;

    paging->is_at_service |=
        service != NULL && service->domain != NULL &&
        fmt_value_is_from(&paging->collector, service->domain);
    ask_for_rest(paging);
}

static void ask_each_address(struct paging *paging)
{
    struct fmt_collector *collector = &paging->collector;
    const struct capture_visit *visit = &paging->live->visit;
    const bool is_page_located = collector->expected != NULL;

    ask_service(paging);
    for (size_t i = visit->count; i > 0 && collector->count == 0; i--) {
        if (fmt_thread_locate(
                collector, assay_buffer_bytes(&visit->exchanges[i - 1].url))) {
            paging->was_led_away = !is_page_located;
            ask_service(paging);
        }
    }
}

static enum capture_gate gate_of(const struct fmt_thread_file *file)
{
    struct assay_page page = {.media_type = file->media_type,
                              .bytes = file->bytes};
    struct assay_buffer text = {0};
    enum capture_gate gate = CAPTURE_GATE_NONE;

    if (assay_reading_text(file->media_type, file->bytes, &text) == ASSAY_OK) {
        page.text = assay_buffer_bytes(&text);
        gate = capture_gate_of(&page);
    }
    assay_buffer_clear(&text);
    return gate;
}

/* Why a page without any posts is refused; NULL if it is an ordinary one. */
static const char *judge_page(const struct paging *paging,
                              const struct fmt_thread_file *file, bool is_shown)
{
    const struct capture_live_thread *live = paging->live;

    if (!live->is_thread && !paging->job.refuses_login) {
        return NULL;
    }
    const enum capture_gate gate = gate_of(file);

    if (gate == CAPTURE_GATE_LOGIN ||
        (!is_shown && was_sent_to_login(&live->visit))) {
        return FMT_THREAD_LOGIN;
    }
    const bool is_doubted = paging->was_shut_out || paging->was_led_away;
    const bool is_gate =
        gate == CAPTURE_GATE_BRIEF ? is_doubted : gate != CAPTURE_GATE_NONE;

    if (!live->is_thread ||
        !(is_gate || (paging->is_at_service && !is_shown))) {
        return NULL;
    }
    /* Elsewhere, a 404 only says that the site has no such API. */
    const bool has_reason = paging->refusal != NULL &&
                            (paging->is_at_service || is_doubted || !is_shown);

    return has_reason ? paging->refusal : NO_POSTS;
}

/* The empty shell of a service's app is the thread's page, but a gate is not.
 */
static bool is_other_page(const struct paging *paging,
                          const struct fmt_thread_file *file)
{
    const enum capture_gate gate = gate_of(file);

    return paging->was_led_away || gate == CAPTURE_GATE_NOTICE ||
           gate == CAPTURE_GATE_LOGIN;
}

/* Each reason but these two says itself what to do. */
static const char *with_advice(struct fmt_collector *collector,
                               const char *reason)
{
    const struct fmt_service *service = collector->expected;

    if (strcmp(reason, FMT_THREAD_LOGIN) != 0 &&
        strcmp(reason, NO_POSTS) != 0) {
        return fmt_collector_copy(collector, assay_bytes_of(reason));
    }
    return fmt_collector_format(collector, "%s %s", reason,
                                service != NULL && service->advice != NULL
                                    ? service->advice
                                    : FMT_THREAD_ADVICE);
}

/* refused says why there is neither a page nor a post; or it is NULL. */
static void conclude(struct paging *paging, const char *refused)
{
    struct fmt_collector *collector = &paging->collector;
    struct capture_live_thread *live = paging->live;
    const char *reason = refused != NULL ? refused : paging->refusal;

    if (reason != NULL && collector->err == ASSAY_OK) {
        live->refusal = with_advice(collector, reason);
        fmt_collector_problem(collector, live->refusal);
    }
    if (refused != NULL) {
        live->outcome = CAPTURE_REFUSED;
        fmt_collector_fail(collector, ASSAY_E_NOT_FOUND);
    } else if (reason != NULL && collector->count > 0) {
        live->outcome = CAPTURE_PARTIAL;
    }
}

/* Begins the thread as it will be read from the saved files. A page that was
 * not sent is an empty file. */
static enum assay_err read_page(struct paging *paging,
                                const struct fmt_exchange *shown,
                                struct fmt_thread_file *file_out)
{
    struct capture_live_thread *live = paging->live;
    const struct fmt_exchange *answer = capture_visit_page(&live->visit);
    struct fmt_thread_file sent = {.bytes = assay_bytes_of(""),
                                   .url = assay_buffer_bytes(&answer->url)};
    const enum assay_err err =
        fmt_http_is_whole(status_of(&live->visit))
            ? fmt_thread_unpack(answer, &live->page, &sent)
            : ASSAY_OK;

    if (err != ASSAY_OK) {
        return err;
    }
    if (sent.media_type.len == 0) {
        sent.media_type = assay_bytes_of(fmt_media_type("", sent.bytes));
    }
    *file_out = sent;
    if (shown != NULL) {
        file_out->bytes = assay_buffer_bytes(&shown->body);
        file_out->media_type = assay_bytes_of(CAPTURE_SHOWN_TYPE);
        file_out->url = assay_buffer_bytes(&shown->url);
    }
    fmt_thread_begin(&paging->collector, file_out);
    if (shown != NULL) {
        fmt_thread_add(&paging->collector, &sent);
    }
    return ASSAY_OK;
}

enum capture_reason capture_live_thread_visit(struct capture_job *job,
                                              const char *url,
                                              struct capture_live_thread *live)
{
    /* Chromium follows a refresh by itself. */
    const struct capture_terms terms = {.size_max = CAPTURE_FETCH_SIZE_MAX,
                                        .follows_refresh =
                                            !job->uses_browser &&
                                            job->said.media_type.data == NULL};

    live->began_ms = capture_fetch_now_ms();
    return capture_fetch_on_terms(job, url, &terms, &live->visit);
}

enum assay_err capture_live_thread_read(const struct capture_job *job,
                                        const struct fmt_exchange *shown,
                                        struct capture_live_thread *live)
{
    struct paging paging = {.job = *job,
                            .live = live,
                            .deadline_ms = live->began_ms +
                                           (uint64_t)job->timeout_s * 1000,
                            .size_left = CAPTURE_FETCH_SIZE_MAX};
    struct fmt_collector *collector = &paging.collector;
    struct fmt_thread_file file;
    const enum assay_err err = read_page(&paging, shown, &file);

    if (err != ASSAY_OK) {
        return err;
    }
    const bool has_page =
        shown != NULL || fmt_http_is_whole(status_of(&live->visit));
    const bool has_own_posts = collector->count > 0;
    const char *refused = NULL;

    if (accept_visit(&paging, &live->visit) || has_own_posts || shown != NULL) {
        paging.refusal = NULL;
    } else if (!has_page) {
        refused = fmt_collector_copy(collector, assay_bytes_of(paging.refusal));
    }
    ask_each_address(&paging);
    live->is_thread = collector->expected != NULL;
    if (collector->count > 0) {
        refused = NULL;
        live->lacks_page = !has_own_posts && live->answer_count > 0 &&
                           (!has_page || is_other_page(&paging, &file));
    } else if (has_page) {
        refused = judge_page(&paging, &file, shown != NULL);
    }
    conclude(&paging, refused);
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
    capture_visit_clear(&live->visit);
    assay_buffer_clear(&live->page);
    fmt_thread_clear(&live->thread);
}
