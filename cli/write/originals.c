/* SPDX-License-Identifier: Apache-2.0 */
#include "originals.h"

#include "../report.h"
#include "formats/text/display.h"
#include "store/captures/captures.h"
#include "store/refs.h"

static bool is_edited_picture(const struct assay_record *copy,
                              const struct assay_id *original)
{
    struct assay_capture capture;

    return assay_record_names(copy, ASSAY_REL_EDITED_FROM, original) &&
           copy->body.data != NULL &&
           assay_capture_read(copy->body, &capture, NULL) == ASSAY_OK &&
           capture_file_is_picture(&capture) &&
           capture.derived == ASSAY_DERIVED_NONE;
}

/* A new copy would lack the black areas. */
static enum cli_exit refuse_if_edited(struct store_view *view,
                                      const struct assay_id *id)
{
    char original[ASSAY_ID_TEXT_MAX];
    char copy[ASSAY_ID_TEXT_MAX];
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, id, ASSAY_KIND_CAPTURE, &lsn, &row) ==
           ASSAY_OK) {
        if (is_edited_picture(&row.record, id)) {
            fmt_id_short(ASSAY_ID_CAPTURE, id->hash, 0, original);
            fmt_id_short(ASSAY_ID_CAPTURE, row.record.id.hash, 0, copy);
            cli_report("--capture: that file is a private original, of which "
                       "parts were blacked out. Name its copy %s. If all of "
                       "the original may go out, first run: assay publish %s",
                       copy, original);
            return CLI_REFUSED;
        }
    }
    return CLI_DONE;
}

bool cli_original_stays(const struct cli_statement *statement,
                        const struct store_row *row,
                        const struct store_stage *stage)
{
    struct assay_capture capture;

    return stage->waits && !cli_args_has(statement->args, "whole") &&
           capture_file_is(&row->record, &capture) &&
           capture_file_is_local(&capture);
}

enum cli_exit cli_original_check(const struct cli_statement *statement,
                                 const struct store_row *row)
{
    struct assay_capture capture;

    if (!capture_file_is(&row->record, &capture)) {
        return CLI_DONE;
    }
    if (!capture_file_may_have_posts(&capture)) {
        return refuse_if_edited(statement->view, &row->record.id);
    }
    if (capture_file_is_local(&capture) &&
        !store_captures_has(statement->context->ledger, capture.sha256)) {
        cli_report("--capture: that file is unpublished and not on this node. "
                   "Sync first, or use the node that has the file.");
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

void cli_original_tell(const char *option)
{
    cli_note(
        "A local file stays in your desk. Others get only the words that you "
        "quote, or a copy without metadata of a picture or of what you "
        "show. To publish all of it, add %s.",
        option);
}
