/* SPDX-License-Identifier: Apache-2.0 */
/*
 * When a desk erases a record, its copies of a watched spreadsheet and of all
 * waiting articles are deleted; the next visit fetches them again. The
 * addresses of articles that were read and that no record has are forgotten.
 * Such an article is read again only if a feed or sitemap reports a change.
 */
#include "tidy.h"

#include "protocol/kinds/verdict.h"
#include "signed_checks.h"
#include "state.h"
#include "store/captures/file.h"
#include "store/contents.h"
#include "store/erased.h"
#include "store/handle.h"
#include "store/lists.h"
#include "store/teams/follows.h"
#include "store/url/compare.h"
#include "store/view_rules.h"
#include "system/listing.h"
#include "system/tree.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <unistd.h>

#define UNUSED_MAX_S (90 * WEBSITE_DAY_S)

struct tidying {
    struct store_ledger *ledger;
    int parent;
    const char *name;
    struct assay_id team;
    uint64_t now_s;
    struct store_teams desks;
    const struct assay_id *measured; /* The team that is asked about. */
    uint64_t size;
    struct assay_buffer *gone;
};

static enum assay_err each_site(struct tidying *tidying,
                                enum assay_err (*tidy)(struct tidying *tidying))
{
    struct system_listing list = system_listing_open(
        store_ledger_dir_fd(tidying->ledger), STORE_PATH_WEBSITES);
    enum assay_err err = ASSAY_OK;

    tidying->parent = list.folder;
    while (system_listing_next(&list)) {
        tidying->name = list.name;
        if (strlen(list.name) + 1 == WEBSITE_NAME_SIZE &&
            sodium_hex2bin(tidying->team.hash, ASSAY_ID_SIZE, list.name,
                           (size_t)2 * ASSAY_ID_SIZE, NULL, NULL, NULL) == 0) {
            const enum assay_err own = tidy(tidying);

            err = err == ASSAY_OK ? own : err;
        }
    }
    (void)system_listing_close(&list);
    return err == ASSAY_OK ? assay_allow_not_found(list.err) : err;
}

static bool is_of_team(struct store_view *view, const struct assay_id *id,
                       const struct assay_id *team)
{
    const struct assay_authority *authority = NULL;
    struct store_row row;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           store_view_authority(view, &row.record.payload.auth, &authority) ==
               ASSAY_OK &&
           authority != NULL && assay_id_equal(&authority->team, team);
}

/* A number that changes with each erasure of the team's records. Those of
 * other teams have nothing to do with its website. */
static uint64_t sum_erasures(struct website *site, struct store_view *view)
{
    struct store_erased entry = {.order = STORE_ORDER_NONE};
    uint64_t sum = 0;
    enum assay_err err;

    while ((err = store_erased_next(view, &entry)) == ASSAY_OK) {
        if (is_of_team(view, &entry.id, &site->team)) {
            sum ^= website_print(entry.id.hash) >> entry.order;
        }
    }
    (void)search_sql_ok(&site->sql, err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
    return sum;
}

static struct assay_bytes address_in(const struct assay_record *record)
{
    struct assay_capture capture;
    struct assay_verdict verdict;

    if (record->body.data == NULL) {
        return ASSAY_BYTES_NONE;
    }
    if (record->payload.kind == ASSAY_KIND_CAPTURE) {
        return assay_capture_read(record->body, &capture, NULL) == ASSAY_OK
                   ? capture.url
                   : ASSAY_BYTES_NONE;
    }
    return assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK
               ? verdict.review_url
               : ASSAY_BYTES_NONE;
}

static void list_held(struct website *site, struct store_view *view,
                      uint64_t kind)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = kind};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_list_next(view, &query, &cursor, &row)) == ASSAY_OK) {
        const struct assay_bytes url = address_in(&row.record);

        if (url.len > 0) {
            SEARCH_SQL_RUN(&site->sql, "INSERT OR IGNORE INTO held VALUES (?)",
                           website_key(url));
        }
    }
    (void)search_sql_ok(&site->sql, err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
}

/* The address of a new article that waits stays. But if its saved page is gone,
 * it was signed and erased before it was settled. */
static void list_waiting(struct website *site)
{
    struct search_statement *row = search_sql_begin(
        &site->sql,
        "SELECT key, document_hash FROM pages JOIN articles ON id = article"
        " WHERE NOT is_changed AND length(document_hash) = 32",
        NULL, 0);

    while (search_sql_next(row)) {
        if (store_captures_has(site->ledger, search_sql_bytes(row, 1).data)) {
            SEARCH_SQL_RUN(&site->sql, "INSERT OR IGNORE INTO held VALUES (?)",
                           search_sql_number(row, 0));
        }
    }
}

static void drop_pages(struct website *site)
{
    uint64_t article;

    while ((article = search_sql_value(search_sql_begin(
                &site->sql, "SELECT article FROM pages", NULL, 0))) != 0) {
        website_drop_page(site, article, 0);
    }
}

/* An address has words of its headline. The row stays, so that the article
 * doesn't come back as a new one. Any page that waits may have the erased
 * words, so those of the other articles are read again. */
static void forget(struct website *site, struct store_view *view)
{
    search_sql_script(&site->sql,
                      "PRAGMA temp_store = MEMORY;"
                      "CREATE TEMP TABLE held (key INTEGER PRIMARY KEY);"
                      "BEGIN IMMEDIATE");
    list_held(site, view, ASSAY_KIND_VERDICT);
    list_held(site, view, ASSAY_KIND_CAPTURE);
    list_waiting(site);
    search_sql_script(
        &site->sql,
        "UPDATE articles SET url = NULL, etag = NULL,"
        " due = " WEBSITE_SQL_NOT_DUE
        " WHERE (id IN (SELECT article FROM signed)"
        "  OR visit > 0 AND (print != 0 OR due = " WEBSITE_SQL_NOT_DUE "))"
        " AND key NOT IN held;"
        "DELETE FROM absent"
        " WHERE article IN (SELECT id FROM articles WHERE url IS NULL);"
        "DELETE FROM backlog"
        " WHERE article IN (SELECT id FROM articles WHERE url IS NULL);"
        "UPDATE articles SET print = 0, due = " WEBSITE_SQL_DUE_CHANGED
        ", etag = NULL,"
        " modified = NULL WHERE key IN held"
        " AND id IN (SELECT article FROM pages)");
    if (search_sql_value(search_sql_begin(
            &site->sql, "SELECT 1 FROM sqlite_schema WHERE name = 'cited'",
            NULL, 0)) != 0) {
        search_sql_script(&site->sql,
                          "UPDATE cited SET title = NULL;"
                          "UPDATE findings SET was = NULL, now = NULL");
    }
    drop_pages(site);
    website_signed_forget(site);
    website_fact_set_text(site, WEBSITE_FACT_PROBLEM, assay_bytes_of(""));
    website_fact_set(site, WEBSITE_FACT_PROBLEM, WEBSITE_FINE);
    website_fact_set(site, WEBSITE_FACT_FILE_PRINT, 0);
    search_sql_end(&site->sql);
    (void)unlinkat(site->folder, WEBSITE_FILE, 0);
}

/* Old text lies in free space and in the log until both are rewritten. */
static void scrub(struct website *site)
{
    website_sweep(site, INT64_MAX);
    search_sql_script(&site->sql, "VACUUM");
    if (search_sql_value(search_sql_begin(
            &site->sql, "PRAGMA wal_checkpoint(TRUNCATE)", NULL, 0)) != 0) {
        (void)search_sql_ok(&site->sql, ASSAY_E_BUSY);
    }
}

static void wipe_open(struct website *site)
{
    struct store_view *view = NULL;

    if (!search_sql_ok(&site->sql,
                       store_view_begin(site->ledger, STORE_NOW, &view))) {
        return;
    }
    const uint64_t sum = sum_erasures(site, view);
    const bool is_due = sum != website_fact(site, WEBSITE_FACT_ERASURES);
    if (is_due) {
        forget(site, view);
    }
    store_view_end(view);
    if (is_due) {
        scrub(site);
        website_fact_set(site, WEBSITE_FACT_ERASURES, sum);
    }
}

void website_note_erasures(struct website *site)
{
    struct store_view *view = NULL;

    if (search_sql_ok(&site->sql,
                      store_view_begin(site->ledger, STORE_NOW, &view))) {
        website_fact_set(site, WEBSITE_FACT_ERASURES, sum_erasures(site, view));
    }
    store_view_end(view);
}

static enum assay_err count_erasures(struct store_ledger *ledger,
                                     uint64_t *count_out)
{
    struct store_erased_counts counts = {0, 0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_erased_counts_get(view, &counts);
    }
    store_view_end(view);
    *count_out = counts.changed;
    return err;
}

/* The file WEBSITE_ERASED has the ledger's count of erasures at the last wipe,
 * so that most calls need no database. */
static enum assay_err wipe(struct tidying *tidying)
{
    struct website site = {.ledger = tidying->ledger, .team = tidying->team};
    char path[WEBSITE_NAME_SIZE + sizeof(WEBSITE_ERASED)];
    uint64_t count = 0;
    uint64_t seen = 0;
    enum assay_err err = count_erasures(tidying->ledger, &count);

    if (err != ASSAY_OK || count == 0) {
        return err;
    }
    (void)snprintf(path, sizeof(path), "%.97s/" WEBSITE_ERASED, tidying->name);
    const int fd = openat(tidying->parent, path,
                          O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd < 0) {
        return errno == ENOENT ? ASSAY_OK : system_files_err(errno);
    }
    if (read(fd, &seen, sizeof(seen)) != sizeof(seen) || seen != count) {
        err = website_state_open(&site, tidying->parent, tidying->name);
        if (err == ASSAY_OK) {
            wipe_open(&site);
            err = site.sql.err;
        }
        website_state_close(&site);
        if (err == ASSAY_OK && pwrite(fd, &count, sizeof(count), 0) < 0) {
            err = system_files_err(errno);
        }
    }
    system_files_close(fd);
    return err;
}

enum assay_err website_wipe(struct store_ledger *ledger)
{
    return store_ledger_is_writable(ledger)
               ? each_site(&(struct tidying){.ledger = ledger}, wipe)
               : ASSAY_OK;
}

static enum assay_err prune(struct tidying *tidying)
{
    struct website site = {.ledger = tidying->ledger};
    char path[WEBSITE_NAME_SIZE + sizeof(WEBSITE_LOCK)];
    struct stat lock;

    (void)snprintf(path, sizeof(path), "%.97s/" WEBSITE_LOCK, tidying->name);
    if (fstatat(tidying->parent, path, &lock, AT_SYMLINK_NOFOLLOW) != 0 ||
        (store_teams_have(&tidying->desks, &tidying->team) &&
         (uint64_t)lock.st_mtime + UNUSED_MAX_S > tidying->now_s)) {
        return ASSAY_OK;
    }
    enum assay_err err =
        website_state_open(&site, tidying->parent, tidying->name);
    if (err == ASSAY_OK && website_state_lock(&site)) {
        search_sql_script(&site.sql, "BEGIN IMMEDIATE");
        drop_pages(&site);
        search_sql_end(&site.sql);
        website_sweep(&site, INT64_MAX);
        err = site.sql.err == ASSAY_OK
                  ? system_tree_remove(tidying->parent, tidying->name)
                  : site.sql.err;
    }
    website_state_close(&site);
    return err;
}

enum assay_err website_prune(struct store_ledger *ledger, uint64_t now_s)
{
    struct tidying tidying = {.ledger = ledger, .now_s = now_s};
    struct store_view *view = NULL;

    if (faccessat(store_ledger_dir_fd(ledger), STORE_PATH_WEBSITES, F_OK, 0) !=
        0) {
        return ASSAY_OK;
    }
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);
    if (err == ASSAY_OK) {
        err = store_own_teams(ledger, view, &tidying.desks);
    }
    store_view_end(view);
    if (err == ASSAY_OK) {
        err = each_site(&tidying, prune);
    }
    store_teams_clear(&tidying.desks);
    return err;
}

static uint64_t measure_pages(struct website *site, struct store_view *view)
{
    struct search_statement *hashes = search_sql_begin(
        &site->sql,
        "SELECT hash FROM (SELECT hash FROM litter"
        " UNION SELECT document_hash FROM pages"
        " UNION SELECT warc_hash FROM pages) WHERE length(hash) = 32",
        NULL, 0);
    uint64_t sum = 0;

    while (search_sql_next(hashes)) {
        struct store_list_query query = {.list = STORE_LIST_SHA256};
        struct store_row row;
        uint64_t cursor = 0;
        uint64_t size = 0;

        memcpy(query.id.hash, search_sql_bytes(hashes, 0).data,
               ASSAY_HASH_SIZE);
        if (store_list_next(view, &query, &cursor, &row) != ASSAY_OK &&
            store_captures_size(site->ledger, query.id.hash, &size) ==
                ASSAY_OK) {
            sum += size;
        }
    }
    search_sql_end(&site->sql);
    return sum;
}

static enum assay_err measure(struct tidying *tidying)
{
    struct website site = {.ledger = tidying->ledger};
    struct store_view *view = NULL;

    if (!assay_id_equal(&tidying->team, tidying->measured)) {
        return ASSAY_OK;
    }
    enum assay_err err =
        website_state_open(&site, tidying->parent, tidying->name);
    if (err == ASSAY_OK) {
        err = store_view_begin(site.ledger, STORE_NOW, &view);
    }
    if (err == ASSAY_OK) {
        tidying->size += website_file_size(&site) + measure_pages(&site, view);
    }
    store_view_end(view);
    website_state_close(&site);
    return err;
}

uint64_t website_unsigned_size(struct store_ledger *ledger,
                               const struct assay_id *team)
{
    struct tidying tidying = {.ledger = ledger, .measured = team};

    (void)each_site(&tidying, measure);
    return tidying.size;
}

static enum assay_err list_gone(struct tidying *tidying)
{
    struct website site = {.ledger = tidying->ledger};

    if (!assay_id_equal(&tidying->team, tidying->measured)) {
        return ASSAY_OK;
    }
    if (website_state_open(&site, tidying->parent, tidying->name) == ASSAY_OK) {
        struct search_statement *row = search_sql_begin(
            &site.sql,
            "SELECT url FROM absent CROSS JOIN articles ON id = article"
            " WHERE misses >= 2 AND moved_to = 0 AND url NOT NULL",
            NULL, 0);

        while (search_sql_next(row)) {
            const struct assay_id key =
                store_url_key(search_sql_bytes(row, 0), STORE_URL_PAGE);

            assay_buffer_add(tidying->gone,
                             (struct assay_bytes){key.hash, ASSAY_ID_SIZE});
        }
        search_sql_end(&site.sql);
    }
    website_state_close(&site);
    return ASSAY_OK;
}

void website_list_gone(struct store_ledger *ledger, const struct assay_id *team,
                       struct assay_buffer *keys)
{
    struct tidying tidying = {.ledger = ledger, .measured = team, .gone = keys};

    (void)each_site(&tidying, list_gone);
}
