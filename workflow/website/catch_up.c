/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The newest unsigned addresses are read before any withdrawal is proposed.
 */
#include "catch_up.h"

#define SOUGHT_MAX 300

void website_catch_up_note(struct website_run *run, uint64_t signed_s)
{
    if (website_fact(run->site, WEBSITE_FACT_WATCHED_S) == 0 &&
        search_sql_value(search_sql_begin(
            run->sql, "SELECT 1 FROM articles WHERE visit > 0", NULL, 0)) ==
            0) {
        /* Many articles state only their day. */
        website_fact_set(run->site, WEBSITE_FACT_WATCHED_S,
                         signed_s - signed_s % WEBSITE_DAY_S);
    }
}

void website_catch_up_choose(struct website_run *run)
{
    struct website *site = run->site;
    const uint64_t since_s = website_fact(site, WEBSITE_FACT_WATCHED_S);

    if (since_s == 0) {
        return;
    }
    const uint64_t seen = website_fact(site, WEBSITE_FACT_SOUGHT_ID);
    const uint64_t last = search_sql_value(
        search_sql_begin(run->sql, "SELECT max(id) FROM articles", NULL, 0));
    if (last == seen) {
        return;
    }
    SEARCH_SQL_RUN(
        run->sql,
        "WITH unread AS (SELECT id, max(published_s, map_stamp, api_stamp) at"
        "  FROM articles WHERE id > ?1 AND due = " WEBSITE_SQL_DUE_OLD
        " AND NOT is_signed AND is_inside >= ?2)"
        " INSERT OR IGNORE INTO sought SELECT id FROM unread"
        " WHERE at >= ?3 OR (SELECT count(*) FROM unread) <= ?4"
        " ORDER BY at DESC LIMIT ?4",
        seen, website_is_narrow(site), since_s, SOUGHT_MAX);
    website_fact_set(site, WEBSITE_FACT_SOUGHT_ID, last);
}

bool website_catch_up_is_due(struct website_run *run)
{
    const bool has_lost_markup =
        run->marked_count == 0 && run->replaced_count > 0;

    return run->served_count > 0 && !has_lost_markup &&
           search_sql_value(
               SEARCH_SQL(run->sql,
                          "SELECT 1 FROM articles WHERE url NOT NULL"
                          " AND is_inside >= ? AND " WEBSITE_IS_SOUGHT,
                          website_is_narrow(run->site))) != 0;
}

/* Whether the claim was signed from a page that is not known to be online. */
static bool may_have_moved(struct website_run *run, uint64_t claim)
{
    return search_sql_value(SEARCH_SQL(
               run->sql,
               "SELECT 1 FROM signed CROSS JOIN articles ON id = article"
               " WHERE claim = ?"
               " AND (print = 0 OR id IN (SELECT article FROM absent))",
               claim)) != 0;
}

bool website_catch_up_wants(struct website_run *run,
                            const struct website_reading *page)
{
    const uint64_t since_s = website_fact(run->site, WEBSITE_FACT_WATCHED_S);

    return (since_s != 0 && page->published_s >= since_s) ||
           may_have_moved(run, page->claim);
}

void website_catch_up_leave(struct website_run *run, uint64_t article)
{
    SEARCH_SQL_RUN(run->sql, "DELETE FROM sought WHERE article = ?", article);
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET visit = 0, failures = 0, retry_s = 0"
                   " WHERE id = ?",
                   article);
}
