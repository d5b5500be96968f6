/* SPDX-License-Identifier: Apache-2.0 */
/*
 * libcurl.h - the functions of libcurl, loaded on demand.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_LIBCURL_H
#define ASSAY_WORKFLOW_CAPTURE_LIBCURL_H

#include "system/library.h"

#include <curl/curl.h>

/* These macros would hide the members of the same names. */
#undef curl_easy_getinfo
#undef curl_easy_setopt

#define CAPTURE_CURL_MAP(X)                                                    \
    X(curl_easy_cleanup)                                                       \
    X(curl_easy_getinfo)                                                       \
    X(curl_easy_init)                                                          \
    X(curl_easy_perform)                                                       \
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

struct capture_curl {
    CAPTURE_CURL_MAP(SYSTEM_LIBRARY_MEMBER)
};

/* Loads and starts libcurl. False stands for ASSAY_E_LIBRARY. */
bool capture_curl_load(struct capture_curl *lib_out);

/* The address that a link on the page at base leads to. malloc'ed; NULL if the
 * link is malformed. */
char *capture_curl_resolve(const struct capture_curl *lib, const char *base,
                           const char *link);

/* The host of an address as libcurl reads it, without brackets. malloc'ed; NULL
 * if the address is malformed. */
char *capture_curl_host(const struct capture_curl *lib, const char *address);

#endif
