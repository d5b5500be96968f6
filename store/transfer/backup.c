/* SPDX-License-Identifier: Apache-2.0 */
/* Consistent copies of the database, and ledgers made from them. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../contents.h"
#include "../desk/move.h"
#include "../erasure/tidy.h"
#include "../erasure/wipe.h"
#include "../integrity/integrity.h"
#include "../internal.h"
#include "../new_database.h"
#include "../teams/mirrored.h"
#include "../teams/restored.h"
#include "../workers.h"
#include "../write/batch_end.h"
#include "backup_files.h"
#include "protocol/check.h"
#include "restore.h"
#include "system/aside.h"
#include "system/files.h"
#include "system/tree.h"

#define COPY_CHUNK 65536

/* A copy on its way: LMDB writes it into a pipe, on a thread of its own, and
 * what comes out goes to the file, so that the work can be followed and
 * stopped. */
struct copying {
    struct store_ledger *ledger;
    int pipe_in; /* Closed by the thread, which is how the copy ends. */
    enum assay_err err;
};

/* Copies what is there now. Where another process has made the map larger, a
 * transaction takes that in, and the copy is begun again: nothing of it was
 * written. */
static void *run_copy(void *context)
{
    struct copying *copying = context;
    struct store_ledger *ledger = copying->ledger;
    const int fd = copying->pipe_in;
    MDB_txn *txn = NULL;
    enum assay_err err = ASSAY_OK;
    int code = 0;

    ASSAY_CHECK(pthread_rwlock_rdlock(&ledger->map_lock) == 0);
    code = mdb_env_copyfd2(ledger->env, fd, MDB_CP_COMPACT);
    while (code == MDB_MAP_RESIZED && err == ASSAY_OK) {
        err = store_ledger_begin(ledger, MDB_RDONLY, &txn);
        if (err == ASSAY_OK) {
            mdb_txn_abort(txn);
            code = mdb_env_copyfd2(ledger->env, fd, MDB_CP_COMPACT);
        }
    }
    ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
    (void)close(fd);
    copying->err = err == ASSAY_OK ? store_err_from_mdb(code) : err;
    return NULL;
}

/* Copies until from ends; total is what will come, in bytes, or 0. */
static enum assay_err copy(int from, int to, const struct store_watch *watch,
                           uint64_t total)
{
    uint8_t *chunk = malloc(COPY_CHUNK);
    uint64_t done = 0;
    enum assay_err err = chunk == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    while (err == ASSAY_OK) {
        ssize_t got = read(from, chunk, COPY_CHUNK);

        if (got < 0 && errno == EINTR) {
            continue;
        }
        if (got <= 0) {
            err = got < 0 ? store_err_from_errno(errno) : ASSAY_OK;
            break;
        }
        err = system_files_write(to, (struct assay_bytes){chunk, (size_t)got});
        done += (size_t)got;
        if (err == ASSAY_OK) {
            err = store_watch_tell(watch, done, done > total ? 0 : total);
        }
    }
    free(chunk);
    if (err == ASSAY_OK && fsync(to) != 0) {
        err = store_err_from_errno(errno);
    }
    return err;
}

/* What a copy takes at most: all pages that are in use or free. */
static uint64_t most_bytes(struct store_ledger *ledger)
{
    MDB_envinfo info;
    MDB_stat stat;

    return mdb_env_info(ledger->env, &info) == 0 &&
                   mdb_env_stat(ledger->env, &stat) == 0
               ? (uint64_t)(info.me_last_pgno + 1) * stat.ms_psize
               : 0;
}

/* Closing the pipe's other end stops the thread, which then fails to write.
 * Why the copy to the file failed is what is told. */
static enum assay_err copy_now(struct store_ledger *ledger, int fd)
{
    struct copying copying = {.ledger = ledger, .err = ASSAY_OK};
    pthread_t thread;
    size_t count = 0;
    int ends[2];
    enum assay_err err;

    if (pipe(ends) != 0) {
        return store_err_from_errno(errno);
    }
    (void)fcntl(ends[0], F_SETFD, FD_CLOEXEC);
    (void)fcntl(ends[1], F_SETFD, FD_CLOEXEC);
    copying.pipe_in = ends[1];
    err = store_workers_start(&thread, 1, run_copy, &copying, &count);
    if (err == ASSAY_OK) {
        err = copy(ends[0], fd, ledger->watch, most_bytes(ledger));
    } else {
        (void)close(ends[1]);
    }
    (void)close(ends[0]);
    store_workers_join(&thread, count);
    return err == ASSAY_OK ? copying.err : err;
}

/* With a report, the saved files follow the database. */
static enum assay_err back_up(struct store_ledger *ledger, const char *path,
                              struct store_whole_report *report)
{
    struct system_aside aside = {.fd = -1};
    struct stat status;
    const char *name = NULL;
    int folder = -1;
    enum assay_err err;

    if (lstat(path, &status) == 0) {
        return ASSAY_E_EXISTS;
    }
    err = system_files_parent(path, &folder, &name);
    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &aside);
    }
    if (err == ASSAY_OK) {
        err = copy_now(ledger, aside.fd);
    }
    if (err == ASSAY_OK) {
        /* The copy of a damaged ledger is better than none. */
        err = store_wipe(aside.fd);
        err = err == ASSAY_E_CORRUPT ? ASSAY_OK : err;
    }
    if (err == ASSAY_OK && report != NULL) {
        err = store_backup_files_add(ledger, aside.fd, report);
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&aside, folder, name, SYSTEM_ASIDE_NEW);
    }
    system_aside_drop(&aside);
    system_files_close(folder);
    return err;
}

enum assay_err store_backup(struct store_ledger *ledger, const char *path)
{
    return back_up(ledger, path, NULL);
}

enum assay_err store_file_back_up(struct store_ledger *ledger, const char *path,
                                  struct store_whole_report *report)
{
    *report = (struct store_whole_report){};
    return back_up(ledger, path, report);
}

/* Puts the copy where a new ledger's database is to be. */
static enum assay_err copy_back(struct store_appended *from,
                                const struct store_new_database *database,
                                bool *has_items_out)
{
    const int to =
        openat(database->folder, STORE_NEW_DATABASE "/" STORE_PATH_DATA,
               O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum assay_err err =
        to < 0 ? store_err_from_errno(errno)
               : store_appended_copy_database(from, to, has_items_out);

    if (err == ASSAY_OK && fsync(to) != 0) {
        err = store_err_from_errno(errno);
    }
    system_files_close(to);
    return err;
}

/* A mirror is behind at each start anyway. */
static enum assay_err mark_behind(struct store_ledger *ledger)
{
    struct store_batch *batch = NULL;
    enum assay_err err = store_batch_begin(ledger, 0, &batch);

    if (err == ASSAY_OK &&
        store_mirrored_role(store_batch_view(batch)) == STORE_NO_MIRROR) {
        err = store_restored_mark(batch);
    }
    if (err == ASSAY_OK) {
        err = store_move_suspend_all(batch);
    }
    return store_batch_end(batch, err);
}

/* Erasures keep their own times, so the batches need no clock. */
static enum assay_err obey_lists(const struct store_new_database *database,
                                 const struct store_erasures *given)
{
    struct store_erasures kept = {NULL, 0, 0};
    struct store_ledger *ledger = NULL;
    enum assay_err err =
        store_erasures_of_path(&kept, database->folder, STORE_PATH_ERASURES);

    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND || err == ASSAY_E_CORRUPT) {
        err = store_ledger_open(database->path, STORE_WRITE, &ledger, NULL);
    }
    if (err == ASSAY_OK) {
        err = store_tidy_take(ledger, given, 0);
    }
    if (err == ASSAY_OK) {
        err = store_tidy_take(ledger, &kept, 0);
    }
    if (err == ASSAY_OK) {
        err = mark_behind(ledger);
    }
    store_ledger_close(ledger);
    store_erasures_clear(&kept);
    return err;
}

enum assay_err store_restore_finish(struct store_new_database *database,
                                    const struct store_erasures *erasures)
{
    const enum assay_err err = obey_lists(database, erasures);

    return err == ASSAY_OK ? store_new_database_place(database) : err;
}

void store_restore_end(struct store_new_database *database)
{
    const struct store_content *content = NULL;

    for (size_t i = 0;
         database->is_new && (content = store_contents_at(i)) != NULL; i++) {
        const enum assay_err err =
            system_tree_remove(database->folder, content->path);

        (void)err; /* The next try can use what is left. */
    }
    store_new_database_end(database);
}

static enum assay_err fill(const struct store_whole_restore *restore,
                           struct store_appended *from,
                           struct store_new_database *database,
                           struct store_whole_report *report)
{
    bool has_items = false;
    enum assay_err err = copy_back(from, database, &has_items);

    if (err == ASSAY_OK) {
        err = obey_lists(database, restore->erasures);
    }
    if (err == ASSAY_OK) {
        err = store_backup_files_take(database, has_items ? from : NULL,
                                      restore->skips_damaged_pages, report);
    }
    return err == ASSAY_OK ? store_new_database_place(database) : err;
}

enum assay_err store_file_restore(const struct store_whole_restore *restore,
                                  struct store_whole_report *report,
                                  struct assay_fault *fault_out)
{
    struct store_appended from = {
        .fd = open(restore->backup, O_RDONLY | O_CLOEXEC),
        .watch = restore->watch};
    struct store_new_database database;
    enum assay_err err =
        from.fd < 0
            ? store_err_from_errno(errno)
            : store_new_database_begin(restore->dir, &database, fault_out);

    *report = (struct store_whole_report){};
    if (from.fd >= 0 && err == ASSAY_OK) {
        err = fill(restore, &from, &database, report);
        store_restore_end(&database);
    }
    system_files_close(from.fd);
    return err;
}
