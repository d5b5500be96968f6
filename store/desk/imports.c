/* SPDX-License-Identifier: Apache-2.0 */
#include "imports.h"

#include "../chain/item.h"
#include "../local.h"
#include "protocol/kinds/source.h"

static struct assay_bytes key_of(const struct assay_id *hash)
{
    return (struct assay_bytes){hash->hash, STORE_MARK_KEY_SIZE};
}

/* Moves to the record in prev whose seq is one less. */
static enum assay_err step_back(struct store_view *view, struct store_row *row)
{
    const size_t count = row->record.payload.prev_count;
    const uint64_t seq = row->record.payload.seq;
    struct assay_id prev[ASSAY_PREV_MAX];

    memcpy(prev, row->record.payload.prev, count * sizeof(prev[0]));
    for (size_t i = 0; i < count; i++) {
        enum assay_err err = store_view_by_id(view, &prev[i], row);

        if (err != ASSAY_OK || row->record.payload.seq + 1 == seq) {
            return err;
        }
    }
    return ASSAY_E_NOT_FOUND;
}

static bool is_by(struct store_view *view, const struct assay_id *record,
                  const struct assay_id *team)
{
    struct store_row row;
    struct store_item item;

    return store_view_by_id(view, record, &row) == ASSAY_OK &&
           store_item_fill(view, &row, false, &item) == ASSAY_OK &&
           store_item_is_by(&item, team);
}

enum assay_err store_import_step(struct store_view *view,
                                 const struct assay_record *import,
                                 struct store_row *row)
{
    enum assay_err err = assay_record_is_on(import, &row->record.id)
                             ? ASSAY_E_NOT_FOUND
                             : step_back(view, row);

    return err == ASSAY_OK && row->record.payload.kind == ASSAY_KIND_IMPORT
               ? ASSAY_E_NOT_FOUND
               : err;
}

bool store_import_is_check(const struct assay_record *record)
{
    struct assay_source source;

    return record->payload.kind == ASSAY_KIND_VERDICT ||
           (record->payload.kind == ASSAY_KIND_SOURCE &&
            record->body.data != NULL &&
            assay_source_read(record->body, &source, NULL) == ASSAY_OK &&
            source.check.desk.data != NULL);
}

enum assay_err store_import_mark(struct store_batch *batch,
                                 const struct assay_id *key,
                                 const struct store_mark_value *value)
{
    return store_local_put(
        store_batch_view(batch), STORE_LOCAL_IMPORTED, key_of(key),
        (struct assay_bytes){(const uint8_t *)value, sizeof(*value)});
}

enum assay_err store_import_take_mark(struct store_batch *batch,
                                      const struct assay_id *key,
                                      const struct store_mark_value *theirs)
{
    struct store_view *view = store_batch_view(batch);
    struct store_mark_value ours;
    struct store_row rows[2];
    enum assay_err err = store_import_find_mark(view, key, &ours);

    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &ours.record, &rows[0]);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &theirs->record, &rows[1]);
    }
    return err == ASSAY_E_NOT_FOUND ||
                   (err == ASSAY_OK && rows[1].lsn > rows[0].lsn)
               ? store_import_mark(batch, key, theirs)
               : err;
}

enum assay_err store_import_find_mark(struct store_view *view,
                                      const struct assay_id *key,
                                      struct store_mark_value *value_out)
{
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_IMPORTED, key_of(key), &value);

    if (err != ASSAY_OK || value.len != sizeof(*value_out)) {
        return err != ASSAY_OK ? err : ASSAY_E_CORRUPT;
    }
    memcpy(value_out, value.data, value.len);
    return ASSAY_OK;
}

enum assay_err store_import_next_mark(struct store_view *view,
                                      struct assay_id *key,
                                      struct store_mark_value *value_out)
{
    struct assay_bytes found;
    struct assay_bytes value;
    const enum assay_err err = store_local_next(
        view, STORE_LOCAL_IMPORTED,
        (struct assay_bytes){key->hash, STORE_MARK_KEY_SIZE + 1}, &found,
        &value);

    if (err != ASSAY_OK) {
        return err;
    }
    if (found.len != STORE_MARK_KEY_SIZE || value.len != sizeof(*value_out) ||
        memcmp(found.data, key->hash, found.len) <= 0) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(key->hash, found.data, found.len);
    memcpy(value_out, value.data, value.len);
    return ASSAY_OK;
}

enum assay_err
store_import_find_origin(struct store_view *view, const struct assay_id *team,
                         const uint8_t origin[STORE_MARK_ORIGIN_SIZE])
{
    struct assay_id key = {};
    struct store_mark_value mark;
    enum assay_err err;

    do {
        err = store_import_next_mark(view, &key, &mark);
    } while (err == ASSAY_OK &&
             (memcmp(mark.origin, origin, sizeof(mark.origin)) != 0 ||
              !is_by(view, &mark.record, team)));
    return err;
}
