/* SPDX-License-Identifier: Apache-2.0 */
#include "save_option.h"

#include "../hints.h"
#include "../report.h"
#include "../write/place_details.h"
#include "sign_capture.h"
#include "workflow/capture/fetch.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

/* A mistyped option must not leave a local file published. */
static enum cli_exit check_file(void *context, const struct assay_capture *page,
                                const struct fmt_thread *thread)
{
    const struct cli_statement *statement = context;
    enum cli_exit code =
        cli_input_try_text(statement->args, statement->text_option);

    if (code == CLI_DONE) {
        code = cli_statement_try_details(statement, page);
    }
    return code == CLI_DONE ? cli_statement_try_quote(context, page, thread)
                            : code;
}

static enum cli_exit save(struct cli_statement *statement,
                          struct capture_job job, const char *name, int fd,
                          bool may_reuse)
{
    const struct cli_capture_input input = {
        .name = name,
        .fd = fd,
        .is_whole = cli_args_has(statement->args, "whole"),
        .may_reuse = may_reuse,
        .is_apart = cli_args_has(statement->args, "apart"),
        .id_out = &statement->saved,
        .check = fd < 0 ? NULL : check_file,
        .context = statement};
    enum cli_exit code =
        cli_signer_unlock(statement->context, &statement->signer);

    if (code == CLI_DONE) {
        code =
            cli_capture_run(statement->context, &statement->signer, job, input);
    }
    statement->has_saved = code == CLI_DONE;
    statement->is_saved_public = statement->context->publishing.has_public;
    return code;
}

static enum cli_exit save_page(struct cli_statement *statement)
{
    const struct cli_args *args = statement->args;
    const struct capture_job job = {.allows_private =
                                        cli_args_has(args, "allow-private"),
                                    .refuses_login = true,
                                    .timeout_s = CAPTURE_FETCH_TIMEOUT_S};

    if (!cli_args_has(args, "url") || cli_args_has(args, "capture")) {
        cli_report(
            "--save fetches a page, so it needs --url and no --capture.");
        return CLI_USAGE;
    }
    return save(statement, job, cli_args_value(args, "url"), -1, false);
}

static enum cli_exit save_file(struct cli_statement *statement, bool may_reuse)
{
    const char *path = cli_args_value(statement->args, "capture");
    struct capture_job job = {.timeout_s = CAPTURE_FETCH_TIMEOUT_S};
    enum cli_exit code =
        cli_builder_option(statement->args, "url", FMT_TEXT_URL, &job.said.url);

    if (code != CLI_DONE) {
        return code;
    }
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY);

    if (fd < 0) {
        cli_report("%s: %s", path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    code = save(statement, job, path, fd, may_reuse);
    (void)close(fd);
    return code;
}

bool cli_save_option_has_file(const struct cli_args *args)
{
    const char *text = cli_args_value(args, "capture");
    struct stat file;

    /* A file that is named like an id must not take the id's place. */
    return text != NULL &&
           (!cli_hint_begins_as_id(text) || strchr(text, '.') != NULL) &&
           stat(text, &file) == 0 && S_ISREG(file.st_mode);
}

enum cli_exit cli_save_option_run(struct cli_statement *statement)
{
    const char *text = cli_args_value(statement->args, "capture");

    if (cli_args_has(statement->args, "save")) {
        return save_page(statement);
    }
    if (cli_save_option_has_file(statement->args)) {
        return save_file(statement, false);
    }
    if (text != NULL && strchr(text, '.') != NULL &&
        strstr(text, "://") == NULL && !cli_hint_begins_as_id(text)) {
        cli_report(
            "--capture: there is no file %s. Give a file, or an id from: "
            "assay list captures",
            text);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

enum cli_exit cli_save_option_run_for_claim(struct cli_statement *statement)
{
    if (!cli_args_has(statement->args, "save") &&
        cli_save_option_has_file(statement->args)) {
        return save_file(statement, true);
    }
    if (cli_args_has(statement->args, "apart")) {
        cli_report("--apart needs a file as --capture, and no id or --save.");
        return CLI_USAGE;
    }
    return cli_save_option_run(statement);
}
