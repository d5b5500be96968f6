/* SPDX-License-Identifier: Apache-2.0 */
#include "store/mirror/round.h"

#include "protocol/messages/desk.h"
#include "store/mirror/source.h"
#include "store/mirror/start.h"
#include "test_ledger.h"
#include "testing.h"

struct fixture {
    struct history *history;
    struct test_ledger first;
    struct test_ledger copy;
    struct store_mirror mirror;
    enum store_mirror_outcome outcome;
    uint8_t piece[ASSAY_DESK_DATA_MAX];
};

static int set_up(void **state)
{
    static struct fixture fixture;

    fixture = (struct fixture){.history = history_new(5)};
    (void)history_claim(fixture.history, history_found(fixture.history));
    test_ledger_make(&fixture.first);
    test_ledger_fill(&fixture.first, fixture.history, NULL, 2);
    test_ledger_make(&fixture.copy);
    assert_int_equal(store_mirror_start(fixture.copy.ledger), ASSAY_OK);
    fixture.mirror.ledger = fixture.copy.ledger;
    store_mirror_forget(&fixture.mirror);
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;

    store_mirror_forget(&fixture->mirror);
    history_free(fixture->history);
    test_ledger_remove(&fixture->first);
    test_ledger_remove(&fixture->copy);
    return 0;
}

/* Puts the first node's answer to the next want into piece; its length. */
static size_t ask(struct fixture *fixture)
{
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;
    struct assay_cbor_writer piece;

    assay_cbor_writer_init(&want, space, sizeof(space));
    assay_cbor_writer_init(&piece, fixture->piece, sizeof(fixture->piece));
    assert_int_equal(store_mirror_want(&fixture->mirror, &want), ASSAY_OK);
    assert_int_equal(
        store_mirror_answer(fixture->first.ledger, fixture->mirror.list,
                            (struct assay_bytes){space, want.len}, &piece),
        ASSAY_OK);
    return piece.len;
}

static enum assay_err take(struct fixture *fixture, const uint8_t *piece,
                           size_t len)
{
    return store_mirror_take(&fixture->mirror, (struct assay_bytes){piece, len},
                             TEST_NOW_S, &fixture->outcome);
}

/* Begins again, and goes on until a list is next. */
static void go_to(struct fixture *fixture, enum store_mirror_list list)
{
    store_mirror_forget(&fixture->mirror);
    while (fixture->mirror.list != list) {
        assert_int_equal(take(fixture, fixture->piece, ask(fixture)), ASSAY_OK);
    }
}

/* The lies have left nothing behind, and a true round follows. */
static void expect_recovery(struct fixture *fixture)
{
    assert_int_equal(test_ledger_count(&fixture->copy), 0);
    assert_int_equal(store_mirror_role(fixture->copy.ledger), STORE_MIRROR);
    go_to(fixture, STORE_MIRROR_BODIES);
    assert_int_equal(take(fixture, fixture->piece, ask(fixture)), ASSAY_OK);
    assert_int_equal(fixture->outcome, STORE_MIRROR_IN_STEP);
    assert_int_equal(test_ledger_count(&fixture->copy), 2);
    test_ledger_check(&fixture->copy);
}

/* A state that can't be read must not count as one that doesn't fit. */
static void a_cut_state_is_refused(void **state)
{
    struct fixture *fixture = *state;

    for (size_t len = ask(fixture); len-- > 0;) {
        assert_int_not_equal(take(fixture, fixture->piece, len), ASSAY_OK);
    }
    expect_recovery(fixture);
}

static void a_forged_or_cut_row_is_refused(void **state)
{
    struct fixture *fixture = *state;

    go_to(fixture, STORE_MIRROR_ROWS);
    const size_t len = ask(fixture);

    assert_int_equal(take(fixture, fixture->piece, len - 1), ASSAY_E_TRUNCATED);
    go_to(fixture, STORE_MIRROR_ROWS);
    fixture->piece[ask(fixture) - 1] ^= 1;
    assert_int_equal(take(fixture, fixture->piece, len), ASSAY_E_BODY);
    expect_recovery(fixture);
}

static void an_entry_that_is_no_choice_is_refused(void **state)
{
    static const uint8_t role[] = {STORE_LOCAL_MIRROR, 0x41, 0, 0x41,
                                   STORE_MIRROR_STALE};
    static const uint8_t code[] = {STORE_LOCAL_ACCESS, 0x41, 2, 0x40};
    struct fixture *fixture = *state;

    go_to(fixture, STORE_MIRROR_CHOICES);
    assert_int_equal(take(fixture, role, sizeof(role)), ASSAY_E_MALFORMED);
    go_to(fixture, STORE_MIRROR_CHOICES);
    assert_int_equal(take(fixture, code, sizeof(code)), ASSAY_E_MALFORMED);
    expect_recovery(fixture);
}

static void another_ledger_with_the_same_last_row_is_noticed(void **state)
{
    struct fixture *fixture = *state;

    expect_recovery(fixture);
    test_ledger_remove(&fixture->first);
    test_ledger_make(&fixture->first);
    for (size_t i = 0; i < 2; i++) {
        struct store_batch *batch =
            test_ledger_begin(&fixture->first, TEST_NOW_S - 1 + i);

        assert_int_equal(test_ledger_put_item(batch, fixture->history, i),
                         ASSAY_OK);
        test_ledger_commit(batch);
    }
    go_to(fixture, STORE_MIRROR_STATE);
    assert_int_equal(take(fixture, fixture->piece, ask(fixture)), ASSAY_OK);
    assert_int_equal(fixture->outcome, STORE_MIRROR_DIVERGED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            another_ledger_with_the_same_last_row_is_noticed, set_up,
            tear_down),
        cmocka_unit_test_setup_teardown(a_cut_state_is_refused, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_forged_or_cut_row_is_refused, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(an_entry_that_is_no_choice_is_refused,
                                        set_up, tear_down),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
