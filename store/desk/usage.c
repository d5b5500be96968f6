/* SPDX-License-Identifier: Apache-2.0 */
#include "usage.h"

#include "../captures/file.h"
#include "../lists.h"
#include "../log.h"
#include "../memo.h"
#include "../write/batch_internal.h"
#include "system/array.h"

#define MEMO "team-quota"

struct owned {
    struct assay_id team;
    uint8_t sha256[ASSAY_HASH_SIZE];
};

static int compare_owned(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct owned));
}

static enum assay_err find_owned(struct store_view *view,
                                 const struct assay_id *only,
                                 struct assay_buffer *all)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CAPTURE};
    struct store_log log;
    struct store_row row;
    struct owned owned;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        if (store_erase_bytes_of(&row.record, owned.sha256) &&
            store_log_find(view, assay_record_log(&row.record), &log) ==
                ASSAY_OK &&
            (only == NULL || assay_id_equal(only, &log.team))) {
            owned.team = log.team;
            SYSTEM_ARRAY_ADD(all, owned);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(all) : err;
}

enum assay_err store_usage_count(struct store_ledger *ledger,
                                 const struct assay_id *only,
                                 struct assay_buffer *list)
{
    struct assay_buffer all = {0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = find_owned(view, only, &all);
    }
    store_view_end(view);
    const struct owned *owned = system_array_items(&all);
    const size_t count =
        system_array_unique(&all, sizeof(*owned), compare_owned);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        struct store_usage *usage = NULL;
        uint64_t size = 0;

        if (store_captures_size(ledger, owned[i].sha256, &size) == ASSAY_OK &&
            (usage = store_usage_of(list, &owned[i].team)) != NULL) {
            usage->file_count++;
            usage->size += size;
        }
    }
    assay_buffer_clear(&all);
    return err == ASSAY_OK ? assay_buffer_err(list) : err;
}

struct store_usage *store_usage_of(struct assay_buffer *list,
                                   const struct assay_id *team)
{
    const struct store_usage none = {.team = *team};
    const size_t count = list->len / sizeof(none);
    struct store_usage *all = system_array_items(list);

    for (size_t i = count; i > 0; i--) {
        if (assay_id_equal(&all[i - 1].team, team)) {
            return &all[i - 1];
        }
    }
    SYSTEM_ARRAY_ADD(list, none);
    all = system_array_items(list);
    return list->has_failed ? NULL : &all[count];
}

void store_usage_note_quota(struct store_ledger *ledger, uint64_t quota)
{
    uint64_t noted = 0;

    if (!store_usage_noted_quota(ledger, &noted) || noted != quota) {
        store_memo_save(
            ledger, MEMO,
            (struct assay_bytes){(const uint8_t *)&quota, sizeof(quota)});
    }
}

bool store_usage_noted_quota(struct store_ledger *ledger, uint64_t *quota_out)
{
    struct assay_buffer memo = {0};
    const bool is_noted =
        store_memo_load(ledger, MEMO, &memo) && memo.len == sizeof(*quota_out);

    if (is_noted) {
        memcpy(quota_out, memo.data, memo.len);
    }
    assay_buffer_clear(&memo);
    return is_noted;
}
