/* SPDX-License-Identifier: Apache-2.0 */
/* assay desk restore: a desk from its file. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "../context.h"
#include "../interrupt.h"
#include "../report.h"
#include "../restored.h"
#include "../terminal/lines.h"
#include "store/desk/files.h"
#include "store/teams/invitation.h"
#include "store/transfer/desk_file.h"

static enum cli_exit report_failure(const char *path, enum assay_err err)
{
    if (err == ASSAY_E_MALFORMED) {
        cli_report("%s is not a desk's file. Name one from assay desk backup "
                   "or from \"Download everything\".",
                   path);
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_CORRUPT) {
        cli_report("%s was cut or changed. Copy or download it again.", path);
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. Run the command again to get the rest.");
        return CLI_INTERRUPTED;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(path, err, NULL);
}

static enum assay_err go_on_until(struct cli_context *context,
                                  struct store_desk_restore *restore,
                                  enum store_desk_restore_phase phase)
{
    struct cli_watch watch;
    enum assay_err err = ASSAY_OK;

    cli_watch_begin(&watch, phase == STORE_DESK_CHECKED ? "bytes checked"
                                                        : "bytes restored");
    while (err == ASSAY_OK && restore->phase != phase) {
        err = store_watch_tell(&watch.store, restore->offset, restore->size);
        if (err == ASSAY_OK) {
            err = store_desk_restore_step(restore, context->ledger,
                                          context->now_s);
        }
    }
    cli_watch_end(&watch);
    return err;
}

/* A desk that the operator has closed stays closed. */
static enum cli_exit host(struct cli_context *context,
                          const struct assay_id *desk, uint64_t *missing_out)
{
    struct store_batch *batch = NULL;
    const enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    struct store_view *view = store_batch_view(batch);
    enum assay_err err = store_files_count_missing_of(view, desk, missing_out);

    if (err == ASSAY_OK && !store_hosted_has(view, desk)) {
        err = store_invitation_host(context->ledger, batch,
                                    (struct store_hosting){.team = *desk});
    }
    return cli_context_batch_end(context, batch, cli_context_err(context, err));
}

static enum cli_exit take(struct cli_context *context, const char *path,
                          struct store_desk_restore *restore)
{
    uint64_t missing = 0;
    enum cli_exit code = cli_context_open_or_make(context);

    if (code == CLI_DONE) {
        code = cli_restored_mark_if_new(context);
    }
    if (code == CLI_DONE) {
        code = report_failure(
            path, go_on_until(context, restore, STORE_DESK_RESTORED));
    }
    if (code == CLI_DONE) {
        code = host(context, &restore->desk, &missing);
    }
    if (code != CLI_DONE) {
        return code;
    }
    cli_print_id(ASSAY_ID_TEAM, restore->desk.hash);
    cli_note("The desk is restored, and this ledger hosts it. A root key "
             "holder can sign in again with the recovery file, under \"I lost "
             "my laptop\" in the desk app.");
    cli_note("Retractions and takedowns made after the file was written don't "
             "apply here until a peer sends them.");
    cli_restored_tell_members(context);
    cli_restored_tell_hours(context);
    if (missing > 0) {
        cli_note("Saved pages of the desk that were not in the file: %" PRIu64
                 ".",
                 missing);
    }
    if (restore->refused > 0) {
        cli_report(
            "records in the file that are not valid were left out: %" PRIu64
            ".",
            restore->refused);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *path = cli_args_positional(args, 0);
    const int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    struct store_desk_restore restore;

    if (fd < 0) {
        cli_report("%s cannot be opened: %s.", path, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    enum assay_err err = store_desk_restore_begin(fd, &restore);
    if (err == ASSAY_OK) {
        err = go_on_until(context, &restore, STORE_DESK_CHECKED);
    }
    const enum cli_exit code = err == ASSAY_OK ? take(context, path, &restore)
                                               : report_failure(path, err);
    (void)close(fd);
    return code;
}

const struct cli_command cli_cmd_desk_restore = {
    .name = "desk",
    .sub = "restore",
    .summary = "Bring a desk back from its file, and host it.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .details =
        "FILE is from assay desk backup, or from \"Download everything\" in "
        "the desk app. It is checked before anything is changed. The command "
        "creates a ledger if there is none, adds what is missing to a desk "
        "that is here, and prints the team's id.\n\nThe file is not signed, "
        "and can hide or erase that desk's records here. Restore only one that "
        "you got from the desk itself.",
    .example = "assay desk restore harbor.desk",
    .run = run,
};
