/* SPDX-License-Identifier: Apache-2.0 */
#include "state.h"

#include "store/captures/captures.h"
#include "store/contents.h"
#include "store/lists.h"
#include "store/url/compare.h"
#include "system/files.h"
#include "system/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#define DATABASE "state.db"
#define VERSION 1

/* The saved bytes of all pending articles: a thousand heavy pages. */
#define PENDING_SIZE_MAX (UINT64_C(1) << 30)

/* Replaced pages that are kept for an editor who still has them on screen. */
#define LITTER_MAX 200

#define NUMBER " INTEGER NOT NULL DEFAULT 0"
#define ARTICLES_HAVE                                                          \
    "SELECT 1 FROM pragma_table_info('articles') WHERE name = "

static const char schema[] =
    "PRAGMA journal_mode = WAL; BEGIN;"
    "CREATE TABLE facts (id INTEGER PRIMARY KEY, number" NUMBER ", text);"
    "CREATE TABLE lists (id INTEGER PRIMARY KEY, key INTEGER UNIQUE, url,"
    " etag, modified, kind" NUMBER ", depth" NUMBER ", due" NUMBER
    ", is_guess" NUMBER ", is_late" NUMBER ", works" NUMBER ", visit" NUMBER
    ", tried_s" NUMBER ", news_s" NUMBER ", dated_s" NUMBER ", newest_s" NUMBER
    ", print" NUMBER ");"
    "CREATE TABLE articles (id INTEGER PRIMARY KEY, key INTEGER UNIQUE, url,"
    " etag, modified, due" NUMBER ", is_inside" NUMBER ", published_s" NUMBER
    ", feed_stamp" NUMBER ", api_stamp" NUMBER ", map_stamp" NUMBER
    ", visit" NUMBER ", failures" NUMBER ", retry_s" NUMBER ", print" NUMBER
    ", had_markup" NUMBER ", is_gone" NUMBER ");"
    "CREATE INDEX due ON articles (due, published_s) WHERE " WEBSITE_IS_DUE ";"
    "CREATE INDEX read ON articles (had_markup, visit) WHERE visit > 0;"
    "CREATE INDEX inside ON articles (id) WHERE is_inside;"
    "CREATE TABLE pages (version INTEGER PRIMARY KEY AUTOINCREMENT,"
    " article INTEGER UNIQUE, size, is_old, is_changed, is_bare,"
    " document_hash, warc_hash, document, warc);"
    "CREATE TABLE litter (id INTEGER PRIMARY KEY, hash, until_s);"
    "PRAGMA user_version = 1; COMMIT";

/* An earlier release may have made some of these. */
static const char additions[] =
    "CREATE TABLE IF NOT EXISTS backlog (article INTEGER PRIMARY KEY);"
    "CREATE TABLE IF NOT EXISTS sought (article INTEGER PRIMARY KEY);"
    "CREATE TABLE IF NOT EXISTS declined (article INTEGER, question,"
    " PRIMARY KEY (article, question)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS elsewhere (claim INTEGER PRIMARY KEY, url);"
    "CREATE INDEX IF NOT EXISTS forgotten ON articles (published_s) WHERE url "
    "IS NULL;"
    "CREATE TABLE IF NOT EXISTS listed (list INTEGER PRIMARY KEY, keys);"
    "CREATE TABLE IF NOT EXISTS feed_entries (key "
    "INTEGER PRIMARY KEY, date, language)";

/* The same holds for these. */
static const char signed_additions[] =
    "BEGIN IMMEDIATE;"
    "ALTER TABLE articles ADD is_signed" NUMBER ";"
    "ALTER TABLE articles ADD extras" NUMBER ";"
    "CREATE INDEX turn ON articles (visit) WHERE had_markup OR is_signed;"
    "CREATE TABLE signed (lsn INTEGER PRIMARY KEY, article, claim);"
    "CREATE INDEX signed_article ON signed (article);"
    "CREATE INDEX signed_claim ON signed (claim);"
    "CREATE TABLE absent (article INTEGER PRIMARY KEY, moved_to, sign, missed,"
    " misses" NUMBER ", is_pending" NUMBER ", is_settled" NUMBER ");"
    "CREATE INDEX unsettled ON absent (article) WHERE NOT is_settled; COMMIT";

static const char texts_addition[] = "ALTER TABLE articles ADD texts" NUMBER;

static void delete_database(const struct website *site)
{
    static const char *const names[] = {DATABASE, DATABASE "-wal",
                                        DATABASE "-shm", WEBSITE_FILE};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        (void)unlinkat(site->folder, names[i], 0);
    }
}

static bool has_column(struct search_sql *sql, const char *query)
{
    return search_sql_value(search_sql_begin(sql, query, NULL, 0)) != 0;
}

/* Old articles without markup that 0.2.0 passed over join the backlog. A person
 * may have left the newer ones out. */
static void upgrade(struct website *site)
{
    struct search_sql *sql = &site->sql;

    search_sql_script(sql, additions);
    if (!has_column(sql, ARTICLES_HAVE "'is_signed'")) {
        search_sql_script(sql, signed_additions);
    }
    if (!has_column(sql, ARTICLES_HAVE "'texts'")) {
        search_sql_script(sql, texts_addition);
    }
    if (website_fact(site, WEBSITE_FACT_HAS_BACKLOG) == 0 &&
        website_fact(site, WEBSITE_FACT_FORM) != WEBSITE_IS_ARTICLE) {
        SEARCH_SQL_RUN(sql,
                       "INSERT OR IGNORE INTO backlog SELECT id FROM articles"
                       " WHERE visit > 0 AND had_markup = 0 AND print > 0"
                       " AND url NOT NULL AND published_s + ? <= ?"
                       " AND id NOT IN (SELECT article FROM pages)",
                       WEBSITE_LATELY_S,
                       website_fact(site, WEBSITE_FACT_FIRST_S));
    }
    website_fact_set(site, WEBSITE_FACT_HAS_BACKLOG, 1);
    website_fact_set(site, WEBSITE_FACT_IS_UPGRADED, 1);
}

static void open_database(struct website *site, const char *path)
{
    struct search_sql *sql = &site->sql;
    struct stat status;

    /* SQLite gives its other files the mode of this one. */
    if (fstatat(site->folder, DATABASE, &status, AT_SYMLINK_NOFOLLOW) != 0) {
        delete_database(site);
        const int fd = openat(site->folder, DATABASE,
                              O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        (void)search_sql_ok(sql, fd < 0 ? system_files_err(errno) : ASSAY_OK);
        system_files_close(fd);
    } else if (!S_ISREG(status.st_mode)) {
        search_sql_damaged(sql);
    }
    search_sql_open(sql, path);
    search_sql_script(sql, "PRAGMA synchronous = NORMAL;"
                           "PRAGMA secure_delete = ON;"
                           "PRAGMA journal_size_limit = 1048576");
    const uint64_t version =
        search_sql_value(search_sql_begin(sql, "PRAGMA user_version", NULL, 0));
    if (version == 0) {
        search_sql_script(sql, schema);
    } else if (version != VERSION) {
        search_sql_damaged(sql);
    }
    if (website_fact(site, WEBSITE_FACT_IS_UPGRADED) == 0) {
        upgrade(site);
    }
}

enum assay_err website_state_open(struct website *site, int parent,
                                  const char *name)
{
    const char *dir = store_ledger_dir(site->ledger);
    char path[PATH_MAX];

    site->folder = -1;
    site->lock = -1;
    if (snprintf(path, sizeof(path),
                 "%s%s/" STORE_PATH_WEBSITES "/%s/" DATABASE,
                 dir[0] == '/' ? "" : "./", dir, name) >= PATH_MAX) {
        return ASSAY_E_LIMIT;
    }
    const enum assay_err err =
        system_files_folder(parent, name, true, &site->folder);
    if (err != ASSAY_OK) {
        return err;
    }
    site->lock = system_lock_open(site->folder, WEBSITE_LOCK);
    if (site->lock < 0) {
        return system_files_err(errno);
    }
    /* Two processes must not make the tables at once. */
    const enum assay_err locked =
        system_lock_wait(site->folder, SYSTEM_LOCK_EXCLUSIVE);
    if (locked != ASSAY_OK) {
        return locked;
    }
    open_database(site, path);
    if (site->sql.is_damaged) {
        search_sql_close(&site->sql);
        delete_database(site);
        open_database(site, path);
    }
    system_lock_release(site->folder);
    return site->sql.err;
}

void website_state_close(struct website *site)
{
    const bool is_damaged = site->sql.is_damaged;

    search_sql_close(&site->sql);
    if (is_damaged) {
        delete_database(site);
    }
    system_files_close(site->lock);
    system_files_close(site->folder);
}

bool website_state_lock(const struct website *site)
{
    return fcntl(site->lock, F_SETLK, &(struct flock){.l_type = F_WRLCK}) == 0;
}

void website_state_unlock(const struct website *site)
{
    (void)fcntl(site->lock, F_SETLK, &(struct flock){.l_type = F_UNLCK});
}

bool website_state_is_locked(const struct website *site)
{
    struct flock lock = {.l_type = F_WRLCK};

    return fcntl(site->lock, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

uint64_t website_now_s(void)
{
    return (uint64_t)time(NULL);
}

uint64_t website_print(const uint8_t hash[ASSAY_HASH_SIZE])
{
    uint64_t print = hash[0] >> 1;

    for (size_t i = 1; i < sizeof(print); i++) {
        print = print << 8 | hash[i];
    }
    return print | 1;
}

uint64_t website_key(struct assay_bytes url)
{
    const struct assay_id key = store_url_key(url, STORE_URL_PAGE);

    return website_print(key.hash);
}

uint64_t website_article_id(struct website *site, struct assay_bytes url)
{
    return search_sql_value(SEARCH_SQL(
        &site->sql, "SELECT id FROM articles WHERE key = ?", website_key(url)));
}

uint64_t website_fact(struct website *site, enum website_fact fact)
{
    return search_sql_value(
        SEARCH_SQL(&site->sql, "SELECT number FROM facts WHERE id = ?", fact));
}

void website_fact_set(struct website *site, enum website_fact fact,
                      uint64_t number)
{
    SEARCH_SQL_RUN(&site->sql,
                   "INSERT INTO facts (id, number) VALUES (?1, ?2)"
                   " ON CONFLICT DO UPDATE SET number = ?2",
                   fact, number);
}

void website_fact_text(struct website *site, enum website_fact fact, char *out,
                       size_t size)
{
    struct search_statement *row =
        SEARCH_SQL(&site->sql, "SELECT text FROM facts WHERE id = ?", fact);

    out[0] = '\0';
    if (search_sql_next(row)) {
        website_column(row, 0, out, size);
    }
    search_sql_end(&site->sql);
}

void website_fact_set_text(struct website *site, enum website_fact fact,
                           struct assay_bytes text)
{
    struct search_statement *set =
        SEARCH_SQL(&site->sql,
                   "INSERT INTO facts (id, text) VALUES (?1, ?2)"
                   " ON CONFLICT DO UPDATE SET text = ?2",
                   fact);

    search_sql_bind(set, 2, text);
    (void)search_sql_next(set);
}

void website_column(struct search_statement *row, int column, char *out,
                    size_t size)
{
    const struct assay_bytes text = search_sql_bytes(row, column);
    const size_t len = text.len < size ? text.len : 0;

    memcpy(out, text.data, len);
    out[len] = '\0';
}

uint64_t website_is_narrow(struct website *site)
{
    return search_sql_value(search_sql_begin(
        &site->sql, "SELECT 1 FROM articles WHERE is_inside LIMIT 1", NULL, 0));
}

uint64_t website_file_size(const struct website *site)
{
    struct stat file;

    return fstatat(site->folder, WEBSITE_FILE, &file, AT_SYMLINK_NOFOLLOW) == 0
               ? (uint64_t)file.st_size
               : 0;
}

bool website_is_full(struct website *site)
{
    return search_sql_value(
               SEARCH_SQL(&site->sql,
                          "SELECT count(*) >= ? OR total(size) >= ? FROM pages",
                          WEBSITE_PENDING_MAX, PENDING_SIZE_MAX)) != 0;
}

void website_drop_page(struct website *site, uint64_t article, uint64_t until_s)
{
    SEARCH_SQL_RUN(&site->sql,
                   "INSERT INTO litter (hash, until_s)"
                   " SELECT document_hash, ?2 FROM pages WHERE article = ?1"
                   " UNION ALL"
                   " SELECT warc_hash, ?2 FROM pages WHERE article = ?1",
                   article, until_s);
    SEARCH_SQL_RUN(&site->sql, "DELETE FROM pages WHERE article = ?", article);
    site->has_litter = true;
}

static enum assay_err drop_unsigned(struct website *site,
                                    const struct assay_id *hash)
{
    const struct store_list_query query = {.list = STORE_LIST_SHA256,
                                           .id = *hash};
    struct store_view *view = NULL;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_view_begin(site->ledger, STORE_NOW, &view);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_list_next(view, &query, &cursor, &row);
    store_view_end(view);
    if (err == ASSAY_E_NOT_FOUND &&
        store_captures_has(site->ledger, hash->hash)) {
        err = store_captures_drop(site->ledger, hash->hash);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

void website_sweep(struct website *site, uint64_t now_s)
{
    struct search_sql *sql = &site->sql;

    for (;;) {
        struct search_statement *row =
            SEARCH_SQL(sql,
                       "SELECT id, hash, EXISTS (SELECT 1 FROM pages"
                       "  WHERE hash IN (document_hash, warc_hash))"
                       " FROM litter WHERE until_s <= ?"
                       " OR id <= (SELECT max(id) FROM litter) - ? LIMIT 1",
                       now_s, (uint64_t)2 * LITTER_MAX);
        struct assay_id hash = {{0}};

        if (!search_sql_next(row)) {
            break;
        }
        const uint64_t id = search_sql_number(row, 0);
        const struct assay_bytes bytes = search_sql_bytes(row, 1);
        const bool is_free =
            search_sql_number(row, 2) == 0 && bytes.len == sizeof(hash.hash);
        memcpy(hash.hash, bytes.data, is_free ? bytes.len : 0);
        search_sql_end(sql);
        (void)search_sql_ok(sql,
                            is_free ? drop_unsigned(site, &hash) : ASSAY_OK);
        SEARCH_SQL_RUN(sql, "DELETE FROM litter WHERE id = ?", id);
    }
    search_sql_end(sql);
    site->has_litter = false;
}
