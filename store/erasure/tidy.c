/* SPDX-License-Identifier: Apache-2.0 */
#include "tidy.h"

#include "../captures/cache.h"
#include "../captures/incoming.h"
#include "../contents.h"
#include "../desk/decisions.h"
#include "../write/batch_end.h"
#include "../write/batch_internal.h"
#include "../write/erase_aside.h"
#include "../write/erase_list.h"
#include "hidden_list.h"
#include "notes.h"
#include "system/files.h"
#include "system/lock.h"
#include "wipe.h"

#include <fcntl.h>
#include <inttypes.h>
#include <time.h>
#include <unistd.h>

/* Entries in one batch: each may change as much as a new record. */
#define BATCH_ENTRIES 8000

/* Most readers end within milliseconds, and writers wait meanwhile. */
#define READER_WAIT_NS 10000000
#define READER_WAITS 25

/* A further erasure voids a wipe's first pass. After so many, writers wait for
 * the whole wipe, so that it ends. */
#define FIRST_PASSES_MAX 3

static enum assay_err take_some(struct store_batch *batch,
                                const struct store_erasures *list, size_t *at)
{
    struct store_erased entry;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < BATCH_ENTRIES && err == ASSAY_OK &&
                       store_erasures_next(list, at, &entry);
         i++) {
        err = store_erasures_is_note(&entry)
                  ? store_erasures_take_note(batch, &entry)
                  : store_erase_list_take(batch, &entry);
        if (err == ASSAY_OK && entry.has_page) {
            err = store_erase_bytes_doubt(batch, entry.page);
        }
    }
    return err;
}

enum assay_err store_tidy_take(struct store_ledger *ledger,
                               const struct store_erasures *list,
                               uint64_t now_s)
{
    size_t at = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && at < list->len) {
        struct store_batch *batch = NULL;

        err = store_batch_begin(ledger, now_s, &batch);
        if (err == ASSAY_OK) {
            err = store_batch_end(batch, take_some(batch, list, &at));
        }
    }
    return err;
}

bool store_tidy_is_due(struct store_ledger *ledger, enum store_tidy_mode mode,
                       uint64_t now_s)
{
    struct store_view *view = NULL;
    struct store_erased_counts counts = {0, 0};
    bool is_due = false;

    if (store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_erased_counts_get(view, &counts) == ASSAY_OK) {
        is_due = counts.changed != counts.wiped ||
                 store_erase_aside_is_due(view, now_s) ||
                 store_decisions_are_due(view);
    }
    store_view_end(view);
    if (is_due || mode == STORE_TIDY_DUE) {
        return is_due;
    }
    return counts.changed > 0 ||
           faccessat(ledger->dir_fd, STORE_PATH_ERASURES, F_OK, 0) == 0;
}

/* A damaged list in the folder must not keep the others from being obeyed. */
static enum assay_err merge(struct store_ledger *ledger, uint64_t now_s)
{
    struct store_erasures list = {NULL, 0, 0};
    struct store_view *view = NULL;
    enum assay_err err =
        store_erasures_of_path(&list, ledger->dir_fd, STORE_PATH_ERASURES);

    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND || err == ASSAY_E_CORRUPT) {
        err = store_view_begin(ledger, STORE_NOW, &view);
    }
    if (err == ASSAY_OK) {
        err = store_erasures_of_view(&list, view);
    }
    store_view_end(view);
    if (err == ASSAY_OK) {
        err = store_tidy_take(ledger, &list, now_s);
    }
    store_erasures_clear(&list);
    return err;
}

/* The list for the folder, and the count of changes that it has. */
struct copy {
    struct store_erasures list;
    uint64_t changed;
};

/* Reads every import's marks, unless the copy is up to date. */
static enum assay_err update_copy(struct store_view *view, struct copy *copy)
{
    struct store_erased_counts counts = {0, 0};
    enum assay_err err = store_erased_counts_get(view, &counts);

    if (err != ASSAY_OK || counts.changed == copy->changed) {
        return err;
    }
    copy->changed = counts.changed;
    store_erasures_clear(&copy->list);
    err = store_erasures_of_view(&copy->list, view);
    return err == ASSAY_OK ? store_erasures_add_notes(&copy->list, view,
                                                      STORE_BY_ERASURES_FOLDER)
                           : err;
}

/* LMDB tells of readers only in lines of text. That of an active reader ends
 * with the number of the commit that it reads. */
static int note_reader(const char *line, void *context)
{
    uintmax_t *oldest = context;
    const char *last = strrchr(line, ' ');

    if (last != NULL && last[1] >= '0' && last[1] <= '9') {
        const uintmax_t commit = strtoumax(last, NULL, 10);

        *oldest = commit < *oldest ? commit : *oldest;
    }
    return 0;
}

/* Waits until all readers read the last commit. During a batch, every new
 * reader does. */
static enum assay_err wait_for_readers(struct store_batch *batch)
{
    const struct timespec pause = {.tv_nsec = READER_WAIT_NS};
    const uintmax_t last = mdb_txn_id(batch->view.txn) - 1;
    MDB_env *env = batch->view.ledger->env;

    for (int i = 0; i < READER_WAITS; i++) {
        uintmax_t oldest = last;
        int dead = 0;

        (void)mdb_reader_check(env, &dead);
        if (mdb_reader_list(env, note_reader, &oldest) == 0 && oldest == last) {
            return ASSAY_OK;
        }
        (void)nanosleep(&pause, NULL);
    }
    return ASSAY_E_BUSY;
}

/* begun is NULL, or has had its first pass. */
static enum assay_err wipe(struct store_batch *batch,
                           struct store_wiping *begun)
{
    struct store_erased_counts counts;
    int fd = -1;
    enum assay_err err = store_erased_counts_get(&batch->view, &counts);

    if (err != ASSAY_OK || counts.changed == counts.wiped) {
        return err;
    }
    err = wait_for_readers(batch);
    if (err == ASSAY_OK) {
        /* A reader may have drawn an erased claim across a picture. */
        err = store_cache_drop(batch->view.ledger);
    }
    if (err == ASSAY_OK) {
        err = store_err_from_mdb(mdb_env_get_fd(batch->view.ledger->env, &fd));
    }
    if (err == ASSAY_OK) {
        err = begun != NULL ? store_wipe_last_pass(begun) : store_wipe(fd);
    }
    counts.wiped = counts.changed;
    return err == ASSAY_OK ? store_erased_counts_put(&batch->view, &counts)
                           : err;
}

/* The file that is about to be wiped; else -1. */
static int file_to_wipe(struct store_view *view)
{
    struct store_erased_counts counts;
    int fd = -1;

    return store_erased_counts_get(view, &counts) == ASSAY_OK &&
                   counts.changed != counts.wiped &&
                   mdb_env_get_fd(view->ledger->env, &fd) == 0
               ? fd
               : -1;
}

struct tidying {
    struct store_ledger *ledger;
    int lock; /* The database file, opened again; or -1. */
    uint64_t now_s;
    struct copy copy;
    struct store_wiping *wiping;
    struct store_batch *batch;
};

/* Opens the database anew first if the wipe will need that. */
static enum assay_err begin_view(const struct tidying *tidying,
                                 struct store_view **view_out)
{
    struct store_batch *batch = NULL;
    const enum assay_err err =
        store_batch_begin_wiping(tidying->ledger, tidying->now_s, &batch);

    store_batch_abort(batch);
    return err == ASSAY_OK
               ? store_view_begin(tidying->ledger, STORE_NOW, view_out)
               : err;
}

/* Does nothing unless a wipe is due. The empty batch keeps writers out while
 * the state is noted. The view protects that state even if it is a later one.
 */
static enum assay_err run_first_pass(struct tidying *tidying,
                                     struct store_view *view)
{
    const int fd = file_to_wipe(view);
    struct store_batch *batch = NULL;

    if (fd < 0 || tidying->lock < 0 ||
        store_batch_try_wiping(view, tidying->now_s, &batch) != ASSAY_OK) {
        return ASSAY_OK;
    }
    const enum assay_err err = store_wipe_new(fd, &tidying->wiping);

    store_batch_abort(batch);
    return err == ASSAY_OK
               ? store_wipe_first_pass(tidying->wiping, tidying->lock)
               : err;
}

/* Does all that writers need not wait for, and tries to begin the batch. */
static enum assay_err work_ahead(struct tidying *tidying)
{
    struct store_view *view = NULL;
    enum assay_err err = begin_view(tidying, &view);

    if (err == ASSAY_OK) {
        err = update_copy(view, &tidying->copy);
    }
    /* The list is saved even if the file can't be wiped. */
    const enum assay_err wipe_err =
        err == ASSAY_OK ? run_first_pass(tidying, view) : ASSAY_OK;

    if (err != ASSAY_OK ||
        store_batch_try_wiping(view, tidying->now_s, &tidying->batch) !=
            ASSAY_OK) {
        store_wipe_free(tidying->wiping);
        tidying->wiping = NULL;
        err = err == ASSAY_OK ? wipe_err : err;
    }
    store_view_end(view);
    return err;
}

static enum assay_err save_and_wipe(int lock, struct store_ledger *ledger,
                                    uint64_t now_s)
{
    struct tidying tidying = {.ledger = ledger,
                              .lock = lock,
                              .now_s = now_s,
                              .copy.changed = UINT64_MAX};
    enum assay_err err = ASSAY_OK;

    for (int i = 0; err == ASSAY_OK && tidying.batch == NULL; i++) {
        err = i < FIRST_PASSES_MAX
                  ? work_ahead(&tidying)
                  : store_batch_begin_wiping(ledger, now_s, &tidying.batch);
    }
    if (err == ASSAY_OK) {
        err = store_erase_aside_sweep(tidying.batch);
    }
    if (err == ASSAY_OK) {
        err = update_copy(&tidying.batch->view, &tidying.copy);
    }
    if (err == ASSAY_OK) {
        err = store_erasures_save(&tidying.copy.list, ledger->dir_fd);
    }
    store_erasures_clear(&tidying.copy.list);
    if (err == ASSAY_OK) {
        err = wipe(tidying.batch, tidying.wiping);
    }
    store_wipe_free(tidying.wiping);
    return store_batch_end(tidying.batch, err);
}

static enum assay_err tidy_erasures(struct store_ledger *ledger,
                                    enum store_tidy_mode mode, uint64_t now_s)
{
    enum assay_err err;

    if (!store_tidy_is_due(ledger, mode, now_s)) {
        return ASSAY_OK;
    }
    err = store_decisions_settle(ledger, now_s);
    if (err != ASSAY_OK || !store_tidy_is_due(ledger, mode, now_s)) {
        return err;
    }
    err = merge(ledger, now_s);
    if (err == ASSAY_OK) {
        err = store_incoming_prune(ledger);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    /* Programs take turns: the view of one would hold up the other's wipe. */
    const int lock =
        openat(ledger->dir_fd, STORE_PATH_DATA, O_RDONLY | O_CLOEXEC);
    const bool must_wait =
        system_lock_try(lock, SYSTEM_LOCK_EXCLUSIVE) == ASSAY_E_BUSY;

    if (must_wait) {
        err = system_lock_wait_interruptibly(lock, SYSTEM_LOCK_EXCLUSIVE);
    }
    if (err == ASSAY_OK &&
        (!must_wait || store_tidy_is_due(ledger, mode, now_s))) {
        err = save_and_wipe(lock, ledger, now_s);
    }
    system_lock_release(lock);
    system_files_close(lock);
    return err;
}

enum assay_err store_tidy(struct store_ledger *ledger,
                          enum store_tidy_mode mode, uint64_t now_s)
{
    if (ledger->mode != STORE_WRITE) {
        return ASSAY_OK;
    }
    /* The list comes first, since a wipe can take long. */
    const enum assay_err list_err = store_hidden_list_update(ledger, now_s);
    const enum assay_err err = tidy_erasures(ledger, mode, now_s);

    return err == ASSAY_OK ? list_err : err;
}
