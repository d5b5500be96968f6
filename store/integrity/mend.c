/* SPDX-License-Identifier: Apache-2.0 */
#include "mend.h"

#include <string.h>

#include "../rows.h"
#include "protocol/key.h"
#include "protocol/record/record.h"

/* Where the length of the envelope is: with a wrong one, envelope and body are
 * cut in the wrong place. */
#define LENGTH_AT (STORE_ROW_HEAD_SIZE - 2)

static void flip(uint8_t *bytes, size_t bit)
{
    bytes[bit / 8] ^= (uint8_t)(1U << (bit % 8));
}

/* Whether the id at the head of a row is that of its record. */
static bool has_its_id(struct assay_bytes bytes)
{
    struct store_raw_row row;
    struct assay_id id;

    return store_row_read(bytes, &row) == ASSAY_OK &&
           assay_record_id(row.envelope, &id) == ASSAY_OK &&
           memcmp(id.hash, row.id, sizeof(row.id)) == 0;
}

static enum assay_err open_row(struct assay_bytes bytes,
                               struct assay_record *record_out)
{
    struct store_raw_row row;
    enum assay_err err = store_row_read(bytes, &row);

    return err == ASSAY_OK
               ? assay_record_open(row.envelope, row.body, record_out, NULL)
               : err;
}

static bool is_sound(struct assay_bytes bytes)
{
    struct assay_record record;

    return open_row(bytes, &record) == ASSAY_OK;
}

static bool has_its_body(struct assay_bytes bytes)
{
    struct assay_record record;
    struct store_raw_row row;
    uint8_t hash[ASSAY_HASH_SIZE];

    if (store_row_read(bytes, &row) != ASSAY_OK ||
        assay_record_parse(row.envelope, row.body, &record, NULL) != ASSAY_OK) {
        return false;
    }
    assay_hash(row.body, hash);
    return memcmp(hash, record.payload.body_hash, sizeof(hash)) == 0;
}

/* Tries each bit between two bytes: first what is quick to see, then all. */
static bool try_bits(uint8_t *bytes, size_t len, size_t from, size_t to,
                     bool (*is_likely)(struct assay_bytes bytes),
                     size_t *bit_out)
{
    const struct assay_bytes row = {bytes, len};

    for (size_t bit = 8 * from; bit < 8 * to; bit++) {
        flip(bytes, bit);
        if (is_likely(row) && is_sound(row)) {
            *bit_out = bit;
            return true;
        }
        flip(bytes, bit);
    }
    return false;
}

bool store_mend_row(uint8_t *bytes, size_t len, size_t *bit_out)
{
    const struct assay_bytes row = {bytes, len};
    struct assay_record record;
    struct store_raw_row raw;
    enum assay_err err;

    if (len > STORE_MEND_MAX || len < STORE_ROW_HEAD_SIZE) {
        return false;
    }
    if (!has_its_id(row)) {
        return try_bits(bytes, len, LENGTH_AT, len, has_its_id, bit_out);
    }
    /* The id covers all but the signature, which ends the envelope. */
    err = open_row(row, &record);
    if (store_row_read(row, &raw) != ASSAY_OK) {
        return false;
    }
    const size_t body_at = STORE_ROW_HEAD_SIZE + raw.envelope.len;
    return err == ASSAY_E_BODY
               ? try_bits(bytes, len, body_at, len, has_its_body, bit_out)
               : try_bits(bytes, len, body_at - ASSAY_SIGNATURE_SIZE, body_at,
                          is_sound, bit_out);
}
