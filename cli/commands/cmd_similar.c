/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/image_option.h"
#include "../query/search_options.h"
#include "../report.h"
#include "formats/text/shell.h"
#include "formats/url/claim_page.h"
#include "present/json/fields.h"
#include "search/marks/long_text.h"
#include "search/model/advice.h"
#include "search/words/url_terms.h"

#include <sys/stat.h>

static const struct cli_option options[] = {
    CLI_SEARCH_OPTIONS,
    {"limit", "N", "how many claims to show (default: 5)", false, false},
    {0},
};

static bool is_meant_as_id(const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct assay_id_prefix prefix;

    return args->positional_count == 1 && strchr(text, ' ') == NULL &&
           (strncmp(text, "claim1", strlen("claim1")) == 0 ||
            assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK);
}

static enum cli_exit take_claim(struct cli_search *search, const char *text,
                                struct assay_id *id_out)
{
    struct store_row row;
    const enum cli_exit code =
        cli_context_record(search->view, text, ASSAY_KIND_CLAIM, id_out);

    if (code != CLI_DONE) {
        return code;
    }
    const enum assay_err err = store_view_by_id(search->view, id_out, &row);
    if (err != ASSAY_OK) {
        return cli_report_err("reading the claim", err, NULL);
    }
    search->except = id_out;
    search->query.words = present_fields_gist(&row.record);
    if (search->query.words.len == 0) {
        cli_report("the text of this claim is not here. See: assay show %s",
                   text);
        return CLI_NO;
    }
    return CLI_DONE;
}

/* Otherwise these would look like a claim that nobody has checked. */
static void note_unread(const struct cli_args *args, struct assay_bytes text)
{
    const char *first = cli_args_positional(args, 0);
    struct stat info;

    if (args->positional_count == 1 && stat(first, &info) == 0 &&
        S_ISREG(info.st_mode)) {
        cli_note("Only the name was compared. For the text in that file, run: "
                 "assay similar - <%s",
                 fmt_shell_word(first).text);
    } else if (search_text_is_long(text)) {
        cli_note("To see which sentences of a long text have been checked, "
                 "run: assay thread FILE");
    }
}

static const char *nothing_found(const struct cli_search *search)
{
    if (search_address_is(search->query.words)) {
        return "Nothing found. The address was not opened, so a short link is "
               "not followed. Try the words of the post.";
    }
    return search->hits->meaning != SEARCH_MEANING_OFF
               ? "Nothing found."
               : "Nothing found. Only words are compared, so a check in "
                 "another "
                 "language would be missed. To find those, too: assay model "
                 "use";
}

/* Only standard input may be longer than one question. */
static enum cli_exit find(struct cli_search *search,
                          const struct cli_args *args)
{
    const struct assay_bytes text = search->query.words;
    const bool is_piped = strcmp(cli_args_positional(args, 0), "-") == 0;

    if (search->except != NULL || !search_text_is_long(text) ||
        (text.len > SEARCH_TEXT_MAX && !is_piped)) {
        return cli_search_run(search, CLI_FIND_SIMILAR);
    }
    const enum cli_exit code = cli_search_index(search);

    if (code != CLI_DONE) {
        return code;
    }
    const enum assay_err err = search_long_text(search->view, &search->asker,
                                                &search->query, &search->hits);

    return err == ASSAY_OK ? CLI_DONE : cli_search_report(search, err);
}

static enum cli_exit find_words(struct cli_context *context,
                                const struct cli_args *args)
{
    struct cli_search search = {.query.is_joined_once = true};
    struct fmt_claim_page page;
    struct assay_id claim;
    enum cli_exit code = cli_search_words(&search, args);

    if (code == CLI_DONE) {
        code = cli_search_begin(&search, context, args);
    }
    if (code == CLI_DONE && is_meant_as_id(args)) {
        code = take_claim(&search, cli_args_positional(args, 0), &claim);
    } else if (code == CLI_DONE && search_address_is(search.query.words) &&
               fmt_claim_page_read(search.query.words, &page)) {
        code = take_claim(&search, page.id, &claim);
    }
    if (code == CLI_DONE) {
        code = find(&search, args);
    }
    if (code == CLI_DONE) {
        code = cli_search_print(&search, nothing_found(&search));
    }
    if (code <= CLI_NO && search.hits != NULL && !context->json) {
        note_unread(args, search.query.words);
    }
    if (code == CLI_DONE && !context->json &&
        search_model_take_advice(search.view)) {
        cli_note("This ledger has claims in several languages, but only words "
                 "were compared. To find checks across languages, run: assay "
                 "model use");
    }
    cli_search_end(&search);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct cli_search search = {0};

    if (args->positional_count > 1 || !cli_image_is_meant(text)) {
        return find_words(context, args);
    }
    enum cli_exit code = cli_search_begin(&search, context, args);
    if (code == CLI_DONE) {
        code = cli_image_find(&search, text);
    }
    cli_search_end(&search);
    return code;
}

const struct cli_command cli_cmd_similar = {
    .name = "similar",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "Find out whether a claim has been checked before.",
    .arguments = "TEXT|CLAIM|URL|FILE|CAPTURE...",
    .positional_min = 1,
    .positional_max = CLI_ARGS_MAX,
    .options = options,
    .details =
        "Paste a sentence or a whole post (- reads standard input), or give "
        "the id of a claim. The five most similar claims are shown, with what "
        "desks found. The first is called likely if it stands well above the "
        "rest. Words that differ are marked, and weak matches are listed "
        "separately.\n\nA web address, also in a post, finds the claims that "
        "are known for it, or else those that are like the title in it. "
        "Nothing is fetched.\n\nA picture (JPEG, PNG, GIF, WebP, HEIC or "
        "AVIF), as a file or a capture, finds the claims with a saved copy of "
        "it, even if it was cropped, scaled, mirrored or compressed again. "
        "With Tesseract installed, claims that resemble the text in the "
        "picture are listed, too.\n\nWith a model, claims in other words and "
        "languages are found, too. See: assay help model use",
    .example = "assay similar \"Controls will take effect in November\"",
    .run = run,
};
