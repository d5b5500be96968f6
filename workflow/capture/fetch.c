/* SPDX-License-Identifier: Apache-2.0 */
#include "fetch.h"

#include "hollow_page.h"
#include "public_address.h"
#include "system/http.h"

#include "assay_features.h"
#include "formats/url/clean.h"
#include "protocol/check.h"
#include "protocol/text.h"
#include "store/url/split.h"

#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define AGENT "assay/" ASSAY_VERSION

/* What all requests of a page share. */
struct client {
    struct system_http *http;
    const struct capture_terms *terms;
    struct assay_buffer
        *forward; /* Holds the address that a page forwards to. */
};

/* One request on its way. */
struct transfer {
    struct capture_job *job;
    struct fmt_exchange *exchange;
    size_t size_max;                  /* What its body may have. */
    bool has_body;                    /* Fields that follow are trailers. */
    char closed[FMT_HTTP_SERVER_MAX]; /* An address that is not public. */
    struct system_http_response response;
};

const char *capture_fetch_agent(void)
{
    return AGENT;
}

const char *capture_fetch_user_agent(void)
{
    return "Mozilla/5.0 (compatible; " AGENT ")";
}

const struct fmt_exchange *capture_visit_page(const struct capture_visit *visit)
{
    ASSAY_CHECK(visit->count > 0);
    return &visit->exchanges[visit->count - 1];
}

void capture_visit_clear(struct capture_visit *visit)
{
    for (size_t index = 0; index < visit->count; index++) {
        fmt_exchange_clear(&visit->exchanges[index]);
    }
    visit->count = 0;
}

static bool may_connect(void *context, const struct sockaddr *address)
{
    struct transfer *transfer = context;

    if (transfer->job->allows_private || capture_address_is_public(address)) {
        return true;
    }
    capture_address_name(address, transfer->closed, sizeof(transfer->closed));
    return false;
}

/* The proxy may choose any address of the host, so all have to be public. */
static bool may_proxy(void *context, const char *host)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct transfer *transfer = context;
    struct addrinfo *found = NULL;
    bool is_public = true;

    if (transfer->job->allows_private) {
        return true;
    }
    if (getaddrinfo(host, NULL, &hints, &found) != 0) {
        is_public = system_proxy_may_look_up(host);
        if (!is_public) {
            (void)snprintf(transfer->closed, sizeof(transfer->closed), "%.40s",
                           host);
        }
        return is_public;
    }
    for (const struct addrinfo *at = found; at != NULL; at = at->ai_next) {
        is_public &= may_connect(transfer, at->ai_addr);
    }
    freeaddrinfo(found);
    return is_public;
}

static enum assay_err take_body(void *context, struct assay_bytes piece)
{
    struct transfer *transfer = context;

    transfer->has_body = true;
    return fmt_buffer_add(&transfer->exchange->body, piece, transfer->size_max);
}

static enum assay_err take_head(void *context, struct assay_bytes line)
{
    struct transfer *transfer = context;
    struct assay_buffer *head = &transfer->exchange->head;

    if (transfer->has_body) {
        return ASSAY_OK;
    }
    if (line.len > 5 && memcmp(line.data, "HTTP/", 5) == 0) {
        head->len = 0; /* The head before only said that this one comes. */
    }
    return fmt_buffer_add(head, line, FMT_HTTP_HEAD_MAX);
}

static enum assay_err take_request(void *context, struct assay_bytes sent)
{
    struct transfer *transfer = context;
    struct assay_buffer *request = &transfer->exchange->request;

    request->len = 0; /* It is sent again where a connection was closed. */
    return fmt_buffer_add(request, sent, FMT_HTTP_HEAD_MAX);
}

static enum assay_err tell_progress(void *context, uint64_t done,
                                    uint64_t total)
{
    const struct transfer *transfer = context;

    return store_watch_tell(transfer->job->watch, done, total);
}

static void perform(const struct client *client, struct transfer *transfer,
                    long left_ms)
{
    const char *const *fields = client->terms->fields;
    struct fmt_exchange *exchange = transfer->exchange;
    struct system_http_request request = {
        .url = (const char *)exchange->url.data,
        .agent = capture_fetch_user_agent(),
        /* Some pages redirect to themselves until a cookie comes back. */
        .keeps_cookies = true,
        .proxy = SYSTEM_PROXY_OWN,
        /* In a tunnel, the answer that is saved is the server's own. */
        .always_tunnels = true,
        .announced_len_max = transfer->size_max,
        .timeout_ms = left_ms,
        .connect_timeout_ms = left_ms,
        .hooks = {.context = transfer,
                  .sent = take_request,
                  .header = take_head,
                  .body = take_body,
                  .progress = tell_progress,
                  .may_connect = may_connect,
                  .may_proxy = may_proxy}};

    system_http_add_header(client->http, ASSAY_HAS_ZLIB
                                             ? "Accept-Encoding: gzip"
                                             : "Accept-Encoding: identity");
    for (size_t i = 0; fields != NULL && fields[i] != NULL; i++) {
        system_http_add_header(client->http, fields[i]);
    }
    if (transfer->job->post != NULL) {
        system_http_add_header(client->http, "Content-Type: application/json");
        request.post = assay_bytes_of(transfer->job->post);
    }
    system_http_send(client->http, &request, &transfer->response);
    (void)snprintf(exchange->server, sizeof(exchange->server), "%s",
                   transfer->response.server);
    exchange->time_s = (uint64_t)time(NULL);
    fmt_http_clean(&exchange->request);
    fmt_http_clean(&exchange->head);
}

static enum capture_reason fail(const struct transfer *transfer,
                                const char *url)
{
    const struct system_http_response *response = &transfer->response;
    const bool is_in_head =
        !transfer->has_body && transfer->exchange->head.len > 0;
    struct capture_job *job = transfer->job;

    if (response->result == SYSTEM_HTTP_HEAD_TOO_LARGE ||
        (response->err == ASSAY_E_LIMIT && is_in_head)) {
        return capture_fail(job, CAPTURE_HEADERS_TOO_LARGE, url, "");
    }
    if (response->result == SYSTEM_HTTP_BODY_TOO_LARGE ||
        response->err == ASSAY_E_LIMIT) {
        return capture_fail(job, CAPTURE_PAGE_TOO_LARGE, url, "");
    }
    if (response->err != ASSAY_OK) {
        return capture_fail_err(job, url, response->err);
    }
    if (response->result == SYSTEM_HTTP_TIMED_OUT) {
        return capture_fail_number(job, CAPTURE_TIMED_OUT, url, job->timeout_s);
    }
    if (transfer->closed[0] != '\0') {
        return capture_fail(job, CAPTURE_PRIVATE_ADDRESS, url,
                            transfer->closed);
    }
    return capture_fail(job, CAPTURE_UNREACHABLE, url, response->detail);
}

/* Begins the next exchange of a visit, where its address is one of the web. */
static enum capture_reason begin_exchange(struct capture_job *job,
                                          struct capture_visit *visit,
                                          const char *url)
{
    if (visit->count == CAPTURE_FETCH_REDIRECTS_MAX + 1) {
        return capture_fail(job, CAPTURE_TOO_MANY_REDIRECTS,
                            (const char *)visit->exchanges[0].url.data, "");
    }
    struct fmt_exchange *exchange = &visit->exchanges[visit->count++];
    enum assay_err err =
        fmt_exchange_set_url(exchange, assay_bytes_of(url), false);

    if (fmt_url_has_user(assay_bytes_of(url))) {
        return CAPTURE_PASSWORD_IN_URL;
    }
    if (err == ASSAY_E_NOMEM) {
        return capture_fail_err(job, url, err);
    }
    if (err != ASSAY_OK ||
        !assay_text_is_url(assay_buffer_bytes(&exchange->url))) {
        return capture_fail(
            job, visit->count > 1 ? CAPTURE_BAD_REDIRECT : CAPTURE_BAD_URL, url,
            "");
    }
    return CAPTURE_OK;
}

/* Where the last answer leads; NULL if it is the page. A page that forwards to
 * an address of this visit is saved as it is. */
static const char *next_url(const struct client *client,
                            const struct capture_visit *visit,
                            const struct system_http_response *response)
{
    const char *url = response->redirect;

    if (url != NULL || !client->terms->follows_refresh ||
        !capture_hollow_next(capture_visit_page(visit), client->forward)) {
        return url;
    }
    url = (const char *)client->forward->data;
    const struct assay_bytes page = {client->forward->data, strcspn(url, "#")};
    for (size_t i = 0; i < visit->count; i++) {
        if (assay_bytes_equal(page,
                              assay_buffer_bytes(&visit->exchanges[i].url))) {
            return NULL;
        }
    }
    return url;
}

/* By a short link's cookies, the page could still know who has shared it. */
static enum assay_err forget_cookies(struct client *client)
{
    system_http_close(client->http);
    client->http = NULL;
    return system_http_open(&client->http);
}

/* Goes from answer to answer. */
static enum capture_reason follow(struct client *client,
                                  struct capture_job *job, const char *url,
                                  struct capture_visit *visit)
{
    const struct capture_terms *terms = client->terms;
    long left_ms = (long)job->timeout_s * 1000;
    size_t size_max = terms->size_max;

    while (url != NULL) {
        enum capture_reason reason = begin_exchange(job, visit, url);
        struct fmt_exchange *exchange = &visit->exchanges[visit->count - 1];
        struct transfer transfer = {
            .job = job, .exchange = exchange, .size_max = size_max};

        if (reason != CAPTURE_OK) {
            return reason;
        }
        const char *asked = (const char *)exchange->url.data;
        const enum assay_err err =
            exchange->sender.len > 0 ? forget_cookies(client) : ASSAY_OK;

        if (err != ASSAY_OK) {
            return capture_fail_err(job, asked, err);
        }
        if (terms->may_ask != NULL && !terms->may_ask(terms->context, asked)) {
            return capture_fail(job, CAPTURE_NOT_TAKEN, asked, "");
        }
        perform(client, &transfer, left_ms);
        if (transfer.response.result != SYSTEM_HTTP_OK) {
            return fail(&transfer, asked);
        }
        size_max -= exchange->body.len;
        left_ms -= transfer.response.took_ms;
        if (left_ms <= 0) {
            return capture_fail_number(job, CAPTURE_TIMED_OUT, asked,
                                       job->timeout_s);
        }
        url = next_url(client, visit, &transfer.response);
    }
    return CAPTURE_OK;
}

enum capture_reason capture_fetch_on_terms(struct capture_job *job,
                                           const char *url,
                                           const struct capture_terms *terms,
                                           struct capture_visit *visit_out)
{
    struct assay_buffer forward = {0};
    struct client client = {.terms = terms, .forward = &forward};
    const enum assay_err err = system_http_open(&client.http);

    if (err != ASSAY_OK) {
        return capture_fail_err(job, url, err);
    }
    const enum capture_reason reason = follow(&client, job, url, visit_out);

    system_http_close(client.http);
    assay_buffer_clear(&forward);
    return reason;
}

enum capture_reason capture_fetch_page(struct capture_job *job, const char *url,
                                       struct capture_visit *visit_out)
{
    const struct capture_terms terms = {.size_max = CAPTURE_FETCH_SIZE_MAX};

    return capture_fetch_on_terms(job, url, &terms, visit_out);
}

uint64_t capture_fetch_now_ms(void)
{
    struct timespec now;

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}
