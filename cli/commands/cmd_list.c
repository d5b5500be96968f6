/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../query/search_options.h"
#include "../render/paging.h"
#include "../render/stale.h"
#include "../render/waiting.h"
#include "../report.h"
#include "../team_option.h"
#include "../thread_option.h"
#include "../write/input.h"
#include "formats/text/characters.h"
#include "protocol/kinds/source.h"
#include "protocol/kinds/verdict.h"
#include "store/damaged.h"
#include "store/desk/parted.h"
#include "store/fact_check/date.h"
#include "store/lists.h"
#include "store/reads.h"
#include "store/view_rules.h"

/* What is listed, and which records of it. */
struct filter {
    uint64_t kind;
    struct assay_bytes topic; /* None: any. */
    struct cli_team_filter of;
    struct store_parted parted;
    const struct present_thread_work *thread; /* NULL: any. */
    enum assay_rating rating;                 /* 0: any. */
    enum assay_stance stance;                 /* 0: any. */
    uint64_t since_s;
    uint64_t until_s; /* Not included. */
};

struct noun {
    const char *name;
    uint64_t kind;
};

static const struct noun nouns[] = {
    {"claims", ASSAY_KIND_CLAIM},   {"verdicts", ASSAY_KIND_VERDICT},
    {"sources", ASSAY_KIND_SOURCE}, {"captures", ASSAY_KIND_CAPTURE},
    {"teams", ASSAY_KIND_FOUND},
};

static uint64_t kind_of(const char *noun)
{
    for (size_t i = 0; i < sizeof(nouns) / sizeof(nouns[0]); i++) {
        if (strcmp(noun, nouns[i].name) == 0) {
            return nouns[i].kind;
        }
    }
    cli_report("there is no list of \"%s\". Choose claims, verdicts, sources, "
               "captures, teams, waiting or stale.",
               noun);
    return 0;
}

/* An option that one list alone has. */
static bool fits(const struct cli_args *args, const char *name, uint64_t kind,
                 uint64_t kind_that_has_it)
{
    if (cli_args_has(args, name) && kind != kind_that_has_it) {
        cli_report("--%s works only with the list of %ss.", name,
                   assay_kind_name(kind_that_has_it));
        return false;
    }
    return true;
}

static bool take_words(const struct cli_args *args, struct filter *filter)
{
    const char *rating = cli_args_value(args, "rating");
    const char *stance = cli_args_value(args, "stance");

    filter->topic = assay_bytes_of(cli_args_value(args, "topic"));
    filter->rating = assay_rating_by_name(assay_bytes_of(rating));
    filter->stance = assay_stance_by_name(assay_bytes_of(stance));
    if (rating != NULL && filter->rating == 0) {
        cli_report(
            "\"%s\" is not a rating. For the list, see: assay help verdict add",
            rating);
        return false;
    }
    if (stance != NULL && filter->stance == 0) {
        cli_report("\"%s\" is not a stance. Use supports, refutes or context.",
                   stance);
        return false;
    }
    return true;
}

static enum cli_exit take_filter(const struct cli_context *context,
                                 const struct cli_args *args,
                                 struct store_view *view, struct filter *filter)
{
    const char *since = cli_args_value(args, "since");
    const char *until = cli_args_value(args, "until");
    enum cli_exit code = CLI_DONE;

    filter->kind = kind_of(cli_args_positional(args, 0));
    filter->until_s = UINT64_MAX;
    if (filter->kind == 0 ||
        !fits(args, "topic", filter->kind, ASSAY_KIND_CLAIM) ||
        !fits(args, "rating", filter->kind, ASSAY_KIND_VERDICT) ||
        !fits(args, "stance", filter->kind, ASSAY_KIND_SOURCE) ||
        !take_words(args, filter)) {
        return CLI_USAGE;
    }
    if (filter->thread != NULL && filter->kind == ASSAY_KIND_FOUND) {
        cli_report("--thread doesn't work with the list of teams.");
        return CLI_USAGE;
    }
    if (since != NULL) {
        code = cli_input_time(since, &filter->since_s);
    }
    if (code == CLI_DONE && until != NULL) {
        code = cli_input_time(until, &filter->until_s);
    }
    if (code == CLI_DONE) {
        code = cli_team_filter_read(context, view, &filter->of);
    }
    if (code == CLI_DONE && !filter->of.is_set) {
        store_parted_init(&filter->parted, view);
    }
    return code;
}

/* The index that gives the fewest records to look at. */
static struct store_list_query query_of(struct store_view *view,
                                        const struct filter *filter)
{
    struct store_list_query query = {
        .list = STORE_LIST_KIND, .kind = filter->kind, .newest_first = true};

    if (filter->topic.data != NULL) {
        struct store_row row;
        uint64_t cursor = 0;

        query.list = STORE_LIST_TOPIC;
        query.text = filter->topic;
        /* Older programs signed topics with the spaces around them. */
        if (store_readable_list_next(view, &query, &cursor, &row) ==
            ASSAY_E_NOT_FOUND) {
            query.text = fmt_chars_trimmed(filter->topic);
        }
    } else if (filter->of.is_set && filter->kind == ASSAY_KIND_CLAIM) {
        query.list = STORE_LIST_TEAM_CLAIMS;
        query.id = filter->of.team;
    }
    return query;
}

static bool has_rating(const struct assay_record *record,
                       enum assay_rating rating)
{
    struct assay_verdict verdict;

    return record->body.data != NULL &&
           assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK &&
           verdict.rating == rating;
}

static bool has_stance(const struct assay_record *record,
                       enum assay_stance stance)
{
    struct assay_source source;

    return record->body.data != NULL &&
           assay_source_read(record->body, &source, NULL) == ASSAY_OK &&
           source.stance == stance;
}

static enum assay_err matches(struct store_view *view,
                              const struct filter *filter,
                              const struct assay_record *record,
                              bool *matches_out)
{
    struct store_date date = {.time_s = record->payload.time_s};

    if (record->payload.kind == ASSAY_KIND_VERDICT &&
        (filter->since_s != 0 || filter->until_s != UINT64_MAX)) {
        const enum assay_err err = store_date_find(view, record, &date);

        if (err != ASSAY_OK) {
            return err;
        }
    }
    *matches_out =
        date.time_s >= filter->since_s &&
        (filter->until_s == UINT64_MAX || date.time_s < filter->until_s) &&
        (filter->rating == 0 || has_rating(record, filter->rating)) &&
        (filter->stance == 0 || has_stance(record, filter->stance));
    if (*matches_out) {
        return cli_team_filter_passes(&filter->of, view, record, matches_out);
    }
    return ASSAY_OK;
}

static enum assay_err walk(struct cli_page *page, struct filter *filter)
{
    const struct store_list_query query = query_of(page->view, filter);
    uint64_t cursor = page->after;
    uint64_t last = 0;
    struct store_row row;
    bool is_match = false;
    enum assay_err err =
        store_readable_list_next(page->view, &query, &cursor, &row);

    while (err == ASSAY_OK) {
        err = matches(page->view, filter, &row.record, &is_match);
        if (err == ASSAY_OK && is_match &&
            (filter->thread == NULL ||
             present_thread_work_has(filter->thread, page->view, row)) &&
            store_parted_lists(&filter->parted, &row)) {
            if (page->count == page->limit) {
                page->next = last;
                return ASSAY_OK;
            }
            err = cli_page_add(page, &row);
            last = row.lsn;
        }
        if (err == ASSAY_OK) {
            err = store_readable_list_next(page->view, &query, &cursor, &row);
        }
    }
    return err;
}

static const struct cli_option options[] = {
    {"topic", "TOPIC", "only claims with this topic", false, false},
    {"speaker", "NAME",
     "only claims by this speaker, shown as by \"assay search\"", false, false},
    CLI_THREAD_OPTION("only records of this thread and its checks"),
    {"sort", "newest|spread|speaker",
     "sort and show claims as \"assay search\" does", false, false},
    {"rating", "RATING", "only verdicts with this rating", false, false},
    {"stance", "supports|refutes|context", "only sources with this stance",
     false, false},
    {"since", "TIME", "only records from this date on", false, false},
    {"until", "TIME", "only records before this date", false, false},
    {"limit", "N", "records per page (default: 50)", false, false},
    {"after", "N", "show the next page; the last line of a page gives N", false,
     false},
    {0},
};

static enum cli_exit list_waiting(const struct cli_context *context,
                                  const struct cli_args *args,
                                  struct store_view *view,
                                  const struct present_thread_work *thread)
{
    const char *team_text = context->team_option;
    struct assay_id team;
    struct cli_page page;

    for (const struct cli_option *option = options; option->name != NULL;
         option++) {
        if (cli_args_has(args, option->name) &&
            strcmp(option->name, "thread") != 0) {
            cli_report("--%s doesn't work with the list of drafts.",
                       option->name);
            return CLI_USAGE;
        }
    }
    enum cli_exit code =
        team_text == NULL ? CLI_DONE : cli_context_team(view, team_text, &team);
    if (code == CLI_DONE) {
        code = cli_page_begin(&page, view, args, context->json);
    }
    if (code == CLI_DONE) {
        code = cli_page_end(
            &page,
            cli_waiting_list(&page, team_text == NULL ? NULL : &team, thread),
            "assay-waiting/1");
    }
    return code;
}

static enum cli_exit list_stale(struct cli_context *context,
                                const struct cli_args *args,
                                struct store_view *view)
{
    for (const struct cli_option *option = options; option->name != NULL;
         option++) {
        if (cli_args_has(args, option->name) &&
            strcmp(option->name, "limit") != 0 &&
            strcmp(option->name, "after") != 0) {
            cli_report("--%s doesn't work with the list of stale verdicts.",
                       option->name);
            return CLI_USAGE;
        }
    }
    return cli_stale_list(context, args, view);
}

static enum cli_exit list_kind(const struct cli_context *context,
                               const struct cli_args *args,
                               struct store_view *view,
                               const struct present_thread_work *thread)
{
    struct filter filter = {.thread = thread};
    struct cli_page page;
    enum cli_exit code = take_filter(context, args, view, &filter);

    if (filter.kind == ASSAY_KIND_CLAIM) {
        store_reads_spare_verdicts();
    }
    if (code == CLI_DONE) {
        code = cli_page_begin(&page, view, args, context->json);
    }
    if (code == CLI_DONE) {
        code = cli_page_end(&page, walk(&page, &filter), "assay-list/1");
    }
    store_parted_clear(&filter.parted);
    return code;
}

static enum cli_exit list_records(struct cli_context *context,
                                  const struct cli_args *args)
{
    const char *noun = cli_args_positional(args, 0);
    const char *name = cli_args_value(args, "thread");
    const bool is_stale = strcmp(noun, "stale") == 0;
    struct present_thread_work thread = {};
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE && name != NULL && !is_stale) {
        code = cli_thread_find(context, view, name, NULL, &thread);
    }
    if (code == CLI_DONE && is_stale) {
        code = list_stale(context, args, view);
    } else if (code == CLI_DONE) {
        code = (strcmp(noun, "waiting") == 0 ? list_waiting : list_kind)(
            context, args, view, name != NULL ? &thread : NULL);
    }
    present_thread_work_clear(&thread);
    store_view_end(view);
    return code;
}

static enum cli_exit list_sorted(struct cli_context *context,
                                 const struct cli_args *args)
{
    struct cli_search finding = {.view = NULL};
    const uint64_t kind = strcmp(cli_args_positional(args, 0), "claims") == 0
                              ? ASSAY_KIND_CLAIM
                              : 0;

    if (!fits(args, "sort", kind, ASSAY_KIND_CLAIM) ||
        !fits(args, "speaker", kind, ASSAY_KIND_CLAIM) ||
        !fits(args, "stance", kind, ASSAY_KIND_SOURCE)) {
        return CLI_USAGE;
    }
    enum cli_exit code = cli_search_begin(&finding, context, args);
    if (finding.query.limit == 0) {
        finding.query.limit = CLI_PAGE_DEFAULT;
    }
    if (code == CLI_DONE) {
        finding.waits_for_index = true;
        code = cli_search_run(&finding, CLI_FIND_MATCHES);
    }
    if (code == CLI_DONE) {
        code = cli_search_print(&finding, "No matching claims.");
    }
    cli_search_end(&finding);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    return cli_args_has(args, "sort") || cli_args_has(args, "speaker")
               ? list_sorted(context, args)
               : list_records(context, args);
}

const struct cli_command cli_cmd_list = {
    .name = "list",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "List claims, verdicts, sources, captures or teams.",
    .arguments = "claims|verdicts|sources|captures|teams|waiting|stale",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "The newest arrivals come first. --team TEAM shows only that team's "
        "records. A former partner's checks that nobody else has touched are "
        "listed only with it. --since and --until compare the day on which a "
        "verdict was "
        "published, or else when a record was signed. TIME is a date such as "
        "2025-10-09 (midnight UTC), a time such as 2025-10-09T08:00:00Z, "
        "seconds since 1970, yesterday, 2h or 7d. For the checks and "
        "corrections that have arrived since a time, see \"assay "
        "inbox\".\n\nWithdrawn and invalid records are listed too, "
        "and marked.\n\n\"assay list waiting\" shows the drafts, for whom they "
        "wait, and since when. \"assay list stale\" shows your verdicts that "
        "rest on a check which was replaced or withdrawn, on a source that was "
        "withdrawn, or on a quote that a newer copy of its page lacks. "
        "It also shows edits that missed another change, each with the "
        "command that deals with it.",
    .example = "assay list verdicts --rating false --since 2025-10-01",
    .run = run,
};
