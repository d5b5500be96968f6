/* SPDX-License-Identifier: Apache-2.0 */
#include "view_cache.h"

#include "internal.h"

static void clear(struct store_cached_answer *answer)
{
    assay_buffer_clear(&answer->key);
    assay_buffer_clear(&answer->value);
}

bool store_view_cache_get(const struct store_view *view,
                          enum store_question question,
                          const struct assay_buffer *key,
                          struct assay_buffer *out)
{
    const struct store_cached_answer *answer = &view->cached[question];

    if (key->has_failed || answer->key.len == 0 ||
        !assay_bytes_equal(assay_buffer_bytes(key),
                           assay_buffer_bytes(&answer->key))) {
        return false;
    }
    assay_buffer_add(out, assay_buffer_bytes(&answer->value));
    return true;
}

void store_view_cache_put(struct store_view *view, enum store_question question,
                          const struct assay_buffer *key,
                          const struct assay_buffer *value)
{
    struct store_cached_answer *answer = &view->cached[question];

    if (view->is_batch || view->is_trial || key->has_failed ||
        value->has_failed) {
        return;
    }
    clear(answer);
    assay_buffer_add(&answer->key, assay_buffer_bytes(key));
    assay_buffer_add(&answer->value, assay_buffer_bytes(value));
    if (answer->key.has_failed || answer->value.has_failed) {
        clear(answer);
    }
}

void store_view_cache_clear(struct store_view *view)
{
    for (size_t i = 0; i < STORE_QUESTION_COUNT; i++) {
        clear(&view->cached[i]);
    }
}
