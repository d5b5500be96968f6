/* SPDX-License-Identifier: Apache-2.0 */
#include "lists.h"

#include "formats/feeds/wordpress.h"
#include "home.h"
#include "store/url/split.h"

#include <inttypes.h>
#include <stdio.h>

/* Lists in one visit, so that endless pages leave time for articles. */
#define VISIT_LISTS_MAX 100

/* Sitemaps that a visit reads again though their index tells of no change. */
#define AGAIN_MAX 5

/* As home.c asks for; and the pages of changes that a visit goes back. */
#define POSTS_PER_PAGE 100
#define POSTS_PAGES_MAX 20
#define TYPES_MAX 8

/* Articles that the first visit reads if the site has no feed. */
#define NEWEST_COUNT 30

struct types {
    struct website_run *run;
    const char *url;
    size_t count;
};

/* Conditions on the table lists: an index of sitemaps, and the kinds that tell
 * of new articles. */
#define IS_INDEX "newest_s = 1"
#define HAS_NEWS                                                               \
    "kind IN (" WEBSITE_SQL_FEED ", " WEBSITE_SQL_POSTS                        \
    ", " WEBSITE_SQL_SITEMAP ")"

static void make_due(struct website_run *run)
{
    /* The given address has no url, which may have words of a check. */
    SEARCH_SQL_RUN(run->sql,
                   "INSERT OR IGNORE INTO lists (id, key) VALUES (1, ?)",
                   website_key(assay_bytes_of(run->site->url)));
    /* What tells of news is read each time, and the rest once a day. */
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE lists SET due = " WEBSITE_SQL_DUE_NEW
                   " WHERE kind < " WEBSITE_SQL_FEED_PAGE " AND"
                   " (tried_s NOT BETWEEN ?1 - 86400 AND ?1 AND"
                   "   (depth = 0 OR " IS_INDEX ")"
                   "  OR works AND " HAS_NEWS " AND (depth = 0 OR"
                   "   dated_s = 0 AND (" IS_INDEX
                   " OR news_s > ?1 - 7 * 86400))"
                   "  OR id = 1 AND (?2 OR NOT works)"
                   "  OR NOT EXISTS (SELECT 1 FROM articles UNION ALL"
                   "   SELECT 1 FROM lists WHERE due > " WEBSITE_SQL_DUE_OLD
                   " AND tried_s = 0))",
                   run->now_s, run->form == WEBSITE_IS_FILE);
    /* If all lists were lost at once, the website was probably down. */
    search_sql_script(
        run->sql,
        "UPDATE lists SET due = " WEBSITE_SQL_DUE_NEW
        " WHERE is_late AND " HAS_NEWS " AND depth = 0 AND NOT EXISTS"
        " (SELECT 1 FROM lists WHERE works AND " HAS_NEWS " AND depth = 0)");
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE lists SET due = " WEBSITE_SQL_DUE_NEW
                   " WHERE id IN (SELECT id FROM lists"
                   " WHERE kind = " WEBSITE_SQL_SITEMAP
                   " AND due = " WEBSITE_SQL_NOT_DUE " AND depth > 0"
                   " AND (dated_s = 0 OR tried_s < dated_s + 86400"
                   "  OR tried_s < ?1 - 86400)"
                   " ORDER BY visit, id DESC LIMIT ?2)",
                   run->now_s, AGAIN_MAX);
}

static void read_row(struct search_statement *row, struct website_list *list)
{
    struct website_request *request = &list->request;

    list->id = search_sql_number(row, 0);
    website_column(row, 1, request->url, sizeof(request->url));
    website_column(row, 2, request->validators.etag, WEBSITE_VALIDATOR_SIZE);
    website_column(row, 3, request->validators.modified,
                   WEBSITE_VALIDATOR_SIZE);
    list->kind = (enum website_list_kind)search_sql_number(row, 4);
    list->depth = search_sql_number(row, 5);
    list->is_guess = search_sql_number(row, 6) != 0;
    list->is_late = search_sql_number(row, 7) != 0;
    list->works = search_sql_number(row, 8) != 0;
    list->newest_s = search_sql_number(row, 9);
    list->print = search_sql_number(row, 10);
    list->is_given = request->url[0] == '\0';
    request->size_max = list->kind == WEBSITE_TYPES ||
                                list->kind == WEBSITE_POSTS ||
                                list->kind == WEBSITE_POSTS_PAGE
                            ? FMT_WORDPRESS_SIZE_MAX
                            : FMT_LISTING_SIZE_MAX;
}

/* A guess is tried only while no list of its kind works. */
static bool next_due(struct website_run *run, struct website_list *list)
{
    struct search_statement *row = SEARCH_SQL(
        run->sql,
        "SELECT id, url, etag, modified, kind, depth, is_guess, is_late, works,"
        " newest_s, print FROM lists WHERE due >= ? AND visit < ?"
        " AND (NOT is_guess OR kind NOT IN (SELECT kind FROM lists WHERE "
        "works))"
        " ORDER BY id > 1, kind, is_guess, depth > 0, tried_s > 0, dated_s "
        "DESC,"
        " id DESC LIMIT 1",
        run->options->takes_archive ? WEBSITE_DUE_OLD : WEBSITE_DUE_CHANGED,
        run->number);
    const bool has_row = search_sql_next(row);

    *list = (struct website_list){.id = 0};
    if (has_row) {
        read_row(row, list);
    }
    search_sql_end(run->sql);
    if (list->is_given) {
        (void)snprintf(list->request.url, sizeof(list->request.url), "%s",
                       run->site->url);
        list->request.is_sheet =
            website_sheet_export(run->site->url, list->request.url);
    }
    /* Only a file that is still here can be "not modified". */
    if (list->kind == WEBSITE_HOME &&
        website_fact(run->site, WEBSITE_FACT_FILE_PRINT) == 0) {
        list->request.validators = (struct website_validators){"", ""};
    }
    return has_row;
}

static enum website_outcome explain(struct website_run *run, const char *url,
                                    enum assay_err err)
{
    if (err == ASSAY_E_LIMIT) {
        return website_trouble(run, WEBSITE_TOO_LARGE,
                               "%s is XML that would take too much memory to "
                               "read.",
                               url);
    }
    if (err == ASSAY_E_MALFORMED) {
        return website_trouble(run, WEBSITE_MALFORMED,
                               "%s is cut off or damaged. The articles after "
                               "the damage can't be found.",
                               url);
    }
    run->err = run->err == ASSAY_OK ? err : run->err;
    return run->err == ASSAY_OK ? WEBSITE_GOT : WEBSITE_UNASKED;
}

static enum website_outcome refuse_other(struct website_run *run,
                                         const char *url)
{
    (void)website_trouble(run, WEBSITE_MALFORMED,
                          "%s does not give a list of articles.", url);
    return WEBSITE_REFUSED;
}

/* False for a page that repeats the one before. */
static bool is_further(const struct website_entries *entries)
{
    if (entries->count > 0 && entries->print != entries->list->print) {
        return true;
    }
    if (entries->print != 0) {
        (void)website_trouble(entries->run, WEBSITE_LOOP,
                              "%s repeats the page before it. Older articles "
                              "can't be found there.",
                              entries->base);
        website_show_trouble(entries->run);
    }
    return false;
}

/* Older entries are for the archive, unless more is new than a page holds. */
static void add_feed_page(struct website_entries *entries)
{
    const struct website_list *feed = entries->list;
    const char *url = feed->request.url;
    struct assay_buffer *next = &entries->listing.next;
    const bool is_behind = (feed->works || feed->is_late) &&
                           entries->new_count == entries->count &&
                           feed->depth < POSTS_PAGES_MAX;
    struct website_list page = {.kind = WEBSITE_FEED_PAGE,
                                .due = is_behind ? WEBSITE_DUE_NEW
                                                 : WEBSITE_DUE_OLD,
                                .depth = feed->depth + 1,
                                .is_late = is_behind,
                                .print = entries->print};
    char link[2 * ASSAY_URL_MAX];

    if (next->len > 0) {
        (void)snprintf(link, sizeof(link), "%.*s", (int)next->len, next->data);
    } else if (entries->listing.is_wordpress && entries->new_count > 0) {
        const char *paged = strstr(url, "paged=");
        const size_t len =
            paged != NULL ? (size_t)(paged - url) - 1 : strlen(url);

        (void)snprintf(link, sizeof(link), "%.*s%cpaged=%" PRIu64, (int)len,
                       url, memchr(url, '?', len) != NULL ? '&' : '?',
                       page.depth + 1);
    } else {
        return;
    }
    if ((feed->kind != WEBSITE_FEED_PAGE || is_further(entries)) &&
        website_resolve(entries->base, link, page.request.url)) {
        website_list_add(entries->run, &page);
    }
}

static enum assay_err stop_at_once(void *context,
                                   const struct fmt_listed *listed)
{
    (void)context;
    (void)listed;
    return ASSAY_E_STOPPED;
}

static enum website_outcome take_listing(struct website_run *run,
                                         struct website_list *list,
                                         const struct website_answer *answer)
{
    struct website_entries entries = {
        .run = run, .list = list, .base = answer->url};

    website_entries_begin(&entries);
    const enum assay_err err =
        fmt_listing_read(&entries.listing, assay_buffer_bytes(&answer->body));
    const enum fmt_listing_kind kind = entries.listing.kind;
    if (kind == FMT_LISTING_FEED && err == ASSAY_OK) {
        add_feed_page(&entries);
    }
    if (entries.new_count > 0 && (list->works || list->is_late)) {
        SEARCH_SQL_RUN(run->sql, "UPDATE lists SET news_s = ? WHERE id = ?",
                       run->now_s, list->id);
    }
    website_entries_end(&entries);
    assay_buffer_clear(&entries.listing.next);
    list->newest_s = kind == FMT_LISTING_INDEX;
    return kind == FMT_LISTING_NONE && err == ASSAY_OK
               ? refuse_other(run, answer->url)
               : explain(run, answer->url, err);
}

static enum website_outcome take_home(struct website_run *run,
                                      struct website_list *home,
                                      const struct website_answer *answer)
{
    struct fmt_listing probe = {.take = stop_at_once};
    const enum assay_err err =
        fmt_listing_read(&probe, assay_buffer_bytes(&answer->body));

    assay_buffer_clear(&probe.next);
    website_home_arrive(run, answer);
    if (probe.kind == FMT_LISTING_NONE) {
        return err == ASSAY_OK ? website_home_take(run, home, answer)
                               : explain(run, answer->url, err);
    }
    home->kind =
        probe.kind == FMT_LISTING_FEED ? WEBSITE_FEED : WEBSITE_SITEMAP;
    home->works = false;
    website_home_take_listing(run, probe.kind, answer);
    return take_listing(run, home, answer);
}

static enum assay_err take_type(void *context, const struct fmt_listed *listed)
{
    struct types *types = context;

    if (types->count++ < TYPES_MAX) {
        website_home_add_posts(types->run, types->url, listed->url);
    }
    return ASSAY_OK;
}

static enum website_outcome take_types(struct website_run *run,
                                       const struct website_list *list,
                                       const struct website_answer *answer)
{
    struct types types = {run, list->request.url, 0};
    const struct fmt_listing listing = {.context = &types, .take = take_type};

    return fmt_wordpress_types(&listing, assay_buffer_bytes(&answer->body)) ==
                   ASSAY_OK
               ? WEBSITE_GOT
               : refuse_other(run, answer->url);
}

static enum website_outcome take_posts(struct website_entries *entries,
                                       const struct website_answer *answer)
{
    entries->base = answer->url;
    website_entries_begin(entries);
    const enum assay_err err = fmt_wordpress_posts(
        &entries->listing, assay_buffer_bytes(&answer->body));
    website_entries_end(entries);
    return err == ASSAY_E_MALFORMED ? refuse_other(entries->run, answer->url)
                                    : explain(entries->run, answer->url, err);
}

/* The archive is read by id, since that order doesn't shift between visits. */
static void add_posts_page(const struct website_entries *entries)
{
    const struct website_list *list = entries->list;
    const char *order = strstr(list->request.url, "orderby=");
    struct website_list page = {
        .kind = WEBSITE_POSTS_PAGE,
        .due = WEBSITE_DUE_OLD,
        .depth = list->depth + 1,
        .print = list->kind == WEBSITE_POSTS ? 0 : entries->print};

    if (entries->count >= POSTS_PER_PAGE && order != NULL &&
        is_further(entries) &&
        snprintf(page.request.url, sizeof(page.request.url),
                 "%.*sorderby=id&order=asc&page=%" PRIu64,
                 (int)(order - list->request.url), list->request.url,
                 page.depth) <= ASSAY_URL_MAX) {
        website_list_add(entries->run, &page);
    }
}

/* Goes back to the change that the last visit saw. */
static enum website_outcome take_changes(struct website_run *run,
                                         struct website_list *list,
                                         const struct website_answer *first)
{
    struct website_entries entries = {.run = run, .list = list};
    struct website_request request = {.size_max = FMT_WORDPRESS_SIZE_MAX};
    enum website_outcome outcome = take_posts(&entries, first);
    const uint64_t newest_s = entries.newest_s;
    uint64_t print = 0;

    add_posts_page(&entries);
    for (int page = 2;
         outcome == WEBSITE_GOT && list->kind == WEBSITE_POSTS && list->works &&
         entries.count >= POSTS_PER_PAGE && entries.oldest_s > list->newest_s &&
         entries.print != print && page <= POSTS_PAGES_MAX;
         page++) {
        struct website_answer answer = {.url = NULL};

        print = entries.print;
        entries = (struct website_entries){.run = run, .list = list};
        (void)snprintf(request.url, sizeof(request.url), "%.2000s&page=%d",
                       list->request.url, page);
        outcome = website_ask(run, &request, &answer);
        if (outcome == WEBSITE_GOT) {
            outcome = take_posts(&entries, &answer);
        } else if (outcome == WEBSITE_REFUSED) {
            outcome = WEBSITE_GOT; /* The page behind the last. */
        }
        website_answer_clear(&answer);
    }
    list->newest_s = newest_s > list->newest_s ? newest_s : list->newest_s;
    return outcome;
}

static enum website_outcome take(struct website_run *run,
                                 struct website_list *list,
                                 const struct website_answer *answer)
{
    if (list->kind == WEBSITE_HOME) {
        return take_home(run, list, answer);
    }
    if (list->kind == WEBSITE_TYPES) {
        return take_types(run, list, answer);
    }
    return list->kind == WEBSITE_POSTS || list->kind == WEBSITE_POSTS_PAGE
               ? take_changes(run, list, answer)
               : take_listing(run, list, answer);
}

static void mark_read(struct website_run *run, const struct website_list *list,
                      const struct website_validators *validators)
{
    struct search_statement *set = SEARCH_SQL(
        run->sql,
        "UPDATE lists SET kind = ?2, newest_s = ?3, visit = ?4, tried_s = ?5,"
        " etag = ?6, modified = ?7, due = " WEBSITE_SQL_NOT_DUE
        ", works = 1, is_guess = 0,"
        " is_late = 0 WHERE id = ?1",
        list->id, list->kind, list->newest_s, run->number, run->now_s);

    search_sql_bind(set, 6, assay_bytes_of(validators->etag));
    search_sql_bind(set, 7, assay_bytes_of(validators->modified));
    (void)search_sql_next(set);
}

/* Sites close their API and name feeds that they don't have. That is worth
 * telling only if the list has worked. Other failures are tried again. */
static void mark_failed(struct website_run *run,
                        const struct website_list *list,
                        enum website_outcome outcome)
{
    const bool is_fault = outcome == WEBSITE_FAILED;
    const bool is_missing = outcome == WEBSITE_MISSING;

    if (list->is_given || list->works ||
        (is_fault &&
         !(list->is_guess && run->last.problem == WEBSITE_HTTP_STATUS))) {
        website_show_trouble(run);
    }
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE lists SET visit = ?2, tried_s = ?3,"
                   " due = iif(?4, due, " WEBSITE_SQL_NOT_DUE "),"
                   " is_late = is_late OR (works AND ?5),"
                   " works = works AND NOT ?5 WHERE id = ?1",
                   list->id, run->number, run->now_s,
                   is_fault && !list->is_guess, is_missing && !list->is_given);
    /* The site may have moved it. */
    if (is_missing && list->works) {
        search_sql_script(run->sql,
                          "UPDATE lists SET due = " WEBSITE_SQL_DUE_NEW
                          " WHERE kind = " WEBSITE_SQL_HOME " OR is_guess");
    }
}

/* Whether it has told about articles, or is the file. */
static bool read_one(struct website_run *run, struct website_list *list)
{
    struct website_answer answer = {.url = NULL};
    enum website_outcome outcome = website_ask(run, &list->request, &answer);

    if (outcome == WEBSITE_GOT) {
        outcome = take(run, list, &answer);
    }
    if (run->err != ASSAY_OK) {
        outcome = WEBSITE_UNASKED;
    }
    if (outcome == WEBSITE_GOT || outcome == WEBSITE_SAME) {
        mark_read(run, list,
                  outcome == WEBSITE_GOT ? &answer.validators
                                         : &list->request.validators);
    } else if (outcome != WEBSITE_UNASKED) {
        mark_failed(run, list, outcome);
    }
    website_answer_clear(&answer);
    return (outcome == WEBSITE_GOT || outcome == WEBSITE_SAME) &&
           list->kind != WEBSITE_TYPES &&
           (list->kind != WEBSITE_HOME || run->form != WEBSITE_IS_SITE);
}

/* Without dates, the newest may be at either end of a sitemap. */
static void choose_newest(struct website_run *run)
{
    const uint64_t is_narrow = website_is_narrow(run->site);
    static const char has_chosen[] =
        "SELECT 1 FROM articles WHERE due > " WEBSITE_SQL_DUE_OLD
        " AND is_inside >= ?";

    if (website_fact(run->site, WEBSITE_FACT_HAS_BEGUN) != 0) {
        return;
    }
    if (search_sql_value(SEARCH_SQL(run->sql, has_chosen, is_narrow)) == 0) {
        SEARCH_SQL_RUN(
            run->sql,
            "WITH old AS NOT MATERIALIZED (SELECT id, published_s FROM articles"
            "  WHERE due = " WEBSITE_SQL_DUE_OLD " AND is_inside >= ?1)"
            " UPDATE articles SET due = " WEBSITE_SQL_DUE_NEW
            " WHERE id IN (SELECT id FROM old"
            "  ORDER BY published_s DESC, id LIMIT ?2) OR id IN (SELECT id"
            "  FROM old ORDER BY published_s DESC, id DESC LIMIT ?2)",
            is_narrow, NEWEST_COUNT);
    }
    website_fact_set(
        run->site, WEBSITE_FACT_HAS_BEGUN,
        search_sql_value(SEARCH_SQL(run->sql, has_chosen, is_narrow)));
}

bool website_lists_read(struct website_run *run)
{
    const uint64_t began_ms = capture_fetch_now_ms();
    const uint64_t until_ms = began_ms / 2 + run->deadline_ms / 2;
    struct website_list list;
    bool has_read = false;

    make_due(run);
    for (size_t count = 0; count < VISIT_LISTS_MAX && website_goes_on(run) &&
                           (!has_read || capture_fetch_now_ms() < until_ms) &&
                           next_due(run, &list);
         count++) {
        has_read = read_one(run, &list) || has_read;
    }
    if (run->err == ASSAY_OK) {
        choose_newest(run);
    }
    return has_read;
}
