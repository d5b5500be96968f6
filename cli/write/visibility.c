/* SPDX-License-Identifier: Apache-2.0 */
#include "visibility.h"

#include "../report.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "protocol/rules/holding.h"
#include "store/contents.h"
#include "store/desk/stage.h"
#include "store/publish/mark_new_record.h"
#include "system/files.h"

#include <fcntl.h>

/* In the ledger's folder, once the warning was given. */

enum cli_exit cli_visibility_mark(struct cli_context *context,
                                  struct store_view *view,
                                  const struct cli_signer *signer,
                                  struct store_draft *draft)
{
    struct cli_publishing *publishing = &context->publishing;
    const struct assay_authority by = {.role = signer->role,
                                       .signoffs = signer->signoffs};
    const struct store_mark_author author = {
        .team = signer->team,
        .makes_drafts = signer->does_team_hold || publishing->at_s != 0,
        .may_replace = signer->signoffs > 0 || publishing->is_asked,
        .needs_editor = !assay_holding_may_release(&by)};
    enum store_marking mark = STORE_MARKED_DRAFT;
    enum assay_err err = store_mark_new_record(view, &author, draft, &mark);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the record", err, NULL);
    }
    switch (mark) {
    case STORE_MARKED_PUBLIC:
    case STORE_MARKED_PUBLIC_CHECK:
        publishing->has_public |= mark == STORE_MARKED_PUBLIC_CHECK;
        cli_visibility_warn(context);
        return CLI_DONE;
    case STORE_MARKED_DRAFT:
        publishing->held_count += draft->kind == ASSAY_KIND_RETRACT ? 0U : 1U;
        return CLI_DONE;
    case STORE_MARKED_NEEDS_EDITOR:
        if (context->unsigned_fd != 0) {
            return CLI_DONE; /* The node refuses it, with a code for the app. */
        }
        cli_report("this would take back what is published, and your work "
                   "needs a sign-off. Nothing was saved. Ask an editor.");
        break;
    case STORE_MARKED_UNDOES_PUBLISHING:
        cli_report("publishing can't be undone. Withdraw the claim or the "
                   "verdict instead.");
        break;
    case STORE_MARKED_REPLACES_PUBLIC:
        cli_report("this verdict can't wait as a draft: it needs no sign-off, "
                   "so signing it replaces the published verdict. Add "
                   "--publish, or --at TIME.");
        break;
    case STORE_MARKED_NAMES_TOO_MANY:
        cli_report("a draft can refer to at most %d other records.",
                   ASSAY_LIST_MAX - 1);
        break;
    }
    return CLI_REFUSED;
}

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

void cli_visibility_tell(const struct cli_context *context)
{
    const struct cli_publishing *publishing = &context->publishing;
    const size_t count = publishing->released_count;
    char when[FMT_TIME_MAX];

    if (publishing->at_s != 0) {
        fmt_time_words(publishing->at_s, when);
        cli_note("%zu record%s will be published at %s, by any node of your "
                 "desk that runs then. Until then only your desk can read %s. "
                 "See: assay list waiting",
                 count, count == 1 ? "" : "s", when,
                 count == 1 ? "it" : "them");
    } else if (count > 0) {
        cli_note("Published %zu record%s. Anybody can read %s now.", count,
                 count == 1 ? "" : "s", count == 1 ? "it" : "them");
    } else if (publishing->held_count > 0) {
        cli_note("Not published: only your desk can read this. See: assay list "
                 "waiting");
    } else if (publishing->has_public && cli_is_terminal(stderr)) {
        cli_note(
            "Public: anybody who gets this ledger's records can read this.");
    }
}
