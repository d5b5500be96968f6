/* SPDX-License-Identifier: Apache-2.0 */
#include "../interrupt.h"
#include "../query/vectors.h"
#include "../render/json.h"
#include "../report.h"
#include "formats/url/split.h"
#include "search/model/install.h"
#include "search/model/server.h"
#include "store/contents.h"
#include "system/files.h"
#include "system/program.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

/* Where the advice puts it. The service can't see into home folders. */
#define PREFIX "/opt/llama"

#define STANDARD_PATH "/" STORE_PATH_MODEL "/" SEARCH_STANDARD_FILE

static bool copy_text(char *out, size_t size, const char *text)
{
    return (size_t)snprintf(out, size, "%s", text != NULL ? text : "") < size;
}

static enum cli_exit find_program(const struct cli_args *args,
                                  const struct search_choice *before,
                                  struct search_choice *choice)
{
    const char *named = cli_args_value(args, "program");

    if (named != NULL && !system_program_find(named, choice->program)) {
        cli_report("--program: %s is not a program.", named);
        return CLI_USAGE;
    }
    if (named != NULL ||
        system_program_find(before->program, choice->program) ||
        system_program_find(SEARCH_SERVER_PROGRAM, choice->program) ||
        system_program_find(PREFIX "/bin/" SEARCH_SERVER_PROGRAM,
                            choice->program)) {
        return CLI_DONE;
    }
    cli_report("the model needs the program " SEARCH_SERVER_PROGRAM
               " of llama.cpp. If you have it, name it with --program. "
               "conda-forge has it, too. As root, run:");
    cli_note("  micromamba create -y -p " PREFIX
             " -c conda-forge 'llama.cpp=*=cpu*'");
    return CLI_ENVIRONMENT;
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
                   ". For another model, name its GGUF file.",
                   model->detail, folder != NULL ? folder : "the download",
                   err == ASSAY_E_NOT_FOUND   ? "missing"
                   : err == ASSAY_E_TRUNCATED ? "cut short"
                                              : "damaged or of another model");
        return CLI_REFUSED;
    }
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("installing the model", err, NULL);
}

static enum cli_exit install(struct cli_context *context,
                             struct search_model *model, const char *folder)
{
    const int fd =
        folder == NULL ? -1 : open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    char ledger[PATH_MAX];
    struct cli_watch watch;

    if ((folder != NULL && fd < 0) ||
        realpath(store_ledger_dir(context->ledger), ledger) == NULL ||
        snprintf(model->choice.file, PATH_MAX, "%s" STANDARD_PATH, ledger) >=
            PATH_MAX) {
        system_files_close(fd);
        return cli_report_err(folder != NULL ? folder : "the ledger",
                              system_files_err(errno), NULL);
    }
    if (folder == NULL && search_model_is_installed(model)) {
        return CLI_DONE;
    }
    if (folder == NULL) {
        cli_note("Downloading " SEARCH_STANDARD_MODEL " from %s (480 MB).",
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

static enum cli_exit choose(struct cli_context *context,
                            const struct cli_args *args,
                            const struct search_choice *before,
                            struct search_model *model)
{
    const char *what = args->positional_count > 0 ? args->positionals[0] : NULL;
    struct search_choice *choice = &model->choice;
    struct stat info = {.st_mode = S_IFDIR};

    if (what != NULL && fmt_url_begins(assay_bytes_of(what), 0)) {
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
    if (what != NULL &&
        (stat(what, &info) != 0 || realpath(what, choice->file) == NULL)) {
        return cli_report_err(what, system_files_err(errno), NULL);
    }
    const enum cli_exit code = find_program(args, before, choice);

    return code == CLI_DONE && S_ISDIR(info.st_mode)
               ? install(context, model, what)
               : code;
}

/* The server reads the choice from its file, so that is saved first. */
static enum cli_exit try_out(struct search_model *model,
                             const struct search_choice *before)
{
    struct cli_watch watch;

    model->choice.id = (uint64_t)randombytes_random() + 1;
    search_server_set_resting(model, false);
    cli_watch_begin(&watch, NULL);
    model->watch = &watch.store;
    enum assay_err err = search_model_save(model);
    const enum cli_exit code =
        err == ASSAY_OK ? cli_vectors_report(model, search_embed_try(model))
                        : CLI_DONE;

    model->watch = NULL;
    cli_watch_end(&watch);
    if (err == ASSAY_OK) {
        model->choice.is_tried = true;
        model->choice = code == CLI_DONE ? model->choice : *before;
        search_server_set_resting(model, false);
        err = search_model_save(model);
    }
    return err == ASSAY_OK ? code
                           : cli_report_err("saving the choice", err, NULL);
}

/* Without a choice, or with a damaged one, the model is off. */
static enum cli_exit open_model(struct cli_context *context, bool makes_folder,
                                struct search_model *model)
{
    const enum cli_exit code = cli_context_open(context, STORE_READ);
    const enum assay_err err =
        code == CLI_DONE
            ? search_model_open(context->ledger, makes_folder, model)
            : ASSAY_OK;

    return err == ASSAY_OK || err == ASSAY_E_NOT_FOUND ||
                   err == ASSAY_E_MALFORMED
               ? code
               : cli_context_err(context, err);
}

static enum cli_exit use(struct cli_context *context,
                         const struct cli_args *args)
{
    struct search_model model = {.folder = -1};
    enum cli_exit code = open_model(context, true, &model);
    const struct search_choice before = model.choice;
    /* The standard model is looked at again, in case its file has gone. */
    const bool stays = args->positional_count == 0 && before.is_tried &&
                       strstr(before.file, STANDARD_PATH) == NULL;

    if (code == CLI_DONE && stays && before.file[0] != '\0') {
        code = find_program(args, &before, &model.choice);
    } else if (code == CLI_DONE && !stays) {
        memset(&model.choice, 0, sizeof(model.choice));
        code = choose(context, args, &before, &model);
    }
    if (code == CLI_DONE) {
        model.choice.is_tried = false;
        code = try_out(&model, &before);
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

    return choice->url[0] == '\0' ? choice->file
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
                         choice->is_tried ? assay_bytes_of(name_of(choice))
                                          : ASSAY_BYTES_NONE);
        fmt_doc_put_bool(&doc, document, "is_answering", answers);
        fmt_doc_put_number(&doc, document, "claim_count", counts->all);
        fmt_doc_put_number(&doc, document, "vector_count", counts->made);
        return cli_doc_print(&doc, document);
    }
    if (!choice->is_tried) {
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
    if (code == CLI_DONE && model.choice.is_tried) {
        search_server_set_resting(&model, false);
        err = search_embed_try(&model);
    }
    if (code == CLI_DONE) {
        code = print_status(context, &counts,
                            model.choice.is_tried && err == ASSAY_OK);
    }
    if (code == CLI_DONE && fflush(stdout) == 0) {
        code = cli_vectors_report(&model, err);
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
    {"program", "FILE", "llama-server, if it is not in $PATH or " PREFIX, false,
     false},
    {"name", "NAME", "what your own server calls the model", false, false},
    {0},
};
static const struct cli_option no_options[] = {{0}};

const struct cli_command cli_cmd_model_use = {
    .name = "model",
    .sub = "use",
    .summary = "Find claims by their meaning, across languages.",
    .arguments = "[FOLDER|FILE|URL]",
    .positional_max = 1,
    .options = use_options,
    .details =
        "Downloads the standard sentence model from Hugging Face, or takes it "
        "from a FOLDER. Then checks and converts it, turns it on, and indexes "
        "all claims with it. After Ctrl-C, a running node or the same command "
        "finishes the indexing. If a model is on already, it stays.\n\nAssay "
        "runs the model on this machine with llama-server, which gets no "
        "network and none of your files. FILE is another model in the GGUF "
        "format. URL is the /v1/embeddings address of a server of your own, "
        "which then gets drafts, too.",
    .example = "assay model use",
    .run = use,
};

const struct cli_command cli_cmd_model_status = {
    .name = "model",
    .sub = "status",
    .summary = "Show whether the model works, and how many claims are indexed.",
    .arguments = "",
    .options = no_options,
    .example = "assay model status",
    .run = status,
};

const struct cli_command cli_cmd_model_off = {
    .name = "model",
    .sub = "off",
    .summary = "Compare claims by their words only.",
    .arguments = "",
    .options = no_options,
    .details = "The model's file and the claims' vectors stay, so that it can "
               "be turned on again at once.",
    .example = "assay model off",
    .run = turn_off,
};
