/* SPDX-License-Identifier: Apache-2.0 */
#include "visit.h"

#include "../interrupt.h"
#include "../report.h"
#include "formats/url/clean.h"
#include "workflow/website/tidy.h"

#include <stdlib.h>

#define SUBJECT "the state of the website"

/* Addresses in a status. An import's plan has them all. */
#define GONE_MAX 100

struct gone_list {
    struct fmt_doc *doc;
    json_t *urls;
};

enum cli_exit cli_visit_open(struct cli_context *context,
                             const struct assay_id *team, const char *url,
                             struct website **site_out)
{
    char clean[ASSAY_URL_MAX + 1];
    struct fmt_remark remark = {""};
    char *text = strdup(url);

    if (text == NULL) {
        return cli_report_err(SUBJECT, ASSAY_E_NOMEM, NULL);
    }
    const bool is_url = fmt_url_clean(text, clean, &remark);
    free(text);
    if (!is_url) {
        cli_report("the website's address %s", remark.words);
        return CLI_USAGE;
    }
    const enum assay_err err =
        website_open(context->ledger, team, clean, site_out);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(SUBJECT, err, NULL);
}

static enum cli_exit say_problem(const struct website_status *status,
                                 const struct website_report *report)
{
    const enum website_problem problem = status->problem;
    const char *advice = problem == WEBSITE_PRIVATE
                             ? " To fetch it anyway, add --allow-private."
                             : "";

    if (report->was_busy) {
        cli_note("Another visit to this website is running, so nothing was "
                 "fetched now.");
    } else if (report->has_failed) {
        cli_report("%s%s", status->sentence, advice);
        return report->is_shut_out || problem == WEBSITE_UNREACHABLE ||
                       problem == WEBSITE_SLOW || problem == WEBSITE_WAIT ||
                       problem == WEBSITE_HTTP_STATUS
                   ? CLI_ENVIRONMENT
                   : CLI_REFUSED;
    } else if (problem != WEBSITE_FINE) {
        cli_note("%s%s", status->sentence, advice);
    } else if (status->has_more) {
        cli_note("Not all articles are read yet. The next visit goes on.");
    }
    return CLI_DONE;
}

enum cli_exit cli_visit_run(struct cli_context *context, struct website *site,
                            struct website_options options,
                            struct website_report *report_out)
{
    struct website_report report = {.was_busy = false};
    struct website_status status;
    struct cli_watch watch;

    cli_watch_begin(&watch, context->json ? NULL : "articles read");
    options.watch = &watch.store;
    enum assay_err err = website_visit(site, &options, &report);
    cli_watch_end(&watch);
    if (report_out != NULL) {
        *report_out = report;
    }
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. Run the command again to continue; the "
                   "articles that were read are kept.");
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_OK) {
        /* What can't be removed now is tried again after the next visit. */
        (void)!website_prune(context->ledger, context->now_s);
        err = website_brief_status(site, &status);
    }
    return err == ASSAY_OK ? say_problem(&status, &report)
                           : cli_report_err(SUBJECT, err, NULL);
}

static void put_time(struct fmt_doc *doc, json_t *object, const char *key,
                     uint64_t time_s)
{
    if (time_s == 0) {
        fmt_doc_put_null(doc, object, key);
    } else {
        fmt_doc_put_time(doc, object, key, time_s);
    }
}

static void add_gone(void *context, const struct website_absence *absence)
{
    const struct gone_list *gone = context;

    if (json_array_size(gone->urls) < GONE_MAX) {
        fmt_doc_add_text(gone->doc, gone->urls, absence->url);
    }
}

enum assay_err cli_visit_put_status(struct fmt_doc *doc, json_t *object,
                                    struct website *site)
{
    struct website_status status;
    enum assay_err err = website_status(site, &status);

    if (err != ASSAY_OK) {
        return err;
    }
    json_t *out = fmt_doc_object(doc);
    fmt_doc_put_word(doc, out, "url", website_url(site));
    fmt_doc_put_bool(doc, out, "is_file", status.is_file);
    fmt_doc_put_bool(doc, out, "is_visiting", status.is_visiting);
    put_time(doc, out, "visited", status.visited_s);
    put_time(doc, out, "wait_until", status.wait_s);
    fmt_doc_put_word(doc, out, "problem", website_problem_word(status.problem));
    fmt_doc_put_word(doc, out, "sentence",
                     status.problem == WEBSITE_FINE ? NULL : status.sentence);
    fmt_doc_put_number(doc, out, "known", status.known_count);
    fmt_doc_put_number(doc, out, "unread", status.unread_count);
    fmt_doc_put_number(doc, out, "pending", status.pending_count);
    fmt_doc_put_number(doc, out, "changed", status.changed_count);
    fmt_doc_put_number(doc, out, "gone", status.gone_count);
    fmt_doc_put_bool(doc, out, "has_more", status.has_more);
    struct gone_list gone = {doc, fmt_doc_list(doc)};
    err = website_each_absence(site, true, add_gone, &gone);
    fmt_doc_put(doc, out, "gone_urls", gone.urls);
    fmt_doc_put(doc, object, "website", out);
    return err;
}
