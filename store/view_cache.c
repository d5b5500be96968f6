/* SPDX-License-Identifier: Apache-2.0 */
#include "view_cache.h"

#include "internal.h"

static void clear(struct store_cached_answer *answer)
{
    assay_buffer_clear(&answer->key);
    assay_buffer_clear(&answer->value);
}

static void free_names(struct store_kept *names)
{
    if (names != NULL) {
        names->free(names);
    }
}

static bool has_key(const struct store_cached_answer *answer,
                    const struct assay_buffer *key)
{
    return !key->has_failed && answer->key.len > 0 &&
           assay_bytes_equal(assay_buffer_bytes(key),
                             assay_buffer_bytes(&answer->key));
}

bool store_view_cache_get(const struct store_view *view,
                          enum store_question question,
                          const struct assay_buffer *key,
                          struct assay_buffer *out)
{
    const struct store_cached_answer *answer = &view->cached[question];

    if (!has_key(answer, key)) {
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

void store_view_share_names(struct store_view *view, store_mask_key_fn mask_key)
{
    if (view->as_of_s == STORE_NOW && view->base->mask.picks == NULL) {
        view->mask_key = mask_key;
    }
}

void store_view_take_names(struct store_view *view)
{
    struct assay_buffer *key = &view->cached[STORE_QUESTION_NAMES].key;

    if (view->mask_key == NULL) {
        return;
    }
    assay_buffer_clear(key);
    view->mask_key(view->mask.context, key);
    if (has_key(&view->base->cached[STORE_QUESTION_NAMES], key)) {
        view->names = view->base->masked_names;
        view->base->masked_names = NULL;
    }
}

void store_view_leave_names(struct store_view *view)
{
    struct store_view *base = view->base;
    struct assay_buffer key = {0};

    if (view->mask_key == NULL || view->names == NULL ||
        view->learnt > STORE_LEARNT_MAX) {
        return;
    }
    /* The mask may have failed or changed since the first name. */
    view->mask_key(view->mask.context, &key);
    if (!has_key(&view->cached[STORE_QUESTION_NAMES], &key)) {
        assay_buffer_clear(&key);
        return;
    }
    free_names(base->masked_names);
    base->masked_names = view->names;
    view->names = NULL;
    clear(&base->cached[STORE_QUESTION_NAMES]);
    base->cached[STORE_QUESTION_NAMES].key = key;
}

void store_view_cache_clear(struct store_view *view)
{
    free_names(view->names);
    free_names(view->masked_names);
    for (size_t i = 0; i < STORE_QUESTION_COUNT; i++) {
        clear(&view->cached[i]);
    }
}
