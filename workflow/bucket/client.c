/* SPDX-License-Identifier: Apache-2.0 */
#include "client.h"

#include "../capture/web_proxy.h"
#include "protocol/hash.h"
#include "protocol/key.h"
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
#define CONNECT_S 10L
#define SLOW_S 20L
#define SLOW_BYTES_A_SECOND 1024L

/* A page of a listing names 1,000 objects. */
#define ANSWER_MAX ((size_t)4 << 20)
#define ERROR_MAX ((size_t)16 << 10)

#define MARK "x-amz-meta-assay-name: "

#define URL_SIZE (4 * BUCKET_XML_TEXT_SIZE)
#define FIELD_SIZE 320

#define SET(attempt, option, value)                                            \
    ((attempt)->has_failed |=                                                  \
     (attempt)->client->lib.curl_easy_setopt((attempt)->client->curl, option,  \
                                             value) != CURLE_OK)

struct attempt {
    struct bucket_client *client;
    struct bucket_request *request;
    struct curl_slist *fields;
    bool has_failed; /* To set the request up. */
    uint64_t sent;
    bool has_taken;
    enum assay_err err; /* Why a hook has ended it. */
    struct assay_buffer error_body;
    char code[64];
    char message[200];
    char curl_error[CURL_ERROR_SIZE];
};

enum assay_err bucket_fail(struct bucket_client *client, const char *format,
                           ...)
{
    va_list values;

    va_start(values, format);
    (void)vsnprintf(client->why, sizeof(client->why), format, values);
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

/* --- What libcurl calls */

static bool is_good(struct bucket_client *client)
{
    (void)client->lib.curl_easy_getinfo(client->curl, CURLINFO_RESPONSE_CODE,
                                        &client->status);
    return client->status / 100 == 2;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): the library's signature. */
static size_t on_body(char *data, size_t size, size_t count, void *context)
{
    struct attempt *attempt = context;
    const struct bucket_request *request = attempt->request;
    const struct assay_bytes piece = {(const uint8_t *)data, size * count};

    if (!is_good(attempt->client)) {
        assay_buffer_add(&attempt->error_body, piece);
        return attempt->error_body.len <= ERROR_MAX ? piece.len : 0;
    }
    if (request->take != NULL) {
        attempt->has_taken = true;
        attempt->err = request->take(request->context, piece);
    }
    return attempt->err == ASSAY_OK ? piece.len : 0;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): the library's signature. */
static size_t on_header(char *line, size_t size, size_t count, void *context)
{
    struct bucket_request *request = context;
    const size_t len = request->name != NULL ? strlen(request->name) : 0;

    request->is_marked |= len > 0 &&
                          size * count == strlen(MARK) + len + strlen("\r\n") &&
                          strncasecmp(line, MARK, strlen(MARK)) == 0 &&
                          memcmp(line + strlen(MARK), request->name, len) == 0;
    return size * count;
}

static size_t on_read(char *out, size_t size, size_t count, void *context)
{
    struct attempt *attempt = context;
    const struct bucket_content *content = attempt->request->content;
    const uint64_t left = content->size - attempt->sent;
    size_t len = left < size * count ? (size_t)left : size * count;

    if (content->fd >= 0) {
        attempt->err = system_files_read_at(content->fd, attempt->sent,
                                            (uint8_t *)out, len, &len);
    } else if (len > 0) {
        memcpy(out, content->bytes.data + attempt->sent, len);
    }
    attempt->sent += len;
    return attempt->err == ASSAY_OK ? len : CURL_READFUNC_ABORT;
}

static int on_seek(void *context, curl_off_t offset, int origin)
{
    struct attempt *attempt = context;

    attempt->sent = (uint64_t)offset;
    return origin == SEEK_SET ? CURL_SEEKFUNC_OK : CURL_SEEKFUNC_CANTSEEK;
}

static int on_progress(void *client, curl_off_t to_get, curl_off_t got,
                       curl_off_t to_send, curl_off_t sent)
{
    (void)to_get;
    (void)got;
    (void)to_send;
    (void)sent;
    return is_stopped(client, 0);
}

/* --- One attempt */

static void add_field(struct attempt *attempt, const char *name,
                      const char *value)
{
    char field[FIELD_SIZE];

    if (value != NULL) {
        (void)snprintf(field, sizeof(field), "%s%s", name, value);
        struct curl_slist *all =
            attempt->client->lib.curl_slist_append(attempt->fields, field);

        attempt->has_failed |= all == NULL;
        attempt->fields = all != NULL ? all : attempt->fields;
    }
}

/* Some stores check only the MD5. */
static void set_content(struct attempt *attempt,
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
    SET(attempt, CURLOPT_UPLOAD, 1L);
    SET(attempt, CURLOPT_INFILESIZE_LARGE, (curl_off_t)content->size);
    SET(attempt, CURLOPT_READFUNCTION, on_read);
    SET(attempt, CURLOPT_READDATA, attempt);
    SET(attempt, CURLOPT_SEEKFUNCTION, on_seek);
    SET(attempt, CURLOPT_SEEKDATA, attempt);
}

static void set_signature(struct attempt *attempt)
{
    const struct bucket_address *address = attempt->client->address;
    const struct bucket_content *content = attempt->request->content;
    uint8_t of_nothing[ASSAY_HASH_SIZE];
    char text[FIELD_SIZE];

    assay_hash(assay_bytes_of(""), of_nothing);
    (void)sodium_bin2hex(text, sizeof(text),
                         content != NULL ? content->sha256 : of_nothing,
                         ASSAY_HASH_SIZE);
    add_field(attempt, "x-amz-content-sha256: ", text);
    (void)snprintf(text, sizeof(text), "aws:amz:%s:s3", address->region);
    SET(attempt, CURLOPT_AWS_SIGV4, text);
    SET(attempt, CURLOPT_USERNAME, address->key);
    SET(attempt, CURLOPT_PASSWORD, address->secret);
}

static void set_way(struct attempt *attempt)
{
    attempt->has_failed |=
        !capture_web_proxy_set(&attempt->client->lib, attempt->client->curl);
    SET(attempt, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
    SET(attempt, CURLOPT_NOSIGNAL, 1L);
    SET(attempt, CURLOPT_CONNECTTIMEOUT, CONNECT_S);
    SET(attempt, CURLOPT_LOW_SPEED_TIME, SLOW_S);
    SET(attempt, CURLOPT_LOW_SPEED_LIMIT, SLOW_BYTES_A_SECOND);
}

static void set_url(struct attempt *attempt)
{
    const struct bucket_request *request = attempt->request;
    const struct bucket_address *address = attempt->client->address;
    const int len =
        request->name != NULL
            ? BUCKET_TEXT_SIZE
            : (int)(bucket_address_folder(address) - address->url) - 1;
    char url[URL_SIZE];

    attempt->has_failed |=
        snprintf(url, sizeof(url), "%.*s%s%s%s", len, address->url,
                 request->name != NULL ? request->name : "",
                 request->query != NULL ? "?" : "",
                 request->query != NULL ? request->query : "") >= URL_SIZE;
    SET(attempt, CURLOPT_URL, url);
}

static CURLcode perform(struct attempt *attempt)
{
    struct bucket_client *client = attempt->client;
    const struct bucket_request *request = attempt->request;

    client->lib.curl_easy_reset(client->curl);
    set_url(attempt);
    set_way(attempt);
    if (request->content != NULL) {
        set_content(attempt, request->content);
    } else if (strcmp(request->method, "HEAD") == 0) {
        SET(attempt, CURLOPT_NOBODY, 1L);
    }
    SET(attempt, CURLOPT_CUSTOMREQUEST, request->method);
    if (!request->is_unsigned) {
        set_signature(attempt);
    }
    SET(attempt, CURLOPT_HTTPHEADER, attempt->fields);
    SET(attempt, CURLOPT_ERRORBUFFER, attempt->curl_error);
    SET(attempt, CURLOPT_WRITEFUNCTION, on_body);
    SET(attempt, CURLOPT_WRITEDATA, attempt);
    SET(attempt, CURLOPT_HEADERFUNCTION, on_header);
    SET(attempt, CURLOPT_HEADERDATA, attempt->request);
    SET(attempt, CURLOPT_XFERINFOFUNCTION, on_progress);
    SET(attempt, CURLOPT_XFERINFODATA, client);
    SET(attempt, CURLOPT_NOPROGRESS, 0L);
    const CURLcode code = attempt->has_failed
                              ? CURLE_OUT_OF_MEMORY
                              : client->lib.curl_easy_perform(client->curl);

    (void)is_good(client);
    client->lib.curl_easy_reset(client->curl); /* It points into the attempt. */
    return code;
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

static enum assay_err judge(struct attempt *attempt, CURLcode code)
{
    struct bucket_client *client = attempt->client;

    if (attempt->err != ASSAY_OK || code == CURLE_ABORTED_BY_CALLBACK) {
        return attempt->err != ASSAY_OK ? attempt->err : ASSAY_E_STOPPED;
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
    return code == CURLE_OK
               ? ASSAY_OK
               : bucket_fail(client, "%s",
                             attempt->curl_error[0] != '\0'
                                 ? attempt->curl_error
                                 : client->lib.curl_easy_strerror(code));
}

static bool may_pass(const struct attempt *attempt, CURLcode code)
{
    const long status = attempt->client->status;

    if (status >= 300) {
        return status == 429 || status == 500 ||
               (status >= 502 && status <= 504);
    }
    return !attempt->has_taken &&
           (code == CURLE_SEND_ERROR || code == CURLE_RECV_ERROR ||
            code == CURLE_GOT_NOTHING || code == CURLE_PARTIAL_FILE);
}

static enum assay_err connect_library(struct bucket_client *client)
{
    if (client->curl == NULL && !system_curl_load(&client->lib)) {
        return bucket_fail(client, "the library %s is not installed",
                           system_library_missing());
    }
    if (client->curl == NULL) {
        client->curl = client->lib.curl_easy_init();
    }
    return client->curl == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
}

enum assay_err bucket_request(struct bucket_client *client,
                              struct bucket_request *request)
{
    enum assay_err err = connect_library(client);
    bool is_over = err != ASSAY_OK;

    for (int tries = 1, pause_ms = FIRST_PAUSE_MS; !is_over;
         tries++, pause_ms *= 4) {
        struct attempt attempt = {.client = client, .request = request};
        const CURLcode code = perform(&attempt);

        err = judge(&attempt, code);
        is_over = err != ASSAY_E_REMOTE || tries == TRIES_MAX ||
                  !may_pass(&attempt, code);
        client->lib.curl_slist_free_all(attempt.fields);
        assay_buffer_clear(&attempt.error_body);
        if (!is_over && is_stopped(client, pause_ms)) {
            return ASSAY_E_STOPPED;
        }
    }
    return err;
}

/* --- Common requests */

struct hashing {
    struct assay_hasher sha256;
    uint64_t size;
};

static enum assay_err hash_piece(void *context, struct assay_bytes piece)
{
    struct hashing *hashing = context;

    assay_hasher_add(&hashing->sha256, piece);
    hashing->size += piece.len;
    return ASSAY_OK;
}

enum assay_err bucket_content_hash(struct bucket_content *content)
{
    struct hashing hashing = {.size = 0};

    assay_hasher_init(&hashing.sha256);
    const enum assay_err err =
        content->fd >= 0
            ? system_files_stream(content->fd, hash_piece, &hashing)
            : hash_piece(&hashing, content->bytes);

    assay_hasher_end(&hashing.sha256, content->sha256);
    content->size = hashing.size;
    return err == ASSAY_OK
               ? fmt_digest_md5(content->fd, content->bytes, content->md5)
               : err;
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
    if (client->curl != NULL) {
        client->lib.curl_easy_cleanup(client->curl);
        client->curl = NULL;
    }
}
