/* SPDX-License-Identifier: Apache-2.0 */
#include "cited.h"

#include "../capture/save_option.h"
#include "../report.h"
#include "formats/text/display.h"
#include "protocol/reading/ascii.h"
#include "search/cited/cited.h"
#include "search/cited/suspects.h"
#include "store/acts/page_notice.h"
#include "store/url/split.h"

/* The event stays 0 for --adopt. */
static enum cli_exit read_event(const struct cli_args *args,
                                struct assay_page_notice *notice)
{
    size_t count = cli_args_has(args, "adopt");

    for (enum assay_page_event event = ASSAY_PAGE_RETRACTED;
         event <= ASSAY_PAGE_MOVED; event++) {
        if (cli_args_has(args, assay_page_event_name(event))) {
            notice->event = event;
            count++;
        }
    }
    if (count != 1) {
        cli_report("give one of --retracted, --corrected, --gone, --moved and "
                   "--adopt. See: assay help cited");
        return CLI_USAGE;
    }
    if (notice->event == 0 &&
        (cli_args_has(args, "reason") || cli_args_has(args, "capture") ||
         cli_args_has(args, "archive"))) {
        cli_report("--adopt takes the other desk's words. To give your own, "
                   "use --retracted, --corrected, --gone or --moved.");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static enum cli_exit read_addresses(const struct cli_args *args,
                                    char doi_url[ASSAY_URL_MAX + 2],
                                    struct assay_page_notice *notice)
{
    const char *typed = cli_args_positional(args, 0);

    notice->url = assay_bytes_of(typed);
    (void)store_url_skip(&notice->url, "doi:");
    if (assay_ascii_has(notice->url, 0, "10.") &&
        search_cited_page(notice->url).scope == SEARCH_CITED_DOI) {
        (void)snprintf(doi_url, ASSAY_URL_MAX + 2, "https://doi.org/%s",
                       (const char *)notice->url.data);
        notice->url = assay_bytes_of(doi_url);
    }
    if (store_url_host(notice->url).len == 0) {
        cli_report("a notice is about one page, and %s is not the address of "
                   "one. Give it as your sources have it, with https://.",
                   typed);
        return CLI_USAGE;
    }
    const enum cli_exit code =
        cli_builder_option(args, "moved", FMT_TEXT_URL, &notice->new_url);

    if (code == CLI_DONE && assay_bytes_equal(notice->url, notice->new_url)) {
        cli_report("--moved needs the page's new address, not its old one.");
        return CLI_USAGE;
    }
    return code == CLI_DONE ? cli_builder_option(args, "archive", FMT_TEXT_URL,
                                                 &notice->archive)
                            : code;
}

static enum assay_err find_source(struct store_view *view,
                                  const struct search_cited *page)
{
    struct store_lsn_set found = {};
    struct store_row row;
    bool has = false;
    bool is_behind = false;
    enum assay_err err = store_lsn_set_init(&found, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = search_suspects_add(view, &(struct search_asker){}, page->key,
                                  &found, &is_behind);
    }
    for (size_t i = 0; err == ASSAY_OK && !has && i < found.count; i++) {
        has = store_view_by_lsn(view, found.list[i], &row) == ASSAY_OK &&
              row.record.payload.kind == ASSAY_KIND_SOURCE;
    }
    store_lsn_set_clear(&found);
    return err != ASSAY_OK || has || is_behind ? err : ASSAY_E_NOT_FOUND;
}

/* A notice with a mistyped address would be published, and reach nothing. */
static enum cli_exit prepare(struct cli_statement *statement)
{
    const struct assay_page_notice *notice = statement->request;
    const struct search_cited page = search_cited_noticed(notice);
    struct store_view *view = nullptr;
    enum cli_exit code = cli_context_view(statement->context, STORE_NOW, &view);
    const enum assay_err err = code == CLI_DONE && notice->event != 0
                                   ? find_source(view, &page)
                                   : ASSAY_OK;

    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("no source in this ledger has that address, so a notice "
                   "would reach nothing. Give it as your sources have it. To "
                   "see what is cited, run: assay cited");
        cli_cited_tell_moves(view, &statement->signer.team, &page);
        code = CLI_REFUSED;
    } else if (err != ASSAY_OK) {
        code = cli_context_err(statement->context, err);
    }
    store_view_end(view);
    return code == CLI_DONE ? cli_save_option_run(statement) : code;
}

static enum cli_exit read_capture(struct cli_statement *statement)
{
    struct assay_page_notice *notice = statement->request;
    const char *typed = cli_args_value(statement->args, "capture");

    notice->has_capture = typed != nullptr;
    notice->capture = statement->saved;
    return typed == nullptr || statement->has_saved
               ? CLI_DONE
               : cli_context_record(statement->view, typed, ASSAY_KIND_CAPTURE,
                                    &notice->capture);
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes reason)
{
    struct assay_page_notice *notice = statement->request;

    notice->reason = reason;
    if (notice->event == 0) {
        store_act_adopt_page_notice(act, notice->url);
    } else {
        store_act_page_notice(act, notice, nullptr);
    }
}

struct reach {
    const struct assay_id *team;
    size_t count;
    size_t stale_count;
};

static enum assay_err count_verdict(void *context,
                                    const struct search_resting *resting)
{
    struct reach *reach = context;

    if (store_item_is_by(&resting->verdict->item, reach->team)) {
        reach->count++;
        reach->stale_count += resting->verdict->retracted_page_count > 0;
    }
    return ASSAY_OK;
}

static void put_reach(const struct reach *reach, bool is_planned)
{
    const char *end = reach->count > 0
                          ? "Their ratings stay."
                          : "If you expected some, see: assay cited";

    if (is_planned) {
        cli_note(
            "Once the notice is published, readers get it beside every "
            "source with this page. Your verdicts that rest on it: %zu. %s",
            reach->count, end);
    } else {
        cli_note("Your verdicts that rest on this page: %zu, of which stale: "
                 "%zu. %s",
                 reach->count, reach->stale_count, end);
    }
}

/* Whoever meant to soften a retraction must learn that it stands. */
static void tell_retraction(struct store_view *view,
                            const struct assay_id *team,
                            const struct assay_page_notice *notice)
{
    struct store_page_news news;
    const struct assay_id *own = &news.own[ASSAY_PAGE_RETRACTED];
    char id[ASSAY_ID_TEXT_MAX];

    if (notice->event == ASSAY_PAGE_CORRECTED &&
        store_page_news_read(view, team, notice->url, &news) == ASSAY_OK &&
        !assay_id_equal(own, &(struct assay_id){})) {
        fmt_id_short(ASSAY_ID_RECORD, own->hash, 0, id);
        cli_note("Your notice that this page was retracted stays. To withdraw "
                 "it: assay retract %s --reason TEXT",
                 id);
    }
}

static void tell_reach(struct cli_statement *statement,
                       const struct store_outcome *outcome, enum cli_exit code)
{
    const struct assay_page_notice *notice = statement->request;
    const struct search_cited page = search_cited_noticed(notice);
    struct reach reach = {.team = &statement->signer.team};
    const struct search_asker asker = {
        .own_teams = reach.team, .own_team_count = 1, .desk = reach.team};
    struct store_view *view = nullptr;

    (void)outcome;
    if ((code == CLI_DONE || code == CLI_TRIED) &&
        store_view_begin(statement->context->ledger, STORE_NOW, &view) ==
            ASSAY_OK &&
        search_cited_each(view, &asker, &page, count_verdict, &reach,
                          nullptr) == ASSAY_OK) {
        put_reach(&reach, code == CLI_TRIED);
        tell_retraction(view, reach.team, notice);
        cli_cited_tell_moves(view, reach.team, &page);
    }
    /* The effect has no new records, so this stands before the question. */
    statement->context->effect.has_shown |= code == CLI_TRIED;
    store_view_end(view);
}

enum cli_exit cli_cited_notice(struct cli_context *context,
                               const struct cli_args *args)
{
    const struct cli_statement_form form = {
        .option = "reason",
        .hint = cli_args_has(args, "adopt")
                    ? nullptr
                    : "Tell your readers what has happened to the page.",
        .prepare = prepare,
        .read = read_capture,
        .plan = plan,
        .then = tell_reach};
    struct assay_page_notice notice = {};
    char doi_url[ASSAY_URL_MAX + 2];
    enum cli_exit code = read_event(args, &notice);

    if (code == CLI_DONE) {
        code = read_addresses(args, doi_url, &notice);
    }
    return code == CLI_DONE ? cli_statement_make(context, args, &form, &notice)
                            : code;
}
