/* SPDX-License-Identifier: Apache-2.0 */
#include "web_proxy.h"

#include "formats/text/characters.h"
#include "formats/url/split.h"
#include "protocol/reading/ascii.h"

#include <stdlib.h>
#include <strings.h>

static bool read_login(struct assay_bytes user, char *out)
{
    size_t len = 0;

    user.len -= user.len > 0; /* The "@". */
    for (size_t pos = 0; pos < user.len; len++) {
        const uint8_t byte = fmt_url_next_byte(user, &pos);

        if (byte < ' ' || len + 2 >= CAPTURE_WEB_PROXY_TEXT_SIZE) {
            return false;
        }
        out[len] = (char)byte;
    }
    if (len > 0 && memchr(out, ':', len) == NULL) {
        out[len] = ':';
    }
    return true;
}

static bool read_place(struct assay_bytes text, struct capture_web_proxy *proxy)
{
    const bool has_brackets = fmt_url_skip(&text, "[");
    const struct assay_bytes host =
        fmt_url_cut(&text, has_brackets ? "]" : ":");
    uint64_t port = 80;

    if (host.len == 0 || host.len >= sizeof(proxy->host) ||
        (has_brackets && text.len > 0 && !fmt_url_skip(&text, ":")) ||
        (text.len > 0 && !fmt_chars_number(text, 5, &port)) || port == 0 ||
        port > UINT16_MAX) {
        return false;
    }
    memcpy(proxy->host, host.data, host.len);
    proxy->port = (uint16_t)port;
    return strspn(proxy->host,
                  "abcdefghijklmnopqrstuvwxyz"
                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._:") == host.len;
}

bool capture_web_proxy_parse(struct assay_bytes text,
                             struct capture_web_proxy *proxy_out)
{
    const struct fmt_url url = fmt_url_split(text);
    struct capture_web_proxy proxy = {.port = 0};

    if (url.scheme.len > strlen("http://") || url.rest.len > 1 ||
        !read_login(url.user, proxy.login) || !read_place(url.host, &proxy)) {
        return false;
    }
    *proxy_out = proxy;
    return true;
}

bool capture_web_proxy_list_has(const char *list, const char *host)
{
    struct assay_bytes rest = assay_bytes_of(list);
    size_t host_len = strlen(host);

    host_len -= host_len > 0 && host[host_len - 1] == '.';
    while (rest.len > 0) {
        struct assay_bytes name = fmt_url_cut(&rest, ", ");

        if (fmt_url_skip(&name, "*") && name.len == 0) {
            return true;
        }
        (void)fmt_url_skip(&name, ".");
        if (name.len > 0 && name.len <= host_len &&
            (name.len == host_len || host[host_len - name.len - 1] == '.') &&
            strncasecmp(host + host_len - name.len, (const char *)name.data,
                        name.len) == 0) {
            return true;
        }
    }
    return false;
}

bool capture_web_proxy_is_bypassed(const char *host)
{
    const char *list = getenv("no_proxy");

    return capture_web_proxy_list_has(list != NULL ? list : getenv("NO_PROXY"),
                                      host);
}

bool capture_web_proxy_may_look_up(const char *host)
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
           !capture_web_proxy_list_has(
               "localhost,localdomain,local,internal,home.arpa,lan,corp", host);
}

bool capture_web_proxy_set(const struct system_curl *lib, CURL *curl)
{
    const char *named = getenv(CAPTURE_WEB_PROXY_VARIABLE);
    const char *authorities = getenv("SSL_CERT_FILE");
    struct capture_web_proxy proxy = {.port = 0};
    const bool has_proxy =
        named != NULL && capture_web_proxy_parse(assay_bytes_of(named), &proxy);

    return lib->curl_easy_setopt(curl, CURLOPT_PROXY, has_proxy ? named : "") ==
               CURLE_OK &&
           lib->curl_easy_setopt(curl, CURLOPT_PROXYPORT, (long)proxy.port) ==
               CURLE_OK &&
           (authorities == NULL || authorities[0] == '\0' ||
            lib->curl_easy_setopt(curl, CURLOPT_CAINFO, authorities) ==
                CURLE_OK);
}
