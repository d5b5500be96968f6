/* SPDX-License-Identifier: Apache-2.0 */
#include "authority.h"

#include "../capture/web_proxy.h"
#include "system/libcurl.h"

#include <poll.h>
#include <stdio.h>

#define TIMEOUT_S 30L

#define SET(option, value)                                                     \
    (is_set &= lib->curl_easy_setopt(curl, option, value) == CURLE_OK)

static enum assay_err fail(struct timestamp_authority *authority,
                           const char *what, const char *why)
{
    (void)snprintf(authority->why, sizeof(authority->why), "%s %s", what, why);
    return ASSAY_E_REMOTE;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): the library's signature. */
static size_t on_body(char *data, size_t size, size_t count, void *context)
{
    struct assay_buffer *answer = context;

    assay_buffer_add(answer,
                     (struct assay_bytes){(const uint8_t *)data, size * count});
    return answer->len <= ASSAY_TOKEN_MAX ? size * count : 0;
}

static int on_progress(void *stop_fd, curl_off_t to_get, curl_off_t got,
                       curl_off_t to_send, curl_off_t sent)
{
    struct pollfd stop = {.fd = *(const int *)stop_fd, .events = POLLIN};

    (void)to_get;
    (void)got;
    (void)to_send;
    (void)sent;
    return poll(&stop, 1, 0) > 0;
}

static CURLcode perform(const struct system_curl *lib, CURL *curl,
                        struct timestamp_authority *authority,
                        struct assay_bytes request)
{
    struct curl_slist *fields = lib->curl_slist_append(
        NULL, "Content-Type: application/timestamp-query");
    bool is_set = fields != NULL && capture_web_proxy_set(lib, curl);

    SET(CURLOPT_URL, authority->url);
    SET(CURLOPT_HTTPHEADER, fields);
    SET(CURLOPT_POSTFIELDS, request.data);
    SET(CURLOPT_POSTFIELDSIZE, (long)request.len);
    SET(CURLOPT_FAILONERROR, 1L);
    SET(CURLOPT_NOSIGNAL, 1L);
    SET(CURLOPT_TIMEOUT, TIMEOUT_S);
    SET(CURLOPT_WRITEFUNCTION, on_body);
    SET(CURLOPT_WRITEDATA, &authority->answer);
    SET(CURLOPT_XFERINFOFUNCTION, on_progress);
    SET(CURLOPT_XFERINFODATA, &authority->stop_fd);
    SET(CURLOPT_NOPROGRESS, 0L);
    const CURLcode code =
        is_set ? lib->curl_easy_perform(curl) : CURLE_OUT_OF_MEMORY;

    lib->curl_slist_free_all(fields);
    return code;
}

static enum assay_err post(struct timestamp_authority *authority,
                           struct assay_bytes request)
{
    struct system_curl lib;

    if (!system_curl_load(&lib)) {
        return ASSAY_E_LIBRARY;
    }
    CURL *curl = lib.curl_easy_init();
    const CURLcode code = curl == NULL
                              ? CURLE_OUT_OF_MEMORY
                              : perform(&lib, curl, authority, request);

    lib.curl_easy_cleanup(curl);
    if (code == CURLE_OK || code == CURLE_ABORTED_BY_CALLBACK) {
        return code == CURLE_OK ? assay_buffer_err(&authority->answer)
                                : ASSAY_E_STOPPED;
    }
    return fail(authority, "the request failed:",
                code == CURLE_WRITE_ERROR ? "the answer is too long"
                                          : lib.curl_easy_strerror(code));
}

static enum assay_err check(struct timestamp_authority *authority,
                            struct assay_bytes message)
{
    const enum assay_err err =
        timestamp_check(assay_buffer_bytes(&authority->answer), message,
                        authority->ca_file, &authority->token);

    if (err == ASSAY_E_NOT_FOUND) {
        return fail(authority, "no certificate can be read from",
                    "[receipts] authority-ca");
    }
    if (err != ASSAY_OK || authority->token.state == TIMESTAMP_GOOD) {
        return err;
    }
    return fail(authority, "the time-stamp",
                authority->token.state == TIMESTAMP_UNTRUSTED
                    ? "is by an authority that is not trusted here. Name its "
                      "certificate in [receipts] authority-ca"
                    : timestamp_state_phrase(authority->token.state));
}

enum assay_err timestamp_authority_ask(struct timestamp_authority *authority,
                                       struct assay_bytes message,
                                       struct assay_stamp *stamp_out)
{
    struct assay_buffer request = {0};
    enum assay_err err = timestamp_request(message, &request);

    assay_buffer_clear(&authority->answer);
    if (err == ASSAY_OK) {
        err = post(authority, assay_buffer_bytes(&request));
    }
    if (err == ASSAY_OK) {
        err = check(authority, message);
    }
    if (err == ASSAY_OK) {
        *stamp_out =
            (struct assay_stamp){assay_buffer_bytes(&authority->answer),
                                 assay_bytes_of(authority->token.authority),
                                 authority->token.time_s};
    }
    assay_buffer_clear(&request);
    return err;
}

void timestamp_authority_clear(struct timestamp_authority *authority)
{
    assay_buffer_clear(&authority->answer);
}
