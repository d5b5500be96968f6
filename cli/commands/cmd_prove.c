/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../finish/finish.h"
#include "../output_file.h"
#include "../query/resolve.h"
#include "../report.h"
#include "../static_room.h"
#include "../verify/folder.h"
#include "../verify/proofs.h"
#include "../write/covers.h"
#include "../write/visibility.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "store/chain/wordings.h"
#include "system/array.h"
#include "web/pages/file.h"

/* Says what to do where a proof cannot be made. */
static enum cli_exit report(const char *text, enum assay_err err)
{
    if (err == ASSAY_E_LIMIT) {
        cli_report("the proof of %s would be longer than 8 MiB. Write the file "
                   "with whole logs instead: assay export %s -o FILE",
                   text, fmt_shell_word(text).text);
        return CLI_REFUSED;
    }
    return cli_report_err(text, err, NULL);
}

static enum cli_exit write_file(const struct cli_args *args,
                                struct assay_bytes bytes)
{
    const char *path = cli_args_value(args, "output");
    struct cli_output_file file;
    char size[FMT_SIZE_MAX];
    enum cli_exit code = cli_output_file_open(&file, path);

    if (code == CLI_DONE) {
        cli_output_file_make_public(&file);
        code =
            cli_output_file_finish(&file, system_files_write(file.fd, bytes));
    }
    fmt_size(bytes.len, size);
    if (code == CLI_DONE && cli_args_has(args, "html")) {
        cli_note("The page is in %s (%s). It checks itself in any browser, "
                 "also offline.",
                 path, size);
    } else if (code == CLI_DONE) {
        cli_note("The proof is in %s (%s). Anyone can check it with: assay "
                 "verify %s",
                 path, size, fmt_shell_word(path).text);
    }
    return code;
}

/* With the proof that the page has: the room's. */
static enum cli_exit write_folder(struct cli_context *context,
                                  const struct cli_args *args,
                                  const struct web_claim_file *file)
{
    return cli_folder_write(context->ledger, cli_args_value(args, "output"),
                            assay_buffer_bytes(&file->proof),
                            assay_buffer_bytes(&file->page), context->now_s);
}

static enum cli_exit write_page(struct cli_context *context,
                                const struct cli_args *args,
                                const struct assay_id *claim)
{
    const char *text = cli_args_positional(args, 0);
    struct web_claim_file page = {{0}, {0}};
    struct cli_static_room site;
    enum cli_exit code = cli_static_room_open(&site, context, args);

    if (code != CLI_DONE) {
        cli_static_room_close(&site);
        return code;
    }
    const struct web_language language =
        web_languages_find(site.languages, cli_args_value(args, "lang"));
    enum assay_err err =
        web_file_make(&site.room, claim, &language, context->now_s, &page);
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("your reading room does not show %s: the claim is taken "
                   "down or hidden, "
                   "its key was revoked, or its team is not shown. See: assay "
                   "room list",
                   text);
        code = CLI_REFUSED;
    } else if (err != ASSAY_OK) {
        code = report(text, err);
    } else {
        code = cli_args_has(args, "folder")
                   ? write_folder(context, args, &page)
                   : write_file(args, assay_buffer_bytes(&page.page));
    }
    assay_buffer_clear(&page.page);
    assay_buffer_clear(&page.proof);
    cli_static_room_close(&site);
    return code;
}

static bool wants_page(const struct cli_args *args)
{
    return cli_args_has(args, "html") || cli_args_has(args, "folder");
}

static enum cli_exit check_options(const struct cli_args *args)
{
    const char *tag = cli_args_value(args, "lang");

    if (cli_args_has(args, "thread") && wants_page(args)) {
        cli_report("--thread writes a folder of plain proofs. For --html or "
                   "--folder, name one claim.");
        return CLI_USAGE;
    }
    if ((cli_args_has(args, "folder") || cli_args_has(args, "thread")) &&
        strcmp(cli_args_value(args, "output"), "-") == 0) {
        cli_report("a folder can't be printed. Name a new one: -o FOLDER");
        return CLI_USAGE;
    }
    if (!wants_page(args) && (tag != NULL || cli_args_has(args, "url") ||
                              cli_args_has(args, "title"))) {
        cli_report("--lang, --title and --url are for a web page. Add --html.");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static enum cli_exit prove(struct store_view *view, const char *text,
                           const struct assay_id *id,
                           struct store_proof *proof_out)
{
    const enum cli_exit code = cli_visibility_check_public(view, text, id);
    const struct store_cover cover = store_cover_of(view, NULL, id);

    if (code != CLI_DONE) {
        return code;
    }
    if (cover.is_taken_down) {
        cli_report("%s is taken down, so no file was written. See: assay %s",
                   text, cover.takedown.is_awaited ? "inbox" : "room list");
        return CLI_REFUSED;
    }
    const enum assay_err err = store_prove(view, id, proof_out);

    return err == ASSAY_OK ? CLI_DONE : report(text, err);
}

static enum cli_exit prove_claim(struct cli_context *context,
                                 const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    const bool is_html = wants_page(args);
    struct store_view *view = NULL;
    struct store_proof proof = {0};
    struct assay_id id;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_resolve_claim(context, view, text, &id);
    }
    if (code == CLI_DONE) {
        code = is_html ? cli_visibility_check_public(view, text, &id)
                       : prove(view, text, &id, &proof);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = is_html ? write_page(context, args, &id)
                       : write_file(args, (struct assay_bytes){proof.bytes,
                                                               proof.len});
    }
    store_proof_clear(&proof);
    return code;
}

/* A check that gets no proof is named, and doesn't stop the others. */
static enum cli_exit add_proof(struct store_view *view,
                               const struct present_progress *check,
                               struct assay_buffer *proofs)
{
    const struct assay_id *claim = &check->claim;
    struct cli_named_proof named = {};
    struct assay_id id;

    if (store_wordings_public(view, claim, &id) != ASSAY_OK) {
        id = *claim;
    }
    fmt_id_short(ASSAY_ID_CLAIM, id.hash, 0, named.name);
    if (check->is_apart) {
        cli_note("%s is kept apart from the thread, so the folder lacks it. "
                 "See: assay help prove",
                 named.name);
        return CLI_DONE;
    }
    const enum cli_exit code = prove(view, named.name, &id, &named.proof);

    if (code == CLI_DONE) {
        SYSTEM_ARRAY_ADD(proofs, named);
    }
    if (proofs->has_failed) {
        store_proof_clear(&named.proof);
        return cli_report_err("memory", ASSAY_E_NOMEM, nullptr);
    }
    return code == CLI_REFUSED ? CLI_DONE : code;
}

static enum cli_exit prove_thread(struct cli_context *context,
                                  const struct cli_args *args)
{
    struct present_thread_work work = {};
    struct assay_buffer list = {};
    struct store_view *view = nullptr;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_thread_find(context, view, cli_args_value(args, "thread"),
                               nullptr, &work);
    }
    for (size_t i = 0; code == CLI_DONE && i < work.count; i++) {
        code = add_proof(view, &work.claims[i], &list);
    }
    store_view_end(view);
    struct cli_named_proof *proofs = system_array_items(&list);
    const size_t count = list.len / sizeof(*proofs);

    if (code == CLI_DONE && count == 0) {
        cli_report("readers get no check of this thread, so no folder was "
                   "made. See: assay help publish");
        code = CLI_NO;
    } else if (code == CLI_DONE) {
        code = cli_proofs_write(cli_args_value(args, "output"), proofs, count);
    }
    for (size_t i = 0; i < count; i++) {
        store_proof_clear(&proofs[i].proof);
    }
    assay_buffer_clear(&list);
    present_thread_work_clear(&work);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    if (!cli_finish_is_named(args, "a claim") ||
        check_options(args) != CLI_DONE) {
        return CLI_USAGE;
    }
    return cli_args_has(args, "thread") ? prove_thread(context, args)
                                        : prove_claim(context, args);
}

static const struct cli_option options[] = {
    {"output", "FILE", "the file to write; -o is short for --output", true,
     false},
    CLI_THREAD_OPTION("write a folder with the proofs of this thread's checks"),
    {"html", NULL, "write a web page that checks itself", false, false},
    {"folder", NULL, "write a folder for a court, with the saved files", false,
     false},
    {"url", "URL", "your reading room, where the page checks for updates",
     false, false},
    {"title", "TITLE", "the name at the top of the page", false, false},
    {"lang", "TAG",
     "the language of the page: en (the default), ar, de, es, fr, pt or one "
     "that you added",
     false, false},
    {0},
};

const struct cli_command cli_cmd_prove = {
    .name = "prove",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Write a claim and its signed verdicts to a small file.",
    .arguments = "[CLAIM]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details =
        "The file is a proof. It has the claim, its sources, verdicts and "
        "objections, and every signature that is needed to check them. Anyone "
        "can check it without a ledger or a node: assay verify FILE. Saved "
        "pages are not in it, only their addresses and hashes.\n\n"
        "With --html, the file is the claim's page as your reading room shows "
        "it, with the proof and the passages around the quotes. It works from "
        "a disk, without a network.\n\nWith --folder, -o names a new folder. "
        "It gets that page, the proof, all saved files, the time-stamps, and a "
        "page that says how to check them. In a ledger with several desks, "
        "--team chooses whose partners are the witnesses.\n\nWith --thread, -o "
        "names a new folder, which gets a proof of each published claim of the "
        "thread, unless it is kept apart.\n\nA proof "
        "cannot be imported. To write a file for import, use: assay export",
    .example = "assay prove claim1qxy... -o claim.proof",
    .run = run,
};
