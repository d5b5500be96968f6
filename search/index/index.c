/* SPDX-License-Identifier: Apache-2.0 */
#include "index.h"

#include "formats/url/clean.h"
#include "posting_cache.h"
#include "store/contents.h"
#include "store/handle.h"
#include "system/files.h"
#include "system/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define WIPED STORE_PATH_SEARCH "/wiped"
#define IDLE_MAX 16
#define ATTEMPTS 4

/* A connection that is used so often is a server's. */
#define REUSED_FROM 8

#define POSTING_CACHE_SIZE (32 * 1024 * 1024)

/* A server indexes so many records for one answer, if it has no other index. */
#define IMPROVISED_MAX 2000

/* Which index a connection has, from the best to the last resort. */
enum source { SOURCE_FILE, SOURCE_FROZEN, SOURCE_TEMPORARY };

/* docs/engineers/store.md explains the tables. */
static const char schema[] =
    "PRAGMA page_size = 4096; PRAGMA journal_mode = WAL; BEGIN;"
    "CREATE TABLE state(id INTEGER PRIMARY KEY, value, checksum);"
    "CREATE TABLE unmerged(part INTEGER PRIMARY KEY);"
    "CREATE TABLE word_filters(id INTEGER PRIMARY KEY, bits);"
    "CREATE TABLE bodiless(lsn INTEGER PRIMARY KEY);"
    "CREATE TABLE unread(lsn INTEGER PRIMARY KEY, tried);"
    "CREATE TABLE pictures(lsn INTEGER PRIMARY KEY, sha256, languages);"
    "CREATE TABLE lists(facet, key, tie, claim,"
    " PRIMARY KEY(facet, key, tie, claim)) WITHOUT ROWID;"
    "CREATE TABLE claims(lsn INTEGER PRIMARY KEY, listings, changed);"
    "CREATE INDEX claims_by_change ON claims(changed);"
    "CREATE TABLE speakers(id INTEGER PRIMARY KEY, key UNIQUE);"
    "CREATE TABLE wordings(id INTEGER PRIMARY KEY, claim UNIQUE, hash,"
    " stems, pieces);"
    "CREATE TABLE postings(id INTEGER PRIMARY KEY, list);"
    "CREATE TABLE unembedded(claim INTEGER PRIMARY KEY);"
    "CREATE TABLE vectors(id INTEGER PRIMARY KEY, claim UNIQUE, vector);"
    "CREATE TABLE signs(block INTEGER PRIMARY KEY, list);"
    "CREATE TABLE model(id INTEGER PRIMARY KEY, choice, probe);"
    "PRAGMA user_version = " SEARCH_INDEX_FORMAT "; COMMIT";

static const char settings[] =
    "PRAGMA synchronous = NORMAL; PRAGMA trusted_schema = OFF;"
    "PRAGMA cell_size_check = ON; PRAGMA cache_size = -1024;"
    "PRAGMA journal_size_limit = 8388608; PRAGMA secure_delete = ON";

/* The connections that no thread is using. */
struct pool {
    struct store_kept kept;
    _Atomic(struct search_index *) idle[IDLE_MAX];
    _Atomic(struct search_posting_cache *) posting_cache; /* NULL at first. */
};

static void disconnect(struct search_index *index)
{
    if (index != NULL) {
        search_sql_close(&index->sql);
        search_stemmers_clear(&index->stemmers);
        free(index);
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
    struct pool *pool = (struct pool *)kept;

    empty_pool(pool);
    search_posting_cache_free(pool->posting_cache);
    free(pool);
}

static struct search_posting_cache *posting_cache_of(struct pool *pool)
{
    if (pool->posting_cache == NULL) {
        struct search_posting_cache *cache =
            search_posting_cache_new(POSTING_CACHE_SIZE);
        struct search_posting_cache *none = NULL;

        if (!atomic_compare_exchange_strong(&pool->posting_cache, &none,
                                            cache)) {
            search_posting_cache_free(cache);
        }
    }
    return pool->posting_cache;
}

static struct pool *pool_of(struct store_ledger *ledger)
{
    if (store_ledger_attached(ledger, STORE_ATTACHED_SEARCH) == NULL) {
        struct pool *pool = calloc(1, sizeof(*pool));

        if (pool != NULL) {
            pool->kept.free = free_pool;
            store_ledger_attach(ledger, STORE_ATTACHED_SEARCH, &pool->kept);
        }
    }
    return (struct pool *)store_ledger_attached(ledger, STORE_ATTACHED_SEARCH);
}

static enum assay_err err_of(int result)
{
    return result < 0 ? system_files_err(errno) : ASSAY_OK;
}

/* Opening and deleting take turns, so that nobody pairs a database with the log
 * of another. Close *folder, also after a failure. */
static enum assay_err lock_folder(struct store_ledger *ledger, int *folder)
{
    const enum assay_err err = system_files_folder(
        store_ledger_dir_fd(ledger), STORE_PATH_SEARCH, true, folder);

    return err == ASSAY_OK
               ? system_lock_wait_interruptibly(*folder, SYSTEM_LOCK_EXCLUSIVE)
               : err;
}

static enum assay_err delete_files(struct store_ledger *ledger)
{
    static const char *const names[] = {
        WIPED, SEARCH_INDEX_FILE, SEARCH_INDEX_FILE "-wal",
        SEARCH_INDEX_FILE "-shm", SEARCH_INDEX_FILE "-journal"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (unlinkat(store_ledger_dir_fd(ledger), names[i], 0) != 0 &&
            errno != ENOENT) {
            return system_files_err(errno);
        }
    }
    return ASSAY_OK;
}

/* False if the database is missing or plainly cut. */
static bool look_at_file(struct store_ledger *ledger, struct stat *file_out)
{
    return fstatat(store_ledger_dir_fd(ledger), SEARCH_INDEX_FILE, file_out,
                   AT_SYMLINK_NOFOLLOW) == 0 &&
           S_ISREG(file_out->st_mode) && file_out->st_size > 0 &&
           file_out->st_size % SEARCH_PAGE_SIZE == 0;
}

static bool is_in_place(const struct search_index *index)
{
    struct stat file;

    return look_at_file(index->ledger, &file) &&
           file.st_ino == index->file.st_ino;
}

/* SQLite gives its other files the mode of this one. */
static void make_file(struct search_index *index)
{
    if (search_sql_ok(&index->sql, delete_files(index->ledger))) {
        const int fd =
            openat(store_ledger_dir_fd(index->ledger), SEARCH_INDEX_FILE,
                   O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

        (void)search_sql_ok(&index->sql,
                            err_of(fd < 0 ? fd : fstat(fd, &index->file)));
        system_files_close(fd);
    }
}

static void open_database(struct search_sql *sql, const char *path, bool is_new)
{
    search_sql_open(sql, path);
    search_sql_script(sql, settings);
    if (is_new) {
        search_sql_script(sql, schema);
    }
    if (search_sql_value(
            search_sql_begin(sql,
                             "SELECT user_version = " SEARCH_INDEX_FORMAT
                             " FROM pragma_user_version",
                             NULL, 0)) == 0) {
        search_sql_damaged(sql);
    }
}

static void open_file(struct search_index *index)
{
    const char *dir = store_ledger_dir(index->ledger);
    char path[PATH_MAX];
    int folder = -1;
    /* SQLite would take a folder called "file:..." for a URI. */
    const int len = snprintf(path, sizeof(path), "%s%s/" SEARCH_INDEX_FILE,
                             dir[0] == '/' ? "" : "./", dir);

    if (search_sql_ok(&index->sql, len < PATH_MAX
                                       ? lock_folder(index->ledger, &folder)
                                       : ASSAY_E_ACCESS)) {
        const bool is_new = !look_at_file(index->ledger, &index->file);

        if (is_new) {
            make_file(index);
        }
        open_database(&index->sql, path, is_new);
    }
    system_files_close(folder);
}

/* On a full disk SQLite can't make the files beside the database, which it
 * needs even to read. Without a log the database is whole, and can be read as
 * it lies. */
static void open_frozen(struct search_index *index)
{
    struct assay_buffer uri = {0};
    struct stat log;

    if (!look_at_file(index->ledger, &index->file) ||
        (fstatat(store_ledger_dir_fd(index->ledger), SEARCH_INDEX_FILE "-wal",
                 &log, 0) == 0 &&
         log.st_size > 0)) {
        index->sql.err = ASSAY_E_FULL;
        return;
    }
    assay_buffer_add(&uri, assay_bytes_of("file:"));
    fmt_url_escape(assay_bytes_of(store_ledger_dir(index->ledger)), "", &uri);
    assay_buffer_add(
        &uri, assay_bytes_of("/" SEARCH_INDEX_FILE "?mode=ro&immutable=1"));
    assay_buffer_add_byte(&uri, 0);
    if (search_sql_ok(&index->sql, assay_buffer_err(&uri))) {
        open_database(&index->sql, (const char *)uri.data, false);
    }
    assay_buffer_clear(&uri);
}

static struct search_index *connect_to(struct store_ledger *ledger,
                                       enum source source)
{
    struct search_index *index = calloc(1, sizeof(*index));

    if (index == NULL) {
        return NULL;
    }
    index->ledger = ledger;
    index->is_temporary = source == SOURCE_TEMPORARY;
    if (!search_stems_load()) {
        index->sql.err = ASSAY_E_LIBRARY;
    } else if (source == SOURCE_FROZEN) {
        open_frozen(index);
    } else if (source == SOURCE_TEMPORARY) {
        open_database(&index->sql, "", true);
    } else {
        open_file(index);
    }
    return index;
}

static struct search_index *take_idle(struct pool *pool, bool may_improvise)
{
    for (size_t i = 0; i < IDLE_MAX; i++) {
        struct search_index *index = atomic_exchange(&pool->idle[i], NULL);

        if (index != NULL &&
            (index->is_temporary ? may_improvise : is_in_place(index))) {
            return index;
        }
        disconnect(index);
    }
    return NULL;
}

static void give_back(struct pool *pool, struct search_index *index)
{
    for (size_t i = 0; i < IDLE_MAX && index != NULL; i++) {
        index = atomic_exchange(&pool->idle[i], index);
    }
    disconnect(index);
}

/* Deletes a damaged index, unless somebody has replaced it already. */
static enum assay_err discard(const struct search_index *index)
{
    int folder = -1;
    enum assay_err err = lock_folder(index->ledger, &folder);

    if (err == ASSAY_OK && is_in_place(index)) {
        err = delete_files(index->ledger);
    }
    system_files_close(folder);
    return err;
}

static bool cannot_write(enum assay_err err)
{
    return err == ASSAY_E_READONLY || err == ASSAY_E_ACCESS ||
           err == ASSAY_E_FULL || err == ASSAY_E_IO;
}

/* What to try when a source has failed because nothing can be written. */
static bool fall_back(struct store_ledger *ledger,
                      enum search_fallback fallback, enum source *source)
{
    struct store_stats stats;

    if (fallback == SEARCH_FALLBACK_QUICK && *source == SOURCE_FILE) {
        *source = SOURCE_FROZEN;
        return true;
    }
    *source = SOURCE_TEMPORARY;
    return fallback == SEARCH_FALLBACK_ANY ||
           (fallback == SEARCH_FALLBACK_QUICK &&
            store_ledger_stats(ledger, &stats) == ASSAY_OK &&
            stats.records <= IMPROVISED_MAX);
}

enum assay_err search_index_use(struct store_ledger *ledger,
                                enum search_fallback fallback,
                                search_index_work_fn *work, void *context)
{
    struct pool *pool = pool_of(ledger);
    enum assay_err err = ASSAY_E_NOMEM;
    enum source source = SOURCE_FILE;
    bool goes_on = pool != NULL;

    for (int i = 0; i < ATTEMPTS && goes_on; i++) {
        struct search_index *index =
            i == 0 ? take_idle(pool, fallback == SEARCH_FALLBACK_ANY) : NULL;

        index = index != NULL ? index : connect_to(ledger, source);
        if (index == NULL) {
            return ASSAY_E_NOMEM;
        }
        if (index->use_count++ == REUSED_FROM) {
            index->posting_cache = posting_cache_of(pool);
            search_index_set_cache(index, false);
        }
        if (index->sql.err == ASSAY_OK) {
            work(index, context);
        }
        search_sql_end(&index->sql);
        err = index->sql.err;
        if (source == SOURCE_FROZEN && err == ASSAY_OK) {
            disconnect(index); /* The file may change once there is room. */
            break;
        }
        if (err == ASSAY_OK) {
            give_back(pool, index);
            break;
        }
        const enum assay_err cause =
            index->sql.is_damaged && source == SOURCE_FILE ? discard(index)
                                                           : err;

        goes_on = cause == ASSAY_OK ||
                  (cannot_write(cause) && fall_back(ledger, fallback, &source));
        disconnect(index);
        empty_pool(pool);
    }
    return err;
}

/* Filling a large cache would slow a single search. */
void search_index_set_cache(struct search_index *index, bool is_writing)
{
    if (is_writing) {
        search_sql_script(&index->sql, "PRAGMA cache_size = -32768");
    } else {
        search_sql_script(&index->sql, index->use_count > REUSED_FROM
                                           ? "PRAGMA cache_size = -8192"
                                           : "PRAGMA cache_size = -1024");
    }
}

void search_index_load(struct search_index *index)
{
    struct search_statement *row = SEARCH_SQL(
        &index->sql, "SELECT value, checksum FROM state WHERE id = ?", 1);

    memset(&index->state, 0, sizeof(index->state));
    while (search_sql_next(row)) {
        const struct assay_bytes value = search_sql_bytes(row, 0);

        if (value.len == sizeof(index->state) &&
            search_words_mix(0, value.data, value.len) ==
                search_sql_number(row, 1)) {
            memcpy(&index->state, value.data, value.len);
        } else {
            search_sql_damaged(&index->sql);
        }
    }
}

void search_index_save(struct search_index *index)
{
    const struct assay_bytes value = {(const uint8_t *)&index->state,
                                      sizeof(index->state)};
    struct search_statement *put =
        SEARCH_SQL(&index->sql, "REPLACE INTO state VALUES(1, ?2, ?1)",
                   search_words_mix(0, value.data, value.len));

    search_sql_bind(put, 2, value);
    (void)search_sql_next(put);
}

bool search_index_found(struct search_index *index, enum assay_err err)
{
    return err != ASSAY_E_NOT_FOUND && err != ASSAY_E_CORRUPT &&
           search_sql_ok(&index->sql, err);
}

bool search_index_exists(struct store_ledger *ledger)
{
    return faccessat(store_ledger_dir_fd(ledger), STORE_PATH_SEARCH, F_OK, 0) ==
           0;
}

enum assay_err search_index_delete(struct store_ledger *ledger)
{
    int folder = -1;
    enum assay_err err = lock_folder(ledger, &folder);

    if (err == ASSAY_OK) {
        err = delete_files(ledger);
    }
    if (err == ASSAY_OK) {
        err = system_files_sync(folder);
    }
    system_files_close(folder);
    return err;
}

/* The file needs no sync: if it is lost, the index is only wiped once more. */
void search_index_set_wiped(struct search_index *index)
{
    const struct assay_bytes value = {(const uint8_t *)&index->state.removals,
                                      sizeof(index->state.removals)};

    if (index->sql.err == ASSAY_OK && is_in_place(index)) {
        const int fd = openat(
            store_ledger_dir_fd(index->ledger), WIPED,
            O_WRONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);

        index->sql.err = fd < 0 ? err_of(fd) : system_files_write(fd, value);
        system_files_close(fd);
    }
}

bool search_index_is_wiped(struct store_ledger *ledger,
                           const struct search_removals *removals)
{
    uint8_t value[sizeof(*removals)];
    struct stat file;
    size_t len = 0;
    int fd = -1;
    const bool is_read =
        system_files_open(store_ledger_dir_fd(ledger), WIPED, &fd, &file) ==
            ASSAY_OK &&
        system_files_read(fd, value, sizeof(value), &len) == ASSAY_OK;

    system_files_close(fd);
    return is_read && len == sizeof(value) && memcmp(value, removals, len) == 0;
}
