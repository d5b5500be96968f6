/* SPDX-License-Identifier: Apache-2.0 */
#include "receipt.h"

#include "../check.h"
#include "../hash.h"
#include "node_signature.h"

#define FIELDS 9
#define STAMPED_FIELDS 12
#define PLACE_SIZE 2
#define IDS_LEN_MAX ((size_t)ASSAY_RECEIPT_IDS_MAX * ASSAY_ID_SIZE)

/* One level of the tree, and the hashes that a part needs beside its ids. */
struct tree {
    uint8_t nodes[ASSAY_RECEIPT_IDS_MAX][ASSAY_HASH_SIZE];
    bool is_wanted[ASSAY_RECEIPT_IDS_MAX]; /* It is above one of those ids. */
    size_t count;
    uint8_t *taken; /* While a whole receipt is cut. */
    size_t taken_len;
    struct assay_bytes given; /* Otherwise. */
};

static void set_leaf(struct tree *tree, size_t place, const struct assay_id *id)
{
    uint8_t input[1 + ASSAY_ID_SIZE] = {0};

    memcpy(input + 1, id->hash, ASSAY_ID_SIZE);
    assay_hash((struct assay_bytes){input, sizeof(input)}, tree->nodes[place]);
}

static bool pass_sibling(struct tree *tree, uint8_t node[ASSAY_HASH_SIZE])
{
    if (tree->taken != NULL) {
        memcpy(tree->taken + tree->taken_len, node, ASSAY_HASH_SIZE);
        tree->taken_len += ASSAY_HASH_SIZE;
        return true;
    }
    if (tree->given.len < ASSAY_HASH_SIZE) {
        return false;
    }
    memcpy(node, tree->given.data, ASSAY_HASH_SIZE);
    tree->given.data += ASSAY_HASH_SIZE;
    tree->given.len -= ASSAY_HASH_SIZE;
    return true;
}

static bool join_pair(struct tree *tree, size_t left)
{
    const bool *is_wanted = &tree->is_wanted[left];
    const bool is_any_wanted = is_wanted[0] || is_wanted[1];
    uint8_t input[1 + 2 * ASSAY_HASH_SIZE] = {1};

    if (is_wanted[0] != is_wanted[1] &&
        !pass_sibling(tree, tree->nodes[is_wanted[0] ? left + 1 : left])) {
        return false;
    }
    if (is_any_wanted || tree->taken != NULL) {
        memcpy(input + 1, tree->nodes[left], ASSAY_HASH_SIZE);
        memcpy(input + 1 + ASSAY_HASH_SIZE, tree->nodes[left + 1],
               ASSAY_HASH_SIZE);
        assay_hash((struct assay_bytes){input, sizeof(input)},
                   tree->nodes[left / 2]);
    }
    tree->is_wanted[left / 2] = is_any_wanted;
    return true;
}

/* Leaves the root in the first node. False if the given hashes don't fit. */
static bool fold(struct tree *tree)
{
    for (size_t count = tree->count; count > 1; count = (count + 1) / 2) {
        for (size_t left = 0; left + 1 < count; left += 2) {
            if (!join_pair(tree, left)) {
                return false;
            }
        }
        if (count % 2 == 1) {
            memcpy(tree->nodes[count / 2], tree->nodes[count - 1],
                   ASSAY_HASH_SIZE);
            tree->is_wanted[count / 2] = tree->is_wanted[count - 1];
        }
    }
    return tree->given.len == 0;
}

static size_t place_at(const struct assay_receipt *receipt, size_t index)
{
    if (receipt->places.len == 0) {
        return index;
    }
    const uint8_t *place = receipt->places.data + index * PLACE_SIZE;

    return (size_t)place[0] << 8 | place[1];
}

static bool has_right_places(const struct assay_receipt *receipt)
{
    const size_t count = assay_receipt_id_count(receipt);

    if (count == 0 || receipt->ids.len % ASSAY_ID_SIZE != 0) {
        return false;
    }
    if (receipt->places.len == 0) {
        return count == receipt->count && receipt->hashes.len == 0;
    }
    if (receipt->places.len != count * PLACE_SIZE) {
        return false;
    }
    for (size_t i = 1; i < count; i++) {
        if (place_at(receipt, i - 1) >= place_at(receipt, i)) {
            return false;
        }
    }
    return place_at(receipt, count - 1) < receipt->count;
}

static uint64_t read_number(struct assay_cbor_reader *reader, uint64_t max)
{
    const uint64_t number = assay_cbor_read_uint(reader);

    if (number > max) {
        assay_cbor_fail(reader, ASSAY_E_LIMIT, "a number is too large");
    }
    return number > max ? 0 : number;
}

void assay_receipt_read(struct assay_cbor_reader *reader,
                        struct assay_receipt *receipt_out)
{
    struct assay_receipt got = {.count = 0};
    const size_t fields = assay_cbor_read_array(reader, STAMPED_FIELDS);

    got.is_stamped = fields == STAMPED_FIELDS;
    assay_cbor_read_fixed(reader, got.key.bytes, ASSAY_KEY_SIZE);
    got.sort = (enum assay_receipt_sort)read_number(
        reader, ASSAY_RECEIPT_SORT_COUNT - 1);
    got.number = read_number(reader, UINT32_MAX);
    got.time_s = read_number(reader, ASSAY_NUMBER_MAX);
    got.count = (size_t)read_number(reader, ASSAY_RECEIPT_IDS_MAX);
    got.places = assay_cbor_read_bytes(reader, IDS_LEN_MAX);
    got.ids = assay_cbor_read_bytes(reader, IDS_LEN_MAX);
    got.hashes = assay_cbor_read_bytes(reader, IDS_LEN_MAX);
    assay_cbor_read_fixed(reader, got.signature, ASSAY_SIGNATURE_SIZE);
    if (got.is_stamped) {
        got.stamp.token = assay_cbor_read_bytes(reader, ASSAY_TOKEN_MAX);
        got.stamp.authority = assay_cbor_read_text(reader, ASSAY_NAME_MAX);
        got.stamp.time_s = read_number(reader, ASSAY_NUMBER_MAX);
    }
    if ((fields != FIELDS && !got.is_stamped) || !has_right_places(&got)) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED, "a receipt is malformed");
    }
    *receipt_out = got;
}

void assay_receipt_write(const struct assay_receipt *receipt,
                         struct assay_cbor_writer *writer)
{
    assay_cbor_write_array(writer,
                           receipt->is_stamped ? STAMPED_FIELDS : FIELDS);
    assay_cbor_write_bytes(
        writer, (struct assay_bytes){receipt->key.bytes, ASSAY_KEY_SIZE});
    assay_cbor_write_uint(writer, receipt->sort);
    assay_cbor_write_uint(writer, receipt->number);
    assay_cbor_write_uint(writer, receipt->time_s);
    assay_cbor_write_uint(writer, receipt->count);
    assay_cbor_write_bytes(writer, receipt->places);
    assay_cbor_write_bytes(writer, receipt->ids);
    assay_cbor_write_bytes(writer, receipt->hashes);
    assay_cbor_write_bytes(
        writer, (struct assay_bytes){receipt->signature, ASSAY_SIGNATURE_SIZE});
    if (receipt->is_stamped) {
        assay_cbor_write_bytes(writer, receipt->stamp.token);
        assay_cbor_write_text(writer, receipt->stamp.authority);
        assay_cbor_write_uint(writer, receipt->stamp.time_s);
    }
}

void assay_receipt_write_part(const struct assay_receipt *whole,
                              bool (*picks)(void *context,
                                            const struct assay_id *id),
                              void *context, struct assay_cbor_writer *writer)
{
    uint8_t places[ASSAY_RECEIPT_IDS_MAX * PLACE_SIZE];
    uint8_t ids[IDS_LEN_MAX];
    uint8_t hashes[IDS_LEN_MAX];
    struct tree tree = {.count = whole->count, .taken = hashes};
    struct assay_receipt part = *whole;
    size_t count = 0;

    ASSAY_CHECK(whole->places.len == 0);
    for (size_t i = 0; i < whole->count; i++) {
        const struct assay_id id = assay_receipt_id(whole, i);

        set_leaf(&tree, i, &id);
        tree.is_wanted[i] = picks(context, &id);
        if (tree.is_wanted[i]) {
            places[count * PLACE_SIZE] = (uint8_t)(i >> 8);
            places[count * PLACE_SIZE + 1] = (uint8_t)i;
            memcpy(ids + count++ * ASSAY_ID_SIZE, id.hash, ASSAY_ID_SIZE);
        }
    }
    ASSAY_CHECK(count > 0 && fold(&tree));
    part.places = (struct assay_bytes){places, count * PLACE_SIZE};
    part.ids = (struct assay_bytes){ids, count * ASSAY_ID_SIZE};
    part.hashes = (struct assay_bytes){hashes, tree.taken_len};
    assay_receipt_write(&part, writer);
}

size_t assay_receipt_id_count(const struct assay_receipt *receipt)
{
    return receipt->ids.len / ASSAY_ID_SIZE;
}

struct assay_id assay_receipt_id(const struct assay_receipt *receipt,
                                 size_t index)
{
    struct assay_id id;

    memcpy(id.hash, receipt->ids.data + index * ASSAY_ID_SIZE, ASSAY_ID_SIZE);
    return id;
}

bool assay_receipt_names(const struct assay_receipt *receipt,
                         const struct assay_id *id)
{
    for (size_t at = 0; at < receipt->ids.len; at += ASSAY_ID_SIZE) {
        if (memcmp(receipt->ids.data + at, id->hash, ASSAY_ID_SIZE) == 0) {
            return true;
        }
    }
    return false;
}

/* RECORDS 14.1: "[ "assay-receipt/1", is-stamped: bool, sort, number, time,
 * count, root ]" */
struct assay_bytes
assay_receipt_message(const struct assay_receipt *receipt,
                      uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX])
{
    struct tree tree = {.count = receipt->count, .given = receipt->hashes};
    struct assay_cbor_writer writer;

    for (size_t i = 0; i < assay_receipt_id_count(receipt); i++) {
        const struct assay_id id = assay_receipt_id(receipt, i);

        set_leaf(&tree, place_at(receipt, i), &id);
        tree.is_wanted[place_at(receipt, i)] = true;
    }
    if (!fold(&tree)) {
        return ASSAY_BYTES_NONE;
    }
    assay_cbor_writer_init(&writer, space, ASSAY_RECEIPT_MESSAGE_MAX);
    assay_cbor_write_array(&writer, 7);
    assay_cbor_write_text(&writer, assay_bytes_of("assay-receipt/1"));
    assay_cbor_write_bool(&writer, receipt->is_stamped);
    assay_cbor_write_uint(&writer, receipt->sort);
    assay_cbor_write_uint(&writer, receipt->number);
    assay_cbor_write_uint(&writer, receipt->time_s);
    assay_cbor_write_uint(&writer, receipt->count);
    assay_cbor_write_bytes(
        &writer, (struct assay_bytes){tree.nodes[0], ASSAY_HASH_SIZE});
    return (struct assay_bytes){space, writer.len};
}

void assay_receipt_sign(struct assay_receipt *receipt,
                        const uint8_t secret[ASSAY_KEY_SIZE])
{
    uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX];

    receipt->count = assay_receipt_id_count(receipt);
    ASSAY_CHECK(receipt->count <= ASSAY_RECEIPT_IDS_MAX &&
                has_right_places(receipt));
    assay_node_signing_key(secret, &receipt->key);
    assay_node_sign(secret, assay_receipt_message(receipt, space),
                    receipt->signature);
}

enum assay_err assay_receipt_check(const struct assay_receipt *receipt,
                                   struct assay_key *node_out)
{
    uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX];
    const struct assay_bytes message = assay_receipt_message(receipt, space);

    return message.data != NULL &&
                   assay_key_verify(&receipt->key, message,
                                    receipt->signature) == ASSAY_OK &&
                   assay_node_of_signing_key(&receipt->key, node_out)
               ? ASSAY_OK
               : ASSAY_E_SIGNATURE;
}
