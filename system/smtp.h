/* SPDX-License-Identifier: Apache-2.0 */
/*
 * smtp.h - hands one message to a mail server, on libcurl.
 *
 * TLS is required, except with smtp:// on the loopback. Certificates are
 * checked as in http.h. No proxy is used. The login is PLAIN or LOGIN, unless
 * the server offers neither.
 */
#ifndef ASSAY_SYSTEM_SMTP_H
#define ASSAY_SYSTEM_SMTP_H

#include "protocol/bytes.h"
#include "reason.h"

#include <stdbool.h>

/* All is borrowed. */
struct system_smtp_request {
    const char *server;
    const char *user; /* NULL: no login. */
    const char *password;
    const char *from;
    const char *to;
    struct assay_bytes message; /* With its headers; lines end in CRLF. */
    long timeout_ms;
    void *context;
    bool (*goes_on)(void *context, uint64_t done, uint64_t total);
};

enum system_smtp_result {
    SYSTEM_SMTP_OK,
    SYSTEM_SMTP_UNREACHABLE,
    SYSTEM_SMTP_TIMED_OUT,
    SYSTEM_SMTP_NO_TLS, /* Or the certificate is not trusted. */
    SYSTEM_SMTP_BAD_LOGIN,
    SYSTEM_SMTP_REFUSED,     /* The connection or the sender. */
    SYSTEM_SMTP_MAIL_REFUSED /* The recipient or the message. */
};

/* Zeros after a success. */
struct system_smtp_refusal {
    long status;                 /* The server's code; 0 if it gave none. */
    struct system_reason reason; /* The server's words, or else libcurl's. */
};

/* Whether it is smtp://HOST or smtps://HOST, perhaps with a port. */
bool system_smtp_is_server(const char *text);

/* Whether it is one plain address in ASCII, which needs no quoting. */
bool system_smtp_is_address(const char *text);

/* Blocks until the server has taken the message, or has failed to. */
enum system_smtp_result
system_smtp_send(const struct system_smtp_request *request,
                 struct system_smtp_refusal *refusal_out);

#endif
