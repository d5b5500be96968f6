/* SPDX-License-Identifier: Apache-2.0 */
#include "public_address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* The first bits of a range of addresses. */
struct range {
    uint8_t first[16];
    unsigned bits;
};

/* The IANA's special-purpose registry of IPv4 (RFC 6890), and groups. */
static const struct range closed_v4[] = {
    {{0}, 8},             /* This network. */
    {{10}, 8},            /* Private. */
    {{100, 64}, 10},      /* Shared by the customers of a carrier. */
    {{127}, 8},           /* Loopback. */
    {{169, 254}, 16},     /* The link, with the metadata of clouds. */
    {{172, 16}, 12},      /* Private. */
    {{192, 0, 0}, 24},    /* Protocols. */
    {{192, 0, 2}, 24},    /* Documentation. */
    {{192, 88, 99}, 24},  /* Relays from IPv6. */
    {{192, 168}, 16},     /* Private. */
    {{198, 18}, 15},      /* Benchmarks. */
    {{198, 51, 100}, 24}, /* Documentation. */
    {{203, 0, 113}, 24},  /* Documentation. */
    {{224}, 4},           /* Groups. */
    {{240}, 4},           /* Reserved, and broadcast. */
};

/* All public addresses of IPv6 are in here, but for these. */
static const struct range open_v6 = {{0x20}, 3};
static const struct range closed_v6[] = {
    {{0x20, 0x01}, 23},             /* Protocols, such as Teredo. */
    {{0x20, 0x01, 0x0d, 0xb8}, 32}, /* Documentation. */
    {{0x20, 0x02}, 16},             /* 6to4: stands for one of IPv4. */
    {{0x3f, 0xff}, 20},             /* Documentation. */
};

static bool is_in(const uint8_t *address, const struct range *range)
{
    size_t whole = range->bits / 8;
    unsigned rest = range->bits % 8;

    if (memcmp(address, range->first, whole) != 0) {
        return false;
    }
    return rest == 0 ||
           ((address[whole] ^ range->first[whole]) >> (8 - rest)) == 0;
}

static bool is_in_any(const uint8_t *address, const struct range *ranges,
                      size_t count)
{
    for (size_t index = 0; index < count; index++) {
        if (is_in(address, &ranges[index])) {
            return true;
        }
    }
    return false;
}

bool capture_address_is_public(const struct sockaddr *address)
{
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;

    if (address->sa_family == AF_INET) {
        memcpy(&v4, address, sizeof(v4));
        return !is_in_any((const uint8_t *)&v4.sin_addr, closed_v4,
                          sizeof(closed_v4) / sizeof(closed_v4[0]));
    }
    if (address->sa_family == AF_INET6) {
        memcpy(&v6, address, sizeof(v6));
        return is_in(v6.sin6_addr.s6_addr, &open_v6) &&
               !is_in_any(v6.sin6_addr.s6_addr, closed_v6,
                          sizeof(closed_v6) / sizeof(closed_v6[0]));
    }
    return false;
}

void capture_address_name(const struct sockaddr *address, char *out,
                          socklen_t size)
{
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;

    out[0] = '\0';
    if (address->sa_family == AF_INET) {
        memcpy(&v4, address, sizeof(v4));
        (void)inet_ntop(AF_INET, &v4.sin_addr, out, size);
    } else if (address->sa_family == AF_INET6) {
        memcpy(&v6, address, sizeof(v6));
        (void)inet_ntop(AF_INET6, &v6.sin6_addr, out, size);
    }
}
