/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/files.h"
#include "../archives/sign_blackout.h"
#include "../erasing.h"
#include "../help.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/choices.h"
#include "formats/image/picture.h"
#include "protocol/key.h"
#include "store/view_rules.h"
#include "system/array.h"
#include "system/files.h"
#include "system/library.h"
#include "system/sandbox.h"

#include <errno.h>
#include <fcntl.h>

#define COVER_MIB 64

struct request {
    struct cli_context *context;
    struct cli_signer signer;
    struct blackout blackout;
    struct assay_buffer cover;
};

/* The picture is drawn anew, so that it has no metadata and no hidden layer. */
static enum cli_exit read_cover(struct request *request, const char *path)
{
    const struct fmt_picture_options large = {.side_max = FMT_PICTURE_SIDE_MAX};
    struct assay_capture *cover = &request->blackout.cover;
    struct assay_buffer file = {};
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd < 0) {
        cli_report("%s: %s", path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    const enum cli_exit code = cli_files_read(fd, path, COVER_MIB, &file);
    const enum assay_err err =
        code == CLI_DONE ? fmt_picture_redraw(assay_buffer_bytes(&file), &large,
                                              &request->cover)
                         : ASSAY_OK;

    system_files_close(fd);
    assay_buffer_clear(&file);
    cover->media_type = assay_bytes_of("image/jpeg");
    cover->size = request->cover.len;
    assay_hash(assay_buffer_bytes(&request->cover), cover->sha256);
    request->blackout.cover_bytes = assay_buffer_bytes(&request->cover);
    if (err == ASSAY_E_MALFORMED) {
        cli_report(
            "%s is no picture that Assay can read. Save it as JPEG or PNG.",
            path);
        return CLI_REFUSED;
    }
    return err == ASSAY_OK ? code : cli_report_err(path, err, nullptr);
}

static void plan_choices(void *context, struct store_batch *batch)
{
    struct request *request = context;
    struct store_view *view = store_batch_view(batch);
    struct blackout *blackout = &request->blackout;
    const struct assay_authority *by = nullptr;

    if (store_view_authority(view, &request->signer.grant, &by) == ASSAY_OK &&
        by != nullptr) {
        blackout->ledger = request->context->ledger;
        blackout->by = *by;
        blackout->choosing = cli_choices_begin(request->context);
        blackout->err = blackout_plan(blackout, view);
    }
}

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
    struct request request = {.context = context};
    const char *cover = cli_args_value(args, "cover");

    if (!cli_args_has(args, "words") && !cli_args_has(args, "file")) {
        cli_report(cover != nullptr
                       ? "--cover needs one picture of the check as its "
                         "--file. To list them: assay chain CLAIM"
                       : "say what to black out, as in: --words \"Ann Lee\"");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_signer_choose(context, false, &request.signer);

    if (code == CLI_DONE) {
        code = read_options(context, args, &request.blackout);
    }
    if (code == CLI_DONE && cover != nullptr) {
        code = read_cover(&request, cover);
    }
    if (code == CLI_DONE) {
        code = cli_choices_settle(context, args, plan_choices, &request);
    }
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &request.signer);
    }
    if (code == CLI_DONE) {
        warn_without_sandbox();
        code = cli_blackout_sign(context, &request.signer, &request.blackout);
    }
    if (code == CLI_DONE) {
        cli_print_id(ASSAY_ID_CLAIM, request.blackout.claim.hash);
        cli_erasing_warn(context);
        cli_note("Ledgers that still sync with yours erase the old texts. Your "
                 "team's own ledgers keep a hidden copy for seven days.");
        cli_note(
            "Former partners stop showing the texts when they ask your site, "
            "but keep them. Assay can't reach backups, or copies outside "
            "Assay. If you serve static files, run assay site again.");
    }
    blackout_clear(&request.blackout);
    cli_signer_clear(&request.signer);
    assay_buffer_clear(&request.cover);
    return code;
}

static const struct cli_option options[] = {
    {"words", "WORDS", "a name, a number or other words to remove", false,
     true},
    {"file", "CAPTURE", "also remove this picture or recording", false, true},
    {"cover", "PICTURE", "put this edited picture in the place of the --file",
     false, false},
    {"keep-form", "FORM", "leave this other form of the words", false, true},
    {"keep-forms", NULL, "leave all other forms of the words", false, false},
    {"with-forms", NULL, "also remove all other forms of the words", false,
     false},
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
        "links. The black-out also covers the parts of a split claim, and your "
        "other checks that have a thread or file with the words.\n\nIf Assay "
        "finds other forms of the words, such as #FindAnnLee, you have to "
        "remove or keep each.\n\nAn editor can do this at any time, and "
        "other members in "
        "their own drafts. It can't be undone. The command lists where the "
        "words may remain, and prints the id of the current "
        "wording." CLI_HELP_REMOVING,
    .example = "assay blackout claim1qqqqqqqq --words \"Ann Lee\" --dry-run",
    .run = run,
};
