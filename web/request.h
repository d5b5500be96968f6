/* SPDX-License-Identifier: Apache-2.0 */
/*
 * request.h - a request and its response, without a socket. The node fills a
 * request from HTTP; `assay site` makes one for each file that it writes.
 */
#ifndef ASSAY_WEB_REQUEST_H
#define ASSAY_WEB_REQUEST_H

#include "protocol/buffer.h"

struct web_pair {
    const char *name;
    const char *value;
};

struct web_pairs {
    const struct web_pair *list;
    size_t count;
};

struct web_earlier_file;
struct present_visit;

/* Everything is borrowed. */
struct web_request {
    const char *method;     /* HEAD comes as "GET". */
    const char *path;       /* Decoded; begins with a slash. */
    struct web_pairs query; /* Decoded. */
    struct web_pairs form;  /* The fields of a posted form, decoded. */
    struct web_pairs headers;
    struct assay_bytes body;
    uint64_t now_s;
    struct present_visit
        *visit; /* NULL, or one of today that several requests share. */
    const struct web_earlier_file *earlier; /* Of a static site; or NULL. */
};

/* Who may do what with a response. The server derives headers from it. */
enum web_exposure {
    WEB_PAGE,     /* Cached briefly; can't be framed. */
    WEB_DATA,     /* Cached briefly; any site may read it. */
    WEB_CARD,     /* Cached briefly; any site may frame it. */
    WEB_DOWNLOAD, /* Cached briefly; a sandboxed attachment. */
    WEB_PRIVATE,  /* Never cached; for this site alone. */
    WEB_ASSET     /* Part of the program; any site may load it. */
};

/* The value of Cache-Control. */
const char *web_exposure_caching(enum web_exposure exposure);

#define WEB_LOCATION_SIZE 512
#define WEB_LINK_SIZE 128

/* A body that is sent from the disk. */
struct web_file {
    bool is_open;
    int fd;
    uint64_t size;
};

/* Begins as zeros. The caller clears it. */
struct web_response {
    unsigned status;
    const char *media_type; /* Static. */
    enum web_exposure exposure;
    bool is_partial;    /* The index is behind, or a file is away: not to be
                           cached. */
    bool is_in_history; /* Private, but the browser may keep it for Back. */
    unsigned retry_s;   /* With 429 or 503: how long to wait; 0: unknown. */
    char location[WEB_LOCATION_SIZE]; /* Of a redirect. */
    char link[WEB_LINK_SIZE];         /* A Link header (RFC 8288). */
    /* Other origins from which the page's scripts may fetch, each behind a
     * space, and a final zero; or empty. */
    struct assay_buffer origins;
    struct assay_buffer body;
    struct web_file file; /* In place of the body. */
};

/* Answers with 200 and a regular file, which it takes. The exposure stays. The
 * server never keeps such an answer, so each request for it is judged anew. */
void web_response_file(struct web_response *response, int fd, uint64_t size,
                       const char *media_type);

/* Frees the body and closes the file. */
void web_response_clear(struct web_response *response);

/* The first value with this name, in upper or lower case, or NULL. */
const char *web_pairs_get(struct web_pairs pairs, const char *name);

#endif
