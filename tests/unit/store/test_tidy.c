/* SPDX-License-Identifier: Apache-2.0 */
/* What is left of an erased body in the ledger's folder, and for how long. */
#include "store/erasure/tidy.h"
#include "store/erasure/wipe.h"
#include "store/keys/keyring.h"
#include "store/page_form.h"
#include "store/write/author.h"
#include "store/write/batch_internal.h"
#include "store/write/erase_list.h"

#include "child.h"
#include "protocol/check.h"
#include "protocol/kinds/team.h"
#include "store/internal.h"
#include "system/lock.h"
#include "test_ledger.h"
#include "testing.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/time.h>
#include <unistd.h>

/* Bodies that must go are made of this byte; so many in a row are a trace. */
#define SECRET 0xA7
#define TRACE_LEN 8
#define BODY_MAX 12000
#define ROUNDS 8
#define ROUND_RECORDS 60

static struct test_ledger test;
static struct history *history;
static size_t root;

static void put(size_t index)
{
    struct store_batch *batch = test_ledger_begin(&test, TEST_NOW_S);
    enum assay_err err = test_ledger_put_item(batch, history, index);

    assert_true(err == ASSAY_OK || err == ASSAY_E_EXISTS);
    test_ledger_commit(batch);
}

static int make_ledger(void **state)
{
    (void)state;
    history = history_new(31);
    root = history_found(history);
    test_ledger_make(&test);
    put(root);
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    test_ledger_remove(&test);
    history_free(history);
    return 0;
}

static const struct assay_id *id_of(size_t index)
{
    return &history_item(history, index)->id;
}

/* A record whose body lies in a page with others, or on pages of its own. */
static size_t say(uint8_t byte)
{
    uint8_t body[BODY_MAX];
    const size_t max = history_once_in(history, 2) ? 500 : BODY_MAX;
    const size_t len = TRACE_LEN + history_below(history, max - TRACE_LEN);

    memset(body, byte, len);
    return history_say(history, root, ASSAY_KIND_CLAIM, NULL, 0,
                       (struct assay_bytes){body, len});
}

static void erase(size_t index)
{
    struct store_batch *batch = test_ledger_begin(&test, TEST_NOW_S);

    assert_int_equal(
        store_batch_erase(batch, id_of(index), NULL, assay_bytes_of("Order")),
        ASSAY_OK);
    test_ledger_commit(batch);
}

static size_t put_and_erase(void)
{
    const size_t index = say(SECRET);

    put(index);
    erase(index);
    return index;
}

static int database(void)
{
    int fd = -1;

    assert_int_equal(mdb_env_get_fd(test.ledger->env, &fd), 0);
    return fd;
}

static bool has_trace(void)
{
    const size_t size = (size_t)lseek(database(), 0, SEEK_END);
    uint8_t *bytes = malloc(size);
    size_t run = 0;

    assert_int_equal(store_page_read(database(), bytes, size, 0), ASSAY_OK);
    for (size_t i = 0; i < size && run < TRACE_LEN; i++) {
        run = bytes[i] == SECRET ? run + 1 : 0;
    }
    free(bytes);
    return run == TRACE_LEN;
}

static bool has_body(size_t index)
{
    struct store_view *view = NULL;
    struct store_row row;

    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    assert_int_equal(store_view_by_id(view, id_of(index), &row), ASSAY_OK);
    store_view_end(view);
    return row.record.body.data != NULL;
}

static void tidy(uint64_t now_s)
{
    assert_int_equal(store_tidy(test.ledger, STORE_TIDY_DUE, now_s), ASSAY_OK);
    assert_false(store_tidy_is_due(test.ledger, STORE_TIDY_DUE, now_s));
}

/* Puts records in one batch, and erases every other one if they are secret. */
static void play_round(uint8_t byte)
{
    size_t indexes[ROUND_RECORDS];

    for (size_t i = 0; i < ROUND_RECORDS; i++) {
        indexes[i] = say(i % 2 == 0 ? byte : 'k');
    }
    test_ledger_fill(&test, history, indexes, ROUND_RECORDS);
    for (size_t i = 0; i < ROUND_RECORDS && byte == SECRET; i += 2) {
        erase(indexes[i]);
    }
}

static void a_wipe_leaves_no_trace_and_all_else(void **state)
{
    (void)state;
    for (int round = 0; round < ROUNDS; round++) {
        play_round(SECRET);
        assert_true(has_trace());
        tidy(TEST_NOW_S);
        assert_false(has_trace());
        play_round('k');
        assert_false(has_trace());
    }
    test_ledger_check(&test);
}

/* Wipes in two passes, with a round of erasures between them. */
static void wipe_beside_a_writer(void)
{
    struct store_wiping *wiping = NULL;
    struct store_view *view = NULL;

    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    assert_int_equal(store_wipe_new(database(), &wiping), ASSAY_OK);
    play_round('k');
    assert_int_equal(store_wipe_first_pass(wiping, database()), ASSAY_OK);
    play_round(SECRET);
    store_view_end(view);
    assert_int_equal(store_wipe_last_pass(wiping), ASSAY_OK);
    store_wipe_free(wiping);
}

/* A counter of the bytes that this process has read or written. */
static size_t io_count(const char *name)
{
    char text[512] = "";
    const int fd = open("/proc/self/io", O_RDONLY | O_CLOEXEC);

    if (fd < 0) {
        skip();
        return 0;
    }
    assert_true(read(fd, text, sizeof(text) - 1) > 0);
    (void)close(fd);
    return strtoul(strstr(text, name) + strlen(name), NULL, 10);
}

static void two_passes_leave_nothing_for_a_whole_wipe(void **state)
{
    (void)state;
    play_round(SECRET);
    for (int round = 0; round < 3; round++) {
        wipe_beside_a_writer();
        assert_false(has_trace());
        const size_t written = io_count("wchar:");
        assert_int_equal(store_wipe(database()), ASSAY_OK);
        assert_int_equal(io_count("wchar:"), written);
    }
    test_ledger_check(&test);
}

static size_t read_by_last_pass(void)
{
    struct store_wiping *wiping = NULL;

    assert_int_equal(store_wipe_new(database(), &wiping), ASSAY_OK);
    assert_int_equal(store_wipe_first_pass(wiping, database()), ASSAY_OK);
    const size_t before = io_count("rchar:");
    assert_int_equal(store_wipe_last_pass(wiping), ASSAY_OK);
    store_wipe_free(wiping);
    return io_count("rchar:") - before;
}

static void the_last_pass_reads_little(void **state)
{
    (void)state;
    for (int round = 0; round < 2 * ROUNDS; round++) {
        play_round('k');
    }
    const size_t before = io_count("rchar:");
    assert_int_equal(store_wipe(database()), ASSAY_OK);
    const size_t whole = io_count("rchar:") - before;
    assert_in_range(read_by_last_pass(), 1, whole / 4);
}

static void a_further_erasure_voids_the_first_pass(void **state)
{
    struct store_batch *batch = NULL;
    struct store_view *view = NULL;

    (void)state;
    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    put(say('k'));
    assert_int_equal(store_batch_try_wiping(view, TEST_NOW_S, &batch),
                     ASSAY_OK);
    store_batch_abort(batch);
    (void)put_and_erase();
    assert_int_equal(store_batch_try_wiping(view, TEST_NOW_S, &batch),
                     ASSAY_E_BUSY);
    store_view_end(view);
}

/* Syncs of LMDB's descriptor and of others, while a first pass has its view. */
static bool counts_syncs;
static size_t shared_syncs;
static size_t own_syncs;

static int find_reader(const char *line, void *context)
{
    const char *last = strrchr(line, ' ');

    *(bool *)context |= last != NULL && last[1] >= '0' && last[1] <= '9';
    return 0;
}

int fdatasync(int fildes)
{
    bool has_reader = false;

    if (counts_syncs) {
        (void)mdb_reader_list(test.ledger->env, find_reader, &has_reader);
        shared_syncs += has_reader && fildes == database();
        own_syncs += has_reader && fildes != database();
    }
    return fsync(fildes);
}

static void the_first_pass_takes_no_error_from_a_commit(void **state)
{
    (void)state;
    (void)put_and_erase();
    counts_syncs = true;
    tidy(TEST_NOW_S);
    counts_syncs = false;
    assert_int_equal(shared_syncs, 0);
    assert_true(own_syncs > 0);
}

static void on_alarm(int number)
{
    (void)number;
}

static void a_signal_ends_the_wait_for_another_wipe(void **state)
{
    const struct sigaction action = {.sa_handler = on_alarm};
    const struct itimerval often = {{0, 20000}, {0, 20000}};
    const struct itimerval never = {{0, 0}, {0, 0}};
    const int lock = system_lock_open(test.ledger->dir_fd, STORE_PATH_DATA);

    (void)state;
    (void)put_and_erase();
    assert_int_equal(system_lock_try(lock, SYSTEM_LOCK_EXCLUSIVE), ASSAY_OK);
    assert_int_equal(sigaction(SIGALRM, &action, NULL), 0);
    assert_int_equal(setitimer(ITIMER_REAL, &often, NULL), 0);
    const enum assay_err err =
        store_tidy(test.ledger, STORE_TIDY_DUE, TEST_NOW_S);

    assert_int_equal(setitimer(ITIMER_REAL, &never, NULL), 0);
    assert_int_equal(err, ASSAY_E_STOPPED);
    (void)close(lock);
    tidy(TEST_NOW_S);
    assert_false(has_trace());
}

/* Begins a second process; both have the ledger open. True in the child. */
static bool begin_other(struct child *child)
{
    store_ledger_close(test.ledger);
    const bool is_child = child_begin(child);
    ASSAY_CHECK(store_ledger_open(test.dir, STORE_WRITE, &test.ledger, NULL) ==
                ASSAY_OK);
    return is_child;
}

static void a_writer_does_not_undo_the_wipe_of_another(void **state)
{
    struct child child;

    (void)state;
    if (begin_other(&child)) {
        child_hear(&child);
        ASSAY_CHECK(store_tidy(test.ledger, STORE_TIDY_DUE, TEST_NOW_S) ==
                    ASSAY_OK);
        child_end();
    }
    play_round(SECRET);
    child_say(&child);
    child_expect_end(&child);
    play_round('k');
    assert_false(has_trace());
}

static void a_reader_keeps_its_pages(void **state)
{
    struct store_view *view = NULL;
    struct child child;

    (void)state;
    if (begin_other(&child)) {
        ASSAY_CHECK(store_view_begin(test.ledger, STORE_NOW, &view) ==
                    ASSAY_OK);
        child_say(&child);
        child_hear(&child);
        child_end();
    }
    child_hear(&child);
    (void)put_and_erase();
    assert_int_equal(store_tidy(test.ledger, STORE_TIDY_DUE, TEST_NOW_S),
                     ASSAY_E_BUSY);
    assert_true(has_trace());
    child_say(&child);
    child_expect_end(&child);
    tidy(TEST_NOW_S);
    assert_false(has_trace());
}

static void flip(size_t bit)
{
    uint8_t byte = 0;

    assert_int_equal(pread(database(), &byte, 1, (off_t)(bit / 8)), 1);
    byte ^= (uint8_t)(1U << bit % 8);
    assert_int_equal(pwrite(database(), &byte, 1, (off_t)(bit / 8)), 1);
}

/* Each bit of the two numbers that say which part of a page is unused. */
static void a_damaged_file_is_not_wiped(void **state)
{
    struct store_page_header header;

    (void)state;
    (void)put_and_erase();
    assert_int_equal(store_page_header_read(database(), &header), ASSAY_OK);
    const size_t at = header.main.root * header.free_pages.page_size +
                      offsetof(struct store_page_head, lower);
    for (size_t bit = 8 * at; bit < 8 * at + 32; bit++) {
        flip(bit);
        assert_int_equal(store_wipe(database()), ASSAY_E_CORRUPT);
        flip(bit);
    }
    assert_true(has_trace());
}

static struct store_erasures own_list(void)
{
    struct store_erasures list = {NULL, 0, 0};
    struct store_view *view = NULL;

    assert_int_equal(store_view_begin(test.ledger, STORE_NOW, &view), ASSAY_OK);
    assert_int_equal(store_erasures_of_view(&list, view), ASSAY_OK);
    store_view_end(view);
    return list;
}

static void take(struct store_erasures *list)
{
    assert_int_equal(store_tidy_take(test.ledger, list, TEST_NOW_S), ASSAY_OK);
    store_erasures_clear(list);
}

static void lift(size_t index)
{
    struct store_batch *batch = test_ledger_begin(&test, TEST_NOW_S);

    assert_int_equal(
        store_erase_list_lift(batch, id_of(index), ASSAY_BYTES_NONE), ASSAY_OK);
    test_ledger_commit(batch);
}

/* All in one second. */
static void an_older_list_does_not_override_an_order(void **state)
{
    const size_t index = put_and_erase();
    struct store_erasures erased = own_list();

    (void)state;
    lift(index);
    struct store_erasures lifted = own_list();
    take(&erased);
    put(index);
    assert_true(has_body(index));
    erase(index);
    take(&lifted);
    put(index);
    assert_false(has_body(index));
    test_ledger_check(&test);
}

static void the_operator_cannot_lift_a_retraction(void **state)
{
    const size_t index = put_and_erase();

    (void)state;
    put(history_retract(history, root, index, true));
    lift(index);
    put(index);
    assert_false(has_body(index));
}

/* Makes the history's team the ledger's own: a key there signs for it. */
static void join_team(void)
{
    static const uint8_t salt[ASSAY_SALT_SIZE];
    const struct assay_note note = {assay_bytes_of("Ann")};
    struct assay_grant grant = {.role = ASSAY_ROLE_EDITOR};
    struct store_draft draft = {
        .kind = ASSAY_KIND_MEMBER, .grant_id = *id_of(root), .grant = &grant};
    struct store_secret *secret = NULL;
    struct assay_cbor_writer writer;
    struct store_key_info info;
    struct assay_id id;
    uint8_t body[64];

    assert_int_equal(
        store_keyring_new(test.ledger, "ann", ASSAY_BYTES_NONE, 0, &info),
        ASSAY_OK);
    assert_int_equal(
        store_keyring_unlock(test.ledger, "ann", ASSAY_BYTES_NONE, &secret),
        ASSAY_OK);
    grant.key = info.key;
    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_note_write(&note, salt, &writer);
    draft.body = (struct assay_bytes){body, writer.len};
    struct store_batch *batch = test_ledger_begin(&test, TEST_NOW_S);
    assert_int_equal(store_author_write(batch, &draft,
                                        history_secret(history, root), &id,
                                        NULL),
                     ASSAY_OK);
    draft = (struct store_draft){
        .kind = ASSAY_KIND_CLAIM, .grant_id = id, .body = draft.body};
    assert_int_equal(
        store_author_write(batch, &draft, secret->bytes, &id, NULL), ASSAY_OK);
    test_ledger_commit(batch);
    store_secret_free(secret);
}

/* Whether a body comes back if the thief's key is revoked after a while. */
static bool outlives_a_theft(uint64_t after_s)
{
    const size_t thief = history_member(history, root, ASSAY_ROLE_EDITOR, 0);
    const size_t index = say(SECRET);

    put(thief);
    put(index);
    put(history_retract(history, thief, index, true));
    struct store_erasures stale = own_list();
    tidy(TEST_NOW_S);
    tidy(TEST_NOW_S + after_s);
    assert_false(has_body(index));
    put(history_revoke(history, root, thief, NULL, 0));
    take(&stale);
    test_ledger_check(&test);
    return has_body(index);
}

static void only_the_team_keeps_a_body_aside_for_seven_days(void **state)
{
    const uint64_t week_s = 604800;

    (void)state;
    assert_false(outlives_a_theft(0));
    join_team();
    assert_true(outlives_a_theft(week_s - 1));
    assert_false(outlives_a_theft(week_s));
}

#define TEST(name)                                                             \
    cmocka_unit_test_setup_teardown(name, make_ledger, remove_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_wipe_leaves_no_trace_and_all_else),
        TEST(two_passes_leave_nothing_for_a_whole_wipe),
        TEST(the_last_pass_reads_little),
        TEST(a_further_erasure_voids_the_first_pass),
        TEST(the_first_pass_takes_no_error_from_a_commit),
        TEST(a_signal_ends_the_wait_for_another_wipe),
        TEST(a_writer_does_not_undo_the_wipe_of_another),
        TEST(a_reader_keeps_its_pages),
        TEST(a_damaged_file_is_not_wiped),
        TEST(an_older_list_does_not_override_an_order),
        TEST(the_operator_cannot_lift_a_retraction),
        TEST(only_the_team_keeps_a_body_aside_for_seven_days),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
