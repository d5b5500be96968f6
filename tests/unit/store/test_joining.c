/* SPDX-License-Identifier: Apache-2.0 */
/* Which claims a chain joins, and which verdicts it counts. */
#include "store/chain/chain.h"

#include "test_ledger.h"
#include "testing.h"

enum { TEAMS = 3 };

static struct history *history;
static size_t teams[TEAMS]; /* These count, and each has a claim. */
static size_t claims[TEAMS];
static size_t hidden;

static struct assay_id id_of(size_t index)
{
    return history_item(history, index)->id;
}

static int begin(void **state)
{
    (void)state;
    history = history_new(17);
    for (size_t i = 0; i < TEAMS; i++) {
        teams[i] = history_found(history);
        claims[i] = history_claim(history, teams[i]);
    }
    hidden = teams[0];
    return 0;
}

static int end(void **state)
{
    (void)state;
    history_free(history);
    return 0;
}

static bool is_shown(void *context, const struct store_row *row)
{
    (void)context;
    return !assay_id_equal(&row->record.id, &history_item(history, hidden)->id);
}

/* The counts of a chain, from a ledger that got the history in a random order.
 */
static struct store_chain walk(size_t claim)
{
    const struct assay_id own[] = {id_of(teams[0]), id_of(teams[1]),
                                   id_of(teams[2])};
    const struct store_check_options options = {.page_max = 1,
                                                .own_teams = own,
                                                .own_team_count = TEAMS,
                                                .ignores_trust = true,
                                                .filter.picks = is_shown};
    const struct assay_id id = id_of(claim);
    struct test_ledger test;
    struct store_view *view = NULL;
    struct store_chain *chain = NULL;
    size_t order[256];

    history_shuffle(history, order);
    test_ledger_make(&test);
    test_ledger_fill(&test, history, order, history_count(history));
    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    assert_int_equal(store_chain_walk(view, NULL, &id, &options, &chain),
                     ASSAY_OK);
    const struct store_chain counts = *chain;
    store_chain_free(chain);
    store_view_end(view);
    test_ledger_remove(&test);
    return counts;
}

static size_t join(size_t grant, size_t claim, size_t other)
{
    return history_link(history, grant, claim, ASSAY_REL_SAME_AS, other);
}

static size_t judge(size_t grant, size_t claim, enum assay_rating rating)
{
    return history_verdict(history, grant, claim, rating, NULL, 0);
}

static size_t rest(size_t grant, struct assay_id basis,
                   enum assay_rating rating)
{
    const struct assay_about about[] = {{ASSAY_REL_ON, id_of(claims[0])},
                                        {ASSAY_REL_RESTS_ON, basis}};
    const struct assay_verdict verdict = {
        .rating = rating, .rationale = assay_bytes_of("They say so.")};
    struct assay_cbor_writer writer;
    uint8_t body[64];

    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_verdict_write(&verdict, basis.hash, &writer);
    return history_say(history, grant, ASSAY_KIND_VERDICT, about, 2,
                       (struct assay_bytes){body, writer.len});
}

static void only_standing_links_of_accepted_teams_count(void **state)
{
    const size_t stranger = history_found(history);
    const size_t member =
        history_member(history, teams[1], ASSAY_ROLE_CHECKER, 0);

    (void)state;
    join(stranger, claims[0], claims[2]);
    join(member, claims[0], teams[2]);
    history_drop_body(history, join(member, claims[1], claims[0]));
    history_link(history, stranger, claims[0], ASSAY_REL_APART, claims[1]);
    assert_int_equal(walk(claims[0]).joined_count, 1);
    history_revoke(history, teams[1], member, NULL, 0);
    assert_int_equal(walk(claims[0]).joined_count, 0);
}

static void apart_wins_also_over_a_third_claim(void **state)
{
    (void)state;
    join(teams[0], claims[0], claims[1]);
    join(teams[1], claims[2], claims[1]);
    assert_int_equal(walk(claims[0]).joined_count, 2);
    history_link(history, teams[2], claims[2], ASSAY_REL_APART, claims[0]);
    assert_int_equal(walk(claims[0]).joined_count, 1);
    assert_int_equal(walk(claims[1]).joined_count, 2);
    history_link(history, teams[2], claims[1], ASSAY_REL_APART, claims[0]);
    assert_int_equal(walk(claims[0]).joined_count, 0);
}

static void joining_ends_at_64_claims(void **state)
{
    size_t last = claims[0];

    (void)state;
    for (int i = 1; i < ASSAY_JOINED_MAX; i++) {
        const size_t next = history_claim(history, teams[0]);

        join(teams[0], next, last);
        judge(teams[i % TEAMS], next, ASSAY_RATING_FALSE);
        last = next;
    }
    struct store_chain chain = walk(claims[0]);
    assert_int_equal(chain.joined_count, ASSAY_JOINED_MAX - 1);
    assert_int_equal(chain.joint.check_count, TEAMS);
    join(teams[0], last, claims[1]);
    chain = walk(claims[0]);
    assert_true(chain.has_too_many_joined);
    assert_int_equal(chain.joined_count + chain.joint.check_count, 0);
}

static void what_the_filter_leaves_out_does_not_count(void **state)
{
    const size_t link = join(teams[0], claims[0], claims[1]);
    const size_t verdict = judge(teams[1], claims[1], ASSAY_RATING_MISLEADING);

    (void)state;
    judge(teams[2], claims[1], ASSAY_RATING_FALSE);
    assert_int_equal(walk(claims[0]).joint.standing, ASSAY_STANDING_CLOSE);
    hidden = verdict;
    assert_int_equal(walk(claims[0]).joint.standing, ASSAY_STANDING_SINGLE);
    hidden = link;
    assert_int_equal(walk(claims[0]).joined_count, 0);
    hidden = claims[1];
    assert_int_equal(walk(claims[0]).joined_count, 0);
}

static void only_its_own_team_replaces_a_claim(void **state)
{
    (void)state;
    judge(teams[2], claims[0], ASSAY_RATING_FALSE);
    judge(teams[2], claims[1], ASSAY_RATING_TRUE);
    history_link(history, teams[1], claims[1], ASSAY_REL_REPLACES, claims[0]);
    assert_false(walk(claims[0]).is_replaced);
    history_link(history, teams[0], claims[1], ASSAY_REL_REPLACES, claims[0]);
    assert_int_equal(walk(claims[0]).joint.ratings[ASSAY_RATING_FALSE], 0);
    history_link(history, teams[1], claims[0], ASSAY_REL_REPLACES, claims[1]);
    assert_int_equal(walk(claims[0]).joint.check_count, 2);
    history_retract(history, teams[1], claims[1], false);
    assert_false(walk(claims[0]).is_replaced);
}

static void echoes_of_a_missing_verdict_are_one_check(void **state)
{
    (void)state;
    rest(teams[0], (struct assay_id){{1}}, ASSAY_RATING_FALSE);
    rest(teams[1], (struct assay_id){{1}}, ASSAY_RATING_FALSE);
    assert_int_equal(walk(claims[0]).joint.check_count, 1);
    rest(teams[2], id_of(claims[1]), ASSAY_RATING_FALSE);
    assert_int_equal(walk(claims[0]).joint.repeat_count, 2);
}

static void another_rating_is_a_check_of_its_own(void **state)
{
    const size_t first = judge(teams[0], claims[0], ASSAY_RATING_FALSE);

    (void)state;
    rest(teams[1], id_of(first), ASSAY_RATING_TRUE);
    rest(teams[2], id_of(first), ASSAY_RATING_FALSE);
    assert_int_equal(walk(claims[0]).joint.check_count, 2);
    history_retract(history, teams[0], first, false);
    const struct assay_joint joint = walk(claims[0]).joint;
    assert_int_equal(joint.ratings[ASSAY_RATING_TRUE], 1);
    assert_int_equal(joint.stale_count, 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(only_standing_links_of_accepted_teams_count),
        TEST(apart_wins_also_over_a_third_claim),
        TEST(joining_ends_at_64_claims),
        TEST(what_the_filter_leaves_out_does_not_count),
        TEST(only_its_own_team_replaces_a_claim),
        TEST(echoes_of_a_missing_verdict_are_one_check),
        TEST(another_rating_is_a_check_of_its_own),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
