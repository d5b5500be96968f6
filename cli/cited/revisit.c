/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "../interrupt.h"
#include "../report.h"
#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "workflow/website/revisit.h"

#include <stdlib.h>

struct report {
    struct cli_context *context;
    struct cli_watch watch;
    struct website_revisit revisit;
    struct fmt_doc doc;
    json_t *found; /* NULL without --json. */
    size_t found_count;
};

static void put_text(struct cli_term *term, const char *label,
                     struct assay_bytes text)
{
    if (text.len > 0) {
        cli_put(term, CLI_DIM, label);
        cli_put_text(term, CLI_PLAIN, text, CLI_LINE);
        cli_end(term);
    }
}

static void print_finding(const struct website_finding *finding,
                          struct assay_bytes url, struct assay_bytes was)
{
    static const char *const words[] = {
        [WEBSITE_PAGE_GONE] = " is gone.",
        [WEBSITE_PAGE_LOST_QUOTE] = " has lost a quote.",
        [WEBSITE_PAGE_MOVED] = " has moved.",
        [WEBSITE_PAGE_RETITLED] = " has changed its title."};
    struct cli_term term;

    cli_term_open(&term, stdout, nullptr);
    cli_unwrap(&term);
    cli_put_text(&term, CLI_PLAIN, url, CLI_LINE);
    cli_put(&term, CLI_WARN, words[finding->change]);
    cli_end(&term);
    put_text(&term, "was: ", was);
    put_text(&term, "now: ", finding->now);
    cli_term_close(&term);
    (void)fflush(stdout);
}

static void take_finding(void *context, const struct website_finding *finding)
{
    struct report *report = context;
    struct store_view *view = nullptr;

    if (store_view_begin(report->context->ledger, STORE_NOW, &view) !=
        ASSAY_OK) {
        return;
    }
    const struct assay_bytes url =
        website_source_address(view, &finding->source);
    const struct assay_bytes was = website_finding_was(view, finding);

    report->found_count++;
    if (report->found != nullptr) {
        json_t *entry = fmt_doc_object(&report->doc);

        fmt_doc_put_text(&report->doc, entry, "url", url);
        fmt_doc_put_word(&report->doc, entry, "change",
                         website_change_name(finding->change));
        fmt_doc_put_text(&report->doc, entry, "was", was);
        fmt_doc_put_text(&report->doc, entry, "now", finding->now);
        fmt_doc_put_id(&report->doc, entry, "source", ASSAY_ID_SOURCE,
                       finding->source.hash);
        fmt_doc_add(&report->doc, report->found, entry);
    } else {
        cli_progress_end(&report->watch.progress);
        print_finding(finding, url, was);
    }
    store_view_end(view);
}

/* malloc'ed. */
static enum cli_exit find_desks(struct cli_context *context,
                                struct store_teams *desks_out)
{
    struct store_view *view = nullptr;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    struct assay_id named;

    if (code == CLI_DONE) {
        code = cli_context_own_teams(context, view, &desks_out->ids,
                                     &desks_out->count);
    }
    if (code == CLI_DONE && context->team_option != nullptr) {
        code = cli_context_team(view, context->team_option, &named);
        desks_out->count =
            code == CLI_DONE && store_teams_have(desks_out, &named);
        if (desks_out->count > 0) {
            desks_out->ids[0] = named;
        }
    }
    store_view_end(view);
    if (code == CLI_DONE && desks_out->count == 0) {
        cli_report("--revisit looks at the sources of a team that you are in. "
                   "See: assay team list");
        return CLI_USAGE;
    }
    return code;
}

static enum cli_exit write_json(struct report *report)
{
    const struct website_revisit *revisit = &report->revisit;
    struct fmt_doc *doc = &report->doc;
    json_t *top = fmt_doc_begin(doc, "assay-revisit/1");

    fmt_doc_put_number(doc, top, "pages", revisit->page_count);
    fmt_doc_put_number(doc, top, "asked_before", revisit->earlier_count);
    fmt_doc_put_number(doc, top, "answered", revisit->answered_count);
    fmt_doc_put_number(doc, top, "failed", revisit->failed_count);
    fmt_doc_put(doc, top, "found", json_incref(report->found));
    return cli_context_err(report->context, fmt_doc_write(doc, top, stdout));
}

/* Under cron, it speaks only of new findings, and if nothing could be read. */
static enum cli_exit sum_up(const struct report *report)
{
    const struct website_revisit *revisit = &report->revisit;
    const size_t read = revisit->answered_count + revisit->earlier_count;
    const char *advice = revisit->problem == WEBSITE_PRIVATE
                             ? " To fetch it anyway, add --allow-private."
                             : "";

    if (revisit->was_busy) {
        cli_report("another revisit is running. Wait until it has ended.");
        return CLI_NO;
    }
    if (read == 0 && revisit->failed_count > 0) {
        cli_report("no page could be read. %s%s", revisit->sentence, advice);
        return CLI_ENVIRONMENT;
    }
    if (cli_is_terminal(stderr)) {
        cli_note("Cited pages: %zu. Looked at: %zu. New findings: %zu.",
                 revisit->page_count, read, report->found_count);
        if (revisit->failed_count > 0) {
            cli_note("Failed: %zu. %s%s", revisit->failed_count,
                     revisit->sentence, advice);
        }
    }
    if (report->found_count > 0) {
        cli_note("Nothing was signed. For the next steps, see: assay inbox");
    }
    return CLI_DONE;
}

enum cli_exit cli_cited_revisit(struct cli_context *context,
                                const struct cli_args *args)
{
    struct report report = {.context = context};
    struct store_teams desks = {};
    enum assay_err err = ASSAY_OK;
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code == CLI_DONE) {
        code = find_desks(context, &desks);
    }
    report.found = context->json ? fmt_doc_list(&report.doc) : nullptr;
    report.revisit = (struct website_revisit){
        .allows_private = cli_args_has(args, "allow-private"),
        .watch = &report.watch.store,
        .report = take_finding,
        .context = &report};
    cli_watch_begin(&report.watch, "pages revisited");
    for (size_t i = 0; code == CLI_DONE && err == ASSAY_OK && i < desks.count;
         i++) {
        err = website_revisit(context->ledger, &desks.ids[i], &report.revisit);
    }
    cli_watch_end(&report.watch);
    if (err == ASSAY_E_STOPPED) {
        cli_note("Stopped. The same command goes on from here.");
        code = CLI_INTERRUPTED;
    } else if (err != ASSAY_OK) {
        code = cli_report_err("revisiting the sources", err, nullptr);
    }
    if (code == CLI_DONE && context->json) {
        code = write_json(&report);
    }
    json_decref(report.found);
    store_teams_clear(&desks);
    return code == CLI_DONE ? sum_up(&report) : code;
}
