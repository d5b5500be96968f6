/* SPDX-License-Identifier: Apache-2.0 */
/* assay desk backup: one file with all of one desk. */
#include <inttypes.h>

#include "../context.h"
#include "../interrupt.h"
#include "../output_file.h"
#include "../report.h"
#include "../team_option.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "store/transfer/desk_file.h"

#define PIECE_SIZE ((size_t)1 << 20)

static enum assay_err write_rest(struct store_desk_file *file, int fd,
                                 const struct store_watch *watch)
{
    struct assay_buffer piece = {0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && file->place.offset < file->size) {
        piece.len = 0;
        err = store_desk_file_next(file, PIECE_SIZE, &piece);
        if (err == ASSAY_OK) {
            err = system_files_write(fd, assay_buffer_bytes(&piece));
        }
        if (err == ASSAY_OK) {
            err = store_watch_tell(watch, file->place.offset, file->size);
        }
    }
    assay_buffer_clear(&piece);
    return err;
}

static void tell(const char *path, const struct store_desk_file *file)
{
    const uint64_t pages = file->page_count - file->place.damaged;
    char size[FMT_SIZE_MAX];

    fmt_size(file->size, size);
    cli_note("%s (%s) has %" PRIu64 " record%s and %" PRIu64
             " saved page%s. It has the desk's drafts and members' names, but "
             "no keys. To get the desk back: assay desk restore %s",
             path, size, file->record_count, file->record_count == 1 ? "" : "s",
             pages, pages == 1 ? "" : "s", fmt_shell_word(path).text);
    if (file->missing + file->place.damaged > 0) {
        cli_note("Saved pages that are missing or damaged here are not in it: "
                 "%" PRIu64 ". See: assay check",
                 file->missing + file->place.damaged);
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *path = cli_args_positional(args, 0);
    struct store_desk_file file = {.size = 0};
    struct store_view *view = NULL;
    struct cli_output_file output;
    struct cli_watch watch;
    struct assay_id desk;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = context->team_option != NULL
                   ? cli_context_team(view, context->team_option, &desk)
                   : cli_team_option_desk(context, view, &desk);
    }
    if (code == CLI_DONE) {
        code = cli_output_file_open(&output, path);
    }
    if (code != CLI_DONE) {
        store_view_end(view);
        return code;
    }
    cli_watch_begin(&watch, "bytes written");
    enum assay_err err = store_desk_file_begin(view, &desk, output.fd, &file);
    store_view_end(view);
    if (err == ASSAY_OK) {
        err = write_rest(&file, output.fd, &watch.store);
    }
    cli_watch_end(&watch);
    code = cli_output_file_finish(&output, err);
    if (code == CLI_INTERRUPTED) {
        cli_report("interrupted. %s was not written. Run the command again.",
                   path);
    } else if (code == CLI_DONE) {
        tell(path, &file);
    }
    store_desk_file_clear(&file);
    return code;
}

const struct cli_command cli_cmd_desk_backup = {
    .name = "desk",
    .sub = "backup",
    .team = CLI_TEAM_HEEDED,
    .summary = "Write everything of one desk to a file.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .details = "The file has the desk's records with drafts and names, the "
               "public records that bear on its checks, its saved pages, "
               "partners and readers' reports, and what it has hidden or "
               "erased. It has no keys, and no drafts of other desks. "
               "\"Download everything\" in the desk app gives the same file.",
    .example = "assay desk backup harbor.desk",
    .run = run,
};
