/* SPDX-License-Identifier: Apache-2.0 */
#include "room_choice.h"

#include "../report.h"
#include "record_builder.h"
#include "store/write/batch_end.h"

enum cli_exit cli_choice_find(struct cli_context *context, const char *text,
                              uint64_t kind, struct assay_id *id_out)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_builder_view(context, &view);

    if (code == CLI_DONE) {
        code = kind == ASSAY_KIND_FOUND
                   ? cli_context_team(view, text, id_out)
                   : cli_context_record(view, text, kind, id_out);
    }
    store_view_end(view);
    return code;
}

enum cli_exit cli_choose(struct cli_context *context,
                         enum store_choice_list list, const struct assay_id *id,
                         const struct assay_bytes *value)
{
    struct store_batch *batch = NULL;
    enum assay_err err =
        store_batch_begin(context->ledger, context->now_s, &batch);

    if (err == ASSAY_OK) {
        err = value == NULL ? store_choice_remove(batch, list, id)
                            : store_choice_put(batch, list, id, *value);
        err = store_batch_end(batch, err);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        return CLI_NO;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("the ledger", err, NULL);
}
