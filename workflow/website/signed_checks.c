/* SPDX-License-Identifier: Apache-2.0 */
#include "signed_checks.h"

#include "../signed_article.h"
#include "../stored_check.h"
#include "articles.h"
#include "catch_up.h"
#include "protocol/record/earlier.h"
#include "reopen.h"
#include "store/lists.h"
#include "store/log.h"
#include "store/public/cover.h"
#include "store/url/split.h"

#include <stdio.h>
#include <stdlib.h>

/* Verdicts that are indexed in one transaction. */
#define BATCH_MAX 5000

struct reader {
    struct website_run *run;
    struct store_view *view;
    struct workflow_check *held;
};

static bool has_found(const struct reader *reader, enum assay_err err)
{
    return search_sql_ok(reader->run->sql, assay_allow_not_found(err)) &&
           err == ASSAY_OK;
}

/* Close it in any case. */
static bool open_reader(struct website_run *run, struct reader *reader)
{
    struct website *site = run->site;

    *reader =
        (struct reader){.run = run, .held = calloc(1, sizeof(*reader->held))};
    if (reader->held == NULL) {
        (void)search_sql_ok(run->sql, ASSAY_E_NOMEM);
        return false;
    }
    return has_found(reader,
                     store_view_begin(site->ledger, STORE_NOW, &reader->view));
}

static void close_reader(struct reader *reader)
{
    store_view_end(reader->view);
    if (reader->held != NULL) {
        workflow_check_clear(reader->held);
    }
    free(reader->held);
}

static bool read_own_check(const struct reader *reader)
{
    struct store_log log;

    return has_found(reader,
                     store_log_find(reader->view,
                                    assay_record_log(&reader->held->row.record),
                                    &log)) &&
           assay_id_equal(&log.team, &reader->run->site->team) &&
           has_found(reader, workflow_check_read(reader->view, reader->held));
}

static bool is_watched(const struct website_run *run, const char *url)
{
    const struct store_url parts = store_url_split(assay_bytes_of(url));

    return (run->form != WEBSITE_IS_ARTICLE && website_is_own(run, url) &&
            parts.path.len + parts.query.len > 0) ||
           website_article_id(run->site, assay_bytes_of(url)) != 0;
}

/* The website may have moved here from another domain. */
static void note_elsewhere(const struct reader *reader, const char *url)
{
    if (url != NULL) {
        struct search_statement *add = SEARCH_SQL(
            reader->run->sql, "INSERT OR REPLACE INTO elsewhere VALUES (?, ?)",
            website_text_print(reader->held->claim.text));

        search_sql_bind(add, 2, assay_bytes_of(url));
        (void)search_sql_next(add);
    }
}

static void index_check(const struct reader *reader)
{
    struct website_run *run = reader->run;
    const struct workflow_check *held = reader->held;
    const struct workflow_article article =
        workflow_article_of(reader->view, &held->row.record);
    const struct assay_bytes page = article.url;
    char link[ASSAY_URL_MAX + 1];
    char url[ASSAY_URL_MAX + 1];

    if (page.len == 0) {
        return;
    }
    (void)snprintf(link, sizeof(link), "%.*s", (int)page.len,
                   (const char *)page.data);
    if (!website_resolve(run->site->url, link, url)) {
        return;
    }
    if (!is_watched(run, url)) {
        note_elsewhere(reader, article.has_copy ? url : NULL);
        return;
    }
    if (article.has_copy) {
        website_catch_up_note(run, held->row.record.payload.time_s);
    }
    const uint64_t key = website_key(assay_bytes_of(url));
    struct search_statement *add = SEARCH_SQL(
        run->sql,
        "INSERT INTO articles (key, is_inside, url, due, is_signed)"
        " VALUES (?1, ?2, ?3, " WEBSITE_SQL_DUE_OLD ", 1)"
        " ON CONFLICT DO UPDATE SET is_signed = 1, url = ifnull(url, ?3)",
        key, website_is_inside(run, url));
    search_sql_bind(add, 3, assay_bytes_of(url));
    (void)search_sql_next(add);
    SEARCH_SQL_RUN(run->sql,
                   "INSERT OR REPLACE INTO signed"
                   " SELECT ?, id, ? FROM articles WHERE key = ?",
                   held->row.lsn, website_text_print(held->claim.text), key);
    /* Released versions settled the pages of such checks unread. */
    if (website_fact(run->site, WEBSITE_FACT_HAS_REOPENED) == 0 &&
        !held->has_newer && workflow_check_was_removed(reader->view, held)) {
        website_reopen_article(
            run->site, website_article_id(run->site, assay_bytes_of(url)));
    }
}

/* A repair can give the records other numbers. */
static uint64_t last_indexed(const struct reader *reader)
{
    struct website *site = reader->run->site;
    const uint64_t lsn = website_fact(site, WEBSITE_FACT_SIGNED_LSN);
    struct store_row row;

    if (lsn == 0 || (store_view_by_lsn(reader->view, lsn, &row) == ASSAY_OK &&
                     website_print(row.record.id.hash) ==
                         website_fact(site, WEBSITE_FACT_SIGNED_ID))) {
        return lsn;
    }
    website_signed_forget(site);
    website_fact_set(site, WEBSITE_FACT_RETRACTED_LSN, 0);
    return 0;
}

/* False after the last. */
static bool index_some(const struct reader *reader)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_VERDICT};
    struct store_row *row = &reader->held->row;
    uint64_t lsn = last_indexed(reader);
    uint64_t id = 0;
    size_t count = 0;

    for (; count < BATCH_MAX &&
           has_found(reader, store_list_next(reader->view, &query, &lsn, row));
         count++) {
        id = website_print(row->record.id.hash);
        if (read_own_check(reader)) {
            index_check(reader);
        }
    }
    if (count > 0) {
        website_fact_set(reader->run->site, WEBSITE_FACT_SIGNED_LSN, lsn);
        website_fact_set(reader->run->site, WEBSITE_FACT_SIGNED_ID, id);
    }
    if (count < BATCH_MAX) {
        website_fact_set(reader->run->site, WEBSITE_FACT_HAS_REOPENED, 1);
        website_reopen_undone(reader->run->site, reader->view);
    }
    return count == BATCH_MAX;
}

static void compare_copy(const struct reader *reader,
                         const struct workflow_article *article,
                         const struct website_reading *page,
                         struct website_signed *found)
{
    struct fmt_table table;

    fmt_table_init(&table);
    found->copy_count++;
    if (workflow_article_read(reader->view, article, &table)) {
        const struct website_reading copy =
            website_read_table(&table, article->url);

        found->same_count +=
            copy.print == page->print && copy.texts == page->texts;
        found->has_same_texts |= copy.texts == page->texts;
        found->readable_count++;
        found->is_newer |= workflow_age_is_older(
            page->age,
            workflow_age_of_copy(reader->view, article, copy.age.stated_s));
        found->had_markup |= copy.review_count > 0;
        found->has_same_title |= copy.title == page->title;
        found->is_taken_back |= website_reading_takes_back(page, &copy);
        found->may_have_lost |=
            copy.details != 0 && copy.details != page->details;
    }
    fmt_table_clear(&table);
}

/* A correction may have been signed while a removal was left open. */
static bool earlier_copy_has_more(const struct reader *reader,
                                  const struct website_reading *page)
{
    struct website_signed earlier = {.check_count = 0};
    struct store_row row = reader->held->row;

    for (size_t i = 1; i < WORKFLOW_ARTICLE_VERSIONS_MAX &&
                       workflow_article_step_back(reader->view, &row);
         i++) {
        const struct workflow_article article =
            workflow_article_of(reader->view, &row.record);

        compare_copy(reader, &article, page, &earlier);
    }
    return earlier.may_have_lost || earlier.is_taken_back;
}

static void count_check(struct reader *reader,
                        const struct website_reading *page,
                        struct website_signed *found)
{
    const struct workflow_check *held = reader->held;
    const struct workflow_article article =
        workflow_article_of(reader->view, &held->row.record);

    if (held->has_newer) {
        found->has_moved = true;
        return;
    }
    if (held->is_withdrawn) {
        found->was_withdrawn |= workflow_article_has_dropped(&held->item);
        return;
    }
    found->check_count++;
    found->may_withdraw |= held->is_public || article.has_copy ||
                           assay_has_earlier(&held->row.record);
    if (page != NULL && article.has_copy) {
        compare_copy(reader, &article, page, found);
        found->may_have_lost =
            found->may_have_lost || earlier_copy_has_more(reader, page);
    }
}

/* The view begins inside the transaction, so that an erasure's wipe can't come
 * between reading an address and storing it. */
void website_signed_update(struct website_run *run)
{
    struct reader reader;
    bool has_more = true;

    if (website_fact(run->site, WEBSITE_FACT_HAS_REOPENED) == 0) {
        website_fact_set(run->site, WEBSITE_FACT_SIGNED_LSN, 0);
    }
    while (has_more && website_goes_on(run)) {
        search_sql_script(run->sql, "BEGIN IMMEDIATE");
        has_more = open_reader(run, &reader) && index_some(&reader);
        close_reader(&reader);
        search_sql_end(run->sql);
    }
}

void website_signed_forget(struct website *site)
{
    search_sql_script(&site->sql,
                      "DELETE FROM signed; DELETE FROM elsewhere;"
                      "UPDATE articles SET is_signed = 0 WHERE is_signed");
    website_fact_set(site, WEBSITE_FACT_SIGNED_LSN, 0);
}

struct website_signed website_signed_of(struct website_run *run,
                                        uint64_t article,
                                        const struct website_reading *page)
{
    struct website_signed found = {.check_count = 0};
    struct reader reader;
    const bool is_open = open_reader(run, &reader);
    uint64_t lsn = 0;

    while (is_open &&
           (lsn = search_sql_value(SEARCH_SQL(
                run->sql,
                "SELECT min(lsn) FROM signed WHERE article = ? AND lsn > ?",
                article, lsn))) != 0) {
        if (has_found(&reader,
                      store_view_by_lsn(reader.view, lsn, &reader.held->row)) &&
            read_own_check(&reader)) {
            count_check(&reader, page, &found);
        }
    }
    close_reader(&reader);
    found.has_moved &= found.check_count == 0;
    found.was_withdrawn &= found.check_count == 0;
    return found;
}

uint64_t website_signed_twin(struct website_run *run, uint64_t claim)
{
    return search_sql_value(SEARCH_SQL(
        run->sql,
        "SELECT id FROM signed CROSS JOIN articles ON id = article"
        " WHERE claim = ? AND visit < ? AND is_signed ORDER BY lsn DESC",
        claim, run->number));
}
