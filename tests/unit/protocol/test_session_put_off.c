/* SPDX-License-Identifier: Apache-2.0 */
/* Exchanges that come too often, never end, or are none. */
#include "protocol/messages/sync.h"
#include "protocol/session/session_internal.h"
#include "sync_scene.h"

#include <string.h>

static uint8_t space[ASSAY_MESSAGE_MAX];

/* One side gets a log from the other, and all the rest after the first portion.
 * So many records of the rest have come when it follows that team no more, and
 * it has taken the first. */
static struct scene *leave_in_an_exchange(size_t who, size_t count)
{
    struct scene *scene = scene_new(9);
    struct side *side = &scene->pair->sides[who];
    struct assay_follows none = {.is_all = false};
    size_t root = history_found(scene->history);

    for (size_t made = 0;
         made < ASSAY_RECONCILE_PORTION_FIRST + 4 * ASSAY_SYNC_VAIN_MAX;
         made++) {
        (void)history_claim(scene->history, root);
    }
    memledger_put_all(scene->pair->sides[1 - who].ledger, scene->history, 0,
                      history_count(scene->history));
    pair_open(scene->pair);
    while (side->record_count < count) {
        assay_session_set_portion(side->session, 0);
        side->judges_later =
            side->accepted_count >= ASSAY_RECONCILE_PORTION_FIRST;
        const bool has_sent = pair_step(scene->pair, 0);

        assert_true(pair_step(scene->pair, 1) || has_sent);
    }
    side_judge(side, scene->pair->now_ms, 1);
    side->config.follows = none;
    assert_int_equal(assay_session_follow(side->session, &none), ASSAY_OK);
    return scene;
}

/* The peer is not to blame for what it sent before it knew, and soon it knows,
 * and sends no more of it; also where that is judged late. */
static void a_team_that_is_left_in_an_exchange_blames_nobody(void **state)
{
    (void)state;

    for (size_t who = 0; who < 2; who++) {
        size_t count = 2 * ASSAY_SYNC_VAIN_MAX + 1;
        struct scene *scene = leave_in_an_exchange(who, count);
        struct side *side = &scene->pair->sides[who];
        struct assay_session_stats stats;

        side_judge(side, scene->pair->now_ms, ASSAY_SYNC_VAIN_MAX);
        pair_advance(scene->pair, 0);
        assert_true(side->record_count > 0);
        side_judge(side, scene->pair->now_ms, side->record_count);
        pair_advance(scene->pair, 0);
        assert_true(side->unwanted_count >= count - 1);
        assert_true(side->unwanted_count < 4 * ASSAY_SYNC_VAIN_MAX);
        assert_false(side->is_closed);
        assert_true(side->is_equal);
        assert_int_equal(side->synced_count, 1);
        assay_session_stats(side->session, &stats);
        assert_int_equal(stats.score, 0);
        scene_free(scene);
    }
}

/* Whoever begins another exchange says first that the last one is over. */
static void what_is_broken_off_is_told_before_all_else(void **state)
{
    struct scene *scene =
        leave_in_an_exchange(0, (size_t)2 * ASSAY_SYNC_VAIN_MAX);
    (void)state;

    side_judge(scene->dialler, scene->pair->now_ms, ASSAY_SYNC_VAIN_MAX);
    side_tick(scene->dialler, scene->pair->now_ms); /* It has time for it. */
    pair_advance(scene->pair, 0);
    side_judge(scene->dialler, scene->pair->now_ms, SIZE_MAX);
    pair_advance(scene->pair, 0);
    assert_false(scene->dialler->is_closed);
    assert_false(scene->listener->is_closed);
    assert_true(scene->dialler->is_equal);
    scene_free(scene);
}

/* A root message of the peer that claims to hold something else each time. */
static void feed_root(struct scene *scene, struct side *side, uint64_t round,
                      uint8_t salt)
{
    struct assay_msg_root root = {.round = round, .log_count = 1};
    struct assay_cbor_writer writer;
    struct assay_bytes bytes;

    memset(root.root, salt, sizeof(root.root));
    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_msg_root_write(&root, &writer);
    assert_int_equal(assay_cbor_writer_finish(&writer, &bytes), ASSAY_OK);
    side_feed(side, scene->pair->now_ms, bytes);
}

/* A peer whose fingerprints always differ makes us read our frontier no more
 * than the pauses allow, and is left or let be. */
static void fingerprints_that_always_differ_cost_little(void **state)
{
    struct scene *scene = *state;
    size_t calls;
    size_t fed = 0;

    for (size_t count = 0; count < 50; count++) {
        size_t root = history_found(scene->history);

        (void)history_claim(scene->history, root);
    }
    memledger_put_all(scene->listener->ledger, scene->history, 0,
                      history_count(scene->history));
    pair_open(scene->pair);
    side_greet(scene->listener, scene->pair->now_ms);
    calls = memledger_calls(scene->listener->ledger);
    while (fed < 1000 && !scene->listener->is_closed) {
        feed_root(scene, scene->listener, fed, (uint8_t)fed);
        fed++;
        while (!scene->listener->is_closed &&
               side_pull(scene->listener, scene->pair->now_ms).len > 0) {
        }
    }
    /* A frontier of 50 logs was read some times, not a thousand. */
    assert_true(memledger_calls(scene->listener->ledger) - calls < 20 * 60);
}

/* What the side says next to a root message. */
static uint64_t answer_to_root(struct scene *scene, struct side *side)
{
    struct assay_message message;

    do {
        assert_int_equal(
            assay_message_open(side_pull(side, scene->pair->now_ms), &message),
            ASSAY_OK);
    } while (message.type == ASSAY_MSG_PING);
    return message.type;
}

/* Ends what is under way, or puts it off. */
static void feed_later(struct scene *scene, struct side *side, uint64_t round)
{
    struct assay_msg_done done = {
        .what = ASSAY_DONE_SLICE, .number = round, .status = ASSAY_DONE_LATER};
    struct assay_cbor_writer writer;
    struct assay_bytes bytes;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_msg_done_write(&done, &writer);
    assert_int_equal(assay_cbor_writer_finish(&writer, &bytes), ASSAY_OK);
    side_feed(side, scene->pair->now_ms, bytes);
}

/* A later may come when its round has ended, which its sender could not know;
 * but once. */
static void a_later_that_comes_too_late_is_ignored(void **state)
{
    struct scene *scene = *state;

    scene_put(scene->listener, scene, history_found(scene->history));
    scene_begin(scene);
    scene_assert_same(
        scene); /* By the round 0; those of 1 were the last roots. */
    feed_later(scene, scene->dialler, 0);
    assert_false(scene->dialler->is_closed);
    feed_later(scene, scene->dialler, 0);
    assert_true(scene->dialler->is_closed);
    assert_int_equal(scene->dialler->close_code, ASSAY_CLOSE_ORDER);
}

/* The next root is there before it is said that the last round is over. */
static void a_root_that_crosses_a_later_is_answered(void **state)
{
    struct scene *scene =
        leave_in_an_exchange(1, (size_t)2 * ASSAY_SYNC_VAIN_MAX);
    struct assay_fault fault;
    struct assay_message message;
    struct assay_msg_done done;
    (void)state;

    side_judge(scene->listener, scene->pair->now_ms, ASSAY_SYNC_VAIN_MAX);
    feed_root(scene, scene->listener, 2, 1);
    do {
        assert_int_equal(
            assay_message_open(side_pull(scene->listener, scene->pair->now_ms),
                               &message),
            ASSAY_OK);
    } while (message.type != ASSAY_MSG_DONE);
    assert_int_equal(assay_msg_done_read(&message, &done, &fault), ASSAY_OK);
    assert_int_equal(done.status, ASSAY_DONE_LATER);
    assert_int_equal(done.number, 1);
    assert_int_equal(answer_to_root(scene, scene->listener), ASSAY_MSG_ROOT);
    scene_free(scene);
}

/* Who is asked too often says so; later it answers again. */
static void an_exchange_before_its_time_is_put_off(void **state)
{
    struct scene *scene = *state;
    struct side *side = scene->listener;
    uint64_t spent_ms = ASSAY_SYNC_EXCHANGE_TAKEN_MS; /* By the hellos. */
    uint64_t all_ms =
        (uint64_t)ASSAY_SYNC_EXCHANGE_BURST * ASSAY_SYNC_EXCHANGE_PRICE_MS;
    uint64_t round = 1;

    pair_open(scene->pair);
    side_greet(side, scene->pair->now_ms);
    assert_int_equal(side->synced_count, 1);
    assert_int_equal(side_pull(side, scene->pair->now_ms).len, 0);
    while (spent_ms + ASSAY_SYNC_EXCHANGE_TAKEN_MS <= all_ms) {
        feed_root(scene, side, round, 1);
        assert_int_equal(answer_to_root(scene, side), ASSAY_MSG_ROOT);
        feed_later(scene, side, round++);
        spent_ms += ASSAY_SYNC_EXCHANGE_TAKEN_MS;
    }
    scene->pair->now_ms += spent_ms + ASSAY_SYNC_EXCHANGE_TAKEN_MS - all_ms - 1;
    side_tick(side, scene->pair->now_ms);
    feed_root(scene, side, round++, 0);
    assert_int_equal(answer_to_root(scene, side), ASSAY_MSG_DONE);
    assert_int_equal(side_pull(side, scene->pair->now_ms).len, 0);
    scene->pair->now_ms++;
    assert_true(assay_session_deadline_ms(side->session) <=
                scene->pair->now_ms);
    side_tick(side, scene->pair->now_ms);
    feed_root(scene, side, round, 0);
    assert_int_equal(answer_to_root(scene, side), ASSAY_MSG_ROOT);
}

/* A leader that spares no time finds something to take in every exchange: the
 * other side has no more time for it than for one that takes nothing. */
static void who_always_lacks_something_is_put_off(void **state)
{
    struct scene *scene = *state;
    struct session_bucket *spent = NULL;
    size_t root = history_found(scene->history);
    size_t most = (size_t)ASSAY_SYNC_EXCHANGE_BURST *
                  ASSAY_SYNC_EXCHANGE_PRICE_MS / ASSAY_SYNC_EXCHANGE_TAKEN_MS;

    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    spent = &scene->dialler->session->exchange_bucket;
    for (size_t count = 0; count < 3 * most; count++) {
        scene_put(scene->listener, scene, history_claim(scene->history, root));
        assay_session_bucket_init(spent, spent->rate, spent->cap,
                                  scene->pair->now_ms);
        assay_session_sync(scene->dialler->session);
        pair_advance(scene->pair, 0);
    }
    assert_int_equal(scene_exchanges(scene->listener), most);
    assert_int_equal(memledger_count(scene->dialler->ledger), most);
    assert_false(scene->dialler->is_closed);
}

/* A peer that takes one exchange a minute only: whoever waits does not hear
 * that the ledgers differ, but waits for the next one. */
static void who_is_put_off_asks_again(void **state)
{
    struct scene *scene = *state;
    struct side *side = scene->dialler;
    struct assay_bytes root;

    pair_open(scene->pair);
    side_greet(side, scene->pair->now_ms);
    assert_int_equal(side->synced_count, 1);
    assay_session_sync(side->session);
    side_tick(side, scene->pair->now_ms);
    assert_int_equal(answer_to_root(scene, side), ASSAY_MSG_ROOT);
    feed_later(scene, side, 1);
    assert_int_equal(side->synced_count, 1);
    scene->pair->now_ms += ASSAY_SYNC_EXCHANGE_MS - 1;
    side_tick(side, scene->pair->now_ms);
    /* It has been silent, and is asked whether it is there: no more. */
    assert_true(side_pull(side, scene->pair->now_ms).len > 0);
    assert_int_equal(side_pull(side, scene->pair->now_ms).len, 0);
    scene->pair->now_ms++;
    side_tick(side, scene->pair->now_ms);
    /* What it says of itself is true of the peer, too. */
    root = side_pull(side, scene->pair->now_ms);
    memcpy(space, root.data, root.len);
    side_feed(side, scene->pair->now_ms, (struct assay_bytes){space, root.len});
    assert_int_equal(side->synced_count, 2);
    assert_true(side->is_equal);
}

/* What was under way when an exchange was broken off is taken; what comes
 * when there is none is not. */
static void records_of_a_broken_exchange_are_taken(void **state)
{
    struct scene *scene = *state;
    struct side *side = scene->dialler;
    const struct history_item *item;
    struct assay_records_writer records;
    struct assay_bytes bytes;

    scene_put(side, scene, history_found(scene->history));
    item = history_item(scene->history, history_claim(scene->history, 0));
    pair_open(scene->pair);
    side_greet(side, scene->pair->now_ms);
    feed_later(scene, side, 0);
    assert_int_equal(side->synced_count, 1);
    assert_false(side->is_equal);

    assay_records_begin(&records, ASSAY_REQUEST_NONE, space, sizeof(space));
    assert_true(assay_records_add(&records, item->envelope, item->body));
    bytes = assay_records_end(&records);
    side_feed(side, scene->pair->now_ms, bytes);
    assert_false(side->is_closed);
    assert_int_equal(side->accepted_count, 1);
}

/* A peer that begins an exchange and then says no more is left. */
static void an_exchange_that_is_not_answered_ends(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);

    scene_put(scene->dialler, scene, root);
    pair_open(scene->pair);
    side_greet(scene->dialler, scene->pair->now_ms);
    while (side_pull(scene->dialler, scene->pair->now_ms).len > 0) {
    }
    for (size_t step = 0; step < 20 && !scene->dialler->is_closed; step++) {
        static const uint8_t ping[] = {0x82, 0x01, 0x07};

        scene->pair->now_ms += 10000;
        side_feed(scene->dialler, scene->pair->now_ms,
                  (struct assay_bytes){ping, sizeof(ping)});
        side_tick(scene->dialler, scene->pair->now_ms);
        while (!scene->dialler->is_closed &&
               side_pull(scene->dialler, scene->pair->now_ms).len > 0) {
        }
    }
    assert_true(scene->dialler->is_closed);
    assert_int_equal(scene->dialler->close_code, ASSAY_CLOSE_TIMEOUT);
    assert_string_equal(scene->dialler->close_text,
                        "the comparison of ledgers was not answered in time");
}

static void what_is_not_its_turn_closes(void **state)
{
    struct scene *scene = *state;
    /* [10, 0, 0, 0, h'', h'', false]: where nothing was compared. */
    static const uint8_t frontier[] = {0x87, 0x0a, 0x00, 0x00,
                                       0x00, 0x40, 0x40, 0xf4};

    pair_open(scene->pair);
    side_greet(scene->listener, scene->pair->now_ms);
    side_feed(scene->listener, scene->pair->now_ms,
              (struct assay_bytes){frontier, sizeof(frontier)});
    assert_true(scene->listener->is_closed);
    assert_int_equal(scene->listener->close_code, ASSAY_CLOSE_ORDER);
}

/* In its place, and not what can be said there. */
static void what_cannot_be_in_an_exchange_is_malformed(void **state)
{
    struct scene *scene = *state;
    /* [10, 0, 0, 0, h'', h'']: a field is lacking. */
    static const uint8_t frontier[] = {0x86, 0x0a, 0x00, 0x00,
                                       0x00, 0x40, 0x40};

    pair_open(scene->pair);
    side_greet(scene->listener, scene->pair->now_ms);
    side_feed(scene->listener, scene->pair->now_ms,
              (struct assay_bytes){frontier, sizeof(frontier)});
    assert_true(scene->listener->is_closed);
    assert_int_equal(scene->listener->close_code, ASSAY_CLOSE_MALFORMED);
}

#define TEST(name)                                                             \
    cmocka_unit_test_setup_teardown(name, scene_set_up, scene_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(what_is_broken_off_is_told_before_all_else),
        TEST(a_team_that_is_left_in_an_exchange_blames_nobody),
        TEST(fingerprints_that_always_differ_cost_little),
        TEST(a_later_that_comes_too_late_is_ignored),
        TEST(a_root_that_crosses_a_later_is_answered),
        TEST(an_exchange_before_its_time_is_put_off),
        TEST(who_always_lacks_something_is_put_off),
        TEST(who_is_put_off_asks_again),
        TEST(records_of_a_broken_exchange_are_taken),
        TEST(an_exchange_that_is_not_answered_ends),
        TEST(what_is_not_its_turn_closes),
        TEST(what_cannot_be_in_an_exchange_is_malformed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
