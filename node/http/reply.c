/* SPDX-License-Identifier: Apache-2.0 */
#include "reply.h"

#include <inttypes.h>
#include <microhttpd.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* Less than this fits into one packet anyway. */
#define COMPRESSED_MIN 512

/* With the origins of eight rooms. */
#define POLICY_SIZE 2560

#define CONNECT "connect-src 'self'"
#define OWN_SOURCES                                                            \
    "default-src 'none'; base-uri 'none'; form-action 'self'; "                \
    "style-src 'self'; font-src 'self'; " CONNECT "; "                         \
    "media-src 'self' blob:; "                                                 \
    "frame-src 'self'; img-src 'self' data: blob:; script-src 'self'"
#define UNFRAMED "; frame-ancestors 'none'"

/* The desk derives keys with WebAssembly. A worker gets the policy of its own
 * file, so assets have the same one. */
#define APP_POLICY OWN_SOURCES " 'wasm-unsafe-eval'" UNFRAMED
#define INERT_POLICY "default-src 'none'; sandbox" UNFRAMED

/* For the player that a browser makes of a video's address. */
#define PLAYER_POLICY "default-src 'none'; media-src 'self'" UNFRAMED

static const struct terms {
    const char *policy;
    bool is_for_any_site;
} terms[] = {
    [WEB_PAGE] = {OWN_SOURCES UNFRAMED, false},
    [WEB_DATA] = {INERT_POLICY, true},
    [WEB_CARD] = {OWN_SOURCES, true},
    [WEB_DOWNLOAD] = {INERT_POLICY, true},
    [WEB_PRIVATE] = {APP_POLICY, false},
    [WEB_ASSET] = {APP_POLICY, true},
};

static bool is_text(const char *type)
{
    return type != NULL &&
           (strstr(type, "text/") != NULL || strstr(type, "json") != NULL ||
            strstr(type, "xml") != NULL);
}

static bool is_media(const char *type)
{
    return strncmp(type, "video/", 6) == 0 || strncmp(type, "audio/", 6) == 0;
}

static void make_tag(struct node_reply *reply, struct assay_bytes body)
{
    uint8_t hash[16];

    (void)crypto_generichash(hash, sizeof(hash), body.data, body.len, NULL, 0);
    reply->tag[0] = '"';
    (void)sodium_bin2hex(reply->tag + 1, sizeof(reply->tag) - 1, hash,
                         sizeof(hash));
    reply->tag[1 + 2 * sizeof(hash)] = '"';
}

/* A file is replaced, but never written to. */
static void tag_file(struct node_reply *reply)
{
    struct stat status = {0};

    (void)fstat(reply->response.file.fd, &status);
    const uint64_t facts[] = {status.st_ino, (uint64_t)status.st_size,
                              (uint64_t)status.st_mtim.tv_sec,
                              (uint64_t)status.st_mtim.tv_nsec};

    make_tag(reply,
             (struct assay_bytes){(const uint8_t *)facts, sizeof(facts)});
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

/* A claim's page may ask partners' rooms for a second opinion. */
static const char *policy_of(const struct web_response *response,
                             char space[POLICY_SIZE])
{
    const char *policy = terms[response->exposure].policy;
    const char *connect = strstr(policy, CONNECT);

    if (response->file.is_open && is_media(response->media_type)) {
        return PLAYER_POLICY;
    }
    if (response->origins.len == 0 || connect == NULL) {
        return policy;
    }
    const char *rest = connect + strlen(CONNECT);

    return snprintf(space, POLICY_SIZE, "%.*s%s%s", (int)(rest - policy),
                    policy, (const char *)response->origins.data,
                    rest) < POLICY_SIZE
               ? space
               : policy;
}

static bool add_headers(struct MHD_Response *to, const struct node_reply *reply,
                        const char *range)
{
    static const char *const codings[] = {[NODE_GZIP] = "gzip",
                                          [NODE_ZSTD] = "zstd"};
    const struct web_response *from = &reply->response;
    const struct terms *its = &terms[from->exposure];
    const bool is_cached = reply->tag[0] != '\0';
    const bool is_file = from->file.is_open;
    const bool is_played = is_file && is_media(from->media_type);
    const bool is_preflight = its->is_for_any_site && from->status == 204;
    char retry[sizeof("4294967295")];
    char policy[POLICY_SIZE];

    (void)snprintf(retry, sizeof(retry), "%u", from->retry_s);
    const struct web_pair headers[] = {
        {"Content-Type", from->media_type},
        {"Content-Encoding", codings[reply->coding]},
        {"Content-Range", range},
        {"Content-Disposition",
         only_if(from->exposure == WEB_DOWNLOAD || (is_file && !is_played),
                 "attachment")},
        {"Location", from->location},
        {"Link", from->link},
        {"ETag", reply->tag},
        {"Cache-Control",
         from->is_in_history
             ? "private, max-age=0"
             : web_exposure_caching(is_cached ? from->exposure : WEB_PRIVATE)},
        {"Vary", only_if(is_cached, "Accept-Encoding")},
        {"Accept-Ranges", only_if(is_cached, "bytes")},
        {"Allow", only_if(from->status == 405, "GET, HEAD, OPTIONS")},
        {"Retry-After",
         from->retry_s > 0 ? retry : only_if(from->status == 503, "10")},
        {"Content-Security-Policy", policy_of(from, policy)},
        {"X-Content-Type-Options", "nosniff"},
        {"Referrer-Policy", "same-origin"},
        {"Access-Control-Allow-Origin", only_if(its->is_for_any_site, "*")},
        {"Access-Control-Expose-Headers", only_if(its->is_for_any_site, "*")},
        {"Access-Control-Allow-Headers",
         only_if(is_preflight, "If-None-Match, If-Range, Range, "
                               "X-Goog-Api-Key, X-HTTP-Method-Override")},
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

static uint64_t size_of(const struct node_reply *reply)
{
    return reply->response.file.is_open ? reply->response.file.size
                                        : reply->response.body.len;
}

/* The library takes the reply's file. */
static struct MHD_Response *wrap(struct node_reply *reply,
                                 struct node_range part, const char *range)
{
    struct web_response *from = &reply->response;
    struct MHD_Response *wrapped =
        from->file.is_open
            ? MHD_create_response_from_fd_at_offset64(part.len, from->file.fd,
                                                      part.first)
            : MHD_create_response_from_buffer(
                  (size_t)part.len,
                  part.len == 0 ? NULL : from->body.data + part.first,
                  MHD_RESPMEM_PERSISTENT);

    if (wrapped == NULL) {
        return NULL;
    }
    const bool has_headers = add_headers(wrapped, reply, range);

    from->file.is_open = false;
    if (!has_headers) {
        MHD_destroy_response(wrapped);
        return NULL;
    }
    return wrapped;
}

static bool send_part(struct node_reply *reply, unsigned status,
                      struct node_range part, struct MHD_Connection *connection)
{
    struct MHD_Response *wrapped = NULL;
    char range[80];

    if (status == 416) {
        struct node_reply empty = {.response.exposure = WEB_DATA};

        (void)snprintf(range, sizeof(range), "bytes */%" PRIu64,
                       size_of(reply));
        wrapped = wrap(&empty, (struct node_range){0, 0}, range);
    } else {
        (void)snprintf(range, sizeof(range),
                       "bytes %" PRIu64 "-%" PRIu64 "/%" PRIu64, part.first,
                       part.first + part.len - 1, size_of(reply));
        wrapped = wrap(reply, part, range);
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
                       struct node_range *part)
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
                                  struct node_compressors *compressors,
                                  enum node_coding coding)
{
    struct node_reply *reply = calloc(1, sizeof(*reply));

    if (reply == NULL) {
        web_response_clear(response);
        return NULL;
    }
    reply->holders = 1;
    reply->response = *response;
    if (response->file.is_open) {
        tag_file(reply);
    } else if (response->status == 200 && response->exposure != WEB_PRIVATE) {
        /* The size of a compressed private answer could reveal a secret. */
        if (is_text(response->media_type) &&
            response->body.len >= COMPRESSED_MIN &&
            node_compress(compressors, coding, &reply->response.body)) {
            reply->coding = coding;
        }
        if (!response->is_partial) {
            make_tag(reply, assay_buffer_bytes(&reply->response.body));
        }
    }
    drop_spare_room(&reply->response.body);
    response->origins = (struct assay_buffer){0};
    response->body = (struct assay_buffer){0};
    response->file = (struct web_file){0};
    return reply;
}

void node_reply_take_inputs(struct node_reply *reply,
                            struct assay_buffer *inputs)
{
    if (reply == NULL) {
        assay_buffer_clear(inputs);
        return;
    }
    drop_spare_room(inputs);
    reply->inputs = *inputs;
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
    web_response_clear(&reply->response);
    assay_buffer_clear(&reply->inputs);
    free(reply);
}

bool node_reply_send(struct node_reply *reply, struct web_pairs headers,
                     struct MHD_Connection *connection)
{
    struct node_range part = {0, size_of(reply)};
    const unsigned status = reply->tag[0] == '\0'
                                ? reply->response.status
                                : choose(reply, headers, &part);

    if (status == 206 || status == 416) {
        return send_part(reply, status, part, connection);
    }
    if (reply->whole == NULL) {
        reply->whole = wrap(reply, part, NULL);
    }
    /* The library leaves the body out for HEAD and for 304. */
    return reply->whole != NULL &&
           MHD_queue_response(connection, status, reply->whole) == MHD_YES;
}
