/* SPDX-License-Identifier: Apache-2.0 */
#include "derived.h"

#include "../public/stand_ins.h"
#include "../teams/heard.h"
#include "../teams/separations.h"
#include "system/array.h"

#include <string.h>

#define TIME_SIZE 8

/* Each value is a beginning of this: a time that outlasts any undoing, "on" or
 * "ended", and no node, name or address (docs/engineers/store.md). */
static const uint8_t value[TIME_SIZE + 1 + ASSAY_KEY_SIZE + 1] = {
    0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff, 1};

/* Its bytes sort as the table does. */
struct derived {
    uint8_t tag;
    uint8_t key[STORE_KEY_MAX];
    uint8_t key_len;
    uint8_t value_len;
};

static int compare(const void *a, const void *b)
{
    return memcmp(a, b, offsetof(struct derived, value_len));
}

static void add_to_key(struct derived *entry, const struct assay_id *id)
{
    memcpy(entry->key + entry->key_len, id->hash, ASSAY_ID_SIZE);
    entry->key_len += ASSAY_ID_SIZE;
}

static void add_hiding(const struct store_stand_in *stand_in,
                       struct assay_buffer *out)
{
    struct derived entry = {.tag = STORE_LOCAL_HIDDEN, .value_len = TIME_SIZE};

    if (stand_in->is_foreign) {
        entry = (struct derived){.tag = STORE_LOCAL_HEARD,
                                 .key = {1},
                                 .key_len = 1,
                                 .value_len = TIME_SIZE + 1};
        add_to_key(&entry, &stand_in->takedown.team);
        entry.key[entry.key_len++] = STORE_DECISION_HIDDEN;
    }
    add_to_key(&entry, &stand_in->record);
    SYSTEM_ARRAY_ADD(out, entry);
}

static enum assay_err add_takedowns(struct store_view *view,
                                    struct assay_buffer *out)
{
    struct assay_buffer found = {0};
    const enum assay_err err = store_stand_ins_list(view, &found);
    const struct store_stand_in *all = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*all); i++) {
        add_hiding(&all[i], out);
    }
    assay_buffer_clear(&found);
    return err;
}

static enum assay_err add_separations(struct store_view *view,
                                      struct assay_buffer *out)
{
    struct store_separation separation = {.lsn = 0};
    enum assay_err err;

    while ((err = store_separation_next(view, NULL, &separation)) == ASSAY_OK) {
        struct derived entry = {.tag = STORE_LOCAL_PARTNERS,
                                .value_len = sizeof(value)};

        add_to_key(&entry, &separation.ends.desk);
        entry.key[entry.key_len++] = (uint8_t)separation.ends.sort;
        add_to_key(&entry, &separation.ends.team);
        SYSTEM_ARRAY_ADD(out, entry);
    }
    return assay_allow_not_found(err);
}

static struct derived place_of(const struct store_mirror_entry *entry)
{
    struct derived place = {.tag = (uint8_t)entry->tag,
                            .key_len = (uint8_t)entry->key_len};

    memcpy(place.key, entry->key, entry->key_len);
    return place;
}

/* NULL if there is none. */
static const struct derived *first_after(const struct assay_buffer *derived,
                                         struct derived place)
{
    const struct derived *all = system_array_items(derived);
    const size_t count = derived->len / sizeof(*all);
    size_t low = 0;

    for (size_t high = count; low < high;) {
        const size_t middle = low + (high - low) / 2;

        if (compare(&all[middle], &place) <= 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < count ? &all[low] : NULL;
}

enum assay_err store_mirror_derive(struct store_view *view,
                                   struct assay_buffer *derived)
{
    enum assay_err err = add_separations(view, derived);

    if (err == ASSAY_OK) {
        err = add_takedowns(view, derived);
    }
    (void)system_array_unique(derived, sizeof(struct derived), compare);
    return err == ASSAY_OK ? assay_buffer_err(derived) : err;
}

enum assay_err store_mirror_derived_next(struct store_view *view,
                                         const struct assay_buffer *derived,
                                         struct store_mirror_entry *entry)
{
    const struct derived *next = first_after(derived, place_of(entry));
    const enum assay_err err =
        store_mirror_entry_next(view, STORE_MIRROR_CHOICES, entry);
    const struct derived stored = place_of(entry);

    if (next == NULL || assay_allow_not_found(err) != ASSAY_OK ||
        (err == ASSAY_OK && compare(&stored, next) < 0)) {
        return err;
    }
    *entry = (struct store_mirror_entry){.tag = (enum store_local_tag)next->tag,
                                         .key_len = next->key_len,
                                         .value = {value, next->value_len}};
    memcpy(entry->key, next->key, next->key_len);
    return ASSAY_OK;
}

bool store_mirror_is_derived(const struct store_mirror_entry *entry)
{
    return entry->value.len >= TIME_SIZE &&
           memcmp(entry->value.data, value, TIME_SIZE) == 0;
}
