/* SPDX-License-Identifier: Apache-2.0 */
#include "authority.h"

#include "store/url/split.h"
#include "system/http.h"

#include <poll.h>
#include <stdio.h>

#define TIMEOUT_MS 30000

/* How far the clocks of the authority and of this machine may differ. */
#define SKEW_MAX_S 3600

static enum assay_err fail(struct timestamp_authority *authority,
                           const char *what, const char *why)
{
    (void)snprintf(authority->why, sizeof(authority->why), "%s %s", what, why);
    return ASSAY_E_REMOTE;
}

static enum assay_err on_body(void *context, struct assay_bytes piece)
{
    struct timestamp_authority *authority = context;

    assay_buffer_add(&authority->answer, piece);
    return authority->answer.len > ASSAY_TOKEN_MAX
               ? ASSAY_E_LIMIT
               : assay_buffer_err(&authority->answer);
}

static enum assay_err on_progress(void *context, uint64_t done, uint64_t total)
{
    const struct timestamp_authority *authority = context;
    struct pollfd stop = {.fd = authority->stop_fd, .events = POLLIN};

    (void)done;
    (void)total;
    return poll(&stop, 1, 0) > 0 ? ASSAY_E_STOPPED : ASSAY_OK;
}

/* The login and the query of an address may be secret. */
static void note_redirect(struct timestamp_authority *authority,
                          const char *address)
{
    const struct store_url url = store_url_split(assay_bytes_of(address));
    struct assay_buffer shown = {0};

    assay_buffer_add(&shown, url.scheme);
    assay_buffer_add(&shown, url.host);
    assay_buffer_add_byte(&shown, '/');
    assay_buffer_add(&shown, url.path);
    assay_buffer_add_byte(&shown, '\0');
    (void)fail(authority, "[receipts] authority redirects to",
               assay_buffer_err(&shown) == ASSAY_OK ? (const char *)shown.data
                                                    : "another address");
    assay_buffer_clear(&shown);
}

static enum assay_err post(struct timestamp_authority *authority,
                           struct assay_bytes query)
{
    const struct system_http_request request = {
        .url = authority->url,
        .post = query,
        .fails_on_status = true,
        .proxy = SYSTEM_PROXY_OWN,
        .timeout_ms = TIMEOUT_MS,
        .hooks = {
            .context = authority, .body = on_body, .progress = on_progress}};
    struct system_http_response response;
    struct system_http *http = NULL;
    const enum assay_err err = system_http_open(&http);

    if (err != ASSAY_OK) {
        return err;
    }
    system_http_add_header(http, "Content-Type: application/timestamp-query");
    system_http_send(http, &request, &response);
    const bool is_redirected = response.redirect != NULL;

    if (is_redirected) {
        note_redirect(authority, response.redirect);
    }
    system_http_close(http);
    if (is_redirected) {
        return ASSAY_E_REMOTE;
    }
    if (response.err == ASSAY_E_LIMIT) {
        return fail(authority, "the request failed:", "the answer is too long");
    }
    if (response.result == SYSTEM_HTTP_OK || response.err != ASSAY_OK) {
        return response.err;
    }
    return fail(authority, "the request failed:", response.phrase);
}

static enum assay_err check_time(struct timestamp_authority *authority)
{
    const uint64_t time_s = authority->token.time_s;

    if (time_s <= authority->now_s + SKEW_MAX_S &&
        authority->now_s <= time_s + SKEW_MAX_S) {
        return ASSAY_OK;
    }
    return fail(authority, "the time-stamp",
                "is more than an hour away from this machine's time. Check "
                "the clock");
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
    if (err != ASSAY_OK) {
        return err;
    }
    if (authority->token.refusal.text[0] != '\0') {
        return fail(authority, "the authority refused, and gave:",
                    authority->token.refusal.text);
    }
    if (authority->token.state == TIMESTAMP_GOOD) {
        return check_time(authority);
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
