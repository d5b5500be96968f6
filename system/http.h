/* SPDX-License-Identifier: Apache-2.0 */
/*
 * http.h - the one HTTP client, on libcurl.
 *
 * A caller describes a request in a struct and gets the answer through hooks.
 * What must be the same everywhere is not in that struct: the client speaks
 * only HTTP/1.1, with or without TLS; it checks certificates against the
 * system's authorities and $SSL_CERT_FILE; and proxy.h chooses the way, anew
 * after each redirect. libcurl's own reading of the proxy variables is turned
 * off.
 *
 * A client keeps its connections and cookies between requests, but no option.
 * One thread at a time uses it, and a request blocks that thread.
 */
#ifndef ASSAY_SYSTEM_HTTP_H
#define ASSAY_SYSTEM_HTTP_H

#include "files.h"
#include "proxy.h"

#include <netinet/in.h>
#include <sys/socket.h>

#define SYSTEM_HTTP_DETAIL_SIZE 256

/* The body of a PUT. read gives at most cap bytes from an offset. */
struct system_http_upload {
    enum assay_err (*read)(const void *source, uint64_t offset, uint8_t *out,
                           size_t cap, size_t *len_out);
    const void *source;
    uint64_t len;
};

/* For AWS Signature Version 4. */
struct system_http_signer {
    const char *scope; /* "aws:amz:REGION:SERVICE"; NULL: no signature. */
    const char *key;
    const char *secret;
};

/* Each may be NULL. An error ends the request with SYSTEM_HTTP_ABORTED. */
struct system_http_hooks {
    void *context;
    system_piece_fn sent;   /* The head of the request; it may come again. */
    system_piece_fn header; /* A line of the answer's head or trailer. */
    system_piece_fn
        body; /* Not unpacked. The response has its status by now. */
    /* At least once a second, with the body's bytes; total 0: not known. */
    enum assay_err (*progress)(void *context, uint64_t done, uint64_t total);
    /* Asked before each direct connection, and before a proxy is sent to a
     * host. If no way is left, the result is SYSTEM_HTTP_NO_CONNECTION. */
    bool (*may_connect)(void *context, const struct sockaddr *address);
    bool (*may_proxy)(void *context, const char *host);
};

/* Zeros mean no limit, or that a feature is off. All is borrowed. */
struct system_http_request {
    const char *url;
    const char *method; /* NULL: GET, or what post or upload imply. */
    const char *agent;
    struct assay_bytes post;
    const struct system_http_upload *upload;
    struct system_http_signer signer;
    uint64_t resume_from; /* Asks for the body from this byte on. */
    bool keeps_cookies;
    bool fails_on_status; /* From 400 on; such a body is not read. */
    /* The same request goes to the new address, with its headers and its body.
     * Only a password in the URL stays with its server. */
    unsigned redirects_max;

    enum system_proxy_scope proxy;
    bool always_tunnels; /* Asks a proxy for CONNECT even without TLS. */

    uint64_t announced_len_max; /* A hook must count what really comes. */
    long timeout_ms;
    long connect_timeout_ms; /* 0: five minutes. */
    long slow_s;             /* It times out after so long below the next. */
    long slow_bytes_a_second;

    struct system_http_hooks hooks;
};

enum system_http_result {
    SYSTEM_HTTP_OK,
    SYSTEM_HTTP_ABORTED, /* See err. */
    SYSTEM_HTTP_NO_CONNECTION,
    SYSTEM_HTTP_TIMED_OUT,
    SYSTEM_HTTP_BROKEN, /* The connection ended early; a retry may work. */
    SYSTEM_HTTP_HEAD_TOO_LARGE,
    SYSTEM_HTTP_BODY_TOO_LARGE,
    SYSTEM_HTTP_CANNOT_RESUME,
    SYSTEM_HTTP_TOO_MANY_REDIRECTS,
    SYSTEM_HTTP_FAILED
};

struct system_http_response {
    enum system_http_result result;
    enum assay_err err; /* Of a hook, or of reading the upload. */
    long status;        /* 0 if there was no answer. */
    long took_ms;
    const char *redirect; /* Or NULL. Borrowed until the client's next use. */
    char server[INET6_ADDRSTRLEN]; /* In numbers; empty behind a proxy. */
    const char *phrase;            /* Static English for a failure. */
    char detail[SYSTEM_HTTP_DETAIL_SIZE]; /* The same, maybe with names. */
};

struct system_http; /* Opaque. */

/* ASSAY_E_LIBRARY, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err system_http_open(struct system_http **http_out);
void system_http_close(struct system_http *http);

/* Copies a line, "Name: value", for the next request only. Without memory, that
 * request fails. */
void system_http_add_header(struct system_http *http, const char *line);

void system_http_send(struct system_http *http,
                      const struct system_http_request *request,
                      struct system_http_response *response_out);

/* Loads libcurl without opening a client. False stands for ASSAY_E_LIBRARY. */
bool system_http_load(void);

/* The address that a link on the page at base leads to. malloc'ed; NULL if the
 * link is malformed. libcurl must be loaded. */
char *system_http_resolve(const char *base, const char *link);

/* Frees what TLS keeps for this thread. The threads of libuv's pool end too
 * late for that to happen by itself. */
void system_http_leave_thread(void);

#endif
