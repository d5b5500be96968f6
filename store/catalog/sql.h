/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sql.h - a connection to SQLite, which is loaded on demand.
 *
 * The first failure sticks: later statements do nothing and have no rows. So
 * the caller runs statements without checking, and looks at err once.
 */
#ifndef ASSAY_STORE_CATALOG_SQL_H
#define ASSAY_STORE_CATALOG_SQL_H

#include "protocol/bytes.h"
#include "protocol/err.h"

/* More than there are in the source. */
#define STORE_SQL_STATEMENTS 48

struct store_statement {
    struct store_sql *sql;
    const char *text;
    struct sqlite3_stmt *prepared;
};

/* For one thread at a time. Begins as zeros, and must not move. */
struct store_sql {
    struct sqlite3 *db;
    enum assay_err err;
    bool is_damaged; /* err is about the content of this database. */
    struct store_statement statements[STORE_SQL_STATEMENTS];
};

/* Opens a file that exists; "" opens a temporary database. err is
 * ASSAY_E_VERSION if SQLite can't be loaded. */
void store_sql_open(struct store_sql *sql, const char *path);
void store_sql_close(struct store_sql *sql);

/* Notes the result of other work. True while nothing has failed. */
bool store_sql_ok(struct store_sql *sql, enum assay_err err);

/* Fails because the database has something that we did not write. */
void store_sql_damaged(struct store_sql *sql);

/* Runs statements that have no parameters. */
void store_sql_script(struct store_sql *sql, const char *text);

/* Begins to write. False, without a failure, if another writer is still at work
 * after STORE_SQL_TRY_MS. */
#define STORE_SQL_TRY_MS 10
bool store_sql_try_write(struct store_sql *sql);

/* Ends all statements and the transaction; it commits unless err is set. */
void store_sql_end(struct store_sql *sql);

/* Begins a statement. text is a literal, and numbers are its first parameters.
 */
struct store_statement *store_sql_begin(struct store_sql *sql, const char *text,
                                        const uint64_t *numbers, size_t count);
#define STORE_SQL(sql, text, ...)                                              \
    store_sql_begin((sql), (text), (const uint64_t[]){__VA_ARGS__},            \
                    sizeof((const uint64_t[]){__VA_ARGS__}) /                  \
                        sizeof(uint64_t))

/* The same for a statement without rows, and runs it. */
#define STORE_SQL_RUN(...) ((void)store_sql_next(STORE_SQL(__VA_ARGS__)))

/* Sets parameter ?number to a copy of bytes. */
void store_sql_bind(struct store_statement *statement, int number,
                    struct assay_bytes bytes);

/* Moves to the next row; false at the end. */
bool store_sql_next(struct store_statement *statement);

/* A column of the row, from 0. Bytes are lent until the statement moves. */
uint64_t store_sql_number(struct store_statement *statement, int column);
struct assay_bytes store_sql_bytes(struct store_statement *statement,
                                   int column);

/* Runs a statement for one number; 0 without a row. */
uint64_t store_sql_value(struct store_statement *statement);

#endif
