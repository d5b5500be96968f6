/* SPDX-License-Identifier: Apache-2.0 */
#include "run_assay.h"

#include "system/process.h"

#include <stdlib.h>

#define ARGUMENTS_MAX 16
/* Half of the desk's threads stay free for other calls. */
#define CHILDREN_MAX 4
/* Proxies give up after a minute. */
#define TIME_MAX_S 55
/* The text of a long book. */
#define OUTPUT_MAX ((size_t)16 << 20)

static enum assay_err run(struct web_desk *desk, const char *const *argv,
                          const struct web_child_files *files,
                          struct system_output *result)
{
    char path[PATH_MAX];
    const struct system_limits limits = {TIME_MAX_S, OUTPUT_MAX,
                                         &desk->is_stopping, -1};
    const struct system_process process = {
        .kind = SYSTEM_CHILD_ASSAY,
        .argv = argv,
        .path = system_program_assay(path),
        .fds = {files->input, -1, -1, files->upload, files->records},
        .fd_count = SYSTEM_PROCESS_FDS_MAX};
    enum assay_err err = ++desk->child_count > CHILDREN_MAX
                             ? ASSAY_E_BUSY
                             : system_process_run(process, limits, result);

    desk->child_count--;
    return err;
}

static enum assay_err answer(struct web_desk_call *call,
                             const struct system_output *result, int exit_max)
{
    if (result->exit_code > SYSTEM_EXIT_SIGNAL) {
        return web_desk_refuse(call, WEB_CAPTURE_FAILED,
                               "This took too long or was stopped. Try again, "
                               "or use a smaller file.");
    }
    if (result->exit_code >= SYSTEM_EXIT_CANNOT_RUN) {
        return web_desk_refuse(call, WEB_CAPTURE_FAILED,
                               "The node can't run the program assay. Ask its "
                               "operator to install it.");
    }
    if (result->exit_code > exit_max) {
        call->exit_code = result->exit_code;
        web_desk_put_problem(call, WEB_CAPTURE_FAILED, "Nothing was saved.");
        fmt_doc_put_text(&call->doc, call->out, "detail",
                         assay_buffer_bytes(&result->errors));
        return ASSAY_E_IO;
    }
    fmt_doc_put_text(&call->doc, call->out, "output",
                     assay_buffer_bytes(&result->output));
    return ASSAY_OK;
}

static enum assay_err run_and_answer(struct web_desk_call *call,
                                     const char *const *words,
                                     const struct web_child_files *files,
                                     int exit_max,
                                     struct system_output *output_out)
{
    char team[ASSAY_ID_TEXT_MAX];
    const char *argv[ARGUMENTS_MAX] = {"assay", "--ledger",
                                       store_ledger_dir(call->desk->ledger),
                                       "--team", team};
    struct system_output result = {0};

    web_desk_end_view(call);
    assay_id_format(ASSAY_ID_TEAM, call->me.team.hash, team);
    for (size_t i = 0; *words != NULL && i + 1 < ARGUMENTS_MAX; i++) {
        if (argv[i] == NULL) {
            argv[i] = *words++;
        }
    }
    enum assay_err err = run(call->desk, argv, files, &result);
    if (err == ASSAY_OK) {
        err = answer(call, &result, exit_max);
    }
    if (output_out != NULL) {
        *output_out = result;
    } else {
        system_output_clear(&result);
    }
    return err;
}

enum assay_err web_run_assay_with(struct web_desk_call *call,
                                  const char *const *words,
                                  const struct web_child_files *files,
                                  int exit_max)
{
    return run_and_answer(call, words, files, exit_max, NULL);
}

enum assay_err web_run_assay(struct web_desk_call *call,
                             const char *const *words, int exit_max)
{
    return web_run_assay_with(call, words,
                              &(struct web_child_files){-1, -1, -1}, exit_max);
}

enum assay_err web_run_assay_noting(struct web_desk_call *call,
                                    const char *const *words, int input,
                                    struct system_output *output_out)
{
    return run_and_answer(call, words, &(struct web_child_files){input, -1, -1},
                          0, output_out);
}
