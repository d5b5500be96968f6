/* SPDX-License-Identifier: Apache-2.0 */
/* Whose marks put a verdict under review, and what ends a review. */
#include "store/chain/chain.h"

#include "test_ledger.h"
#include "testing.h"

static struct history *history;
static size_t root;
static size_t claim;
static size_t verdict;

static int begin_history(void **state)
{
    (void)state;
    history = history_new(12);
    root = history_found(history);
    claim = history_claim(history, root);
    verdict = history_verdict(history, root, claim, ASSAY_RATING_TRUE, NULL, 0);
    return 0;
}

static int end_history(void **state)
{
    (void)state;
    history_free(history);
    return 0;
}

/* Its body is malformed: a mark counts by its envelope. */
static size_t mark(size_t grant)
{
    const struct assay_id id = history_item(history, verdict)->id;
    const struct assay_about about[] = {{ASSAY_REL_ON, id},
                                        {ASSAY_REL_REVIEWS, id}};

    return history_say(history, grant, ASSAY_KIND_CHALLENGE, about, 2,
                       assay_bytes_of("?"));
}

/* How many marks count in a ledger that got the history in a random order. */
static size_t count_marks(void)
{
    struct test_ledger test;
    struct store_view *view = NULL;
    struct store_row row;
    struct store_item item;
    size_t order[32];

    history_shuffle(history, order);
    test_ledger_make(&test);
    test_ledger_fill(&test, history, order, history_count(history));
    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    assert_int_equal(
        store_view_by_id(view, &history_item(history, verdict)->id, &row),
        ASSAY_OK);
    assert_int_equal(store_item_fill(view, &row, false, &item), ASSAY_OK);
    store_view_end(view);
    test_ledger_remove(&test);
    assert_int_equal(item.review.is_open, item.review.mark_count > 0);
    return item.review.mark_count;
}

static void only_editors_of_the_team_can_mark(void **state)
{
    const size_t editor = history_member(history, root, ASSAY_ROLE_EDITOR, 1);

    (void)state;
    (void)history_challenge(history, root, verdict);
    (void)mark(history_found(history));
    (void)mark(history_member(history, root, ASSAY_ROLE_CHECKER, 0));
    assert_int_equal(count_marks(), 0);
    (void)mark(editor);
    (void)mark(root);
    assert_int_equal(count_marks(), 2);
    (void)history_revoke(history, root, editor, NULL, 0);
    assert_int_equal(count_marks(), 1);
}

static size_t supersede(size_t grant, size_t on)
{
    return history_verdict(history, grant, on, ASSAY_RATING_FALSE, &verdict, 1);
}

static void a_review_lasts_while_the_verdict_counts(void **state)
{
    const size_t better =
        supersede(history_member(history, root, ASSAY_ROLE_CHECKER, 1), claim);

    (void)state;
    (void)mark(root);
    (void)supersede(history_found(history), claim);
    (void)supersede(root, history_claim(history, root));
    assert_int_equal(count_marks(), 1);
    (void)history_endorse(history, root, better);
    assert_int_equal(count_marks(), 0);
    (void)history_retract(history, root, better, false);
    assert_int_equal(count_marks(), 1);
    (void)history_retract(history, root, verdict, false);
    assert_int_equal(count_marks(), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_editors_of_the_team_can_mark,
                                        begin_history, end_history),
        cmocka_unit_test_setup_teardown(a_review_lasts_while_the_verdict_counts,
                                        begin_history, end_history),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
