/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Old articles without markup never keep one with markup from being proposed.
 * An import without --archive ignores them, and they don't change the exit
 * code.
 */
#include "backlog.h"

/* A person has to type the claim of each. */
#define OFFERED_MAX 100

void website_backlog_add(struct website_run *run, uint64_t article)
{
    SEARCH_SQL_RUN(run->sql, "INSERT OR IGNORE INTO backlog VALUES (?)",
                   article);
}

void website_backlog_remove(struct website_run *run, uint64_t article)
{
    SEARCH_SQL_RUN(run->sql, "DELETE FROM backlog WHERE article = ?", article);
}

uint64_t website_backlog_room(struct website_run *run)
{
    if (!run->options->takes_archive || website_is_full(run->site)) {
        return 0;
    }
    return search_sql_value(SEARCH_SQL(
        run->sql,
        "SELECT max(0, min(? - total(is_old AND is_bare), ? - count(*)))"
        " FROM pages",
        OFFERED_MAX, WEBSITE_PENDING_MAX));
}

void website_backlog_make_due(struct website_run *run)
{
    const uint64_t room = website_backlog_room(run);

    if (room == 0 || !website_goes_on(run)) {
        return;
    }
    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET due = " WEBSITE_SQL_DUE_OLD
                   ", print = 0, visit = 0,"
                   " etag = NULL, modified = NULL WHERE id IN (SELECT id"
                   "  FROM backlog CROSS JOIN articles ON id = article"
                   "  WHERE url NOT NULL AND is_inside >= ?"
                   "  ORDER BY published_s DESC LIMIT ?)",
                   website_is_narrow(run->site), room);
    search_sql_script(run->sql,
                      "DELETE FROM backlog WHERE article IN"
                      " (SELECT id FROM articles WHERE " WEBSITE_IS_DUE
                      " AND due = " WEBSITE_SQL_DUE_OLD ")");
    search_sql_end(run->sql);
}

bool website_backlog_give_way(struct website_run *run)
{
    while (website_is_full(run->site)) {
        const uint64_t id = search_sql_value(search_sql_begin(
            run->sql,
            "SELECT article FROM pages WHERE is_old AND is_bare"
            " ORDER BY version DESC",
            NULL, 0));

        if (id == 0) {
            return false;
        }
        search_sql_script(run->sql, "BEGIN IMMEDIATE");
        website_drop_page(run->site, id, run->now_s + WEBSITE_DAY_S);
        website_backlog_add(run, id);
        search_sql_end(run->sql);
    }
    return true;
}
