/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/sign_blackout.h"
#include "../erasing.h"
#include "../help.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/confirm.h"
#include "system/array.h"
#include "system/library.h"
#include "system/sandbox.h"

static enum cli_exit read_options(struct cli_context *context,
                                  const struct cli_args *args,
                                  struct blackout *blackout)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_record(view, cli_args_positional(args, 0),
                                  ASSAY_KIND_CLAIM, &blackout->claim);
    }
    for (size_t i = 0; code == CLI_DONE && i < cli_args_count(args, "file");
         i++) {
        struct assay_id id = {{0}};

        code = cli_context_record(view, cli_args_value_at(args, "file", i),
                                  ASSAY_KIND_CAPTURE, &id);
        SYSTEM_ARRAY_ADD(&blackout->files, id);
    }
    for (size_t i = 0; code == CLI_DONE && i < cli_args_count(args, "words");
         i++) {
        code = cli_blackout_add_words(blackout,
                                      cli_args_value_at(args, "words", i));
    }
    store_view_end(view);
    return code;
}

static void warn_without_sandbox(void)
{
    if (system_sandbox_probe() == ASSAY_E_LIBRARY) {
        cli_note("Warning: PDFs and pictures are not searched, because %s.",
                 system_library_phrase(ASSAY_E_LIBRARY));
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_signer signer = {.secret = NULL};
    struct blackout blackout = {.err = ASSAY_OK};

    if (!cli_args_has(args, "words") && !cli_args_has(args, "file")) {
        cli_report("say what to black out, as in: --words \"Ann Lee\"");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_signer_choose(context, false, &signer);

    if (code == CLI_DONE) {
        code = read_options(context, args, &blackout);
    }
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE) {
        warn_without_sandbox();
        code = cli_blackout_sign(context, &signer, &blackout);
    }
    if (code == CLI_DONE) {
        cli_print_id(ASSAY_ID_CLAIM, blackout.claim.hash);
        cli_erasing_warn(context);
        cli_note("Ledgers that still sync with yours erase the old texts. Your "
                 "team's own ledgers keep a hidden copy for seven days.");
        cli_note(
            "Former partners stop showing the texts when they ask your site, "
            "but keep them. Assay can't reach backups, or copies outside "
            "Assay. If you serve static files, run assay site again.");
    }
    blackout_clear(&blackout);
    cli_signer_clear(&signer);
    return code;
}

static const struct cli_option options[] = {
    {"words", "WORDS", "a name, a number or other words to remove", false,
     true},
    {"file", "CAPTURE", "also remove this picture or recording", false, true},
    CLI_EFFECT_OPTIONS,
    {0}};

const struct cli_command cli_cmd_blackout = {
    .name = "blackout",
    .team = CLI_TEAM_HEEDED,
    .summary = "Remove words from a whole check, and keep its verdict.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "A black bar replaces the words in all wordings, quotes, sources, "
        "reasons and saved pages. Earlier verdicts and pictures that have them "
        "are erased. Capitals and punctuation don't matter, but only whole "
        "words are found. The check keeps its rating, its date and its "
        "links. If a thread or file has the words, all your checks that share "
        "it are blacked out, too.\n\nAn editor can do this at any time, and "
        "other members in "
        "their own drafts. It can't be undone. The command lists where the "
        "words may remain, and prints the id of the current "
        "wording." CLI_HELP_REMOVING,
    .example = "assay blackout claim1qqqqqqqq --words \"Ann Lee\" --dry-run",
    .run = run,
};
