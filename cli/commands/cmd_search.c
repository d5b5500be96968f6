/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/resolve_text.h"
#include "../query/search_options.h"
#include "../report.h"
#include "../thread_option.h"
#include "formats/url/claim_page.h"
#include "search/index/index.h"
#include "search/query/names.h"

static const struct cli_option options[] = {
    CLI_SEARCH_OPTIONS,
    CLI_THREAD_OPTION("only claims from this thread"),
    {"corrected", NULL, "only claims with a corrected or retracted verdict",
     false, false},
    {"withdrawn", NULL, "also search withdrawn and superseded records", false,
     false},
    {"sort", "best|newest|spread|speaker", "the order (default: best)", false,
     false},
    {"limit", "N", "hits per page (default: 20)", false, false},
    {"after", "CURSOR",
     "show the next page; the last line of a page gives the value", false,
     false},
    {"reindex", NULL, "make the index again first", false, false},
    {0},
};

/* On standard error, since a script takes all output for matches. */
static void suggest(struct cli_search *search)
{
    struct fmt_claim_page page;

    if (fmt_claim_page_read(search->query.words, &page)) {
        cli_note(
            "That is a claim's own page. To show the claim: assay chain %s",
            page.id);
        return;
    }
    search_hits_free(search->hits);
    search->hits = NULL;
    search->query.limit = CLI_RESOLVE_SUGGESTED_MAX;
    if (cli_search_run(search, CLI_FIND_SIMILAR) == CLI_DONE) {
        cli_resolve_suggest(search->hits);
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_search search = {
        .waits_for_index = cli_args_has(args, "reindex"),
        .query.with_pages = true,
        .query.is_corrected = cli_args_has(args, "corrected"),
        .query.with_withdrawn = cli_args_has(args, "withdrawn"),
    };
    enum cli_exit code = cli_search_words(&search, args);

    if (code == CLI_DONE) {
        code = cli_search_begin(&search, context, args);
    }
    if (code == CLI_DONE && cli_args_has(args, "reindex")) {
        const enum assay_err err = search_index_delete(context->ledger);

        code = err == ASSAY_OK
                   ? CLI_DONE
                   : cli_report_err("deleting the search index", err, NULL);
    }
    if (code == CLI_DONE) {
        code = cli_search_run(&search, CLI_FIND_MATCHES);
    }
    if (code == CLI_DONE && !cli_args_has(args, "thread") &&
        search_names_are_asked(&search.query)) {
        const enum assay_err err =
            search_names_find(search.view, search.query.words, &search.names);

        code = err == ASSAY_OK
                   ? CLI_DONE
                   : cli_report_err("reading the ledger", err, NULL);
    }
    if (code == CLI_DONE) {
        code =
            cli_search_print(&search, args->positional_count == 0
                                          ? "No matching claims."
                                          : "No matches. For claims in other "
                                            "words, try: assay similar TEXT");
    }
    if (code == CLI_NO && search.hits != NULL && search.query.words.len > 0 &&
        !context->json) {
        suggest(&search);
    }
    cli_search_end(&search);
    return code;
}

const struct cli_command cli_cmd_search = {
    .name = "search",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Find claims and saved pages by words or by a web address.",
    .arguments = "[WORDS...]",
    .positional_min = 0,
    .positional_max = CLI_ARGS_MAX,
    .options = options,
    .details = "Searches claims, speakers, topics, quotes, rationales, notes "
               "and saved pages and pictures. All words must be in one record. "
               "Capitals and accents make no difference. "
               "After the exact hits come claims "
               "with other forms of the words, then with typing errors. "
               "Write '\"two words\"' for a phrase, 'vacc*' for the beginning "
               "of a word, and 'bridge -toll' to exclude a word.\n\n"
               "A web address finds the claims that appeared there, were "
               "checked there, or have it as a source. Without words, the "
               "newest checks come first. "
               "--team TEAM shows only claims that the team wrote or checked. "
               "Dates are days of publication.\n\n"
               "With --withdrawn, a name is also found in addresses and in "
               "other forms. That reads the whole ledger.\n\n"
               "--sort spread puts first what was seen in the most places, and "
               "--sort speaker the speakers with the most claims.",
    .example = "assay search controls --since 2025-10-01",
    .run = run,
};
