/* SPDX-License-Identifier: Apache-2.0 */
/* Two nodes that speak with each other. */
#include "node/peers/peers.h"

#include "houses.h"
#include "node/peers/broadcast.h"
#include "node/peers/missing.h"
#include "node/process/clock.h"
#include "protocol/gossip_limits.h"
#include "store/captures/captures.h"
#include "testing.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

/* More than a peer is served at once, whatever its rate. */
#define CAPTURE_LEN ((size_t)4 * ASSAY_BLOB_BURST)

static int open_some(void **state, size_t count, uint64_t sync_wait_ms)
{
    struct houses *houses = calloc(1, sizeof(*houses));

    assert_non_null(houses);
    houses->sync_wait_ms = sync_wait_ms;
    houses_open(houses, count);
    *state = houses;
    return 0;
}

static int set_up(void **state)
{
    return open_some(state, 2, 0);
}

static int set_up_three(void **state)
{
    return open_some(state, 3, 0);
}

/* Clients wait for a millisecond. */
static int set_up_hasty(void **state)
{
    return open_some(state, 2, 1);
}

static int tear_down(void **state)
{
    struct houses *houses = *state;

    houses_close(houses);
    free(houses);
    return 0;
}

/* The first asks to be in step with the second. */
static void sync(struct houses *houses, uint64_t client)
{
    assert_int_equal(node_peers_sync(houses->list[0].peers, client,
                                     &houses->list[1].address),
                     ASSAY_OK);
}

static bool has_result(const struct houses *houses)
{
    return houses->list[0].result_count > 0;
}

static bool has_links(const struct houses *houses)
{
    return house_links(&houses->list[0]) > 0;
}

/* The first one's newest link; NULL. */
static struct node_link *first_link(const struct houses *houses)
{
    return node_links_after(houses->list[0].peers->links, NULL);
}

static bool are_connected(const struct houses *houses)
{
    const struct node_link *link = first_link(houses);

    return link != NULL && link->state >= NODE_LINK_OPEN;
}

static bool are_parted(const struct houses *houses)
{
    return house_links(&houses->list[0]) == 0 &&
           house_links(&houses->list[1]) == 0;
}

static bool is_dialling(const struct houses *houses)
{
    const struct node_link *link = node_links_to(houses->list[0].peers->links,
                                                 &houses->list[1].address.node);

    return link != NULL && link->state == NODE_LINK_DIALLING;
}

/* The connections that a house took. */
static uint64_t count_accepted(const struct house *house)
{
    struct node_neighbours_counts counts;

    node_neighbours_count(house->peers->neighbours, &counts);
    return counts.accepted;
}

static void a_sync_that_is_over_leaves_nothing_open(void **state)
{
    struct houses *houses = *state;

    sync(houses, 7);
    houses_run(houses, has_result);
    assert_int_equal(houses->list[0].result.client, 7);
    assert_null(houses->list[0].result.why);
    assert_true(houses->list[0].result.is_last);
    houses_run(houses, are_parted);
}

/* Who asked for a sync has gone before the other side was reached, or answers:
 * nobody is left who wants the connection. */
static void a_forgotten_dial_is_given_up(void **state)
{
    struct houses *houses = *state;

    sync(houses, 7);
    assert_true(is_dialling(houses));
    node_peers_sync_forget(houses->list[0].peers, 7);
    houses_run(houses, are_parted);
    assert_int_equal(count_accepted(&houses->list[1]), 0);
}

static void a_forgotten_sync_leaves_nothing_open(void **state)
{
    struct houses *houses = *state;

    houses->list[1].is_deaf = true;
    sync(houses, 7);
    houses_run(houses, has_links);
    node_peers_sync_forget(houses->list[0].peers, 7);
    house_listen(&houses->list[1]);
    houses_run(houses, are_parted);
    assert_int_equal(houses->list[0].result_count, 0);
}

/* One of two who wait has gone: the other one is told. */
static void a_sync_that_another_waits_for_goes_on(void **state)
{
    struct houses *houses = *state;

    houses->list[1].is_deaf = true;
    sync(houses, 7);
    sync(houses, 8);
    houses_run(houses, has_links);
    sync(houses, 9); /* Over the same connection. */
    node_peers_sync_forget(houses->list[0].peers, 7);
    assert_int_equal(house_links(&houses->list[0]), 1);
    house_listen(&houses->list[1]);
    houses_run(houses, has_result);
    assert_int_equal(houses->list[0].result_count, 2);
    assert_int_equal(houses->list[0].result.client, 9);
    houses_run(houses, are_parted);
}

/* Everybody here has taken so much of a house's time that he has to wait for so
 * long; until when. */
static uint64_t let_all_wait(struct house *house, uint64_t ms)
{
    uint64_t spent_ms = (NODE_COSTS_AHEAD_MS + ms) / NODE_COSTS_PAUSE;
    struct sockaddr_in address;
    struct node_net_origin origin;

    assert_int_equal(uv_ip4_addr("127.0.0.1", 0, &address), 0);
    node_net_origin((const struct sockaddr *)&address, &origin);
    return node_costs_add(&house->peers->costs, &origin, node_clock_ms(),
                          spent_ms * 1000);
}

/* An address whose comparisons have cost a node much gets no further one before
 * its time, also over a new connection. */
static void who_has_cost_much_waits(void **state)
{
    struct houses *houses = *state;
    uint64_t until_ms = let_all_wait(&houses->list[1], 300);

    sync(houses, 7);
    houses_run(houses, has_result);
    assert_null(houses->list[0].result.why);
    assert_true(node_clock_ms() >= until_ms);
}

/* But what is asked for here is done at once, over a new connection or one that
 * waits. */
static void a_sync_waits_for_no_cost(void **state)
{
    struct houses *houses = *state;
    struct node_peers *peers = houses->list[0].peers;
    uint64_t until_ms = let_all_wait(&houses->list[0], NODE_COSTS_WAIT_MS);

    sync(houses, 7);
    houses_run(houses, has_result);
    assert_null(houses->list[0].result.why);
    houses_run(houses, are_parted);

    houses->list[0].result_count = 0;
    assert_int_equal(node_peers_add(peers, &houses->list[1].address), ASSAY_OK);
    houses_run(houses, has_links);
    sync(houses, 8);
    houses_run(houses, has_result);
    assert_null(houses->list[0].result.why);
    assert_true(node_clock_ms() < until_ms);
}

/* Whoever waits is told in time that it takes long; it goes on, and nothing is
 * left open afterwards. */
static void a_sync_that_takes_long_goes_on(void **state)
{
    struct houses *houses = *state;

    houses->list[1].is_deaf = true;
    sync(houses, 7);
    houses_run(houses, has_links);
    houses_run(houses, has_result);
    assert_string_equal(houses->list[0].result.why,
                        "the sync is still running");
    assert_int_equal(house_links(&houses->list[0]), 1);
    house_listen(&houses->list[1]);
    houses_run(houses, are_parted);
    assert_int_equal(count_accepted(&houses->list[1]), 1);
}

/* Strangers say whom membership dials, and however many they are: who is asked
 * for here is dialled. */
static void membership_leaves_room_for_syncs(void **state)
{
    struct houses *houses = *state;
    struct node_links *links = houses->list[0].peers->links;
    struct node_address other = houses->list[1].address;

    other.at.port = 1;        /* Nobody listens there. */
    other.node.bytes[1] ^= 1; /* No stranger gets the partner's random id. */
    for (uint8_t i = 0; i <= NODE_DIALS_MAX; i++) {
        other.node.bytes[0] = i;
        assert_true(node_links_dial(links, &other, NODE_FOR_MEMBERS));
        assert_int_equal(node_links_to(links, &other.node) != NULL,
                         i < NODE_DIALS_MEMBERS_MAX);
    }
    sync(houses, 7);
    houses_run(houses, has_result);
    assert_null(houses->list[0].result.why);
}

/* What there is no room for is not begun. */
static void a_sync_that_is_refused_dials_nobody(void **state)
{
    struct houses *houses = *state;
    struct node_peers *peers = houses->list[0].peers;
    struct node_address other = houses->list[1].address;

    other.node.bytes[0] ^= 1;
    for (uint64_t client = 0; client < NODE_WAITS_MAX; client++) {
        sync(houses, client);
    }
    assert_int_equal(node_peers_sync(peers, 99, &other), ASSAY_E_BUSY);
    assert_null(node_links_to(peers->links, &other.node));
}

/* Puts a capture and its bytes into the second ledger. */
static void put_capture(struct houses *houses)
{
    struct test_ledger *test = &houses->list[1].test;
    struct history *history = history_new(3);
    struct store_capture_info info;
    uint8_t *bytes = calloc(1, CAPTURE_LEN);
    char path[TEST_PATH_MAX];
    int fd = -1;

    test_path(path, test->folder, "capture");
    fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    assert_non_null(bytes);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, bytes, CAPTURE_LEN), (ssize_t)CAPTURE_LEN);
    assert_int_equal(lseek(fd, 0, SEEK_SET), 0);
    assert_int_equal(
        store_captures_put(test->ledger, fd, ASSAY_NUMBER_MAX, &info),
        ASSAY_OK);
    assert_int_equal(close(fd), 0);
    assert_int_equal(unlink(path), 0);
    free(bytes);
    (void)history_capture_of(history, history_found(history), info.sha256);
    test_ledger_fill(test, history, NULL, history_count(history));
    history_free(history);
}

static bool has_begun(const struct houses *houses)
{
    const struct node_link *link = first_link(houses);
    struct assay_session_stats stats = {0};

    if (link != NULL) {
        node_peer_stats(link->peer, &stats);
    }
    /* No further chunk is within the rate. */
    return stats.blob_bytes_in > ASSAY_BLOB_BURST - ASSAY_BLOB_CHUNK_MAX;
}

static bool has_fetched(const struct houses *houses)
{
    struct node_metrics_values values = {.records = 0};

    node_peers_measure(houses->list[0].peers, &values);
    return values.captures_fetched > 0;
}

/* What is served is served at the rate of the configuration as it is now, also
 * over connections that were open before. */
static void another_rate_of_captures_holds_at_once(void **state)
{
    struct houses *houses = *state;

    houses->list[0].config.captures = NODE_CAPTURES_ALL;
    node_peers_configure(houses->list[0].peers);
    houses->list[1].config.captures_rate = 0;
    put_capture(houses);
    sync(houses, 7);
    houses_run(houses, has_begun);
    assert_false(has_fetched(houses));
    houses->list[1].config.captures_rate = ASSAY_NUMBER_MAX;
    node_peers_configure(houses->list[1].peers);
    houses_run(houses, has_fetched);
    houses_run(houses, are_parted); /* In step, and it has all. */
}

/* The first follows one team alone, which names a stranger's record, which
 * names another stranger's. */
struct naming {
    struct history *history;
    size_t named;
    size_t far;
};

/* Records of which the others have some; NULL: all. */
static void make_naming(struct houses *houses, struct naming *naming,
                        const size_t *order, size_t count)
{
    struct history *history = history_new(5);
    size_t team = history_found(history);
    size_t stranger = history_found(history);
    struct house *house = &houses->list[0];
    struct node_config_fault fault;
    char text[ASSAY_ID_TEXT_MAX];

    naming->history = history;
    naming->far = history_claim(history, history_found(history));
    naming->named = history_source(history, stranger, naming->far);
    (void)history_source(history, team, naming->named);
    for (size_t i = 1; i < houses->count; i++) {
        test_ledger_fill(&houses->list[i].test, history, order,
                         order == NULL ? history_count(history) : count);
    }
    assay_id_format(ASSAY_ID_TEAM, history_item(history, team)->id.hash, text);
    house->config.accept = NODE_ACCEPT_TRUSTED;
    assert_int_equal(node_config_set(&house->config,
                                     node_config_find("policy", "follow"),
                                     assay_bytes_of(text), &fault),
                     ASSAY_OK);
    node_peers_configure(house->peers);
}

static bool is_followed(const struct houses *houses)
{
    struct assay_control_status status = {.teams = 0};

    node_peers_status(houses->list[0].peers, &status);
    return !status.follows_all && status.teams == 1;
}

/* In step with all others, and all was asked for and judged. */
static bool has_all(const struct houses *houses)
{
    struct node_peers *peers = houses->list[0].peers;
    struct assay_control_status status = {.queued = 0};
    const struct node_link *link = NULL;
    size_t quiet = 0;

    while ((link = node_links_after(peers->links, link)) != NULL) {
        struct assay_session_stats stats;

        if (!link->is_in_step || link->state == NODE_LINK_OVER) {
            return false;
        }
        node_peer_stats(link->peer, &stats);
        quiet += stats.fetch_count == 0 && stats.request_count == 0;
    }
    node_peers_status(peers, &status);
    return quiet >= houses->count - 1 && status.queued == 0;
}

/* What a followed team names is fetched with what it builds on, but not what
 * that names in turn: else somebody who is not followed could make a node
 * fetch anything. */
static void what_is_named_is_fetched_for_one_step(void **state)
{
    struct houses *houses = *state;
    struct house *house = &houses->list[0];
    struct naming naming;

    make_naming(houses, &naming, NULL, 0);
    houses_run(houses, is_followed);
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(node_peers_add(house->peers, &houses->list[1].address),
                         ASSAY_OK);
        houses_run(houses, has_all);
        assert_int_equal(
            node_peers_remove(house->peers, &houses->list[1].address.node),
            ASSAY_OK);
        houses_run(houses, are_parted);
    }
    assert_true(test_ledger_has(&house->test, naming.history, naming.named));
    assert_false(test_ledger_has(&house->test, naming.history, naming.far));
    history_free(naming.history);
}

/* What is named and nobody has is asked of each, and then no more: two peers
 * that lack it are not asked by turns for ever. */
static void what_nobody_has_is_not_asked_for_for_ever(void **state)
{
    struct houses *houses = *state;
    struct house *house = &houses->list[0];
    struct naming naming;
    size_t order[] = {0, 5}; /* The team, and the record that names. */

    make_naming(houses, &naming, order, 2);
    houses_run(houses, is_followed);
    for (size_t i = 1; i < 3; i++) {
        assert_int_equal(node_peers_add(house->peers, &houses->list[i].address),
                         ASSAY_OK);
    }
    houses_run(houses, has_all);
    history_free(naming.history);
}

/* One sync is enough for what is new and for what that names. */
static void a_sync_brings_what_is_named(void **state)
{
    struct houses *houses = *state;
    struct naming naming;

    make_naming(houses, &naming, NULL, 0);
    houses_run(houses, is_followed);
    sync(houses, 7);
    houses_run(houses, has_result);
    assert_null(houses->list[0].result.why);
    houses_run(houses, are_parted);
    assert_true(
        test_ledger_has(&houses->list[0].test, naming.history, naming.named));
    history_free(naming.history);
}

static bool has_failed(const struct houses *houses)
{
    return !is_dialling(houses);
}

/* An address that does not answer is dialled again after membership's rest, the
 * growth of which its own tests show. */
static void an_address_that_fails_is_dialled_again_after_a_rest(void **state)
{
    struct houses *houses = *state;
    struct node_peers *peers = houses->list[0].peers;
    struct node_address address = houses->list[1].address;
    uint64_t before_ms = node_clock_ms();

    address.at.port = 1; /* Nobody listens there. */
    assert_int_equal(node_peers_add(peers, &address), ASSAY_OK);
    assert_false(has_failed(houses));
    houses_run(houses, has_failed);
    houses_run(houses, is_dialling);
    assert_true(node_clock_ms() >= before_ms + ASSAY_REST_MS / 2);
    /* The address is put right: it is dialled at once. */
    assert_int_equal(node_peers_add(peers, &houses->list[1].address), ASSAY_OK);
    houses_run(houses, are_connected);
}

static bool are_neighbours(const struct houses *houses)
{
    const struct node_link *link = first_link(houses);

    return link != NULL && link->is_in_step &&
           link->state == NODE_LINK_NEIGHBOUR;
}

/* The same, and nothing is left to say. */
static bool are_quiet_neighbours(const struct houses *houses)
{
    return are_neighbours(houses) &&
           !assay_session_has_output(
               node_peer_session(first_link(houses)->peer), node_clock_ms());
}

/* Fills what a session has room for, with a message that the peer skips. */
static void fill_queue(struct node_link *link)
{
    static uint8_t space[ASSAY_MESSAGE_MAX] = {0x82, 0x18, 99, 0x59};
    struct assay_bytes message = {space, sizeof(space)};

    space[4] = (sizeof(space) - 6) >> 8;
    space[5] = (sizeof(space) - 6) & UINT8_MAX;
    assert_int_equal(assay_session_pass(node_peer_session(link->peer), message),
                     ASSAY_OK);
}

static struct assay_id announced;

static bool has_announced(const struct houses *houses)
{
    return !node_is_missing(houses->list[1].test.ledger, &announced);
}

/* The broadcast of the first one, with the other one as its neighbour. */
static struct node_broadcast *open_broadcast(struct houses *houses)
{
    struct node_peers *peers = houses->list[0].peers;
    struct node_broadcast *broadcast = NULL;

    assert_int_equal(node_peers_add(peers, &houses->list[1].address), ASSAY_OK);
    houses_run(houses, are_quiet_neighbours);
    assert_int_equal(node_broadcast_new(
                         peers->links, houses->list[0].test.ledger, &broadcast),
                     ASSAY_OK);
    (void)node_broadcast_tell(broadcast, ASSAY_BROADCAST_UP,
                              first_link(houses)->number, NULL, false);
    houses_run(houses, are_quiet_neighbours);
    return broadcast;
}

/* What finds no room to be announced to a slow neighbour is brought by an
 * exchange, which is asked for at once. */
static void what_cannot_be_announced_is_exchanged(void **state)
{
    struct houses *houses = *state;
    struct history *history = history_new(6);
    struct node_broadcast *broadcast = open_broadcast(houses);

    announced = history_item(history, history_found(history))->id;
    test_ledger_fill(&houses->list[0].test, history, NULL, 1);
    fill_queue(first_link(houses));
    (void)node_broadcast_tell(broadcast, ASSAY_BROADCAST_ANNOUNCE, 0,
                              &announced, true);
    while (node_broadcast_work(broadcast) != UINT64_MAX) {
        (void)uv_run(&houses->loop, UV_RUN_NOWAIT);
    }
    houses_run(houses, has_announced);
    node_broadcast_free(broadcast);
    history_free(history);
}

/* Whether a record that the neighbour announces is asked for. */
static bool asks_for(struct node_broadcast *broadcast, struct node_link *link,
                     struct session_bucket *haves, uint8_t number)
{
    struct assay_id id = {{number}};
    uint8_t space[ASSAY_HAVE_MESSAGE_MAX];
    struct assay_cbor_writer writer;
    struct assay_bytes bytes;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_have_write(&writer, &id, 1);
    assert_int_equal(assay_cbor_writer_finish(&writer, &bytes), ASSAY_OK);
    assert_true(node_broadcast_message(broadcast, link, bytes, haves));
    return assay_session_has_output(node_peer_session(link->peer),
                                    node_clock_ms());
}

/* Each costs a look into the ledger. */
static void too_many_announcements_are_ignored(void **state)
{
    struct houses *houses = *state;
    struct node_broadcast *broadcast = open_broadcast(houses);
    struct node_link *link = first_link(houses);
    struct session_bucket haves;

    assay_session_bucket_init(&haves, 0, 1, node_clock_ms());
    assert_true(asks_for(broadcast, link, &haves, 1));
    houses_run(houses, are_quiet_neighbours);
    assert_false(asks_for(broadcast, link, &haves, 2));
    node_broadcast_free(broadcast);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_sync_that_is_over_leaves_nothing_open),
        TEST(a_forgotten_dial_is_given_up),
        TEST(a_forgotten_sync_leaves_nothing_open),
        TEST(a_sync_that_another_waits_for_goes_on),
        TEST(who_has_cost_much_waits),
        TEST(a_sync_waits_for_no_cost),
        cmocka_unit_test_setup_teardown(a_sync_that_takes_long_goes_on,
                                        set_up_hasty, tear_down),
        TEST(membership_leaves_room_for_syncs),
        TEST(a_sync_that_is_refused_dials_nobody),
        cmocka_unit_test_setup_teardown(
            what_nobody_has_is_not_asked_for_for_ever, set_up_three, tear_down),
        TEST(a_sync_brings_what_is_named),
        TEST(an_address_that_fails_is_dialled_again_after_a_rest),
        TEST(what_is_named_is_fetched_for_one_step),
        TEST(what_cannot_be_announced_is_exchanged),
        TEST(too_many_announcements_are_ignored),
        TEST(another_rate_of_captures_holds_at_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
