/* SPDX-License-Identifier: Apache-2.0 */
/*
 * libcurl.h - the functions of libcurl, loaded on demand. Only for http.c,
 * http_transfer.c and smtp.c; all others use http.h or smtp.h.
 */
#ifndef ASSAY_SYSTEM_LIBCURL_H
#define ASSAY_SYSTEM_LIBCURL_H

#include "library.h"
#include "smtp.h"

#include <curl/curl.h>

/* These macros would hide the members of the same names. */
#undef curl_easy_getinfo
#undef curl_easy_setopt

#define SYSTEM_CURL_MAP(X)                                                     \
    X(curl_easy_cleanup)                                                       \
    X(curl_easy_getinfo)                                                       \
    X(curl_easy_init)                                                          \
    X(curl_easy_perform)                                                       \
    X(curl_easy_reset)                                                         \
    X(curl_easy_setopt)                                                        \
    X(curl_easy_strerror)                                                      \
    X(curl_free)                                                               \
    X(curl_global_init)                                                        \
    X(curl_slist_append)                                                       \
    X(curl_slist_free_all)                                                     \
    X(curl_url)                                                                \
    X(curl_url_cleanup)                                                        \
    X(curl_url_get)                                                            \
    X(curl_url_set)

struct system_curl {
    SYSTEM_CURL_MAP(SYSTEM_LIBRARY_MEMBER)
};

/* Loads and starts libcurl, once. NULL stands for ASSAY_E_LIBRARY. */
const struct system_curl *system_curl_load(void);

struct system_libcurl_mail {
    const char *url; /* Its path is the name in the greeting. */
    bool needs_tls;
    const char *logins; /* As CURLOPT_LOGIN_OPTIONS; NULL allows all. */
};

/* One attempt of system_smtp_send, in libcurl's terms. */
enum system_smtp_result
system_libcurl_send_mail(const struct system_smtp_request *request,
                         const struct system_libcurl_mail *mail,
                         struct system_smtp_refusal *refusal_out);

#endif
