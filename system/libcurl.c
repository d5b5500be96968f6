/* SPDX-License-Identifier: Apache-2.0 */
#include "libcurl.h"

#include <string.h>

bool system_curl_load(struct system_curl *lib_out)
{
    static const char *const names[] = {SYSTEM_CURL_MAP(SYSTEM_LIBRARY_NAME)
                                            NULL};

    return system_library_load("libcurl.so.4", names, lib_out) &&
           lib_out->curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
}

void system_curl_leave_thread(void)
{
    static const char *const names[] = {"OPENSSL_thread_stop", NULL};
    void (*stop)(void) = NULL;

    if (system_library_load("libcrypto.so.3", names, &stop)) {
        stop();
    }
}

char *system_curl_resolve(const struct system_curl *lib, const char *base,
                          const char *link)
{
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

char *system_curl_host(const struct system_curl *lib, const char *address)
{
    CURLU *url = lib->curl_url();
    char *host = NULL;
    char *copy = NULL;

    if (url != NULL &&
        lib->curl_url_set(url, CURLUPART_URL, address, 0) == CURLUE_OK &&
        lib->curl_url_get(url, CURLUPART_HOST, &host, 0) == CURLUE_OK) {
        const char *first = host + (host[0] == '[');

        copy = strndup(first, strcspn(first, "]"));
    }
    lib->curl_free(host);
    lib->curl_url_cleanup(url);
    return copy;
}
