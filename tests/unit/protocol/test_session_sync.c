/* SPDX-License-Identifier: Apache-2.0 */
/* Two sessions whose ledgers differ come to hold the same, and when they
 * compare again. */
#include "protocol/messages/sync.h"
#include "protocol/session/session_internal.h"
#include "sync_scene.h"

#include <string.h>

/* ---------------------------------------------------------- one differs */

static void who_is_behind_catches_up(void **state)
{
    (void)state;

    for (size_t behind = 0; behind < 2; behind++) {
        struct scene *scene = scene_new(7);
        size_t root = history_found(scene->history);

        for (size_t count = 0; count < 600; count++) {
            (void)history_claim(scene->history, root);
        }
        memledger_put_all(scene->pair->sides[behind].ledger, scene->history, 0,
                          100);
        memledger_put_all(scene->pair->sides[1 - behind].ledger, scene->history,
                          0, 601);
        scene_begin(scene);
        scene_assert_same(scene);
        assert_int_equal(scene->pair->sides[behind].accepted_count, 501);
        assert_int_equal(scene->pair->sides[1 - behind].accepted_count, 0);
        scene_free(scene);
    }
}

static void an_empty_ledger_gets_everything(void **state)
{
    (void)state;

    for (size_t empty = 0; empty < 2; empty++) {
        struct scene *scene = scene_new(8);
        struct history_mix mix = {.count = 1000,
                                  .team_max = 20,
                                  .fork_once_in = 50,
                                  .heal_once_in = 100,
                                  .end_once_in = 60,
                                  .erase_once_in = 30};

        history_grow(scene->history, &mix);
        memledger_put_all(scene->pair->sides[1 - empty].ledger, scene->history,
                          0, history_count(scene->history));
        scene_begin(scene);
        pair_advance(scene->pair, 600000);
        scene_assert_same(scene);
        assert_int_equal(scene->pair->sides[empty].early_count, 0);
        scene_free(scene);
    }
}

/* A ledger that was restored holds less of everything, in another order. */
static void any_two_parts_of_a_history_become_one(void **state)
{
    (void)state;

    for (uint64_t seed = 100; seed < 120; seed++) {
        struct scene *scene = scene_new(seed);
        struct history_mix mix = {.count = 300,
                                  .team_max = 6,
                                  .fork_once_in = 12,
                                  .heal_once_in = 30,
                                  .end_once_in = 20};
        size_t *order;
        size_t count;

        history_grow(scene->history, &mix);
        count = history_count(scene->history);
        order = test_malloc(count * sizeof(*order));
        for (size_t index = 0; index < 2; index++) {
            size_t take = history_below(scene->history, count);

            history_shuffle(scene->history, order);
            for (size_t at = 0; at < take; at++) {
                scene_put(&scene->pair->sides[index], scene, order[at]);
            }
        }
        scene_begin(scene);
        pair_advance(scene->pair, (uint64_t)3 * 3600 * 1000);
        if (!memledger_equal(scene->dialler->ledger, scene->listener->ledger)) {
            fail_msg("seed %llu", (unsigned long long)seed);
        }
        scene_assert_same(scene);
        test_free(order);
        scene_free(scene);
    }
}

/* The writer is behind: what comes waits, and nobody sends on meanwhile. */
static void a_slow_writer_catches_up_all_the_same(void **state)
{
    struct scene *scene = *state;
    struct history *history = scene->history;
    size_t root = history_found(history);
    size_t waited = 0;

    for (size_t count = 0; count < 6000; count++) {
        (void)history_claim(history, root);
    }
    memledger_put_all(scene->listener->ledger, history, 0, 6001);
    scene->dialler->judges_later = true;
    scene_begin(scene);
    while (scene->dialler->record_count > 0) {
        struct assay_session_stats stats;

        if (scene->dialler->record_count > waited) {
            waited = scene->dialler->record_count;
        }
        side_judge(scene->dialler, scene->pair->now_ms, 300);
        pair_run(scene->pair);
        assay_session_stats(scene->dialler->session, &stats);
        assert_int_equal(stats.records_in, stats.records_accepted +
                                               stats.records_held +
                                               scene->dialler->record_count);
    }
    /* No more waited than the bound and one message. */
    assert_true(waited <= ASSAY_SYNC_UNJUDGED_RECORDS + ASSAY_RECORDS_MAX);
    scene_assert_same(scene);
    assert_int_equal(scene->dialler->held_count, 0);
}

/* -------------------------------------------------------------- in time */

/* What nobody told is found by the next exchange. */
static void ledgers_are_compared_again_after_a_while(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);

    scene_put(scene->dialler, scene, root);
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    scene_assert_same(scene);
    scene_put(scene->listener, scene, history_claim(scene->history, root));
    pair_advance(scene->pair, ASSAY_SYNC_IDLE_MS);
    scene_assert_same(scene);
    assert_int_equal(memledger_count(scene->dialler->ledger), 2);
}

/* Whoever asks for it gets it at once; whoever asks again and again, within
 * seconds. */
static void a_sync_that_is_asked_for_comes_soon(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);
    size_t held = 1;

    scene_put(scene->dialler, scene, root);
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    while (held < ASSAY_SYNC_EXCHANGE_BURST) {
        scene_put(scene->listener, scene, history_claim(scene->history, root));
        assay_session_sync(scene->dialler->session);
        pair_advance(scene->pair, 0);
        assert_int_equal(memledger_count(scene->dialler->ledger), ++held);
    }
    for (size_t count = 0; count < 3; count++) {
        scene_put(scene->listener, scene, history_claim(scene->history, root));
        assay_session_sync(scene->dialler->session);
        pair_advance(scene->pair, ASSAY_SYNC_EXCHANGE_PRICE_MS - 1);
        assert_int_equal(memledger_count(scene->dialler->ledger), held);
        pair_advance(scene->pair, 1);
        assert_int_equal(memledger_count(scene->dialler->ledger), ++held);
    }
    scene_assert_same(scene);
    assert_int_equal(scene_exchanges(scene->dialler), held);

    /* After some quiet minutes it is at once again. */
    pair_advance(scene->pair, ASSAY_SYNC_IDLE_MS);
    scene_put(scene->listener, scene, history_claim(scene->history, root));
    assay_session_sync(scene->dialler->session);
    pair_advance(scene->pair, 0);
    scene_assert_same(scene);
    assert_int_equal(memledger_count(scene->dialler->ledger), held + 1);
}

/* Even where all that one side asks for seems to come at once to the other,
 * since messages were late. */
static void who_asks_as_often_as_it_may_is_not_put_off(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);

    scene_put(scene->dialler, scene, root);
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    for (size_t count = 0; count < 50; count++) {
        assay_session_sync(scene->dialler->session);
        pair_advance(scene->pair, count % 7 * 1000);
    }
    assert_int_equal(scene_exchanges(scene->listener),
                     scene_exchanges(scene->dialler));
    scene_assert_same(scene);
}

/* Only who dialled begins; the other one asks for it. */
static void the_listener_may_ask_for_a_sync(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);

    scene_put(scene->dialler, scene, root);
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    scene_put(scene->listener, scene, history_claim(scene->history, root));
    for (size_t count = 0; count < 100; count++) {
        assay_session_sync(scene->listener->session);
    }
    pair_advance(scene->pair, 0);
    scene_assert_same(scene);
    assert_int_equal(memledger_count(scene->dialler->ledger), 2);
    assert_int_equal(scene_exchanges(scene->dialler), 2);

    /* And again, once that one has been. */
    scene_put(scene->dialler, scene, history_claim(scene->history, root));
    assay_session_sync(scene->listener->session);
    pair_advance(scene->pair, 0);
    scene_assert_same(scene);
    assert_int_equal(memledger_count(scene->listener->ledger), 3);
}

/* The exchange that is under way may be past it. */
static void what_the_listener_stores_meanwhile_comes_too(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);

    scene_put(scene->dialler, scene, root);
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    scene->dialler->judges_later = true;
    for (size_t count = 2; count < 6; count++) {
        scene_put(scene->listener, scene, history_claim(scene->history, root));
        assay_session_sync(scene->listener->session);
        pair_advance(scene->pair, 0);
    }
    scene->dialler->judges_later = false;
    side_judge(scene->dialler, scene->pair->now_ms, SIZE_MAX);
    pair_advance(scene->pair, 0);
    scene_assert_same(scene);
}

/* Nobody but the listener asks the dialler, and not endlessly. */
static void endless_asking_for_a_sync_closes(void **state)
{
    static const uint8_t compare[] = {0x81, 0x05};
    struct scene *scene = *state;
    size_t exchanges;

    scene_begin(scene);
    exchanges = scene_exchanges(scene->listener);
    for (size_t side = 0; side < 2; side++) {
        for (size_t count = 0; count < 99; count++) {
            side_feed(&scene->pair->sides[side], scene->pair->now_ms,
                      (struct assay_bytes){compare, sizeof(compare)});
        }
    }
    pair_advance(scene->pair, ASSAY_SYNC_EXCHANGE_MS - 1);
    assert_int_equal(scene_exchanges(scene->listener), exchanges + 1);
    for (size_t count = 0; count < 200; count++) {
        side_feed(scene->dialler, scene->pair->now_ms,
                  (struct assay_bytes){compare, sizeof(compare)});
    }
    assert_true(scene->dialler->is_closed);
    assert_int_equal(scene->dialler->close_code, ASSAY_CLOSE_MISBEHAVED);
}

static void idle_ledgers_are_seldom_compared(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);

    scene_put(scene->dialler, scene, root);
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    pair_advance(scene->pair, (uint64_t)10 * ASSAY_SYNC_IDLE_MS);
    assert_true(scene_exchanges(scene->dialler) <= 11);
    assert_true(scene_exchanges(scene->listener) <= 11);
    scene_assert_same(scene);
}

/* Other teams are followed: what they wrote comes at once. */
static void a_team_that_is_followed_from_now_on_comes(void **state)
{
    struct scene *scene = *state;
    size_t root = history_found(scene->history);
    struct assay_follows all = {.is_all = true};

    scene->dialler->config.follows.is_all = false;
    scene_put(scene->listener, scene, root);
    scene_begin(scene);
    assert_int_equal(memledger_count(scene->dialler->ledger), 0);
    scene->dialler->config.follows.is_all = true;
    assert_int_equal(assay_session_follow(scene->dialler->session, &all),
                     ASSAY_OK);
    pair_advance(scene->pair, 0);
    scene_assert_same(scene);
    assert_int_equal(memledger_count(scene->dialler->ledger), 1);
}

#define TEST(name)                                                             \
    cmocka_unit_test_setup_teardown(name, scene_set_up, scene_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(who_is_behind_catches_up),
        TEST(an_empty_ledger_gets_everything),
        TEST(any_two_parts_of_a_history_become_one),
        TEST(a_slow_writer_catches_up_all_the_same),
        TEST(ledgers_are_compared_again_after_a_while),
        TEST(a_sync_that_is_asked_for_comes_soon),
        TEST(who_asks_as_often_as_it_may_is_not_put_off),
        TEST(the_listener_may_ask_for_a_sync),
        TEST(what_the_listener_stores_meanwhile_comes_too),
        TEST(endless_asking_for_a_sync_closes),
        TEST(idle_ledgers_are_seldom_compared),
        TEST(a_team_that_is_followed_from_now_on_comes),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
