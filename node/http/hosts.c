/* SPDX-License-Identifier: Apache-2.0 */
#include "hosts.h"

#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <strings.h>

/* Without brackets and port; empty if the host is malformed. */
static struct assay_bytes name_of(struct assay_bytes host)
{
    const size_t bracket = assay_ascii_at(host, 0) == '[' ? 1 : 0;
    const size_t end = assay_ascii_until(host, 0, bracket > 0 ? "]" : ":");
    const size_t colon = end + bracket;

    if (colon != host.len &&
        (assay_ascii_at(host, colon) != ':' || host.len - colon > 6)) {
        return ASSAY_BYTES_NONE;
    }
    for (size_t i = colon + 1; i < host.len; i++) {
        if (host.data[i] < '0' || host.data[i] > '9') {
            return ASSAY_BYTES_NONE;
        }
    }
    return assay_ascii_slice(host, bracket, end);
}

static bool is_same(struct assay_bytes a, struct assay_bytes b)
{
    return a.len > 0 && a.len == b.len &&
           strncasecmp((const char *)a.data, (const char *)b.data, a.len) == 0;
}

static bool is_listed(const struct node_list *list, struct assay_bytes name)
{
    for (size_t i = 0; i < list->count; i++) {
        if (is_same(name, assay_bytes_of(list->endpoints[i].host))) {
            return true;
        }
    }
    return false;
}

bool node_hosts_have(const struct node_config_http *config,
                     struct assay_bytes host, const char *own_address)
{
    const struct assay_bytes name = name_of(host);

    return is_same(name, assay_bytes_of(own_address)) ||
           is_same(name,
                   name_of(store_url_host(assay_bytes_of(config->url)))) ||
           assay_ascii_is(name, "localhost") ||
           assay_ascii_is(name, "127.0.0.1") || assay_ascii_is(name, "::1") ||
           is_listed(&config->hosts, name) ||
           is_listed(&config->listen, name) ||
           is_listed(&config->former_names, name);
}

bool node_hosts_is_former(const struct node_config_http *config,
                          struct web_pairs headers)
{
    const char *host = web_pairs_get(headers, "Host");

    if (host == NULL || config->url[0] == '\0') {
        return false;
    }
    const struct assay_bytes name = name_of(assay_bytes_of(host));

    return is_listed(&config->former_names, name) &&
           !is_same(name, name_of(store_url_host(assay_bytes_of(config->url))));
}

bool node_hosts_is_cross_site(const struct node_config_http *config,
                              struct assay_bytes host, struct web_pairs headers)
{
    const char *site = web_pairs_get(headers, "Sec-Fetch-Site");
    const char *origin = web_pairs_get(headers, "Origin");

    if (site != NULL) {
        return strcmp(site, "same-origin") != 0 && strcmp(site, "none") != 0;
    }
    /* Without TLS, browsers send only Origin. */
    return origin != NULL &&
           !is_same(store_url_host(assay_bytes_of(origin)), host) &&
           !is_same(store_url_host(assay_bytes_of(origin)),
                    store_url_host(assay_bytes_of(config->url)));
}
