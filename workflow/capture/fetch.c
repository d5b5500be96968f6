/* SPDX-License-Identifier: Apache-2.0 */
#include "fetch.h"

#include "hollow_page.h"
#include "public_address.h"
#include "system/libcurl.h"
#include "web_proxy.h"

#include "formats/url/clean.h"
#include "formats/url/split.h"
#include "protocol/check.h"
#include "protocol/text.h"

#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define AGENT "assay/" ASSAY_VERSION

/* libcurl, and its handle for all requests of a page. */
struct client {
    struct system_curl lib;
    CURL *curl;
    const struct capture_terms *terms;
    struct assay_buffer
        *forward; /* Holds the address that a page forwards to. */
};

/* One request on its way. */
struct transfer {
    struct capture_job *job;
    struct fmt_exchange *exchange;
    size_t size_max; /* What its body may have. */
    bool has_body;   /* Fields that follow are trailers. */
    bool has_proxy;
    enum assay_err err;               /* Why a hook ended it. */
    char closed[FMT_HTTP_SERVER_MAX]; /* An address that is not public. */
    char why[CURL_ERROR_SIZE];
    const char *phrase; /* For an error without a why. */
};

const char *capture_fetch_agent(void)
{
    return AGENT;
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

/* libcurl asks for a socket with the address that it is about to connect to. */
static curl_socket_t open_socket(void *context, curlsocktype purpose,
                                 struct curl_sockaddr *address)
{
    struct transfer *transfer = context;

    if (purpose != CURLSOCKTYPE_IPCXN) {
        return CURL_SOCKET_BAD;
    }
    if (!transfer->job->allows_private && !transfer->has_proxy &&
        !capture_address_is_public(&address->addr)) {
        capture_address_name(&address->addr, transfer->closed,
                             sizeof(transfer->closed));
        return CURL_SOCKET_BAD;
    }
    return socket(address->family, address->socktype | SOCK_CLOEXEC,
                  address->protocol);
}

/* Adds what libcurl gives; returns how much was taken, as libcurl wants it. */
static size_t take(struct transfer *transfer, struct assay_buffer *buffer,
                   struct assay_bytes bytes, size_t max)
{
    enum assay_err err = fmt_buffer_add(buffer, bytes, max);

    if (err != ASSAY_OK) {
        transfer->err = err;
        return 0;
    }
    return bytes.len;
}

static size_t take_body(char *data, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;

    transfer->has_body = true;
    return take(transfer, &transfer->exchange->body,
                (struct assay_bytes){(const uint8_t *)data, size * count},
                transfer->size_max);
}

/* NOLINTNEXTLINE(readability-non-const-parameter): the library's signature. */
static size_t take_head(char *data, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;
    struct assay_buffer *head = &transfer->exchange->head;
    struct assay_bytes line = {(const uint8_t *)data, size * count};

    if (transfer->has_body) {
        return line.len;
    }
    if (line.len > 5 && memcmp(line.data, "HTTP/", 5) == 0) {
        head->len = 0; /* The head before only said that this one comes. */
    }
    return take(transfer, head, line, FMT_HTTP_HEAD_MAX);
}

/* What libcurl tells of its work: the request as it was sent. */
static int take_request(CURL *curl, curl_infotype type, char *data, size_t len,
                        void *context)
{
    struct transfer *transfer = context;
    struct assay_buffer *request = &transfer->exchange->request;

    (void)curl;
    if (type == CURLINFO_HEADER_OUT) {
        request->len = 0; /* It is sent again where a connection was closed. */
        (void)take(transfer, request,
                   (struct assay_bytes){(const uint8_t *)data, len},
                   FMT_HTTP_HEAD_MAX);
    }
    return 0;
}

static int tell_progress(void *context, curl_off_t total, curl_off_t done,
                         curl_off_t upload_total, curl_off_t upload_done)
{
    struct transfer *transfer = context;

    (void)upload_total;
    (void)upload_done;
    if (transfer->err == ASSAY_OK) {
        transfer->err = store_watch_tell(transfer->job->watch, (uint64_t)done,
                                         (uint64_t)total);
    }
    return transfer->err != ASSAY_OK;
}

#define SET(client, option, value)                                             \
    ASSAY_CHECK((client)->lib.curl_easy_setopt((client)->curl, option,         \
                                               value) == CURLE_OK)

/* What is the same for all requests of a page. */
static void set_rules(const struct client *client)
{
    SET(client, CURLOPT_PROTOCOLS_STR, "http,https");
    SET(client, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
    SET(client, CURLOPT_NOPROXY, "");
    /* In a tunnel, the answer that is saved is the server's own. */
    SET(client, CURLOPT_HTTPPROXYTUNNEL, 1L);
    SET(client, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    SET(client, CURLOPT_NOSIGNAL, 1L);
    /* Some pages redirect to themselves until a cookie comes back. */
    SET(client, CURLOPT_COOKIEFILE, "");
    SET(client, CURLOPT_USERAGENT, "Mozilla/5.0 (compatible; " AGENT ")");
    SET(client, CURLOPT_OPENSOCKETFUNCTION, open_socket);
    SET(client, CURLOPT_WRITEFUNCTION, take_body);
    SET(client, CURLOPT_HEADERFUNCTION, take_head);
    SET(client, CURLOPT_DEBUGFUNCTION, take_request);
    SET(client, CURLOPT_XFERINFOFUNCTION, tell_progress);
    SET(client, CURLOPT_NOPROGRESS, 0L);
    /* A look-up that hangs must not outlast the time limit. */
    SET(client, CURLOPT_QUICK_EXIT, 1L);
    const char *authorities = getenv("SSL_CERT_FILE");
    if (authorities != NULL && authorities[0] != '\0') {
        SET(client, CURLOPT_CAINFO, authorities);
    }
}

/* Notes in closed what keeps the proxy from being sent to a host. */
static void judge_host(const char *host, struct transfer *transfer)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;

    if (getaddrinfo(host, NULL, &hints, &found) != 0) {
        if (!capture_web_proxy_may_look_up(host)) {
            (void)snprintf(transfer->closed, sizeof(transfer->closed), "%.40s",
                           host);
        }
        return;
    }
    for (const struct addrinfo *at = found; at != NULL; at = at->ai_next) {
        if (!capture_address_is_public(at->ai_addr)) {
            capture_address_name(at->ai_addr, transfer->closed,
                                 sizeof(transfer->closed));
        }
    }
    freeaddrinfo(found);
}

static CURLcode choose_proxy(const struct client *client,
                             struct transfer *transfer, const char *url)
{
    const char *named = getenv(CAPTURE_WEB_PROXY_VARIABLE);
    struct capture_web_proxy proxy;

    SET(client, CURLOPT_PROXY, "");
    if (named == NULL || named[0] == '\0') {
        return CURLE_OK;
    }
    if (!capture_web_proxy_parse(assay_bytes_of(named), &proxy)) {
        transfer->phrase = CAPTURE_WEB_PROXY_VARIABLE
            " must have the form " CAPTURE_WEB_PROXY_FORM;
        return CURLE_COULDNT_RESOLVE_PROXY;
    }
    char *host = system_curl_host(&client->lib, url);

    if (host == NULL) {
        transfer->phrase = client->lib.curl_easy_strerror(CURLE_URL_MALFORMAT);
        return CURLE_URL_MALFORMAT;
    }
    transfer->has_proxy = !capture_web_proxy_is_bypassed(host);
    if (transfer->has_proxy && !transfer->job->allows_private) {
        judge_host(host, transfer);
    }
    free(host);
    if (transfer->has_proxy) {
        SET(client, CURLOPT_PROXY, named);
        SET(client, CURLOPT_PROXYPORT, (long)proxy.port);
    }
    return transfer->closed[0] == '\0' ? CURLE_OK : CURLE_COULDNT_CONNECT;
}

static CURLcode perform(const struct client *client, struct transfer *transfer,
                        const char *url, long left_ms)
{
    const char *server = NULL;

    SET(client, CURLOPT_URL, url);
    SET(client, CURLOPT_CONNECTTIMEOUT_MS, left_ms);
    SET(client, CURLOPT_TIMEOUT_MS, left_ms);
    SET(client, CURLOPT_MAXFILESIZE_LARGE, (curl_off_t)transfer->size_max);
    SET(client, CURLOPT_ERRORBUFFER, transfer->why);
    SET(client, CURLOPT_OPENSOCKETDATA, transfer);
    SET(client, CURLOPT_WRITEDATA, transfer);
    SET(client, CURLOPT_HEADERDATA, transfer);
    SET(client, CURLOPT_DEBUGDATA, transfer);
    SET(client, CURLOPT_XFERINFODATA, transfer);
    SET(client, CURLOPT_VERBOSE, 1L);
    CURLcode code = client->lib.curl_easy_perform(client->curl);
    /* libcurl also speaks when it closes a connection, after transfer is gone.
     */
    SET(client, CURLOPT_VERBOSE, 0L);
    SET(client, CURLOPT_ERRORBUFFER, (char *)NULL);
    transfer->phrase = client->lib.curl_easy_strerror(code);

    if (!transfer->has_proxy &&
        client->lib.curl_easy_getinfo(client->curl, CURLINFO_PRIMARY_IP,
                                      &server) == CURLE_OK &&
        server != NULL && strlen(server) < FMT_HTTP_SERVER_MAX) {
        memcpy(transfer->exchange->server, server, strlen(server) + 1);
    }
    transfer->exchange->time_s = (uint64_t)time(NULL);
    fmt_http_clean(&transfer->exchange->request);
    fmt_http_clean(&transfer->exchange->head);
    return code;
}

/* libcurl has its own limit on a header. Before 8.6, it calls that a lack of
 * memory. */
static bool is_head_too_large(const struct transfer *transfer, CURLcode code)
{
#if CURL_AT_LEAST_VERSION(8, 6, 0)
    if (code == CURLE_TOO_LARGE) {
        return true;
    }
#endif
    return !transfer->has_body && transfer->exchange->head.len > 0 &&
           (transfer->err == ASSAY_E_LIMIT || code == CURLE_OUT_OF_MEMORY);
}

static enum capture_reason fail(const struct transfer *transfer, CURLcode code,
                                const char *url)
{
    struct capture_job *job = transfer->job;

    if (is_head_too_large(transfer, code)) {
        return capture_fail(job, CAPTURE_HEADERS_TOO_LARGE, url, "");
    }
    if (transfer->err == ASSAY_E_LIMIT || code == CURLE_FILESIZE_EXCEEDED) {
        return capture_fail(job, CAPTURE_PAGE_TOO_LARGE, url, "");
    }
    if (transfer->err != ASSAY_OK) {
        return capture_fail_err(job, url, transfer->err);
    }
    if (code == CURLE_OPERATION_TIMEDOUT) {
        return capture_fail_number(job, CAPTURE_TIMED_OUT, url, job->timeout_s);
    }
    if (transfer->closed[0] != '\0') {
        return capture_fail(job, CAPTURE_PRIVATE_ADDRESS, url,
                            transfer->closed);
    }
    return capture_fail(job, CAPTURE_UNREACHABLE, url,
                        transfer->why[0] == '\0' ? transfer->phrase
                                                 : transfer->why);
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
        fmt_url_encode(assay_bytes_of(url), false, &exchange->url);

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
                            const struct capture_visit *visit)
{
    const char *url = NULL;

    (void)client->lib.curl_easy_getinfo(client->curl, CURLINFO_REDIRECT_URL,
                                        &url);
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

/* Goes from answer to answer. */
static enum capture_reason follow(const struct client *client,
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
        curl_off_t took_us = 0;

        if (reason != CAPTURE_OK) {
            return reason;
        }
        const char *asked = (const char *)exchange->url.data;
        if (terms->may_ask != NULL && !terms->may_ask(terms->context, asked)) {
            return capture_fail(job, CAPTURE_NOT_TAKEN, asked, "");
        }
        CURLcode code = choose_proxy(client, &transfer, asked);
        if (code == CURLE_OK) {
            code = perform(client, &transfer, asked, left_ms);
        }
        if (code != CURLE_OK) {
            return fail(&transfer, code, asked);
        }
        size_max -= exchange->body.len;
        (void)client->lib.curl_easy_getinfo(client->curl, CURLINFO_TOTAL_TIME_T,
                                            &took_us);
        left_ms -= (long)(took_us / 1000);
        if (left_ms <= 0) {
            return fail(&transfer, CURLE_OPERATION_TIMEDOUT, asked);
        }
        url = next_url(client, visit);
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
    enum capture_reason reason;

    if (!system_curl_load(&client.lib)) {
        return capture_fail_err(job, url, ASSAY_E_LIBRARY);
    }
    client.curl = client.lib.curl_easy_init();
    /* libcurl is not asked to unpack: the body is kept as it came. */
    struct curl_slist *fields =
        client.lib.curl_slist_append(NULL, "Accept-Encoding: gzip");
    if (client.curl == NULL || fields == NULL) {
        reason = capture_fail_err(job, url, ASSAY_E_NOMEM);
    } else {
        set_rules(&client);
        SET(&client, CURLOPT_HTTPHEADER, fields);
        /* The list has a head, which stays. */
        for (size_t i = 0; terms->fields != NULL && terms->fields[i] != NULL;
             i++) {
            (void)client.lib.curl_slist_append(fields, terms->fields[i]);
        }
        if (job->post != NULL) {
            (void)client.lib.curl_slist_append(
                fields, "Content-Type: application/json");
            SET(&client, CURLOPT_POSTFIELDS, job->post);
        }
        reason = follow(&client, job, url, visit_out);
    }
    client.lib.curl_easy_cleanup(client.curl);
    client.lib.curl_slist_free_all(fields);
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
