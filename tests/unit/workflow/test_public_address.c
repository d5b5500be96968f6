/* SPDX-License-Identifier: Apache-2.0 */
#include "workflow/capture/public_address.h"

#include "testing.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/un.h>

static bool is_public(const char *text)
{
    union {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
    } address;

    memset(&address, 0, sizeof(address));
    if (strchr(text, ':') == NULL) {
        address.v4.sin_family = AF_INET;
        assert_int_equal(inet_pton(AF_INET, text, &address.v4.sin_addr), 1);
    } else {
        address.v6.sin6_family = AF_INET6;
        assert_int_equal(inet_pton(AF_INET6, text, &address.v6.sin6_addr), 1);
    }
    return capture_address_is_public(&address.any);
}

/* The first and the last address of each range. */
static void closed_ranges_are_closed_to_their_ends(void **state)
{
    static const char *const closed[] = {
        "0.0.0.0",
        "0.255.255.255",
        "10.0.0.0",
        "10.255.255.255",
        "100.64.0.0",
        "100.127.255.255",
        "127.0.0.0",
        "127.255.255.255",
        "169.254.0.0",
        "169.254.255.255",
        "172.16.0.0",
        "172.31.255.255",
        "192.0.0.0",
        "192.0.0.255",
        "192.0.2.0",
        "192.0.2.255",
        "192.88.99.0",
        "192.88.99.255",
        "192.168.0.0",
        "192.168.255.255",
        "198.18.0.0",
        "198.19.255.255",
        "198.51.100.0",
        "198.51.100.255",
        "203.0.113.0",
        "203.0.113.255",
        "224.0.0.0",
        "255.255.255.255",
        "::",
        "::1",
        "::ffff:8.8.8.8",
        "64:ff9b::808:808",
        "100::1",
        "1fff:ffff::1",
        "2001::1",
        "2001:1ff:ffff::1",
        "2001:db8::",
        "2001:db8:ffff::1",
        "2002::1",
        "2002:808:808::1",
        "3fff::1",
        "3fff:fff:ffff::1",
        "4000::1",
        "fc00::1",
        "fdff:ffff::1",
        "fe80::1",
        "febf::1",
        "fec0::1",
        "ff02::1",
    };
    (void)state;

    for (size_t i = 0; i < sizeof(closed) / sizeof(closed[0]); i++) {
        if (is_public(closed[i])) {
            fail_msg("%s is taken for public", closed[i]);
        }
    }
}

static void addresses_beside_them_are_public(void **state)
{
    static const char *const open[] = {
        "1.0.0.0",     "9.255.255.255",   "11.0.0.0",    "100.63.255.255",
        "100.128.0.0", "126.255.255.255", "128.0.0.0",   "169.253.255.255",
        "169.255.0.0", "172.15.255.255",  "172.32.0.0",  "192.0.1.0",
        "192.0.3.0",   "192.167.255.255", "192.169.0.0", "198.17.255.255",
        "198.20.0.0",  "223.255.255.255", "2000::1",     "2001:200::1",
        "2001:db7::1", "2001:db9::1",     "2003::1",     "2606:4700::1",
        "3ffe::1",     "3fff:1000::1",
    };
    (void)state;

    for (size_t i = 0; i < sizeof(open) / sizeof(open[0]); i++) {
        if (!is_public(open[i])) {
            fail_msg("%s is taken for private", open[i]);
        }
    }
}

static void other_sockets_are_closed(void **state)
{
    struct sockaddr_un local = {.sun_family = AF_UNIX};
    struct sockaddr any;
    (void)state;

    memcpy(&any, &local, sizeof(any));
    assert_false(capture_address_is_public(&any));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(closed_ranges_are_closed_to_their_ends),
        cmocka_unit_test(addresses_beside_them_are_public),
        cmocka_unit_test(other_sockets_are_closed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
