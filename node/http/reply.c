/* SPDX-License-Identifier: Apache-2.0 */
#include "reply.h"

#include <microhttpd.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

/* Less than this fits into one packet anyway. */
#define COMPRESSED_MIN 512

/* Browsers ask each time. Two shared caches in a row forget within 40 s. */
#define BRIEFLY "public, max-age=0, s-maxage=20, must-revalidate"

#define OWN_SOURCES                                                            \
    "default-src 'none'; base-uri 'none'; form-action 'self'; "                \
    "style-src 'self'; font-src 'self'; connect-src 'self'; "                  \
    "frame-src 'self'; img-src 'self' data: blob:; script-src 'self'"
#define UNFRAMED "; frame-ancestors 'none'"

/* The desk derives keys with WebAssembly. A worker gets the policy of its own
 * file, so assets have the same one. */
#define APP_POLICY OWN_SOURCES " 'wasm-unsafe-eval'" UNFRAMED
#define INERT_POLICY "default-src 'none'; sandbox" UNFRAMED

static const struct terms {
    const char *policy;
    const char *caching;
    bool is_for_any_site;
} terms[] = {
    [WEB_PAGE] = {OWN_SOURCES UNFRAMED, BRIEFLY, false},
    [WEB_DATA] = {INERT_POLICY, BRIEFLY, true},
    [WEB_CARD] = {OWN_SOURCES, BRIEFLY, true},
    [WEB_DOWNLOAD] = {INERT_POLICY, BRIEFLY, true},
    [WEB_PRIVATE] = {APP_POLICY, "no-store", false},
    [WEB_ASSET] = {APP_POLICY, "public, max-age=20", true},
};

static bool is_text(const char *type)
{
    return type != NULL &&
           (strstr(type, "text/") != NULL || strstr(type, "json") != NULL ||
            strstr(type, "xml") != NULL);
}

static void make_tag(struct node_reply *reply)
{
    const struct assay_bytes body = assay_buffer_bytes(&reply->response.body);
    uint8_t hash[16];

    (void)crypto_generichash(hash, sizeof(hash), body.data, body.len, NULL, 0);
    reply->tag[0] = '"';
    (void)sodium_bin2hex(reply->tag + 1, sizeof(reply->tag) - 1, hash,
                         sizeof(hash));
    reply->tag[1 + 2 * sizeof(hash)] = '"';
}

/* The limits on memory count lengths. */
static void drop_spare_room(struct assay_buffer *body)
{
    uint8_t *data = body->len == 0 ? NULL : realloc(body->data, body->len);

    if (data != NULL) {
        body->data = data;
        body->cap = body->len;
    }
}

static const char *only_if(bool is_wanted, const char *value)
{
    return is_wanted ? value : NULL;
}

static bool add_headers(struct MHD_Response *to, const struct node_reply *reply,
                        const char *range)
{
    static const char *const codings[] = {
        [NODE_GZIP] = "gzip", [NODE_ZSTD] = "zstd"};
    const struct web_response *from = &reply->response;
    const struct terms *its = &terms[from->exposure];
    const bool is_cached = reply->tag[0] != '\0';
    const bool is_preflight = its->is_for_any_site && from->status == 204;
    const struct web_pair headers[] = {
        {"Content-Type", from->media_type},
        {"Content-Encoding", codings[reply->coding]},
        {"Content-Range", range},
        {"Content-Disposition",
         only_if(from->exposure == WEB_DOWNLOAD, "attachment")},
        {"Location", from->location},
        {"Link", from->link},
        {"ETag", reply->tag},
        {"Cache-Control", is_cached ? its->caching : "no-store"},
        {"Vary", only_if(is_cached, "Accept-Encoding")},
        {"Accept-Ranges", only_if(is_cached, "bytes")},
        {"Allow", only_if(from->status == 405, "GET, HEAD, OPTIONS")},
        {"Retry-After",
         only_if(from->status == 429 || from->status == 503, "10")},
        {"Content-Security-Policy", its->policy},
        {"X-Content-Type-Options", "nosniff"},
        {"Referrer-Policy", "same-origin"},
        {"Access-Control-Allow-Origin", only_if(its->is_for_any_site, "*")},
        {"Access-Control-Expose-Headers", only_if(its->is_for_any_site, "*")},
        {"Access-Control-Allow-Headers",
         only_if(is_preflight, "If-None-Match, If-Range, Range")},
        {"Cross-Origin-Resource-Policy",
         only_if(from->exposure == WEB_PRIVATE, "same-origin")},
    };

    for (size_t i = 0; i < sizeof(headers) / sizeof(headers[0]); i++) {
        if (headers[i].value != NULL && headers[i].value[0] != '\0' &&
            MHD_add_response_header(to, headers[i].name, headers[i].value) !=
                MHD_YES) {
            return false;
        }
    }
    return true;
}

static struct MHD_Response *wrap(const struct node_reply *reply, uint8_t *data,
                                 size_t len, const char *range)
{
    struct MHD_Response *wrapped =
        MHD_create_response_from_buffer(len, data, MHD_RESPMEM_PERSISTENT);

    if (wrapped != NULL && !add_headers(wrapped, reply, range)) {
        MHD_destroy_response(wrapped);
        return NULL;
    }
    return wrapped;
}

static bool send_part(const struct node_reply *reply, unsigned status,
                      struct assay_bytes part,
                      struct MHD_Connection *connection)
{
    const struct assay_buffer *body = &reply->response.body;
    struct MHD_Response *wrapped = NULL;
    char range[80];

    if (status == 416) {
        const struct node_reply empty = {.response.exposure = WEB_DATA};

        (void)snprintf(range, sizeof(range), "bytes */%zu", body->len);
        wrapped = wrap(&empty, NULL, 0, range);
    } else {
        const size_t first = (size_t)(part.data - body->data);

        (void)snprintf(range, sizeof(range), "bytes %zu-%zu/%zu", first,
                       first + part.len - 1, body->len);
        wrapped = wrap(reply, body->data + first, part.len, range);
    }
    if (wrapped == NULL) {
        return false;
    }
    const bool is_queued =
        MHD_queue_response(connection, status, wrapped) == MHD_YES;

    MHD_destroy_response(wrapped);
    return is_queued;
}

static unsigned choose(const struct node_reply *reply, struct web_pairs headers,
                       struct assay_bytes *part)
{
    const char *begun = web_pairs_get(headers, "If-Range");

    if (node_headers_have_tag(web_pairs_get(headers, "If-None-Match"),
                              assay_bytes_of(reply->tag))) {
        return 304;
    }
    return begun != NULL && strcmp(begun, reply->tag) != 0
               ? 200
               : node_headers_range(web_pairs_get(headers, "Range"), part);
}

struct node_reply *node_reply_new(struct web_response *response,
                                  const struct node_compressors *compressors,
                                  enum node_coding coding)
{
    struct node_reply *reply = calloc(1, sizeof(*reply));

    if (reply == NULL) {
        assay_buffer_clear(&response->body);
        return NULL;
    }
    reply->holders = 1;
    reply->response = *response;
    /* The size of a compressed answer can reveal a secret in it. */
    if (response->status == 200 && response->exposure != WEB_PRIVATE) {
        if (is_text(response->media_type) &&
            response->body.len >= COMPRESSED_MIN &&
            node_compress(compressors, coding, &reply->response.body)) {
            reply->coding = coding;
        }
        if (!response->is_partial) {
            make_tag(reply);
        }
    }
    drop_spare_room(&reply->response.body);
    response->body = (struct assay_buffer){0};
    return reply;
}

struct node_reply *node_reply_hold(struct node_reply *reply)
{
    reply->holders++;
    return reply;
}

void node_reply_release(struct node_reply *reply)
{
    if (reply == NULL || --reply->holders > 0) {
        return;
    }
    if (reply->whole != NULL) {
        MHD_destroy_response(reply->whole);
    }
    assay_buffer_clear(&reply->response.body);
    free(reply);
}

bool node_reply_send(struct node_reply *reply, struct web_pairs headers,
                     struct MHD_Connection *connection)
{
    const struct assay_buffer *body = &reply->response.body;
    struct assay_bytes part = assay_buffer_bytes(body);
    const unsigned status = reply->tag[0] == '\0'
                                ? reply->response.status
                                : choose(reply, headers, &part);

    if (status == 206 || status == 416) {
        return send_part(reply, status, part, connection);
    }
    if (reply->whole == NULL) {
        reply->whole = wrap(reply, body->data, body->len, NULL);
    }
    /* The library leaves the body out for HEAD and for 304. */
    return reply->whole != NULL &&
           MHD_queue_response(connection, status, reply->whole) == MHD_YES;
}
