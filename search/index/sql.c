/* SPDX-License-Identifier: Apache-2.0 */
#include "sql.h"

#include "assay_features.h"
#include "protocol/buffer.h"
#include "protocol/check.h"
#include "system/library.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#if ASSAY_HAS_SQLITE
#include <sqlite3.h>

/* Readers wait only while another connection recovers or closes the log. */
#define WAIT_MS 10000

/* Blocks of memory up to this size grow by doubling. */
#define DOUBLED_MAX 16384

/* clang-format off */
#define FUNCTIONS(X) \
    X(sqlite3_bind_blob64) X(sqlite3_bind_int64) X(sqlite3_busy_timeout) \
    X(sqlite3_close) X(sqlite3_column_blob) X(sqlite3_column_bytes) \
    X(sqlite3_column_int64) X(sqlite3_config) X(sqlite3_exec) \
    X(sqlite3_file_control) \
    X(sqlite3_finalize) X(sqlite3_get_autocommit) X(sqlite3_initialize) \
    X(sqlite3_open_v2) X(sqlite3_prepare_v2) X(sqlite3_reset) X(sqlite3_step)
/* clang-format on */

/* Written once. */
static struct {
    FUNCTIONS(SYSTEM_LIBRARY_MEMBER)
} library;
static bool is_loaded;

/* FTS5 grows an array in steps of 32 bytes for each page that it reads
 * backwards. SQLite skips a step that the last size has room for. */
static int round_size(int size)
{
    int rounded = 8;

    while (rounded < size && rounded < DOUBLED_MAX) {
        rounded *= 2;
    }
    return rounded >= size ? rounded : (size + 7) / 8 * 8;
}

static void configure(void)
{
    sqlite3_mem_methods memory;

    /* Counting memory would take one lock for all threads. */
    (void)library.sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    if (library.sqlite3_config(SQLITE_CONFIG_GETMALLOC, &memory) == SQLITE_OK) {
        memory.xRoundup = round_size;
        (void)library.sqlite3_config(SQLITE_CONFIG_MALLOC, &memory);
    }
}

static void load(void)
{
    static const char *const names[] = {FUNCTIONS(SYSTEM_LIBRARY_NAME) NULL};

    if (system_library_load(SYSTEM_LIBRARY_SQLITE, names, &library)) {
        configure();
        is_loaded = library.sqlite3_initialize() == SQLITE_OK;
    }
}

static enum assay_err err_of(int code)
{
    switch (code) {
    case SQLITE_OK:
    case SQLITE_ROW:
    case SQLITE_DONE:
        return ASSAY_OK;
    case SQLITE_BUSY:
    case SQLITE_PROTOCOL:
        return ASSAY_E_BUSY;
    case SQLITE_NOMEM:
        return ASSAY_E_NOMEM;
    case SQLITE_FULL:
        return ASSAY_E_FULL;
    case SQLITE_IOERR:
        return ASSAY_E_IO;
    case SQLITE_READONLY:
        return ASSAY_E_READONLY;
    case SQLITE_CANTOPEN:
    case SQLITE_PERM:
        return ASSAY_E_ACCESS;
    default:
        return ASSAY_E_CORRUPT;
    }
}

static void note(struct search_sql *sql, int code)
{
    if (sql->err == ASSAY_OK) {
        sql->err = err_of(code);
        sql->is_damaged = sql->err == ASSAY_E_CORRUPT;
    }
}

enum assay_err search_sql_load(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    ASSAY_CHECK(pthread_once(&once, load) == 0);
    return is_loaded ? ASSAY_OK : system_library_fail(SYSTEM_LIBRARY_SQLITE);
}

void search_sql_open(struct search_sql *sql, const char *path)
{
    if (search_sql_ok(sql, search_sql_load())) {
        note(sql,
             library.sqlite3_open_v2(path, &sql->db,
                                     SQLITE_OPEN_READWRITE |
                                         SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_URI,
                                     NULL));
    }
    if (sql->err == ASSAY_OK) {
        note(sql, library.sqlite3_busy_timeout(sql->db, WAIT_MS));
    }
}

void search_sql_close(struct search_sql *sql)
{
    while (sql->statements != NULL) {
        struct search_statement *statement = sql->statements;

        sql->statements = statement->next;
        (void)library.sqlite3_finalize(statement->prepared);
        free(statement);
    }
    if (sql->db != NULL) {
        (void)library.sqlite3_close(sql->db);
    }
    memset(sql, 0, sizeof(*sql));
}

void search_sql_damaged(struct search_sql *sql)
{
    note(sql, SQLITE_CORRUPT);
}

void search_sql_script(struct search_sql *sql, const char *text)
{
    if (sql->err == ASSAY_OK) {
        note(sql, library.sqlite3_exec(sql->db, text, NULL, NULL, NULL));
    }
}

bool search_sql_begin_reading(struct search_sql *sql)
{
    if (sql->err != ASSAY_OK || library.sqlite3_get_autocommit(sql->db) == 0) {
        return false;
    }
    (void)search_sql_next(search_sql_begin(sql, "BEGIN", NULL, 0));
    return sql->err == ASSAY_OK;
}

bool search_sql_try_write(struct search_sql *sql)
{
    if (sql->err != ASSAY_OK) {
        return false;
    }
    (void)library.sqlite3_busy_timeout(sql->db, SEARCH_SQL_TRY_MS);
    const int code =
        library.sqlite3_exec(sql->db, "BEGIN IMMEDIATE", NULL, NULL, NULL);
    (void)library.sqlite3_busy_timeout(sql->db, WAIT_MS);
    note(sql, code == SQLITE_BUSY ? SQLITE_OK : code);
    return code == SQLITE_OK;
}

void search_sql_end(struct search_sql *sql)
{
    if (sql->db == NULL) {
        return;
    }
    for (const struct search_statement *statement = sql->statements;
         statement != NULL; statement = statement->next) {
        (void)library.sqlite3_reset(statement->prepared);
    }
    if (library.sqlite3_get_autocommit(sql->db) != 0) {
        return;
    }
    if (sql->err == ASSAY_OK) {
        (void)search_sql_next(search_sql_begin(sql, "COMMIT", NULL, 0));
    } else {
        (void)library.sqlite3_exec(sql->db, "ROLLBACK", NULL, NULL, NULL);
    }
}

static void prepare(struct search_statement *statement)
{
    struct search_sql *sql = statement->sql;
    struct assay_buffer text = {0};
    char number[sizeof("18446744073709551615")];

    (void)snprintf(number, sizeof(number), "%" PRIu64, statement->part);
    for (const char *at = statement->text; *at != '\0'; at++) {
        assay_buffer_add(
            &text, *at == '#' ? assay_bytes_of(number)
                              : (struct assay_bytes){(const uint8_t *)at, 1});
    }
    if (search_sql_ok(sql, assay_buffer_err(&text))) {
        note(sql, library.sqlite3_prepare_v2(sql->db, (const char *)text.data,
                                             (int)text.len,
                                             &statement->prepared, NULL));
    }
    assay_buffer_clear(&text);
}

static struct search_statement *find(struct search_sql *sql, uint64_t part,
                                     const char *text)
{
    struct search_statement **at = &sql->statements;

    while (*at != NULL && ((*at)->text != text || (*at)->part != part)) {
        at = &(*at)->next;
    }
    struct search_statement *found = *at;

    if (found != NULL) {
        *at = found->next;
    } else if ((found = malloc(sizeof(*found))) != NULL) {
        *found =
            (struct search_statement){.sql = sql, .text = text, .part = part};
    } else {
        return NULL;
    }
    /* A large index has hundreds of statements, and a loop uses a few. */
    found->next = sql->statements;
    sql->statements = found;
    return found;
}

struct search_statement *search_sql_begin_in(struct search_sql *sql,
                                             uint64_t part, const char *text,
                                             const uint64_t *numbers,
                                             size_t count)
{
    struct search_statement *statement =
        sql->err == ASSAY_OK ? find(sql, part, text) : NULL;

    if (statement == NULL) {
        (void)search_sql_ok(sql, ASSAY_E_NOMEM);
        sql->failed.sql = sql;
        return &sql->failed;
    }
    if (statement->prepared == NULL) {
        prepare(statement);
    }
    (void)library.sqlite3_reset(statement->prepared);
    for (size_t i = 0; i < count && sql->err == ASSAY_OK; i++) {
        note(sql, library.sqlite3_bind_int64(statement->prepared, (int)i + 1,
                                             (sqlite3_int64)numbers[i]));
    }
    return statement;
}

void search_sql_bind(struct search_statement *statement, int number,
                     struct assay_bytes bytes)
{
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): SQLite's own constant. */
    const sqlite3_destructor_type copy = SQLITE_TRANSIENT;

    if (statement->sql->err == ASSAY_OK) {
        note(statement->sql,
             library.sqlite3_bind_blob64(statement->prepared, number,
                                         bytes.data, bytes.len, copy));
    }
}

bool search_sql_next(struct search_statement *statement)
{
    if (statement->sql->err != ASSAY_OK) {
        return false;
    }
    const int code = library.sqlite3_step(statement->prepared);
    note(statement->sql, code);
    return code == SQLITE_ROW;
}

uint64_t search_sql_number(struct search_statement *statement, int column)
{
    return (uint64_t)library.sqlite3_column_int64(statement->prepared, column);
}

struct assay_bytes search_sql_bytes(struct search_statement *statement,
                                    int column)
{
    const uint8_t *data =
        library.sqlite3_column_blob(statement->prepared, column);

    if (data == NULL) {
        return assay_bytes_of("");
    }
    return (struct assay_bytes){data, (size_t)library.sqlite3_column_bytes(
                                          statement->prepared, column)};
}

uint64_t search_sql_value(struct search_statement *statement)
{
    uint64_t value = 0;

    if (search_sql_next(statement)) {
        value = search_sql_number(statement, 0);
        (void)library.sqlite3_reset(statement->prepared);
    }
    return value;
}

/* NULL after a failure. */
static sqlite3_file *file_of(struct search_sql *sql)
{
    sqlite3_file *file = NULL;

    if (sql->err == ASSAY_OK) {
        note(sql, library.sqlite3_file_control(
                      sql->db, "main", SQLITE_FCNTL_FILE_POINTER, &file));
    }
    return sql->err == ASSAY_OK ? file : NULL;
}

void search_sql_file_read(struct search_sql *sql, uint64_t offset, uint8_t *out,
                          size_t len)
{
    sqlite3_file *file = file_of(sql);

    if (file != NULL) {
        note(sql,
             file->pMethods->xRead(file, out, (int)len, (sqlite3_int64)offset));
    }
}

void search_sql_file_write(struct search_sql *sql, uint64_t offset,
                           struct assay_bytes bytes)
{
    sqlite3_file *file = file_of(sql);

    if (file != NULL) {
        note(sql, file->pMethods->xWrite(file, bytes.data, (int)bytes.len,
                                         (sqlite3_int64)offset));
    }
}

void search_sql_file_sync(struct search_sql *sql)
{
    sqlite3_file *file = file_of(sql);

    if (file != NULL) {
        note(sql, file->pMethods->xSync(file, SQLITE_SYNC_NORMAL));
    }
}

#else

enum assay_err search_sql_load(void)
{
    return system_library_fail(SYSTEM_LIBRARY_SQLITE);
}

void search_sql_open(struct search_sql *sql, const char *path)
{
    (void)path;
    (void)search_sql_ok(sql, search_sql_load());
}

void search_sql_close(struct search_sql *sql)
{
    memset(sql, 0, sizeof(*sql));
}

void search_sql_damaged(struct search_sql *sql)
{
    (void)sql;
}

void search_sql_script(struct search_sql *sql, const char *text)
{
    (void)sql;
    (void)text;
}

bool search_sql_begin_reading(struct search_sql *sql)
{
    (void)sql;
    return false;
}

bool search_sql_try_write(struct search_sql *sql)
{
    (void)sql;
    return false;
}

void search_sql_end(struct search_sql *sql)
{
    (void)sql;
}

struct search_statement *search_sql_begin_in(struct search_sql *sql,
                                             uint64_t part, const char *text,
                                             const uint64_t *numbers,
                                             size_t count)
{
    (void)part;
    (void)text;
    (void)numbers;
    (void)count;
    sql->failed.sql = sql;
    return &sql->failed;
}

void search_sql_bind(struct search_statement *statement, int number,
                     struct assay_bytes bytes)
{
    (void)statement;
    (void)number;
    (void)bytes;
}

bool search_sql_next(struct search_statement *statement)
{
    (void)statement;
    return false;
}

uint64_t search_sql_number(struct search_statement *statement, int column)
{
    (void)statement;
    (void)column;
    return 0;
}

struct assay_bytes search_sql_bytes(struct search_statement *statement,
                                    int column)
{
    (void)statement;
    (void)column;
    return assay_bytes_of("");
}

uint64_t search_sql_value(struct search_statement *statement)
{
    (void)statement;
    return 0;
}

void search_sql_file_read(struct search_sql *sql, uint64_t offset, uint8_t *out,
                          size_t len)
{
    (void)sql;
    (void)offset;
    memset(out, 0, len);
}

void search_sql_file_write(struct search_sql *sql, uint64_t offset,
                           struct assay_bytes bytes)
{
    (void)sql;
    (void)offset;
    (void)bytes;
}

void search_sql_file_sync(struct search_sql *sql)
{
    (void)sql;
}

#endif

bool search_sql_ok(struct search_sql *sql, enum assay_err err)
{
    if (sql->err == ASSAY_OK) {
        sql->err = err;
    }
    return sql->err == ASSAY_OK;
}

struct search_statement *search_sql_begin(struct search_sql *sql,
                                          const char *text,
                                          const uint64_t *numbers, size_t count)
{
    return search_sql_begin_in(sql, 0, text, numbers, count);
}
