/* SPDX-License-Identifier: Apache-2.0 */
#include "drop_plan.h"

#include "../entry.h"
#include "../refs.h"
#include "../rows.h"
#include "drop.h"
#include "system/array.h"

#include <stdlib.h>

size_t store_drop_plan_find(const struct store_drop_plan *plan,
                            uint64_t log_lsn)
{
    size_t low = 0;
    size_t high = plan->log_count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (plan->logs[middle].log_lsn < log_lsn) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < plan->log_count && plan->logs[low].log_lsn == log_lsn
               ? low
               : plan->log_count;
}

static enum assay_err add_log(struct store_drop_plan *plan,
                              const struct store_log *log)
{
    const struct store_drop_log entry = {.log_lsn = log->log_lsn,
                                         .is_root = log->is_root};
    enum assay_err err = SYSTEM_ARRAY_PUSH(plan->logs, plan->log_count, &entry);

    if (err != ASSAY_OK) {
        return err;
    }
    plan->record_count += log->record_count;
    return plan->record_count > STORE_DROP_MAX ? ASSAY_E_LIMIT : ASSAY_OK;
}

static enum assay_err find_logs(struct store_view *view,
                                const struct assay_id *team,
                                struct store_drop_plan *plan)
{
    struct store_log_query query = {.team = team};
    struct store_log log;
    uint64_t after_lsn = 0;
    enum assay_err err = store_log_next_of(view, &query, &after_lsn, &log);

    while (err == ASSAY_OK) {
        err = add_log(plan, &log);
        if (err == ASSAY_OK) {
            err = store_log_next_of(view, &query, &after_lsn, &log);
        }
    }
    if (err == ASSAY_E_NOT_FOUND && plan->log_count > 0) {
        return ASSAY_OK;
    }
    return err;
}

/* Whether a record of another team names this one. */
static enum assay_err is_named(struct store_view *view,
                               const struct store_drop_plan *plan, uint64_t lsn,
                               bool *is_named_out)
{
    struct store_entry entry;
    enum assay_err err = ASSAY_OK;

    *is_named_out = false;
    store_entry_ref(lsn, 0, 0, &entry);
    err = store_index_seek(view, &entry);
    while (err == ASSAY_OK && !*is_named_out) {
        struct store_raw_row raw;

        err = store_row_get(view, store_entry_lsn(&entry), &raw);
        if (err == ASSAY_OK) {
            *is_named_out =
                store_drop_plan_find(plan, raw.log_lsn) == plan->log_count;
            store_entry_step(&entry);
            err = store_index_seek(view, &entry);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* The founding record has the team's name, which may have been taken down. */
static enum assay_err keep_founding(struct store_view *view,
                                    struct store_drop_plan *plan, size_t index,
                                    const struct assay_record *found)
{
    uint64_t count = 0;
    const enum assay_err err =
        store_refs_count(view, &found->id, ASSAY_KIND_TAKEDOWN, 0, 1, &count);

    plan->logs[index].keep_seq = found->payload.seq;
    plan->keeps_all |= count > 0;
    return err;
}

static enum assay_err look_at_log(struct store_view *view,
                                  struct store_drop_plan *plan, size_t index)
{
    struct store_log_cursor cursor = {0, 0};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && !plan->keeps_all &&
           (err = store_log_next_row(view, plan->logs[index].log_lsn, &cursor,
                                     &row)) == ASSAY_OK) {
        bool named = false;

        err = is_named(view, plan, row.lsn, &named);
        if (named && row.record.payload.kind == ASSAY_KIND_FOUND) {
            err = keep_founding(view, plan, index, &row.record);
        } else {
            plan->keeps_all = named;
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_drop_plan_make(struct store_view *view,
                                    const struct assay_id *team,
                                    struct store_drop_plan *plan_out)
{
    struct store_drop_plan plan = {.logs = NULL};
    enum assay_err err = find_logs(view, team, &plan);

    for (size_t i = 0; err == ASSAY_OK && i < plan.log_count; i++) {
        err = look_at_log(view, &plan, i);
    }
    if (err != ASSAY_OK) {
        store_drop_plan_clear(&plan);
        return err;
    }
    *plan_out = plan;
    return ASSAY_OK;
}

void store_drop_plan_clear(struct store_drop_plan *plan)
{
    free(plan->logs);
    *plan = (struct store_drop_plan){.logs = NULL};
}
