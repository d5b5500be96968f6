/* SPDX-License-Identifier: Apache-2.0 */
#include "node/policy/policy.h"

#include "store/teams/trust.h"
#include "test_ledger.h"
#include "testing.h"

struct fixture {
    struct test_ledger test;
    struct history *history;
    uv_loop_t loop;
    struct node_policy *policy;
    struct node_config config;
    size_t changed;
    size_t trusted; /* Founding records. */
    size_t stranger;
    size_t claim; /* Of the stranger. */
};

static void on_changed(void *context)
{
    struct fixture *fixture = context;

    fixture->changed++;
}

static int set_up(void **state)
{
    static struct fixture fixture;
    struct store_batch *batch = NULL;

    fixture = (struct fixture){.history = history_new(8)};
    test_ledger_make(&fixture.test);
    fixture.trusted = history_found(fixture.history);
    fixture.stranger = history_found(fixture.history);
    fixture.claim = history_claim(fixture.history, fixture.stranger);
    assert_int_equal(store_batch_begin(fixture.test.ledger, TEST_NOW_S, &batch),
                     ASSAY_OK);
    assert_int_equal(
        store_trust_add(batch,
                        &history_item(fixture.history, fixture.trusted)->id),
        ASSAY_OK);
    assert_int_equal(store_batch_commit(batch), ASSAY_OK);
    assert_int_equal(uv_loop_init(&fixture.loop), 0);
    assert_int_equal(node_config_init(&fixture.config), ASSAY_OK);
    assert_int_equal(node_policy_new(&fixture.loop, fixture.test.ledger,
                                     on_changed, &fixture, &fixture.policy),
                     ASSAY_OK);
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;

    node_policy_free(fixture->policy);
    assert_int_equal(uv_run(&fixture->loop, UV_RUN_DEFAULT), 0);
    assert_int_equal(uv_loop_close(&fixture->loop), 0);
    node_config_clear(&fixture->config);
    history_free(fixture->history);
    test_ledger_remove(&fixture->test);
    return 0;
}

static void configure(struct fixture *fixture)
{
    assert_int_equal(node_policy_configure(fixture->policy, &fixture->config),
                     ASSAY_OK);
    assert_int_equal(node_policy_refresh_now(fixture->policy), ASSAY_OK);
    node_policy_rest(fixture->policy, TEST_NOW_S);
}

/* What the policy decides on a record that may be asked for by name. */
struct decision {
    enum assay_session_fate fate;
    bool is_followed;
};

static const struct decision followed = {ASSAY_FATE_ACCEPTED, true};
static const struct decision kept = {ASSAY_FATE_ACCEPTED, false};
static const struct decision unwanted = {ASSAY_FATE_UNWANTED, false};
static const struct decision dropped = {ASSAY_FATE_DROPPED, false};

/* Judges records of the history in a batch and puts those that are accepted.
 * Compares the decision on the last one. */
static void judge_in(struct fixture *fixture, struct store_batch *batch,
                     const size_t *indexes, size_t count, bool is_named,
                     struct decision expected)
{
    struct store_writer_policy policy = node_policy_for_writer(fixture->policy);
    struct store_arrival arrival = {.is_named = is_named};

    for (size_t i = 0; i < count; i++) {
        const struct history_item *item =
            history_item(fixture->history, indexes[i]);
        struct assay_record record;

        assert_int_equal(
            assay_record_open(item->envelope, item->body, &record, NULL),
            ASSAY_OK);
        arrival.fate = policy.judge(policy.context, batch, &record, &arrival);
        if (arrival.fate == ASSAY_FATE_ACCEPTED &&
            store_batch_put(batch, &record, &arrival.lsn,
                            &arrival.has_new_body) == ASSAY_OK) {
            policy.stored(policy.context, batch, &record, &arrival);
        }
    }
    assert_int_equal(arrival.fate, expected.fate);
    assert_int_equal(arrival.is_followed, expected.is_followed);
}

/* The same in a batch of their own, which is stored. */
static void judge(struct fixture *fixture, const size_t *indexes, size_t count,
                  bool is_named, struct decision expected)
{
    struct store_batch *batch = NULL;

    assert_int_equal(
        store_batch_begin(fixture->test.ledger, TEST_NOW_S, &batch), ASSAY_OK);
    judge_in(fixture, batch, indexes, count, is_named, expected);
    assert_int_equal(store_batch_commit(batch), ASSAY_OK);
}

/* The same in a batch that fails, as on a full disk. */
static void judge_in_vain(struct fixture *fixture, const size_t *indexes,
                          size_t count, bool is_named, struct decision expected)
{
    struct store_writer_policy policy = node_policy_for_writer(fixture->policy);
    struct store_batch *batch = NULL;

    assert_int_equal(
        store_batch_begin(fixture->test.ledger, TEST_NOW_S, &batch), ASSAY_OK);
    judge_in(fixture, batch, indexes, count, is_named, expected);
    store_batch_abort(batch);
    policy.undone(policy.context);
    node_policy_rest(fixture->policy, TEST_NOW_S);
}

static void trusted_teams_are_followed_and_strangers_not(void **state)
{
    struct fixture *fixture = *state;
    size_t claim = history_claim(fixture->history, fixture->trusted);
    size_t ours[] = {fixture->trusted, claim};
    size_t theirs[] = {fixture->stranger};

    configure(fixture);
    assert_int_equal(fixture->changed, 1);
    assert_false(node_policy_is_open(fixture->policy));
    assert_int_equal(node_policy_teams(fixture->policy)->count, 1);
    /* The claim is under a grant of the same batch. */
    judge(fixture, ours, 2, false, followed);
    judge(fixture, theirs, 1, false, unwanted);
    assert_int_equal(test_ledger_count(&fixture->test), 2);
}

/* The trusted team names a record of the stranger's; that is asked for, and is
 * early at first, as its grant is not held. */
static void name(struct fixture *fixture, size_t claim)
{
    size_t ours[] = {fixture->trusted,
                     history_source(fixture->history, fixture->trusted, claim)};

    judge(fixture, ours, 2, false, followed);
    judge(fixture, &claim, 1, true, followed);
}

/* What a kept record refers to is kept with what it builds on, but is not
 * followed. */
static void what_is_named_is_kept(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[] = {fixture->stranger, fixture->claim};

    configure(fixture);
    name(fixture, fixture->claim);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    judge(fixture, theirs, 2, true, kept);
    assert_int_equal(test_ledger_count(&fixture->test), 4);
}

/* The same behind a member's grant and a rotated root. */
static void what_is_named_is_kept_with_its_whole_path(void **state)
{
    struct fixture *fixture = *state;
    struct history *history = fixture->history;
    size_t path[5] = {fixture->stranger, fixture->claim};

    path[2] = history_rotate(history, fixture->stranger, path + 1, 1);
    path[3] = history_member(history, path[2], ASSAY_ROLE_EDITOR, 0);
    path[4] = history_claim(history, path[3]);
    configure(fixture);
    name(fixture, path[4]);
    /* Each lacks the one before, and is asked for as they do. */
    for (size_t i = 3; i >= 2; i--) {
        judge(fixture, path + i, 1, true, followed);
    }
    for (size_t i = 0; i < 5; i++) {
        judge(fixture, path + i, 1, true, kept);
    }
    assert_int_equal(test_ledger_count(&fixture->test), 7);
}

/* However a record came to be asked for: without a reason it is not kept. What
 * is kept for being named is none. */
static void what_nobody_followed_names_is_not_kept(void **state)
{
    struct fixture *fixture = *state;
    size_t other = history_found(fixture->history);
    size_t theirs[] = {fixture->stranger, fixture->claim, HISTORY_NONE};

    configure(fixture);
    judge(fixture, theirs, 1, true, dropped);
    theirs[2] = history_source(fixture->history, fixture->stranger, other);
    name(fixture, theirs[2]);
    judge(fixture, theirs, 3, true, kept);
    judge(fixture, &other, 1, true, dropped);
    assert_int_equal(test_ledger_count(&fixture->test), 5);
}

static bool asks_for(struct fixture *fixture, size_t index)
{
    struct store_view *view = NULL;
    bool asks = false;

    assert_int_equal(store_view_begin(fixture->test.ledger, STORE_NOW, &view),
                     ASSAY_OK);
    asks = node_policy_asks_for(fixture->policy, view,
                                &history_item(fixture->history, index)->id);
    store_view_end(view);
    return asks;
}

/* What one team makes others keep is so much a day, and no more is asked for
 * on its behalf; another team's reasons count for themselves. */
static void a_team_has_a_quota_of_what_it_names(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[4] = {fixture->stranger, fixture->claim};

    theirs[2] = history_claim(fixture->history, fixture->stranger);
    theirs[3] = history_claim(fixture->history, fixture->stranger);
    fixture->config.has_named_quota = true;
    fixture->config.named_quota = 3;
    configure(fixture);
    name(fixture, theirs[3]);
    assert_true(asks_for(fixture, theirs[3]));
    assert_false(asks_for(fixture, theirs[2])); /* Nobody names it. */
    judge(fixture, theirs, 3, true, kept);
    judge(fixture, theirs + 3, 1, true, dropped);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    assert_false(asks_for(fixture, theirs[3]));
    judge(fixture, theirs + 3, 1, true, dropped);
    node_policy_rest(fixture->policy, TEST_NOW_S + 86400);
    assert_true(asks_for(fixture, theirs[3]));
    judge(fixture, theirs + 3, 1, true, kept);
    assert_int_equal(test_ledger_count(&fixture->test), 6);
}

/* Who it speaks for shows when its grant is there; until then it is early. */
static void a_record_whose_grant_is_not_held_is_let_through(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[] = {fixture->claim};

    configure(fixture);
    judge(fixture, theirs, 1, false, followed);
    assert_int_equal(test_ledger_count(&fixture->test), 0);
}

static void the_configuration_may_name_teams(void **state)
{
    struct fixture *fixture = *state;
    struct node_config_fault fault;
    char text[ASSAY_ID_TEXT_MAX];
    size_t theirs[] = {fixture->stranger, fixture->claim};

    assay_id_format(ASSAY_ID_TEAM,
                    history_item(fixture->history, fixture->stranger)->id.hash,
                    text);
    assert_int_equal(node_config_set(&fixture->config,
                                     node_config_find("policy", "follow"),
                                     assay_bytes_of(text), &fault),
                     ASSAY_OK);
    configure(fixture);
    judge(fixture, theirs, 2, false, followed);
}

/* Another configuration is told, though the same teams are trusted. */
static void opening_up_is_told(void **state)
{
    struct fixture *fixture = *state;

    configure(fixture);
    fixture->changed = 0;
    fixture->config.accept = NODE_ACCEPT_OPEN;
    for (size_t i = 0; i < 2; i++) {
        configure(fixture);
        assert_int_equal(fixture->changed, 1);
    }
    fixture->config.accept = NODE_ACCEPT_TRUSTED;
    configure(fixture);
    assert_int_equal(fixture->changed, 2);
}

/* With "open", a team that nobody vouches for has a quota a day; the trusted
 * ones have none. */
static void strangers_have_a_quota_a_day(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[4] = {fixture->stranger, fixture->claim};
    size_t ours[4] = {fixture->trusted};

    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 3;
    for (size_t i = 1; i < 4; i++) {
        ours[i] = history_claim(fixture->history, fixture->trusted);
    }
    theirs[2] = history_claim(fixture->history, fixture->stranger);
    theirs[3] = history_claim(fixture->history, fixture->stranger);
    configure(fixture);
    assert_true(node_policy_is_open(fixture->policy));
    judge(fixture, theirs, 3, false, followed);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    judge(fixture, theirs + 3, 1, false, dropped);
    judge(fixture, ours, 4, false, followed);
    node_policy_rest(fixture->policy, TEST_NOW_S + 86400);
    judge(fixture, theirs + 3, 1, false, followed);
    assert_int_equal(test_ledger_count(&fixture->test), 8);
}

/* Peers are told of whom enough came, so that they send no more of it; until
 * the next day, or until somebody here trusts it. */
static void who_has_spent_its_quota_is_left_out(void **state)
{
    struct fixture *fixture = *state;
    const struct store_teams *over_quota =
        node_policy_over_quota(fixture->policy);
    size_t theirs[2] = {fixture->stranger, fixture->claim};

    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 1;
    configure(fixture);
    judge(fixture, theirs, 1, false, followed);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    assert_int_equal(over_quota->count, 0);
    fixture->changed = 0;
    for (size_t i = 0; i < 3; i++) {
        judge(fixture, theirs, 2, false, dropped);
        node_policy_rest(fixture->policy, TEST_NOW_S);
        assert_int_equal(fixture->changed, 1);
        assert_int_equal(over_quota->count, 1);
        assert_true(assay_id_equal(
            over_quota->ids, &history_item(fixture->history, theirs[0])->id));
    }
    node_policy_rest(fixture->policy, TEST_NOW_S + 86400);
    assert_int_equal(fixture->changed, 2);
    assert_int_equal(over_quota->count, 0);
}

static void on_patience(uv_timer_t *timer)
{
    (void)timer;
    fail_msg("what was waited for does not come");
}

/* Then it is followed at once, whether or not something is written here. */
static void who_is_left_out_may_be_trusted(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[2] = {fixture->stranger, fixture->claim};
    struct store_batch *batch = NULL;

    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 1;
    configure(fixture);
    judge(fixture, theirs, 2, false, dropped);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    assert_int_equal(node_policy_over_quota(fixture->policy)->count, 1);
    assert_int_equal(
        store_batch_begin(fixture->test.ledger, TEST_NOW_S, &batch), ASSAY_OK);
    assert_int_equal(
        store_trust_add(batch,
                        &history_item(fixture->history, fixture->stranger)->id),
        ASSAY_OK);
    assert_int_equal(store_batch_commit(batch), ASSAY_OK);
    assert_int_equal(node_policy_refresh_now(fixture->policy), ASSAY_OK);
    assert_int_equal(node_policy_over_quota(fixture->policy)->count, 0);
}

/* A second before midnight it is left out, and then nothing is written. */
static void a_new_day_needs_no_record(void **state)
{
    struct fixture *fixture = *state;
    uint64_t now_s = TEST_NOW_S / 86400 * 86400 + 86399;
    size_t theirs[2] = {fixture->stranger, fixture->claim};
    uv_timer_t patience; /* The policy's own keeps no loop running. */

    assert_int_equal(uv_timer_init(&fixture->loop, &patience), 0);
    assert_int_equal(uv_timer_start(&patience, on_patience, 30000, 0), 0);
    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 1;
    configure(fixture);
    node_policy_rest(fixture->policy, now_s);
    judge(fixture, theirs, 2, false, dropped);
    node_policy_rest(fixture->policy, now_s);
    assert_int_equal(node_policy_over_quota(fixture->policy)->count, 1);
    while (node_policy_over_quota(fixture->policy)->count > 0) {
        (void)uv_run(&fixture->loop, UV_RUN_ONCE);
    }
    uv_close((uv_handle_t *)&patience, NULL);
    assert_int_equal(uv_run(&fixture->loop, UV_RUN_DEFAULT), 0);
}

/* A clock that jumps gives a team one more day at most, and none is ever kept
 * from a day that has not come. */
static void a_clock_that_jumps_costs_a_day(void **state)
{
    const uint64_t times_s[] = {TEST_NOW_S + (uint64_t)90000 * 86400, 0,
                                TEST_NOW_S};
    struct fixture *fixture = *state;
    size_t theirs[8] = {fixture->stranger, fixture->claim};
    size_t count = 2;

    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 2;
    for (size_t i = 2; i < 8; i++) {
        theirs[i] = history_claim(fixture->history, fixture->stranger);
    }
    configure(fixture);
    judge(fixture, theirs, 2, false, followed);
    for (size_t i = 0; i < 3; i++) {
        judge(fixture, theirs + count, 1, false, dropped);
        node_policy_rest(fixture->policy, times_s[i]);
        judge(fixture, theirs + count, 2, false, followed);
        count += 2;
    }
    assert_int_equal(test_ledger_count(&fixture->test), 8);
}

/* A record that is held already costs none of the quota. */
static void what_is_held_costs_no_quota(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[] = {fixture->stranger, fixture->stranger, fixture->stranger,
                       fixture->claim};

    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 2;
    configure(fixture);
    judge(fixture, theirs, 4, false, followed);
}

/* While the disk is full a batch is tried again and again: no team pays for
 * what is not stored. */
static void what_is_not_stored_costs_no_quota(void **state)
{
    struct fixture *fixture = *state;
    size_t theirs[3] = {fixture->stranger, fixture->claim};

    fixture->config.accept = NODE_ACCEPT_OPEN;
    fixture->config.team_quota = 3;
    theirs[2] = history_claim(fixture->history, fixture->stranger);
    configure(fixture);
    judge(fixture, theirs, 1, false, followed);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    for (size_t i = 0; i < 3; i++) {
        judge_in_vain(fixture, theirs + 1, 2, false, followed);
    }
    judge(fixture, theirs + 1, 2, false, followed);
    assert_int_equal(test_ledger_count(&fixture->test), 3);
}

/* Nor does who names what is not stored. */
static void what_is_named_and_not_stored_costs_no_quota(void **state)
{
    struct fixture *fixture = *state;
    size_t named[] = {fixture->stranger, fixture->claim};

    fixture->config.has_named_quota = true;
    fixture->config.named_quota = 2;
    configure(fixture);
    name(fixture, fixture->claim);
    node_policy_rest(fixture->policy, TEST_NOW_S);
    for (size_t i = 0; i < 3; i++) {
        judge_in_vain(fixture, named, 2, true, kept);
    }
    judge(fixture, named, 2, true, kept);
}

/* A refresh on the pool finds what was changed, and tells only then. */
static void a_refresh_tells_of_changes_alone(void **state)
{
    struct fixture *fixture = *state;
    struct store_batch *batch = NULL;

    configure(fixture);
    fixture->changed = 0;
    node_policy_refresh(fixture->policy);
    node_policy_refresh(fixture->policy);
    assert_int_equal(uv_run(&fixture->loop, UV_RUN_DEFAULT), 0);
    assert_int_equal(fixture->changed, 0);
    assert_int_equal(
        store_batch_begin(fixture->test.ledger, TEST_NOW_S, &batch), ASSAY_OK);
    assert_int_equal(
        store_trust_add(batch,
                        &history_item(fixture->history, fixture->stranger)->id),
        ASSAY_OK);
    assert_int_equal(store_batch_commit(batch), ASSAY_OK);
    node_policy_refresh(fixture->policy);
    assert_int_equal(uv_run(&fixture->loop, UV_RUN_DEFAULT), 0);
    assert_int_equal(fixture->changed, 1);
    assert_int_equal(node_policy_teams(fixture->policy)->count, 2);
    /* One that is under way when it is freed harms nobody. */
    node_policy_refresh(fixture->policy);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(trusted_teams_are_followed_and_strangers_not),
        TEST(what_is_named_is_kept),
        TEST(what_is_named_is_kept_with_its_whole_path),
        TEST(what_nobody_followed_names_is_not_kept),
        TEST(a_team_has_a_quota_of_what_it_names),
        TEST(a_record_whose_grant_is_not_held_is_let_through),
        TEST(the_configuration_may_name_teams),
        TEST(opening_up_is_told),
        TEST(strangers_have_a_quota_a_day),
        TEST(who_has_spent_its_quota_is_left_out),
        TEST(who_is_left_out_may_be_trusted),
        TEST(a_new_day_needs_no_record),
        TEST(a_clock_that_jumps_costs_a_day),
        TEST(what_is_held_costs_no_quota),
        TEST(what_is_not_stored_costs_no_quota),
        TEST(what_is_named_and_not_stored_costs_no_quota),
        TEST(a_refresh_tells_of_changes_alone),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
