/* SPDX-License-Identifier: Apache-2.0 */
#include "http_transfer.h"

#include "protocol/reading/ascii.h"

#include <stdio.h>
#include <stdlib.h>

_Static_assert(SYSTEM_HTTP_DETAIL_SIZE >= CURL_ERROR_SIZE,
               "libcurl writes the detail");

/* A macro, since the type of the value depends on the option. */
#define SET(transfer, option, value)                                           \
    note(transfer,                                                             \
         (transfer)->lib->curl_easy_setopt((transfer)->curl, option, value))

struct transfer {
    const struct system_curl *lib;
    CURL *curl;
    const struct system_http_request *request;
    const struct system_http_hooks *hooks;
    struct system_http_response *response;
    CURLcode code; /* The first failure. Nothing is sent after one. */
    bool has_proxy;
    bool has_head;
    bool has_body;
    uint64_t upload_pos;
};

static void note(struct transfer *transfer, CURLcode code)
{
    if (transfer->code == CURLE_OK) {
        transfer->code = code;
    }
}

static void read_status(const struct transfer *transfer)
{
    (void)transfer->lib->curl_easy_getinfo(
        transfer->curl, CURLINFO_RESPONSE_CODE, &transfer->response->status);
}

/* --- What libcurl calls */

/* Returns how much was taken, as libcurl wants it. */
static size_t pass_on(const struct transfer *transfer, system_piece_fn hook,
                      const void *data, size_t len)
{
    struct system_http_response *response = transfer->response;

    if (response->err == ASSAY_OK && hook != NULL) {
        response->err =
            hook(transfer->hooks->context, (struct assay_bytes){data, len});
    }
    return response->err == ASSAY_OK ? len : 0;
}

static size_t on_header(char *data, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;

    transfer->has_head = true;
    return pass_on(transfer, transfer->hooks->header, data, size * count);
}

static size_t on_body(char *data, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;

    transfer->has_body = true;
    read_status(transfer);
    return pass_on(transfer, transfer->hooks->body, data, size * count);
}

static int on_debug(CURL *curl, curl_infotype type, char *data, size_t len,
                    void *context)
{
    const struct transfer *transfer = context;

    (void)curl;
    if (type == CURLINFO_HEADER_OUT) {
        (void)pass_on(transfer, transfer->hooks->sent, data, len);
    }
    return 0;
}

static int on_progress(void *context, curl_off_t total, curl_off_t done,
                       curl_off_t upload_total, curl_off_t upload_done)
{
    const struct transfer *transfer = context;
    const struct system_http_hooks *hooks = transfer->hooks;
    struct system_http_response *response = transfer->response;

    (void)upload_total;
    (void)upload_done;
    if (response->err == ASSAY_OK && hooks->progress != NULL) {
        response->err =
            hooks->progress(hooks->context, (uint64_t)done, (uint64_t)total);
    }
    return response->err != ASSAY_OK;
}

/* libcurl asks for a socket with the address that it is about to connect to. */
static curl_socket_t on_socket(void *context, curlsocktype purpose,
                               struct curl_sockaddr *address)
{
    const struct transfer *transfer = context;
    const struct system_http_hooks *hooks = transfer->hooks;

    if (purpose != CURLSOCKTYPE_IPCXN) {
        return CURL_SOCKET_BAD;
    }
    if (!transfer->has_proxy && hooks->may_connect != NULL &&
        !hooks->may_connect(hooks->context, &address->addr)) {
        return CURL_SOCKET_BAD;
    }
    return socket(address->family, address->socktype | SOCK_CLOEXEC,
                  address->protocol);
}

static size_t on_read(char *out, size_t size, size_t count, void *context)
{
    struct transfer *transfer = context;
    const struct system_http_upload *upload = transfer->request->upload;
    const uint64_t left = upload->len - transfer->upload_pos;
    size_t len = left < size * count ? (size_t)left : size * count;

    transfer->response->err = upload->read(upload->source, transfer->upload_pos,
                                           (uint8_t *)out, len, &len);
    transfer->upload_pos += len;
    return transfer->response->err == ASSAY_OK ? len : CURL_READFUNC_ABORT;
}

static int on_seek(void *context, curl_off_t offset, int origin)
{
    struct transfer *transfer = context;

    transfer->upload_pos = (uint64_t)offset;
    return origin == SEEK_SET ? CURL_SEEKFUNC_OK : CURL_SEEKFUNC_CANTSEEK;
}

/* --- Before the request */

/* The host as libcurl reads it, without brackets. malloc'ed; NULL if the
 * address is malformed. */
static char *host_of(const struct system_curl *lib, const char *address)
{
    CURLU *url = lib->curl_url();
    char *host = NULL;
    char *copy = NULL;

    if (url != NULL &&
        lib->curl_url_set(url, CURLUPART_URL, address, CURLU_GUESS_SCHEME) ==
            CURLUE_OK &&
        lib->curl_url_get(url, CURLUPART_HOST, &host, 0) == CURLUE_OK) {
        const char *first = host + (host[0] == '[');

        copy = strndup(first, strcspn(first, "]"));
    }
    lib->curl_free(host);
    lib->curl_url_cleanup(url);
    return copy;
}

/* We end the password at the last "@", and libcurl at the first. It would take
 * the rest of the password for a host, so it gets the two apart. */
static void set_own_proxy(struct transfer *transfer, const char *address)
{
    const char *at = strrchr(address, '@');

    if (at == NULL) {
        SET(transfer, CURLOPT_PROXY, address);
        return;
    }
    if (assay_ascii_has(assay_bytes_of(address), 0, "http://")) {
        address += strlen("http://");
    }
    char *login = strndup(address, (size_t)(at - address));

    note(transfer, login == NULL ? CURLE_OUT_OF_MEMORY : CURLE_OK);
    SET(transfer, CURLOPT_PROXY, at + 1);
    SET(transfer, CURLOPT_PROXYUSERPWD, login);
    free(login);
}

static void set_proxy(struct transfer *transfer, const char *host)
{
    const struct system_http_request *request = transfer->request;
    const struct system_http_hooks *hooks = transfer->hooks;
    const bool has_tls =
        assay_ascii_has(assay_bytes_of(request->url), 0, "https:");
    const struct system_proxy_choice choice =
        system_proxy_choose(request->proxy, host, has_tls);
    struct system_proxy proxy = {.port = 0};

    transfer->has_proxy = choice.address != NULL;
    /* The standard variables may have any form that libcurl knows. */
    if (choice.is_own &&
        !system_proxy_parse(assay_bytes_of(choice.address), &proxy)) {
        transfer->response->phrase =
            SYSTEM_PROXY_VARIABLE " must have the form " SYSTEM_PROXY_FORM;
        note(transfer, CURLE_COULDNT_RESOLVE_PROXY);
    } else if (transfer->has_proxy && hooks->may_proxy != NULL &&
               !hooks->may_proxy(hooks->context, host)) {
        note(transfer, CURLE_COULDNT_CONNECT);
    }
    if (transfer->has_proxy && choice.is_own) {
        set_own_proxy(transfer, choice.address);
    } else {
        SET(transfer, CURLOPT_PROXY, transfer->has_proxy ? choice.address : "");
    }
    SET(transfer, CURLOPT_PROXYPORT, (long)proxy.port);
    SET(transfer, CURLOPT_NOPROXY, "");
    SET(transfer, CURLOPT_HTTPPROXYTUNNEL, (long)request->always_tunnels);
    SET(transfer, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
}

static void set_route(struct transfer *transfer)
{
    const struct system_http_request *request = transfer->request;
    const char *authorities = getenv("SSL_CERT_FILE");
    char *host = host_of(transfer->lib, request->url);

    if (host == NULL) {
        note(transfer, CURLE_URL_MALFORMAT);
        return;
    }
    set_proxy(transfer, host);
    free(host);
    SET(transfer, CURLOPT_URL, request->url);
    SET(transfer, CURLOPT_PROTOCOLS_STR, "http,https");
    SET(transfer, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
    if (authorities != NULL && authorities[0] != '\0') {
        SET(transfer, CURLOPT_CAINFO, authorities);
    }
}

static void set_message(struct transfer *transfer)
{
    const struct system_http_request *request = transfer->request;

    if (request->upload != NULL) {
        SET(transfer, CURLOPT_UPLOAD, 1L);
        SET(transfer, CURLOPT_INFILESIZE_LARGE,
            (curl_off_t)request->upload->len);
        SET(transfer, CURLOPT_READFUNCTION, on_read);
        SET(transfer, CURLOPT_READDATA, transfer);
        SET(transfer, CURLOPT_SEEKFUNCTION, on_seek);
        SET(transfer, CURLOPT_SEEKDATA, transfer);
    } else if (request->post.data != NULL) {
        SET(transfer, CURLOPT_POSTFIELDS, request->post.data);
        SET(transfer, CURLOPT_POSTFIELDSIZE, (long)request->post.len);
    } else if (request->method != NULL &&
               strcmp(request->method, "HEAD") == 0) {
        SET(transfer, CURLOPT_NOBODY, 1L);
    }
    SET(transfer, CURLOPT_CUSTOMREQUEST, request->method);
    SET(transfer, CURLOPT_USERAGENT, request->agent);
    SET(transfer, CURLOPT_RESUME_FROM_LARGE, (curl_off_t)request->resume_from);
    if (request->keeps_cookies) {
        /* Adding no cookie turns them on. CURLOPT_COOKIEFILE would, too, but
         * libcurl 7.88 leaks that option at a reset. */
        SET(transfer, CURLOPT_COOKIELIST, "");
    }
    if (request->signer.scope != NULL) {
        SET(transfer, CURLOPT_AWS_SIGV4, request->signer.scope);
        SET(transfer, CURLOPT_USERNAME, request->signer.key);
        SET(transfer, CURLOPT_PASSWORD, request->signer.secret);
    }
}

static void set_limits(struct transfer *transfer)
{
    const struct system_http_request *request = transfer->request;

    SET(transfer, CURLOPT_NOSIGNAL, 1L);
    /* A look-up that hangs must not outlast a time limit or a stop. */
    SET(transfer, CURLOPT_QUICK_EXIT, 1L);
    SET(transfer, CURLOPT_TIMEOUT_MS, request->timeout_ms);
    SET(transfer, CURLOPT_CONNECTTIMEOUT_MS, request->connect_timeout_ms);
    SET(transfer, CURLOPT_LOW_SPEED_TIME, request->slow_s);
    SET(transfer, CURLOPT_LOW_SPEED_LIMIT, request->slow_bytes_a_second);
    SET(transfer, CURLOPT_MAXFILESIZE_LARGE,
        (curl_off_t)request->announced_len_max);
    SET(transfer, CURLOPT_FAILONERROR, (long)request->fails_on_status);
    /* libcurl stops at a redirect, since the next host may need another way. */
    SET(transfer, CURLOPT_FOLLOWLOCATION, (long)(request->redirects_max > 0));
    SET(transfer, CURLOPT_MAXREDIRS, 0L);
}

static void set_hooks(struct transfer *transfer)
{
    SET(transfer, CURLOPT_ERRORBUFFER, transfer->response->detail);
    SET(transfer, CURLOPT_OPENSOCKETFUNCTION, on_socket);
    SET(transfer, CURLOPT_OPENSOCKETDATA, transfer);
    SET(transfer, CURLOPT_HEADERFUNCTION, on_header);
    SET(transfer, CURLOPT_HEADERDATA, transfer);
    SET(transfer, CURLOPT_WRITEFUNCTION, on_body);
    SET(transfer, CURLOPT_WRITEDATA, transfer);
    SET(transfer, CURLOPT_XFERINFOFUNCTION, on_progress);
    SET(transfer, CURLOPT_XFERINFODATA, transfer);
    SET(transfer, CURLOPT_NOPROGRESS, 0L);
    if (transfer->hooks->sent != NULL) {
        SET(transfer, CURLOPT_DEBUGFUNCTION, on_debug);
        SET(transfer, CURLOPT_DEBUGDATA, transfer);
        SET(transfer, CURLOPT_VERBOSE, 1L);
    }
}

/* --- After the request */

static void read_facts(struct transfer *transfer, struct system_http *http)
{
    const struct system_curl *lib = transfer->lib;
    struct system_http_response *response = transfer->response;
    const char *redirect = NULL;
    const char *server = NULL;
    curl_off_t took_us = 0;
    long tunnel_status = 0;

    read_status(transfer);
    (void)lib->curl_easy_getinfo(http->curl, CURLINFO_TOTAL_TIME_T, &took_us);
    (void)lib->curl_easy_getinfo(http->curl, CURLINFO_PRIMARY_IP, &server);
    (void)lib->curl_easy_getinfo(http->curl, CURLINFO_REDIRECT_URL, &redirect);
    response->took_ms = (long)(took_us / 1000);
    (void)lib->curl_easy_getinfo(http->curl, CURLINFO_HTTP_CONNECTCODE,
                                 &tunnel_status);
    if (transfer->has_proxy &&
        (tunnel_status == 407 || response->status == 407)) {
        response->phrase =
            "the proxy answers 407: it needs the right user and password";
        response->detail[0] = '\0';
    }
    if (server != NULL && !transfer->has_proxy) {
        (void)snprintf(response->server, sizeof(response->server), "%s",
                       server);
    }
    if (redirect != NULL) {
        free(http->redirect);
        http->redirect = strdup(redirect);
        response->redirect = http->redirect;
        note(transfer, http->redirect == NULL ? CURLE_OUT_OF_MEMORY : CURLE_OK);
    }
}

/* libcurl has its own limit on a header. Before 8.6, it calls that a lack of
 * memory. */
static bool is_head_too_large(const struct transfer *transfer)
{
#if CURL_AT_LEAST_VERSION(8, 6, 0)
    if (transfer->code == CURLE_TOO_LARGE) {
        return true;
    }
#endif
    return transfer->code == CURLE_OUT_OF_MEMORY && transfer->has_head &&
           !transfer->has_body;
}

static enum system_http_result result_of(const struct transfer *transfer)
{
    if (transfer->response->err != ASSAY_OK) {
        return SYSTEM_HTTP_ABORTED;
    }
    switch ((int)transfer->code) {
    case CURLE_OK:
        return SYSTEM_HTTP_OK;
    case CURLE_COULDNT_CONNECT:
        return SYSTEM_HTTP_NO_CONNECTION;
    case CURLE_OPERATION_TIMEDOUT:
        return SYSTEM_HTTP_TIMED_OUT;
    case CURLE_SEND_ERROR:
    case CURLE_RECV_ERROR:
    case CURLE_GOT_NOTHING:
    case CURLE_PARTIAL_FILE:
        return SYSTEM_HTTP_BROKEN;
    case CURLE_FILESIZE_EXCEEDED:
        return SYSTEM_HTTP_BODY_TOO_LARGE;
    case CURLE_RANGE_ERROR:
        return SYSTEM_HTTP_CANNOT_RESUME;
    case CURLE_TOO_MANY_REDIRECTS:
        return SYSTEM_HTTP_TOO_MANY_REDIRECTS;
    default:
        return is_head_too_large(transfer) ? SYSTEM_HTTP_HEAD_TOO_LARGE
                                           : SYSTEM_HTTP_FAILED;
    }
}

void system_http_transfer(struct system_http *http,
                          const struct system_http_request *request,
                          struct system_http_response *response_out)
{
    struct transfer transfer = {.lib = http->lib,
                                .curl = http->curl,
                                .request = request,
                                .hooks = &request->hooks,
                                .response = response_out};

    *response_out = (struct system_http_response){.err = ASSAY_OK};
    note(&transfer, http->has_lost_header ? CURLE_OUT_OF_MEMORY : CURLE_OK);
    SET(&transfer, CURLOPT_HTTPHEADER, http->headers);
    set_route(&transfer);
    set_message(&transfer);
    set_limits(&transfer);
    set_hooks(&transfer);
    if (transfer.code == CURLE_OK) {
        transfer.code = http->lib->curl_easy_perform(http->curl);
        read_facts(&transfer, http);
    }
    /* The options point into this frame, and libcurl also calls hooks when it
     * closes a connection later. */
    http->lib->curl_easy_reset(http->curl);
    response_out->result = result_of(&transfer);
    if (response_out->phrase == NULL) {
        response_out->phrase = http->lib->curl_easy_strerror(transfer.code);
    }
    if (response_out->detail[0] == '\0') {
        (void)snprintf(response_out->detail, sizeof(response_out->detail), "%s",
                       response_out->phrase);
    }
}
