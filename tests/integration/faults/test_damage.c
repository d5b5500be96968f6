/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_damage.c - what the command line does with a ledger whose tables are
 * not what they should be: damage is found and mended, and what a newer
 * program made is left to that program.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "protocol/check.h"
#include "raw_table.h"
#include "test_ledger.h"
#include "testing.h"

#define OUTPUT_MAX 4096
#define WORDS_MAX 5

static struct test_ledger test;
static char output[OUTPUT_MAX]; /* What the last command said. */

static int make_ledger(void **state)
{
    struct history *history = history_new(7);
    struct history_mix mix = {.count = 40, .team_max = 2};

    (void)state;
    history_grow(history, &mix);
    test_ledger_make(&test);
    test_ledger_fill(&test, history, NULL, history_count(history));
    history_free(history);
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    test_ledger_remove(&test);
    return 0;
}

static void exec_assay(const char *const words[WORDS_MAX], int out)
{
    const char *assay = getenv("ASSAY_BIN");

    ASSAY_CHECK(assay != NULL);
    (void)dup2(out, STDOUT_FILENO);
    (void)dup2(out, STDERR_FILENO);
    (void)execl(assay, assay, "--ledger", test.dir, words[0], words[1],
                words[2], words[3], words[4], (char *)NULL);
    _exit(127);
}

/* Runs assay on the ledger. Returns its exit code; output holds what it said.
 */
static int run(const char *const words[WORDS_MAX])
{
    int ends[2];
    size_t len = 0;
    ssize_t got = 0;
    int status = 0;

    ASSAY_CHECK(pipe(ends) == 0);
    pid_t pid = fork();
    ASSAY_CHECK(pid >= 0);
    if (pid == 0) {
        exec_assay(words, ends[1]);
    }
    (void)close(ends[1]);
    while (len < sizeof(output) - 1 &&
           (got = read(ends[0], output + len, sizeof(output) - 1 - len)) > 0) {
        len += (size_t)got;
    }
    output[len] = '\0';
    (void)close(ends[0]);
    ASSAY_CHECK(waitpid(pid, &status, 0) == pid);
    ASSAY_CHECK(WIFEXITED(status));
    return WEXITSTATUS(status);
}

/* The same while this process has the ledger closed. */
static int assay(const char *const words[WORDS_MAX])
{
    store_ledger_close(test.ledger);
    test.ledger = NULL;
    return run(words);
}

static void assert_says(const char *sentence)
{
    if (strstr(output, sentence) == NULL) {
        fail_msg("\"%s\" is not in: %s", sentence, output);
    }
}

static void assert_asks_for_a_newer_assay(void)
{
    static const char *const lines[][WORDS_MAX] = {
        {"log"},
        {"check"},
        {"check", "--repair"},
        {"stats"},
        {"claim", "add", "--text", "It rains."},
    };

    for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
        assert_int_equal(assay(lines[i]), 4);
        assert_says("newer format");
        assert_says("Install a newer version of assay.");
    }
}

/* To check or repair it would be the wrong advice, and do harm. */
static void a_newer_ledger_asks_for_a_newer_assay(void **state)
{
    (void)state;
    raw_set_format(test.ledger, STORE_FORMAT + 1);
    assert_asks_for_a_newer_assay();
}

static void a_newer_ledger_of_other_tables_asks_for_it_too(void **state)
{
    (void)state;
    raw_set_format(test.ledger, STORE_FORMAT + 1);
    raw_drop(test.ledger, STORE_LISTS);
    assert_asks_for_a_newer_assay();
}

/* What a person sees: a problem, its repair, and that all is well again. */
static void a_damaged_index_is_mended(void **state)
{
    struct assay_id before = raw_digest(test.ledger, STORE_REFS);
    struct assay_id after;
    (void)state;

    assert_int_equal(assay((const char *const[WORDS_MAX]){"check"}), 0);
    test_ledger_reopen(&test, STORE_WRITE);
    struct raw_entry entry = raw_get(test.ledger, STORE_REFS, 3);
    raw_delete(test.ledger, STORE_REFS, &entry);

    assert_int_equal(assay((const char *const[WORDS_MAX]){"check"}), 1);
    assert_says("assay check --repair");
    assert_int_equal(assay((const char *const[WORDS_MAX]){"check", "--repair"}),
                     0);
    assert_int_equal(assay((const char *const[WORDS_MAX]){"check"}), 0);
    test_ledger_reopen(&test, STORE_READ);
    after = raw_digest(test.ledger, STORE_REFS);
    assert_memory_equal(&before, &after, sizeof(before));
}

/* As a copy leaves it that broke off. */
static void a_cut_database_is_refused(void **state)
{
    static const char *const lines[][WORDS_MAX] = {
        {"stats"},
        {"list", "claims"},
        {"check"},
        {"claim", "add", "--text", "It rains."},
    };
    char path[TEST_PATH_MAX];
    struct stat status;
    (void)state;

    test_path(path, test.dir, "db/data.mdb");
    ASSAY_CHECK(stat(path, &status) == 0);
    for (off_t halves = 1; halves >= 0; halves--) {
        ASSAY_CHECK(truncate(path, status.st_size * halves / 2) == 0);
        for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
            assert_int_equal(assay(lines[i]), 4);
            assert_says("restore FILE");
        }
    }
}

static const char *const check[WORDS_MAX] = {"check"};
static const char *const repair[WORDS_MAX] = {"check", "--repair"};

static void a_lost_record_is_named_with_what_to_do(void **state)
{
    struct raw_entry entry = raw_get(test.ledger, STORE_RECORDS, 39);
    (void)state;

    test_ledger_spoil(&test, entry.value + 60, 32);
    assert_int_equal(assay(check), 1);
    assert_int_equal(assay(repair), 1);
    assert_says("record 40: it is lost");
    assert_says("db/damaged-1.mdb");
    assert_says("assay sync NODE@HOST:PORT");
    assert_int_equal(assay(check), 0);
}

/* What another process writes would be lost with the old database. */
static void a_ledger_in_use_is_not_repaired(void **state)
{
    (void)state;
    assert_int_equal(run(repair), 4);
    assert_says("is in use");
    assert_int_equal(assay(repair), 0);
}

/* Opening it would end the program. */
static void a_database_that_was_cut_is_repaired(void **state)
{
    char path[TEST_PATH_MAX];
    struct stat status;
    (void)state;

    store_ledger_close(test.ledger);
    test.ledger = NULL;
    test_path(path, test.dir, "db/data.mdb");
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(truncate(path, status.st_size / 2), 0);
    assert_int_equal(assay(repair), 1);
    assert_int_equal(assay(check), 0);
}

/* There is nothing to save, and an empty ledger would look well. */
static void a_database_without_anything_stays(void **state)
{
    static const uint8_t zeros[1 << 16];
    char path[TEST_PATH_MAX];
    (void)state;

    store_ledger_close(test.ledger);
    test.ledger = NULL;
    test_path(path, test.dir, "db/data.mdb");
    test_file_write(path, zeros, sizeof(zeros), 0600);
    assert_int_equal(assay(repair), 4);
    assert_says("cannot be repaired");
    test_path(path, test.dir, "db/damaged-1.mdb");
    assert_int_equal(access(path, F_OK), -1);
}

/* LMDB locks the byte at a reader's process id. In two PID namespaces, two
 * processes may have the same one; here, all are taken. */
static void a_process_id_that_is_taken_is_explained(void **state)
{
    struct flock all = {.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = 1};
    char path[TEST_PATH_MAX];
    (void)state;

    store_ledger_close(test.ledger);
    test.ledger = NULL;
    test_path(path, test.dir, "db/lock.mdb");
    int fd = open(path, O_RDWR | O_CLOEXEC);
    ASSAY_CHECK(fd >= 0 && fcntl(fd, F_SETLK, &all) == 0);
    assert_int_equal(assay((const char *const[WORDS_MAX]){"log"}), 4);
    assert_says("PID namespace");
    ASSAY_CHECK(close(fd) == 0);
    assert_int_equal(assay((const char *const[WORDS_MAX]){"log"}), 0);
}

#define PROMISE(name)                                                          \
    cmocka_unit_test_setup_teardown(name, make_ledger, remove_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PROMISE(a_newer_ledger_asks_for_a_newer_assay),
        PROMISE(a_newer_ledger_of_other_tables_asks_for_it_too),
        PROMISE(a_damaged_index_is_mended),
        PROMISE(a_cut_database_is_refused),
        PROMISE(a_process_id_that_is_taken_is_explained),
        PROMISE(a_lost_record_is_named_with_what_to_do),
        PROMISE(a_ledger_in_use_is_not_repaired),
        PROMISE(a_database_that_was_cut_is_repaired),
        PROMISE(a_database_without_anything_stays),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
