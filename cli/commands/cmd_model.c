/* SPDX-License-Identifier: Apache-2.0 */
#include "../interrupt.h"
#include "../query/vectors.h"
#include "../render/json.h"
#include "../report.h"
#include "search/model/install.h"
#include "search/model/rest.h"
#include "store/url/split.h"
#include "system/files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

static bool copy_text(char *out, size_t size, const char *text)
{
    return (size_t)snprintf(out, size, "%s", text != NULL ? text : "") < size;
}

static enum cli_exit report_install(const struct search_model *model,
                                    const char *folder, enum assay_err err)
{
    if (err == ASSAY_E_STOPPED) {
        cli_note("Stopped. The same command goes on from here.");
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_BUSY) {
        cli_report("the download failed (%s). Try again, or name a folder with "
                   "the files of " SEARCH_STANDARD_MODEL,
                   model->detail);
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_TRUNCATED ||
        err == ASSAY_E_MALFORMED) {
        cli_report("%s in %s is %s. It must be that of " SEARCH_STANDARD_MODEL
                   ". For another model, name the address of its server.",
                   model->detail, folder != NULL ? folder : "the download",
                   err == ASSAY_E_NOT_FOUND   ? "missing"
                   : err == ASSAY_E_TRUNCATED ? "cut short"
                                              : "damaged or of another model");
        return CLI_REFUSED;
    }
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("installing the model", err, NULL);
}

static enum cli_exit install(struct search_model *model, const char *folder)
{
    const int fd =
        folder == NULL ? -1 : open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    struct cli_watch watch;

    if (folder != NULL && fd < 0 && errno == ENOTDIR) {
        cli_report("%s is a file. Name the folder with the files "
                   "of " SEARCH_STANDARD_MODEL
                   ", or run another model in a server, and name its address.",
                   folder);
        return CLI_USAGE;
    }
    if (folder != NULL && fd < 0) {
        return cli_report_err(folder, system_files_err(errno), NULL);
    }
    if (folder == NULL && search_model_map(model, true) == ASSAY_OK) {
        return CLI_DONE;
    }
    if (folder == NULL) {
        cli_note("Downloading " SEARCH_STANDARD_MODEL " from %s (531 MB).",
                 getenv("HF_ENDPOINT") != NULL ? "$HF_ENDPOINT"
                                               : "Hugging Face");
    }
    cli_watch_begin(&watch, "bytes");
    model->watch = &watch.store;
    const enum assay_err err = search_model_install(model, fd);

    model->watch = NULL;
    cli_watch_end(&watch);
    system_files_close(fd);
    return report_install(model, folder, err);
}

/* Without an argument, a server that is on stays. */
static enum cli_exit choose(const struct cli_args *args,
                            struct search_model *model)
{
    const char *what = args->positional_count > 0 ? args->positionals[0] : NULL;
    struct search_choice *choice = &model->choice;

    if (what == NULL && !search_model_is_table(model)) {
        return CLI_DONE;
    }
    *choice = (struct search_choice){};
    if (what == NULL || !store_url_begins(assay_bytes_of(what), 0)) {
        return install(model, what);
    }
    if (!copy_text(choice->url, sizeof(choice->url), what) ||
        !copy_text(choice->name, sizeof(choice->name),
                   cli_args_value(args, "name"))) {
        cli_report("the address or --name is too long.");
        return CLI_USAGE;
    }
    cli_note("That server gets the text of all claims and search queries, "
             "drafts too.");
    return CLI_DONE;
}

/* The earlier choice stays unless this one works. */
static enum cli_exit try_out(struct search_model *model)
{
    struct cli_watch watch;

    model->choice.id = (uint64_t)randombytes_random() + 1;
    search_server_set_resting(model, false);
    cli_watch_begin(&watch, NULL);
    model->watch = &watch.store;
    const enum cli_exit code =
        cli_vectors_report(model, search_embed_try(model));

    model->watch = NULL;
    cli_watch_end(&watch);
    const enum assay_err err =
        code == CLI_DONE ? search_model_save(model) : ASSAY_OK;

    return err == ASSAY_OK ? code
                           : cli_report_err("saving the choice", err, NULL);
}

/* Without a choice, or with a damaged or outdated one, the model is off. The
 * detail tells of the last. */
static enum cli_exit open_model(struct cli_context *context, bool makes_folder,
                                struct search_model *model)
{
    const enum cli_exit code = cli_context_open(context, STORE_READ);
    const enum assay_err err =
        code == CLI_DONE
            ? search_model_open(context->ledger, makes_folder, model)
            : ASSAY_OK;

    (void)search_model_fail(
        model, err, err == ASSAY_E_VERSION ? SEARCH_MODEL_OUTDATED : "");
    return err == ASSAY_OK || err == ASSAY_E_NOT_FOUND ||
                   err == ASSAY_E_VERSION || err == ASSAY_E_MALFORMED
               ? code
               : cli_context_err(context, err);
}

static enum cli_exit use(struct cli_context *context,
                         const struct cli_args *args)
{
    struct search_model model = {.folder = -1};
    enum cli_exit code = open_model(context, true, &model);

    if (code == CLI_DONE) {
        code = choose(args, &model);
    }
    if (code == CLI_DONE) {
        code = try_out(&model);
    }
    if (code == CLI_DONE) {
        cli_note("The model is on. It now indexes the claims, the newest "
                 "first. Searches work meanwhile.");
        code = cli_vectors_make(context, &model);
    }
    if (code == CLI_DONE) {
        cli_note("All claims are compared by meaning.");
    }
    search_model_close(&model);
    return code;
}

/* An address may have a password. */
static const char *name_of(const struct search_choice *choice)
{
    const char *at = strrchr(choice->url, '@');

    return choice->url[0] == '\0' ? SEARCH_STANDARD_MODEL
           : at != NULL           ? at + 1
                                  : choice->url;
}

static enum cli_exit print_status(const struct cli_context *context,
                                  const struct search_vector_counts *counts,
                                  bool answers)
{
    const struct search_choice *choice = &counts->model->choice;
    struct fmt_doc doc = {false};

    if (context->json) {
        json_t *document = fmt_doc_begin(&doc, "assay-model/1");

        fmt_doc_put_text(&doc, document, "model",
                         choice->id != 0 ? assay_bytes_of(name_of(choice))
                                         : ASSAY_BYTES_NONE);
        fmt_doc_put_bool(&doc, document, "is_answering", answers);
        fmt_doc_put_number(&doc, document, "claim_count", counts->all);
        fmt_doc_put_number(&doc, document, "vector_count", counts->made);
        return cli_doc_print(&doc, document);
    }
    if (choice->id == 0) {
        (void)puts("No model is on, so only words are compared. See: assay "
                   "help model use");
        return CLI_DONE;
    }
    (void)printf("%s\n%s. It has read %" PRIu64 " of %" PRIu64 " claims.\n",
                 name_of(choice),
                 answers ? "The model answers" : "The model does not answer",
                 counts->made, counts->all);
    if (answers && counts->made < counts->all) {
        cli_note("A running node indexes the remaining claims. Without a node, "
                 "run: assay model use");
    }
    return CLI_DONE;
}

static enum cli_exit status(struct cli_context *context,
                            const struct cli_args *args)
{
    struct search_model model = {.folder = -1};
    struct search_vector_counts counts = {.model = &model};
    enum cli_exit code = open_model(context, false, &model);
    enum assay_err err = ASSAY_OK;

    (void)args;
    if (code == CLI_DONE) {
        code = cli_vectors_count(context, &counts);
        cli_interrupt_release();
    }
    if (code == CLI_DONE && model.choice.id != 0) {
        search_server_set_resting(&model, false);
        err = search_embed_try(&model);
    }
    if (code == CLI_DONE) {
        code = print_status(context, &counts,
                            model.choice.id != 0 && err == ASSAY_OK);
    }
    if (code == CLI_DONE && fflush(stdout) == 0) {
        code = cli_vectors_report(&model, err);
    }
    if (code == CLI_DONE && model.choice.id == 0 && model.detail[0] != '\0') {
        cli_report("the model can't be used: %s", model.detail);
        code = CLI_ENVIRONMENT;
    }
    search_model_close(&model);
    return code;
}

static enum cli_exit turn_off(struct cli_context *context,
                              const struct cli_args *args)
{
    struct search_model model = {.folder = -1};
    enum cli_exit code = open_model(context, false, &model);

    (void)args;
    model.choice.id = 0;
    if (code == CLI_DONE && model.folder >= 0) {
        code = cli_context_err(context, search_model_save(&model));
    }
    if (code == CLI_DONE) {
        cli_note("The model is off, so only words are compared. Its files stay "
                 "in the ledger's folder \"model\", which you may delete.");
    }
    search_model_close(&model);
    return code;
}

static const struct cli_option use_options[] = {
    {"name", "NAME", "what your own server calls the model", false, false},
    {0},
};

const struct cli_command cli_cmd_model_use = {
    .name = "model",
    .sub = "use",
    .summary = "Find claims by their meaning, across languages.",
    .arguments = "[DIR|URL]",
    .positional_max = 1,
    .options = use_options,
    .details =
        "Downloads the standard model, a table of word vectors, from Hugging "
        "Face, or takes it from the folder DIR. Then checks it, turns it on, "
        "and indexes all claims with it. After Ctrl-C, a running node or the "
        "same command goes on. If a model is on already, it stays.\n\nAssay "
        "reads the table itself, so no text leaves this machine. For a larger "
        "model, give as URL the /v1/embeddings address of a server of your "
        "own, which then gets drafts, too.",
    .example = "assay model use",
    .run = use,
};

const struct cli_command cli_cmd_model_status = {
    .name = "model",
    .sub = "status",
    .summary = "Show whether the model works, and how many claims are indexed.",
    .arguments = "",
    .example = "assay model status",
    .run = status,
};

const struct cli_command cli_cmd_model_off = {
    .name = "model",
    .sub = "off",
    .summary = "Compare claims by their words only.",
    .arguments = "",
    .details = "The model's file and the claims' vectors stay, so that it can "
               "be turned on again at once.",
    .example = "assay model off",
    .run = turn_off,
};
