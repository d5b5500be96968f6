/* SPDX-License-Identifier: Apache-2.0 */
#include "visibility.h"

#include "../report.h"
#include "../terminal/term.h"
#include "departure.h"
#include "formats/text/display.h"
#include "schedules.h"
#include "store/contents.h"
#include "store/desk/stage.h"
#include "system/files.h"

#include <fcntl.h>

enum cli_exit cli_visibility_check_public(struct store_view *view,
                                          const char *text,
                                          const struct assay_id *id)
{
    struct store_stage stage;
    struct store_row row;

    if (store_stage_find(view, id, &row, &stage) == ASSAY_OK && stage.waits &&
        row.record.payload.kind != ASSAY_KIND_MEMBER) {
        cli_report("%s is not published, so no file was written. See: assay "
                   "list waiting",
                   text);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

void cli_visibility_warn(struct cli_context *context)
{
    int folder = -1;

    if (context->publishing.is_warned || context->effect.is_dry_run ||
        system_files_folder(AT_FDCWD, store_ledger_dir(context->ledger), false,
                            &folder) != ASSAY_OK) {
        return;
    }
    context->publishing.is_warned = true;
    int fd = openat(folder, STORE_PATH_TOLD_PUBLIC,
                    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (fd >= 0) {
        cli_note(
            "This record will be public and stay so: anybody who gets this "
            "ledger's records can read it and keep a copy. For drafts that "
            "only your desk can read, see: assay help publish");
    }
    system_files_close(fd);
    system_files_close(folder);
}

void cli_visibility_tell(struct cli_context *context)
{
    const struct cli_publishing *publishing = &context->publishing;
    const size_t count = publishing->released_count;
    char when[FMT_TIME_MAX];

    if (publishing->at_s != 0) {
        fmt_time_words(publishing->at_s, when);
        cli_note("%zu record%s will be published at %s. Until then only your "
                 "desk can read %s. "
                 "See: assay list waiting",
                 count, count == 1 ? "" : "s", when,
                 count == 1 ? "it" : "them");
    } else if (count > 0) {
        cli_note("Published %zu record%s.", count, count == 1 ? "" : "s");
    } else if (publishing->held_count > 0) {
        cli_note("Not published: only your desk can read this. See: assay list "
                 "waiting");
    } else if (publishing->has_public && cli_is_terminal(stderr)) {
        cli_note(
            "Public: anybody who gets this ledger's records can read this.");
    }
    cli_schedules_tell(publishing);
    if (publishing->at_s == 0 &&
        (count > 0 || publishing->has_public || publishing->has_removal)) {
        cli_departure_tell(context);
    }
}
