/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that an older ledger needs once. */
#include "store/transfer/upgrade.h"

#include "store/internal.h"
#include "store/write/batch_internal.h"
#include "test_ledger.h"
#include "testing.h"

/* The key of a note is an LSN, which has eight bytes. */
#define DAMAGED_KEY "bad"

static struct test_ledger test;

static int make_ledger(void **state)
{
    (void)state;
    test_ledger_make(&test);
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    test_ledger_remove(&test);
    return 0;
}

static void a_ledger_is_upgraded_once(void **state)
{
    (void)state;
    assert_true(store_upgrade_is_due(test.ledger));
    assert_int_equal(store_upgrade(test.ledger, TEST_NOW_S), ASSAY_OK);
    assert_false(store_upgrade_is_due(test.ledger));
}

static void a_damaged_note_stops_no_write_and_leaves_the_step_due(void **state)
{
    const struct assay_bytes key = assay_bytes_of(DAMAGED_KEY);
    struct store_batch *batch = test_ledger_begin(&test, TEST_NOW_S);

    (void)state;
    assert_int_equal(
        store_local_put(&batch->view, STORE_LOCAL_ERASURE, key, key), ASSAY_OK);
    test_ledger_commit(batch);
    assert_int_equal(store_upgrade(test.ledger, TEST_NOW_S), ASSAY_OK);
    assert_true(store_upgrade_is_due(test.ledger));

    batch = test_ledger_begin(&test, TEST_NOW_S);
    assert_int_equal(store_local_del(&batch->view, STORE_LOCAL_ERASURE, key),
                     ASSAY_OK);
    test_ledger_commit(batch);
    assert_int_equal(store_upgrade(test.ledger, TEST_NOW_S), ASSAY_OK);
    assert_false(store_upgrade_is_due(test.ledger));
}

#define TEST(name)                                                             \
    cmocka_unit_test_setup_teardown(name, make_ledger, remove_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_ledger_is_upgraded_once),
        TEST(a_damaged_note_stops_no_write_and_leaves_the_step_due),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
