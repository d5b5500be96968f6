/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of the HTTP server that depend on time or on order. */
#include "node/http/cache.h"
#include "node/http/clients.h"
#include "node/http/workers.h"
#include "node/operator/ticket.h"
#include "testing.h"

#include <stdlib.h>

#define SECOND_US UINT64_C(1000000)

static void a_ticket_works_for_an_hour_and_one_key(void **state)
{
    const struct node_ticket_key key = {{1}};
    const struct node_ticket_key other = {{2}};
    char ticket[NODE_TICKET_SIZE];

    (void)state;
    node_ticket_make(&key, 1000, ticket);
    assert_true(node_ticket_is_good(&key, ticket, 4599));
    assert_false(node_ticket_is_good(&key, ticket, 4600));
    assert_false(node_ticket_is_good(&key, ticket, 999));
    assert_false(node_ticket_is_good(&other, ticket, 1000));
    assert_false(node_ticket_is_good(&key, "-1", 1000));
    ticket[0] = '2';
    assert_false(node_ticket_is_good(&key, ticket, 4600));
}

static int count_allowed(struct node_clients *clients, bool is_form,
                         uint64_t now_s)
{
    int count = 0;

    while (node_clients_allow(clients, 1, is_form, now_s * SECOND_US)) {
        count++;
    }
    return count;
}

static void an_allowance_grows_back(void **state)
{
    static const struct node_config_http config = {.requests_per_s = 5};
    static struct node_clients clients = {.config = &config};

    (void)state;
    assert_int_equal(count_allowed(&clients, false, 100), 50);
    assert_int_equal(count_allowed(&clients, false, 102), 10);
    assert_int_equal(count_allowed(&clients, false, 900), 50);
    assert_int_equal(count_allowed(&clients, true, 900), 10);
    assert_int_equal(count_allowed(&clients, true, 959), 0);
    assert_int_equal(count_allowed(&clients, true, 960), 1);
}

static void a_network_has_the_addresses_of_its_prefix(void **state)
{
    static const struct {
        const char *network;
        const char *address;
        bool is_inside;
    } cases[] = {
        {"192.0.2.64/26", "192.0.2.127", true},
        {"192.0.2.64/26", "192.0.2.128", false},
        {"192.0.2.1", "::ffff:192.0.2.1", true},
        {"0.0.0.0/0", "2001:db8::1", false},
        {"2001:db8::/33", "2001:db8:7fff::1", true},
        {"2001:db8::/33", "2001:db8:8000::1", false},
    };
    struct node_network network;
    struct node_network host;

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_true(
            node_network_parse(assay_bytes_of(cases[i].network), &network));
        assert_true(
            node_network_parse(assay_bytes_of(cases[i].address), &host));
        assert_int_equal(node_network_has(&network, host.bytes),
                         cases[i].is_inside);
    }
}

static void tell(struct node_cache *cache, uint32_t input, bool is_all)
{
    const struct store_changes changes = {
        {.data = (uint8_t *)&input, .len = sizeof(input)}, is_all};

    node_cache_tell(cache, &changes);
}

static bool has(struct node_cache *cache, const char *name, uint64_t now_ms)
{
    const struct node_cache_key key =
        node_cache_key(cache, assay_bytes_of(name));
    struct node_reply *reply = node_cache_find(cache, &key, now_ms);

    node_reply_release(reply);
    return reply != NULL;
}

static void keep(struct node_cache *cache, const char *name,
                 struct node_reply *reply)
{
    const struct node_cache_key key =
        node_cache_key(cache, assay_bytes_of(name));

    node_cache_put(cache, &key, reply, 0);
}

static void the_cache_forgets_by_time_and_size(void **state)
{
    static struct node_cache cache;
    static struct node_reply reply = {
        .tag = "t", .holders = 1, .response.body.len = NODE_CACHE_BYTES_MAX};

    (void)state;
    keep(&cache, "/a", &reply);
    assert_true(has(&cache, "/a", NODE_CACHE_MS - 1));
    assert_false(has(&cache, "/a", NODE_CACHE_MS));
    assert_false(has(&cache, "/b", 0));
    keep(&cache, "/b", &reply);
    assert_false(has(&cache, "/a", 0));
    node_cache_sweep(&cache, NODE_CACHE_MS);
    assert_int_equal(cache.bytes, 0);
    assert_int_equal(reply.holders, 1);
}

static void the_cache_forgets_only_what_has_changed(void **state)
{
    static struct node_cache cache;
    static uint32_t input = 1000;
    static struct node_reply reply = {
        .tag = "t",
        .holders = 1,
        .inputs = {.data = (uint8_t *)&input, .len = sizeof(input)}};
    const struct node_cache_key early =
        node_cache_key(&cache, assay_bytes_of("/a"));

    (void)state;
    keep(&cache, "/a", &reply);
    tell(&cache, input + 1, false);
    assert_true(has(&cache, "/a", 0));
    tell(&cache, input, false);
    assert_false(has(&cache, "/a", 0));
    node_cache_put(&cache, &early, &reply, 0); /* A slow worker's. */
    assert_false(has(&cache, "/a", 0));
    keep(&cache, "/a", &reply);
    tell(&cache, input + 1, true);
    assert_false(has(&cache, "/a", 0));

    input = STORE_INPUT_FILES;
    keep(&cache, "/a", &reply);
    assert_true(has(&cache, "/a", NODE_CACHE_BRIEF_MS - 1));
    assert_false(has(&cache, "/a", NODE_CACHE_BRIEF_MS));
}

static void a_client_without_a_worker_goes_first(void **state)
{
    struct node_job jobs[] = {{.client = 1}, {.client = 1}, {.client = 2}};
    struct node_workers workers = {.list = {{.job = &jobs[0]}}, .count = 2};

    (void)state;
    TAILQ_INIT(&workers.queue);
    node_workers_queue(&workers, &jobs[1]);
    node_workers_queue(&workers, &jobs[2]);
    assert_ptr_equal(node_workers_next(&workers), &jobs[2]);
    assert_ptr_equal(node_workers_next(&workers), &jobs[1]);
}

static void a_page_without_a_worker_goes_before_a_crowd(void **state)
{
    struct node_job jobs[] = {{.client = 1, .path = 7},
                              {.client = 2, .path = 7},
                              {.client = 3, .path = 8}};
    struct node_workers workers = {.list = {{.job = &jobs[0]}}, .count = 2};

    (void)state;
    TAILQ_INIT(&workers.queue);
    node_workers_queue(&workers, &jobs[1]);
    node_workers_queue(&workers, &jobs[2]);
    assert_ptr_equal(node_workers_next(&workers), &jobs[2]);
    assert_ptr_equal(node_workers_next(&workers), &jobs[1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_ticket_works_for_an_hour_and_one_key),
        cmocka_unit_test(an_allowance_grows_back),
        cmocka_unit_test(a_network_has_the_addresses_of_its_prefix),
        cmocka_unit_test(the_cache_forgets_by_time_and_size),
        cmocka_unit_test(the_cache_forgets_only_what_has_changed),
        cmocka_unit_test(a_client_without_a_worker_goes_first),
        cmocka_unit_test(a_page_without_a_worker_goes_before_a_crowd),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
