/* SPDX-License-Identifier: Apache-2.0 */
/*
 * After the first, each visit reads:
 *
 * - every new article;
 * - every article that a feed, a sitemap or WordPress reports as changed,
 *   however old it is;
 * - up to 100 articles that have left a sitemap, and 30 that an earlier visit
 *   didn't find or whose withdrawal waits for an answer;
 * - the page from which a new article's claim was already signed;
 * - the 30 articles with markup or a signed check that were read longest ago,
 *   10 from the last 14 days, and 5 without markup.
 *
 * Only the markup, a lost link, and a title, date or language that the check
 * takes from the page count as a change. If at least ten articles have changed,
 * and they are most of those that were read again, the visit warns and reads
 * all the others.
 */
#include "articles.h"

#include "backlog.h"
#include "catch_up.h"
#include "read_article.h"
#include "signed_checks.h"
#include "store/url/split.h"

/* Many sites don't tell when an article has changed. So each visit reads some
 * again: signed ones and those with markup, recent ones, and others, which may
 * gain markup. */
#define AGAIN_MARKED 30
#define AGAIN_RECENT 10
#define AGAIN_BARE 5

/* Those that were missed once, or whose withdrawal is proposed. */
#define AGAIN_ABSENT 30

/* Articles with the claim of a new page that are read to see if one has moved.
 */
#define TWINS_MAX 3

/* So many new and changed ones come before those. */
#define FIRST_MAX 100

/* Ids that one query gives. */
#define BATCH_MAX 100

/* So many changes in a visit are suspect if they are most of what it read. */
#define MANY_CHANGED 10

/* The parameters: this visit, whether only the section counts, the time, and
 * how many. */
#define CHOOSE                                                                 \
    "SELECT id FROM articles WHERE visit < ?1 AND is_inside >= ?2"             \
    " AND retry_s <= ?3 AND url NOT NULL"

bool website_is_inside(const struct website_run *run, const char *url)
{
    const struct assay_bytes path = store_url_split(assay_bytes_of(url)).path;
    const size_t len = strlen(run->section);

    return len > 0 && path.len > len + 1 && path.data[len] == '/' &&
           memcmp(path.data, run->section, len) == 0;
}

uint64_t website_articles_add(struct website_run *run, const char *url,
                              uint64_t published_s)
{
    struct search_statement *add = SEARCH_SQL(
        run->sql,
        "INSERT INTO articles (key, is_inside, published_s, url, due)"
        " VALUES (?1, ?2, ?3, ?4, " WEBSITE_SQL_DUE_NEW ")"
        " ON CONFLICT DO UPDATE SET url = ?4, due = " WEBSITE_SQL_DUE_NEW
        ", retry_s = 0 RETURNING id",
        website_key(assay_bytes_of(url)), website_is_inside(run, url),
        published_s);

    search_sql_bind(add, 4, assay_bytes_of(url));
    return search_sql_value(add);
}

/* A page with a claim that is already signed is a move or a clone. Only the
 * older page can tell which, so it doesn't wait for its turn. */
static void read_twins(struct website_run *run)
{
    const uint64_t claim = run->new_claim;

    for (size_t i = 0; claim != 0 && i < TWINS_MAX && website_goes_on(run);
         i++) {
        website_read_article(run, website_signed_twin(run, claim));
    }
    if (claim != 0 && website_goes_on(run)) {
        website_read_elsewhere(run, claim);
    }
    run->new_claim = 0;
}

/* Tells a website that refuses all articles from one that refuses some. After
 * a refusal it prefers an article that came last time, and else one that
 * failed, even before its turn. */
static void probe(struct website_run *run)
{
    if (run->served_count > 0 || run->has_probed || !website_goes_on(run)) {
        return;
    }
    run->has_probed = true;
    website_read_article(
        run, search_sql_value(SEARCH_SQL(
                 run->sql,
                 "SELECT id FROM articles WHERE visit > 0 AND visit < ?"
                 " AND is_inside >= ? AND url NOT NULL"
                 " AND (failures > 0 OR print > 0 AND NOT is_gone)"
                 " ORDER BY (failures > 0) = ?, visit LIMIT 1",
                 run->number, website_is_narrow(run->site),
                 run->refused_count > 0)));
}

/* Reads at most count of the articles that a query chooses. */
static void read_some(struct website_run *run, const char *query, size_t count)
{
    uint64_t ids[BATCH_MAX];
    size_t found = 1;

    while (count > 0 && found > 0 && website_goes_on(run)) {
        struct search_statement *row = SEARCH_SQL(
            run->sql, query, run->number, website_is_narrow(run->site),
            run->now_s, count < BATCH_MAX ? count : BATCH_MAX);

        for (found = 0; found < BATCH_MAX && search_sql_next(row); found++) {
            ids[found] = search_sql_number(row, 0);
        }
        search_sql_end(run->sql);
        for (size_t i = 0; i < found && website_goes_on(run); i++) {
            website_read_article(run, ids[i]);
            read_twins(run);
            if (run->refused_count > 0) {
                probe(run);
            }
        }
        count -= found;
    }
}

static void expire_bare(struct website_run *run)
{
    uint64_t id;

    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    while (run->form != WEBSITE_IS_ARTICLE &&
           (id = search_sql_value(SEARCH_SQL(
                run->sql,
                "SELECT id FROM pages CROSS JOIN articles ON id = article"
                " WHERE is_bare AND NOT is_old AND NOT is_signed"
                " AND published_s + ? <= ?",
                WEBSITE_LATELY_S, run->now_s))) != 0) {
        website_backlog_add(run, id);
        website_drop_page(run->site, id, run->now_s + WEBSITE_DAY_S);
    }
    if (search_sql_value(search_sql_begin(
            run->sql, "SELECT 1 FROM pages WHERE is_changed", NULL, 0)) == 0) {
        website_fact_set(run->site, WEBSITE_FACT_MANY_CHANGED, 0);
    }
    search_sql_end(run->sql);
}

/* Then all others are read, too, so that an editor sees the whole change. */
static void notice_many_changed(struct website_run *run)
{
    if (run->report.changed_count >= MANY_CHANGED &&
        2 * run->report.changed_count > run->reread_count &&
        website_fact(run->site, WEBSITE_FACT_MANY_CHANGED) == 0) {
        website_fact_set(run->site, WEBSITE_FACT_MANY_CHANGED, 1);
        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET due = " WEBSITE_SQL_DUE_CHANGED
                       " WHERE had_markup AND due = " WEBSITE_SQL_NOT_DUE
                       " AND visit < ? AND url NOT NULL",
                       run->number);
    }
}

void website_articles_read(struct website_run *run)
{
    static const char fresh[] =
        CHOOSE " AND " WEBSITE_IS_DUE " AND due >= " WEBSITE_SQL_DUE_CHANGED
               " ORDER BY failures, due DESC, published_s DESC LIMIT ?4";
    static const char old[] =
        CHOOSE " AND " WEBSITE_IS_DUE " AND due = " WEBSITE_SQL_DUE_OLD
               " ORDER BY published_s DESC LIMIT ?4";

    expire_bare(run);
    website_signed_update(run);
    website_catch_up_choose(run);
    read_some(run, fresh, FIRST_MAX);
    read_some(run,
              CHOOSE " AND id IN (SELECT article FROM absent"
                     "  WHERE NOT is_settled AND (misses = 1 OR is_pending))"
                     " ORDER BY visit LIMIT ?4",
              AGAIN_ABSENT);
    read_some(run,
              CHOOSE " AND (had_markup OR is_signed)"
                     " ORDER BY visit LIMIT ?4",
              AGAIN_MARKED);
    notice_many_changed(run);
    read_some(run,
              CHOOSE " AND visit > 0 AND published_s > ?3 - 14 * 86400"
                     " AND print > 0 ORDER BY visit LIMIT ?4",
              AGAIN_RECENT);
    read_some(run,
              CHOOSE
              " AND visit > 0 AND had_markup = 0 AND due = " WEBSITE_SQL_NOT_DUE
              " ORDER BY visit LIMIT ?4",
              AGAIN_BARE);
    probe(run);
    read_some(run, fresh, SIZE_MAX);
    notice_many_changed(run);
    if (website_catch_up_is_due(run)) {
        read_some(run, CHOOSE " AND " WEBSITE_IS_SOUGHT " LIMIT ?4", SIZE_MAX);
    }
    if (run->options->takes_archive) {
        read_some(run, old, SIZE_MAX);
        website_backlog_make_due(run);
        read_some(run, old, SIZE_MAX);
    }
}
