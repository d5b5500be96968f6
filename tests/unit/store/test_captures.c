/* SPDX-License-Identifier: Apache-2.0 */
#include "store/captures/captures.h"
#include "store/watch.h"

#include "folder.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/tree.h"
#include "testing.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static const char text[] = "abc";

/* SHA-256 of "abc" (FIPS 180-4) as a folder and a file. */
static const char text_path[] =
    "captures/ba/"
    "7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

static char dir[TEST_PATH_MAX];
static struct store_ledger *ledger;

static int make_ledger(void **state)
{
    (void)state;
    test_folder_make(dir);
    assert_int_equal(store_ledger_init(dir, NULL), ASSAY_OK);
    assert_int_equal(store_ledger_open(dir, STORE_WRITE, &ledger, NULL),
                     ASSAY_OK);
    return 0;
}

static int remove_ledger(void **state)
{
    (void)state;
    store_ledger_close(ledger);
    test_folder_remove(dir);
    return 0;
}

static int open_bytes(const void *data, size_t len)
{
    char path[TEST_PATH_MAX];

    test_path(path, dir, "input");
    test_file_write(path, data, len, 0600);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    assert_true(fd >= 0);
    return fd;
}

static enum assay_err put(const void *data, size_t len, uint64_t max,
                          struct store_capture_info *info)
{
    int fd = open_bytes(data, len);
    enum assay_err err = store_captures_put(ledger, fd, max, info);

    assert_int_equal(close(fd), 0);
    return err;
}

struct seen {
    size_t sound;
    size_t unsound;
    char last_unsound[TEST_PATH_MAX];
};

static bool count_file(void *context, const char *path, enum assay_err state)
{
    struct seen *seen = context;

    if (state == ASSAY_OK) {
        seen->sound++;
    } else {
        seen->unsound++;
        (void)snprintf(seen->last_unsound, sizeof(seen->last_unsound), "%s",
                       path);
    }
    return true;
}

static struct seen walk(void)
{
    struct seen seen = {0, 0, ""};

    assert_int_equal(store_captures_verify(ledger, count_file, &seen),
                     ASSAY_OK);
    return seen;
}

/* sha256sum on the stored file says its own name. */
static void bytes_are_kept_under_their_hash(void **state)
{
    struct store_capture_info info;
    struct stat status;
    char path[TEST_PATH_MAX];
    char held[8];
    (void)state;

    assert_int_equal(put(text, 3, 100, &info), ASSAY_OK);
    assert_int_equal(info.size, 3);
    assert_false(info.was_held);
    test_path(path, dir, text_path);
    assert_int_equal(test_file_read(path, held, sizeof(held)), 3);
    assert_memory_equal(held, text, 3);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 07777, 0600);
    test_path(path, dir, "captures/ba");
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 07777, 0700);
}

static void the_same_bytes_are_kept_once(void **state)
{
    struct store_capture_info info;
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    assert_true(info.was_held);
    assert_int_equal(walk().sound, 1);
    assert_int_equal(walk().unsound, 0);
}

static void what_was_put_is_got(void **state)
{
    static const size_t lens[] = {0, 1, 65535, 65536, 65537, 200000};
    struct store_capture_info info;
    struct assay_bytes bytes;
    uint8_t *data = malloc(200000);
    (void)state;

    assert_non_null(data);
    for (size_t index = 0; index < 200000; index++) {
        data[index] = (uint8_t)(index * 7 + index / 251);
    }
    for (size_t index = 0; index < sizeof(lens) / sizeof(lens[0]); index++) {
        assert_int_equal(put(data, lens[index], 200000, &info), ASSAY_OK);
        assert_true(store_captures_has(ledger, info.sha256));
        assert_int_equal(store_captures_read(ledger, info.sha256, &bytes),
                         ASSAY_OK);
        assert_int_equal(bytes.len, lens[index]);
        assert_non_null(bytes.data);
        assert_memory_equal(bytes.data, data, bytes.len);
        store_captures_release(bytes);
    }
    free(data);
}

/* What is too long leaves nothing behind, not even a part. */
static void longer_than_allowed_is_refused(void **state)
{
    struct store_capture_info info = {.size = 77};
    (void)state;

    assert_int_equal(put(text, 3, 2, &info), ASSAY_E_LIMIT);
    assert_int_equal(info.size, 77);
    assert_int_equal(walk().sound + walk().unsound, 0);
}

/* Whatever byte of a stored file turns, it is noticed when it is read. */
static void a_changed_byte_is_noticed(void **state)
{
    struct store_capture_info info;
    struct assay_bytes bytes;
    char path[TEST_PATH_MAX];
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    test_path(path, dir, text_path);
    for (size_t index = 0; index < 3; index++) {
        char bad[] = "abc";

        bad[index] ^= 1;
        test_file_write(path, bad, 3, 0600);
        assert_int_equal(store_captures_read(ledger, info.sha256, &bytes),
                         ASSAY_E_CORRUPT);
        assert_int_equal(walk().unsound, 1);
        assert_string_equal(walk().last_unsound, text_path);
    }
    test_file_write(path, text, 2, 0600);
    assert_int_equal(store_captures_read(ledger, info.sha256, &bytes),
                     ASSAY_E_CORRUPT);
}

/* Whether the disk has a sector that it cannot read. */
static bool is_disk_bad;

/* The linker's --wrap dictates the names. */
/* NOLINTBEGIN(bugprone-reserved-identifier) */
/* NOLINTBEGIN(cert-dcl51-cpp,readability-identifier-naming) */
ssize_t __real_read(int fd, void *out, size_t len);
ssize_t __wrap_read(int fd, void *out, size_t len);

ssize_t __wrap_read(int fd, void *out, size_t len)
{
    if (is_disk_bad) {
        errno = EIO;
        return -1;
    }
    return __real_read(fd, out, len);
}
/* NOLINTEND(cert-dcl51-cpp,readability-identifier-naming) */
/* NOLINTEND(bugprone-reserved-identifier) */

static void a_bad_sector_is_damage(void **state)
{
    struct store_capture_info info;
    struct assay_bytes bytes;
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    is_disk_bad = true;
    enum assay_err err = store_captures_read(ledger, info.sha256, &bytes);
    is_disk_bad = false;
    assert_int_equal(err, ASSAY_E_CORRUPT);
}

/* Capturing the same page again mends a file that a disk has spoilt. */
static void putting_again_mends_a_damaged_file(void **state)
{
    struct store_capture_info info;
    char path[TEST_PATH_MAX];
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    test_path(path, dir, text_path);
    test_file_write(path, "xyz", 3, 0600);
    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    assert_false(info.was_held);
    assert_int_equal(walk().sound, 1);
    assert_int_equal(walk().unsound, 0);
}

/* A link in the place of a capture could show any file of the machine. */
static void links_and_pipes_are_not_read(void **state)
{
    struct store_capture_info info;
    struct assay_bytes bytes;
    char path[TEST_PATH_MAX];
    char other[TEST_PATH_MAX];
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    test_path(path, dir, text_path);
    test_path(other, dir, "other");
    assert_int_equal(rename(path, other), 0);
    assert_int_equal(symlink(other, path), 0);
    assert_int_equal(store_captures_read(ledger, info.sha256, &bytes),
                     ASSAY_E_UNSAFE);
    assert_false(store_captures_has(ledger, info.sha256));
    assert_int_equal(walk().unsound, 1);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(mkfifo(path, 0600), 0);
    assert_int_equal(store_captures_read(ledger, info.sha256, &bytes),
                     ASSAY_E_UNSAFE);
    assert_int_equal(walk().unsound, 1);
}

static void a_linked_folder_is_not_followed(void **state)
{
    struct store_capture_info info;
    char path[TEST_PATH_MAX];
    char other[TEST_PATH_MAX];
    (void)state;

    test_path(path, dir, "captures");
    test_path(other, dir, "elsewhere");
    assert_int_equal(mkdir(other, 0700), 0);
    assert_int_equal(symlink(other, path), 0);
    assert_int_equal(put(text, 3, 3, &info), ASSAY_E_UNSAFE);
}

static void dropped_bytes_are_gone(void **state)
{
    struct store_capture_info info;
    struct assay_bytes bytes;
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    assert_int_equal(store_captures_drop(ledger, info.sha256), ASSAY_OK);
    assert_false(store_captures_has(ledger, info.sha256));
    assert_int_equal(store_captures_read(ledger, info.sha256, &bytes),
                     ASSAY_E_NOT_FOUND);
    assert_int_equal(store_captures_drop(ledger, info.sha256),
                     ASSAY_E_NOT_FOUND);
}

static bool stop_at_once(void *context, const char *path, enum assay_err state)
{
    size_t *count = context;

    (void)path;
    (void)state;
    (*count)++;
    return false;
}

/* Entries of captures/ that are there, but for the two dots. */
static size_t count_entries(void)
{
    char path[TEST_PATH_MAX];
    size_t count = 0;

    test_path(path, dir, "captures");
    DIR *list = opendir(path);
    assert_non_null(list);
    /* NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker): asserted. */
    while (readdir(list) != NULL) {
        count++;
    }
    assert_int_equal(closedir(list), 0);
    return count - 2;
}

/* What a crash left of a capture is no damage, and goes when the next one is
 * stored; what somebody writes stays, whichever process that seems to be. */
static void what_a_crash_left_is_swept_away(void **state)
{
    /* The number of the process that always is: what a container's only process
     * leaves has the number of the next one. */
    static const char left[] = ".partial-010000000123456789abcdef";
    /* And of one that cannot be, as in a container that cannot see it. */
    static const char unseen[] = ".partial-ffffffff0123456789abcdef";
    struct store_capture_info info;
    struct system_aside aside = {.fd = -1};
    char path[TEST_PATH_MAX];
    int folder = -1;
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    test_path(path, dir, "captures");
    folder = open(path, O_RDONLY | O_DIRECTORY);
    assert_true(folder >= 0);
    assert_int_equal(system_aside_begin(folder, &aside), ASSAY_OK);
    assert_int_equal(renameat(folder, aside.name, folder, left), 0);
    assert_int_equal(close(aside.fd), 0); /* As a crash does. */
    assert_int_equal(system_aside_begin(folder, &aside), ASSAY_OK);
    assert_int_equal(renameat(folder, aside.name, folder, unseen), 0);
    memcpy(aside.name, unseen, sizeof(unseen));
    assert_int_equal(walk().unsound, 0);
    assert_int_equal(walk().sound, 1);

    assert_int_equal(put(text, 2, 2, &info), ASSAY_OK);
    assert_int_equal(count_entries(), 3);
    assert_int_equal(faccessat(folder, unseen, F_OK, 0), 0);
    system_aside_drop(&aside);
    assert_int_equal(count_entries(), 2);
    assert_int_equal(close(folder), 0);
}

/* What somebody put there is named. */
static void the_walk_names_what_does_not_belong(void **state)
{
    struct store_capture_info info;
    char path[TEST_PATH_MAX];
    size_t count = 0;
    (void)state;

    assert_int_equal(put(text, 3, 3, &info), ASSAY_OK);
    test_path(path, dir, "captures/mine");
    test_file_write(path, text, 3, 0600);
    assert_int_equal(walk().unsound, 1);
    assert_string_equal(walk().last_unsound, "captures/mine");
    test_path(path, dir, "captures/ba/README");
    test_file_write(path, text, 3, 0600);
    assert_int_equal(walk().unsound, 2);
    assert_int_equal(walk().sound, 1);
    assert_int_equal(store_captures_verify(ledger, stop_at_once, &count),
                     ASSAY_OK);
    assert_int_equal(count, 1);
}

static bool erase_all(void *count, const char *visited, enum assay_err state)
{
    char path[TEST_PATH_MAX];
    (void)visited;
    (void)state;

    ++*(size_t *)count;
    test_path(path, dir, "captures/ba");
    assert_true(system_tree_discard(path));
    test_path(path, dir, "captures/bb");
    assert_true(system_tree_discard(path));
    return true;
}

static void the_walk_passes_over_what_is_erased_meanwhile(void **state)
{
    char path[TEST_PATH_MAX];
    char name[TEST_PATH_MAX];
    size_t count = 0;
    (void)state;

    test_path(path, dir, "captures");
    assert_true(mkdir(path, 0700) == 0 || errno == EEXIST);
    for (int letter = 'a'; letter <= 'b'; letter++) {
        (void)snprintf(name, sizeof(name), "captures/b%c", letter);
        test_path(path, dir, name);
        assert_int_equal(mkdir(path, 0700), 0);
        for (int i = 0; i < 2; i++) {
            (void)snprintf(name, sizeof(name), "captures/b%c/%062d", letter, i);
            test_path(path, dir, name);
            test_file_write(path, text, 3, 0600);
        }
    }
    assert_int_equal(store_captures_verify(ledger, erase_all, &count),
                     ASSAY_OK);
    assert_int_equal(count, 1);
}

/* Reading that fails is told from an end, and keeps nothing. */
static void an_unreadable_input_leaves_nothing(void **state)
{
    struct store_capture_info info;
    int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    (void)state;

    assert_true(fd >= 0);
    assert_int_equal(store_captures_put(ledger, fd, 10, &info), ASSAY_E_IO);
    assert_int_equal(close(fd), 0);
    assert_int_equal(walk().sound + walk().unsound, 0);
}

static bool never_goes_on(void *context, uint64_t done, uint64_t total)
{
    uint64_t *told = context;

    assert_int_equal(total, 0);
    *told = done;
    return false;
}

/* Stopped in the middle of the bytes: nothing is kept, nothing lies aside. */
static void what_is_stopped_leaves_nothing(void **state)
{
    uint64_t told = 0;
    const struct store_watch stops = {
        .context = &told, .goes_on = never_goes_on, .stop_fd = -1};
    struct store_capture_info info;
    (void)state;

    store_ledger_watch(ledger, &stops);
    assert_int_equal(put(text, 3, 3, &info), ASSAY_E_STOPPED);
    store_ledger_watch(ledger, NULL);
    assert_int_equal(told, 3);
    assert_int_equal(count_entries(), 0);
}

/* A pipe that gives nothing is not waited for once work is to stop. */
static void a_silent_pipe_is_left_when_told(void **state)
{
    struct store_watch stops = {.stop_fd = -1};
    struct store_capture_info info;
    int silent[2];
    int stop[2];
    (void)state;

    assert_int_equal(pipe(silent), 0);
    assert_int_equal(pipe(stop), 0);
    assert_int_equal(write(stop[1], "", 1), 1);
    stops.stop_fd = stop[0];
    store_ledger_watch(ledger, &stops);
    assert_int_equal(store_captures_put(ledger, silent[0], 3, &info),
                     ASSAY_E_STOPPED);
    store_ledger_watch(ledger, NULL);
    assert_int_equal(count_entries(), 0);
    for (size_t i = 0; i < 2; i++) {
        (void)close(silent[i]);
        (void)close(stop[i]);
    }
}

#define PROMISE(name)                                                          \
    cmocka_unit_test_setup_teardown(name, make_ledger, remove_ledger)

int main(void)
{
    const struct CMUnitTest tests[] = {
        PROMISE(bytes_are_kept_under_their_hash),
        PROMISE(the_same_bytes_are_kept_once),
        PROMISE(what_was_put_is_got),
        PROMISE(longer_than_allowed_is_refused),
        PROMISE(a_changed_byte_is_noticed),
        PROMISE(a_bad_sector_is_damage),
        PROMISE(putting_again_mends_a_damaged_file),
        PROMISE(links_and_pipes_are_not_read),
        PROMISE(a_linked_folder_is_not_followed),
        PROMISE(dropped_bytes_are_gone),
        PROMISE(what_a_crash_left_is_swept_away),
        PROMISE(the_walk_names_what_does_not_belong),
        PROMISE(the_walk_passes_over_what_is_erased_meanwhile),
        PROMISE(an_unreadable_input_leaves_nothing),
        PROMISE(what_is_stopped_leaves_nothing),
        PROMISE(a_silent_pipe_is_left_when_told),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
