/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A database file that was cut is refused before LMDB touches what it lacks,
 * which would kill this program. One that LMDB itself left short is sound.
 */
#include "store/ledger.h"

#include "raw_table.h"
#include "test_ledger.h"
#include "testing.h"

#include <sys/stat.h>
#include <unistd.h>

#define RECORDS 60

/* Entries that fill some hundred pages, and lists of free pages that LMDB
 * keeps on pages of their own. */
#define ENTRIES 60000

static struct test_ledger test;
static char data[TEST_PATH_MAX];

static int make_ledger(void **state)
{
    struct history *history = history_new(3);
    const size_t root = history_found(history);
    (void)state;

    for (size_t index = 1; index < RECORDS; index++) {
        (void)history_claim(history, root);
    }
    test_ledger_make(&test);
    test_ledger_fill(&test, history, NULL, RECORDS);
    history_free(history);
    test_path(data, test.dir, "db/data.mdb");
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    test_ledger_remove(&test);
    return 0;
}

static size_t file_size(void)
{
    struct stat status;

    assert_int_equal(stat(data, &status), 0);
    return (size_t)status.st_size;
}

static void change(MDB_txn *txn, uint64_t number, bool adds)
{
    MDB_dbi table = test.ledger->tables[STORE_LOCAL];
    uint8_t bytes[sizeof(number)] = {0};
    MDB_val key = store_val(bytes, sizeof(bytes));

    store_put_u64(bytes, number);
    assert_int_equal(adds ? mdb_put(txn, table, &key, &key, 0)
                          : mdb_del(txn, table, &key, NULL),
                     0);
}

/* Adds entries, or deletes them, the last ones first. */
static void change_all(MDB_txn *txn, uint64_t count, bool adds)
{
    for (uint64_t i = 0; i < count; i++) {
        change(txn, adds ? i : count - 1 - i, adds);
    }
}

static MDB_txn *begin(void)
{
    MDB_txn *txn = NULL;

    assert_int_equal(mdb_txn_begin(test.ledger->env, NULL, 0, &txn), 0);
    return txn;
}

/* Once there are free pages, adds entries and deletes them in the same
 * transaction: LMDB counts their pages, but never writes them. Returns how many
 * bytes it counts. */
static size_t leave_short(void)
{
    MDB_envinfo info;
    MDB_stat stat;

    for (size_t i = 0; i < 6; i++) {
        MDB_txn *txn = begin();

        change_all(txn, ENTRIES / 8, i % 2 == 0);
        assert_int_equal(mdb_txn_commit(txn), 0);
    }
    MDB_txn *txn = begin();
    change_all(txn, ENTRIES, true);
    change_all(txn, ENTRIES, false);
    assert_int_equal(mdb_txn_commit(txn), 0);
    assert_int_equal(mdb_env_info(test.ledger->env, &info), 0);
    assert_int_equal(mdb_env_stat(test.ledger->env, &stat), 0);
    return (info.me_last_pgno + 1) * stat.ms_psize;
}

static void a_file_that_lmdb_left_short_is_sound(void **state)
{
    const size_t counted = leave_short();
    (void)state;

    assert_true(counted > file_size());
    test_ledger_reopen(&test, STORE_READ);
    assert_int_equal(test_ledger_count(&test), RECORDS);
    test_ledger_check(&test);
}

/* Cuts the file page by page. What still opens lacks only free pages. */
static void expect_no_cut_to_kill(void)
{
    size_t refused = 0;
    size_t size = file_size();

    store_ledger_close(test.ledger);
    test.ledger = NULL;
    while (size > 0) {
        struct assay_fault fault = {0, NULL};
        enum assay_err err;

        size = (size - 1) / 4096 * 4096;
        assert_int_equal(truncate(data, (off_t)size), 0);
        err = store_ledger_open(test.dir, STORE_WRITE, &test.ledger, &fault);
        if (err == ASSAY_OK) {
            assert_int_equal(test_ledger_count(&test), RECORDS);
            test_ledger_check(&test);
            store_ledger_close(test.ledger);
            test.ledger = NULL;
        } else {
            assert_int_equal(err, ASSAY_E_CORRUPT);
            assert_non_null(fault.rule);
            refused++;
        }
    }
    assert_true(refused > 10);
}

static void a_cut_file_is_refused(void **state)
{
    (void)state;
    expect_no_cut_to_kill();
}

static void a_cut_file_that_was_short_before_is_refused(void **state)
{
    (void)state;
    (void)leave_short();
    expect_no_cut_to_kill();
}

#define PROMISE(name)                                                          \
    cmocka_unit_test_setup_teardown(name, make_ledger, remove_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PROMISE(a_file_that_lmdb_left_short_is_sound),
        PROMISE(a_cut_file_is_refused),
        PROMISE(a_cut_file_that_was_short_before_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
