/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Requests carry If-None-Match and If-Modified-Since. Nothing is fetched while
 * robots.txt gives a server error. The download of a Google sheet doesn't
 * consult Google's robots.txt.
 */
#include "ask.h"

#include "formats/feeds/listing.h"
#include "formats/url/clean.h"
#include "formats/warc/content_coding.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/url/compare.h"
#include "system/message.h"

#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

/* The name that robots.txt can address. */
#define AGENT "assay"

#define PAUSE_MS 1000
#define PAUSE_SLICE_MS 200
#define TIMEOUT_S 30
#define TIMEOUT_MIN_S 2

/* Failed requests in a row that end a visit. */
#define FAILURES_MAX 5

/* Each costs a pause. RFC 9309 asks for five. */
#define REDIRECTS_MAX 8

#define RETRY_AFTER_MAX_S (7 * WEBSITE_DAY_S)

/* Of robots.txt, only the beginning is read. */
#define ROBOTS_SIZE_MAX (8 * FMT_ROBOTS_SIZE_MAX)

enum {
    HTTP_NOT_MODIFIED = 304,
    HTTP_FORBIDDEN = 403,
    HTTP_NOT_FOUND = 404,
    HTTP_GONE = 410,
    HTTP_TOO_MANY = 429,
    HTTP_SERVER_ERROR = 500
};

/* One request, with its redirects. */
struct asking {
    struct website_run *run;
    const struct website_request *request;
    size_t hop_count;
    bool has_left; /* An article has redirected to another site. */
    enum website_outcome refusal; /* Why a hop was not made. */
};

enum website_outcome website_trouble(struct website_run *run,
                                     enum website_problem problem,
                                     const char *format, ...)
{
    va_list arguments;

    run->last.problem = problem;
    va_start(arguments, format);
    system_message_format(run->last.sentence, sizeof(run->last.sentence),
                          format, arguments);
    va_end(arguments);
    return WEBSITE_FAILED;
}

void website_show_trouble(struct website_run *run)
{
    if (run->shown.problem == WEBSITE_FINE) {
        run->shown = run->last;
    }
}

static void end_visit(struct website_run *run)
{
    run->has_ended = true;
    run->shown = run->last;
}

static bool tell(void *context, uint64_t done, uint64_t total)
{
    struct website_run *run = context;

    (void)done;
    (void)total;
    if (run->err == ASSAY_OK) {
        run->err =
            store_watch_tell(run->options->watch, run->report.read_count, 0);
    }
    return run->err == ASSAY_OK;
}

void website_run_wait_until(struct website_run *run, uint64_t next_s)
{
    if (next_s > run->now_s && next_s <= run->now_s + WEBSITE_DAY_S) {
        run->next_ms = capture_fetch_now_ms() + (next_s - run->now_s) * 1000;
    }
}

uint64_t website_run_next_s(const struct website_run *run)
{
    const uint64_t now_ms = capture_fetch_now_ms();

    return run->next_ms > now_ms
               ? website_now_s() + (run->next_ms - now_ms + 999) / 1000
               : 0;
}

void website_run_clear(struct website_run *run)
{
    for (size_t i = 0; i < run->origin_count; i++) {
        fmt_robots_clear(&run->origins[i].robots);
    }
}

bool website_goes_on(struct website_run *run)
{
    run->err = run->err == ASSAY_OK ? run->sql->err : run->err;
    run->is_out_of_time |= capture_fetch_now_ms() >= run->deadline_ms;
    return tell(run, 0, 0) && !run->has_ended && !run->is_out_of_time;
}

bool website_is_own(const struct website_run *run, const char *url)
{
    const struct assay_bytes text = assay_bytes_of(url);

    return store_url_is_same_site(text, assay_bytes_of(run->site->url)) ||
           store_url_is_same_site(text, assay_bytes_of(run->host));
}

static void drop_tracking(struct assay_bytes url, char *out)
{
    struct assay_bytes query = url;
    size_t len = store_url_cut(&query, "?").len;
    char mark = '?';

    memcpy(out, url.data, len);
    while (query.len > 0) {
        const struct assay_bytes pair = store_url_cut(&query, "&");

        if (!store_url_is_tracking(pair)) {
            out[len++] = mark;
            memcpy(out + len, pair.data, pair.len);
            len += pair.len;
            mark = '&';
        }
    }
    out[len] = '\0';
}

bool website_resolve(const char *base, const char *link,
                     char url_out[ASSAY_URL_MAX + 1])
{
    struct assay_buffer url = {0};
    /* robots.txt is about the path without its dot segments. */
    const bool is_whole =
        store_url_begins(assay_bytes_of(link), 0) && strstr(link, "/.") == NULL;
    char *resolved = is_whole ? NULL : system_http_resolve(base, link);
    const struct assay_bytes text = assay_bytes_of(is_whole ? link : resolved);
    const bool is_url = text.len > 0 && !fmt_url_has_user(text) &&
                        fmt_url_encode(text, false, &url) == ASSAY_OK &&
                        assay_text_is_url(assay_buffer_bytes(&url));

    if (is_url) {
        drop_tracking(assay_buffer_bytes(&url), url_out);
    }
    assay_buffer_clear(&url);
    free(resolved);
    return is_url;
}

/* Waits until the server may be asked again, longer after each failure. False
 * if the visit is over by then. */
static bool keep_distance(struct website_run *run, bool is_loopback,
                          uint64_t until_ms)
{
    struct pollfd stop = {store_watch_stop_fd(run->options->watch), POLLIN, 0};

    if (!is_loopback && run->asked_ms != 0) {
        const uint64_t rested_ms =
            run->asked_ms + ((uint64_t)PAUSE_MS << run->failure_count);

        until_ms = rested_ms > until_ms ? rested_ms : until_ms;
    }
    run->is_out_of_time |= until_ms >= run->deadline_ms;
    while (website_goes_on(run)) {
        const uint64_t now_ms = capture_fetch_now_ms();

        if (now_ms >= until_ms) {
            run->report.request_count++;
            return true;
        }
        (void)poll(&stop, 1,
                   until_ms - now_ms < PAUSE_SLICE_MS ? (int)(until_ms - now_ms)
                                                      : PAUSE_SLICE_MS);
    }
    return false;
}

static bool count_hop(struct asking *asking)
{
    if (asking->hop_count > 0) {
        asking->run->asked_ms = capture_fetch_now_ms();
    }
    if (asking->hop_count++ <= REDIRECTS_MAX) {
        return true;
    }
    asking->refusal =
        website_trouble(asking->run, WEBSITE_LOOP,
                        "%s redirects again and again, and never gives a page.",
                        asking->request->url);
    return false;
}

static enum website_outcome explain(struct asking *asking,
                                    const struct capture_job *job,
                                    enum capture_reason reason)
{
    struct website_run *run = asking->run;

    if (reason == CAPTURE_NOT_TAKEN) {
        return asking->refusal;
    }
    if (reason == CAPTURE_FAILED) {
        run->err = job->err;
        return WEBSITE_UNASKED;
    }
    if (reason == CAPTURE_TIMED_OUT && job->timeout_s < TIMEOUT_S &&
        run->answer_count > 0) {
        run->is_out_of_time = true;
        return WEBSITE_UNASKED;
    }
    if (reason == CAPTURE_TIMED_OUT) {
        run->failure_count++; /* Waiting is dear, so it counts twice. */
        return website_trouble(run, WEBSITE_SLOW,
                               "%s did not answer within %u seconds.",
                               job->subject, job->timeout_s);
    }
    if (reason == CAPTURE_PRIVATE_ADDRESS) {
        return website_trouble(run, WEBSITE_PRIVATE,
                               "%s is at %s, an address of this computer or of "
                               "a private network.",
                               job->subject, job->detail);
    }
    if (reason == CAPTURE_HEADERS_TOO_LARGE) {
        return website_trouble(run, WEBSITE_TOO_LARGE,
                               "%s has too many or too long headers.",
                               job->subject);
    }
    if (reason == CAPTURE_PAGE_TOO_LARGE) {
        return website_trouble(run, WEBSITE_TOO_LARGE,
                               "%s is larger than %zu MiB.", job->subject,
                               asking->request->size_max >> 20);
    }
    return reason == CAPTURE_UNREACHABLE
               ? website_trouble(run, WEBSITE_UNREACHABLE,
                                 "%s could not be fetched: %s.", job->subject,
                                 job->detail)
               : website_trouble(run, WEBSITE_MALFORMED,
                                 "%s redirects to an address that can't be "
                                 "fetched.",
                                 asking->request->url);
}

static enum assay_err collect(void *context, struct assay_bytes bytes)
{
    assay_buffer_add(context, bytes);
    return assay_buffer_err(context);
}

static enum assay_err unpack_file(struct assay_buffer *body, size_t size_max)
{
    struct fmt_exchange packed = {.body = *body};

    *body = (struct assay_buffer){0};
    assay_buffer_add(&packed.head,
                     assay_bytes_of("HTTP/1.1 200 OK\r\n"
                                    "Content-Encoding: gzip\r\n\r\n"));
    enum assay_err err = assay_buffer_err(&packed.head);
    if (err == ASSAY_OK) {
        err = fmt_unpack(&packed, size_max, collect, body);
    }
    fmt_exchange_clear(&packed);
    return err;
}

static enum website_outcome unpack(struct asking *asking,
                                   struct website_answer *answer)
{
    const size_t size_max = asking->request->size_max;
    enum assay_err err = fmt_unpack(capture_visit_page(&answer->visit),
                                    size_max, collect, &answer->body);

    if (err == ASSAY_OK && !asking->request->is_article &&
        assay_ascii_has(assay_buffer_bytes(&answer->body), 0, "\x1f\x8b")) {
        err = unpack_file(&answer->body, size_max);
    }
    if (err == ASSAY_E_NOMEM || err == ASSAY_E_LIBRARY) {
        asking->run->err = err;
        return WEBSITE_UNASKED;
    }
    if (err == ASSAY_E_LIMIT) {
        return website_trouble(asking->run, WEBSITE_TOO_LARGE,
                               "%s is larger than %zu MiB when it is unpacked.",
                               answer->url, size_max >> 20);
    }
    return err == ASSAY_OK
               ? WEBSITE_GOT
               : website_trouble(asking->run, WEBSITE_MALFORMED,
                                 "%s is damaged and can't be unpacked.",
                                 answer->url);
}

static void copy_field(struct assay_bytes head, const char *name,
                       char out[WEBSITE_VALIDATOR_SIZE])
{
    const struct assay_bytes value = fmt_http_field(head, name);

    out[0] = '\0';
    if (value.len > 0 && value.len < WEBSITE_VALIDATOR_SIZE &&
        assay_ascii_until(value, 0, "\r\n") == value.len) {
        memcpy(out, value.data, value.len);
        out[value.len] = '\0';
    }
}

static void keep_validators(struct website_answer *answer)
{
    copy_field(answer->head, "etag", answer->validators.etag);
    /* The page can change again within the same second. */
    if (!assay_bytes_equal(fmt_http_field(answer->head, "last-modified"),
                           fmt_http_field(answer->head, "date"))) {
        copy_field(answer->head, "last-modified", answer->validators.modified);
    }
}

/* Seconds; 0 if the server asks for no wait. */
static uint64_t read_retry_after(struct assay_bytes head, uint64_t now_s)
{
    const struct assay_bytes value = fmt_http_field(head, "retry-after");
    uint64_t wait_s = 0;

    if (value.len > 0 && !fmt_http_number(value, &wait_s)) {
        const uint64_t until_s = fmt_listing_time(value);

        wait_s = until_s > now_s ? until_s - now_s : 0;
    }
    return wait_s < RETRY_AFTER_MAX_S ? wait_s : RETRY_AFTER_MAX_S;
}

void website_trouble_budget(struct website_run *run)
{
    (void)website_trouble(
        run, WEBSITE_NO_ROOM,
        "The visit ended because it has no room to save more. Erase files that "
        "you don't need, or ask the node's operator for a larger quota or more "
        "disk space.");
    end_visit(run);
}

void website_trouble_wait(struct website_run *run, uint64_t until_s)
{
    const time_t until = (time_t)until_s;
    struct tm fields = {0};
    char text[sizeof("2025-10-09 08:00:00")] = "";

    (void)gmtime_r(&until, &fields);
    (void)strftime(text, sizeof(text), "%Y-%m-%d %H:%M:%S", &fields);
    (void)website_trouble(run, WEBSITE_WAIT,
                          "The website has asked for a pause until %s UTC. "
                          "Nothing is fetched before then.",
                          text);
    end_visit(run);
}

static enum website_outcome refused(struct website_run *run,
                                    const struct website_answer *answer,
                                    unsigned status)
{
    const uint64_t now_s = website_now_s();
    const uint64_t wait_s = read_retry_after(answer->head, now_s);
    const bool is_overloaded =
        status == HTTP_TOO_MANY || status >= HTTP_SERVER_ERROR;

    if (is_overloaded && wait_s > 0) {
        website_fact_set(run->site, WEBSITE_FACT_RETRY_AFTER_S, now_s + wait_s);
        website_trouble_wait(run, now_s + wait_s);
        return WEBSITE_UNASKED;
    }
    (void)website_trouble(run, WEBSITE_HTTP_STATUS,
                          "The server answered %u for %s.", status,
                          answer->url);
    run->was_forbidden |= status == HTTP_FORBIDDEN;
    if (status == HTTP_TOO_MANY) {
        end_visit(run);
        return WEBSITE_UNASKED;
    }
    if (status == HTTP_NOT_FOUND || status == HTTP_GONE) {
        return WEBSITE_MISSING;
    }
    return is_overloaded ? WEBSITE_FAILED : WEBSITE_REFUSED;
}

static enum website_outcome judge(struct asking *asking,
                                  struct website_answer *answer)
{
    const struct website_validators *sent = &asking->request->validators;
    const struct fmt_exchange *page = capture_visit_page(&answer->visit);

    answer->url = (const char *)page->url.data;
    answer->head = assay_buffer_bytes(&page->head);
    const unsigned status = fmt_http_status(answer->head);
    answer->is_deleted = status == HTTP_GONE;
    if (status == HTTP_NOT_MODIFIED &&
        (sent->etag[0] != '\0' || sent->modified[0] != '\0')) {
        return WEBSITE_SAME;
    }
    if (!fmt_http_is_whole(status)) {
        return refused(asking->run, answer, status);
    }
    keep_validators(answer);
    return unpack(asking, answer);
}

static enum website_outcome fetch(struct asking *asking,
                                  bool (*may_ask)(void *, const char *),
                                  struct website_answer *answer)
{
    struct website_run *run = asking->run;
    const struct website_validators *sent = &asking->request->validators;
    const uint64_t now_ms = capture_fetch_now_ms();
    const uint64_t from_ms = run->next_ms > now_ms ? run->next_ms : now_ms;
    const uint64_t left_s =
        run->deadline_ms > from_ms ? (run->deadline_ms - from_ms) / 1000 : 0;
    const struct store_watch watch = {run, tell,
                                      store_watch_stop_fd(run->options->watch)};
    struct capture_job job = {.allows_private = run->options->allows_private,
                              .timeout_s =
                                  left_s + TIMEOUT_MIN_S < TIMEOUT_S
                                      ? (unsigned)left_s + TIMEOUT_MIN_S
                                      : TIMEOUT_S,
                              .watch = &watch};
    char lines[2][WEBSITE_VALIDATOR_SIZE + sizeof("If-Modified-Since: ")];

    /* libcurl leaves out a field that has no value. */
    (void)snprintf(lines[0], sizeof(lines[0]), "If-None-Match:%s%s",
                   sent->etag[0] != '\0' ? " " : "", sent->etag);
    (void)snprintf(lines[1], sizeof(lines[1]), "If-Modified-Since:%s%s",
                   sent->modified[0] != '\0' ? " " : "", sent->modified);
    const struct capture_terms terms = {
        .fields = (const char *const[]){lines[0], lines[1], NULL},
        .size_max = asking->request->size_max,
        .context = asking,
        .may_ask = may_ask};
    const enum capture_reason reason = capture_fetch_on_terms(
        &job, asking->request->url, &terms, &answer->visit);

    if (reason != CAPTURE_NOT_TAKEN) {
        run->asked_ms = capture_fetch_now_ms();
    }
    return reason == CAPTURE_OK ? judge(asking, answer)
                                : explain(asking, &job, reason);
}

static bool is_loopback(const struct fmt_exchange *exchange)
{
    return strncmp(exchange->server, "127.", strlen("127.")) == 0 ||
           strcmp(exchange->server, "::1") == 0;
}

/* A host's first request needs no pause. */
static bool may_ask_robots(void *context, const char *url)
{
    struct asking *asking = context;

    (void)url;
    return count_hop(asking) && keep_distance(asking->run, true, 0);
}

/* RFC 9309: a robots.txt that is refused or hidden behind endless redirects
 * allows everything, and one that is unreachable allows nothing. */
static void fetch_robots(struct website_run *run, struct website_origin *origin)
{
    struct website_request request = {.size_max = ROBOTS_SIZE_MAX};
    struct asking asking = {run, &request, 0, false, WEBSITE_UNASKED};
    struct website_answer answer = {.url = NULL};

    (void)snprintf(request.url, sizeof(request.url), "%s/robots.txt",
                   origin->name);
    const enum website_outcome outcome =
        fetch(&asking, may_ask_robots, &answer);
    origin->is_loopback =
        answer.visit.count > 0 && is_loopback(&answer.visit.exchanges[0]);
    if (outcome == WEBSITE_GOT) {
        run->err = fmt_robots_read(&origin->robots,
                                   assay_buffer_bytes(&answer.body), AGENT);
    } else if (outcome == WEBSITE_FAILED && run->last.problem != WEBSITE_LOOP) {
        origin->trouble = run->last;
    }
    website_answer_clear(&answer);
}

static const struct website_origin *find_origin(struct website_run *run,
                                                const char *url)
{
    const size_t len =
        strlen(url) - store_url_split(assay_bytes_of(url)).rest.len;
    char name[WEBSITE_ORIGIN_SIZE];

    (void)snprintf(name, sizeof(name), "%.*s", (int)len, url);
    for (size_t i = 0; i < run->origin_count; i++) {
        if (strcmp(run->origins[i].name, name) == 0) {
            return &run->origins[i];
        }
    }
    run->origin_count += run->origin_count < WEBSITE_ORIGINS_MAX;
    struct website_origin *origin = &run->origins[run->origin_count - 1];
    fmt_robots_clear(&origin->robots);
    origin->trouble.problem = WEBSITE_FINE;
    memcpy(origin->name, name, sizeof(name));
    fetch_robots(run, origin);
    return origin;
}

const struct fmt_robots *website_robots(struct website_run *run,
                                        const char *url)
{
    const struct website_origin *origin = find_origin(run, url);

    if (origin->trouble.problem != WEBSITE_FINE) {
        run->last = origin->trouble;
        return NULL;
    }
    return &origin->robots;
}

static bool obey_robots(struct asking *asking, const char *url)
{
    struct website_run *run = asking->run;
    const struct website_origin *origin = find_origin(run, url);

    if (origin->trouble.problem != WEBSITE_FINE) {
        run->last = origin->trouble;
        asking->refusal = WEBSITE_FAILED;
        return false;
    }
    if (!fmt_robots_allow(&origin->robots, assay_bytes_of(url))) {
        (void)website_trouble(run, WEBSITE_ROBOTS,
                              "The website's robots.txt forbids fetching %s. "
                              "Allow the user agent \"" AGENT "\" there.",
                              url);
        asking->refusal = WEBSITE_BARRED;
        return false;
    }
    if (!keep_distance(run, origin->is_loopback, run->next_ms)) {
        return false;
    }
    run->next_ms = capture_fetch_now_ms() + origin->robots.delay_ms;
    return true;
}

static bool may_ask(void *context, const char *url)
{
    struct asking *asking = context;

    const struct website_request *request = asking->request;

    asking->has_left |= request->is_article &&
                        !website_is_own(asking->run, url) &&
                        !store_url_is_same_site(assay_bytes_of(url),
                                                assay_bytes_of(request->url));
    if (asking->has_left && !request->may_leave) {
        asking->refusal = WEBSITE_MISSING;
        return false;
    }
    return count_hop(asking) &&
           (asking->request->is_sheet ? keep_distance(asking->run, false, 0)
                                      : obey_robots(asking, url));
}

enum website_outcome website_ask(struct website_run *run,
                                 const struct website_request *request,
                                 struct website_answer *answer)
{
    struct asking asking = {run, request, 0, false, WEBSITE_UNASKED};
    enum website_outcome outcome = fetch(&asking, may_ask, answer);

    if (asking.has_left && outcome >= WEBSITE_MISSING &&
        outcome <= WEBSITE_FAILED) {
        (void)website_trouble(run, WEBSITE_NO_ARTICLES,
                              "%s redirects to another website.", request->url);
        outcome = WEBSITE_MISSING;
    }
    if (outcome == WEBSITE_GOT || outcome == WEBSITE_SAME) {
        run->failure_count = 0;
        run->answer_count++;
    } else if (outcome == WEBSITE_FAILED
                   ? run->last.problem != WEBSITE_PRIVATE
                   : outcome == WEBSITE_REFUSED && request->is_article) {
        run->failure_count++;
    }
    if (run->failure_count >= FAILURES_MAX && !run->has_ended) {
        end_visit(run);
    }
    return outcome;
}

void website_answer_clear(struct website_answer *answer)
{
    capture_visit_clear(&answer->visit);
    assay_buffer_clear(&answer->body);
}
