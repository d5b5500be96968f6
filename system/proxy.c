/* SPDX-License-Identifier: Apache-2.0 */
/*
 * $no_proxy may have host names (which include their subdomains), IP addresses,
 * networks such as 10.0.0.0/8, or a star for all hosts. A network matches only
 * hosts that are given as IP addresses. An empty variable counts as not set.
 */
#include "proxy.h"

#include "protocol/reading/ascii.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <strings.h>

#define DIGITS_MAX 5

/* Returns what comes before the first mark, and leaves what follows it. */
static struct assay_bytes cut(struct assay_bytes *text, const char *marks)
{
    const struct assay_bytes head = {text->data,
                                     assay_ascii_until(*text, 0, marks)};

    *text = assay_ascii_slice(*text, head.len + 1, text->len);
    return head;
}

static bool skip(struct assay_bytes *text, const char *start)
{
    if (!assay_ascii_has(*text, 0, start)) {
        return false;
    }
    *text = assay_ascii_slice(*text, strlen(start), text->len);
    return true;
}

/* An empty text leaves the default that is in number. */
static bool read_number(struct assay_bytes text, unsigned max, unsigned *number)
{
    unsigned value = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (i == DIGITS_MAX || text.data[i] < '0' || text.data[i] > '9') {
            return false;
        }
        value = value * 10 + (unsigned)(text.data[i] - '0');
    }
    if (text.len > 0) {
        *number = value;
    }
    return *number > 0 && *number <= max;
}

static bool read_login(struct assay_bytes user, char *out)
{
    size_t len = 0;

    user.len -= user.len > 0; /* The "@". */
    for (size_t pos = 0; pos < user.len; pos++) {
        const int high = assay_ascii_hex(assay_ascii_at(user, pos + 1));
        const int low = assay_ascii_hex(assay_ascii_at(user, pos + 2));
        int byte = user.data[pos];

        if (byte == '%' && high >= 0 && low >= 0) {
            byte = high * 16 + low;
            pos += 2;
        }
        if (byte < ' ' || len + 2 >= SYSTEM_PROXY_TEXT_SIZE) {
            return false;
        }
        out[len++] = (char)byte;
    }
    if (len > 0 && memchr(out, ':', len) == NULL) {
        out[len] = ':';
    }
    return true;
}

static bool read_place(struct assay_bytes text, struct system_proxy *proxy)
{
    const bool has_brackets = skip(&text, "[");
    const struct assay_bytes host = cut(&text, has_brackets ? "]" : ":");
    unsigned port = 80;

    if (host.len == 0 || host.len >= sizeof(proxy->host) ||
        (has_brackets && text.len > 0 && !skip(&text, ":")) ||
        !read_number(text, UINT16_MAX, &port)) {
        return false;
    }
    memcpy(proxy->host, host.data, host.len);
    proxy->port = (uint16_t)port;
    return strspn(proxy->host,
                  "abcdefghijklmnopqrstuvwxyz"
                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._:") == host.len;
}

static bool domain_has(struct assay_bytes domain, const char *host)
{
    size_t host_len = strlen(host);

    host_len -= host_len > 0 && host[host_len - 1] == '.';
    if (skip(&domain, "*") && domain.len == 0) {
        return true;
    }
    (void)skip(&domain, ".");
    domain.len -= domain.len > 0 && domain.data[domain.len - 1] == '.';
    if (domain.len == 0 || domain.len > host_len) {
        return false;
    }
    const char *tail = host + host_len - domain.len;

    return (tail == host || tail[-1] == '.') &&
           strncasecmp(tail, (const char *)domain.data, domain.len) == 0;
}

static bool network_has(struct assay_bytes network, const char *host)
{
    const int family = strchr(host, ':') != NULL ? AF_INET6 : AF_INET;
    const struct assay_bytes base = cut(&network, "/");
    unsigned bit_count = family == AF_INET6 ? 128 : 32;
    char text[INET6_ADDRSTRLEN] = "";
    uint8_t listed[sizeof(struct in6_addr)];
    uint8_t asked[sizeof(struct in6_addr)];

    if (base.len == 0 || base.len >= sizeof(text)) {
        return false;
    }
    memcpy(text, base.data, base.len);
    if (inet_pton(family, text, listed) != 1 ||
        inet_pton(family, host, asked) != 1 ||
        !read_number(network, bit_count, &bit_count)) {
        return false;
    }
    for (unsigned bit = 0; bit < bit_count; bit++) {
        if (((listed[bit / 8] ^ asked[bit / 8]) & (0x80 >> bit % 8)) != 0) {
            return false;
        }
    }
    return true;
}

/* An empty variable counts as not set. */
static const char *variable(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

static const char *first_variable(const char *name, const char *other_name)
{
    const char *value = variable(name);

    return value != NULL ? value : variable(other_name);
}

bool system_proxy_parse(struct assay_bytes text, struct system_proxy *proxy_out)
{
    struct system_proxy proxy = {.port = 0};

    (void)skip(&text, "http://");
    const struct assay_bytes authority = cut(&text, "/?#");
    size_t host_pos = authority.len;

    while (host_pos > 0 && authority.data[host_pos - 1] != '@') {
        host_pos--;
    }
    if (text.len > 0 ||
        !read_login(assay_ascii_slice(authority, 0, host_pos), proxy.login) ||
        !read_place(assay_ascii_slice(authority, host_pos, authority.len),
                    &proxy)) {
        return false;
    }
    *proxy_out = proxy;
    return true;
}

struct system_proxy_choice system_proxy_choose(enum system_proxy_scope scope,
                                               const char *host, bool has_tls)
{
    struct system_proxy_choice choice = {.address = NULL};

    if (scope == SYSTEM_PROXY_NEVER ||
        system_proxy_list_has(first_variable("no_proxy", "NO_PROXY"), host)) {
        return choice;
    }
    choice.address = variable(SYSTEM_PROXY_VARIABLE);
    choice.is_own = choice.address != NULL;
    if (choice.address == NULL && scope >= SYSTEM_PROXY_STANDARD) {
        /* Not $HTTP_PROXY, which a visitor can set for a CGI program. */
        choice.address = has_tls ? first_variable("https_proxy", "HTTPS_PROXY")
                                 : variable("http_proxy");
    }
    if (choice.address == NULL && scope >= SYSTEM_PROXY_ANY) {
        choice.address = first_variable("all_proxy", "ALL_PROXY");
    }
    return choice;
}

bool system_proxy_list_has(const char *list, const char *host)
{
    for (struct assay_bytes rest = assay_bytes_of(list); rest.len > 0;) {
        const struct assay_bytes entry = cut(&rest, ", \t");

        if (domain_has(entry, host) || network_has(entry, host)) {
            return true;
        }
    }
    return false;
}

bool system_proxy_may_look_up(const char *host)
{
    const char *dot = strchr(host, '.');

    /* No top-level domain begins with a digit, but addresses in odd forms do.
     */
    while (dot != NULL && strchr(dot + 1, '.') != NULL &&
           strchr(dot + 1, '.')[1] != '\0') {
        dot = strchr(dot + 1, '.');
    }
    return dot != NULL && assay_ascii_lower(dot[1]) >= 'a' &&
           assay_ascii_lower(dot[1]) <= 'z' && strchr(host, ':') == NULL &&
           !system_proxy_list_has(
               "localhost,localdomain,local,internal,home.arpa,lan,corp", host);
}
