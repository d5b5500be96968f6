/* SPDX-License-Identifier: Apache-2.0 */
#include "clients.h"

#include "protocol/reading/ascii.h"

#include <sodium.h>
#include <strings.h>

#define SECOND_US UINT64_C(1000000)

/* Some proxies write "192.0.2.1:4711" or "[2001:db8::1]:4711". */
static struct assay_bytes without_port(struct assay_bytes text)
{
    const size_t colon = assay_ascii_until(text, 0, ":");

    if (assay_ascii_at(text, 0) == '[') {
        return assay_ascii_slice(text, 1, assay_ascii_until(text, 0, "]"));
    }
    return assay_ascii_slice(text, 0,
                             assay_ascii_until(text, 0, ".") < colon
                                 ? colon
                                 : assay_ascii_until(text, 0, "%"));
}

bool node_clients_host(struct assay_bytes address,
                       struct node_network *host_out)
{
    return node_network_parse(without_port(address), host_out);
}

uint64_t node_clients_at(const struct node_clients *clients,
                         struct assay_bytes address)
{
    const struct node_list *proxies = &clients->config->proxies;
    struct node_network host = {{0}, 0};
    uint64_t client = 0;

    if (!node_clients_host(address, &host)) {
        return UINT64_MAX; /* All that cannot be read is one client. */
    }
    for (size_t i = 0; i < proxies->count; i++) {
        if (node_network_has(&proxies->networks[i], host.bytes)) {
            return 0;
        }
    }
    (void)crypto_shorthash((uint8_t *)&client, host.bytes,
                           node_network_is_v4(&host) ? 16 : 8, clients->secret);
    return client | UINT64_C(1) << 63;
}

/* Each proxy appends whom it heard from. Left of the last address that is not a
 * proxy stands whatever that client made up. */
static uint64_t last_in(const struct node_clients *clients,
                        struct assay_bytes list,
                        struct assay_bytes *address_out)
{
    uint64_t client = 0;

    while (client == 0 && list.len > 0) {
        size_t from = list.len;

        while (from > 0 && list.data[from - 1] != ',') {
            from--;
        }
        *address_out =
            assay_ascii_trim(assay_ascii_slice(list, from, list.len));
        client = node_clients_at(clients, *address_out);
        list.len = from == 0 ? 0 : from - 1;
    }
    return client;
}

static uint64_t find_forwarded(const struct node_clients *clients,
                               struct web_pairs headers,
                               struct assay_bytes *address_out)
{
    uint64_t client = 0;

    for (size_t i = headers.count; client == 0 && i > 0; i--) {
        if (strcasecmp(headers.list[i - 1].name, "X-Forwarded-For") == 0) {
            client = last_in(clients, assay_bytes_of(headers.list[i - 1].value),
                             address_out);
        }
    }
    return client;
}

uint64_t node_clients_forwarded(const struct node_clients *clients,
                                struct web_pairs headers)
{
    struct assay_bytes address;

    return find_forwarded(clients, headers, &address);
}

bool node_clients_forwarded_host(const struct node_clients *clients,
                                 struct web_pairs headers,
                                 struct node_network *host_out)
{
    struct assay_bytes address;

    return find_forwarded(clients, headers, &address) != 0 &&
           node_clients_host(address, host_out);
}

/* When the client's slot would have its whole allowance after one more request,
 * and by how much that is too late. */
static uint64_t excess_us(const struct node_clients *clients, uint64_t client,
                          bool is_form, uint64_t now_us, uint64_t *next_us_out)
{
    const uint64_t *slots = is_form ? clients->forms_us : clients->requests_us;
    const uint64_t full_us = slots[client % NODE_CLIENTS_SLOTS];
    const uint64_t cost_us =
        is_form ? 60 * SECOND_US : SECOND_US / clients->config->requests_per_s;
    const uint64_t last_us =
        now_us + (is_form ? NODE_CLIENTS_FORMS * cost_us
                          : NODE_CLIENTS_BURST_S * SECOND_US);

    *next_us_out = (full_us > now_us ? full_us : now_us) + cost_us;
    return *next_us_out > last_us ? *next_us_out - last_us : 0;
}

bool node_clients_allow(struct node_clients *clients, uint64_t client,
                        bool is_form, uint64_t now_us)
{
    uint64_t *slots = is_form ? clients->forms_us : clients->requests_us;
    uint64_t next_us = 0;

    if (client == 0) {
        return true;
    }
    if (excess_us(clients, client, is_form, now_us, &next_us) > 0) {
        return false;
    }
    slots[client % NODE_CLIENTS_SLOTS] = next_us;
    return true;
}

unsigned node_clients_wait_s(const struct node_clients *clients,
                             uint64_t client, bool is_form, uint64_t now_us)
{
    uint64_t next_us = 0;

    return (unsigned)(excess_us(clients, client, is_form, now_us, &next_us) /
                      SECOND_US) +
           1;
}
