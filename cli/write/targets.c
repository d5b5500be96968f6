/* SPDX-License-Identifier: Apache-2.0 */
#include "targets.h"

#include "../render/record_text.h"
#include "../report.h"
#include "store/write/batch.h"

#include <stdlib.h>

/* More records than these are only counted. */
#define SHOWN_MAX 20

static enum assay_err choose(struct cli_targets *targets,
                             struct store_view *view,
                             const struct store_lsn_set *set)
{
    struct store_row row;
    struct store_item item;
    enum assay_err err = ASSAY_OK;

    free(targets->ids);
    targets->count = 0;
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

static enum cli_exit find(struct cli_targets *targets, struct store_view *view,
                          enum store_dependents which)
{
    struct store_lsn_set set = {.count = 0};
    enum assay_err err = store_lsn_set_init(&set, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = store_dependents_gather(view, &targets->named, which, &set);
    }
    if (err == ASSAY_OK) {
        err = choose(targets, view, &set);
    }
    store_lsn_set_clear(&set);
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("reading the records", err, NULL);
}

enum cli_exit cli_targets_find(struct cli_targets *targets,
                               struct store_view *view,
                               enum store_dependents which)
{
    enum cli_exit code = find(targets, view, which);

    if (code == CLI_DONE && targets->count > STORE_BATCH_RECORDS_MAX) {
        cli_report("more than %d records belong to this one. Nothing was "
                   "changed. Begin with its verdicts, one at a time.",
                   STORE_BATCH_RECORDS_MAX);
        return CLI_REFUSED;
    }
    return code;
}

/* Lists all but the named record below a heading; false if there are none. */
static bool show(const struct cli_targets *targets, struct store_view *view,
                 const char *heading)
{
    const bool has_named =
        targets->count > 0 && assay_id_equal(&targets->ids[0], &targets->named);
    size_t at = has_named ? 1 : 0;
    struct cli_term term;
    struct store_row row;
    struct store_item item;

    if (at == targets->count) {
        return false;
    }
    cli_note("%s", heading);
    cli_term_open(&term, stderr, NULL);
    for (; at < targets->count && at < SHOWN_MAX; at++) {
        if (store_view_by_id(view, &targets->ids[at], &row) == ASSAY_OK &&
            store_item_fill(view, &row, false, &item) == ASSAY_OK) {
            cli_record_subject(&term, view, &item);
        }
    }
    cli_term_close(&term);
    if (at < targets->count) {
        cli_note("There are %zu more.", targets->count - at);
    }
    return true;
}

enum cli_exit cli_targets_tell(struct cli_context *context,
                               struct cli_targets *targets, const char *verb)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        (void)show(targets, view, "These records went with it:");
        code = find(targets, view, STORE_DEPENDENTS_ALL);
    }
    if (code == CLI_DONE &&
        show(targets, view,
             "These records belong to it and were not changed:")) {
        cli_note("To %s them too, repeat the command with --all.", verb);
    }
    store_view_end(view);
    return code;
}
