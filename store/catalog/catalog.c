/* SPDX-License-Identifier: Apache-2.0 */
#include "catalog.h"

#include "../files.h"
#include "../internal.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#define DATABASE STORE_CATALOG_FOLDER "/index.db"
#define WIPED STORE_CATALOG_FOLDER "/wiped"
#define PAGE_BYTES 4096
#define IDLE_MAX 16
#define ATTEMPTS 3

/* docs/store.md explains the tables. */
static const char schema[] =
    "PRAGMA page_size = 4096; PRAGMA journal_mode = WAL; BEGIN;"
    "CREATE TABLE state(id INTEGER PRIMARY KEY, value, checksum);"
    "CREATE VIRTUAL TABLE texts USING fts5(head, rest, columnsize = 0,"
    " tokenize = \"ascii tokenchars '_'\");"
    "CREATE TABLE bodiless(lsn INTEGER PRIMARY KEY);"
    "CREATE TABLE unread(lsn INTEGER PRIMARY KEY, tried);"
    "CREATE TABLE lists(facet, key, tie, claim,"
    " PRIMARY KEY(facet, key, tie, claim)) WITHOUT ROWID;"
    "CREATE TABLE claims(lsn INTEGER PRIMARY KEY, listings);"
    "CREATE TABLE speakers(id INTEGER PRIMARY KEY, key UNIQUE);"
    "CREATE TABLE wordings(id INTEGER PRIMARY KEY, claim UNIQUE, hash,"
    " stems, pieces);"
    "CREATE TABLE postings(id INTEGER PRIMARY KEY, list);"
    "PRAGMA user_version = " STORE_CATALOG_FORMAT "; COMMIT";

static const char settings[] =
    "PRAGMA synchronous = NORMAL; PRAGMA trusted_schema = OFF;"
    "PRAGMA cell_size_check = ON; PRAGMA cache_size = -1024;"
    "PRAGMA journal_size_limit = 8388608";

/* The connections that no thread is using. */
struct pool {
    struct store_kept kept;
    _Atomic(struct store_catalog *) idle[IDLE_MAX];
};

static void disconnect(struct store_catalog *catalog)
{
    if (catalog != NULL) {
        store_sql_close(&catalog->sql);
        store_stemmers_clear(&catalog->stemmers);
        free(catalog);
    }
}

static void empty_pool(struct pool *pool)
{
    for (size_t i = 0; i < IDLE_MAX; i++) {
        disconnect(atomic_exchange(&pool->idle[i], NULL));
    }
}

static void free_pool(struct store_kept *kept)
{
    empty_pool((struct pool *)kept);
    free(kept);
}

static struct pool *pool_of(struct store_ledger *ledger)
{
    struct store_kept *kept = atomic_load(&ledger->catalogs);
    struct pool *pool = kept == NULL ? calloc(1, sizeof(*pool)) : NULL;

    if (pool != NULL) {
        pool->kept.free = free_pool;
        if (atomic_compare_exchange_strong(&ledger->catalogs, &kept,
                                           &pool->kept)) {
            return pool;
        }
        free(pool);
    }
    return (struct pool *)kept;
}

static enum assay_err err_of(int result)
{
    return result < 0 ? store_files_err(errno) : ASSAY_OK;
}

/* Opening and deleting take turns, so that nobody pairs a database with the log
 * of another. Close *folder, also after a failure. */
static enum assay_err lock_folder(struct store_ledger *ledger, int *folder)
{
    const enum assay_err err =
        store_files_folder(ledger->dir_fd, STORE_CATALOG_FOLDER, true, folder);

    return err == ASSAY_OK ? err_of(flock(*folder, LOCK_EX)) : err;
}

static enum assay_err delete_files(struct store_ledger *ledger)
{
    static const char *const names[] = {WIPED, DATABASE, DATABASE "-wal",
                                        DATABASE "-shm", DATABASE "-journal"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (unlinkat(ledger->dir_fd, names[i], 0) != 0 && errno != ENOENT) {
            return store_files_err(errno);
        }
    }
    return ASSAY_OK;
}

/* False if the database is missing or plainly cut. */
static bool look_at_file(struct store_ledger *ledger, struct stat *file_out)
{
    return fstatat(ledger->dir_fd, DATABASE, file_out, AT_SYMLINK_NOFOLLOW) ==
               0 &&
           S_ISREG(file_out->st_mode) && file_out->st_size > 0 &&
           file_out->st_size % PAGE_BYTES == 0;
}

static bool is_in_place(const struct store_catalog *catalog)
{
    struct stat file;

    return look_at_file(catalog->ledger, &file) &&
           file.st_ino == catalog->file.st_ino;
}

/* SQLite gives its other files the mode of this one. */
static void make_file(struct store_catalog *catalog)
{
    if (store_sql_ok(&catalog->sql, delete_files(catalog->ledger))) {
        const int fd = openat(catalog->ledger->dir_fd, DATABASE,
                              O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

        (void)store_sql_ok(&catalog->sql,
                           err_of(fd < 0 ? fd : fstat(fd, &catalog->file)));
        store_files_close(fd);
    }
}

static void open_database(struct store_sql *sql, const char *path, bool is_new)
{
    store_sql_open(sql, path);
    store_sql_script(sql, settings);
    if (is_new) {
        store_sql_script(sql, schema);
    }
    if (store_sql_value(
            store_sql_begin(sql,
                            "SELECT user_version = " STORE_CATALOG_FORMAT
                            " FROM pragma_user_version",
                            NULL, 0)) == 0) {
        store_sql_damaged(sql);
    }
}

static void open_file(struct store_catalog *catalog)
{
    const char *dir = catalog->ledger->dir;
    char path[PATH_MAX];
    int folder = -1;
    /* SQLite would take a folder called "file:..." for a URI. */
    const int len = snprintf(path, sizeof(path), "%s%s/" DATABASE,
                             dir[0] == '/' ? "" : "./", dir);

    if (store_sql_ok(&catalog->sql, len < PATH_MAX
                                        ? lock_folder(catalog->ledger, &folder)
                                        : ASSAY_E_ACCESS)) {
        const bool is_new = !look_at_file(catalog->ledger, &catalog->file);

        if (is_new) {
            make_file(catalog);
        }
        open_database(&catalog->sql, path, is_new);
    }
    store_files_close(folder);
}

static struct store_catalog *connect_to(struct store_ledger *ledger,
                                        bool is_temporary)
{
    struct store_catalog *catalog = calloc(1, sizeof(*catalog));

    if (catalog == NULL) {
        return NULL;
    }
    catalog->ledger = ledger;
    catalog->is_temporary = is_temporary;
    if (!store_stems_load()) {
        catalog->sql.err = ASSAY_E_VERSION;
    } else if (is_temporary) {
        open_database(&catalog->sql, "", true);
    } else {
        open_file(catalog);
    }
    return catalog;
}

static struct store_catalog *take_idle(struct pool *pool, bool may_improvise)
{
    for (size_t i = 0; i < IDLE_MAX; i++) {
        struct store_catalog *catalog = atomic_exchange(&pool->idle[i], NULL);

        if (catalog != NULL &&
            (catalog->is_temporary ? may_improvise : is_in_place(catalog))) {
            return catalog;
        }
        disconnect(catalog);
    }
    return NULL;
}

static void give_back(struct pool *pool, struct store_catalog *catalog)
{
    for (size_t i = 0; i < IDLE_MAX && catalog != NULL; i++) {
        catalog = atomic_exchange(&pool->idle[i], catalog);
    }
    disconnect(catalog);
}

/* Deletes a damaged index, unless somebody has replaced it already. */
static enum assay_err discard(const struct store_catalog *catalog)
{
    int folder = -1;
    enum assay_err err = lock_folder(catalog->ledger, &folder);

    if (err == ASSAY_OK && is_in_place(catalog)) {
        err = delete_files(catalog->ledger);
    }
    store_files_close(folder);
    return err;
}

static bool cannot_write(enum assay_err err)
{
    return err == ASSAY_E_READONLY || err == ASSAY_E_ACCESS ||
           err == ASSAY_E_FULL || err == ASSAY_E_IO;
}

enum assay_err store_catalog_use(struct store_ledger *ledger,
                                 bool may_improvise,
                                 store_catalog_work_fn *work, void *context)
{
    struct pool *pool = pool_of(ledger);
    enum assay_err err = ASSAY_E_NOMEM;
    bool is_temporary = false;
    bool goes_on = pool != NULL;

    for (int i = 0; i < ATTEMPTS && goes_on; i++) {
        struct store_catalog *catalog =
            i == 0 ? take_idle(pool, may_improvise) : NULL;

        catalog = catalog != NULL ? catalog : connect_to(ledger, is_temporary);
        if (catalog == NULL) {
            return ASSAY_E_NOMEM;
        }
        if (catalog->sql.err == ASSAY_OK) {
            work(catalog, context);
        }
        store_sql_end(&catalog->sql);
        err = catalog->sql.err;
        if (err == ASSAY_OK) {
            give_back(pool, catalog);
            break;
        }
        const enum assay_err cause =
            catalog->sql.is_damaged ? discard(catalog) : err;
        is_temporary = may_improvise && cannot_write(cause);
        goes_on = is_temporary || cause == ASSAY_OK;
        disconnect(catalog);
        empty_pool(pool);
    }
    return err;
}

void store_catalog_load(struct store_catalog *catalog)
{
    struct store_statement *row = STORE_SQL(
        &catalog->sql, "SELECT value, checksum FROM state WHERE id = ?", 1);

    memset(&catalog->state, 0, sizeof(catalog->state));
    while (store_sql_next(row)) {
        const struct assay_bytes value = store_sql_bytes(row, 0);

        if (value.len == sizeof(catalog->state) &&
            store_words_mix(0, value.data, value.len) ==
                store_sql_number(row, 1)) {
            memcpy(&catalog->state, value.data, value.len);
        } else {
            store_sql_damaged(&catalog->sql);
        }
    }
}

void store_catalog_save(struct store_catalog *catalog)
{
    const struct assay_bytes value = {(const uint8_t *)&catalog->state,
                                      sizeof(catalog->state)};
    struct store_statement *put =
        STORE_SQL(&catalog->sql, "REPLACE INTO state VALUES(1, ?2, ?1)",
                  store_words_mix(0, value.data, value.len));

    store_sql_bind(put, 2, value);
    (void)store_sql_next(put);
}

bool store_catalog_found(struct store_catalog *catalog, enum assay_err err)
{
    return err != ASSAY_E_NOT_FOUND && store_sql_ok(&catalog->sql, err);
}

bool store_catalog_exists(struct store_ledger *ledger)
{
    return faccessat(ledger->dir_fd, STORE_CATALOG_FOLDER, F_OK, 0) == 0;
}

enum assay_err store_catalog_delete(struct store_ledger *ledger)
{
    int folder = -1;
    enum assay_err err = lock_folder(ledger, &folder);

    if (err == ASSAY_OK) {
        err = delete_files(ledger);
    }
    if (err == ASSAY_OK) {
        err = store_files_sync(folder);
    }
    store_files_close(folder);
    return err;
}

/* The file needs no sync: if it is lost, the index is only wiped once more. */
void store_catalog_set_wiped(struct store_catalog *catalog)
{
    const struct assay_bytes value = {(const uint8_t *)&catalog->state.removals,
                                      sizeof(catalog->state.removals)};

    if (catalog->sql.err == ASSAY_OK && is_in_place(catalog)) {
        const int fd = openat(
            catalog->ledger->dir_fd, WIPED,
            O_WRONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);

        catalog->sql.err = fd < 0 ? err_of(fd) : store_files_write(fd, value);
        store_files_close(fd);
    }
}

bool store_catalog_is_wiped(struct store_ledger *ledger,
                            const struct store_removals *removals)
{
    uint8_t value[sizeof(*removals)];
    struct stat file;
    size_t len = 0;
    int fd = -1;
    const bool is_read =
        store_files_open(ledger->dir_fd, WIPED, &fd, &file) == ASSAY_OK &&
        store_files_read(fd, value, sizeof(value), &len) == ASSAY_OK;

    store_files_close(fd);
    return is_read && len == sizeof(value) && memcmp(value, removals, len) == 0;
}
