/* SPDX-License-Identifier: Apache-2.0 */
#include "local.h"

#include "internal.h"
#include "protocol/check.h"
#include "protocol/key.h"
#include "rows.h"

static MDB_val make_key(enum store_local_tag tag, struct assay_bytes key,
                        uint8_t bytes[STORE_KEY_MAX])
{
    ASSAY_CHECK(key.len < STORE_KEY_MAX);
    bytes[0] = (uint8_t)tag;
    if (key.len > 0) {
        memcpy(bytes + 1, key.data, key.len);
    }
    return store_val(bytes, key.len + 1);
}

enum assay_err store_local_get(struct store_view *view,
                               enum store_local_tag tag, struct assay_bytes key,
                               struct assay_bytes *value_out)
{
    uint8_t bytes[STORE_KEY_MAX];
    MDB_val mdb_key = make_key(tag, key, bytes);
    MDB_val val;
    enum assay_err err = store_table_get(view, STORE_LOCAL, mdb_key, &val);

    if (err == ASSAY_OK) {
        *value_out = (struct assay_bytes){val.mv_data, val.mv_size};
    }
    return err;
}

enum assay_err store_local_put(struct store_view *view,
                               enum store_local_tag tag, struct assay_bytes key,
                               struct assay_bytes value)
{
    uint8_t bytes[STORE_KEY_MAX];
    MDB_val mdb_key = make_key(tag, key, bytes);
    MDB_val val = store_val(value.data, value.len);

    ASSAY_CHECK(store_contents_of_tag(tag) != NULL);
    return store_err_from_mdb(mdb_put(
        view->txn, view->ledger->tables[STORE_LOCAL], &mdb_key, &val, 0));
}

enum assay_err store_local_del(struct store_view *view,
                               enum store_local_tag tag, struct assay_bytes key)
{
    uint8_t bytes[STORE_KEY_MAX];
    MDB_val mdb_key = make_key(tag, key, bytes);

    return store_err_from_mdb(
        mdb_del(view->txn, view->ledger->tables[STORE_LOCAL], &mdb_key, NULL));
}

enum assay_err store_local_next(struct store_view *view,
                                enum store_local_tag tag,
                                struct assay_bytes from,
                                struct assay_bytes *key_out,
                                struct assay_bytes *value_out)
{
    uint8_t bytes[STORE_KEY_MAX];
    MDB_val key = make_key(tag, from, bytes);
    MDB_val val;
    enum assay_err err =
        store_table_seek(view, STORE_LOCAL, MDB_SET_RANGE, &key, &val);

    if (err == ASSAY_OK &&
        (key.mv_size == 0 || *(const uint8_t *)key.mv_data != (uint8_t)tag)) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        *key_out = (struct assay_bytes){(const uint8_t *)key.mv_data + 1,
                                        key.mv_size - 1};
        *value_out = (struct assay_bytes){val.mv_data, val.mv_size};
    }
    return err;
}

enum assay_err store_local_hash(struct store_view *view,
                                enum store_local_tag tag,
                                uint8_t hash[ASSAY_HASH_SIZE])
{
    uint8_t from[STORE_KEY_MAX] = {0};
    uint8_t parts[3][ASSAY_HASH_SIZE];
    struct assay_bytes key = {from, 0};
    struct assay_bytes value;
    enum assay_err err;

    while ((err = store_local_next(view, tag, key, &key, &value)) == ASSAY_OK) {
        if (key.len + 1 >= STORE_KEY_MAX) {
            return ASSAY_E_CORRUPT;
        }
        memcpy(parts[0], hash, ASSAY_HASH_SIZE);
        assay_hash(key, parts[1]);
        assay_hash(value, parts[2]);
        assay_hash((struct assay_bytes){parts[0], sizeof(parts)}, hash);
        memcpy(from, key.data, key.len);
        from[key.len] = 0;
        key = (struct assay_bytes){from, key.len + 1};
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
