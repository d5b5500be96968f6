/* SPDX-License-Identifier: Apache-2.0 */
/*
 * If the feed or sitemap works but no article can be read, every visit fails
 * with exit code 4, and a node reports the condition website. Each visit tries
 * at least one article, and reads the others as soon as that one comes. A
 * refused article among readable ones gives only a note.
 *
 * A challenge or maintenance page with status 200 is a refusal, too. It is
 * known by common English phrases, or because the server sends it in place of
 * all articles that had markup. A visit also fails if all articles give 404. If
 * all articles have lost their markup, each visit warns but doesn't fail, so
 * that articles without markup can still be signed.
 */
#include "refusals.h"

#include "home.h"

/* Firewalls also answer with a server error, hang up, or stay silent. */
static bool is_refusal(enum website_problem problem)
{
    return problem == WEBSITE_ROBOTS || problem == WEBSITE_HTTP_STATUS ||
           problem == WEBSITE_UNREACHABLE || problem == WEBSITE_SLOW;
}

/* Once the website lets us in again, the other articles need not wait. */
static void end_refusal(struct website_run *run)
{
    if (website_fact(run->site, WEBSITE_FACT_REFUSAL) != WEBSITE_FINE) {
        search_sql_script(
            run->sql,
            "UPDATE articles SET retry_s = 0 WHERE visit > 0 AND retry_s > 0");
        website_fact_set(run->site, WEBSITE_FACT_REFUSAL, WEBSITE_FINE);
    }
}

static void explain(struct website_run *run, enum website_problem problem)
{
    const char *example = run->refusal.sentence;

    if (problem == WEBSITE_ROBOTS) {
        (void)website_trouble(run, problem, "No article can be read. %s",
                              example[0] != '\0'
                                  ? example
                                  : "The website's robots.txt forbids it.");
    } else {
        (void)website_trouble(
            run, problem,
            "No article can be read. If the website has a firewall, ask its "
            "owner to allow the user agent \"%s\".%s%s",
            capture_fetch_user_agent(), example[0] != '\0' ? " " : "", example);
    }
    run->shown = run->last;
}

void website_refusals_count(struct website_run *run,
                            enum website_outcome outcome)
{
    if (outcome == WEBSITE_GOT || outcome == WEBSITE_SAME) {
        if (run->served_count++ == 0) {
            end_refusal(run);
        }
    } else if (outcome != WEBSITE_MISSING && outcome != WEBSITE_UNASKED &&
               is_refusal(run->last.problem)) {
        run->refused_count++;
        run->refusal = run->last;
    }
}

void website_refusals_advise(struct website_run *run)
{
    char sheet[ASSAY_URL_MAX + 1];

    if (run->was_forbidden && !run->report.is_shut_out &&
        run->shown.problem == WEBSITE_HTTP_STATUS &&
        run->form != WEBSITE_IS_FILE &&
        !website_sheet_export(run->site->url, sheet)) {
        run->refusal = run->shown;
        explain(run, WEBSITE_HTTP_STATUS);
    }
}

bool website_refusals_judge(struct website_run *run)
{
    enum website_problem problem = run->refusal.problem;

    if (run->served_count > 0 ||
        (run->has_ended && !is_refusal(run->shown.problem))) {
        return false;
    }
    /* A visit that had no time for a second article has learnt nothing. */
    if (run->is_out_of_time && run->refused_count < 2) {
        problem =
            (enum website_problem)website_fact(run->site, WEBSITE_FACT_REFUSAL);
    }
    if (!is_refusal(problem)) {
        return false;
    }
    website_fact_set(run->site, WEBSITE_FACT_REFUSAL, problem);
    explain(run, problem);
    return true;
}
