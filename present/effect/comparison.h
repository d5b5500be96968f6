/* SPDX-License-Identifier: Apache-2.0 */
/*
 * comparison.h - the state of one comparison of a ledger before and after a
 * batch, for the files of this folder.
 */
#ifndef ASSAY_PRESENT_EFFECT_COMPARISON_H
#define ASSAY_PRESENT_EFFECT_COMPARISON_H

#include "../readers/visit.h"
#include "effect.h"
#include "store/fact_check/parts.h"

struct present_effect_side {
    struct store_view *view; /* With all bodies. */
    struct present_visit visit;
};

struct present_comparison {
    const struct present_effect_request *request;
    struct present_effect_side before;
    struct present_effect_side after;
    struct fmt_doc doc;
    json_t *effect;
    struct store_lsn_set records; /* That may have changed. */
    struct store_lsn_set claims;  /* Whose checks may have. */
    struct store_lsn_set removed; /* Taken down, withdrawn or erased. */
    bool has_erased;
    bool has_withdrawn;
    bool has_publish_record;
    struct assay_id publisher; /* The grant of that record. */
    bool has_released;
    bool has_taken_down;
};

/* Adds an entry to one of the effect's lists and lends it. NULL if the list is
 * full, which the effect then says. */
static inline json_t *
present_effect_entry(struct present_comparison *comparison, const char *name)
{
    json_t *list = json_object_get(comparison->effect, name);

    if (json_array_size(list) == PRESENT_EFFECT_LIST_MAX) {
        fmt_doc_put_bool(&comparison->doc, comparison->effect, "has_more",
                         true);
        return NULL;
    }
    fmt_doc_add(&comparison->doc, list, fmt_doc_object(&comparison->doc));
    return json_array_get(list, json_array_size(list) - 1);
}

/* Adds a record to "records" with a change, or to "stays" with a reason. */
void present_effect_list(struct present_comparison *comparison,
                         const char *name, const char *word,
                         struct store_view *view,
                         const struct store_item *item);

/* Each fills a list, in this order. */
ASSAY_MUST_CHECK enum assay_err
present_effect_records(struct present_comparison *comparison);
ASSAY_MUST_CHECK enum assay_err
present_effect_checks(struct present_comparison *comparison);
ASSAY_MUST_CHECK enum assay_err
present_effect_stays(struct present_comparison *comparison,
                     const struct store_parts *parts);
ASSAY_MUST_CHECK enum assay_err
present_effect_rest_of_checks(struct present_comparison *comparison,
                              const struct store_parts *parts);
ASSAY_MUST_CHECK enum assay_err
present_effect_lost_files(struct present_comparison *comparison);

#endif
