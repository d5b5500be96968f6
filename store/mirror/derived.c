/* SPDX-License-Identifier: Apache-2.0 */
#include "derived.h"

#include "../log.h"
#include "../public/lineage.h"
#include "../public/takedown.h"
#include "../refs.h"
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

/* In every room, if the record is the team's. */
static bool hide_own(struct store_view *view, const struct assay_id *team,
                     const struct assay_record *record,
                     struct assay_buffer *out)
{
    struct derived entry = {.tag = STORE_LOCAL_HIDDEN, .value_len = TIME_SIZE};
    struct store_log log;

    if (store_log_find(view, assay_record_log(record), &log) != ASSAY_OK ||
        !assay_id_equal(&log.team, team)) {
        return false;
    }
    add_to_key(&entry, &record->id);
    SYSTEM_ARRAY_ADD(out, entry);
    return true;
}

/* Another team's record leaves the taking team's room, and what that team has
 * said about it leaves all rooms. */
static enum assay_err hide_foreign(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_record *record,
                                   struct assay_buffer *out)
{
    static const enum assay_kind kinds[] = {
        ASSAY_KIND_SOURCE,    ASSAY_KIND_VERDICT, ASSAY_KIND_LINK,
        ASSAY_KIND_CHALLENGE, ASSAY_KIND_ENDORSE, ASSAY_KIND_CARRY};
    struct derived entry = {.tag = STORE_LOCAL_HEARD,
                            .key = {1},
                            .key_len = 1,
                            .value_len = TIME_SIZE + 1};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    add_to_key(&entry, team);
    entry.key[entry.key_len++] = STORE_DECISION_HIDDEN;
    add_to_key(&entry, &record->id);
    SYSTEM_ARRAY_ADD(out, entry);
    for (size_t i = 0; err == ASSAY_OK && i < sizeof(kinds) / sizeof(*kinds);
         i++) {
        uint64_t lsn = 0;

        while ((err = store_refs_next(view, &record->id, kinds[i], &lsn,
                                      &row)) == ASSAY_OK) {
            if (assay_record_is_on(&row.record, &record->id)) {
                (void)hide_own(view, team, &row.record, out);
            }
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static enum assay_err add_takedown(struct store_view *view,
                                   const struct store_takedown *takedown,
                                   struct assay_buffer *out)
{
    struct store_lineage lineage = {NULL, 0};
    struct store_row row;
    enum assay_err err =
        store_lineage_find(view, &takedown->on, STORE_ALL_WORDINGS, &lineage);

    for (size_t i = 0; err == ASSAY_OK && i < lineage.count; i++) {
        err = store_view_by_id(view, &lineage.entries[i].id, &row);
        if (err == ASSAY_OK && store_takedown_fits(row.record.payload.kind) &&
            !hide_own(view, &takedown->team, &row.record, out)) {
            err = hide_foreign(view, &takedown->team, &row.record, out);
        }
        err = assay_allow_not_found(err);
    }
    store_lineage_clear(&lineage);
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
    struct store_takedown takedown = {.lsn = 0};
    enum assay_err err = add_separations(view, derived);

    while (err == ASSAY_OK &&
           (err = store_takedown_next(view, NULL, &takedown)) == ASSAY_OK) {
        err = add_takedown(view, &takedown, derived);
    }
    (void)system_array_unique(derived, sizeof(struct derived), compare);
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(derived) : err;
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
