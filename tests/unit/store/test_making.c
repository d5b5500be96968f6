/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A ledger that is made where an earlier try was cut short, where another
 * process makes one, and where there is one already.
 */
#include "store/integrity/integrity.h"

#include "child.h"
#include "test_ledger.h"
#include "testing.h"

#include "protocol/check.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define ROUNDS 20

static struct test_ledger test;

static int make_ledger(void **state)
{
    struct history *history = history_new(3);
    (void)state;

    (void)history_found(history);
    test_ledger_make(&test);
    test_ledger_fill(&test, history, NULL, 1);
    history_free(history);
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    test_ledger_remove(&test);
    return 0;
}

static void in_ledger(char path[TEST_PATH_MAX], const char *name)
{
    test_path(path, test.dir, name);
}

static void make_folder(const char *name)
{
    char path[TEST_PATH_MAX];

    in_ledger(path, name);
    assert_int_equal(mkdir(path, 0700), 0);
}

static void make_file(const char *name, size_t len)
{
    static const char zeros[65536];
    char path[TEST_PATH_MAX];

    in_ledger(path, name);
    test_file_write(path, zeros, len, 0600);
}

/* Takes the ledger's database away, into the folder beside it. */
static void take_database(void)
{
    char from[TEST_PATH_MAX];
    char to[TEST_PATH_MAX];

    store_ledger_close(test.ledger);
    test.ledger = NULL;
    in_ledger(from, "db");
    test_path(to, test.folder, "db");
    assert_int_equal(rename(from, to), 0);
}

static void expect_new_ledger(uint64_t count)
{
    char path[TEST_PATH_MAX];

    test_ledger_reopen(&test, STORE_WRITE);
    assert_int_equal(test_ledger_count(&test), count);
    in_ledger(path, ".partial-ledger");
    assert_int_not_equal(access(path, F_OK), 0);
}

/* What a kill leaves at any moment of an init or a restore. */
static void a_try_that_was_killed_is_cleared_away(void **state)
{
    char backup[TEST_PATH_MAX];
    (void)state;

    test_path(backup, test.folder, "backup");
    assert_int_equal(store_backup(test.ledger, backup), ASSAY_OK);
    take_database();
    make_folder(".partial-ledger");
    make_folder(".partial-ledger/db");
    make_file(".partial-ledger/db/data.mdb", 65536);
    make_file(".partial-ledger/db/lock.mdb", 100);
    assert_int_equal(test_restore(backup, test.dir, NULL), ASSAY_OK);
    expect_new_ledger(1);
}

/* Earlier versions made the database in its place. */
static void a_database_without_a_table_is_no_ledger(void **state)
{
    static const size_t lens[] = {0, 8192};
    (void)state;

    take_database();
    make_folder("db");
    assert_int_equal(store_ledger_init(test.dir, NULL), ASSAY_OK);
    expect_new_ledger(0);
    store_ledger_close(test.ledger);
    test.ledger = NULL;
    for (size_t i = 0; i < sizeof(lens) / sizeof(lens[0]); i++) {
        make_file("db/data.mdb", lens[i]);
        assert_int_equal(store_ledger_init(test.dir, NULL), ASSAY_OK);
        expect_new_ledger(0);
        store_ledger_close(test.ledger);
        test.ledger = NULL;
    }
    assert_int_equal(store_ledger_init(test.dir, NULL), ASSAY_E_EXISTS);
}

/* Keys and saved pages of a ledger whose database is lost. */
static void what_a_ledger_keeps_beside_its_database_stays(void **state)
{
    char path[TEST_PATH_MAX];
    char held[4] = "";
    (void)state;

    take_database();
    make_folder("keys");
    make_folder("captures");
    in_ledger(path, "node.key");
    test_file_write(path, "key", 3, 0600);
    assert_int_equal(store_ledger_init(test.dir, NULL), ASSAY_OK);
    assert_int_equal(test_file_read(path, held, sizeof(held)), 3);
    expect_new_ledger(0);
}

static void a_failure_leaves_the_folder_as_it_was(void **state)
{
    char garbage[TEST_PATH_MAX];
    char dir[TEST_PATH_MAX];
    (void)state;

    test_path(garbage, test.folder, "garbage");
    test_file_write(garbage, "none", 4, 0600);
    test_path(dir, test.folder, "dir");
    assert_int_not_equal(test_restore(garbage, dir, NULL), ASSAY_OK);
    assert_int_not_equal(access(dir, F_OK), 0);
    assert_int_equal(mkdir(dir, 0700), 0);
    assert_int_not_equal(test_restore(garbage, dir, NULL), ASSAY_OK);
    assert_int_equal(rmdir(dir), 0); /* It is there, and empty. */
}

/* One of them makes it; the other finds it whole. */
static void two_processes_make_one_ledger(void **state)
{
    (void)state;

    store_ledger_close(test.ledger);
    test.ledger = NULL;
    for (size_t round = 0; round < ROUNDS; round++) {
        struct child child;
        char name[32];
        char dir[TEST_PATH_MAX];
        char mark[TEST_PATH_MAX];

        (void)snprintf(name, sizeof(name), "new-%zu", round);
        test_path(dir, test.folder, name);
        (void)snprintf(name, sizeof(name), "mark-%zu", round);
        test_path(mark, test.folder, name);
        if (child_begin(&child)) {
            child_say(&child);
            enum assay_err err = store_ledger_init(dir, NULL);

            ASSAY_CHECK(err == ASSAY_OK || err == ASSAY_E_EXISTS);
            ASSAY_CHECK(err != ASSAY_OK || mkdir(mark, 0700) == 0);
            child_end();
        }
        child_hear(&child);
        enum assay_err err = store_ledger_init(dir, NULL);
        child_expect_end(&child);
        assert_int_equal(err,
                         access(mark, F_OK) == 0 ? ASSAY_E_EXISTS : ASSAY_OK);
    }
}

#define PROMISE(name)                                                          \
    cmocka_unit_test_setup_teardown(name, make_ledger, remove_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PROMISE(a_try_that_was_killed_is_cleared_away),
        PROMISE(a_database_without_a_table_is_no_ledger),
        PROMISE(what_a_ledger_keeps_beside_its_database_stays),
        PROMISE(a_failure_leaves_the_folder_as_it_was),
        PROMISE(two_processes_make_one_ledger),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
