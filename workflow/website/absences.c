/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A visit misses an article that gives 404, has lost its markup, or redirects
 * to the front page, a login form, another article or another site.
 *
 * A server error, a timeout, a 403 and a challenge or maintenance page never
 * count, nor does a visit on which all articles give 404 or have lost their
 * markup. The exception is a small site: its only article counts as missed if
 * it gives 404, and its last two do once the feed and sitemap have dropped
 * them. If an article never had markup, it can't be told from a "not found"
 * page with status 200.
 */
#include "absences.h"

#include "catch_up.h"
#include "list_table.h"
#include "signed_checks.h"

/* More articles than this don't lose their markup at once on purpose, if they
 * are most of those that a visit reads. */
#define REPLACED_MAX 2

#define ALL_SIGNS (~0U)

/* Whether one and the same page stands in for all articles with markup. */
static bool is_walled(const struct website_run *run)
{
    /* After refusals, a visit may try only one article. */
    const size_t least =
        website_fact(run->site, WEBSITE_FACT_REFUSAL) != WEBSITE_FINE ? 1 : 2;

    return run->marked_count == 0 && run->replaced_count >= least &&
           !run->have_titles_differed;
}

static void count_as_refused(struct website_run *run)
{
    (void)website_trouble(
        run, WEBSITE_HTTP_STATUS,
        "The server gives one and the same page in place of each article.");
    run->refusal = run->last;
    run->refused_count += run->replaced_count;
    run->served_count = 0;
    SEARCH_SQL_RUN(
        run->sql,
        "UPDATE articles SET is_gone = 0 WHERE visit = ? AND is_gone"
        " AND id NOT IN (SELECT article FROM absent WHERE misses > 0)",
        run->number);
}

/* A small desk can pull all its articles, so that none is left to show that the
 * website works. Then its lists have dropped them, too. */
static bool has_pulled_all(struct website_run *run)
{
    const size_t count = run->missing_count + run->replaced_count;
    bool are_unlisted = true;
    uint64_t key = 0;

    if (count == 0 || count > REPLACED_MAX ||
        run->marked_count + run->refused_count > 0 ||
        search_sql_value(search_sql_begin(
            run->sql, "SELECT 1 FROM articles WHERE had_markup AND NOT is_gone",
            NULL, 0)) != 0) {
        return false;
    }
    for (size_t i = 0;
         are_unlisted &&
         (key = search_sql_value(SEARCH_SQL(
              run->sql,
              "SELECT key FROM absent CROSS JOIN articles ON id = article"
              " WHERE misses < 2 ORDER BY id LIMIT 1 OFFSET ?",
              i))) != 0;
         i++) {
        are_unlisted = i < REPLACED_MAX && website_is_unlisted(run->site, key);
    }
    return are_unlisted;
}

/* A dead link must not keep a small desk from answering its proposals. */
static bool finds_no_article(struct website_run *run, unsigned signs)
{
    const size_t least = run->is_out_of_time ? 2 : 1;

    return (signs & 1U << WEBSITE_NOT_FOUND) == 0 && !run->has_ended &&
           run->form != WEBSITE_IS_ARTICLE &&
           run->not_found_count >= least + website_absences_pending(run->site);
}

/* A bit for each sign that this visit can believe. */
static unsigned believed_signs(const struct website_run *run, bool has_lists)
{
    const bool is_alone = has_lists && run->missing_count == 1 &&
                          run->refused_count + run->replaced_count == 0;
    unsigned signs = 0;

    if (run->served_count > 0 ||
        (is_alone && run->form != WEBSITE_IS_ARTICLE)) {
        signs |= 1U << WEBSITE_NOT_FOUND;
    }
    if (run->served_count > 0 || has_lists) {
        signs |= 1U << WEBSITE_DELETED;
    }
    if (run->marked_count > 0 && (run->replaced_count <= REPLACED_MAX ||
                                  run->replaced_count <= run->marked_count)) {
        signs |= 1U << WEBSITE_OTHER_PAGE;
    }
    return signs;
}

static void explain_doubt(struct website_run *run, unsigned signs)
{
    const uint64_t count = search_sql_value(SEARCH_SQL(
        run->sql,
        "SELECT count(*) FROM absent WHERE missed = ? AND NOT is_settled"
        " AND misses < 2 AND NOT (? >> sign) & 1",
        run->number, signs));

    if (count > 1) {
        (void)website_trouble(
            run, WEBSITE_HTTP_STATUS,
            "Most articles are not found or have lost their markup. That looks "
            "like a fault of the website, so their checks stay.");
        website_show_trouble(run);
    }
}

/* A check may also have been withdrawn or hidden since the last visit. */
static void update_pending(struct website_run *run)
{
    uint64_t id = 0;

    while ((id = search_sql_value(
                SEARCH_SQL(run->sql,
                           "SELECT min(article) FROM absent WHERE article > ? "
                           "AND NOT is_settled"
                           " AND (is_pending OR missed = ? AND misses >= 2)",
                           id, run->number))) != 0) {
        const bool is_pending = !website_catch_up_is_due(run) &&
                                website_signed_of(run, id, NULL).may_withdraw;

        if (search_sql_value(SEARCH_SQL(
                run->sql,
                "UPDATE absent SET is_pending = ?2 WHERE article = ?1"
                " AND is_pending != ?2 RETURNING is_pending",
                id, is_pending)) != 0) {
            website_fact_set(run->site, WEBSITE_FACT_ABSENCES,
                             website_fact(run->site, WEBSITE_FACT_ABSENCES) +
                                 1);
        }
    }
}

/* Whether an article should have come with its markup. */
static bool is_expected(struct website_run *run, uint64_t article)
{
    return search_sql_value(SEARCH_SQL(
               run->sql,
               "SELECT 1 FROM articles LEFT JOIN absent ON id = article"
               " WHERE id = ? AND visit < ? AND ifnull(misses, 0) < 2"
               " AND (had_markup OR is_signed AND print = 0)",
               article, run->number)) != 0;
}

void website_absences_note(struct website_run *run, uint64_t article,
                           const struct website_miss *miss)
{
    const bool is_news = miss->moved_to == 0 && is_expected(run, article);

    run->not_found_count +=
        miss->sign == WEBSITE_NOT_FOUND && miss->moved_to == 0 &&
        search_sql_value(SEARCH_SQL(
            run->sql, "SELECT misses FROM absent WHERE article = ?", article)) <
            2;
    if (is_news && miss->sign == WEBSITE_OTHER_PAGE) {
        run->have_titles_differed |=
            run->replaced_count > 0 && run->replaced_title != miss->title;
        run->replaced_title = miss->title;
        run->replaced_count++;
    } else if (is_news) {
        run->missing_count++;
    }
    SEARCH_SQL_RUN(run->sql,
                   "DELETE FROM absent WHERE article = ? AND moved_to != ?",
                   article, miss->moved_to);
    SEARCH_SQL_RUN(run->sql,
                   "INSERT INTO absent (article, moved_to, sign, missed)"
                   " SELECT id, ?2, ?3, ?4 FROM articles"
                   " WHERE id = ?1 AND (had_markup"
                   "  OR id IN (SELECT article FROM signed))"
                   " ON CONFLICT DO UPDATE SET sign = ?3, missed = ?4",
                   article, miss->moved_to, miss->sign, run->number);
}

bool website_absences_judge(struct website_run *run, bool has_lists)
{
    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    const bool is_emptied = has_lists && has_pulled_all(run);
    if (!is_emptied && is_walled(run)) {
        count_as_refused(run);
    }
    const unsigned signs =
        is_emptied ? ALL_SIGNS : believed_signs(run, has_lists);
    SEARCH_SQL_RUN(
        run->sql,
        "UPDATE absent SET misses = misses + iif(sign = " WEBSITE_SQL_DELETED
        ", 2, 1) WHERE missed = ? AND misses < 2 AND NOT is_settled"
        " AND (? >> sign) & 1",
        run->number, signs);
    explain_doubt(run, signs);
    update_pending(run);
    search_sql_end(run->sql);
    if (!has_lists || !finds_no_article(run, signs)) {
        return true;
    }
    (void)website_trouble(run, WEBSITE_HTTP_STATUS,
                          "No article can be read: the server says that they "
                          "are not found. Signed checks stay. Ask the "
                          "website's owner to check the articles' addresses.");
    run->shown = run->last;
    return false;
}

size_t website_absences_pending(struct website *site)
{
    return search_sql_value(search_sql_begin(
        &site->sql,
        "SELECT count(*) FROM absent CROSS JOIN articles ON id = article"
        " WHERE is_pending AND NOT is_settled AND url NOT NULL",
        NULL, 0));
}

enum assay_err website_each_absence(struct website *site, bool only_pending,
                                    website_absence_fn visit, void *context)
{
#define ABSENCES                                                               \
    "SELECT old.url, new.url, is_pending AND NOT is_settled, is_settled"       \
    " FROM absent CROSS JOIN articles old ON old.id = article"                 \
    " LEFT JOIN articles new ON new.id = moved_to WHERE old.url NOT NULL"
    struct search_statement *row = search_sql_begin(
        &site->sql,
        only_pending ? ABSENCES " AND is_pending AND NOT is_settled" : ABSENCES,
        NULL, 0);
#undef ABSENCES

    while (search_sql_next(row)) {
        visit(context, &(struct website_absence){
                           search_sql_bytes(row, 0), search_sql_bytes(row, 1),
                           search_sql_number(row, 2) != 0,
                           search_sql_number(row, 3) != 0});
    }
    search_sql_end(&site->sql);
    return site->sql.err;
}

enum assay_err website_settle_absence(struct website *site, const char *url)
{
    SEARCH_SQL_RUN(&site->sql,
                   "UPDATE absent SET is_settled = 1, misses = 2"
                   " WHERE article = (SELECT id FROM articles WHERE key = ?)",
                   website_key(assay_bytes_of(url)));
    return site->sql.err;
}
