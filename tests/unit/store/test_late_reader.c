/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A reader that is paused inside LMDB while others commit twice gets their data
 * under its older id. It must not take up the view that rests for that id.
 */
#include "test_ledger.h"
#include "testing.h"

#include <lmdb.h>

static bool is_late;

/* The linker's --wrap dictates the names. */
/* NOLINTBEGIN(bugprone-reserved-identifier) */
/* NOLINTBEGIN(cert-dcl51-cpp,readability-identifier-naming) */
size_t __real_mdb_txn_id(MDB_txn *txn);
size_t __wrap_mdb_txn_id(MDB_txn *txn);
void __real_mdb_txn_abort(MDB_txn *txn);
void __wrap_mdb_txn_abort(MDB_txn *txn);

size_t __wrap_mdb_txn_id(MDB_txn *txn)
{
    return __real_mdb_txn_id(txn) - (is_late ? 2 : 0);
}

void __wrap_mdb_txn_abort(MDB_txn *txn)
{
    is_late = false;
    __real_mdb_txn_abort(txn);
}
/* NOLINTEND(cert-dcl51-cpp,readability-identifier-naming) */
/* NOLINTEND(bugprone-reserved-identifier) */

static uint64_t last_lsn_of(struct store_ledger *ledger)
{
    struct store_view *view = NULL;

    assert_int_equal(store_view_begin(ledger, STORE_NOW, &view), ASSAY_OK);
    const uint64_t lsn = store_view_last_lsn(view);

    store_view_end(view);
    return lsn;
}

static void a_late_reader_sees_one_state(void **state)
{
    struct history *history = history_new(3);
    const size_t root = history_found(history);
    struct test_ledger test;
    (void)state;

    test_ledger_make(&test);
    test_ledger_fill(&test, history, NULL, 1);
    assert_int_equal(last_lsn_of(test.ledger), 1);
    for (int commit = 0; commit < 2; commit++) {
        const size_t claim = history_claim(history, root);

        test_ledger_fill(&test, history, &claim, 1);
    }
    is_late = true;
    assert_int_equal(last_lsn_of(test.ledger), 3);
    test_ledger_remove(&test);
    history_free(history);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_late_reader_sees_one_state),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
