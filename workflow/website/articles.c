/* SPDX-License-Identifier: Apache-2.0 */
#include "articles.h"

#include "../capture/save.h"
#include "backlog.h"
#include "formats/feeds/listing.h"
#include "formats/tables/detect_format.h"
#include "formats/url/compare.h"
#include "protocol/hash.h"
#include "protocol/reading/ascii.h"
#include "refusals.h"

/* Many sites don't tell when an article has changed. So each visit reads some
 * again: those with markup, recent ones, and others, which may gain markup. */
#define AGAIN_MARKED 30
#define AGAIN_RECENT 10
#define AGAIN_BARE 5

/* So many new and changed ones come before those. */
#define FIRST_MAX 100

/* Ids that one query gives. */
#define BATCH_MAX 100

/* So many changes in a visit are suspect if they are most of what it read. */
#define MANY_CHANGED 10

/* An article's first failure is retried at the next visit, and the second after
 * this time, which then doubles up to a week. */
#define RETRY_S 600
#define RETRY_DOUBLINGS_MAX 10

/* A capture's body: an address, and short texts. */
#define BODY_SIZE (2 * ASSAY_URL_MAX)

/* The parameters: this visit, whether only the section counts, the time, and
 * how many. */
#define CHOOSE                                                                 \
    "SELECT id FROM articles WHERE visit < ?1 AND is_inside >= ?2"             \
    " AND retry_s <= ?3 AND url NOT NULL"

struct article {
    uint64_t id;
    struct website_request request;
    uint64_t due;
    uint64_t published_s;
    uint64_t print;
    uint64_t failures;
    bool had_markup;
    bool is_in_feed;
    bool is_pending;
    bool is_changed; /* Of the pending page. */
};

/* A page on its way into the state. */
struct keeping {
    struct website_run *run;
    const struct article *article;
    const struct website_answer *answer;
    const struct website_reading *reading;
    bool is_old;
};

static void add_row(struct assay_hasher *hasher, const struct fmt_row *row)
{
    for (size_t i = 0; i <= row->count; i++) {
        const char *cell = i < row->count ? row->cells[i] : row->problem;

        /* Empty cells don't count, so that a new column changes nothing. */
        if (cell != NULL && cell[0] != '\0') {
            assay_hasher_add(hasher, (struct assay_bytes){(const uint8_t *)cell,
                                                          strlen(cell) + 1});
        }
    }
    assay_hasher_add(hasher, assay_bytes_of("\n"));
}

struct website_reading website_read_page(struct website_run *run,
                                         const struct website_answer *answer)
{
    const struct assay_bytes page = assay_buffer_bytes(&answer->body);
    struct website_reading reading = {.print = 0};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;
    struct fmt_table table;

    fmt_table_init(&table);
    fmt_table_add_page(
        &table, answer->url, page,
        website_charset(fmt_http_field(answer->head, "content-type")));
    assay_hasher_init(&hasher);
    for (size_t i = 0; i < table.row_count; i++) {
        const struct fmt_row *row = &table.rows[i];
        const uint64_t published_s = fmt_listing_time(
            assay_bytes_of(fmt_table_cell(&table, row, FMT_FIELD_PUBLISHED)));

        add_row(&hasher, row);
        reading.review_count += !row->is_bare;
        reading.has_own_review |=
            !row->is_bare && website_key(assay_bytes_of(
                                 fmt_table_cell(&table, row, FMT_FIELD_URL))) ==
                                 website_key(assay_bytes_of(answer->url));
        reading.published_s = i == 0 ? published_s : reading.published_s;
    }
    assay_hasher_end(&hasher, hash);
    if (table.err == ASSAY_OK &&
        (table.row_count > 0 ||
         assay_ascii_find(page, 0, "claimreviewed") == page.len)) {
        reading.print = website_print(hash);
    } else if (table.err == ASSAY_E_NOMEM) {
        run->err = table.err;
    }
    fmt_table_clear(&table);
    return reading;
}

bool website_is_inside(const struct website_run *run, const char *url)
{
    const struct assay_bytes path = fmt_url_split(assay_bytes_of(url)).path;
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
        " VALUES (?1, ?2, ?3, ?4, 3)"
        " ON CONFLICT DO UPDATE SET url = ?4, due = 3, retry_s = 0"
        " RETURNING id",
        website_key(assay_bytes_of(url)), website_is_inside(run, url),
        published_s);

    search_sql_bind(add, 4, assay_bytes_of(url));
    return search_sql_value(add);
}

static bool load(struct website_run *run, uint64_t id, struct article *article)
{
    struct website_request *request = &article->request;
    struct search_statement *row = SEARCH_SQL(
        run->sql,
        "SELECT url, etag, modified, due, published_s, print, failures,"
        " had_markup, feed_stamp, version, is_changed"
        " FROM articles LEFT JOIN pages ON article = id WHERE id = ?",
        id);

    *article = (struct article){
        .id = id,
        .request = {.size_max = WEBSITE_PAGE_SIZE_MAX, .is_article = true}};
    if (search_sql_next(row)) {
        website_column(row, 0, request->url, sizeof(request->url));
        website_column(row, 1, request->validators.etag,
                       WEBSITE_VALIDATOR_SIZE);
        website_column(row, 2, request->validators.modified,
                       WEBSITE_VALIDATOR_SIZE);
        article->due = search_sql_number(row, 3);
        article->published_s = search_sql_number(row, 4);
        article->print = search_sql_number(row, 5);
        article->failures = search_sql_number(row, 6);
        article->had_markup = search_sql_number(row, 7) != 0;
        article->is_in_feed = search_sql_number(row, 8) != 0;
        article->is_pending = search_sql_number(row, 9) != 0;
        article->is_changed = search_sql_number(row, 10) != 0;
    }
    search_sql_end(run->sql);
    return request->url[0] != '\0';
}

static void mark_read(struct website_run *run, const struct article *article)
{
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET visit = ?, due = 0, failures = 0,"
                   " retry_s = 0 WHERE id = ?",
                   run->number, article->id);
}

static void mark_failed(struct website_run *run, const struct article *article)
{
    const uint64_t doublings = article->failures < RETRY_DOUBLINGS_MAX
                                   ? article->failures
                                   : RETRY_DOUBLINGS_MAX;

    website_show_trouble(run);
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET visit = ?, failures = failures + 1,"
                   " retry_s = ? WHERE id = ?",
                   run->number,
                   doublings == 0
                       ? 0
                       : run->now_s + ((uint64_t)RETRY_S << (doublings - 1)),
                   article->id);
}

/* A page that was never settled is proposed again if it comes back. */
static void mark_gone(struct website_run *run, const struct article *article,
                      bool has_moved)
{
    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET etag = NULL, modified = NULL,"
                   " had_markup = had_markup AND NOT ?2,"
                   " is_gone = had_markup AND NOT ?2,"
                   " print = iif(?3, 0, print) WHERE id = ?1",
                   article->id, has_moved, article->is_pending);
    website_drop_page(run->site, article->id, run->now_s + WEBSITE_DAY_S);
    mark_read(run, article);
    search_sql_end(run->sql);
}

static void mark_seen(const struct keeping *keeping)
{
    const struct website_validators *validators = &keeping->answer->validators;
    struct search_statement *set = SEARCH_SQL(
        keeping->run->sql,
        "UPDATE articles SET print = ?2, had_markup = ?3, is_gone = 0,"
        " published_s = iif(?4 > 0 AND abs(?4 - published_s) > 86400, ?4,"
        "  published_s), etag = ?5, modified = ?6 WHERE id = ?1",
        keeping->article->id, keeping->reading->print,
        keeping->reading->review_count > 0, keeping->reading->published_s);

    search_sql_bind(set, 5, assay_bytes_of(validators->etag));
    search_sql_bind(set, 6, assay_bytes_of(validators->modified));
    (void)search_sql_next(set);
    mark_read(keeping->run, keeping->article);
}

static void bind_capture(struct search_statement *statement, int number,
                         const struct assay_capture *capture)
{
    static const uint8_t salt[ASSAY_SALT_SIZE];
    uint8_t body[BODY_SIZE];
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, body, sizeof(body));
    assay_capture_write(capture, salt, &writer);
    search_sql_bind(statement, number,
                    (struct assay_bytes){capture->sha256, ASSAY_HASH_SIZE});
    search_sql_bind(statement, number + 1,
                    (struct assay_bytes){body, writer.len});
}

static bool take_saved(void *context, const struct capture_saved *saved)
{
    const struct keeping *keeping = context;
    const struct article *article = keeping->article;
    const struct assay_capture *parts = saved->parts;
    struct website_run *run = keeping->run;
    const bool is_changed =
        article->had_markup &&
        (article->is_pending ? article->is_changed : article->print != 0);

    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    website_drop_page(run->site, article->id, run->now_s + WEBSITE_DAY_S);
    struct search_statement *add = SEARCH_SQL(
        run->sql,
        "INSERT INTO pages (article, size, is_old, is_changed, is_bare,"
        " document_hash, document, warc_hash, warc)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        article->id, parts[CAPTURE_DOCUMENT].size + parts[CAPTURE_WARC].size,
        keeping->is_old, is_changed, keeping->reading->review_count == 0);
    bind_capture(add, 6, &parts[CAPTURE_DOCUMENT]);
    bind_capture(add, 8, &parts[CAPTURE_WARC]);
    (void)search_sql_next(add);
    website_backlog_remove(run, article->id);
    mark_seen(keeping);
    search_sql_end(run->sql);
    run->report.changed_count += article->had_markup;
    run->report.new_count += !article->had_markup;
    return true;
}

static void ignore_note(void *context, enum capture_note note,
                        const char *subject, uint64_t number)
{
    (void)context;
    (void)note;
    (void)subject;
    (void)number;
}

/* Today's articles and corrections take the places of old ones, which are read
 * again later. */
static bool make_room(struct website_run *run)
{
    while (!website_backlog_give_way(run)) {
        const uint64_t id = search_sql_value(search_sql_begin(
            run->sql,
            "SELECT article FROM pages WHERE is_old ORDER BY version DESC",
            NULL, 0));

        if (id == 0) {
            return false;
        }
        search_sql_script(run->sql, "BEGIN IMMEDIATE");
        website_drop_page(run->site, id, run->now_s + WEBSITE_DAY_S);
        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET due = 1, print = 0, had_markup = 0,"
                       " visit = 0, etag = NULL, modified = NULL WHERE id = ?",
                       id);
        search_sql_end(run->sql);
    }
    return true;
}

static void end_as_full(struct website_run *run)
{
    (void)website_trouble(run, WEBSITE_FULL,
                          "No more articles can wait to be signed. The others "
                          "are read once these are imported.");
    website_show_trouble(run);
    run->has_ended = true;
}

static void save(struct keeping *keeping)
{
    struct website_run *run = keeping->run;
    const struct capture_visit *visit = &keeping->answer->visit;
    const struct capture_web_page page = {.document = capture_visit_page(visit),
                                          .tool = capture_fetch_agent(),
                                          .answers = visit->exchanges,
                                          .answer_count = visit->count};
    struct capture_job job = {.ledger = run->site->ledger,
                              .team = run->site->team,
                              .now_s = website_now_s(),
                              .has_budget = run->options->has_budget,
                              .budget = run->budget,
                              .context = keeping,
                              .note = ignore_note,
                              .take = take_saved};

    if (!keeping->article->is_pending && !make_room(run)) {
        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET due = max(due, 2) WHERE id = ?",
                       keeping->article->id);
        end_as_full(run);
        return;
    }
    const enum capture_reason reason = capture_save_page(&job, &page);

    run->budget = job.budget;
    if (reason == CAPTURE_OVER_BUDGET) {
        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET due = 2 WHERE id = ? AND due = 0",
                       keeping->article->id);
        website_trouble_budget(run);
    } else if (reason != CAPTURE_OK) {
        run->err = job.err != ASSAY_OK ? job.err : ASSAY_E_IO;
    }
}

static void pass_over(const struct keeping *keeping, bool is_for_later)
{
    search_sql_script(keeping->run->sql, "BEGIN IMMEDIATE");
    mark_seen(keeping);
    if (is_for_later) {
        website_backlog_add(keeping->run, keeping->article->id);
    }
    search_sql_end(keeping->run->sql);
}

/* Saves an article without markup if it is worth an editor's look now. */
static void take_bare(struct keeping *keeping)
{
    struct website_run *run = keeping->run;
    const struct article *article = keeping->article;
    const uint64_t published_s = keeping->reading->published_s != 0
                                     ? keeping->reading->published_s
                                     : article->published_s;
    bool is_offered = true;

    if (run->form == WEBSITE_IS_ARTICLE) {
        keeping->is_old = false;
    } else if (keeping->is_old ||
               published_s + WEBSITE_LATELY_S <= run->now_s) {
        keeping->is_old = true;
        is_offered = article->is_pending || website_backlog_room(run) > 0;
    } else {
        is_offered = article->is_in_feed ||
                     website_fact(run->site, WEBSITE_FACT_HAS_OWN_FEED) == 0;
    }
    if (is_offered) {
        save(keeping);
    } else {
        pass_over(keeping, keeping->is_old);
    }
}

static void take_page(struct website_run *run, const struct article *article,
                      const struct website_answer *answer)
{
    const struct website_reading reading = website_read_page(run, answer);
    struct keeping keeping = {run, article, answer, &reading,
                              article->due == WEBSITE_DUE_OLD};

    if (reading.print == 0) {
        (void)website_trouble(run, WEBSITE_MALFORMED,
                              "%s is cut off or damaged.", answer->url);
        mark_failed(run, article);
    } else if (reading.review_count == 0 && article->had_markup) {
        mark_gone(run, article, false);
    } else if (reading.print == article->print) {
        pass_over(&keeping, false);
    } else if (reading.review_count == 0) {
        take_bare(&keeping);
    } else {
        save(&keeping);
    }
}

static bool is_page(const struct website_answer *answer)
{
    const struct assay_bytes type =
        fmt_http_field(answer->head, "content-type");
    const struct fmt_url url = fmt_url_split(assay_bytes_of(answer->url));

    /* Some sites send readers to the front page in place of a 404. */
    return url.path.len + url.query.len > 0 &&
           (type.len == 0 || fmt_http_is_html(type) ||
            assay_ascii_has(assay_ascii_trim(assay_buffer_bytes(&answer->body)),
                            0, "<!doctype html"));
}

/* After a redirect, the page counts under its new address. */
static void take_answer(struct website_run *run, struct article *article,
                        const struct website_answer *answer)
{
    const struct article old = *article;

    if (!is_page(answer)) {
        mark_gone(run, article, false);
        return;
    }
    if (website_key(assay_bytes_of(answer->url)) !=
        website_key(assay_bytes_of(old.request.url))) {
        mark_gone(run, &old, true);
        if (!load(run, website_articles_add(run, answer->url, old.published_s),
                  article)) {
            return;
        }
        SEARCH_SQL_RUN(
            run->sql,
            "INSERT OR IGNORE INTO feed_entries"
            " SELECT ?, date, language FROM feed_entries WHERE key = ?",
            website_key(assay_bytes_of(answer->url)),
            website_key(assay_bytes_of(old.request.url)));
        article->due = old.due;
        article->is_in_feed |= old.is_in_feed;
    }
    take_page(run, article, answer);
}

static void read_one(struct website_run *run, uint64_t id)
{
    struct website_answer answer = {.url = NULL};
    struct article article;

    if (!load(run, id, &article)) {
        return;
    }
    if (article.due == WEBSITE_DUE_OLD && !website_backlog_give_way(run)) {
        end_as_full(run);
        return;
    }
    const enum website_outcome outcome =
        website_ask(run, &article.request, &answer);
    website_refusals_count(run, outcome);
    run->report.read_count += outcome != WEBSITE_UNASKED;
    run->reread_count += outcome != WEBSITE_UNASKED && article.had_markup;
    if (outcome == WEBSITE_GOT) {
        take_answer(run, &article, &answer);
    } else if (outcome == WEBSITE_SAME) {
        mark_read(run, &article);
    } else if (outcome == WEBSITE_MISSING) {
        mark_gone(run, &article, false);
    } else if (outcome != WEBSITE_UNASKED) {
        mark_failed(run, &article);
    }
    website_answer_clear(&answer);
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
    read_one(run, search_sql_value(SEARCH_SQL(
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
            read_one(run, ids[i]);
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
                " WHERE is_bare AND NOT is_old AND published_s + ? <= ?",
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
                       "UPDATE articles SET due = 2 WHERE had_markup"
                       " AND due = 0 AND visit < ? AND url NOT NULL",
                       run->number);
    }
}

void website_articles_read(struct website_run *run)
{
    static const char fresh[] =
        CHOOSE " AND due > 0 AND due >= 2"
               " ORDER BY failures, due DESC, published_s DESC LIMIT ?4";
    static const char old[] = CHOOSE " AND due > 0 AND due = 1"
                                     " ORDER BY published_s DESC LIMIT ?4";

    if (run->form != WEBSITE_IS_ARTICLE) {
        website_backlog_begin(run);
    }
    expire_bare(run);
    read_some(run, fresh, FIRST_MAX);
    read_some(run,
              CHOOSE " AND visit > 0 AND had_markup = 1"
                     " ORDER BY visit LIMIT ?4",
              AGAIN_MARKED);
    notice_many_changed(run);
    read_some(run,
              CHOOSE " AND visit > 0 AND published_s > ?3 - 14 * 86400"
                     " AND print > 0 ORDER BY visit LIMIT ?4",
              AGAIN_RECENT);
    read_some(run,
              CHOOSE " AND visit > 0 AND had_markup = 0 AND due = 0"
                     " ORDER BY visit LIMIT ?4",
              AGAIN_BARE);
    probe(run);
    read_some(run, fresh, SIZE_MAX);
    notice_many_changed(run);
    if (run->options->takes_archive) {
        read_some(run, old, SIZE_MAX);
        website_backlog_make_due(run);
        read_some(run, old, SIZE_MAX);
    }
}
