/* SPDX-License-Identifier: Apache-2.0 */
/*
 * libcurl.h - the functions of libcurl, loaded on demand.
 */
#ifndef ASSAY_SYSTEM_LIBCURL_H
#define ASSAY_SYSTEM_LIBCURL_H

#include "library.h"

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

/* Loads and starts libcurl. False stands for ASSAY_E_LIBRARY. */
bool system_curl_load(struct system_curl *lib_out);

/* Frees what TLS keeps for this thread. The threads of libuv's pool end too
 * late for that to happen by itself. */
void system_curl_leave_thread(void);

/* The address that a link on the page at base leads to. malloc'ed; NULL if the
 * link is malformed. */
char *system_curl_resolve(const struct system_curl *lib, const char *base,
                          const char *link);

/* The host of an address as libcurl reads it, without brackets. malloc'ed; NULL
 * if the address is malformed. */
char *system_curl_host(const struct system_curl *lib, const char *address);

#endif
