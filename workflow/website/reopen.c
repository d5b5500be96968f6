/* SPDX-License-Identifier: Apache-2.0 */
#include "reopen.h"

#include "../signed_article.h"
#include "store/chain/item.h"
#include "store/desk/imports.h"
#include "store/lists.h"

#define KEY_SIZE 256

static bool has_found(struct website *site, enum assay_err err)
{
    return search_sql_ok(&site->sql, assay_allow_not_found(err)) &&
           err == ASSAY_OK;
}

void website_reopen_article(struct website *site, uint64_t article)
{
    SEARCH_SQL_RUN(
        &site->sql,
        "UPDATE articles SET due = " WEBSITE_SQL_DUE_CHANGED
        ", print = ?, retry_s = 0,"
        " etag = NULL, modified = NULL WHERE id = ? AND url NOT NULL",
        WEBSITE_REOPENED, article);
    SEARCH_SQL_RUN(&site->sql,
                   "UPDATE absent SET is_settled = 0, is_pending = 0,"
                   " misses = 1 WHERE article = ? AND is_settled",
                   article);
    SEARCH_SQL_RUN(&site->sql, "DELETE FROM declined WHERE article = ?",
                   article);
}

static void reopen_import(struct website *site, struct store_view *view,
                          const struct store_row *import)
{
    struct store_row row = *import;

    while (has_found(site, store_import_step(view, &import->record, &row))) {
        const uint64_t article = search_sql_value(SEARCH_SQL(
            &site->sql, "SELECT article FROM signed WHERE lsn = ?", row.lsn));

        if (article != 0 && workflow_article_of(view, &row.record).has_copy) {
            website_reopen_article(site, article);
        }
    }
}

void website_reopen_undone(struct website *site, struct store_view *view)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_RETRACT};
    uint64_t lsn = website_fact(site, WEBSITE_FACT_RETRACTED_LSN);
    struct store_item item;
    struct store_row import;
    struct store_row row;

    while (has_found(site, store_list_next(view, &query, &lsn, &row))) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on != NULL &&
            has_found(site, store_view_by_id(view, on, &import)) &&
            import.record.payload.kind == ASSAY_KIND_IMPORT &&
            has_found(site, store_item_fill(view, &import, false, &item)) &&
            item.is_retracted) {
            reopen_import(site, view, &import);
        }
        website_fact_set(site, WEBSITE_FACT_RETRACTED_LSN, lsn);
    }
}

enum assay_err website_postpone(struct website *site, const char *url)
{
    const enum assay_err err = website_settle(site, url);

    website_reopen_article(site, website_article_id(site, assay_bytes_of(url)));
    return err == ASSAY_OK ? site->sql.err : err;
}

enum assay_err website_decline(struct website *site, const char *url,
                               const char *key)
{
    struct search_statement *add =
        SEARCH_SQL(&site->sql,
                   "INSERT OR IGNORE INTO declined"
                   " SELECT id, ?2 FROM articles WHERE key = ?1",
                   website_key(assay_bytes_of(url)));

    search_sql_bind(add, 2, assay_bytes_of(key));
    (void)search_sql_value(add);
    return site->sql.err;
}

/* 0 after the last. */
static uint64_t next_accepted(struct website *site, uint64_t after,
                              website_accepts_fn accepts, const void *context)
{
    struct search_statement *row = SEARCH_SQL(
        &site->sql,
        "SELECT id, url, question FROM declined CROSS JOIN articles"
        " ON id = article WHERE article > ? AND url NOT NULL ORDER BY article",
        after);
    char key[KEY_SIZE];
    uint64_t article = 0;

    while (article == 0 && search_sql_next(row)) {
        website_column(row, 2, key, sizeof(key));
        if (accepts(context, search_sql_bytes(row, 1), key)) {
            article = search_sql_number(row, 0);
        }
    }
    search_sql_end(&site->sql);
    return article;
}

enum assay_err website_reopen(struct website *site, website_accepts_fn accepts,
                              const void *context)
{
    uint64_t article = 0;

    while ((article = next_accepted(site, article, accepts, context)) != 0) {
        search_sql_script(&site->sql, "BEGIN IMMEDIATE");
        website_reopen_article(site, article);
        search_sql_end(&site->sql);
    }
    return site->sql.err;
}
