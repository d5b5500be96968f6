/* SPDX-License-Identifier: Apache-2.0 */
#include "find_source.h"

bool store_source_stands_for(const struct store_source *source,
                             const struct assay_id *id)
{
    const struct store_source *old = source->replaced;

    while (old != nullptr && !assay_id_equal(&old->item.id, id)) {
        old = old->next_replaced;
    }
    return !source->has_successor &&
           (old != nullptr || assay_id_equal(&source->item.id, id));
}

const struct store_source *
store_check_find_source(const struct store_check *check,
                        const struct assay_id *id)
{
    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *on = &check->statements[at];

        for (size_t i = 0; i < on->source_count; i++) {
            if (store_source_stands_for(&on->sources[i], id)) {
                return &on->sources[i];
            }
        }
    }
    for (size_t i = 0; i < check->traced.count; i++) {
        if (store_source_stands_for(check->traced.list[i], id)) {
            return check->traced.list[i];
        }
    }
    return nullptr;
}
