/* SPDX-License-Identifier: Apache-2.0 */
#include "smtp.h"

#include "assay_features.h"

#include <arpa/inet.h>
#include <stdio.h>

#define HOST_LETTERS                                                           \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"

/* RFC 5321, section 4.5.3.1.3, without the brackets. */
#define ADDRESS_MAX 254

/* The host with its port; empty if the scheme is wrong. */
static const char *host_of(const char *server)
{
    if (strncmp(server, "smtp://", 7) == 0) {
        return server + 7;
    }
    return strncmp(server, "smtps://", 8) == 0 ? server + 8 : "";
}

bool system_smtp_is_server(const char *text)
{
    const char *host = host_of(text);

    return host[0] != '\0' && host[strspn(host, HOST_LETTERS "[]:")] == '\0';
}

bool system_smtp_is_address(const char *text)
{
    const char *at = text + strspn(text, HOST_LETTERS "_+'=&#");

    return at > text && at[0] == '@' && at[1] != '\0' &&
           at[1 + strspn(at + 1, HOST_LETTERS)] == '\0' &&
           strlen(text) <= ADDRESS_MAX;
}

#if ASSAY_HAS_CURL
#include "libcurl.h"

static bool is_loopback(const char *host)
{
    char name[INET6_ADDRSTRLEN];
    uint8_t address[4];

    (void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(host, ":"), host);
    return strcmp(name, "localhost") == 0 || strncmp(host, "[::1]", 5) == 0 ||
           (inet_pton(AF_INET, name, address) == 1 && address[0] == 127);
}

enum system_smtp_result
system_smtp_send(const struct system_smtp_request *request, long *status_out)
{
    return system_libcurl_send_mail(
        request, !is_loopback(host_of(request->server)), status_out);
}

#else

enum system_smtp_result
system_smtp_send(const struct system_smtp_request *request, long *status_out)
{
    (void)request;
    *status_out = 0;
    return SYSTEM_SMTP_UNREACHABLE;
}

#endif
