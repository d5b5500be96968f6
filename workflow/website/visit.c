/* SPDX-License-Identifier: Apache-2.0 */
#include "website.h"

#include "absences.h"
#include "articles.h"
#include "home.h"
#include "lists.h"
#include "refusals.h"
#include "tidy.h"

#include <poll.h>
#include <stdlib.h>

/* After a visit that failed, unattended ones wait this long. It doubles with
 * each failure, up to five hours. */
#define BACK_OFF_S 300
#define BACK_OFF_DOUBLINGS_MAX 6

#define LOCK_PAUSE_MS 100

static bool lock(struct website_run *run)
{
    const struct website_options *options = run->options;
    const uint64_t seconds =
        options->seconds != 0 ? options->seconds : WEBSITE_VISIT_S;

    run->deadline_ms = capture_fetch_now_ms() + seconds * 1000;
    while (!website_state_lock(run->site)) {
        if (!options->waits || !website_goes_on(run)) {
            return false;
        }
        (void)poll(NULL, 0, LOCK_PAUSE_MS);
    }
    return true;
}

static void begin(struct website_run *run)
{
    struct website *site = run->site;

    run->now_s = website_now_s();
    website_run_wait_until(run,
                           website_fact(site, WEBSITE_FACT_NEXT_REQUEST_S));
    run->number = website_fact(site, WEBSITE_FACT_VISITS) + 1;
    run->form = (enum website_form)website_fact(site, WEBSITE_FACT_FORM);
    website_fact_text(site, WEBSITE_FACT_HOST, run->host, sizeof(run->host));
    website_fact_text(site, WEBSITE_FACT_SECTION, run->section,
                      sizeof(run->section));
    website_fact_set(site, WEBSITE_FACT_VISITS, run->number);
    website_fact_set(site, WEBSITE_FACT_TAKES_ARCHIVE,
                     run->options->takes_archive);
    if (run->number == 1) {
        website_fact_set(site, WEBSITE_FACT_FIRST_S, run->now_s);
        website_fact_set(site, WEBSITE_FACT_HAS_REOPENED, 1);
        website_note_erasures(site);
    }
}

/* Without robots.txt, nothing else may be asked for. */
static bool is_reachable(struct website_run *run)
{
    const uint64_t until_s =
        website_fact(run->site, WEBSITE_FACT_RETRY_AFTER_S);
    char sheet[ASSAY_URL_MAX + 1];

    if (until_s > run->now_s) {
        website_trouble_wait(run, until_s);
        return false;
    }
    if (!website_sheet_export(run->site->url, sheet) &&
        website_robots(run, run->site->url) == NULL) {
        website_show_trouble(run);
        return false;
    }
    return !run->has_ended;
}

static bool knows_articles(struct website_run *run)
{
    return search_sql_value(search_sql_begin(
               run->sql, "SELECT 1 FROM articles LIMIT 1", NULL, 0)) != 0;
}

static void explain_nothing(struct website_run *run, bool has_lists)
{
    if (has_lists) {
        (void)website_trouble(run, WEBSITE_NO_ARTICLES,
                              "The feeds and sitemaps of %s list no article on "
                              "that host. Give the address of the website that "
                              "has the articles.",
                              run->site->url);
    } else if (run->last.problem != WEBSITE_ROBOTS) {
        (void)website_trouble(run, WEBSITE_NO_ARTICLES,
                              "No feed or sitemap was found at %s. Give the "
                              "address of one, or of a single article.",
                              run->site->url);
    }
    website_show_trouble(run);
}

/* False if it has failed. */
static bool visit_article(struct website_run *run)
{
    const size_t before = run->answer_count;

    (void)website_articles_add(run, run->site->url, 0);
    website_articles_read(run);
    (void)website_absences_judge(run, true);
    if (run->answer_count == before) {
        website_show_trouble(run);
    }
    return run->shown.problem == WEBSITE_FINE;
}

/* The same. With a long Crawl-delay, lists and articles take turns. */
static bool visit_site(struct website_run *run)
{
    struct website *site = run->site;
    const bool skips_lists = run->form == WEBSITE_IS_ARTICLE ||
                             website_fact(site, WEBSITE_FACT_IS_STARVED) != 0;
    const bool has_lists = skips_lists || website_lists_read(run);

    if (run->form == WEBSITE_IS_ARTICLE) {
        return visit_article(run);
    }
    if (run->form == WEBSITE_IS_FILE) {
        return run->shown.problem == WEBSITE_FINE;
    }
    if (!knows_articles(run)) {
        if (website_goes_on(run)) {
            explain_nothing(run, has_lists);
        }
        return run->shown.problem == WEBSITE_FINE;
    }
    const size_t before = run->answer_count;
    website_articles_read(run);
    const bool has_articles =
        website_absences_judge(run, has_lists && !skips_lists);
    website_fact_set(site, WEBSITE_FACT_IS_STARVED,
                     !skips_lists && run->is_out_of_time &&
                         run->report.read_count == 0);
    if ((has_lists || run->answer_count > before) &&
        website_refusals_judge(run)) {
        run->report.is_shut_out = true;
        return false;
    }
    if (!has_articles) {
        run->report.is_shut_out = true;
        return false;
    }
    if (run->has_ended) {
        return run->shown.problem == WEBSITE_FULL ||
               run->shown.problem == WEBSITE_NO_ROOM;
    }
    return has_lists || run->served_count > 0 ||
           run->shown.problem == WEBSITE_FINE;
}

static void end(struct website_run *run)
{
    struct website *site = run->site;
    const uint64_t now_s = website_now_s();
    const uint64_t next_s = website_run_next_s(run);
    const uint64_t failures = website_fact(site, WEBSITE_FACT_FAILURES);
    uint64_t wait_s = website_fact(site, WEBSITE_FACT_RETRY_AFTER_S);

    if (run->report.has_failed && wait_s <= now_s) {
        wait_s =
            now_s + ((uint64_t)BACK_OFF_S << (failures < BACK_OFF_DOUBLINGS_MAX
                                                  ? failures
                                                  : BACK_OFF_DOUBLINGS_MAX));
    }
    wait_s = next_s > wait_s ? next_s : wait_s;
    search_sql_script(run->sql, "BEGIN IMMEDIATE");
    website_fact_set(site, WEBSITE_FACT_NEXT_REQUEST_S, next_s);
    if (run->err == ASSAY_OK) {
        website_fact_set(site, WEBSITE_FACT_VISITED_S, now_s);
        website_fact_set(site, WEBSITE_FACT_WAIT_S,
                         wait_s > now_s ? wait_s : 0);
        website_fact_set(site, WEBSITE_FACT_FAILURES,
                         run->report.has_failed ? failures + 1 : 0);
        website_fact_set(site, WEBSITE_FACT_PROBLEM, run->shown.problem);
        website_fact_set_text(site, WEBSITE_FACT_PROBLEM,
                              assay_bytes_of(run->shown.sentence));
    }
    search_sql_end(run->sql);
    website_sweep(site, now_s);
}

enum assay_err website_visit(struct website *site,
                             const struct website_options *options,
                             struct website_report *report_out)
{
    struct website_run *run = calloc(1, sizeof(*run));

    if (run == NULL) {
        return ASSAY_E_NOMEM;
    }
    run->site = site;
    run->sql = &site->sql;
    run->options = options;
    site->hides_backlog = !options->takes_archive;
    run->budget = options->budget;
    if (!system_http_load()) {
        run->err = ASSAY_E_LIBRARY;
    } else if (lock(run)) {
        begin(run);
        run->report.has_failed = !is_reachable(run) || !visit_site(run);
        if (run->report.has_failed) {
            website_refusals_advise(run);
        }
        end(run);
        website_state_unlock(site);
    } else {
        run->report.was_busy = true;
    }
    const enum assay_err err = run->err != ASSAY_OK ? run->err : site->sql.err;
    if (err == ASSAY_OK) {
        *report_out = run->report;
    }
    website_run_clear(run);
    free(run);
    return err;
}
