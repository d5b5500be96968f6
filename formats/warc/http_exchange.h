/* SPDX-License-Identifier: Apache-2.0 */
/*
 * http_exchange.h - a request and its answer, as they are kept, and what the
 * heads of HTTP/1.1 messages (RFC 9112) say.
 */
#ifndef ASSAY_FORMATS_WARC_HTTP_EXCHANGE_H
#define ASSAY_FORMATS_WARC_HTTP_EXCHANGE_H

#include "limited_buffer.h"

/* A head with more is refused: sixteen times what servers take as a request. */
#define FMT_HTTP_HEAD_MAX ((size_t)128 * 1024)

/* Room for an IPv6 address as text. */
#define FMT_HTTP_SERVER_MAX 46

/* Zeros are an empty one. End it with fmt_exchange_clear. */
struct fmt_exchange {
    struct assay_buffer url;    /* From fmt_exchange_set_url. */
    struct assay_buffer sender; /* The values left out of it; a line each. */
    uint64_t time_s;            /* When the answer came; Unix time. */
    char server[FMT_HTTP_SERVER_MAX]; /* Its address; "" where not known. */
    struct assay_buffer request;      /* Its head; empty where not known. */
    struct assay_buffer head;         /* The answer's, up to the empty line. */
    struct assay_buffer body;         /* Without a transfer coding. */
};

void fmt_exchange_clear(struct fmt_exchange *exchange);

/* As fmt_url_encode, but also leaves out the sender (../url/senders.h). */
ASSAY_MUST_CHECK
enum assay_err fmt_exchange_set_url(struct fmt_exchange *exchange,
                                    struct assay_bytes text,
                                    bool keeps_fragment);

/* Reads a decimal number of at most 18 digits. */
bool fmt_http_number(struct assay_bytes value, uint64_t *number_out);

/* Whether a field's value is that word, apart from capitals and parameters. */
bool fmt_http_is(struct assay_bytes value, const char *word);

/* Whether a media type is that of HTML or XHTML. */
bool fmt_http_is_html(struct assay_bytes type);

/* The length of a message's head with its empty line; 0 if no head ends within
 * FMT_HTTP_HEAD_MAX bytes. */
size_t fmt_http_head_len(struct assay_bytes message);

/* Adds the data of a chunked body to out. ASSAY_E_MALFORMED if the body does
 * not begin with a chunk, ASSAY_E_TRUNCATED if it breaks off later,
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_http_unchunk(struct assay_bytes body,
                                struct assay_buffer *out);

/* Whether a status says that the body is the whole document. */
bool fmt_http_is_whole(unsigned status);

/* The status of an answer's head, such as 200; 0 where it has none. */
unsigned fmt_http_status(struct assay_bytes head);

/* The value of the first field of that name (in lower case), without blanks
 * around it; no bytes where there is none. Borrows from head. */
struct assay_bytes fmt_http_field(struct assay_bytes head, const char *name);

/* Takes out of a head what could open somebody's account, cookies and
 * authorization; the fields with an IP address, since servers echo that of
 * their visitor; and the transfer coding, which the body no longer has. */
void fmt_http_clean(struct assay_buffer *head);

#endif
