/* SPDX-License-Identifier: Apache-2.0 */
#include "approve_import.h"

#include "../report.h"
#include "../terminal/progress.h"
#include "store/acts/publish.h"
#include "workflow/publish/publish_import.h"

static bool make_plan(struct cli_batch_signer *writer,
                      const struct assay_id *import, struct store_release *plan,
                      struct assay_buffer *to_approve)
{
    const struct assay_authority *by = NULL;

    if (writer->code != CLI_DONE) {
        return false;
    }
    struct store_view *view = store_batch_view(writer->batch);
    writer->code = cli_builder_signer(view, writer->signer, &by);
    if (writer->code == CLI_DONE &&
        cli_batch_ok(writer,
                     publish_import(view, by, import, plan, to_approve)) &&
        plan->reason == STORE_REFUSAL_TEXT_MISSING) {
        cli_report("the texts of this import haven't all reached this ledger. "
                   "If this ledger isn't a desk node yet, run \"assay "
                   "desk add\". Then: assay sync");
        writer->code = CLI_REFUSED;
    }
    return writer->code == CLI_DONE;
}

void cli_import_approve(struct cli_batch_signer *writer,
                        const struct assay_id *import, const char *note)
{
    struct store_release plan = {0};
    struct assay_buffer list = {0};
    struct cli_progress progress;
    const size_t count = make_plan(writer, import, &plan, &list)
                             ? list.len / sizeof(*import)
                             : 0;
    const struct assay_id *verdicts = (const void *)list.data;

    cli_progress_begin(&progress);
    for (size_t i = 0; i < count && writer->code == CLI_DONE; i++) {
        cli_batch_note(writer, ASSAY_KIND_ENDORSE, &verdicts[count - 1 - i],
                       note);
        (void)cli_batch_sign(writer);
        cli_progress_show(&progress, i, count, "verdicts approved");
    }
    cli_progress_end(&progress);
    assay_buffer_clear(&list);
    store_lsn_set_clear(&plan.records);
}

bool cli_import_publish(struct cli_batch_signer *writer,
                        const struct assay_id *import)
{
    struct store_release plan = {0};
    struct assay_buffer list = {0};

    if (make_plan(writer, import, &plan, &list) &&
        plan.reason == STORE_ALLOWED) {
        (void)store_act_release(&writer->act, &plan);
        writer->code = cli_act_check(writer->context, &writer->act, NULL);
    }
    assay_buffer_clear(&list);
    store_lsn_set_clear(&plan.records);
    return plan.reason != STORE_REFUSAL_NEEDS_SIGNOFF;
}
