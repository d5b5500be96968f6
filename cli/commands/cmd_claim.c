/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/save_option.h"
#include "../query/search_options.h"
#include "../report.h"
#include "../write/place_details.h"
#include "../write/same_file.h"

#include "formats/quote/signed_words.h"
#include "protocol/kinds/claim.h"

static const struct cli_option options[] = {
    {"text", "TEXT", "the claim in one sentence (- reads standard input)",
     false, false},
    CLI_CLAIM_QUOTE_OPTIONS,
    CLI_PLACE_DETAIL_OPTIONS,
    CLI_SAVE_OPTIONS,
    CLI_APART_OPTION,
    {"url", "URL", "the web address where it appears", false, false},
    {"speaker", "NAME", "who said it", false, false},
    {"said", "DATE", "when it was said", false, false},
    {"topic", "WORD", "a topic of the claim (repeatable)", false, true},
    {"lang", "TAG", "the language of the text", false, false},
    {"publish", NULL, "publish it now, without waiting for a verdict", false,
     false},
    {NULL, NULL, NULL, false, false}};

static enum cli_exit read_options(const struct cli_args *args,
                                  struct assay_claim *claim)
{
    enum cli_exit exit_code =
        cli_builder_option(args, "speaker", FMT_TEXT_NAME, &claim->speaker);

    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_option(args, "said", FMT_TEXT_DATE, &claim->said);
    }
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_option(args, "lang", FMT_TEXT_LANG, &claim->lang);
    }
    if (exit_code == CLI_DONE) {
        exit_code =
            cli_builder_list(args, "topic", FMT_TEXT_NAME, &claim->topics);
    }
    return exit_code;
}

/* Where it appears: there may be one place on the command line, or none. */
static enum cli_exit read_place(struct cli_statement *statement)
{
    struct assay_claim *claim = statement->request;
    struct assay_place *place = &claim->places[0];

    statement->speaker = claim->speaker;
    const enum cli_exit exit_code = cli_statement_place(statement, place);

    if (exit_code == CLI_DONE && place->has_capture) {
        cli_post_attribute(&statement->post, claim);
    }
    claim->place_count = place->has_capture || place->url.data != NULL ? 1 : 0;
    return exit_code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes text)
{
    struct assay_claim *claim = statement->request;

    claim->text = text;
    store_act_claim(act, claim);
}

static void hint_at_similar(struct cli_statement *statement,
                            const struct store_outcome *outcome,
                            enum cli_exit code)
{
    if (code == CLI_DONE) {
        cli_search_hint(statement->context, &outcome->id);
    }
}

/* The file's own words, which a typed quote only resembles, on one line. */
static void plan_quoted(struct cli_statement *statement, struct store_act *act,
                        struct assay_bytes typed)
{
    struct assay_claim *claim = statement->request;
    const struct assay_bytes words = fmt_signed_words(&claim->places[0]).exact;
    char text[ASSAY_TEXT_MAX + 1];
    size_t len = 0;

    for (size_t i = 0; i < words.len && len < ASSAY_TEXT_MAX; i++) {
        if (words.data[i] > ' ') {
            text[len++] = (char)words.data[i];
        } else if (len > 0 && text[len - 1] != ' ') {
            text[len++] = ' ';
        }
    }
    text[len] = '\0';
    plan(statement, act, len > 0 ? assay_bytes_of(text) : typed);
    /* The request outlives the buffer. */
    claim->text = typed;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .option = "text",
        .hint = "Write in one sentence what is claimed.",
        .prepare = cli_save_option_run_for_claim,
        .read = read_place,
        .plan = plan,
        .then = hint_at_similar};
    struct cli_statement_form chosen = form;
    struct assay_claim claim;
    enum cli_exit exit_code;

    if (!cli_args_has(args, "text") && cli_save_option_has_file(args)) {
        if (!cli_args_has(args, "quote")) {
            cli_report("with a file, give the claim as a --quote or a --text.");
            return CLI_USAGE;
        }
        chosen.option = "quote";
        chosen.plan = plan_quoted;
    }
    context->publishing.is_asked = cli_args_has(args, "publish");
    memset(&claim, 0, sizeof(claim));
    exit_code = read_options(args, &claim);
    return exit_code == CLI_DONE
               ? cli_statement_make(context, args, &chosen, &claim)
               : exit_code;
}

const struct cli_command cli_cmd_claim_add = {
    .name = "claim",
    .sub = "add",
    .team = CLI_TEAM_HEEDED,
    .summary = "Add a claim that someone made.",
    .arguments = "",
    .positional_min = 0,
    .positional_max = 0,
    .options = options,
    .details =
        "Select the quote on the page and paste it. Spaces, line ends, "
        "quotation marks, dashes and capitals may differ; the page's "
        "own words are signed. If they appear several times, --prefix "
        "and --suffix say which place is meant.\n\n--capture also takes a "
        "file, and saves it as assay capture does. Without --text, the "
        "quote from that file is then the claim. Claims from one file share a "
        "page, unless you add --apart.",
    .example = "assay claim add --text \"The controls take effect on November "
               "8.\" --url https://example.org/post --speaker \"A. Person\" "
               "--lang en",
    .run = run};
