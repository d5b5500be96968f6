/* SPDX-License-Identifier: Apache-2.0 */
#include "released_files.h"

#include "../report.h"
#include "formats/text/display.h"
#include "store/acts/planner.h"
#include "store/captures/captures.h"
#include "workflow/capture/file_kind.h"

static enum cli_exit report(const struct assay_id *file, const char *verb,
                            const struct store_act *act)
{
    char id[ASSAY_ID_TEXT_MAX];

    fmt_id_short(ASSAY_ID_CAPTURE, file->hash, 0, id);
    if (!assay_id_equal(&act->outcome.subject, file)) {
        cli_report("this would publish all of a file that %s a private chat. "
                   "Quote the file again, which sends only the quoted words. "
                   "If all of it may go out, first run: assay publish %s",
                   verb, id);
        return CLI_REFUSED;
    }
    if (act->secret != NULL) {
        cli_note("Warning: %s %s a private chat. Partners get all of it.", id,
                 verb);
    }
    return CLI_DONE;
}

/* A file that is on another node was examined when the draft was signed. */
static enum cli_exit check_record(struct cli_context *context,
                                  struct store_act *act,
                                  const struct assay_id *id)
{
    struct store_view *view = store_act_view(act);
    struct assay_capture capture;
    struct fmt_thread thread;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err != ASSAY_OK || !capture_file_is(&row.record, &capture) ||
        capture.tool.len > 0 ||
        !store_captures_has(context->ledger, capture.sha256)) {
        return cli_context_err(context, err);
    }
    err = capture_file_open(context->ledger, view, &row, &thread);
    const bool is_chat = thread.is_chat;
    const bool is_unread = thread.failure != SYSTEM_FAILURE_NONE;

    fmt_thread_clear(&thread);
    return err == ASSAY_OK && (is_chat || is_unread)
               ? report(id, is_chat ? "is" : "may be", act)
               : cli_context_err(context, err);
}

enum cli_exit cli_released_files_check(struct cli_context *context,
                                       struct store_act *act)
{
    struct store_view *view = store_act_view(act);
    enum cli_exit code = CLI_DONE;
    struct store_row row;

    for (uint64_t lsn = act->outcome.first_release_lsn;
         code == CLI_DONE && lsn <= store_view_last_lsn(view); lsn++) {
        const struct assay_payload *payload = &row.record.payload;

        code = cli_context_err(context, store_view_by_lsn(view, lsn, &row));
        for (size_t i = 0; code == CLI_DONE && i < payload->about_count; i++) {
            if (payload->about[i].relation == ASSAY_REL_RELEASES) {
                code = check_record(context, act, &payload->about[i].id);
            }
        }
    }
    return code;
}
