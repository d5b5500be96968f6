/* SPDX-License-Identifier: Apache-2.0 */
#include "read_article.h"

#include "../capture/save.h"
#include "absences.h"
#include "articles.h"
#include "backlog.h"
#include "catch_up.h"
#include "protocol/reading/ascii.h"
#include "refusals.h"
#include "reopen.h"
#include "signed_checks.h"
#include "store/url/compare.h"

/* An article's first failure is retried at the next visit, and the second after
 * this time, which then doubles up to a week. */
#define RETRY_S 600
#define RETRY_DOUBLINGS_MAX 10

/* A capture's body: an address, and short texts. */
#define BODY_SIZE (2 * ASSAY_URL_MAX)

/* The extras of a page without links and notes. */
#define NO_EXTRAS 1

struct article {
    uint64_t id;
    struct website_request request;
    uint64_t due;
    uint64_t published_s;
    uint64_t print;
    uint64_t extras;
    uint64_t texts; /* 0 if only released versions have read it. */
    uint64_t failures;
    uint64_t visit;
    uint64_t moved_to;
    bool is_signed;
    bool is_absent;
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

/* Released versions noted no extras, and passed over what a page had lost. */
static bool was_never_compared(const struct article *article)
{
    return article->print == 0 || article->extras == 0;
}

static bool load(struct website_run *run, uint64_t id, struct article *article)
{
    struct website_request *request = &article->request;
    struct search_statement *row = SEARCH_SQL(
        run->sql,
        "SELECT url, etag, modified, due, published_s, print, failures,"
        " had_markup, feed_stamp, version, is_changed, extras, visit,"
        " is_signed, missed, moved_to, texts"
        " FROM articles LEFT JOIN pages ON pages.article = id"
        " LEFT JOIN absent ON absent.article = id WHERE id = ?",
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
        article->extras = search_sql_number(row, 11);
        article->visit = search_sql_number(row, 12);
        article->is_signed = search_sql_number(row, 13) != 0;
        request->may_leave = article->is_signed;
        article->is_absent = search_sql_number(row, 14) != 0;
        article->moved_to = search_sql_number(row, 15);
        article->texts = search_sql_number(row, 16);
    }
    search_sql_end(run->sql);
    return request->url[0] != '\0';
}

static void mark_read(struct website_run *run, const struct article *article)
{
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET visit = ?, due = " WEBSITE_SQL_NOT_DUE
                   ", failures = 0, retry_s = 0 WHERE id = ?",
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
                      struct website_miss miss)
{
    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    website_absences_note(run, article->id, &miss);
    SEARCH_SQL_RUN(run->sql,
                   "UPDATE articles SET etag = NULL, modified = NULL,"
                   " had_markup = had_markup AND NOT ?2,"
                   " is_gone = (had_markup OR is_signed) AND NOT ?2,"
                   " print = iif(?3, 0, print) WHERE id = ?1",
                   article->id, miss.moved_to != 0, article->is_pending);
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
        "  published_s), extras = ?5, texts = ?6, etag = ?7, modified = ?8"
        " WHERE id = ?1",
        keeping->article->id, keeping->reading->print,
        keeping->reading->review_count > 0, keeping->reading->published_s,
        keeping->reading->extras, keeping->reading->texts);

    search_sql_bind(set, 7, assay_bytes_of(validators->etag));
    search_sql_bind(set, 8, assay_bytes_of(validators->modified));
    (void)search_sql_next(set);
    if (keeping->article->is_absent) {
        SEARCH_SQL_RUN(keeping->run->sql,
                       "DELETE FROM absent WHERE article = ?",
                       keeping->article->id);
    }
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

/* A print that was never noted shows no change. */
static bool differs_from_last_visit(const struct keeping *keeping)
{
    const struct article *article = keeping->article;

    return (article->print != keeping->reading->print &&
            article->print != WEBSITE_REOPENED) ||
           (article->texts != 0 && article->texts != keeping->reading->texts);
}

static bool take_saved(void *context, const struct capture_saved *saved)
{
    const struct keeping *keeping = context;
    const struct article *article = keeping->article;
    const struct assay_capture *parts = saved->parts;
    struct website_run *run = keeping->run;
    const bool is_changed =
        article->had_markup &&
        (article->is_pending ? article->is_changed
                             : article->print != 0 || article->is_signed);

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
    run->report.changed_count +=
        article->had_markup && differs_from_last_visit(keeping);
    run->new_claim = keeping->reading->claim;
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
                       "UPDATE articles SET due = " WEBSITE_SQL_DUE_OLD
                       ", print = 0, had_markup = 0,"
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
        SEARCH_SQL_RUN(
            run->sql,
            "UPDATE articles SET due = max(due, " WEBSITE_SQL_DUE_CHANGED
            ") WHERE id = ?",
            keeping->article->id);
        end_as_full(run);
        return;
    }
    const enum capture_reason reason = capture_save_page(&job, &page);

    run->budget = job.budget;
    if (reason == CAPTURE_OVER_BUDGET) {
        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET due = " WEBSITE_SQL_DUE_CHANGED
                       " WHERE id = ? AND due = " WEBSITE_SQL_NOT_DUE,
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

/* Whether a page needs an import's look. The last visit's print says so, unless
 * there is none or the article was away; then the ledger does. */
static bool is_news(const struct keeping *keeping,
                    const struct website_signed *checks)
{
    const struct article *article = keeping->article;
    const struct website_reading *reading = keeping->reading;
    const bool is_same = reading->print == article->print;
    const bool has_new_texts = reading->texts != article->texts;

    if (article->is_pending) {
        return !is_same || has_new_texts ||
               (article->extras != 0 && article->extras != reading->extras);
    }
    if (checks->is_taken_back ||
        (has_new_texts && checks->readable_count > 0 &&
         !checks->has_same_texts) ||
        (checks->may_have_lost && was_never_compared(article))) {
        return true;
    }
    if (article->print == 0 && checks->check_count > 0) {
        return checks->same_count < checks->check_count ||
               (reading->review_count > 0 &&
                reading->review_count != checks->check_count);
    }
    return !is_same ||
           (article->is_absent && (checks->was_withdrawn || checks->has_moved));
}

/* An old article whose check came from a sheet is watched from now on. Only a
 * visit to the archive compares the two. */
static bool is_only_watched(const struct keeping *keeping,
                            const struct website_signed *checks)
{
    const struct article *article = keeping->article;

    return keeping->is_old && !keeping->run->options->takes_archive &&
           checks->copy_count == 0 && !checks->was_withdrawn &&
           (article->print == 0 || article->print == keeping->reading->print);
}

/* A cache may have given an old copy: one that is older than the signed one, or
 * has been kept for a while and lacks the change that a list has announced. */
static bool may_be_cached(const struct keeping *keeping,
                          const struct website_signed *checks, bool is_new)
{
    uint64_t age_s = 0;

    return keeping->article->failures == 0 &&
           (is_new ? checks->is_newer
                   : keeping->article->due == WEBSITE_DUE_CHANGED &&
                         fmt_http_number(
                             fmt_http_field(keeping->answer->head, "age"),
                             &age_s) &&
                         age_s > 0);
}

static void take_page(struct keeping *keeping,
                      const struct website_signed *checks)
{
    const bool is_new = is_news(keeping, checks);

    if (may_be_cached(keeping, checks, is_new)) {
        SEARCH_SQL_RUN(keeping->run->sql,
                       "UPDATE articles SET visit = ?, failures = 1, due "
                       "= " WEBSITE_SQL_DUE_CHANGED " WHERE id = ?",
                       keeping->run->number, keeping->article->id);
    } else if (is_only_watched(keeping, checks)) {
        pass_over(keeping, false);
        SEARCH_SQL_RUN(keeping->run->sql,
                       "UPDATE articles SET due = " WEBSITE_SQL_DUE_OLD
                       ", etag = NULL, modified = NULL WHERE id = ?",
                       keeping->article->id);
    } else if (!is_new) {
        pass_over(keeping, false);
    } else if (keeping->reading->review_count == 0 && !checks->was_withdrawn &&
               checks->copy_count == 0) {
        take_bare(keeping);
    } else {
        keeping->is_old &= !keeping->article->is_signed;
        save(keeping);
    }
}

static bool is_page(const struct website_answer *answer)
{
    const struct assay_bytes type =
        fmt_http_field(answer->head, "content-type");
    const struct store_url url = store_url_split(assay_bytes_of(answer->url));

    /* Some sites send readers to the front page in place of a 404. */
    return url.path.len + url.query.len > 0 &&
           (type.len == 0 || fmt_http_is_html(type) ||
            assay_ascii_has(assay_ascii_trim(assay_buffer_bytes(&answer->body)),
                            0, "<!doctype html"));
}

static bool is_redirected(const struct article *article,
                          const struct website_answer *answer)
{
    return website_key(assay_bytes_of(answer->url)) !=
           website_key(assay_bytes_of(article->request.url));
}

/* An unchanged article costs no look into the ledger. */
static struct website_signed checks_of(const struct keeping *keeping)
{
    const struct article *article = keeping->article;

    if (!(article->is_signed || article->is_absent) ||
        (article->print == keeping->reading->print &&
         article->extras == keeping->reading->extras &&
         article->texts == keeping->reading->texts && !article->is_absent &&
         !is_redirected(article, keeping->answer))) {
        return (struct website_signed){.check_count = 0};
    }
    return website_signed_of(keeping->run, article->id, keeping->reading);
}

/* Whether another page has come in the article's place: a notice that it is not
 * found, a login form, a password's form, or the front page. */
static bool is_replaced(const struct keeping *keeping,
                        const struct website_signed *checks)
{
    const struct article *article = keeping->article;
    const bool has_left = is_redirected(article, keeping->answer);

    if (!is_page(keeping->answer)) {
        return article->had_markup || has_left || !article->is_signed;
    }
    if (keeping->reading->has_password) {
        return true;
    }
    return keeping->reading->review_count == 0 &&
           (article->had_markup ||
            (has_left && checks->copy_count > 0 && !checks->has_same_title));
}

static void mark_replaced(const struct keeping *keeping)
{
    mark_gone(keeping->run, keeping->article,
              (struct website_miss){.sign = WEBSITE_OTHER_PAGE,
                                    .title = keeping->reading->title});
}

/* After a redirect, the page counts under its new address. */
static void take_moved(const struct keeping *from,
                       const struct website_signed *checks)
{
    struct website_run *run = from->run;
    const struct article *old = from->article;
    const uint64_t id =
        website_articles_add(run, from->answer->url, old->published_s);
    struct article article;
    struct keeping keeping = *from;

    mark_gone(run, old, (struct website_miss){.moved_to = id});
    if (checks->has_moved) {
        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET is_signed = 0 WHERE id = ?",
                       old->id);
    }
    if (!load(run, id, &article)) {
        return;
    }
    SEARCH_SQL_RUN(run->sql,
                   "INSERT OR IGNORE INTO feed_entries"
                   " SELECT ?, date, language FROM feed_entries WHERE key = ?",
                   website_key(assay_bytes_of(from->answer->url)),
                   website_key(assay_bytes_of(old->request.url)));
    article.is_in_feed |= old->is_in_feed;
    keeping.article = &article;
    if ((checks->check_count > 0 || checks->was_withdrawn) &&
        old->moved_to != id && !article.is_pending) {
        keeping.is_old = false;
        save(&keeping);
        return;
    }
    const struct website_signed own = checks_of(&keeping);
    article.had_markup |= own.had_markup;
    keeping.is_old &= article.visit == 0;
    if (is_replaced(&keeping, &own)) {
        mark_replaced(&keeping);
    } else {
        take_page(&keeping, &own);
    }
}

static bool is_read_to_catch_up(const struct website_run *run,
                                const struct article *article)
{
    return article->due == WEBSITE_DUE_OLD && !article->is_signed &&
           !run->options->takes_archive;
}

/* A first 404 may be an accident. */
static void miss_to_catch_up(struct website_run *run,
                             const struct article *article,
                             const struct website_answer *answer)
{
    if (article->failures == 0 && !answer->is_deleted) {
        mark_failed(run, article);
    } else {
        website_catch_up_leave(run, article->id);
    }
}

/* Returns what the answer amounts to. */
static enum website_outcome take_answer(struct website_run *run,
                                        struct article *article,
                                        const struct website_answer *answer)
{
    const struct website_reading reading = website_read_page(run, answer);
    struct keeping keeping = {run, article, answer, &reading,
                              article->due == WEBSITE_DUE_OLD};

    if (reading.is_challenge) {
        (void)website_trouble(
            run, WEBSITE_HTTP_STATUS,
            "The server gave a challenge or maintenance page for %s.",
            article->request.url);
        mark_failed(run, article);
        return WEBSITE_REFUSED;
    }
    if (reading.print == 0 && is_page(answer)) {
        (void)website_trouble(run, WEBSITE_MALFORMED,
                              "%s is cut off or damaged.", answer->url);
        mark_failed(run, article);
        return WEBSITE_GOT;
    }
    if (is_read_to_catch_up(run, article)) {
        if (!website_catch_up_wants(run, &reading)) {
            website_catch_up_leave(run, article->id);
            return WEBSITE_GOT;
        }
        keeping.is_old = false;
    }
    if (keeping.is_old && article->is_signed && run->options->takes_archive) {
        article->print = 0;
        article->had_markup = false;
    }
    const struct website_signed checks = checks_of(&keeping);
    article->had_markup |= checks.had_markup;
    if (is_replaced(&keeping, &checks)) {
        mark_replaced(&keeping);
        return WEBSITE_MISSING;
    }
    run->marked_count += reading.review_count > 0;
    if (reading.review_count == 0 && checks.check_count > 0 &&
        checks.copy_count == 0) {
        pass_over(&keeping, false); /* There is nothing to compare. */
    } else if (is_redirected(article, answer)) {
        take_moved(&keeping, &checks);
    } else {
        take_page(&keeping, &checks);
    }
    return WEBSITE_GOT;
}

/* A 304 would hide a loss from before the first comparison. So a page with
 * anything to lose is asked for in full, once. */
static void prepare_comparison(struct website_run *run, struct article *article)
{
    static const struct website_reading empty;
    struct website_validators *validators = &article->request.validators;

    if (!article->is_signed || !was_never_compared(article) ||
        (validators->etag[0] == '\0' && validators->modified[0] == '\0')) {
        return;
    }
    const struct website_signed checks =
        website_signed_of(run, article->id, &empty);
    if (checks.may_have_lost || checks.is_taken_back) {
        *validators = (struct website_validators){.etag = ""};
    } else {
        SEARCH_SQL_RUN(run->sql, "UPDATE articles SET extras = ? WHERE id = ?",
                       NO_EXTRAS, article->id);
    }
}

/* A 304 from another address hides a move, so that page is asked for in full.
 */
static enum website_outcome ask(struct website_run *run,
                                struct article *article,
                                struct website_answer *answer)
{
    const enum website_outcome outcome =
        website_ask(run, &article->request, answer);

    if (outcome != WEBSITE_SAME || !is_redirected(article, answer)) {
        return outcome;
    }
    website_answer_clear(answer);
    *answer = (struct website_answer){.url = NULL};
    article->request.validators = answer->validators;
    return website_ask(run, &article->request, answer);
}

void website_read_article(struct website_run *run, uint64_t id)
{
    struct website_answer answer = {.url = NULL};
    struct article article;

    if (!load(run, id, &article) || article.visit == run->number) {
        return;
    }
    if (article.due == WEBSITE_DUE_OLD && !article.is_signed &&
        !website_backlog_give_way(run)) {
        end_as_full(run);
        return;
    }
    prepare_comparison(run, &article);
    enum website_outcome outcome = ask(run, &article, &answer);
    if (outcome == WEBSITE_GOT) {
        outcome = take_answer(run, &article, &answer);
    } else if (outcome == WEBSITE_SAME) {
        run->marked_count += article.had_markup;
        mark_read(run, &article);
    } else if (outcome == WEBSITE_MISSING &&
               is_read_to_catch_up(run, &article)) {
        miss_to_catch_up(run, &article, &answer);
    } else if (outcome == WEBSITE_MISSING) {
        mark_gone(run, &article,
                  (struct website_miss){.sign = answer.is_deleted
                                                    ? WEBSITE_DELETED
                                                    : WEBSITE_NOT_FOUND});
    } else if (outcome != WEBSITE_UNASKED) {
        mark_failed(run, &article);
    }
    website_refusals_count(run, outcome);
    run->report.read_count += outcome != WEBSITE_UNASKED;
    run->reread_count += outcome != WEBSITE_UNASKED && article.had_markup;
    website_answer_clear(&answer);
}

void website_read_elsewhere(struct website_run *run, uint64_t claim)
{
    struct website_request request = {.size_max = WEBSITE_PAGE_SIZE_MAX,
                                      .is_article = true};
    struct search_statement *row = SEARCH_SQL(
        run->sql, "DELETE FROM elsewhere WHERE claim = ? RETURNING url", claim);
    struct website_answer answer = {.url = NULL};
    const unsigned failure_count = run->failure_count;

    if (search_sql_next(row)) {
        website_column(row, 0, request.url, sizeof(request.url));
    }
    search_sql_end(run->sql);
    if (request.url[0] != '\0' &&
        website_ask(run, &request, &answer) == WEBSITE_GOT &&
        website_is_own(run, answer.url)) {
        const uint64_t old = website_articles_add(run, request.url, 0);

        SEARCH_SQL_RUN(run->sql,
                       "UPDATE articles SET due = " WEBSITE_SQL_NOT_DUE
                       " WHERE id = ?",
                       old);
        SEARCH_SQL_RUN(
            run->sql,
            "INSERT OR REPLACE INTO absent (article, moved_to, sign, missed) "
            "VALUES (?, ?, 0, ?)",
            old, website_article_id(run->site, assay_bytes_of(answer.url)),
            run->number);
    }
    run->failure_count = failure_count;
    website_answer_clear(&answer);
}
