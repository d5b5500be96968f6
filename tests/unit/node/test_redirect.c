/* SPDX-License-Identifier: Apache-2.0 */
#include "node/net/redirect.h"

#include "testing.h"

static void an_address_keeps_its_node_and_its_rules(void **state)
{
    struct node_address address = {.node = {{7}},
                                   .at = {"old.example", 80},
                                   .folder = "checks/",
                                   .way = NODE_BY_HTTP,
                                   .only_public = true};
    const struct node_address wanted = {.node = {{7}},
                                        .at = {"::1", 443},
                                        .way = NODE_BY_HTTPS,
                                        .only_public = true};
    struct node_failure failure;

    (void)state;
    assert_true(node_redirect_follow(
        &address, assay_bytes_of("https://[::1]/peer"), 0, &failure));
    assert_true(node_address_equal(&address, &wanted));
}

static void only_a_redirect_has_a_location(void **state)
{
    const struct assay_bytes moved = node_redirect_location(
        assay_bytes_of("HTTP/1.1 308 Moved\r\nlocation:  /peer \r\n\r\n"));
    const struct assay_bytes made = node_redirect_location(
        assay_bytes_of("HTTP/1.1 201 Created\r\nLocation: /peer\r\n\r\n"));

    (void)state;
    assert_true(assay_bytes_equal(moved, assay_bytes_of("/peer")));
    assert_int_equal(made.len, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_address_keeps_its_node_and_its_rules),
        cmocka_unit_test(only_a_redirect_has_a_location),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
