/* SPDX-License-Identifier: Apache-2.0 */
/*
 * test_repair.c - flips bits of a ledger's file, one at a time, and repairs it.
 * A repair must keep each record or name the loss, and an import must then
 * bring back all of them.
 *
 *   test_repair [FLIPS [SEED]]
 */
#include "store/integrity/integrity.h"
#include "store/teams/trust.h"
#include "store/transfer/transfer.h"
#include "test_ledger.h"
#include "testing.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FLIPS 50
#define BATCH 25
#define FILE_MAX ((size_t)16 * 1024 * 1024)

static size_t flips = FLIPS;
static uint64_t seed = 1;

static struct test_ledger test;
static struct history *history;
static uint8_t *sound; /* The bytes of the sound database. */
static size_t sound_len;
static char database[TEST_PATH_MAX];
static char export[TEST_PATH_MAX];
static char last_sentence[256];

static void on_problem(void *context, uint64_t lsn, const char *sentence)
{
    (void)context;
    (void)lsn;
    (void)snprintf(last_sentence, sizeof(last_sentence), "%s", sentence);
}

static const struct store_integrity_hooks hooks = {.problem = on_problem};

static void close_ledger(void)
{
    store_ledger_close(test.ledger);
    test.ledger = NULL;
}

static void write_export(void)
{
    struct store_view *view = NULL;
    uint64_t count = 0;
    int fd = open(export, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    assert_true(fd >= 0);
    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    assert_int_equal(store_export_all(view, fd, NULL, &count), ASSAY_OK);
    store_view_end(view);
    assert_int_equal(close(fd), 0);
}

/* Some hundred records in many commits, so that the file has old pages; one
 * team is trusted, and one body was erased. */
static int make_ledger(void **state)
{
    struct history_mix mix = {.count = 400,
                              .team_max = 3,
                              .fork_once_in = 20,
                              .heal_once_in = 15,
                              .end_once_in = 60,
                              .erase_once_in = 40};
    struct store_batch *batch = NULL;
    (void)state;

    history = history_new(seed);
    history_grow(history, &mix);
    test_ledger_make(&test);
    for (size_t i = 0; i < history_count(history); i++) {
        if (i % BATCH == 0) {
            batch = test_ledger_begin(&test, TEST_NOW_S + i);
        }
        assert_int_equal(test_ledger_put_item(batch, history, i), ASSAY_OK);
        if (i % BATCH == BATCH - 1 || i + 1 == history_count(history)) {
            test_ledger_commit(batch);
        }
    }
    batch = test_ledger_begin(&test, TEST_NOW_S + history_count(history));
    assert_int_equal(store_trust_add(batch, &history_item(history, 0)->id),
                     ASSAY_OK);
    assert_int_equal(store_batch_erase(batch, &history_item(history, 1)->id,
                                       NULL, assay_bytes_of("asked to")),
                     ASSAY_OK);
    test_ledger_commit(batch);
    test_path(export, test.folder, "all.assay");
    write_export();
    close_ledger();
    test_path(database, test.dir, "db/data.mdb");
    sound = malloc(FILE_MAX);
    assert_non_null(sound);
    sound_len = test_file_read(database, sound, FILE_MAX);
    assert_true(sound_len > 0 && sound_len < FILE_MAX);
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    free(sound);
    history_free(history);
    test_ledger_remove(&test);
    return 0;
}

/* Puts the file back with one bit changed, and removes what repairs kept. */
static void damage(size_t at, unsigned bit)
{
    char path[TEST_PATH_MAX];

    sound[at] ^= (uint8_t)(1U << bit);
    assert_int_equal(unlink(database), 0);
    test_file_write(database, sound, sound_len, 0600);
    sound[at] ^= (uint8_t)(1U << bit);
    test_path(path, test.dir, "db/damaged-1.mdb");
    (void)unlink(path);
}

static uint64_t import_all(void)
{
    const struct store_import_hooks quiet = {.context = NULL};
    struct store_import_report report;
    int fd = open(export, O_RDONLY | O_CLOEXEC);

    assert_true(fd >= 0);
    assert_int_equal(
        store_import(test.ledger, fd, 1, TEST_NOW_S, &quiet, &report),
        ASSAY_OK);
    assert_int_equal(close(fd), 0);
    assert_int_equal(report.refused, 0);
    assert_int_equal(report.early, 0);
    return report.added + report.bodies;
}

/* Repairs the damaged ledger. Returns whether all was kept. */
static bool repair_and_import(size_t at, unsigned bit)
{
    struct store_repaired repaired;
    uint64_t held = 0;
    uint64_t missed = 0;
    enum assay_err err = store_repair_folder(test.dir, &hooks, &repaired, NULL);

    if (err != ASSAY_OK) {
        /* Only where the file says that it is of a newer format. */
        if (err != ASSAY_E_VERSION) {
            fail_msg("byte %zu, bit %u: %s", at, bit, assay_err_phrase(err));
        }
        return false;
    }
    free(repaired.losses);
    test_ledger_reopen(&test, STORE_WRITE);
    held = test_ledger_count(&test);
    test_ledger_check(&test);
    missed = import_all();
    if (repaired.report.problems == 0 &&
        (held != history_count(history) || missed != 0)) {
        fail_msg("byte %zu, bit %u: %d records are gone without a word", at,
                 bit, (int)(history_count(history) - held));
    }
    if (repaired.report.problems > 0) {
        print_message("byte %zu, bit %u: %d records kept. %s\n", at, bit,
                      (int)held, last_sentence);
    }
    assert_int_equal(test_ledger_count(&test), history_count(history));
    test_ledger_check(&test);
    close_ledger();
    return held == history_count(history) && missed == 0;
}

static void no_flipped_bit_hides_a_record(void **state)
{
    size_t kept = 0;
    (void)state;

    for (size_t i = 0; i < flips; i++) {
        size_t at = history_below(history, sound_len);
        unsigned bit = (unsigned)history_below(history, 8);

        damage(at, bit);
        kept += repair_and_import(at, bit) ? 1 : 0;
    }
    print_message("%zu of %zu repairs kept every record\n", kept, flips);
    assert_true(kept >= flips * 9 / 10);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(no_flipped_bit_hides_a_record,
                                        make_ledger, remove_ledger),
    };

    if (argc > 1) {
        flips = strtoul(argv[1], NULL, 10);
    }
    if (argc > 2) {
        seed = strtoull(argv[2], NULL, 10);
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
