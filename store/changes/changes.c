/* SPDX-License-Identifier: Apache-2.0 */
#include "changes.h"

#include "../damaged.h"
#include "../erased.h"
#include "../index.h"
#include "../local.h"
#include "../receipts/receipts.h"
#include "../refs.h"
#include "../rows.h"
#include "../teams/choices.h"
#include "protocol/hash.h"
#include "system/array.h"
#include "takedowns.h"

static void add_number(struct assay_hasher *hasher, uint64_t number)
{
    assay_hasher_add(
        hasher, (struct assay_bytes){(const uint8_t *)&number, sizeof(number)});
}

static void touch(struct store_changes *changes, uint32_t input)
{
    SYSTEM_ARRAY_ADD(&changes->inputs, input);
}

static enum assay_err hash_choices(struct store_view *view,
                                   const struct store_meta *meta,
                                   uint8_t hash_out[ASSAY_HASH_SIZE])
{
    enum store_local_tag tag = 0;
    struct store_erased_counts counts = {0, 0};
    struct assay_hasher hasher;
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = store_erased_counts_get(view, &counts);

    assay_hasher_init(&hasher);
    add_number(&hasher, counts.changed);
    add_number(&hasher, meta->stats.erased);
    add_number(&hasher, meta->last_lsn - meta->stats.records);
    while (err == ASSAY_OK &&
           (err = store_log_next(view, &after, &log)) == ASSAY_OK) {
        if (log.head_count > 1) {
            add_number(&hasher, log.log_lsn);
        }
    }
    assay_hasher_end(&hasher, hash_out);
    err = assay_allow_not_found(err);
    while (err == ASSAY_OK && store_contents_next_tag(STORE_BY_PAGES, &tag)) {
        err = store_local_hash(view, tag, hash_out);
    }
    return err;
}

static enum assay_err add_if_bodiless(struct store_view *view, uint64_t lsn,
                                      struct assay_hasher *hasher)
{
    struct store_raw_row row;
    const enum assay_err err = store_row_get(view, lsn, &row);

    if (err == ASSAY_OK && row.body.data == NULL) {
        add_number(hasher, lsn);
    }
    return err;
}

static enum assay_err add_kind(struct store_view *view, uint64_t kind,
                               struct assay_hasher *hasher)
{
    struct store_entry entry;
    enum assay_err err = ASSAY_OK;

    for (store_entry_of_kind(kind, 0, &entry);
         err == ASSAY_OK && (err = store_index_seek(view, &entry)) == ASSAY_OK;
         store_entry_step(&entry)) {
        err = add_if_bodiless(view, store_entry_lsn(&entry), hasher);
    }
    return assay_allow_not_found(err);
}

/* The body of a hidden capture hides other captures of the same bytes. */
static enum assay_err add_hidden(struct store_view *view,
                                 struct assay_hasher *hasher)
{
    struct assay_buffer hidden = {0};
    uint64_t lsn = 0;
    enum assay_err err = store_choice_list_hidden(view, &hidden);
    const struct assay_id *ids = system_array_items(&hidden);

    for (size_t i = 0; err == ASSAY_OK && i < hidden.len / sizeof(*ids); i++) {
        err = store_lsn_of(view, &ids[i], &lsn);
        err = err == ASSAY_OK ? add_if_bodiless(view, lsn, hasher)
                              : assay_allow_not_found(err);
    }
    assay_buffer_clear(&hidden);
    return err;
}

static enum assay_err hash_authors(struct store_view *view,
                                   uint8_t hash_out[ASSAY_HASH_SIZE])
{
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    enum assay_err err = add_hidden(view, &hasher);

    for (uint64_t kind = 1; err == ASSAY_OK && kind <= ASSAY_KIND_BYLINE;
         kind++) {
        if (store_kind_is_about_authors(kind)) {
            err = add_kind(view, kind, &hasher);
        }
    }
    assay_hasher_end(&hasher, hash_out);
    return err;
}

static enum assay_err touch_entry(void *changes,
                                  const struct store_entry *entry)
{
    if (entry->table == STORE_LISTS || entry->table == STORE_LOGS) {
        touch(changes, store_entry_input(entry));
    }
    return ASSAY_OK;
}

/* Which records of an ended log stand depends on all of them. */
static enum assay_err check_log(struct store_view *view,
                                const struct assay_id *grant,
                                struct store_changes *changes)
{
    uint64_t revoked = 0;
    uint64_t rotated = 0;
    enum assay_err err =
        store_refs_count(view, grant, ASSAY_KIND_REVOKE, 0, 1, &revoked);

    if (err == ASSAY_OK) {
        err = store_refs_count(view, grant, ASSAY_KIND_ROTATE, 0, 1, &rotated);
    }
    changes->is_all |= revoked + rotated > 0;
    return err;
}

/* Whether a record changes every page by naming another. Views remember names,
 * and which of the blacked-out files are taken down (../public/file_cover.c).
 */
static bool changes_all(uint64_t kind, const struct assay_about *about,
                        const struct store_row *named)
{
    const uint64_t named_kind = named->record.payload.kind;

    if (store_kind_is_about_authors(named_kind)) {
        return true;
    }
    return kind == ASSAY_KIND_TAKEDOWN
               ? named_kind == ASSAY_KIND_CAPTURE && named->is_erased
               : named_kind == ASSAY_KIND_TAKEDOWN ||
                     about->relation == ASSAY_REL_CANCELS;
}

/* Every draft names its team, and that changes nothing about the team. */
static enum assay_err touch_named(struct store_view *view,
                                  const struct assay_payload *payload,
                                  struct store_changes *changes)
{
    const bool has_effect = payload->kind == ASSAY_KIND_RETRACT ||
                            payload->kind == ASSAY_KIND_PUBLISH ||
                            payload->kind == ASSAY_KIND_TAKEDOWN;
    struct store_row named;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        if (about->relation == ASSAY_REL_HELD_FOR) {
            continue;
        }
        touch(changes, store_input_of_id(&about->id));
        if (has_effect) {
            err = store_view_by_id(view, &about->id, &named);
            changes->is_all |=
                err == ASSAY_OK && changes_all(payload->kind, about, &named);
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static bool is_lone_claim(struct store_view *view, const struct store_row *row)
{
    struct store_entry first_reference;

    store_entry_ref(row->lsn, 0, 0, &first_reference);
    return row->record.payload.kind == ASSAY_KIND_CLAIM &&
           store_index_seek(view, &first_reference) == ASSAY_E_NOT_FOUND;
}

/* Until then, no page has looked for any. */
static bool is_first_takedown(struct store_view *view,
                              const struct store_row *row)
{
    uint64_t first = 0;

    return row->record.payload.kind == ASSAY_KIND_TAKEDOWN &&
           (store_takedowns_find_first(view, &first) != ASSAY_OK ||
            first == row->lsn);
}

static enum assay_err touch_record(struct store_view *view,
                                   const struct store_row *row,
                                   struct store_changes *changes)
{
    const struct assay_id *grant = assay_record_log(&row->record);
    struct store_log log;
    uint64_t team_lsn = 0;
    enum assay_err err = store_log_find(view, grant, &log);

    /* A key's first record makes its team one of the ledger's own. */
    changes->is_all |= store_kind_is_about_authors(row->record.payload.kind) ||
                       row->record.payload.prev_count == 0 ||
                       is_first_takedown(view, row);
    touch(changes, store_input_of_id(&row->record.id));
    if (!is_lone_claim(view, row)) {
        touch(changes, STORE_INPUT_CHECKS);
    }
    if (err == ASSAY_OK) {
        err = store_lsn_of(view, &log.team, &team_lsn);
    }
    if (assay_allow_not_found(err) == ASSAY_OK) {
        err = store_index_each(view, row, team_lsn, touch_entry, changes);
    }
    if (err == ASSAY_OK) {
        err = check_log(view, grant, changes);
    }
    return err == ASSAY_OK ? touch_named(view, &row->record.payload, changes)
                           : err;
}

/* Adds the bytes of the new records to *bytes. */
static enum assay_err touch_records(struct store_view *view, uint64_t after_lsn,
                                    uint64_t *bytes,
                                    struct store_changes *changes)
{
    struct store_row row = {.lsn = after_lsn};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_view_next(view, row.lsn, &row)) == ASSAY_OK) {
        *bytes += row.record.envelope.len + row.record.body.len;
        err = touch_record(view, &row, changes);
    }
    return assay_allow_not_found(err);
}

static enum assay_err touch_receipts(struct store_view *view, uint64_t row,
                                     uint64_t last_row, uint64_t ids_max,
                                     struct store_changes *changes)
{
    struct assay_testimony testimony;
    uint64_t id_count = 0;
    enum assay_err err = ASSAY_OK;

    changes->is_all |= row > last_row;
    while (err == ASSAY_OK && !changes->is_all && row < last_row) {
        err = store_receipts_get(view, ++row, &testimony);
        for (size_t i = 0; err == ASSAY_OK && i < testimony.receipt.count;
             i++) {
            const struct assay_id id = assay_receipt_id(&testimony.receipt, i);

            touch(changes, store_input_of_id(&id));
            changes->is_all |= ++id_count > ids_max;
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static enum assay_err id_at(struct store_view *view, uint64_t lsn,
                            struct assay_id *id_out)
{
    struct store_row row;
    const enum assay_err err = store_readable_by_lsn(view, lsn, &row);

    *id_out = err == ASSAY_OK ? row.record.id : (struct assay_id){{0}};
    return assay_allow_not_found(err);
}

static enum assay_err compare(struct store_view *view,
                              const struct store_checkpoint *old,
                              uint64_t records_max,
                              struct store_checkpoint *now,
                              struct store_changes *changes)
{
    uint64_t bytes = old->record_bytes;
    struct assay_id id;
    enum assay_err err = id_at(view, old->last_lsn, &id);

    if (old->last_lsn == 0 || !assay_id_equal(&id, &old->last_id) ||
        now->last_lsn - old->last_lsn > records_max) {
        changes->is_all = true;
    } else if (err == ASSAY_OK) {
        struct store_fence fence = store_fence_begin(view);

        err = store_fence_end(
            &fence, touch_records(view, old->last_lsn, &bytes, changes));
        changes->is_all |= err == ASSAY_E_NOT_FOUND;
        err = assay_allow_not_found(err);
    }
    changes->is_all |= memcmp(now->choices, old->choices, ASSAY_HASH_SIZE) != 0;
    if (err == ASSAY_OK) {
        err = touch_receipts(view, old->receipts, now->receipts, records_max,
                             changes);
    }
    if (bytes != now->record_bytes) {
        touch(changes, STORE_INPUT_BODILESS);
    }
    /* A takedown reaches a whole archive before the pass over all else. */
    if (changes->is_all) {
        touch(changes, STORE_INPUT_CHECKS);
    }
    if (err == ASSAY_OK && (changes->is_all || bytes != now->record_bytes)) {
        err = hash_authors(view, now->authors);
    }
    changes->is_all |= memcmp(now->authors, old->authors, ASSAY_HASH_SIZE) != 0;
    return err;
}

enum assay_err store_changes_since(struct store_view *view,
                                   struct store_checkpoint *checkpoint,
                                   uint64_t records_max,
                                   struct store_changes *changes)
{
    struct store_checkpoint now = *checkpoint;
    struct store_meta meta;
    enum assay_err err = store_meta_get(view->ledger, view->txn, &meta);

    touch(changes, STORE_INPUT_ANY);
    if (err == ASSAY_OK) {
        now.last_lsn = meta.last_lsn;
        now.record_bytes = meta.stats.record_bytes;
        err = id_at(view, now.last_lsn, &now.last_id);
    }
    if (err == ASSAY_OK) {
        err = store_receipts_count(view, &now.receipts);
    }
    if (err == ASSAY_OK) {
        err = hash_choices(view, &meta, now.choices);
    }
    if (err == ASSAY_OK) {
        err = compare(view, checkpoint, records_max, &now, changes);
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&changes->inputs);
    }
    if (err == ASSAY_OK) {
        *checkpoint = now;
    }
    return err;
}

enum assay_err store_changes_add_takedowns(struct store_view *view,
                                           struct store_changes *changes)
{
    struct assay_buffer all = {0};
    enum assay_err err = store_choice_list_hidden(view, &all);

    if (err == ASSAY_OK) {
        err = store_takedowns_list(view, &all);
    }
    const struct assay_id *ids = system_array_items(&all);

    for (size_t i = 0; i < all.len / sizeof(*ids); i++) {
        touch(changes, store_input_of_id(&ids[i]));
    }
    assay_buffer_clear(&all);
    return err;
}
