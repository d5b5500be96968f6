/* SPDX-License-Identifier: Apache-2.0 */
/* The bounds of one broadcast machine, and what it does for programs and nodes
 * of earlier versions. test_broadcast_stories.c has what it is for. */
#include "protocol/gossip/broadcast.h"

#include "testing.h"

/* Neighbours of the machine under test. */
enum { ANN = 1000, BEN, CAT };

static struct assay_broadcast_actions actions;

/* An id for a number. */
static struct assay_id id_of(uint32_t number)
{
    struct assay_id id = {{0}};

    memcpy(id.hash, &number, sizeof(number));
    return id;
}

static void step(struct assay_broadcast *broadcast,
                 enum assay_broadcast_event_type type, uint64_t now_ms,
                 uint32_t peer, uint32_t number)
{
    struct assay_broadcast_event event = {
        .type = type, .now_ms = now_ms, .peer = peer, .id = id_of(number)};

    assay_broadcast_step(broadcast, &event, &actions);
}

static void ask(struct assay_broadcast *broadcast, uint32_t peer,
                uint32_t number, bool is_held)
{
    struct assay_broadcast_event event = {.type = ASSAY_BROADCAST_GRAFT,
                                          .now_ms = 1000,
                                          .peer = peer,
                                          .id = id_of(number),
                                          .is_held = is_held};

    assay_broadcast_step(broadcast, &event, &actions);
}

static void check(struct assay_broadcast *broadcast, uint32_t number,
                  bool is_good)
{
    struct assay_broadcast_event event = {.type = ASSAY_BROADCAST_CHECKED,
                                          .now_ms = 1000,
                                          .id = id_of(number),
                                          .is_good = is_good};

    assay_broadcast_step(broadcast, &event, &actions);
}

/* The last step gave only actions of this type, and so many. */
static void expect(enum assay_broadcast_action_type type, size_t count)
{
    assert_int_equal(actions.count, count);
    for (size_t i = 0; i < count; i++) {
        assert_int_equal(actions.items[i].type, type);
    }
}

/* A machine with two neighbours, ann and ben. */
static int set_up(void **state)
{
    struct assay_broadcast_config config = {.seen_max = ASSAY_SEEN_MIN,
                                            .seed = {1}};
    struct assay_broadcast *broadcast = NULL;

    assert_int_equal(assay_broadcast_new(&config, &broadcast), ASSAY_OK);
    step(broadcast, ASSAY_BROADCAST_UP, 1000, ANN, 0);
    step(broadcast, ASSAY_BROADCAST_UP, 1000, BEN, 0);
    *state = broadcast;
    return 0;
}

static int tear_down(void **state)
{
    assay_broadcast_free(*state);
    return 0;
}

/* It is written here while a copy of it is being checked. */
static void a_record_is_sent_once(void **state)
{
    step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, 7);
    step(*state, ASSAY_BROADCAST_PUBLISH, 1000, 0, 7);
    expect(ASSAY_BROADCAST_SEND_RECORD, 1);
    assert_int_equal(actions.items[0].peer, BEN);
    check(*state, 7, true);
    assert_int_equal(actions.count, 0);
}

static void what_is_held_is_given_to_neighbours_that_ask(void **state)
{
    ask(*state, ANN, 7, true);
    expect(ASSAY_BROADCAST_SEND_RECORD, 1);
    assert_int_equal(actions.items[0].peer, ANN);
    ask(*state, ANN, 8, false);
    assert_int_equal(actions.count, 0);
    ask(*state, CAT, 7, true);
    assert_int_equal(actions.count, 0);
}

static void what_is_held_is_neither_asked_for_nor_checked(void **state)
{
    struct assay_broadcast_event event = {.type = ASSAY_BROADCAST_HAVE,
                                          .now_ms = 1000,
                                          .peer = ANN,
                                          .id = id_of(7),
                                          .is_held = true};

    assay_broadcast_step(*state, &event, &actions);
    assert_int_equal(actions.count, 0);
    event.type = ASSAY_BROADCAST_GOSSIP;
    assay_broadcast_step(*state, &event, &actions);
    assert_int_equal(actions.count, 0);
}

/* A neighbour that announces what a comparison is about to bring does not make
 * this node send it whole to everybody. */
static void an_announced_record_is_not_taken_for_new(void **state)
{
    step(*state, ASSAY_BROADCAST_HAVE, 1000, ANN, 7);
    step(*state, ASSAY_BROADCAST_ANNOUNCE, 1000, 0, 7);
    assert_int_equal(actions.count, 0);
    assert_int_equal(assay_broadcast_deadline_ms(*state), 1000 + ASSAY_HAVE_MS);
}

/* A neighbour that sends many records while one is checked takes its place in
 * the memory, and no more than that. */
static void a_forgotten_record_is_passed_on(void **state)
{
    struct assay_broadcast_counts counts;

    step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, 7);
    expect(ASSAY_BROADCAST_CHECK, 1);
    for (uint32_t number = 100; number < 100 + 2 * ASSAY_SEEN_MIN; number++) {
        step(*state, ASSAY_BROADCAST_GOSSIP, 1000, BEN, number);
    }
    assay_broadcast_count(*state, &counts);
    assert_true(counts.seen + counts.missing <= ASSAY_SEEN_MIN);
    check(*state, 7, true);
    expect(ASSAY_BROADCAST_SEND_RECORD, 2);
    check(*state, 8, false);
    assert_int_equal(actions.count, 0);
}

static void one_neighbour_is_asked_for_few_records_a_second(void **state)
{
    size_t asked = 0;

    for (uint32_t number = 0; number < 2 * ASSAY_ASKS_MAX; number++) {
        step(*state, ASSAY_BROADCAST_HAVE, 1000, ANN, number);
        asked += actions.count;
    }
    assert_int_equal(asked, ASSAY_ASKS_MAX);
    step(*state, ASSAY_BROADCAST_HAVE, 1000, BEN, 0);
    expect(ASSAY_BROADCAST_SEND_GRAFT, 1);
    /* One record is enough to have kept its word. */
    step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, 0);
    step(*state, ASSAY_BROADCAST_HAVE, 1000 + ASSAY_ASK_MS, ANN, 1);
    expect(ASSAY_BROADCAST_SEND_GRAFT, 1);
}

static void only_repeats_in_a_row_are_blamed(void **state)
{
    for (uint32_t number = 0; number < 2 * ASSAY_REPEATS_MAX; number++) {
        step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, number);
        expect(ASSAY_BROADCAST_CHECK, 1);
        step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, number);
        assert_int_equal(actions.count, 0);
    }
}

static void a_slow_reader_costs_no_memory(void **state)
{
    struct assay_id ids[ASSAY_HAVE_MAX];

    for (uint32_t number = 0; number < ASSAY_NEWS_MAX + 50; number++) {
        step(*state, ASSAY_BROADCAST_ANNOUNCE, 1000, 0, number);
        assert_int_equal(actions.count, 0);
    }
    for (uint32_t first = 50; first < ASSAY_NEWS_MAX + 50;
         first += ASSAY_HAVE_MAX) {
        const struct assay_id id = id_of(first);

        assert_true(assay_broadcast_deadline_ms(*state) <= 2000);
        step(*state, ASSAY_BROADCAST_TICK, assay_broadcast_deadline_ms(*state),
             0, 0);
        assert_int_equal(actions.items[0].type, ASSAY_BROADCAST_SEND_HAVE);
        assert_int_equal(assay_broadcast_take(*state, ANN, 2000, ids),
                         ASSAY_HAVE_MAX);
        assert_true(assay_id_equal(&ids[0], &id));
    }
    assert_int_equal(assay_broadcast_take(*state, ANN, 2000, ids), 0);
    assert_int_equal(assay_broadcast_take(*state, CAT, 2000, ids), 0);
    assert_true(assay_broadcast_deadline_ms(*state) == UINT64_MAX);
}

/* A newcomer in its place inherits nothing. */
static void a_neighbour_that_goes_leaves_nothing(void **state)
{
    struct assay_id ids[ASSAY_HAVE_MAX];

    step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, 7);
    step(*state, ASSAY_BROADCAST_ANNOUNCE, 1000, 0, 8);
    step(*state, ASSAY_BROADCAST_DOWN, 1000, ANN, 0);
    step(*state, ASSAY_BROADCAST_GOSSIP, 1000, ANN, 9);
    assert_int_equal(actions.count, 0);
    step(*state, ASSAY_BROADCAST_UP, 1000, CAT, 0);
    assert_int_equal(assay_broadcast_take(*state, CAT, 1000, ids), 0);
    check(*state, 7, true);
    expect(ASSAY_BROADCAST_SEND_RECORD, 2);
    assert_int_equal(actions.items[0].peer, CAT);
}

/* Sixty-four neighbours are served, and one more is ignored. */
static void as_many_neighbours_as_there_can_be(void **state)
{
    struct assay_broadcast_counts counts;

    for (uint32_t peer = 0; peer <= ASSAY_ACTIVE_MAX; peer++) {
        step(*state, ASSAY_BROADCAST_UP, 1000, peer, 0);
        step(*state, ASSAY_BROADCAST_UP, 1000, peer, 0);
    }
    assay_broadcast_count(*state, &counts);
    assert_int_equal(counts.peers, ASSAY_ACTIVE_MAX);
    step(*state, ASSAY_BROADCAST_PUBLISH, 1000, 0, 7);
    expect(ASSAY_BROADCAST_SEND_RECORD, ASSAY_ACTIVE_MAX);
}

static void sizes_out_of_bounds_are_refused(void **state)
{
    static const struct assay_broadcast_config configs[] = {
        {.seen_max = ASSAY_SEEN_MIN - 1},
        {.seen_max = ASSAY_SEEN_MAX + 1},
    };
    struct assay_broadcast *broadcast = NULL;
    (void)state;

    for (size_t i = 0; i < sizeof(configs) / sizeof(configs[0]); i++) {
        assert_int_equal(assay_broadcast_new(&configs[i], &broadcast),
                         ASSAY_E_LIMIT);
    }
    assert_null(broadcast);
    assay_broadcast_free(NULL);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_record_is_sent_once),
        TEST(what_is_held_is_given_to_neighbours_that_ask),
        TEST(what_is_held_is_neither_asked_for_nor_checked),
        TEST(an_announced_record_is_not_taken_for_new),
        TEST(a_forgotten_record_is_passed_on),
        TEST(one_neighbour_is_asked_for_few_records_a_second),
        TEST(only_repeats_in_a_row_are_blamed),
        TEST(a_slow_reader_costs_no_memory),
        TEST(a_neighbour_that_goes_leaves_nothing),
        TEST(as_many_neighbours_as_there_can_be),
        cmocka_unit_test(sizes_out_of_bounds_are_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
