/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sql.h - a connection to SQLite, which is loaded on demand.
 *
 * The first failure sticks: later statements do nothing and have no rows. So
 * the caller runs statements without checking, and looks at err once.
 */
#ifndef ASSAY_SEARCH_INDEX_SQL_H
#define ASSAY_SEARCH_INDEX_SQL_H

#include "protocol/bytes.h"
#include "protocol/err.h"

struct search_statement {
    struct search_sql *sql;
    const char *text;
    uint64_t part;
    struct sqlite3_stmt *prepared;
    struct search_statement *next;
};

/* For one thread at a time. Begins as zeros, and must not move. */
struct search_sql {
    struct sqlite3 *db;
    enum assay_err err;
    bool is_damaged; /* err is about the content of this database. */
    struct search_statement *statements;
    struct search_statement failed; /* Stands for any after a failure. */
};

/* Loads SQLite without opening a file. ASSAY_E_LIBRARY. */
enum assay_err search_sql_load(void);

/* Opens a file that exists, by its path or a URI; "" opens a temporary
 * database. err is ASSAY_E_LIBRARY if SQLite can't be loaded. */
void search_sql_open(struct search_sql *sql, const char *path);
void search_sql_close(struct search_sql *sql);

/* Notes the result of other work. True while nothing has failed. */
bool search_sql_ok(struct search_sql *sql, enum assay_err err);

/* Fails because the database has something that we did not write. */
void search_sql_damaged(struct search_sql *sql);

/* Runs statements that have no parameters. */
void search_sql_script(struct search_sql *sql, const char *text);

/* Begins a read transaction, which search_sql_end ends. False if one is open
 * already, or after a failure. */
bool search_sql_begin_reading(struct search_sql *sql);

/* Begins to write. False, without a failure, if another writer is still at work
 * after SEARCH_SQL_TRY_MS. */
#define SEARCH_SQL_TRY_MS 10
bool search_sql_try_write(struct search_sql *sql);

/* Ends all statements and the transaction; it commits unless err is set. */
void search_sql_end(struct search_sql *sql);

/* Begins a statement. text is a literal, and numbers are its first parameters.
 */
struct search_statement *search_sql_begin(struct search_sql *sql,
                                          const char *text,
                                          const uint64_t *numbers,
                                          size_t count);
#define SEARCH_SQL(sql, text, ...)                                             \
    search_sql_begin((sql), (text), (const uint64_t[]){__VA_ARGS__},           \
                     sizeof((const uint64_t[]){__VA_ARGS__}) /                 \
                         sizeof(uint64_t))

/* The same for one of several tables: each # in text becomes its number. */
struct search_statement *search_sql_begin_in(struct search_sql *sql,
                                             uint64_t part, const char *text,
                                             const uint64_t *numbers,
                                             size_t count);

/* The same for a statement without rows, and runs it. */
#define SEARCH_SQL_RUN(...) ((void)search_sql_next(SEARCH_SQL(__VA_ARGS__)))

/* Sets parameter ?number to a copy of bytes. */
void search_sql_bind(struct search_statement *statement, int number,
                     struct assay_bytes bytes);

/* Moves to the next row; false at the end. */
bool search_sql_next(struct search_statement *statement);

/* A column of the row, from 0. Bytes are lent until the statement moves. */
uint64_t search_sql_number(struct search_statement *statement, int column);
struct assay_bytes search_sql_bytes(struct search_statement *statement,
                                    int column);

/* Read and write the database's file past SQLite, by its own descriptor:
 * closing another would drop its locks. */
void search_sql_file_read(struct search_sql *sql, uint64_t offset, uint8_t *out,
                          size_t len);
void search_sql_file_write(struct search_sql *sql, uint64_t offset,
                           struct assay_bytes bytes);
void search_sql_file_sync(struct search_sql *sql);

/* Runs a statement for one number; 0 without a row. */
uint64_t search_sql_value(struct search_statement *statement);

#endif
