/* SPDX-License-Identifier: Apache-2.0 */
#include "revisit.h"

#include "../stored_check.h"
#include "cited_page.h"
#include "store/public/export_view.h"
#include "store/url/compare.h"
#include "system/array.h"

#include <stdio.h>
#include <stdlib.h>

static const char schema[] =
    "CREATE TABLE IF NOT EXISTS cited (key INTEGER PRIMARY KEY, source,"
    " listed DEFAULT 0, pass DEFAULT 0, missed_day DEFAULT 0,"
    " first_title DEFAULT 0, title);"
    "CREATE TABLE IF NOT EXISTS quotes (page, print, PRIMARY KEY (page, "
    "print));"
    "CREATE TABLE IF NOT EXISTS findings (page, change, print, quoter, since_s,"
    " first_pass, last_pass, was, now, PRIMARY KEY (page, change, print));"
    "CREATE TABLE IF NOT EXISTS hosts (key INTEGER PRIMARY KEY, retry_s,"
    " next_s)";

#define SELECT_FINDINGS                                                        \
    "SELECT coalesce(quoter, source) AS id, change, since_s, was, now"         \
    " FROM findings CROSS JOIN cited ON key = page"                            \
    " WHERE change BETWEEN 1 AND 4 AND length(id) = 32"

/* A source with an address. Those of one page follow each other. */
struct citation {
    uint64_t host;
    uint64_t pass; /* That last asked for the page. */
    uint64_t page;
    uint64_t lsn;
    struct assay_id source;
};

struct pass {
    struct website *site;
    struct website_revisit *revisit;
    uint64_t number;
    struct assay_buffer citations;
    size_t page_count;
    size_t done_count;
    struct store_watch watch;
    struct website_options options;
    struct website_run run;
};

static int compare_citations(const void *left, const void *right)
{
    const struct citation *a = left;
    const struct citation *b = right;
    int order = system_array_order(a->host, b->host);

    /* A host with too many pages for one visit gets the others next time. */
    order = order != 0 ? order : system_array_order(a->pass, b->pass);
    order = order != 0 ? order : system_array_order(a->page, b->page);
    return order != 0 ? order : system_array_order(a->lsn, b->lsn);
}

static void add_citations(struct pass *pass, struct store_view *view,
                          const struct workflow_check *held)
{
    const struct assay_id *ids = system_array_items(&held->source_ids);
    struct store_row row;

    for (size_t i = 0; i < held->check.source_count; i++) {
        const struct assay_bytes url = held->check.sources[i].url;
        struct citation citation = {.host = website_key(store_url_site(url)),
                                    .page = website_cited_key(url),
                                    .source = ids[i]};
        struct assay_bytes copy;

        /* An archive's copy has the key of its page, but never changes. */
        (void)store_url_original(url, &copy);
        if (copy.len == 0 &&
            store_view_by_id(view, &ids[i], &row) == ASSAY_OK) {
            citation.lsn = row.lsn;
            citation.pass = search_sql_value(SEARCH_SQL(
                &pass->site->sql, "SELECT pass FROM cited WHERE key = ?",
                citation.page));
            SYSTEM_ARRAY_ADD(&pass->citations, citation);
        }
    }
}

static enum assay_err list_citations(struct pass *pass)
{
    const struct assay_id *team = &pass->site->team;
    struct workflow_check held = {};
    struct store_export_view masked;
    struct store_view *view = nullptr;
    uint64_t cursor = 0;
    enum assay_err err = store_view_begin(pass->site->ledger, STORE_NOW, &view);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_export_view_begin(&masked, view, team);
    while (err == ASSAY_OK) {
        err = workflow_check_next_current(masked.view, team, &cursor, &held);
        if (err == ASSAY_OK && held.check.is_verdict) {
            add_citations(pass, masked.view, &held);
            err = store_watch_tell(pass->revisit->watch, 0, 0);
        }
    }
    workflow_check_clear(&held);
    err = store_export_view_end(&masked, assay_allow_not_found(err));
    store_view_end(view);
    search_sql_end(&pass->site->sql);
    return err == ASSAY_OK ? assay_buffer_err(&pass->citations) : err;
}

/* Gives each page its row, and forgets those that no check has any longer. */
static void note_pages(struct pass *pass, const struct citation *list,
                       size_t count)
{
    struct search_sql *sql = &pass->site->sql;

    search_sql_script(sql, "BEGIN IMMEDIATE; UPDATE cited SET listed = 0");
    for (size_t i = 0; i < count; i++) {
        if (i > 0 && list[i - 1].page == list[i].page) {
            continue;
        }
        struct search_statement *add = SEARCH_SQL(
            sql,
            "INSERT INTO cited (key, source, listed) VALUES (?1, ?2, 1)"
            " ON CONFLICT DO UPDATE SET source = ?2, listed = 1",
            list[i].page);

        search_sql_bind(
            add, 2, (struct assay_bytes){list[i].source.hash, ASSAY_ID_SIZE});
        (void)search_sql_next(add);
        pass->page_count++;
    }
    search_sql_script(
        sql, "DELETE FROM cited WHERE NOT listed;"
             "DELETE FROM quotes WHERE page NOT IN (SELECT key FROM cited);"
             "DELETE FROM findings WHERE page NOT IN (SELECT key FROM cited)");
    search_sql_end(sql);
}

static struct assay_bytes text_of(struct search_statement *row, int column)
{
    const struct assay_bytes text = search_sql_bytes(row, column);

    return text.len > 0 ? text : ASSAY_BYTES_NONE;
}

static void visit_findings(struct search_statement *row,
                           website_finding_fn visit, void *context)
{
    while (search_sql_next(row)) {
        struct website_finding finding = {
            .change = (enum website_change)search_sql_number(row, 1),
            .since_s = search_sql_number(row, 2),
            .was = text_of(row, 3),
            .now = text_of(row, 4)};

        memcpy(finding.source.hash, search_sql_bytes(row, 0).data,
               ASSAY_ID_SIZE);
        visit(context, &finding);
    }
}

/* The print tells one quote, title or address from the next. Of several sources
 * with one quote, the first stands for all. */
static void note_finding(struct pass *pass, uint64_t key, uint64_t print,
                         struct website_finding finding)
{
    struct search_statement *add = SEARCH_SQL(
        &pass->site->sql,
        "INSERT INTO findings VALUES (?1, ?2, ?3, iif(?6, ?7, NULL), ?4, ?5, "
        "?5, ?8, ?9)"
        " ON CONFLICT DO UPDATE SET last_pass = ?5, quoter = excluded.quoter,"
        " was = ?8, now = ?9 WHERE last_pass != ?5",
        key, finding.change, print, website_now_s(), pass->number,
        finding.change == WEBSITE_PAGE_LOST_QUOTE);

    search_sql_bind(add, 7,
                    (struct assay_bytes){finding.source.hash, ASSAY_ID_SIZE});
    search_sql_bind(add, 8, finding.was);
    search_sql_bind(add, 9, finding.now);
    (void)search_sql_next(add);
}

/* Each of the two judges returns whether the answer replaces what was found. */
static bool judge_missing(struct pass *pass, uint64_t key)
{
    struct search_sql *sql = &pass->site->sql;
    const uint64_t today = website_now_s() / WEBSITE_DAY_S;

    SEARCH_SQL_RUN(
        sql, "UPDATE cited SET missed_day = ? WHERE key = ? AND missed_day = 0",
        today, key);
    const bool is_gone =
        search_sql_value(SEARCH_SQL(
            sql, "SELECT missed_day FROM cited WHERE key = ?", key)) != today;

    if (is_gone) {
        note_finding(pass, key, 0,
                     (struct website_finding){.change = WEBSITE_PAGE_GONE});
    }
    return is_gone;
}

/* A quote is lost only if its copy or an earlier pass has had it. */
static void compare_quote(struct pass *pass, uint64_t key,
                          const struct website_cited_quote *quote)
{
    struct search_sql *sql = &pass->site->sql;

    if (quote->stands) {
        SEARCH_SQL_RUN(sql, "INSERT OR IGNORE INTO quotes VALUES (?, ?)", key,
                       quote->print);
    } else if (quote->is_in_copy ||
               search_sql_value(SEARCH_SQL(
                   sql, "SELECT 1 FROM quotes WHERE page = ? AND print = ?",
                   key, quote->print)) != 0) {
        note_finding(pass, key, quote->print,
                     (struct website_finding){.change = WEBSITE_PAGE_LOST_QUOTE,
                                              .source = quote->source});
    }
}

/* Without a saved copy, the title is compared with that of the first pass. */
static void compare_title(struct pass *pass, uint64_t key,
                          const struct website_cited_page *page)
{
    struct search_sql *sql = &pass->site->sql;
    const struct assay_bytes now = assay_bytes_of(page->today.title);
    const struct assay_bytes saved = assay_bytes_of(page->saved.title);
    const uint64_t print = website_cited_print(now);
    struct search_statement *row =
        SEARCH_SQL(sql,
                   "UPDATE cited SET first_title = ?1, title = ?3"
                   " WHERE key = ?2 AND first_title IN (0, ?1)",
                   print, key);

    search_sql_bind(row, 3, now);
    (void)search_sql_next(row);
    row = SEARCH_SQL(sql, "SELECT first_title, title FROM cited WHERE key = ?",
                     key);
    if (search_sql_next(row) &&
        print != (saved.len > 0 ? website_cited_print(saved)
                                : search_sql_number(row, 0))) {
        note_finding(
            pass, key, print,
            (struct website_finding){
                .change = WEBSITE_PAGE_RETITLED,
                .was = saved.len > 0 ? saved : search_sql_bytes(row, 1),
                .now = now});
    }
}

static bool judge_page(struct pass *pass, uint64_t key,
                       const struct website_cited_page *page)
{
    const struct website_cited_quote *quotes =
        system_array_items(&page->quotes);

    if (page->gate != CAPTURE_GATE_NONE || page->is_consent) {
        return false;
    }
    SEARCH_SQL_RUN(&pass->site->sql,
                   "UPDATE cited SET missed_day = 0 WHERE key = ?", key);
    for (size_t i = 0; i < page->quotes.len / sizeof(*quotes); i++) {
        compare_quote(pass, key, &quotes[i]);
    }
    if (page->moved_to.len > 0) {
        note_finding(pass, key, website_key(page->moved_to),
                     (struct website_finding){.change = WEBSITE_PAGE_MOVED,
                                              .now = page->moved_to});
    }
    if (page->today.title[0] != '\0') {
        compare_title(pass, key, page);
    }
    return true;
}

static enum assay_err compare(struct store_ledger *ledger,
                              const struct citation *list, size_t count,
                              const struct website_answer *answer,
                              struct website_cited_page *page)
{
    struct store_view *view = nullptr;
    enum assay_err err = website_cited_page_read(page, answer);

    if (err == ASSAY_OK) {
        err = store_view_begin(ledger, STORE_NOW, &view);
    }
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = website_cited_page_compare(page, ledger, view, &list[i].source);
    }
    store_view_end(view);
    return err;
}

static void keep_answer(struct pass *pass, uint64_t key,
                        enum website_outcome outcome,
                        const struct website_cited_page *page)
{
    struct search_sql *sql = &pass->site->sql;

    search_sql_script(sql, "BEGIN IMMEDIATE");
    SEARCH_SQL_RUN(sql, "UPDATE cited SET pass = ? WHERE key = ?", pass->number,
                   key);
    if ((outcome == WEBSITE_MISSING && judge_missing(pass, key)) ||
        (outcome == WEBSITE_GOT && judge_page(pass, key, page))) {
        SEARCH_SQL_RUN(sql,
                       "DELETE FROM findings WHERE page = ? AND last_pass != ?",
                       key, pass->number);
    }
    search_sql_end(sql);
    visit_findings(
        SEARCH_SQL(sql, SELECT_FINDINGS " AND page = ? AND first_pass = ?", key,
                   pass->number),
        pass->revisit->report, pass->revisit->context);
    search_sql_end(sql);
}

/* False if the source has lost its address meanwhile. */
static bool find_address(struct pass *pass, const struct assay_id *source,
                         char url_out[ASSAY_URL_MAX + 1])
{
    struct store_view *view = nullptr;
    struct assay_bytes url = ASSAY_BYTES_NONE;

    pass->run.err = store_view_begin(pass->site->ledger, STORE_NOW, &view);
    if (pass->run.err == ASSAY_OK) {
        url = website_source_address(view, source);
    }
    if (url.len > 0) {
        url = store_url_cut(&url, "#");
        (void)snprintf(url_out, ASSAY_URL_MAX + 1, "%.*s", (int)url.len,
                       (const char *)url.data);
    }
    store_view_end(view);
    return url.len > 0;
}

static void count_outcome(struct pass *pass, enum website_outcome outcome)
{
    struct website_revisit *revisit = pass->revisit;

    if (outcome == WEBSITE_FAILED) {
        revisit->failed_count++;
        revisit->problem = pass->run.last.problem;
        memcpy(revisit->sentence, pass->run.last.sentence,
               sizeof(revisit->sentence));
    }
    revisit->answered_count +=
        outcome == WEBSITE_GOT || outcome == WEBSITE_MISSING;
}

/* The citations are those of one page. */
static void visit_page(struct pass *pass, const struct citation *list,
                       size_t count)
{
    struct website_run *run = &pass->run;
    struct website_request request = {.size_max = CAPTURE_FETCH_SIZE_MAX};
    struct website_answer answer = {};
    struct website_cited_page page = {};

    if (!website_goes_on(run) ||
        !find_address(pass, &list->source, request.url)) {
        return;
    }
    const enum website_outcome outcome = website_ask(run, &request, &answer);

    if (outcome == WEBSITE_GOT && run->err == ASSAY_OK) {
        run->err = compare(pass->site->ledger, list, count, &answer, &page);
    }
    if (outcome != WEBSITE_UNASKED && run->err == ASSAY_OK) {
        count_outcome(pass, outcome);
        keep_answer(pass, list->page, outcome, &page);
    }
    website_cited_page_clear(&page);
    website_answer_clear(&answer);
}

/* Retry-After and Crawl-delay outlast a pass. */
static void begin_host(struct pass *pass, uint64_t host)
{
    struct search_sql *sql = &pass->site->sql;
    struct website_run *run = &pass->run;
    struct search_statement *row = SEARCH_SQL(
        sql, "SELECT retry_s, next_s FROM hosts WHERE key = ?", host);
    const bool is_known = search_sql_next(row);
    const uint64_t retry_s = is_known ? search_sql_number(row, 0) : 0;
    const uint64_t next_s = is_known ? search_sql_number(row, 1) : 0;

    search_sql_end(sql);
    *run =
        (struct website_run){.site = pass->site,
                             .sql = sql,
                             .options = &pass->options,
                             .now_s = website_now_s(),
                             .deadline_ms = capture_fetch_now_ms() +
                                            UINT64_C(1000) * WEBSITE_VISIT_S};
    run->has_ended = retry_s > run->now_s;
    website_run_wait_until(run, next_s);
    website_fact_set(pass->site, WEBSITE_FACT_RETRY_AFTER_S, retry_s);
}

static enum assay_err end_host(struct pass *pass, uint64_t host)
{
    struct website_run *run = &pass->run;
    const uint64_t retry_s =
        website_fact(pass->site, WEBSITE_FACT_RETRY_AFTER_S);

    SEARCH_SQL_RUN(run->sql, "REPLACE INTO hosts VALUES (?, ?, ?)", host,
                   retry_s, website_run_next_s(run));
    search_sql_end(run->sql);
    website_run_clear(run);
    return run->err != ASSAY_OK ? run->err : run->sql->err;
}

static enum assay_err visit_hosts(struct pass *pass,
                                  const struct citation *list, size_t count)
{
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0, end = 0; err == ASSAY_OK && at < count; at = end) {
        while (end < count && list[end].page == list[at].page) {
            end++;
        }
        if (at == 0 || list[at - 1].host != list[at].host) {
            begin_host(pass, list[at].host);
        }
        if (list[at].pass == pass->number) {
            pass->revisit->earlier_count++;
        } else {
            visit_page(pass, &list[at], end - at);
        }
        pass->done_count++;
        if (end == count || list[end].host != list[at].host ||
            pass->run.err != ASSAY_OK) {
            err = end_host(pass, list[at].host);
        }
    }
    return err;
}

static bool tell(void *context, uint64_t, uint64_t)
{
    const struct pass *pass = context;

    return store_watch_tell(pass->revisit->watch, pass->done_count,
                            pass->page_count) == ASSAY_OK;
}

static enum assay_err run_pass(struct pass *pass)
{
    struct website *site = pass->site;
    const struct website_revisit *revisit = pass->revisit;

    pass->watch =
        (struct store_watch){pass, tell, store_watch_stop_fd(revisit->watch)};
    pass->options = (struct website_options){
        .allows_private = revisit->allows_private, .watch = &pass->watch};
    pass->number = website_fact(site, WEBSITE_FACT_VISITS) + 1;
    search_sql_script(&site->sql, schema);
    enum assay_err err = list_citations(pass);
    struct citation *list = system_array_items(&pass->citations);
    const size_t count = pass->citations.len / sizeof(*list);

    if (err == ASSAY_OK && count > 0) {
        qsort(list, count, sizeof(*list), compare_citations);
    }
    if (err == ASSAY_OK) {
        note_pages(pass, list, count);
        pass->revisit->page_count += pass->page_count;
        err = visit_hosts(pass, list, count);
    }
    if (err == ASSAY_OK) {
        website_fact_set(site, WEBSITE_FACT_VISITS, pass->number);
    }
    return err == ASSAY_OK ? site->sql.err : err;
}

enum assay_err website_revisit(struct store_ledger *ledger,
                               const struct assay_id *team,
                               struct website_revisit *revisit)
{
    if (!system_http_load()) {
        return ASSAY_E_LIBRARY;
    }
    struct pass *pass = calloc(1, sizeof(*pass));

    if (pass == nullptr) {
        return ASSAY_E_NOMEM;
    }
    enum assay_err err = website_open_cited(ledger, team, true, &pass->site);

    pass->revisit = revisit;
    if (err == ASSAY_OK && website_state_lock(pass->site)) {
        err = run_pass(pass);
    } else {
        revisit->was_busy |= err == ASSAY_OK;
    }
    website_close(pass->site);
    assay_buffer_clear(&pass->citations);
    free(pass);
    return err;
}

enum assay_err website_each_finding(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    const struct assay_id *source,
                                    website_finding_fn visit, void *context)
{
    struct website *site = nullptr;
    enum assay_err err = website_open_cited(ledger, team, false, &site);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    search_sql_script(&site->sql, schema);
    struct search_statement *row = search_sql_begin(
        &site->sql, SELECT_FINDINGS " AND (?1 IS NULL OR id = ?1)", nullptr, 0);

    if (source != nullptr) {
        search_sql_bind(row, 1,
                        (struct assay_bytes){source->hash, ASSAY_ID_SIZE});
    }
    visit_findings(row, visit, context);
    search_sql_end(&site->sql);
    err = site->sql.err;
    website_close(site);
    return err;
}

struct assay_bytes website_source_address(struct store_view *view,
                                          const struct assay_id *source)
{
    const struct assay_place place = website_cited_place(view, source);

    return workflow_check_address(view, &place);
}

struct assay_bytes website_finding_was(struct store_view *view,
                                       const struct website_finding *finding)
{
    if (finding->change != WEBSITE_PAGE_LOST_QUOTE) {
        return finding->was;
    }
    const struct assay_place place =
        website_cited_place(view, &finding->source);

    return website_cited_words(&place);
}

const char *website_change_name(enum website_change change)
{
    static const char *const names[] = {nullptr, "gone", "lost-quote", "moved",
                                        "retitled"};

    return names[change];
}
