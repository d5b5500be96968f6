/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/visit.h"
#include "../report.h"
#include "../team_option.h"

#include <stdio.h>

/* A day. */
#define SECONDS_MAX 86400

static enum assay_err print_json(struct website *site,
                                 const struct website_report *report)
{
    struct fmt_doc doc = {false};
    json_t *out = fmt_doc_begin(&doc, "assay-visit/1");

    fmt_doc_put_bool(&doc, out, "was_busy", report->was_busy);
    fmt_doc_put_bool(&doc, out, "has_failed", report->has_failed);
    fmt_doc_put_number(&doc, out, "requests", report->request_count);
    fmt_doc_put_number(&doc, out, "read", report->read_count);
    fmt_doc_put_number(&doc, out, "new", report->new_count);
    fmt_doc_put_number(&doc, out, "changed", report->changed_count);
    const enum assay_err err = cli_visit_put_status(&doc, out, site);
    if (err != ASSAY_OK) {
        json_decref(out);
        return err;
    }
    return fmt_doc_write(&doc, out, stdout);
}

static void print_gone(void *context, const struct website_absence *absence)
{
    (void)context;
    (void)printf("Gone:        %.*s\n", (int)absence->url.len,
                 (const char *)absence->url.data);
}

static enum assay_err print_text(struct website *site,
                                 const struct website_report *report)
{
    struct website_status status;
    const enum assay_err err = website_status(site, &status);

    if (err != ASSAY_OK || report->has_failed) {
        return err;
    }
    if (status.is_file) {
        (void)puts(status.pending_count > 0
                       ? "The file waits for an import."
                       : "The file has not changed since the last import.");
        return ASSAY_OK;
    }
    (void)printf("This visit:  %zu read, %zu new, %zu changed\n"
                 "Articles:    %zu known, %zu not read, %zu gone\n"
                 "To import:   %zu\n",
                 report->read_count, report->new_count, report->changed_count,
                 status.known_count, status.unread_count, status.gone_count,
                 status.pending_count);
    return website_each_absence(site, true, print_gone, NULL);
}

static enum cli_exit find_desk(struct cli_context *context,
                               struct assay_id *desk_out)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_team_option_desk(context, view, desk_out);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit visit(struct cli_context *context, struct website *site,
                           struct website_options options)
{
    struct website_report report;
    enum cli_exit code = cli_visit_run(context, site, options, &report);

    if (code == CLI_DONE || report.has_failed) {
        const enum assay_err err = context->json ? print_json(site, &report)
                                                 : print_text(site, &report);

        code = err == ASSAY_OK ? code : cli_context_err(context, err);
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct website *site = NULL;
    struct assay_id desk;
    uint64_t seconds = WEBSITE_VISIT_S;
    uint64_t budget = 0;
    enum cli_exit code =
        cli_args_number(args, "seconds", 1, SECONDS_MAX, &seconds) &&
                cli_args_number(args, "max-bytes", 0, UINT64_MAX, &budget)
            ? find_desk(context, &desk)
            : CLI_USAGE;

    if (code == CLI_DONE) {
        code =
            cli_visit_open(context, &desk, cli_args_positional(args, 0), &site);
    }
    if (code == CLI_DONE) {
        code = visit(context, site,
                     (struct website_options){
                         .takes_archive = cli_args_has(args, "archive"),
                         .allows_private = cli_args_has(args, "allow-private"),
                         .waits = cli_args_has(args, "wait"),
                         .has_budget = cli_args_has(args, "max-bytes"),
                         .budget = budget,
                         .seconds = (unsigned)seconds});
    }
    website_close(site);
    return code;
}

static const struct cli_option options[] = {
    {"archive", NULL, "read the old articles, too", false, false},
    {"seconds", "N", "stop after N seconds (default: 600)", false, false},
    {"max-bytes", "N", "stop before saving more than N bytes", false, false},
    {"wait", NULL, "if a visit is running, wait for it to end", false, false},
    {"allow-private", NULL,
     "fetch from this computer and private networks, too", false, false},
    {0},
};

const struct cli_command cli_cmd_imports_visit = {
    .name = "imports",
    .sub = "visit",
    .team = CLI_TEAM_HEEDED,
    .summary = "Fetch a website's new and changed articles, and sign nothing.",
    .arguments = "URL",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "URL is a website, a section, a feed, a sitemap, one article or a "
        "published spreadsheet. The articles wait in the ledger's folder until "
        "\"assay import URL\" signs them. If the desk watches the same address "
        "in its app, an editor can also sign them there. A visit needs no "
        "key.\n\n"
        "The first visit reads the newest articles. Later ones read what is "
        "new or changed, and some of the known articles again. A visit obeys "
        "robots.txt and Retry-After, makes about one request a second, and "
        "goes on where the last one stopped.",
    .example = "assay imports visit https://example.org/fact-checks/",
    .run = run,
};
