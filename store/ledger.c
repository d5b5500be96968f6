/* SPDX-License-Identifier: Apache-2.0 */
#include "ledger.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "contents.h"
#include "ended_logs.h"
#include "environment.h"
#include "new_database.h"
#include "protocol/check.h"
#include "system/files.h"

/* A new ledger's map. It is address space only: the file is as large as it
 * needs to be. The file names the size, which grows with the records. */
#define MAP_SIZE (UINT64_C(4) << 30)

/* More than STORE_BATCH_RECORDS_MAX records can change in pages. */
#define HEADROOM (UINT64_C(1) << 30)

/* All indexes (entry.h): values of one length, in order, under a key. */
#define INDEX_FORM (MDB_DUPSORT | MDB_DUPFIXED)

struct table_form {
    const char *name;
    unsigned flags;
};

static const struct table_form table_forms[STORE_TABLE_COUNT] = {
    [STORE_RECORDS] = {"records", MDB_INTEGERKEY},
    [STORE_IDS] = {"ids", INDEX_FORM},
    [STORE_LOGS] = {"logs", INDEX_FORM},
    [STORE_FRONTIER] = {"frontier", MDB_INTEGERKEY},
    [STORE_REFS] = {"refs", INDEX_FORM},
    [STORE_MISSING] = {"missing", INDEX_FORM},
    [STORE_LISTS] = {"lists", INDEX_FORM},
    [STORE_LOCAL] = {"local", 0},
    [STORE_META] = {"meta", 0},
};

enum assay_err store_meta_get(struct store_ledger *ledger, MDB_txn *txn,
                              struct store_meta *meta_out)
{
    MDB_val key = store_val("meta", 4);
    MDB_val val;
    int code = mdb_get(txn, ledger->tables[STORE_META], &key, &val);

    if (code != 0) {
        return store_err_from_mdb(code);
    }
    if (val.mv_size < sizeof(uint64_t)) {
        return ASSAY_E_CORRUPT;
    }
    memset(meta_out, 0, sizeof(*meta_out));
    memcpy(&meta_out->format, val.mv_data, sizeof(uint64_t));
    if (meta_out->format > STORE_FORMAT) {
        return ASSAY_E_VERSION;
    }
    if (val.mv_size != sizeof(*meta_out)) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(meta_out, val.mv_data, sizeof(*meta_out));
    meta_out->format = STORE_FORMAT;
    return ASSAY_OK;
}

enum assay_err store_meta_put(struct store_ledger *ledger, MDB_txn *txn,
                              const struct store_meta *meta)
{
    MDB_val key = store_val("meta", 4);
    MDB_val val = store_val(meta, sizeof(*meta));

    return store_err_from_mdb(
        mdb_put(txn, ledger->tables[STORE_META], &key, &val, 0));
}

static enum assay_err open_table(struct store_ledger *ledger, MDB_txn *txn,
                                 enum store_table table, bool create)
{
    const struct table_form *form = &table_forms[table];
    unsigned flags = form->flags | (create ? MDB_CREATE : 0U);

    return store_err_from_mdb(
        mdb_dbi_open(txn, form->name, flags, &ledger->tables[table]));
}

/* Opens the table that says the format, and reads or writes it there: a newer
 * format may lack any of the other tables. */
static enum assay_err open_meta(struct store_ledger *ledger, MDB_txn *txn,
                                bool create)
{
    struct store_meta meta = {.format = STORE_FORMAT};
    enum assay_err err = open_table(ledger, txn, STORE_META, create);

    if (err != ASSAY_OK) {
        return err;
    }
    return create ? store_meta_put(ledger, txn, &meta)
                  : store_meta_get(ledger, txn, &meta);
}

/* Begins a transaction where nobody else of this process uses the environment:
 * another process may have made its map larger. */
static int begin_alone(MDB_env *env, unsigned flags, MDB_txn **txn_out)
{
    int code = mdb_txn_begin(env, NULL, flags, txn_out);

    while (code == MDB_MAP_RESIZED) {
        code = mdb_env_set_mapsize(env, 0);
        if (code == 0) {
            code = mdb_txn_begin(env, NULL, flags, txn_out);
        }
    }
    return code;
}

/* Opens every table, making them in a new ledger. */
static enum assay_err open_tables(struct store_ledger *ledger, bool create)
{
    MDB_txn *txn = NULL;
    enum assay_err err = store_err_from_mdb(
        begin_alone(ledger->env, create ? 0 : MDB_RDONLY, &txn));

    if (err == ASSAY_OK) {
        err = open_meta(ledger, txn, create);
    }
    for (int i = 0; i < STORE_TABLE_COUNT && err == ASSAY_OK; i++) {
        if (i != STORE_META) {
            err = open_table(ledger, txn, (enum store_table)i, create);
        }
    }
    if (err == ASSAY_OK) {
        err = store_commit(ledger, txn);
        txn = NULL; /* Commit consumes it, even when it fails. */
    } else if (err == ASSAY_E_NOT_FOUND) {
        err = ASSAY_E_CORRUPT; /* A database without our tables. */
    }
    mdb_txn_abort(txn);
    return err;
}

static void close_database(struct store_ledger *ledger)
{
    if (ledger->env != NULL) {
        mdb_env_close(ledger->env);
        ledger->env = NULL;
    }
}

/* A ledger has db/data.mdb; LMDB would make one where there is none. */
static enum assay_err find_database(const struct store_ledger *ledger)
{
    struct stat status;

    if (fstatat(ledger->dir_fd, STORE_PATH_DATA, &status, 0) != 0) {
        return store_err_from_errno(errno);
    }
    return S_ISREG(status.st_mode) ? ASSAY_OK : ASSAY_E_CORRUPT;
}

/* Nobody else of this process uses the ledger meanwhile. */
static enum assay_err open_database(struct store_ledger *ledger,
                                    uint64_t map_size, bool create)
{
    char *path = system_files_join(ledger->dir, "/" STORE_PATH_DB);
    enum assay_err err = path == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    if (err == ASSAY_OK && !create) {
        err = find_database(ledger);
    }
    if (err == ASSAY_OK) {
        err =
            store_environment_open(path, ledger->mode, map_size, &ledger->env);
    }
    free(path);
    if (err == ASSAY_OK) {
        ledger->clean_of = UINT64_MAX;
        err = open_tables(ledger, create);
        if (err != ASSAY_OK) {
            close_database(ledger);
        }
    }
    return err;
}

void store_ledger_close(struct store_ledger *ledger)
{
    if (ledger == NULL) {
        return;
    }
    for (size_t i = 0; i < STORE_ATTACHMENT_COUNT; i++) {
        struct store_kept *kept = atomic_load(&ledger->attached[i]);

        if (kept != NULL) {
            kept->free(kept);
        }
    }
    store_view_forget(ledger);
    close_database(ledger);
    if (ledger->dir_fd >= 0) {
        (void)close(ledger->dir_fd);
    }
    (void)pthread_rwlock_destroy(&ledger->map_lock);
    (void)pthread_mutex_destroy(&ledger->turnstile);
    store_ended_logs_free(ledger->ended_logs);
    if (ledger->own_teams != NULL) {
        ledger->own_teams->free(ledger->own_teams);
    }
    free(ledger->dir);
    free(ledger);
}

/* The caller closes the ledger in any case. */
static enum assay_err allocate(const char *dir, enum store_mode mode,
                               uint64_t headroom,
                               struct store_ledger **ledger_out)
{
    struct store_ledger *ledger = calloc(1, sizeof(*ledger));

    *ledger_out = ledger;
    if (ledger == NULL) {
        return ASSAY_E_NOMEM;
    }
    ASSAY_CHECK(pthread_rwlock_init(&ledger->map_lock, NULL) == 0);
    ASSAY_CHECK(pthread_mutex_init(&ledger->turnstile, NULL) == 0);
    ledger->mode = mode;
    ledger->headroom = headroom;
    ledger->dir_fd = -1;
    ledger->dir = strdup(dir);
    return ledger->dir == NULL ? ASSAY_E_NOMEM
                               : store_ended_logs_new(&ledger->ended_logs);
}

static enum assay_err new_ledger(const char *dir, enum store_mode mode,
                                 uint64_t headroom,
                                 struct store_ledger **ledger_out,
                                 struct assay_fault *fault_out)
{
    struct store_ledger *ledger = NULL;
    enum assay_err err = allocate(dir, mode, headroom, &ledger);

    if (err == ASSAY_OK) {
        err = store_folder_open(dir, &ledger->dir_fd, fault_out);
    }
    if (err != ASSAY_OK) {
        store_ledger_close(ledger);
        return err;
    }
    *ledger_out = ledger;
    return ASSAY_OK;
}

/* An empty database in a folder that has none. */
static enum assay_err make_database(const char *dir)
{
    struct store_ledger *ledger = NULL;
    enum assay_err err = new_ledger(dir, STORE_WRITE, HEADROOM, &ledger, NULL);

    if (err == ASSAY_OK) {
        err = open_database(ledger, MAP_SIZE, true);
    }
    store_ledger_close(ledger);
    return err;
}

enum assay_err store_ledger_init(const char *dir, struct assay_fault *fault_out)
{
    struct store_new_database database;
    enum assay_err err = store_new_database_begin(dir, &database, fault_out);

    if (err != ASSAY_OK) {
        return err;
    }
    err = make_database(database.path);
    if (err == ASSAY_OK) {
        err = store_new_database_place(&database);
    }
    store_new_database_end(&database);
    return err;
}

/* A check cannot help where the database does not even open. */
static enum assay_err say_damaged(enum assay_err err,
                                  struct assay_fault *fault_out)
{
    if (err == ASSAY_E_CORRUPT && fault_out != NULL) {
        *fault_out = (struct assay_fault){
            0, "the database is damaged or incomplete and cannot be opened. "
               "To save what is in it: assay check --repair. Or move db out of "
               "the folder and restore a backup: assay restore FILE"};
    }
    return err;
}

/* Asked of the system at once, so that nothing is begun in vain. */
static enum assay_err find_writable(const struct store_ledger *ledger)
{
    if (ledger->mode == STORE_WRITE &&
        faccessat(ledger->dir_fd, STORE_PATH_DATA, W_OK, 0) != 0) {
        return store_err_from_errno(errno);
    }
    return ASSAY_OK;
}

enum assay_err store_ledger_open_sized(const char *dir, enum store_mode mode,
                                       uint64_t map_size, uint64_t headroom,
                                       struct store_ledger **ledger_out,
                                       struct assay_fault *fault_out)
{
    struct store_ledger *ledger = NULL;
    enum assay_err err = new_ledger(dir, mode, headroom, &ledger, fault_out);

    if (err == ASSAY_OK) {
        err = find_writable(ledger);
    }
    if (err == ASSAY_OK) {
        err = open_database(ledger, map_size, false);
    }
    if (err != ASSAY_OK) {
        store_ledger_close(ledger);
        return say_damaged(err, fault_out);
    }
    store_ledger_sweep(ledger);
    *ledger_out = ledger;
    return ASSAY_OK;
}

enum assay_err store_ledger_open(const char *dir, enum store_mode mode,
                                 struct store_ledger **ledger_out,
                                 struct assay_fault *fault_out)
{
    return store_ledger_open_sized(dir, mode, 0, HEADROOM, ledger_out,
                                   fault_out);
}

enum assay_err store_ledger_open_copy(const char *path,
                                      struct store_ledger **ledger_out)
{
    struct store_ledger *ledger = NULL;
    enum assay_err err = allocate(path, STORE_READ, 0, &ledger);

    if (err == ASSAY_OK) {
        err = store_environment_open_copy(path, &ledger->env);
    }
    if (err == ASSAY_OK) {
        err = open_tables(ledger, false);
    }
    if (err != ASSAY_OK) {
        store_ledger_close(ledger);
        return err;
    }
    *ledger_out = ledger;
    return ASSAY_OK;
}

const char *store_ledger_dir(const struct store_ledger *ledger)
{
    return ledger->dir;
}

/* Whether the map has the ledger's headroom behind the pages in use. */
static bool has_room(const struct store_ledger *ledger, uint64_t *wanted_out)
{
    MDB_envinfo info;
    MDB_stat stat;

    if (mdb_env_info(ledger->env, &info) != 0 ||
        mdb_env_stat(ledger->env, &stat) != 0) {
        return true; /* The next call of LMDB fails as well, and says why. */
    }
    uint64_t used = (uint64_t)(info.me_last_pgno + 1) * stat.ms_psize;
    *wanted_out = used * 2 + ledger->headroom;
    return info.me_mapsize >= used + ledger->headroom;
}

/* Waits until no view of this process is left, and keeps new ones out. */
static void begin_change(struct store_ledger *ledger)
{
    ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
    ASSAY_CHECK(pthread_mutex_lock(&ledger->turnstile) == 0);
    ASSAY_CHECK(pthread_rwlock_wrlock(&ledger->map_lock) == 0);
    ASSAY_CHECK(pthread_mutex_unlock(&ledger->turnstile) == 0);
    store_view_forget(ledger);
}

static void end_change(struct store_ledger *ledger)
{
    ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
    ASSAY_CHECK(pthread_rwlock_rdlock(&ledger->map_lock) == 0);
}

/* Gives the map another size, 0 being the one that the file has from another
 * process. */
static enum assay_err resize(struct store_ledger *ledger, uint64_t size)
{
    begin_change(ledger);
    /* Another thread may have failed to open the database again. */
    int code = ledger->env == NULL ? 0 : mdb_env_set_mapsize(ledger->env, size);
    end_change(ledger);
    return store_err_from_mdb(code);
}

enum assay_err store_ledger_reopen(struct store_ledger *ledger)
{
    begin_change(ledger);
    close_database(ledger);
    enum assay_err err = open_database(ledger, 0, false);
    end_change(ledger);
    return err;
}

/* In a damaged file, it may always look like the race below. */
#define RACES_MAX 8

/* LMDB takes a reader's id first, and then copies one of two pages that commits
 * write in turns. After two commits in between, the reader has newer data than
 * its id says, and must not be given what was cached for that id. */
static bool may_be_newer_than_id(MDB_env *env, MDB_txn *txn)
{
    MDB_envinfo info = {0};

    return mdb_env_info(env, &info) == 0 &&
           info.me_last_txnid >= mdb_txn_id(txn) + 2;
}

enum assay_err store_ledger_begin(struct store_ledger *ledger, unsigned flags,
                                  MDB_txn **txn_out)
{
    bool is_write = (flags & MDB_RDONLY) == 0;
    unsigned race_count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        uint64_t wanted = 0;
        int code = ledger->env == NULL
                       ? MDB_PANIC
                       : mdb_txn_begin(ledger->env, NULL, flags, txn_out);

        if (code == MDB_PANIC) {
            /* After a commit that failed at its very end, LMDB refuses all work
             * on an environment, while other processes go on. */
            err = store_ledger_reopen(ledger);
        } else if (code == MDB_MAP_RESIZED) {
            err = resize(ledger, 0);
        } else if (code == 0 && is_write && !has_room(ledger, &wanted)) {
            /* Asked only now, when nobody else writes: what others wrote
             * while we waited for our turn has taken of the room. */
            mdb_txn_abort(*txn_out);
            *txn_out = NULL;
            err = resize(ledger, wanted);
        } else if (code == 0 && may_be_newer_than_id(ledger->env, *txn_out) &&
                   race_count++ < RACES_MAX) {
            mdb_txn_abort(*txn_out);
            *txn_out = NULL;
        } else {
            return store_err_from_mdb(code);
        }
    }
    return err;
}

void store_ledger_sweep(struct store_ledger *ledger)
{
    int dead = 0;

    ASSAY_CHECK(pthread_rwlock_rdlock(&ledger->map_lock) == 0);
    (void)mdb_reader_check(ledger->env, &dead);
    ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
}

void store_ledger_yield(struct store_ledger *ledger)
{
    ASSAY_CHECK(pthread_mutex_lock(&ledger->turnstile) == 0);
    ASSAY_CHECK(pthread_mutex_unlock(&ledger->turnstile) == 0);
}

uint64_t store_ledger_commits(struct store_ledger *ledger)
{
    MDB_envinfo info = {0};

    ASSAY_CHECK(pthread_rwlock_rdlock(&ledger->map_lock) == 0);
    /* It fails only where the database could not be opened again. */
    (void)mdb_env_info(ledger->env, &info);
    ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
    return info.me_last_txnid;
}

const struct store_watch *
store_ledger_watcher(const struct store_ledger *ledger)
{
    return ledger->watch;
}

void store_ledger_watch(struct store_ledger *ledger,
                        const struct store_watch *watch)
{
    ledger->watch = watch;
}

enum assay_err store_ledger_stats(struct store_ledger *ledger,
                                  struct store_stats *stats_out)
{
    struct store_view *view = NULL;
    struct store_meta meta = {0};
    struct stat status;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_meta_get(ledger, view->txn, &meta);
    store_view_end(view);
    if (err != ASSAY_OK) {
        return err;
    }
    if (fstatat(ledger->dir_fd, STORE_PATH_DATA, &status, 0) != 0) {
        return store_err_from_errno(errno);
    }
    *stats_out = meta.stats;
    stats_out->last_lsn = meta.last_lsn;
    stats_out->disk_bytes = (uint64_t)status.st_blocks * 512U;
    return ASSAY_OK;
}
