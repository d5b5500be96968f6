/* SPDX-License-Identifier: Apache-2.0 */
#include "request.h"

#include "../process/clock.h"
#include "hosts.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "web/site/answer.h"

#include <microhttpd.h>
#include <stdlib.h>
#include <strings.h>

static const struct node_refusal none = {0, NULL};
static const struct node_refusal bad_fields = {
    400, "A query or form can have 32 fields of UTF-8 text at most."};

static enum MHD_Result take_header(void *context, enum MHD_ValueKind kind,
                                   const char *name, const char *value)
{
    struct node_request *request = context;

    (void)kind;
    if (request->web.headers.count == NODE_REQUEST_HEADERS_MAX) {
        return MHD_NO;
    }
    request->headers[request->web.headers.count++] =
        (struct web_pair){name, value == NULL ? "" : value};
    return MHD_YES;
}

static size_t count_named(struct web_pairs headers, const char *name)
{
    size_t count = 0;

    for (size_t i = 0; i < headers.count; i++) {
        count += strcasecmp(headers.list[i].name, name) == 0;
    }
    return count;
}

/* RFC 9112, 6.3: a proxy could see the end of the request elsewhere. */
static bool is_ambiguous(struct web_pairs headers)
{
    const char *coding = web_pairs_get(headers, "Transfer-Encoding");

    for (size_t i = 0; i < headers.count; i++) {
        if (strpbrk(headers.list[i].name, " \t") != NULL) {
            return true;
        }
    }
    return count_named(headers, "Content-Length") +
                   count_named(headers, "Transfer-Encoding") >
               1 ||
           (coding != NULL && strcasecmp(coding, "chunked") != 0);
}

static struct node_refusal read_target(struct node_request *request)
{
    const struct assay_bytes host =
        store_url_host(assay_bytes_of(request->target));
    char *path = strdup(host.len > 0 ? (const char *)host.data + host.len
                                     : request->target);

    if (path == NULL) {
        return node_refusal_busy();
    }
    request->decoded_target = path;
    request->host = assay_bytes_of(web_pairs_get(request->web.headers, "Host"));
    /* A login is checked against Host, so a whole URL must not stand in for it.
     */
    if (host.len > 0 && !assay_bytes_equal(host, request->host)) {
        return (struct node_refusal){421, "The address and Host differ."};
    }
    char *mark = strchr(path, '?');

    if (mark != NULL) {
        *mark = '\0';
        if (!(strstr(path, "/api/") != NULL
                  ? node_target_fields(mark + 1, &request->query)
                  : node_target_page_fields(mark + 1, &request->query))) {
            return bad_fields;
        }
    }
    request->web.query =
        (struct web_pairs){request->query.list, request->query.count};
    request->web.path = path;
    return node_target_path(path)
               ? none
               : (struct node_refusal){400, "The path is malformed."};
}

static bool has_form_type(const struct node_request *request)
{
    const char *type = web_pairs_get(request->web.headers, "Content-Type");

    return assay_ascii_has(assay_bytes_of(type), 0,
                           "application/x-www-form-urlencoded");
}

/* Google's clients move a long query into the body of a POST. */
static void undo_method_override(struct node_request *request)
{
    const char *meant =
        web_pairs_get(request->web.headers, "X-HTTP-Method-Override");
    const size_t len = strlen(request->target) + 1;

    if (meant != NULL && strcmp(meant, "GET") == 0 &&
        strcmp(request->web.method, "POST") == 0 && has_form_type(request) &&
        web_is_google_search(&request->web) && len < NODE_REQUEST_TARGET_MAX) {
        request->web.method = "GET";
        request->query_body_max = NODE_REQUEST_TARGET_MAX - len;
    }
}

/* The target gets the body too, because it names the answer in the cache. The
 * address's own fields come first, since the next page's token is there. */
static struct node_refusal move_body_to_query(struct node_request *request)
{
    const struct assay_bytes body = assay_buffer_bytes(&request->body);
    const size_t len = strlen(request->target);
    char *target = realloc(request->target, len + body.len + 2);

    if (target == NULL) {
        return node_refusal_busy();
    }
    request->target = target;
    target[len] = strchr(target, '?') == NULL ? '?' : '&';
    memcpy(target + len + 1, body.data, body.len);
    target[len + 1 + body.len] = '\0';
    request->decoded_form = strdup(strchr(target, '?') + 1);
    if (request->decoded_form == NULL) {
        return node_refusal_busy();
    }
    if (memchr(body.data, '\0', body.len) != NULL ||
        !node_target_fields(request->decoded_form, &request->query)) {
        return bad_fields;
    }
    request->web.query.count = request->query.count;
    return none;
}

struct node_refusal node_request_read_head(struct node_request *request,
                                           struct MHD_Connection *connection,
                                           const char *method)
{
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(
        connection, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);

    request->web.method = strcmp(method, "HEAD") == 0 ? "GET" : method;
    request->web.now_s = node_clock_wall_s();
    request->web.headers.list = request->headers;
    if (request->target == NULL) {
        return node_refusal_busy();
    }
    /* The headers say whether a refusal is for a browser. */
    const int header_count = MHD_get_connection_values(
        connection, MHD_HEADER_KIND, take_header, request);

    if (strlen(request->target) > NODE_REQUEST_TARGET_MAX) {
        return (struct node_refusal){414, "The address is longer than 12 KiB."};
    }
    if (info == NULL || info->header_size > NODE_REQUEST_HEAD_MAX ||
        header_count > NODE_REQUEST_HEADERS_MAX) {
        return (struct node_refusal){
            431, "A request can have 64 headers and a head of 20 KiB at most."};
    }
    if (count_named(request->web.headers, "Host") != 1) {
        return (struct node_refusal){400, "Send exactly one Host header."};
    }
    if (is_ambiguous(request->web.headers)) {
        return (struct node_refusal){400,
                                     "The length of the body is ambiguous."};
    }
    const struct node_refusal refusal = read_target(request);

    if (refusal.status == 0) {
        undo_method_override(request);
    }
    return refusal;
}

struct node_refusal node_request_read_body(struct node_request *request)
{
    const struct assay_bytes body = assay_buffer_bytes(&request->body);

    if (assay_buffer_err(&request->body) != ASSAY_OK) {
        return node_refusal_busy();
    }
    if (body.len > 0 && request->query_body_max > 0) {
        return move_body_to_query(request);
    }
    request->web.body = body;
    if (body.len == 0 || web_is_text_for_api(&request->web) ||
        !has_form_type(request)) {
        return none;
    }
    request->decoded_form = calloc(body.len + 1, 1);
    if (request->decoded_form == NULL) {
        return node_refusal_busy();
    }
    memcpy(request->decoded_form, body.data, body.len);
    if (strlen(request->decoded_form) != body.len ||
        !node_target_fields(request->decoded_form, &request->form)) {
        return bad_fields;
    }
    request->web.form =
        (struct web_pairs){request->form.list, request->form.count};
    return none;
}

bool node_request_is_get(const struct node_request *request)
{
    return strcmp(request->web.method, "GET") == 0;
}

void node_request_clear(struct node_request *request)
{
    free(request->target);
    free(request->decoded_target);
    free(request->decoded_form);
    assay_buffer_clear(&request->body);
    memset(request, 0, sizeof(*request));
}

struct node_refusal node_refusal_busy(void)
{
    return (struct node_refusal){503, "The server is busy. Try again shortly."};
}
