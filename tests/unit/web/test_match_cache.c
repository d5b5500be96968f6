/* SPDX-License-Identifier: Apache-2.0 */
/* Which writes make the desk search for a claim's match again. */
#include "web/desk/match_cache.h"

#include "test_ledger.h"
#include "testing.h"

/* With these, an outcome lasts for five more records. */
#define CLAIMS 100

static struct test_ledger test;
static struct history *history;
static struct web_match_cache *cache;
static struct web_match_key key;
static size_t root;
static size_t claims[CLAIMS];

static const struct assay_id *id_of(size_t index)
{
    return &history_item(history, index)->id;
}

static size_t new_claim(void)
{
    return history_say(history, root, ASSAY_KIND_CLAIM, NULL, 0,
                       assay_bytes_of("x"));
}

static void put(size_t index)
{
    test_ledger_fill(&test, history, &index, 1);
}

/* One call. Its search for the second claim reads the first. */
static bool has_to_search(void)
{
    struct web_match_round round = {.cache = cache, .key = key};
    struct store_inputs inputs = {.recent = {0}};
    struct store_view *view = NULL;
    struct store_row row;

    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    web_match_round_begin(&round, view);
    const bool searches =
        !web_match_round_find(&round, id_of(claims[1])).is_known;
    if (searches) {
        (void)store_inputs_into(&inputs);
        store_inputs_note(STORE_INPUT_ANY);
        assert_int_equal(store_view_by_id(view, id_of(claims[0]), &row),
                         ASSAY_OK);
        store_inputs_end(&inputs);
        web_match_round_keep(&round, id_of(claims[1]),
                             (struct search_match_outcome){.is_known = true},
                             &inputs);
    }
    web_match_round_end(&round);
    assay_buffer_clear(&inputs.list);
    store_view_end(view);
    return searches;
}

static int set_up(void **state)
{
    (void)state;
    history = history_new(7);
    root = history_found(history);
    test_ledger_make(&test);
    put(root);
    for (size_t i = 0; i < CLAIMS; i++) {
        claims[i] = new_claim();
    }
    test_ledger_fill(&test, history, claims, CLAIMS);
    cache = web_match_cache_new();
    assert_true(has_to_search());
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    web_match_cache_free(cache);
    test_ledger_remove(&test);
    history_free(history);
    return 0;
}

static void an_outcome_outlasts_a_few_other_records(void **state)
{
    (void)state;
    for (int i = 0; i < 5; i++) {
        put(new_claim());
        assert_false(has_to_search());
    }
    put(new_claim());
    assert_true(has_to_search());
}

static void a_record_on_a_candidate_ends_it(void **state)
{
    const struct assay_about on = {.relation = ASSAY_REL_ON,
                                   .id = *id_of(claims[0])};

    (void)state;
    put(history_say(history, root, ASSAY_KIND_SOURCE, &on, 1,
                    assay_bytes_of("x")));
    assert_true(has_to_search());
    assert_false(has_to_search());
}

static void an_erasure_ends_it(void **state)
{
    struct store_batch *batch = test_ledger_begin(&test, TEST_NOW_S);

    (void)state;
    assert_int_equal(store_batch_erase(batch, id_of(claims[2]), NULL,
                                       assay_bytes_of("Order")),
                     ASSAY_OK);
    test_ledger_commit(batch);
    assert_true(has_to_search());
}

static void it_is_for_one_desk_and_its_settings(void **state)
{
    (void)state;
    key.team.hash[0]++;
    assert_true(has_to_search());
    key.team.hash[0]--;
    assert_false(has_to_search());
    key.settings[0]++;
    assert_true(has_to_search());
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_outcome_outlasts_a_few_other_records),
        TEST(a_record_on_a_candidate_ends_it),
        TEST(an_erasure_ends_it),
        TEST(it_is_for_one_desk_and_its_settings),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
