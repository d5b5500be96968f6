/* SPDX-License-Identifier: Apache-2.0 */
#include "targets.h"

#include "../report.h"
#include "store/fact_check/parts.h"
#include "store/write/batch.h"

#include <stdlib.h>

static enum assay_err choose(struct cli_targets *targets,
                             struct store_view *view,
                             const struct store_lsn_set *set)
{
    struct store_row row;
    struct store_item item;
    enum assay_err err = ASSAY_OK;

    targets->ids = calloc(set->count, sizeof(*targets->ids));
    if (targets->ids == NULL) {
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < set->count && err == ASSAY_OK; i++) {
        err = store_view_by_lsn(view, set->list[i], &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, &row, false, &item);
        }
        if (err == ASSAY_OK &&
            targets->applies(targets->context, view, &item)) {
            targets->ids[targets->count++] = item.id;
        }
    }
    return err;
}

enum cli_exit cli_targets_find(struct cli_context *context,
                               struct cli_targets *targets,
                               struct store_view *view, bool takes_all)
{
    struct store_parts parts = {0};
    enum assay_err err = store_parts_gather(
        view, &targets->named, takes_all ? STORE_PARTS_ALL : STORE_PARTS_COPIES,
        &parts);

    if (err == ASSAY_OK) {
        err = choose(targets, view, &parts.own);
    }
    store_parts_clear(&parts);
    if (err != ASSAY_OK) {
        return cli_report_err("reading the records", err, NULL);
    }
    if (targets->count > STORE_BATCH_RECORDS_MAX) {
        cli_report("more than %d records belong to this one. Nothing was "
                   "changed. Begin with its verdicts, one at a time.",
                   STORE_BATCH_RECORDS_MAX);
        return CLI_REFUSED;
    }
    context->effect.subject = targets->named;
    context->effect.has_subject = true;
    return CLI_DONE;
}
