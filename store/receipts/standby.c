/* SPDX-License-Identifier: Apache-2.0 */
#include "standby.h"

#include "system/array.h"
#include "witnesses.h"

/* One look keeps its view open only briefly. */
#define LOOK_RECORDS_MAX 4096

_Static_assert(STORE_WITNESSES_ENOUGH < STORE_WITNESSES_MAX,
               "A search must be able to find enough desks.");

static int compare_entries(const void *left, const void *right)
{
    const struct store_standby_entry *a = left;
    const struct store_standby_entry *b = right;

    return system_array_order(a->lsn, b->lsn);
}

/* Sorting is seldom needed, and a node that catches up has a long list. */
static size_t drop_repeats(struct assay_buffer *list)
{
    const struct store_standby_entry *all = system_array_items(list);
    const size_t count = list->len / sizeof(*all);

    for (size_t i = 1; i < count; i++) {
        if (all[i - 1].lsn >= all[i].lsn) {
            return system_array_unique(list, sizeof(*all), compare_entries);
        }
    }
    return count;
}

static bool accepts(void *context, const struct assay_id *team)
{
    const struct store_standby_look *look = context;

    return store_teams_have(look->teams, team);
}

static size_t count_desks(const struct store_witnesses *found)
{
    size_t count = 0;

    for (size_t i = 0; i < found->count; i++) {
        count +=
            found->list[i].has_team && assay_witness_vouches(&found->list[i]);
    }
    return count;
}

/* RECORDS 14.6: "A stand-in MUST name a verdict or capture only if fewer than
 * three other desks vouch for it when its tier's wait is over." */
static enum assay_err look_at(const struct store_standby_look *look,
                              struct store_witness_search *search, uint64_t lsn,
                              bool *is_done_out)
{
    struct store_witnesses found = {.count = 0};
    struct store_row row;
    uint64_t named = 0;
    enum assay_err err = store_view_by_lsn(look->view, lsn, &row);

    if (err != ASSAY_OK) {
        *is_done_out = err == ASSAY_E_NOT_FOUND;
        return assay_allow_not_found(err);
    }
    err = store_series_naming(look->view, look->series, &row.record.id, &named);
    if (err != ASSAY_E_NOT_FOUND) {
        *is_done_out = err == ASSAY_OK;
        return err;
    }
    err = store_witnesses_find(search, &row.record, &found);
    *is_done_out = count_desks(&found) >= STORE_WITNESSES_ENOUGH;
    if (err == ASSAY_OK && !*is_done_out) {
        look->name(look->context, &row);
    }
    return err;
}

enum assay_err store_standby_look(struct assay_buffer *list,
                                  struct store_standby_look *look)
{
    struct store_witness_search search = {
        .view = look->view, .accepts = accepts, .context = look};
    struct store_standby_entry *all = system_array_items(list);
    const size_t count = drop_repeats(list);
    size_t due_count = 0;
    size_t kept_count = 0;
    enum assay_err err = assay_buffer_err(list);

    for (size_t i = 0; i < count; i++) {
        bool is_done = false;

        if (err == ASSAY_OK && all[i].due_s <= look->now_s &&
            ++due_count <= LOOK_RECORDS_MAX) {
            err = look_at(look, &search, all[i].lsn, &is_done);
        }
        if (!is_done) {
            all[kept_count++] = all[i];
        }
    }
    list->len = kept_count * sizeof(*all);
    if (kept_count == 0 && err == ASSAY_OK) {
        assay_buffer_clear(list);
    }
    look->has_more = due_count > LOOK_RECORDS_MAX;
    store_witness_search_clear(&search);
    return err;
}
