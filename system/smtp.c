/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The greeting has the machine's name if that has a domain, and otherwise the
 * sender's domain.
 */
#include "smtp.h"

#include "assay_features.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <unistd.h>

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

/* For two host names, a scheme and a port. */
#define URL_SIZE 1024

static bool is_loopback(const char *host)
{
    char name[INET6_ADDRSTRLEN];
    uint8_t address[4];

    (void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(host, ":"), host);
    return strcmp(name, "localhost") == 0 || strncmp(host, "[::1]", 5) == 0 ||
           (inet_pton(AF_INET, name, address) == 1 && address[0] == 127);
}

/* Relays refuse a greeting without a domain. Most machines don't know theirs,
 * so the sender's stands in. */
static void name_self(const char *from, char name_out[ADDRESS_MAX + 1])
{
    if (gethostname(name_out, ADDRESS_MAX + 1) != 0 ||
        strchr(name_out, '.') == NULL ||
        name_out[strspn(name_out, HOST_LETTERS)] != '\0' ||
        strncmp(name_out, "localhost.", strlen("localhost.")) == 0) {
        const char *at = strchr(from, '@');

        (void)snprintf(name_out, ADDRESS_MAX + 1, "%s",
                       at != NULL ? at + 1 : "");
    }
}

enum system_smtp_result
system_smtp_send(const struct system_smtp_request *request,
                 struct system_smtp_refusal *refusal_out)
{
    char name[ADDRESS_MAX + 1];
    char url[URL_SIZE];
    /* Left to itself, libcurl tries only Kerberos where that is offered, as
     * Exchange does. */
    struct system_libcurl_mail mail = {
        .url = url,
        .needs_tls = !is_loopback(host_of(request->server)),
        .logins = "AUTH=PLAIN;AUTH=LOGIN"};

    name_self(request->from, name);
    (void)snprintf(url, sizeof(url), "%s/%s", request->server, name);
    const enum system_smtp_result result =
        system_libcurl_send_mail(request, &mail, refusal_out);

    if (result != SYSTEM_SMTP_BAD_LOGIN || refusal_out->status != 0) {
        return result;
    }
    mail.logins = NULL; /* The server offers neither, so nothing was tried. */
    return system_libcurl_send_mail(request, &mail, refusal_out);
}

#else

enum system_smtp_result
system_smtp_send(const struct system_smtp_request *request,
                 struct system_smtp_refusal *refusal_out)
{
    (void)request;
    *refusal_out = (struct system_smtp_refusal){.status = 0};
    return SYSTEM_SMTP_UNREACHABLE;
}

#endif
