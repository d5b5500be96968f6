/* SPDX-License-Identifier: Apache-2.0 */
#include "website.h"

#include "../capture/page_title.h"
#include "absences.h"
#include "list_table.h"
#include "protocol/key.h"
#include "protocol/text.h"
#include "state.h"
#include "store/captures/captures.h"
#include "store/contents.h"
#include "store/handle.h"
#include "system/files.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* More than a fetch can bring. */
#define FILE_SIZE_MAX ((size_t)ASSAY_CAPTURE_MAX)

static void name_folder(const struct assay_id *team, const char *url,
                        char name_out[WEBSITE_NAME_SIZE])
{
    const size_t team_len = (size_t)2 * ASSAY_ID_SIZE;
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(assay_bytes_of(url), hash);
    (void)sodium_bin2hex(name_out, team_len + 1, team->hash, ASSAY_ID_SIZE);
    name_out[team_len] = '-';
    (void)sodium_bin2hex(name_out + team_len + 1,
                         WEBSITE_NAME_SIZE - team_len - 1, hash,
                         (WEBSITE_NAME_SIZE - team_len - 2) / 2);
}

static enum assay_err open_site(struct store_ledger *ledger,
                                const struct assay_id *team, const char *url,
                                struct website **site_out)
{
    const struct timespec now[2] = {{.tv_sec = (time_t)website_now_s()},
                                    {.tv_sec = (time_t)website_now_s()}};
    char name[WEBSITE_NAME_SIZE];
    int parent = -1;

    /* Without SQLite, no erasure could check the folder that is made here. */
    if (search_sql_load() != ASSAY_OK) {
        return ASSAY_E_LIBRARY;
    }
    struct website *site = malloc(sizeof(*site));
    if (site == NULL) {
        return ASSAY_E_NOMEM;
    }
    *site = (struct website){
        .ledger = ledger, .team = *team, .folder = -1, .lock = -1};
    (void)snprintf(site->url, sizeof(site->url), "%s", url);
    name_folder(team, url, name);
    enum assay_err err = system_files_subfolder(
        store_ledger_dir(ledger), STORE_PATH_WEBSITES, true, &parent);
    if (err == ASSAY_OK) {
        err = website_state_open(site, parent, name);
    }
    system_files_close(parent);
    if (err != ASSAY_OK) {
        website_close(site);
        return err;
    }
    (void)futimens(site->lock, now);
    *site_out = site;
    return ASSAY_OK;
}

enum assay_err website_open(struct store_ledger *ledger,
                            const struct assay_id *team, const char *url,
                            struct website **site_out)
{
    return assay_text_is_url(assay_bytes_of(url))
               ? open_site(ledger, team, url, site_out)
               : ASSAY_E_MALFORMED;
}

enum assay_err website_open_cited(struct store_ledger *ledger,
                                  const struct assay_id *team, bool makes,
                                  struct website **site_out)
{
    static const char url[] = "cited";
    char path[sizeof(STORE_PATH_WEBSITES) + WEBSITE_NAME_SIZE] =
        STORE_PATH_WEBSITES "/";

    name_folder(team, url, path + sizeof(STORE_PATH_WEBSITES));
    return makes || faccessat(store_ledger_dir_fd(ledger), path, F_OK, 0) == 0
               ? open_site(ledger, team, url, site_out)
               : ASSAY_E_NOT_FOUND;
}

void website_close(struct website *site)
{
    if (site == NULL) {
        return;
    }
    if (site->has_litter) {
        website_sweep(site, website_now_s());
    }
    website_state_close(site);
    store_captures_release(site->page);
    assay_buffer_clear(&site->file);
    for (size_t i = 0; i < sizeof(site->texts) / sizeof(site->texts[0]); i++) {
        assay_buffer_clear(&site->texts[i]);
    }
    free(site);
}

const char *website_url(const struct website *site)
{
    return site->url;
}

bool website_file(struct website *site, struct assay_bytes *bytes_out)
{
    char type[ASSAY_NAME_MAX + 1];
    uint8_t hash[ASSAY_HASH_SIZE];
    struct stat status;
    int fd = -1;

    if (site->file_print == 0 &&
        website_fact(site, WEBSITE_FACT_FORM) == WEBSITE_IS_FILE &&
        system_files_open(site->folder, WEBSITE_FILE, &fd, &status) ==
            ASSAY_OK) {
        assay_buffer_clear(&site->file);
        if (system_files_load(fd, FILE_SIZE_MAX, -1, &site->file) == ASSAY_OK) {
            assay_hash(assay_buffer_bytes(&site->file), hash);
            site->file_print = website_print(hash);
        }
        website_fact_text(site, WEBSITE_FACT_FILE_PRINT, type, sizeof(type));
        site->file_charset = capture_charset(assay_bytes_of(type));
        system_files_close(fd);
    }
    if (site->file_print != 0) {
        *bytes_out = assay_buffer_bytes(&site->file);
    }
    return site->file_print != 0;
}

bool website_file_is_old(struct website *site)
{
    return website_fact(site, WEBSITE_FACT_FILE_IS_OLD) != 0;
}

const struct assay_charset *website_file_charset(const struct website *site)
{
    return site->file_charset;
}

/* Moves the cursor, and copies the row's texts. False after the last. */
static bool step(struct website *site, struct website_cursor *cursor,
                 struct website_article *article)
{
    struct search_statement *row = SEARCH_SQL(
        &site->sql,
        "SELECT url, document, warc, published_s, id, is_changed, date,"
        " language, is_old AND is_bare"
        " FROM pages CROSS JOIN articles ON id = article"
        " LEFT JOIN feed_entries USING (key) WHERE version <= ?1"
        " AND (?3 = 0 OR (published_s, -id) < (?2, -?3))"
        " AND NOT (?4 AND is_old AND is_bare)"
        " ORDER BY published_s DESC, id LIMIT 1",
        site->version, cursor->published_s, cursor->id, site->hides_backlog);
    const bool has_row = search_sql_next(row);

    for (int i = 0; has_row && i < 3; i++) {
        site->texts[i].len = 0;
        assay_buffer_add(&site->texts[i], search_sql_bytes(row, i));
        assay_buffer_add_byte(&site->texts[i], 0);
        if (search_sql_ok(&site->sql, assay_buffer_err(&site->texts[i]))) {
            site->texts[i].len--;
        }
    }
    if (has_row) {
        cursor->published_s = search_sql_number(row, 3);
        cursor->id = search_sql_number(row, 4);
        article->is_changed = search_sql_number(row, 5) != 0;
        article->is_backlog = search_sql_number(row, 8) != 0;
        website_column(row, 6, article->feed_date, WEBSITE_FEED_TEXT_SIZE);
        website_column(row, 7, article->feed_language, WEBSITE_FEED_TEXT_SIZE);
    }
    search_sql_end(&site->sql);
    return has_row && site->sql.err == ASSAY_OK;
}

static enum assay_err load_page(struct website *site,
                                struct website_article *article)
{
    struct assay_capture *parts = article->saved.parts;

    for (size_t part = CAPTURE_DOCUMENT; part <= CAPTURE_WARC; part++) {
        article->saved.has[part] = true;
        if (assay_capture_read(assay_buffer_bytes(&site->texts[1 + part]),
                               &parts[part], NULL) != ASSAY_OK ||
            !store_captures_has(site->ledger, parts[part].sha256)) {
            return ASSAY_E_NOT_FOUND;
        }
    }
    store_captures_release(site->page);
    site->page = ASSAY_BYTES_NONE;
    const enum assay_err err =
        store_captures_read(site->ledger, parts->sha256, &site->page);
    article->url = (const char *)site->texts[0].data;
    article->page = site->page;
    article->charset = capture_charset(parts->media_type);
    return err == ASSAY_E_CORRUPT ? ASSAY_E_NOT_FOUND : err;
}

/* Another followed address may have removed the same bytes. */
static void ask_again(struct website *site, uint64_t article)
{
    search_sql_script(&site->sql, "BEGIN IMMEDIATE");
    website_drop_page(site, article, 0);
    SEARCH_SQL_RUN(&site->sql,
                   "UPDATE articles SET due = " WEBSITE_SQL_DUE_CHANGED
                   ", print = 0, etag = NULL,"
                   " modified = NULL WHERE id = ?",
                   article);
    search_sql_end(&site->sql);
}

static bool has_erased_twin(struct website *site, uint64_t published_s)
{
    uint64_t key = 0;

    do {
        key = search_sql_value(SEARCH_SQL(
            &site->sql,
            "SELECT min(key) FROM articles INDEXED BY forgotten"
            " WHERE url IS NULL AND published_s = ? AND had_markup AND key > ?",
            published_s, key));
    } while (key != 0 && !website_is_unlisted(site, key));
    return key != 0 && published_s != 0;
}

enum assay_err website_next_pending(struct website *site,
                                    struct website_cursor *cursor,
                                    struct website_article *article_out)
{
    struct website_article article = {.url = NULL};

    if (cursor->id == 0) {
        site->version = search_sql_value(search_sql_begin(
            &site->sql, "SELECT max(version) FROM pages", NULL, 0));
    }
    while (step(site, cursor, &article)) {
        const enum assay_err err = load_page(site, &article);

        if (err == ASSAY_OK) {
            article.may_be_erased = has_erased_twin(site, cursor->published_s);
            *article_out = article;
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        ask_again(site, cursor->id);
    }
    return site->sql.err == ASSAY_OK ? ASSAY_E_NOT_FOUND : site->sql.err;
}

enum assay_err website_settle(struct website *site, const char *url)
{
    search_sql_script(&site->sql, "BEGIN IMMEDIATE");
    if (strcmp(url, site->url) == 0) {
        website_fact_set(site, WEBSITE_FACT_FILE_SETTLED,
                         site->file_print != 0
                             ? site->file_print
                             : website_fact(site, WEBSITE_FACT_FILE_PRINT));
    }
    const uint64_t article = search_sql_value(
        SEARCH_SQL(&site->sql,
                   "SELECT id FROM articles JOIN pages ON id = article"
                   " WHERE key = ?1 AND (?2 = 0 OR version <= ?2)",
                   website_key(assay_bytes_of(url)), site->version));
    if (article != 0) {
        website_drop_page(site, article, 0);
    }
    search_sql_end(&site->sql);
    return site->sql.err;
}

static void count(struct website *site, struct website_status *status)
{
    const bool is_full = website_is_full(site);
    const uint64_t least = website_fact(site, WEBSITE_FACT_TAKES_ARCHIVE) != 0
                               ? WEBSITE_DUE_OLD
                               : WEBSITE_DUE_CHANGED;
    struct search_statement *row = SEARCH_SQL(
        &site->sql,
        "SELECT (SELECT count(*) FROM pages"
        "  WHERE NOT (?4 AND is_old AND is_bare)),"
        " (SELECT total(is_changed) FROM pages),"
        " EXISTS (SELECT 1 FROM articles WHERE due >= ?2 AND " WEBSITE_IS_DUE
        "  AND failures = 0 AND is_inside >= ?1)"
        " OR EXISTS (SELECT 1 FROM lists"
        "  WHERE due >= ?2 AND visit < ?3 AND NOT is_guess)",
        website_is_narrow(site), least, website_fact(site, WEBSITE_FACT_VISITS),
        site->hides_backlog);

    if (search_sql_next(row)) {
        status->pending_count = search_sql_number(row, 0);
        status->changed_count = search_sql_number(row, 1);
        status->has_more = !is_full && status->problem != WEBSITE_NO_ROOM &&
                           search_sql_number(row, 2) > 0;
    }
    search_sql_end(&site->sql);
    if (status->problem == WEBSITE_FULL && !is_full) {
        status->problem = WEBSITE_FINE;
        status->sentence[0] = '\0';
    }
}

enum assay_err website_brief_status(struct website *site,
                                    struct website_status *status_out)
{
    const uint64_t problem = website_fact(site, WEBSITE_FACT_PROBLEM);
    struct website_status status = {
        .visited_s = website_fact(site, WEBSITE_FACT_VISITED_S),
        .wait_s = website_fact(site, WEBSITE_FACT_WAIT_S),
        .is_visiting = website_state_is_locked(site),
        .is_file = website_fact(site, WEBSITE_FACT_FORM) == WEBSITE_IS_FILE,
        .problem = problem < WEBSITE_PROBLEM_COUNT
                       ? (enum website_problem)problem
                       : WEBSITE_FINE};

    website_fact_text(site, WEBSITE_FACT_PROBLEM, status.sentence,
                      sizeof(status.sentence));
    count(site, &status);
    status.pending_count += website_absences_pending(site);
    if (status.is_file) {
        status.pending_count = website_pending_version(site) != 0;
    }
    status.has_many_changed =
        status.changed_count > 0 &&
        website_fact(site, WEBSITE_FACT_MANY_CHANGED) != 0;
    if (status.has_many_changed &&
        (website_fact(site, WEBSITE_FACT_FAILURES) == 0 ||
         status.problem == WEBSITE_FINE)) {
        status.problem = WEBSITE_MANY_CHANGED;
        (void)snprintf(status.sentence, sizeof(status.sentence),
                       "Most of the articles that were read again have changed "
                       "at once. Check the website before you sign these "
                       "changes.");
    }
    if (site->sql.err == ASSAY_OK) {
        *status_out = status;
    }
    return site->sql.err;
}

enum assay_err website_status(struct website *site,
                              struct website_status *status_out)
{
    struct website_status status;
    const enum assay_err err = website_brief_status(site, &status);
    struct search_statement *row =
        SEARCH_SQL(&site->sql,
                   "SELECT count(*), total(" WEBSITE_IS_DUE " AND print = 0)"
                   "  + (SELECT count(*) FROM backlog), total(is_gone)"
                   " FROM articles WHERE is_inside >= ?",
                   website_is_narrow(site));

    if (err == ASSAY_OK && search_sql_next(row)) {
        status.known_count = search_sql_number(row, 0);
        status.unread_count = search_sql_number(row, 1);
        status.gone_count = search_sql_number(row, 2);
        *status_out = status;
    }
    search_sql_end(&site->sql);
    return site->sql.err;
}

uint64_t website_pending_version(struct website *site)
{
    if (website_fact(site, WEBSITE_FACT_FORM) == WEBSITE_IS_FILE) {
        const uint64_t print = website_fact(site, WEBSITE_FACT_FILE_PRINT);

        return print != website_fact(site, WEBSITE_FACT_FILE_SETTLED) ? print
                                                                      : 0;
    }
    return search_sql_value(SEARCH_SQL(
        &site->sql,
        "SELECT ? + (SELECT total(seq) FROM sqlite_sequence"
        "  WHERE name = 'pages') WHERE ? OR EXISTS (SELECT 1 FROM pages)",
        website_fact(site, WEBSITE_FACT_ABSENCES),
        website_absences_pending(site)));
}

const char *website_problem_word(enum website_problem problem)
{
#define WEBSITE_PROBLEM_WORD(name, word) word,
    static const char *const words[] = {
        WEBSITE_PROBLEM_MAP(WEBSITE_PROBLEM_WORD)};
#undef WEBSITE_PROBLEM_WORD

    return words[problem];
}
