/* SPDX-License-Identifier: Apache-2.0 */
#include "list_table.h"

#include "articles.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"
#include "system/array.h"

#include <stdlib.h>

/* Sitemaps of each day for five years. */
#define LISTS_MAX 2000

/* sitemaps.org allows no index in an index, but sites have them. */
#define DEPTH_MAX 3

/* More than any desk has written. Feeds still add new articles beyond it. */
#define ARTICLES_MAX 200000
#define ARTICLES_SPARE 50000

/* Unknown entries of one list that count as new: the newest of a feed, and
 * what a sitemap has gained. The others are the archive. */
#define FEED_NEW_MAX 100
#define SITEMAP_NEW_MAX WEBSITE_PENDING_MAX

/* Some sitemaps give the time of the request for every article. So more
 * changes than this are not believed if they are most of a list. */
#define BELIEVED_MAX 100

/* What a changed entry is marked with until the list is believed. */
#define MAYBE_CHANGED "4"

/* Several lists can name an article with different times, so only a later one
 * is a change. ?3: the list is watched. ?5: the time is a recent one. */
#define UPDATE_TIME(stamp)                                                     \
    "UPDATE articles SET due = iif(due < " WEBSITE_SQL_DUE_CHANGED             \
    " AND (?3 OR visit > 0)"                                                   \
    " AND (" stamp " > 0 OR ?5), " MAYBE_CHANGED ", due),"                     \
    " url = iif(" stamp " > 0, ifnull(url, ?4), url), " stamp " = ?2"          \
    " WHERE key = ?1 AND " stamp " < ?2 RETURNING due"

/* Two feeds have different texts for one article. So a feed's stamp ends with
 * the id of the feed, and only that feed can change it. */
#define FEED_IDS 2048
_Static_assert(LISTS_MAX < FEED_IDS, "an id fits");

/* Sitemaps of WordPress and its plugins that list no articles. */
static bool is_of_other_pages(const char *url)
{
    static const char *const words[] = {
        "/wp-sitemap-taxonomies-", "/wp-sitemap-users-", "/category-sitemap",
        "/post_tag-sitemap",       "/author-sitemap",    "/attachment-sitemap"};

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        if (strstr(url, words[i]) != NULL) {
            return true;
        }
    }
    return false;
}

void website_list_add(struct website_run *run, const struct website_list *list)
{
    const struct assay_bytes url = assay_bytes_of(list->request.url);
    const uint64_t key = website_key(url);

    if (search_sql_value(
            SEARCH_SQL(run->sql,
                       "SELECT (SELECT max(id) FROM lists) >= ?"
                       " AND NOT EXISTS (SELECT 1 FROM lists WHERE key = ?)",
                       LISTS_MAX, key)) != 0) {
        (void)website_trouble(run, WEBSITE_LOOP,
                              "The website's sitemaps or pages don't end. Only "
                              "the first 2,000 are read.");
        website_show_trouble(run);
        return;
    }
    struct search_statement *add = SEARCH_SQL(
        run->sql,
        "INSERT INTO lists (key, kind, due, depth, is_guess, is_late, dated_s,"
        " print, url) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)"
        " ON CONFLICT DO UPDATE SET is_guess = is_guess AND ?5, dated_s = ?7,"
        " due = iif(dated_s != ?7 OR (?2 = " WEBSITE_SQL_FEED_PAGE
        " AND ?3 > " WEBSITE_SQL_DUE_OLD "), ?3, due),"
        " is_late = is_late OR (?2 = " WEBSITE_SQL_FEED_PAGE
        " AND ?6) WHERE url NOT NULL",
        key, list->kind, list->due, list->depth, list->is_guess, list->is_late,
        list->dated_s, list->print);
    search_sql_bind(add, 9, url);
    (void)search_sql_next(add);
}

void website_list_link(struct website_run *run, enum website_list_kind kind,
                       const char *base, const char *link, bool is_guess)
{
    struct website_list list = {
        .kind = kind, .due = WEBSITE_DUE_NEW, .is_guess = is_guess};

    if (website_resolve(base, link, list.request.url) &&
        !is_of_other_pages(list.request.url)) {
        website_list_add(run, &list);
    }
}

static void take_sitemap(struct website_entries *entries,
                         const struct fmt_listed *listed)
{
    struct website_run *run = entries->run;
    const struct website_list *index = entries->list;
    struct website_list list = {.kind = WEBSITE_SITEMAP,
                                .due = WEBSITE_DUE_NEW,
                                .depth = index->depth + 1,
                                .is_late = index->works || index->is_late,
                                .dated_s = listed->modified_s};

    if (!website_resolve(entries->base, listed->url, list.request.url) ||
        is_of_other_pages(list.request.url)) {
        return;
    }
    if (list.depth > DEPTH_MAX ||
        search_sql_value(
            SEARCH_SQL(run->sql,
                       "SELECT 1 FROM lists WHERE key = ? AND (id = ? OR"
                       " (depth < ? AND works AND newest_s = 1))",
                       website_key(assay_bytes_of(list.request.url)), index->id,
                       index->depth)) != 0) {
        (void)website_trouble(run, WEBSITE_LOOP,
                              "The sitemap %s leads to further sitemaps "
                              "without end.",
                              entries->base);
        website_show_trouble(run);
    } else if (entries->count <= LISTS_MAX + 1) {
        website_list_add(run, &list);
    }
}

/* The time after which an unknown entry can't be from the archive. */
static uint64_t new_after_s(const struct website_entries *entries)
{
    const struct website_list *list = entries->list;

    return list->kind == WEBSITE_POSTS && list->works
               ? list->newest_s
               : website_fact(entries->run->site, WEBSITE_FACT_FIRST_S);
}

/* A time far ahead would hide all later changes. */
static uint64_t time_stamp(const struct website_entries *entries,
                           const struct fmt_listed *listed)
{
    return listed->modified_s <= entries->run->now_s + 2 * WEBSITE_DAY_S
               ? listed->modified_s
               : 0;
}

static uint64_t feed_stamp(const struct website_entries *entries,
                           const struct fmt_listed *listed)
{
    const struct website_list *list = entries->list;

    return entries->listing.kind != FMT_LISTING_FEED
               ? 0
               : ((listed->stamp >> 16) + 1) * FEED_IDS +
                     (list->kind == WEBSITE_FEED_PAGE ? 0 : list->id);
}

static void take_known(struct website_entries *entries, const char *url,
                       uint64_t key, const struct fmt_listed *listed)
{
    static const char *const by_time[] = {UPDATE_TIME("api_stamp"),
                                          UPDATE_TIME("map_stamp")};
    struct search_sql *sql = entries->run->sql;
    const bool is_watched = entries->list->works || entries->list->is_late;
    struct search_statement *update =
        SEARCH_SQL(sql, by_time[entries->listing.kind == FMT_LISTING_SITEMAP],
                   key, time_stamp(entries, listed), is_watched, 0,
                   listed->modified_s >= entries->new_after_s);

    search_sql_bind(update, 4, assay_bytes_of(url));
    uint64_t due = search_sql_value(update);
    if (feed_stamp(entries, listed) % FEED_IDS != 0) {
        update = SEARCH_SQL(
            sql,
            "UPDATE articles SET due = iif(due < " WEBSITE_SQL_DUE_CHANGED
            " AND ?3, " MAYBE_CHANGED ", due),"
            " url = iif(feed_stamp % ?4 > 0, ifnull(url, ?5), url),"
            " feed_stamp = ?2 WHERE key = ?1 AND feed_stamp != ?2"
            " AND feed_stamp % ?4 IN (0, ?2 % ?4) RETURNING due",
            key, feed_stamp(entries, listed), is_watched, FEED_IDS);
        search_sql_bind(update, 5, assay_bytes_of(url));
        due |= search_sql_value(update);
    }
    entries->changed_count += due > WEBSITE_DUE_NEW;
}

static void take_unknown(struct website_entries *entries, const char *url,
                         uint64_t key, const struct fmt_listed *listed)
{
    struct website_run *run = entries->run;
    const enum fmt_listing_kind kind = entries->listing.kind;
    const bool is_head = entries->list->kind == WEBSITE_FEED ||
                         entries->list->kind == WEBSITE_POSTS;
    const uint64_t time_s = listed->modified_s > listed->published_s
                                ? listed->modified_s
                                : listed->published_s;
    const bool is_new = entries->list->works &&
                        time_s >= entries->new_after_s &&
                        entries->new_count < SITEMAP_NEW_MAX;

    if (entries->last_id + entries->new_count >=
        ARTICLES_MAX + (is_head || is_new ? ARTICLES_SPARE : 0)) {
        (void)website_trouble(run, WEBSITE_TOO_LARGE,
                              "The website lists more than 200,000 pages. Give "
                              "the address of the checks' own sitemap.");
        website_show_trouble(run);
        return;
    }
    struct search_statement *add = SEARCH_SQL(
        run->sql,
        "INSERT INTO articles (key, due, is_inside, published_s, feed_stamp,"
        " api_stamp, map_stamp, url) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        key, is_new ? WEBSITE_DUE_NEW : WEBSITE_DUE_OLD,
        website_is_inside(run, url),
        listed->published_s != 0 ? listed->published_s : listed->modified_s,
        feed_stamp(entries, listed),
        kind != FMT_LISTING_SITEMAP ? time_stamp(entries, listed) : 0,
        kind == FMT_LISTING_SITEMAP ? time_stamp(entries, listed) : 0);
    search_sql_bind(add, 8, assay_bytes_of(url));
    (void)search_sql_next(add);
    entries->new_count++;
}

/* The first date stays, since a later one may be that of a change. */
static void keep_feed_entry(struct search_sql *sql, uint64_t key,
                            const struct fmt_listed *listed)
{
    struct search_statement *add =
        SEARCH_SQL(sql,
                   "INSERT OR IGNORE INTO feed_entries"
                   " SELECT key, ?2, ?3 FROM articles WHERE key = ?1",
                   key);

    search_sql_bind(add, 2,
                    assay_ascii_slice(listed->date, 0, WEBSITE_FEED_TEXT_SIZE));
    search_sql_bind(
        add, 3, assay_ascii_slice(listed->language, 0, WEBSITE_FEED_TEXT_SIZE));
    (void)search_sql_next(add);
}

/* A feed's later pages are not read again, so they would stay out of date. */
static bool keeps_keys(const struct website_entries *entries)
{
    return entries->listing.kind == FMT_LISTING_SITEMAP ||
           (entries->listing.kind == FMT_LISTING_FEED &&
            entries->list->kind != WEBSITE_FEED_PAGE);
}

static void take_article(struct website_entries *entries,
                         const struct fmt_listed *listed)
{
    char url[ASSAY_URL_MAX + 1];

    if (!website_resolve(entries->base, listed->url, url) ||
        !website_is_own(entries->run, url)) {
        return;
    }
    const struct store_url parts = store_url_split(assay_bytes_of(url));
    const uint64_t key = website_key(assay_bytes_of(url));
    entries->print ^= key;
    if (search_sql_value(SEARCH_SQL(entries->run->sql,
                                    "SELECT 1 FROM articles WHERE key = ?",
                                    key)) != 0) {
        take_known(entries, url, key, listed);
    } else if (parts.path.len + parts.query.len > 0) {
        take_unknown(entries, url, key, listed);
    }
    if (entries->listing.kind == FMT_LISTING_FEED) {
        keep_feed_entry(entries->run->sql, key, listed);
    }
    if (keeps_keys(entries)) {
        SYSTEM_ARRAY_ADD(&entries->keys, key);
    }
}

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(uint64_t));
}

/* An article that has left a sitemap may have been pulled, so it doesn't wait
 * for its turn. */
static void notice_unlisted(struct search_sql *sql, struct assay_bytes before,
                            struct assay_buffer *keys)
{
    const size_t size = sizeof(uint64_t);
    size_t count = 0;

    qsort(keys->data, keys->len / size, size, compare_keys);
    for (size_t at = 0; at + size <= before.len && count < BELIEVED_MAX;
         at += size) {
        uint64_t key;

        memcpy(&key, before.data + at, size);
        if (bsearch(&key, keys->data, keys->len / size, size, compare_keys) ==
            NULL) {
            count += search_sql_value(SEARCH_SQL(
                sql,
                "UPDATE articles SET due = " WEBSITE_SQL_DUE_CHANGED
                " WHERE key = ? AND due = " WEBSITE_SQL_NOT_DUE
                " AND (had_markup OR is_signed) AND url NOT NULL RETURNING 1",
                key));
        }
    }
}

static void keep_keys(struct website_entries *entries)
{
    struct search_sql *sql = entries->run->sql;
    struct assay_buffer *keys = &entries->keys;
    struct assay_buffer before = {0};
    struct search_statement *row = SEARCH_SQL(
        sql, "SELECT keys FROM listed WHERE list = ?", entries->list->id);

    while (search_sql_next(row)) {
        assay_buffer_add(&before, search_sql_bytes(row, 0));
    }
    if (keys->len == 0 || !assay_bytes_equal(assay_buffer_bytes(&before),
                                             assay_buffer_bytes(keys))) {
        row = SEARCH_SQL(sql, "INSERT OR REPLACE INTO listed VALUES (?, ?)",
                         entries->list->id);
        search_sql_bind(row, 2, assay_buffer_bytes(keys));
        (void)search_sql_next(row);
        if (keys->len > 0 && entries->listing.kind == FMT_LISTING_SITEMAP) {
            notice_unlisted(sql, assay_buffer_bytes(&before), keys);
        }
    }
    assay_buffer_clear_for(&before, keys);
}

static enum assay_err take(void *context, const struct fmt_listed *listed)
{
    struct website_entries *entries = context;
    struct website_run *run = entries->run;

    if (entries->count++ == 0 || listed->modified_s < entries->oldest_s) {
        entries->oldest_s = listed->modified_s;
    }
    /* One wrong date must not hide all later changes. */
    if (listed->modified_s > entries->newest_s &&
        listed->modified_s <= run->now_s) {
        entries->newest_s = listed->modified_s;
    }
    if (entries->listing.kind == FMT_LISTING_INDEX) {
        take_sitemap(entries, listed);
    } else {
        take_article(entries, listed);
    }
    return run->sql->err != ASSAY_OK
               ? run->sql->err
               : store_watch_tell(run->options->watch, run->report.read_count,
                                  0);
}

void website_entries_begin(struct website_entries *entries)
{
    struct search_sql *sql = entries->run->sql;

    entries->listing = (struct fmt_listing){.context = entries, .take = take};
    search_sql_script(sql, "BEGIN IMMEDIATE");
    entries->new_after_s = new_after_s(entries);
    entries->last_id = search_sql_value(
        search_sql_begin(sql, "SELECT max(id) FROM articles", NULL, 0));
}

void website_entries_end(struct website_entries *entries)
{
    struct website_run *run = entries->run;
    const struct website_list *list = entries->list;
    const bool is_watched = list->works || list->is_late;
    const bool is_believed = entries->changed_count <= BELIEVED_MAX ||
                             2 * entries->changed_count <= entries->count;
    uint64_t new_max = 0;

    if (entries->listing.kind == FMT_LISTING_FEED) {
        new_max =
            list->kind != WEBSITE_FEED_PAGE || is_watched ? FEED_NEW_MAX : 0;
    } else if (entries->listing.kind == FMT_LISTING_SITEMAP && is_watched) {
        new_max = SITEMAP_NEW_MAX;
    }
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET due = " WEBSITE_SQL_DUE_NEW ","
                   " published_s = iif(published_s > 0, published_s, ?3)"
                   " WHERE id IN (SELECT id FROM articles WHERE id > ?1"
                   "  ORDER BY published_s DESC, id LIMIT ?2)",
                   entries->last_id, new_max, run->now_s);
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET retry_s = 0,"
                   " due = iif(url IS NULL, " WEBSITE_SQL_NOT_DUE ","
                   " iif(?, " WEBSITE_SQL_DUE_CHANGED ","
                   " iif(visit = 0, " WEBSITE_SQL_DUE_OLD
                   ", " WEBSITE_SQL_NOT_DUE ")))"
                   " WHERE " WEBSITE_IS_DUE " AND due = " MAYBE_CHANGED,
                   is_believed);
    if (keeps_keys(entries)) {
        keep_keys(entries);
    }
    (void)search_sql_ok(run->sql, assay_buffer_err(&entries->keys));
    assay_buffer_clear(&entries->keys);
    search_sql_end(run->sql);
}

bool website_is_unlisted(struct website *site, uint64_t key)
{
    struct search_statement *row = search_sql_begin(
        &site->sql,
        "SELECT count(*) > 0 AND NOT total(instr(CAST(keys AS BLOB),"
        " CAST(? AS BLOB))) FROM listed",
        NULL, 0);

    search_sql_bind(row, 1,
                    (struct assay_bytes){(const uint8_t *)&key, sizeof(key)});
    return search_sql_value(row) != 0;
}
