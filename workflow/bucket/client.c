/* SPDX-License-Identifier: Apache-2.0 */
#include "client.h"

#include "protocol/hash.h"
#include "protocol/key.h"
#include "system/library.h"
#include "system/message.h"
#include "xml.h"

#include <poll.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

/* The pauses between the tries are 0.1, 0.4 and 1.6 seconds. */
#define TRIES_MAX 4
#define FIRST_PAUSE_MS 100

/* A store that gives or takes less for so long counts as down. */
#define CONNECT_MS 10000L
#define SLOW_S 20L
#define SLOW_BYTES_A_SECOND 1024L

/* A page of a listing names 1,000 objects. */
#define ANSWER_MAX ((size_t)4 << 20)
#define ERROR_MAX ((size_t)16 << 10)

#define MARK "x-amz-meta-assay-name: "

#define URL_SIZE ((size_t)4 * BUCKET_XML_TEXT_SIZE)
#define FIELD_SIZE 320

struct attempt {
    struct bucket_client *client;
    struct bucket_request *request;
    struct system_http_response response;
    bool has_taken;
    struct assay_buffer error_body;
    char code[64];
    char message[200];
};

enum assay_err bucket_fail(struct bucket_client *client, const char *format,
                           ...)
{
    va_list values;

    va_start(values, format);
    system_message_format(client->why, sizeof(client->why), format, values);
    va_end(values);
    for (char *at = client->why; *at != '\0'; at++) {
        if (*at < ' ' || *at > '~') {
            *at = '?';
        }
    }
    return ASSAY_E_REMOTE;
}

static bool is_stopped(const struct bucket_client *client, int wait_ms)
{
    struct pollfd stop = {.fd = client->stop_fd, .events = POLLIN};

    return poll(&stop, 1, wait_ms) > 0;
}

/* --- What the HTTP client calls */

static enum assay_err read_content(const void *source, uint64_t offset,
                                   uint8_t *out, size_t cap, size_t *len_out)
{
    const struct bucket_content *content = source;
    struct assay_bytes piece = ASSAY_BYTES_NONE;
    enum assay_err err = ASSAY_OK;

    if (content->chunks != NULL) {
        err =
            bucket_chunks_encrypt(content->chunks, content->fd, offset, &piece);
    } else if (content->fd >= 0) {
        return system_files_read_at(content->fd, offset, out, cap, len_out);
    } else if (offset < content->bytes.len) {
        piece = (struct assay_bytes){content->bytes.data + offset,
                                     content->bytes.len - (size_t)offset};
    }
    *len_out = piece.len < cap ? piece.len : cap;
    if (*len_out > 0) {
        memcpy(out, piece.data, *len_out);
    }
    return err;
}

static enum assay_err on_body(void *context, struct assay_bytes piece)
{
    struct attempt *attempt = context;
    const struct bucket_request *request = attempt->request;

    if (attempt->response.status / 100 != 2) {
        assay_buffer_add(&attempt->error_body, piece);
        return attempt->error_body.len > ERROR_MAX ? ASSAY_E_LIMIT : ASSAY_OK;
    }
    if (request->take == NULL) {
        return ASSAY_OK;
    }
    attempt->has_taken = true;
    return request->take(request->context, piece);
}

static enum assay_err on_header(void *context, struct assay_bytes line)
{
    const struct attempt *attempt = context;
    struct bucket_request *request = attempt->request;
    const size_t len = request->name != NULL ? strlen(request->name) : 0;

    request->is_marked |=
        len > 0 && line.len == strlen(MARK) + len + strlen("\r\n") &&
        strncasecmp((const char *)line.data, MARK, strlen(MARK)) == 0 &&
        memcmp(line.data + strlen(MARK), request->name, len) == 0;
    return ASSAY_OK;
}

static enum assay_err on_progress(void *context, uint64_t done, uint64_t total)
{
    const struct attempt *attempt = context;

    (void)done;
    (void)total;
    return is_stopped(attempt->client, 0) ? ASSAY_E_STOPPED : ASSAY_OK;
}

/* --- One attempt */

static void add_field(struct attempt *attempt, const char *name,
                      const char *value)
{
    char field[FIELD_SIZE];

    if (value != NULL) {
        (void)snprintf(field, sizeof(field), "%s%s", name, value);
        system_http_add_header(attempt->client->http, field);
    }
}

/* Some stores check only the MD5. */
static void describe_content(struct attempt *attempt,
                             const struct bucket_content *content)
{
    char md5[2 * FMT_MD5_SIZE];

    (void)sodium_bin2base64(md5, sizeof(md5), content->md5, FMT_MD5_SIZE,
                            sodium_base64_VARIANT_ORIGINAL);
    add_field(attempt, "Content-MD5: ", md5);
    add_field(attempt, "Content-Type: ", content->media_type);
    add_field(attempt, "Cache-Control: ", content->caching);
    add_field(attempt, MARK,
              content->is_marked ? attempt->request->name : NULL);
}

static void add_signed_hash(struct attempt *attempt)
{
    const struct bucket_content *content = attempt->request->content;
    uint8_t of_nothing[ASSAY_HASH_SIZE];
    char text[2 * ASSAY_HASH_SIZE + 1];

    assay_hash(assay_bytes_of(""), of_nothing);
    (void)sodium_bin2hex(text, sizeof(text),
                         content != NULL ? content->sha256 : of_nothing,
                         ASSAY_HASH_SIZE);
    add_field(attempt, "x-amz-content-sha256: ", text);
}

/* False if the address is too long. */
static bool write_url(const struct bucket_address *address,
                      const struct bucket_request *request,
                      char url_out[URL_SIZE])
{
    const int len =
        request->name != NULL
            ? BUCKET_TEXT_SIZE
            : (int)(bucket_address_folder(address) - address->url) - 1;
    const int url_len =
        snprintf(url_out, URL_SIZE, "%.*s%s%s%s", len, address->url,
                 request->name != NULL ? request->name : "",
                 request->query != NULL ? "?" : "",
                 request->query != NULL ? request->query : "");

    return (size_t)url_len < URL_SIZE;
}

static void perform(struct attempt *attempt, const char *url)
{
    struct bucket_client *client = attempt->client;
    const struct bucket_address *address = client->address;
    const struct bucket_content *content = attempt->request->content;
    struct system_http_upload upload;
    char scope[FIELD_SIZE];
    struct system_http_request request = {.url = url,
                                          .method = attempt->request->method,
                                          .proxy = SYSTEM_PROXY_OWN,
                                          .connect_timeout_ms = CONNECT_MS,
                                          .slow_s = SLOW_S,
                                          .slow_bytes_a_second =
                                              SLOW_BYTES_A_SECOND,
                                          .hooks = {.context = attempt,
                                                    .header = on_header,
                                                    .body = on_body,
                                                    .progress = on_progress}};

    if (content != NULL) {
        describe_content(attempt, content);
        upload =
            (struct system_http_upload){read_content, content, content->size};
        request.upload = &upload;
    }
    if (!attempt->request->is_unsigned) {
        add_signed_hash(attempt);
        (void)snprintf(scope, sizeof(scope), "aws:amz:%s:s3", address->region);
        request.signer =
            (struct system_http_signer){scope, address->key, address->secret};
    }
    system_http_send(client->http, &request, &attempt->response);
    client->status = attempt->response.status;
}

static void hear_error(void *context, const char *name, const char *text)
{
    struct attempt *attempt = context;

    if (strcmp(name, "Code") == 0) {
        (void)snprintf(attempt->code, sizeof(attempt->code), " %.60s", text);
    } else if (strcmp(name, "Message") == 0) {
        const size_t len = strcspn(text, "\n");

        (void)snprintf(attempt->message, sizeof(attempt->message), ": %.*s",
                       (int)(len > 0 && text[len - 1] == '.' ? len - 1 : len),
                       text);
    }
}

static enum assay_err judge(struct attempt *attempt)
{
    struct bucket_client *client = attempt->client;
    const struct system_http_response *response = &attempt->response;

    /* An error page that was cut short still has its status. */
    if (response->err != ASSAY_OK && attempt->error_body.len <= ERROR_MAX) {
        return response->err;
    }
    if (client->status >= 300) {
        const enum assay_err ignored =
            bucket_xml_read(assay_buffer_bytes(&attempt->error_body), "Error",
                            hear_error, attempt);
        const enum assay_err err =
            bucket_fail(client, "the store answers %ld%s%s", client->status,
                        attempt->code, attempt->message);

        (void)ignored; /* A proxy's answer is no XML. */
        return client->status == 404 && attempt->request->name != NULL &&
                       (strcmp(attempt->code, " NoSuchKey") == 0 ||
                        strcmp(attempt->request->method, "HEAD") == 0)
                   ? ASSAY_E_NOT_FOUND
                   : err;
    }
    return response->result == SYSTEM_HTTP_OK
               ? ASSAY_OK
               : bucket_fail(client, "%s", response->detail);
}

static bool may_pass(const struct attempt *attempt)
{
    const long status = attempt->client->status;

    if (status >= 300) {
        return status == 429 || status == 500 ||
               (status >= 502 && status <= 504) ||
               strcmp(attempt->code, " RequestTimeout") == 0;
    }
    return !attempt->has_taken &&
           attempt->response.result == SYSTEM_HTTP_BROKEN;
}

static enum assay_err connect_library(struct bucket_client *client)
{
    const enum assay_err err =
        client->http == NULL ? system_http_open(&client->http) : ASSAY_OK;

    if (err == ASSAY_E_LIBRARY) {
        return bucket_fail(client, "%s", system_library_phrase(err));
    }
    return err;
}

enum assay_err bucket_request(struct bucket_client *client,
                              struct bucket_request *request)
{
    char url[URL_SIZE];

    if (!write_url(client->address, request, url)) {
        client->status = 0;
        return bucket_fail(client, "the address of the request is too long");
    }
    enum assay_err err = connect_library(client);
    bool is_over = err != ASSAY_OK;

    for (int tries = 1, pause_ms = FIRST_PAUSE_MS; !is_over;
         tries++, pause_ms *= 4) {
        struct attempt attempt = {.client = client, .request = request};

        perform(&attempt, url);
        err = judge(&attempt);
        is_over =
            err != ASSAY_E_REMOTE || tries == TRIES_MAX || !may_pass(&attempt);
        assay_buffer_clear(&attempt.error_body);
        if (!is_over && is_stopped(client, pause_ms)) {
            return ASSAY_E_STOPPED;
        }
    }
    return err;
}

/* --- Common requests */

/* Finds the size and the SHA-256 on the way. */
static enum assay_err pour_content(void *source, system_piece_fn take,
                                   void *context)
{
    struct bucket_content *content = source;
    uint8_t bytes[BUCKET_SEALED_CHUNK_SIZE];
    struct assay_bytes piece = {bytes, 0};
    struct assay_hasher hasher;
    enum assay_err err;

    assay_hasher_init(&hasher);
    content->size = 0;
    do {
        err = read_content(content, content->size, bytes, sizeof(bytes),
                           &piece.len);
        if (err == ASSAY_OK) {
            assay_hasher_add(&hasher, piece);
            content->size += piece.len;
            err = take(context, piece);
        }
    } while (err == ASSAY_OK && piece.len > 0);
    assay_hasher_end(&hasher, content->sha256);
    return err;
}

enum assay_err bucket_content_hash(struct bucket_content *content)
{
    return fmt_digest_md5(pour_content, content, content->md5);
}

enum assay_err bucket_put(struct bucket_client *client, const char *name,
                          const struct bucket_content *content)
{
    const enum assay_err err = bucket_request(
        client, &(struct bucket_request){
                    .method = "PUT", .name = name, .content = content});

    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_REMOTE : err;
}

enum assay_err bucket_delete(struct bucket_client *client, const char *name)
{
    const enum assay_err err = bucket_request(
        client, &(struct bucket_request){.method = "DELETE", .name = name});

    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

struct loading {
    struct assay_buffer *body;
    size_t size_max;
};

static enum assay_err add_piece(void *context, struct assay_bytes piece)
{
    const struct loading *loading = context;

    assay_buffer_add(loading->body, piece);
    return loading->body->len > loading->size_max
               ? ASSAY_E_LIMIT
               : assay_buffer_err(loading->body);
}

enum assay_err bucket_load(struct bucket_client *client,
                           struct bucket_request request,
                           struct assay_buffer *body)
{
    struct loading loading = {body, request.size_max > 0 ? request.size_max
                                                         : ANSWER_MAX};

    request.method = "GET";
    request.take = add_piece;
    request.context = &loading;
    const enum assay_err err = bucket_request(client, &request);

    return err == ASSAY_E_LIMIT
               ? bucket_fail(client, "the store's answer is too long")
               : err;
}

void bucket_client_close(struct bucket_client *client)
{
    system_http_close(client->http);
    client->http = NULL;
}
