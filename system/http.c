/* SPDX-License-Identifier: Apache-2.0 */
#include "http.h"

#include "assay_features.h"
#include "library.h"
#include "protocol/check.h"

#include <stdlib.h>
#include <strings.h>

#if ASSAY_HAS_CURL
#include "http_transfer.h"

static bool have_same_origin(const struct system_curl *lib, CURLU *a, CURLU *b)
{
    static const CURLUPart parts[] = {CURLUPART_SCHEME, CURLUPART_HOST,
                                      CURLUPART_PORT};
    bool is_same = true;

    for (size_t i = 0; is_same && i < sizeof(parts) / sizeof(parts[0]); i++) {
        char *of_a = NULL;
        char *of_b = NULL;

        (void)lib->curl_url_get(a, parts[i], &of_a, CURLU_DEFAULT_PORT);
        (void)lib->curl_url_get(b, parts[i], &of_b, CURLU_DEFAULT_PORT);
        is_same = of_a != NULL && of_b != NULL && strcasecmp(of_a, of_b) == 0;
        lib->curl_free(of_a);
        lib->curl_free(of_b);
    }
    return is_same;
}

static void copy_part(const struct system_curl *lib, CURLU *from,
                      CURLUPart part, CURLU *to)
{
    char *text = NULL;

    if (lib->curl_url_get(from, part, &text, 0) == CURLUE_OK) {
        (void)lib->curl_url_set(to, part, text, 0);
    }
    lib->curl_free(text);
}

/* The last redirect with the user and password of the first address, to be
 * freed by libcurl. NULL if it leads to another server, which gets neither. */
static char *redirect_with_login(const struct system_http *http,
                                 const char *first_url)
{
    const struct system_curl *lib = http->lib;
    CURLU *first = lib->curl_url();
    CURLU *next = lib->curl_url();
    char *text = NULL;

    if (first != NULL && next != NULL &&
        lib->curl_url_set(first, CURLUPART_URL, first_url,
                          CURLU_GUESS_SCHEME) == CURLUE_OK &&
        lib->curl_url_set(next, CURLUPART_URL, http->redirect, 0) ==
            CURLUE_OK &&
        have_same_origin(lib, first, next)) {
        copy_part(lib, first, CURLUPART_USER, next);
        copy_part(lib, first, CURLUPART_PASSWORD, next);
        (void)lib->curl_url_get(next, CURLUPART_URL, &text, 0);
    }
    lib->curl_url_cleanup(first);
    lib->curl_url_cleanup(next);
    return text;
}

enum assay_err system_http_open(struct system_http **http_out)
{
    const struct system_curl *lib = system_curl_load();

    if (lib == NULL) {
        return ASSAY_E_LIBRARY;
    }
    struct system_http *http = calloc(1, sizeof(*http));

    if (http == NULL) {
        return ASSAY_E_NOMEM;
    }
    http->lib = lib;
    http->curl = lib->curl_easy_init();
    if (http->curl == NULL) {
        free(http);
        return ASSAY_E_NOMEM;
    }
    *http_out = http;
    return ASSAY_OK;
}

void system_http_close(struct system_http *http)
{
    if (http != NULL) {
        http->lib->curl_easy_cleanup(http->curl);
        http->lib->curl_slist_free_all(http->headers);
        free(http->redirect);
        free(http);
    }
}

void system_http_add_header(struct system_http *http, const char *line)
{
    struct curl_slist *all = http->lib->curl_slist_append(http->headers, line);

    if (all == NULL) {
        http->has_lost_header = true;
    } else {
        http->headers = all;
    }
}

void system_http_send(struct system_http *http,
                      const struct system_http_request *request,
                      struct system_http_response *response_out)
{
    struct system_http_request next = *request;

    system_http_transfer(http, request, response_out);
    for (unsigned i = 0; i < request->redirects_max; i++) {
        if (response_out->result != SYSTEM_HTTP_TOO_MANY_REDIRECTS ||
            response_out->redirect == NULL) {
            break;
        }
        char *with_login = redirect_with_login(http, request->url);

        next.url = with_login != NULL ? with_login : response_out->redirect;
        system_http_transfer(http, &next, response_out);
        http->lib->curl_free(with_login);
    }
    http->lib->curl_slist_free_all(http->headers);
    http->headers = NULL;
    http->has_lost_header = false;
}

bool system_http_load(void)
{
    return system_curl_load() != NULL;
}

char *system_http_resolve(const char *base, const char *link)
{
    const struct system_curl *lib = system_curl_load();

    ASSAY_CHECK(lib != NULL);
    CURLU *url = lib->curl_url();
    char *text = NULL;
    char *copy = NULL;

    if (url != NULL &&
        lib->curl_url_set(url, CURLUPART_URL, base, 0) == CURLUE_OK &&
        lib->curl_url_set(url, CURLUPART_URL, link, CURLU_ALLOW_SPACE) ==
            CURLUE_OK &&
        lib->curl_url_get(url, CURLUPART_URL, &text, CURLU_NO_DEFAULT_PORT) ==
            CURLUE_OK) {
        copy = strdup(text);
    }
    lib->curl_free(text);
    lib->curl_url_cleanup(url);
    return copy;
}

#else

enum assay_err system_http_open(struct system_http **http_out)
{
    (void)http_out;
    return system_library_fail(SYSTEM_LIBRARY_CURL);
}

void system_http_close(struct system_http *http)
{
    (void)http;
}

void system_http_add_header(struct system_http *http, const char *line)
{
    (void)http;
    (void)line;
}

void system_http_send(struct system_http *http,
                      const struct system_http_request *request,
                      struct system_http_response *response_out)
{
    (void)http;
    (void)request;
    (void)response_out;
}

bool system_http_load(void)
{
    (void)system_library_fail(SYSTEM_LIBRARY_CURL);
    return false;
}

char *system_http_resolve(const char *base, const char *link)
{
    (void)base;
    (void)link;
    return NULL;
}

#endif

void system_http_leave_thread(void)
{
    static const char *const names[] = {"OPENSSL_thread_stop", NULL};
    void (*stop)(void) = NULL;

    if (system_library_load(SYSTEM_LIBRARY_CRYPTO, names, &stop)) {
        stop();
    }
}
